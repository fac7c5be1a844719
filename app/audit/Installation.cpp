// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Installation.h"

#include "base/Utc.h"

#include <QRegularExpression>
#include <algorithm>
#include <utility>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostServers = 64;
constexpr std::size_t MostPaths = 256;

/// Empty unless all of it is a name. These values become parts of commands and of the cluster file.
QString nameIn(const QString &text)
{
    static const QRegularExpression Name(uR"(\A\w[\w.@-]{0,127}\z)"_s);
    return text.contains(Name) ? text : QString();
}

QString versionIn(const QString &text)
{
    static const QRegularExpression Number(uR"(\A(?:glibc )?(\d{1,3}(?:\.\d{1,3}){0,2})\b)"_s);
    return Number.match(text).captured(1);
}

std::optional<qint64> sizeIn(const QString &text)
{
    bool isNumber = false;
    const qint64 size = text.toUInt(&isNumber);
    return isNumber ? std::optional(size) : std::nullopt;
}

void addServer(std::vector<Installation::Server> &servers, const QStringList &parts)
{
    static const QRegularExpression Program(u"\\A(/.+)/bin/[^/]+\\z"_s);
    // A container's process is in a scope, or in the engine's own unit.
    static const QRegularExpression Unit(uR"(\A(?!docker\.|containerd\.)(.+)\.service\z)"_s);
    const Installation::Server server{nameIn(Unit.match(parts.value(0)).captured(1)), nameIn(parts.value(1)),
                                      nameIn(parts.value(2)), Program.match(parts.value(3)).captured(1)};
    if (!server.unit.isEmpty() && servers.size() < MostServers && std::ranges::count(servers, server) == 0)
        servers.push_back(server);
}

void addContainer(std::vector<Installation::Container> &containers, const QStringList &parts)
{
    static const QRegularExpression Image(u"(\\A|/)mattermost(-[a-z-]*edition|-prod-app)?(:|@|\\z)"_s);
    if (nameIn(parts.value(0)).isEmpty() || containers.size() >= MostServers)
        return;
    const QStringList files = parts.value(4).split(u',', Qt::SkipEmptyParts);
    QStringList envFiles = parts.value(6).split(u',', Qt::SkipEmptyParts);
    // Some versions of Compose also record the default, and the first ones recorded relative paths.
    if (envFiles == QStringList{files.value(0).section(u'/', 0, -2) + u"/.env"_s} || !parts.value(6).startsWith(u'/'))
        envFiles.clear();
    containers.push_back({parts[0], parts.value(1).contains(Image) && parts.value(2) == "running"_L1,
                          nameIn(parts.value(3)), files, nameIn(parts.value(5)), envFiles});
}

/// The lines about the server's files.
bool takeFiles(Installation &seen, const QString &key, const QString &value)
{
    static const QMap<QString, QString Installation::*> Paths{
        {u"configFile"_s, &Installation::configFile},           {u"configFolder"_s, &Installation::configFolder},
        {u"dataFolder"_s, &Installation::dataFolder},           {u"pluginFolder"_s, &Installation::pluginFolder},
        {u"webPluginFolder"_s, &Installation::webPluginFolder}, {u"workFolder"_s, &Installation::workFolder}};
    // The first of each counts, because 0.6 printed a variable and then the value that it overrides.
    static const QMap<QString, QString Installation::*> Settings{{u"store"_s, &Installation::fileStore},
                                                                 {u"dataSetting"_s, &Installation::dataSetting},
                                                                 {u"uploads"_s, &Installation::dataSetting},
                                                                 {u"plugins"_s, &Installation::pluginSetting},
                                                                 {u"webPlugins"_s, &Installation::webPluginSetting}};
    if (Paths.contains(key)) {
        seen.*Paths[key] = value.startsWith(u'/') ? value : QString();
    } else if (Settings.contains(key)) {
        if (QString &setting = seen.*Settings[key]; setting.isEmpty())
            setting = key == "store"_L1 ? nameIn(value) : value;
    } else if (key == "used"_L1) {
        const QStringList parts = value.split(u'|');
        if (parts.size() == 3 && parts[1].startsWith(u'/') && seen.used.size() < MostPaths)
            seen.used.push_back({nameIn(parts[0]), parts[1], parts[2]});
    } else if (key == "stranger"_L1) {
        if (value.startsWith(u'/') && std::cmp_less(seen.strangers.size(), MostPaths))
            seen.strangers << value;
    } else {
        return false;
    }
    return true;
}

/// The lines about the database.
bool takeDatabase(Installation &seen, const QString &key, const QString &value)
{
    const QStringList parts = value.split(u'|');
    if (key == "database"_L1 || key == "configured"_L1) {
        if (key == "configured"_L1 && !seen.databaseName.isEmpty()) // of 0.6; the running server's comes first
            return true;
        seen.databaseHost = nameIn(parts.value(0));
        seen.databaseName = nameIn(parts.value(1));
        seen.databasePort = parts.value(2).toUShort();
    } else if (key == "postgres"_L1) {
        seen.postgres = versionIn(parts.value(0));
        seen.databaseMiB = sizeIn(parts.value(1));
    } else if (key == "archive"_L1) {
        seen.archivesWal = value == "on"_L1 || value == "always"_L1;
    } else if (key == "otherDatabases"_L1) {
        seen.otherDatabases = value.split(u' ', Qt::SkipEmptyParts);
    } else {
        return false;
    }
    return true;
}

