// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "RolloutBench.h"
#include "guide/plan/ConfigSource.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/PlanOutline.h"
#include "health/model/PlannedWorkJson.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using testing::HasSubstr;

class Reconfiguration : public testing::Test
{
protected:
    Preparation prepared(const ProcedureRequest &choices)
    {
        return prepare(*bench.cluster.sweep(), {.choices = choices, .answers = answers}, rules);
    }
    Preparation change(const QString &key, const QString &strategy = {})
    {
        return prepared({.procedure = u"config-change"_s, .strategy = strategy, .keys = {key}});
    }
    Preparation repair(const QString &node) { return prepared({.procedure = u"config-repair"_s, .node = node}); }
    static bool hasDowntime(const Preparation &made) { return toJson(made.plan)[u"downtime"].toBool(); }
    static std::string announced(const Preparation &made)
    {
        const PlanOutline outline = outlineOf(made, {});
        QString text = outline.answers.at(0).text;
        for (const PlanOutline::Line &line : outline.warnings)
            text += line.text;
        return text.toStdString();
    }
    static std::string refusal(const Preparation &made)
    {
        const std::vector<Blocker> blockers = blockersOf(made);
        return blockers.empty() ? "" : blockers.front().text.toStdString();
    }
    /// Each node has a log folder of its own, and so a hash of its own.
    void reportPools(const QStringList &sizes)
    {
        for (int i = 0; i < sizes.size(); ++i)
            bench.cluster.nodes[std::size_t(i)].configHash = QString::number(i) + sizes[i];
        bench.cluster.sweep();
        for (int i = 1; i <= sizes.size(); ++i) {
            ConfigFact config;
            config.values = {{u"SqlSettings.MaxOpenConns"_s, sizes[i - 1]},
                             {u"LogSettings.FileLocation"_s, u"/logs/app%1"_s.arg(i)}};
            for (auto it = config.values.cbegin(); it != config.values.cend(); ++it)
                config.digests.insert(it.key(), it->toUtf8());
            bench.cluster.bench.answer(i, u"config"_s, {config});
        }
    }

    RolloutBench bench{3};
    HostAnswers answers;
    const GuideRules rules = GuideRules::load(u"mattermost"_s);
};

TEST_F(Reconfiguration, ARestartGoesOneNodeAtATimeAndRaisesNoAlarm)
{
    const Preparation made = change(u"SqlSettings.MaxOpenConns"_s);
    EXPECT_FALSE(hasDowntime(made));
    EXPECT_EQ(announced(made), "No step cuts users off.");
    bench.start(made.steps->value());
    bool haveDiffered = false;
    for (int i = 0; i < 200 && !bench.rollout->state().isOver(); ++i) {
        bench.turn();
        EXPECT_GE(
            std::ranges::count_if(bench.cluster.nodes, [](auto &node) { return node.isRunning && node.isInProxy; }), 2);
        EXPECT_TRUE(plannedWorkFrom(toJson(bench.rollout->expectations())) == bench.rollout->expectations());
        for (const Finding &finding : bench.cluster.last->findings) {
            haveDiffered |= finding.code == Code::ConfigMismatch;
            EXPECT_EQ(finding.severity, Severity::Info) << qPrintable(codeName(finding.code));
        }
    }
    EXPECT_TRUE(haveDiffered);
    EXPECT_EQ(bench.rollout->state().phase, RolloutPhase::Completed);
}

TEST_F(Reconfiguration, NoHealthyNodeIsTakenOutDuringACriticalProblemWithoutAWarning)
{
    bench.cluster.node(u"app2"_s).isRunning = false;
    for (int i = 0; i < 6; ++i)
        bench.cluster.sweep();
    const auto isBadTime = [this](const ProcedureRequest &choices) {
        return findReason(prepared(choices).plan, PlanReason::Kind::NotNow) != nullptr;
    };
    EXPECT_TRUE(isBadTime({.procedure = u"restart"_s}));
    EXPECT_TRUE(isBadTime({.procedure = u"restart"_s, .strategy = u"one"_s, .node = u"app1"_s}));
    EXPECT_FALSE(isBadTime({.procedure = u"restart"_s, .strategy = u"one"_s, .node = u"app2"_s}));
    EXPECT_FALSE(isBadTime({.procedure = u"start"_s, .node = u"app2"_s}));
}

TEST_F(Reconfiguration, AnAddressIsEditedOnEachNode)
{
    for (const QString &key : {u"ClusterSettings.AdvertiseAddress"_s, u"ServiceSettings"_s}) {
        const ProcedurePlan plan = change(key).steps->value();
        EXPECT_TRUE(plan.step(u"app3.edit-config"_s));
        EXPECT_FALSE(plan.step(u"app3.apply-config"_s));
        for (const QString &strategy : {u"all-but-one"_s, u"interruption"_s}) {
            const QByteArray steps = QJsonDocument(change(key, strategy).steps->value().toJson()).toJson();
            EXPECT_EQ(steps.count("sudoedit"), 3);
            EXPECT_FALSE(steps.contains("| ssh"));
        }
    }
}

