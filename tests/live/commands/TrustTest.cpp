// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Fixture.h"
#include "Program.h"
#include "platform/SavedFile.h"
#include "support/SmallDisk.h"

#include <QSocketNotifier>
#include <gmock/gmock.h>
#include <pty.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

// A cluster file from a stranger, and the program as its victim would start it.

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

const QByteArray Value = "s3cret-of-another-program";

/// The program with a real pseudo terminal for all of its streams.
class TerminalProgram
{
public:
    TerminalProgram(const QStringList &arguments, const QStringList &environment)
    {
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        variables.insert(u"NO_COLOR"_s, u"1"_s);
        for (const QString &each : environment)
            variables.insert(each.section(u'=', 0, 0), each.section(u'=', 1));
        process.setProcessEnvironment(variables);
        int slave = -1;
        EXPECT_EQ(::openpty(&m_master, &slave, nullptr, nullptr, nullptr), 0);
        process.setChildProcessModifier([slave] {
            ::setsid();
            ::ioctl(slave, TIOCSCTTY, 0);
            for (const int stream : {0, 1, 2})
                ::dup2(slave, stream);
        });
        m_notifier = std::make_unique<QSocketNotifier>(m_master, QSocketNotifier::Read);
        QObject::connect(m_notifier.get(), &QSocketNotifier::activated, &process, [this] {
            std::array<char, 4096> buffer{};
            const ssize_t count = ::read(m_master, buffer.data(), buffer.size());
            if (count > 0)
                said.append(buffer.data(), count);
            else
                m_notifier->setEnabled(false);
        });
        process.start(Program::path(), arguments);
        EXPECT_TRUE(process.waitForStarted());
        ::close(slave);
    }
    ~TerminalProgram()
    {
        process.kill();
        process.waitForFinished();
        ::close(m_master);
    }
    TerminalProgram(const TerminalProgram &) = delete;
    TerminalProgram &operator=(const TerminalProgram &) = delete;

    bool asks()
    {
        return waitUntil([this] { return said.contains("Agree? [y/N]") || process.state() == QProcess::NotRunning; }) &&
               said.contains("Agree? [y/N]");
    }
    void type(const QByteArray &text) const
    {
        EXPECT_EQ(::write(m_master, text.constData(), text.size()), text.size());
    }
    int status()
    {
        EXPECT_TRUE(waitUntil([this] { return process.state() == QProcess::NotRunning; })) << said.toStdString();
        return process.exitCode();
    }

    QProcess process;
    QByteArray said;

private:
    int m_master = -1;
    std::unique_ptr<QSocketNotifier> m_notifier;
};

class LiveTrust : public testing::Test
{
protected:
    /// A node that answers as recorded, and whatever else the file says.
    QString write(const QJsonObject &members)
    {
        QJsonObject file{{u"schema"_s, 1},
                         {u"name"_s, u"stranger"_s},
                         {u"product"_s, u"mattermost"_s},
                         {u"retryAfter"_s, u"1s"_s},
                         {u"metrics"_s, false},
                         {u"gossip"_s, false},
                         {u"nodes"_s, QJsonArray{QJsonObject{{u"name"_s, u"app1"_s}, {u"url"_s, m_node.url()}}}}};
        for (auto member = members.begin(); member != members.end(); ++member)
            file.insert(member.key(), member.value());
        const QString path = m_folder.filePath(u"stranger.json"_s);
        QFile out(path);
        EXPECT_TRUE(out.open(QFile::WriteOnly | QFile::Truncate));
        out.write(QJsonDocument(withPatience(file)).toJson());
        return path;
    }
    QString withVariable() { return write({{u"token"_s, QJsonObject{{u"env"_s, u"AWS_SECRET_ACCESS_KEY"_s}}}}); }
    QStringList environment(const QString &variable = u"AWS_SECRET_ACCESS_KEY"_s) const
    {
        return {u"XDG_CONFIG_HOME="_s + m_folder.path(), variable + u'=' + QString::fromLatin1(Value)};
    }
    QJsonObject check(const QString &file, int status, const QStringList &options = {})
    {
        m_node.asked.clear();
        Program program(QStringList{u"check"_s, u"--json"_s, file} + options, environment());
        EXPECT_EQ(program.status(), status) << program.errors.toStdString() << program.out.toStdString();
        return program.json();
    }
    bool wasSent() const { return m_node.asked.contains(Value); }

