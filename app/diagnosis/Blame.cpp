// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Blame.h"

#include "health/model/ActivityCauses.h"
#include "health/model/PartSubject.h"
#include <QSet>
#include <algorithm>
#include <map>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The names in all groups but the largest. If several are the largest, nothing tells which side is right.
QStringList minorityOf(const QList<QStringList> &groups)
{
    std::multiset<qsizetype> sizes;
    for (const QStringList &group : groups)
        sizes.insert(group.size());
    QStringList names;
    for (const QStringList &group : groups) {
        if (group.size() < *sizes.rbegin() || sizes.count(group.size()) > 1)
            names += group;
    }
    return names;
}

/// Of each broken link, the end that has more of them; both ends if they have as many.
QStringList endsOf(const QList<Evidence::Links::Link> &links)
{
    std::map<QString, std::set<QString>> lost;
    for (const auto &[from, to] : links) {
        lost[from].insert(to);
        lost[to].insert(from);
    }
    QStringList names;
    for (const auto &end : lost) {
        if (std::ranges::any_of(end.second,
                                [&](const QString &other) { return lost.at(other).size() <= end.second.size(); }))
            names.append(end.first);
    }
    return names;
}

QStringList culpritsIn(const Evidence::Links &links)
{
    if (links.islands->size() > 1)
        return minorityOf(*links.islands);
    return links.missing->isEmpty() ? minorityOf(*links.views) : endsOf(*links.missing);
}

} // namespace

bool isOfLinks(Code code)
{
    const Family family = familyOf(code);
    return family == Family::Membership || family == Family::Gossip || family == Family::Delivery ||
           code == Code::LogPeerLost;
}

bool isAccusation(const Finding &finding)
{
    const Code code = finding.code;
    return finding.targets.size() == 1 && (code == Code::NodeMissingFromCluster || code == Code::GossipDead ||
                                           code == Code::GossipSuspect || code == Code::NodeUnasked);
}

std::vector<TargetId> targetsNamed(const ClusterFile &file, const QStringList &names)
{
    const QSet<QString> wanted(names.begin(), names.end());
    std::vector<TargetId> targets;
    for (int i = 0; i < file.targetCount() && std::ssize(targets) < wanted.size(); ++i) {
        if (wanted.contains(file.targetName(TargetId{i})))
            targets.push_back(TargetId{i});
    }
    return targets;
}

std::vector<TargetId> blamedFor(const ClusterFile &file, const Finding &cause)
{
    const Evidence &evidence = *cause.evidence;
    const bool isOfNoTarget = familyOf(cause.code) == Family::Computer || cause.code == Code::ClusterOverloaded ||
                              evidence.answer.isFromNodes;
    const bool mayBeEverywhere =
        evidence.answer.areOthersUntried || (isOfActivity(cause.code) && evidence.isShared == true);
    if (isOfNoTarget || (mayBeEverywhere && !PartSubject::of(cause).type))
        return {};
    if (cause.code != Code::ClusterSplit)
        return cause.targets;
    const std::vector<TargetId> culprits = targetsNamed(file, culpritsIn(cause.evidence->links));
    return culprits.empty() ? cause.targets : culprits;
}

} // namespace rollcall
