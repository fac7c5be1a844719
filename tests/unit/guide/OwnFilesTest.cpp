// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The scripts by which a change keeps to what is its own.
#include "guide/gates/Proof.h"
#include "guide/procedure/ScriptFiles.h"
#include "support/CommandBench.h"

#include <QJsonDocument>
#include <QScopedValueRollback>
#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using testing::AllOf;
using testing::HasSubstr;

class OwnFilesTest : public testing::Test, protected CommandBench
{
protected:
    static inline const QString Home = u"opt/matter most/"_s;
    static inline const QString ConfigFile = Home + u"config/config.json"_s;

    /// The commands on app1, up to the first that fails.
    std::string attempt(const std::vector<ProcedureCommand> &commands)
    {
        QString output;
        for (const ProcedureCommand &command : commands) {
            if (command.host == u"app1" && !command.run.contains(u"gpgv ") && !output.endsWith(u"FAILED\n"))
                output += run(u"(\n%1\n) || echo FAILED"_s.arg(command.run));
        }
        return output.toStdString();
    }

    /// Two uploads on each of thirty days, and their census.
    ProcedurePlan takeCensus()
    {
        install();
        for (int day = 1; day <= 30; ++day) {
            for (const QString &name : {u"a"_s, u"b"_s})
                write(u"storage/202612%1/teams/id/%2"_s.arg(day, 2, 10, QChar(u'0')).arg(name), "upload");
        }
        m_request.procedure = u"restart"_s;
        m_request.values.insert({{u"censusMark"_s, u"1"_s}, {u"uploadsPath"_s, path(Home + u"data"_s)}});
        const ProcedurePlan restart = plan();
        EXPECT_EQ(attempt(restart.step(u"all.take-census"_s)->commands), "places=4\nsampled=24\n");
        return restart;
    }
    std::string compared(const ProcedurePlan &restart)
    {
        const std::string output = attempt(restart.step(u"app1.compare-census"_s)->commands);
        const ProofResult result = judgeProof(ProofKind::Census, QString::fromStdString(output), {}, {});
        EXPECT_EQ(result.isGood, !output.ends_with("FAILED\n"));
        return result.isGood ? result.evidence.english().toStdString() : output;
    }

    /// Plans a change of one setting on one server, and makes its copy.
    ProcedurePlan beginChange(const QString &key, const QString &mark, const QMap<QString, QString> &values = {})
    {
        const QScopedValueRollback usual(m_request.values);
        m_file.nodes.resize(1);
        m_request.procedure = u"config-change"_s;
        m_request.keys = {u"TeamSettings."_s + key};
        m_request.values.insert(u"copyMark"_s, mark);
        m_request.values.insert(values);
        const ProcedurePlan change = plan();
        run(change.step(u"backup-config"_s)->commands, u"app1"_s);
        return change;
    }
    void setLimits(int users, int channels) const
    {
        write(ConfigFile, uR"({"TeamSettings":{"Channels":%2,"Users":%1}})"_s.arg(users).arg(channels).toUtf8());
    }
    QByteArray limits() const { return QJsonDocument::fromJson(content(ConfigFile)).toJson(QJsonDocument::Compact); }
};

TEST_F(OwnFilesTest, TheCensusFindsALinkThatIsGone)
{
    const ProcedurePlan restart = takeCensus();
    EXPECT_THAT(compared(restart), HasSubstr("in place (4), and so are 24 of 24 sampled uploads."));
    run(u"cd 'opt/matter most' && rm data && mkdir data"_s);
    attempt(restart.step(u"all.take-census"_s)->commands); // again, which must not forget how it was
    EXPECT_THAT(compared(restart),
                AllOf(HasSubstr("/storage on the disk"), HasSubstr("Of 24 sampled uploads"), HasSubstr("FAILED")));
}

