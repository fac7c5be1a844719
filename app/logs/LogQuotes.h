// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ServerQuote.h"
#include "logs/LogIndex.h"

#include <QJsonObject>
#include <functional>

namespace rollcall {

/// The errors of a log in groups that say the same, whether or not a rule knows them.
class LogQuotes
{
public:
    using Filter = std::function<bool(const LogEntry &)>;

    explicit LogQuotes(const LogIndex &index);

    /// The largest groups that are new or far more frequent from `from` to `to`, errors before warnings. 0 is no limit.
    std::vector<ServerQuote> between(qint64 from, qint64 to, const Filter &isWanted = {});
    /// What a watch and its recording keep of a node's last hour: the span of its log (`from`, `to`) and `groups`, each
    /// with `logged`, `reason`, `topic`, whether it is `minor`, whether a request `failed` with it, the `activity`, and
    /// `times`, a list of first time, last time and count.
    QJsonObject counted(quint16 node, qint64 now);

private:
    /// A count, and the row that stands for it.
    using Counted = std::pair<qint64, quint32>;

    /// The first in the order of ranksBefore(), with their rows.
    std::vector<std::pair<ServerQuote, quint32>> ranked(const std::vector<Counted> &groups);

    const LogIndex &m_index;
    LogTexts m_texts;
    std::map<quint32, std::vector<quint32>> m_rows; ///< by pattern
};

/// A short name for the innermost reason of an entry, without its ids and numbers.
QString reasonDigest(const LogLine &line);

} // namespace rollcall
