// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/uptime/UptimeSpan.h"

#include "history/CborMap.h"

#include <QJsonArray>
#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {
constexpr std::array UptimeLevels{"served"_L1, "unclear"_L1, "degraded"_L1, "outage"_L1};
} // namespace

QJsonObject toJson(const UptimeSpan &span)
{
    return {{u"from"_s, span.from},
            {u"to"_s, span.to},
            {u"level"_s, UptimeLevels[std::size_t(span.level)]},
            {u"planned"_s, span.isPlanned},
            {u"seen"_s, QJsonArray::fromStringList(span.seen)},
            {u"failing"_s, QJsonArray::fromStringList(span.failing)},
            {u"slow"_s, QJsonArray::fromStringList(span.slow)}};
}

std::optional<UptimeSpan> uptimeSpanFrom(const QJsonObject &json)
{
    const auto *const level = std::find(UptimeLevels.begin(), UptimeLevels.end(), json[u"level"].toString());
    const qint64 from = json[u"from"].toInteger(-1);
    const qint64 to = json[u"to"].toInteger(-1);
    if (level == UptimeLevels.end() || from < 0 || to < from || to > LatestUtc)
        return std::nullopt;
    const auto ids = [&json](QStringView key) { return json[key].toVariant().toStringList(); };
    return UptimeSpan{from,
                      to,
                      UptimeSpan::Level(level - UptimeLevels.begin()),
                      json[u"planned"].toBool(),
                      ids(u"seen"),
                      ids(u"failing"),
                      ids(u"slow")};
}

std::vector<UptimeSpan> spansWithin(std::vector<UptimeSpan> spans, qint64 from, qint64 to)
{
    std::ranges::sort(spans, {}, [](const UptimeSpan &span) { return std::pair(span.from, -span.to); });
    std::vector<UptimeSpan> within;
    for (UptimeSpan &span : spans) {
        span.from = std::max(span.from, within.empty() ? from : within.back().to);
        span.to = std::min(span.to, to);
        if (span.from < span.to)
            within.push_back(std::move(span));
    }
    return within;
}

std::vector<std::pair<qint64, qint64>> unwatchedWithin(const std::vector<UptimeSpan> &spans, qint64 from, qint64 to)
{
    std::vector<std::pair<qint64, qint64>> gaps;
    for (const UptimeSpan &span : spansWithin(spans, from, to)) {
        if (span.from > from)
            gaps.emplace_back(from, span.from);
        from = span.to;
    }
    if (from < to)
        gaps.emplace_back(from, to);
    return gaps;
}

} // namespace rollcall
