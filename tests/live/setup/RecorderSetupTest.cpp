// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "live/setup/SetupPageFixture.h"
#include "setup/recorder/RecorderMachine.h"
#include "support/HostileServer.h"
#include "support/Places.h"
#include "support/TestCertificates.h"
#include "trust/HostAgreement.h"
#include "trust/TrustPlan.h"
#include "ui/widgets/CodeBlock.h"

#include <QCheckBox>
#include <QDirIterator>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The recorder is the real program behind a real sshd, with a home of its own. Only systemd is a stand-in.
class RecorderSetupTest : public SetupPageTest
{
protected:
    void SetUp() override
    {
        SetupPageTest::SetUp();
        if (IsSkipped() || HasFailure())
            return;
        QDir().mkpath(home + u"/bin");
        QDir().mkpath(QFileInfo(copied).path());
        QFile::link(test::programPath(), home + u"/bin/rollcall");
        for (const QString &name : {u"/bin/systemctl"_s, u"/bin/loginctl"_s})
            QFile::link(test::sourcePath("tests/live/setup/systemctl"), home + name);
        sshd.write(u"authorized"_s, uR"(command="HOME='%1' PATH='%1/bin:/usr/bin' sh" )"_s.arg(home).toUtf8() +
                                        sshd.read(u"person.pub"_s));
        means.ownProgram = test::programPath();
        chat.serveAll(test::HostileServer::answer(200, "ok"));
        vault.keepInMemory(u"chat-q7"_s, Secret(contentOf(served.token->name)));
        vault.keepInMemory(u"chat-x2"_s, Secret(chat.url("/first").toEncoded()));
        openFile(
            R"("token": {"keychain": "chat-q7"}, "notify": [{"kind": "webhook", "url": {"keychain": "chat-x2"}}],)");
        ASSERT_TRUE(clusters.agree(agreementsFor(saved())));
        test::settle();
        click(window, u"headerMore"_s);
    }

    void TearDown() override
    {
        if (!IsSkipped())
            QProcess::execute(u"env"_s, {u"HOME="_s + home, home + u"/bin/systemctl", u"stop"_s});
        for (const auto &[name, value] : former)
            value.isNull() ? qunsetenv(name.constData()) : qputenv(name.constData(), value);
    }

    void setVariable(const char *name, const QString &value)
    {
        former.emplace(name, qgetenv(name));
        qputenv(name, value.toUtf8());
    }

    SetupRowView &recorder() { return row(u"recorder"_s); }

    /// Waits for the button.
    testing::AssertionResult choose(const QString &name)
    {
        if (!test::waitFor([&] { return recorder().findChild<QPushButton *>(name) != nullptr; }))
            return testing::AssertionFailure() << qPrintable(textOf(recorder()));
        click(recorder(), name);
        return testing::AssertionSuccess();
    }

    void enterLogin()
    {
        click(recorder());
        write("root@monitor");
        enter();
    }

    QStringList filesThere(const QString &below) const
    {
        QStringList all;
        for (QDirIterator each(home + below, QDir::Files | QDir::System, QDirIterator::Subdirectories); each.hasNext();)
            all << each.next();
        return all;
    }

    bool wasTested(const QByteArray &target) const
    {
        return std::ranges::any_of(chat.requests(), [&](const auto &each) {
            return each.target == target && each.body.contains(R"("event":"test")");
        });
    }

    std::unique_ptr<RecorderCopy> copyOf(const ClusterFile &file)
    {
        auto copy = std::make_unique<RecorderCopy>(means, file, false);
        EXPECT_TRUE(test::waitFor([&] { return copy->isFinished(); }));
        return copy;
    }

    QTemporaryDir machine{u"/tmp/recorder-XXXXXX"_s};
    QString home = machine.path();
    QString copied = home + u"/.config/rollcall/clusters/chat.json";
    QString page = home + u"/the team's status.html";
    test::HostileServer chat;
    std::map<QByteArray, QByteArray> former;
};

