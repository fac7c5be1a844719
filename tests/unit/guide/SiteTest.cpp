// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Plans follow what was read on the hosts, and have only what applies.
#include "PlanBench.h"
#include "RolloutBench.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/PlanWording.h"
#include "guide/rollout/FormerJournals.h"
#include "guide/rollout/OwnPlan.h"
#include "guide/rollout/Rollback.h"

namespace rollcall::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

const QString Tarball =
    u"LoadState=loaded\nActiveState=active\nSite.program=present\nSite.folder=/opt/mattermost\n"
    "Site.package=\nSite.omnibus=\nSite.machine=x86_64\nSite.libc=glibc 2.36\nSite.containers=none\n"
    "Site.server=mattermost.service|mattermost|mattermost|/opt/mattermost/bin/mattermost\n"_s;
const QString Nothing = u"LoadState=not-found\nActiveState=inactive\nSite.program=missing\nSite.containers=listed\n"_s;
const QString Compose =
    u"Site.container=docker-postgres-1|postgres:13-alpine|running|postgres|/srv/mattermost/a.yml\n"
    "Site.container=docker-mattermost-1|mattermost/mattermost-team-edition:10.11.2|running|mattermost|"
    "/srv/mattermost/a.yml,/srv/mattermost/b.yml\n"_s;

struct Planned
{
    Planned(const QString &from, const QString &to, const QString &read = {},
            const std::optional<InstallSettings> &install = {}, int nodes = 1)
        : bench(nodes, [&install](ClusterFile &file) { file.install = install; })
    {
        for (auto &node : bench.cluster.nodes)
            node.version = node.installed = from;
        request.choices = {.procedure = nodes == 1 ? u"upgrade-with-downtime"_s : u"upgrade"_s, .to = to};
        request.answers.add(u"app1"_s, read);
        plan();
    }
    void plan()
    {
        static const GuideRules rules = GuideRules::load(u"mattermost"_s);
        made = prepare(*bench.cluster.sweep(), request, rules);
    }
    const ProcedurePlan &steps() const { return made.steps->value(); }
    std::string said(PlanReason::Kind kind) const
    {
        const PlanReason *reason = findReason(made.plan, kind);
        return reason ? PlanWording().reason(*reason).toStdString() : std::string();
    }
    std::string commands() const
    {
        QString all;
        for (const ProcedureStep &step : steps().steps) {
            for (const ProcedureCommand &command : step.commands)
                all += command.host + u"$ "_s + command.run + u'\n';
        }
        return all.toStdString();
    }

    RolloutBench bench;
    GuideRequest request;
    Preparation made;
};

std::string refusalOf(const QString &read, const std::optional<InstallSettings> &install = {})
{
    const Planned site(u"10.11.2"_s, u"10.11.3"_s, read, install);
    const std::string said = site.said(PlanReason::Kind::OtherInstallation);
    EXPECT_EQ(site.made.plan.decision == Plan::Decision::Refuse, !said.empty());
    return said;
}

TEST(Site, APlanForWhatIsNotThereIsRefusedWithTheCorrection)
{
    EXPECT_EQ(refusalOf(Tarball), "");
    EXPECT_EQ(refusalOf(Nothing + Compose),
              R"(app1 has no unit named mattermost. Give it this key in the cluster file: "install": {"composeFiles":)"
              R"(["/srv/mattermost/a.yml","/srv/mattermost/b.yml"],"kind":"docker","service":"mattermost"})");
    EXPECT_THAT(refusalOf(Nothing + u"Site.server=chat.service|chat|chat|/srv/chat/bin/mattermost"_s),
                HasSubstr(R"({"path":"/srv/chat","service":"chat"})"));
    EXPECT_EQ(refusalOf(u"Site.program=missing"_s),
              "app1 has no program in /opt/mattermost. Correct its key install in the cluster file.");
    EXPECT_THAT(refusalOf(QString(Tarball).replace(u"|/opt/mattermost/"_s, u"|/srv/chat/"_s)),
                HasSubstr(R"("path":"/srv/chat")"));
    EXPECT_THAT(refusalOf(Tarball, InstallSettings{.kind = InstallSettings::Kind::Package}),
                HasSubstr(R"("kind":"tarball")"));
    EXPECT_THAT(refusalOf(Tarball, InstallSettings{.arch = u"arm64"_s}), HasSubstr(R"("arch":"amd64")"));
}

