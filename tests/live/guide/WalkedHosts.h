// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkCase.h"
#include "WalkedTools.h"
#include "unit/guide/SimulatedCluster.h"

#include <QJsonDocument>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

namespace rollcall::test {

/// The machines of a site: real files that real commands change. Services and downloads stand in, and so
/// does the database unless the procedure is about it. It works only within SmallDisk::run().
class WalkedHosts : public WalkedFiles
{
public:
    /// What happens at the `after`th program that a command calls. See `tests/data/walk/mishap`.
    struct Cut
    {
        int after = 0;
        bool kills = false;
        std::function<void()> meanwhile = {}; ///< with it, the command only waits
    };
    struct Result
    {
        bool isKilled = false;
        int status = 0;
        QString output;
        int programs = 0; ///< counted only if there is a cut
    };

    WalkedHosts(const WalkedTools &tools, const QString &disk, WalkedSite site)
        : m_tools(tools), m_root(disk + u"/site-XXXXXX"_s), m_site(std::move(site))
    {}

    QString home(const QString &host) const { return m_root.filePath(host); }
    /// What the host's services remember.
    QString state(const QString &host) const { return m_tools.path(u"state"_s) + home(host); }
    /// Its part of the loopback addresses.
    QString net() const { return u"127.%1.%2"_s.arg(1 + (::getpid() + m_number / 256) % 255).arg(m_number % 256); }
    bool isContainer() const { return m_site.kind == InstallSettings::Kind::Docker; }
    bool isPackage() const { return m_site.kind == InstallSettings::Kind::Package; }
    const WalkedSite::Layout &layout() const { return m_site.layout; }
    bool isUnusual() const { return m_site.trait == WalkedSite::Unusual; }
    /// Of the installation.
    QString folder(const QString &node) const
    {
        return home(node) + (isContainer() ? u"/volumes/app/mattermost"_s : u"/opt/mattermost"_s);
    }
    /// Where the server has what is usually at this path below folder().
    QString place(const QString &node, const QString &usual) const
    {
        if (isUnusual() && usual == ConfigFile)
            return home(node) + u"/srv/config/chat.json"_s;
        if (m_site.layout.worksInBin && usual.startsWith(u"data"))
            return folder(node) + u"/bin/"_s + usual;
        return (isUnusual() && usual.startsWith(u"data") ? home(node) + u"/srv/chat"_s : folder(node)) + u'/' + usual;
    }
    void writeSite(const QString &node, const Files &files) const
    {
        for (const auto &[usual, bytes] : files.asKeyValueRange())
            write(QString(), {{place(node, usual), bytes}});
    }
    Files readSite(const QString &node, const QStringList &usual) const
    {
        Files files = read(folder(node), usual);
        if (!isUnusual() && !m_site.layout.worksInBin)
            return files;
        files.insert(read(place(node, u"data"_s).chopped(5), {u"data"_s}));
        if (files.contains(ConfigFile))
            files[ConfigFile] = content(place(node, ConfigFile));
        return files;
    }

