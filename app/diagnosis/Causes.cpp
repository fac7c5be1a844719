// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Causes.h"
#include "cluster/Roles.h"
#include "diagnosis/Blame.h"
#include "diagnosis/Explanations.h"
#include "health/findings/load/Starvation.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/PartSubject.h"
#include "health/model/SiteShape.h"
#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

bool takesNodeAway(Code code)
{
    return entryOf(code).scope == Scope::Node && entryOf(code).rank <= Rank::Planned;
}

bool stopsServing(Code code)
{
    return takesNodeAway(code) && entryOf(code).rank != Rank::Certificate;
}

bool hasSameReason(const Finding &one, const Finding &other)
{
    const QString ours = *one.evidence->said.innermost;
    const QString theirs = *other.evidence->said.innermost;
    const bool isSameKind = one.evidence->logged.known && one.evidence->logged.known == other.evidence->logged.known;
    const bool haveWords = !ours.isEmpty() && !theirs.isEmpty();
    const bool endAlike = ours.endsWith(theirs) || theirs.endsWith(ours);
    return isSameKind && haveWords && endAlike;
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
    const bool lacksNode = takesNodeAway(cause) && !entry.isAlwaysNews;
    return deeper.rank == Rank::Computer || entry.needs.testAnyFlags(deeper.breaks) || lacksNode;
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
            if (file.hasProxy() && countsForUsers(file, id) && stopsServing(finding.code))
                unable.insert(id);
        }
    }
    m_unableNodes = unable.size();
}

bool Causes::isAccountedFor(const Finding &effect) const
{
    return !effect.targets.empty() && std::ranges::all_of(effect.targets, [&](TargetId id) {
        const auto [first, last] = m_byTarget.equal_range(id);
        return (m_file.isProxy(id) && effect.targets.size() > 1) ||
               std::any_of(first, last,
                           [&effect](const auto &each) { return mayExplain(each.second->code, effect.code); });
    });
}

bool Causes::isNoNodeServing() const
{
    return m_unableNodes == servingNodeCount(m_file);
}

const Finding *Causes::causeOf(const Finding &effect, Severity atLeast) const
{
    const Finding *deepest = nullptr;
    const bool isOfUsers = isOfActivity(effect.code) || entryOf(effect.code).rank == Rank::Requests;
    // What a part had broken before is not the work of a fault that came later.
    const auto placeOf = [&](const Finding &cause) {
        const Rank rank = isStarved(cause) ? Rank::Overload : entryOf(cause.code).rank;
        const bool cameLater = effect.since.msecsTo(cause.since) > 2 * m_file.interval.count();
        return std::pair(isOfUsers && (rank > Rank::Component || cameLater), rank);
    };
    const auto consider = [&](const Finding *cause) {
        const bool isEligible = cause != &effect && cause->severity >= atLeast;
        const bool isDeeper = isEligible && (!deepest || placeOf(*cause) < placeOf(*deepest));
        if (isDeeper && explanationOf({m_file, *this, *cause, effect}))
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
    return cause &&
           !isPassedOnByProxy({m_file, *this, *cause, effect}); // that a node's fault gets through to users is news
}

} // namespace rollcall