TEST_F(OwnFilesTest, OnlyAnUploadThatTheDatabaseStillNamesMustBeThere)
{
    program(u"psql"_s, "case $* in *gone=*) cat \"$ROOT/named\";; *) cat \"$ROOT/database\";; esac");
    write(u"database"_s, "1/2\n");
    m_request.values.insert(u"asksDatabase"_s, u"yes"_s);
    const ProcedurePlan restart = takeCensus();
    run(u"rm storage/20261201/teams/id/a"_s);
    EXPECT_THAT(compared(restart), HasSubstr("Warning: only 23 of 24")) << "it cannot be asked";
    write(u"named"_s, "");
    EXPECT_THAT(compared(restart), HasSubstr("23 of 24 sampled uploads. The database no longer names the rest."));
    write(u"named"_s, "20261201/teams/id/a\n");
    EXPECT_THAT(compared(restart), HasSubstr("One is in the folder 20261201.\nFAILED"));
    write(u"named"_s, "");
    write(u"database"_s, "3/2\n");
    EXPECT_THAT(compared(restart), HasSubstr("is another one than before"));
}

TEST_F(OwnFilesTest, ACensusLooksWhereTheServerLooks)
{
    program(u"mattermost"_s, "read -r line");
    QProcess server;
    server.setWorkingDirectory(path(Home));
    takeCensus();
    server.start(path(u"bin/mattermost"_s));
    ASSERT_TRUE(server.waitForStarted());
    const auto use = [this](const QString &folder) {
        write(ConfigFile, uR"({"FileSettings": {"Directory": "%1"}})"_s.arg(folder).toUtf8());
    };
    use(u"./data/"_s);
    m_request.values.insert(u"censusMark"_s, u"2"_s);
    const ProcedurePlan restart = plan();
    attempt(restart.step(u"all.take-census"_s)->commands);
    use(path(u"new"_s));
    EXPECT_THAT(compared(restart), HasSubstr("The server now uses a folder that lacks the uploads"));
    run(u"cp -r storage new"_s);
    EXPECT_THAT(compared(restart), HasSubstr("24 of 24"));
    server.closeWriteChannel();
    EXPECT_TRUE(server.waitForFinished());
}

TEST_F(OwnFilesTest, ACensusOfAnotherRunProvesNothing)
{
    takeCensus();
    m_request.values.insert(u"censusMark"_s, u"2"_s);
    EXPECT_THAT(compared(plan()), HasSubstr("were not checked"));
}

TEST_F(OwnFilesTest, UploadsAmongTheProgramsFilesStopAnUpgradeThatHasReadNothing)
{
    packRelease();
    install();
    write(Home + u"bin/data/20261201/teams/id/a"_s, "upload");
    EXPECT_THAT(attempt(plan().step(u"all.prepare"_s)->commands),
                AllOf(HasSubstr("/bin/data lies where the program is replaced"), HasSubstr("FAILED")));
}

TEST_F(OwnFilesTest, ARollbackKeepsWhatWasAddedToTheNewProgram)
{
    packRelease();
    install();
    const ProcedurePlan upgrade = plan();
    for (const QString &step : {u"all.prepare"_s, u"app1.replace"_s})
        run(upgrade.step(step)->commands, u"app1"_s);
    write(Home + u"bin/hook"_s, "added");
    write(Home + u"i18n/en.json"_s, "in our own words");
    for (const QString &step : {u"app1.replace"_s, u"all.prepare"_s})
        run(upgrade.step(step)->back.commands, u"app1"_s);
    EXPECT_EQ(tree(Home + u"rollcall-10.11.2-to-10.12.0"_s).keys().join(u' '), u"older/bin/hook older/i18n/en.json"_s);
}

TEST_F(OwnFilesTest, TheEarlierOfTwoChangesIsRolledBackAlone)
{
    setLimits(50, 2000);
    const ProcedurePlan first =
        beginChange(u"Users"_s, u"rollcall-1-"_s,
                    {{u"wasFinished"_s, u"yes"_s}, {u"valuesToSet"_s, uR"({"TeamSettings":{"Users":77}})"_s}});
    setLimits(77, 2000);
    beginChange(u"Channels"_s, u"rollcall-2-"_s);
    const std::vector<ProcedureCommand> &back = first.step(u"app1.edit-alone"_s)->back.commands;
    setLimits(100, 3000);
    EXPECT_THAT(attempt(back), HasSubstr("Changed again since: TeamSettings.Users."));
    EXPECT_EQ(content(u"services"_s), "MISSING") << "nothing was restarted";
    setLimits(77, 3000);
    EXPECT_THAT(attempt(back), HasSubstr("has the old values again"));
    EXPECT_EQ(limits(), R"({"TeamSettings":{"Channels":3000,"Users":50}})");
}

