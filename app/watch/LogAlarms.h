// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "logs/LogIndex.h"

#include <QSet>

namespace rollcall {

struct LogFinding;
struct LoggedAttempt;

/// Up to when errors in the logs are no news, because the watch saw their cause from outside, or it was planned.
struct LogExcuses
{
    QHash<QString, qint64> topics; ///< see logTopicOf()
    QHash<QString, qint64> nodes;

    /// `grave`: the topics that a mere warning does not account for.
    void take(const ClusterState &state, const QStringList &grave);
};

/// Holds the findings of judgeLog() as alarms: from when they recur during the watch until they are over.
class LogAlarms
{
public:
    /// Slow; use a copy on another thread. `whole`: the nodes whose new lines were all read.
    /// Errors count from `lookBack` before the watch began.
    void take(LogIndex index, const QStringList &whole, const LogExcuses &excuses, const ClusterState &state,
              qint64 now, Milliseconds lookBack = {});
    /// True if that ends an alarm.
    bool drop(const LogExcuses &excuses);

    /// With only the faults and the outcomes.
    LogSurveyFact of(const QString &node) const;
    QStringList criticalTopics() const;
    /// Whether the next lines may begin or end a fault that users feel at once.
    bool isUrgent() const { return m_isUrgent; }

private:
    struct Alarm
    {
        LoggedFinding told;
        QString topic;
        QSet<QString> nodes = {};
        qint64 last = 0;
    };
    using Alarms = std::map<QString, Alarm>;

    void dropSettled(LogIndex &index, const std::vector<LoggedAttempt> &attempts, const LogExcuses &excuses,
                     const ClusterState &state);
    void raise(const LogIndex &index, const LogFinding &finding, const ClusterState &state, Alarms &before);
    void end(const QString &topic, qint64 last);

    Alarms m_alarms;                   ///< by code and name
    QHash<QString, qint64> m_endedAt;  ///< by topic
    QHash<QString, qint64> m_workedAt; ///< by part, on any node
    QHash<QString, qint64> m_outcomesUntil;
    std::vector<LoggedOutcome> m_outcomes;
    qint64 m_countsFrom = 0;
    bool m_isUrgent = false;
};

} // namespace rollcall
