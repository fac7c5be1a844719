// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/uptime/UptimeSpan.h"

#include "history/CborMap.h"

#include <QJsonArray>
#include <algorithm>
#include <array>
#include <set>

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
    std::set<std::pair<int, std::size_t>> begun; // the worst first, with their places in `spans`
    std::size_t next = 0;
    std::size_t last = spans.size();
    for (qint64 at = from; at < to;) {
        for (; next < spans.size() && spans[next].from <= at; ++next)
            begun.emplace(-int(spans[next].level), next);
        while (!begun.empty() && spans[begun.begin()->second].to <= at)
            begun.erase(begun.begin());
        qint64 until = next < spans.size() ? std::min(to, spans[next].from) : to;
        if (!begun.empty()) {
            const std::size_t worst = begun.begin()->second;
            if (std::exchange(last, worst) != worst)
                within.emplace_back(spans[worst]).from = at;
            until = std::min(until, spans[worst].to);
            within.back().to = until;
        }
        at = until;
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
