// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/Database.h"

#include <QFile>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QVariant>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

Database::Schema schemaOf(int versions)
{
    Database::Schema schema{.applicationId = 42, .steps = {{"CREATE TABLE a(x)", "INSERT INTO a VALUES (1)"}}};
    if (versions > 1)
        schema.steps.push_back({"ALTER TABLE a ADD COLUMN y DEFAULT 7"});
    return schema;
}

TEST(Database, BringsAnOlderFileToTheNewestSchemaAndKeepsWhatIsInIt)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"h.sqlite"_s);
    ASSERT_TRUE(Database::open(path, schemaOf(1), Database::Mode::Write).ok());
    EXPECT_FALSE(Database::open(path, schemaOf(2), Database::Mode::ReadOnly).ok()) << "an older schema is not read";
    auto database = Database::open(path, schemaOf(2), Database::Mode::Write);
    ASSERT_TRUE(database.ok());
    QSqlQuery query(database.value()->connection());
    ASSERT_TRUE(query.exec(u"SELECT x, y FROM a"_s) && query.next());
    EXPECT_EQ(query.value(0).toInt(), 1);
    EXPECT_EQ(query.value(1).toInt(), 7);
    EXPECT_EQ(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther), QFile::Permissions());
}

TEST(Database, LeavesANewerFileAlone)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"h.sqlite"_s);
    ASSERT_TRUE(Database::open(path, schemaOf(2), Database::Mode::Write).ok());
    const auto older = Database::open(path, schemaOf(1), Database::Mode::Write);
    ASSERT_FALSE(older.ok());
    EXPECT_TRUE(older.error().message.contains(u"newer version"_s));
}

TEST(Database, ASecondWriterOnlyReads)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"h.sqlite"_s);
    const auto first = Database::open(path, schemaOf(1), Database::Mode::Write);
    ASSERT_TRUE(first.ok());
    auto second = Database::open(path, schemaOf(1), Database::Mode::Write);
    ASSERT_TRUE(second.ok());
    EXPECT_EQ(second.value()->trouble(), StoreTrouble::Locked);
    QSqlQuery query(second.value()->connection());
    EXPECT_TRUE(query.exec(u"SELECT x FROM a"_s) && query.next());
}

TEST(Database, NothingThatAKilledWriterLeftHoldsUpTheNext)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"h.sqlite"_s);
    // Process 1 is alive, as a dead writer's number is once it has been reused.
    for (const char *left : {"", "\n", "12x\nroll", "1\n\n\n", "4194305\nrollcall\nformer-host-name\n"}) {
        for (const QString &suffix : {u".lock"_s, u".lock.rmlock"_s}) {
            QFile lock(path + suffix);
            ASSERT_TRUE(lock.open(QFile::WriteOnly));
            lock.write(left);
        }
        const auto opened = Database::open(path, schemaOf(1), Database::Mode::Write);
        ASSERT_TRUE(opened.ok());
        EXPECT_EQ(opened.value()->trouble(), StoreTrouble::None) << left;
    }
}

TEST(Database, NamesALockFileThatItCannotUse)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"h.sqlite"_s);
    ASSERT_TRUE(Database::open(path, schemaOf(1), Database::Mode::Write).ok());
    ASSERT_TRUE(QFile::link(path, path + u".lock"_s));
    const auto opened = Database::open(path, schemaOf(1), Database::Mode::Write);
    ASSERT_TRUE(opened.ok());
    EXPECT_EQ(opened.value()->trouble(), StoreTrouble::ReadOnly);
    EXPECT_TRUE(opened.value()->detail().contains(u"h.sqlite.lock cannot be locked"_s));
}

TEST(Database, SetsAFileThatIsNoDatabaseAside)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"h.sqlite"_s);
    QFile file(path);
    ASSERT_TRUE(file.open(QIODevice::WriteOnly));
    file.write(QByteArray(8192, 'x'));
    file.close();
    const auto database = Database::open(path, schemaOf(1), Database::Mode::Write);
    ASSERT_TRUE(database.ok()) << database.error().message.toStdString();
    EXPECT_TRUE(QFile::exists(path + u".damaged-1"_s));
}

} // namespace
} // namespace rollcall
