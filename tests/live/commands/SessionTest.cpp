// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the window opens again at its next start.
#include "Program.h"

#include <QSettings>
#include <QTcpServer>
#include <csignal>

using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class SessionTest : public testing::Test
{
protected:
    SessionTest()
    {
        // Takes every connection and says nothing: the first round takes as long as the file says.
        EXPECT_TRUE(m_silent.listen(QHostAddress::LocalHost));
        QFile file(m_cluster);
        EXPECT_TRUE(file.open(QFile::WriteOnly));
        file.write(
            R"({ "schema": 1, "name": "x", "product": "generic", "timeout": "1h", "nodes": [ { "name": "a", "url":
                        "http://127.0.0.1:)" +
            QByteArray::number(m_silent.serverPort()) + "\" } ] }");
    }

    QStringList stored(const QString &key) const
    {
        return QSettings(m_home.filePath(u"config/rollcall/rollcall.conf"_s), QSettings::IniFormat)
            .value(u"session/"_s + key)
            .toStringList();
    }
    std::unique_ptr<Program> start(const QStringList &arguments = {}) const
    {
        return std::make_unique<Program>(
            arguments, QStringList{u"HOME="_s + m_home.path(), u"XDG_CONFIG_HOME="_s + m_home.filePath(u"config"_s),
                                   u"XDG_DATA_HOME="_s + m_home.filePath(u"data"_s), u"QT_QPA_PLATFORM=offscreen"_s});
    }
    bool isAsked()
    {
        return waitUntil([this] { return std::exchange(m_hasNew, false); });
    }

    QTemporaryDir m_home;
    QString m_cluster = m_home.filePath(u"cluster.json"_s);
    QTcpServer m_silent;
    bool m_hasNew = false;
    QMetaObject::Connection m_connection =
        QObject::connect(&m_silent, &QTcpServer::newConnection, &m_silent, [this] { m_hasNew = true; });
};

} // namespace

TEST_F(SessionTest, AFileThatTheProgramDidNotSurviveIsNotOpenedAgain)
{
    {
        const auto window = start({m_cluster});
        ASSERT_TRUE(isAsked());
        window->process.terminate();
        EXPECT_EQ(window->status(), 0);
    }
    EXPECT_EQ(stored(u"open"_s), QStringList{m_cluster}) << "a regular end";
    EXPECT_EQ(stored(u"starting"_s), QStringList());
    {
        const auto window = start();
        ASSERT_TRUE(isAsked());
        EXPECT_EQ(stored(u"starting"_s), QStringList{m_cluster});
        window->process.kill();
        EXPECT_EQ(window->status(), -1);
    }
    const auto window = start();
    ASSERT_TRUE(waitUntil([this] { return stored(u"open"_s).isEmpty(); }));
    window->process.terminate();
    EXPECT_EQ(window->status(), 0);
    EXPECT_EQ(stored(u"open"_s), QStringList());
    EXPECT_FALSE(m_hasNew) << "it was opened";
}

TEST_F(SessionTest, ANewFileThatTheProgramDidNotSurviveIsNotRemembered)
{
    const auto window = start({m_cluster});
    ASSERT_TRUE(isAsked());
    window->process.kill();
    EXPECT_EQ(window->status(), -1);
    EXPECT_EQ(stored(u"open"_s), QStringList());
    EXPECT_EQ(QSettings(m_home.filePath(u"config/rollcall/rollcall.conf"_s), QSettings::IniFormat)
                  .value(u"recent/files"_s)
                  .toStringList(),
              QStringList());
}

TEST_F(SessionTest, ASecondStartHandsItsFilesToTheFirst)
{
    const auto first = start({m_cluster});
    ASSERT_TRUE(isAsked());
    const QString other = m_home.filePath(u"other.json"_s);
    ASSERT_TRUE(QFile::copy(m_cluster, other));
    Program second;
    second.process.setWorkingDirectory(m_home.path());
    second.start({u"other.json"_s}, first->process.processEnvironment().toStringList());
    EXPECT_EQ(second.status(), 0);
    EXPECT_EQ(start()->status(), 0);
    first->process.terminate();
    EXPECT_EQ(first->status(), 0);
    EXPECT_EQ(stored(u"open"_s), QStringList({m_cluster, other}));
}
