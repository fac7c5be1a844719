// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanPage.h"
#include "guide/procedure/Script.h"
#include "guide/rollout/Rollback.h"
#include "health/model/FileSettings.h"
#include "unit/health/Bench.h"

#include <QProcess>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

class GitLabSteps : public testing::Test
{
protected:
    void run(const QString &version, const QStringList &roles = {u""_s})
    {
        bench = std::make_unique<Bench>(int(roles.size()));
        bench->file.product = u"gitlab"_s;
        for (int i = 0; i < roles.size(); ++i)
            bench->file.nodes[std::size_t(i)].role = roles[i];
        IdentityFact identity;
        identity.version = version;
        for (int node = 1; node <= roles.size(); ++node)
            bench->answer(node, u"ping"_s, {identity});
    }

    Preparation to(const QString &version, const QString &procedure = u"upgrade-with-downtime"_s)
    {
        static const GuideRules rules = GuideRules::load(u"gitlab"_s);
        return prepare(*bench->state(), {.choices = {.procedure = procedure, .to = version}}, rules);
    }

    static std::string ids(const Preparation &made)
    {
        if (!made.steps->ok())
            return made.steps->error().message.toStdString();
        QStringList all;
        for (const ProcedureStep &step : made.steps->value().steps)
            all << step.id;
        return all.join(u' ').toStdString();
    }

    static std::string page(const Preparation &made)
    {
        return planPage(made, outlineOf(made, {}), {}, PlanForm::Brief).toStdString();
    }

    static std::string command(const Preparation &made, const QString &step)
    {
        return made.steps->value().step(step)->commands.at(0).run.toStdString();
    }

    std::unique_ptr<Bench> bench;
};

TEST_F(GitLabSteps, OneHostKeepsItsEditionAndIsNeverRolled)
{
    run(u"18.2.8"_s);
    const Preparation made = to(u"18.5.7"_s);
    ASSERT_EQ(ids(made), "app1.check-background app1.check-gitlab app1.check-keys app1.fetch app1.save pause-runners "
                         "app1.install-first app1.check-again app1.verify-web try app1.await-background");
    EXPECT_THAT(command(made, u"app1.install-first"_s), HasSubstr("gitlab-ce=18.5.7-ce.0"));
    EXPECT_THAT(page(made), HasSubstr("to 18.5.7\nThese steps follow the vendor's documents"));
    EXPECT_TRUE(findReason(made.plan, PlanReason::Kind::BackgroundMigrations)) << "they were not seen";
    EXPECT_THAT(page(made), HasSubstr("From step 7 on, the only way back is to restore"));
    EXPECT_EQ(to(u"18.3.6"_s, u"upgrade"_s).plan.decision, Plan::Decision::Refuse);
    run(u"18.2.8"_s, {u"rails"_s});
    EXPECT_THAT(ids(to(u"18.5.7"_s)), HasSubstr("stop-web app1.other-hosts")) << "its Sidekiq runs elsewhere";
}

TEST_F(GitLabSteps, RolesTakeTheirTurnsAndChangesAreMadeByHand)
{
    run(u"17.7.7-ee"_s, {u"sidekiq"_s, u"rails"_s, u"rails"_s, u"praefect"_s, u"gitaly"_s});
    const Preparation rolling = to(u"17.8.7"_s, u"upgrade"_s);
    ASSERT_THAT(
        ids(rolling),
        HasSubstr("app5.roll-storage app4.roll-storage app2.drain app2.roll-first app2.undrain app2.soak "
                  "app2.copy-new-secrets app3.drain "
                  "app3.roll-next app3.undrain app3.soak app1.roll-next others.compare-new-secrets rest.verify-web "
                  "app2.migrate-late"));
    EXPECT_THAT(page(rolling), Not(HasSubstr("No step cuts")));
    const Preparation stopping = to(u"17.8.7"_s);
    ASSERT_THAT(ids(stopping),
                HasSubstr("stop-web app2.other-hosts app5.install-storage app4.install-storage app2.install-first"));
    for (const Preparation *made : {&rolling, &stopping}) {
        for (const ProcedureStep &step : made->steps->value().steps) {
            const bool onlyReads = step.name().contains(QRegularExpression(u"^(check|compare|await)-"_s));
            EXPECT_EQ(step.isByHand, !onlyReads && !step.commands.empty()) << step.id.toStdString();
        }
    }
}