    /// What reading the installation prints of its files.
    QString facts(const QString &node) const
    {
        QString lines = u"Site.store=local\nSite.configFile=%2\nSite.configFolder=%1/config\nSite.dataFolder=%3\n"
                        "Site.pluginFolder=%1/plugins\nSite.webPluginFolder=%1/client/plugins\n"_s.arg(
                            folder(node), place(node, ConfigFile), place(node, u"data"_s));
        for (const auto &[kind, usual] : {std::pair(u"configFile"_s, ConfigFile),
                                          {u"dataFolder"_s, u"data"_s},
                                          {u"pluginFolder"_s, u"plugins"_s},
                                          {u"logs"_s, u"logs"_s}})
            lines += u"Site.used=%1|%2|%3\n"_s.arg(kind, place(node, usual),
                                                   QFileInfo(place(node, usual)).canonicalFilePath());
        if (isContainer())
            return lines;
        lines += u"Site.folder=%1\nSite.package=%2\n"_s.arg(folder(node), isPackage() ? u"mattermost"_s : QString());
        return isPackage() && m_site.layout.linksUploads
                   ? QString(lines + u"Site.stranger=%1/data\n"_s.arg(folder(node)))
                   : lines;
    }
    void describe(ClusterFile &file) const
    {
        for (Node &node : file.nodes) {
            node.ssh = node.name;
            node.install = {.kind = m_site.kind, .path = folder(node.name), .service = u"mattermost"_s};
            if (!isContainer())
                continue;
            node.install->composeFiles = {home(node.name) + u"/compose.yml"_s};
            node.install->composeProject = isUnusual() ? u"chat"_s : QString();
        }
        file.ssh.proxy = u"proxy"_s;
        file.ssh.database = isContainer() ? QString() : u"database"_s;
    }
    QMap<QString, QString> values(const QStringList &nodes) const
    {
        QMap<QString, QString> values{
            {u"user"_s, QString::number(::geteuid())},    {u"group"_s, QString::number(::getegid())},
            {u"backupFolder"_s, home(u"backups"_s)},      {u"pgPrograms"_s, m_tools.path(u"programs"_s)},
            {u"pgShared"_s, m_tools.path(u"programs"_s)}, {u"site"_s, home(u"proxy"_s) + u"/site.conf"_s}};
        for (const QString &node : nodes)
            values.insert(node + u".download"_s, home(node) + u"/tmp"_s);
        return values;
    }

    /// `absent` has a machine, but nothing on it.
    void install(const QStringList &nodes, const QString &absent) const
    {
        for (const QString &host : nodes + QStringList{u"proxy"_s, u"database"_s, u"here"_s}) {
            for (const QString &folder : {u"/tmp"_s, u"/etc/systemd/system"_s, u"/var/lib/dpkg"_s})
                QDir().mkpath(home(host) + folder);
            write(home(host), {{u"etc/passwd"_s, "root:x:0:0::/:\npostgres:x:0:0::/:\nnobody:x:65534:65534::/:\n"},
                               {u"etc/group"_s, "root:x:0:\npostgres:x:0:\n"}});
            write(state(host), {{u"package"_s, WalkedTools::Old.toLatin1()},
                                {u"project"_s, (isUnusual() ? "chat" : host.toLatin1()) + '\n'},
                                {host == absent ? u"disabled"_s : u"active"_s, {}}});
        }
        QByteArray site = "upstream backend {\n";
        for (const QString &node : nodes) {
            if (node == absent)
                continue;
            site += "    server 10.0.0." + node.mid(3).toLatin1() + ":8065;\n";
            installOn(node);
        }
        write(home(u"proxy"_s), {{u"site.conf"_s, padded(site + "}\n")}});
    }

    Result run(const ProcedureCommand &command, const QDateTime &utc, const Cut &cut) const
    {
        const QString host = command.host.isEmpty() ? u"here"_s : command.host;
        write(m_tools.path(), {{u"countdown"_s, QByteArray::number(cut.after) + '\n'}});
        QProcess bash;
        bash.setEnvironment(environmentOf(host, utc, cut));
        bash.setWorkingDirectory(home(host));
        bash.setStandardInputFile(QProcess::nullDevice());
        bash.setProcessChannelMode(QProcess::MergedChannels);
        bash.setChildProcessModifier([etc = QFile::encodeName(home(host) + u"/etc"_s),
                                      lib = QFile::encodeName(home(host) + u"/var/lib"_s)] { enter(etc, lib); });
        bash.start(u"/bin/bash"_s, {u"--norc"_s, u"-c"_s, command.run});
        while (!bash.waitForFinished(cut.meanwhile ? 10 : -1) && bash.state() != QProcess::NotRunning) {
            if (QFile waiting(m_tools.path(u"waiting"_s)); waiting.exists()) {
                cut.meanwhile();
                waiting.remove();
            }
        }
        return {bash.exitStatus() == QProcess::CrashExit, bash.exitCode(), QString::fromUtf8(bash.readAll()),
                cut.after - content(m_tools.path(u"countdown"_s)).trimmed().toInt()};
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
        static const QRegularExpression OfTheSite(u"^(client/plugins|bin/data)/|/own-"_s);
        program.removeIf([](const auto &file) { return file.key().contains(OfTheSite); });
        for (const QString &version : {WalkedTools::Old, WalkedTools::Minor, WalkedTools::Patch}) {
            if (program == WalkedTools::programOf(version))
                return version;
        }
        return {};
    }
    /// Empty if the file is not whole.
    QString setting(const QString &node) const
    {
        return QJsonDocument::fromJson(content(place(node, ConfigFile)))[u"TeamSettings"][u"SiteName"].toString();
    }
    bool isInProxyFile(const QString &node) const
    {
        return content(home(u"proxy"_s) + u"/site.conf"_s)
            .contains(u"\n    server 10.0.0.%1:8065;"_s.arg(node.mid(3)).toLatin1());
    }
    Files all() const { return read(m_root.path(), {QString()}); }

