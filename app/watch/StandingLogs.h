// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"
#include "watch/LogAlarms.h"
#include "watch/TailFetch.h"
#include "watch/inspection/HostInspector.h"

namespace rollcall {

/// Reads what is new in the logs every `rules.logInterval`. A node's topic `logs` gets the `status` as in LogFact,
/// whether lines were `missed`, its `files`, and what LogAlarms has of it. So does the proxy's.
class StandingLogs final : public QObject
{
public:
    StandingLogs(Watch &watch, Clock &clock, const Watch::Options &options, HostInspector::Tell tell);
    /// With the next snapshot, unless they were read in the last half minute.
    void readSoon() { m_isWanted = true; }

private:
    struct Backoff
    {
        int failures = 0;
        TimePoint until = TimePoint::min();
    };
    struct NodeLog
    {
        std::optional<LogFact::Status> status;
        bool hasMissed = false;
        QMap<QString, qint64> ends;      ///< by log, the time of its last line
        std::map<QString, LogTail> kept; ///< by log, its last lines
        Backoff host;
        TimePoint apiUntil = TimePoint::min(); ///< after a failed login, the API stands in if it can
    };

    void follow();
    void fetch();
    void keep(const LogTail &tail);
    void judge();
    void pace(Backoff &backoff, LogFact::Status status) const;
    void tell();

    Watch &m_watch;
    Clock &m_clock;
    HostInspector::Tell m_tell;
    std::function<bool(const HostMachine &, const HostCommand &)> m_isAgreed;
    std::unique_ptr<BundleSource> m_source;
    std::unique_ptr<TailFetch> m_fetch; ///< until its tails are judged
    std::unique_ptr<Timer> m_timer;
    std::optional<TimePoint> m_fetchedAt;
    bool m_isWanted = false;
    std::size_t m_turn = 0;
    QStringList m_byHost;
    QStringList m_byApi; ///< the first was asked
    Backoff m_api;
    int m_lines = 0;       ///< asked of the API
    bool m_isBusy = false; ///< a short answer would not hold all new lines
    std::map<QString, NodeLog> m_nodes;
    LogExcuses m_excuses;
    LogAlarms m_alarms;
    Job m_judging;
};

} // namespace rollcall
