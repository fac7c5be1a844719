// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SimulatedPast.h"

#include "health/tracking/UserTraffic.h"
#include "history/samples/ObservationSamples.h"

#include <cmath>

namespace rollcall {

/// With `perSecond`, a counter. It starts at its present value, so that no rate is drawn from its end to the present.
static void addHour(std::vector<Sample> &past, Sample sample, double swing, double perSecond = 0)
{
    constexpr qint64 StepSeconds = 15;
    const double period = 11.0 + double(qHash(sample.key.target) % 13);
    for (int step = 240; step > 0; --step) {
        const double wave = 1 + swing * (std::sin(step / period) + 0.2 * std::sin(step * 0.37));
        sample.value += perSecond * StepSeconds * wave;
        past.push_back({sample.key, sample.at - step * StepSeconds * 1000, sample.value * (perSecond > 0 ? 1 : wave)});
    }
}

static std::vector<Sample> presentFigures(const ClusterState &state, const TargetState &target)
{
    const qint64 at = state.startedAt.toMSecsSinceEpoch();
    Observation seen;
    if (const MetricsFact *metrics = current(target.facts.metrics))
        seen.facts.emplace_back(*metrics);
    std::vector<Sample> present = figuresOf(seen, target.settings.name, at);
    if (target.latencyMs)
        present.push_back({{target.settings.name, figures::Latency}, at, *target.latencyMs});
    return present;
}

std::vector<Sample> simulatedPast(const ClusterState &state)
{
    std::vector<Sample> past;
    for (const TargetStatePtr &target : state.targets) {
        for (const Sample &sample : presentFigures(state, *target)) {
            const QString &metric = sample.key.metric;
            const bool varies = metric == figures::Goroutines || metric == figures::Threads ||
                                metric == figures::Latency || metric.endsWith(u"_bytes");
            if (!figures::isCounter(metric))
                addHour(past, sample, varies ? 0.015 : 0);
        }
    }
    return past;
}

std::vector<Sample> simulatedRates(const ClusterState &state)
{
    constexpr double Swing = 0.06;
    std::vector<Sample> past;
    for (const TargetStatePtr &target : state.targets) {
        const UserTraffic *traffic = target->facts.traffic.get();
        for (const Sample &sample : traffic ? presentFigures(state, *target) : std::vector<Sample>()) {
            const QString &metric = sample.key.metric;
            const double rate = (metric == figures::Cpu ? traffic->cores() : traffic->perSecond()).value_or(0);
            if (metric == figures::UsersErrors)
                addHour(past, sample, 0);
            else if (rate > 0 && (metric == figures::Cpu || metric == figures::UsersRequests))
                addHour(past, sample, Swing, rate);
        }
    }
    double attempts = 0;
    for (const auto &[key, at, value] : activityFigures(state, {})) {
        attempts = key.metric == figures::Attempted ? value : attempts;
        const double usual = key.metric == figures::MeanTime ? std::min(value, 400.0) : attempts;
        addHour(past, {key, state.startedAt.toMSecsSinceEpoch(), key.metric == figures::Failed ? 0 : usual}, Swing);
    }
    return past;
}

} // namespace rollcall
