// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What is asked of one node by itself: whether it stopped, came back, is well, and runs what it should.
#include "guide/gates/Judging.h"

#include "cluster/ProductProfile.h"
#include "guide/gates/Traffic.h"
#include "health/model/SiteShape.h"

#include <QCoreApplication>
#include <algorithm>

namespace rollcall::gates {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Verdict = GateResult::Verdict;

namespace {

NodeResult notAsked()
{
    return {Verdict::Unknown, QT_TRANSLATE_N_NOOP("Wording", "{nodes} has not been asked since."),
            "{nodes} have not been asked since."};
}

/// Another port of the node answered after its url refused: something still runs there.
bool hasOtherSigns(const TargetState &node, TimePoint refusedAt)
{
    return std::any_of(node.facts.outcomes.begin(), node.facts.outcomes.end(),
                       [&](const auto &entry) { return entry.second.isContact() && entry.second.at > refusedAt; });
}

/// Whether a proxy in front of the node answered that it cannot reach it. Many products answer 503 themselves.
bool isMissedByProxy(const Judging &judging, const TargetState &node, const Outcome &last)
{
    const bool tellsBy503 = isOnlyBehindProxy(*judging.state.file) || profileOf(node.settings.product).hasOwnHeaders;
    return !isFromNode(node, last) && (last.status == 502 || (last.status == 503 && tellsBy503));
}

bool isGivenUpByProxy(const TargetState &node, const Outcome &last)
{
    return last.status == 504 && !isFromNode(node, last);
}

bool isOwnAnswer(const Judging &judging, const TargetState &node, const Outcome &last)
{
    return last.isContact() && !isMissedByProxy(judging, node, last) && !isGivenUpByProxy(node, last);
}

NodeResult failed(const Judging &judging, const TargetState &node, const Outcome &last)
{
    const bool isThroughJumpHost = !judging.state.file->jumpHost.isEmpty();
    const bool isClosed = last.failure == NetFailure::Closed || last.failure == NetFailure::Reset;
    if (last.failure == NetFailure::Refused || (isThroughJumpHost && isClosed)) {
        if (hasOtherSigns(node, last.at))
            return {Verdict::NotYet,
                    QT_TRANSLATE_N_NOOP("Wording", "{nodes} refuses connections, but another of its ports answers."),
                    "{nodes} refuse connections, but other ports answer.",
                    {},
                    last.at};
        // All that ssh tells of a refusal is that it closes the connection at once.
        return last.failure == NetFailure::Refused
                   ? NodeResult{Verdict::Holds,
                                QT_TRANSLATE_N_NOOP("Wording", "{nodes} refuses connections."),
                                "{nodes} refuse connections.",
                                {},
                                last.at}
                   : NodeResult{Verdict::Holds,
                                QT_TRANSLATE_N_NOOP("Wording", "The jump host cannot connect to {nodes}."),
                                "The jump host cannot connect to {nodes}.",
                                {},
                                last.at};
    }
    if (last.failure == NetFailure::Timeout || isGivenUpByProxy(node, last))
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} is silent. A stopped service refuses connections: this one "
                                               "hangs, or its machine is off."),
                "{nodes} are silent. A stopped service refuses connections: these hang, or their machines are off.",
                {},
                last.at};
    return {Verdict::Unknown,
            QT_TRANSLATE_N_NOOP("Wording", "It is not known whether {nodes} stopped: {detail}."),
            "It is not known whether {nodes} stopped: {detail}.",
            {{u"detail"_s, last.detail.isEmpty() ? failureName(last.failure) : last.detail}},
            last.at};
}

NodeResult stoppedAsSeen(const Judging &judging, const TargetState &node)
{
    const Outcome *last = judging.lastExchange(node);
    if (!last)
        return notAsked();
    if (isMissedByProxy(judging, node, *last))
        return {Verdict::Holds,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} does not answer the proxy."),
                "{nodes} do not answer the proxy.",
                {},
                last->at};
    if (isOwnAnswer(judging, node, *last))
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} still answers."),
                "{nodes} still answer.",
                {},
                last->at};
    return failed(judging, node, *last);
}

