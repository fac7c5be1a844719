// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/gates/Gate.h"

#include "SimulatedCluster.h"

namespace rollcall::test {
namespace {

using Verdict = GateResult::Verdict;
constexpr auto Holds = Verdict::Holds;
constexpr auto NotYet = Verdict::NotYet;
constexpr auto Unknown = Verdict::Unknown;

class GateTest : public testing::Test
{
protected:
    Gate gate(GateKind kind, const QStringList &nodes = {u"app2"_s}, const QString &expected = {})
    {
        return {.id = u"gate"_s, .kind = kind, .nodes = nodes, .expected = expected};
    }
    GateResult judge(const Gate &asked)
    {
        m_context.since = m_since;
        m_context.before = &m_before;
        m_context.requests = &m_requests;
        return evaluateGate(asked, *m_cluster.last, m_context);
    }
    Verdict verdict(GateKind kind, const QStringList &nodes = {u"app2"_s}, const QString &expected = {})
    {
        const GateResult result = judge(gate(kind, nodes, expected));
        m_evidence = result.evidence.english();
        EXPECT_FALSE(m_evidence.isEmpty());
        EXPECT_FALSE(m_evidence.contains(u'{')) << m_evidence.toStdString();
        return result.verdict;
    }
    /// What was seen before does not count from here on.
    void begin() { m_since = m_cluster.clock.now(); }
    void sweep(int times = 1)
    {
        for (int i = 0; i < times; ++i) {
            m_cluster.sweep();
            for (const TargetStatePtr &target : m_cluster.last->targets) {
                if (const MetricsFact *metrics = current(target->facts.metrics))
                    m_requests[target->settings.name].push_back(
                        {target->facts.metrics->at, metrics->httpRequests.value_or(0), 4 * ++m_own[target->id]});
            }
        }
    }

    SimulatedCluster m_cluster{3};
    std::optional<TimePoint> m_since;
    Baseline m_before;
    std::map<QString, std::vector<RequestSample>> m_requests;
    std::map<TargetId, double> m_own; ///< sweeps, of four requests each
    GateContext m_context;
    QString m_evidence;
};

TEST_F(GateTest, StoppedIsARefusalSinceTheStepBegan)
{
    begin();
    m_cluster.clock.advance(1s);
    EXPECT_EQ(verdict(GateKind::Stopped), Unknown) << "nobody has asked since";
    sweep();
    EXPECT_EQ(verdict(GateKind::Stopped), NotYet);
    m_cluster.node(u"app2"_s).isRunning = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::Stopped), Holds) << "one refusal is enough: nobody listens there";
    EXPECT_EQ(m_evidence, u"app2 refuses connections.");
    m_cluster.start(m_cluster.node(u"app2"_s));
    sweep();
    EXPECT_EQ(verdict(GateKind::Stopped), NotYet) << "and it goes back";
}

TEST_F(GateTest, ATimeoutIsNoCleanStop)
{
    begin();
    m_cluster.node(u"app2"_s).isRunning = false;
    m_cluster.node(u"app2"_s).isHanging = true;
    sweep(3);
    EXPECT_EQ(verdict(GateKind::Stopped), NotYet);
    EXPECT_TRUE(m_evidence.contains(u"hangs")) << m_evidence.toStdString();
}

TEST_F(GateTest, BehindAJumpHostAClosedConnectionIsAllThatSshTells)
{
    begin();
    for (const bool hasJumpHost : {false, true}) {
        SimulatedCluster cluster(2);
        cluster.bench.elapsed += 15s;
        cluster.bench.fail(2, NetFailure::Closed);
        cluster.bench.fail(2, NetFailure::Closed, u"ping.enhanced"_s);
        cluster.bench.file.jumpHost = hasJumpHost ? u"admin@jump"_s : QString();
        const GateResult result = evaluateGate(gate(GateKind::Stopped), *cluster.bench.state(), {});
        EXPECT_EQ(result.verdict, hasJumpHost ? Holds : Unknown) << result.evidence.english().toStdString();
    }
}

TEST_F(GateTest, RestartedNeedsAnotherProcessSince)
{
    sweep();
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::Restarted), NotYet);
    m_cluster.node(u"app2"_s).isRunning = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::Restarted), NotYet);
    m_cluster.start(m_cluster.node(u"app2"_s));
    sweep();
    EXPECT_EQ(verdict(GateKind::Restarted), Holds);
    begin();
    sweep(2);
    EXPECT_EQ(verdict(GateKind::Restarted), NotYet) << "that was before";
}

