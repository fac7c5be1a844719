// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/components/PartRules.h"

#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/model/PartSubject.h"
#include "health/tracking/PartUses.h"
#include "health/tracking/UserTraffic.h"

#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

std::vector<const TargetFacts *> factsOfNodes(const RuleInput &input, const std::vector<TargetId> &nodes)
{
    std::vector<const TargetFacts *> facts;
    std::ranges::transform(nodes, std::back_inserter(facts), [&input](TargetId id) { return input.target(id).facts; });
    return facts;
}

bool isSwitchedOff(const PartKind &part, const ConfigFact &config)
{
    const QString key = part.settings.at(0)[u"when"].toObject().keys().value(0);
    return config.values.contains(key) && !config.unreadable.contains(key) && part.settingsIn(&config).isEmpty();
}

void judgeUses(const PartKind &part, const std::vector<TargetId> &peers, LiveNodes all, Milliseconds round,
               Findings &findings)
{
    std::vector<TargetId> failing;
    const Component *test = nullptr;
    double failures = 0;
    TimePoint since = TimePoint::max();
    for (std::size_t i = 0; i < all.size(); ++i) {
        const double own = failuresOf(part, *all[i], all);
        const Component *result = failedTestOf(part, *all[i]);
        if (own == 0 && !result)
            continue;
        failing.push_back(peers[i]);
        failures += own;
        test = result ? result : test;
        since = own > 0 ? std::min(since, all[i]->parts[part.id].failingSince) : since;
    }
    if (part.test.isEmpty() ? failures < FailuresInARow : !test)
        return;
    if (const ConfigFact *config = newestSettings(all); config && isSwitchedOff(part, *config))
        return;
    // The nodes are read in turn, so a success that was read a little earlier may have come later.
    const bool isShared =
        all.size() > 1 && std::ranges::none_of(all, [&](const TargetFacts *node) {
            const PartUse use = node->parts[part.id];
            return use.workedAt > since - round && use.failedAt < *use.workedAt && !failedTestOf(part, *node);
        });
    Evidence evidence{.subject = {.component = part.id},
                      .part = {.kind = part.kind, .driver = part.id},
                      .figures = {.failed = failures},
                      .isShared = isShared};
    if (test)
        evidence.said.message = fit(test->message);
    findings.add(!part.isBackground && failures >= FailuresInARow ? Severity::Critical : Severity::Warning,
                 Code::ComponentFailed, failing, evidence, part.id);
}

void rulePartUses(const RuleInput &input, Findings &findings)
{
    for (const std::vector<TargetId> &peers : input.peers) {
        const std::vector<const TargetFacts *> all = factsOfNodes(input, peers);
        for (const PartKind &part : partKinds()) {
            if (!part.counters.empty())
                judgeUses(part, peers, all, input.file->interval, findings);
        }
    }
}

enum class Slowness { Unclear, OfFiles, Over };

/// The thorough check and an upload both write to the database and to the file store; a post only to the database.
Slowness slownessOf(const TargetFacts &node, const PartKind &files, Milliseconds limit)
{
    const auto run = [&node](const QString &probe) {
        return node.outcomes.contains(probe) ? &node.outcomes.at(probe) : nullptr;
    };
    const auto isQuick = [limit](const Outcome *each) { return each && each->answered() && each->latency <= limit; };
    const Outcome *thorough = run(u"ping.enhanced"_s);
    const Outcome *upload = run(u"canary.file"_s);
    if (!thorough || !thorough->answered() || std::ranges::any_of(node.lateRuns, [&](const auto &each) {
            return run(each.first) != thorough && run(each.first) != upload;
        }))
        return Slowness::Unclear;
    if (isQuick(upload) && !isQuick(thorough) && upload->at > thorough->at + limit)
        return Slowness::Over;
    const bool areOnlyFilesSlow = node.traffic && !node.traffic->slowest().empty() &&
                                  std::ranges::all_of(node.traffic->slowest(), [&files](const UserRequests &each) {
                                      return files.handlers.contains(each.endpoint);
                                  });
    const bool isUploadSlow = node.lateRuns.contains(u"canary.file"_s) && isQuick(run(u"canary.post"_s));
    return isUploadSlow || (areOnlyFilesSlow && !isQuick(thorough)) ? Slowness::OfFiles : Slowness::Unclear;
}

