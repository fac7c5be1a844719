// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/ConfigDifference.h"
#include "health/rules/Rules.h"
#include "health/state/FileSettings.h"

#include <QVersionNumber>
#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString versionOf(const TargetInput &target)
{
    const IdentityFact *identity = current(target.facts->identity);
    return identity ? identity->version : QString();
}

/// Groups the peers by version, because hashes always differ between versions (new keys, the version inside the hash).
/// Nodes with an unknown version are not compared.
std::map<QString, std::vector<TargetId>> byVersion(const RuleInput &input, std::span<const TargetId> peers)
{
    std::map<QString, std::vector<TargetId>> result;
    for (const TargetId id : peers) {
        const QString version = versionOf(input.target(id));
        if (!version.isEmpty())
            result[version].push_back(id);
    }
    return result;
}

/// The commits that a node was built from; empty if unknown.
QString commitsOf(const TargetInput &target)
{
    constexpr qsizetype Short = 8;
    for (const auto &[probe, known] : target.facts->settings) {
        const QString commit = known.value.values.value(u"BuildHash"_s).left(Short);
        const QString enterprise = known.value.values.value(u"BuildHashEnterprise"_s).left(Short);
        if (known.isCurrent && !commit.isEmpty())
            return enterprise.isEmpty() ? commit : QString(commit + u'/' + enterprise);
    }
    return {};
}

Grouping byClientHash(const RuleInput &input, std::span<const TargetId> nodes)
{
    return groupBy(input, nodes, [](const TargetInput &t) {
        const IdentityFact *identity = current(t.facts->identity);
        return identity ? fit(identity->clientConfigHash) : QString();
    });
}

/// Groups nodes of one version by build: by its number, otherwise by its commits, as with two editions.
Grouping byBuild(const RuleInput &input, std::span<const TargetId> nodes)
{
    const Grouping numbers = groupBy(input, nodes, [](const TargetInput &t) {
        const IdentityFact *identity = current(t.facts->identity);
        return identity && !identity->clientConfigHash.isEmpty() ? fit(identity->build) : QString();
    });
    // The commits are read only once a minute, but they are part of the hash that comes with every ping.
    if (numbers.differs() || !byClientHash(input, nodes).differs())
        return numbers;
    return groupBy(input, nodes, [](const TargetInput &t) { return fit(commitsOf(t)); });
}

/// Whether the hashes differ only between builds, which have different defaults.
bool followsBuild(const Grouping &hashes, const Grouping &builds)
{
    return builds.differs() && std::ranges::all_of(builds.groups, [&hashes](const auto &build) {
               return std::ranges::count_if(hashes.groups, [&build](const auto &hash) {
                          return std::ranges::find_first_of(hash.second, build.second) != hash.second.end();
                      }) < 2;
           });
}

/// Before Mattermost 12.1, a node may keep listing the hash that its configuration had when it started.
bool mayListOldHash(const QString &version)
{
    return QVersionNumber::fromString(version) < QVersionNumber(12, 1);
}

/// What the configurations that were read say about different hashes; absent if a group's is unknown.
std::optional<ConfigDifference> differenceIn(const RuleInput &input, const Grouping &grouping)
{
    std::vector<std::vector<NodeConfig>> groups;
    for (const auto &[hash, nodes] : grouping.groups) {
        std::vector<NodeConfig> &group = groups.emplace_back();
        for (const TargetId id : nodes) {
            const TargetInput &target = input.target(id);
            QStringList names{target.settings->url.host(), target.facts->peerAddress, target.settings->name};
            if (target.row)
                names += {target.row->hostname, target.row->address};
            group.push_back({current(target.facts->config), std::move(names)});
        }
    }
    return compareConfigs(groups);
}

