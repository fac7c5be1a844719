// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/SocketFolder.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

class SocketFolderTest : public testing::Test
{
protected:
    SocketFolderTest() : m_runtime(qgetenv("XDG_RUNTIME_DIR")) { useRuntime(m_place.path()); }
    ~SocketFolderTest() override
    {
        if (m_runtime.isNull())
            qunsetenv("XDG_RUNTIME_DIR");
        else
            qputenv("XDG_RUNTIME_DIR", m_runtime);
    }
    static void useRuntime(const QString &path) { qputenv("XDG_RUNTIME_DIR", path.toLocal8Bit()); }
    static std::unique_ptr<SocketFolder> make()
    {
        Result<std::unique_ptr<SocketFolder>> made = SocketFolder::make();
        EXPECT_TRUE(made.ok()) << (made ? "" : made.error().message.toStdString());
        return made ? std::move(made).value() : nullptr;
    }
    QStringList content() const
    {
        return QDir(m_place.path()).entryList(QDir::AllEntries | QDir::System | QDir::Hidden | QDir::NoDotAndDotDot);
    }
    bool isHere(const SocketFolder &folder) const
    {
        return QString::fromLocal8Bit(folder.socketPath()).startsWith(QFileInfo(m_place.path()).canonicalFilePath());
    }

    QTemporaryDir m_place;

private:
    QByteArray m_runtime;
};

/// Something that listens there, as ssh would.
class Listener
{
public:
    explicit Listener(const QByteArray &path) : m_socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0))
    {
        sockaddr_un address = {};
        address.sun_family = AF_UNIX;
        std::copy(path.begin(), path.end(), std::begin(address.sun_path));
        EXPECT_EQ(::bind(m_socket, reinterpret_cast<const sockaddr *>(&address), sizeof(address)), 0);
        EXPECT_EQ(::listen(m_socket, 5), 0);
    }
    ~Listener() { ::close(m_socket); }
    Listener(const Listener &) = delete;
    Listener &operator=(const Listener &) = delete;

private:
    int m_socket;
};

} // namespace

TEST_F(SocketFolderTest, BelongsToThisUserAloneAndGoesWithItsSocket)
{
    auto folder = make();
    ASSERT_TRUE(folder);
    ASSERT_TRUE(isHere(*folder));
    struct stat about = {};
    ASSERT_EQ(::stat(QFileInfo(QString::fromLocal8Bit(folder->socketPath())).path().toLocal8Bit().constData(), &about),
              0);
    EXPECT_EQ(about.st_mode & 07777, 0700U);
    EXPECT_EQ(about.st_uid, ::geteuid());
    EXPECT_FALSE(folder->isListening());
    EXPECT_FALSE(folder->hasSocket());
    {
        const Listener ssh(folder->socketPath());
        EXPECT_TRUE(folder->isListening());
    }
    EXPECT_FALSE(folder->isListening()) << "its socket is still there, but nobody listens";
    EXPECT_TRUE(folder->hasSocket());
    folder.reset();
    EXPECT_EQ(content(), QStringList());
}

TEST_F(SocketFolderTest, OfAKilledProgramNothingIsLeftAndOfALivingOneAll)
{
    ASSERT_TRUE(QDir(m_place.path()).mkdir(u"rollcall-ssh.killed"_s));
    const Listener old(QFileInfo(m_place.path()).canonicalFilePath().toLocal8Bit() + "/rollcall-ssh.killed/socks");
    const auto living = make();
    EXPECT_EQ(content().size(), 1);
    const auto other = make();
    EXPECT_EQ(content().size(), 2);
    EXPECT_NE(living->socketPath(), other->socketPath());
}

TEST_F(SocketFolderTest, WhereOthersCouldReplaceItItIsNotMade)
{
    const QString shared = m_place.filePath(u"shared"_s);
    ASSERT_TRUE(QDir().mkpath(shared + u"/inner"_s));
    ASSERT_EQ(::chmod(shared.toLocal8Bit().constData(), 0777), 0);
    for (const QString &place : {shared, QString(shared + u"/inner"_s), m_place.filePath(u"absent"_s), u"/proc"_s}) {
        useRuntime(place);
        const auto folder = make();
        ASSERT_TRUE(folder);
        EXPECT_FALSE(isHere(*folder)) << folder->socketPath().toStdString();
    }
    ASSERT_EQ(::chmod(shared.toLocal8Bit().constData(), 01777), 0); // as the system's own is
    useRuntime(shared);
    EXPECT_TRUE(isHere(*make()));
}

TEST_F(SocketFolderTest, APathThatIsTooLongForASocketIsNotTaken)
{
    const QString deep = m_place.filePath(QString(90, u'd'));
    ASSERT_TRUE(QDir().mkpath(deep));
    useRuntime(deep);
    const auto folder = make();
    ASSERT_TRUE(folder);
    EXPECT_FALSE(isHere(*folder));
    const Listener ssh(folder->socketPath());
    EXPECT_TRUE(folder->isListening());
}
