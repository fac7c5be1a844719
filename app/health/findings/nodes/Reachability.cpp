// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/findings/Rules.h"
#include "health/findings/proxy/UserPath.h"
#include "net/StockCertificate.h"
#include "net/SystemProxy.h"

#include <algorithm>
#include <map>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Maps a failure to one of the five kinds of the contract. Others get the closest one, and `detail` has the specifics.
QString kindOf(NetFailure failure)
{
    switch (failure) {
    case NetFailure::Refused:
        return u"refused"_s;
    case NetFailure::Timeout:
    case NetFailure::NoRoute:
        return u"timeout"_s;
    case NetFailure::NameNotFound:
        return u"dns"_s;
    case NetFailure::Reset:
        return u"reset"_s;
    case NetFailure::None:
    case NetFailure::Closed:
    case NetFailure::TlsUntrusted:
    case NetFailure::TlsName:
    case NetFailure::TlsExpired:
    case NetFailure::TlsPinChanged:
    case NetFailure::TlsFailed:
    case NetFailure::TooLarge:
    case NetFailure::NotHttp:
    case NetFailure::ProxyFailed:
    case NetFailure::BadRequest:
    case NetFailure::Cancelled:
        return u"closed"_s;
    }
    return u"closed"_s;
}

/// Whether nothing left this computer, or its own proxy or jump host: that says nothing of the node.
bool isOwnPath(NetFailure failure)
{
    return failure == NetFailure::BadRequest || failure == NetFailure::ProxyFailed;
}

/// Whether a request beside the url failed on this side. A proxy that refuses a port which is only tried by default,
/// such as that of the metrics, does not count.
bool isNeverSent(const TargetFacts &facts, const QString &probe, const Outcome &outcome)
{
    if (outcome.kind != Outcome::Kind::Failed || !isOwnPath(outcome.failure))
        return false;
    const auto spec = facts.specs.find(probe);
    return spec != facts.specs.end() &&
           (outcome.failure == NetFailure::BadRequest || spec->second->isAuthorized || probe.startsWith("canary."_L1));
}

/// Whether the failure is what a workstation without a network would see.
bool isSilence(NetFailure failure)
{
    return failure == NetFailure::Timeout || failure == NetFailure::NoRoute || failure == NetFailure::NameNotFound;
}

bool isFailing(const Reachability &reachability)
{
    return reachability.kind == Reachability::Kind::Doubtful || reachability.kind == Reachability::Kind::Down;
}

/// Whether no target has a route, with evidence that this is not normal.
bool hasNoRouteToAny(const RuleInput &input)
{
    bool isProven = false;
    std::set<QString> names;
    for (const TargetInput &target : input.targets) {
        const Reachability &reachability = target.facts->reachability;
        if (!isFailing(reachability))
            return false;
        if (reachability.failure == NetFailure::NoRoute) {
            isProven = true;
        } else if (reachability.failure == NetFailure::NameNotFound) {
            // A single name that never resolved may be a typo. Several names, or one that resolved before, are not.
            names.insert(target.settings->url.host().toLower());
            isProven = isProven || names.size() > 1 || reachability.lastContactUtc.isValid();
        } else {
            return false;
        }
    }
    return isProven;
}

/// Whether anything on the target's machine has responded since its `url` stopped doing so.
bool hasOtherContact(const TargetInput &target)
{
    const Reachability &reachability = target.facts->reachability;
    return std::any_of(target.facts->outcomes.begin(), target.facts->outcomes.end(), [&](const auto &entry) {
        const Outcome &outcome = entry.second;
        const auto spec = target.facts->specs.find(entry.first);
        const bool isOfTarget = spec != target.facts->specs.end() && !spec->second->isIndependent;
        return isOfTarget && outcome.at >= reachability.silentSince &&
               (outcome.isContact() || !isSilence(outcome.failure));
    });
}

