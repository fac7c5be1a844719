// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/UptimeSpan.h"

#include <QJsonArray>
#include <algorithm>
#include <array>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {
constexpr qint64 Year2100 = 4'102'444'800'000;
constexpr std::array UptimeLevels{"served"_L1, "unclear"_L1, "degraded"_L1, "outage"_L1};
} // namespace

QJsonObject toJson(const UptimeSpan &span)
{
    QJsonObject json{{u"from"_s, span.from},
                     {u"to"_s, span.to},
                     {u"level"_s, UptimeLevels[std::size_t(span.level)]},
                     {u"planned"_s, span.isPlanned},
                     {u"seen"_s, QJsonArray::fromStringList(span.seen)},
                     {u"failing"_s, QJsonArray::fromStringList(span.failing)},
                     {u"slow"_s, QJsonArray::fromStringList(span.slow)}};
    if (span.basis != UptimeSpan::Basis::Verdicts)
        json[u"basis"] = span.basis == UptimeSpan::Basis::Users ? u"users"_s : u"reachability"_s;
    if (!span.usual.isEmpty())
        json[u"usual"] = span.usual;
    return json;
}

std::optional<UptimeSpan> uptimeSpanFrom(const QJsonObject &json)
{
    const auto *const level = std::find(UptimeLevels.begin(), UptimeLevels.end(), json[u"level"].toString());
    const qint64 from = json[u"from"].toInteger(-1);
    const qint64 to = json[u"to"].toInteger(-1);
    if (level == UptimeLevels.end() || from < 0 || to < from || to > Year2100)
        return std::nullopt;
    const auto ids = [&json](QStringView key) { return json[key].toVariant().toStringList(); };
    return UptimeSpan{from,
                      to,
                      UptimeSpan::Level(level - UptimeLevels.begin()),
                      json[u"planned"].toBool(),
                      ids(u"seen"),
                      ids(u"failing"),
                      ids(u"slow"),
                      UptimeSpan::Basis(int(json.contains(u"basis")) + int(json[u"basis"] == "users"_L1)),
                      json[u"usual"].toObject()};
}

void UptimeSpan::add(const UptimeSpan &other)
{
    level = std::max(level, other.level);
    basis = std::max(basis, other.basis);
    isPlanned = isPlanned || other.isPlanned;
    for (const auto list : {&UptimeSpan::seen, &UptimeSpan::failing, &UptimeSpan::slow}) {
        if ((this->*list).isEmpty())
            this->*list = other.*list; // shared, not copied
        else if (!(other.*list).isEmpty())
            (this->*list += other.*list).removeDuplicates();
    }
}

std::vector<UptimeSpan> spansWithin(std::vector<UptimeSpan> spans, qint64 from, qint64 to,
                                    const std::vector<UptimeSpan> &overlays)
{
    const std::size_t watched = spans.size();
    spans.insert(spans.end(), overlays.begin(), overlays.end());
    std::vector<std::pair<qint64, std::size_t>> edges;
    edges.reserve(2 * spans.size());
    for (std::size_t i = 0; i < spans.size(); ++i) {
        if (std::max(from, spans[i].from) < std::min(to, spans[i].to)) {
            edges.emplace_back(std::max(from, spans[i].from), i);
            edges.emplace_back(std::min(to, spans[i].to), i);
        }
    }
    std::ranges::sort(edges);
    std::vector<UptimeSpan> within;
    within.reserve(edges.size() / 2);
    std::set<std::size_t> begun;
    for (auto edge = edges.begin(); edge != edges.end(); ++edge) {
        if (begun.erase(edge->second) == 0)
            begun.insert(edge->second);
        if (begun.empty() || *begun.begin() >= watched || std::next(edge)->first == edge->first)
            continue;
        UptimeSpan &piece = within.emplace_back(UptimeSpan{edge->first, std::next(edge)->first});
        constexpr std::size_t MostAtOnce = 200;
        std::for_each_n(begun.begin(), std::min(begun.size(), MostAtOnce), [&](std::size_t i) { piece.add(spans[i]); });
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