TEST_F(GitLabSteps, SeveralHostsAreAskedAboutPgBouncerBeforeAnyBackup)
{
    run(u"18.2.8-ee"_s, {u"rails"_s, u"rails"_s});
    for (const QString &procedure : {u"upgrade"_s, u"upgrade-with-downtime"_s}) {
        const Preparation made = to(u"18.3.6"_s, procedure);
        ASSERT_THAT(ids(made), HasSubstr("all.fetch app1.avoid-pgbouncer app1.save"));
        EXPECT_THAT(made.steps->value().step(u"try"_s)->why.english().toStdString(),
                    HasSubstr("skip-auto-backup, remove it now"));
    }
}

// gitlab-ctl has restart-except only from 17.2.
TEST_F(GitLabSteps, ARollingUpgradeRestartsAllButTheStorageServices)
{
    run(u"16.10.10-ee"_s, {u"rails"_s, u"rails"_s, u"gitaly"_s});
    const QTemporaryDir services;
    for (const QString &name : {u"consul"_s, u"gitaly"_s, u"logrotate"_s, u"praefect"_s})
        ASSERT_TRUE(QDir(services.path()).mkdir(name));
    const QString line = QString::fromStdString(command(to(u"16.11.10"_s, u"upgrade"_s), u"app3.roll-storage"_s));
    QProcess shell;
    shell.start(
        u"sh"_s,
        {u"-c"_s, QString(line)
                      .remove(u"sudo "_s)
                      .remove(QRegularExpression(u"\n(touch .*|install_package|gitlab-ctl reconfigure)(?=\n)"_s))
                      .replace(u"/opt/gitlab/service"_s, services.path())
                      .replace(u"gitlab-ctl"_s, u"echo"_s)});
    ASSERT_TRUE(shell.waitForFinished());
    EXPECT_EQ(shell.readAll().toStdString(), "restart consul\nrestart logrotate\nUpgraded to 16.11.10.\n");
}

TEST_F(GitLabSteps, NoScriptRestartsAHostBeforeTheRestore)
{
    run(u"18.2.8-ee"_s, {u"rails"_s, u"rails"_s});
    const auto scripts = scriptsOf(to(u"18.5.7"_s).steps->value().step(u"app1.install-first"_s)->back.commands);
    ASSERT_EQ(scripts.size(), 3U);
    EXPECT_EQ(scripts[1].run, u"sudo gitlab-backup restore BACKUP=ID");
    EXPECT_EQ(scripts[2].host, u"app1, app2");
}

TEST_F(GitLabSteps, AContainerIsCheckedFromInside)
{
    run(u"18.2.8-ee"_s);
    ClusterFile file = bench->file;
    file.install.emplace().kind = InstallSettings::Kind::Docker;
    file.install->service = u"web"_s;
    const Preparation made =
        prepare(*bench->state(), {.choices = to(u"18.5.7"_s).stage, .file = std::make_shared<ClusterFile>(file)},
                GuideRules::load(u"gitlab"_s));
    ASSERT_EQ(ids(made), ids(to(u"18.5.7"_s)));
    EXPECT_THAT(command(made, u"app1.check-keys"_s),
                HasSubstr("sudo docker exec web gitlab-ctl check-config --version=18.5 "));
    EXPECT_THAT(command(made, u"app1.fetch"_s), HasSubstr("gitlab/gitlab-ee:18.5.7-ee.0"));
    EXPECT_THAT(
        commandLines(made.steps->value().step(u"app1.install-first"_s)->back.commands).join(u'\n').toStdString(),
        HasSubstr("docker exec -it web gitlab-backup restore"));
}

