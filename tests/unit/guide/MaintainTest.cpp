// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "RolloutBench.h"
#include "guide/plan/PlanOutline.h"
#include "guide/plan/PlanWording.h"
#include "guide/procedure/Script.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/StepAdvice.h"
#include "guide/soak/Hold.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using testing::HasSubstr;

class Maintain : public testing::Test
{
protected:
    static ProcedureRequest patching(const QString &to = {})
    {
        return {.procedure = u"maintain"_s, .to = to, .values = {{u"command"_s, u"sudo apt-get -y upgrade"_s}}};
    }
    static ProcedureRequest rebooting() { return {.procedure = u"maintain"_s, .values = {{u"reboots"_s, u"yes"_s}}}; }

    /// Nodes a, b, … at 10.0.0.1, … with these roles.
    static Preparation planned(const ProcedureRequest &request, const char *product, const QStringList &roles,
                               const QByteArray &keys = {})
    {
        Bench site(int(roles.size()));
        QStringList nodes;
        for (int i = 0; i < roles.size(); ++i)
            nodes << uR"({"name": "%1", "url": "http://10.0.0.%2"%3})"_s.arg(
                QChar(u'a' + i), QString::number(i + 1),
                roles[i].isEmpty()     ? QString()
                : roles[i] == u"other" ? uR"(, "product": "generic")"_s
                                       : uR"(, "role": "%1")"_s.arg(roles[i]));
        site.file =
            ClusterFile::parse(R"({"schema": 1, "name": "site", "install": {"service": "app"}, )" + keys +
                                   R"("product": ")" + product + R"(", "nodes": [)" + nodes.join(u',').toUtf8() + "]}",
                               {})
                .value();
        site.pingAll();
        return prepare(*site.state(), {.choices = request}, GuideRules::load(site.file.product));
    }
    static std::string stepIds(const ProcedurePlan &plan)
    {
        QStringList ids;
        std::ranges::transform(plan.steps, std::back_inserter(ids), &ProcedureStep::id);
        return ids.join(u' ').toStdString();
    }
    static std::string cutOff(const Preparation &made) { return outlineOf(made, {}).answers.at(0).text.toStdString(); }

    Preparation prepared(const ProcedureRequest &request)
    {
        return prepare(*bench.cluster.sweep(), {.choices = request}, GuideRules::load(u"mattermost"_s));
    }
    void install(const QString &version)
    {
        auto &node = bench.cluster.nodes[0];
        node.isRunning = false;
        node.installed = version;
        bench.cluster.start(node);
    }
    QString stepAfter(int turns)
    {
        bench.run(turns);
        return bench.rollout->state().current()->id;
    }

    RolloutBench bench;
};

TEST_F(Maintain, RunsTheUsersCommandAsItWasTyped)
{
    ProcedureRequest request = patching();
    const QString typed = uR"(cd "${HOME}" && awk '{print}' {node} | sh -s {to} >/tmp/out)"_s;
    request.values[u"command"_s] = typed;
    const Preparation made = planned(request, "generic", {u"web"_s, u"web"_s});
    EXPECT_EQ(stepIds(made.steps->value()),
              "a.drain a.own-work a.prove a.undrain a.soak b.drain b.own-work b.prove b.undrain b.soak verify-running");
    EXPECT_EQ(made.steps->value().step(u"b.own-work"_s)->commands, (std::vector<ProcedureCommand>{{u"b"_s, typed}}));
    EXPECT_EQ(cutOff(made), "No step cuts users off.");
    EXPECT_EQ(scriptsOf({{u"a"_s, u"true # and && not this"_s}}).at(0).run, u"true # and && not this");
    for (const QString &refused :
         {u"true\nfalse"_s, u"ls \x1b[2K"_s, QString(2000, u'x'), u"wso2update_linux -u ann -p Hunter22x"_s,
          u"UPDATE_TOOL_PASSWORD=hunter2222 bin/wso2update_linux"_s, u"PGPASSWORD='$HUNTER2222' psql"_s,
          u"PGPASSWORD=$(echo hunter2222) psql"_s}) {
        request.values[u"command"_s] = refused;
        EXPECT_FALSE(planned(request, "generic", {u"web"_s}).steps->ok()) << qPrintable(refused);
    }
}

