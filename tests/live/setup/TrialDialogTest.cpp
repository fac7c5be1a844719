// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/TrialDialog.h"

#include "SetupFixture.h"
#include "support/Places.h"
#include "support/SmallDisk.h"
#include "support/SshServer.h"

#include <QDir>
#include <QPlainTextEdit>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

class TrialDialogTest : public testing::Test
{
protected:
    void SetUp() override
    {
        QObject::connect(dialog, &TrialDialog::tried, dialog, [this](const TrialResult &tried) { result = tried; });
        dialog->findChild<QLineEdit *>(u"trialDump"_s)->setText(folder.filePath(u"backup.sql"_s));
        dialog->findChild<QLineEdit *>(u"trialRelease"_s)->setText(test::sourcePath("tests/live/trial/mattermost"));
        dialog->findChild<QLineEdit *>(u"trialFolder"_s)->setText(folder.path());
        dialog->show();
    }
    void TearDown() override { delete dialog; }

    void start(const QByteArray &dump)
    {
        QFile file(folder.filePath(u"backup.sql"_s));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(dump);
        file.close();
        dialog->findChild<QPushButton *>(u"trialStart"_s)->click();
    }
    bool comesToSay(const QString &text) const
    {
        return test::waitFor(
            [&] { return dialog && dialog->findChild<QLabel *>(u"trialLine"_s)->text().contains(text); });
    }
    bool hasCopy() const { return !QDir(folder.path()).isEmpty(QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot); }

    SystemClock clock;
    QTemporaryDir folder;
    QSettings settings{folder.filePath(u"settings.ini"_s), QSettings::IniFormat};
    Theme theme{*qApp, settings};
    QPointer<TrialDialog> dialog = new TrialDialog(theme, u"11.7.13"_s, nullptr);
    std::optional<TrialResult> result;
};

TEST_F(TrialDialogTest, StaysOpenAfterARefusalAndClosesWithAResult)
{
    start("-- MySQL dump 10.13\n");
    ASSERT_TRUE(comesToSay(u"This is a MySQL dump"_s));
    start("-- PostgreSQL database dump\n"
          "CREATE TABLE db_migrations AS SELECT 141 AS version, 'last' AS name;\n"
          "CREATE TABLE channels (purpose text);\n"
          "CREATE TABLE posts (channelid int, createat bigint);\n"
          "-- PostgreSQL database dump complete\n");
    ASSERT_TRUE(test::waitFor([this] { return !dialog || !dialog->isVisible(); }));
    EXPECT_EQ(result.value_or(TrialResult()).migrations.size(), 3U);
    EXPECT_FALSE(hasCopy());
}

TEST_F(TrialDialogTest, EscapeAsksFirstAndClosingRemovesTheCopy)
{
    start("-- PostgreSQL database dump\nSELECT pg_sleep(3600);\n");
    ASSERT_TRUE(comesToSay(u"Restoring the backup"_s));
    dialog->reject();
    EXPECT_TRUE(dialog->isVisible() && hasCopy());
    delete dialog;
    EXPECT_TRUE(test::waitFor([this] {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return !hasCopy();
    }));
    EXPECT_FALSE(result);
}

