// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ChangeSuspects.h"

#include "base/Utc.h"
#include "diagnosis/ChangeReach.h"
#include "health/model/ClusterState.h"
#include "health/tracking/activities/ActivityLedger.h"

namespace rollcall {

using namespace Qt::StringLiterals;

static constexpr qint64 MinuteMs = 60'000;

/// When a problem's failures began and its successes ended, as far as that was seen.
struct ChangeSuspects::Onset
{
    Onset(const ClusterState &state, const Problem &problem)
        : began(problem.cause().since.toMSecsSinceEpoch()), round(state.file->interval.count())
    {
        const qint64 now = state.utc.toMSecsSinceEpoch();
        const auto utcOf = [&](TimePoint at) { return now - (state.at - at) / Milliseconds(1); };
        const Evidence &evidence = *problem.cause().evidence;
        const auto logged = [this](const QDateTime &at) { return at.isValid() ? at.toMSecsSinceEpoch() : began; };
        failedAt = now - 5 * MinuteMs; // a finding may outlast its fault by that long
        if (familyOf(problem.cause().code) == Family::Logs) {
            failedAt = logged(*evidence.logged.last);
            began = std::min(began, logged(*evidence.logged.first));
        }
        if (const Stated<QDateTime> &last = evidence.log->evidence->logged.last)
            failedAt = std::max(failedAt, last->toMSecsSinceEpoch());
        if (!state.activities)
            return;
        const QStringList suffering = problem.activities();
        for (const WayReading &each : state.activities->ways) {
            if (!each.failing.isLikely || !suffering.contains(each.way->activity->id))
                continue;
            hasWorked = hasWorked.value_or(false) || each.hasEverWorked;
            if (each.streak.count() == 0)
                continue;
            began = std::min(began, utcOf(each.streak.first));
            failedAt = utcOf(each.streak.last);
            if (evidence.users.doMostFail.value_or(true))
                workedAt = std::min(workedAt.value_or(now), each.workedAt ? utcOf(*each.workedAt) : 0);
        }
    }

    bool follows(const Suspect &suspect, ChangeReach::Fit fit) const
    {
        using enum ChangeReach::Fit;
        // Another probe may show a change a round later than its effect.
        const qint64 earliest = suspect.notBefore > 0 ? suspect.notBefore : suspect.at - 3 * round / 2;
        const bool cameLater = earliest > began || suspect.at > began + 5 * MinuteMs;
        const bool wasUndoneBefore = suspect.replacedAt > 0 && suspect.replacedAt < began - 2 * round;
        if (cameLater || wasUndoneBefore)
            return false;
        const qint64 age = began - suspect.lastAt;
        if (fit == Named)
            return age < 60 * MinuteMs;
        if (hasWorked == false)
            return false;
        if (fit == Unlisted)
            return workedAt && *workedAt > suspect.at - 5 * MinuteMs && *workedAt < suspect.lastAt + 4 * round &&
                   age < 2 * MinuteMs;
        // On a quiet site, the first attempt may come hours later.
        if (workedAt)
            return *workedAt < suspect.lastAt + 4 * round && (fit == Narrow || age < 30 * MinuteMs);
        return age < 5 * MinuteMs + 2 * round;
    }