TEST_F(GitLabSteps, JudgesPostgreSqlAndRemovedKeys)
{
    run(u"17.8.7-ee"_s);
    EXPECT_THAT(ids(to(u"17.11.7"_s)), HasSubstr("check-room"));
    EXPECT_THAT(page(to(u"17.11.7"_s)), HasSubstr("bundled PostgreSQL 14"));
    run(u"17.11.7-ee"_s);
    ASSERT_THAT(ids(to(u"18.2.8"_s)), HasSubstr("check-postgres"));
    const Gate gate = to(u"18.2.8"_s).steps->value().step(u"app1.check-postgres"_s)->exit.at(0);
    EXPECT_FALSE(judgeProof(gate.proof, u"14.17\n"_s, gate.expected, {}).isGood);
    EXPECT_TRUE(judgeProof(gate.proof, u"16.8\n"_s, gate.expected, {}).isGood);
    EXPECT_THAT(page(to(u"18.2.8"_s)), HasSubstr("check-config"));
    const auto set = [this](const QString &key) {
        const FileSettings file{.file = u"gitlab.rb"_s, .isRead = true, .values = {{key, 1}}};
        bench->answer(1, u"settings"_s, {file});
    };
    set(u"git_data_dirs.default.path"_s);
    EXPECT_EQ(to(u"18.2.8"_s).plan.decision, Plan::Decision::Refuse);
    set(u"puma.port"_s);
    EXPECT_THAT(page(to(u"18.2.8"_s)), Not(HasSubstr("git_data_dirs")));
}

TEST_F(GitLabSteps, EveryKeyThat19RemovesRefusesThePlan)
{
    run(u"18.11.15-ee"_s);
    for (const QString &key :
         {u"mattermost_external_url"_s, u"spamcheck.enable"_s, u"gitaly.configuration.git.bin_path"_s,
          u"gitaly.configuration.git.ignore_gitconfig"_s}) {
        const FileSettings file{.file = u"gitlab.rb"_s, .isRead = true, .values = {{key, 1}}};
        bench->answer(1, u"settings"_s, {file});
        EXPECT_EQ(to(u"19.0.12"_s).plan.decision == Plan::Decision::Refuse, !key.endsWith(u"gitconfig"))
            << qPrintable(key);
    }
}

TEST_F(GitLabSteps, TheWayBackUndoesOnlyThisUpgradesConversionOfPostgreSql)
{
    run(u"18.8.11-ee"_s);
    const QStringList back = [this] {
        QStringList all;
        const ProcedurePlan plan = to(u"18.11.15"_s).steps->value();
        for (const ProcedureCommand &each : plan.step(u"app1.install-first"_s)->back.commands)
            all << each.run;
        return all;
    }();
    ASSERT_THAT(back.mid(0, 3).join(u'\n').toStdString(), testing::ContainsRegex("revert-pg-upgrade.*dpkg -r"));
    const auto reverts = [&back](const QString &installed, const QString &converted) {
        const QTemporaryDir host;
        QProcess shell;
        shell.setWorkingDirectory(host.path());
        shell.start(u"sh"_s, {u"-c"_s, u"echo 'gitlab-ee %1' >version-manifest.txt; %2; "_s.arg(installed, converted) +
                                           QString(back[1])
                                               .remove(u"sudo "_s)
                                               .replace(u"gitlab-ctl"_s, u"echo"_s)
                                               .replace(u"/var/opt/gitlab"_s, u"."_s)
                                               .replace(u"/opt/gitlab"_s, u"."_s)});
        EXPECT_TRUE(shell.waitForFinished() && shell.exitCode() == 0);
        return shell.readAll().contains("revert-pg-upgrade");
    };
    EXPECT_TRUE(reverts(u"18.11.15"_s, u"touch -d '1 minute' postgresql-version.old"_s));
    EXPECT_FALSE(reverts(u"18.11.15"_s, u"touch -d '1 year ago' postgresql-version.old"_s));
    EXPECT_FALSE(reverts(u"18.11.15"_s, u"true"_s));
    EXPECT_FALSE(reverts(u"18.8.11"_s, u"touch -d '1 minute' postgresql-version.old"_s));
}

