// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/UpgradeRules.h"

#include "PlanBench.h"

#include <algorithm>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::Contains;
using testing::Not;
using Decision = Plan::Decision;

Plan planned(const PlanInput &input)
{
    return makePlan(input, mattermost());
}

TEST(Plan, AStepToTheNextReleaseIsAGo)
{
    const Plan plan = planned(upgrade({u"10.11.2"_s}, u"10.12.0"_s));
    EXPECT_EQ(plan.decision, Decision::Go);
    EXPECT_EQ(codes(plan.reasons), QStringList());
    EXPECT_EQ(path(plan), QStringList{u"10.12.0"_s});
    EXPECT_EQ(plan.from, version(u"10.11.2"_s));
    EXPECT_EQ(codes(plan.remarks), QStringList{u"plan.newer_patch"_s});
    EXPECT_EQ(planned(upgrade({u"11.9.0"_s}, u"11.9.1"_s)).decision, Decision::Go);
}

TEST(Plan, WithoutALegalWayItLeadsToTheNextExtendedRelease)
{
    for (const bool isRolling : {true, false}) {
        const PlanInput input = upgrade({u"10.11.17"_s}, u"10.12.4"_s);
        const Plan plan = planned(isRolling ? input : withInterruption(input));
        EXPECT_EQ(plan.decision, Decision::Refuse);
        EXPECT_EQ(path(plan), QStringList{u"11.7.13"_s});
        EXPECT_EQ(codes(plan.reasons).front(), u"plan.migration_number_clash"_s);
        EXPECT_THAT(codes(plan.reasons), Contains(u"plan.other_target"_s));
        EXPECT_FALSE(plan.reasons.front().source.isEmpty());
        // What the way there needs, not the one that was asked for.
        EXPECT_THAT(codes(plan.reasons), Contains(u"plan.minimum"_s));
        EXPECT_FALSE(plan.notes.empty());
    }
}

TEST(Plan, RollingGoesOneReleaseAtATimeOrOverExtendedOnes)
{
    const Plan far = planned(upgrade({u"11.1.3"_s}, u"11.4.5"_s));
    EXPECT_EQ(far.decision, Decision::Refuse);
    EXPECT_EQ(codes(far.reasons), QStringList{u"plan.rolling_distance"_s});
    EXPECT_EQ(path(far), (QStringList{u"11.2.4"_s, u"11.3.3"_s, u"11.4.5"_s}));
    // The same with interruption is one step.
    const Plan interrupted = planned(withInterruption(upgrade({u"11.1.3"_s}, u"11.4.5"_s)));
    EXPECT_EQ(interrupted.decision, Decision::Go);
    EXPECT_EQ(path(interrupted), QStringList{u"11.4.5"_s});

    const Plan extended = planned(upgrade({u"10.11.15"_s}, u"11.7.9"_s));
    EXPECT_EQ(extended.decision, Decision::Warn);
    EXPECT_THAT(codes(extended.reasons), Contains(u"plan.extended_together"_s));
    EXPECT_EQ(path(extended), QStringList{u"11.7.9"_s});
    EXPECT_EQ(path(planned(upgrade({u"9.11.18"_s}, u"11.8.5"_s))),
              (QStringList{u"10.5.14"_s, u"10.11.26"_s, u"11.7.13"_s, u"11.8.5"_s}));
}

TEST(Plan, StopsAtEachExtendedRelease)
{
    const Plan plan = planned(withInterruption(upgrade({u"9.5.14"_s}, u"11.8.5"_s)));
    EXPECT_EQ(plan.decision, Decision::Warn);
    EXPECT_THAT(codes(plan.reasons), Contains(u"plan.passes_extended_release"_s));
    EXPECT_EQ(path(plan), (QStringList{u"9.11.18"_s, u"10.5.14"_s, u"10.11.26"_s, u"11.7.13"_s, u"11.8.5"_s}));
    EXPECT_EQ(path(planned(withInterruption(upgrade({u"5.27.1"_s}, u"7.8.15"_s)))),
              (QStringList{u"5.37.10"_s, u"7.1.9"_s, u"7.8.15"_s}));
}

