// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Causes.h"
#include "cluster/Roles.h"
#include "diagnosis/Blame.h"
#include "health/activities/AccessRound.h"
#include "health/activities/ActivityCauses.h"
#include "health/catalogue/Entry.h"
#include "health/catalogue/KnownCauses.h"
#include "health/catalogue/LogAxes.h"
#include "health/catalogue/Regression.h"
#include "health/parts/LoggedParts.h"
#include "health/parts/PartSubject.h"
#include "health/rules/Starvation.h"
#include "health/state/SiteShape.h"
#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

bool takesNodeAway(const Entry &entry)
{
    return entry.scope == Scope::Node && entry.rank <= Rank::Planned;
}

bool stopsServing(const Finding &finding)
{
    return takesNodeAway(entryOf(finding.code)) && entryOf(finding.code).rank != Rank::Certificate;
}

bool overlap(const std::vector<TargetId> &some, const std::vector<TargetId> &others)
{
    return std::ranges::find_first_of(some, others) != some.end();
}

/// Whether a finding from a log is what a watch has seen from outside.
bool isLoggedSideOf(const Finding &logged, const Finding &seen)
{
    const bool isOfProxy = logged.evidence->logged.program == "nginx"_L1 && !isOver(logged);
    if ((logged.evidence->logged.isStanding || isOfProxy) &&
        topicsAccountedForBy(seen).contains(logTopicOf(logged.code, *logged.evidence)))
        return true;
    if (seen.code == Code::JobFailed && logged.code == Code::LogRepeatedError && logged.evidence->logged.job)
        return logged.evidence->logged.job == seen.evidence->subject.name;
    if (familyOf(logged.code) != Family::Logs || familyOf(seen.code) == Family::Logs ||
        !overlap(seen.targets, logged.targets))
        return false;
    const Evidence::Logged &own = logged.evidence->logged;
    if (const auto &quoted = seen.evidence->log;
        quoted && quoted->code == logged.code &&
        (logged.code != Code::LogRepeatedError ||
         (PartSubject::of(logged).type ? quoted->evidence->logged.known == own.known
                                       : logTopicOf(logged.code, *logged.evidence) == RequestsTopic ||
                                             quoted->evidence->logged.feature == own.feature)))
        return true;
    if (isOver(logged))
        return false;
    return (logged.code == Code::LogConfigChanged && seen.code == Code::ConfigMismatch) ||
           (seen.code == Code::ErrorsHigh && PartSubject::of(logged).type == partNamed(u"database"_s)) ||
           (logged.code >= Code::LogUdpBlocked && logged.code <= Code::LogGossipConflict && isOfLinks(seen.code));
}

/// Whether something else answers at the node's address, so that the node itself may not run at all.
bool isImpostor(const Finding &finding)
{
    return finding.code == Code::AnswerUnexpected && *finding.evidence->answer.status < 500 &&
           finding.evidence->answer.probes->contains("ping"_L1);
}

/// Whether both are signs of one fault of a node, which the catalogue cannot tell by their codes.
bool isSameFaultOfNode(const Finding &effect, const Finding &cause)
{
    if (effect.targets.empty() || cause.targets.size() != 1 || effect.targets.front() != cause.targets.front() ||
        effect.code == cause.code || isImpostor(effect) || entryOf(effect.code).scope != Scope::Node)
        return false;
    const bool isOfDoor = hasTrait(effect.code, Trait::AtDoor);
    if (isImpostor(cause))
        return isOfDoor || isFailedRequest(effect) || isOfLinks(effect.code) ||
               familyOf(effect.code) == Family::Answers;
    if (effect.code == Code::AnswerUnexpected)
        return cause.code == Code::NodeUnhealthy;
    if (effect.code == Code::GossipUnreachable)
        return isAccusation(cause);
    return isOfDoor && (cause.code == Code::AnswerRateLimited ||
                        (cause.code == Code::AuthRejected && effect.code == Code::NodeWebsocketRefused));
}

/// A node that is cut off misses the others as they miss it. Then the one that more nodes miss is the cause.
bool isViewOfOutsider(const ClusterFile &file, const Finding &effect, const Finding &cause)
{
    if (!isAccusation(effect) || !isAccusation(cause) || effect.targets == cause.targets ||
        entryOf(cause.code).rank > entryOf(effect.code).rank)
        return false;
    const QStringList &theirs = *cause.evidence->links.reportedBy;
    return effect.evidence->links.reportedBy == QStringList{file.targetName(cause.targets.front())} &&
           (theirs.size() > 1 ||
            (cause.targets < effect.targets && theirs.contains(file.targetName(effect.targets.front()))));
}

