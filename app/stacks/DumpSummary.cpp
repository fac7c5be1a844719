// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "stacks/DumpSummary.h"

using namespace Qt::StringLiterals;

namespace rollcall {

QJsonObject DumpSummary::toJson() const
{
    QJsonObject json;
    if (total > 0)
        json = {{u"total"_s, total}, {u"ofWebSockets"_s, ofWebSockets}, {u"at"_s, at.toString(Qt::ISODate)}};
    if (perWebSocket > 0)
        json.insert(u"perWebSocket", perWebSocket);
    if (!places.isEmpty()) {
        json.insert(u"places", places);
        json.insert(u"peer", peer);
    }
    if (beforeAt.isValid())
        json.insert(u"beforeAt", beforeAt.toString(Qt::ISODate));
    if (failure)
        json.insert(u"failure", *failure);
    return json;
}

DumpSummary DumpSummary::fromJson(const QJsonObject &json)
{
    return {.total = json[u"total"].toInt(),
            .ofWebSockets = json[u"ofWebSockets"].toInt(),
            .perWebSocket = json[u"perWebSocket"].toInt(),
            .places = json[u"places"].toArray(),
            .at = QDateTime::fromString(json[u"at"].toString(), Qt::ISODate),
            .beforeAt = QDateTime::fromString(json[u"beforeAt"].toString(), Qt::ISODate),
            .peer = json[u"peer"].toString(),
            .failure = json.contains(u"failure") ? std::optional(json[u"failure"].toString()) : std::nullopt};
}

} // namespace rollcall
