// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/StoredText.h"

#include "history/recording/PackedContent.h"

#include <QFile>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QStringList>
#include <QVariant>
#include <string_view>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

/// Whether it was compressed with zstd or qCompress().
bool looksPacked(const QByteArray &value)
{
    return value.startsWith("\x28\xb5\x2f\xfd") || (value.startsWith('\0') && value.mid(4, 1) == "\x78");
}

QByteArray valuesIn(const QSqlDatabase &database)
{
    QByteArray all;
    QSqlQuery query(database);
    query.exec(u"SELECT name FROM sqlite_master WHERE type = 'table'"_s);
    QStringList tables;
    while (query.next())
        tables.append(query.value(0).toString());
    for (const QString &table : tables) {
        query.exec(u"SELECT * FROM \"%1\""_s.arg(table));
        const int base = query.record().indexOf(u"base"_s);
        PackedRows packed(database, database.record(u"body"_s).contains(u"base"_s));
        while (query.next()) {
            for (int i = 0; i < query.record().count(); ++i) {
                const QByteArray value = query.value(i).toByteArray();
                all += value + '\n';
                if (!looksPacked(value))
                    continue;
                const QVariant from = base < 0 ? QVariant(QMetaType::fromType<qint64>()) : query.value(base);
                if (const Result<QByteArray> content = packed.content(value, from))
                    all += content.value() + '\n';
            }
        }
    }
    return all;
}

} // namespace

QByteArray everythingIn(const QString &path)
{
    QFile file(path);
    if (!file.open(QFile::ReadOnly))
        return {};
    QByteArray all = file.readAll();
    if (!all.startsWith("SQLite format 3"))
        return all;
    const QString name = u"everything"_s;
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, name);
        database.setDatabaseName(path);
        if (database.open())
            all += valuesIn(database);
    }
    QSqlDatabase::removeDatabase(name);
    return all;
}

QStringList formsIn(const QByteArray &everything, const QByteArray &text)
{
    std::vector<std::pair<QString, QByteArray>> forms{
        {u"plain"_s, text},
        {u"upper case"_s, text.toUpper()},
        {u"hexadecimal"_s, text.toHex()},
        {u"hexadecimal, upper case"_s, text.toHex().toUpper()},
    };
    QByteArray wide;
    for (const char c : text)
        wide += QByteArray(1, c) + '\0';
    forms.emplace_back(u"UTF-16"_s, wide.chopped(1));
    // Without the characters that also encode bits of the neighbouring bytes.
    forms.emplace_back(u"base64"_s, text.first(text.size() / 3 * 3).toBase64());
    forms.emplace_back(u"base64, one byte on"_s, text.mid(2, (text.size() - 2) / 3 * 3).toBase64());
    forms.emplace_back(u"base64, two bytes on"_s, text.mid(1, (text.size() - 1) / 3 * 3).toBase64());

    const std::string_view all(everything.constData(), static_cast<std::size_t>(everything.size()));
    QStringList found;
    for (const auto &[name, form] : forms) {
        if (all.find(std::string_view(form.constData(), static_cast<std::size_t>(form.size()))) != all.npos)
            found.append(name);
    }
    return found;
}

} // namespace rollcall::test
