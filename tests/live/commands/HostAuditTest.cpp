// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// `audit` asks the hosts over a real sshd, once a person agreed.
#include "Program.h"

#include "support/HostileServer.h"
#include "support/Patience.h"
#include "support/SshServer.h"

#include <QDir>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

namespace {

class HostAuditTest : public testing::Test
{
protected:
    HostAuditTest()
    {
        m_node.serveAll(HostileServer::answer(200, R"({"status":"OK"})"));
        QDir(m_sshd.path({})).mkpath(u"tools"_s);
        m_sshd.write(u"tools/timedatectl"_s, "#!/bin/sh\necho NTPSynchronized=no\n");
        QFile::setPermissions(m_sshd.path(u"tools/timedatectl"_s), QFile::ReadOwner | QFile::ExeOwner);
        m_sshd.write(u"sshd.conf"_s, m_sshd.read(u"sshd.conf"_s) + "SetEnv PATH=" + m_sshd.path(u"tools"_s).toUtf8() +
                                         ":/usr/bin:/bin\n");
        m_sshd.stop();
        m_sshd.start();
        m_sshd.wrapper("echo used >> " + m_sshd.path(u"log"_s).toUtf8());
        writeFile(u"bastion"_s);
    }
    void writeFile(const QString &ssh)
    {
        const QJsonObject node{{u"name"_s, u"app1"_s}, {u"url"_s, m_node.url().toString()}, {u"ssh"_s, ssh}};
        const QJsonObject file{{u"schema"_s, 1},      {u"name"_s, u"chat"_s}, {u"retryAfter"_s, u"100ms"_s},
                               {u"metrics"_s, false}, {u"gossip"_s, false},   {u"nodes"_s, QJsonArray{node}}};
        m_sshd.write(u"cluster.json"_s, QJsonDocument(withPatience(file)).toJson());
    }
    std::unique_ptr<Program> run(const QStringList &arguments) const
    {
        auto program =
            std::make_unique<Program>(QStringList{arguments.front(), m_sshd.path(u"cluster.json"_s)} + arguments.mid(1),
                                      QStringList{u"PATH="_s + m_sshd.path({}) + u':' + qEnvironmentVariable("PATH"),
                                                  u"XDG_CONFIG_HOME="_s + m_settings.path()});
        EXPECT_GE(program->status(), 0) << program->errors.toStdString();
        return program;
    }
    /// The result of the check that only a host can answer.
    static QString clock(const Program &program)
    {
        for (const auto &check : program.json()[u"checks"_s].toArray()) {
            if (check.toObject().value(u"id"_s) == u"host.clock"_s)
                return check.toObject().value(u"result"_s).toString();
        }
        return {};
    }
    bool wasUsed() const { return !m_sshd.read(u"log"_s).isEmpty(); }

    HostileServer m_node;
    SshServer m_sshd;
    QTemporaryDir m_settings;
};

} // namespace

TEST_F(HostAuditTest, ALoginThatIsThereIsNotAskedFor)
{
    const std::string said = run({u"audit"_s})->out.simplified().toStdString();
    EXPECT_THAT(said, HasSubstr("needs your consent (rollcall trust)"));
    EXPECT_THAT(said, Not(HasSubstr("Add an ssh login")));
}

TEST_F(HostAuditTest, NothingRunsBeforeAPersonAgreed)
{
    const auto audit = run({u"audit"_s, u"--json"_s});
    EXPECT_EQ(clock(*audit), u"unknown"_s);
    EXPECT_THAT(audit->errors.toStdString(), HasSubstr("app1: nobody has agreed yet to run these commands"));
    EXPECT_FALSE(wasUsed());
    // For one run.
    EXPECT_EQ(clock(*run({u"audit"_s, u"--json"_s, u"--trust"_s})), u"fail"_s);
    EXPECT_TRUE(wasUsed());
    EXPECT_EQ(clock(*run({u"audit"_s, u"--json"_s})), u"unknown"_s);
}

TEST_F(HostAuditTest, TrustShowsTheCommandsAndHoldsForThisHostAlone)
{
    const auto trust = run({u"trust"_s});
    const std::string said = trust->out.toStdString();
    EXPECT_THAT(said, HasSubstr("bastion"));
    EXPECT_THAT(said, HasSubstr("[sudo -n] tail -c 10000000 /opt/mattermost/logs/mattermost.log"));
    EXPECT_FALSE(wasUsed());
    const auto audit = run({u"audit"_s, u"--json"_s});
    EXPECT_EQ(clock(*audit), u"fail"_s) << audit->errors.toStdString();
    EXPECT_THAT(audit->errors.toStdString(), Not(HasSubstr("agreed")));

    const QJsonObject runs = run({u"trust"_s, u"--json"_s})->json()[u"runs"_s].toArray().at(0).toObject();
    EXPECT_GT(runs[u"commands"_s].toArray().size(), 8);
    EXPECT_EQ(runs[u"on"_s].toArray().at(0).toObject().value(u"host"_s), u"bastion"_s);

    writeFile(u"other@bastion"_s);
    EXPECT_EQ(clock(*run({u"audit"_s, u"--json"_s})), u"unknown"_s);
}

TEST_F(HostAuditTest, SaysWhyAHostCannotBeAsked)
{
    m_sshd.write(u"empty"_s, "");
    m_sshd.configure(u"person"_s, u"empty"_s);
    const auto audit = run({u"audit"_s, u"--json"_s, u"--trust"_s});
    EXPECT_EQ(clock(*audit), u"unknown"_s);
    EXPECT_THAT(audit->errors.toStdString(), HasSubstr("app1: ssh bastion: the host key is not known here"));
}

} // namespace rollcall::test