bool hasAnsweredAfter(const Judging &judging, const TargetState &node, TimePoint at)
{
    if (node.facts.identity && node.facts.identity->at > at)
        return true;
    return std::ranges::any_of(node.facts.outcomes, [&](const auto &entry) {
        const auto spec = node.facts.specs.find(entry.first);
        return spec != node.facts.specs.end() &&
               (spec->second->isPrimary || spec->second->kind == ProbeInfo::Kind::Http) && entry.second.at > at &&
               isOwnAnswer(judging, node, entry.second);
    });
}

/// An exchange with the url that was given up: the thorough one waits for database and file store.
const Outcome *hanging(const Judging &judging, const TargetState &node)
{
    for (const auto &[probe, outcome] : node.facts.outcomes) {
        const auto spec = node.facts.specs.find(probe);
        if (spec != node.facts.specs.end() && spec->second->isPrimary && outcome.failure == NetFailure::Timeout &&
            judging.counts(node, outcome.at, probe))
            return &outcome;
    }
    return nullptr;
}

NodeResult judgeHealth(const Known<HealthFact> &known)
{
    const HealthFact &health = known.value;
    QStringList good;
    QStringList bad;
    for (const Component &component : health.components) {
        QStringList &names = component.ok ? good : bad;
        if (!component.isOptional && !names.contains(component.name)) // GitLab checks each use of Redis
            names.append(component.name);
    }
    if (!bad.isEmpty())
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} reports a failure: {components}."),
                "{nodes} report a failure: {components}.",
                {{u"components"_s, namesValue(bad)}},
                known.at};
    if (health.phase != HealthFact::Phase::Serving)
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} is not ready to serve yet."),
                "{nodes} are not ready to serve yet.",
                {},
                known.at};
    if (health.healthy != true)
        return {health.healthy == false ? Verdict::NotYet : Verdict::Unknown,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} does not report itself healthy."),
                "{nodes} do not report themselves healthy.",
                {},
                known.at};
    if (good.isEmpty())
        return {Verdict::Holds,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} is healthy."),
                "{nodes} are healthy.",
                {},
                known.at};
    return {Verdict::Holds,
            QT_TRANSLATE_N_NOOP("Wording", "{nodes} is healthy, and so are {components}."),
            "{nodes} are healthy, and so are {components}.",
            {{u"components"_s, namesValue(good)}},
            known.at};
}

bool isNamed(const Judging &judging, const TargetState &node, std::initializer_list<Code> codes)
{
    return std::any_of(judging.state.findings.begin(), judging.state.findings.end(), [&](const Finding &finding) {
        return std::find(codes.begin(), codes.end(), finding.code) != codes.end() &&
               std::find(finding.targets.begin(), finding.targets.end(), node.id) != finding.targets.end();
    });
}

NodeResult withoutMetrics(const Judging &judging, const TargetState &node)
{
    const bool isOff = !node.settings.metrics || !node.settings.metrics->enabled;
    const bool isAsked = std::any_of(node.facts.outcomes.begin(), node.facts.outcomes.end(), [&](const auto &entry) {
        return entry.first == "metrics"_L1 && judging.counts(node, entry.second.at, entry.first);
    });
    if (!isOff && !isAsked)
        return {Verdict::Unknown, QT_TRANSLATE_N_NOOP("Wording", "{nodes} has not been asked for its metrics since."),
                "{nodes} have not been asked for their metrics since."};
    return {Verdict::Unknown,
            QT_TRANSLATE_N_NOOP("Wording", "{nodes} gives no metrics."),
            "{nodes} give no metrics.",
            {},
            {},
            isOff || isNamed(judging, node, {Code::MetricsUnavailable})};
}

