// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/Places.h"
#include "unit/guide/SimulatedCluster.h"

#include <QCryptographicHash>
#include <QDirIterator>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <unistd.h>

namespace rollcall::test {

/// The machines of a site: real files that real commands change. Services and downloads stand in, and so
/// does the database unless the procedure is about it.
class WalkedHosts
{
public:
    using Files = QMap<QString, QByteArray>;
    static inline const QString Old = u"10.11.2"_s;
    static inline const QString Minor = u"10.12.0"_s; ///< it migrates
    static inline const QString Patch = u"10.11.3"_s;

    /// What all walks share, on a disk that is never full.
    class Tools
    {
    public:
        Tools()
        {
            link(u"bin"_s, u"stand-in"_s,
                 u"sudo ssh systemctl wget nginx pg_dump pg_restore psql postgres mmctl sudoedit docker apt-get "
                 u"apt-mark "
                 "dpkg dpkg-deb update-system timeout useradd systemd-run journalctl"_s);
            link(u"mishaps"_s, u"mishap"_s,
                 u"mv rm cp tar tee sed install mkdir chown wget pg_dump apt-get docker systemctl nginx "
                 "ln rmdir psql pg_restore pg_dumpall pg_conftool pg_ctlcluster pg_upgradecluster"_s);
            link(u"postgres"_s, u"database"_s,
                 u"docker initdb pg_ctl pg_isready psql pg_dump pg_dumpall pg_restore vacuumdb pg_lsclusters "
                 "pg_conftool pg_ctlcluster pg_dropcluster pg_upgradecluster"_s);
            for (const QString &version : {Old, Minor, Patch}) {
                Files files = programOf(version);
                files.insert(u"config/config.json"_s, "the vendor's");
                write(path(version + u"/mattermost"_s), files);
                QDir().mkpath(path(u"mirror"_s));
                QProcess::execute(u"tar"_s, {u"-C"_s, path(version), u"-czf"_s, archive(version), u"mattermost"_s});
            }
        }
        QString path(const QString &name = {}) const { return m_folder.filePath(name); }
        QString archive(const QString &version) const
        {
            return path(u"mirror/mattermost-%1-linux-amd64.tar.gz"_s.arg(version));
        }
        QString checksum(const QString &version) const
        {
            return QString::fromLatin1(
                QCryptographicHash::hash(content(archive(version)), QCryptographicHash::Sha256).toHex());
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
    };

    /// The `after`th program that a command calls does only a part of its work.
    struct Cut
    {
        int after = 0;
        bool kills = false;
    };
    struct Result
    {
        bool isKilled = false;
        int status = 0;
        QString output;
    };

    WalkedHosts(const Tools &tools, const QString &disk, InstallSettings::Kind kind, bool hasRealDatabase = false)
        : m_tools(tools), m_root(disk + u"/site-XXXXXX"_s), m_kind(kind), m_hasRealDatabase(hasRealDatabase)
    {}

    QString home(const QString &host) const { return m_root.filePath(host); }
    bool isContainer() const { return m_kind == InstallSettings::Kind::Docker; }
    /// Where a node's users have their files.
    QString folder(const QString &node) const
    {
        return home(node) + (isContainer() ? u"/volumes/app/mattermost"_s : u"/opt/mattermost"_s);
    }

    void describe(ClusterFile &file) const
    {
        for (Node &node : file.nodes) {
            node.ssh = node.name;
            node.install = {.kind = m_kind, .path = folder(node.name), .service = u"mattermost"_s};
            if (isContainer())
                node.install->composeFiles = {home(node.name) + u"/compose.yml"_s};
        }
        file.ssh.proxy = u"proxy"_s;
        file.ssh.database = isContainer() ? QString() : u"database"_s;
    }
    QMap<QString, QString> values(const QStringList &nodes) const
    {
        QMap<QString, QString> values{{u"user"_s, QString::number(::geteuid())},
                                      {u"group"_s, QString::number(::getegid())},
                                      {u"site"_s, home(u"proxy"_s) + u"/site.conf"_s}};
        for (const QString &node : nodes)
            values.insert(node + u".download"_s, home(node) + u"/tmp"_s);
        return values;
    }