TEST_F(Maintain, RefusesATypedSecretAndAcceptsWhatOnlyFetchesOne)
{
    const auto refuses = [](const char *command) {
        ProcedureRequest request = patching();
        request.values[u"command"_s] = QString::fromLatin1(command);
        return !planned(request, "generic", {u"web"_s, u"web"_s}).steps->ok();
    };
    for (const char *command :
         {"echo 'Birch7730Owl' | sudo -S apt-get -y upgrade", "echo sesame | sudo -kS true", "sudo -S true <<<sesame",
          "mysqladmin -uroot -psesame flush-logs", "sudo pro attach c1madeup", "echo ann:sesame | sudo chpasswd",
          "sudo subscription-manager register --org 1 --activationkey sesame"})
        EXPECT_TRUE(refuses(command)) << command;
    for (const char *command :
         {R"x(PGPASSWORD="$(cat /etc/pw)" psql -c vacuum)x", R"(tool --password "$TOOL_PASSWORD")",
          R"(echo "$PW" | sudo -S true)", "./deploy Release2026x", "sort --key 2 list",
          "sudo dnf -y update --advisory RHSA-2026:1234 && mkdir -p /opt/Build2026x",
          "sudo DEBIAN_FRONTEND=noninteractive apt-get -y install openjdk-17-jre=17.0.9+9-1",
          "curl -O https://git.example/a/b/uploads/0123456789abcdef0123456789abcdef/a.deb"})
        EXPECT_FALSE(refuses(command)) << command;
}

TEST_F(Maintain, GoesByRoleAndAnnouncesNodesWithoutAPeer)
{
    const Preparation apis = planned(patching(), "wso2-apim", {u"gateway"_s, u"gateway"_s, u"traffic-manager"_s});
    EXPECT_THAT(
        stepIds(apis.steps->value()),
        testing::StartsWith("c.stop-for-work c.own-work c.start-after-work c.prove c.soak a.drain a.stop-for-work"));
    EXPECT_EQ(cutOff(apis), "Expect downtime: no other node stands in for c.");
    EXPECT_EQ(apis.steps->value().gate(u"a.drain.before.healthy.peers"_s)->nodes, QStringList{u"b"_s});

    const Preparation code = planned(rebooting(), "gitlab", {u"sidekiq"_s, u"sidekiq"_s, u"gitaly"_s, u"gitaly"_s});
    EXPECT_THAT(stepIds(code.steps->value()),
                testing::AllOf(testing::StartsWith("c.reboot c.check-boot c.prove"), testing::Not(HasSubstr("drain"))));
    EXPECT_EQ(cutOff(code), "Expect downtime: no other node stands in for c, d.");
}

