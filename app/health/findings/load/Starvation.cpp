// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/load/Starvation.h"

#include "cluster/RuleSettings.h"
#include "health/findings/Rules.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/PartKind.h"
#include "health/model/PartSubject.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Of the health check that asks no part; zero if it has not run.
std::chrono::microseconds plainLatency(const TargetInput &node)
{
    for (const auto &[probe, spec] : node.facts->specs) {
        if (spec->isPrimary && !spec->isThorough && node.facts->outcomes.contains(probe))
            return node.facts->outcomes.at(probe).latency;
    }
    return {};
}

bool lagsAtEverything(const RuleInput &input, const TargetInput &node, const TargetInput &peer)
{
    const auto lags = [&input](auto own, auto other) { return own > input.rules().slow / 10 && own > 4 * other; };
    const Reachability &reachability = node.facts->reachability;
    int all = 0, lagging = 0;
    std::chrono::microseconds alone{0}; // the longest wait for what the process answers by itself
    for (const auto &[probe, own] : node.facts->outcomes) {
        const auto other = peer.facts->outcomes.find(probe);
        if (other == peer.facts->outcomes.end() || !other->second.answered() || own.latency == 0us ||
            input.now - own.at > 4 * input.file->interval + input.file->timeout ||
            (reachability.beganWhileWatched && own.at < reachability.answersSince))
            continue;
        ++all;
        if (!lags(own.latency, other->second.latency))
            continue;
        ++lagging;
        if (probe == u"metrics" || probe == u"gossip" || probe == u"websocket" || probe == u"license.client")
            alone = std::max(alone, own.latency);
    }
    return lags(plainLatency(node), plainLatency(peer)) && alone > input.rules().slow / 4 && lagging >= 3 &&
           2 * lagging > all;
}

/// What its control group lacks; empty if nothing, or if that was not read.
QString lackOf(const TargetInput &node)
{
    return node.facts->host.orEmpty().answers[u"limits"][u"lack"].toString();
}

/// The one that stands out; invalid if none does.
TargetId starvedAmong(const RuleInput &input, std::vector<TargetId> peers)
{
    const auto isLimited = [&input](TargetId id) { return !lackOf(input.target(id)).isEmpty(); };
    if (std::ranges::count_if(peers, isLimited) == 1)
        return *std::ranges::find_if(peers, isLimited);
    if (peers.size() < 2)
        return {};
    std::ranges::partial_sort(peers, peers.begin() + 2, std::greater(),
                              [&input](TargetId id) { return plainLatency(input.target(id)); });
    return lagsAtEverything(input, input.target(peers[0]), input.target(peers[1])) ? peers[0] : TargetId();
}

bool isOfWaiting(const ProposedFinding &each)
{
    const Finding &finding = each.finding;
    return finding.targets.size() == 1 &&
           (finding.code == Code::AnswerSlow || finding.code == Code::ActivitySlow ||
            (finding.code == Code::ComponentFailed && finding.evidence->answer.timeoutMs));
}

/// These say what users suffer, so they stay as effects.
bool tellsOfUsers(Code code)
{
    return isOfActivity(code) || code == Code::ErrorsHigh || code == Code::ProxyError || code == Code::ProxyUnreachable;
}

/// Whether a finding only rests on what happened until then.
bool isLeftFrom(TimePoint end, const RuleInput &input, const Finding &finding)
{
    if (familyOf(finding.code) == Family::Logs) {
        const QDateTime &first = *finding.evidence->logged.first;
        return input.now - end < std::min<Milliseconds>(Milliseconds(first.msecsTo(input.utc)) + 15s, 16min);
    }
    if (finding.code == Code::AnswerSlow)
        return std::ranges::none_of(input.target(finding.targets.front()).facts->outcomes, [&](const auto &each) {
            return each.second.latency > input.rules().slow && each.second.at - each.second.latency > end;
        });
    return finding.code != Code::NodeUnreachable &&
           input.now - end < (finding.code == Code::ErrorsAbovePeers ? 5min : 2 * input.file->interval);
}

bool isOfLinksTo(const QString &node, const Evidence::Links &links)
{
    const auto hasEnd = [&node](const Evidence::Links::Link &link) { return link.from == node || link.to == node; };
    const bool isLoner = links.islands->size() == 2 && links.islands->contains(QStringList{node});
    return links.reportedBy == QStringList{node} || isLoner ||
           (!links.missing->isEmpty() && std::ranges::all_of(*links.missing, hasEnd));
}

} // namespace