/// Whether requests to all silent targets now leave this computer by another address than when they were last answered,
/// as when a VPN is gone. Silence alone may as well be the cluster's.
bool hasChangedWay(const RuleInput &input)
{
    bool isProven = false;
    for (const TargetInput &target : input.targets) {
        const Reachability &reachability = target.facts->reachability;
        if (!isFailing(reachability) || !isSilence(reachability.failure) || hasOtherContact(target))
            return false;
        if (reachability.localAddress.isEmpty() || reachability.failedFrom.isEmpty())
            continue;
        if (reachability.localAddress == reachability.failedFrom)
            return false;
        isProven = true;
    }
    return isProven;
}

/// Other ports of a node that is down which still answer. The process is alive then, and only the url's port may be
/// closed to this workstation (a Micro Integrator in a container often does not publish the port of the probes).
QStringList otherAnswers(const RuleInput &input, const TargetInput &target)
{
    const Milliseconds late = target.settings->retryAfter + 2 * target.settings->timeout;
    QStringList endpoints;
    for (const auto &[probe, outcome] : target.facts->outcomes) {
        // Probed together with the url, it may have answered a moment before the url was found closed.
        if (!outcome.answered() || outcome.at < target.facts->reachability.silentSince)
            continue;
        const auto spec = target.facts->specs.find(probe);
        if (spec == target.facts->specs.end() || spec->second->isPrimary || spec->second->isIndependent)
            continue;
        if (probe.startsWith("canary."_L1)) // it uses the url's port, and reports at the end of its round
            continue;
        // An answer counts until the port should have been probed again, so that it does not come and go between two
        // probes. What has not been probed by then is no longer known to answer.
        if (outcome.at + std::max(spec->second->interval, target.settings->interval) + late >= input.now)
            endpoints.append(spec->second->endpoint);
    }
    endpoints.removeDuplicates();
    return endpoints;
}

/// Adds the reason, its subject and its date: the arguments of the sentence.
void addReason(const TlsFault &fault, Evidence &evidence)
{
    if (fault.isNone())
        return;
    evidence.said.reason = tlsReasonName(fault.reason);
    if (!fault.about.isEmpty())
        evidence.details.set({"about", fit(fault.about)});
    if (fault.at.isValid())
        evidence.at = fault.at;
}

/// A TLS fault of the url, or of other `endpoints`.
struct TlsTrouble
{
    NetFailure failure = NetFailure::None;
    TlsFault fault;
    QString detail;
    QStringList endpoints;
};

/// The contract has four codes for TLS. Faults without their own code (an old protocol, no TLS at all, a required
/// client certificate) are reported as tls.untrusted: nothing was sent, because the server did not prove its identity
/// or asked for that of the client. `reason` has the specifics.
void sayTls(const RuleInput &input, const TargetInput &target, const TlsTrouble &trouble, Findings &findings)
{
    const NetFailure failure = trouble.failure;
    // If the handshake failed, the only known certificate is from an earlier connection.
    const PeerCertificate *certificate = failure == NetFailure::TlsFailed ? nullptr : target.facts->certificate.get();
    Evidence evidence;
    addReason(trouble.fault, evidence);
    if (!trouble.endpoints.isEmpty())
        evidence.answer.endpoints = trouble.endpoints;
    if (const int port = trouble.endpoints.value(0).section(u" :"_s, 1).section(u'/', 0, 0).toInt(); port > 0)
        evidence.details.set({"serverPort", port});
    if (!trouble.detail.isEmpty())
        evidence.said.detail = fit(trouble.detail);
    if (certificate) {
        evidence.details.set({"subject", fit(certificate->subject)});
        evidence.details.set({"issuer", fit(certificate->issuer)});
        evidence.details.set({"fingerprint", certificate->fingerprint});
        if (canBePinned(trouble.fault.reason, *certificate, input.utc))
            evidence.details.set({"pin", certificate->pin});
    }
    if (failure == NetFailure::TlsName) {
        QJsonArray names;
        if (certificate) {
            for (const QString &name : certificate->names)
                names.append(fit(name));
        }
        evidence.details.set({"expected", target.settings->url.host()});
        evidence.details.set({"names", names});
        findings.add(Code::TlsName, {target.id}, evidence);
    } else if (failure == NetFailure::TlsPinChanged) {
        evidence.details.set({"oldPin", target.settings->tls.pin});
        evidence.details.set({"newPin", certificate ? QJsonValue(certificate->pin) : QJsonValue()});
        findings.add(Code::TlsPinChanged, {target.id}, evidence);
    } else if (failure != NetFailure::TlsExpired || !trouble.endpoints.isEmpty()) { // else tls.expires covers it
        findings.add(Code::TlsUntrusted, {target.id}, evidence);
    }
}

} // namespace

