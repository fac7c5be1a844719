// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "PlanBench.h"

#include "base/Utc.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

template <class Value>
Known<Value> known(Value value, bool isCurrent = true)
{
    return {std::move(value), {}, u"probe"_s, isCurrent};
}

/// Nodes that answer and say what they run.
class Cluster
{
public:
    explicit Cluster(const QStringList &versions)
    {
        m_file.name = u"production"_s;
        for (const QString &version : versions) {
            Node node;
            node.name = u"app%1"_s.arg(nodes.size() + 1);
            m_file.nodes.push_back(node);
            TargetState target;
            target.settings.name = node.name;
            target.settings.product = u"mattermost"_s;
            target.facts.reachability.kind = Reachability::Kind::Answers;
            IdentityFact identity;
            identity.version = version;
            target.facts.identity = known(identity);
            nodes.push_back(target);
        }
    }
    PlanInput input() const
    {
        ClusterState state;
        state.file = std::make_shared<const ClusterFile>(m_file);
        state.utc = QDateTime(QDate(2026, 11, 20), QTime(20, 0), Utc);
        for (const TargetState &node : nodes)
            state.targets.push_back(std::make_shared<const TargetState>(node));
        return fromCluster(state);
    }
    std::vector<TargetState> nodes;

private:
    ClusterFile m_file;
};

TEST(PlanInput, AVersionThatIsNoReleaseIsUnknown)
{
    EXPECT_EQ(releaseIn(u"10.11.2"_s), version(u"10.11.2"_s));
    EXPECT_EQ(releaseIn(u"18.1.1-ee"_s), version(u"18.1.1"_s));
    EXPECT_EQ(releaseIn(u"18.1.1-ce"_s), version(u"18.1.1"_s));
    for (const QString &text : {u"8.13.0-pre"_s, u"-ee"_s, u"dev"_s, u""_s, u"18.1-ee"_s})
        EXPECT_EQ(releaseIn(text), std::nullopt) << text.toStdString();
}

TEST(PlanInput, TakesTheVersionsThatAreKnownNow)
{
    Cluster cluster({u"10.11.2"_s, u"10.11.2"_s, u"10.11.2"_s, u"10.11.2"_s});
    cluster.nodes[1].facts.reachability.kind = Reachability::Kind::Down;
    cluster.nodes[2].facts.identity->isCurrent = false;
    cluster.nodes[3].settings.product = u"gitlab"_s;
    TargetState proxy;
    proxy.settings.isProxy = true;
    proxy.settings.product = u"mattermost"_s;
    cluster.nodes.push_back(proxy);
    const PlanInput input = cluster.input();
    EXPECT_EQ(input.cluster, u"production"_s);
    EXPECT_EQ(input.today, QDate(2026, 11, 20));
    EXPECT_EQ(input.nodes,
              (std::vector<PlanInput::Node>{{u"app1"_s, version(u"10.11.2"_s)}, {u"app2"_s, {}}, {u"app3"_s, {}}}));
    EXPECT_EQ(input.facts.value(u"nodes"_s), u"several"_s);
}

TEST(PlanInput, GathersWhatTheNodesSayOfThemselves)
{
    Cluster cluster({u"10.11.2"_s, u"10.11.2"_s});
    ConfigFact config;
    config.values = {{u"BleveSettings.EnableIndexing"_s, u"false"_s}};
    config.digests = {{u"BleveSettings.EnableIndexing"_s, "a"}, {u"SqlSettings.DataSourceReplicas.0"_s, "b"}};
    LicenseFact license;
    license.isLicensed = true;
    license.sku = u"enterprise"_s;
    cluster.nodes[0].facts.config = known(config);
    cluster.nodes[1].facts.license = known(license);
    cluster.nodes[1].facts.plugins = known(PluginsFact{
        {{u"jira"_s, u"x"_s, u"1"_s, 0}, {u"playbooks"_s, u"x"_s, u"1"_s, 2}, {u"jira"_s, u"y"_s, u"1"_s, 2}}});
    const ClusterFacts facts = cluster.input().facts;
    EXPECT_EQ(facts.value(u"BleveSettings.EnableIndexing"_s), u"false"_s);
    EXPECT_EQ(facts.value(u"replicas"_s), u"true"_s);
    EXPECT_EQ(facts.value(u"licensed"_s), u"true"_s);
    EXPECT_EQ(facts.value(u"edition"_s), u"enterprise"_s);
    EXPECT_EQ(facts.value(u"plugin.jira"_s), u"on"_s);
    EXPECT_EQ(facts.value(u"plugin.playbooks"_s), u"on"_s);

    config.digests = {{u"SqlSettings.DataSourceReplicas"_s, "b"}};
    cluster.nodes[0].facts.config = known(config);
    EXPECT_EQ(cluster.input().facts.value(u"replicas"_s), u"false"_s);
    cluster.nodes[0].facts.config->isCurrent = false;
    EXPECT_FALSE(cluster.input().facts.contains(u"replicas"_s));
}

TEST(PlanInput, WhatNodesDisagreeOnIsUnknownAndBeingChanged)
{
    const QString encryption = u"ClusterSettings.EnableGossipEncryption"_s;
    Cluster cluster({u"10.11.2"_s, u"10.11.2"_s});
    for (std::size_t i = 0; i < 2; ++i) {
        SettingsFact settings;
        settings.values = {{encryption, i == 0 ? u"true"_s : u"false"_s}, {u"SqlSettings.DriverName"_s, u"postgres"_s}};
        cluster.nodes[i].facts.settings.insert({u"config"_s, known(settings)});
    }
    PlanInput input = cluster.input();
    EXPECT_EQ(input.changedSettings, QStringList{encryption});
    EXPECT_FALSE(input.facts.contains(encryption));
    EXPECT_EQ(input.facts.value(u"SqlSettings.DriverName"_s), u"postgres"_s);
    input.to = version(u"10.12.0"_s);
    EXPECT_EQ(codes(makePlan(input, mattermost()).reasons), QStringList{u"plan.gossip_encryption"_s});
}

} // namespace
} // namespace rollcall::test