TEST_F(GateTest, ARestartAroundTheBeginningIsNoProof)
{
    sweep();
    m_cluster.clock.advance(5s);
    begin();
    m_cluster.node(u"app2"_s).isRunning = false;
    m_cluster.start(m_cluster.node(u"app2"_s)); // between two sweeps, and the step began in between, too
    sweep();
    EXPECT_EQ(verdict(GateKind::Restarted), Unknown);
    const std::map<QString, TimePoint> stopped{{u"app2"_s, *m_since}};
    m_context.stopped = &stopped;
    EXPECT_EQ(verdict(GateKind::Restarted), Holds) << "it was seen stopped: who answers is another process";
}

TEST_F(GateTest, HealthyAsksDatabaseAndFileStore)
{
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::Healthy, {u"app1"_s, u"app2"_s}), Holds);
    EXPECT_EQ(m_evidence, u"app1 and app2 are healthy, and so are database and filestore.");
    m_cluster.node(u"app2"_s).hasDatabase = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::Healthy, {u"app1"_s, u"app2"_s}), NotYet);
    EXPECT_EQ(m_evidence, u"app2 reports a failure: database.");
    EXPECT_EQ(verdict(GateKind::Healthy, {u"app1"_s}), Holds);
}

TEST_F(GateTest, ASilentThoroughPingIsAFailure)
{
    begin();
    sweep();
    // The plain one answers on while the database hangs.
    m_cluster.bench.elapsed += 5s;
    m_cluster.bench.ping(2);
    m_cluster.bench.fail(2, NetFailure::Timeout, u"ping.enhanced"_s);
    m_cluster.bench.elapsed += 1s;
    m_cluster.bench.ping(2);
    m_cluster.last = m_cluster.bench.state();
    EXPECT_EQ(verdict(GateKind::Healthy), NotYet);
    EXPECT_TRUE(m_evidence.contains(u"hangs")) << m_evidence.toStdString();
}

TEST_F(GateTest, AnOldAnswerIsNone)
{
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::Healthy), Holds);
    m_cluster.bench.elapsed += 10min;
    m_cluster.last = m_cluster.bench.state();
    for (const GateKind kind : {GateKind::Healthy, GateKind::Version, GateKind::InCluster, GateKind::Migrations,
                                GateKind::Clocks, GateKind::Stopped, GateKind::ProxyUp})
        EXPECT_EQ(verdict(kind), Unknown) << gateKindName(kind).toStdString();
}

TEST_F(GateTest, VersionHasToBeTheExpectedOne)
{
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::Version, {u"app2"_s}, u"10.12.0"_s), NotYet);
    EXPECT_EQ(m_evidence, u"app2 runs 10.11.2.");
    m_cluster.node(u"app2"_s).version = u"10.12.0"_s;
    sweep();
    EXPECT_EQ(verdict(GateKind::Version, {u"app2"_s}, u"10.12.0"_s), Holds);
    EXPECT_EQ(verdict(GateKind::Version, {u"app1"_s, u"app2"_s}, u"10.12.0"_s), NotYet);
}

TEST_F(GateTest, OneConfigurationForEachVersion)
{
    const QStringList all{u"app1"_s, u"app2"_s, u"app3"_s};
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::SameConfiguration, all), Holds);
    m_cluster.node(u"app3"_s).version = u"10.12.0"_s; // its hash is another one by itself
    sweep();
    EXPECT_EQ(verdict(GateKind::SameConfiguration, all), Holds);
    m_cluster.node(u"app2"_s).configHash = u"other"_s;
    sweep();
    EXPECT_EQ(verdict(GateKind::SameConfiguration, all), NotYet);
}

TEST_F(GateTest, ConfigurationChangedComparesWithBefore)
{
    m_before = baselineOf(*m_cluster.last);
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::ConfigurationChanged), NotYet);
    m_cluster.node(u"app2"_s).configHash = u"new"_s;
    sweep();
    EXPECT_EQ(verdict(GateKind::ConfigurationChanged), Holds);
    m_before.clear();
    EXPECT_EQ(verdict(GateKind::ConfigurationChanged), Unknown);
    EXPECT_TRUE(judge(gate(GateKind::ConfigurationChanged, {u"app2"_s})).isForPerson) << "waiting cannot help";
}