TEST(Site, TheDumpIsOfTheDatabaseThatTheServerUses)
{
    Planned site(u"10.11.2"_s, u"10.11.3"_s, Tarball);
    EXPECT_THAT(site.said(PlanReason::Kind::InstallationUnread), HasSubstr("could not read which database"));

    SimulatedCluster cluster(1, [](ClusterFile &file) { file.database.name = u"mattermost"_s; });
    site.request.answers.add(u"app1"_s, u"Site.database=db|talk|"_s);
    site.made = prepare(*cluster.sweep(), site.request, GuideRules::load(u"mattermost"_s));
    EXPECT_THAT(site.said(PlanReason::Kind::OtherDatabase), HasSubstr("uses the database talk, not mattermost"));
    EXPECT_EQ(site.made.decision, Plan::Decision::Refuse);
}

TEST(Site, FilesAreNotGivenToAStranger)
{
    EXPECT_THAT(refusalOf(Tarball + u"Site.owner=root"_s, InstallSettings{.user = u"www-data"_s}),
                HasSubstr(R"("user":"mattermost")"));
    EXPECT_EQ(refusalOf(Tarball + u"Site.owner=root"_s, InstallSettings{.user = u"root"_s}), "");
}

TEST(Site, AContainerMustBeTheOneThatIsDescribed)
{
    InstallSettings install{.kind = InstallSettings::Kind::Docker};
    EXPECT_THAT(refusalOf(u"Site.containers=none\nSite.server=chat.service|a|a|/srv/chat/bin/mattermost"_s, install),
                HasSubstr(R"("kind":"tarball")"));
    EXPECT_THAT(refusalOf(Nothing + Compose, install), HasSubstr("composeFiles"));
    install.composeFiles = {u"/srv/mattermost/a.yml"_s};
    EXPECT_THAT(refusalOf(Nothing + Compose, install), HasSubstr("b.yml")) << "it has the ports";
    install.composeFiles << u"/srv/mattermost/b.yml"_s;
    EXPECT_EQ(refusalOf(Nothing + Compose, install), "");
    EXPECT_THAT(
        Planned(u"10.11.2"_s, u"11.7.9"_s, Nothing + Compose + u"Site.database=db|mm|\nSite.postgres=13.21"_s, install)
            .said(PlanReason::Kind::MinimumUnmet),
        HasSubstr("needs PostgreSQL 14 or later, but the server runs 13"));
}

TEST(Site, AProjectOfAnotherNameIsOfferedAsTheCorrection)
{
    InstallSettings install{.composeFiles = {u"/srv/chat/a.yml"_s}};
    const auto read = [](const QString &labels) -> QString {
        return u"Site.containers=listed\nSite.project=chat\n"
               "Site.container=mm|mattermost/mattermost-team-edition:10|exited|mattermost|/srv/chat/a.yml|"_s +
               labels;
    };
    EXPECT_EQ(refusalOf(read(u"chat|/srv/chat/.env"_s), install), "");
    EXPECT_THAT(refusalOf(read(u"team|"_s), install), HasSubstr(R"("composeProject":"team")"));
    EXPECT_THAT(refusalOf(read(u"chat|/etc/chat.env"_s), install),
                AllOf(HasSubstr(R"("composeEnvFile":"/etc/chat.env")"), Not(HasSubstr("composeProject"))));
    EXPECT_THAT(refusalOf(read(u"chat|/a.env,/b.env"_s), install), HasSubstr("several env files"));
    install.composeProject = u"team"_s;
    install.composeEnvFile = u"/etc/chat.env"_s;
    EXPECT_EQ(refusalOf(read(u"team|/etc/chat.env"_s), install), "");
    EXPECT_THAT(Planned(u"10.11.2"_s, u"10.11.3"_s, read(u"team|/etc/chat.env"_s), install).commands(),
                AllOf(HasSubstr("docker compose -p team --env-file /etc/chat.env -f /srv/chat/a.yml stop"),
                      Not(HasSubstr("docker compose -f"))));
}

TEST(Site, SaysWhereSudoWillNotDo)
{
    const Planned password(u"10.11.2"_s, u"10.11.3"_s, Tarball + u"Site.sudo=refused"_s);
    EXPECT_THAT(password.said(PlanReason::Kind::NoRoot), HasSubstr("has not read it. A run is refused"));
    EXPECT_EQ(password.made.plan.decision, Plan::Decision::Warn);
    const Planned rootless(u"10.11.2"_s, u"10.11.3"_s, u"Site.engine=[name=seccomp,profile=builtin name=rootless]"_s,
                           InstallSettings{.composeFiles = {u"/srv/chat/a.yml"_s}});
    EXPECT_THAT(rootless.said(PlanReason::Kind::NoRoot), HasSubstr("rootless"));
    EXPECT_EQ(rootless.made.plan.decision, Plan::Decision::Refuse);
}

