// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/findings/Rules.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using End = ProxyConnectionFact::End;

/// Enough to see a small share of failures, and few enough to forget one that was mended.
constexpr std::size_t MostExchanges = 32;

/// How often something went wrong in a sequence, counted from the first time.
struct Share
{
    int all = 0;
    int bad = 0;
    int wellSince = 0; ///< after the last time

    void add(bool isBad)
    {
        if (!isBad && all == 0)
            return;
        ++all;
        bad += isBad ? 1 : 0;
        wellSince = isBad ? 0 : wellSince + 1;
    }
    double part() const { return all > 0 ? static_cast<double>(bad) / all : 0; }
    /// Whether so many in a row went well since then that it is over: by chance, that happens in 1 % of cases. One more
    /// is added to those before, because a single time is no certainty.
    bool isOver() const
    {
        return bad == 0 || std::pow(1 - static_cast<double>(bad) / (all - wellSince + 1), wellSince) < 0.01;
    }
};

/// What became of the requests through the proxy.
struct Failures
{
    Share share;
    int silences = 0;
    int status = 0; ///< of the last error; 0: none
};

/// When the last node came back that had not answered.
TimePoint lastReturnOf(const RuleInput &input)
{
    TimePoint last = TimePoint::min();
    for (const TargetInput &target : input.targets) {
        const Reachability &reachability = target.facts->reachability;
        if (servesUsers(*target.settings) && target.isLive() && reachability.beganWhileWatched)
            last = std::max(last, reachability.answersSince);
    }
    return last;
}

Failures failuresOf(const RuleInput &input)
{
    Failures failures;
    if (!input.proxyDistribution)
        return failures;
    const TimePoint lastReturn = lastReturnOf(input);
    const Reachability &own = input.target(input.file->proxyId()).facts->reachability;
    const bool wasLongAway =
        own.isLive() && own.beganWhileWatched && own.answersSince - own.silentSince > 4 * input.file->interval;
    for (const ProxyDistribution::Exchange &exchange : input.proxyDistribution->exchanges(MostExchanges)) {
        // A node was away, perhaps more than once, so these say nothing about the proxy now.
        if (exchange.at < lastReturn)
            continue;
        // The whole address was, and has been told as that.
        if (exchange.end == End::Silence && wasLongAway && exchange.at < own.answersSince)
            continue;
        failures.share.add(exchange.end != End::Node);
        failures.silences += exchange.end == End::Silence ? 1 : 0;
        if (exchange.end == End::Error)
            failures.status = exchange.status;
    }
    return failures;
}

/// The nodes behind the proxy that accept connections and do not answer. A proxy only notices after its own timeout.
std::vector<TargetId> hangingNodes(const RuleInput &input)
{
    const QString &product = input.target(input.file->proxyId()).settings->product;
    std::vector<TargetId> nodes;
    for (const TargetInput &target : input.targets) {
        const Reachability &reachability = target.facts->reachability;
        if (servesUsers(*target.settings) && target.settings->product == product &&
            reachability.kind == Reachability::Kind::Down && reachability.failure == NetFailure::Timeout)
            nodes.push_back(target.id);
    }
    return nodes;
}

/// The last answer to the proxy's own url, if it is an error that no node made.
std::optional<Evidence> errorOfUrl(const TargetInput &proxy)
{
    for (const auto &[probe, outcome] : proxy.facts->outcomes) {
        // A 5xx from a node itself (it reports itself unhealthy) carries the node's identity.
        const auto &identity = proxy.facts->identity;
        const bool isNodes = outcome.isFromNode || (identity && identity->isCurrent && identity->at == outcome.at);
        if (outcome.status < 500 || !outcome.isContact() || isNodes)
            continue;
        const auto spec = proxy.facts->specs.find(probe);
        if (spec != proxy.facts->specs.end() && spec->second->isPrimary)
            return Evidence{.answer = {.status = outcome.status, .endpoint = spec->second->endpoint}};
    }
    return std::nullopt;
}

} // namespace

bool doesProxyAnswerSome(const RuleInput &input)
{
    if (!input.proxyDistribution || !input.file->hasProxy())
        return false;
    const Reachability &reachability = input.target(input.file->proxyId()).facts->reachability;
    const auto exchanges = input.proxyDistribution->exchanges(MostExchanges);
    return std::any_of(exchanges.begin(), exchanges.end(), [&reachability](const ProxyDistribution::Exchange &each) {
        return each.end == End::Node && each.at > reachability.firstFailure;
    });
}

