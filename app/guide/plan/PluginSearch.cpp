// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PluginSearch.h"

#include "base/NearestWord.h"
#include "base/Utc.h"
#include "guide/gates/PluginCalls.h"
#include "guide/procedure/PlanValues.h"

#include <QCoreApplication>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool hasFinishedCalls(const ClusterState &state, const QString &hook, const QString &plugin)
{
    return std::ranges::any_of(state.targets, [timer = u"hook %1 %2"_s.arg(hook, plugin)](const TargetStatePtr &node) {
        return node->facts.metrics &&
               std::ranges::contains(node->facts.metrics->value.timers, timer, &UserRequests::endpoint);
    });
}

QDateTime lastChangeOf(const QString &plugin, const std::vector<HistoryEvent> &events)
{
    const auto last = std::ranges::find_last_if(events, [&plugin](const HistoryEvent &event) {
        return event.kind == HistoryEvent::Kind::PluginChange && event.facts[u"plugin"] == plugin;
    });
    return last.empty() ? QDateTime() : QDateTime::fromMSecsSinceEpoch(last.front().at, Utc);
}

QDateTime clearanceOf(const QString &plugin, const ClusterState &state, const std::vector<PastTimes> &past)
{
    const auto last = std::ranges::find_if(past, [&](const PastTimes &each) {
        return each.cluster == state.file->name && each.clearedPlugin == plugin && each.endedAt.addDays(1) > state.utc;
    });
    return last == past.end() ? QDateTime() : last->endedAt;
}

/// Of the first node whose settings were read.
const ConfigFact *anyConfigOf(const ClusterState &state)
{
    const auto read = std::ranges::find_if(state.targets, [](const auto &each) { return bool(each->facts.config); });
    return read == state.targets.end() ? nullptr : &(*read)->facts.config->value;
}

/// The way that needs the least, and allows a verdict if any does.
void chooseWay(ProcedureRequest &stage, const ClusterState &state)
{
    const ConfigFact *config = anyConfigOf(state);
    const auto isOn = [config](const QString &key) { return config && config->values.value(key) == u"true"; };
    // Only a system administrator is shown this setting. Unless it is hidden, the request itself will tell.
    const bool mayWrite = !config || !config->unreadable.contains(u"ServiceSettings.GoroutineHealthThreshold"_s);
    const bool mayReload = mayWrite && !isOn(u"ExperimentalSettings.RestrictSystemAdmin"_s);
    const bool hasSocket = isOn(u"ServiceSettings.EnableLocalMode"_s);
    if (!mayReload && hasSocket)
        stage.values.insert(u"reloadsBy"_s, u"socket"_s);
    if (!stage.strategy.isEmpty())
        return;
    // A configuration in the database can always be written, and only the hosts or the user can tell where it is.
    const TargetSettings first = state.file->settings(TargetId{0});
    const bool isInFile = !procedures::isConfigInDatabase(*state.file, stage) &&
                          (!first.ssh.isEmpty() || !first.install.config.isEmpty());
    if (!isInFile || stage.values.value(u"readOnly"_s) == u"no")
        stage.strategy = mayWrite ? u"api"_s : u"console"_s;
    else
        stage.strategy = mayReload || hasSocket ? u"file"_s : u"file-and-restart"_s;
}

} // namespace

PluginSearch PluginSearch::of(const ClusterState &state, const QString &hook, const std::vector<HistoryEvent> &events,
                              const std::vector<PastTimes> &past)
{
    PluginSearch search{hook.isEmpty() ? hookIn(state) : hook, {}};
    for (const TargetStatePtr &node : state.targets) {
        search.isListed = search.isListed || node->facts.plugins;
        for (const PluginState &plugin : pluginsOn(*node)) {
            if (plugin.state != PluginDisabled && !std::ranges::contains(search.candidates, plugin.id, &Candidate::id))
                search.candidates.push_back({plugin.id, plugin.version, hasFinishedCalls(state, search.hook, plugin.id),
                                             lastChangeOf(plugin.id, events), clearanceOf(plugin.id, state, past)});
        }
    }
    std::ranges::sort(search.candidates, {}, [](const Candidate &each) {
        return std::tuple(each.clearedAt.isValid(), !each.usesHook,
                          each.changedAt.isValid() ? -each.changedAt.toMSecsSinceEpoch() : 0, each.id);
    });
    return search;
}