    /// `absent` has a machine, but nothing on it.
    void install(const QStringList &nodes, const QString &absent) const
    {
        QByteArray site = "upstream backend {\n";
        for (const QString &node : nodes) {
            QDir().mkpath(home(node) + u"/tmp"_s);
            QDir().mkpath(home(node) + u"/etc/systemd/system"_s);
            if (node == absent)
                continue;
            site += "    server 10.0.0." + node.mid(3).toLatin1() + ":8065;\n";
            write(folder(node), {{u"config/config.json"_s, padded(R"({"TeamSettings": {"SiteName": "before"},)"
                                                                  "\n"
                                                                  R"("LogSettings": {"FileLevel": "INFO"}})")},
                                 {u"data/first upload"_s, padded("upload")},
                                 {u"logs/mattermost.log"_s, "log"},
                                 {u"plugins/jitsi/plugin.json"_s, "plugin"},
                                 {u"client/plugins/jitsi/main.js"_s, "plugin"}});
            if (isContainer())
                write(home(node), {{u".env"_s, "MATTERMOST_IMAGE_TAG=" + Old.toLatin1() + '\n' + padded("#")}});
            else
                write(folder(node), programOf(Old));
        }
        write(home(u"proxy"_s), {{u"site.conf"_s, padded(site + "}\n")}});
        for (const QString &other : {u"database"_s, u"here"_s})
            QDir().mkpath(home(other));
    }

    Result run(const ProcedureCommand &command, const QDateTime &utc, Cut cut) const
    {
        const QString host = command.host.isEmpty() ? u"here"_s : command.host;
        write(m_tools.path(), {{u"countdown"_s, QByteArray::number(cut.after) + '\n'}});
        QProcess bash;
        bash.setEnvironment(
            {u"PATH=%1%2%3:/usr/bin:/bin"_s.arg(cut.after > 0 ? m_tools.path(u"mishaps:"_s) : QString(),
                                                m_hasRealDatabase ? m_tools.path(u"postgres:"_s) : QString(),
                                                m_tools.path(u"bin"_s)),
             u"HOME="_s + home(host), u"HOST="_s + host, u"WALK="_s + m_tools.path(),
             u"NOW="_s + utc.toString(u"yyyy-MM-dd HH:mm:ss"_s), cut.kills ? u"KILLS=1"_s : u"KILLS="_s});
        bash.setWorkingDirectory(home(host));
        bash.setStandardInputFile(QProcess::nullDevice());
        bash.setProcessChannelMode(QProcess::MergedChannels);
        bash.setChildProcessModifier([] { ::setsid(); });
        bash.start(u"/bin/bash"_s, {u"--norc"_s, u"-c"_s, command.run});
        bash.waitForFinished(-1);
        return {bash.exitStatus() == QProcess::CrashExit, bash.exitCode(), QString::fromUtf8(bash.readAll())};
    }

    /// What was done to services since the last call: `app1 stop`.
    QStringList takeEvents() const
    {
        const QString events = QString::fromUtf8(content(m_tools.path(u"events"_s)));
        QFile::remove(m_tools.path(u"events"_s));
        return events.split(u'\n', Qt::SkipEmptyParts);
    }

    /// Empty unless the node has the whole program of one version, and nothing of another.
    QString installed(const QString &node) const
    {
        if (isContainer())
            return QString::fromUtf8(content(home(node) + u"/.env"_s)).section(u'\n', 0, 0).section(u'=', 1);
        Files program = read(folder(node), {u"bin"_s, u"client"_s, u"i18n"_s, u"NOTICE.txt"_s});
        program.removeIf([](const auto &file) { return file.key().startsWith(u"client/plugins/"); });
        for (const QString &version : {Old, Minor, Patch}) {
            if (program == programOf(version))
                return version;
        }
        return {};
    }
    /// Empty if the file is not whole.
    QString setting(const QString &node) const
    {
        return QJsonDocument::fromJson(content(folder(node) + u"/config/config.json"_s))[u"TeamSettings"][u"SiteName"]
            .toString();
    }
    bool isInProxyFile(const QString &node) const
    {
        return content(home(u"proxy"_s) + u"/site.conf"_s)
            .contains(u"\n    server 10.0.0.%1:8065;"_s.arg(node.mid(3)).toLatin1());
    }
    Files all() const { return read(m_root.path(), {QString()}); }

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

private:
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

    const Tools &m_tools;
    QTemporaryDir m_root;
    InstallSettings::Kind m_kind;
    bool m_hasRealDatabase;
};

} // namespace rollcall::test