/// The latest answer about its health, if that names a release.
const Known<HealthFact> *healthWithRelease(const TargetFacts &facts)
{
    const auto &latest = !facts.health || (facts.deepHealth && facts.health->at < facts.deepHealth->at)
                             ? facts.deepHealth
                             : facts.health;
    return latest && !latest->value.release.isEmpty() ? &*latest : nullptr;
}

/// Whether it is healthy without reporting a version, and reported none before the procedure.
bool hasNoVersion(const Judging &judging, const TargetState &node)
{
    const Baseline *before = judging.context.before;
    return !node.facts.identity && healthy(judging, node).verdict == Verdict::Holds &&
           (!before || !before->contains(nameOf(node)) || before->at(nameOf(node)).version.isEmpty());
}

/// Without what people and products add to the same version.
QString bareVersion(QString version)
{
    static const QRegularExpression Additions(uR"(\A[vV](?=\d)|-[ec]e\z)"_s);
    return version.remove(Additions);
}

} // namespace

QString releaseOf(const TargetState &node)
{
    const Known<HealthFact> *health = healthWithRelease(node.facts);
    return health ? health->value.release : node.version.value_or(QString());
}

NodeResult stopped(const Judging &judging, const TargetState &node)
{
    NodeResult seen = stoppedAsSeen(judging, node);
    const auto confirmed = judging.context.confirmedStops.find(nameOf(node));
    if (seen.verdict == Verdict::Holds || confirmed == judging.context.confirmedStops.end())
        return seen;
    if (hasAnsweredAfter(judging, node, confirmed->second))
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} has answered since its service was stopped."),
                "{nodes} have answered since their services were stopped.",
                {{u"afterStop"_s, 1}},
                seen.at};
    return {Verdict::Holds,
            QT_TRANSLATE_N_NOOP("Wording", "The host of {nodes} has stopped the service."),
            "The hosts of {nodes} have stopped the service.",
            {},
            confirmed->second};
}

NodeResult restarted(const Judging &judging, const TargetState &node)
{
    const Outcome *last = judging.lastExchange(node);
    if (!last || !judging.context.since)
        return notAsked();
    if (!isOwnAnswer(judging, node, *last))
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} does not answer yet."),
                "{nodes} do not answer yet.",
                {},
                last->at};
    NodeResult holds{Verdict::Holds,
                     QT_TRANSLATE_N_NOOP("Wording", "{nodes} was restarted."),
                     "{nodes} were restarted.",
                     {},
                     last->at};
    const bool isReboot = judging.gate.expected == "host"_L1;
    if (judging.context.stopped && !isReboot) {
        const auto proven = judging.context.stopped->find(nameOf(node));
        if (proven != judging.context.stopped->end() && last->at > proven->second)
            return holds;
    }
    const TimePoint since = *judging.context.since;
    if (const auto *metrics = judging.fresh(node, node.facts.metrics); metrics && metrics->value.startTime) {
        const double sinceUtc = static_cast<double>(judging.state.utc.toMSecsSinceEpoch()) / 1000 -
                                std::chrono::duration<double>(judging.state.at - since).count() +
                                std::chrono::duration<double>(node.clockOffset.value_or(Milliseconds(0))).count();
        if (*metrics->value.startTime >= sinceUtc)
            return holds;
    }
    bool isUnsure = false;
    for (const Restart &restart : node.facts.restarts) {
        if (restart.after >= since)
            return holds;
        isUnsure = isUnsure || restart.at > since;
    }
    if (isReboot) { // the next step proves the boot, so here a gap is enough
        const Reachability &reach = node.facts.reachability;
        const auto *stops = judging.context.stopped;
        if ((reach.answersSince > since && reach.beganWhileWatched) ||
            (stops && stops->contains(nameOf(node)) && stops->at(nameOf(node)) > since))
            return {Verdict::Holds,
                    QT_TRANSLATE_N_NOOP("Wording", "{nodes} was away, and answers again."),
                    "{nodes} were away, and answer again.",
                    {},
                    last->at};
        return {Verdict::Unknown,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} has not been seen to go down."),
                "{nodes} have not been seen to go down.",
                {},
                last->at,
                reach.answersSince > since || judging.state.at - since > 3min};
    }
    if (isUnsure)
        return {Verdict::Unknown,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} restarted at about the time when this step began. Whether it "
                                               "was before or after cannot be told."),
                "{nodes} restarted at about the time when this step began. Whether it was before or after cannot be "
                "told.",
                {},
                last->at,
                true};
    return {Verdict::NotYet,
            QT_TRANSLATE_N_NOOP("Wording", "{nodes} still runs the same process."),
            "{nodes} still run the same processes.",
            {},
            last->at};
}

