// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/Comparison.h"
#include "cluster/Roles.h"
#include "health/tracking/activities/ActivityLedger.h"

#include <QJsonArray>

#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall::soak {

using Worse = Evidence::Work::Worse;

static Evidence moreFailures(const Attempts &own, const Attempts &usual)
{
    return {.users = {.doMostFail = own.failed() > own.worked},
            .work = {.worse = Worse::Failures},
            .figures = {.failed = own.failed(), .attempts = own.count()},
            .details = {{"usualFailed", usual.failed()}, {"usualAttempts", usual.count()}}};
}

void Comparison::countFrom(const ClusterState &state)
{
    for (const TargetStatePtr &target : state.targets) {
        if (const TargetFacts &facts = target->facts; current(facts.metrics))
            m_nodes[target->settings.name] = {{facts.metrics->at, Figures::of(*target)}, facts.counted.firstReadAt};
    }
}

/// Whether the node has given new metrics.
bool Comparison::read(const TargetState &target)
{
    const QString &name = target.settings.name;
    const bool isChanged = m_sides.changed.contains(name);
    if (!current(target.facts.metrics) || (!isChanged && !m_sides.unchanged.contains(name)))
        return false;
    const auto [place, isFirst] = m_nodes.try_emplace(name);
    if (!isFirst && place->second.last.at == target.facts.metrics->at)
        return false;
    const Node was = std::exchange(place->second,
                                   {{target.facts.metrics->at, Figures::of(target)}, target.facts.counted.firstReadAt});
    const Figures &now = place->second.last.figures;
    const bool isRestarted = !isFirst && was.firstReadAt != place->second.firstReadAt;
    if (isChanged && (!m_begunAt || isRestarted)) {
        m_begunAt = m_now;
        m_changed.clear();
        m_unchanged.clear();
    }
    Figures added{.goroutines = now.goroutines};
    for (const auto &[way, each] : now.attempts.asKeyValueRange())
        added.attempts[way] = isFirst || isRestarted ? Attempts() : each - was.last.figures.attempts.value(way);
    // The nodes are read in turn, and none may seem to be the highest only because it was read last.
    for (const QString &other : isChanged ? m_sides.changed : QStringList()) {
        if (m_nodes.contains(other))
            added.goroutines = std::max(added.goroutines, m_nodes[other].last.figures.goroutines);
    }
    Readings &readings = isChanged ? m_changed : m_unchanged;
    if (readings.empty() || m_now - readings.back().at >= target.settings.interval * 3 / 4)
        readings.push_back({m_now, {}});
    readings.back().figures.add(added);
    return true;
}

/// Whether it has a new round.
bool Comparison::readAccessLog(const ClusterState &state)
{
    const bool isCounted = std::ranges::any_of(state.targets, [this](const TargetStatePtr &each) {
        return m_sides.changed.contains(each->settings.name) && each->facts.metrics &&
               !each->facts.metrics->value.users.isEmpty();
    });
    if (isCounted && std::exchange(m_logged, std::nullopt)) {
        m_changed.clear();
        m_share = 1;
    }
    if (isCounted || !state.activities || !state.activities->log ||
        (m_logged && m_logged->at == state.activities->log->at))
        return false;
    const std::optional<Reading> was =
        std::exchange(m_logged, Reading{state.activities->log->at, Figures::ofAccessLog(state)});
    m_begunAt = m_begunAt.value_or(m_now);
    // What the other nodes serve says nothing of one that users do not reach.
    const bool isAway = std::ranges::any_of(state.targets, [&](const TargetStatePtr &each) {
        const QString &name = each->settings.name;
        return m_sides.changed.contains(name) &&
               (!each->facts.reachability.isLive() || (was && was->at < each->facts.reachability.answersSince) ||
                std::ranges::count(state.plannedWork.drains, name, &PlannedWork::Work::node) > 0);
    });
    const auto serving = std::ranges::count_if(state.targets, [&state](const TargetStatePtr &each) {
        return countsForUsers(*state.file, each->id) && each->facts.reachability.isLive();
    });
    m_share = std::min(1.0, double(m_sides.changed.size()) / double(std::max<qint64>(1, serving)));
    // A proxy that stayed up has logged its 502s of the downtime.
    if (!was || isAway || (m_share == 1 && was->at < m_firstLook))
        return true;
    Figures added{.goroutines = m_changed.empty() ? 0 : m_changed.back().figures.goroutines};
    for (const WayReading &each : state.activities->log->ways) {
        const int way = int(each.way - activityWays().data());
        m_share = each.hasOnlyErrors ? 0 : m_share;
        added.attempts[way] = each.total - was->figures.attempts.value(way);
        if (added.attempts[way].failed() > 0 && each.crowd > 1 && (each.status != 401 || each.failing.isProven))
            m_crowded << way;
    }
    m_changed.push_back({m_now, added});
    return true;
}