void ruleSlowFiles(const RuleInput &input, Findings &findings)
{
    static const PartKind &files = *partNamed(u"files"_s);
    if (std::ranges::any_of(findings.proposed,
                            [](const ProposedFinding &each) { return each.finding.code == Code::ComponentFailed; }))
        return;
    std::vector<TargetId> nodes;
    auto certainty = Finding::Certainty::Tentative;
    std::erase_if(findings.proposed, [&](const ProposedFinding &each) {
        if (each.finding.code != Code::AnswerSlow)
            return false;
        const Slowness slowness =
            slownessOf(*input.target(each.finding.targets.front()).facts, files, input.rules().slow);
        if (slowness == Slowness::OfFiles) {
            nodes.push_back(each.finding.targets.front());
            certainty = std::max(certainty, each.finding.certainty);
        }
        return slowness == Slowness::Over;
    });
    if (nodes.empty())
        return;
    findings.add(Severity::Warning, Code::ComponentFailed, nodes,
                 Evidence{.subject = {.component = files.kind}, .said = {.reason = u"slow"_s}}, u"slow files"_s);
    findings.proposed.back().finding.certainty = certainty;
}

} // namespace

std::span<const Rule> partRules()
{
    static constexpr Rule rules[] = {ruleSlowFiles, rulePartUses};
    return rules;
}

void addPartFacts(const RuleInput &input, Findings &findings)
{
    std::map<std::pair<Code, QString>, std::set<TargetId>> witnesses;
    std::vector<std::pair<Finding *, const PartKind *>> concerned;
    const auto keyOf = [](const Finding &each) {
        return std::pair(each.code, QString(each.evidence->subject.text() + *each.evidence->logged.known));
    };
    for (ProposedFinding &each : findings.proposed) {
        if (const PartSubject subject = PartSubject::of(each.finding);
            subject.failing() && subject.sign != PartSubject::Sign::Own) {
            concerned.emplace_back(&each.finding, subject.type);
            witnesses[keyOf(each.finding)].insert(each.finding.targets.begin(), each.finding.targets.end());
        }
    }
    for (auto [finding, part] : concerned) {
        const TargetInput &node = input.target(finding->targets.empty() ? TargetId{0} : finding->targets.front());
        std::vector<TargetId> users; // all roles that serve users share the parts
        for (const std::vector<TargetId> &peers : input.peers) {
            const TargetSettings *first = peers.empty() ? nullptr : input.target(peers.front()).settings;
            if (first && first->product == node.settings->product && servesUsers(*first))
                users.insert(users.end(), peers.begin(), peers.end());
        }
        if (users.empty())
            continue;
        const std::set<TargetId> &failing = witnesses[keyOf(*finding)];
        if (failing.size() > 1 && finding->targets.size() < servingNodeCount(*input.file) &&
            std::ranges::all_of(users, [&failing](TargetId id) { return failing.contains(id); }))
            finding->evidence.edit().isShared = true;
        const ConfigFact *config =
            current(node.facts->config) ? current(node.facts->config) : newestSettings(factsOfNodes(input, users));
        for (const PartKind &driver : partKinds()) {
            const QJsonObject keys =
                PartSubject{part}.isSamePart({&driver}) ? driver.settingsIn(config) : QJsonObject();
            if (keys.isEmpty())
                continue;
            finding->evidence.edit().part.driver = driver.id;
            if (const QJsonValue setting = keys[u"address"]; setting.isString())
                finding->evidence.edit().part.setting = setting.toString();
            if (const QString address = driver.addressIn(config); !address.isEmpty())
                finding->evidence.edit().part.address = address;
        }
    }
}

} // namespace rollcall