NodeResult healthy(const Judging &judging, const TargetState &node)
{
    const Outcome *last = judging.lastExchange(node);
    if (!last)
        return notAsked();
    if (const Outcome *silent = hanging(judging, node); silent && node.facts.reachability.isLive())
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} answers, but not when asked about its database and file store: "
                                               "one of them hangs."),
                "{nodes} answer, but not when asked about their database and file store: one of them hangs.",
                {},
                silent->at};
    if (!isOwnAnswer(judging, node, *last))
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} does not answer."),
                "{nodes} do not answer.",
                {},
                last->at};
    const TargetFacts &facts = node.facts;
    const Known<HealthFact> *plain = judging.fresh(node, facts.health);
    if (plain && plain->value.healthy == false)
        return judgeHealth(*plain);
    // Ports, and the file's own probes, are part of a node's readiness.
    HealthFact parts;
    for (const auto &[probe, known] : facts.components) {
        for (const Component &part : known.value.components) {
            if (known.isCurrent && !part.ok && !part.isOptional &&
                (!part.isAssumed || isNamed(judging, node, {Code::ComponentFailed})))
                parts.components.push_back(part);
        }
    }
    for (const auto &[probe, known] : facts.expectations) {
        if (known.isCurrent && probe.startsWith("probe:"_L1) && !known.value.isOfCluster &&
            known.value.level == ExpectationFact::Level::Critical)
            parts.components.push_back({known.value.name, false, {}});
    }
    if (!parts.components.empty())
        return judgeHealth({parts, last->at, {}});
    // Of a generic node nobody knows a question for its parts.
    const Known<HealthFact> *deep = judging.fresh(node, facts.deepHealth);
    const ProductProfile &profile = profileOf(node.settings.product);
    if (!deep && (profile.isAnyServer || (profile.mayLackDeepHealth && !facts.deepHealth)))
        deep = plain;
    if (!deep)
        return {Verdict::Unknown,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} answers. Its database and file store have not been asked "
                                               "since."),
                "{nodes} answer. Their database and file store have not been asked since.",
                {},
                last->at};
    return judgeHealth(*deep);
}

NodeResult version(const Judging &judging, const TargetState &node)
{
    const Known<IdentityFact> *identity = judging.fresh(node, node.facts.identity);
    const Known<HealthFact> *health = healthWithRelease(node.facts);
    const Outcome *last = judging.lastExchange(node);
    const bool answers = last && isOwnAnswer(judging, node, *last);
    const bool mayAsk = !judging.gate.question.isEmpty();
    if (!answers ||
        (health ? !judging.fresh(node, node.facts.health) && !judging.fresh(node, node.facts.deepHealth) : !identity))
        return {Verdict::Unknown,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} has not reported its version since."),
                "{nodes} have not reported their version since.",
                {},
                {},
                mayAsk && hasNoVersion(judging, node)};
    const QString runs = health ? health->value.release : identity->value.version;
    const QString wanted = bareVersion(judging.gate.expected);
    NodeResult seen{Verdict::Holds,
                    QT_TRANSLATE_N_NOOP("Wording", "{nodes} runs {version}."),
                    "{nodes} run {version}.",
                    {{u"version"_s, runs}},
                    health ? health->at : identity->at};
    if (bareVersion(runs) == wanted)
        return seen;
    // API Manager does not show its update level.
    seen.isForPerson = mayAsk && !health && wanted.startsWith(runs + u'.');
    seen.verdict = seen.isForPerson ? Verdict::Unknown : Verdict::NotYet;
    if (mayAsk && !seen.isForPerson) {
        seen.one = QT_TRANSLATE_N_NOOP("Wording", "{nodes} runs {version}, but should run {wanted}.");
        seen.many = "{nodes} run {version}, but should run {wanted}.";
        seen.values.insert(u"wanted"_s, judging.gate.expected);
    }
    return seen;
}

