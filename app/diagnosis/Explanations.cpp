// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Explanations.h"
#include "cluster/Roles.h"
#include "diagnosis/Blame.h"
#include "diagnosis/Causes.h"
#include "health/findings/load/Starvation.h"
#include "health/model/AccessRound.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/KnownCauses.h"
#include "health/model/LogAxes.h"
#include "health/model/LoggedParts.h"
#include "health/model/PartSubject.h"
#include "health/model/SiteShape.h"
#include "health/wording/Regression.h"

#include <QRegularExpression>

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Seconds by which the signs of one fault may lie apart in logs.
constexpr qint64 SameTime = 120;
/// Seconds until somebody tries it on a quiet site.
constexpr qint64 FirstAttempt = 900;

template <Code... Listed>
bool is(const Finding &finding)
{
    return ((finding.code == Listed) || ...);
}

template <Family... Listed>
bool isOf(const Finding &finding)
{
    return ((familyOf(finding.code) == Listed) || ...);
}

bool overlap(const std::vector<TargetId> &some, const std::vector<TargetId> &others)
{
    return std::ranges::find_first_of(some, others) != some.end();
}

bool shareTarget(const Pairing &p)
{
    return overlap(p.cause.targets, p.effect.targets);
}

bool isOfNodes(const ClusterFile &file, const Finding &finding)
{
    return !finding.targets.empty() && file.isNode(finding.targets.front());
}

bool overlapInTime(const Pairing &p)
{
    return p.effect.until.secsTo(p.cause.since) <= SameTime && p.cause.until.secsTo(p.effect.since) <= SameTime;
}

bool beganInTime(const Pairing &p)
{
    const auto &[file, all, cause, effect] = p;
    const auto endsLongBefore = [](const Finding &one, const Finding &other) {
        return isOver(one) && one.evidence->logged.last->secsTo(other.since) > 3600;
    };
    if (isOf<Family::Logs>(cause) && (endsLongBefore(cause, effect) || endsLongBefore(effect, cause)))
        return false;
    if (isOver(cause))
        return isOver(effect);
    // A log reaches back to before anybody watched.
    if (isOf<Family::Logs>(effect) && !isOf<Family::Logs>(cause))
        return !isOver(effect) || takesNodeAway(cause.code);
    // These are stages of one fault, in whatever order they were noticed.
    const bool areOfOneFamily = familyOf(cause.code) == familyOf(effect.code) && !isOf<Family::Consistency>(cause);
    const bool areOfLinks = isOfLinks(cause.code) && isOfLinks(effect.code);
    const bool isJobOfPart = isOf<Family::Jobs>(effect) && PartSubject::of(effect).failing();
    if (areOfOneFamily || areOfLinks || isJobOfPart)
        return true;
    const bool hidesOlderFaults = entryOf(cause.code).rank == Rank::Computer ||
                                  (takesNodeAway(cause.code) && entryOf(effect.code).scope == Scope::Node);
    return hidesOlderFaults || effect.since.msecsTo(cause.since) <= timeToNotice(file, cause.code).count();
}

/// Whether it only counts requests that failed, without a reason.
bool countsRequests(const Finding &finding)
{
    const Evidence &evidence = *finding.evidence;
    const bool saysWhat =
        evidence.logged.known || evidence.logged.job || !logFeature(*evidence.logged.feature).text.isEmpty();
    const bool isBareStatus = is<Code::LogRepeatedError>(finding) && *evidence.answer.status >= 500 && !saysWhat;
    return is<Code::ActivityFailing>(finding) || isBareStatus;
}

bool waitsForDatabase(const Finding &finding)
{
    const KnownCause *known = knownCause(*finding.evidence->logged.known);
    const bool isKnownAsSuch = known && known->code == Code::LogDatabaseUnreachable;
    return is<Code::LogDatabaseUnreachable>(finding) || isKnownAsSuch ||
           finding.evidence->logged.reasonCode == Code::LogDatabaseUnreachable;
}

