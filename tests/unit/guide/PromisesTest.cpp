// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "PlanBench.h"
#include "RolloutBench.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/PlanPage.h"
#include "guide/rollout/Rollback.h"

namespace rollcall::test {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class Promises : public testing::Test
{
protected:
    Preparation upgrade(const QString &from, const QString &to)
    {
        for (auto &node : bench.cluster.nodes)
            node.version = from;
        return prepare(*bench.cluster.sweep(), {.choices = {.procedure = u"upgrade"_s, .to = to}}, rules);
    }
    static Preparation restart(const QByteArray &keys)
    {
        Bench site(2);
        site.file =
            ClusterFile::parse(R"({"schema": 1, "name": "code", "nodes": [{"name": "a", "url": "http://10.0.0.1"},
            {"name": "b", "url": "http://10.0.0.2"}], )" +
                                   keys + '}',
                               {})
                .value();
        site.pingAll();
        return prepare(*site.state(), {.choices = {.procedure = u"restart"_s}}, GuideRules::load(site.file.product));
    }
    static std::string answer(const Preparation &made)
    {
        const PlanOutline outline = outlineOf(made, {});
        const QString &text = outline.answers.at(0).text;
        EXPECT_NE(toJson(made, outline)[u"mayCutOff"].toBool(), text.startsWith(u"No step"));
        return text.toStdString();
    }
    static std::string tasksOfStep(const ProcedurePlan &steps, const QString &id)
    {
        return dueTaskLines(steps, std::size_t(steps.step(id) - steps.steps.data())).join(u' ').toStdString();
    }

    RolloutBench bench;
    const GuideRules rules = GuideRules::load(u"mattermost"_s);
};

TEST_F(Promises, NoneForAnUnknownRelease)
{
    EXPECT_EQ(answer(upgrade(u"11.7.12"_s, u"11.7.13"_s)), "No step cuts users off.");
    for (const Preparation &made : {upgrade(u"11.7.13"_s, u"11.7.99"_s), upgrade(u"12.1.0"_s, u"12.2.0"_s)}) {
        EXPECT_THAT(answer(made), StartsWith("It is unknown"));
        EXPECT_EQ(std::ranges::count(outlineOf(made, {}).answers, PlanOutline::Tone::Unknown, &PlanOutline::Line::tone),
                  3);
    }
}

TEST_F(Promises, AnOlderPatchComesWithAWarning)
{
    const auto warnings = [this](const QString &to) {
        return std::ranges::count_if(outlineOf(upgrade(u"10.9.1"_s, to), {}).warnings, [](const auto &line) {
            return line.tone == PlanOutline::Tone::Warning && line.text.contains(u"not the newest patch of 10.10");
        });
    };
    EXPECT_EQ(warnings(u"10.10.1"_s), 1);
    EXPECT_EQ(warnings(u"10.10.3"_s), 0);
}

TEST_F(Promises, NoneWhileAMigrationMayBlockReads)
{
    Preparation made = upgrade(u"11.2.4"_s, u"11.3.3"_s);
    EXPECT_THAT(answer(made), HasSubstr("block reads and writes of tables such as channelmembers, channels"));
    EXPECT_THAT(tasksOfStep(made.steps->value(), u"app1.start"_s), HasSubstr("pg_stat_activity"));
    made.stage.values.insert(u"install"_s, u"package"_s);
    EXPECT_THAT(tasksOfStep(rules.book.value().plan(*made.file, made.stage).value(), u"app1.replace"_s),
                HasSubstr("pg_stat_activity"));
    EXPECT_THAT(answer(upgrade(u"10.6.6"_s, u"10.7.4"_s)), HasSubstr("block reads")) << "a new column";
    EXPECT_THAT(answer(upgrade(u"10.11.15"_s, u"10.11.16"_s)), StartsWith("It is unknown")) << "it has no note";
    EXPECT_THAT(answer(upgrade(u"9.4.5"_s, u"9.5.14"_s)), StartsWith("It is unknown")) << "old notes omit migrations";
}

TEST_F(Promises, NoneIfANodeMayHoldWhatNoOtherHas)
{
    EXPECT_THAT(answer(restart(R"("product": "gitlab")")), HasSubstr("Gitaly"));
    EXPECT_THAT(
        answer(restart(R"("product": "gitlab", "database": {"servers": [{"name": "db", "host": "10.0.0.2"}]})")),
        StartsWith("Expect downtime: the database db has the address of b"));
    EXPECT_THAT(answer(restart(R"("product": "generic", "install": {"service": "gitaly"})")),
                StartsWith("It is unknown"));
}

TEST_F(Promises, NothingAltersTheDatabaseBeforeTheBackup)
{
    for (const UpgradeNote &note : mattermost().notes)
        EXPECT_TRUE(note.altersDatabase || note.beforeSql.isEmpty() || note.beforeSql.startsWith(u"SELECT"));
    Preparation made = upgrade(u"10.11.15"_s, u"11.7.13"_s);
    EXPECT_EQ(std::ranges::count(made.tasks, u"autotranslation"_s, &PlanTask::id), 0) << "no table is large";

    PlanInput input = fromCluster(*bench.cluster.last);
    input.to = made.plan.to;
    input.facts.insert(u"rows.channelmembers"_s, u"2000000"_s);
    rememberTasks(made.stage, tasksOf(makePlan(input, mattermost()), mattermost()));
    const ProcedurePlan steps = rules.book.value().plan(*made.file, made.stage).value();
    EXPECT_THAT(tasksOfStep(steps, u"notes"_s) + tasksOfStep(steps, u"backup"_s), Not(HasSubstr("ALTER")));
    EXPECT_THAT(tasksOfStep(steps, u"all.prepare"_s), HasSubstr("ALTER"));
}

TEST_F(Promises, ARollbackFrom11ResetsPasswords)
{
    const auto resets = [](const QString &to) {
        RolloutBench run;
        run.cluster.migrate(); // as after an earlier attempt
        run.start(ProcedureBook::builtIn(u"mattermost"_s)
                      .value()
                      .plan(run.cluster.bench.file, {.procedure = u"upgrade"_s, .from = u"10.11.2"_s, .to = to})
                      .value());
        EXPECT_TRUE(run.reach(u"app1.replace"_s));
        run.act();
        run.cluster.nodes[0].installed = to;
        EXPECT_TRUE(run.reach(u"app1.undrain"_s));
        return planRollback(run.rollout->state(), *run.cluster.last).value().step(u"passwords"_s) != nullptr;
    };
    EXPECT_TRUE(resets(u"11.7.13"_s));
    EXPECT_FALSE(resets(u"10.12.0"_s));
}

} // namespace
} // namespace rollcall::test