    qint64 began, round;
    qint64 failedAt = 0;
    std::optional<qint64> workedAt; ///< absent if successes are not seen, or go on
    std::optional<bool> hasWorked;
};

void ChangeSuspects::add(const HistoryEvent &event, const QString &subject, const SuspectedChange &change)
{
    constexpr std::size_t Most = 200;
    std::erase_if(m_suspects, [&event](const Suspect &each) { return event.at - each.lastAt > MinuteMs * 60 * 24; });
    Suspect next{subject, change, {event.target}, event.at, event.notBefore, event.at};
    const auto last = std::find_if(m_suspects.rbegin(), m_suspects.rend(),
                                   [&subject](const Suspect &each) { return each.subject == subject; });
    if (last != m_suspects.rend()) {
        if (last->change == change && !last->nodes.contains(event.target)) {
            last->nodes << event.target;
            last->lastAt = event.at;
            return;
        }
        last->replacedAt = event.at;
        next.isCure = last->wasSuspected && last->change.from == change.to;
    }
    if (m_suspects.size() >= Most)
        m_suspects.erase(m_suspects.begin());
    m_suspects.push_back(std::move(next));
}

void ChangeSuspects::add(const HistoryEvent &event)
{
    using enum HistoryEvent::Kind;
    const QJsonObject &facts = event.facts;
    const auto textIn = [](const QJsonValue &fact) { return fact.isString() ? fact.toString() : Stated<QString>(); };
    if (event.kind == Restart) {
        // Some settings only take effect now.
        for (Suspect &each : m_suspects) {
            if (each.change.setting && event.at - each.at < 30 * MinuteMs)
                each.lastAt = std::max(each.lastAt, event.at);
        }
    } else if (event.kind == VersionChange) {
        add(event, u"version"_s, {.isOfVersion = true, .from = textIn(facts[u"from"]), .to = textIn(facts[u"to"])});
    } else if (event.kind == PluginChange && facts[u"from"] != ""_L1) { // a new one does nothing until it is enabled
        const SuspectedChange change{.plugin = facts[u"plugin"].toString(),
                                     .from = textIn(facts[u"from"]),
                                     .to = textIn(facts[u"to"]),
                                     .isEnabled = facts.contains(u"enabled") ? std::optional(facts[u"enabled"].toBool())
                                                                             : std::nullopt};
        add(event, (change.isEnabled.has_value() ? u"state "_s : u"plugin "_s) + *change.plugin, change);
    } else if (event.kind == ConfigChange && !facts.contains(u"file")) { // an edited file need not be in force
        for (const QJsonValue key : facts[u"keys"].toArray({u""_s})) {
            const QJsonValue values = facts[u"values"][key.toString()];
            add(event, key.toString(), {.setting = key.toString(), .from = textIn(values[0]), .to = textIn(values[1])});
        }
    }
    // A new hash means a hidden setting only if no other change accounts for it.
    qint64 namedAt = 0;
    for (const Suspect &each : m_suspects)
        namedAt = each.subject.isEmpty() ? namedAt : std::max(namedAt, each.lastAt);
    std::erase_if(m_suspects, [namedAt](const Suspect &each) {
        return each.subject.isEmpty() && !each.wasBlamed && std::abs(each.at - namedAt) < MinuteMs;
    });
}

/// Settings and plugins are shared. A version does not explain why other nodes fail just as much.
bool ChangeSuspects::isOnNodesOf(const Suspect &suspect, const ClusterState &state, const Problem &problem) const
{
    const auto isOwn = [&](TargetId id) { return suspect.nodes.contains(state.target(id).settings.seriesName()); };
    const std::vector<TargetId> &nodes = problem.cause().targets;
    return !suspect.change.isOfVersion || (!nodes.empty() && std::ranges::all_of(nodes, isOwn));
}

CopyOnWrite<SuspectedChange> ChangeSuspects::blame(const ClusterState &state, const Problem &problem,
                                                   const SuspectedChange &before)
{
    if (m_suspects.empty() || problem.severity < Severity::Warning)
        return {};
    const auto timeOf = [](const Suspect &each) { return QDateTime::fromMSecsSinceEpoch(each.at, Utc); };
    const Onset onset(state, problem);
    std::optional<ChangeReach> reach;
    std::multimap<ChangeReach::Fit, Suspect *> fitting;
    for (Suspect &each : m_suspects) {
        const bool isKept = each.wasBlamed && before.at == timeOf(each);
        // Settings are read now and then, so it was replaced before that was seen.
        const bool isRefuted =
            each.replacedAt > 0 && (onset.failedAt > each.replacedAt + 4 * onset.round ||
                                    onset.began > each.replacedAt + (isKept ? onset.round : -onset.round));
        const auto isTimely = [&](ChangeReach::Fit fit) { return isKept || onset.follows(each, fit); };
        const bool mayBeInTime = isTimely(ChangeReach::Fit::Named) || isTimely(ChangeReach::Fit::Narrow);
        if (each.isCure || isRefuted || !mayBeInTime)
            continue;
        if (!reach)
            reach.emplace(state, problem);
        if (const auto fit = reach->fitOf(each.change);
            fit != ChangeReach::Fit::None && isTimely(fit) && isOnNodesOf(each, state, problem))
            fitting.emplace(fit, &each);
    }
    if (fitting.empty())
        return {};
    Suspect &best = *fitting.rbegin()->second;
    best.wasBlamed = true;
    for (Suspect &each : m_suspects)
        each.wasSuspected = each.wasSuspected || each.at == best.at;
    SuspectedChange change = best.change;
    change.at = timeOf(best);
    QStringList others;
    for (const auto &[fit, each] : fitting) {
        each->wasSuspected = true;
        others.prepend(each->change.setting.valueOr(*each->change.plugin));
    }
    others.removeDuplicates();
    others.removeFirst();
    others.removeAll(QString());
    if (!others.isEmpty())
        change.others = others;
    return change;
}

} // namespace rollcall