TEST_F(RecorderSetupTest, ItIsPreparedInSixActionsUpdatedAndJoined)
{
    click(recorder());
    write("root@monitor");
    write(recorder(), u"page"_s, page.toUtf8());
    enter();
    ASSERT_TRUE(says(recorder(), u"The Mattermost token"_s));
    EXPECT_FALSE(textOf(recorder()).contains(u"chat-"));
    EXPECT_EQ(filesThere(u"/.config"_s), QStringList());
    takePicture(u"recorder-review"_s);
    enter();
    ASSERT_TRUE(says(recorder(), u"Its test alert was accepted"_s));
    takePicture(u"recorder-result"_s);
    EXPECT_EQ(actions, 6);
    EXPECT_TRUE(wasTested("/first"));
    EXPECT_TRUE(says(recorder(), u"The service is running"_s));
    EXPECT_TRUE(contentOf(page).contains("<html") && QFileInfo(page).permission(QFile::ReadOther));
    const ClusterFile there = ClusterFile::load(copied).value();
    EXPECT_FALSE(there.extras->recorder);
    EXPECT_EQ(contentOf(there.token->name), contentOf(served.token->name));
    for (const QString &file : filesThere(u"/.config/rollcall"_s))
        EXPECT_FALSE(QFile::permissions(file) & (QFile::ReadGroup | QFile::ReadOther)) << qPrintable(file);
    EXPECT_EQ(saved().extras->notify.size(), 1U);
    enter();
    ASSERT_TRUE(isDone(u"recorder"_s));

    vault.keepInMemory(u"chat-x2"_s, Secret(chat.url("/second").toEncoded()));
    ASSERT_TRUE(says(recorder(), u"a secret has changed"_s));
    click(recorder());
    ASSERT_TRUE(choose(u"prepare"_s) && choose(u"done"_s));
    EXPECT_TRUE(wasTested("/second"));
    ASSERT_TRUE(isDone(u"recorder"_s));

    // A colleague has another file, and no secrets.
    const QByteArray before = contentOf(copied) + contentOf(home + u"/pid");
    clusters.close(window.currentCluster());
    path = machine.filePath(u"chat.json"_s);
    openFile();
    click(window, u"headerMore"_s);
    enterLogin();
    ASSERT_TRUE(choose(u"connect"_s));
    ASSERT_TRUE(isDone(u"recorder"_s));
    EXPECT_EQ(saved().extras->recorder, (RecorderSettings{u"root@monitor"_s, u"chat"_s}));
    EXPECT_EQ(QByteArray(contentOf(copied) + contentOf(home + u"/pid")), before);
}

TEST_F(RecorderSetupTest, ItAsksBeforeReplacingAndPutsAllBack)
{
    ASSERT_TRUE(saveFile(copied, "by hand") && saveFile(page, "old page") && saveFile(home + u"/no-linger", {}));
    click(recorder());
    write("root@monitor");
    write(recorder(), u"page"_s, page.toUtf8());
    enter();
    ASSERT_TRUE(choose(u"replace"_s));
    ASSERT_TRUE(says(recorder(), u"This replaces "_s + copied) && says(recorder(), u"This replaces "_s + page));
    ASSERT_TRUE(saveFile(copied, "edited by hand"));
    enter();
    ASSERT_TRUE(says(recorder(), u"changed meanwhile"_s));
    ASSERT_TRUE(choose(u"again"_s) && choose(u"replace"_s) && choose(u"prepare"_s));
    ASSERT_TRUE(says(recorder(), u"is logged out"_s));
    EXPECT_TRUE(recorder().findChildren<CodeBlock *>().last()->code().startsWith(u"sudo loginctl enable-linger"));
    enter();
    ASSERT_TRUE(test::waitFor([this] { return !recorder().form(); }));
    EXPECT_TRUE(says(recorder(), u"stops when its user logs out"_s));

    click(recorder());
    ASSERT_TRUE(choose(u"remove"_s) && choose(u"confirmRemoval"_s));
    ASSERT_TRUE(says(recorder(), u"Needs a machine"_s));
    EXPECT_EQ(contentOf(copied), "edited by hand");
    EXPECT_EQ(contentOf(page), "old page");
    EXPECT_EQ(filesThere(u"/.config"_s).filter(QRegularExpression(u"(?<!lock)$"_s)), QStringList{copied});
    EXPECT_FALSE(saved().extras->recorder);
}

TEST_F(RecorderSetupTest, OnThisComputerItNeedsNoKeychainAndKeepsTheFile)
{
    setVariable("HOME", home);
    setVariable("PATH", home + u"/bin:/usr/bin");
    const QString config = QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation);
    ASSERT_TRUE(Agreements(config + u"/rollcall/agreements.json").agree(agreementsFor(saved())));
    const QByteArray original = contentOf(path);
    click(recorder());
    recorder().findChild<QCheckBox *>()->click();
    enter();
    ASSERT_TRUE(choose(u"prepare"_s) && choose(u"done"_s));
    ASSERT_TRUE(test::waitFor([this] { return recorder().row().text == u"It would fail together with app1."; }));
    EXPECT_TRUE(wasTested("/first"));
    EXPECT_FALSE(contentOf(home + u"/journal").contains("keychain"));
    EXPECT_EQ(contentOf(path), original);
    // A history belongs to the path of its cluster file.
    EXPECT_TRUE(contentOf(filesThere(u"/.qttest"_s).filter(u"cluster.json").value(0)).contains(path.toUtf8()));

    ASSERT_TRUE(saveFile(path, QByteArray(original).replace("60s", "50s")));
    ASSERT_TRUE(clusters.reload(window.currentCluster()));
    EXPECT_TRUE(says(recorder(), u"has changed"_s));
}