bool keepsUsersWaiting(const Finding &finding)
{
    const bool doRequestsTimeOut =
        is<Code::LogDatabaseTimeout>(finding) && !isOver(finding) && finding.evidence->answer.status;
    const bool doesActivityTimeOut =
        isOfActivity(finding.code) && finding.evidence->loggedCode() == Code::LogDatabaseTimeout;
    return is<Code::DatabaseBlocked>(finding) || doRequestsTimeOut || doesActivityTimeOut;
}

/// A container explains that requests get no answer, or that its clients cannot connect, if they began with it.
bool followsFromContainer(const Pairing &p)
{
    const qint64 delay = p.cause.since.secsTo(p.effect.since);
    const bool beganWithIt = p.cause.since.isValid() && delay >= -SameTime && delay <= FirstAttempt;
    if (!beganWithIt || isOver(p.effect))
        return false;
    if (countsRequests(p.effect))
        return isOfSilentNode(p.effect.evidence->users.proxyStatus.valueOr(*p.effect.evidence->answer.status));
    const bool isClient = !shareTarget(p) && waitsForDatabase(p.effect);
    return p.cause.severity == Severity::Critical && isClient && delay <= SameTime;
}

/// The name of a container resolves, and its port answers, only while it runs.
bool namesEndedServer(const Pairing &p)
{
    static const QRegularExpression called(uR"((?:lookup|dial tcp) ([\w.-]+))"_s);
    const QString host = called.match(*p.effect.evidence->said.logged).captured(1);
    const QRegularExpression own(uR"((?:\A|[-_])%1(?:[-_]\d+)?\z)"_s.arg(QRegularExpression::escape(host)));
    return !host.isEmpty() && p.effect.until >= p.cause.since && !shareTarget(p) &&
           std::ranges::any_of(p.cause.targets, [&](TargetId id) { return p.file.targetName(id).contains(own); });
}

bool beginAndEndTogether(const Pairing &p)
{
    const qint64 slack = std::max(SameTime, p.cause.since.secsTo(p.cause.until) / 4);
    return p.cause.since < p.cause.until && std::abs(p.cause.since.secsTo(p.effect.since)) <= SameTime &&
           std::abs(p.cause.until.secsTo(p.effect.until)) <= slack;
}

/// Each setting of the proxy says what it explains; one of them is about a single node.
bool isListedByProxySetting(const Pairing &p)
{
    if (p.effect.evidence->users.proxyStatus == 413)
        return p.cause.evidence->proxy.rule == "nginx.body_size"_L1;
    const Stated<QString> &node = p.cause.evidence->subject.instance;
    const bool isAtProxy = shareTarget(p) || isOfActivity(p.effect.code);
    const bool fitsNode =
        p.effect.targets.size() == 1 || !node || overlap(p.effect.targets, targetsNamed(p.file, {*node}));
    return std::ranges::contains(*p.cause.evidence->proxy.explains, p.effect.code) && isAtProxy && fitsNode;
}

bool isAccountedForByTopic(const Pairing &p)
{
    const Evidence::Logged &logged = p.effect.evidence->logged;
    const bool lasts = logged.isStanding || (logged.program == "nginx"_L1 && !isOver(p.effect));
    return lasts && topicsAccountedForBy(p.cause).contains(logTopicOf(p.effect.code, *p.effect.evidence));
}

bool lastsOnSameTarget(const Pairing &p)
{
    return !isOver(p.effect) && shareTarget(p);
}

/// Whether the cause is a service behind the web nodes, and the effect is another node that lacks it.
bool missesLostService(const Pairing &p)
{
    const auto &[file, all, cause, effect] = p;
    if (!isOfNodes(file, cause) || !isOfNodes(file, effect) || shareTarget(p))
        return false;
    const NodeRole *role = &nodeRole(file, file.nodes[cause.targets.front().index()]);
    // Its listener may always have been closed to this computer.
    if (role->servesUsers || cause.since.msecsTo(effect.since) > timeToNotice(file, effect.code).count())
        return false;
    const Node &witness = file.nodes[effect.targets.front().index()];
    if (is<Code::NodeUnhealthy>(effect))
        return witness.url.host() == file.nodes[cause.targets.front().index()].url.host() &&
               effect.evidence->said.message->contains(role->title);
    const bool lacksItsData = role->hasOwnData && nodeRole(file, witness).part == role->part;
    return !role->part.isEmpty() && (effect.evidence->subject.component == role->part || lacksItsData);
}

