// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/Rules.h"

#include "cluster/ProductProfile.h"
#include "cluster/RuleSettings.h"
#include "health/model/SiteShape.h"
#include "health/model/Sources.h"
#include "health/model/ValueTable.h"
#include "health/wording/Wording.h"

#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Metrics are optional in the product, so missing metrics have their own code.
bool isMetrics(const QString &probe)
{
    return probe == "metrics"_L1;
}

/// Whether a timeout of this probe has its own code and does not show how fast the node is. (Requests through the proxy
/// have theirs, too: it is a node behind the proxy that hangs.)
bool isSilenceToldElsewhere(const QString &probe)
{
    return isMetrics(probe) || probe == "gossip"_L1 || probe.startsWith("migrations"_L1);
}

/// The code for an unusable answer; absent if there is none.
std::optional<Code> codeOf(const QString &probe, const Outcome &outcome)
{
    switch (outcome.kind) {
    case Outcome::Kind::Answered:
    case Outcome::Kind::Absent:
        return std::nullopt;
    case Outcome::Kind::Failed:
        // A secondary endpoint that broke off in the middle of its answer. (A timeout is reported as slow; for any
        // other failure, the url is the better indicator.)
        if (!isMetrics(probe) && outcome.status != 0 &&
            (outcome.failure == NetFailure::Closed || outcome.failure == NetFailure::Reset))
            return Code::AnswerUnexpected;
        return std::nullopt;
    case Outcome::Kind::Malformed:
        return Code::AnswerMalformed;
    case Outcome::Kind::Unexpected:
        return Code::AnswerUnexpected;
    case Outcome::Kind::TooLarge:
        return Code::AnswerTooLarge;
    case Outcome::Kind::RateLimited:
        return Code::AnswerRateLimited;
    case Outcome::Kind::Rejected:
        return Code::AuthRejected;
    case Outcome::Kind::Forbidden:
        return Code::AuthForbidden;
    case Outcome::Kind::NotAllowed:
        return Code::AccessNotAllowed;
    }
    return std::nullopt;
}

/// The evidence for one code and target.
struct Gathered
{
    std::set<QString> endpoints;
    std::set<QString> probes;
    std::set<QString> permissions;
    QString detail;
    QString redirectTo;
    QString localAddress;
    QByteArray firstBytes;
    int status = 0;
    Milliseconds retryAfter{0};
    bool isLoop = false;
    bool isRestricted = false;
    bool lacksRoles = false;
    bool isLicensed = false;
    bool operator==(const Gathered &) const = default;
};

constexpr auto Restriction = "ExperimentalSettings.RestrictSystemAdmin"_L1;

/// Whether a setting denies the member list to every role. Older servers say so; current ones name a permission.
bool isRestricted(const TargetFacts &facts)
{
    const auto members = facts.outcomes.find(u"cluster.status"_s);
    if (members == facts.outcomes.end() || members->second.kind != Outcome::Kind::Forbidden)
        return false;
    const ConfigFact *config = current(facts.config);
    return members->second.detail == "api.restricted_system_admin"_L1 ||
           (config && config->values.value(Restriction) == "true"_L1);
}

void gather(Gathered &gathered, const QString &probe, const ProbeInfo &spec, const Outcome &outcome)
{
    gathered.isLoop |= spec.isPrimary && outcome.redirectsToItself;
    gathered.endpoints.insert(spec.endpoint);
    gathered.probes.insert(probe);
    if (!outcome.permission.isEmpty())
        gathered.permissions.insert(fit(outcome.permission));
    if (gathered.detail.isEmpty())
        gathered.detail = outcome.detail;
    if (gathered.redirectTo.isEmpty())
        gathered.redirectTo = outcome.redirectTo;
    if (gathered.localAddress.isEmpty() && outcome.kind == Outcome::Kind::NotAllowed)
        gathered.localAddress = outcome.localAddress;
    if (gathered.firstBytes.isEmpty())
        gathered.firstBytes = outcome.firstBytes;
    if (!gathered.status)
        gathered.status = outcome.status;
    gathered.retryAfter = std::max(gathered.retryAfter, outcome.retryAfter);
}

QStringList listOf(const std::set<QString> &texts)
{
    return {texts.begin(), texts.end()};
}

