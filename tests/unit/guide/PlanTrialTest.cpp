// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "RolloutBench.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/PlanPage.h"
#include "guide/plan/TrialWording.h"
#include "support/SampleTrial.h"
#include "trial/TrialReader.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

class TriedPlans : public testing::Test
{
protected:
    std::string page(const QString &from = u"10.11.15"_s, const QString &to = u"11.7.13"_s)
    {
        for (auto &node : bench.cluster.nodes)
            node.version = from;
        ClusterState state = *bench.cluster.sweep();
        for (TargetStatePtr &target : state.targets) {
            auto copy = std::make_shared<TargetState>(*target);
            copy->facts.schema = Known<SchemaFact>{schema, {}, {}, true};
            target = copy;
        }
        made = prepare(state,
                       {.choices = {.procedure = procedure, .to = to},
                        .trial = isGiven ? std::optional(trial) : std::nullopt,
                        .lastTrial = trial},
                       rules);
        return planPage(made, outlineOf(made, {}), {}, PlanForm::Brief).toStdString();
    }

    RolloutBench bench{3};
    const GuideRules rules = GuideRules::load(u"mattermost"_s);
    QString procedure = u"upgrade"_s;
    SchemaFact schema{u"3"_s, {1, 2, 3}, u"newest"_s};
    TrialResult trial = sampleTrial();
    bool isGiven = true; ///< or only remembered
    Preparation made;
};

TEST_F(TriedPlans, MeasurementsReplaceTheGuesses)
{
    const std::string text = page();
    for (const char *part : {"For about 40 s, users cannot read or write channels.", "about 1 s, users cannot write to",
                             "It takes at least 12 min", "deletes the thread memberships", "were not tried"})
        EXPECT_THAT(text, HasSubstr(part));
    EXPECT_THAT(text, Not(HasSubstr("A trial measures")));
    EXPECT_EQ(toJson(made.plan).value(u"blocked")[0][u"seconds"], 40);
    procedure = u"upgrade-with-downtime"_s;
    trial.reversible = false;
    EXPECT_THAT(page(),
                testing::ContainsRegex(
                    "cut off.*Migrations took 6 min on the copy.*Restoring it took 21 min.*thread memberships"));
}

TEST_F(TriedPlans, AnswerForAReleaseBeyondTheData)
{
    trial.release = u"12.2.0"_s;
    EXPECT_THAT(page(u"12.1.0"_s, trial.release),
                testing::ContainsRegex("about 40 s.*at least 12 min.*changes to data"));
}

TEST_F(TriedPlans, NeedTheSameReleaseAndSchema)
{
    EXPECT_THAT(page(u"10.11.15"_s, u"11.7.12"_s), HasSubstr("not used: it tried 11.7.13"));
    EXPECT_THAT(page(u"10.5.0"_s), HasSubstr("but the next upgrade is to 10.11."));
    for (const SchemaFact &other : {SchemaFact{u"3"_s, {1, 2, 3}, u"other"_s},
                                    {u"4"_s, {1, 2, 4}, u"newest"_s},
                                    {u"3"_s, {1, 3}, u"newest"_s},
                                    {u"3"_s}}) {
        schema = other;
        EXPECT_THAT(page(), testing::ContainsRegex("not used.*schema.*A trial measures"));
        EXPECT_FALSE(made.plan.trial);
    }
}

TEST_F(TriedPlans, AWayOverAnExtendedReleaseSaysThatTheStepsEndThere)
{
    procedure = u"upgrade-with-downtime"_s;
    EXPECT_THAT(page(u"10.5.0"_s), testing::ContainsRegex("only lead to 10.11.[0-9]+, so plan again .* reach 11.7.13"));
    EXPECT_THAT(page(), Not(HasSubstr("Each stage")));
}

TEST_F(TriedPlans, AFailureStaysInSightForAnotherPatch)
{
    trial = sampleTrial(true);
    EXPECT_THAT(page(u"10.11.15"_s, u"11.7.12"_s), testing::ContainsRegex("not used.*195.*failed"));
}

TEST_F(TriedPlans, TheRowOfTheOthersBlocksOnlyAsLongAsTheyDo)
{
    trial.migrations = {{1, u"a"_s, 5, true, {{u"posts"_s}}},
                        {2, u"b"_s, 2, true, {{u"users"_s}}},
                        {3, u"c"_s, 9, true},
                        {4, u"d"_s, 8, true}};
    const std::vector<TrialRow> rows = trialRows(trial, 3);
    ASSERT_EQ(rows.size(), 3U);
    EXPECT_EQ(rows[1].name, u"3 c"_s);
    EXPECT_EQ(rows[2].blocks, u"Some tables, for 2 s in all"_s);
    EXPECT_FALSE(rows[2].isBlocking);
}

TEST_F(TriedPlans, AFailureBlocksUnlessItIsOfAnotherSchema)
{
    trial = sampleTrial(true);
    EXPECT_THAT(page(), testing::ContainsRegex("Refused.*195.*does not exist"));
    schema = {};
    EXPECT_THAT(page(), HasSubstr("Refused"));
    schema = {u"4"_s, {4}, u"other"_s};
    EXPECT_THAT(page(), Not(HasSubstr("Refused")));
    trial.restored = false;
    trial.schemaName.clear();
    EXPECT_THAT(page(), testing::ContainsRegex("Refused.*cannot be restored"));
}

TEST_F(TriedPlans, OnlyAFailureIsRecalledAndOnlyWhileItCounts)
{
    isGiven = false;
    EXPECT_THAT(page(), HasSubstr("Not tried on a copy"));
    trial = sampleTrial(true);
    EXPECT_THAT(page(),
                testing::ContainsRegex("Go, with warnings.*last trial of 11.7.13 failed on 2026-12-0.*not exist"));
    EXPECT_THAT(page(), Not(HasSubstr("Not tried")));
    EXPECT_THAT(page(u"10.11.15"_s, u"11.7.12"_s), Not(HasSubstr("failed")));
    schema = {u"4"_s, {4}, u"other"_s};
    EXPECT_THAT(page(), Not(HasSubstr("failed")));
}

TEST_F(TriedPlans, TheBackupsPostgreSqlMustBeNewEnough)
{
    trial.dumpPostgres = u"13.21"_s;
    EXPECT_THAT(page(), testing::ContainsRegex("Refused.*needs PostgreSQL 14 or later.*comes from PostgreSQL 13"));
    trial.dumpPostgres = u"14.2"_s;
    EXPECT_THAT(page(), Not(HasSubstr("PostgreSQL 14 or later")));
    trial.dumpPostgres = u"13.21"_s;
    schema = {u"4"_s, {4}, u"other"_s};
    EXPECT_THAT(page(), Not(HasSubstr("Refused"))) << "the backup is not of this database as it is";
}

TEST(TrialRefusal, NamesUbuntusProfileOnlyForTheErrorsThatItMends)
{
    const auto said = [](const QString &errors) {
        return trialRefusal(TrialReader().result(errors).error()).toStdString();
    };
    for (const QString &errors : {u"bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted\n"_s,
                                  u"bwrap: setting up uid map: Permission denied\n"_s})
        EXPECT_THAT(said(errors), testing::EndsWith("sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict"));
    EXPECT_THAT(said(u"bwrap: Creating new namespace failed: Operation not permitted"_s), Not(HasSubstr("AppArmor")));
}

} // namespace
} // namespace rollcall::test
