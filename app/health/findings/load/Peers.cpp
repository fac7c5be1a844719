// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/findings/Rules.h"
#include "health/tracking/FailureTest.h"
#include "health/tracking/LineFit.h"
#include "health/tracking/Median.h"
#include "stacks/Places.h"

#include <algorithm>
#include <cmath>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Before the release of any supported version.
constexpr int OldestClock = 2001;

struct Figure
{
    TargetId node;
    double value = 0;
};

template <class F>
std::vector<Figure> figuresOf(const RuleInput &input, std::span<const TargetId> peers, F valueOf)
{
    std::vector<Figure> result;
    for (const TargetId id : peers) {
        if (const std::optional<double> value = valueOf(input.target(id)))
            result.push_back({id, *value});
    }
    return result;
}

MedianOfOthers medianOfOthers(const std::vector<Figure> &figures)
{
    std::vector<std::optional<double>> values;
    values.reserve(figures.size());
    for (const Figure &figure : figures)
        values.push_back(figure.value);
    return MedianOfOthers(values);
}

std::optional<double> goroutinesOf(const TargetInput &target)
{
    const MetricsFact *metrics = current(target.facts->metrics);
    return metrics ? metrics->goroutines : std::nullopt;
}

constexpr double IdleServer = 100; ///< goroutines

/// The goroutines that its clients do not explain. Users stay on the node that they connected to, so after a rolling
/// restart one node may hold nearly all of them.
std::optional<double> goroutinesWithoutClientsOf(const TargetInput &target, double perWebSocket)
{
    const MetricsFact *metrics = current(target.facts->metrics);
    if (!metrics || !metrics->goroutines || !metrics->websockets)
        return std::nullopt;
    return std::max(*metrics->goroutines - perWebSocket * *metrics->websockets,
                    std::min(*metrics->goroutines, IdleServer));
}

/// As a dump showed it. Until then three, unless a busy node has too few for that: old servers need two.
double goroutinesPerWebSocket(const RuleInput &input, const std::vector<Figure> &counts)
{
    double learnt = 0;
    for (const Figure &count : counts)
        learnt = std::max(learnt, double(input.target(count.node).facts->dump.orEmpty().perWebSocket));
    if (learnt > 0)
        return learnt;
    std::vector<Figure> rests = counts;
    for (Figure &rest : rests) {
        if (const MetricsFact *metrics = current(input.target(rest.node).facts->metrics))
            rest.value -= 3 * metrics->websockets.value_or(0);
    }
    const MedianOfOthers median = medianOfOthers(rests);

    const bool needTwo = std::ranges::any_of(rests, [&](const Figure &rest) {
        return goroutinesOf(input.target(rest.node)) > IdleServer &&
               rest.value < std::clamp(median.without(rest.value).value_or(0) / 2, 0.0, IdleServer);
    });
    return needTwo ? 2 : 3;
}

/// For a node whose metrics do not count WebSockets. Void once many goroutines have ended since the dump.
double dumpedOfWebSockets(const TargetInput &target, double goroutines)
{
    const DumpSummary &dump = target.facts->dump.orEmpty();
    return goroutines >= 0.8 * dump.total ? dump.ofWebSockets : 0;
}

/// Goroutines a minute, if they rose steadily over the last minutes.
std::optional<double> recentRiseOf(const TargetFacts &facts)
{
    std::vector<std::pair<double, double>> points;
    for (const auto &[at, value] : facts.trend) {
        const double minute = 3 + std::chrono::duration<double, std::ratio<60>>(at - facts.trend.back().first).count();
        if (minute >= 0 && (points.empty() || minute - points.back().first >= 0.1))
            points.emplace_back(minute, value);
    }
    const auto fit = points.size() >= 8 ? fitLine(points) : std::nullopt;
    const bool isSteady =
        fit && fit->span >= 1.5 && fit->slope >= 5 && fit->rising >= 0.85 && fit->recent >= 0.5 * fit->slope;
    return isSteady ? std::optional(fit->slope) : std::nullopt;
}

