// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/PluginCalls.h"

#include "guide/gates/Judging.h"

#include <QCoreApplication>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

const PlaceKind &pluginPlace()
{
    return placeKindNamed(u"plugin"_s);
}

const QStringList &outcomeWords()
{
    static const QStringList words{u"released"_s, u"held"_s, u"stop-hangs"_s, u"unknown"_s};
    return words;
}

bool isEnabledOn(const TargetState &node, const QString &plugin)
{
    return std::ranges::any_of(pluginsOn(node), [&plugin](const PluginState &each) {
        return each.id == plugin && each.state != PluginDisabled;
    });
}

} // namespace

std::vector<PluginState> pluginsOn(const TargetState &node)
{
    std::vector<PluginState> plugins = node.facts.plugins ? node.facts.plugins->value.plugins : decltype(plugins)();
    const auto isOwn = [&node](const PluginState &each) { return each.clusterId == node.clusterId; };
    if (std::ranges::any_of(plugins, isOwn))
        std::erase_if(plugins, std::not_fn(isOwn));
    return plugins;
}

gates::NodeResult gates::pluginSwitched(const Judging &judging, const TargetState &node)
{
    using enum GateResult::Verdict;
    const QString &plugin = judging.gate.expected;
    const Known<PluginsFact> *listed = judging.fresh(node, node.facts.plugins);
    if (!listed) {
        const auto last = node.facts.outcomes.find(u"plugins.statuses"_s);
        const bool isFutile =
            !node.facts.reachability.isLive() || (last != node.facts.outcomes.end() && !last->second.answered());
        return {Unknown, QT_TRANSLATE_NOOP("Wording", "The plugins of {nodes} have not been read since."),
                nullptr, {},
                {},      isFutile};
    }
    const bool isInstalled = std::ranges::contains(pluginsOn(node), plugin, &PluginState::id);
    const bool isEnabled = isEnabledOn(node, plugin);
    const bool isAsWanted = !isInstalled || isEnabled == (judging.gate.kind == GateKind::PluginOn);
    return {isAsWanted ? Holds : NotYet,
            !isInstalled ? QT_TRANSLATE_NOOP("Wording", "{plugin} is not installed on {nodes}.")
            : isEnabled  ? QT_TRANSLATE_NOOP("Wording", "{plugin} is enabled on {nodes}.")
                         : QT_TRANSLATE_NOOP("Wording", "{plugin} is disabled on {nodes}."),
            nullptr,
            {{u"plugin"_s, plugin}},
            listed->at};
}

bool PluginCalls::Node::isStuck() const
{
    const std::optional<Count> &count = before ? before : latest;
    return count && count->waiting >= pluginPlace().many;
}

bool PluginCalls::Node::wasInterrupted(const TargetFacts &facts) const
{
    const Reachability &reachability = facts.reachability;
    return !before || failedAt > before->at ||
           (reachability.beganWhileWatched && reachability.answersSince > before->at) ||
           std::ranges::any_of(facts.restarts, [this](const Restart &each) { return each.at > before->at; });
}

QStringList PluginCalls::worthReading(QStringList nodes) const
{
    nodes.removeIf([this](const QString &name) { return m_nodes.contains(name) && !m_nodes.at(name).isStuck(); });
    return nodes;
}

void PluginCalls::take(const TargetState &node, const StackDump &dump, const QString &plugin, TimePoint now)
{
    Node &own = m_nodes[node.settings.name];
    if (dump.groups.empty() || dump.isPartial) {
        own.failedAt = now;
        return;
    }
    Count count{.at = now};
    for (const StackGroup &group : dump.groups) {
        if (group.kind != &pluginPlace())
            continue;
        count.waiting += group.count;
        count.isStopping = count.isStopping || !group.stack.filter(u".OnDeactivate"_s).isEmpty();
    }
    // Calls may also end by themselves while a person hesitates. That must not count against the plugin.
    if (isEnabledOn(node, plugin) && (!own.latest || node.facts.plugins->at > own.latest->at))
        own.before = own.latest.value_or(count);
    own.latest = count;
}