TEST(Plan, NothingToDoAndDowngradesAreRefused)
{
    const Plan done = planned(upgrade({u"11.7.9"_s}, u"11.7.9"_s));
    EXPECT_EQ(done.decision, Decision::Refuse);
    EXPECT_EQ(codes(done.reasons), QStringList{u"plan.nothing_to_do"_s});
    EXPECT_EQ(path(done), QStringList());
    const Plan back = planned(upgrade({u"11.7.9"_s}, u"11.7.8"_s));
    EXPECT_EQ(back.decision, Decision::Refuse);
    EXPECT_EQ(codes(back.reasons), QStringList{u"plan.downgrade"_s});
    // One node is ahead already.
    EXPECT_EQ(codes(planned(upgrade({u"11.7.9"_s, u"11.8.5"_s}, u"11.7.9"_s)).reasons),
              QStringList{u"plan.downgrade"_s});
}

TEST(Plan, WhatIsNotKnownIsNeverAGo)
{
    const Plan none = planned(upgrade({{}}, u"11.7.9"_s));
    EXPECT_EQ(none.decision, Decision::Warn);
    EXPECT_EQ(codes(none.reasons), QStringList{u"plan.version_unknown"_s});
    EXPECT_EQ(none.from, std::nullopt);
    EXPECT_EQ(path(none), QStringList());
    const Plan some = planned(upgrade({u"11.7.9"_s, {}}, u"11.7.9"_s));
    EXPECT_EQ(some.decision, Decision::Warn);
    EXPECT_EQ(codes(some.reasons), QStringList{u"plan.version_unknown"_s});
    EXPECT_EQ(path(some), QStringList{u"11.7.9"_s});
    EXPECT_EQ(planned(upgrade({u"11.9.0"_s, {}}, u"11.9.1"_s)).decision, Decision::Warn);
}

TEST(Plan, AnUpgradeThatStoppedHalfWayIsFinishedFirst)
{
    const Plan resumed = planned(upgrade({u"11.3.3"_s, u"11.4.5"_s}, u"11.4.5"_s));
    EXPECT_EQ(codes(resumed.reasons), QStringList{u"plan.versions_differ"_s});
    EXPECT_EQ(path(resumed), QStringList{u"11.4.5"_s});
    // Three versions at once would be too far apart.
    const Plan onwards = planned(upgrade({u"11.3.3"_s, u"11.4.5"_s}, u"11.5.7"_s));
    EXPECT_EQ(onwards.decision, Decision::Refuse);
    EXPECT_EQ(path(onwards), (QStringList{u"11.4.5"_s, u"11.5.7"_s}));
}

TEST(Plan, TargetsThatTheTableLacksAreSaidToBeUnknown)
{
    for (const QString &to : {u"11.10.7"_s, u"11.11.9"_s}) {
        const Plan plan = planned(upgrade({u"11.10.0"_s}, to));
        EXPECT_EQ(plan.decision, Decision::Warn);
        EXPECT_EQ(codes(plan.reasons), QStringList{u"plan.release_unknown"_s});
        EXPECT_EQ(path(plan), QStringList{to});
    }
    const Plan beyond = planned(upgrade({u"11.10.0"_s}, u"14.0.0"_s));
    EXPECT_EQ(beyond.decision, Decision::Refuse);
    EXPECT_EQ(path(beyond), QStringList());
    EXPECT_THAT(codes(beyond.reasons), Contains(u"plan.no_path"_s));
    const Plan cancelled = planned(upgrade({u"7.5.2"_s}, u"7.6.0"_s));
    EXPECT_EQ(cancelled.decision, Decision::Refuse);
    EXPECT_THAT(codes(cancelled.reasons), Contains(u"plan.never_released"_s));
    EXPECT_EQ(path(cancelled), (QStringList{u"7.7.4"_s, u"7.8.15"_s}));
}

TEST(Plan, WarnsOfARunningPatchThatTheTableLacks)
{
    EXPECT_EQ(codes(planned(withInterruption(upgrade({u"11.7.15"_s}, u"11.8.5"_s))).reasons),
              QStringList{u"plan.start_unknown"_s});
    EXPECT_EQ(planned(withInterruption(upgrade({u"11.7.13"_s}, u"11.8.5"_s))).decision, Decision::Go);
}

