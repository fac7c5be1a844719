// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "PlanBench.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::Contains;
using testing::Not;
using Decision = Plan::Decision;

Plan planned(PlanInput input)
{
    input.product = u"gitlab"_s;
    return makePlan(input, builtIn(u"gitlab"_s));
}

QStringList notesOf(const Plan &plan)
{
    QStringList ids;
    for (const PlanNote &row : plan.notes)
        ids.append(row.note.id);
    return ids;
}

TEST(GitLabPlan, StopsWhereTheDatabaseIsMigrated)
{
    const Plan plan = planned(withInterruption(upgrade({u"17.3.7"_s}, u"18.5.2"_s)));
    EXPECT_EQ(plan.decision, Decision::Refuse);
    EXPECT_EQ(codes(plan.reasons).front(), u"plan.required_stop"_s);
    EXPECT_EQ(path(plan), (QStringList{u"17.5.5"_s, u"17.8.7"_s, u"17.11.7"_s, u"18.2.8"_s, u"18.5.2"_s}));
}

TEST(GitLabPlan, BetweenTwoStopsItIsOneStep)
{
    const Plan plan = planned(withInterruption(upgrade({u"18.2.6"_s}, u"18.5.2"_s)));
    EXPECT_EQ(plan.decision, Decision::Go);
    EXPECT_EQ(path(plan), QStringList{u"18.5.2"_s});
    EXPECT_EQ(path(planned(withInterruption(upgrade({u"18.3.0"_s}, u"18.4.1"_s)))), QStringList{u"18.4.1"_s});
}

TEST(GitLabPlan, StopsForSomeAreAnsweredOrAsked)
{
    PlanInput input = withInterruption(upgrade({u"15.0.5"_s}, u"15.4.6"_s));
    const Plan asked = planned(input);
    EXPECT_EQ(asked.decision, Decision::Warn);
    EXPECT_EQ(codes(asked.reasons), QStringList{u"plan.possible_stop"_s});
    EXPECT_EQ(path(asked), (QStringList{u"15.1.6"_s, u"15.4.6"_s}));
    input.facts = {{u"webNodes"_s, u"several"_s}};
    EXPECT_EQ(planned(input).decision, Decision::Refuse);
    input.facts = {{u"webNodes"_s, u"one"_s}};
    EXPECT_EQ(planned(input).decision, Decision::Go);
    EXPECT_EQ(path(planned(input)), QStringList{u"15.4.6"_s});
}

TEST(GitLabPlan, WithoutDowntimeItTakesEveryMinor)
{
    const Plan plan = planned(upgrade({u"17.10.3"_s}, u"18.2.6"_s));
    EXPECT_EQ(plan.decision, Decision::Refuse);
    EXPECT_THAT(codes(plan.reasons), Contains(u"plan.rolling_distance"_s));
    EXPECT_EQ(path(plan), (QStringList{u"17.11.7"_s, u"18.0.6"_s, u"18.1.6"_s, u"18.2.6"_s}));
    EXPECT_EQ(notesOf(plan), (QStringList{u"postgresql-16"_s, u"pipelines-mixed-17-18"_s}));
    EXPECT_EQ(planned(upgrade({u"18.1.6"_s}, u"18.2.2"_s)).decision, Decision::Refuse);
    EXPECT_EQ(planned(withInterruption(upgrade({u"18.1.6"_s}, u"18.2.2"_s))).decision, Decision::Go);
    EXPECT_EQ(planned(upgrade({u"18.1.1"_s}, u"18.2.6"_s)).decision, Decision::Go);
}

TEST(GitLabPlan, ShowsTheKnownFaultsOfAStep)
{
    EXPECT_EQ(notesOf(planned(upgrade({u"18.4.1"_s}, u"18.5.1"_s))), QStringList{u"health-404-18-5"_s});
    EXPECT_EQ(notesOf(planned(upgrade({u"18.4.1"_s}, u"18.5.2"_s))), QStringList());
    EXPECT_EQ(notesOf(planned(upgrade({u"18.11.7"_s}, u"19.0.1"_s))),
              (QStringList{u"blocked-without-keys"_s, u"old-distributions"_s, u"registry-s3-driver"_s,
                           u"webhook-timestamps"_s}));
    EXPECT_EQ(notesOf(planned(upgrade({u"18.11.9"_s}, u"19.0.1"_s))),
              (QStringList{u"old-distributions"_s, u"registry-s3-driver"_s, u"webhook-timestamps"_s}));
    EXPECT_EQ(notesOf(planned(upgrade({u"19.4.5"_s}, u"19.6.0"_s))),
              (QStringList{u"duo-checkpoints"_s, u"kas-grpc"_s, u"service-ping-secret"_s, u"nginx-zero-buffers"_s}));
    EXPECT_EQ(codes(planned(upgrade({u"19.2.6"_s}, u"19.3.2"_s)).reasons),
              QStringList{u"plan.audit_streaming_fills_redis"_s});
    EXPECT_EQ(planned(upgrade({u"19.2.6"_s}, u"19.3.8"_s)).decision, Decision::Go);
}

