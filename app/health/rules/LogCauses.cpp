// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/activities/ActivityCauses.h"
#include "health/activities/FailureSpan.h"
#include "health/catalogue/Entry.h"
#include "health/catalogue/KnownCauses.h"
#include "health/catalogue/Sources.h"
#include "health/parts/PartSubject.h"
#include "health/rules/Rules.h"
#include "health/tracking/UserTraffic.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool isOfGossipLog(Code code)
{
    return code >= Code::LogUdpBlocked && code <= Code::LogMessageTooLarge;
}

bool logExplains(const QJsonObject &logged, const Finding &finding)
{
    const Code code = codeFromName(logged.value("code"_L1).toString()).value_or(Code::LogClientsSlow);
    const QString role = logged.value("role"_L1).toString();
    const Family family = codeFamilies[std::size_t(finding.code)];
    if (role.isEmpty() || family == Family::Certificates || family == Family::Computer)
        return false;
    if (finding.code == Code::NodeUnreachable &&
        (role == "end"_L1 || finding.evidence.value("kind"_L1) == "refused"_L1))
        return role == "end"_L1;
    if (finding.code == Code::NodeRestarting)
        return code == Code::LogCrashed || code == Code::LogOutOfMemory || code == Code::LogEndedSuddenly;
    if (role == "end"_L1 || logged.contains("holder"_L1) ||
        (code == Code::LogPortTaken && finding.code == Code::NodeMissingFromCluster))
        return true;
    if (finding.code == Code::PluginFailed)
        return logged.contains("plugin"_L1) && logged.value("plugin"_L1) == finding.evidence.value("plugin"_L1);
    if (!isExplainedByLogs(finding.code))
        return false;
    if (family == Family::Membership || family == Family::Gossip)
        return isOfGossipLog(code) && code != Code::LogPeerLost;
    const bool isNewError = role == "new"_L1 && (code == Code::LogRepeatedError || code == Code::LogKnownError);
    const PartSubject said = PartSubject::of(code, logged);
    if (said.type && !said.type->isOptional && logged.value("over"_L1).toBool())
        return false;
    if (said.type && !said.type->isEach && isFailedRequest(finding) && !said.type->probes.contains(u"*") &&
        !said.type->probes.contains(finding.evidence[u"probe"].toString(u"file"_s)))
        return false;
    if (isOfActivity(finding.code))
        return said.type
                   ? !said.type->isBackground && isSuspectOf(finding, *said.type) && !logged.value("over"_L1).toBool()
                   : finding.evidence[u"refused"] == false &&
                         (code == Code::LogDiskFull || (isNewError && logged.contains("status"_L1)));
    if (const PartSubject part = PartSubject::of(finding); part.failing())
        return said.type ? part.isSamePart(said) : !part.type->isOptional && (code == Code::LogDiskFull || isNewError);
    // Goroutines and slow answers have too many causes for a service's errors to be taken for theirs.
    if (said.type && !said.type->settings.isEmpty() && hasTrait(finding.code, Trait::InDumps) &&
        finding.code != Code::ErrorsHigh)
        return said.isSamePart(PartSubject::of(finding));
    if (said.type && said.type->isBackground && !said.type->isEach)
        return false;
    if (said.type && code == Code::LogRepeatedError &&
        (finding.code == Code::ErrorsHigh || finding.code == Code::ErrorsAbovePeers || isFailedRequest(finding)))
        return true;
    return isNewError || code == Code::LogDatabaseTimeout || logged.value("severity"_L1) == "critical"_L1 ||
           ((finding.code == Code::ErrorsAbovePeers || finding.code == Code::ErrorsHigh) &&
            logged.contains("status"_L1));
}

/// Names the program if the log says that a port is taken and the host shows who has that port.
QJsonObject withPortHolder(QJsonObject logged, const TargetFacts &facts)
{
    const QJsonValue listener = facts.host.orEmpty().answers["listener"_L1];
    if (logged.value("known"_L1) == "port"_L1 && listener["foreign"_L1].toBool() &&
        listener["port"_L1] == logged.value("logPort"_L1)) {
        logged.insert("holder"_L1, listener["program"_L1]);
        logged.insert("holderPid"_L1, listener["pid"_L1]);
        logged.remove("over"_L1); // the answers that suggested it came from the other program
        if (!logged.contains("role"_L1))
            logged.insert("role"_L1, "current"_L1);
    }
    return logged;
}

PartSubject loggedPart(const QJsonValue &logged)
{
    return PartSubject::of(codeFromName(logged[u"code"].toString()).value_or(Code::LogClientsSlow), logged.toObject());
}

