// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/outcomes/UserOutcome.h"

#include <map>
#include <vector>

namespace rollcall {

/// Failures of one subject in a row. Times are in milliseconds since 1970.
struct FailureRun
{
    qint64 id = 0;
    QString subject;
    bool isOuter = true; ///< some attempts fail; false: it is the part of such a run in which most do
    bool isMost = true;
    qint64 doubtFrom = 0; ///< the last success before it
    qint64 from = 0;
    qint64 unknownFrom = 0; ///< like `doubtFrom`, but after the successes of its first outcome
    qint64 to = 0;          ///< the first success, if that came soon; else the last failure
    qint64 endedAt = 0;     ///< the first success; 0: none yet
    qint64 failedAt = 0;    ///< when the last attempt that failed was made
    qint64 servedAt = 0;    ///< of the service: the first success of a user since; 0: none was seen
    qint64 excusedAt = 0;   ///< the end of the outage of the service in which all its failures fell; 0: they did not
    double failed = 0, refused = 0, givenUp = 0;
    int outcomes = 0;
    bool isConfirmed = false;
    bool isOnlyLogged = true; ///< so nobody knows how many worked

    bool isOpen() const { return endedAt == 0; }
    /// Whether nobody is served without its subject.
    bool isVital() const;
};

/// Dates failures by their outcomes: from the first to the first success. Keeps the runs of the last half hour, and
/// for a day those that no success has ended.
class FailureRuns
{
public:
    /// `interval`: between two readings, in milliseconds. Returns the id of the run that its failures are part of, or
    /// 0.
    qint64 add(const UserOutcome &outcome, qint64 interval);
    /// Takes back the open run, which was a fault of the witness.
    void retract(const QString &subject);
    void forgetOld(qint64 now);

    const std::vector<FailureRun> &all() const { return m_runs; }
    /// When most of its attempts last worked; 0: never, or they have failed since.
    qint64 worksAt(const QString &subject) const;

private:
    struct Subject
    {
        UserOutcome last;
        qint64 workedAt = 0;
    };

    FailureRun *newest(const QString &subject, bool isOuter);
    qint64 addToOutage(const UserOutcome &logged, qint64 interval);
    void excuse(qint64 interval);
    void fail(const UserOutcome &outcome, bool isOuter, bool isMost, qint64 interval);
    void succeed(const UserOutcome &outcome, bool isOuter, qint64 interval);

    std::vector<FailureRun> m_runs;
    std::map<QString, Subject> m_subjects;
    qint64 m_lastId = 0;
    qint64 m_turnedAwayFrom = 0; ///< since when the access log has had no node for users; 0: it has had one
};

} // namespace rollcall
