// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What Kubernetes reports of the pods.
#include "health/model/Workload.h"
#include "health/findings/Rules.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

void judgePod(const RuleInput &input, const TargetInput &node, const WorkloadFact::Pod &pod, Findings &findings)
{
    const bool isOverdue = (!pod.isReady || !pod.reason.isEmpty()) && input.utc >= endOfTransition(pod, *input.file);
    // Such a pod is soon ready again, so a scheduled check would hardly ever see it fail.
    if (pod.isReady && input.utc.addSecs(-900) < pod.outOfMemory)
        findings.add(Severity::Warning, Code::PodFailing, {node.id},
                     Evidence{.said = {.reason = u"OOMKilled"_s}, .container = pod.container});
    if (pod.deleted.isValid()) // the way to it goes with it
        std::erase_if(findings.proposed, [&node](const ProposedFinding &each) {
            return each.finding.code == Code::SelfPath && each.finding.targets == std::vector{node.id};
        });
    if (pod.deleted.isValid() || !isOverdue)
        return;
    // A node that answers says better itself why it is not ready.
    const auto isOwn = [&node](const ProposedFinding &each) {
        return std::ranges::count(each.finding.targets, node.id) > 0 && each.finding.severity == Severity::Critical;
    };
    if (pod.reason.isEmpty() && node.isLive() && std::ranges::any_of(findings.proposed, isOwn))
        return;
    std::erase_if(findings.proposed, [&node](const ProposedFinding &each) {
        return each.finding.code == Code::NodeUnreachable && each.finding.targets == std::vector{node.id};
    });
    findings.add(Code::PodFailing, {node.id},
                 Evidence{.said = {.detail = pod.message, .reason = pod.reason.isEmpty() ? u"NotReady"_s : pod.reason},
                          .container = pod.container,
                          .details = {{"image", pod.image}, {"exitCode", pod.exitCode}}});
}

void judgeCount(const RuleInput &input, const WorkloadFact &fact, Findings &findings)
{
    const ClusterFile &file = *input.file;
    const int wanted = file.kubernetes->replicas.value_or(fact.wanted.value_or(1));
    const auto staying = std::ranges::count(fact.pods, QDateTime(), &WorkloadFact::Pod::deleted);
    const auto isStarting = [&](const WorkloadFact::Pod &pod) {
        return !pod.deleted.isValid() && input.utc < endOfTransition(pod, file);
    };
    const bool isExplained = std::ranges::any_of(fact.pods, hasFault);
    // A StatefulSet makes the next pod only when the last one is ready.
    const bool isGrowing = fact.workload.startsWith("statefulset/"_L1) && fact.wanted >= wanted &&
                           std::ranges::any_of(fact.pods, isStarting);
    if ((staying < wanted && !fact.isRolling && !isGrowing) || (readyPods(fact) == 0 && !isExplained))
        findings.add(Code::PodMissing, {file.workloadId()},
                     Evidence{.said = {.detail = fact.trouble.isEmpty() ? fact.message : QString()},
                              .details = {{"pods", qint64(staying)},
                                          {"ready", readyPods(fact)},
                                          {"wanted", wanted},
                                          {"selector", file.kubernetes->selector},
                                          {"namespace", file.kubernetes->space}}});
}

/// When the first pods are back, the proxy needs a moment to find them, and its last answers are from before.
void excuseProxy(const RuleInput &input, const WorkloadFact &fact, Findings &findings)
{
    const QDateTime lately = input.utc.addMSecs(-(2 * input.file->interval + input.file->retryAfter).count());
    if (readyPods(fact) == 0 ||
        std::ranges::any_of(fact.pods, [&lately](const auto &pod) { return pod.isReady && pod.readySince < lately; }))
        return;
    for (ProposedFinding &each : findings.proposed) {
        if (each.finding.code == Code::ProxyError) {
            each.finding.severity = Severity::Info;
            each.finding.isPlanned = true;
        }
    }
}

/// The pods that were ready well before the member lists were read. During a rollout, they are grouped by image.
std::vector<std::vector<TargetId>> settledPods(const RuleInput &input, const WorkloadFact &fact)
{
    TimePoint oldestList = input.now;
    for (const TargetInput &node : input.targets)
        oldestList = node.hasList() ? std::min(oldestList, node.view->at) : oldestList;
    const Milliseconds age = std::chrono::duration_cast<Milliseconds>(input.now - oldestList) +
                             2 * input.file->interval + input.file->retryAfter;
    std::map<QString, std::vector<TargetId>> byImage;
    for (const TargetInput &node : input.targets) {
        const auto pod = std::ranges::find(fact.pods, node.settings->name, &WorkloadFact::Pod::name);
        if (pod != fact.pods.end() && node.isLive() && pod->isReady && !pod->deleted.isValid() &&
            pod->readySince.msecsTo(input.utc) > age.count())
            byImage[fact.isRolling ? pod->image : QString()].push_back(node.id);
    }
    std::vector<std::vector<TargetId>> groups;
    groups.reserve(byImage.size());
    for (auto &[image, pods] : byImage)
        groups.push_back(std::move(pods));
    return groups;
}