    QTemporaryDir m_folder;
    Fixture m_node{u"127.0.0.2"_s,
                   {{"/api/v4/system/ping?get_server_status=true", u"ping-server-status-healthy"_s},
                    {"/api/v4/system/ping", u"ping-healthy"_s},
                    {"/api/v4/config/client", u"config-client-anonymous"_s},
                    {"/api/v4/license/client", u"license-client-anonymous"_s}}};
};

TEST_F(LiveTrust, ItWarnsOfUnreadableSecretsAndSeesTheServicesVariables)
{
    const QString saved = m_folder.filePath(u"rollcall/clusters"_s);
    QDir().mkpath(saved);
    ASSERT_TRUE(QFile::copy(write({{u"token"_s, QJsonObject{{u"env"_s, u"CHAT"_s}}}}), saved + u"/chat.json"));
    for (const bool isSet : {false, true}) {
        ASSERT_TRUE(savePrivateFile(
            saved + u"/chat.env", isSet ? QByteArray("CHAT=old\r\n CHAT = \"" + Value + "\"\r\n") : "#CHAT=old\n"_ba));
        Program trust({u"trust"_s, u"chat"_s}, environment());
        EXPECT_EQ(trust.status(), 0);
        EXPECT_NE(trust.errors.contains("cannot be read here: the environment variable CHAT"), isSet);
    }
    Program({u"check"_s, u"chat"_s}, environment()).status();
    EXPECT_TRUE(wasSent());
    for (const auto &[content, cause] : {std::pair("export CHAT=a\n"_ba, "chat.env, remove the word"),
                                         std::pair(QByteArray(2'000'000, '#'), "chat.env cannot be read")}) {
        ASSERT_TRUE(savePrivateFile(saved + u"/chat.env", content));
        Program trust({u"trust"_s, u"chat"_s}, environment());
        EXPECT_EQ(trust.status(), 0);
        EXPECT_TRUE(trust.errors.contains(cause)) << trust.errors.toStdString();
    }
    QFile::remove(saved + u"/chat.env");
}

TEST_F(LiveTrust, AnAgreementToOnlyARecordersHistoryIsCompleted)
{
    const QString file = write({{u"recorder"_s, QJsonObject{{u"ssh"_s, u"monitor"_s}, {u"cluster"_s, u"chat"_s}}}});
    QDir(m_folder.path()).mkpath(u"rollcall"_s);
    ASSERT_TRUE(savePrivateFile(m_folder.filePath(u"rollcall/agreements.json"_s), R"({"schema": 1, "agreements": [{
        "kind": "commands", "name": "rollcall history --from TIME --to TIME -- 'chat'",
        "to": [{"scheme": "ssh", "host": "monitor", "port": 0}]}]})"));
    Program script({u"trust"_s, file}, environment());
    EXPECT_EQ(script.status(), 0);
    EXPECT_TRUE(script.out.contains("rollcall share"));
}

TEST_F(LiveTrust, AnUnattendedCheckSendsNothingAndSaysSo)
{
    const QString file = withVariable();
    const QJsonObject report = check(file, 3);
    EXPECT_FALSE(wasSent());
    EXPECT_TRUE(m_node.asked.contains("/api/v4/system/ping")) << "it is checked all the same";
    EXPECT_EQ(report["state"_L1].toString(), u"unknown"_s);
    EXPECT_TRUE(codes(report).contains(u"secret.untrusted"_s));
    EXPECT_THAT(report["verdict"_L1].toString().toStdString(),
                HasSubstr("Nobody has agreed yet to send the variable AWS_SECRET_ACCESS_KEY to app1"));

    Program plain({u"check"_s, file}, environment());
    EXPECT_EQ(plain.status(), 3);
    EXPECT_THAT(plain.errors.toStdString(), HasSubstr("rollcall trust " + file.toStdString()));
    EXPECT_FALSE(wasSent());
}

