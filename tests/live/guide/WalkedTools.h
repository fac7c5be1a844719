// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/Places.h"

#include <QCryptographicHash>
#include <QDirIterator>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

/// Files by their paths below a folder.
struct WalkedFiles
{
    using Files = QMap<QString, QByteArray>;

    static QByteArray content(const QString &path)
    {
        QFile file(path);
        return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    }
    /// The files with these names, or below them.
    static Files read(const QString &root, const QStringList &names)
    {
        Files files;
        for (const QString &name : names) {
            if (QFileInfo(root + u'/' + name).isFile())
                files.insert(name, content(root + u'/' + name));
            for (QDirIterator each(root + u'/' + name, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
                 each.hasNext();) {
                const QString path = each.next();
                files.insert(QDir(root).relativeFilePath(path), content(path));
            }
        }
        return files;
    }
    static void write(const QString &root, const Files &files)
    {
        for (const auto &[name, bytes] : files.asKeyValueRange()) {
            QFile file(root + u'/' + name);
            QDir().mkpath(QFileInfo(file).path());
            ASSERT_TRUE(file.open(QFile::WriteOnly)) << name.toStdString();
            file.write(bytes);
            if (bytes.startsWith("#!"))
                file.setPermissions(file.permissions() | QFile::ExeOwner);
        }
    }
    /// Long enough to be cut off in the middle.
    static QByteArray padded(const QByteArray &text) { return QByteArray(5000, ' ') + '\n' + text; }
};

/// The stand-ins and the releases that all walks share, on a disk that is never full.
class WalkedTools : WalkedFiles
{
public:
    static inline const QString Old = u"10.11.2"_s;
    static inline const QString Minor = u"10.12.0"_s; ///< it migrates
    static inline const QString Patch = u"10.11.3"_s;

    WalkedTools()
    {
        link(u"bin"_s, u"stand-in"_s,
             u"sudo runuser ssh gpg gpgv wget nginx pg_dump pg_restore psql postgres mmctl sudoedit apt-get apt-mark "
             "dpkg dpkg-deb dpkg-query update-system timeout useradd pg_isready systemd-run journalctl"_s);
        link(u"bin"_s, u"systemctl"_s, u"systemctl"_s);
        link(u"bin"_s, u"docker"_s, u"docker"_s);
        link(u"mishaps"_s, u"mishap"_s,
             u"mv rm cp tar tee sed install mkdir chown wget pg_dump apt-get dpkg docker systemctl nginx "
             "ln rmdir psql pg_restore pg_dumpall pg_conftool pg_ctlcluster pg_upgradecluster"_s);
        link(u"postgres"_s, u"database"_s,
             u"initdb pg_isready psql pg_dump pg_dumpall pg_restore vacuumdb pg_lsclusters pg_conftool pg_ctlcluster "
             "pg_dropcluster pg_upgradecluster boot-clusters stop-server"_s);
        link(u"programs/13/bin"_s, u"database"_s, u"pg_controldata"_s);
        write(path(), {{u"programs/15/extension/plpgsql.control"_s, {}}});
        write(path(), {{u"shared"_s, content(dataPath(u"walk/shared"_s))}});
        for (const QString &name : {u"awk"_s, u"which"_s}) // Debian finds them through /etc
            QFile::link(QFileInfo(QStandardPaths::findExecutable(name)).canonicalFilePath(), path(u"bin/"_s + name));
        QDir().mkpath(path(u"mirror"_s));
        for (const QString &version : {Old, Minor, Patch}) {
            Files files = programOf(version);
            files.insert(u"config/config.json"_s, "the vendor's");
            write(path(version + u"/mattermost"_s), files);
            QProcess::execute(u"tar"_s, {u"-C"_s, path(version), u"-czf"_s, archive(version), u"mattermost"_s});
        }
    }
    QString path(const QString &name = {}) const { return m_folder.filePath(name); }
    int nextNumber() const { return ++m_sites; }
    QString archive(const QString &version) const
    {
        return path(u"mirror/mattermost-%1-linux-amd64.tar.gz"_s.arg(version));
    }
    QString checksum(const QString &version) const
    {
        return QString::fromLatin1(
            QCryptographicHash::hash(content(archive(version)), QCryptographicHash::Sha256).toHex());
    }
    static Files programOf(const QString &version)
    {
        const QByteArray name = version.toLatin1();
        return {{u"bin/mattermost"_s, "#!/bin/sh\n" + padded("echo 'Version: " + name + "'\n")},
                {u"bin/mmctl"_s, "#!/bin/sh\nexec mmctl \"$@\"\n"},
                {u"client/root.html"_s, padded(name)},
                {u"client/main.%1.js"_s.arg(version), padded(name)},
                {u"client/images/logo.svg"_s, name},
                {u"i18n/en.json"_s, padded(name)},
                {u"NOTICE.txt"_s, name}};
    }

private:
    void link(const QString &folder, const QString &script, const QString &names) const
    {
        QDir().mkpath(path(folder));
        write(path(), {{script, content(dataPath(u"walk/"_s + script))}});
        if (!QFileInfo(path(script)).isExecutable())
            qFatal("Without its stand-ins, the walk would run the real programs.");
        for (const QString &name : names.split(u' '))
            QFile::link(path(script), path(folder + u'/' + name));
    }
    QTemporaryDir m_folder;
    mutable int m_sites = 0;
};

} // namespace rollcall::test