void addDifference(const ConfigDifference &difference, const QString &version, QJsonObject &evidence)
{
    QStringList keys;
    for (const QString &key : difference.keys)
        keys.append(fit(key));
    evidence.insert(u"keys"_s, QJsonArray::fromStringList(keys));
    evidence.insert(u"maskedOnly"_s, keys.isEmpty() && !difference.hasUnreadable);
    if (!keys.isEmpty())
        return;
    if (mayListOldHash(version))
        evidence.insert(u"mayBeFromStart"_s, true);
    if (difference.hasUnreadable)
        evidence.insert(u"unreadable"_s, true);
    if (!difference.own.isEmpty())
        evidence.insert(u"ownKeys"_s, QJsonArray::fromStringList(difference.own));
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

/// The same comparison where it is open which member is which node. Members are named as the cluster lists them.
void compareMembers(const RuleInput &input, std::span<const TargetId> peers,
                    const std::map<QString, const Member *> &open, Findings &findings)
{
    struct Having
    {
        QStringList names;
        std::vector<TargetId> nodes;
    };
    std::map<QString, std::map<QString, Having>> byVersion;
    const auto note = [&byVersion](const Member &row, const QString &name, TargetId node) {
        if (row.configHash.isEmpty() || row.version.isEmpty())
            return;
        Having &having = byVersion[row.version][fit(row.configHash)];
        having.names.append(name);
        if (node.isValid())
            having.nodes.push_back(node);
    };
    std::vector<std::vector<NodeConfig>> configs;
    for (const TargetId id : peers) {
        const TargetInput &target = input.target(id);
        if (target.row)
            note(*target.row, target.settings->name, id);
        if (const ConfigFact *config = current(target.facts->config))
            configs.push_back({{config, {target.settings->url.host(), target.settings->name}}});
    }
    for (const auto &[key, member] : open)
        note(*member, fit(member->hostname.isEmpty() ? member->address : member->hostname), {});
    for (const auto &[version, hashes] : byVersion) {
        if (hashes.size() < 2)
            continue;
        qsizetype all = 0;
        for (const auto &[hash, having] : hashes)
            all += having.names.size();
        QJsonObject groups;
        QJsonValue majority;
        std::vector<TargetId> named;
        for (const auto &[hash, having] : hashes) {
            groups.insert(hash, QJsonArray::fromStringList(having.names));
            if (having.names.size() * 2 > all)
                majority = hash;
            else
                named.insert(named.end(), having.nodes.begin(), having.nodes.end());
        }
        std::sort(named.begin(), named.end());
        QJsonObject evidence{{u"hashes"_s, groups}, {u"majority"_s, majority}, {u"version"_s, fit(version)}};
        const auto difference = configs.size() > 1 ? compareConfigs(configs) : std::nullopt;
        if (difference)
            addDifference(*difference, version, evidence);
        findings.add(Code::ConfigMismatch, std::move(named), std::move(evidence), version);
    }
}

/// A setting that is a list may have a key `SETTING: ITEM` for each item. Adds the items that some nodes lack. If those
/// are the nodes of one group, it names them, and without a majority only them.
template <class ByKeyAndNode>
void addLackedItems(const RuleInput &input, const ByKeyAndNode &values, const QString &setting, Grouping &grouping,
                    QJsonObject &evidence)
{
    const QString prefix = setting + u": "_s;
    QStringList items;
    std::set<std::vector<TargetId>> lacking;
    for (auto item = values.lower_bound(prefix); item != values.end() && item->first.startsWith(prefix); ++item) {
        for (const auto &[value, nodes] : grouping.groups) {
            if (item->second.contains(nodes.front()))
                continue;
            items.append(fit(item->first.mid(prefix.size())));
            lacking.insert(nodes);
        }
    }
    items.removeDuplicates();
    if (!items.isEmpty())
        evidence.insert(u"items"_s, QJsonArray::fromStringList(items));
    if (lacking.size() == 1) {
        evidence.insert(u"lacking"_s, namesOf(input, *lacking.begin()));
        grouping.named = grouping.majority ? grouping.named : *lacking.begin();
    }
}

} // namespace