const QString UsualPlaces =
    u"Site.store=local\nSite.used=configFile|/opt/mattermost/config/config.json|"
    "/opt/mattermost/config/config.json\n"
    "Site.used=webPluginFolder|/opt/mattermost/client/plugins|/opt/mattermost/client/plugins\n"_s;

TEST(Site, AnUpgradeIsRefusedIfTheSiteUsesWhatItWouldMoveOrDelete)
{
    const QString package = QString(Tarball).replace(u"package="_s, u"package=mattermost"_s);
    const auto way = [](const QString &read) {
        const Planned site(u"10.11.2"_s, u"10.11.3"_s, read + u'\n' + UsualPlaces);
        return (site.made.decision == Plan::Decision::Refuse ? "refused: " : "") +
               site.said(PlanReason::Kind::InTheWay);
    };
    const QString belowBin = u"Site.used=dataFolder|/opt/mattermost/bin/data|/opt/mattermost/bin/data"_s;
    EXPECT_THAT(way(Tarball + belowBin),
                testing::StartsWith("refused: app1 uses /opt/mattermost/bin/data, which the upgrade would move"));
    EXPECT_THAT(way(Tarball + u"Site.used=dataFolder|/srv/up|/opt/mattermost/client/up"_s), HasSubstr("refused"));
    const QString linked = u"Site.used=dataFolder|/opt/mattermost/data|/mnt/share\n"_s;
    const QString certificate = u"Site.used=file|/opt/mattermost/cert.pem|/opt/mattermost/cert.pem"_s;
    EXPECT_EQ(way(Tarball + linked + certificate), "");
    EXPECT_THAT(way(package + linked + u"Site.stranger=/opt/mattermost/data"_s),
                testing::StartsWith("refused: app1 uses /opt/mattermost/data, which Mattermost's package deletes"));
    EXPECT_THAT(way(package + certificate), testing::StartsWith("refused: app1 uses /opt/mattermost/cert.pem"));
    EXPECT_EQ(way(package), "");
    EXPECT_THAT(way(package + u"Site.stranger=/opt/mattermost/notes"_s),
                testing::StartsWith("Mattermost's package deletes /opt/mattermost/notes on app1. Rollcall sets"));
}

TEST(Site, WhatStopsAServerIsFramedByACensus)
{
    Planned site(u"10.11.2"_s, u"10.11.3"_s, Tarball + UsualPlaces, {}, 2);
    const auto ids = [&site] {
        QStringList all;
        std::ranges::transform(site.steps().steps, std::back_inserter(all), &ProcedureStep::id);
        return all.join(u' ').toStdString();
    };
    EXPECT_THAT(ids(),
                AllOf(HasSubstr("all.prepare app1.take-census app1.drain"),
                      HasSubstr("app1.start app1.compare-census app1.undrain"), HasSubstr("app2.start app2.undrain")))
        << "app2 was not read";
    site.request.answers.add(u"app2"_s, Tarball + UsualPlaces);
    site.request.choices.keys = {u"SqlSettings.Trace"_s};
    for (const auto &[procedure, stops] : {std::pair(u"restart"_s, true),
                                           {u"maintain"_s, true},
                                           {u"config-change"_s, true},
                                           {u"backup"_s, false},
                                           {u"capture"_s, false}}) {
        site.request.choices.procedure = procedure;
        site.request.choices.to.clear();
        site.plan();
        EXPECT_EQ(ids().contains("all.take-census"), stops) << ids();
        EXPECT_EQ(ids().contains("app2.compare-census"), stops) << ids();
    }
}

TEST(Site, ARebootIsRefusedIfTheServiceWouldStayOff)
{
    Planned site(u"10.11.2"_s, {}, Tarball + u"UnitFileState=disabled"_s);
    site.request.choices = {.procedure = u"maintain"_s, .values = {{u"command"_s, u"true"_s}}};
    site.plan();
    EXPECT_EQ(site.said(PlanReason::Kind::CannotStart), "");
    site.request.choices.values.insert(u"reboots"_s, u"yes"_s);
    site.plan();
    EXPECT_THAT(site.said(PlanReason::Kind::CannotStart), HasSubstr("sudo systemctl enable mattermost"));
    EXPECT_EQ(site.made.decision, Plan::Decision::Refuse);
}

