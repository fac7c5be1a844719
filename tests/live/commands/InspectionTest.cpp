// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Program.h"
#include "support/HostileServer.h"
#include "support/Patience.h"
#include "support/SshServer.h"
#include <QCoreApplication>
#include <QDir>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {

namespace {

/// This test has the node's port, as a real sshd and `ss` show.
class TakenPort : public testing::Test
{
protected:
    TakenPort()
    {
        m_stranger.serveAll(HostileServer::answer(200, "<html>Directory listing</html>"));
        QDir(m_sshd.path({})).mkpath(u"logs"_s);
        m_sshd.write(
            u"logs/mattermost.log"_s,
            u"info [%1] Server is initializing...\nerror [%1] Error starting server, err:listen tcp :%2: bind: address already in use\n"_s
                .arg(QDateTime::currentDateTimeUtc().toString(Qt::ISODate))
                .arg(m_stranger.url().port())
                .toUtf8());
        m_sshd.wrapper("echo used >> " + m_sshd.path(u"used"_s).toUtf8());
    }

    std::unique_ptr<Program> run(const QStringList &arguments, const QJsonValue &investigate = true)
    {
        const QJsonObject node{{u"name"_s, u"app1"_s},
                               {u"url"_s, m_stranger.url().toString()},
                               {u"ssh"_s, u"bastion"_s},
                               {u"install"_s, QJsonObject{{u"path"_s, m_sshd.path({})}}}};
        const QJsonObject file{{u"schema"_s, 1},
                               {u"name"_s, u"chat"_s},
                               {u"retryAfter"_s, u"100ms"_s},
                               {u"interval"_s, u"1s"_s},
                               {u"metrics"_s, false},
                               {u"gossip"_s, false},
                               {u"nodes"_s, QJsonArray{node}},
                               {u"rules"_s, QJsonObject{{u"investigate"_s, investigate}}}};
        m_sshd.write(u"cluster.json"_s, QJsonDocument(withPatience(file)).toJson());
        return std::make_unique<Program>(arguments + QStringList{m_sshd.path(u"cluster.json"_s), u"--json"_s},
                                         QStringList{u"PATH="_s + m_sshd.path({}) + u':' + qEnvironmentVariable("PATH"),
                                                     u"XDG_CONFIG_HOME="_s + m_settings.path()});
    }

    HostileServer m_stranger;
    SshServer m_sshd;
    QTemporaryDir m_settings;
};

TEST_F(TakenPort, IsNamedOnceThatIsAgreed)
{
    const auto blind = run({u"check"_s});
    const int status = blind->status();
    EXPECT_TRUE(blind->out.contains("run rollcall trust to allow it")) << blind->out.toStdString();
    ASSERT_EQ(run({u"trust"_s})->status(), 0);
    EXPECT_EQ(run({u"check"_s}, false)->status(), status);
    EXPECT_EQ(run({u"check"_s}, u"no"_s)->status(), 3);
    EXPECT_TRUE(m_sshd.read(u"used"_s).isEmpty());

    const auto check = run({u"check"_s});
    EXPECT_EQ(check->status(), 2) << "the node is known to be down";
    EXPECT_EQ(check->json().value(u"findings").toArray().size(), blind->json().value(u"findings").toArray().size());
    const QJsonValue problem = check->json().value(u"problems")[0];
    const QString headline = u"app1 cannot start: live_commands has its port"_s;
    EXPECT_EQ(problem[u"headline"].toString(), headline) << check->out.toStdString();
    const QStringList guarded = problem[u"advice"][0][u"command"].toString().split(u" && "_s);
    EXPECT_EQ(guarded.last(), u"sudo kill %1"_s.arg(QCoreApplication::applicationPid()));
    ASSERT_TRUE(guarded.first().startsWith(u"grep "_s));
    EXPECT_EQ(QProcess::execute(u"bash"_s, {u"-c"_s, guarded.first()}), 0);

    const auto watch = run({u"watch"_s});
    EXPECT_TRUE(waitUntil([&] { return watch->out.contains(headline.toUtf8()); })) << watch->out.toStdString();
}

} // namespace

} // namespace rollcall::test