Evidence outageEvidence(const RuleInput &input, const TargetInput &target)
{
    const Reachability &reachability = target.facts->reachability;
    Evidence evidence{.answer = {.kind = kindOf(reachability.failure)}, .figures = {.attempts = reachability.attempts}};
    switch (reachability.failure) {
    case NetFailure::NoRoute:
        evidence.said.detail = u"no route to host"_s;
        break;
    case NetFailure::Timeout:
        evidence.answer.timeoutMs = static_cast<qint64>(target.settings->timeout.count());
        if (profileOf(target.settings->product).sharesThreads && servesUsers(*target.settings))
            evidence.answer.seemsBusy = isAcceptingInSilence(reachability);
        break;
    case NetFailure::None:
    case NetFailure::Refused:
    case NetFailure::NameNotFound:
    case NetFailure::Reset:
    case NetFailure::Closed:
    case NetFailure::TlsUntrusted:
    case NetFailure::TlsName:
    case NetFailure::TlsExpired:
    case NetFailure::TlsPinChanged:
    case NetFailure::TlsFailed:
    case NetFailure::TooLarge:
    case NetFailure::NotHttp:
    case NetFailure::ProxyFailed:
    case NetFailure::BadRequest:
    case NetFailure::Cancelled:
        break;
    }
    if (reachability.attempts > 1)
        evidence.details.set({"retryAfterMs", static_cast<qint64>(target.settings->retryAfter.count())});
    if (const QStringList others = otherAnswers(input, target); !others.isEmpty())
        evidence.answer.answersOn = others;
    return evidence;
}

bool isOffline(const RuleInput &input, QString *kind)
{
    if (input.targets.empty())
        return false;
    for (const TargetInput &target : input.targets) {
        if (!isFailing(target.facts->reachability)) // exit early in the usual case
            return false;
    }
    for (const TargetInput &target : input.targets) {
        if (isLoopback(target.settings->url))
            return false;
    }
    const bool noRoute = hasNoRouteToAny(input);
    if (!noRoute && !hasChangedWay(input))
        return false;
    if (kind)
        *kind = noRoute ? u"no route"_s : u"other address"_s;
    return true;
}

static void ruleUnreachable(const RuleInput &input, Findings &findings)
{
    // Targets that go down together usually fail alike, so their evidence is built once and shared.
    const TargetInput *last = nullptr;
    EvidencePtr evidence;
    const auto isLike = [&input](const TargetInput &a, const TargetInput &b) {
        return a.facts->reachability.failure == b.facts->reachability.failure &&
               a.facts->reachability.attempts == b.facts->reachability.attempts &&
               a.facts->reachability.detail == b.facts->reachability.detail &&
               a.settings->timeout == b.settings->timeout && a.settings->retryAfter == b.settings->retryAfter &&
               otherAnswers(input, a) == otherAnswers(input, b);
    };
    for (const TargetInput &target : input.targets) {
        if (target.facts->reachability.kind != Reachability::Kind::Down ||
            isOwnPath(target.facts->reachability.failure))
            continue; // see ruleOwnPath()
        if (target.settings->isDatabase)
            continue; // see databaseRules()
        if (target.settings->isProxy && doesProxyAnswerSome(input))
            continue; // see ruleProxyError()
        if (!last || !isLike(*last, target))
            evidence = outageEvidence(input, target);
        last = &target;
        findings.add(target.settings->isProxy ? Code::ProxyUnreachable : Code::NodeUnreachable, {target.id}, evidence);
    }
}

