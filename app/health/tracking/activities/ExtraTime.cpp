// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/ExtraTime.h"

#include "base/PlainText.h"

#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall {

NodeTimers::Timer *NodeTimers::timerNamed(const QString &name)
{
    return m_timers.size() < Most || m_timers.contains(name) ? &m_timers[name] : nullptr;
}

void NodeTimers::begin(const QList<UserRequests> &totals)
{
    constexpr double SlowestUsual = 0.1; // the totals may contain a fault
    for (const UserRequests &each : totals) {
        if (Timer *timer = timerNamed(each.endpoint); timer && timer->usual == 0 && each.count > 0)
            timer->usual = std::min(each.seconds / each.count, SlowestUsual);
    }
}

void NodeTimers::add(const QList<UserRequests> &before, const QList<UserRequests> &now)
{
    auto known = before.begin();
    for (const UserRequests &each : now) {
        known = std::find_if(known, before.end(),
                             [&each](const UserRequests &old) { return old.endpoint >= each.endpoint; });
        const bool isKnown = known != before.end() && known->endpoint == each.endpoint;
        const double count = each.count - (isKnown ? known->count : 0);
        if (Timer *timer = count > 0 ? timerNamed(each.endpoint) : nullptr) {
            timer->count += count;
            timer->seconds += std::max(0.0, each.seconds - (isKnown ? known->seconds : 0));
        }
    }
}

void NodeTimers::endRound()
{
    for (Timer &timer : m_timers) {
        if (timer.count > 0 && !timer.isSlowed())
            timer.usual += 0.2 * timer.extra() / timer.count;
        timer = {.usual = timer.usual, .idleRounds = timer.count > 0 ? 0 : timer.idleRounds + 1};
    }
    if (m_timers.size() >= Most)
        m_timers.removeIf([](decltype(m_timers)::iterator each) { return each->idleRounds > 0; });
}

void ExtraTime::add(const Activity &activity, double count, double extra, const NodeTimers &timers)
{
    constexpr double Kept = 0.8;
    struct Kind
    {
        double extra = 0;
        int used = 0, slowed = 0;
    };
    QMap<QString, Kind> kinds;
    for (Share &share : m_shares)
        share.extra *= Kept;
    m_extra = m_extra * Kept + extra;
    double timed = 0;
    for (const auto &[name, timer] : timers.m_timers.asKeyValueRange()) {
        if (timer.count <= 0)
            continue;
        Kind &kind = kinds[name.section(u' ', 0, 0)];
        ++kind.used;
        if (!timer.isSlowed())
            continue;
        ++kind.slowed;
        kind.extra += timer.extra();
        timed += timer.extra();
        // A job's long query, or that of another activity, is not what these users wait for.
        if (timer.count >= count / 4 &&
            std::ranges::any_of(activity.timers, [&text = name](const QString &each) { return text.contains(each); }))
            m_shares[name] = {m_shares.value(name).extra + std::min(timer.extra(), 2 * extra),
                              timer.seconds / timer.count};
    }
    m_timed = m_timed * Kept + (kinds.contains(u"query"_s) ? timed : extra);
    for (const auto &[name, kind] : kinds.asKeyValueRange()) {
        if (name == u"cache" || (name == u"query" && kind.slowed >= 3 && 2 * kind.slowed > kind.used))
            m_shares[name].extra += std::min(kind.extra, extra);
    }
    m_shares.removeIf([this](decltype(m_shares)::iterator each) { return each->extra < m_extra / 50; });
    conclude();
}

void ExtraTime::conclude()
{
    const auto explains = [this](const QString &name) { return m_shares.value(name).extra > m_extra / 2; };
    const auto largest = std::max_element(m_shares.cbegin(), m_shares.cend(),
                                          [](const Share &a, const Share &b) { return a.extra < b.extra; });
    // Store methods include their calls to the cache, and hooks their queries. So the innermost goes first.
    if (explains(u"cache"_s)) {
        m_evidence = Evidence{.users = {.timeIn = u"cache"_s}, .part = {.kind = u"cache"_s}};
    } else if (explains(u"query"_s)) {
        m_evidence = Evidence{.users = {.timeIn = u"database"_s}, .part = {.kind = u"database"_s}};
    } else if (largest != m_shares.cend() && explains(largest.key())) {
        const QStringList words = largest.key().split(u' ');
        const bool isHook = words.front() == u"hook";
        m_evidence =
            Evidence{.users = {.timeIn = words.front()},
                     .part = {.kind = isHook ? u"plugin"_s : u"database"_s},
                     .details = {{"timer", plainText(words.value(1))},
                                 {"timerMs", std::round(1000 * std::min(largest->mean, 1e6)), Details::Figure}}};
        if (isHook)
            m_evidence.edit().users.timerOf = plainText(words.value(2));
    } else if (m_timed < m_extra / 5) {
        m_evidence = Evidence{.users = {.timeIn = u"elsewhere"_s}};
    } else if (!m_evidence->part.kind) {
        m_evidence = {};
    }
}

} // namespace rollcall
