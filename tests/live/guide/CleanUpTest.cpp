// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The clean-up from its list to its scripts, on real files and a real PostgreSQL. Docker is a stand-in.
#include "guide/plan/CleanUp.h"
#include "guide/plan/KeptList.h"
#include "support/CommandBench.h"
#include "ui/models/guide/GuideSections.h"
#include "unit/guide/RolloutBench.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class CleanUpTest : public testing::Test, protected CommandBench
{
protected:
    static inline const QString Old = u"20270101T000000Z"_s;
    static inline const QString New = u"20270102T000000Z"_s;
    static inline const QString Newest = u"20270103T000000Z"_s;
    static inline const QString Site = u"opt/matter most/"_s;

    void SetUp() override
    {
        m_mayFail = true;
        program(u"runuser"_s, "[ $(id -u) = 0 ] && exec /usr/sbin/runuser \"$@\"; shift 3; exec \"$@\"");
        write(Site + u"bin/mattermost"_s, "live");
        write(Site + u"data/upload"_s, "live");
        shell(u"chmod 755 . && mkdir -m 777 pg && mkdir -p state etc backups"_s);
    }
    void TearDown() override
    {
        shell(u"pg_lsclusters -h | while read v n _; do pg_ctlcluster $v $n stop -m immediate; done"_s);
    }

    /// With the host's fixed folders below the test's own.
    QString shell(QString command) const
    {
        command.replace(u"/var/lib/rollcall"_s, path(u"state"_s))
            .replace(u"/var/backups/mattermost"_s, path(u"backups"_s))
            .replace(u"/etc/postgresql"_s, path(u"etc"_s));
        return run(
            u"export PG_CLUSTER_CONF_ROOT=$ROOT/etc PGHOST=$ROOT/pg V=$(ls /usr/lib/postgresql | tail -n 1)\n"_s +
            command);
    }
    bool exists(const QString &name) const { return QFileInfo::exists(path(name)); }
    /// Without a site, as 0.7 noted it.
    void record(const QString &kind, const QString &stamp, const QString &name, const QString &site = {}) const
    {
        write(
            u"state/kept"_s,
            content(u"state/kept"_s).replace("MISSING", "") +
                u"%1\t%2\t%3%4\n"_s.arg(kind, stamp, name, site.isEmpty() ? site : u"\t%1 mattermost"_s.arg(path(site)))
                    .toUtf8());
    }
    void backUp(const QString &stamp, bool hasUploads, const QString &parent = u"backups"_s) const
    {
        const QString folder = parent + u"/mattermost-"_s + stamp;
        write(folder + u"/manifest"_s, "format=1\nproduct=mattermost\n");
        write(folder + u"/SHA256SUMS"_s, "sums");
        write(folder + (hasUploads ? u"/data.tar"_s : u"/database.dump"_s), QByteArray(100'000, 'x'));
    }
    void makeCluster(const QString &name, const QString &options) const
    {
        const QString said =
            shell(u"pg_createcluster $V %1 -d $ROOT/pg/%1 -l $ROOT/pg/%1.log -s $ROOT/pg -o listen_addresses= "
                  "-o external_pid_file= %2 -- --no-sync"_s.arg(name, options));
        ASSERT_THAT(said.toStdString(), HasSubstr("Data directory"));
    }
    QString sql(const QString &statements) const
    {
        return shell(u"cd / && runuser -u postgres -- psql -XAtq -d postgres <<'END'\n%1\nEND"_s.arg(statements))
            .simplified();
    }

    ClusterStatePtr state() const
    {
        RolloutBench bench(1, [this](ClusterFile &file) {
            file.install = m_file.install;
            if (file.install->composeFiles.isEmpty())
                file.nodes.front().ssh = file.ssh.database = u"app1"_s;
        });
        return bench.cluster.sweep();
    }
    Preparation prepared(const QString &items, const std::shared_ptr<const KeptList> &list) const
    {
        static const GuideRules rules = GuideRules::load(u"mattermost"_s);
        return prepare(*state(),
                       {.choices = {.procedure = u"clean-up"_s, .values = {{CleanUp::ChosenKey, items}}},
                        .kept = list,
                        .unfinished = m_unfinished},
                       rules);
    }
    QString printed() const { return shell(prepared({}, {}).cleanUp->listing.commands.front().run); }
    Preparation listed(const QString &items = {}) const
    {
        const auto list = std::make_shared<KeptList>();
        const QString output = printed();
        EXPECT_EQ(list->add(output), QStringList{u"app1"_s}) << output.toStdString();
        return prepared(items, list);
    }
    /// The names, with `-` before those that are not offered.
    std::string offers() const
    {
        QStringList names;
        const Preparation made = listed();
        for (const CleanUp::Item &item : made.cleanUp->items)
            names << (item.need.isEmpty() ? item.name : QString(u'-' + item.name));
        names.sort();
        return names.join(u' ')
            .replace(Old, u"OLD"_s)
            .replace(New, u"NEW"_s)
            .replace(Newest, u"NEWEST"_s)
            .toStdString();
    }
    QString deletion(const QString &items) const
    {
        return listed(items).steps->value().steps.back().commands.front().run;
    }
    /// As a journal would have it that anybody may have written.
    std::string forge(const QString &items) const
    {
        const Preparation made = listed();
        ProcedureRequest request = made.stage;
        request.values.insert(u"unlistedItems"_s, items);
        request.values.insert(CleanUp::ChosenKey, items);
        const Result<ProcedurePlan> plan = ProcedureBook::builtIn(u"mattermost"_s).value().plan(*made.file, request);
        return shell(plan.value().steps.back().commands.front().run).toStdString();
    }

    std::vector<ProcedureRequest> m_unfinished;
};

TEST_F(CleanUpTest, DeletesWhatIsChosenAndNothingElse)
{
    backUp(Old, true, u"else where"_s);
    record(u"backup"_s, Old, path(u"else where/mattermost-"_s + Old));
    record(u"backup"_s, Old, path(u"gone/mattermost-"_s + Old));
    backUp(New, true);
    backUp(Newest, false);
    write(u"backups/mattermost-20260101T000000Z/data.tar"_s, "somebody else's");
    write(Site + u"rollcall-notes/old"_s, "somebody else's");
    shell(u"ln -s ../../else* 'opt/matter most/rollcall-9.0.0-to-9.1.0'"_s);
    const QMap<QString, QByteArray> others = tree(u"opt"_s);
    for (const QString &folder : {u"data"_s, u"config"_s, u"client/plugins"_s})
        write(Site + folder + u"/.rollcall-before-%1/file"_s.arg(Old), "earlier");
    write(Site + u"rollcall-10.11.2-to-11.7.9/old/bin/mattermost"_s, "earlier");
    shell(u"ln -s ../data 'opt/matter most/rollcall-10.11.2-to-11.7.9/link'"_s);
    EXPECT_EQ(offers(), "-backup-NEW backup-OLD backup-NEWEST before-OLD program-10.11.2-to-11.7.9");
    const Preparation made = listed();
    const CleanUp::Item &backup =
        *std::ranges::find(made.cleanUp->items, QString(u"backup-"_s + Old), &CleanUp::Item::name);
    EXPECT_EQ(backup.madeAt.toString(Qt::ISODate), u"2027-01-01T00:00:00Z");
    EXPECT_TRUE(backup.bytes > 100'000 && backup.bytes < 200'000) << backup.bytes;

    const QString script = deletion(u"backup-%1 before-%1 program-10.11.2-to-11.7.9"_s.arg(Old));
    EXPECT_THAT(shell(script).toStdString(), AllOf(HasSubstr("deleted="), testing::EndsWith("left=0\n")));
    EXPECT_EQ(shell(script), u"left=0\n");
    EXPECT_EQ(offers(), "-backup-NEW backup-NEWEST");
    EXPECT_EQ(tree(u"opt"_s), others);
    EXPECT_TRUE(tree(u"else where"_s).isEmpty() && exists(u"backups/mattermost-20260101T000000Z/data.tar"_s));
}

TEST_F(CleanUpTest, AnotherSitesBackupsAndProgramsAreNotListed)
{
    const QString stage = u"rollcall-10.11.2-to-11.7.9"_s;
    for (const auto &[stamp, site] : {std::pair(Old, u"opt/production"_s), {New, Site.chopped(1)}}) {
        backUp(stamp, true);
        record(u"backup"_s, stamp, path(u"backups/mattermost-"_s + stamp), site);
        write(u"%1/%2/old/bin/mattermost"_s.arg(site, stage), "earlier");
    }
    record(u"program"_s, Old, path(u"opt/production/"_s + stage));
    backUp(Newest, true);
    write(u"backups/mattermost-%1/manifest"_s.arg(Newest), "product=mattermost\ndatabase=other\n");
    EXPECT_EQ(offers(), "-backup-NEW program-10.11.2-to-11.7.9");
    EXPECT_EQ(listed(u"backup-"_s + Old).decision, Plan::Decision::Refuse);
    EXPECT_EQ(forge(u"backup-%1 backup-%2"_s.arg(Old, Newest)), "left=0\n");
    shell(deletion(u"program-10.11.2-to-11.7.9"_s));
    EXPECT_TRUE(exists(u"opt/production/"_s + stage) && exists(u"backups/mattermost-%1/data.tar"_s.arg(Old)));
}

TEST_F(CleanUpTest, WhatNoListHasIsShownAndAskedFor)
{
    const QString item = u"program-10.11.2-to-11.7.9"_s;
    const QString old = Site + u"rollcall-10.11.2-to-11.7.9/old/"_s;
    write(old + u"bin/mattermost"_s, "earlier");
    shell(
        u"mkdir state/releases && cd opt/m*/rollcall-*/old && stat -c '%s %Y %n' bin/* >$ROOT/state/releases/10.11.2"_s);
    EXPECT_EQ(listed(item).steps->value().steps.size(), 1);
    const QString script = deletion(item);

    write(old + u"bin/hook"_s, "somebody's");
    EXPECT_THAT(shell(script).toStdString(), testing::StartsWith("Nothing was deleted"));
    const Preparation made = listed(item);
    EXPECT_THAT(made.cleanUp->items.front().doubt.toStdString(), testing::EndsWith("11.7.9: old/bin/hook"));
    EXPECT_EQ(made.steps->value().steps.front().id, u"confirm-unlisted");
    EXPECT_THAT(shell(deletion(item)).toStdString(), testing::EndsWith("left=0\n"));
}

TEST_F(CleanUpTest, WhatARestoreSetAsideBesidesUploadsIsShown)
{
    const QString aside = Site + u"data/.rollcall-before-"_s + Old;
    record(u"files"_s, Old, path(aside), Site.chopped(1));
    write(aside + u"/upload"_s, "live");
    write(aside + u"/users/id/profile.png"_s, "earlier");
    EXPECT_EQ(listed().cleanUp->items.front().doubt, QString());
    write(aside + u"/archive/contract.pdf"_s, "somebody's");
    EXPECT_THAT(listed().cleanUp->items.front().doubt.toStdString(), testing::EndsWith(": archive/contract.pdf"));
}

TEST_F(CleanUpTest, TheOnlyCopyOfAnUploadStays)
{
    const QString upload = u"20260101/teams/noteam/id/a file"_s;
    const QString item = u"program-10.11.2-to-11.7.9"_s;
    write(Site + u"rollcall-10.11.2-to-11.7.9/old/bin/data/"_s + upload, "upload");
    EXPECT_EQ(offers(), "-program-10.11.2-to-11.7.9") << "PostgreSQL cannot be asked";

    makeCluster(u"main"_s, u"-p 5432 --start"_s);
    sql(u"CREATE DATABASE mattermost;\n\\c mattermost\n"
        "CREATE TABLE fileinfo AS SELECT '%1' AS path, 0 AS deleteat"_s.arg(upload));
    backUp(Old, true);
    backUp(New, true);
    shell(u"tar -cf backups/mattermost-%1/data.tar -C opt/m*/rollcall-*/old/bin/data ."_s.arg(Old));
    EXPECT_THAT(listed(item).steps->error().message.toStdString(), HasSubstr("Copy them back first"));
    for (const QString &each : {item, QString(u"backup-"_s + Old)})
        EXPECT_THAT(forge(each), HasSubstr("(uploads)"));
    write(Site + u"data/"_s + upload, "upload");
    EXPECT_THAT(shell(deletion(u"%1 backup-%2"_s.arg(item, Old))).toStdString(), testing::EndsWith("left=0\n"));
}

TEST_F(CleanUpTest, ADeletionThatWasCutOffLeavesNoHalfBackupAndIsFinishedLater)
{
    backUp(Old, true);
    backUp(New, true);
    const QString script = deletion(u"backup-"_s + Old);
    program(u"rm"_s, "[ -d \"$3\" ] || exit 0; /bin/rm \"$3/manifest\"; exit 1");
    EXPECT_THAT(shell(script).toStdString(), Not(HasSubstr("left=0")));
    EXPECT_FALSE(exists(u"backups/mattermost-"_s + Old));
    ASSERT_TRUE(QFile::remove(path(u"bin/rm"_s)));
    EXPECT_EQ(offers(), "-backup-NEW backup-OLD");
    EXPECT_THAT(shell(script).toStdString(), HasSubstr("left=0"));
    EXPECT_EQ(shell(u"ls -A backups"_s).trimmed(), QString(u"mattermost-"_s + New));
}

TEST_F(CleanUpTest, TheHostChecksAgainBeforeItDeletes)
{
    backUp(Old, true);
    backUp(New, true);
    write(Site + u"data/.rollcall-before-%1/file"_s.arg(Old), "earlier");
    const QString script = deletion(u"backup-%1 before-%1"_s.arg(Old));
    const QString before = u"'opt/matter most/data/.rollcall-before-%1'"_s.arg(Old);
    const std::vector<std::pair<QString, QString>> mishaps{
        {u"echo procedure=restore >state/lock"_s, u"rm state/lock"_s},
        {u"touch state/release"_s, u"rm state/release"_s},
        {u"mv backups/*%1 away"_s.arg(New), u"mv away backups/mattermost-"_s + New},
        {u"ln -s $ROOT/backups/*%1 'opt/matter most/.rollcall-backup'"_s.arg(Old), u"rm opt/*/.rollcall-backup"_s},
        {u"mkdir %1.part"_s.arg(before), u"rmdir %1.part"_s.arg(before)},
        {u"mkdir -p 'opt/matter most/config/.rollcall-restored-%1'"_s.arg(Old), u"rm -r opt/*/config"_s}};
    for (const auto &[mishap, mend] : mishaps) {
        SCOPED_TRACE(mishap.toStdString());
        shell(mishap);
        EXPECT_THAT(shell(script).toStdString(), testing::StartsWith("Nothing was deleted"));
        EXPECT_EQ(listed(u"backup-%1 before-%1"_s.arg(Old)).decision, Plan::Decision::Refuse);
        shell(mend);
    }
    EXPECT_THAT(shell(u"cd %1\n"_s.arg(before) + script).toStdString(), HasSubstr("(used)"));
    write(u"state/lock"_s, "token=1\nprocedure=clean-up\n");
    EXPECT_EQ(shell(script).count(u"deleted="), 2);
}

TEST_F(CleanUpTest, LeavesWhatHasAMountInside)
{
    const QString folder = Site + u"data/.rollcall-before-"_s + Old;
    write(folder + u"/inside/file"_s, "earlier");
    write(u"disk/file"_s, "mounted");
    const QString script = deletion(u"before-"_s + Old);
    program(u"sudo"_s,
            u"exec unshare -rm sh -c 'mount --bind disk \"$0\" && exec sh' '%1/inside'"_s.arg(folder).toUtf8());
    EXPECT_EQ(offers(), "-before-OLD");
    EXPECT_THAT(shell(script).toStdString(), HasSubstr("(used)"));
    EXPECT_TRUE(exists(u"disk/file"_s) && exists(folder));
}

TEST_F(CleanUpTest, AForgedJournalOrRecordDeletesNothingElse)
{
    backUp(New, true);
    write(u"home/manifest"_s, "product=mattermost\n");
    for (const char *kind : {"backup", "program", "files", "data", "cluster", "database"}) {
        for (const QString &name : {path(u"home"_s), path(Site + u"data"_s), u"../home"_s, u"$(touch ran)"_s})
            record(QString::fromLatin1(kind), Old, name);
    }
    const QMap<QString, QByteArray> before = tree(u"."_s);
    EXPECT_EQ(offers(), "-backup-NEW");
    for (const QString &items :
         {path(u"home"_s), u"*"_s, u"backup-*"_s, u"'; touch ran; '"_s, u"x\nROLLCALL\ntouch ran"_s})
        EXPECT_EQ(forge(items), "left=0\n") << items.toStdString();
    EXPECT_THAT(forge(u"backup-"_s + New), HasSubstr("(newest)"));
    EXPECT_EQ(tree(u"."_s), before);
}

TEST_F(CleanUpTest, DropsOnlyTheDatabasesAndClustersThatWereReplaced)
{
    const QString live = u"main_rollcall_"_s + Old;
    const QString version = shell(u"printf $V"_s);
    makeCluster(u"main"_s, u"-p 5433 --start-conf manual"_s);
    makeCluster(u"own"_s, u"-p 5434 --start-conf manual"_s);
    makeCluster(live, u"-p 5432 --start"_s);
    for (const QString &name : {u"main"_s, u"own"_s, live})
        record(u"cluster"_s, Old, version + u'/' + name);
    for (const QString &name : {u"mattermost"_s, u"mattermost_before_%1"_s.arg(Old),
                                u"rollcall_restored_%1_mattermost"_s.arg(New), u"other_before_%1"_s.arg(Old)})
        sql(u"CREATE DATABASE \"%1\""_s.arg(name));
    const QString old = u"postgresql-%1-main"_s.arg(version);
    const QString stay = u"-%1_rollcall_OLD -postgresql-%2-own"_s.arg(old, version);
    EXPECT_EQ(offers(), u"%1 before-OLD %2 restored-NEW"_s.arg(stay, old).toStdString());
    EXPECT_THAT(forge(old + u"_rollcall_"_s + Old), HasSubstr("(used)"));

    const QString script = deletion(u"before-%1 restored-%2 %3"_s.arg(Old, New, old));
    const QString whileConnected =
        u"runuser -u postgres -- env -C / psql -XAtq -d mattermost_before_%1 -c '\\! echo up; read _'"_s.arg(Old);
    EXPECT_THAT(shell(u"coproc { %1; }; read -u ${COPROC[0]}\n%2"_s.arg(whileConnected, script)).toStdString(),
                HasSubstr("(used)"));
    sql(u"SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname LIKE 'mattermost%'"_s);
    shell(u"pg_ctlcluster $V main start"_s);
    EXPECT_THAT(shell(script).toStdString(), HasSubstr("main (used)"));
    shell(u"pg_ctlcluster $V main stop; pg_ctlcluster $V %1 stop"_s.arg(live));
    EXPECT_THAT(shell(script).toStdString(), HasSubstr("PostgreSQL cannot be asked"));
    EXPECT_FALSE(listed().cleanUp->caveat.isEmpty());
    shell(u"pg_ctlcluster $V %1 start"_s.arg(live));

    EXPECT_THAT(shell(script).toStdString(), testing::EndsWith("left=0\n"));
    EXPECT_EQ(offers(), stay.toStdString());
    EXPECT_EQ(sql(u"SELECT datname FROM pg_database WHERE oid > 16000 ORDER BY 1"_s),
              QString(u"mattermost other_before_"_s + Old));
    EXPECT_TRUE(!exists(u"pg/main"_s) && !exists(u"etc/%1/main"_s.arg(version)) && exists(u"pg/own/PG_VERSION"_s));
}

TEST_F(CleanUpTest, UnderComposeKeepsTheFoldersThatAreOrWouldBeMounted)
{
    m_file.install = {.kind = InstallSettings::Kind::Docker,
                      .path = u"/mattermost"_s,
                      .service = u"mattermost"_s,
                      .composeFiles = {path(u"chat/compose.yml"_s)}};
    const QString copy = u"chat/db/data-17-"_s + Old;
    for (const QString &folder : {u"chat/db/data"_s, copy}) {
        write(folder + u"/PG_VERSION"_s, "13");
        record(u"data"_s, Old, path(folder));
    }
    write(u"chat/volumes/app/mattermost/data/.rollcall-restored-%1/file"_s.arg(New), "restored");
    const auto mount = [this](const QString &now, const QString &planned) {
        program(u"docker"_s, u"case $* in 'ps -aq') echo 1;; inspect*) echo %1;; *config) echo '  source: %2';; "
                             "*'config -q') test -n '%2';; *) exit 1;; esac"_s.arg(now, planned)
                                 .toUtf8());
        return offers();
    };
    const std::string none = "-postgresql-data -postgresql-data-17-OLD restored-NEW";
    EXPECT_EQ(mount(path(copy), path(u"chat/db/data"_s)), none);
    EXPECT_EQ(mount(path(copy), {}), none);
    EXPECT_EQ(mount({}, u"/other"_s), none);
    EXPECT_EQ(mount({}, path(u"chat/db/data"_s)), "-postgresql-data postgresql-data-17-OLD restored-NEW");
    EXPECT_EQ(mount(path(copy), path(copy)), "-postgresql-data-17-OLD postgresql-data restored-NEW");
    EXPECT_THAT(shell(deletion(u"postgresql-data"_s)).toStdString(), HasSubstr("left=0"));
    EXPECT_TRUE(!exists(u"chat/db/data"_s) && exists(copy + u"/PG_VERSION"_s));
}

TEST_F(CleanUpTest, OffersNothingThatAnOpenJournalNeeds)
{
    backUp(Old, true);
    backUp(Newest, true);
    write(Site + u"data/.rollcall-restored-%1/file"_s.arg(New), "staged");
    write(Site + u"rollcall-10.11.2-to-11.7.9/new/bin/mattermost"_s, "staged");
    m_unfinished = {{.procedure = u"restore"_s,
                     .values = {{u"stamp"_s, New}, {u"backup"_s, path(u"backups/mattermost-"_s + Old)}}}};
    EXPECT_EQ(offers(), "-backup-OLD -backup-NEWEST -restored-NEW program-10.11.2-to-11.7.9");
    m_unfinished = {{.procedure = u"upgrade"_s, .from = u"10.11.2"_s, .to = u"11.7.9"_s}};
    EXPECT_EQ(offers(), "-backup-NEWEST -program-10.11.2-to-11.7.9 backup-OLD restored-NEW");
}

TEST_F(CleanUpTest, AllOfManyItemsReachTheHost)
{
    QStringList items;
    for (int day = 1; day <= 28; ++day) {
        const QString stamp = u"202612%1T000000Z"_s.arg(day, 2, 10, QChar(u'0'));
        backUp(stamp, true);
        items << u"backup-"_s + stamp;
    }
    backUp(New, true);
    EXPECT_EQ(shell(deletion(items.join(u' '))).count(u"deleted="), 28);
}

TEST_F(CleanUpTest, TheWindowTakesAWholePasteAndPlansWhatIsTicked)
{
    backUp(New, true);
    write(Site + u"rollcall-10.11.2-to-11.7.9/old/bin/mattermost"_s, "earlier");
    GuideDraft draft;
    draft.setState({}, state());
    draft.setProcedure(u"clean-up"_s);
    const QString output = printed();
    for (const QString &bad : {output.chopped(10), QString(output).replace(u"|newest|"_s, u"|new\nest|"_s),
                               QString(output).replace(u"=app1"_s, u"=app2"_s)}) {
        draft.addOutput(u"app1"_s, bad);
        EXPECT_FALSE(draft.prepared()->cleanUp->isRead()) << bad.toStdString();
    }
    draft.addOutput(u"app1"_s, u"$ sudo sh\r\n"_s + QString(output).replace(u'\n', u"\r\n"_s));
    EXPECT_EQ(draft.objection(), u"Tick what is to be deleted.");
    const std::vector<GuideSection> sections = guide_sections::plan(draft);
    ASSERT_EQ(sections.size(), 2);
    const GuideRow &program = sections.front().rows.front();
    EXPECT_EQ(program.tick, false);
    EXPECT_EQ(program.details.front(), u"Without it, the upgrade from 10.11.2 to 11.7.9 cannot be rolled back.");
    EXPECT_FALSE(sections.back().rows.front().tick);
    draft.choose(program.id, true);
    ASSERT_EQ(draft.objection(), QString());
    EXPECT_THAT(program.details.back().toStdString(), testing::EndsWith("old/bin/mattermost"));
    EXPECT_EQ(draft.steps()->steps.front().id, u"confirm-unlisted");
    EXPECT_EQ(draft.steps()->steps.back().title.english(), u"Delete program-10.11.2-to-11.7.9");
    draft.choose(program.id, false);
    EXPECT_FALSE(draft.steps());
}

} // namespace
} // namespace rollcall::test