TEST(Site, RoomIsJudgedWithAReserve)
{
    const auto warning = [](int free) {
        return Planned(u"10.11.2"_s, u"10.11.3"_s, Tarball + u"Site.postgres=15.8|900\nSite.dumpRoom=%1"_s.arg(free))
            .said(PlanReason::Kind::LittleRoom);
    };
    EXPECT_THAT(warning(1000), HasSubstr("must stay free"));
    EXPECT_EQ(warning(3000), "");
}

TEST(Site, AFactBeatsADefault)
{
    const Planned site(
        u"10.11.2"_s, u"10.11.3"_s,
        QString(Tarball).replace(u"x86_64"_s, u"aarch64"_s).replace(u"|mattermost|mattermost|"_s, u"|chat|www|"_s) +
            u"Site.database=localhost|talk|5432\nSite.postgres=15.8 (Debian 15.8-1)|900\nSite.dumpRoom=100"_s);
    EXPECT_THAT(site.commands(), AllOf(HasSubstr("linux-arm64"), HasSubstr("user='chat'"), HasSubstr("database='talk'"),
                                       Not(HasSubstr("database$"))));
    EXPECT_THAT(site.said(PlanReason::Kind::LittleRoom), HasSubstr("has 900 MB, and 100 MB are free in /var/backups"));
    EXPECT_EQ(site.said(PlanReason::Kind::InstallationUnread), "");
    EXPECT_TRUE(toJson(site.made, {})[u"site"].toArray().contains(QJsonObject{
        {u"node"_s, u"app1"_s}, {u"fact"_s, u"postgresql"_s}, {u"value"_s, u"15.8"_s}, {u"source"_s, u"host"_s}}));

    EXPECT_THAT(Planned(u"10.11.2"_s, u"10.11.3"_s, QString(Tarball).replace(u"package="_s, u"package=mattermost"_s))
                    .commands(),
                AllOf(HasSubstr("apt-get install"), Not(HasSubstr("wget"))));
}

TEST(Site, AChangeOfSettingsEditsTheFileInUse)
{
    Planned site(u"10.11.2"_s, u"10.11.3"_s,
                 u"Site.program=present\nSite.folder=/opt/mattermost\nSite.configFile=/etc/chat.json\n"_s);
    site.request.choices = {.procedure = u"config-change"_s, .keys = {u"TeamSettings.SiteName"_s}};
    site.plan();
    ASSERT_TRUE(site.made.steps->ok());
    EXPECT_THAT(site.commands(), testing::HasSubstr("sudoedit /etc/chat.json"));
    EXPECT_THAT(site.commands(), testing::Not(testing::HasSubstr("config/config.json")));
}

TEST(Site, WhatIsUnknownIsSaidOnceAndCheckedByAStep)
{
    const Planned site(u"10.11.2"_s, u"11.7.9"_s);
    EXPECT_THAT(site.said(PlanReason::Kind::InstallationUnread), HasSubstr("has not read the installation on app1"));
    EXPECT_THAT(site.commands(), HasSubstr("systemctl cat \"$service\""));
    const Gate &first = site.steps().steps.front().exit.front();
    EXPECT_EQ(first.proof, ProofKind::PostgresVersion);
    EXPECT_EQ(first.expected, u"14");
    EXPECT_THAT(Planned(u"10.11.2"_s, u"11.7.9"_s, u"Site.postgres=15.8"_s).commands(),
                Not(HasSubstr("SHOW server_version")));
}

TEST(Site, TheSystemIsJudgedAndNotAskedAbout)
{
    const auto planFor = [](const QString &glibc) {
        return std::make_unique<Planned>(u"11.7.9"_s, u"12.0.2"_s, QString(Tarball).replace(u"2.36"_s, glibc));
    };
    EXPECT_THAT(planFor(u"2.31"_s)->said(PlanReason::Kind::MinimumUnmet),
                HasSubstr("needs glibc 2.34 or later, but the server runs 2.31"));
    const auto recent = planFor(u"2.36"_s);
    EXPECT_EQ(recent->said(PlanReason::Kind::MinimumUnmet), "");
    EXPECT_EQ(std::ranges::count(recent->made.tasks, u"glibc-234"_s, &PlanTask::id), 0);
}