TEST_F(GateTest, ANodeThatHadTheNewConfigurationNeedNotChange)
{
    m_cluster.node(u"app2"_s).configHash = u"new"_s;
    sweep();
    m_before = baselineOf(*m_cluster.last);
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::ConfigurationChanged), NotYet);
    m_cluster.node(u"app1"_s).configHash = u"new"_s;
    sweep();
    EXPECT_EQ(verdict(GateKind::ConfigurationChanged), Holds);
    EXPECT_EQ(verdict(GateKind::ConfigurationChanged, {u"app3"_s}), NotYet);
}

TEST_F(GateTest, MigrationsAreComparedAsASet)
{
    m_before = baselineOf(*m_cluster.last);
    begin();
    sweep();
    const QStringList both{u"app1"_s, u"app2"_s};
    EXPECT_EQ(verdict(GateKind::Migrations, both), Holds);
    m_cluster.migrate();
    sweep();
    EXPECT_EQ(verdict(GateKind::Migrations, both), Holds);
    EXPECT_EQ(m_evidence, u"All migrations from before are there. New ones: 1.");
    // A branch with a higher number that lacks an older one.
    m_cluster.node(u"app2"_s).migrations = {1, 2, 195};
    sweep();
    EXPECT_EQ(verdict(GateKind::Migrations), NotYet);
    EXPECT_TRUE(m_evidence.endsWith(u": 3.")) << m_evidence.toStdString();
    m_cluster.node(u"app2"_s).migrations = {1, 2, 3, 4, 5};
    sweep();
    EXPECT_EQ(verdict(GateKind::Migrations, both), NotYet) << "two nodes tell different ones";
}

TEST_F(GateTest, ANumberAloneDoesNotHideTheMigrations)
{
    m_before = baselineOf(*m_cluster.last);
    begin();
    sweep();
    // The client configuration tells the newest one only.
    m_cluster.bench.answer(2, u"config.client"_s, {SchemaFact{u"3"_s}});
    m_cluster.last = m_cluster.bench.state();
    EXPECT_EQ(verdict(GateKind::Migrations), Holds) << m_evidence.toStdString();
}

TEST_F(GateTest, NobodyIsAskedForMigrationsThatMayStillCome)
{
    SimulatedCluster &cluster = m_cluster;
    cluster.node(u"app2"_s).isRunning = false;
    sweep(3);
    begin();
    cluster.bench.elapsed += 1s;
    cluster.bench.ping(2);
    cluster.bench.answer(2, u"config.client"_s, {SchemaFact{u"3"_s}});
    cluster.last = cluster.bench.state();
    for (TargetSettings settings : {cluster.last->targets[1]->settings})
        ASSERT_TRUE(settings.token || settings.login) << "otherwise nothing can come";
    const GateResult result = judge(gate(GateKind::Migrations));
    EXPECT_EQ(result.verdict, Unknown);
    EXPECT_FALSE(result.isForPerson);
}

TEST_F(GateTest, MetricsThatWereNotAskedForAreNotMissing)
{
    begin();
    m_cluster.clock.advance(1s);
    EXPECT_EQ(verdict(GateKind::Goroutines), Unknown);
    EXPECT_EQ(m_evidence, u"app2 has not been asked for its metrics since.");
}

TEST_F(GateTest, InClusterIsSeenByAllAndSeesAll)
{
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::InCluster), Holds);
    EXPECT_EQ(verdict(GateKind::LeftCluster), NotYet);
    m_cluster.node(u"app2"_s).isStrange = true;
    sweep();
    EXPECT_EQ(verdict(GateKind::InCluster), NotYet);
    EXPECT_EQ(verdict(GateKind::InCluster, {u"app1"_s}), NotYet) << "app1 does not see app2, which answers";
    m_cluster.node(u"app2"_s).isRunning = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::LeftCluster), Holds);
    EXPECT_EQ(verdict(GateKind::InCluster, {u"app1"_s}), Holds) << "who is stopped is no peer";
}

TEST_F(GateTest, NoIncompleteRowPutsANodeInTheCluster)
{
    for (QString Member::*field : {&Member::address, &Member::version, &Member::configHash, &Member::hostname}) {
        begin();
        sweep();
        ASSERT_EQ(verdict(GateKind::InCluster), Holds);
        MembershipFact list = m_cluster.last->targets[0]->facts.membership->value;
        (list.members[1].*field).clear();
        m_cluster.bench.answer(1, u"cluster.status"_s, {list});
        m_cluster.last = m_cluster.bench.state();
        EXPECT_EQ(verdict(GateKind::InCluster), NotYet) << m_evidence.toStdString();
        EXPECT_EQ(verdict(GateKind::InCluster, {u"app3"_s}), Holds) << m_evidence.toStdString();
    }
}

