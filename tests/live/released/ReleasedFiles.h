// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "Releases.h"

#include "support/Places.h"
#include "support/PrintTo.h"
#include "support/StrictMessages.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall::test {

/// A folder for copies of what the release stored, because opening a file may change it.
class ReleasedFiles
{
public:
    explicit ReleasedFiles(const Release &release) : m_version(QString::fromLatin1(release.version)) {}

    QByteArray read(const QString &name) const
    {
        return readData(QStringLiteral("released/%1/stored/%2").arg(m_version, name));
    }
    /// The path of the copy of that file in the release's `stored/`.
    QString copy(const QString &name) const { return write(name, read(name)); }
    /// The same for a text that names files in its user's home, which is this folder now.
    QString move(const QString &name) const
    {
        return write(name, read(name).replace("/home/admin", QFile::encodeName(path())));
    }
    /// The same for all files of a folder that stands for `/home`.
    void moveHomes(const QString &folder) const
    {
        const QDir stored(dataPath(QStringLiteral("released/%1/stored").arg(m_version)));
        const QByteArray homes = QFile::encodeName(filePath(folder)) + '/';
        for (QDirIterator each(stored.filePath(folder), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             each.hasNext();) {
            const QString name = stored.relativeFilePath(each.next());
            write(name, read(name).replace("/home/", homes));
        }
    }
    void copyHistory() const
    {
        using namespace Qt::StringLiterals;
        const QString folder = u"history/production-ab8e18ef/"_s;
        move(folder + u"cluster.json"_s);
        for (const QString &name : {u"samples"_s, u"incidents"_s, u"recording"_s})
            copy(folder + name + u".sqlite"_s);
    }
    /// Puts the history where a program with that `XDG_DATA_HOME` keeps it, and returns that place.
    QString keepHistoryIn(const QString &data) const
    {
        copyHistory();
        QString root = data + QStringLiteral("/rollcall/rollcall/history");
        EXPECT_TRUE(QDir().mkpath(QFileInfo(root).path()) && QDir().rename(filePath(QStringLiteral("history")), root));
        return root;
    }
    QString path() const { return QFileInfo(m_folder.path()).canonicalFilePath(); }
    QString filePath(const QString &name) const { return path() + u'/' + name; }

private:
    QString write(const QString &name, const QByteArray &content) const
    {
        QFile file(filePath(name));
        QDir().mkpath(QFileInfo(file).path());
        EXPECT_TRUE(file.open(QFile::WriteOnly) && file.setPermissions(QFile::ReadOwner | QFile::WriteOwner));
        EXPECT_EQ(file.write(content), content.size());
        return file.fileName();
    }

    QString m_version;
    QTemporaryDir m_folder;
};

} // namespace rollcall::test