/// Whether a service behind the web nodes explains a finding of other targets by being down. Absent for other causes.
std::optional<bool> lostServiceExplains(const ClusterFile &file, const Finding &cause, const Finding &effect)
{
    if (cause.code != Code::NodeUnreachable || cause.targets.empty() || !file.isNode(cause.targets.front()))
        return std::nullopt;
    const Node &node = file.nodes[cause.targets.front().index()];
    const NodeRole &role = nodeRole(file, node);
    if (role.servesUsers || overlap(cause.targets, effect.targets))
        return std::nullopt;
    // Its listener may always have been closed to this computer.
    if (effect.targets.empty() || !file.isNode(effect.targets.front()) ||
        cause.since.msecsTo(effect.since) > timeToNotice(file, effect.code).count())
        return false;
    const Node &witness = file.nodes[effect.targets.front().index()];
    if (effect.code == Code::NodeUnhealthy)
        return witness.url.host() == node.url.host() && effect.evidence->said.message->contains(role.title);
    return effect.code == Code::ComponentFailed && !role.part.isEmpty() &&
           (effect.evidence->subject.component == role.part ||
            (role.hasOwnData && nodeRole(file, witness).part == role.part));
}

bool keepsUsersWaiting(const Finding &finding)
{
    return finding.code == Code::DatabaseBlocked ||
           (finding.code == Code::LogDatabaseTimeout && !isOver(finding) && finding.evidence->answer.status) ||
           (isOfActivity(finding.code) && finding.evidence->loggedCode() == Code::LogDatabaseTimeout);
}

bool beganInTime(const ClusterFile &file, const Finding &effect, const Finding &cause)
{
    const auto endsLongBefore = [](const Finding &one, const Finding &other) {
        return isOver(one) && one.evidence->logged.last->secsTo(other.since) > 3600;
    };
    if (familyOf(cause.code) == Family::Logs && (endsLongBefore(cause, effect) || endsLongBefore(effect, cause)))
        return false;
    if (isOver(cause))
        return isOver(effect);
    // A log reaches back to before anybody watched.
    if (familyOf(effect.code) == Family::Logs && familyOf(cause.code) != Family::Logs)
        return !isOver(effect) || takesNodeAway(entryOf(cause.code));
    // These are stages of one fault, in whatever order they were noticed.
    const bool isStage =
        (familyOf(cause.code) == familyOf(effect.code) && familyOf(cause.code) != Family::Consistency) ||
        (isOfLinks(cause.code) && isOfLinks(effect.code)) ||
        (PartSubject::of(effect).failing() && familyOf(effect.code) == Family::Jobs);
    const Entry &entry = entryOf(cause.code);
    return isStage || entry.rank == Rank::Computer ||
           (takesNodeAway(entry) && entryOf(effect.code).scope == Scope::Node) ||
           effect.since.msecsTo(cause.since) <= timeToNotice(file, cause.code).count();
}

/// Seconds by which the signs of one fault may lie apart in logs.
constexpr qint64 SameTime = 120;
/// Seconds until somebody tries it on a quiet site.
constexpr qint64 FirstAttempt = 900;

bool overlapInTime(const Finding &one, const Finding &other)
{
    return one.until.secsTo(other.since) <= SameTime && other.until.secsTo(one.since) <= SameTime;
}

/// Whether it only counts requests that failed, without a reason.
bool countsRequests(const Finding &finding)
{
    const Evidence &evidence = *finding.evidence;
    return finding.code == Code::ActivityFailing ||
           (finding.code == Code::LogRepeatedError && *evidence.answer.status >= 500 && !evidence.logged.known &&
            !evidence.logged.job && logFeature(*evidence.logged.feature).text.isEmpty());
}

bool waitsForDatabase(const Finding &finding)
{
    const KnownCause *known = knownCause(*finding.evidence->logged.known);
    return finding.code == Code::LogDatabaseUnreachable || (known && known->code == Code::LogDatabaseUnreachable) ||
           finding.evidence->logged.reasonCode == Code::LogDatabaseUnreachable;
}

/// A container explains that requests get no answer, or that its clients cannot connect, if they began with it.
bool followsFromContainer(const Finding &effect, const Finding &container)
{
    const qint64 delay = container.since.secsTo(effect.since);
    if (!container.since.isValid() || isOver(effect) || delay < -SameTime || delay > FirstAttempt)
        return false;
    if (!countsRequests(effect))
        return container.severity == Severity::Critical && !overlap(effect.targets, container.targets) &&
               waitsForDatabase(effect) && delay <= SameTime;
    return isOfSilentNode(effect.evidence->users.proxyStatus.valueOr(*effect.evidence->answer.status));
}

