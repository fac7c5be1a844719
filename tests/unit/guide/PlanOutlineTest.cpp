// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "PlanBench.h"
#include "RolloutBench.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/PlanPage.h"
#include "guide/rollout/Rollback.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

class PlanOutlines : public testing::Test
{
protected:
    Preparation prepared(const QString &procedure = u"upgrade"_s, const QString &from = u"10.11.15"_s)
    {
        for (auto &node : bench.cluster.nodes)
            node.version = from;
        return prepare(*bench.cluster.sweep(),
                       {.choices = {.procedure = procedure, .to = u"11.7.13"_s, .node = u"app2"_s}, .denied = denied},
                       rules);
    }
    static std::string page(const Preparation &made, PlanForm form = PlanForm::Brief)
    {
        return planPage(made, outlineOf(made, {}), {}, form).toStdString();
    }

    RolloutBench bench{3};
    QSet<QString> denied;
    const GuideRules rules = GuideRules::load(u"mattermost"_s);
};

TEST_F(PlanOutlines, OpenWithThreeAnswers)
{
    EXPECT_THAT(page(prepared()),
                testing::ContainsRegex("^Upgrade[^\n]*\nThis brings[^\n]*\nUsers may be cut off while[^\n]*\n *Some "
                                       "requests can fail[^\n]*\nIt takes at least 6 "
                                       "min.\n[^\n]*\nIt can be rolled back, but a"));
    EXPECT_THAT(page(prepared(u"upgrade-with-downtime"_s)), HasSubstr(".\nThere will be downtime"));
    EXPECT_THAT(page(prepared(u"restart"_s)), HasSubstr("nothing to undo"));
    EXPECT_THAT(page(prepared(u"remove-node"_s)), HasSubstr("rolled back step by step"));
    const Preparation made = prepared();
    EXPECT_EQ(toJson(made, outlineOf(made, {}))[u"minutes"].toInt(), 6) << "as it says";
    EXPECT_EQ(toJson(made, outlineOf(made, {.soak = std::chrono::minutes(30)}))[u"minutes"].toInt(), 90);
}

TEST_F(PlanOutlines, SayWhatAPatchFixesAndWhetherItMigrates)
{
    EXPECT_THAT(page(prepared(u"upgrade"_s, u"11.7.12"_s)),
                testing::AllOf(HasSubstr("security fixes of 1 release. The worst of them is rated"),
                               HasSubstr("name no migration"), HasSubstr("the database does not change")));
    EXPECT_THAT(page(prepared(u"upgrade"_s, u"11.7.8"_s)),
                testing::AllOf(HasSubstr("The migrations of 11.7.11 come on top"), Not(HasSubstr("does not change"))));
}

TEST(PatchContentsOfAWay, WhatIsNotListedIsUnknown)
{
    const auto security = [](const QString &from, const QString &to) {
        return PatchContents::between(mattermost(), version(from), version(to)).securityJson();
    };
    const auto known = [](int releases, const QJsonValue &highest, bool isComplete) {
        return QJsonValue(QJsonObject{{u"releases"_s, releases}, {u"highest"_s, highest}, {u"complete"_s, isComplete}});
    };
    EXPECT_EQ(security(u"10.11.24"_s, u"10.11.26"_s), known(1, u"high"_s, true));
    EXPECT_EQ(security(u"10.11.24"_s, u"10.11.25"_s), known(0, {}, true));
    EXPECT_EQ(security(u"12.0.0"_s, u"12.0.2"_s), known(1, u"medium"_s, false));
    EXPECT_TRUE(security(u"12.0.1"_s, u"12.0.2"_s).isNull());
    EXPECT_TRUE(security(u"6.6.0"_s, u"7.1.9"_s).isNull());
    EXPECT_TRUE(security(u"11.11.1"_s, u"12.0.0"_s).isNull()) << "11.11.2 came out after it";
    EXPECT_FALSE(PatchContents::between(mattermost(), {9, 5, 6}, {9, 5, 7}).keepsSchema) << "it widens a column";
}

TEST_F(PlanOutlines, NothingThatCutsUsersOffIsCalledRolling)
{
    Plan plan;
    EXPECT_EQ(toJson(plan)[u"way"].toString(), u"rolling"_s);
    EXPECT_EQ(toJson(plan)[u"strategy"].toString(), u"one-at-a-time"_s);
    plan.remarks.push_back({PlanReason::Kind::Downtime});
    EXPECT_EQ(toJson(plan)[u"way"].toString(), u"interruption"_s);
    EXPECT_TRUE(toJson(plan)[u"strategy"].isNull());
}

TEST_F(PlanOutlines, PromiseNothingWithoutSteps)
{
    Preparation made = prepared();
    made.steps = std::make_shared<const Result<ProcedurePlan>>(Error{});
    const PlanOutline outline = outlineOf(made, {});
    EXPECT_EQ(std::ranges::count(outline.answers, PlanOutline::Tone::Unknown, &PlanOutline::Line::tone), 3);
    EXPECT_TRUE(toJson(made, outline)[u"minutes"].isNull());
    EXPECT_TRUE(outlineOf(prepared(u"upgrade"_s, u"11.8.5"_s), {}).answers.empty()) << "a downgrade";
}

