// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every fault of the built-in cluster, alone and in pairs, gives one problem that blames the right part.
#include "CheckedFault.h"
#include "WatchedFault.h"

#include <random>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

/// Nothing is wrong with these, or only while the guide is at work.
constexpr QLatin1StringView Harmless[] = {
    "inner-addresses"_L1,         "endless-log"_L1,      "token-of-viewer"_L1,   "old-version-stays"_L1,
    "migrations-slow"_L1,         "drain-ignored"_L1,    "password-guessing"_L1, "new-version-breaks-uploads"_L1,
    "new-version-slows-posts"_L1, "new-version-leaks"_L1};

bool areIndependent(const FaultRow &a, const FaultRow &b, int nodes)
{
    const auto outvotes = [nodes](const FaultRow &one, const FaultRow &other) {
        return nodes == 3 && (one.areas & (Answers | Links)) && (other.areas & (Majority | Links));
    };
    return &a != &b && (a.areas & b.areas & ~Majority) == 0 && std::max(a.areas, b.areas) < Everything &&
           !outvotes(a, b) && !outvotes(b, a);
}

class OneProblem : public testing::TestWithParam<int>
{};

/// live/board has them on three nodes.
using OneProblemAmongMany = OneProblem;

TEST_P(OneProblemAmongMany, ForEachFault)
{
    for (const FaultRow &fault : Faults)
        expectOneProblemEach(GetParam(), {&fault});
}

/// ROLLCALL_SEED draws other pairs.
TEST_P(OneProblem, ForEachOfTwoIndependentFaults)
{
    const int nodes = GetParam();
    std::mt19937 random(unsigned(nodes + qEnvironmentVariableIntValue("ROLLCALL_SEED")));
    for (int pairs = 0; pairs < 15;) {
        const FaultRow &first = Faults[random() % std::size(Faults)];
        const FaultRow &second = Faults[random() % std::size(Faults)];
        // An island or a link that begins at node1 would include node2.
        if (second.part == Part::Island || second.part == Part::Link || !areIndependent(first, second, nodes))
            continue;
        ++pairs;
        expectOneProblemEach(nodes, {&first, &second});
    }
}

TEST_P(OneProblem, AnotherVersionDoesNotEndADifferenceOfSettings)
{
    WatchedDemo watched(GetParam(), false);
    const auto isTold = [&] { return problemsOf(watched.state()).contains(u"config.mismatch: node2"_s); };
    ASSERT_TRUE(watched.demo.inject(u"config-mismatch"_s, nodeName(2)).ok());
    ASSERT_TRUE(watched.runUntil(2min, isTold));
    ASSERT_TRUE(watched.demo.inject(u"version-mismatch"_s, nodeName(2)).ok());
    EXPECT_FALSE(watched.runUntil(2min, std::not_fn(isTold)));
    EXPECT_EQ(problemsOf(watched.state()).size(), 2);
    ASSERT_TRUE(watched.demo.mend(u"version-mismatch"_s).ok());
    EXPECT_FALSE(watched.runUntil(1min, std::not_fn(isTold)));
}

TEST(OneProblemOfAll, TheImpactDoesNotDenyTheErrorsOfOneNode)
{
    WatchedDemo watched(3, false);
    ASSERT_TRUE(watched.demo.inject(u"version-mismatch"_s, nodeName(2)).ok());
    ASSERT_TRUE(watched.runUntil(2min, [&] {
        return std::ranges::count(watched.state().confirmedFindings(), Code::ErrorsAbovePeers, &Finding::code) > 0;
    }));
    EXPECT_THAT(userImpactOf(watched.state()).text.toStdString(), testing::EndsWith("requests failed."));
}

TEST(OneProblemOfAll, ARejectedTokenIsToBeReplaced)
{
    WatchedDemo watched(3, false);
    for (const int node : {1, 2, 3})
        ASSERT_TRUE(watched.demo.inject(u"token-rejected"_s, nodeName(node)).ok());
    ASSERT_TRUE(watched.runUntil(
        2min, [&] { return problemsOf(watched.state()).value(0).startsWith(u"auth.rejected: node1 node2 node3"); }));
    const ProblemStory story = storyOf(watched.state(), diagnosisOf(watched.state())->problems.front());
    EXPECT_TRUE(story.advice.at(0).text.contains(u"whether the token is still active"));
}

TEST(OneProblemOfAll, ACheckPassesWhatIsHarmless)
{
    for (const QString &fault : {u""_s, u"password-guessing"_s, u"token-of-viewer:node2"_s, u"inner-addresses:node2"_s})
        expectCheckSays(fault, {0, "", "healthy"});
}

TEST_P(OneProblem, NoneForWhatIsHarmless)
{
    WatchedDemo watched(GetParam(), false);
    for (const QLatin1StringView name : Harmless)
        ASSERT_TRUE(watched.demo.inject(name).ok());
    EXPECT_FALSE(watched.runUntil(2min, [&] { return !problemsOf(watched.state()).isEmpty(); }))
        << headlineOf(watched.state()).toStdString();
    EXPECT_EQ(std::ssize(Faults) + std::ssize(Harmless) + std::ssize(ServiceFaults) + std::ssize(ActivityFaults),
              watched.demo.faults().size())
        << "a fault has no row";
}

INSTANTIATE_TEST_SUITE_P(Three, OneProblem, testing::Values(3));
INSTANTIATE_TEST_SUITE_P(Twelve, OneProblem, testing::Values(12));
INSTANTIATE_TEST_SUITE_P(Twelve, OneProblemAmongMany, testing::Values(12));

} // namespace
} // namespace rollcall::test