TEST_F(OwnFilesTest, ACopyUnderASharedNameIsToldByItsTime)
{
    program(u"stat"_s,
            R"(shift 2; for each; do case $each in *~1~) echo "100 $each";; *) echo "200 $each";; esac; done)");
    setLimits(50, 2000);
    const ProcedurePlan first = beginChange(u"Users"_s, {}, {{u"copiedBetween"_s, u"98 103"_s}});
    setLimits(77, 2000);
    const ProcedurePlan second = beginChange(u"Users"_s, {}, {{u"copiedBetween"_s, u"300 305"_s}});
    setLimits(90, 3000);
    EXPECT_THAT(attempt(second.step(u"app1.edit-alone"_s)->back.commands), HasSubstr("It is not known which"));
    attempt(first.step(u"app1.edit-alone"_s)->back.commands);
    EXPECT_EQ(limits(), R"({"TeamSettings":{"Channels":3000,"Users":50}})");
}

TEST_F(OwnFilesTest, UnderComposeARollbackKeepsOtherVariables)
{
    m_file.install = {.kind = InstallSettings::Kind::Docker, .composeFiles = {path(u"opt/compose.yml"_s)}};
    program(u"docker"_s, "");
    write(u"opt/volumes/app/mattermost/config/config.json"_s, "{}");
    write(u"opt/.env"_s, "POSTGRES_IMAGE_TAG=15\nLIMIT=\"5\n0\"\n# note\nMM_TEAMSETTINGS_USERS=50\n");
    const ProcedureStep step = *beginChange(u"Users"_s, u"rollcall-1-"_s).step(u"app1.edit-environment"_s);
    write(u"opt/.env"_s, "POSTGRES_IMAGE_TAG=15\nLIMIT=77\n# note\nADDED=1\n");
    run(step.commands.back().run);
    write(u"opt/.env"_s, "POSTGRES_IMAGE_TAG=17\nLIMIT=77\n# note\nADDED=1\nLATER=1");
    for (int i = 0; i < 2; ++i) {
        run(step.back.commands.front().run);
        EXPECT_EQ(content(u"opt/.env"_s),
                  "POSTGRES_IMAGE_TAG=17\nLIMIT=\"5\n0\"\n# note\nLATER=1\nMM_TEAMSETTINGS_USERS=50\n");
    }
    run(u"rm opt/.env-*-before"_s);
    EXPECT_THAT(attempt(step.back.commands), HasSubstr("is gone. Abort"));
}

TEST_F(OwnFilesTest, ADumpOfALaterReleaseIsToldByTheNamesOfItsMigrations)
{
    program(
        u"psql"_s,
        R"(case $* in *"'own'"*) sed 's/$/|own/' "$ROOT/own";; *"'saved'"*) sed 's/$/|saved/' "$ROOT/saved";; esac)");
    const auto isRefused = [this](const QByteArray &own, const QByteArray &saved) {
        write(u"own"_s, own);
        write(u"saved"_s, saved);
        const auto valueOf = [](const QString &) { return u"host"_s; };
        return attempt({{u"app1"_s, procedures::scriptCommand(u"mattermost/restore/grant.sh"_s, valueOf)}})
            .contains("later version");
    };
    const QByteArray older = "a|141\nported|195\n";
    const QByteArray later = "a|141\nb|142\nc|171\n";
    EXPECT_TRUE(isRefused(older, later + "ported|195\n"));
    EXPECT_TRUE(isRefused(older, later));
    EXPECT_FALSE(isRefused(later, older));
    EXPECT_FALSE(isRefused(older, older));
    EXPECT_FALSE(isRefused(later, later + "ported|195\n")) << "the same release, reached from an older one";
    EXPECT_FALSE(isRefused("", later));
}

} // namespace
} // namespace rollcall
