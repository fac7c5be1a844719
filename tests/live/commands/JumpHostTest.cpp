// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The whole program behind a real sshd, and what is left of it when it is killed.
#include "Program.h"

#include "support/HostileServer.h"
#include "support/Patience.h"
#include "support/SshServer.h"

#include <QDir>
#include <csignal>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

class JumpHostProgramTest : public testing::Test
{
protected:
    JumpHostProgramTest()
    {
        m_node.serveAll(HostileServer::answer(200, "fine"));
        m_sshd.write(u"cluster.json"_s,
                     withPatience(R"({ "schema": 1, "name": "behind", "product": "generic", "jumpHost": "bastion",
                                             "nodes": [{ "name": "app1", "url": ")" +
                                  m_node.url().toEncoded() + R"(" }] })"));
        m_sshd.wrapper("echo $$ > " + m_sshd.path(u"pid"_s).toUtf8());
    }
    /// With our ssh as the first on its path.
    std::unique_ptr<Program> start(const QString &command) const
    {
        return std::make_unique<Program>(
            QStringList{command, m_sshd.path(u"cluster.json"_s)},
            QStringList{u"PATH="_s + QFileInfo(m_sshd.path(u"ssh"_s)).path() + u':' + qEnvironmentVariable("PATH"),
                        u"XDG_RUNTIME_DIR="_s + m_runtime.path()});
    }
    QStringList left() const
    {
        return QDir(m_runtime.path()).entryList({u"rollcall-ssh.*"_s}, QDir::Dirs | QDir::NoDotAndDotDot);
    }

    HostileServer m_node;
    SshServer m_sshd;
    QTemporaryDir m_runtime;
};

} // namespace

TEST_F(JumpHostProgramTest, ACheckGoesThroughItAndLeavesNothing)
{
    const auto check = start(u"check"_s);
    EXPECT_EQ(check->status(), 0) << check->out.toStdString() << check->errors.toStdString();
    EXPECT_FALSE(m_node.requests().empty());
    EXPECT_EQ(left(), QStringList());
}

TEST_F(JumpHostProgramTest, AKilledProgramLeavesNeitherSshNorAWayThatWorks)
{
    const auto watch = start(u"watch"_s);
    ASSERT_TRUE(waitUntil([&] { return !m_node.requests().empty() || watch->isFinished(); }));
    const pid_t ssh = m_sshd.read(u"pid"_s).toInt();
    ASSERT_GT(ssh, 1);
    ASSERT_EQ(::kill(ssh, 0), 0);
    watch->process.kill();
    ASSERT_TRUE(waitUntil([&] { return ::kill(ssh, 0) != 0; })) << "ssh lives on";
    // What it left is dead, and goes with the next start.
    const QStringList dead = left();
    ASSERT_EQ(dead.size(), 1);
    EXPECT_EQ(start(u"check"_s)->status(), 0);
    EXPECT_EQ(left(), QStringList());
}

} // namespace rollcall::test