void Comparison::observe(const ClusterState &state, const Sides &sides, const EvidencePtr &held)
{
    const bool wasPatient = age() < Patience;
    m_now = state.at;
    m_firstLook = m_firstLook.value_or(m_now);
    bool isNews = sides != m_sides || held != m_held || !m_begunAt || (wasPatient && age() >= Patience);
    m_sides = sides;
    m_held = held;
    m_test = CanaryTest::of(state, sides.changed, *m_firstLook);
    m_hasWaited = m_now - *m_firstLook >= 4 * state.file->interval;
    for (const TargetStatePtr &target : state.targets)
        isNews |= read(*target);
    isNews |= readAccessLog(state);
    if (!isNews)
        return;
    for (Readings *readings : {&m_changed, &m_unchanged})
        std::erase_if(*readings, [this](const Reading &each) { return m_now - each.at > m_window; });
    Figures unchanged;
    for (const TargetStatePtr &target : state.targets) {
        if (sides.unchanged.contains(target->settings.name))
            unchanged.add(Figures::of(*target));
    }
    m_rows.clear();
    compareActivities();
    comparePlugins(state, unchanged);
    compareGoroutines(unchanged);
    std::ranges::stable_sort(m_rows, std::greater(),
                             [](const Row &row) { return std::max(row.level, Level::Unclear); });
}

std::size_t Comparison::thirdOf(TimePoint at) const
{
    return 3 * (m_now - at) <= span() ? 2 : 3 * (m_now - at) <= 2 * span() ? 1 : 0;
}

/// A new pod has no past, so all the old ones stand in for it.
Figures Comparison::before(const QStringList &nodes) const
{
    const QJsonObject known = m_before[u"nodes"].toObject();
    Figures figures;
    for (const QString &name : known.contains(nodes.value(0)) ? nodes : known.keys())
        figures.add(Figures::fromJson(known[name]));
    return figures;
}

Sample Comparison::sampleOf(const Readings &readings, int way) const
{
    Sample sample{.sum = {.isPresent = true},
                  .age = age(),
                  .isOfCrowd = m_crowded.contains(way),
                  .isFixed = m_held->work.isChecking};
    for (const Reading &each : readings) {
        const Tally added = each.figures.tally(way);
        sample.sum.attempts += added.attempts;
        sample.sum.allWorked += added.allWorked;
        if (added.attempts.count() > 0)
            sample.readings[thirdOf(each.at)].push_back(added.attempts);
    }
    return sample;
}

Row Comparison::weigh(int way, const Sample &sample, const std::vector<Tally> &usual, bool isOfOld) const
{
    const Activity &activity = *activityWays()[std::size_t(way)].activity;
    const bool isHeld = m_held->work.way == nameOfWay(way) && m_held->work.isOfOld == isOfOld;
    const double heldShare = isHeld && m_held->work.worse == Worse::Failures
                                 ? *m_held->figures.failed / std::max(1.0, *m_held->figures.attempts)
                                 : 0;
    const Level failures = weighFailures(sample, usual, heldShare);
    Row row{.activity = &activity,
            .level =
                std::max(failures, weighTime(sample, usual, activity, isHeld && m_held->work.worse == Worse::Time))};
    if (row.level == Level::Checking)
        row.workedSinceFix = (heldShare > 0 ? sample.sinceFault(heldShare) : sample.sum.attempts).worked;
    if (row.level != Level::Worse)
        return row;
    const Attempts &own = sample.sum.attempts;
    const Attempts theirs = std::ranges::max(usual, {}, [](const Tally &each) {
                                return std::min(each.attempts.count(), EnoughAttempts);
                            }).attempts;
    Evidence &evidence = row.evidence.edit();
    if (failures == Level::Worse) {
        evidence = moreFailures(own, theirs);
        evidence.work.refusals = own.refused;
    } else {
        evidence = {.work = {.worse = Worse::Time},
                    .figures = {.ms = std::round(1000 * sample.typicalSeconds())},
                    .details = {{"usualMs", std::round(1000 * theirs.meanSeconds())}}};
    }
    evidence.subject.activity = activity.id;
    evidence.work.way = nameOfWay(way);
    evidence.work.isAtProxy = m_logged.has_value();
    evidence.work.isOfOld = isOfOld;
    return row;
}