bool followsFromStarvation(const ClusterFile &file, const Finding &finding, TargetId node)
{
    const Evidence &evidence = *finding.evidence;
    const Family family = familyOf(finding.code);
    const bool isOwn = finding.targets == std::vector{node};
    if (family == Family::Membership || family == Family::Gossip || family == Family::Delivery)
        return finding.code != Code::ClusterDisabled && (isOwn || isOfLinksTo(file.targetName(node), evidence.links));
    switch (finding.code) {
    case Code::AnswerSlow: // to answer these, a peer asks all nodes
        return isOwn || file.isProxy(finding.targets.front()) ||
               evidence.answer.endpoint->endsWith(u"/cluster/status") ||
               evidence.answer.endpoint->endsWith(u"/plugins/statuses");
    case Code::ActivitySlow:
        return std::ranges::count(finding.targets, node) > 0;
    case Code::ActivityFailing: // the access log does not tell the node
        return evidence.users.areRefused != true &&
               (isOwn || evidence.users.proxyStatus == 499 || *evidence.users.proxyStatus > 501);
    case Code::ProxyError:
        return bool(evidence.figures.share);
    case Code::NodeUnreachable:
    case Code::ProxyUnreachable:
        return (isOwn || family == Family::Proxy) && evidence.answer.kind == "timeout"_L1;
    case Code::ProxyNodeNotReached:
        return std::ranges::count(finding.targets, node) > 0 && finding.targets.size() <= 2;
    case Code::LogPeerLost:
    case Code::LogUdpBlocked:
        return true;
    case Code::ErrorsHigh:
    case Code::ErrorsAbovePeers:
    case Code::GoroutinesAbovePeers:
    case Code::GoroutinesWaiting:
    case Code::LogDatabaseTimeout:
    case Code::LogClientsSlow:
    case Code::LogGossipQueueFull:
        return isOwn;
    default:
        break;
    }
    if (!isOwn || (family != Family::Components && family != Family::Logs && finding.code != Code::DatabaseConnections))
        return false;
    const QString reason = partReasonIn(evidence).value(u"id").toString();
    return evidence.answer.timeoutMs || isFailedRequest(finding) || reason == u"silent" || reason == u"slow" ||
           reason == u"lost" ||
           (reason.isEmpty() &&
            (finding.code == Code::LogRepeatedError || PartSubject::of(finding).type == partNamed(u"database"_s)));
}

void Starvation::follow(const RuleInput &input, TargetId id, Episode &episode, Findings &findings)
{
    const TargetInput &node = input.target(id);
    const Reachability &reachability = node.facts->reachability;
    const Milliseconds patience = 4 * input.file->interval;
    bool waits = false;
    for (const ProposedFinding &each : findings.proposed) {
        if (!isOfWaiting(each) || each.finding.targets.front() != id)
            continue;
        waits = true;
        episode.isCertain |= each.finding.certainty != Finding::Certainty::Tentative;
        if (each.finding.code == Code::AnswerSlow)
            episode.evidence = each.finding.evidence;
    }
    // It may miss a few health checks, or pass one quickly.
    const bool lags = plainLatency(node) > input.rules().slow / 10;
    if (node.isLive() && lags && waits)
        episode.provenAt = input.now;
    episode.isOver |= input.now - episode.provenAt > patience ||
                      (node.isLive() ? !lags && !waits
                                     : reachability.failure != NetFailure::Timeout || !episode.isCertain ||
                                           input.file->nodes.size() == 1);
    std::erase_if(findings.proposed, [&](const ProposedFinding &each) {
        return each.finding.severity > Severity::Info && !tellsOfUsers(each.finding.code) &&
               followsFromStarvation(*input.file, each.finding, id) &&
               (!episode.isOver || (episode.isCertain && isLeftFrom(episode.seenAt, input, each.finding)));
    });
    if (episode.isOver)
        return;
    episode.seenAt = input.now;
    if (const QString lack = lackOf(node); !lack.isEmpty())
        episode.lack = lack;
    if (input.file->hasProxy()) {
        for (const auto &[probe, outcome] : input.target(input.file->proxyId()).facts->outcomes) {
            if (outcome.latency > input.rules().slow / 4)
                episode.feltAt = std::max(episode.feltAt, std::optional(outcome.at));
        }
    }
    episode.evidence.edit().users.wait = episode.feltAt > input.now - 2 * patience;
    episode.evidence.edit().log = {};
    episode.evidence.edit().starvedOf = episode.lack;
    findings.add(Code::AnswerSlow, {id}, episode.evidence);
    if (!episode.isCertain)
        findings.proposed.back().finding.certainty = Finding::Certainty::Tentative;
}

void Starvation::judge(const RuleInput &input, Findings &findings)
{
    const auto isFlood = [](const ProposedFinding &each) { return each.finding.code == Code::ClusterOverloaded; };
    // If the file makes slow answers harmless, they must not hide anything.
    if (std::ranges::any_of(findings.proposed, isFlood) ||
        input.rules().severity.value(codeName(Code::AnswerSlow)) == u"info")
        return m_episodes.clear();
    for (const std::vector<TargetId> &peers : input.peers) {
        const TargetId id =
            std::ranges::any_of(findings.proposed, isOfWaiting) ? starvedAmong(input, peers) : TargetId();
        if (std::ranges::none_of(findings.proposed, [id](const ProposedFinding &each) {
                return isOfWaiting(each) && each.finding.targets.front() == id;
            }))
            continue;
        Episode &episode = m_episodes[input.target(id).settings->name];
        if (std::exchange(episode.isOver, false) && input.now - episode.seenAt > 1min)
            episode = {};
        episode.provenAt = input.now;
    }
    std::erase_if(m_episodes, [&input](const auto &each) { return input.now - each.second.provenAt > 30min; });
    for (const TargetInput &node : input.targets) {
        if (const auto episode = m_episodes.find(node.settings->name); episode != m_episodes.end())
            follow(input, node.id, episode->second, findings);
    }
}

} // namespace rollcall
