// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The fixed commands over a real sshd. Tools that do not run here have stand-ins, first on the path of the login.
#include "host/SshAccess.h"

#include "support/FakeClock.h"
#include "support/SshServer.h"
#include "support/WaitFor.h"

#include <QDir>
#include <QFile>
#include <gmock/gmock.h>
#include <map>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;

namespace {

using Status = HostOutcome::Status;

class SshAccessTest : public testing::Test
{
protected:
    SshAccessTest()
    {
        QDir(m_sshd.path({})).mkpath(u"tools"_s);
        QDir(m_sshd.path({})).mkpath(u"chat/logs"_s);
        m_sshd.write(u"sshd.conf"_s, m_sshd.read(u"sshd.conf"_s) + "SetEnv PATH=" + m_sshd.path(u"tools"_s).toUtf8() +
                                         ":/usr/bin:/bin\n");
        m_sshd.stop();
        m_sshd.start();
        m_options.extraArguments = m_sshd.arguments();
        m_machine = {.node = u"app1"_s,
                     .login = u"bastion"_s,
                     .jumpHost = {},
                     .product = u"mattermost"_s,
                     .install = {InstallSettings::Kind::Tarball, m_sshd.path(u"chat"_s), u"mattermost"_s},
                     .ports = {8065},
                     .dataFolder = m_sshd.path(u"chat"_s)};
    }

    void writeTool(const QString &name, const QByteArray &script)
    {
        const QString path = u"tools/"_s + name;
        m_sshd.write(path, "#!/bin/sh\n" + script + '\n');
        QFile::setPermissions(m_sshd.path(path), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }

    void start(const QStringList &names)
    {
        m_collection.reset();
        m_access = std::make_unique<SshAccess>(
            m_clock,
            [this](const HostMachine &, const HostCommand &command) {
                return m_isAgreed && command.name != m_notAgreed;
            },
            m_options);
        m_collection = m_access->collect(m_machine, names);
        ASSERT_EQ(m_collection->commands().size(), static_cast<std::size_t>(names.size()));
        QObject::connect(
            m_collection.get(), &HostCollection::output, m_collection.get(),
            [this](const HostCommand &command, const QByteArray &chunk) { m_outputs[command.name] += chunk; });
        QObject::connect(m_collection.get(), &HostCollection::ended, m_collection.get(),
                         [this](const HostCommand &command, const HostOutcome &outcome) {
                             EXPECT_FALSE(m_outcomes.contains(command.name));
                             m_outcomes[command.name] = outcome;
                         });
        QObject::connect(m_collection.get(), &HostCollection::finished, m_collection.get(), [this] { ++m_finished; });
        m_collection->usePassword(m_password);
        m_collection->start();
        EXPECT_TRUE(m_outcomes.empty());
    }
    void finish()
    {
        ASSERT_TRUE(waitFor([this] { return m_finished > 0; }));
        EXPECT_EQ(m_finished, 1);
        EXPECT_EQ(m_outcomes.size(), m_collection->commands().size());
    }
    void collect(const QStringList &names)
    {
        start(names);
        finish();
    }
    /// Until the first command has printed something and hangs.
    void startAndHang()
    {
        writeTool(u"sysctl"_s, "echo half; exec sleep 1000");
        start({u"kernel"_s, u"load"_s});
        ASSERT_TRUE(waitFor([this] { return m_outputs.contains(u"kernel"_s); }));
    }
    /// The reason why nothing at all came.
    std::string failure()
    {
        collect({u"load"_s, u"log"_s});
        EXPECT_TRUE(m_outputs.empty());
        EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Missing);
        EXPECT_EQ(m_outcomes[u"log"_s].reason, m_outcomes[u"load"_s].reason);
        return reason(u"load"_s);
    }
    std::string reason(const QString &name) { return m_outcomes[name].reason.toStdString(); }

    SshServer m_sshd;
    FakeClock m_clock; // no time passes by itself
    SshAccess::Options m_options;
    QString m_password;
    HostMachine m_machine;
    QString m_notAgreed;
    bool m_isAgreed = true;
    std::unique_ptr<SshAccess> m_access;
    std::unique_ptr<HostCollection> m_collection;
    std::map<QString, QByteArray> m_outputs;
    std::map<QString, HostOutcome> m_outcomes;
    int m_finished = 0;
};

} // namespace

