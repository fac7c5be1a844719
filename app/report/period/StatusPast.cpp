// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/period/StatusPast.h"

#include "diagnosis/ProblemFaults.h"
#include "history/CborMap.h"
#include "history/StoredHistory.h"

#include <QFileInfo>
#include <algorithm>
#include <span>

namespace rollcall {

namespace {

/// Later evidence revises spans and harms for some minutes.
constexpr qint64 SettlesAfter = 1'200'000;
constexpr qint64 SettleEvery = 300'000;

/// A window beside this watch stores the same incident under another key.
Incident *twinAmong(std::span<Incident> known, const Incident &other)
{
    auto twin = std::ranges::find(known, other.key, &Incident::key);
    if (twin == known.end())
        twin = std::ranges::find_if(known, [&other](const Incident &own) {
            return (own.isOpen() || other.openedAt < own.closedAt) &&
                   (other.isOpen() || own.openedAt < other.closedAt) &&
                   kinOf(own.causes()).intersects(kinOf(other.causes()));
        });
    return twin == known.end() ? nullptr : &*twin;
}

bool isOverBefore(const Incident &incident, qint64 time)
{
    return !incident.isOpen() && incident.closedAt.toMSecsSinceEpoch() < time &&
           std::ranges::all_of(incident.harms,
                               [time](const Harm &each) { return std::max(each.span.to, each.unknownUntil) < time; });
}

auto kindOfSpan(const UptimeSpan &span)
{
    return std::tie(span.level, span.isPlanned, span.basis, span.seen, span.failing, span.slow);
}

/// Sorts the adjoining spans of each hour by kind, so that they can be joined. That keeps each day's sums.
void sortWithinHours(std::span<UptimeSpan> spans, const QTimeZone &zone)
{
    constexpr qint64 Hour = 3'600'000;
    for (auto first = spans.begin(), end = first; first != spans.end(); first = end) {
        qint64 at = first->from;
        const qint64 local = at + 1000LL * zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(at, zone));
        const qint64 limit = at + Hour - local % Hour;
        for (++end; end != spans.end() && end->from == std::prev(end)->to && end->to <= limit;)
            ++end;
        std::sort(first, end, [](const UptimeSpan &a, const UptimeSpan &b) { return kindOfSpan(a) < kindOfSpan(b); });
        for (UptimeSpan &each : std::span(first, end)) {
            each.to += at - each.from;
            each.from = std::exchange(at, each.to);
        }
    }
}

/// Joins neighbours that are alike, and lets all share their lists of activities.
std::vector<UptimeSpan> packedSpans(std::vector<UptimeSpan> spans)
{
    std::vector<UptimeSpan> packed;
    QSet<QStringList> lists;
    for (UptimeSpan &span : spans) {
        for (QStringList *list : {&span.seen, &span.failing, &span.slow})
            *list = *lists.insert(*list);
        if (!packed.empty() && packed.back().to == span.from && kindOfSpan(packed.back()) == kindOfSpan(span))
            packed.back().to = span.to;
        else
            packed.push_back(std::move(span));
    }
    packed.shrink_to_fit();
    return packed;
}

} // namespace

Result<void> StatusPast::complete(StatusPage &page, const QString &folder)
{
    for (UptimeSpan &span : page.uptime)
        m_spans[span.from] = std::move(span);
    std::erase_if(m_incidents, std::mem_fn(&Incident::isOpen));
    for (Incident &own : page.incidents) {
        if (own.isOpen() || !twinAmong(m_incidents, own))
            m_incidents.push_back(std::move(own));
    }
    std::vector<UptimeSpan> recent;
    recent.reserve(m_spans.size());
    for (const auto &[start, span] : m_spans)
        recent.push_back(span);
    const bool isStored = !folder.isEmpty() && QFileInfo::exists(storedhistory::incidentsIn(folder));
    Result<void> stored = isStored ? read(folder, page.now, recent) : Result<void>();
    if (std::abs(page.now - SettlesAfter - m_settledUntil) >= SettleEvery)
        settle(recent, page.now, page.zone);
    page.uptime = m_settled;
    std::ranges::copy_if(recent, std::back_inserter(page.uptime),
                         [this](const UptimeSpan &each) { return each.to > m_settledUntil; });
    page.incidents = m_incidents;
    return stored;
}