/// Whether the process that had the last count may still run. Silence is no sign that its leak has ended.
bool mayStillLeak(const TargetInput &target)
{
    const Reachability &reach = target.facts->reachability;
    if (target.facts->trend.empty() || (reach.kind == Reachability::Kind::Down && reach.failure == NetFailure::Refused))
        return false;
    return goroutinesOf(target) || !reach.beganWhileWatched || reach.answersSince <= target.facts->trend.back().first;
}

/// Whether this computer's clock was set since it was compared with the target's. Then the offset is worthless until
/// the next answer. A suspend looks the same, and the target's clock may have been set meanwhile.
bool wasClockSet(const RuleInput &input, const TargetFacts &facts)
{
    constexpr Milliseconds Tolerance{500}; // as exact as the offsets are
    const auto measured = facts.outcomes.find(facts.clock->probe);
    if (measured == facts.outcomes.end() || !measured->second.utc.isValid() || !input.utc.isValid())
        return false;
    const Milliseconds passed{measured->second.utc.msecsTo(input.utc)};
    return std::chrono::abs(passed - (input.now - measured->second.at)) > Tolerance;
}

} // namespace

static void ruleClock(const RuleInput &input, Findings &findings)
{
    // Clocks are compared across all live nodes, whatever the product.
    std::vector<Figure> offsets;
    for (const auto &peers : input.peers) {
        for (const TargetId id : peers) {
            const TargetFacts &facts = *input.target(id).facts;
            if (const ClockFact *clock = current(facts.clock); clock && !wasClockSet(input, facts))
                offsets.push_back({id, static_cast<double>(clock->offset.count())});
        }
    }
    if (offsets.size() < 2)
        return;
    std::vector<double> values;
    values.reserve(offsets.size());
    for (const Figure &offset : offsets)
        values.push_back(offset.value);
    const double median = medianOf(values);
    std::vector<TargetId> skewed;
    for (const Figure &offset : offsets) {
        if (std::abs(offset.value - median) > static_cast<double>(input.rules().clockSkew.count()))
            skewed.push_back(offset.node);
    }
    if (skewed.empty())
        return;
    std::sort(skewed.begin(), skewed.end());
    QJsonObject byNode;
    QJsonObject dates;
    for (const Figure &offset : offsets) {
        if (std::find(skewed.begin(), skewed.end(), offset.node) == skewed.end())
            continue;
        const QString &name = input.target(offset.node).settings->name;
        byNode.insert(name, static_cast<qint64>(offset.value - median));
        // A clock that lost its time restarts at a date long ago, which is clearer than a large number of hours.
        const QDate date = input.utc.addMSecs(static_cast<qint64>(offset.value)).date();
        if (date.year() <= OldestClock)
            dates.insert(name, date.toString(Qt::ISODate));
    }
    Evidence evidence{.details = {{"offsetsMs", byNode, Details::Figure},
                                  {"limitMs", static_cast<qint64>(input.rules().clockSkew.count())}}};
    if (!dates.isEmpty())
        evidence.details.set({"dates", dates});
    findings.add(Code::ClockSkew, skewed, evidence);
}

static std::chrono::nanoseconds lengthOf(const std::vector<ApiRound> &rounds)
{
    return rounds.empty() ? std::chrono::nanoseconds(0) : rounds.back().to - rounds.front().from;
}

/// Of the rounds that ended after that moment.
static ApiRound sumSince(const std::vector<ApiRound> &rounds, TimePoint since)
{
    ApiRound sum;
    for (const ApiRound &each : rounds) {
        sum.requests += each.to > since ? each.requests : 0;
        sum.errors += each.to > since ? each.errors : 0;
    }
    return sum;
}