/// Drops what a part stopped logging before another failure. Among the entries of one part, the one with the most
/// telling reason moves up to the first one's place.
QJsonArray reasonsFirst(QJsonArray all)
{
    static const QJsonArray reasons = causeData(u"reasons").toArray();
    const auto place = [&](qsizetype i) {
        return std::find(reasons.begin(), reasons.end(), QJsonValue(partReasonIn(all.at(i).toObject())));
    };
    const auto subject = [&all](qsizetype i) { return loggedPart(all.at(i)); };
    const auto last = [&all](qsizetype i) {
        return QDateTime::fromString(all.at(i)[u"last"].toString(), Qt::ISODateWithMs);
    };
    for (qsizetype old = all.size(); old-- > 0;) {
        const PartSubject part = subject(old);
        for (qsizetype other = 0; part.type && !part.type->isBackground && other < all.size(); ++other) {
            const bool isOtherFailure = part.isSamePart(subject(other)) ? place(other) != reasons.end()
                                        : subject(other).type           ? !subject(other).type->isBackground
                                                                        : all.at(other)[u"status"].isDouble();
            if (isOtherFailure && last(old).secsTo(last(other)) > 30) {
                all.removeAt(old);
                break;
            }
        }
    }
    for (qsizetype first = 0; first < all.size(); ++first) {
        const PartSubject part = subject(first);
        for (qsizetype other = first + 1; part.type && !part.type->settings.isEmpty() && other < all.size(); ++other) {
            if (part.isSamePart(subject(other)) && place(other) < place(first))
                all.insert(first, all.takeAt(other));
        }
    }
    return all;
}

/// A part's errors explain failing requests only if most nodes log them, and the requests that fail most need it.
bool accountsForRequests(const RuleInput &input, const PartSubject &part, const Finding &finding)
{
    int lead = 0;
    for (const TargetId id : finding.targets) {
        const TargetFacts &facts = *input.target(id).facts;
        const bool isNeeded = !part.type->isOptional || part.type->handlers.isEmpty() || !facts.traffic ||
                              facts.traffic->failing().empty() ||
                              part.type->handlers.contains(facts.traffic->failing().front().endpoint);
        const bool isLogged =
            std::any_of(facts.log.findings.begin(), facts.log.findings.end(),
                        [&part](const QJsonValue &each) { return part.isSamePart(loggedPart(each)); });
        if (facts.log.status == LogFact::Status::Read && facts.logReadAt.isValid())
            lead += isNeeded && isLogged ? 1 : -1;
    }
    return lead > 0;
}

/// A part that nothing else reports comes first, or it would stay hidden behind one that is known to fail.
QJsonArray candidatesFor(const RuleInput &input, const Findings &all, const Finding &finding, TargetId node)
{
    QJsonArray candidates;
    for (const QJsonValue logged : reasonsFirst(input.target(node).facts->log.findings)) {
        // Most of what a proxy logs is the effect of a node's fault.
        if (input.file->isProxy(node) && logged[u"code"] == codeName(Code::LogRepeatedError))
            continue;
        const PartSubject part = loggedPart(logged);
        const bool isOfRequests = finding.code == Code::ErrorsHigh && part.type && !part.type->settings.isEmpty();
        if (isOfRequests && !accountsForRequests(input, part, finding))
            continue;
        const auto reports = [&](bool isIt) {
            return std::ranges::any_of(all.proposed, [&](const ProposedFinding &each) {
                return each.finding.code == Code::ComponentFailed &&
                       part.isSamePart(PartSubject::of(each.finding)) == isIt;
            });
        };
        candidates.insert(isOfRequests && reports(false) && !reports(true) ? 0 : candidates.size(), logged);
    }
    return candidates;
}

bool isLoggedByAll(const RuleInput &input, const PartSubject &part)
{
    const auto logs = [&part](const TargetInput &node) {
        return std::any_of(
            node.facts->log.findings.begin(), node.facts->log.findings.end(),
            [&part](const QJsonValue &each) { return part.isSamePart(loggedPart(each)) && !each[u"over"].toBool(); });
    };
    return servingNodeCount(*input.file) > 1 &&
           std::cmp_greater_equal(std::ranges::count_if(input.targets, logs), servingNodeCount(*input.file));
}