EvidencePtr Comparison::collapse(const Figures &ownPast, const Figures &recent) const
{
    const auto isOfUsers = [](int way) { return activityWays()[std::size_t(way)].counted.isEmpty(); };
    const auto isSound = [](const Attempts &some) { return some.broken <= 0.1 * some.count(); };
    const auto sumOf = [&](const Figures &figures) {
        Attempts sum;
        for (const auto &[way, each] : figures.attempts.asKeyValueRange())
            sum += isOfUsers(way) ? each : Attempts();
        return sum;
    };
    if (m_share == 0 || (!m_unchanged.empty() && !isSound(sumOf(m_unchanged.back().figures))))
        return {};
    std::vector<Figures> readings;
    std::vector<Attempts> requests;
    for (Reading each : m_changed) {
        for (auto way = each.figures.attempts.begin(); way != each.figures.attempts.end(); ++way) {
            if (!isOfUsers(way.key()) || !isSound(ownPast.attempts.value(way.key())) ||
                !isSound(recent.attempts.value(way.key())))
                way->broken = 0; // no news
        }
        if (const Attempts sum = sumOf(each.figures); sum.worked + sum.broken > 0) {
            readings.push_back(each.figures);
            requests.push_back(sum);
        }
    }
    Figures failing;
    for (const Figures &each : std::span(readings).last(collapseIn(requests, m_share)))
        failing.add(each);
    if (failing.attempts.isEmpty())
        return {};
    const int way =
        std::ranges::max(failing.attempts.keys(), {}, [&](int each) { return failing.attempts[each].broken; });
    Figures peers;
    for (const Reading &each : m_unchanged)
        peers.add(each.figures);
    const Attempts own = sumOf(failing), usual = sumOf(sumOf(peers).count() >= EnoughAttempts ? peers : ownPast);
    Evidence evidence = moreFailures(own, usual);
    evidence.subject.activity = activityWays()[std::size_t(way)].activity->id;
    evidence.work.way = nameOfWay(way);
    evidence.work.isAtProxy = m_logged.has_value();
    evidence.work.isOfAnyKind = true;
    return evidence;
}

void Comparison::compareActivities()
{
    const Figures ownPast = m_logged ? Figures::fromJson(m_before.value(u"logged")) : before(m_sides.changed);
    const Figures theirPast = before(m_sides.unchanged);
    const Figures recent = Figures::fromJson(m_before.value(u"recent"));
    const EvidencePtr collapsed = collapse(ownPast, recent);
    for (int way = 0; way < std::ssize(activityWays()); ++way) {
        const bool isUnproven = activityWays()[std::size_t(way)].isUnproven;
        if (isUnproven && !activityWays()[std::size_t(way)].isPublic)
            continue;
        const Sample fresh = sampleOf(m_changed, way), old = sampleOf(m_unchanged, way);
        const Tally lately{recent.attempts.value(way), 1e12}; // its ways span different times, so they have no mix
        Row row = weigh(way, fresh, {old.sum, ownPast.tally(way), lately}, false);
        if (Row ofOld = weigh(way, old, {theirPast.tally(way), lately}, true);
            !m_sides.unchanged.isEmpty() && ofOld.level > Level::Same) {
            if (!m_sides.hasMigrated)
                ofOld = {.activity = row.activity,
                         .level = ofOld.level == Level::Worse ? Level::Shared : Level::TooFew};
            row = std::ranges::max(row, ofOld, {}, &Row::level);
        }
        if (collapsed->work.way == nameOfWay(way) && collapsed->subject.activity == row.activity->id)
            row = {.activity = row.activity, .level = Level::Worse, .evidence = collapsed};
        if (isUnproven && row.level < Level::Checking) // a sign-on can only be seen to fail
            continue;
        const Attempts usual = m_sides.unchanged.isEmpty() || m_logged ? ownPast.attempts.value(way) : old.sum.attempts;
        if (row.level < Level::Checking && fresh.sum.attempts.count() + usual.count() == 0 &&
            !theirPast.attempts.contains(way))
            continue;
        if (m_rows.empty() || m_rows.back().activity != row.activity)
            m_rows.push_back({.activity = row.activity});
        Row &whole = m_rows.back();
        whole.fresh += fresh.sum.attempts;
        whole.usual += usual;
        whole.workedSinceFix += row.workedSinceFix;
        if (std::exchange(whole.level, std::max(whole.level, row.level)) < row.level)
            whole.evidence = row.evidence;
    }
}