TEST_F(GateTest, AnUnchangedListCountsAlthoughTheRulesDidNotRunAgain)
{
    begin();
    sweep();
    ClusterMoment moment;
    moment.file = m_cluster.last->file;
    m_cluster.bench.elapsed += 2min;
    for (int node = 1; node <= 3; ++node) {
        const TargetFacts &facts = m_cluster.last->targets[static_cast<std::size_t>(node - 1)]->facts;
        m_cluster.bench.answer(node, facts.health->probe, {facts.health->value});
        m_cluster.bench.answer(node, facts.membership->probe, {facts.membership->value});
    }
    moment.at = m_cluster.bench.now();
    moment.utc = m_cluster.bench.utc();
    m_cluster.last = buildClusterState(std::move(moment), m_cluster.bench.evaluator(), m_cluster.bench.evaluation);
    EXPECT_EQ(verdict(GateKind::InCluster), Holds) << m_evidence.toStdString();
}

TEST_F(GateTest, TheFirstThatRunsHasNobodyToBeSeenBy)
{
    m_cluster.node(u"app1"_s).isRunning = false;
    m_cluster.node(u"app3"_s).isRunning = false;
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::InCluster), Holds);
    m_cluster.node(u"app2"_s).isRunning = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::InCluster), NotYet) << "who is stopped itself is in no cluster";
    m_cluster.node(u"app2"_s).isRunning = true;
    m_cluster.node(u"app3"_s).isHanging = true;
    sweep();
    EXPECT_EQ(verdict(GateKind::InCluster), Unknown) << "a silent one may run";
}

TEST_F(GateTest, WhatNoTokenShowsIsForAPerson)
{
    m_cluster.tokenless = {1, 2, 3};
    begin();
    sweep();
    const GateResult result = judge(gate(GateKind::InCluster));
    EXPECT_EQ(result.verdict, Unknown);
    const Statement statement{u"ann@desk"_s, m_cluster.clock.utc(), {}};
    m_context.statement = &statement;
    EXPECT_EQ(verdict(GateKind::InCluster), Unknown) << "there is a token: an answer may still come";
    m_cluster.bench.elapsed = m_cluster.bench.elapsed + 4min;
    for (int i = 1; i <= 3; ++i)
        m_cluster.bench.ping(i);
    m_cluster.last = m_cluster.bench.state();
    const GateResult said = judge(gate(GateKind::InCluster));
    EXPECT_EQ(said.verdict, Holds);
    EXPECT_FALSE(said.isProven);
}

TEST_F(GateTest, APersonsWordNeverOutweighsWhatIsSeen)
{
    begin();
    sweep();
    const Statement statement{u"ann@desk"_s, m_cluster.clock.utc(), {}};
    m_context.statement = &statement;
    EXPECT_EQ(verdict(GateKind::Stopped), NotYet);
    EXPECT_EQ(verdict(GateKind::Version, {u"app2"_s}, u"10.12.0"_s), NotYet);
}

TEST_F(GateTest, OutOfTheProxyTakesTwentyConnectionsSinceThen)
{
    begin();
    EXPECT_EQ(verdict(GateKind::OutOfProxy), Unknown);
    EXPECT_EQ(wantedFor(gate(GateKind::OutOfProxy), *m_cluster.last, m_context),
              std::set{m_cluster.bench.file.proxyId()});
    sweep();
    EXPECT_EQ(verdict(GateKind::OutOfProxy), NotYet);
    m_cluster.node(u"app2"_s).isInProxy = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::OutOfProxy), Holds);
    EXPECT_EQ(m_evidence, u"None of the last 20 new connections through the proxy reached app2.");
    EXPECT_EQ(verdict(GateKind::InProxy), NotYet);
    EXPECT_TRUE(wantedFor(gate(GateKind::OutOfProxy), *m_cluster.last, m_context).empty());
    begin();
    m_cluster.clock.advance(1ms);
    EXPECT_EQ(verdict(GateKind::OutOfProxy), Unknown) << "those were before";
    m_cluster.node(u"app2"_s).isInProxy = true;
    sweep();
    EXPECT_EQ(verdict(GateKind::OutOfProxy), NotYet);
    EXPECT_EQ(verdict(GateKind::InProxy), Holds);
}