TEST_F(PlanOutlines, KeepSourcesForTheDetails)
{
    Preparation made = prepared();
    for (const char *detail : {".rst", "PBKDF2", "2026-11-16"}) {
        EXPECT_THAT(page(made), Not(HasSubstr(detail)));
        EXPECT_THAT(page(made, PlanForm::Detailed), HasSubstr(detail));
    }
    made.plan.cluster = u"<b>[prod](x)*\n# a"_s;
    const std::string text = page(made, PlanForm::Markdown);
    EXPECT_THAT(text, testing::StartsWith("# Upgrade of \\<b\\>\\[prod\\](x)\\*"));
    EXPECT_THAT(text, Not(HasSubstr("\n# a")));
    EXPECT_THAT(text, HasSubstr("\n- [ ] Only for: PostgreSQL 13 or older. Back up the database, then upgrade "
                                "PostgreSQL to 14 or later.\n"));
}

TEST_F(PlanOutlines, HaveOnlyTheTasksOfThisWay)
{
    EXPECT_THAT(page(prepared(), PlanForm::Detailed), Not(HasSubstr("FROM translations")));
    EXPECT_THAT(page(prepared(u"upgrade-with-downtime"_s), PlanForm::Detailed), Not(HasSubstr("only to new nodes")));
    EXPECT_THAT(page(prepared(u"upgrade-with-downtime"_s, u"11.4.5"_s)), HasSubstr("FROM translations"));
}

TEST_F(PlanOutlines, AJournalBringsEachTaskToItsStep)
{
    denied = {u"scripts with mmctl"_s};
    ProcedurePlan steps = ProcedurePlan::fromJson(prepared().steps->value().toJson()).value();
    QMap<QString, std::string> due;
    for (std::size_t i = 0; i <= steps.steps.size(); ++i) {
        if (const QStringList lines = dueTaskLines(steps, i); !lines.isEmpty())
            due.insert(i < steps.steps.size() ? steps.steps[i].id : u"end"_s, lines.join(u' ').toStdString());
    }
    EXPECT_EQ(due.keys(), (QStringList{u"app1.start"_s, u"end"_s, u"notes"_s}));
    EXPECT_THAT(due[u"notes"_s], testing::AllOf(HasSubstr("SELECT count"), Not(HasSubstr("mmctl"))));
    EXPECT_THAT(due[u"app1.start"_s], HasSubstr("only to new nodes"));
    EXPECT_THAT(due[u"end"_s], HasSubstr("VACUUM"));
    steps.procedure = u"rollback"_s;
    EXPECT_TRUE(tasksAt(steps, 0).empty());
}

TEST_F(PlanOutlines, ListADifferingConfigurationOnce)
{
    bench.cluster.node(u"app2"_s).configHash = u"other"_s;
    for (int i = 0; i < 10; ++i)
        bench.cluster.sweep();
    const Preparation made = prepared(u"restart"_s);
    const auto saysIt = [](const Check &check) { return check.message.contains(u"hash differs"); };
    EXPECT_EQ(std::ranges::count_if(made.checks, saysIt), 2);
    EXPECT_EQ(std::ranges::count_if(outlineOf(made, {}).checks, saysIt), 1);
}

TEST_F(PlanOutlines, FinishAHalfDoneUpgradeWithoutTouchingTheNewNode)
{
    const QString to = bench.plan(u"upgrade"_s).to;
    bench.cluster.node(u"app2"_s).version = to;
    Preparation made;
    for (const bool isDrained : {true, false}) {
        bench.cluster.node(u"app2"_s).isInProxy = !isDrained;
        for (int i = 0; i < 10; ++i)
            bench.cluster.sweep();
        made = prepare(*bench.cluster.sweep(), {.choices = {.procedure = u"upgrade"_s, .to = to}}, rules);
        EXPECT_EQ(made.steps->value().step(u"app2.undrain"_s) != nullptr, isDrained);
    }
    EXPECT_THAT(page(made), testing::ContainsRegex("Go, with warnings.*bring app1 and app3 to"));
    EXPECT_FALSE(made.steps->value().step(u"app2.stop"_s));
    bench.start(made.steps->value());
    ASSERT_TRUE(bench.reach(u"tidy"_s));
    const ProcedurePlan back = planRollback(bench.rollout->state(), *bench.cluster.last).value();
    EXPECT_EQ(back.steps.back().exit.front().nodes, (QStringList{u"app1"_s, u"app3"_s}));
}

TEST(VersionOffers, RecommendASupportedRelease)
{
    const auto recommended = [](const QString &running, const QDate &today) {
        QString texts;
        for (const VersionOffer &offer : versionOffers(mattermost(), version(running), today))
            texts += offer.isRecommended ? offer.text : QString();
        return texts.toStdString();
    };
    const QDate today(2026, 12, 1);
    EXPECT_EQ(recommended(u"10.11.15"_s, today), "11.7.13, extended support until 2027-05-15 (recommended)");
    EXPECT_EQ(recommended(u"11.7.13"_s, today), "");
    EXPECT_EQ(recommended(u"11.9.0"_s, today), "12.1.0, end of support unknown (recommended)");
    EXPECT_THAT(recommended(u"10.11.15"_s, QDate(2027, 5, 16)), Not(HasSubstr("11.7")));
    EXPECT_EQ(versionOffers(mattermost(), version(u"10.11.15"_s), today).back().text,
              u"10.11.26, support ended 2026-08-15"_s);
}

} // namespace
} // namespace rollcall::test