/// Opened files show when each finding began and ended, which tells more than the catalogue.
bool followsInFiles(const Finding &effect, const Finding &cause)
{
    if (!effect.until.isValid() || !cause.until.isValid())
        return false;
    if (cause.code == Code::ContainerFailing)
        return followsFromContainer(effect, cause);
    if (effect.code == Code::ContainerFailing)
        return cause.severity == Severity::Critical && familyOf(cause.code) == Family::Logs && !isOver(cause) &&
               overlap(effect.targets, cause.targets) && !effect.evidence->missingProgram;
    if (effect.code == Code::GoroutinesWaiting)
        return cause.evidence->logged.stopMs && cause.targets == effect.targets;
    if (cause.code == Code::ActivityFailing) // the same requests, counted twice
        return effect.evidence->logged.hasOnlyStatus &&
               effect.evidence->answer.status == cause.evidence->users.proxyStatus && overlapInTime(effect, cause) &&
               effect.since.secsTo(cause.since) <= FirstAttempt;
    if (effect.code == Code::ActivityFailing && cause.evidence->logged.known &&
        cause.evidence->answer.status == effect.evidence->users.proxyStatus &&
        effect.evidence->figures.failed == double(*cause.evidence->count))
        return overlapInTime(effect, cause); // the same requests, with their reason
    if (hasSameReason(effect, cause) && entryOf(cause.code).rank < entryOf(effect.code).rank)
        return overlapInTime(effect, cause);
    if (!countsRequests(effect))
        return cause.evidence->logged.isAwaited && waitsForDatabase(effect) && effect.until >= cause.since;
    constexpr Codes Harmless{Code::LogRepeatedError, Code::LogPluginFailed, Code::LogSmtpFailed};
    const qint64 slack = std::max(SameTime, cause.since.secsTo(cause.until) / 4);
    return !Harmless.contains(cause.code) && cause.since < cause.until &&
           std::abs(cause.since.secsTo(effect.since)) <= SameTime &&
           std::abs(cause.until.secsTo(effect.until)) <= slack;
}

} // namespace

bool hasSameReason(const Finding &one, const Finding &other)
{
    const QString ours = *one.evidence->said.innermost;
    const QString theirs = *other.evidence->said.innermost;
    return one.evidence->logged.known && one.evidence->logged.known == other.evidence->logged.known &&
           !ours.isEmpty() && !theirs.isEmpty() && (ours.endsWith(theirs) || theirs.endsWith(ours));
}

Milliseconds timeToNotice(const ClusterFile &file, Code code)
{
    const Milliseconds round = 2 * file.interval + file.retryAfter + file.timeout;
    // Each ping shows these. Other things are read once a minute, or must last before they count.
    return code == Code::VersionMismatch || code == Code::NodeUnreachable ? round : round + std::chrono::minutes(1);
}

bool mayExplain(Code cause, Code effect)
{
    const Entry &deeper = entryOf(cause);
    const Entry &entry = entryOf(effect);
    if (deeper.rank >= entry.rank || (familyOf(cause) == Family::Logs && familyOf(effect) != Family::Logs))
        return false;
    return deeper.rank == Rank::Computer || entry.needs.testAnyFlags(deeper.breaks) ||
           (takesNodeAway(deeper) && !entry.isAlwaysNews);
}

Causes::Causes(const ClusterFile &file, const std::vector<Finding> &findings) : m_file(file)
{
    constexpr int MostExamples = 4;
    std::array<int, CodeCount> counts{};
    std::set<TargetId> unable;
    for (const Finding &finding : findings) {
        if (finding.severity == Severity::Info)
            continue;
        if (++counts[std::size_t(finding.code)] <= MostExamples || isStarved(finding))
            m_examples.push_back(&finding);
        if (finding.code == Code::ClusterSplit)
            m_cutOff[&finding] = blamedFor(file, finding);
        for (const TargetId id : finding.targets) {
            m_byTarget.emplace(id, &finding);
            if (file.hasProxy() && countsForUsers(file, id) && stopsServing(finding))
                unable.insert(id);
        }
    }
    m_unableNodes = unable.size();
}

/// Whether each of its nodes has something that may explain it.
bool Causes::isAccountedFor(const Finding &effect) const
{
    return !effect.targets.empty() && std::ranges::all_of(effect.targets, [&](TargetId id) {
        const auto [first, last] = m_byTarget.equal_range(id);
        return (m_file.isProxy(id) && effect.targets.size() > 1) ||
               std::any_of(first, last,
                           [&effect](const auto &each) { return mayExplain(each.second->code, effect.code); });
    });
}