TEST_F(LiveTrust, TrustIsKeptAndHoldsForWhatWasShownAlone)
{
    const QString file = withVariable();
    Program trust({u"trust"_s, file}, environment());
    EXPECT_EQ(trust.status(), 0) << trust.errors.toStdString();
    EXPECT_THAT(trust.out.toStdString(), HasSubstr("the variable AWS_SECRET_ACCESS_KEY"));
    EXPECT_THAT(trust.out.toStdString(), HasSubstr(m_node.url().toStdString()));
    EXPECT_FALSE(trust.out.contains(Value));
    EXPECT_TRUE(m_node.asked.isEmpty());
    struct stat status = {};
    ASSERT_EQ(::stat(QFile::encodeName(m_folder.filePath(u"rollcall/agreements.json"_s)).constData(), &status), 0);
    EXPECT_EQ(status.st_mode & 0777, 0600U);

    EXPECT_FALSE(codes(check(file, 0)).contains(u"secret.untrusted"_s));
    EXPECT_TRUE(wasSent());

    // The same name and address, and another way there.
    const QString address = QUrl(m_node.url()).authority();
    const QJsonObject node{{u"name"_s, u"app1"_s}, {u"url"_s, m_node.url()}};
    const auto nodeWith = [&node](const QString &key, const QJsonValue &value) {
        QJsonObject changed = node;
        changed.insert(key, value);
        return QJsonObject{{u"nodes"_s, QJsonArray{changed}}};
    };
    const QString pin = u"sha256//AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="_s;
    for (const QJsonObject &change :
         {nodeWith(u"connectTo"_s, address), QJsonObject{{u"httpProxy"_s, u"http://127.0.0.1:1"_s}},
          QJsonObject{{u"tls"_s, QJsonObject{{u"pin"_s, pin}}}},
          QJsonObject{{u"tls"_s, QJsonObject{{u"caFile"_s, file}}}},
          nodeWith(u"url"_s, QString(u"http://localhost:"_s + address.section(u':', -1)))}) {
        QJsonObject members = change;
        members.insert(u"token"_s, QJsonObject{{u"env"_s, u"AWS_SECRET_ACCESS_KEY"_s}});
        m_node.asked.clear();
        Program again({u"check"_s, u"--json"_s, u"--no-retry"_s, write(members)}, environment());
        again.status();
        EXPECT_TRUE(codes(again.json()).contains(u"secret.untrusted"_s))
            << QJsonDocument(change).toJson().toStdString();
        EXPECT_FALSE(wasSent()) << QJsonDocument(change).toJson().toStdString();
    }
}

TEST_F(LiveTrust, TheOptionAgreesOnceAndKeepsNothing)
{
    const QString file = withVariable();
    check(file, 0, {u"--trust"_s});
    EXPECT_TRUE(wasSent());
    EXPECT_FALSE(QFile::exists(m_folder.filePath(u"rollcall/agreements.json"_s)));
    check(file, 3);
    EXPECT_FALSE(wasSent());
}

TEST_F(LiveTrust, NoNameOfAVariableIsAnAgreement)
{
    const QString file = write({{u"token"_s, QJsonObject{{u"env"_s, u"ROLLCALL_TOKEN"_s}}}});
    Program program({u"check"_s, u"--json"_s, file}, environment(u"ROLLCALL_TOKEN"_s));
    EXPECT_EQ(program.status(), 3);
    EXPECT_TRUE(codes(program.json()).contains(u"secret.untrusted"_s));
    EXPECT_FALSE(wasSent());

    Program({u"check"_s, u"--trust"_s, file}, environment(u"ROLLCALL_TOKEN"_s)).status();
    EXPECT_TRUE(wasSent());
}

TEST_F(LiveTrust, AtATerminalItAsksFirst)
{
    const QString file = withVariable();
    {
        TerminalProgram program({u"check"_s, file}, environment());
        ASSERT_TRUE(program.asks()) << program.said.toStdString();
        EXPECT_THAT(program.said.toStdString(), HasSubstr("the variable AWS_SECRET_ACCESS_KEY to"));
        EXPECT_THAT(program.said.toStdString(), HasSubstr(m_node.url().toStdString()));
        program.type("\n");
        EXPECT_EQ(program.status(), 3);
        EXPECT_FALSE(wasSent());
    }
    {
        TerminalProgram program({u"check"_s, file}, environment());
        ASSERT_TRUE(program.asks());
        program.type("y\n");
        EXPECT_EQ(program.status(), 0);
        EXPECT_TRUE(wasSent());
    }
    // Agreed for good.
    TerminalProgram program({u"check"_s, file}, environment());
    EXPECT_EQ(program.status(), 0);
    EXPECT_THAT(program.said.toStdString(), Not(HasSubstr("Agree?")));
}