void Comparison::comparePlugins(const ClusterState &state, Figures unchanged)
{
    Figures changed;
    bool isSettled = true;
    for (const TargetStatePtr &target : state.targets) {
        if (!m_sides.changed.contains(target->settings.name) || !target->facts.plugins)
            continue;
        const auto uptime = target->facts.plugins->at - target->facts.reachability.answersSince;
        if (uptime.count() >= 0)
            changed.add(Figures::of(*target));
        isSettled = isSettled && uptime >= std::chrono::seconds(30); // plugins start after the server
    }
    unchanged.add(before(m_sides.changed));
    const QStringList expected = unchanged.plugins.value_or(QStringList()),
                      running = changed.plugins.value_or(QStringList());
    const bool isHeld = m_held->work.worse == Worse::Plugins;
    if (expected.isEmpty() && !isHeld)
        return;
    const auto lost = std::ranges::find_if(expected, [&running](const QString &id) { return !running.contains(id); });
    Row row{.kind = Row::Kind::Plugins, .fresh = {double(running.size())}, .usual = {double(expected.size())}};
    if (changed.plugins && lost == expected.end())
        row.level = Level::Same;
    else if (isHeld && m_held->work.isChecking && !(changed.plugins && isSettled))
        row.level = Level::Checking;
    else if (isHeld || changed.plugins)
        row.level = isHeld || isSettled ? Level::Worse : Level::Unclear;
    row.evidence = Evidence{.subject = {.plugin = lost == expected.end() ? QString() : lost->left(190)},
                            .work = {.worse = Worse::Plugins}};
    m_rows.push_back(row);
}

void Comparison::compareGoroutines(const Figures &unchanged)
{
    const bool isHeld = m_held->work.worse == Worse::Goroutines;
    const double now = m_changed.empty() ? 0 : m_changed.back().figures.goroutines;
    if (now == 0 && !isHeld)
        return;
    Thirds<double> counts;
    for (const Reading &each : m_changed)
        counts[thirdOf(each.at)].push_back(each.figures.goroutines);
    const double usual = unchanged.goroutines > 0 ? unchanged.goroutines : before({}).goroutines;
    m_rows.push_back(
        {.kind = Row::Kind::Goroutines,
         .level = weighGoroutines(counts, usual, age(), isHeld, m_held->work.isChecking),
         .fresh = {now},
         .usual = {usual},
         .evidence =
             Evidence{.work = {.worse = Worse::Goroutines}, .count = qRound64(now), .details = {{"usual", usual}}}});
}

EvidencePtr Comparison::regression() const
{
    const auto isHeld = [this](const Row &row) {
        return row.level >= Level::Checking && (row.activity ? m_held->subject.activity == row.activity->id
                                                             : row.evidence->work.worse == m_held->work.worse);
    };
    const bool isWorse = !m_rows.empty() && m_rows.front().level == Level::Worse;
    if (const auto row = std::ranges::find_if(m_rows, isHeld);
        row != m_rows.end() && (row->level == Level::Worse || !isWorse)) {
        EvidencePtr held = m_held;
        held.edit().work.isChecking = !isWorse;
        return held;
    }
    if (!isWorse)
        return {};
    Evidence evidence = *m_rows.front().evidence;
    evidence.work.on = evidence.work.isOfOld ? m_sides.unchanged : m_sides.changed;
    if (!m_sides.version.isEmpty())
        evidence.version = m_sides.version;
    return evidence;
}

bool Comparison::wantsTest() const
{
    return m_test.result == CanaryTest::Result::Pending &&
           std::chrono::duration<double>(m_now - m_firstLook.value_or(m_now)).count() < Patience;
}

bool Comparison::needsTime() const
{
    // A changed node may never give its metrics.
    const std::chrono::duration<double> waited = m_now - m_begunAt.value_or(m_firstLook.value_or(m_now));
    return waited.count() < Patience && std::ranges::count(m_rows, Level::Unclear, &Row::level) > 0;
}

} // namespace rollcall::soak
