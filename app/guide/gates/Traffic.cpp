// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Traffic.h"

#include <algorithm>

namespace rollcall::gates {

namespace {

bool hasCounters(const Judging &judging, const TargetState &node)
{
    const Known<MetricsFact> *metrics = node.facts.metrics ? &*node.facts.metrics : nullptr;
    return judging.context.requests && metrics && metrics->isCurrent && metrics->value.httpRequests;
}

/// Whether a few requests showed only in the newest sample. They may be this program's own, counted by the node before
/// their answers arrived; the next sample tells.
bool areJustCounted(const Judging &judging, const TargetState &node, const Traffic &newest)
{
    std::map<QString, std::vector<RequestSample>> earlier{*judging.context.requests->find(nameOf(node))};
    earlier.begin()->second.pop_back();
    GateContext before = judging.context;
    before.requests = &earlier;
    const std::vector<Traffic> spans = trafficOf(Judging(judging.gate, judging.state, before), node);
    return newest.users <= 3 * Traffic::Underway && !spans.empty() && spans.front().users <= Traffic::Underway;
}

/// A new watch sees connections through the proxy before it has the first metrics of a node.
bool areCountersAwaited(const Judging &judging, const TargetState &node)
{
    return judging.context.requests && node.settings.metrics && node.settings.metrics->enabled &&
           !node.facts.outcomes.contains(QStringLiteral("metrics"));
}

NodeResult stillCounting(const Judging &judging, const TargetState &node)
{
    const Milliseconds patience = 5 * node.settings.interval;
    // The commands may have run long after the step began, and only then is there anything to count.
    const Statement *run = judging.context.statement;
    const bool hasJustRun = run && run->proof && std::abs(run->utc.msecsTo(judging.state.utc)) <= patience.count();
    const bool isOver = (!hasCounters(judging, node) && !areCountersAwaited(judging, node)) || !judging.context.since ||
                        (judging.state.at - *judging.context.since > patience && !hasJustRun);
    return {GateResult::Verdict::Unknown,
            QT_TRANSLATE_NOOP("Wording", "Counting the requests to {nodes}."),
            nullptr,
            {},
            {},
            isOver};
}

} // namespace

std::vector<Traffic> trafficOf(const Judging &judging, const TargetState &node)
{
    std::vector<Traffic> spans;
    if (!hasCounters(judging, node) || !judging.fresh(node, node.facts.metrics) ||
        !judging.context.requests->contains(nameOf(node)))
        return spans;
    const std::vector<RequestSample> &samples = judging.context.requests->at(nameOf(node));
    for (std::size_t i = samples.size(); i-- > 0;) {
        const RequestSample &base = samples[i];
        const RequestSample &now = samples.back();
        if ((judging.context.since && base.at <= *judging.context.since) || now.requests < base.requests)
            break;
        if (now.at - base.at < 2 * node.settings.interval)
            continue;
        const double all = now.requests - base.requests;
        const double others = all - (now.own - base.own);
        const double users = now.monitors && base.monitors
                                 ? std::min(others + now.ownDuring, all - (*now.monitors - *base.monitors))
                                 : others;
        spans.push_back({base.at, now.at, others, users});
    }
    return spans;
}

std::optional<Quiet> quietOf(const Judging &judging, const TargetState &node, double Traffic::*kind)
{
    const std::vector<Traffic> spans = trafficOf(judging, node);
    const auto busy =
        std::ranges::find_if(spans, [kind](const Traffic &span) { return span.*kind > Traffic::Underway; });
    if (busy == spans.begin())
        return std::nullopt;
    Quiet quiet{std::prev(busy)->from, std::prev(busy)->to};
    for (const TargetState *peer : judging.livePeers(node)) {
        double most = 0;
        for (const Traffic &span : trafficOf(judging, *peer)) {
            if (span.from >= quiet.from)
                most = span.*kind;
        }
        quiet.elsewhere += std::max(0.0, most - Traffic::Underway);
    }
    return quiet;
}

NodeResult leftOutByCounters(const Judging &judging, const TargetState &node)
{
    if (NodeResult down = stopped(judging, node); down.verdict == GateResult::Verdict::Holds)
        return down;
    const std::vector<Traffic> spans = trafficOf(judging, node);
    if (!spans.empty() && spans.front().users > Traffic::Underway) {
        if (!areJustCounted(judging, node, spans.front()))
            return drained(judging, node);
        NodeResult counting = stillCounting(judging, node);
        counting.isForPerson = false;
        return counting;
    }
    // Silence alone proves nothing at night: the other nodes must have been busy meanwhile.
    for (const auto kind : {&Traffic::users, &Traffic::others}) {
        if (const auto quiet = quietOf(judging, node, kind);
            quiet && quiet->elsewhere >= connectionsWanted(judging.state))
            return {GateResult::Verdict::Holds,
                    QT_TRANSLATE_NOOP("Wording",
                                      "By the nodes' counters, requests go to the other nodes and not to {nodes}."),
                    nullptr,
                    {},
                    quiet->to};
    }
    NodeResult counting = stillCounting(judging, node);
    // A node that stops may lose its counters before a ping is refused. A question would then be gone again at once,
    // and its answer would go to the next one.
    if (const auto &metrics = node.facts.metrics;
        metrics && !metrics->isCurrent && judging.state.at - metrics->at <= 5 * node.settings.interval)
        counting.isForPerson = false;
    return counting;
}

NodeResult reachedByCounters(const Judging &judging, const TargetState &node)
{
    const double enough = judging.state.file->canary ? 30 : 10; // the canary posts like a user
    for (const Traffic &span : trafficOf(judging, node)) {
        // Only recent spans: over a long one, the WebSockets of monitors add up.
        if (span.to - span.from <= 6 * node.settings.interval && span.users >= enough &&
            node.facts.metrics->value.monitorRequests)
            return {GateResult::Verdict::Holds,
                    QT_TRANSLATE_NOOP("Wording", "By the nodes' counters, users' requests reach {nodes}."),
                    nullptr,
                    {},
                    span.to};
    }
    return stillCounting(judging, node);
}

} // namespace rollcall::gates