Result<void> StatusPast::read(const QString &folder, qint64 now, std::vector<UptimeSpan> &spans)
{
    // A window may fill gaps in the past from a recorder, and the clock may be set back.
    const qint64 mark = storedhistory::fillMark(folder);
    m_readsAll |= std::exchange(m_fillMark, mark) != mark;
    m_readsAll |= std::exchange(m_checkedAt, now) > now + SettleEvery;
    const bool readsAll = std::exchange(m_readsAll, false);
    const qint64 from = readsAll ? now - StatusPage::Past.count() : std::min(m_settledUntil, now - SettlesAfter);
    const auto watched = storedhistory::watched(folder, from, now);
    auto stored = storedhistory::outlines(folder, from - (readsAll ? storedhistory::LongestAftermath : 0), now);
    if (!watched || !stored) {
        m_readsAll = true;
        return watched ? stored.error() : watched.error();
    }
    if (readsAll) {
        m_settledUntil = 0;
        // Laid over the stored times, harm that was moved would count twice.
        auto gaps = unwatchedWithin(watched.value(), 0, m_sortedUntil);
        gaps.emplace_back(m_sortedUntil, LatestUtc);
        const std::vector<UptimeSpan> own = std::exchange(m_settled, {});
        for (const auto &[begin, end] : gaps)
            std::ranges::move(spansWithin(own, begin, end), std::back_inserter(m_settled));
    }
    spans.insert(spans.end(), watched.value().begin(), watched.value().end());
    QSet<qint64> missing = std::exchange(m_storedOpen, {});
    const std::size_t known = m_incidents.size();
    for (Incident &other : stored.value()) {
        missing.remove(other.id);
        if (other.isOpen())
            m_storedOpen.insert(other.id);
        // Once it is over, the stored record counts everywhere.
        if (Incident *twin = twinAmong(std::span(m_incidents).first(known), other); !twin)
            m_incidents.push_back(std::move(other));
        else if (!other.isOpen() && !twin->isOpen())
            *twin = std::move(other);
    }
    if (readsAll || missing.isEmpty())
        return {};
    m_readsAll = true; // one has turned out to be long over
    return read(folder, now, spans);
}

void StatusPast::settle(std::vector<UptimeSpan> spans, qint64 now, const QTimeZone &zone)
{
    constexpr std::ptrdiff_t MostListed = 20;
    const qint64 oldest = now - StatusPage::Past.count();
    m_settledUntil = now - SettlesAfter;
    std::vector<Incident> over;
    for (Incident &each : std::exchange(m_incidents, {}))
        (isOverBefore(each, m_settledUntil) ? over : m_incidents).push_back(std::move(each));
    spans = spansWithin(std::move(spans), oldest, m_settledUntil);
    std::ranges::move(m_settled, std::back_inserter(spans));
    spans = spansWithin(withHarms(std::move(spans), over), oldest, LatestUtc);
    std::erase_if(m_spans, [this](const auto &each) { return each.second.to <= m_settledUntil; });
    std::erase_if(over, [oldest](const Incident &each) { return each.harms.empty() || isOverBefore(each, oldest); });
    std::ranges::sort(over, std::greater(), &Incident::closedAt);
    std::move(over.begin(), over.begin() + std::min(MostListed, std::ssize(over)), std::back_inserter(m_incidents));
    if (std::ssize(over) >= MostListed) { // then the page lists nothing older than the incidents that are kept
        qint64 until = m_settledUntil;
        for (const Incident &each : m_incidents) {
            for (const Harm &harm : each.harms)
                until = std::min(until, harm.span.from);
        }
        sortWithinHours({spans.begin(), std::ranges::lower_bound(spans, until, {}, &UptimeSpan::to)}, zone);
        m_sortedUntil = std::max(m_sortedUntil, until);
    }
    m_settled = packedSpans(std::move(spans));
}

} // namespace rollcall