/// The live nodes that can be compared, and the time since which all of them were counted. A node that was restarted a
/// moment ago would shorten that for everybody, so it is left out while two others remain.
static std::pair<std::vector<TargetId>, TimePoint> commonStretch(const RuleInput &input,
                                                                 std::span<const TargetId> peers)
{
    std::vector<TargetId> counted;
    std::chrono::nanoseconds longest{0};
    for (const TargetId id : peers) {
        const TargetInput &target = input.target(id);
        if (!current(target.facts->metrics) || lengthOf(*target.requests) <= std::chrono::nanoseconds(0))
            continue;
        counted.push_back(id);
        longest = std::max(longest, lengthOf(*target.requests));
    }
    std::vector<TargetId> lasting;
    std::copy_if(counted.begin(), counted.end(), std::back_inserter(lasting),
                 [&](TargetId id) { return lengthOf(*input.target(id).requests) * 2 >= longest; });
    if (lasting.size() < 2)
        lasting = std::move(counted);
    TimePoint since = TimePoint::min();
    for (const TargetId id : lasting)
        since = std::max(since, input.target(id).requests->front().from);
    return {std::move(lasting), since};
}

/// Whether it is beyond chance that its errors pass that share, and they have not ended.
static bool stillExceeds(const std::vector<ApiRound> &rounds, TimePoint since, double limit)
{
    FailureTest test;
    for (const ApiRound &each : rounds) {
        if (each.to > since)
            test.add(each.requests, each.errors, FailureTest::Lasting * limit);
    }
    return test.isProven();
}

static void ruleErrors(const RuleInput &input, Findings &findings)
{
    // If the peers have no errors, any multiple of zero is exceeded, so a minimum rate applies.
    constexpr double leastRatio = 0.01;
    constexpr double fewestRequests = 20; // no rate of so few means anything
    for (const auto &peers : input.peers) {
        const auto [counted, since] = commonStretch(input, peers);
        const auto ratios = figuresOf(input, counted, [&](const TargetInput &target) {
            const ApiRound count = sumSince(*target.requests, since);
            return count.requests < fewestRequests ? std::nullopt : std::optional(count.errors / count.requests);
        });
        if (ratios.size() < 2)
            continue;
        // Failed pings are taken off a node's errors although it may not count them, so it is no measure for others.
        const auto failsPings = [&input](const Figure &figure) {
            const HealthFact *health = current(input.target(figure.node).facts->health);
            return health && health->healthy == false;
        };
        std::vector<Figure> measures = ratios;
        std::erase_if(measures, failsPings);
        const MedianOfOthers median = medianOfOthers(measures);
        for (const Figure &figure : ratios) {
            const auto usual = median.without(failsPings(figure) ? std::nullopt : std::optional(figure.value));
            if (!usual)
                continue;
            const double others = *usual;
            const double limit = others > 0 ? input.rules().errorFactor * others : leastRatio;
            const bool isAbove = others > 0 ? figure.value > limit : figure.value >= limit;
            if (!isAbove || !stillExceeds(*input.target(figure.node).requests, since, limit))
                continue;
            findings.add(Code::ErrorsAbovePeers, {figure.node},
                         Evidence{.details = {{"ratio", rounded(figure.value, 0.0001), Details::Figure},
                                              {"median", rounded(others, 0.0001), Details::Figure},
                                              {"factor", input.rules().errorFactor}}});
        }
    }
}

