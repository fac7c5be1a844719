// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A run of all tests ends by searching what they wrote for their own secrets: here one is planted, and has to be found.
#include "history/recording/PackedContent.h"
#include "support/StoredText.h"
#include "support/TestSecrets.h"

#include <QCoreApplication>
#include <QFile>
#include <QProcess>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QVariant>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

void write(const QString &path, const QByteArray &content)
{
    QFile file(path);
    ASSERT_TRUE(file.open(QFile::WriteOnly));
    file.write(content);
}

/// A database of this program's own kind, with the text in a packed column.
void writeDatabase(const QString &path, const QByteArray &text)
{
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"planted"_s);
        database.setDatabaseName(path);
        ASSERT_TRUE(database.open());
        QSqlQuery query(database);
        ASSERT_TRUE(query.exec(u"CREATE TABLE body(id INTEGER PRIMARY KEY, content BLOB, base INTEGER)"_s));
        // All of it in two parts: packed as what differs from those, it stands nowhere as it is.
        const qsizetype half = text.size() / 2;
        const QByteArray filling = "a body like another one, " + text.first(half) + " and " + text.mid(half);
        ASSERT_TRUE(query.prepare(u"INSERT INTO body(id, content, base) VALUES (?, ?, ?)"_s));
        query.addBindValue(1);
        query.addBindValue(packedcontent::packed(filling));
        query.addBindValue(QVariant());
        ASSERT_TRUE(query.exec());
        query.addBindValue(2);
        query.addBindValue(packedcontent::packed(filling + text + filling, filling));
        query.addBindValue(1);
        ASSERT_TRUE(query.exec());
    }
    QSqlDatabase::removeDatabase(u"planted"_s);
}

/// The program that tests/run ends with; what it said.
int search(const QString &folder, QByteArray &said)
{
    QProcess program;
    program.start(QCoreApplication::applicationDirPath() + u"/find_secrets"_s, {folder});
    EXPECT_TRUE(program.waitForFinished(60000)) << program.errorString().toStdString();
    said = program.readAllStandardOutput();
    return program.exitCode();
}

TEST(SecretSearch, FindsOneInEveryFormInWhichAFileMayHoldIt)
{
    const QTemporaryDir folder;
    const QByteArray secret = secretNamed("Planted");
    const std::vector<std::pair<QString, QByteArray>> forms{
        {u"plain"_s, "a " + secret},
        {u"upper case"_s, secret.toUpper()},
        {u"hexadecimal"_s, secret.toHex()},
        {u"base64"_s, secret.toBase64()},
        {u"base64, one byte on"_s, QByteArray("u" + secret).toBase64()},
        {u"base64, two bytes on"_s, QByteArray("u:" + secret).toBase64()},
        {u"UTF-16"_s,
         QByteArray(reinterpret_cast<const char *>(QString::fromLatin1(secret).utf16()), 2 * secret.size())},
    };
    QByteArray said;
    write(folder.filePath(u"harmless"_s), "a token");
    EXPECT_EQ(search(folder.path(), said), 0) << said.toStdString();
    for (const auto &[form, text] : forms) {
        const QString path = folder.filePath(u"found"_s);
        write(path, "x " + text + " y");
        EXPECT_EQ(search(folder.path(), said), 1) << form.toStdString();
        EXPECT_THAT(said.toStdString(), testing::HasSubstr("found: " + form.toStdString()));
        write(path, "gone"); // the search at the end of the run looks at this folder, too
    }
    const QString path = folder.filePath(u"history"_s);
    writeDatabase(path, secret);
    QFile raw(path);
    ASSERT_TRUE(raw.open(QFile::ReadOnly));
    EXPECT_FALSE(raw.readAll().contains(SecretCore)) << "it is packed";
    EXPECT_EQ(search(folder.path(), said), 1);
    EXPECT_THAT(said.toStdString(), testing::HasSubstr("history: plain"));
    write(path, "gone");
}

} // namespace
} // namespace rollcall::test