/// Pods that stay must see each other, however many others come and go.
void judgeSettledPods(const RuleInput &input, const WorkloadFact &fact, Findings &findings)
{
    RuleInput settled = input;
    settled.peers = settledPods(input, fact);
    Findings among(input.rules());
    for (const Rule rule : membershipRules())
        rule(settled, among);
    std::erase_if(among.proposed, [&settled](const ProposedFinding &each) {
        const Finding &finding = each.finding;
        const auto hasIt = [&finding](const auto &group) {
            return std::ranges::count(group, finding.targets.front()) > 0;
        };
        // With views, they differ only about other members.
        return finding.targets.empty() || finding.evidence->links.views || std::ranges::none_of(settled.peers, hasIt);
    });
    for (ProposedFinding &each : among.proposed) {
        std::erase_if(findings.proposed, [&each](const ProposedFinding &other) {
            return other.finding.code == each.finding.code && other.variant == each.variant &&
                   other.source == each.source &&
                   (each.finding.code == Code::ClusterSplit || other.finding.targets == each.finding.targets);
        });
        each.outlastsChurn = true;
        findings.proposed.push_back(std::move(each));
    }
}

/// kubectl may pass requests but no upgrades, which costs only the check of the WebSockets.
void noteUnsentWebSockets(const RuleInput &input, Findings &findings)
{
    std::erase_if(findings.proposed, [&input](const ProposedFinding &each) {
        return each.finding.code == Code::SelfPath &&
               each.finding.evidence->answer.probes == QStringList{u"websocket.hello"_s} &&
               input.file->isPod(each.finding.targets.front());
    });
    for (const TargetInput &node : input.targets) {
        const auto last = node.facts->outcomes.find(u"websocket"_s);
        if (node.settings->isPod() && node.isLive() && last != node.facts->outcomes.end() &&
            last->second.failure == NetFailure::ProxyFailed)
            return findings.add(Severity::Info, Code::KubernetesAccess, {input.file->workloadId()},
                                Evidence{.said = {.detail = fit(last->second.detail), .reason = u"websocket"_s}},
                                u"websocket"_s);
    }
}

} // namespace

void judgeWorkload(const RuleInput &input, Findings &findings)
{
    const ClusterFile &file = *input.file;
    const WorkloadFact *fact = file.kubernetes ? current(input.target(file.workloadId()).facts->workload) : nullptr;
    if (!fact)
        return;
    std::vector<TargetId> unseen;
    for (const TargetInput &node : input.targets) {
        if (!node.settings->isPod())
            continue;
        if (!fact->isListed)
            unseen.push_back(node.id);
        else if (const auto pod = std::ranges::find(fact->pods, node.settings->name, &WorkloadFact::Pod::name);
                 pod != fact->pods.end())
            judgePod(input, node, *pod, findings);
    }
    // While no pod answers, any server behind the proxy looks like a stranger.
    const bool isBlind = !fact->isListed || std::ranges::none_of(input.targets, [](const TargetInput &node) {
        return node.settings->isPod() && node.isLive();
    });
    std::erase_if(findings.proposed, [&](const ProposedFinding &each) {
        return (isBlind && each.finding.code == Code::ProxyStranger) ||
               std::ranges::find_first_of(each.finding.targets, unseen) != each.finding.targets.end();
    });
    unseen.push_back(file.workloadId());
    // Once the pods are listed, a missing right costs only its own part.
    if (!fact->trouble.isEmpty())
        findings.add(fact->isListed && fact->trouble == "forbidden"_L1 ? Severity::Info : Severity::Unknown,
                     Code::KubernetesAccess, unseen,
                     Evidence{.said = {.detail = fact->message, .reason = fact->trouble}});
    if (!fact->stuck.isEmpty())
        findings.add(
            fact->stuck == "operator"_L1 ? Severity::Warning : Severity::Critical, Code::RolloutStuck,
            {file.workloadId()},
            Evidence{.said = {.detail = fact->trouble.isEmpty() ? fact->message : QString(), .reason = fact->stuck}});
    if (fact->isListed) {
        judgeCount(input, *fact, findings);
        judgeSettledPods(input, *fact, findings);
        noteUnsentWebSockets(input, findings);
    }
    excuseProxy(input, *fact, findings);
}

} // namespace rollcall
