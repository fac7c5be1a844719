// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Before 12.1, each node lists the hash of its start, whatever it has loaded since.
#include "WatchedDemo.h"
#include "diagnosis/ProblemWording.h"
#include "health/model/EvidenceJson.h"
#include "support/PrintTo.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

struct Mismatch : testing::Test
{
    Mismatch()
    {
        site.runUntil(40s, [] { return false; });
    }

    const Finding *mismatch() const
    {
        const auto found = std::ranges::find(site.state().confirmedFindings(), Code::ConfigMismatch, &Finding::code);
        return found == site.state().confirmedFindings().end() ? nullptr : &*found;
    }
    void reloadWith(const QString &server, const QStringList &nodes)
    {
        for (const QString &node : nodes) {
            ASSERT_TRUE(site.demo.changeSetting(u"EmailSettings.SMTPServer"_s, server, node).ok());
            ASSERT_TRUE(site.demo.perform(DemoCluster::NodeTask::Reload, node).ok());
        }
    }

    WatchedDemo site{DemoCluster::Options(), false};
};

TEST_F(Mismatch, AReloadedSettingShowsWithinAMinuteThoughNoHashMoves)
{
    reloadWith(u"other.example.com"_s, {u"node2"_s});
    ASSERT_TRUE(site.runUntil(60s, [this] { return mismatch() != nullptr; }));
    EXPECT_EQ(mismatch()->severity, Severity::Critical);
    EXPECT_EQ(mismatch()->targets, std::vector{TargetId{1}});
    EXPECT_EQ(*mismatch()->evidence->compared.keys, QStringList{u"EmailSettings.SMTPServer"_s});
    EXPECT_EQ(site.state().target({0}).configHash, site.state().target({1}).configHash);
    reloadWith(u"other.example.com"_s, {u"node1"_s, u"node3"_s});
    EXPECT_TRUE(site.runUntil(75s, [this] { return site.state().confirmedState() == State::Ok; }));
}

TEST_F(Mismatch, AChangeOfAllNodesIsNeverOne)
{
    const auto isSuspected = [this] {
        return std::ranges::count(site.snapshot()->findings, Code::ConfigMismatch, &Finding::code) > 0;
    };
    for (int change = 0; change < 4; ++change) { // each at another point of the nodes' turns
        reloadWith(u"mail%1.example.com"_s.arg(change), site.demo.nodeNames());
        EXPECT_FALSE(site.runUntil(52s, isSuspected)) << change;
    }
}

TEST_F(Mismatch, ARestartAfterAChangeOfAllIsOnlyAWarning)
{
    reloadWith(u"other.example.com"_s, site.demo.nodeNames());
    ASSERT_TRUE(site.demo.perform(DemoCluster::NodeTask::Stop, u"node2"_s).ok());
    site.runUntil(20s, [] { return false; });
    ASSERT_TRUE(site.demo.perform(DemoCluster::NodeTask::Start, u"node2"_s).ok());
    EXPECT_FALSE(site.runUntil(3min, [this] { return mismatch() && mismatch()->severity == Severity::Critical; }));
    ASSERT_TRUE(mismatch());
    EXPECT_EQ(evidenceJson(*mismatch()->evidence)[u"mayBeFromStart"], true);
    EXPECT_EQ(headlineOf(site.state()), u"The configuration hash differs on node2"_s);
}

TEST_F(Mismatch, AMembersPortIsNoPartOfItsAddress)
{
    const TargetState &node = site.state().target({1});
    EXPECT_EQ(node.gossipAddress, node.settings.url.host());
    EXPECT_GT(node.gossipPort, 0);
}

TEST(ManyNodes, ASplitComesBeforeOneNodeOfAnotherVersion)
{
    DemoCluster::Options options;
    options.nodes = 9;
    WatchedDemo site(options, false);
    ASSERT_TRUE(site.demo.injectAll({u"gossip-split:node5"_s, u"version-mismatch:node1"_s}).ok());
    site.runUntil(2min, [] { return false; });
    const DiagnosisPtr diagnosis = diagnosisOf(site.state());
    ASSERT_GE(diagnosis->problems.size(), 2U);
    EXPECT_EQ(diagnosis->problems.front().cause().code, Code::ClusterSplit);
}

} // namespace
} // namespace rollcall::test