/// A real sshd, and a real PostgreSQL behind it. sudo and docker are stand-ins.
class TrialFetchTest : public TrialDialogTest
{
protected:
    void SetUp() override
    {
        TrialDialogTest::SetUp();
        host.wrapper();
        qputenv("PATH", QFile::encodeName(host.path({})) + ':' + path);
        // Like a talkative login, it prints a line before the shell starts.
        host.write(u"authorized"_s, "command=\"echo Welcome; cd " + host.path({}).toUtf8() +
                                        "; PATH=$PWD/bin:$PATH PGHOST=$PWD PGUSER=postgres sh\" " +
                                        host.read(u"person.pub"_s));
        onHost(uR"sh(mkdir bin
            echo 'shift; [ "$1" != -u ] || shift 2; exec "$@"' >bin/sudo
            echo 'echo "$*" >>calls; case $1 in
              inspect) echo registry:5000/team:10.11.15@sha256:4f2a ;; pull) echo "$3" ;; save) cat image.tar ;;
            esac' >bin/docker
            chmod +x bin/*)sh"_s);
        field("trialRelease")->clear();
    }
    void TearDown() override
    {
        TrialDialogTest::TearDown();
        EXPECT_TRUE(comesToHold(0));
        onHost(u"[ ! -d data ] || postgres pg_ctl stop -D data -m immediate"_s);
        qputenv("PATH", path);
    }

    void onHost(const QString &script)
    {
        QProcess shell;
        shell.setWorkingDirectory(host.path({}));
        shell.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        shell.start(u"sh"_s, {u"-ec"_s, uR"sh(PATH=$(ls -d /usr/lib/postgresql/*/bin | tail -1):$PATH
                                    postgres() { unshare --map-user=65534 --map-group=65534 "$@"; }
                                    )sh"_s + script,
                              test::sourcePath("tests/live/trial")});
        EXPECT_TRUE(shell.waitForFinished(-1) && shell.exitCode() == 0);
    }
    QLineEdit *field(const char *name) const { return dialog->findChild<QLineEdit *>(QString::fromLatin1(name)); }
    void offer(const QString &dump)
    {
        dialog->offerFetch(clock, {{TrialInput::Kind::Dump, u"database"_s, {u"bastion"_s, {}, dump}}});
    }
    /// Answers the open question, and returns the commands in it.
    std::string agree(const QString &label) const
    {
        const QDialog *question = dialog->findChildren<QDialog *>(u"confirmation"_s).last();
        const auto *commands = question->findChild<QTextEdit *>();
        const QString shown = commands ? commands->toPlainText() : QString();
        for (QPushButton *button : question->findChildren<QPushButton *>()) {
            if (button->text() == label)
                button->click();
        }
        return shown.toStdString();
    }
    std::string fetch() const
    {
        dialog->findChild<QPushButton *>(u"trialFetch"_s)->click();
        return agree(u"&Run"_s);
    }
    bool comesToHold(qsizetype folders) const
    {
        return test::waitFor([&] {
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            return QDir(folder.path()).entryList(QDir::Dirs | QDir::Hidden | QDir::NoDotAndDotDot).size() == folders;
        });
    }

    test::SshServer host;
    const QByteArray path = qgetenv("PATH");
};

TEST_F(TrialFetchTest, TriesTheHostsDumpAndImageAndLeavesNeither)
{
    onHost(uR"sh(postgres initdb -D data -U postgres -A trust -N
        postgres pg_ctl start -D data -l log -o "-h '' -k $PWD"
        export PGHOST=$PWD PGUSER=postgres
        createdb "it's chat"
        psql "it's chat" -c "CREATE TABLE db_migrations AS SELECT 141 AS version, 'last' AS name;
            CREATE TABLE channels (purpose text);
            CREATE TABLE posts AS SELECT n AS channelid, n AS createat FROM generate_series(1, 20000) n"
        PYTHONPATH=$0 python3 -Bc "from images import *
Path('image.tar').write_bytes(image('containerd', [program_layer()]))")sh"_s);
    const Result<ClusterFile> file = ClusterFile::parse(
        R"({"schema": 1, "name": "chat", "install": {"kind": "docker", "service": "mm"}, "ssh": {"database": "bastion"},
            "nodes": [{"name": "app", "url": "http://127.0.0.1:8065", "ssh": "bastion"}]})",
        {});
    ASSERT_TRUE(file) << qPrintable(file.error().message);
    Preparation prepared;
    prepared.canBeTried = true;
    prepared.file = std::make_shared<ClusterFile>(file.value());
    prepared.stage = {.to = u"11.7.13"_s, .values = {{u"dbName"_s, u"it's chat"_s}}};
    dialog->offerFetch(clock, trialInputs(prepared));

    EXPECT_THAT(fetch(), testing::ContainsRegex("On app .ssh bastion.*docker save.*On database.*pg_dump"));
    ASSERT_TRUE(comesToSay(u"Fetching is done"_s));
    EXPECT_THAT(host.read(u"calls"_s).toStdString(),
                testing::EndsWith(" mm\npull -q registry:5000/team:11.7.13\nsave registry:5000/team:11.7.13\n"));
    EXPECT_EQ(QFileInfo(field("trialRelease")->text()).size(), host.read(u"image.tar"_s).size());
    EXPECT_EQ(fileStatus(field("trialDump")->text(), Links::Refused).value_or(FileStatus()).permissions, 0600U);

    // A second dump replaces the first, and the image is kept.
    EXPECT_THAT(fetch(), testing::Not(testing::HasSubstr("docker")));
    ASSERT_TRUE(comesToSay(u"Fetching is done"_s));
    EXPECT_TRUE(comesToHold(2));

    dialog->findChild<QPushButton *>(u"trialStart"_s)->click();
    ASSERT_TRUE(test::waitFor([this] { return result.has_value(); }));
    EXPECT_EQ(result.value_or(TrialResult()).posts, 20000);
    EXPECT_TRUE(comesToHold(0));
    dialog = new TrialDialog(theme, u"11.7.13"_s, nullptr);
    EXPECT_EQ(field("trialDump")->text() + field("trialRelease")->text(), QString());
}