TEST_F(Reconfiguration, ThePlanSaysWhatUsersWillNotice)
{
    EXPECT_THAT(announced(change(u"ServiceSettings.SiteURL"_s)), HasSubstr("apps may reload"));
    for (const QString &key : {u"SqlSettings.DataSource"_s, u"filesettings.drivername"_s, u"CacheSettings"_s,
                               u"DataSource"_s, u"MM_SQLSETTINGS_DATASOURCE"_s}) {
        EXPECT_TRUE(change(key).steps->value().steps.at(1).id.endsWith(u"find-variables"));
        EXPECT_TRUE(hasDowntime(change(key)));
        EXPECT_THAT(announced(change(key)), HasSubstr("must not differ in " + key.toStdString()));
        EXPECT_FALSE(change(key, u"one-at-a-time"_s).steps->ok());
    }
    EXPECT_FALSE(hasDowntime(change(u"SqlSettings.DataSourceReplicas"_s)));
    EXPECT_TRUE(hasDowntime(change(u"SqlSettings.MaxOpenConns"_s, u"all-but-one"_s)));
    EXPECT_FALSE(hasDowntime(change(u"TeamSettings.SiteName"_s, u"all-but-one"_s)));
    EXPECT_FALSE(hasDowntime(prepared({.procedure = u"upgrade"_s, .to = u"10.11.3"_s})));
    EXPECT_TRUE(hasDowntime(prepared({.procedure = u"upgrade-with-downtime"_s, .to = u"10.11.3"_s})));
}

TEST_F(Reconfiguration, AfterDowntimeTheProxyStartsWithTheFirstNode)
{
    bench.start(change(u"FileSettings.DriverName"_s).steps->value());
    ASSERT_TRUE(bench.reach(u"all.start-again"_s));
    bench.done.insert(u"all.start-again"_s);
    bench.perform(u"start"_s, {u"app1"_s});
    EXPECT_FALSE(bench.run(10));
    EXPECT_TRUE(bench.cluster.isProxyRunning);
    bench.perform(u"start"_s, {u"app2"_s, u"app3"_s});
    EXPECT_TRUE(bench.run());
}

TEST_F(Reconfiguration, OnlyAnOddNodeIsRepairedAndOnlyFromPeersThatAgree)
{
    bench.cluster.node(u"app2"_s).configHash = bench.cluster.node(u"app2"_s).fileHash = u"odd"_s;
    EXPECT_THAT(refusal(repair(u"app1"_s)), HasSubstr("already has the configuration"));
    bench.cluster.sweep();
    for (const Check &check : repair(u"app2"_s).checks)
        EXPECT_NE(check.result, Check::Result::Fail) << qPrintable(check.message);
    EXPECT_EQ(oddNodeOf(*bench.cluster.sweep()), TargetId{1});
    bench.cluster.node(u"app3"_s).configHash = u"third"_s;
    EXPECT_THAT(refusal(repair(u"app2"_s)), HasSubstr("differ among themselves"));
    bench.cluster.node(u"app3"_s).configHash = u"h0"_s;
    bench.start(repair(u"app2"_s).steps->value());
    bench.done.insert(u"app2.apply-config"_s); // as if a variable overrode the file
    EXPECT_FALSE(bench.run(30));
    EXPECT_FALSE(bench.cluster.node(u"app2"_s).isInProxy);
    bench.cluster.node(u"app2"_s).configHash = u"h0"_s;
    bench.cluster.node(u"app3"_s).configHash = u"third"_s; // not this repair's business
    EXPECT_TRUE(bench.run());
    EXPECT_EQ(bench.cluster.node(u"app1"_s).starts + bench.cluster.node(u"app3"_s).starts, 2);
}

TEST_F(Reconfiguration, WhatIsMeantToDifferIsKeptAndHoldsNothingUp)
{
    const Gate same{.kind = GateKind::SameConfiguration, .nodes = {u"app1"_s, u"app2"_s}};
    reportPools({u"300"_s, u"100"_s, u"300"_s});
    const Preparation made = repair(u"app2"_s);
    EXPECT_THAT(announced(made), HasSubstr("They differ in SqlSettings.MaxOpenConns."));
    EXPECT_THAT(made.steps->value().step(u"app2.stage-config"_s)->commands.back().run.toStdString(),
                testing::ContainsRegex("takes='except'.*LogSettings.FileLocation"));
    EXPECT_FALSE(evaluateGate(same, *bench.cluster.sweep(), {}).holds());
    reportPools({u"300"_s, u"300"_s, u"300"_s});
    EXPECT_TRUE(evaluateGate(same, *bench.cluster.sweep(), {}).holds());
}

TEST_F(Reconfiguration, AServiceThatCouldNotStartAgainIsNotStopped)
{
    answers.add(u"app2"_s, u"LoadState=masked\nActiveState=active\nUnitFileState=masked\n"_s);
    for (const QString &procedure : {u"restart"_s, u"upgrade"_s, u"upgrade-with-downtime"_s, u"config-change"_s})
        EXPECT_THAT(refusal(prepared({.procedure = procedure, .to = u"10.11.3"_s, .keys = {u"SqlSettings.Trace"_s}})),
                    HasSubstr("app2 is masked"));
    EXPECT_EQ(refusal(prepared({.procedure = u"restart"_s, .strategy = u"one"_s, .node = u"app1"_s})), "");
    EXPECT_EQ(refusal(prepared({.procedure = u"remove-node"_s, .node = u"app2"_s})), "");
    answers.add(u"app3"_s, u"LoadState=bad-setting\nActiveState=active\n"_s);
    EXPECT_THAT(refusal(prepared({.procedure = u"restart"_s})), HasSubstr("cannot load the unit"));
}

} // namespace
} // namespace rollcall::test