Evidence evidenceOf(const Gathered &gathered)
{
    Evidence evidence{.answer = {.endpoints = listOf(gathered.endpoints), .probes = listOf(gathered.probes)}};
    evidence.answer.redirectsToItself = gathered.isLoop;
    if (gathered.isRestricted)
        evidence.subject.setting = QString(Restriction);
    else if (!gathered.permissions.empty())
        evidence.details.set({"permissions", listOf(gathered.permissions)});
    if (gathered.lacksRoles)
        evidence.details.set({"licensed", gathered.isLicensed});
    if (!gathered.detail.isEmpty())
        evidence.said.detail = fit(gathered.detail);
    if (!gathered.redirectTo.isEmpty())
        evidence.details.set({"redirectTo", fit(gathered.redirectTo)});
    if (!gathered.localAddress.isEmpty())
        evidence.details.set({"localAddress", gathered.localAddress});
    if (!gathered.firstBytes.isEmpty())
        evidence.details.set({"firstBytes", fit(QString::fromUtf8(gathered.firstBytes))});
    if (gathered.status)
        evidence.answer.status = gathered.status;
    if (gathered.retryAfter.count() > 0)
        evidence.details.set({"retryAfterMs", static_cast<qint64>(gathered.retryAfter.count())});
    return evidence;
}

/// Says so if the 429s at the proxy are the nodes'. A refused WebSocket shows no headers, so other answers tell.
void addLimiter(const RuleInput &input, const TargetFacts &proxy, const Gathered &refused, Evidence &evidence)
{
    std::set<QString> limited;
    for (const auto &[probe, known] : proxy.settings) {
        if (known.isCurrent && known.value.values.contains(u"RateLimitSettings.Enable"_s))
            limited.insert(probe);
    }
    if (limited.empty() || !std::ranges::all_of(refused.probes, [&](const QString &probe) {
            return limited.contains(probe) || proxy.specs.at(probe)->kind == ProbeInfo::Kind::WebSocket;
        }))
        return;
    evidence.answer.isFromNodes = true;
    for (const TargetInput &node : input.targets) {
        for (const QString &key : {u"ServiceSettings.TrustedProxyIPHeader.0"_s, u"RateLimitSettings.VaryByHeader"_s}) {
            if (const QString header = watchedValue(*node.facts, key).value_or(QString());
                !header.isEmpty() && header != u"null")
                evidence.answer.isPerClient = true;
        }
    }
}

/// The slowest answer, or a secondary endpoint that timed out.
struct Slowest
{
    std::chrono::microseconds latency{0};
    QString endpoint;
    bool isTimeout = false;
};

/// Whether a probe of the target was late several times in a row. A single late answer may be due to anything.
bool isOftenLate(const RuleInput &input, const TargetInput &target)
{
    return std::any_of(target.facts->lateRuns.begin(), target.facts->lateRuns.end(),
                       [&input](const auto &entry) { return entry.second.count >= input.attempts; });
}

} // namespace

/// Whether something in front of a Mattermost asks for a login of its own, even for the health check.
static bool isLockedByProxy(const TargetInput &target)
{
    const Outcome *last = lastResultOf(*target.facts);
    const auto &identity = target.facts->identity;
    return last && last->status == 401 && !(identity && identity->at == last->at) &&
           profileOf(target.settings->product).hasEnhancedPing;
}