TEST(Plan, VersionsFromBeforeTheTableLackTheirNotes)
{
    PlanInput input = upgrade({u"5.35.4"_s}, u"5.36.0"_s);
    input.facts = {{u"gossip"_s, u"true"_s}};
    const Plan plan = planned(input);
    EXPECT_EQ(codes(plan.reasons), QStringList{u"plan.notes_missing"_s});
    EXPECT_EQ(path(plan), QStringList{u"5.36.0"_s});
}

TEST(Plan, AChangeOfGossipEncryptionNeedsAFullStop)
{
    for (const QString &setting :
         {u"ClusterSettings.EnableGossipEncryption"_s, u"ClusterSettings.EnableExperimentalGossipEncryption"_s}) {
        PlanInput input = upgrade({u"11.9.0"_s}, u"11.9.1"_s);
        input.changedSettings = {setting};
        EXPECT_EQ(codes(planned(input).reasons), QStringList{u"plan.gossip_encryption"_s});
        EXPECT_EQ(planned(input).decision, Decision::Refuse);
        EXPECT_EQ(planned(withInterruption(input)).decision, Decision::Go);
        input.changedSettings = {u"ServiceSettings.SiteURL"_s};
        EXPECT_EQ(planned(input).decision, Decision::Go);
    }
}

TEST(Plan, MySqlEndsBefore11)
{
    PlanInput input = withInterruption(upgrade({u"10.5.14"_s}, u"11.7.9"_s));
    input.facts = {{u"SqlSettings.DriverName"_s, u"mysql"_s}};
    const Plan plan = planned(input);
    EXPECT_EQ(plan.decision, Decision::Refuse);
    EXPECT_THAT(codes(plan.reasons), Contains(u"plan.mysql"_s));
    EXPECT_EQ(path(plan), QStringList{u"10.11.26"_s});
    // PostgreSQL's age is no question here.
    EXPECT_THAT(codes(plan.reasons), Not(Contains(u"plan.minimum"_s)));
}

TEST(Plan, WhereTheDocumentsDisagreeBothAreShown)
{
    const auto disagreements = [](const QString &from, const QString &to) {
        QStringList ids;
        for (const PlanReason &reason : planned(withInterruption(upgrade({from}, to))).reasons) {
            if (reason.kind == PlanReason::Kind::Disagreement) {
                EXPECT_EQ(reason.weight, PlanReason::Weight::Warning);
                EXPECT_THAT(reason.source.toStdString(), testing::HasSubstr("; "));
                ids.append(reason.id);
            }
        }
        return ids;
    };
    EXPECT_EQ(disagreements(u"10.12.4"_s, u"11.0.7"_s), QStringList{u"postgres_14"_s});
    EXPECT_EQ(disagreements(u"10.12.4"_s, u"11.7.9"_s), QStringList());
    EXPECT_EQ(disagreements(u"10.11.17"_s, u"11.8.0"_s), QStringList{u"repaired_targets"_s});
    EXPECT_EQ(disagreements(u"10.11.16"_s, u"10.12.4"_s), QStringList{u"first_clashing_patch"_s});
    EXPECT_EQ(disagreements(u"10.11.17"_s, u"10.12.4"_s), QStringList());
}

TEST(Plan, ShowsTheNotesOfExactlyThisPathWithWhatIsToBeDoneFirst)
{
    const Plan plan = planned(upgrade({u"10.11.15"_s}, u"11.7.9"_s));
    ASSERT_EQ(plan.notes.size(), 38u);
    EXPECT_TRUE(std::is_sorted(plan.notes.begin(), plan.notes.end(),
                               [](const PlanNote &a, const PlanNote &b) { return a.part < b.part; }));
    for (const PlanNote &row : plan.notes)
        EXPECT_EQ(row.part == PlanNote::Part::Before, !row.note.before.isEmpty() && row.note.id != u"translation-state")
            << row.note.id.toStdString();
    EXPECT_EQ(plan.changelog.size(), 4u);
}