/// Whether something else answers at the node's address, so that the node itself may not run at all.
bool isImpostor(const Finding &finding)
{
    return is<Code::AnswerUnexpected>(finding) && *finding.evidence->answer.status < 500 &&
           finding.evidence->answer.probes->contains("ping"_L1);
}

bool areOfOneNode(const Pairing &p)
{
    const bool isSameNode = entryOf(p.effect.code).scope == Scope::Node && !p.effect.targets.empty() &&
                            p.cause.targets == std::vector{p.effect.targets.front()};
    return isSameNode && p.effect.code != p.cause.code && !isImpostor(p.effect);
}

bool isAtDoor(const Finding &finding)
{
    return hasTrait(finding.code, Trait::AtDoor);
}

/// A node that is cut off misses the others as they miss it. Then the one that more nodes miss is the cause.
bool isViewOfOutsider(const Pairing &p)
{
    const auto &[file, all, cause, effect] = p;
    if (effect.targets == cause.targets || entryOf(cause.code).rank > entryOf(effect.code).rank)
        return false;
    const QStringList &theirs = *cause.evidence->links.reportedBy;
    const bool isFirstOfPair =
        cause.targets < effect.targets && theirs.contains(file.targetName(effect.targets.front()));
    return effect.evidence->links.reportedBy == QStringList{file.targetName(cause.targets.front())} &&
           (theirs.size() > 1 || isFirstOfPair);
}

/// By what each code needs and breaks.
bool followsByCatalogue(const Pairing &p)
{
    const auto &[file, all, cause, effect] = p;
    if (!mayExplain(cause.code, effect.code))
        return false;
    const Entry &entry = entryOf(cause.code);
    if (entry.rank == Rank::Computer || entry.scope == Scope::Proxy)
        return true;
    // A probe that expects something else of a node that is up, or goroutines that wait elsewhere, are other matters.
    if (!takesNodeAway(cause.code) && is<Code::ProbeFailed>(effect) && !isFailedRequest(effect))
        return false;
    if (effect.evidence->part.place && (entry.scope == Scope::Database || cause.evidence->users.failEverywhere == true))
        return PartSubject::of(effect).type == partNamed(u"database"_s);
    if (entry.scope == Scope::Database && isOf<Family::Database>(effect))
        return cause.severity == Severity::Critical || is<Code::DatabaseBlocked>(cause);
    const bool failsForAllNodes = entry.breaks == Need::Parts && isPartToBlame(file, cause) && isOfNodes(file, effect);
    if (entry.scope == Scope::Database || is<Code::ClusterOverloaded>(cause) || failsForAllNodes)
        return true;
    // A failure explains that this plugin's state differs, but no other difference between plugins.
    if (is<Code::PluginFailed>(cause))
        return effect.evidence->compared.isByFailure && effect.evidence->subject == cause.evidence->subject;
    if (is<Code::ClusterSplit>(cause))
        return overlap(effect.targets, all.cutOffBy(cause)) ||
               overlap(targetsNamed(file, *effect.evidence->links.reportedBy), all.cutOffBy(cause));
    if (effect.targets.empty() || cause.targets.empty())
        return entry.scope == Scope::Cluster && entryOf(effect.code).scope == Scope::Cluster;
    return shareTarget(p) && (entryOf(effect.code).scope == Scope::Pair || all.isAccountedFor(effect));
}

bool isSeenByWatch(const Finding &finding)
{
    return !isOf<Family::Logs>(finding);
}

using enum Explanation::Says;
using enum Explanation::Timing;