TEST_F(GateTest, ConnectionsThatCannotBeAttributedSayNothing)
{
    m_cluster.doesProxyTell = false;
    begin();
    m_cluster.node(u"app2"_s).isInProxy = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::OutOfProxy), Unknown);
    EXPECT_FALSE(judge(gate(GateKind::OutOfProxy)).isForPerson) << "the counters may still tell";
    sweep(6);
    m_requests.clear();
    EXPECT_TRUE(judge(gate(GateKind::OutOfProxy)).isForPerson);
    EXPECT_EQ(verdict(GateKind::InProxy), Unknown);
}

TEST_F(GateTest, DrainedCountsRequestsOfOthers)
{
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::Drained), Unknown) << "one number is no rate";
    sweep(3);
    EXPECT_EQ(verdict(GateKind::Drained), NotYet);
    m_cluster.node(u"app2"_s).isInProxy = false;
    sweep(4);
    EXPECT_EQ(verdict(GateKind::Drained), Holds);
    EXPECT_TRUE(m_evidence.contains(u"12")) << "open WebSockets are shown: " << m_evidence.toStdString();
}

TEST_F(GateTest, OwnRequestsThatTheNodeHasNotCountedYetHideNoUsers)
{
    begin();
    sweep(4);
    std::vector<RequestSample> &samples = m_requests[u"app2"_s];
    for (std::size_t i = 0; i < samples.size(); ++i)
        samples[i] = {.at = samples[i].at, .requests = 5.0 * double(i), .own = 0, .monitors = 0};
    samples.back().own = samples.back().ownDuring = 20;
    EXPECT_EQ(verdict(GateKind::Drained), NotYet);
    samples.back().ownDuring = 0;
    EXPECT_EQ(verdict(GateKind::Drained), Holds) << "all were this program's";
}

TEST_F(GateTest, GoroutinesAndClocksFollowTheWatch)
{
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::Goroutines), Holds);
    EXPECT_EQ(verdict(GateKind::Clocks), Holds);
    m_cluster.node(u"app2"_s).goroutines = 90000;
    m_cluster.node(u"app2"_s).clockOffsetMs = 9000;
    sweep(3);
    EXPECT_EQ(verdict(GateKind::Goroutines), NotYet);
    EXPECT_EQ(verdict(GateKind::Clocks), NotYet);
}

TEST_F(GateTest, ProxyDownAndUp)
{
    begin();
    sweep();
    EXPECT_EQ(verdict(GateKind::ProxyUp, {}), Holds);
    EXPECT_EQ(verdict(GateKind::ProxyDown, {}), NotYet);
    m_cluster.isProxyRunning = false;
    sweep();
    EXPECT_EQ(verdict(GateKind::ProxyUp, {}), NotYet);
    EXPECT_EQ(verdict(GateKind::ProxyDown, {}), Holds);
    // It runs, and has nobody to lead to.
    m_cluster.bench.elapsed += 15s;
    m_cluster.bench.observe(0, u"ping"_s, m_cluster.bench.outcome(Outcome::Kind::Unexpected, 502));
    m_cluster.last = m_cluster.bench.state();
    EXPECT_EQ(verdict(GateKind::ProxyDown, {}), Holds);
    EXPECT_EQ(verdict(GateKind::ProxyUp, {}), NotYet);
}

TEST_F(GateTest, ANodeThatTheFileLacksIsUnknown)
{
    begin();
    sweep();
    for (int kind = 0; kind <= static_cast<int>(GateKind::ProxyUp); ++kind) {
        if (static_cast<GateKind>(kind) != GateKind::ProxyUp && static_cast<GateKind>(kind) != GateKind::ProxyDown)
            EXPECT_EQ(verdict(static_cast<GateKind>(kind), {u"gone"_s}), Unknown) << kind;
    }
}

TEST_F(GateTest, NamesAreReadBack)
{
    for (int kind = 0; kind <= static_cast<int>(GateKind::Proved); ++kind) {
        const QString name = gateKindName(static_cast<GateKind>(kind));
        EXPECT_FALSE(name.isEmpty());
        EXPECT_EQ(gateKindFromName(name), static_cast<GateKind>(kind));
    }
    EXPECT_FALSE(gateKindFromName(u"nonsense"));
}

} // namespace
} // namespace rollcall::test