TEST(Plan, TheClusterAnswersWhatItCan)
{
    PlanInput input = upgrade({u"10.11.15"_s}, u"11.7.9"_s);
    const auto find = [&input](const QString &id) {
        const Plan plan = planned(input);
        const auto found = std::find_if(plan.notes.begin(), plan.notes.end(),
                                        [&id](const PlanNote &row) { return row.note.id == id; });
        EXPECT_NE(found, plan.notes.end());
        return *found;
    };
    EXPECT_TRUE(find(u"mysql-removed"_s).isAsked);
    EXPECT_TRUE(find(u"bleve-removed"_s).isAsked);
    input.facts = {{u"SqlSettings.DriverName"_s, u"postgres"_s},
                   {u"BleveSettings.EnableIndexing"_s, u"true"_s},
                   {u"edition"_s, u"enterprise"_s}};
    EXPECT_EQ(find(u"mysql-removed"_s).part, PlanNote::Part::NotConcerned);
    EXPECT_EQ(find(u"gitlab-sso-team"_s).part, PlanNote::Part::NotConcerned);
    EXPECT_FALSE(find(u"bleve-removed"_s).isAsked);
    EXPECT_EQ(find(u"bleve-removed"_s).part, PlanNote::Part::Before);
    // The driver is known, PostgreSQL's version is not.
    EXPECT_TRUE(find(u"postgres-14"_s).isAsked);
}

TEST(Plan, SaysWhatFailsWhileTwoVersionsRun)
{
    PlanInput input = upgrade({u"11.7.9"_s}, u"11.8.5"_s);
    EXPECT_EQ(codes(planned(input).reasons), QStringList{u"plan.rolling_fault"_s});
    EXPECT_EQ(codes(planned(withInterruption(input)).reasons), QStringList());
    input.nodes.resize(1); // nobody to run together with
    EXPECT_EQ(codes(planned(input).reasons), QStringList());
}

TEST(Plan, EachNoteNamesTheStageThatBringsIt)
{
    const Plan plan = planned(withInterruption(upgrade({u"10.5.14"_s}, u"11.7.9"_s)));
    ASSERT_EQ(path(plan), (QStringList{u"10.11.26"_s, u"11.7.9"_s}));
    for (const PlanNote &row : plan.notes) {
        if (row.note.id == u"postgres-14")
            EXPECT_EQ(row.stage.toString(), u"11.7.9"_s);
        if (row.note.id == u"postgres-13" || row.note.id == u"threadmemberships-cleanup")
            EXPECT_EQ(row.stage.toString(), u"10.11.26"_s);
    }
}

/// Whether the path arrives; each of its steps is judged once more.
bool arrives(const Version &from, const Version &to, bool isMixed)
{
    Version here = from;
    for (const Version &stage : pathTo(mattermost(), {from}, to, isMixed, {})) {
        EXPECT_LT(here, stage);
        for (const Obstacle &obstacle : obstaclesOf(mattermost(), {here, stage, isMixed}, {}))
            EXPECT_NE(obstacle.weight, PlanReason::Weight::Refusal)
                << way(here.toString(), stage.toString()) << ": " << obstacle.rule;
        here = stage;
    }
    EXPECT_TRUE(here == from || here == to) << way(from.toString(), to.toString());
    return here == to;
}

TEST(Plan, NoPathBetweenAnyTwoReleasesHasAStepThatIsRefused)
{
    int paths = 0;
    int pairs = 0;
    for (const Release &from : mattermost().releases) {
        for (const Release &to : mattermost().releases) {
            if (to.minor <= from.minor)
                continue;
            pairs += 2;
            paths += arrives(from.latest, to.latest, true) ? 1 : 0;
            paths += arrives(from.latest, to.latest, false) ? 1 : 0;
        }
    }
    // From 10.11.23 nothing leads to 10.12 and to 11.0 up to 11.5, neither way.
    EXPECT_GT(paths, pairs * 3 / 4);
}

TEST(Plan, WhatWasCheckedBeforeCounts)
{
    const Plan plan = planned(upgrade({u"11.9.0"_s}, u"11.9.1"_s));
    const auto with = [&plan](Check::Result result, bool isBlocking) {
        Check check;
        check.result = result;
        check.isBlocking = isBlocking;
        return decisionWith(plan, {check});
    };
    EXPECT_EQ(with(Check::Result::Pass, true), Decision::Go);
    EXPECT_EQ(with(Check::Result::Unknown, true), Decision::Warn);
    EXPECT_EQ(with(Check::Result::Warn, true), Decision::Warn);
    EXPECT_EQ(with(Check::Result::Fail, false), Decision::Warn);
    EXPECT_EQ(with(Check::Result::Fail, true), Decision::Refuse);
}

} // namespace
} // namespace rollcall::test
