// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What other programs of the same user can get of this one: its memory, its core dump, its files.
#include "Program.h"

#include "base/Utc.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <csignal>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

const QByteArray Marker = "only-for-the-nodes-7f3a";

/// Root could look into every process, and nobody else into root's: all here run without its privileges.
QStringList unprivileged()
{
    return geteuid() == 0 ? QStringList{u"setpriv"_s, u"--bounding-set=-all"_s, u"--inh-caps=-all"_s} : QStringList();
}

QByteArray stolen(const QStringList &command)
{
    QProcess thief;
    const QStringList all = unprivileged() + command;
    thief.start(all.front(), all.mid(1));
    EXPECT_TRUE(waitUntil([&thief] { return thief.state() == QProcess::NotRunning; }));
    return thief.readAllStandardOutput();
}

/// A watch over a port where nobody listens, with a token from its environment. Where a crash leaves a core dump is
/// its own folder.
class Watching
{
public:
    explicit Watching(const QStringList &environment = {})
    {
        const QString path = m_folder.filePath(u"cluster.json"_s);
        QFile file(path);
        EXPECT_TRUE(file.open(QFile::WriteOnly));
        file.write(R"({ "schema": 1, "name": "x", "product": "generic", "token": { "env": "ROLLCALL_TEST_TOKEN" },
                        "nodes": [ { "name": "a", "url": "tcp://127.0.0.1:9" } ] })");
        file.close();
        program.launcher = unprivileged();
        program.process.setWorkingDirectory(m_folder.path());
        program.process.setChildProcessModifier([] {
            const rlimit any{RLIM_INFINITY, RLIM_INFINITY};
            setrlimit(RLIMIT_CORE, &any);
        });
        // AddressSanitizer would forbid core dumps by itself.
        program.start({u"watch"_s, path, u"--trust"_s},
                      QStringList{u"ROLLCALL_TEST_TOKEN="_s + QString::fromLatin1(Marker),
                                  u"ASAN_OPTIONS=disable_coredump=0:handle_segv=0:handle_abort=0"_s} +
                          environment);
        EXPECT_TRUE(waitUntil([this] { return program.out.contains('\n') || program.isFinished(); }));
        EXPECT_FALSE(program.isFinished()) << program.errors.toStdString();
    }

    QString proc(const QString &file) const { return u"/proc/%1/"_s.arg(program.process.processId()) + file; }
    /// Ends it as a fault of its own would. The files that were not there before.
    QStringList crash(int signal)
    {
        kill(static_cast<pid_t>(program.process.processId()), signal);
        EXPECT_TRUE(waitUntil([this] { return program.isFinished(); }));
        EXPECT_EQ(program.process.exitStatus(), QProcess::CrashExit);
        return QDir(m_folder.path()).entryList({u"*core*"_s}, QDir::Files);
    }

    QTemporaryDir m_folder;
    Program program;
};

mode_t modeOf(const QString &path)
{
    struct stat status = {};
    EXPECT_EQ(::stat(QFile::encodeName(path).constData(), &status), 0) << path.toStdString();
    return status.st_mode & 07777;
}

} // namespace

TEST(PrivacyTest, OtherProgramsOfTheUserCannotReadItsMemoryOrVariables)
{
    {
        const Watching open({u"ROLLCALL_DEBUGGABLE=1"_s});
        EXPECT_TRUE(stolen({u"cat"_s, open.proc(u"environ"_s)}).contains(Marker)) << "this thief finds nothing at all";
        EXPECT_FALSE(stolen({u"head"_s, u"-n"_s, u"1"_s, open.proc(u"maps"_s)}).isEmpty());
    }
    const Watching watching;
    EXPECT_EQ(stolen({u"cat"_s, watching.proc(u"environ"_s)}), "");
    EXPECT_EQ(stolen({u"cat"_s, watching.proc(u"maps"_s)}), "");
    const QString attach = u"import ctypes, os; print(ctypes.CDLL(None).ptrace(16, %1, 0, 0))"_s;
    EXPECT_EQ(stolen({u"python3"_s, u"-c"_s, attach.arg(watching.program.process.processId())}).trimmed(), "-1");
    const QString read = u"print(open('%1', 'rb'))"_s;
    EXPECT_EQ(stolen({u"python3"_s, u"-c"_s, read.arg(watching.proc(u"mem"_s))}), "");
}

TEST(PrivacyTest, ACrashLeavesNoCoreDump)
{
    QFile pattern(u"/proc/sys/kernel/core_pattern"_s);
    ASSERT_TRUE(pattern.open(QFile::ReadOnly));
    if (const QByteArray where = pattern.readAll(); where.startsWith('|') || where.contains('/'))
        GTEST_SKIP() << "core dumps of this machine go to " << where.trimmed().toStdString();
    EXPECT_EQ(Watching({u"ROLLCALL_DEBUGGABLE=1"_s}).crash(SIGABRT).size(), 1) << "nothing writes one here";
    for (const int signal : {SIGABRT, SIGSEGV})
        EXPECT_EQ(Watching().crash(signal), QStringList());
}

TEST(PrivacyTest, TheSettingsAreForTheirOwnerAlone)
{
    const QTemporaryDir home;
    const QString folder = home.filePath(u"config/rollcall"_s);
    const QString path = folder + u"/rollcall.conf"_s;
    const auto run = [&home, &path] {
        const QDateTime longAgo(QDate(2020, 1, 1), QTime(), rollcall::Utc);
        if (QFile before(path); before.open(QFile::ReadWrite))
            before.setFileTime(longAgo, QFile::FileModificationTime);
        Program window({u"--demo"_s}, {u"HOME="_s + home.path(), u"XDG_CONFIG_HOME="_s + home.filePath(u"config"_s),
                                       u"XDG_DATA_HOME="_s + home.filePath(u"data"_s), u"QT_QPA_PLATFORM=offscreen"_s});
        // Written when it has started.
        EXPECT_TRUE(waitUntil([&] {
            const QFileInfo settings(path);
            return (settings.exists() && settings.lastModified() > longAgo) || window.isFinished();
        }));
        EXPECT_EQ(modeOf(path), 0600U);
        window.process.terminate();
        EXPECT_EQ(window.status(), 0) << window.errors.toStdString();
    };
    const mode_t mask = umask(0022);
    run();
    EXPECT_EQ(modeOf(path), 0600U);
    EXPECT_EQ(modeOf(folder), 0700U);
    // One of an earlier version, which is written anew.
    ASSERT_EQ(::chmod(QFile::encodeName(path).constData(), 0644), 0);
    ASSERT_EQ(::chmod(QFile::encodeName(folder).constData(), 0755), 0);
    run();
    EXPECT_EQ(modeOf(path), 0600U);
    EXPECT_EQ(modeOf(folder), 0700U);
    umask(mask);
    QDirIterator all(home.path(), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (all.hasNext()) {
        const QString each = all.next();
        EXPECT_EQ(modeOf(each) & 0077U, 0U) << each.toStdString();
    }
}
