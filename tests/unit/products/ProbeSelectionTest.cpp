// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "unit/products/Asking.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Kind = Outcome::Kind;

namespace {

/// A cluster of three nodes and a proxy of which everything has been asked once and all is well.
class ProbeSelection : public testing::Test
{
protected:
    ProbeSelection()
    {
        for (std::size_t i = 0; i < 4; ++i) {
            TargetFacts &target = facts[i];
            target.reachability.kind = Reachability::Kind::Answers;
            ran(i, u"ping"_s, 0s);
            HealthFact health;
            health.healthy = true;
            target.health = {health, start, u"ping"_s, true};
            if (i == 3)
                continue;
            ran(i, u"ping.enhanced"_s, 0s);
            health.isDeep = true;
            health.components = {{u"database"_s, true, {}}, {u"filestore"_s, true, {}}};
            target.deepHealth = {health, start, u"ping.enhanced"_s, true};
            target.identity = {{u"5.35.4"_s, u"5.35.4"_s, u"5.35.4"_s, u"aa"_s, true}, start, u"ping"_s, true};
        }
    }

    void ran(std::size_t target, const QString &probe, Milliseconds after, Kind kind = Kind::Answered, int status = 200)
    {
        Outcome outcome;
        outcome.kind = kind;
        outcome.status = status;
        outcome.at = start + after;
        facts[target].outcomes[probe] = outcome;
    }

    void lists(std::size_t target, const std::vector<Member> &members)
    {
        facts[target].membership = {{members}, start, u"cluster.status"_s, true};
    }

    bool wanted(std::size_t target, const QString &probe) const
    {
        std::vector<const TargetFacts *> all;
        for (const TargetFacts &target_ : facts)
            all.push_back(&target_);
        const TargetId id{static_cast<int>(target)};
        return productNamed(u"mattermost"_s)->wanted(*probeNamed(file, id, probe), file, all);
    }

    static Member member(const QString &version, const QString &hash)
    {
        return {u"id"_s, u"host"_s, u"10.10.10.1"_s, version, hash, {}};
    }

    ClusterFile file = threeNodes();
    TargetFacts facts[4];
    const TimePoint start{1h};
    const QString enhanced = u"ping.enhanced"_s;
    const QString config = u"config"_s;
    const QString profile = u"goroutine.profile"_s;
};

} // namespace

TEST_F(ProbeSelection, AJobTypeThatIsClosedToTheRoleIsNotAskedForAgain)
{
    ran(0, u"jobs.ldap_sync"_s, 0s);
    ran(0, u"jobs.migrations"_s, 1s, Kind::Forbidden, 403);
    ran(0, u"ping"_s, 1h);
    EXPECT_TRUE(wanted(0, u"jobs.ldap_sync"_s));
    EXPECT_FALSE(wanted(0, u"jobs.migrations"_s));
    // A token that may read none of them may get its role later.
    ran(0, u"jobs.ldap_sync"_s, 0s, Kind::Forbidden, 403);
    ran(0, u"ping"_s, 5min);
    EXPECT_TRUE(wanted(0, u"jobs.migrations"_s));
}

TEST_F(ProbeSelection, TheOtherJobTypesAreAskedForOnceMigrationsAreReadable)
{
    ran(0, u"jobs.migrations"_s, 1s, Kind::Forbidden, 403);
    EXPECT_FALSE(wanted(0, u"jobs.import_process"_s));
    EXPECT_TRUE(wanted(0, u"jobs.elasticsearch_post_aggregation"_s));
    ran(0, u"jobs.migrations"_s, 1s);
    EXPECT_TRUE(wanted(0, u"jobs.import_process"_s));
    ran(0, u"jobs.import_process"_s, 1s, Kind::Absent, 400);
    ran(0, u"ping"_s, 1h);
    EXPECT_FALSE(wanted(0, u"jobs.import_process"_s));
}

TEST_F(ProbeSelection, NothingWhileAllIsWell)
{
    for (std::size_t i = 0; i < 3; ++i) {
        ran(i, u"ping"_s, 45s);
        EXPECT_FALSE(wanted(i, enhanced));
        EXPECT_FALSE(wanted(i, config));
        EXPECT_FALSE(wanted(i, profile));
        for (const QString &probe : {u"ping"_s, u"config.client"_s, u"license.client"_s, u"cluster.status"_s,
                                     u"schema.version"_s, u"plugins.statuses"_s, u"metrics"_s})
            EXPECT_FALSE(wanted(i, probe));
    }
    EXPECT_FALSE(wanted(3, u"ping"_s));
}

