// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What pods that come and go excuse, and what they do not.
#include "cluster/Pods.h"
#include "health/model/Workload.h"
#include "unit/health/Bench.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// app1 and app2 are old, and app3 is always new.
struct PodChurn : testing::Test
{
    Bench bench{0};
    WorkloadFact fact;

    PodChurn()
    {
        bench.file.kubernetes = {u"c"_s, u"n"_s, u"app=chat"_s};
        bench.file = withPods(bench.file, {u"app1"_s, u"app2"_s, u"app3"_s});
        fact.isListed = true;
        for (const Node &node : bench.file.nodes) {
            WorkloadFact::Pod &pod = fact.pods.emplace_back();
            pod.name = node.name;
            pod.isReady = true;
            pod.created = pod.readySince = bench.utc().addDays(-1);
        }
        bench.evaluator().expect({.works = {{u"(pods)"_s, bench.utc().addDays(1)}}});
    }
    /// The findings above a note, after the old pods have given these lists for that many minutes.
    QStringList alarms(std::initializer_list<int> first, std::initializer_list<int> second, int minutes = 2)
    {
        QStringList found;
        for (int i = 0; i < minutes; ++i) {
            bench.elapsed += std::chrono::minutes(1);
            fact.pods.back().created = fact.pods.back().readySince = bench.utc();
            bench.answer(bench.file.workloadId().value + 1, u"ping"_s, {fact});
            bench.pingAll();
            bench.listNodes(1, first);
            bench.listNodes(2, second);
            bench.listNodes(3, {3});
            found = bench.findings();
        }
        found.removeIf([](const QString &line) { return line.startsWith(u"info"); });
        return found;
    }
};

} // namespace

TEST_F(PodChurn, OldPodsMustSeeEachOther)
{
    EXPECT_EQ(alarms({1, 2, 3}, {1, 2}), lines());
    EXPECT_TRUE(alarms({1, 3}, {2}).contains(u"critical cluster.split app1,app2"));
    fact.isRolling = true;
    fact.pods.front().image = u"newer"_s;
    EXPECT_EQ(alarms({1, 3}, {2}), lines());
}

TEST_F(PodChurn, AnUnknownMemberIsExcusedForTenMinutes)
{
    EXPECT_EQ(alarms({1, 2, 3, 9}, {1, 2, 3, 9}, 10), lines());
    EXPECT_EQ(alarms({1, 2, 3, 9}, {1, 2, 3, 9}), lines("warning node.unexpected"));
}

TEST_F(PodChurn, OnlyAStatefulSetMakesItsPodsInTurn)
{
    fact.wanted = 5;
    fact.workload = u"statefulset/app"_s;
    fact.pods.back().isReady = false;
    fact.pods.back().reason = u"PodInitializing"_s;
    EXPECT_EQ(alarms({1, 2}, {1, 2}), lines());
    fact.workload = u"deployment/app"_s;
    EXPECT_EQ(alarms({1, 2}, {1, 2}), lines("critical pod.missing kubernetes"));
}

} // namespace rollcall::test
