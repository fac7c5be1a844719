// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <functional>
#include <gtest/gtest.h>
#include <iostream>

namespace rollcall {

/// A real file system of 16 MB that a test can fill. It needs user namespaces, so it is for live tests.
class SmallDisk
{
public:
    /// Starts the current test again in a process that has such a disk, and calls `test` there.
    static void run(const std::function<void(const SmallDisk &)> &test)
    {
        using namespace Qt::StringLiterals;
        if (qEnvironmentVariableIsSet("SMALL_DISK"))
            return test(SmallDisk());
        const QTemporaryDir folder;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SMALL_DISK"_s, folder.path());
        for (const QString &name : {u"GTEST_OUTPUT"_s, u"GTEST_TOTAL_SHARDS"_s, u"GTEST_SHARD_INDEX"_s})
            environment.remove(name);
        // The search for leaks traces the process, which it cannot do in the namespace.
        environment.insert(u"ASAN_OPTIONS"_s, environment.value(u"ASAN_OPTIONS"_s) + u":detect_leaks=0"_s);
        const testing::TestInfo &current = *testing::UnitTest::GetInstance()->current_test_info();
        QProcess process;
        process.setProcessEnvironment(environment);
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(u"unshare"_s,
                      {u"-rm"_s, u"sh"_s, u"-c"_s,
                       uR"(mount -t tmpfs -o size=16m,mode=700 none "$SMALL_DISK" && exec "$@")"_s, u"sh"_s,
                       QCoreApplication::applicationFilePath(),
                       QString::asprintf("--gtest_filter=%s.%s", current.test_suite_name(), current.name())});
        process.waitForFinished(-1);
        const QByteArray said = process.readAll();
        std::cout << said.constData();
        EXPECT_TRUE(process.exitCode() == 0 && said.contains("[  PASSED  ] 1 test"));
    }

    QString path() const { return m_path; }
    QString filePath(const QString &name) const { return m_path + u'/' + name; }

    /// Takes all the room but `left` bytes. A file can still grow to the end of its last page of 4 KB.
    void fill(qint64 left = 0) const
    {
        QFile file(ballast());
        ASSERT_TRUE(file.open(QFile::Append | QFile::Unbuffered));
        const QByteArray block(65536, 'x');
        while (file.write(block) > 0) {
        }
        ASSERT_TRUE(file.resize(file.size() - left));
    }
    void makeRoom() const { ASSERT_TRUE(!QFile::exists(ballast()) || QFile::resize(ballast(), 0)); }

private:
    SmallDisk() = default;
    QString ballast() const { return filePath(QStringLiteral("ballast")); }

    QString m_path = qEnvironmentVariable("SMALL_DISK");
};

} // namespace rollcall