/// The lines about the tools that commands rely on.
bool takeTools(Installation &seen, const QString &key, const QString &value)
{
    if (key == "project"_L1)
        seen.composeProject = nameIn(QString(value).remove(u'"'));
    else if (key == "engine"_L1)
        seen.isDockerRootless = value.contains("name=rootless"_L1);
    else if (key == "sudo"_L1)
        seen.isSudoRefused = value == "refused"_L1;
    else if (key == "debian"_L1)
        seen.hasDebianTools = !value.isEmpty();
    else
        return false;
    return true;
}

/// The lines about where the data is.
bool takePlace(Installation &seen, const QString &key, const QString &value)
{
    const QStringList parts = value.split(u'|');
    if (key == "mount"_L1 || key == "plannedMount"_L1) {
        std::vector<Installation::Mount> &mounts = key == "mount"_L1 ? seen.mounts : seen.plannedMounts;
        if (parts.size() == 3 && parts[2].startsWith(u'/') && mounts.size() < 4 * MostServers)
            mounts.push_back({nameIn(parts[0]), parts[1], parts[2]});
    } else if (key == "image"_L1) {
        if (seen.imageTags.size() < qsizetype(MostServers))
            seen.imageTags.insert(nameIn(parts[0]),
                                  nameIn(parts.value(1).section(u'@', 0, 0).section(u'/', -1).section(u':', 1)));
    } else if (key == "cluster"_L1) {
        const QStringList words = value.simplified().split(u' ');
        if (words.size() >= 6 && seen.clusters.size() < MostServers)
            seen.clusters.push_back(
                {versionIn(words[0]), nameIn(words[1]), words[2].toUShort(), words[3].split(u','), words[5]});
    } else if (key == "backup"_L1) {
        if (const qint64 seconds = parts[0].toUInt(); seconds > 0 && parts.value(2).startsWith(u'/'))
            seen.lastBackup = {value.section(u'|', 2), QDateTime::fromSecsSinceEpoch(seconds, Utc),
                               parts[1] == u"data.tar"};
    } else {
        return false;
    }
    return true;
}

} // namespace

QString Installation::mounted(const QString &service, const QString &path) const
{
    const Mount *closest = nullptr;
    for (const Mount &mount : mounts) {
        if (mount.service == service && QString(path + u'/').startsWith(QString(mount.inside + u'/')) &&
            (!closest || closest->inside.size() < mount.inside.size()))
            closest = &mount;
    }
    return closest ? QString(closest->folder + path.mid(closest->inside.size())) : QString();
}

const Installation::Cluster *Installation::ownCluster() const
{
    constexpr int UsualPort = 5432;
    const auto found = std::ranges::find(clusters, databasePort == 0 ? UsualPort : databasePort, &Cluster::port);
    return found != clusters.end() && (databaseHost == u"localhost" || databaseHost == u"127.0.0.1") ? &*found
                                                                                                     : nullptr;
}

bool Installation::take(const QString &line)
{
    if (!line.startsWith("Site."_L1) || !line.contains(u'='))
        return false;
    const QString key = line.section(u'=', 0, 0).mid(5);
    const QString value = line.section(u'=', 1);
    const QStringList parts = value.split(u'|');
    if (key == "program"_L1 && (value == "present"_L1 || value == "missing"_L1)) {
        hasProgram = value == "present"_L1;
    } else if (key == "folder"_L1) {
        folder = value;
    } else if (key == "owner"_L1) {
        owner = nameIn(value);
    } else if (key == "package"_L1) {
        isPackage = !value.isEmpty();
    } else if (key == "omnibus"_L1) {
        isOmnibus = !value.isEmpty();
    } else if (key == "machine"_L1) {
        arch = value == "x86_64"_L1 ? u"amd64"_s : value == "aarch64"_L1 ? u"arm64"_s : QString();
    } else if (key == "libc"_L1) {
        glibc = versionIn(value);
    } else if (key == "size"_L1) {
        programMiB = sizeIn(value);
    } else if (key == "dumpRoom"_L1) {
        dumpRoomMiB = sizeIn(value);
    } else if (key == "server"_L1) {
        addServer(servers, parts);
    } else if (key == "containers"_L1) {
        containers.emplace();
    } else if (key == "container"_L1 && containers) {
        addContainer(*containers, parts);
    } else if (key == "config"_L1) {
        isConfigInDatabase = value == "database"_L1;
    } else {
        return key == "servers"_L1 || takePlace(*this, key, value) || takeFiles(*this, key, value) ||
               takeTools(*this, key, value) || takeDatabase(*this, key, value);
    }
    return true;
}

} // namespace rollcall
