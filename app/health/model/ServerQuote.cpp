// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/ServerQuote.h"

#include "base/PlainText.h"

#include <QJsonObject>
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

bool hasRisen(qint64 before, qint64 spanBefore, qint64 since, qint64 spanSince)
{
    constexpr double Minute = 60'000;
    if (before == 0 || double(spanBefore) < Minute)
        return since > 0;
    return since >= 3 && double(since) / std::max(double(spanSince), Minute) >= 4 * double(before) / double(spanBefore);
}

bool ranksBefore(const ServerQuote &one, const ServerQuote &other)
{
    return std::pair(one.isMinor, -one.count) < std::pair(other.isMinor, -other.count);
}

std::vector<ServerQuote> distinctQuotes(const std::vector<ServerQuote> &all)
{
    std::vector<ServerQuote> kept;
    for (const ServerQuote &quote : all) {
        if (kept.size() < ServerQuote::Most && !quote.text.isEmpty() &&
            std::ranges::none_of(kept, [&quote](const ServerQuote &each) {
                return each.text == quote.text || (!quote.reason.isEmpty() && each.reason == quote.reason);
            }))
            kept.push_back(quote);
    }
    return kept;
}

QJsonArray toJson(const std::vector<ServerQuote> &quotes)
{
    QJsonArray list;
    for (const ServerQuote &each : quotes)
        list.append(QJsonObject{
            {u"text"_s, each.text},
            {u"count"_s, each.count},
            {u"since"_s, each.since.isValid() ? each.since.toUTC().toString(Qt::ISODateWithMs) : QJsonValue()}});
    return list;
}

std::vector<ServerQuote> quotesFrom(const QJsonValue &list)
{
    std::vector<ServerQuote> quotes;
    for (const QJsonValue each : list.toArray())
        quotes.push_back({plainText(each[u"text"].toString(), 1000), each[u"count"].toInteger(1),
                          QDateTime::fromString(each[u"since"].toString(), Qt::ISODateWithMs)});
    return distinctQuotes(quotes);
}

} // namespace rollcall