static void ruleTls(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        const Reachability &reachability = target.facts->reachability;
        if (reachability.kind == Reachability::Kind::NoTls && isTls(reachability.failure))
            sayTls(input, target, {reachability.failure, reachability.tlsFault, reachability.detail, {}}, findings);
        if (!target.isLive())
            continue;
        // The url answers, but another port of the node has a TLS fault, so its data is unknown.
        std::map<NetFailure, TlsTrouble> others;
        for (const auto &[probe, outcome] : target.facts->outcomes) {
            if (outcome.kind != Outcome::Kind::Failed || !isTls(outcome.failure))
                continue;
            const auto spec = target.facts->specs.find(probe);
            if (spec == target.facts->specs.end() || spec->second->isPrimary || spec->second->isOfFile)
                continue;
            if (target.settings->isProxy && outcome.failure == NetFailure::TlsExpired &&
                !spec->second->endpoint.contains(u" :"))
                continue; // the same certificate, which the url is about to meet
            TlsTrouble &trouble = others[outcome.failure];
            trouble.failure = outcome.failure;
            trouble.fault = outcome.tlsFault;
            trouble.detail = outcome.detail;
            trouble.endpoints.append(spec->second->endpoint);
        }
        for (const auto &[failure, trouble] : others)
            sayTls(input, target, trouble, findings);
    }
}

/// Problems with this computer's own settings, or with its way to the nodes, say nothing about the nodes: one finding
/// for all targets with the same problem.
static void ruleOwnPath(const RuleInput &input, Findings &findings)
{
    struct Trouble
    {
        TlsFault fault;
        QString detail;
        std::vector<TargetId> targets;
        QStringList probes;    ///< empty: nothing can be asked
        bool isSure = false;   ///< the url has answered since, or fails too
        bool isUnsent = false; ///< Rollcall itself holds it back, so waiting does not help
    };
    std::vector<Trouble> troubles;
    const auto note = [&troubles](NetFailure failure, const TlsFault &fault, const QString &detail, TargetId target,
                                  const QString &probe = {}, bool isSure = true) {
        auto known = std::find_if(troubles.begin(), troubles.end(), [&](const Trouble &trouble) {
            return trouble.fault == fault && trouble.detail == detail && trouble.probes.isEmpty() == probe.isEmpty();
        });
        if (known == troubles.end())
            known = troubles.insert(known, {fault, detail, {}, {}});
        known->isSure = known->isSure || isSure;
        known->isUnsent = failure == NetFailure::BadRequest && fault.isNone();
        if (!probe.isEmpty() && !known->probes.contains(probe))
            known->probes.append(probe);
        if (known->targets.empty() || known->targets.back() != target)
            known->targets.push_back(target);
    };
    for (const TargetInput &target : input.targets) {
        const Reachability &reachability = target.facts->reachability;
        const bool isStopped =
            reachability.kind == Reachability::Kind::NoTls || reachability.kind == Reachability::Kind::Down;
        if (isStopped && isOwnPath(reachability.failure))
            note(reachability.failure, reachability.tlsFault, reachability.detail, target.id);
        if (!reachability.isLive())
            continue;
        for (const auto &[probe, outcome] :
             target.facts->outcomes) { // another port may use TLS even if the url does not
            if (isOwnFault(outcome.tlsFault.reason))
                note(outcome.failure, outcome.tlsFault, outcome.detail, target.id);
            else if (isNeverSent(*target.facts, probe, outcome))
                note(outcome.failure, {}, outcome.detail, target.id, probe, reachability.lastAnswer >= outcome.at);
        }
    }
    for (const Trouble &trouble : troubles) {
        Evidence evidence{.said = {.detail = fit(trouble.detail)}};
        addReason(trouble.fault, evidence);
        if (!trouble.probes.isEmpty())
            evidence.answer.probes = trouble.probes;
        if (trouble.isUnsent)
            evidence.answer.isUnsent = true;
        findings.add(Code::SelfPath, trouble.targets, evidence);
        if (!trouble.isSure)
            findings.proposed.back().finding.certainty = Finding::Certainty::Tentative;
    }
}