static void ruleProxyError(const RuleInput &input, Findings &findings)
{
    if (!input.file->hasProxy())
        return;
    const TargetInput &proxy = input.target(input.file->proxyId());
    const bool isDown = proxy.facts->reachability.kind == Reachability::Kind::Down;
    if (!proxy.isLive() && !(isDown && doesProxyAnswerSome(input)))
        return;
    std::optional<Evidence> evidence = proxy.isLive() ? errorOfUrl(proxy) : std::nullopt;
    const Failures failures = failuresOf(input);
    const Share &share = failures.share;
    const std::vector<TargetId> hanging = failures.silences > 0 ? hangingNodes(input) : std::vector<TargetId>{};
    // One failure may be an accident, unless there is a node that explains it.
    const bool isProven = share.bad >= 2 || !hanging.empty();
    if (isProven && share.bad < share.all && !share.isOver()) {
        evidence = evidence.value_or(Evidence());
        evidence->figures = {.share = rounded(share.part(), 0.01), .failed = share.bad};
        evidence->details = {{"connections", share.all, Details::Figure}};
        evidence->answer.hasCeased = share.bad + share.wellSince == share.all && share.wellSince > 0 && hanging.empty();
        if (failures.status > 0)
            evidence->answer.status = failures.status;
        if (!hanging.empty())
            evidence->proxy.hanging = namesOf(input, hanging);
    }
    if (!evidence)
        return;
    findings.add(Code::ProxyError, {proxy.id}, std::move(*evidence));
    if (!hanging.empty())
        findings.proposed.back().finding.certainty = Finding::Certainty::Confirmed;
}

namespace {

/// What the member lists of live nodes allow to say about a server behind the proxy.
struct Members
{
    bool areKnown = false;    ///< some list was read
    bool canBeTold = true;    ///< false: it is not known which node is which
    std::set<QString> others; ///< versions of members that are no nodes of the file; empty text: unknown
};

Members membersOf(const RuleInput &input, const QString &product)
{
    Members members;
    for (const TargetInput &target : input.targets) {
        if (!servesUsers(*target.settings) || target.settings->product != product)
            continue;
        members.canBeTold = members.canBeTold && !target.facts->isUnidentified;
        if (target.hasList()) {
            members.areKnown = members.areKnown || target.view->size > 0;
            for (const std::size_t row : target.view->strangers)
                members.others.insert(target.facts->membership->value.members[row].version);
        }
        if (target.hasList(BeliefSource::Gossip)) {
            members.areKnown = members.areKnown || target.gossip->size > 0;
            if (!target.hasList() && !target.gossip->strangers.empty())
                members.others.insert(QString());
        }
    }
    return members;
}

} // namespace

static void ruleProxyStranger(const RuleInput &input, Findings &findings)
{
    if (!input.proxyDistribution || !input.file->hasProxy() || !input.target(input.file->proxyId()).isLive())
        return;
    const TargetId proxy = input.file->proxyId();
    const Members members = membersOf(input, input.target(proxy).settings->product);
    if (!members.canBeTold || members.others.contains(QString()))
        return;
    Share share;
    int connections = 0;
    QString version;
    for (const auto over : {ProxyConnectionFact::Over::Http, ProxyConnectionFact::Over::WebSocket}) {
        Share ofKind;
        for (const ProxyDistribution::Result &result : input.proxyDistribution->results(over)) {
            const bool isStrange = !result.strangeVersion.isEmpty() && !members.others.contains(result.strangeVersion);
            ++connections;
            ofKind.add(isStrange);
            if (isStrange)
                version = result.strangeVersion;
        }
        if (ofKind.isOver())
            continue;
        share.all += ofKind.all;
        share.bad += ofKind.bad;
    }
    // Without a member list, the cluster may have nodes that the file lacks. Then only a proxy that never leads to a
    // node of the file is conspicuous.
    const auto nodes = static_cast<std::size_t>(
        std::count_if(input.targets.begin(), input.targets.end(),
                      [](const TargetInput &target) { return servesUsers(*target.settings); }));
    const bool isProven =
        members.areKnown ? share.bad >= 2 : share.bad == connections && share.bad >= connectionsToJudge(nodes);
    if (!isProven)
        return;
    Evidence evidence{
        .version = fit(version),
        .details = {{"connections", share.all, Details::Figure}, {"strange", share.bad, Details::Figure}}};
    if (share.bad < share.all)
        evidence.figures.share = rounded(share.part(), 0.01);
    findings.add(Code::ProxyStranger, {proxy}, std::move(evidence));
}

static void ruleProxySettings(const RuleInput &input, Findings &findings)
{
    if (!input.file->hasProxy())
        return;
    const TargetInput &proxy = input.target(input.file->proxyId());
    // None of these faults closes the port or hides the machine.
    const NetFailure failure = proxy.facts->reachability.failure;
    const bool isAway = !proxy.isLive() && (failure == NetFailure::Refused || failure == NetFailure::NameNotFound ||
                                            failure == NetFailure::NoRoute);
    for (const EvidencePtr &fault : proxy.facts->proxy.orEmpty().faults) {
        if (!isAway || !fault->proxy.explains)
            findings.add(Code::ProxyMisconfigured, {proxy.id}, fault);
    }
}

std::span<const Rule> proxyRules()
{
    static constexpr Rule rules[] = {ruleProxyError, ruleProxyStranger, ruleProxySettings};
    return rules;
}

} // namespace rollcall
