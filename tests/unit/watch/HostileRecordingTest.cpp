// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Recordings come by mail. One that was made to do harm is refused before it does any.
#include "history/recording/PackedContent.h"
#include "support/RecordingMaker.h"
#include "support/WaitFor.h"
#include "watch/replay/RecordingReader.h"

#include <QFile>
#include <QSqlDatabase>
#include <QSqlError>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QVariant>
#include <gtest/gtest.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

const QString Endless =
    u"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i AS id, 1 AS session, "
    "1 AS utc, 1 AS kind, NULL AS target, NULL AS probe, 0 AS alternative, NULL AS content, NULL AS "
    "body, NULL AS certificate, 1 AS at, 0 AS flags, NULL AS base FROM n"_s;

class HostileRecordingTest : public testing::Test
{
protected:
    static void SetUpTestSuite()
    {
        s_folder = std::make_unique<QTemporaryDir>();
        RecordingMaker maker(s_folder->filePath(u"good"_s), 2);
        maker.run(std::chrono::minutes(1));
        maker.finish();
    }
    static void TearDownTestSuite() { s_folder.reset(); }

    /// A copy of a real recording after these statements.
    QString spoilt(const QStringList &statements)
    {
        const QString path = m_folder.filePath(QString::number(++m_made));
        EXPECT_TRUE(QFile::copy(s_folder->filePath(u"good"_s), path));
        {
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"spoil"_s);
            database.setDatabaseName(path);
            EXPECT_TRUE(database.open());
            QSqlQuery query(database);
            for (const QString &statement : statements)
                EXPECT_TRUE(query.exec(statement)) << query.lastError().text().toStdString();
        }
        QSqlDatabase::removeDatabase(u"spoil"_s);
        return path;
    }

    /// Empty: it was read to its end.
    static QString refusal(const QString &path)
    {
        auto opened = Replay::open(path);
        while (opened) {
            const Result<bool> went = opened.value()->next();
            if (!went)
                return went.error().message;
            if (!went.value())
                return {};
        }
        return opened.error().message;
    }

    QTemporaryDir m_folder;
    int m_made = 0;
    static std::unique_ptr<QTemporaryDir> s_folder;
};

std::unique_ptr<QTemporaryDir> HostileRecordingTest::s_folder;

TEST_F(HostileRecordingTest, HoldsOurTablesAndNothingElse)
{
    EXPECT_EQ(refusal(spoilt({})), QString());
    const QList<QStringList> schemas{
        {u"DROP TABLE entry"_s, u"CREATE VIEW entry AS "_s + Endless},
        {u"ALTER TABLE entry RENAME TO other"_s, u"CREATE VIEW entry AS SELECT * FROM other"_s},
        {u"CREATE VIEW another AS SELECT 1"_s},
        {u"CREATE TRIGGER t AFTER INSERT ON entry BEGIN DELETE FROM body; END"_s},
        {u"CREATE TABLE another(x)"_s},
        {u"CREATE VIRTUAL TABLE another USING fts5(x)"_s},
        {u"CREATE INDEX another ON entry(abs(utc))"_s},
        {u"ALTER TABLE entry ADD COLUMN more AS (length(hex(zeroblob(1000000))))"_s},
        {u"DROP INDEX entry_moment"_s},
    };
    for (const QStringList &statements : schemas) {
        const QString message = refusal(spoilt(statements));
        EXPECT_TRUE(message.contains(u"it holds something else than its version does"_s))
            << statements.join(u';').toStdString() << ": " << message.toStdString();
    }
}

TEST_F(HostileRecordingTest, WhatUnpacksToMoreThanThereCanBeIsRefusedBeforeItDoes)
{
    const QByteArray much(200 * 1024 * 1024, 'x');
    // One head tells the truth, one says that there are 16 bytes.
    const QByteArray honest = qCompress(much);
    const QByteArray liar = QByteArray::fromHex("00000010") + honest.mid(4);
    for (const QByteArray &bomb : {honest, liar, packedcontent::packed(much)}) {
        EXPECT_LT(bomb.size(), 500'000);
        EXPECT_FALSE(packedcontent::unpacked(bomb));
        for (const QString &place :
             {u"session SET file"_s, u"body SET content"_s, u"entry SET base = NULL, content"_s}) {
            const QString path = spoilt({u"UPDATE %1 = x'%2'"_s.arg(place, QString::fromLatin1(bomb.toHex()))});
            EXPECT_TRUE(refusal(path).contains(u"damaged"_s)) << place.toStdString();
        }
    }
}

TEST_F(HostileRecordingTest, TimesThatCannotBeAreRefused)
{
    for (const QString &change :
         {u"utc = -1"_s, u"utc = 9223372036854775807"_s, u"at = -9223372036854775807"_s, u"at = 9223372036854775807"_s})
        EXPECT_TRUE(refusal(spoilt({u"UPDATE entry SET "_s + change})).contains(u"damaged"_s)) << change.toStdString();
}

TEST_F(HostileRecordingTest, ReadingCanBeStoppedAtAnyMoment)
{
    const QString path = spoilt({});
    int asked = 0;
    for (int most = 0; most < 40; ++most) {
        asked = 0;
        auto opened = Replay::open(path, [&] { return ++asked > most; });
        while (opened) {
            const Result<bool> went = opened.value()->next();
            if (went && went.value())
                continue;
            EXPECT_FALSE(went) << "it was read to its end after " << most;
            if (!went)
                EXPECT_EQ(went.error().code, u"recording.cancelled"_s);
            break;
        }
    }
    EXPECT_GE(asked, 40);
}

} // namespace

} // namespace rollcall::test
