// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/Roles.h"
#include "health/findings/Rules.h"
#include "health/findings/consistency/Builds.h"
#include "health/findings/consistency/ConfigRules.h"

#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// A setting that is a list may have a key `SETTING: ITEM` for each item. Adds the items that some nodes lack. If those
/// are the nodes of one group, it names them, and without a majority only them.
template <class ByKeyAndNode>
void addLackedItems(const RuleInput &input, const ByKeyAndNode &values, const QString &setting, Grouping &grouping,
                    Evidence &evidence)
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
        evidence.details.set({"items", items});
    if (lacking.size() == 1) {
        evidence.details.set({"lacking", namesOf(input, *lacking.begin())});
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
            findings.add(Code::VersionMismatch, grouping.named, grouping.asVersions(*input.file));
        } else if (const Grouping builds = byBuild(input, peers); builds.differs() && grouping.majority) {
            Evidence evidence = grouping.asVersions(*input.file);
            evidence.version = *grouping.majority;
            evidence.compared.builds = builds.names(*input.file);
            evidence.compared.majority = builds.majority;
            findings.add(Severity::Warning, Code::VersionMismatch, builds.named, evidence);
        }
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
                Evidence evidence = grouping.asHashes(*input.file);
                evidence.version = fit(version);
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
            findings.add(Code::SchemaMismatch, grouping.named, grouping.asVersions(*input.file));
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
            Evidence evidence{.subject = {.setting = fit(key)},
                              .compared = {.values = grouping.names(*input.file), .majority = grouping.majority}};
            addLackedItems(input, values, key, grouping, evidence);
            for (const auto &[value, nodes] : grouping.groups) { // for the advice to compare with
                if (!grouping.majority && std::ranges::count(nodes, grouping.named.front()) == 0)
                    evidence.details.set({"unlike", input.file->targetName(nodes.front())});
            }
            findings.add(Code::SettingMismatch, grouping.named, evidence);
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