TEST(Site, ACaptureGoesBackToTheLevelThatWasSet)
{
    Planned site(u"10.11.2"_s, {});
    ConfigFact config;
    config.values.insert(u"LogSettings.FileLevel"_s, u"ERROR"_s);
    site.bench.cluster.bench.answer(1, u"config"_s, {config});
    site.request.choices = {.procedure = u"capture"_s};
    site.plan();
    EXPECT_THAT(site.commands(), testing::AllOf(HasSubstr("ERROR"), Not(HasSubstr("INFO"))));
    config.values.insert(u"LogSettings.FileLevel"_s, u"DEBUG"_s);
    site.bench.cluster.bench.answer(1, u"config"_s, {config});
    site.plan();
    EXPECT_THAT(site.commands(), HasSubstr("INFO"));
}

TEST(OnlyWhatApplies, NoStepAsksForTasksIfThereAreNone)
{
    EXPECT_EQ(Planned(u"10.11.2"_s, u"10.11.3"_s).steps().steps.front().id, u"backup");
    const Planned unknown(u"11.7.8"_s, u"11.7.13"_s);
    EXPECT_TRUE(
        dueTasks(unknown.steps(), 0).lines.front().text.startsWith(u"Only for: FIPS build. Give the database user"));
}

TEST(OnlyWhatApplies, AHalfDoneUpgradeHasItsMigrationsBehindIt)
{
    Planned site(u"10.11.20"_s, u"11.7.9"_s, {}, {}, 2);
    EXPECT_NE(site.said(PlanReason::Kind::BlocksReads), "");
    site.bench.cluster.nodes.back().version = u"11.7.9"_s;
    site.plan();
    EXPECT_EQ(site.said(PlanReason::Kind::BlocksReads) + site.said(PlanReason::Kind::LocksUnknown), "");
    EXPECT_EQ(std::ranges::count(site.made.tasks, u"open-transactions"_s, &PlanTask::id), 0);
}

TEST(OnlyWhatApplies, OneServersProxyKeepsRunningUnlessAnEarlierReleaseStoppedIt)
{
    const Planned site(u"10.11.2"_s, u"10.11.3"_s);
    QStringList cutOff;
    for (const ProcedureStep &step : site.steps().steps) {
        if (site.steps().isDowntime(step))
            cutOff << step.name();
    }
    EXPECT_EQ(cutOff.join(u' '), u"stop-all replace start");

    ProcedurePlan former = site.steps();
    former.request.values.remove(RevisionKey);
    RolloutState journal{.plan = std::make_shared<const ProcedurePlan>(former)};
    journal.times.resize(former.steps.size());
    journal.plan = former::migrated(journal);
    EXPECT_NE(ownPlanFor(journal, *site.made.file).value().step(u"app1.start-proxy"_s), nullptr);
}

/// What is said of a rollback from the step that starts the new version, or from the one before it.
std::string lossesBetween(const QString &from, const QString &to, bool wasStarted)
{
    const Planned site(from, to);
    RolloutState state{.plan = std::make_shared<const ProcedurePlan>(site.steps()), .phase = RolloutPhase::Working};
    state.times.resize(site.steps().steps.size());
    state.step = std::size_t(site.steps().step(PlanTrait::Migrates) - site.steps().steps.data()) - (wasStarted ? 0 : 1);
    for (std::size_t i = 0; i <= state.step; ++i)
        state.times[i].begunAt = site.bench.cluster.clock.utc();
    const ProcedurePlan back = planRollback(state, *site.bench.cluster.last).value();
    QStringList said;
    for (const GuideText &each : lossNotices(back))
        said << each.english();
    EXPECT_EQ(back.step(u"passwords"_s) != nullptr, !said.filter(u"password"_s).isEmpty());
    return said.join(u' ').toStdString();
}

TEST(OnlyWhatApplies, ARollbackLosesWhatTheseVersionsDid)
{
    EXPECT_EQ(lossesBetween(u"11.7.8"_s, u"11.7.13"_s, true), "Nothing is lost.");
    EXPECT_EQ(lossesBetween(u"10.11.2"_s, u"11.7.9"_s, false), "Nothing is lost.");
    EXPECT_THAT(lossesBetween(u"10.11.2"_s, u"11.7.9"_s, true),
                AllOf(HasSubstr("thread memberships"), HasSubstr("new password")));
    EXPECT_THAT(lossesBetween(u"11.7.1"_s, u"11.7.9"_s, true),
                AllOf(HasSubstr("thread memberships"), Not(HasSubstr("password"))));
    EXPECT_THAT(lossesBetween(u"11.7.13"_s, u"11.7.99"_s, true), HasSubstr("It is unknown whether"));
}

} // namespace
} // namespace rollcall::test
