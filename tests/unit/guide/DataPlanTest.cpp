// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Plans for a backup, a restore and the database's upgrade. Their commands are run by the walk.
#include "RolloutBench.h"
#include "guide/plan/PlanOutline.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

const QString OnDebian =
    u"Site.configFolder=/opt/mattermost/config\nSite.configFile=/opt/mattermost/config/config.json\n"
    "Site.dataFolder=/opt/mattermost/data\nSite.database=localhost|mattermost|\nSite.postgres=13.21|900\n"
    "Site.cluster=13 main 5432 online postgres /var/lib/postgresql/13/main /var/log/13.log\n"_s;
const QString InCompose =
    u"Site.configFolder=/srv/chat/config\nSite.configFile=/srv/chat/config/config.json\nSite.dataFolder=/mnt/uploads\n"
    "Site.database=db|mattermost|5432\nSite.postgres=13.21\nSite.image=db|mirror:5000/postgres:13.21-bookworm\n"
    "Site.mount=db|/var/lib/postgresql/data|/srv/chat/volumes/db/data\n"
    "Site.mount=mattermost|/mattermost/config|/srv/chat/config\nSite.mount=mattermost|/mattermost/data|/mnt/uploads\n"_s;

struct DataSite
{
    DataSite(const ProcedureRequest &choices, const QString &read)
        : bench(1, [&read](ClusterFile &file) {
              if (read.contains(u"Site.mount"))
                  file.install = {.kind = InstallSettings::Kind::Docker,
                                  .path = u"/mattermost"_s,
                                  .service = u"mattermost"_s,
                                  .composeFiles = {u"/srv/chat/compose.yml"_s}};
          })
    {
        static const GuideRules rules = GuideRules::load(u"mattermost"_s);
        GuideRequest request{choices};
        request.answers.add(u"app1"_s, read);
        made = prepare(*bench.cluster.sweep(), request, rules);
    }
    std::string commands() const
    {
        QString all;
        for (const ProcedureStep &step : made.steps->value().steps) {
            for (const ProcedureCommand &command : step.commands)
                all += command.host + u"$ "_s + command.run + u'\n';
        }
        return all.toStdString();
    }
    std::string said() const
    {
        const PlanOutline outline = outlineOf(made, {});
        QStringList lines{made.steps->ok() ? QString() : made.steps->error().message};
        std::ranges::transform(outline.blockers, std::back_inserter(lines), &Blocker::text);
        std::ranges::transform(outline.warnings, std::back_inserter(lines), &PlanOutline::Line::text);
        std::ranges::transform(outline.checks, std::back_inserter(lines), &Check::message);
        return lines.join(u'\n').toStdString();
    }

    RolloutBench bench;
    Preparation made;
};

ProcedureRequest restoreOf(const QString &backup)
{
    return {.procedure = u"restore"_s, .values = {{u"backup"_s, backup}}};
}

TEST(DataPlan, FactsThatWereSavedWithAnEarlierScriptKeepTheirFolders)
{
    const DataSite site({.procedure = u"backup"_s},
                        u"Site.store=local\nSite.uploads=/mnt/files\nSite.store=amazons3\nSite.uploads=./data/\n"
                        "Site.plugins=./extra\nSite.webPlugins=/srv/web\nSite.configured=localhost|talk|5432\n"_s);
    EXPECT_THAT(site.commands(), AllOf(HasSubstr("uploads='/mnt/files'"), HasSubstr("plugins='/opt/mattermost/extra'"),
                                       HasSubstr("web_plugins='/srv/web'"), HasSubstr("database='talk'"),
                                       HasSubstr("client-plugins data'")));
}

TEST(DataPlan, TheDatabasesUpgradeIsRefusedIfOthersUseItsServerOrItsArchive)
{
    const auto said = [](const QString &more) {
        return DataSite({.procedure = u"upgrade-database"_s}, OnDebian + more).said();
    };
    EXPECT_THAT(said(u"Site.archive=on"_s), HasSubstr("Turn archive_mode off"));
    EXPECT_THAT(said(u"Site.archive=off\nSite.otherDatabases=wiki shop"_s), HasSubstr("connected to wiki, shop"));
    EXPECT_THAT(said(u"Site.archive=off"_s), AllOf(Not(HasSubstr("archive_mode")), Not(HasSubstr("connected to"))));
}