// A wrong cause is mended in a row that is there. A new row needs two different cases.
constexpr Explanation Table[] = {
    {"guide-is-no-effect", nullptr, is<Code::UpgradeStopped, Code::UpgradeHeld>, NotIf},
    {"overdue-node", is<Code::UpgradeStopped>, nullptr, OnlyIf, Any,
     [](const Pairing &p) { return p.effect.evidence->work.isStalled; }},
    {"held-change", is<Code::UpgradeHeld>, nullptr, OnlyIf, Any,
     [](const Pairing &p) { return Regression::explains(p.cause, p.effect); }},

    {"container", is<Code::ContainerFailing>, nullptr, OnlyIf, InFiles, followsFromContainer},
    {"hung-stop", nullptr, is<Code::GoroutinesWaiting>, If, InFiles,
     [](const Pairing &p) { return p.cause.evidence->logged.stopMs && p.cause.targets == p.effect.targets; }},
    {"requests-with-their-reason", [](const Finding &each) { return bool(each.evidence->logged.known); },
     is<Code::ActivityFailing>, If, InFiles,
     [](const Pairing &p) {
         return p.cause.evidence->answer.status == p.effect.evidence->users.proxyStatus &&
                p.effect.evidence->figures.failed == double(*p.cause.evidence->count) && overlapInTime(p);
     }},
    {"same-reason", nullptr, nullptr, If, InFiles,
     [](const Pairing &p) {
         return hasSameReason(p.effect, p.cause) && entryOf(p.cause.code).rank < entryOf(p.effect.code).rank &&
                overlapInTime(p);
     }},
    {"awaited-database", [](const Finding &each) { return each.evidence->logged.isAwaited; }, waitsForDatabase, If,
     InFiles, [](const Pairing &p) { return p.effect.until >= p.cause.since; }},
    {"named-server", [](const Finding &each) { return is<Code::LogStartFailed>(each) && !isOver(each); },
     isOf<Family::Logs>, If, InFiles, namesEndedServer},
    {"same-span",
     [](const Finding &each) {
         return !is<Code::LogRepeatedError, Code::LogPluginFailed, Code::LogSmtpFailed, Code::ActivityFailing>(each);
     },
     countsRequests, If, InFiles, beginAndEndTogether},

    {"starved-node", isStarved,
     [](const Finding &each) { return !isStarved(each) && !is<Code::NodeUnreachable>(each); }, OnlyIf, Any,
     [](const Pairing &p) { return followsFromStarvation(p.file, p.effect, p.cause.targets.front()); }},
    {"starvation-is-no-effect", nullptr, isStarved, NotIf, Any,
     [](const Pairing &p) {
         return entryOf(p.cause.code).rank > Rank::Planned && !is<Code::NodeGoroutinesOverThreshold>(p.cause);
     }},

    {"proxy-setting", is<Code::ProxyMisconfigured>, nullptr, OnlyIf, Any, isListedByProxySetting},
    {"proxy-gives-up", keepsUsersWaiting, is<Code::ProxyError, Code::ProxyWebsocketRefused>, OnlyIf, CauseFirst,
     [](const Pairing &p) { return isOfSilentNode(p.effect.evidence->answer.status.valueOr(504)); }},

    {"older-log", isSeenByWatch, [](const Finding &each) { return each.evidence->logged.isStanding; }, NotIf, Any,
     [](const Pairing &p) {
         const PartKind *part = PartSubject::of(p.effect).type;
         const bool wasThereBefore =
             p.effect.evidence->logged.first->msecsTo(p.cause.since) > timeToNotice(p.file, p.cause.code).count();
         const bool isOldInBackground = part && part->isBackground && wasThereBefore;
         return (takesNodeAway(p.cause.code) && isOldInBackground) ||
                isOlderMatter(p.effect.code, *p.effect.evidence, p.cause.since.toMSecsSinceEpoch());
     }},
    {"logged-topic", nullptr, nullptr, If, Any, isAccountedForByTopic},
    {"logged-links", [](const Finding &each) { return isOfLinks(each.code) && isSeenByWatch(each); },
     [](const Finding &each) { return each.code >= Code::LogUdpBlocked && each.code <= Code::LogGossipConflict; }, If,
     Any, lastsOnSameTarget},
    {"lost-peer", is<Code::NodeUnreachable>, is<Code::LogPeerLost>, If, Any,
     [](const Pairing &p) { return !isOver(p.effect); }},

    {"lost-service", is<Code::NodeUnreachable>, is<Code::NodeUnhealthy, Code::ComponentFailed>, If, CauseFirst,
     missesLostService},
    // Requests that wait for a lock take all threads, so that none is left for the health check.
    {"busy-with-lock", is<Code::DatabaseBlocked>,
     [](const Finding &each) { return each.evidence->answer.seemsBusy.has_value(); }, OnlyIf, CauseFirst,
     [](const Pairing &p) {
         return p.effect.evidence->answer.seemsBusy == true || p.cause.severity == Severity::Critical;
     }},

    {"needs", nullptr, nullptr, If, CauseFirst,
     [](const Pairing &p) {
         const std::optional<bool> byPart = partExplains(p.file, p.cause, p.effect);
         return byPart ? *byPart : followsByCatalogue(p);
     }},
    {"through-proxy", nullptr, nullptr, If, CauseFirst, isPassedOnByProxy},
    {"impostor", isImpostor,
     [](const Finding &each) {
         return isAtDoor(each) || isFailedRequest(each) || isOfLinks(each.code) || isOf<Family::Answers>(each);
     },
     If, CauseFirst, areOfOneNode},
    {"gossip-of-lost-node", isAccusation, is<Code::GossipUnreachable>, If, CauseFirst, areOfOneNode},
    {"rate-limit", is<Code::AnswerRateLimited>, isAtDoor, If, CauseFirst, areOfOneNode},
    {"view-of-outsider", isAccusation, isAccusation, If, CauseFirst, isViewOfOutsider},
};