/// What ends or hinders a process holds until its next start; any other error only while it recurs.
bool hasEndedBefore(const RuleInput &input, const FailureSpan &span, const QJsonObject &logged,
                    const TargetFacts &facts)
{
    constexpr Codes Lasting{Code::LogStartFailed, Code::LogCrashed,   Code::LogOutOfMemory,  Code::LogEndedSuddenly,
                            Code::LogRestartLoop, Code::LogPortTaken, Code::LogPluginFailed, Code::LogConfigChanged};
    const auto timeOf = [&logged](QStringView key) {
        return QDateTime::fromString(logged[key].toString(), Qt::ISODateWithMs).toMSecsSinceEpoch();
    };
    const std::optional<Code> code = codeFromName(logged[u"code"].toString());
    if (!code || Lasting.contains(*code) || isOfGossipLog(*code) || logged[u"role"] == "end"_L1)
        return false;
    const qint64 last = timeOf(logged.contains(u"later") ? u"later" : u"last");
    const qint64 readAt = facts.logReadAt.toMSecsSinceEpoch();
    // The part has passed the node's own test since, and failures went on without its errors.
    const PartKind *part = loggedPart(logged).type;
    const HealthFact *health = part ? current(facts.deepHealth) : nullptr;
    const auto hasPassed = [part](const Component &each) { return each.ok && part->components.contains(each.name); };
    return span.outlasts(timeOf(u"first"), last, logged[u"count"].toInteger(), readAt) ||
           (health && health->isDeep && std::ranges::any_of(health->components, hasPassed) &&
            input.utc.toMSecsSinceEpoch() - (input.now - facts.deepHealth->at) / Milliseconds(1) > last &&
            std::min(readAt, span.failedAt) > last + 10'000);
}

void addLoggedCause(const RuleInput &input, const ActivityReadings *readings, const Findings &all, Finding &finding)
{
    FailureSpan span;
    span.add(finding, readings, *input.file, input.now, input.utc);
    std::vector<TargetId> asked = finding.targets;
    if (finding.code == Code::ActivityFailing && input.file->hasProxy())
        asked.push_back(input.file->proxyId());
    for (const TargetId id : asked) {
        for (const auto each : candidatesFor(input, all, finding, id)) {
            if (QJsonObject logged = withPortHolder(each.toObject(), *input.target(id).facts);
                logExplains(logged, finding) && !hasEndedBefore(input, span, logged, *input.target(id).facts)) {
                logged.remove("line"_L1);
                // Something answers on the port that the node could not get, and it is not the node.
                const TargetInput &node = input.target(id);
                if (const QString port = QString::number(node.settings->url.port());
                    logged.value("known"_L1) == "port"_L1 && node.isLive() && !isUrlWell(*node.facts) &&
                    logged.value("logged"_L1).toString().contains(QString(u':' + port + u':'))) {
                    logged.insert("logPort"_L1, port);
                    logged.insert("stillTaken"_L1, true);
                }
                // The canary tries one node at a time, but all of them may log that the part fails.
                if ((isFailedRequest(finding) || finding.code == Code::ActivityFailing) &&
                    isLoggedByAll(input, loggedPart(logged)))
                    finding.evidence.insert(u"shared", true);
                finding.evidence.insert("log"_L1, logged);
                return;
            }
        }
    }
}

} // namespace

bool isExplainedByLogs(Code code)
{
    const Family family = codeFamilies[std::size_t(code)];
    return family == Family::Nodes || family == Family::Components || family == Family::Membership ||
           family == Family::Gossip || family == Family::Load || family == Family::Delivery ||
           code == Code::AnswerSlow || code == Code::AnswerUnexpected || code == Code::AnswerMalformed ||
           code == Code::PluginFailed || code == Code::PodFailing || code == Code::SearchFallback;
}

void addLogFindings(const RuleInput &input, const ActivityReadings *readings, Findings &findings)
{
    // The timeouts that an overloaded node logs are effects, whatever they name.
    const bool isOverloaded = std::ranges::any_of(
        findings.proposed, [](const ProposedFinding &each) { return each.finding.code == Code::ClusterOverloaded; });
    for (ProposedFinding &each : findings.proposed) {
        const Code code = each.finding.code;
        if (each.finding.severity < Severity::Warning || code == Code::ClusterOverloaded ||
            (isOverloaded && entryOf(code).rank > Rank::Health) ||
            (!isExplainedByLogs(code) && entryOf(code).scope != Scope::Node))
            continue;
        addLoggedCause(input, readings, findings, each.finding);
    }
    // The nodes of one finding each have a copy of it.
    std::map<std::pair<QString, QString>, std::pair<QJsonObject, std::vector<TargetId>>> reported;
    for (const TargetInput &target : input.targets) {
        for (const QJsonValue fault : target.facts->logSurvey.orEmpty().faults) {
            // It has started since, whatever its log ends with.
            if (fault[u"code"] == codeName(Code::LogStartFailed) && !fault[u"program"].isString() && target.isLive() &&
                isUrlWell(*target.facts))
                continue;
            auto &[evidence, nodes] =
                reported[{fault[u"code"].toString(), fault[u"name"].toString() + fault[u"plugin"].toString()}];
            evidence = fault.toObject();
            evidence.insert(u"standing", true);
            if (nodes.empty() || nodes.back() != target.id)
                nodes.push_back(target.id);
        }
        if (!target.facts->log.isReported)
            continue;
        for (const auto each : target.facts->log.findings) {
            const QJsonObject logged = withPortHolder(each.toObject(), *target.facts);
            auto &[evidence, nodes] =
                reported[{logged.value("code"_L1).toString(), logged.value("line"_L1).toString()}];
            evidence = logged;
            nodes.push_back(target.id);
        }
    }
    for (auto &[key, each] : reported) {
        const std::optional<Severity> severity = severityFromName(each.first.take("severity"_L1).toString());
        for (const QLatin1StringView own : {"code"_L1, "node"_L1, "role"_L1})
            each.first.remove(own);
        if (const std::optional<Code> code = codeFromName(key.first); code && severity)
            findings.add(*severity, *code, each.second, each.first, key.second);
    }
}

} // namespace rollcall