TEST_F(SshAccessTest, BringsTheLogOfADeadServer)
{
    QByteArray log = "first\n\n";
    for (int i = 0; i < 50'000; ++i)
        log += "{\"level\":\"error\",\"msg\":\"no " + QByteArray::number(i) + "\"}\n";
    log += QByteArray("\0\xff\r\n\n a last line without an end", 33);
    m_sshd.write(u"chat/logs/mattermost.log"_s, log);
    collect({u"unit"_s, u"journal"_s, u"load"_s, u"log"_s});
    EXPECT_EQ(m_outcomes[u"log"_s].status, Status::Ok) << reason(u"log"_s);
    EXPECT_EQ(m_outcomes[u"log"_s].exitStatus, 0);
    EXPECT_TRUE(m_outputs[u"log"_s] == log) << m_outputs[u"log"_s].size() << " of " << log.size();
    EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Ok);
    EXPECT_THAT(m_outputs[u"load"_s].toStdString(), HasSubstr("MemTotal:"));
    // There is no systemd here: missing, not empty.
    for (const QString &name : {u"unit"_s, u"journal"_s}) {
        EXPECT_EQ(m_outcomes[name].status, Status::Missing) << name.toStdString();
        EXPECT_NE(reason(name), "");
        EXPECT_FALSE(m_outputs.contains(name));
    }
}

TEST_F(SshAccessTest, RunsNothingWithoutAnAgreement)
{
    m_isAgreed = false;
    m_options.program = m_sshd.wrapper("touch " + m_sshd.path(u"started"_s).toUtf8());
    EXPECT_THAT(failure(), HasSubstr("nobody has agreed"));
    EXPECT_FALSE(QFile::exists(m_sshd.path(u"started"_s)));
}

TEST_F(SshAccessTest, LeavesOutOnlyWhatIsNotAgreed)
{
    m_notAgreed = u"load"_s;
    writeTool(u"sysctl"_s, "echo value");
    collect({u"kernel"_s, u"load"_s});
    EXPECT_EQ(m_outcomes[u"kernel"_s].status, Status::Ok);
    EXPECT_THAT(reason(u"load"_s), HasSubstr("nobody has agreed"));
    EXPECT_FALSE(m_outputs.contains(u"load"_s));
}

TEST_F(SshAccessTest, TellsWhyThereIsNoLogin)
{
    m_sshd.makeKey(u"stranger"_s);
    m_sshd.configure(u"stranger"_s);
    EXPECT_THAT(failure(), HasSubstr("none of your keys is accepted"));
}

TEST_F(SshAccessTest, AcceptsNoUnknownHostKey)
{
    m_sshd.write(u"empty"_s, "");
    m_sshd.configure(u"person"_s, u"empty"_s);
    EXPECT_THAT(failure(), HasSubstr("the host key is not known here"));
}

TEST_F(SshAccessTest, TellsAChangedHostKeyFromAnUnknownOne)
{
    m_sshd.makeKey(u"other"_s);
    m_sshd.write(u"before"_s, "bastion " + m_sshd.read(u"other.pub"_s));
    m_sshd.configure(u"person"_s, u"before"_s);
    EXPECT_THAT(failure(), HasSubstr("the host key has changed"));
}

TEST_F(SshAccessTest, TellsThatNobodyListens)
{
    m_sshd.stop();
    EXPECT_THAT(failure(), HasSubstr("Connection refused"));
}

TEST_F(SshAccessTest, SaysWhatAPersonHasToRunIfSudoWantsAPassword)
{
    writeTool(u"journalctl"_s, "echo 'No journal files were opened due to insufficient permissions.' >&2; exit 1");
    writeTool(u"sudo"_s, "[ \"$1\" = -n ] || touch " + m_sshd.path(u"asked"_s).toUtf8() +
                             "\necho 'sudo: a password is required' >&2; exit 1");
    collect({u"journal"_s, u"load"_s});
    EXPECT_EQ(m_outcomes[u"journal"_s].status, Status::Refused);
    EXPECT_THAT(reason(u"journal"_s), HasSubstr("a password is required"));
    EXPECT_THAT(m_outcomes[u"journal"_s].byHand.toStdString(), testing::StartsWith("sudo journalctl -u mattermost "));
    EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Ok);
    EXPECT_FALSE(QFile::exists(m_sshd.path(u"asked"_s)));
}

TEST_F(SshAccessTest, GivesSudoItsPasswordThroughAPipe)
{
    m_password = u"-it's a $ecret"_s;
    m_sshd.write(u"password"_s, m_password.toUtf8() + '\n');
    writeTool(u"journalctl"_s, "[ \"$BY_ROOT\" ] && echo 'the journal'");
    writeTool(u"sudo"_s, "cd " + m_sshd.path({}).toUtf8() +
                             "\n[ \"$1\" != -S ] || { cmp -s - password && echo $PPID >unlocked; exit; }"
                             "\n[ \"$(cat unlocked)\" = $PPID ] && shift && BY_ROOT=1 exec \"$@\"");
    collect({u"journal"_s});
    EXPECT_EQ(m_outputs[u"journal"_s], "the journal\n");
}