bool Causes::isPassedOnByProxy(const Finding &effect, const Finding &cause) const
{
    if (effect.targets.size() != 1 || !m_file.isProxy(effect.targets.front()) || cause.targets.empty() ||
        !countsForUsers(m_file, cause.targets.front()))
        return false;
    const Family family = familyOf(effect.code);
    if (family == Family::Answers || family == Family::Access)
        return cause.code == effect.code || (effect.code == Code::AnswerSlow && cause.code == Code::NodeUnreachable &&
                                             cause.evidence->answer.kind == "timeout"_L1);
    if (effect.code == Code::ProxyWebsocketRefused && cause.code == Code::NodeWebsocketRefused)
        return true;
    if (isOnlyBehindProxy(m_file) && effect.code == Code::ProxyError && cause.code == Code::NodeUnhealthy)
        return true; // the same answer, seen twice
                     // A proxy that refuses connections is down by itself; a silent one may be waiting for a node.
    const bool isSilent = effect.code == Code::ProxyUnreachable && effect.evidence->answer.kind == "timeout"_L1;
    if (effect.code != Code::ProxyError && !isSilent)
        return false;
    if (stopsServing(cause))
        return m_unableNodes == servingNodeCount(m_file) || effect.evidence->figures.share ||
               (isSilent && cause.evidence->answer.kind == "timeout"_L1);
    // Proxies give up on nodes that fail their requests.
    return (cause.code == Code::ErrorsHigh || cause.code == Code::ComponentFailed) &&
           cause.evidence->subject.component != "filestore"_L1 && cause.targets.size() == servingNodeCount(m_file) &&
           effect.evidence->figures.share;
}

bool Causes::followsByCatalogue(const Finding &effect, const Finding &cause) const
{
    if (!mayExplain(cause.code, effect.code))
        return false;
    const Entry &entry = entryOf(cause.code);
    if (entry.rank == Rank::Computer || entry.scope == Scope::Proxy)
        return true;
    // A probe that expects something else of a node that is up, or goroutines that wait elsewhere, are other matters.
    if (!takesNodeAway(entry) && effect.code == Code::ProbeFailed && !isFailedRequest(effect))
        return false;
    if (effect.evidence->part.place && (entry.scope == Scope::Database || cause.evidence->users.failEverywhere == true))
        return PartSubject::of(effect).type == partNamed(u"database"_s);
    if (entry.scope == Scope::Database && familyOf(effect.code) == Family::Database)
        return cause.severity == Severity::Critical || cause.code == Code::DatabaseBlocked;
    if (entry.scope == Scope::Database || cause.code == Code::ClusterOverloaded ||
        (entry.breaks == Need::Parts && isPartToBlame(m_file, cause) && !effect.targets.empty() &&
         m_file.isNode(effect.targets.front())))
        return true;
    // A failure explains that this plugin's state differs, but no other difference between plugins.
    if (cause.code == Code::PluginFailed)
        return effect.evidence->compared.isByFailure && effect.evidence->subject == cause.evidence->subject;
    if (cause.code == Code::ClusterSplit) {
        const std::vector<TargetId> &cutOff = m_cutOff.at(&cause);
        return overlap(effect.targets, cutOff) ||
               overlap(targetsNamed(m_file, *effect.evidence->links.reportedBy), cutOff);
    }
    if (effect.targets.empty() || cause.targets.empty())
        return entry.scope == Scope::Cluster && entryOf(effect.code).scope == Scope::Cluster;
    return overlap(effect.targets, cause.targets) &&
           (entryOf(effect.code).scope == Scope::Pair || isAccountedFor(effect));
}