TEST_F(TrialFetchTest, AFailureSaysWhyAndLeavesNoPart)
{
    offer(u". ./dump"_s);
    const QString before = field("trialDump")->text();
    for (const auto &[script, words] :
         {std::pair("echo PGDMP; echo 'pg_dump: error: lost' >&2; exit 1", u"on database: pg_dump: error: lost"_s),
          {"echo 'sudo: a password is required' >&2; exit 1", u"database asks for a password"_s},
          {"true", u"no output"_s}}) {
        host.write(u"dump"_s, script);
        fetch();
        EXPECT_TRUE(comesToSay(words)) << script;
        EXPECT_TRUE(comesToHold(0));
    }
    host.write(u"dump"_s, "head -c 2000000 /dev/zero; while echo; do sleep 0.1; done");
    fetch();
    ASSERT_TRUE(comesToSay(u"MB"_s));
    host.endSessions();
    EXPECT_TRUE(comesToSay(u"Fetching failed on database"_s));
    EXPECT_TRUE(comesToHold(0));
    EXPECT_EQ(field("trialDump")->text(), before);
}

TEST_F(TrialFetchTest, StoppingEndsTheCommandAndLeavesNoPart)
{
    offer(u"head -c 2000000 /dev/zero; (while echo; do sleep 0.1; done); touch ended"_s);
    fetch();
    ASSERT_TRUE(comesToSay(u"MB"_s));
    dialog->reject();
    agree(u"&Stop Fetching"_s);
    EXPECT_TRUE(comesToSay(u"was stopped"_s));
    EXPECT_TRUE(comesToHold(0));
    EXPECT_TRUE(test::waitFor([this] { return QFile::exists(host.path(u"ended"_s)); }));
}

TEST_F(TrialDialogTest, WithoutALoginItShowsTheCommand)
{
    dialog->offerFetch(clock, {{TrialInput::Kind::Dump, u"database"_s, {.shell = u"pg_dump chat"_s}}});
    dialog->findChild<QPushButton *>(u"trialFetch"_s)->click();
    const auto *details = dialog->findChild<QPlainTextEdit *>();
    ASSERT_NE(details, nullptr);
    EXPECT_EQ(details->toPlainText(), u"database$ (umask 077 && (pg_dump chat) > trial.dump)"_s);
    EXPECT_FALSE(hasCopy());
}

TEST_F(TrialDialogTest, FetchesNothingOntoAFullDisk)
{
    SmallDisk::run([this](const SmallDisk &disk) {
        TrialFetch fetch(clock, {TrialInput::Kind::Dump, u"database"_s, {u"127.0.0.1:1"_s, {}, u"true"_s}},
                         disk.path());
        QString code;
        QObject::connect(&fetch, &TrialFetch::finished, &fetch,
                         [&code](const Result<QString> &path) { code = path.error().code; });
        ASSERT_TRUE(test::waitFor([&code] { return !code.isEmpty(); }));
        EXPECT_EQ(code, u"trial.disk"_s);
    });
}

} // namespace
} // namespace rollcall