TEST_F(SshAccessTest, TriesAWrongPasswordOnce)
{
    m_password = u"wrong"_s;
    writeTool(u"journalctl"_s, "exit 1");
    writeTool(u"sudo"_s, "[ \"$1\" = -n ] || cat >>" + m_sshd.path(u"tried"_s).toUtf8() +
                             "\necho 'sudo: a password is required' >&2; exit 1");
    collect({u"journal"_s, u"recent-journal"_s});
    EXPECT_EQ(m_outcomes[u"journal"_s].status, Status::Refused);
    EXPECT_EQ(m_outcomes[u"recent-journal"_s].status, Status::Refused);
    EXPECT_EQ(m_sshd.read(u"tried"_s), "wrong\n");
}

TEST_F(SshAccessTest, UsesSudoWhereItNeedsNoPassword)
{
    writeTool(u"journalctl"_s, "[ \"$BY_ROOT\" ] && echo 'the journal'");
    writeTool(u"sudo"_s, "shift; BY_ROOT=1 exec \"$@\"");
    collect({u"journal"_s});
    EXPECT_EQ(m_outcomes[u"journal"_s].status, Status::Ok);
    EXPECT_EQ(m_outputs[u"journal"_s], "the journal\n");
}

TEST_F(SshAccessTest, GivesUpACommandThatHangsAndGoesOn)
{
    startAndHang();
    m_clock.advance(31s);
    finish();
    EXPECT_EQ(m_outcomes[u"kernel"_s].status, Status::Partial);
    EXPECT_EQ(reason(u"kernel"_s), "no end within 30 s");
    EXPECT_EQ(m_outputs[u"kernel"_s], "half\n");
    EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Ok) << reason(u"load"_s);
}

TEST_F(SshAccessTest, CutsOffEndlessOutput)
{
    writeTool(u"sysctl"_s, "exec yes");
    collect({u"kernel"_s, u"load"_s});
    EXPECT_EQ(m_outcomes[u"kernel"_s].status, Status::Partial);
    EXPECT_THAT(reason(u"kernel"_s), HasSubstr("cut off"));
    EXPECT_EQ(m_outputs[u"kernel"_s].size(), 1'000'000);
    EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Ok) << reason(u"load"_s);
}

TEST_F(SshAccessTest, KeepsWhatCameBeforeTheConnectionWasCut)
{
    startAndHang();
    m_sshd.endSessions();
    finish();
    EXPECT_EQ(m_outcomes[u"kernel"_s].status, Status::Partial);
    EXPECT_THAT(reason(u"kernel"_s), HasSubstr("the connection ended"));
    EXPECT_EQ(m_outputs[u"kernel"_s], "half\n");
    EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Ok) << reason(u"load"_s);
}

TEST_F(SshAccessTest, CanBeCancelled)
{
    startAndHang();
    m_collection->cancel();
    EXPECT_TRUE(m_outcomes.empty());
    finish();
    EXPECT_EQ(m_outcomes[u"kernel"_s].status, Status::Partial);
    EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Cancelled);
}

TEST_F(SshAccessTest, GoesThroughAJumpHost)
{
    // Only the jump host knows the way to the node.
    m_sshd.configure(u"person"_s, u"known"_s,
                     "Host inner\n  HostName 127.0.0.1\n  HostKeyAlias bastion\n  IdentitiesOnly yes\n  IdentityFile " +
                         m_sshd.path(u"person"_s).toUtf8() + "\n  UserKnownHostsFile " +
                         m_sshd.path(u"known"_s).toUtf8() + "\n  Port " + QByteArray::number(m_sshd.port()) + '\n');
    m_machine.login = u"inner"_s;
    m_machine.jumpHost = u"bastion"_s;
    collect({u"load"_s});
    EXPECT_EQ(m_outcomes[u"load"_s].status, Status::Ok) << reason(u"load"_s);
    m_sshd.write(u"empty"_s, "");
    m_outcomes.clear();
    m_outputs.clear();
    m_finished = 0;
    m_sshd.configure(u"person"_s, u"empty"_s);
    EXPECT_THAT(failure(), HasSubstr("ssh inner through bastion: the host key is not known here"));
}