    static inline const QString ConfigFile = u"config/config.json"_s;

private:
    void installOn(const QString &node) const
    {
        if (isUnusual()) { // what the vendor's guide left
            write(folder(node), {{ConfigFile, R"({"TeamSettings": {"SiteName": "unused"}})"}});
            QDir().mkpath(folder(node) + u"/data"_s);
        }
        if (m_site.layout.linksUploads) {
            EXPECT_TRUE(QDir().mkpath(folder(node)) && QDir().mkpath(home(node) + u"/share"_s) &&
                        QFile::link(home(node) + u"/share"_s, folder(node) + u"/data"_s));
        }
        writeSite(node, {{ConfigFile, padded(R"({"TeamSettings": {"SiteName": "before"},)"
                                             "\n"
                                             R"("LogSettings": {"FileLevel": "INFO"}})")},
                         {u"logs/mattermost.log"_s, "log"},
                         {u"plugins/jitsi/plugin.json"_s, "plugin"},
                         {u"client/plugins/jitsi/main.js"_s, "plugin"}});
        if (isContainer())
            write(home(node), {{u".env"_s, "MATTERMOST_IMAGE_TAG=" + WalkedTools::Old.toLatin1() + '\n' + padded("#")},
                               {u"compose.yml"_s, "services:\n"}});
        else
            write(folder(node), WalkedTools::programOf(WalkedTools::Old));
    }

    QStringList environmentOf(const QString &host, const QDateTime &utc, const Cut &cut) const
    {
        const bool hasRealDatabase = ProcedureKind::of(m_site.procedure).copiesData();
        return {u"PATH=%1%2%3:/usr/bin:/bin"_s.arg(cut.after > 0 ? m_tools.path(u"mishaps:"_s) : QString(),
                                                   hasRealDatabase ? m_tools.path(u"postgres:"_s) : QString(),
                                                   m_tools.path(u"bin"_s)),
                u"HOME="_s + home(host),
                u"HOST="_s + host,
                u"WALK="_s + m_tools.path(),
                u"NET="_s + net(),
                u"NOW="_s + utc.toString(u"yyyy-MM-dd HH:mm:ss"_s),
                cut.meanwhile ? u"CUT=waits"_s
                : cut.kills   ? u"CUT=kills"_s
                              : u"CUT=fails"_s};
    }

    /// Puts the host's folders in the place of this machine's, for this process. Without that, no command may run.
    static void enter(const QByteArray &etc, const QByteArray &lib)
    {
        if (::setsid() < 0 || ::unshare(CLONE_NEWNS) != 0 ||
            ::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
            ::mount(etc.constData(), "/etc", nullptr, MS_BIND, nullptr) != 0 ||
            ::mount(lib.constData(), "/var/lib", nullptr, MS_BIND, nullptr) != 0)
            ::_exit(126);
    }

    const WalkedTools &m_tools;
    QTemporaryDir m_root;
    WalkedSite m_site;
    int m_number = m_tools.nextNumber();
};

} // namespace rollcall::test
