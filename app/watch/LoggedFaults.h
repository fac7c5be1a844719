// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"
#include "logs/LogIndex.h"

#include <QSet>
#include <set>

namespace rollcall {

struct PartKind;

/// An entry that shows a failure or, without evidence, that a part works.
struct LogSign
{
    QString node;
    qint64 at = 0;
    const PartKind *part = nullptr;
    QJsonObject evidence = {}; ///< with `code` and `severity`
    qint64 count = 1;          ///< of the entries that it stands for
};

/// Oldest first; of a flood, only a sample.
std::vector<LogSign> signsIn(const LogIndex &index);

/// Decides when failures in the logs are a fault, and when it is over. rules.md has the details.
class LoggedFaults
{
public:
    /// Drops and excuses what the watch sees from outside, or what is planned. True if that ends a fault.
    bool excuse(const ClusterState &state);
    /// `whole`: the nodes whose new lines were all read.
    void take(const std::vector<LogSign> &signs, const QStringList &whole, const ClusterState &state, qint64 now);
    /// The evidence of each open fault.
    QJsonArray of(const QString &node) const;
    /// What the last lines showed of each activity: `activity`, `from`, `to`, and how many attempts `failed`.
    const QJsonArray &outcomes() const { return m_outcomes; }
    /// Whether the next lines may begin or end a fault that users feel at once.
    bool isUrgent() const;

private:
    struct Fault
    {
        LogSign latest;
        std::set<std::pair<qint64, QString>> failures; ///< time and node
        QJsonObject told;                              ///< empty until it is open
        QSet<QString> nodes;
        qint64 calm = 0; ///< how long a silence ends it
    };

    std::vector<LogSign> settled(const std::vector<LogSign> &signs, const QHash<QString, qint64> &skews, qint64 now);
    void add(const LogSign &sign);
    void count(const LogSign &sign);
    void judge(Fault &fault, const QStringList &whole, qint64 now) const;

    std::map<std::pair<const PartKind *, QString>, Fault> m_faults; ///< by part and code
    QHash<const PartKind *, qint64> m_partExcusedUntil;
    QHash<const PartKind *, qint64> m_workedAt;
    std::vector<LogSign> m_pendingMails;
    QJsonArray m_outcomes;
    QHash<QString, qint64> m_nodeExcusedUntil;
};

} // namespace rollcall
