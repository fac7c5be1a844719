// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/ContainerMemory.h"

#include "platform/SavedFile.h"

#include <QDir>
#include <QTemporaryDir>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;

namespace rollcall::test {
namespace {

TEST(ContainerMemory, GoesByTheTightestLimitAndNotByCachedFiles)
{
    const QTemporaryDir root;
    const auto write = [&root](const QString &path, const QByteArray &text) {
        QDir(root.path()).mkpath(path.section(u'/', 0, -2));
        EXPECT_TRUE(saveFile(root.filePath(path), text).ok());
    };
    EXPECT_FALSE(ContainerMemory(root.path()).spare());
    write(u"proc/self/cgroup"_s, "1:name=systemd:/\n0::/a.slice/b.service\n");
    write(u"sys/fs/cgroup/a.slice/b.service/memory.max"_s, "max\n");
    EXPECT_FALSE(ContainerMemory(root.path()).spare());
    write(u"sys/fs/cgroup/memory.max"_s, "9000\n");
    write(u"sys/fs/cgroup/memory.stat"_s, "anon 1000\nfile 8000\n");
    EXPECT_EQ(ContainerMemory(root.path()).spare(), 8000);
    write(u"sys/fs/cgroup/a.slice/memory.max"_s, "500\n");
    write(u"sys/fs/cgroup/a.slice/memory.stat"_s, "anon 200\nfile 300\n");
    EXPECT_EQ(ContainerMemory(root.path()).spare(), 300);
}

} // namespace
} // namespace rollcall::test