GateResult PluginCalls::counted(const Gate &gate) const
{
    using enum GateResult::Verdict;
    QStringList read;
    int waiting = 0;
    for (const QString &name : gate.nodes) {
        const auto node = m_nodes.find(name);
        if (node == m_nodes.end())
            return gates::result(Unknown, QT_TRANSLATE_NOOP("Wording", "The stacks are being read."));
        if (const std::optional<Count> &count = node->second.latest) {
            read << name;
            waiting += count->waiting;
        }
    }
    GateResult result = gates::result(
        Holds,
        read.isEmpty() ? QT_TRANSLATE_NOOP("Wording", "The stacks could not be read.")
                       : QT_TRANSLATE_NOOP("Wording", "Goroutines that wait for a plugin on {nodes}: {count}."),
        {{u"nodes"_s, namesValue(read)}, {u"count"_s, waiting}});
    result.isProven = !read.isEmpty();
    return result;
}

GateResult PluginCalls::judged(const Gate &gate, const ClusterState &state, TimePoint since) const
{
    QStringList stuck;
    int before = 0;
    int after = 0;
    bool isInterrupted = false;
    bool isStopping = false;
    TimePoint readAt = TimePoint::max();
    for (const TargetStatePtr &target : state.targets) {
        const auto found = m_nodes.find(target->settings.name);
        if (found == m_nodes.end() || !found->second.isStuck())
            continue;
        const Node &node = found->second;
        stuck << found->first;
        before += (node.before ? node.before : node.latest)->waiting;
        after += node.latest->waiting;
        isInterrupted = isInterrupted || node.wasInterrupted(target->facts);
        isStopping = isStopping || node.latest->isStopping;
        readAt = std::min(readAt, node.latest->at);
    }
    const auto end = [&](Outcome outcome, const char *text) {
        GateResult result = gates::result(GateResult::Verdict::Holds, text,
                                          {{u"outcome"_s, outcomeWords().at(int(outcome))},
                                           {u"plugin"_s, gate.expected},
                                           {u"nodes"_s, namesValue(stuck)},
                                           {u"before"_s, before},
                                           {u"after"_s, after},
                                           {u"many"_s, pluginPlace().many}});
        result.isProven = outcome != Outcome::Unknown;
        return result;
    };
    if (const GateResult first = counted(gate); !first.holds())
        return first;
    const auto wasCounted = [](const auto &each) { return each.second.before.has_value(); };
    if (stuck.isEmpty() && std::ranges::none_of(m_nodes, wasCounted))
        return end(Outcome::Unknown,
                   QT_TRANSLATE_NOOP("Wording", "Rollcall has no count of the goroutines from before, so it cannot "
                                                "tell whether {plugin} held any."));
    if (stuck.isEmpty())
        return end(Outcome::Unknown,
                   QT_TRANSLATE_NOOP("Wording", "On each node whose stacks were read, fewer than {many} goroutines "
                                                "waited for a plugin. That is too few for a test."));
    const bool hasFallen = readAt > since && after <= before / 2;
    if (hasFallen && isInterrupted)
        return end(Outcome::Unknown,
                   QT_TRANSLATE_NOOP("Wording", "The goroutines are gone, but {nodes} may have restarted meanwhile. So "
                                                "this does not show whether {plugin} held them."));
    if (hasFallen)
        return end(Outcome::Released,
                   QT_TRANSLATE_NOOP("Wording", "When {plugin} was disabled, the goroutines that waited for a plugin "
                                                "on {nodes} fell from {before} to {after}."));
    if (readAt > since + Patience && isStopping)
        return end(Outcome::StopHangs,
                   QT_TRANSLATE_NOOP("Wording", "{plugin} does not finish stopping, and {after} goroutines still wait "
                                                "for a plugin on {nodes}. A restart ends them."));
    if (readAt > since + Patience)
        return end(Outcome::Held,
                   QT_TRANSLATE_NOOP("Wording", "While {plugin} was disabled, {after} goroutines still waited for a "
                                                "plugin on {nodes}. Before, there were {before}."));
    if (state.at > since + 2 * Patience)
        return end(Outcome::Unknown,
                   QT_TRANSLATE_NOOP("Wording", "The stacks of {nodes} could not be read again, so it is unknown "
                                                "whether {plugin} held the goroutines."));
    return gates::result(GateResult::Verdict::NotYet,
                         QT_TRANSLATE_NOOP("Wording", "Goroutines that wait for a plugin on {nodes}: {count}."),
                         {{u"nodes"_s, namesValue(stuck)}, {u"count"_s, after}});
}

PluginCalls::Outcome PluginCalls::outcomeOf(const GuideText &evidence)
{
    const qsizetype index = outcomeWords().indexOf(evidence.values[u"outcome"].toString());
    return index < 0 ? Outcome::Unknown : static_cast<Outcome>(index);
}

} // namespace rollcall