TEST_F(RecorderSetupTest, OnAWatchedServerAndWithoutItsOwnKeyItHasTwoWarnings)
{
    ASSERT_TRUE(
        saveFile(path, contentOf(path).replace(R"("name": "app2",)", R"("name": "app2", "ssh": "root@monitor",)")));
    ASSERT_TRUE(clusters.agree(hostAgreementsFor(saved())) && clusters.reload(window.currentCluster()));
    ASSERT_TRUE(saveFile(home + u"/bin/ssh", "#!/bin/sh\necho 'Permission denied (publickey).' >&2; exit 255"));
    QFile::setPermissions(home + u"/bin/ssh", QFile::ReadOwner | QFile::ExeOwner);
    enterLogin();
    ASSERT_TRUE(says(recorder(), u"app2 runs on this machine too"_s));
    takePicture(u"recorder-beside"_s);
    ASSERT_TRUE(choose(u"prepare"_s) && choose(u"done"_s));
    EXPECT_TRUE(says(recorder(), u"It would fail together with app2. It cannot log in to app2."_s));
    EXPECT_EQ(recorder().row().status, SetupRow::Status::Trouble);
    takePicture(u"recorder-warnings"_s);
}

TEST_F(RecorderSetupTest, AMachineThatCannotRecordIsLeftAlone)
{
    const QString program = home + u"/bin/rollcall";
    ASSERT_TRUE(QFile::remove(program) && saveFile(program, "#!/bin/sh\nexit 127"));
    QFile::setPermissions(program, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    enterLogin();
    ASSERT_TRUE(says(recorder(), u"not installed there"_s));
    ASSERT_TRUE(saveFile(program, "#!/bin/sh\necho rollcall 0.6.0"));
    ASSERT_TRUE(choose(u"again"_s));
    ASSERT_TRUE(says(recorder(), u"0.6.0 is too old"_s));
    ASSERT_TRUE(saveFile(program, "#!/bin/sh\necho rollcall 99.0.0; echo unknown key >&2; exit 3"));
    ASSERT_TRUE(choose(u"again"_s) && choose(u"prepare"_s));
    EXPECT_TRUE(says(recorder(), u"may need an upgrade: unknown key"_s));
    write(recorder(), u"page"_s, "/nowhere/status.html");
    enter();
    EXPECT_TRUE(says(recorder(), u"needs a folder"_s));
    EXPECT_EQ(filesThere(u"/.config"_s), QStringList());
    EXPECT_FALSE(saved().extras->recorder);
}

TEST_F(RecorderSetupTest, ADatabaseInAContainerNeedsSsh)
{
    ClusterFile file = saved();
    file.install = InstallSettings{.composeFiles = {u"/opt/chat/compose.yml"_s}};
    file.nodes[0].ssh = u"root@127.0.0.2"_s;
    file.database = {.servers = {{.name = u"db1"_s, .host = {}, .service = u"postgres"_s}}};
    file.proxy.values.insert(u"containerName"_s, u"web"_s);
    agreements.agreeForThisRun(agreementsFor(file));
    EXPECT_TRUE(copyOf(file)->adaptedTo({}).file.database.servers.empty());
    agreements.agreeForThisRun(hostAgreementsFor(file));
    EXPECT_EQ(copyOf(file)->adaptedTo({}).file.database, file.database);
}

TEST_F(RecorderSetupTest, OnlyWhatWasAgreedIsCopiedAndNoSshKey)
{
    const test::TestIdentity identity = test::TestAuthority::selfSigned();
    ClusterFile file = saved();
    file.nodes[0].url.setScheme(u"https"_s);
    file.nodes[0].ssh = u"root@127.0.0.2"_s;
    file.tls.caFile = machine.filePath(u"ca.pem"_s);
    file.tls.clientCertificate = machine.filePath(u"client.pem"_s);
    for (const QString &each : {file.tls.caFile, file.tls.clientCertificate})
        ASSERT_TRUE(savePrivateFile(each, identity.certificate + identity.key));
    EXPECT_TRUE(copyOf(file)->items().empty());

    agreements.agreeForThisRun(agreementsFor(file));
    const auto copy = copyOf(file);
    const ClusterFile there = copy->adaptedTo({}).file;
    EXPECT_EQ(copy->items().at(there.tls.caFile.mid(1)).content.reveal(), identity.certificate);
    EXPECT_TRUE(copy->items().at(there.tls.clientCertificate.mid(1)).content.reveal().contains(identity.key));
    EXPECT_FALSE(there.nodes[0].ssh);
    agreements.agreeForThisRun(hostAgreementsFor(file));
    EXPECT_TRUE(copy->adaptedTo({}).file.nodes[0].ssh);

    file.tls.clientCertificate = sshd.path(u"person"_s);
    agreements.agreeForThisRun(agreementsFor(file));
    EXPECT_TRUE(copyOf(file)->fault().contains(u"is an ssh key"));
}

} // namespace

} // namespace rollcall
