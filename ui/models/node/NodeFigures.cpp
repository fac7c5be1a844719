// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/node/NodeFigures.h"
#include "cluster/Roles.h"
#include "health/wording/Phrases.h"
#include "ui/models/Words.h"
#include "ui/models/trends/TrendCharts.h"
#include <algorithm>
#include <functional>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

struct NodeMeasure
{
    QString name;
    std::function<std::optional<double>(const TargetState &)> valueOf;
    QString (*format)(double);
    std::set<Code> codes;
    QString (*measureOf)(const MachineFact &) = nullptr; ///< for a figure of the machine: what it is a part of
};

QString machineBytes(double value)
{
    return trends::figure(TrendUnit::Bytes, value);
}

QString machineShare(double value)
{
    return Phrases(words::wording().language(), nullptr).percent(value);
}

std::vector<NodeMeasure> machineMeasures()
{
    const auto known = [](double MachineFact::*figure) {
        return [figure](const TargetState &node) {
            const double value = node.facts.machine.orEmpty().*figure;
            return value > 0 ? std::optional(value) : std::nullopt;
        };
    };
    const auto diskShare = [](const TargetState &node) {
        const MachineFact &machine = node.facts.machine.orEmpty();
        const double size = machine.diskUsed + machine.diskFree;
        return size > 0 ? std::optional(machine.diskUsed / size) : std::nullopt;
    };
    return {
        {NodeFigure::tr("CPU"),
         [](const TargetState &node) { return node.facts.machine.orEmpty().cpuShare; },
         machineShare,
         {},
         [](const MachineFact &machine) { return NodeFigure::tr("of %n core(s)", nullptr, machine.cores); }},
        {NodeFigure::tr("Memory"),
         known(&MachineFact::memoryUsed),
         machineBytes,
         {},
         [](const MachineFact &machine) { return NodeFigure::tr("of %1").arg(machineBytes(machine.memoryLimit)); }},
        {NodeFigure::tr("Disk"),
         diskShare,
         machineShare,
         {Code::NodeDiskFilling},
         [](const MachineFact &machine) {
             return NodeFigure::tr("%1 free in %2")
                 .arg(machineBytes(machine.diskFree), Wording::plain(machine.disk, 40));
         }},
        {NodeFigure::tr("Uptime"),
         known(&MachineFact::uptimeSeconds),
         [](double value) { return words::age(std::chrono::seconds(qint64(value))); },
         {},
         [](const MachineFact &) { return NodeFigure::tr("of the machine"); }},
    };
}

std::vector<NodeMeasure> nodeMeasures()
{
    const auto websockets = [](const TargetState &node) {
        return node.facts.metrics ? node.facts.metrics->value.websockets : std::nullopt;
    };
    const auto offset = [](const TargetState &node) {
        return node.clockOffset ? std::optional(static_cast<double>(node.clockOffset->count())) : std::nullopt;
    };
    return {
        {NodeFigure::tr("Latency"),
         &TargetState::latencyMs,
         [](double value) { return words::latency(value); },
         {Code::AnswerSlow}},
        {NodeFigure::tr("Goroutines"),
         &TargetState::goroutines,
         words::count,
         {Code::GoroutinesAbovePeers, Code::GoroutinesRising}},
        {NodeFigure::tr("Threads"), &TargetState::threads, words::count, {}},
        {NodeFigure::tr("WebSockets"), websockets, words::count, {}},
        {NodeFigure::tr("Clock"),
         offset,
         [](double value) { return words::offset(Milliseconds(static_cast<qint64>(value))); },
         {Code::ClockSkew}},
    };
}

QString rangeOfPeers(const ClusterState &state, const TargetState &target, const NodeMeasure &measure)
{
    std::set<double> values;
    for (const TargetStatePtr &other : state.targets) {
        const bool isPeer = other->id != target.id && arePeers(other->settings, target.settings);
        if (const auto value = measure.valueOf(*other); value && isPeer && other->facts.reachability.isLive())
            values.insert(*value);
    }
    if (values.empty() || !target.settings.isNode())
        return {};
    const QString lowest = measure.format(*values.begin());
    const QString highest = measure.format(*values.rbegin());
    return lowest == highest ? NodeFigure::tr("peers %1").arg(lowest)
                             : NodeFigure::tr("peers %1 to %2").arg(lowest, highest);
}

} // namespace

std::vector<NodeFigure> NodeFigure::of(const ClusterState &state, const TargetState &target)
{
    std::vector<NodeFigure> figures;
    std::vector<NodeMeasure> measures = machineMeasures();
    std::ranges::move(nodeMeasures(), std::back_inserter(measures));
    for (const NodeMeasure &measure : measures) {
        const std::optional<double> value = measure.valueOf(target);
        if (!value)
            continue;
        NodeFigure figure{measure.name, measure.format(*value), rangeOfPeers(state, target, measure), {}};
        const auto finding = std::ranges::find_if(
            target.findings, [&measure](const Finding &each) { return measure.codes.contains(each.code); });
        const MachineFact &machine = target.facts.machine.orEmpty();
        if (measure.measureOf)
            figure.peers = measure.measureOf(machine) + (figure.peers.isEmpty() ? u""_s : u" · "_s) + figure.peers;
        const bool isOld = measure.measureOf ? !machine.isRecentAt(state.utc)
                                             : target.facts.reachability.kind == Reachability::Kind::Down;
        if (isOld || state.isOffline) {
            figure.name = tr("%1, last known").arg(figure.name);
            figure.severity = Severity::Unknown;
        } else if (finding != target.findings.end()) {
            figure.severity = finding->severity;
        }
        figures.push_back(std::move(figure));
    }
    return figures;
}

} // namespace rollcall