TEST(DataPlan, ABackupTakesTheFoldersThatWereSeen)
{
    const ProcedureRequest backup{.procedure = u"backup"_s};
    const DataSite compose(backup, InCompose);
    EXPECT_THAT(compose.commands(), AllOf(HasSubstr("config='/srv/chat/config'"), HasSubstr("uploads='/mnt/uploads'"),
                                          HasSubstr("db_service='db'"), Not(HasSubstr("database$"))));
    EXPECT_FALSE(compose.made.steps->value().step(u"confirm-folders"_s));
    EXPECT_FALSE(compose.made.steps->value().hasDowntime());
    EXPECT_THAT(DataSite(backup, OnDebian + u"Site.dataFolder=/mnt/files"_s).commands(),
                HasSubstr("uploads='/mnt/files'"));

    const DataSite unread(backup, {});
    EXPECT_TRUE(unread.made.steps->value().step(u"confirm-folders"_s));
    EXPECT_THAT(unread.said(), AllOf(HasSubstr("same disk"), HasSubstr("stays on the database's host")));

    const DataSite s3(backup, u"Site.store=amazons3\n"_s + OnDebian);
    EXPECT_THAT(s3.commands(), AllOf(HasSubstr("parts='config plugins client-plugins'"), Not(HasSubstr("fileinfo"))));
    EXPECT_THAT(s3.said(), HasSubstr("are not in this backup"));
}

TEST(DataPlan, RefusesWhatWouldNotBeSafeInACommand)
{
    const auto into = [](const QString &folder) {
        return DataSite({.procedure = u"backup"_s, .values = {{u"backupFolder"_s, folder}}}, OnDebian);
    };
    EXPECT_THAT(into(u"/opt/mattermost/data/../data/old/"_s).said(), HasSubstr("inside a folder that it copies"));
    EXPECT_THAT(into(u"backups"_s).said(), HasSubstr("not the full path"));
    EXPECT_THAT(into(u"/mnt/it's here"_s).commands(), HasSubstr(R"(backup='/mnt/it'\''s here/)"));
    EXPECT_THAT(DataSite(restoreOf({}), OnDebian).said(), HasSubstr("Name the backup"));
    EXPECT_THAT(DataSite(restoreOf(u"/b/a.dump.gz"_s), OnDebian).said(), HasSubstr("ends in .dump"));
    ProcedureRequest forged = restoreOf(u"/b"_s);
    forged.values.insert(u"dbName"_s, u"a\"; DROP TABLE posts; --"_s);
    EXPECT_THAT(DataSite(forged, OnDebian).said(), HasSubstr("is not a database's name"));
}

TEST(DataPlan, AsksAboutADatabaseThatItCouldNotRead)
{
    const QString clusters =
        u"Site.cluster=13 main 5432 down postgres /a /l\nSite.cluster=15 main 5544 online postgres /b /l\n"_s;
    const DataSite site(restoreOf(u"/b"_s), clusters);
    EXPECT_THAT(site.made.steps->value().step(u"confirm-database"_s)->exit.front().question.english().toStdString(),
                HasSubstr("at port 5544"));
    EXPECT_THAT(site.commands(), Not(HasSubstr("database$")));
    const DataSite upgrade({.procedure = u"upgrade-with-downtime"_s, .to = u"10.11.3"_s},
                           clusters + u"Site.database=localhost|mattermost|5544\nSite.postgres=15.8|900"_s);
    EXPECT_THAT(upgrade.commands(), HasSubstr("place='5544'"));
}

TEST(DataPlan, ADumpRestoresOnlyTheDatabase)
{
    const DataSite site(restoreOf(u"/home/a/mattermost-10.11.2.dump"_s), OnDebian);
    EXPECT_THAT(site.commands(),
                AllOf(HasSubstr("dump='/home/a/mattermost-10.11.2.dump'"), Not(ContainsRegex("/opt/mattermost[/']"))));
    EXPECT_THAT(site.said(), HasSubstr("Only the database is restored"));
}

TEST(DataPlan, TheNewDatabaseLiesBesideTheOldOne)
{
    const ProcedureRequest upgrade{.procedure = u"upgrade-database"_s};
    EXPECT_THAT(DataSite(upgrade, InCompose).commands(),
                AllOf(HasSubstr("tag='17-bookworm'"), HasSubstr("path='./volumes/db/data-17-rollcall-2")));
    EXPECT_THAT(DataSite(upgrade, QString(InCompose).replace(u"/srv/chat/volumes/db/data"_s,
                                                             u"/var/lib/docker/volumes/db/_data"_s))
                    .commands(),
                HasSubstr("path='./data-17-rollcall-2"));
    EXPECT_THAT(DataSite(upgrade, QString(OnDebian).replace(u"/var/lib/postgresql/13/main"_s, u"/ssd/pg"_s)).commands(),
                HasSubstr("new_folder='/ssd/data-17-rollcall-2"));
}

TEST(DataPlan, SaysWhyADatabaseCannotBeUpgraded)
{
    const auto refusal = [](const QString &read, const QString &to = {}) {
        const DataSite site({.procedure = u"upgrade-database"_s, .to = to}, read);
        EXPECT_EQ(site.made.decision, Plan::Decision::Refuse);
        return site.said();
    };
    EXPECT_THAT(refusal(QString(OnDebian).replace(u"online"_s, u"online,patroni"_s)), HasSubstr("Patroni manages"));
    EXPECT_THAT(refusal(QString(OnDebian).replace(u"online"_s, u"online,recovery"_s)), HasSubstr("has replicas"));
    EXPECT_THAT(refusal(OnDebian, u"13"_s), HasSubstr("PostgreSQL 13 is running"));
    EXPECT_THAT(refusal(InCompose, u"18"_s), HasSubstr("different mount"));
    EXPECT_THAT(refusal({}), HasSubstr("does not know which PostgreSQL"));
}