TEST_F(ProbeSelection, AnUnhealthyPingAsksTheComponentsOfAllNodesOncePerInterval)
{
    facts[0].health->value.healthy = false;
    for (std::size_t i = 0; i < 3; ++i) {
        ran(i, u"ping"_s, 14999ms);
        EXPECT_FALSE(wanted(i, enhanced));
        ran(i, u"ping"_s, 15s);
        EXPECT_TRUE(wanted(i, enhanced));
        ran(i, enhanced, 15s);
        EXPECT_FALSE(wanted(i, enhanced));
        ran(i, u"ping"_s, 30s);
        EXPECT_TRUE(wanted(i, enhanced));
    }
    // What is no longer current is no sign.
    facts[0].health->isCurrent = false;
    EXPECT_FALSE(wanted(0, enhanced));
    EXPECT_FALSE(wanted(1, enhanced));
}

TEST_F(ProbeSelection, AFailingComponentIsAskedAgainUntilItIsWell)
{
    facts[1].deepHealth->value.components[0].ok = false;
    ran(0, u"ping"_s, 20s);
    ran(1, u"ping"_s, 20s);
    EXPECT_TRUE(wanted(0, enhanced));
    EXPECT_TRUE(wanted(1, enhanced));
    facts[1].deepHealth->value.components[0].ok = true;
    EXPECT_FALSE(wanted(0, enhanced));
    EXPECT_FALSE(wanted(1, enhanced));
}

TEST_F(ProbeSelection, AServerErrorNewerThanTheLastEnhancedPingAsksForOne)
{
    ran(2, u"schema.version"_s, 20s, Kind::Unexpected, 500);
    EXPECT_TRUE(wanted(2, enhanced));
    EXPECT_FALSE(wanted(1, enhanced));
    ran(2, enhanced, 21s);
    ran(2, u"ping"_s, 45s);
    EXPECT_FALSE(wanted(2, enhanced));
    // What the endpoint lacks is no error, and the metrics port is not the API.
    ran(2, u"plugins.statuses"_s, 46s, Kind::Absent, 501);
    ran(2, u"metrics"_s, 46s, Kind::Unexpected, 500);
    EXPECT_FALSE(wanted(2, enhanced));
}

TEST_F(ProbeSelection, AnotherProductsTroubleIsItsOwn)
{
    file.nodes[0].product = u"generic"_s;
    facts[0].health->value.healthy = false;
    ran(1, u"ping"_s, 20s);
    EXPECT_FALSE(wanted(1, enhanced));
}

TEST_F(ProbeSelection, TheNodesOwnIntervalHolds)
{
    file.nodes[0].interval = 60s;
    facts[0].health->value.healthy = false;
    ran(0, u"ping"_s, 45s);
    ran(1, u"ping"_s, 45s);
    EXPECT_FALSE(wanted(0, enhanced));
    EXPECT_TRUE(wanted(1, enhanced));
}

TEST_F(ProbeSelection, TheProfileStandsInForAbsentMetrics)
{
    EXPECT_FALSE(wanted(0, profile));
    ran(0, u"metrics"_s, 1s, Kind::Absent, 404);
    EXPECT_TRUE(wanted(0, profile));
    EXPECT_FALSE(wanted(1, profile));
    ran(0, profile, 2s);
    ran(0, u"metrics"_s, 15s, Kind::Absent, 404);
    EXPECT_FALSE(wanted(0, profile));
    ran(0, u"metrics"_s, 17s, Kind::Absent, 404);
    EXPECT_TRUE(wanted(0, profile));
    // Refused: the whole port is off.
    ran(0, u"metrics"_s, 62s, Kind::Failed, 0);
    EXPECT_FALSE(wanted(0, profile));
    ran(0, u"metrics"_s, 62s);
    EXPECT_FALSE(wanted(0, profile));
}