NodeResult goroutines(const Judging &judging, const TargetState &node)
{
    const Known<MetricsFact> *metrics = judging.fresh(node, node.facts.metrics);
    if (!metrics || !metrics->value.goroutines)
        return withoutMetrics(judging, node);
    if (isNamed(judging, node, {Code::GoroutinesAbovePeers, Code::NodeGoroutinesOverThreshold}))
        return {
            Verdict::NotYet,
            QT_TRANSLATE_N_NOOP("Wording", "{nodes} has far more goroutines than the others, or more than allowed."),
            "{nodes} have far more goroutines than the others, or more than allowed.",
            {},
            metrics->at};
    return {Verdict::Holds,
            QT_TRANSLATE_N_NOOP("Wording", "{nodes} has about as many goroutines as the others."),
            "{nodes} have about as many goroutines as the others.",
            {},
            metrics->at};
}

NodeResult drained(const Judging &judging, const TargetState &node)
{
    if (NodeResult down = stopped(judging, node); down.verdict == Verdict::Holds)
        return down;
    const Known<MetricsFact> *metrics = judging.fresh(node, node.facts.metrics);
    if (!metrics || !metrics->value.httpRequests)
        return withoutMetrics(judging, node);
    const std::vector<Traffic> spans = trafficOf(judging, node);
    if (spans.empty())
        return {Verdict::Unknown,
                QT_TRANSLATE_N_NOOP("Wording", "The requests to {nodes} are being counted."),
                "The requests to {nodes} are being counted.",
                {},
                metrics->at};
    const auto time = std::chrono::duration_cast<Milliseconds>(spans.front().to - spans.front().from);
    const double others = spans.front().users;
    const double sockets = metrics->value.websockets.value_or(0);
    if (others > Traffic::Underway)
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "{nodes} got about {requests} requests from others in {time}."),
                "{nodes} got about {requests} requests from others in {time}.",
                {{u"requests"_s, std::ceil(others)}, {u"time"_s, durationValue(time)}},
                metrics->at};
    return {Verdict::Holds,
            QT_TRANSLATE_N_NOOP("Wording", "{nodes} gets no more requests. Open WebSockets: {sockets}; they stay until "
                                           "it stops."),
            "{nodes} get no more requests. Open WebSockets of each: {sockets}; they stay until it stops.",
            {{u"sockets"_s, sockets}},
            metrics->at};
}

NodeResult clock(const Judging &judging, const TargetState &node)
{
    const Known<ClockFact> *known = judging.fresh(node, node.facts.clock);
    if (!known)
        return notAsked();
    if (isNamed(judging, node, {Code::ClockSkew}))
        return {Verdict::NotYet,
                QT_TRANSLATE_N_NOOP("Wording", "The clock of {nodes} is off."),
                "The clocks of {nodes} are off.",
                {},
                known->at};
    return {Verdict::Holds,
            QT_TRANSLATE_N_NOOP("Wording", "The clock of {nodes} agrees with the others."),
            "The clocks of {nodes} agree with the others.",
            {},
            known->at};
}

} // namespace rollcall::gates