TEST(DataPlan, TheMountInTheComposeFileDecidesTheVersion)
{
    const QString pulled = InCompose + u"Site.plannedMount=db|/var/lib/postgresql|/srv/chat/volumes/db/data\n"_s;
    const DataSite site({.procedure = u"upgrade-database"_s}, pulled);
    EXPECT_THAT(site.commands(), HasSubstr("tag='18-bookworm'"));
    EXPECT_THAT(site.said(), HasSubstr("it starts without your data"));
    EXPECT_THAT(DataSite({.procedure = u"upgrade-database"_s, .to = u"17"_s}, pulled).said(),
                HasSubstr("the mount for PostgreSQL 18"));
}

TEST(DataPlan, TheConfigurationIsTheOneInUse)
{
    const QString own = OnDebian + u"Site.configFile=/etc/mattermost/chat.json\n"_s;
    for (const ProcedureRequest &request :
         {ProcedureRequest{.procedure = u"backup"_s}, restoreOf(u"/b"_s),
          ProcedureRequest{.procedure = u"upgrade-with-downtime"_s, .to = u"10.11.3"_s}})
        EXPECT_THAT(DataSite(request, own).commands(),
                    AllOf(HasSubstr("config='/etc/mattermost'"), HasSubstr("config_file='/etc/mattermost/chat.json'")));
    const QString shared = OnDebian + u"Site.configFile=/etc/mattermost.json\n"_s;
    EXPECT_THAT(DataSite({.procedure = u"backup"_s}, shared).commands(),
                AllOf(HasSubstr("config='/opt/mattermost/config'"), HasSubstr("config_file='/etc/mattermost.json'")));
    EXPECT_THAT(DataSite(restoreOf(u"/b"_s), shared).said(), HasSubstr("each need a separate one"));
    EXPECT_THAT(DataSite(restoreOf(u"/b"_s), OnDebian + u"Site.pluginFolder=/opt/mattermost/data/plugins"_s).said(),
                HasSubstr("each need a separate one"));
    EXPECT_THAT(DataSite(restoreOf(u"/opt/mattermost/data/b"_s), OnDebian).said(), HasSubstr("inside a folder"));
}

TEST(DataPlan, AnUpgradeThatNeedsANewerDatabaseOffersItFirst)
{
    const ProcedureRequest upgrade{.procedure = u"upgrade-with-downtime"_s, .to = u"11.7.13"_s};
    const std::vector<Blocker> blockers = blockersOf(DataSite(upgrade, InCompose).made);
    EXPECT_EQ(std::ranges::count(blockers, u"17"_s, &Blocker::firstStage), 1);
    const DataSite managed(upgrade, QString(OnDebian).replace(u"online"_s, u"online,patroni"_s));
    EXPECT_EQ(std::ranges::count(blockersOf(managed.made), u"17"_s, &Blocker::firstStage), 0);
    EXPECT_THAT(managed.said(), HasSubstr("Rollcall cannot guide you through that. Patroni"));
}

TEST(DataPlan, ThePlanKnowsTheLastBackup)
{
    const ProcedureRequest upgrade{.procedure = u"upgrade-with-downtime"_s, .to = u"10.11.3"_s};
    const DataSite none(upgrade, OnDebian);
    EXPECT_THAT(none.said(), Not(HasSubstr("last backup")));
    const auto madeDaysAgo = [&](int days) {
        return DataSite(upgrade, OnDebian + u"Site.backup=%1|data.tar|/b/one"_s.arg(
                                                none.bench.cluster.last->utc.addDays(-days).toSecsSinceEpoch()))
            .said();
    };
    EXPECT_THAT(madeDaysAgo(6), AllOf(HasSubstr("last backup that Rollcall made is from"), HasSubstr("/b/one")));
    EXPECT_THAT(madeDaysAgo(8), HasSubstr("over a week old"));
}

TEST(DataPlan, TheLossIsCountedFromTheOutputAlone)
{
    const auto judged = [](const QString &output) { return judgeProof(ProofKind::Losses, output, {}, {}); };
    EXPECT_THAT(judged(u"Not in the backup: posts=1200 files=1 accounts=3\r\n"_s).evidence.english().toStdString(),
                HasSubstr("1200 posts, 1 upload and 3 accounts"));
    EXPECT_THAT(judged(u"ERROR: no such table\nNot in the backup: unknown"_s).evidence.english().toStdString(),
                HasSubstr("It is unknown"));
    EXPECT_FALSE(judged(u"$ psql || echo 'Not in the backup: unknown'"_s).isGood);
}

} // namespace
} // namespace rollcall::test
