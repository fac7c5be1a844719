// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/board/PartGroup.h"

#include "diagnosis/Diagnosis.h"
#include "diagnosis/checks/GoroutineChecks.h"
#include "health/model/PartKind.h"
#include "health/model/PartSubject.h"
#include "ui/models/Words.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The stacks tell which kind of part the goroutines wait for, but not which one of that kind.
void markAwaited(std::vector<PartGroup> &groups, const ClusterState &state, const Problem &problem)
{
    const auto [node, dump] = tellingDump(state, problem);
    const QString place = dump.firstPlace().value(u"place").toString();
    for (PartGroup &group : groups) {
        const PartKind &type = *group.parts.front().type;
        if (node.isValid() && group.state < State::Warning &&
            (type.id == place || type.replaces == place || type.places.contains(place))) {
            group.state = State::Warning;
            group.suspicion = PartGroup::tr("Goroutines of %1 are waiting here.")
                                  .arg(Wording::plain(state.file->targetName(node), 64));
        }
    }
}

} // namespace

std::vector<PartGroup> PartGroup::of(const ClusterState &state)
{
    std::vector<PartGroup> groups;
    for (PartState &part : diagnosedParts(state)) {
        if (part.target.isValid())
            continue;
        const QString key = part.type->isEach && part.findings.empty() ? part.type->id : partKey(part);
        auto group = std::ranges::find(groups, key, &PartGroup::key);
        if (group == groups.end()) {
            group = groups.insert(group, {key, partLabel(part, words::wording())});
        } else {
            PartState type;
            type.type = part.type;
            group->label = u"%1 ×%2"_s.arg(partLabel(type, words::wording())).arg(group->parts.size() + 1);
        }
        if (key == u"plugin")
            group->label = tr("Plugins");
        group->state = std::max(group->state, part.state);
        group->parts.push_back(std::move(part));
    }
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    for (const Problem &problem : diagnosis->problems)
        markAwaited(groups, state, problem);
    return groups;
}

std::vector<PartGroup> PartGroup::folded(std::vector<PartGroup> groups, std::size_t most)
{
    PartGroup rest{u"more"_s, {}};
    std::erase_if(groups, [&rest](const PartGroup &group) {
        const PartState &part = group.parts.front();
        const bool isMinor = part.type && (part.type->isOptional || part.type->isBackground);
        if (group.state >= State::Warning || !part.findings.empty() || (group.state == State::Ok && !isMinor))
            return false;
        rest.state = std::max(rest.state, group.state);
        rest.parts.insert(rest.parts.end(), group.parts.begin(), group.parts.end());
        return true;
    });
    if (rest.parts.empty() && groups.size() <= most)
        return groups;
    const auto urgency = [](const PartGroup &group) {
        return std::pair(std::max(group.state, State::Unknown), !group.parts.front().findings.empty());
    };
    while (!groups.empty() && groups.size() >= most) {
        const auto least = std::ranges::min_element(groups.rbegin(), groups.rend(), {}, urgency);
        rest.state = std::max(rest.state, least->state);
        rest.parts.insert(rest.parts.begin(), least->parts.begin(), least->parts.end());
        groups.erase(std::next(least).base());
    }
    rest.label = tr("%n more part(s)", nullptr, int(rest.parts.size()));
    groups.push_back(std::move(rest));
    return groups;
}

QString PartGroup::blamedFor(const Problem &problem)
{
    if (!problem.part || !problem.blamed.empty())
        return {};
    PartState part;
    part.type = problem.part;
    if (part.type->isEach)
        part.instance = PartSubject::of(problem.cause()).instance;
    return partLabel(part, words::wording());
}

} // namespace rollcall
