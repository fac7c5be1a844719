// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/findings/Rules.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/KnownCauses.h"
#include "health/model/PartSubject.h"
#include "health/model/Sources.h"
#include "health/tracking/UserTraffic.h"
#include "health/tracking/activities/FailureSpan.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using LogRole = LoggedFinding::Role;

constexpr Codes LastingCodes{Code::LogStartFailed, Code::LogCrashed,   Code::LogOutOfMemory,  Code::LogEndedSuddenly,
                             Code::LogRestartLoop, Code::LogPortTaken, Code::LogPluginFailed, Code::LogConfigChanged};

bool isOfGossipLog(Code code)
{
    return code >= Code::LogUdpBlocked && code <= Code::LogMessageTooLarge;
}

PartSubject loggedPart(const LoggedFinding &logged)
{
    return PartSubject::of(logged.code, *logged.evidence);
}

bool logExplains(const LoggedFinding &logged, const Finding &finding)
{
    const Code code = logged.code;
    const Evidence &inLog = *logged.evidence;
    const bool isEnd = logged.role == LogRole::End;
    const Family family = codeFamilies[std::size_t(finding.code)];
    if (logged.role == LogRole::None || family == Family::Certificates || family == Family::Computer)
        return false;
    if (finding.code == Code::NodeUnreachable && (isEnd || finding.evidence->answer.kind == "refused"_L1))
        return isEnd;
    if (finding.code == Code::NodeRestarting)
        return code == Code::LogCrashed || code == Code::LogOutOfMemory || code == Code::LogEndedSuddenly;
    if (isEnd || inLog.logged.holderPid || (code == Code::LogPortTaken && finding.code == Code::NodeMissingFromCluster))
        return true;
    if (finding.code == Code::PluginFailed)
        return inLog.subject.plugin && inLog.subject.plugin == finding.evidence->subject.plugin;
    if (!isExplainedByLogs(finding.code))
        return false;
    if (family == Family::Membership || family == Family::Gossip)
        return isOfGossipLog(code) && code != Code::LogPeerLost;
    const bool isNewError =
        logged.role == LogRole::New && (code == Code::LogRepeatedError || code == Code::LogKnownError);
    const PartSubject said = loggedPart(logged);
    if (said.type && !said.type->isOptional && inLog.isOver == true)
        return false;
    if (said.type && !said.type->isEach && isFailedRequest(finding) && !said.type->probes.contains(u"*") &&
        !said.type->probes.contains(finding.evidence->subject.probe.valueOr(u"file"_s)))
        return false;
    if (isOfActivity(finding.code))
        return said.type ? !said.type->isBackground && isSuspectOf(finding, *said.type) && inLog.isOver != true
                         : finding.evidence->users.areRefused == false &&
                               (code == Code::LogDiskFull || (isNewError && inLog.answer.status));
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
    return isNewError || code == Code::LogDatabaseTimeout || logged.severity == Severity::Critical ||
           ((finding.code == Code::ErrorsAbovePeers || finding.code == Code::ErrorsHigh) && inLog.answer.status);
}

/// Names the program if the log says that a port is taken and the host shows who has that port.
LoggedFinding withPortHolder(LoggedFinding logged, const TargetFacts &facts)
{
    const QJsonValue listener = facts.host.orEmpty().answers["listener"_L1];
    if (logged.evidence->logged.known == u"port" && listener["foreign"_L1].toBool() &&
        logged.evidence->logged.port == listener["port"_L1].toString()) {
        Evidence &evidence = logged.evidence.edit();
        evidence.details.set({"holder", listener["program"_L1]});
        evidence.logged.holderPid = listener["pid"_L1].toString();
        evidence.isOver.reset(); // the answers that suggested it came from the other program
        logged.role = std::max(logged.role, LogRole::Current);
    }
    return logged;
}