TEST_F(GitLabSteps, TheWayBackRestoresBeforeAnyNodeGetsUsersAgain)
{
    run(u"18.2.8-ee"_s, {u"rails"_s, u"rails"_s, u"rails"_s, u"sidekiq"_s});
    RolloutState state;
    state.plan = std::make_shared<const ProcedurePlan>(to(u"18.3.6"_s, u"upgrade"_s).steps->value());
    state.times.resize(state.plan->steps.size());
    QStringList drained;
    bool hasMigrated = false;
    for (std::size_t i = 0; i < state.times.size(); ++i) {
        const ProcedureStep &step = state.plan->steps[i];
        state.times[i].begunAt = bench->utc();
        hasMigrated = hasMigrated || step.name() == u"roll-first";
        if (step.name().startsWith(u"drain"))
            drained << step.nodes;
        if (hasMigrated) {
            const ProcedurePlan back = planRollback(state, *bench->state()).value();
            EXPECT_EQ(back.steps.front().id, u"app1.undo-roll-first") << qPrintable(step.id);
            EXPECT_TRUE(back.isDowntime(back.steps.front()));
            QStringList returned;
            for (const ProcedureStep &each : back.steps) {
                EXPECT_FALSE(each.name().startsWith(u"undo-undrain")) << qPrintable(step.id);
                returned << (each.name().startsWith(u"undo-drain") ? each.nodes : QStringList());
            }
            EXPECT_EQ(returned, drained) << qPrintable(step.id);
        }
        state.times[i].doneAt = bench->utc();
        if (step.name().startsWith(u"undrain"))
            drained.clear();
    }
    EXPECT_TRUE(hasMigrated);
}

TEST_F(GitLabSteps, APlanOfSeveralStagesSaysThatItsStepsCoverOne)
{
    run(u"15.11.5"_s);
    const Preparation made = to(u"16.2.11"_s);
    ASSERT_EQ(made.plan.decision, Plan::Decision::Warn);
    EXPECT_THAT(command(made, u"app1.install-first"_s), HasSubstr("=16.0.10-"));
    EXPECT_THAT(page(made), HasSubstr("Each stage is an upgrade of its own. These steps only lead to 16.0.10, so plan "
                                      "again afterwards to reach 16.2.11."));
    EXPECT_THAT(page(to(u"16.0.10"_s)), Not(HasSubstr("Each stage")));
    EXPECT_THAT(page(to(u"16.7.10"_s)), HasSubstr("Each stage is an upgrade of its own. Begin with --to 16.0.10."));
}

TEST_F(GitLabSteps, ThereAreNoneWithoutAVersion)
{
    run({});
    EXPECT_THAT(ids(to(u"15.11.13"_s)), HasSubstr("the running version is unknown"));
}

TEST_F(GitLabSteps, NeitherTheCommandItselfNorAPartOfTheOutputIsProof)
{
    run(u"18.2.8-ee"_s);
    const ProcedurePlan plan = to(u"18.5.7"_s).steps->value();
    const auto proves = [&plan](const QString &id, QString output) {
        const ProcedureStep *step = plan.step(u"app1."_s + id);
        for (const ProcedureCommand &each : step->commands)
            output.prepend(each.run + u'\n');
        return judgeProof(step->exit[0].proof, output, step->exit[0].expected, {}).isGood;
    };
    EXPECT_FALSE(proves(u"save"_s, u"The data is saved."_s));
    EXPECT_TRUE(proves(u"save"_s, u"The data is saved.\r\n The secrets are saved.\r\n"_s));
    EXPECT_FALSE(proves(u"check-keys"_s, u"Skipping config check.\nNo removed setting is in use."_s));
    EXPECT_FALSE(proves(u"check-keys"_s, u"Malformed configuration JSON file found.\nNo removed setting is in use."_s));
    EXPECT_TRUE(proves(u"check-keys"_s, u"No removed setting is in use."_s));
    EXPECT_FALSE(proves(u"check-background"_s, u"All finished.\nUnfinished: Backfill"_s));
    EXPECT_TRUE(proves(u"check-background"_s, u"All finished."_s));
    EXPECT_FALSE(proves(u"install-first"_s, u"Upgrade complete!"_s));
}

} // namespace
} // namespace rollcall::test