static void ruleAnswers(const RuleInput &input, Findings &findings)
{
    std::map<Code, Gathered> byCode;
    // If many targets answer alike, their evidence is built once and shared.
    std::map<Code, std::pair<Gathered, EvidencePtr>> last;
    for (const TargetInput &target : input.targets) {
        // A node that limits the rate may do so before its url could be asked.
        const bool isUnjudged = target.facts->reachability.kind == Reachability::Kind::Unknown;
        if (target.settings->isDatabase || (!target.isLive() && !isUnjudged))
            continue;
        byCode.clear();
        std::optional<Slowest> slowest;
        const bool isLocked = isLockedByProxy(target);
        for (const auto &[probe, outcome] : target.facts->outcomes) {
            if (isUnjudged && outcome.kind != Outcome::Kind::RateLimited)
                continue;
            const bool isTimeout = outcome.kind == Outcome::Kind::Failed && outcome.failure == NetFailure::Timeout;
            // A proxy without a product has no health, but a 4xx answer to its url means that the url is wrong.
            const bool isWrongUrl = target.settings->isProxy && outcome.answered() && !outcome.isFromNode &&
                                    outcome.status >= 400 && outcome.status < 500 && probe != u"page";
            bool isSlow = (outcome.isContact() && outcome.latency > input.rules().slow) ||
                          (isTimeout && !target.settings->isProxy && !isSilenceToldElsewhere(probe));
            const auto code = isWrongUrl || (isLocked && outcome.kind == Outcome::Kind::Rejected)
                                  ? std::optional(Code::AnswerUnexpected)
                                  : codeOf(probe, outcome);
            if ((!isSlow && !code) || probe.startsWith("jobs."_L1)) // those only show in the coverage

                continue;
            const auto found = target.facts->specs.find(probe);
            if (found == target.facts->specs.end())
                continue;
            const ProbeInfo &spec = *found->second;
            // Probes from the cluster file have their own expectations. WebSockets have their own code,
            // except for rate limiting.
            if (spec.isOfFile || (spec.kind == ProbeInfo::Kind::WebSocket && code != Code::AnswerRateLimited))
                continue;
            isSlow = isSlow && (!spec.isSlowByNature || isTimeout);
            // For a live target, a failed attempt at the url is older than its last answer. Only the thorough check can
            // hang by itself.
            if (spec.isPrimary && !(spec.isThorough && isTimeout) && outcome.kind == Outcome::Kind::Failed)
                continue;
            if (isSlow) {
                const auto latency =
                    isTimeout ? std::max(outcome.latency, std::chrono::microseconds(spec.timeout)) : outcome.latency;
                if (!slowest || latency > slowest->latency)
                    slowest = Slowest{latency, spec.endpoint, isTimeout};
            }
            // A proxy's own 5xx has a separate code.
            const bool isProxyError = target.settings->isProxy && spec.isPrimary && outcome.status >= 500;
            if (code && !isProxyError)
                gather(byCode[*code], probe, spec, outcome);
        }
        for (auto &[code, gathered] : byCode) {
            gathered.isRestricted = code == Code::AuthForbidden && isRestricted(*target.facts);
            gathered.lacksRoles =
                code == Code::AuthForbidden && input.file->nodes.size() == 1 && lacksRoles(*target.facts);
            gathered.isLicensed = gathered.lacksRoles && !runsUnlicensed(*target.facts);
            if (isLocked && gathered.status == 401)
                gathered.detail = u"HTTP 401, not made by a Mattermost node"_s;
            auto &[like, evidence] = last[code];
            if (!evidence || like != gathered)
                evidence = evidenceOf(gathered);
            findings.add(code, {target.id}, evidence, u"any setting"_s);
            if (Finding &added = findings.proposed.back().finding;
                gathered.isLoop && added.severity == Severity::Warning)
                added.severity = Severity::Critical;
            if (code == Code::AnswerRateLimited && target.settings->isProxy)
                addLimiter(input, *target.facts, gathered, findings.proposed.back().finding.evidence.edit());
            like = std::move(gathered);
        }
        if (slowest) {
            Evidence evidence{.answer = {.endpoint = slowest->endpoint},
                              .figures = {.ms = rounded(static_cast<double>(slowest->latency.count()) / 1000)},
                              .details = {{"limitMs", static_cast<qint64>(input.rules().slow.count())}}};
            if (slowest->isTimeout)
                evidence.details.set({"timeout", true});
            findings.add(Code::AnswerSlow, {target.id}, evidence);
            if (!isOftenLate(input, target))
                findings.proposed.back().finding.certainty = Finding::Certainty::Tentative;
        }
    }
}

static void ruleMetricsUnavailable(const RuleInput &input, Findings &findings)
{
    static const QString probe = u"metrics"_s;
    for (const auto &peers : input.peers) {
        for (const TargetId id : peers) {
            // Some products request metrics even if none are configured; a failure then means nothing.
            if (!input.target(id).settings->metrics)
                continue;
            const TargetFacts &facts = *input.target(id).facts;
            const auto found = facts.outcomes.find(probe);
            if (found == facts.outcomes.end())
                continue;
            const Outcome &outcome = found->second;
            const bool isMissing = outcome.kind == Outcome::Kind::Failed || outcome.kind == Outcome::Kind::Absent;
            if (!isMissing)
                continue;
            Evidence evidence{
                .answer = {.kind = outcome.kind == Outcome::Kind::Absent ? u"absent"_s : failureName(outcome.failure)}};
            if (const auto spec = facts.specs.find(probe); spec != facts.specs.end())
                evidence.answer.endpoint = spec->second->endpoint;
            if (current(facts.metrics) && facts.metrics->value.isProfile)
                evidence.details.set({"counted", true});
            findings.add(Code::MetricsUnavailable, {id}, evidence);
        }
    }
}

std::span<const Rule> answerRules()
{
    static constexpr Rule rules[] = {ruleAnswers, ruleMetricsUnavailable};
    return rules;
}

} // namespace rollcall