/// Drops what a part stopped logging before another failure. Among the entries of one part, the one with the most
/// telling reason moves up to the first one's place.
QList<LoggedFinding> reasonsFirst(const std::vector<LoggedFinding> &findings)
{
    static const QJsonArray reasons = causeData(u"reasons").toArray();
    QList<LoggedFinding> all(findings.begin(), findings.end());
    const auto place = [&](qsizetype i) {
        return std::find(reasons.begin(), reasons.end(), QJsonValue(partReasonIn(*all.at(i).evidence)));
    };
    const auto subject = [&all](qsizetype i) { return loggedPart(all.at(i)); };
    const auto last = [&all](qsizetype i) { return *all.at(i).evidence->logged.last; };
    for (qsizetype old = all.size(); old-- > 0;) {
        const PartSubject part = subject(old);
        for (qsizetype other = 0; part.type && !part.type->isBackground && other < all.size(); ++other) {
            const bool isOtherFailure = part.isSamePart(subject(other)) ? place(other) != reasons.end()
                                        : subject(other).type           ? !subject(other).type->isBackground
                                                                        : bool(all.at(other).evidence->answer.status);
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
        const bool isLogged = std::ranges::any_of(
            facts.log.findings, [&part](const LoggedFinding &each) { return part.isSamePart(loggedPart(each)); });
        if (facts.log.status == LogFact::Status::Read && facts.logReadAt.isValid())
            lead += isNeeded && isLogged ? 1 : -1;
    }
    return lead > 0;
}

/// A part that nothing else reports comes first, or it would stay hidden behind one that is known to fail.
QList<LoggedFinding> candidatesFor(const RuleInput &input, const Findings &all, const Finding &finding, TargetId node)
{
    QList<LoggedFinding> candidates;
    for (const LoggedFinding &logged : reasonsFirst(input.target(node).facts->log.findings)) {
        // Most of what a proxy logs is the effect of a node's fault.
        if (input.file->isProxy(node) && logged.code == Code::LogRepeatedError)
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
        return std::ranges::any_of(node.facts->log.findings, [&part](const LoggedFinding &each) {
            return part.isSamePart(loggedPart(each)) && each.evidence->isOver != true;
        });
    };
    return servingNodeCount(*input.file) > 1 &&
           std::cmp_greater_equal(std::ranges::count_if(input.targets, logs), servingNodeCount(*input.file));
}

/// What ends or hinders a process holds until its next start; any other error only while it recurs.
bool hasEndedBefore(const RuleInput &input, const FailureSpan &span, const LoggedFinding &logged,
                    const TargetFacts &facts)
{
    if (LastingCodes.contains(logged.code) || isOfGossipLog(logged.code) || logged.role == LogRole::End)
        return false;
    const Evidence::Logged &entries = logged.evidence->logged;
    const qint64 last = entries.later.valueOr(*entries.last).toMSecsSinceEpoch();
    const qint64 readAt = facts.logReadAt.toMSecsSinceEpoch();
    // The part has passed the node's own test since, and failures went on without its errors.
    const PartKind *part = loggedPart(logged).type;
    const HealthFact *health = part ? current(facts.deepHealth) : nullptr;
    const auto hasPassed = [part](const Component &each) { return each.ok && part->components.contains(each.name); };
    return span.outlasts(entries.first->toMSecsSinceEpoch(), last, *logged.evidence->count, readAt) ||
           (health && health->isDeep && std::ranges::any_of(health->components, hasPassed) &&
            input.utc.toMSecsSinceEpoch() - (input.now - facts.deepHealth->at) / Milliseconds(1) > last &&
            std::min(readAt, span.failedAt) > last + 10'000);
}

/// When an alarm's error was last logged, if it has paused for much longer than it used to; otherwise invalid.
QDateTime pausedSince(const RuleInput &input, const LoggedFinding &alarm)
{
    // An unknown error that fails no request may be that of a job, which runs only now and then.
    constexpr qint64 LongestPause = 300'000;
    const qint64 shortestPause =
        alarm.code == Code::LogRepeatedError && !alarm.evidence->answer.status ? LongestPause : 60'000;
    qint64 first = std::numeric_limits<qint64>::max(), last = 0, count = 0, readAt = 0;
    for (const TargetInput &target : input.targets) {
        const QJsonValue log = target.facts->logSurvey.orEmpty().errors;
        for (const QJsonValue group : log[u"groups"].toArray()) {
            if (alarm.evidence->logged.digest != group[u"reason"].toString())
                continue;
            readAt = std::max(readAt, log[u"to"].toInteger());
            for (const QJsonValue span : group[u"times"].toArray()) {
                first = std::min(first, std::max<qint64>(0, span[0].toInteger()));
                last = std::clamp<qint64>(span[1].toInteger(), last, qint64{1} << 44);
                count += std::clamp<qint64>(span[2].toInteger(), 0, 1'000'000);
            }
        }
    }
    const bool hasPaused =
        count > 0 && readAt - last > std::clamp(5 * ((last - first) / count), shortestPause, LongestPause);
    return hasPaused ? QDateTime::fromMSecsSinceEpoch(last).toUTC() : QDateTime();
}

void addLoggedCause(const RuleInput &input, const ActivityReadings *readings, const Findings &all, Finding &finding)
{
    FailureSpan span;
    span.add(finding, readings, *input.file, input.now, input.utc);
    std::vector<TargetId> asked = finding.targets;
    if (finding.code == Code::ActivityFailing && input.file->hasProxy())
        asked.push_back(input.file->proxyId());
    for (const TargetId id : asked) {
        for (const LoggedFinding &each : candidatesFor(input, all, finding, id)) {
            if (LoggedFinding logged = withPortHolder(each, *input.target(id).facts);
                logExplains(logged, finding) && !hasEndedBefore(input, span, logged, *input.target(id).facts)) {
                Evidence &inLog = logged.evidence.edit();
                inLog.logged.line = {};
                // Something answers on the port that the node could not get, and it is not the node.
                const TargetInput &node = input.target(id);
                if (const QString port = QString::number(node.settings->url.port());
                    inLog.logged.known == u"port" && node.isLive() && !isUrlWell(*node.facts) &&
                    inLog.said.logged->contains(QString(u':' + port + u':'))) {
                    inLog.logged.port = port;
                    inLog.logged.isStillTaken = true;
                }
                // The canary tries one node at a time, but all of them may log that the part fails.
                if ((isFailedRequest(finding) || finding.code == Code::ActivityFailing) &&
                    isLoggedByAll(input, loggedPart(logged)))
                    finding.evidence.edit().isShared = true;
                finding.evidence.edit().log = logged;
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
    std::map<std::pair<QString, QString>, std::pair<LoggedFinding, std::vector<TargetId>>> reported;
    for (const TargetInput &target : input.targets) {
        for (const LoggedFinding &fault : target.facts->logSurvey.orEmpty().faults) {
            // It has started since, whatever its log ends with.
            if (fault.code == Code::LogStartFailed && !fault.evidence->logged.program && target.isLive() &&
                isUrlWell(*target.facts))
                continue;
            const Evidence::Subject &subject = fault.evidence->subject;
            auto &[logged, nodes] = reported[{codeName(fault.code), *subject.name + *subject.plugin}];
            logged = fault;
            logged.evidence.edit().logged.isStanding = true;
            if (nodes.empty() || nodes.back() != target.id)
                nodes.push_back(target.id);
        }
        if (!target.facts->log.isReported)
            continue;
        for (const LoggedFinding &each : target.facts->log.findings) {
            auto &[logged, nodes] = reported[{codeName(each.code), *each.evidence->logged.line}];
            logged = withPortHolder(each, *target.facts);
            nodes.push_back(target.id);
        }
    }
    for (auto &[key, each] : reported) {
        auto &[logged, nodes] = each;
        // What ends a process, or fails to load, is not logged again while it lasts.
        const bool recurs = logged.evidence->logged.isStanding && !LastingCodes.contains(logged.code) &&
                            logged.code != Code::LogKnownError;
        if (const QDateTime last = recurs ? pausedSince(input, logged) : QDateTime(); last.isValid()) {
            logged.severity = std::min(logged.severity, Severity::Warning);
            logged.evidence.edit().logged.isPast = true;
            logged.evidence.edit().logged.last = last;
        }
        findings.add(logged.severity, logged.code, nodes, logged.evidence, key.first + key.second);
    }
}

} // namespace rollcall