TEST_F(LiveTrust, OnAFullDiskItFailsAndKeepsEarlierAgreements)
{
    rollcall::SmallDisk::run([this](const rollcall::SmallDisk &disk) {
        const QStringList variables = environment() + QStringList{u"XDG_CONFIG_HOME="_s + disk.path()};
        ASSERT_EQ(Program({u"trust"_s, withVariable()}, variables).status(), 0);
        disk.fill();
        const QStringList second{u"trust"_s, write({{u"token"_s, QJsonObject{{u"env"_s, u"OTHER"_s}}}})};
        Program scripted(second, variables);
        EXPECT_EQ(scripted.status(), 3);
        EXPECT_THAT(scripted.errors.toStdString(), HasSubstr("No space left"));
        TerminalProgram seated(second, variables);
        ASSERT_TRUE(seated.asks());
        seated.type("y\n");
        EXPECT_EQ(seated.status(), 3);
        Program({u"check"_s, withVariable()}, variables).status();
        EXPECT_TRUE(wasSent());
    });
}

TEST_F(LiveTrust, WithJsonItNeverAsks)
{
    TerminalProgram program({u"check"_s, u"--json"_s, withVariable()}, environment());
    EXPECT_EQ(program.status(), 3);
    EXPECT_THAT(program.said.toStdString(), Not(HasSubstr("Agree?")));
    EXPECT_FALSE(wasSent());
}

TEST_F(LiveTrust, TheQuestionCanBeInterruptedAndDeclined)
{
    const QString file = withVariable();
    TerminalProgram interrupted({u"trust"_s, file}, environment());
    ASSERT_TRUE(interrupted.asks());
    interrupted.type("\x03");
    EXPECT_EQ(interrupted.status(), 1);
    TerminalProgram declined({u"trust"_s, file}, environment());
    ASSERT_TRUE(declined.asks());
    declined.type("no\n");
    EXPECT_EQ(declined.status(), 1);
    EXPECT_THAT(declined.said.toStdString(), HasSubstr("Nothing was agreed."));
    check(file, 3);
}

TEST_F(LiveTrust, AMissingSecretIsNoHealthyCluster)
{
    const QJsonObject report =
        check(write({{u"token"_s, QJsonObject{{u"file"_s, u"missing.token"_s}}}}), 3, {u"--trust"_s});
    EXPECT_TRUE(codes(report).contains(u"secret.unreadable"_s));
    EXPECT_THAT(report["verdict"_L1].toString().toStdString(), HasSubstr("missing.token is missing"));
}

TEST_F(LiveTrust, ARequestThatMayChangeSomethingWaits)
{
    const QJsonObject probe{
        {u"name"_s, u"restart"_s}, {u"node"_s, u"app1"_s}, {u"method"_s, u"POST"_s}, {u"path"_s, u"/restart"_s}};
    const QString file = write({{u"probes"_s, QJsonArray{probe}}});
    EXPECT_TRUE(codes(check(file, 3)).contains(u"secret.untrusted"_s));
    EXPECT_FALSE(m_node.asked.contains("/restart"));
    check(file, 2, {u"--trust"_s}); // answered with 404
    EXPECT_TRUE(m_node.asked.contains("POST /restart"));
}

TEST_F(LiveTrust, ADemonstrationsTokenGoesToTheDemonstrationAlone)
{
    DemoProgram demo;
    const QString file = demo.file();
    Program own({u"check"_s, u"--json"_s, file}, environment());
    EXPECT_EQ(own.status(), 0) << own.out.toStdString() << own.errors.toStdString();

    const QString path = demo.json()["token"_L1]["file"_L1].toString();
    const QString foreign = write({{u"token"_s, QJsonObject{{u"file"_s, path}}}});
    EXPECT_TRUE(codes(check(foreign, 3)).contains(u"secret.untrusted"_s));
    EXPECT_FALSE(m_node.asked.contains(demo.token()));
}

} // namespace
} // namespace rollcall::test