const Explanation *switchedOff = nullptr;

/// Null covers all.
bool covers(bool (*kind)(const Finding &), const Finding &finding)
{
    return !kind || kind(finding);
}

bool fitsInTime(const Explanation &row, const Pairing &pair)
{
    if (row.timing == InFiles)
        return pair.cause.until.isValid() && pair.effect.until.isValid();
    return row.timing == Any || beganInTime(pair);
}

} // namespace

void switchOffExplanation(QLatin1StringView name)
{
    const auto *row =
        std::ranges::find(Table, name, [](const Explanation &each) { return QLatin1StringView(each.name); });
    switchedOff = row == std::end(Table) ? nullptr : row;
}

const Explanation *explanationOf(const Pairing &pair)
{
    for (const Explanation &row : Table) {
        if (&row == switchedOff || !covers(row.causes, pair.cause) || !covers(row.effects, pair.effect))
            continue;
        // Dates are cheap to ask for, and most conditions are cheaper than beganInTime().
        const bool hasItsDates = row.timing != InFiles || fitsInTime(row, pair);
        const bool holds = hasItsDates && (!row.condition || row.condition(pair)) && fitsInTime(row, pair);
        if (holds || row.says == OnlyIf)
            return holds && row.says != NotIf ? &row : nullptr;
    }
    return nullptr;
}

bool isPassedOnByProxy(const Pairing &pair)
{
    const auto &[file, all, cause, effect] = pair;
    const bool isOfProxy = effect.targets.size() == 1 && file.isProxy(effect.targets.front());
    if (!isOfProxy || cause.targets.empty() || !countsForUsers(file, cause.targets.front()))
        return false;
    const bool hangs = cause.evidence->answer.isTimeout();
    const bool isSilentNode = is<Code::NodeUnreachable>(cause) && hangs;
    if (isOf<Family::Answers, Family::Access>(effect))
        return cause.code == effect.code || (is<Code::AnswerSlow>(effect) && isSilentNode);
    if (is<Code::ProxyWebsocketRefused>(effect))
        return is<Code::NodeWebsocketRefused>(cause);
    if (isOnlyBehindProxy(file) && is<Code::ProxyError>(effect) && is<Code::NodeUnhealthy>(cause))
        return true; // the same answer, seen twice
    // A proxy that refuses connections is down by itself; a silent one may be waiting for a node.
    const bool isSilent = is<Code::ProxyUnreachable>(effect) && effect.evidence->answer.isTimeout();
    if (!is<Code::ProxyError>(effect) && !isSilent)
        return false;
    if (stopsServing(cause.code))
        return all.isNoNodeServing() || effect.evidence->figures.share || (isSilent && hangs);
    // Proxies give up on nodes that fail their requests.
    const bool failsMostRequests =
        is<Code::ErrorsHigh, Code::ComponentFailed>(cause) && cause.evidence->subject.component != "filestore"_L1;
    return failsMostRequests && cause.targets.size() == servingNodeCount(file) && effect.evidence->figures.share;
}

} // namespace rollcall
