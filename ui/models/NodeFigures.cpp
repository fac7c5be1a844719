// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/NodeFigures.h"
#include "cluster/Roles.h"
#include "ui/models/Words.h"
#include <algorithm>
#include <functional>
#include <set>

namespace rollcall {

namespace {

struct NodeMeasure
{
    QString name;
    std::function<std::optional<double>(const TargetState &)> valueOf;
    QString (*format)(double);
    std::set<Code> codes;
};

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
    for (const NodeMeasure &measure : nodeMeasures()) {
        const std::optional<double> value = measure.valueOf(target);
        if (!value)
            continue;
        NodeFigure figure{measure.name, measure.format(*value), rangeOfPeers(state, target, measure), {}};
        const auto finding = std::ranges::find_if(
            target.findings, [&measure](const Finding &each) { return measure.codes.contains(each.code); });
        if (target.facts.reachability.kind == Reachability::Kind::Down || state.isOffline) {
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
