// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QJsonArray>
#include <QStringList>
#include <vector>

namespace rollcall {

/// The server's own words, for a group of errors that say the same.
struct ServerQuote
{
    static constexpr std::size_t Most = 3;

    QString text;
    qint64 count = 1;
    QDateTime since = {};   ///< invalid: the log has no times
    QString reason = {};    ///< equal where only the message around the reason differs
    bool isMinor = false;   ///< a warning, or what healthy servers log too
    QStringList nodes = {}; ///< that log it; only from LogQuotes::between()
    bool operator==(const ServerQuote &) const = default;
};

/// Whether errors are new or far more frequent than before. The spans are in milliseconds.
bool hasRisen(qint64 before, qint64 spanBefore, qint64 since, qint64 spanSince);
/// The order of errors wherever they are told: warnings last, and the largest group first.
bool ranksBefore(const ServerQuote &one, const ServerQuote &other);
/// The first few with different reasons.
std::vector<ServerQuote> distinctQuotes(const std::vector<ServerQuote> &all);

QJsonArray toJson(const std::vector<ServerQuote> &quotes);
std::vector<ServerQuote> quotesFrom(const QJsonValue &list);

} // namespace rollcall
