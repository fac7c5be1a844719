// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/SavedFile.h"

#include "platform/OpenFile.h"

#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <sys/stat.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

TEST(SavedFile, KeepsALinkAndThePermissionsUnlessItIsPrivate)
{
    const QTemporaryDir folder;
    const QString link = folder.filePath(u"link"_s);
    const QString target = folder.filePath(u"target"_s);
    ASSERT_TRUE(QFile::link(target, link));
    ASSERT_TRUE(saveFile(link, "1").ok());
    ASSERT_EQ(::chmod(qPrintable(target), 0640), 0);
    ASSERT_TRUE(saveFile(link, "22").ok());
    EXPECT_EQ(fileStatus(target, Links::Refused).value().permissions, 0640U);
    ASSERT_TRUE(savePrivateFile(link, "333").ok());
    EXPECT_EQ(fileStatus(target, Links::Refused).value().permissions, 0600U);
    EXPECT_EQ(QFileInfo(target).size(), 3);
    EXPECT_TRUE(QFileInfo(link).isSymLink());
}

TEST(SavedFile, ReplacesOnlyRegularFiles)
{
    const QTemporaryDir folder;
    ASSERT_EQ(::mkfifo(qPrintable(folder.filePath(u"pipe"_s)), 0600), 0);
    for (const QString &name : {u"pipe"_s, u"."_s, u"missing/file"_s})
        EXPECT_FALSE(saveFile(folder.filePath(name), "text").ok()) << qPrintable(name);
}

} // namespace
} // namespace rollcall
