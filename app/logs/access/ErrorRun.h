// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/access/AccessEntry.h"

#include <deque>
#include <map>
#include <vector>

namespace rollcall {

/// Tells a log of all requests from one of errors alone, which may have a few successes of another site.
class LoggedSuccesses
{
public:
    /// The usual filter lets WebSockets pass, and the redirect from port 80 is seldom filtered.
    void add(int status)
    {
        ++m_requests;
        m_successes += status / 100 == 2 || status == 304 ? 1 : 0;
    }
    void markAsCertain() { m_successes += Enough; }
    bool areCertain() const { return m_successes >= Enough; }
    bool areMissing() const { return !areCertain() && 20 * m_successes < m_requests; }

private:
    static constexpr int Enough = 5;

    qint64 m_requests = 0, m_successes = 0;
};

/// When a filter is switched on, the successes stop and the everyday errors go on at their pace. In an outage, the
/// errors multiply or are of another kind.
class EverydayErrors
{
public:
    /// Whether successes have stopped and this is such an error, which then says nothing of the service.
    bool excuses(int status, qint64 at);
    /// Whether the log has held little else for a while.
    bool areAllThatIsLeft() const { return m_excused >= 10 && 2 * m_excused > m_sinceSuccess; }
    qint64 lastSuccess() const { return m_lastSuccess; }

private:
    struct Pace
    {
        qint64 usual = 0;  ///< how many came between successes
        double excess = 0; ///< recent ones beyond that pace
        qint64 at = 0;
    };

    std::map<int, Pace> m_paces; ///< by status
    std::vector<int> m_latest;   ///< the first statuses since the last success
    qint64 m_successes = 0, m_lastSuccess = 0;
    qint64 m_busyTime = 0; ///< in which those successes came
    qint64 m_sinceSuccess = 0, m_excused = 0;
};

/// Many proxies are set to log only errors. Without successes to compare them with, refusals say nothing, and server
/// errors only count if they come in a run.
class ErrorRun
{
public:
    static constexpr qint64 LongestPause = 120'000;

    /// A status that the proxy does not make up for a silent server, or a leaving client.
    static bool isAnswer(const AccessEntry &entry) { return entry.status < 499 && !entry.isGivenUp; }

    void add(const AccessEntry &entry);
    bool hasOnlyErrors() const { return m_successes.areMissing(); }
    /// From then on, add() is not needed.
    bool hasProvedComplete() const { return m_successes.areCertain(); }
    /// Whether the last two minutes had several server errors, and more of them than other answers.
    bool lastsAt(qint64 now) const;

private:
    LoggedSuccesses m_successes;
    std::deque<qint64> m_errors, m_answers; ///< their times
};

} // namespace rollcall