QString PluginSearch::hookOf(const QJsonObject &place)
{
    const bool isStuck =
        place[u"place"] == "plugin"_L1 && place[u"waiting"].toInt() >= placeKindNamed(u"plugin"_s).many;
    return isStuck ? place[u"function"].toString().section(u"(*hooksRPCClient)."_s, 1).section(u'.', 0, 0) : QString();
}

QString PluginSearch::hookIn(const ClusterState &state)
{
    for (const TargetStatePtr &node : state.targets) {
        for (const auto place : node->facts.dump.orEmpty().places) {
            if (const QString hook = hookOf(place.toObject()); !hook.isEmpty())
                return hook;
        }
    }
    return {};
}

std::vector<GuideText> PluginSearch::reasonsFor(const Candidate &candidate, const QDateTime &utc) const
{
    const auto ago = [&utc](const QDateTime &then) {
        return QJsonObject{{u"time"_s, durationValue(std::chrono::seconds(std::max<qint64>(1, then.secsTo(utc))))}};
    };
    if (candidate.clearedAt.isValid())
        return {guideText(QT_TRANSLATE_NOOP("Wording", "Disabling it {time} ago did not release the goroutines."),
                          ago(candidate.clearedAt))};
    std::vector<GuideText> reasons;
    if (candidate.usesHook)
        reasons.push_back(guideText(QT_TRANSLATE_NOOP("Wording", "It uses {hook}."), {{u"hook"_s, hook}}));
    if (candidate.changedAt.isValid())
        reasons.push_back(
            guideText(QT_TRANSLATE_NOOP("Wording", "A change to it was seen {time} ago."), ago(candidate.changedAt)));
    return reasons;
}

Result<void> PluginSearch::complete(ProcedureRequest &stage, Plan &plan, const ClusterState &state) const
{
    QStringList enabled;
    std::ranges::transform(candidates, std::back_inserter(enabled), &Candidate::id);
    const QString plugin = stage.values.value(PluginKey).toLower(); // as the server does
    const auto refusal = [](const QString &why) { return Error{u"procedure.value"_s, why}; };
    const auto isLive = [](const TargetStatePtr &each) {
        return each->settings.isNode() && each->facts.reachability.isLive();
    };
    if (!isListed && std::ranges::none_of(state.targets, isLive))
        return refusal(u"no node answers, so the plugins are unknown"_s);
    if (!isListed)
        return refusal(
            u"the plugins could not be read from any node; see whether the nodes are healthy, the token works and plugins are turned on"_s);
    if (enabled.isEmpty())
        return refusal(u"no plugin is enabled"_s);
    if (!enabled.contains(plugin))
        return refusal(u"no plugin %1 is enabled%2"_s.arg(Wording::plain(plugin), didYouMean(plugin, enabled)));
    if (stage.strategy.startsWith(u"file") && procedures::isConfigInDatabase(*state.file, stage))
        return refusal(u"the configuration is in the database, so no file can disable a plugin"_s);
    stage.values.insert(PluginKey, plugin);
    const auto next = std::ranges::find_if(
        candidates, [&plugin](const Candidate &each) { return each.id != plugin && !each.clearedAt.isValid(); });
    if (next != candidates.end())
        stage.values.insert(NextPluginKey, next->id);
    chooseWay(stage, state);
    // The request goes to the first node.
    const auto isUp = [](const TargetStatePtr &each) {
        return each->facts.plugins && each->facts.reachability.isLive();
    };
    if (const auto first = std::ranges::find_if(state.targets, isUp); first != state.targets.end())
        stage.order = {(*first)->settings.name};

    addReason(plan, {PlanReason::Kind::PluginLost, PlanReason::Weight::Remark, {{u"plugin"_s, plugin}}});
    const bool restarts = stage.strategy == u"file-and-restart";
    if (restarts || std::ranges::none_of(state.targets, [](const auto &each) { return bool(each->facts.metrics); }))
        addReason(plan, {PlanReason::Kind::NoVerdict,
                         PlanReason::Weight::Remark,
                         {{u"plugin"_s, plugin}, {u"obstacle"_s, restarts ? u"restart"_s : u"stacks"_s}}});
    return {};
}

} // namespace rollcall