TEST(GitLabPlan, NamesTheFixForAFaultyRelease)
{
    for (const auto &[from, to, fixed] : {std::tuple(u"16.11.10"_s, u"17.1.1"_s, u"17.1.2"_s),
                                          {u"18.2.8"_s, u"18.4.2"_s, u"18.4.4"_s},
                                          {u"18.8.11"_s, u"18.11.1"_s, u"18.11.2"_s}})
        EXPECT_EQ(planned(withInterruption(upgrade({from}, to))).reasons.at(0).values.value(u"remedy"_s),
                  u"Go to %1 or later."_s.arg(fixed));
    EXPECT_EQ(codes(planned(upgrade({u"18.2.8"_s}, u"18.3.99"_s)).reasons), QStringList{u"plan.release_unknown"_s});
}

TEST(GitLabPlan, OnlyTheMajorOfABundledPostgreSqlCounts)
{
    PlanInput input = withInterruption(upgrade({u"16.11.10"_s}, u"17.3.7"_s));
    input.facts = {{u"PostgreSQL"_s, u"14"_s}, {u"PostgreSQL.version"_s, u"14.17"_s}};
    EXPECT_THAT(codes(planned(input).reasons), Not(Contains(u"plan.minimum"_s)));
    input.facts.insert(u"PostgreSQL.version"_s, u"14.11"_s);
    EXPECT_THAT(codes(planned(input).reasons), Contains(u"plan.minimum"_s));
    input.facts.insert(u"database"_s, u"local"_s);
    EXPECT_THAT(codes(planned(input).reasons), Not(Contains(u"plan.minimum"_s)));
}

TEST(GitLabPlan, OtherSoftwareHasToBeNewEnough)
{
    const auto minimums = [](const QString &from, const QString &to) {
        QStringList list;
        for (const PlanReason &reason : planned(upgrade({from}, to)).reasons) {
            if (reason.kind == PlanReason::Kind::Minimum)
                list.append(reason.values.value(u"software"_s) + u' ' + reason.values.value(u"version"_s));
        }
        return list;
    };
    EXPECT_EQ(minimums(u"17.11.2"_s, u"18.0.1"_s), QStringList{u"PostgreSQL 16.5"_s});
    EXPECT_EQ(minimums(u"18.11.9"_s, u"19.0.1"_s), (QStringList{u"PostgreSQL 17"_s, u"Redis 7"_s}));
    EXPECT_EQ(minimums(u"18.0.1"_s, u"18.1.1"_s), QStringList());
    EXPECT_EQ(minimums(u"15.11.13"_s, u"16.1.0"_s), QStringList{u"PostgreSQL 13.6"_s});
}

TEST(GitLabPlan, NamesThePostgreSqlOfEachMajorOnTheWay)
{
    PlanInput input = withInterruption(upgrade({u"15.11.13"_s}, u"18.2.6"_s));
    const auto needs = [&input](PlanReason::Kind kind) {
        QStringList list;
        for (const PlanReason &reason : planned(input).reasons) {
            if (reason.kind == kind)
                list.append(reason.values.value(u"release"_s) + u": "_s + reason.values.value(u"version"_s));
        }
        return list.join(u", "_s);
    };
    EXPECT_EQ(needs(PlanReason::Kind::Minimum), u"16.0: 13.6, 17.0: 14.14, 18.0: 16.5"_s);
    input.facts.insert(u"PostgreSQL"_s, u"15"_s);
    EXPECT_EQ(needs(PlanReason::Kind::Minimum), QString());
    EXPECT_EQ(needs(PlanReason::Kind::MinimumUnmet), u"18.0: 16.5"_s);
}

// Over all pairs of stops: none that everybody needs is left out, and every stage goes up.
TEST(GitLabPlan, NoPathPassesARequiredStop)
{
    const std::vector<RequiredStop> &stops = builtIn(u"gitlab"_s).stops;
    for (const RequiredStop &from : stops) {
        for (const RequiredStop &to : stops) {
            if (to.minor <= from.minor)
                continue;
            for (const bool isRolling : {true, false}) {
                const PlanInput input = upgrade({from.minor.toString()}, to.minor.toString());
                const Plan plan = planned(isRolling ? input : withInterruption(input));
                QStringList lines;
                Version before = from.minor;
                for (const PlanStage &stage : plan.path) {
                    EXPECT_LT(before, stage.version);
                    before = stage.version;
                    lines.append(stage.version.release());
                }
                EXPECT_EQ(before, to.minor);
                for (const RequiredStop &stop : stops) {
                    if (from.minor < stop.minor && stop.minor <= to.minor)
                        ASSERT_TRUE(lines.contains(stop.minor.release()))
                            << way(from.minor.toString(), to.minor.toString());
                }
            }
        }
    }
}

TEST(GitLabPlan, HostileVersionsAreBounded)
{
    const Plan plan = planned(upgrade({u"0.0.1"_s}, u"999999.0.0"_s));
    EXPECT_LE(plan.path.size(), 501u);
    EXPECT_NE(plan.decision, Decision::Go);
    EXPECT_LE(planned(upgrade({u"19.2.0"_s}, u"19.999999.0"_s)).path.size(), 20u);
    EXPECT_THAT(codes(planned(upgrade({u"19.10.0"_s}, u"20.1.0"_s)).reasons), Contains(u"plan.release_unknown"_s));
    EXPECT_THAT(codes(planned(upgrade({u"17.10.0"_s}, u"17.12.0"_s)).reasons), Contains(u"plan.release_unknown"_s));
    EXPECT_THAT(codes(planned(upgrade({u"17.10.0"_s}, u"17.11.0"_s)).reasons),
                Not(Contains(u"plan.release_unknown"_s)));
}

} // namespace
} // namespace rollcall::test
