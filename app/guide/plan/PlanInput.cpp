// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanInput.h"

#include "base/Edition.h"
#include "cluster/Roles.h"
#include "guide/plan/PackageFacts.h"
#include "health/model/Databases.h"
#include "health/model/RestartRisk.h"

#include <QVersionNumber>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

const QString PluginPrefix = u"plugin."_s;

QString textOf(bool value)
{
    return value ? u"true"_s : u"false"_s;
}

std::optional<QString> factNamed(const QString &name, const ClusterFacts &facts)
{
    const auto found = facts.find(name);
    if (found != facts.end())
        return *found;
    // Who lists its plugins lists all that are installed.
    if (name.startsWith(PluginPrefix) && facts.contains(u"plugins"_s))
        return u"off"_s;
    return impliedFact(name, facts);
}

Relevance judge(const Condition::Clause &clause, const ClusterFacts &facts)
{
    Relevance result = Relevance::None;
    for (const QString &name : clause.facts) {
        const std::optional<QString> value = factNamed(name, facts);
        if (!value)
            result = Relevance::Asked;
        else if (clause.values.contains(*value, Qt::CaseInsensitive))
            return Relevance::Applies;
    }
    return result;
}

/// Adds what is not known yet.
void learn(ClusterFacts &facts, const QString &name, const QString &value)
{
    if (!facts.contains(name))
        facts.insert(name, value);
}

void learnConfig(ClusterFacts &facts, const ConfigFact &config)
{
    for (auto it = config.values.begin(); it != config.values.end(); ++it)
        learn(facts, it.key(), it.value());
    // The connection strings are masked, but their number is not.
    const QString replicas = u"SqlSettings.DataSourceReplicas"_s;
    const bool hasReplicas = config.digests.contains(QString(replicas + u".0"_s));
    if (hasReplicas || config.digests.contains(replicas))
        learn(facts, u"replicas"_s, textOf(hasReplicas));
}

void learnPlugins(ClusterFacts &facts, const PluginsFact &plugins)
{
    // Mattermost's number; the others are starting, running, and crashed although it is to run.
    constexpr int NotRunning = 0;
    learn(facts, u"plugins"_s, u"listed"_s);
    for (const PluginState &plugin : plugins.plugins) {
        QString &state = facts[PluginPrefix + plugin.id];
        if (plugin.state != NotRunning)
            state = u"on"_s;
        else if (state.isEmpty())
            state = u"off"_s;
    }
}

ClusterFacts factsOf(const TargetFacts &node)
{
    ClusterFacts facts;
    for (const auto &[probe, settings] : node.settings) {
        if (!settings.isCurrent)
            continue;
        if (settings.value.isEnterpriseBuild)
            learn(facts, u"edition"_s, *settings.value.isEnterpriseBuild ? u"enterprise"_s : u"team"_s);
        for (auto it = settings.value.values.begin(); it != settings.value.values.end(); ++it)
            learn(facts, it.key(), it.value());
    }
    if (const ConfigFact *config = current(node.config))
        learnConfig(facts, *config);
    if (const PluginsFact *plugins = current(node.plugins))
        learnPlugins(facts, *plugins);
    const LicenseFact *license = current(node.license);
    const IdentityFact *identity = current(node.identity);
    if (license)
        learn(facts, u"licensed"_s, textOf(license->isLicensed));
    else if (identity && identity->licensed)
        learn(facts, u"licensed"_s, textOf(*identity->licensed));
    if (license && !license->sku.isEmpty())
        learn(facts, u"licence"_s, license->sku);
    // The Team Edition takes no licence, and GitLab says it with the version.
    if (facts.value(u"licensed"_s) == u"true" || (identity && identity->version.endsWith("-ee"_L1)))
        learn(facts, u"edition"_s, u"enterprise"_s);
    if (current(node.gossipList))
        learn(facts, u"gossip"_s, textOf(true));
    return facts;
}

/// What the nodes do not agree on is not known; its names are given back. A plugin that runs anywhere is on.
QStringList merge(ClusterFacts &all, const std::vector<ClusterFacts> &nodes)
{
    QStringList differing;
    for (const ClusterFacts &node : nodes) {
        for (auto it = node.begin(); it != node.end(); ++it) {
            const auto known = all.constFind(it.key());
            if (known == all.cend())
                all.insert(it.key(), it.value());
            else if (*known != it.value() && it.key().startsWith(PluginPrefix))
                all.insert(it.key(), u"on"_s);
            else if (*known != it.value())
                differing.append(it.key());
        }
    }
    differing.sort();
    differing.removeDuplicates();
    for (const QString &name : differing)
        all.remove(name);
    return differing;
}

} // namespace

Relevance relevanceOf(const Condition &condition, const ClusterFacts &facts)
{
    bool isAsked = condition.asks;
    for (const Condition::Clause &clause : condition.clauses) {
        const Relevance relevance = judge(clause, facts);
        if (relevance == Relevance::None)
            return Relevance::None;
        isAsked = isAsked || relevance == Relevance::Asked;
    }
    return isAsked ? Relevance::Asked : Relevance::Applies;
}

std::optional<Version> releaseIn(const QString &text)
{
    return Version::parse(withoutEdition(text));
}

PlanInput fromCluster(const ClusterState &state)
{
    PlanInput input;
    input.cluster = state.file->name;
    input.product = state.file->product;
    input.today = state.utc.date();
    std::vector<ClusterFacts> known;
    QStringList hosts;
    for (const TargetStatePtr &target : state.targets) {
        if (!target->settings.isNode() || target->settings.product != input.product ||
            nodeRole(target->settings).isWatchedOnly)
            continue;
        hosts << target->settings.url.host();
        if (!nodeRole(target->settings).healthPath.isEmpty()) // a service of its own, which rarely names the release
            continue;
        PlanInput::Node node{target->settings.name, {}};
        if (target->facts.reachability.isLive()) {
            if (const IdentityFact *identity = current(target->facts.identity))
                node.version = releaseIn(identity->version);
            known.push_back(factsOf(target->facts));
            // Mattermost has had FIPS builds since 11.0.
            if (node.version && node.version->major < 11)
                learn(known.back(), u"IsFipsEnabled"_s, textOf(false));
        }
        input.nodes.push_back(std::move(node));
    }
    for (const QString &name : merge(input.facts, known)) {
        if (name.contains(u'.'))
            input.changedSettings.append(name);
    }
    if (!state.file->canary)
        input.facts.insert(u"canary.account"_s, u"none"_s);
    input.facts.insert(u"nodes"_s, hosts.size() > 1 ? u"several"_s : u"one"_s);
    if (const TargetState *primary = primaryOf(state)) {
        input.facts.insert(
            u"PostgreSQL"_s,
            QString::number(QVersionNumber::fromString(primary->version.value_or(QString())).majorVersion()));
        input.facts.insert(u"PostgreSQL.version"_s, primary->version.value_or(QString()));
        if (hosts.contains(primary->settings.url.host()))
            input.facts.insert(u"database"_s, u"local"_s);
        for (const auto &[table, rows] : statusOf(primary->facts)->rows.asKeyValueRange())
            input.facts.insert(u"rows."_s + table, QString::number(rows, 'f', 0));
    }
    input.facts.insert(u"installation"_s, u"existing"_s);
    if (RestartRisk::of(input.product).stopsParts)
        learnPackage(input.facts, state);
    return input;
}

} // namespace rollcall
