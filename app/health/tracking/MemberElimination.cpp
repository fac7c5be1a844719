// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/MemberElimination.h"

#include <algorithm>
#include <set>

namespace rollcall {

namespace {

/// Beyond this, comparing every node with every other would take too long, and all remains open.
constexpr std::size_t MostNodes = 64;
constexpr qsizetype MostMembers = 512;

bool isSubset(const std::vector<int> &part, const std::vector<int> &whole)
{
    return std::includes(whole.begin(), whole.end(), part.begin(), part.end());
}

} // namespace

MemberElimination::MemberElimination(std::span<const std::vector<OpenRow>> lists, const std::vector<SoughtNode> &nodes,
                                     const QSet<QString> &versions)
{
    std::vector<const OpenRow *> members;
    const auto numberOf = [&](const OpenRow &row) {
        const auto known = m_numbers.constFind(row.key);
        if (known != m_numbers.constEnd())
            return *known;
        members.push_back(&row);
        return *m_numbers.insert(row.key, static_cast<int>(members.size()) - 1);
    };
    std::vector<std::vector<int>> own(lists.size());
    for (std::size_t i = 0; i < lists.size() && m_numbers.size() <= MostMembers; ++i) {
        for (const OpenRow &row : lists[i])
            own[i].push_back(numberOf(row));
        std::sort(own[i].begin(), own[i].end());
        own[i].erase(std::unique(own[i].begin(), own[i].end()), own[i].end());
    }
    if (members.empty() || nodes.empty())
        return;
    if (nodes.size() > MostNodes || m_numbers.size() > MostMembers) {
        m_isUndecided = true;
        for (const SoughtNode &node : nodes)
            m_open.push_back(node.node);
        return;
    }
    for (const SoughtNode &node : nodes) {
        Candidates candidates;
        candidates.isSure = node.hasList;
        if (node.hasList) {
            candidates.members = own[node.node.index()];
        } else {
            for (std::size_t i = 0; i < members.size(); ++i) {
                // It would have been found by its address.
                if (node.addresses.isEmpty() || members[i]->address.isEmpty())
                    candidates.members.push_back(static_cast<int>(i));
            }
        }
        // A list may be a moment older than what the node says of itself, so a version never excludes all.
        std::vector<int> ofVersion;
        std::copy_if(candidates.members.begin(), candidates.members.end(), std::back_inserter(ofVersion), [&](int i) {
            const QString &version = members[static_cast<std::size_t>(i)]->version;
            return node.version.isEmpty() || version == node.version || !versions.contains(version);
        });
        if (!ofVersion.empty())
            candidates.members = std::move(ofVersion);
        if (!candidates.members.empty())
            m_candidates.emplace(node.node, std::move(candidates));
    }
    reserve();
    decide(nodes);
}

/// As many nodes as members among them leave none for others.
void MemberElimination::reserve()
{
    bool isNews = true;
    while (isNews) {
        isNews = false;
        for (const auto &[node, group] : m_candidates) {
            if (!group.isSure)
                continue;
            const std::vector<int> taken = group.members;
            const auto takers = std::count_if(m_candidates.begin(), m_candidates.end(), [&taken](const auto &entry) {
                return entry.second.isSure && isSubset(entry.second.members, taken);
            });
            if (static_cast<std::size_t>(takers) != taken.size())
                continue;
            for (auto &[other, candidates] : m_candidates) {
                if (candidates.isSure && isSubset(candidates.members, taken))
                    continue;
                const auto before = candidates.members.size();
                std::erase_if(candidates.members,
                              [&taken](int member) { return std::binary_search(taken.begin(), taken.end(), member); });
                isNews = isNews || candidates.members.size() != before;
            }
        }
    }
    std::erase_if(m_candidates, [](const auto &entry) { return entry.second.members.empty(); });
}

void MemberElimination::decide(const std::vector<SoughtNode> &nodes)
{
    std::map<int, int> wanted; // how many nodes may be this member
    for (const auto &[node, candidates] : m_candidates) {
        for (const int member : candidates.members)
            ++wanted[member];
    }
    std::map<int, TargetId> found;
    for (const auto &[node, candidates] : m_candidates) {
        if (candidates.members.size() != 1 || wanted[candidates.members.front()] != 1)
            continue;
        // Without a list of its own, it is only the likely one: the last node and the last member that remain.
        const auto sought = std::find_if(nodes.begin(), nodes.end(),
                                         [&node = node](const SoughtNode &each) { return each.node == node; });
        if (candidates.isSure || sought->isLive)
            found.emplace(candidates.members.front(), node);
    }
    std::map<int, QString> keys;
    for (auto entry = m_numbers.constBegin(); entry != m_numbers.constEnd(); ++entry)
        keys.emplace(entry.value(), entry.key());
    for (const auto &[member, node] : found) {
        m_found.insert(keys[member], node);
        m_candidates.erase(node);
    }
    for (const auto &[node, candidates] : m_candidates) {
        m_open.push_back(node);
        for (const int member : candidates.members)
            m_possible.insert(keys[member]);
    }
}

MemberElimination::Listing MemberElimination::listing(TargetId open, const std::vector<OpenRow> &rows) const
{
    const auto sought = m_candidates.find(open);
    if (sought == m_candidates.end())
        return m_isUndecided ? Listing::Maybe : Listing::No;
    const std::vector<int> &members = sought->second.members;
    std::set<int> listed;
    for (const OpenRow &row : rows) {
        const int member = m_numbers.value(row.key, -1);
        if (std::binary_search(members.begin(), members.end(), member))
            listed.insert(member);
    }
    if (sought->second.isSure && listed.size() == members.size())
        return Listing::Yes;
    return listed.empty() ? Listing::No : Listing::Maybe;
}

} // namespace rollcall
