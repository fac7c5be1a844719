// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/consistency/ConfigRules.h"

#include "health/findings/consistency/Builds.h"

#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the hashes differ only between builds, which have different defaults.
bool followsBuild(const Grouping &hashes, const Grouping &builds)
{
    return builds.differs() && std::ranges::all_of(builds.groups, [&hashes](const auto &build) {
               return std::ranges::count_if(hashes.groups, [&build](const auto &hash) {
                          return std::ranges::find_first_of(hash.second, build.second) != hash.second.end();
                      }) < 2;
           });
}

/// The members of whom it is open which node they are, by key.
std::map<QString, const Member *> openMembers(const RuleInput &input, std::span<const TargetId> peers)
{
    std::map<QString, const Member *> members;
    for (const TargetId id : peers) {
        const TargetInput &viewer = input.target(id);
        if (!viewer.hasList())
            continue;
        for (const std::size_t row : viewer.view->unclear) {
            const Member &member = viewer.facts->membership->value.members[row];
            members.try_emplace(member.id.isEmpty() ? member.hostname + member.address : member.id, &member);
        }
    }
    return members;
}

void addKeys(const QStringList &keys, Evidence &evidence)
{
    QStringList shown;
    for (const QString &key : keys.mid(0, 100))
        shown.append(fit(key));
    evidence.compared.keys = shown;
    evidence.details.set({"maskedOnly", false});
}

/// Judges the peers of one version.
class ConfigJudge
{
public:
    ConfigJudge(const RuleInput &input, const QString &version, const std::vector<TargetId> &nodes, Findings &findings)
        : m_input(input), m_version(version), m_nodes(nodes), m_findings(findings)
    {
        for (const TargetId id : nodes) {
            const TargetInput &node = input.target(id);
            const Member row = node.row ? *node.row : Member();
            m_configs.push_back(
                NodeConfig::of(*node.settings, *node.facts, {row.hostname, row.address}, row.configHash));
        }
        m_difference = input.comparisons.of(nodes, m_configs);
    }

    /// False if none of them differs.
    bool judgeSettings() const
    {
        if (m_difference.keys.isEmpty())
            return false;
        const Grouping variants = Grouping::of(m_nodes, [this](TargetId id) {
            const int variant = m_difference.variants[placeOf(id)];
            return variant == 0 ? QString() : u"configuration %1"_s.arg(variant);
        });
        const Grouping hashes = Grouping::of(m_nodes, [this](TargetId id) { return fit(configOf(id).hash); });
        const auto groupsOf = [](const Grouping &grouping) {
            std::set<std::vector<TargetId>> groups;
            for (const auto &[name, nodes] : grouping.groups)
                groups.insert(nodes);
            return groups;
        };
        const Grouping &grouping = groupsOf(hashes) == groupsOf(variants) ? hashes : variants;
        Evidence evidence = grouping.asHashes(*m_input.file);
        evidence.version = fit(m_version);
        addKeys(m_difference.keys, evidence);
        m_findings.add(Code::ConfigMismatch, grouping.named, evidence, m_version);
        return true;
    }

    /// `open`: members of whom it is unknown which node they are. They are named as the cluster lists them.
    void judgeHashes(const std::map<QString, const Member *> &open) const
    {
        // The list and the node itself report the version in two answers, which may disagree briefly after an upgrade.
        std::map<QString, std::map<QString, Having>> byRow;
        const auto note = [&byRow](const Member &row, const QString &name, TargetId node) {
            if (row.configHash.isEmpty())
                return;
            Having &having = byRow[row.version][fit(row.configHash)];
            having.names.append(name);
            if (node.isValid())
                having.nodes.push_back(node);
        };
        for (const TargetId id : m_nodes) {
            if (const TargetInput &node = m_input.target(id); node.row)
                note(*node.row, node.settings->name, id);
        }
        for (const auto &[key, member] : open) {
            if (member->version == m_version)
                note(*member, fit(member->hostname.isEmpty() ? member->address : member->hostname), {});
        }
        for (const auto &[version, hashes] : byRow) {
            if (hashes.size() > 1)
                addHashes(hashes, !open.empty());
        }
    }

private:
    struct Having
    {
        QStringList names;
        std::vector<TargetId> nodes;
    };

    qsizetype placeOf(TargetId id) const { return std::ranges::lower_bound(m_nodes, id) - m_nodes.begin(); }
    const NodeConfig &configOf(TargetId id) const { return m_configs[std::size_t(placeOf(id))]; }

    void addHashes(const std::map<QString, Having> &hashes, bool isOpen) const
    {
        qsizetype all = 0;
        for (const auto &[hash, having] : hashes)
            all += having.names.size();
        Grouping grouping;
        Evidence::Compared::Groups groups;
        bool isRead = !isAnyReadingOutdated(m_configs);
        for (const auto &[hash, having] : hashes) {
            groups.insert(hash, having.names);
            grouping.groups[hash] = having.nodes;
            if (having.names.size() * 2 > all)
                grouping.majority = hash;
            else
                grouping.named.insert(grouping.named.end(), having.nodes.begin(), having.nodes.end());
            const auto wasRead = [this](TargetId id) { return configOf(id).config != nullptr; };
            isRead =
                isRead && (isOpen ? std::ranges::all_of(m_nodes, wasRead) : std::ranges::any_of(having.nodes, wasRead));
        }
        if (!isOpen && followsBuild(grouping, byBuild(m_input, m_nodes)))
            return;
        std::ranges::sort(grouping.named);
        Evidence evidence{.compared = {.hashes = groups, .majority = grouping.majority}, .version = fit(m_version)};
        if (isRead) {
            addKeys({}, evidence);
            evidence.details.set({m_difference.hasUnreadable ? "unreadable" : "maskedOnly", true});
            if (!m_difference.ownInHash.isEmpty())
                evidence.details.set({"ownKeys", m_difference.ownInHash});
        }
        if (!listsHashOfStart(m_version))
            return m_findings.add(Code::ConfigMismatch, grouping.named, evidence, m_version);
        evidence.details.set({"mayBeFromStart", true});
        m_findings.add(Severity::Warning, Code::ConfigMismatch, grouping.named, evidence, m_version);
    }

    const RuleInput &m_input;
    const QString &m_version;
    const std::vector<TargetId> &m_nodes; ///< sorted
    Findings &m_findings;
    std::vector<NodeConfig> m_configs; ///< in the same order
    ConfigDifference m_difference;
};

} // namespace

void ruleConfig(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        const auto open = openMembers(input, peers);
        for (const auto &[version, nodes] : byVersion(input, peers)) {
            if (const ConfigJudge judge(input, version, nodes, findings); !judge.judgeSettings())
                judge.judgeHashes(open);
        }
    }
}

/// Only a warning, because a file may not be in force yet.
void ruleSettingsFiles(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        QList<TargetId> nodes;
        std::vector<FileSettings> files;
        for (const TargetId id : peers) {
            if (const auto &file = input.target(id).facts->settingsFile) {
                nodes.append(id);
                files.push_back(*file);
            }
        }
        const FileDifference difference = FileDifference::between(files);
        if (difference.keys.isEmpty())
            continue;
        const Grouping grouping =
            groupBy(input, peers, [&](const TargetInput &t) { return difference.variants.value(nodes.indexOf(t.id)); });
        Evidence evidence = grouping.asHashes(*input.file);
        addKeys(difference.keys, evidence);
        evidence.file = files.front().file;
        const TargetSettings &first = *input.target(peers.front()).settings;
        findings.add(Severity::Warning, Code::ConfigMismatch, grouping.named, evidence, first.product + first.role);
    }
}

} // namespace rollcall