static void ruleGoroutinesAbovePeers(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        const auto counts = figuresOf(input, peers, goroutinesOf);
        // Nodes with different data have different loads.
        if (counts.size() < 2 || nodeRole(*input.target(peers.front()).settings).hasOwnData)
            continue;
        const double each = goroutinesPerWebSocket(input, counts);
        // A node that has just started may not count WebSockets until its first client comes.
        std::vector<Figure> compared = counts;
        for (Figure &figure : compared)
            figure.value = goroutinesWithoutClientsOf(input.target(figure.node), each).value_or(figure.value);
        const MedianOfOthers median = medianOfOthers(compared);
        const MedianOfOthers medianOfAll = medianOfOthers(counts);
        for (std::size_t i = 0; i < counts.size(); ++i) {
            const TargetInput &target = input.target(counts[i].node);
            const bool areClientsKnown = goroutinesWithoutClientsOf(target, each).has_value();
            const double others = (areClientsKnown ? median : medianOfAll).without(compared[i].value).value_or(0);
            const double explained = areClientsKnown ? 0 : dumpedOfWebSockets(target, counts[i].value);
            if (counts[i].value <= IdleServer || !(compared[i].value - explained > input.rules().peerFactor * others))
                continue;
            Evidence evidence{.figures = {.goroutines = counts[i].value},
                              .details = {{"median", medianOfAll.without(counts[i].value).value_or(0), Details::Figure},
                                          {"factor", input.rules().peerFactor}}};
            if (areClientsKnown) {
                evidence.details.set({"withoutClients", compared[i].value, Details::Figure});
                evidence.details.set({"medianWithoutClients", others, Details::Figure});
            }
            if (const auto rise = target.climb ? std::nullopt : recentRiseOf(*target.facts))
                evidence.figures.perMinute = rounded(*rise, 1);
            findings.add(Code::GoroutinesAbovePeers, {counts[i].node}, evidence);
        }
    }
}

/// The time until the threshold or the end of the memory, whichever comes first, or else until the count doubles.
static Evidence::Figures forecastOf(const RuleInput &input, const TargetInput &target)
{
    const auto inSeconds = [](Milliseconds time) { return rounded(static_cast<double>(time.count()) / 1000, 1); };
    // The latest time is always stated, so that isSameToPeople() sees no change when it comes and goes.
    using Figures = Evidence::Figures;
    const auto range = [](Stated<double> Figures::*kind, double expected, double earliest, double latest) {
        Figures figures{.earliestSeconds = earliest,
                        .latestSeconds = latest > 0 ? std::optional(latest) : std::nullopt};
        figures.*kind = expected;
        return figures;
    };
    const auto threshold = goroutineThresholdOf(*target.facts, input.rules());
    const bool isBelow = threshold && target.facts->trend.back().second < *threshold;
    const auto toThreshold = isBelow ? crossingOf(*target.climb, *threshold) : std::nullopt;
    const MachineFact &machine = target.facts->machine.orEmpty();
    if (machine.memorySeconds > 0 && machine.isRecentAt(input.utc) &&
        (!toThreshold || machine.memorySeconds < inSeconds(toThreshold->expected)))
        return range(&Figures::memorySeconds, machine.memorySeconds, machine.earliestSeconds, machine.latestSeconds);
    const auto crossing = isBelow ? toThreshold : crossingOf(*target.climb, 2 * target.climb->level);
    if (!crossing)
        return {};
    return range(isBelow ? &Figures::timeToThreshold : &Figures::doublingSeconds, inSeconds(crossing->expected),
                 inSeconds(crossing->earliest), crossing->latest.transform(inSeconds).value_or(0));
}

static void ruleGoroutinesRising(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        if (!target.climb || !mayStillLeak(target))
            continue;
        Evidence evidence{.figures = forecastOf(input, target)};
        evidence.figures.perMinute = rounded(target.climb->perMinute);
        evidence.details.set({"growthPercent", rounded(target.climb->growth() * 100, 1), Details::Figure});
        evidence.details.set(
            {"windowSeconds", rounded(static_cast<double>(target.climb->window.count()) / 1000, 1), Details::Figure});
        evidence.figures.goroutines = target.facts->trend.back().second;
        findings.add(Code::GoroutinesRising, {target.id}, evidence);
    }
}

static void ruleDiskFilling(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        if (const MachineFact &machine = target.facts->machine.orEmpty();
            machine.diskSeconds > 0 && machine.isRecentAt(input.utc))
            findings.add(
                Code::NodeDiskFilling, {target.id},
                Evidence{.details = {{"path", machine.disk}, {"fullSeconds", machine.diskSeconds, Details::Figure}}});
    }
}

std::span<const Rule> peerRules()
{
    static constexpr Rule rules[] = {ruleClock, ruleErrors, ruleGoroutinesAbovePeers, ruleGoroutinesRising,
                                     ruleDiskFilling};
    return rules;
}

} // namespace rollcall