TEST_F(Maintain, AnnouncesAHostThatCarriesTheProxyOrTheDatabase)
{
    const QStringList two{u"web"_s, u"web"_s};
    EXPECT_EQ(cutOff(planned(rebooting(), "generic", two, R"("publicUrl": "http://10.0.0.9",)")),
              "No step cuts users off.");
    const Preparation made = planned(rebooting(), "generic", two,
                                     R"("publicUrl": "https://app.example.com", "ssh": {"proxy": "ann@10.0.0.1"},
        "database": {"servers": [{"name": "db", "host": "10.0.0.2"}]},)");
    EXPECT_THAT(cutOff(made), HasSubstr("these hosts: a (proxy), b (db)."));
    EXPECT_TRUE(made.steps->value().step(u"a.reboot"_s)->entry.empty()) << "the proxy cannot stay up meanwhile";
}

TEST_F(Maintain, ARestartSaysWhatItLeavesOutOrInterrupts)
{
    const ProcedureRequest all{.procedure = u"restart"_s};
    const Preparation single = planned(all, "gitlab", {QString()});
    EXPECT_EQ(stepIds(single.steps->value()), "a.stop a.start-again a.soak verify-running");
    EXPECT_THAT(cutOff(single), HasSubstr("There will be downtime"));
    EXPECT_THAT(cutOff(planned(all, "generic", {u"praefect"_s, u"registry"_s})), HasSubstr("stands in for a, b"));

    const QStringList roles{u"rails"_s, u"rails"_s, u"gitaly"_s, u"other"_s};
    QStringList remarks;
    const Preparation some = planned(all, "gitlab", roles);
    const Wording wording;
    for (const PlanReason &remark : some.plan.remarks)
        remarks << PlanWording(wording).reason(remark);
    EXPECT_THAT(remarks.join(u' ').toStdString(),
                testing::AllOf(HasSubstr("for them: c."), HasSubstr("another product: d.")));
    EXPECT_THAT(cutOff(planned({.procedure = u"restart"_s, .strategy = u"one"_s, .node = u"c"_s}, "gitlab", roles)),
                HasSubstr("stands in for c"));
}

TEST_F(Maintain, IsNoWayAroundTheRulesOfAnUpgrade)
{
    EXPECT_EQ(prepared(patching(u"10.11.3"_s)).plan.decision, Plan::Decision::Warn);
    EXPECT_EQ(prepared(patching(u"10.5.1"_s)).decision, Plan::Decision::Refuse);
    EXPECT_EQ(planned(patching(u"2.4.3"_s), "portus", {QString()}).decision, Plan::Decision::Refuse);
    EXPECT_TRUE(planned(rebooting(), "portus", {QString()}).steps->value().gate(u"a.reboot.before.safe-to-start"_s));
}

TEST_F(Maintain, AGeneralUpdateComesWithAWarningForAPackage)
{
    EXPECT_TRUE(findReason(planned(patching(), "gitlab", {QString()}).plan, PlanReason::Kind::OwnUpgrade));
    EXPECT_FALSE(findReason(planned(rebooting(), "gitlab", {QString()}).plan, PlanReason::Kind::OwnUpgrade));
}

TEST_F(Maintain, ACommandThatMightPullANewPortusComesWithAWarning)
{
    const Plan plan = planned(patching(), "portus", {QString(), QString()}).plan;
    const PlanReason *warning = findReason(plan, PlanReason::Kind::MigratesFirst);
    ASSERT_TRUE(warning);
    EXPECT_EQ(plan.decision, Plan::Decision::Warn);
    EXPECT_THAT(PlanWording(Wording()).reason(*warning).toStdString(), HasSubstr("Do not pull or install"));
    EXPECT_FALSE(findReason(planned(rebooting(), "portus", {QString()}).plan, PlanReason::Kind::MigratesFirst));
}

TEST_F(Maintain, AServiceBesideRailsIsRebootedWithItButRestartedAlone)
{
    Bench site(2);
    site.file = ClusterFile::parse(R"({"schema": 1, "name": "site", "product": "gitlab", "nodes": [
        {"name": "a", "url": "http://10.0.0.1"}, {"name": "b", "url": "http://10.0.0.1:9236", "role": "gitaly"}]})",
                                   {})
                    .value();
    site.pingAll();
    const auto steps = [&site](const ProcedureRequest &request) {
        return prepare(*site.state(), {.choices = request}, GuideRules::load(site.file.product)).steps->value();
    };
    EXPECT_EQ(stepIds(steps(rebooting())), "a.reboot a.check-boot a.prove a.soak verify-running");
    EXPECT_EQ(steps({.procedure = u"restart"_s, .strategy = u"one"_s, .node = u"b"_s}).steps.at(0).commands.at(0).run,
              u"sudo gitlab-ctl stop gitaly");
}

TEST_F(Maintain, AVersionThatChangedUnaskedKeepsTheNodeFromItsUsers)
{
    bench.start(prepared(patching()).steps->value());
    ASSERT_TRUE(bench.reach(u"app1.own-work"_s));
    install(u"10.12.0"_s);
    EXPECT_EQ(stepAfter(6), u"app1.prove");
    EXPECT_EQ(bench.rollout->state().gates.at(u"app1.prove.version"_s).evidence.english(),
              u"app1 runs 10.12.0, but should run 10.11.2.");
    EXPECT_THAT(
        stallOf(*bench.rollout, bench.cluster.clock.utc()).value_or(StepAdvice()).details.at(0).english().toStdString(),
        HasSubstr("Roll back. If you want 10.12.0"));
    EXPECT_EQ(stepIds(planRollback(bench.rollout->state(), *bench.cluster.last).value()),
              "app1.undo-own-work app1.undo-drain verify-back");
    bench.rollout.reset();
    bench.continueFrom(bench.path);
    install(u"10.11.2"_s);
    EXPECT_TRUE(bench.run());
}