/// The roles of a product run one program, except for Go services, whose numbers are their own.
static std::vector<std::vector<TargetId>> nodesByProgram(const RuleInput &input)
{
    std::vector<std::vector<TargetId>> groups;
    std::map<QString, std::size_t> places;
    for (const std::vector<TargetId> &peers : input.peers) {
        if (peers.empty())
            continue;
        const TargetSettings &first = *input.target(peers.front()).settings;
        const auto [place, isNew] =
            places.try_emplace(nodeRole(first).isGo ? first.role : first.product, groups.size());
        std::vector<TargetId> &group = isNew ? groups.emplace_back() : groups[place->second];
        const auto added = group.insert(group.end(), peers.begin(), peers.end());
        std::ranges::inplace_merge(group, added);
    }
    return groups;
}

static void ruleVersion(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : nodesByProgram(input)) {
        const Grouping grouping = groupBy(input, peers, [](const TargetInput &t) { return fit(versionOf(t)); });
        if (grouping.differs()) {
            findings.add(Code::VersionMismatch, grouping.named, grouping.evidence(*input.file, u"versions"_s));
        } else if (const Grouping builds = byBuild(input, peers); builds.differs() && grouping.majority) {
            QJsonObject evidence = grouping.evidence(*input.file, u"versions"_s);
            evidence.insert(u"version"_s, *grouping.majority);
            const QJsonObject ofBuilds = builds.evidence(*input.file, u"builds"_s);
            for (auto entry = ofBuilds.begin(); entry != ofBuilds.end(); ++entry)
                evidence.insert(entry.key(), entry.value());
            findings.add(Severity::Warning, Code::VersionMismatch, builds.named, evidence);
        }
    }
}

static void ruleConfig(const RuleInput &input, Findings &findings)
{
    // The member list and the node itself report the version in two separate answers, which may disagree briefly after
    // an upgrade. So only rows with the same version are compared.
    std::map<QString, std::vector<TargetId>> byRow;
    for (const auto &peers : input.peers) {
        if (const auto open = openMembers(input, peers); !open.empty()) {
            compareMembers(input, peers, open, findings);
            continue;
        }
        for (const auto &[version, nodes] : byVersion(input, peers)) {
            byRow.clear();
            for (const TargetId id : nodes) {
                if (const Member *row = input.target(id).row)
                    byRow[row->version].push_back(id);
            }
            for (const auto &[rowVersion, same] : byRow) {
                const Grouping grouping =
                    groupBy(input, same, [](const TargetInput &t) { return fit(t.row->configHash); });
                if (!grouping.differs())
                    continue;
                QJsonObject evidence = grouping.evidence(*input.file, u"hashes"_s);
                evidence.insert(u"version"_s, fit(version));
                const auto difference = differenceIn(input, grouping);
                if ((!difference || difference->keys.isEmpty()) && followsBuild(grouping, byBuild(input, same)))
                    continue;
                if (difference)
                    addDifference(*difference, version, evidence);
                findings.add(Code::ConfigMismatch, grouping.named, evidence, version);
            }
        }
    }
}

/// Only a warning, because a file may not be in force yet.
static void ruleSettingsFiles(const RuleInput &input, Findings &findings)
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
        QJsonObject evidence = grouping.evidence(*input.file, u"hashes"_s);
        addDifference({difference.keys.mid(0, 100), {}}, {}, evidence);
        evidence.insert(u"file"_s, files.front().file);
        const TargetSettings &first = *input.target(peers.front()).settings;
        findings.add(Severity::Warning, Code::ConfigMismatch, grouping.named, evidence, first.product + first.role);
    }
}

static void ruleClientConfig(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        for (const auto &[version, nodes] : byVersion(input, peers)) {
            // The build is part of the client configuration, so only nodes of one build are compared.
            Grouping builds = byBuild(input, nodes);
            if (!builds.differs())
                builds.groups = {{QString(), nodes}};
            for (const auto &[build, same] : builds.groups) {
                const Grouping grouping = byClientHash(input, same);
                if (!grouping.differs())
                    continue;
                QJsonObject evidence = grouping.evidence(*input.file, u"hashes"_s);
                evidence.insert(u"version"_s, fit(version));
                findings.add(Code::ConfigClientMismatch, grouping.named, evidence, version);
            }
        }
    }
}