TEST_F(ProbeSelection, TheWholeConfigurationOnceHashesOfOneVersionDiffer)
{
    lists(0, {member(u"5.35.4"_s, u"1"_s), member(u"5.35.4"_s, u"1"_s), member(u"5.36.1"_s, u"2"_s)});
    EXPECT_FALSE(wanted(0, config));
    // A blank is unknown, not different.
    lists(1, {member(u"5.35.4"_s, u"1"_s), member(u"5.35.4"_s, u""_s), member(u""_s, u"2"_s)});
    EXPECT_FALSE(wanted(0, config));
    lists(1, {member(u"5.35.4"_s, u"1"_s), member(u"5.35.4"_s, u"2"_s)});
    for (std::size_t i = 0; i < 3; ++i)
        EXPECT_TRUE(wanted(i, config));

    ran(0, config, 1s);
    ran(0, u"ping"_s, 60s);
    EXPECT_FALSE(wanted(0, config));
    ran(0, u"ping"_s, 61s);
    EXPECT_TRUE(wanted(0, config));
    facts[0].reachability.kind = Reachability::Kind::Down;
    EXPECT_FALSE(wanted(0, config));
    EXPECT_TRUE(wanted(2, config));
    // The list of a node that is gone says nothing.
    facts[1].reachability.kind = Reachability::Kind::Down;
    EXPECT_FALSE(wanted(2, config));
}

TEST_F(ProbeSelection, TheWholeConfigurationSoonerOnceANewerHashHasOutdatedIt)
{
    lists(1, {member(u"5.35.4"_s, u"1"_s), member(u"5.35.4"_s, u"2"_s)});
    ran(0, config, 1s);
    facts[0].config = Known<ConfigFact>{{}, TimePoint(1s), config, false};
    ran(0, u"ping"_s, 15s);
    EXPECT_FALSE(wanted(0, config));
    ran(0, u"ping"_s, 16s); // the file's interval
    EXPECT_TRUE(wanted(0, config));
    facts[0].config->isCurrent = true;
    EXPECT_FALSE(wanted(0, config));
}

TEST_F(ProbeSelection, TheWholeConfigurationOnceClientHashesOfOneVersionDiffer)
{
    facts[2].identity->value.clientConfigHash = u"bb"_s;
    EXPECT_TRUE(wanted(0, config));
    facts[2].identity->value.version = u"5.36.1"_s;
    EXPECT_FALSE(wanted(0, config));
    facts[2].identity->value.version = u"5.35.4"_s;
    facts[2].identity->isCurrent = false;
    EXPECT_FALSE(wanted(0, config));
}

TEST_F(ProbeSelection, NothingOfAnUnknownTarget)
{
    const std::vector<const TargetFacts *> none(4, nullptr);
    const Product &product = *productNamed(u"mattermost"_s);
    EXPECT_FALSE(product.wanted(*probeNamed(file, TargetId{0}, enhanced), file, none));
    EXPECT_FALSE(product.wanted(*probeNamed(file, TargetId{0}, config), file, {}));
}

TEST_F(ProbeSelection, ANodeIsAskedForItsHostNameOnlyWhileNobodyKnowsWhoItIs)
{
    const QString hello = u"websocket.hello"_s;
    EXPECT_FALSE(wanted(0, hello));
    facts[0].isUnidentified = true;
    EXPECT_TRUE(wanted(0, hello));
    EXPECT_FALSE(wanted(1, hello));
    ran(0, hello, 0s);
    ran(0, u"ping"_s, 5min);
    EXPECT_FALSE(wanted(0, hello)) << "an older server does not say it";
    ran(0, u"ping"_s, 10min);
    EXPECT_TRUE(wanted(0, hello));
    facts[0].hostname = {{u"7917b92f9e4c"_s}, start, hello, true};
    EXPECT_FALSE(wanted(0, hello));
}

TEST_F(ProbeSelection, MoreConnectionsThroughTheProxyWhileANodeSeemsLeftOut)
{
    const QString burst = u"proxy.spread.burst"_s;
    EXPECT_FALSE(wanted(3, burst));
    facts[3].isShareDoubtful = true;
    EXPECT_TRUE(wanted(3, burst));
    EXPECT_FALSE(wanted(3, u"proxy.spread.websocket.burst"_s));
    ran(3, burst, 60s);
    ran(3, u"ping"_s, 70s);
    EXPECT_FALSE(wanted(3, burst)) << "once in an interval";
    ran(3, u"ping"_s, 75s);
    EXPECT_TRUE(wanted(3, burst));
}