bool Causes::follows(const Finding &effect, const Finding &cause) const
{
    if (cause.code == Code::UpgradeStopped || effect.code == Code::UpgradeStopped) // its node is overdue, too
        return effect.code != Code::UpgradeStopped && effect.evidence->work.isStalled;
    if (cause.code == Code::UpgradeHeld || effect.code == Code::UpgradeHeld)
        return effect.code != Code::UpgradeHeld && Regression::explains(cause, effect);
    if (const bool isByFiles = followsInFiles(effect, cause);
        isByFiles || cause.code == Code::ContainerFailing || effect.code == Code::ContainerFailing)
        return isByFiles;
    if (isStarved(cause) && !isStarved(effect) && effect.code != Code::NodeUnreachable)
        return followsFromStarvation(m_file, effect, cause.targets.front());
    if (isStarved(effect) && entryOf(cause.code).rank > Rank::Planned &&
        cause.code != Code::NodeGoroutinesOverThreshold)
        return false;
    if (cause.code == Code::ProxyMisconfigured && effect.evidence->users.proxyStatus == 413)
        return cause.evidence->proxy.rule == "nginx.body_size"_L1;
    // Each setting of the proxy says what it explains; one of them is about a single node.
    if (const Stated<QString> &node = cause.evidence->subject.instance; cause.code == Code::ProxyMisconfigured)
        return std::ranges::contains(*cause.evidence->proxy.explains, effect.code) &&
               (overlap(effect.targets, cause.targets) || isOfActivity(effect.code)) &&
               (effect.targets.size() == 1 || !node || overlap(effect.targets, targetsNamed(m_file, {*node})));
    // A proxy gives up on nodes that keep users waiting.
    if ((effect.code == Code::ProxyError || effect.code == Code::ProxyWebsocketRefused) && keepsUsersWaiting(cause))
        return isOfSilentNode(effect.evidence->answer.status.valueOr(504)) && beganInTime(m_file, effect, cause);
    if (cause.code == Code::ProxyError && keepsUsersWaiting(effect))
        return false;
    // What is only unknown explains no alarm.
    if (cause.severity == Severity::Unknown && cause.code != Code::SelfOffline && effect.severity > Severity::Unknown)
        return false;
    // The sum of all requests must not pass an activity on to a part that it does not need.
    if (cause.code == Code::ErrorsHigh && isOfActivity(effect.code)) {
        const Finding *deeper = causeOf(cause);
        const PartKind *part = PartSubject::of(deeper ? *deeper : cause).failing();
        if (part && part->kind != u"database" && !part->probes.contains(u"*") && !isSuspectOf(effect, *part))
            return false;
    }
    if (effect.evidence->logged.isStanding && familyOf(cause.code) != Family::Logs &&
        isOlderMatter(effect.code, *effect.evidence, cause.since.toMSecsSinceEpoch()))
        return false;
    if (isLoggedSideOf(effect, cause))
        return true;
    // Its peers log that they have lost a node that is down.
    if (effect.code == Code::LogPeerLost && !isOver(effect) && cause.code == Code::NodeUnreachable)
        return true;
    if (const std::optional<bool> byService = lostServiceExplains(m_file, cause, effect))
        return *byService && beganInTime(m_file, effect, cause);
    // Requests that wait for a lock take all threads, so that none is left for the health check.
    if (cause.code == Code::DatabaseBlocked && effect.evidence->answer.seemsBusy.has_value())
        return (effect.evidence->answer.seemsBusy == true || cause.severity == Severity::Critical) &&
               beganInTime(m_file, effect, cause);
    const std::optional<bool> byPart = partExplains(m_file, cause, effect);
    return ((byPart ? *byPart : followsByCatalogue(effect, cause)) || isPassedOnByProxy(effect, cause) ||
            isSameFaultOfNode(effect, cause) || isViewOfOutsider(m_file, effect, cause)) &&
           beganInTime(m_file, effect, cause);
}

const Finding *Causes::causeOf(const Finding &effect, Severity atLeast) const
{
    const Finding *deepest = nullptr;
    // What a part had broken before is not the work of a fault that came later.
    const auto placeOf = [&](const Finding &cause) {
        const Rank rank = isStarved(cause) ? Rank::Overload : entryOf(cause.code).rank;
        return std::pair(isOfActivity(effect.code) && (rank > Rank::Component ||
                                                       effect.since.msecsTo(cause.since) > 2 * m_file.interval.count()),
                         rank);
    };
    const auto consider = [&](const Finding *cause) {
        if (cause != &effect && cause->severity >= atLeast && (!deepest || placeOf(*cause) < placeOf(*deepest)) &&
            follows(effect, *cause))
            deepest = cause;
    };
    const auto considerThoseOf = [&](TargetId id) {
        for (auto [each, last] = m_byTarget.equal_range(id); each != last; ++each)
            consider(each->second);
    };
    if (!effect.targets.empty())
        considerThoseOf(effect.targets.front());
    if (const QStringList &by = *effect.evidence->links.reportedBy; isAccusation(effect) && by.size() == 1)
        std::ranges::for_each(targetsNamed(m_file, by), considerThoseOf);
    std::ranges::for_each(m_examples, consider);
    return deepest;
}

bool Causes::cover(const Finding &effect) const
{
    const Finding *cause = causeOf(effect, isFailedRequest(effect) ? Severity::Warning : effect.severity);
    return cause && !isPassedOnByProxy(effect, *cause); // that a node's fault gets through to users is news
}

} // namespace rollcall