static void ruleSchema(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        // Compare values of the same origin: the schema versions in the member list, otherwise those that each node
        // reports for its database.
        Grouping grouping =
            groupBy(input, peers, [](const TargetInput &t) { return t.row ? fit(t.row->schemaVersion) : QString(); });
        if (!grouping.differs()) {
            grouping = groupBy(input, peers, [](const TargetInput &t) {
                const SchemaFact *schema = current(t.facts->schema);
                return schema ? fit(schema->version) : QString();
            });
        }
        if (grouping.differs())
            findings.add(Code::SchemaMismatch, grouping.named, grouping.evidence(*input.file, u"versions"_s));
    }
}

static void ruleSettings(const RuleInput &input, Findings &findings)
{
    static const QString Licence = u"licence"_s;
    static const QString Licensed = u"present"_s;
    static const QString Unlicensed = u"none"_s;
    for (const auto &peers : input.peers) {
        // By key and node: the value from the newest answer that has it.
        struct Value
        {
            QString text;
            TimePoint at;
        };
        std::map<QString, std::map<TargetId, Value>> values;
        const auto note = [&values](const QString &key, TargetId id, const QString &text, TimePoint at) {
            if (text.isEmpty())
                return;
            const auto [slot, isNew] = values[key].try_emplace(id, Value{text, at});
            if (!isNew && slot->second.at < at)
                slot->second = Value{text, at};
        };
        if (peers.size() < 2)
            continue;
        for (const TargetId id : peers) {
            const TargetFacts &facts = *input.target(id).facts;
            // Each ping says whether there is a licence, a slower probe says which.
            const IdentityFact *identity = current(facts.identity);
            const LicenseFact *license = current(facts.license);
            if (identity && identity->licensed)
                note(Licence, id, *identity->licensed ? Licensed : Unlicensed, facts.identity->at);
            if (license) {
                note(Licence, id, license->isLicensed ? Licensed : Unlicensed, facts.license->at);
                note(u"licence.plan"_s, id, license->isLicensed ? license->sku : QString(), facts.license->at);
            }
            const auto licence = values[Licence].find(id);
            const bool isUnlicensed = licence != values[Licence].end() && licence->second.text == Unlicensed;
            for (const auto *health : {&facts.health, &facts.deepHealth}) {
                if (current(*health) && (*health)->value.searchBackend)
                    note(u"searchBackend"_s, id, *(*health)->value.searchBackend, (*health)->at);
            }
            for (const auto &[probe, known] : facts.settings) {
                if (!known.isCurrent)
                    continue;
                for (auto entry = known.value.values.begin(); entry != known.value.values.end(); ++entry) {
                    if (entry.key().startsWith("BuildHash"_L1)) // see byBuild()
                        continue;
                    // Always false without a licence, whatever is configured.
                    if (!isUnlicensed || entry.key() != "EnableCluster"_L1)
                        note(entry.key(), id, entry.value(), known.at);
                }
            }
        }
        for (const auto &[key, byNode] : values) {
            Grouping grouping = groupBy(input, peers, [&byNode = byNode](const TargetInput &t) {
                const auto known = byNode.find(t.id);
                return known == byNode.end() ? QString() : fit(known->second.text);
            });
            if (!grouping.differs())
                continue;
            QJsonObject evidence = grouping.evidence(*input.file, u"values"_s);
            evidence.insert(u"setting"_s, fit(key));
            addLackedItems(input, values, key, grouping, evidence);
            for (const auto &[value, nodes] : grouping.groups) { // for the advice to compare with
                if (!grouping.majority && std::ranges::count(nodes, grouping.named.front()) == 0)
                    evidence.insert(u"unlike"_s, input.file->targetName(nodes.front()));
            }
            findings.add(Code::SettingMismatch, grouping.named, evidence, key);
        }
    }
}

std::span<const Rule> consistencyRules()
{
    static constexpr Rule rules[] = {ruleVersion,      ruleConfig, ruleSettingsFiles,
                                     ruleClientConfig, ruleSchema, ruleSettings};
    return rules;
}

} // namespace rollcall