TEST_F(Maintain, AServicesUnplannedVersionIsShownAndAcceptedOnceForAllNodes)
{
    Bench site(2);
    site.file.product = u"generic"_s;
    QStringList versions{u"4.0.0"_s, u"4.0.0"_s};
    FakeClock &clock = bench.cluster.clock;
    const auto sweep = [&] {
        clock.advance(15s);
        site.elapsed = std::chrono::duration_cast<Milliseconds>(clock.now().time_since_epoch()) - Milliseconds(1h);
        for (const int node : {1, 2}) {
            HealthFact health;
            health.healthy = true;
            health.release = versions[node - 1];
            site.answer(node, u"ping"_s, {health});
        }
        return site.state();
    };
    EXPECT_EQ(sweep()->targets.front()->version, u"4.0.0"_s);
    const Preparation made = prepare(*sweep(), {.choices = patching()}, GuideRules::load(u"generic"_s));
    const auto rollout = Rollout::start(made.steps->value(), *sweep(), bench.path, clock, {}).value();
    QStringList asked;
    for (int i = 0; i < 200 && !rollout->state().isOver(); ++i) {
        rollout->observe(sweep());
        if (const ProcedureStep *step = rollout->state().current(); step && step->name() == u"own-work")
            versions[step->nodes.front().right(1).toInt() - 1] = u"5.0.0"_s;
        else if (!rollout->question())
            continue;
        if (const GateStatus *question = rollout->question(); question->gate.kind == GateKind::Version)
            asked << question->gate.question.english();
        const QString gate = rollout->question()->gate.id;
        rollout->observe(sweep());
        ASSERT_TRUE(rollout->confirm(gate));
    }
    EXPECT_EQ(asked, lines("Did you mean to install 5.0.0? A yes counts for all nodes. If not, roll back."));
    EXPECT_EQ(rollout->state().phase, RolloutPhase::Completed);
}

TEST_F(Maintain, ASingleNodeIsComparedWithTheOthers)
{
    bench.cluster.breakUploadsByVersion();
    ProcedureRequest request = patching(u"10.11.3"_s);
    request.strategy = u"one"_s;
    request.node = u"app1"_s;
    bench.start(prepared(request).steps->value());
    ASSERT_TRUE(bench.reach(u"app1.own-work"_s));
    install(u"10.11.3"_s);
    EXPECT_EQ(stepAfter(14), u"app1.soak");
    EXPECT_EQ(*soak::holdOf(bench.rollout->state())->subject.activity, u"upload");
    EXPECT_EQ(bench.rollout->trial()->sides().unchanged, QStringList{u"app2"_s});
}

TEST_F(Maintain, ManyServerErrorsHoldEvenWithNothingToCompareWith)
{
    const auto weighed = [](double broken, double age) {
        const std::vector<Attempts> third(3, {.worked = 100, .broken = broken});
        return soak::weighFailures({{third, third, third}, {{.worked = 900, .broken = 9 * broken}}, age},
                                   {soak::Tally()}, 0);
    };
    EXPECT_EQ(weighed(50, 20), soak::Level::Unclear);
    EXPECT_EQ(weighed(50, 60), soak::Level::Worse);
    EXPECT_EQ(weighed(5, 60), soak::Level::TooFew);
}

TEST_F(Maintain, ARebootIsAwaited)
{
    bench.start(prepared(rebooting()).steps->value());
    ASSERT_TRUE(bench.reach(u"app1.reboot"_s));
    bench.cluster.nodes[0].isRunning = false;
    bench.look();
    bench.look();
    install(u"10.11.2"_s);
    bench.look();
    bench.look();
    ASSERT_TRUE(bench.rollout->proveByRun(u"app1.reboot.confirmed"_s, {true, {u"It ran."_s}}));
    EXPECT_EQ(stepAfter(3), u"app1.reboot") << "only the service has restarted, before the command";
    bench.cluster.nodes[0].isRunning = false;
    bench.cluster.nodes[0].isHanging = true;
    EXPECT_EQ(stepAfter(20), u"app1.reboot");
    EXPECT_EQ(bench.cluster.last->state, State::Ok);
    install(u"10.11.2"_s);
    EXPECT_TRUE(bench.reach(u"app1.check-boot"_s));
}

TEST_F(Maintain, AnUpdateLevelIsProvenOnlyWhereItShows)
{
    const auto judged = [](const QString &release, const QString &wanted) {
        Bench site(1);
        HealthFact health;
        health.healthy = true;
        health.release = release;
        site.answer(1, u"ping"_s, {IdentityFact{u"4.2.0"_s, {}, {}, {}, {}}, health});
        const GateResult result =
            evaluateGate({.kind = GateKind::Version, .nodes = {u"app1"_s}, .expected = wanted, .question = {u"?"_s}},
                         *site.state(), {});
        return result.isForPerson ? "asked" : verdictName(result.verdict).toStdString();
    };
    EXPECT_EQ(judged(u"4.2.0.57"_s, u"v4.2.0.57"_s), "holds");
    EXPECT_EQ(judged(u"4.2.0.5"_s, u"4.2.0.57"_s), "not-yet");
    EXPECT_EQ(judged(u"4.2.0.57"_s, u"4.2.0"_s), "not-yet");
    EXPECT_EQ(judged({}, u"4.2.0.57"_s), "asked");
    EXPECT_EQ(judged({}, u"4.3.0.1"_s), "not-yet");
}

} // namespace
} // namespace rollcall::test