/// A node with the address of another is not asked, so nothing is known of it.
static void ruleRepeatedAddress(const RuleInput &input, Findings &findings)
{
    QJsonArray names;
    for (const Node &node : input.file->repeatedNodes)
        names.append(node.name);
    if (!names.isEmpty())
        findings.add(Code::SelfPath, {}, Evidence{.details = {{"repeated", names}}}, u"repeated"_s);
}

static void ruleCertificateExpires(const RuleInput &input, Findings &findings)
{
    for (const TargetInput &target : input.targets) {
        const Reachability &reachability = target.facts->reachability;
        const PeerCertificate *certificate = target.facts->certificate.get();
        const bool wasRefused =
            reachability.kind == Reachability::Kind::NoTls && reachability.failure == NetFailure::TlsExpired;
        // Without a current handshake, the certificate is unknown. A certificate that is not valid yet
        // does not count as expiring.
        const bool isRefused = reachability.kind == Reachability::Kind::NoTls && isTls(reachability.failure) &&
                               reachability.failure != NetFailure::TlsFailed &&
                               reachability.tlsFault.reason != TlsReason::NotYetValid;
        const bool isCurrent = certificate && (reachability.isLive() || isRefused);
        if (!wasRefused && !isCurrent)
            continue;
        // The expired certificate may be another one in the chain.
        const bool isIssuers = wasRefused && reachability.tlsFault.reason == TlsReason::IssuerExpired;
        const QDateTime end = isIssuers ? reachability.tlsFault.at : certificate ? certificate->notAfter : QDateTime();
        Evidence evidence;
        bool isCritical = wasRefused;
        bool isNear = wasRefused;
        if (end.isValid()) {
            const Milliseconds left{input.utc.msecsTo(end)};
            isCritical = isCritical || left < input.rules().tlsCritical;
            isNear = isNear || isCritical || left < input.rules().tlsWarning;
            const auto days = std::chrono::floor<std::chrono::duration<qint64, std::ratio<86400>>>(left).count();
            evidence.details.set({"expiresAt", end.toUTC().toString(Qt::ISODateWithMs)});
            evidence.figures.daysLeft = days;
        }
        if (!isNear)
            continue;
        if (wasRefused)
            addReason(reachability.tlsFault, evidence);
        else if (*evidence.figures.daysLeft < 0)
            addReason({TlsReason::Expired, {}, end}, evidence);
        if (wasRefused && !reachability.detail.isEmpty())
            evidence.said.detail = fit(reachability.detail);
        if (certificate)
            evidence.details.set({"subject", fit(certificate->subject)});
        // A client that checks certificates refused that one before it expired, too.
        if (certificate && isStockCertificate(certificate->subject))
            isCritical = wasRefused;
        findings.add(isCritical ? Severity::Critical : Severity::Warning, Code::TlsExpires, {target.id}, evidence);
    }
}

static void ruleRestarting(const RuleInput &input, Findings &findings)
{
    constexpr std::ptrdiff_t Many = 3;
    const TimePoint begin = input.now - std::chrono::minutes(10);
    for (const TargetInput &target : input.targets) {
        const auto count = std::ranges::count_if(target.facts->restarts, [&](const Restart &restart) {
            return restart.at > begin && std::ranges::count(target.plannedRestarts, restart.at) == 0;
        });
        if (count >= Many && target.settings->isNode())
            findings.add(Code::NodeRestarting, {target.id},
                         Evidence{.details = {{"restarts", static_cast<qint64>(count)}}});
    }
}

std::span<const Rule> reachabilityRules()
{
    static constexpr Rule rules[] = {ruleUnreachable,        ruleTls,       ruleOwnPath, ruleRepeatedAddress,
                                     ruleCertificateExpires, ruleRestarting};
    return rules;
}

} // namespace rollcall
