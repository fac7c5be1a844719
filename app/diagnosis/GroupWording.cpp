// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/GroupWording.h"
#include "health/findings/load/Starvation.h"
#include "health/model/Entry.h"
#include "health/wording/FindingText.h"
#include <QJsonArray>
#include <algorithm>
#include <unordered_map>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Whether the two differ only in their nodes. Goroutine findings are excluded: joining their group clears its figures.
bool isWordedAlike(const Finding &a, const Finding &b)
{
    return a.code == b.code && a.targets.empty() == b.targets.empty() && a.evidence == b.evidence &&
           a.code != Code::NodeGoroutinesOverThreshold;
}

/// Narrows the group's endpoints to those that the finding has too. False, and no change, if there are none.
bool keepCommonEndpoints(FindingGroup &group, const Finding &finding)
{
    Evidence::Answer ours = group.finding.evidence->answer;
    for (const auto list : {&Evidence::Answer::endpoints, &Evidence::Answer::probes}) {
        QStringList common = *(ours.*list);
        common.removeIf([&](const QString &each) { return !(finding.evidence->answer.*list)->contains(each); });
        if (common.isEmpty())
            return false;
        ours.*list = common;
    }
    group.finding.evidence.edit().answer = ours;
    return true;
}

/// A key for grouping: findings with the same wording share one clause.
QString likenessOf(const Phrases &phrases, const Finding &finding)
{
    // The figures differ for each node.
    if ((finding.code == Code::AnswerSlow && !isStarved(finding)) || finding.code == Code::NodeGoroutinesOverThreshold)
        return codeName(finding.code);
    static const std::vector<TargetId> anyNode{TargetId{0}};
    const FindingText subject(phrases, finding, finding.targets.empty() ? finding.targets : anyNode);
    return codeName(finding.code) % u' ' % entryOf(finding.code).sentence.of(subject) % subject.word(u"logged") %
           subject.word(u"step");
}

void joinGroup(FindingGroup &group, const Finding &finding)
{
    group.targets.insert(group.targets.end(), finding.targets.begin(), finding.targets.end());
    if (finding.evidence->log && !group.finding.evidence->log)
        group.finding.evidence.edit().log = finding.evidence->log;
    if (finding.code == Code::AnswerSlow && *finding.evidence->figures.ms > *group.finding.evidence->figures.ms)
        group.finding = finding; // the slowest represents the group
    if (finding.code == Code::NodeGoroutinesOverThreshold)
        group.finding.evidence = {};
}

} // namespace

std::vector<FindingGroup> groupedByWording(const Phrases &phrases, const std::vector<const Finding *> &findings)
{
    std::vector<FindingGroup> groups;
    std::unordered_map<QString, std::size_t> known;
    const Finding *last = nullptr;
    std::size_t lastGroup = 0;
    for (const Finding *each : findings) {
        const Finding &finding = *each;
        // Wording a thousand equal findings only to compare them would hold up the window.
        if (last && isWordedAlike(*last, finding)) {
            std::ranges::copy(finding.targets, std::back_inserter(groups[lastGroup].targets));
            continue;
        }
        last = &finding;
        // Nodes are asked at different times, so the same fault may have shown on more endpoints of one of them.
        QString likeness;
        if (finding.evidence->answer.endpoints && finding.evidence->answer.probes) {
            Finding bare = finding;
            bare.evidence.edit().answer.endpoints = QStringList{u"*"_s};
            bare.evidence.edit().answer.probes = {};
            likeness = u'*' + likenessOf(phrases, bare);
        }
        const auto like = known.find(likeness);
        if (likeness.isEmpty() || (like != known.end() && !keepCommonEndpoints(groups[like->second], finding)))
            likeness = likenessOf(phrases, finding);
        const auto [at, isNew] = known.try_emplace(likeness, groups.size());
        lastGroup = at->second;
        if (isNew)
            groups.push_back({finding, finding.targets});
        else
            joinGroup(groups[lastGroup], finding);
    }
    for (FindingGroup &group : groups) {
        std::ranges::sort(group.targets);
        group.targets.erase(std::unique(group.targets.begin(), group.targets.end()), group.targets.end());
    }
    return groups;
}

} // namespace rollcall
