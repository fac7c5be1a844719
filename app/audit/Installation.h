// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QMap>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// How the product is installed on a host, as the commands of `resources/hosts/installation.json` print it. Absent or
/// empty means unknown.
struct Installation
{
    /// A running server that systemd started.
    struct Server
    {
        QString unit; ///< without `.service`
        QString user;
        QString group;
        QString folder; ///< with links resolved
        bool operator==(const Server &) const = default;
    };
    struct Container
    {
        QString name;
        bool runsProduct = false;
        QString service; ///< of Compose
        QStringList composeFiles;
        QString project;
        QStringList envFiles; ///< empty: `.env` beside the first file
        bool operator==(const Container &) const = default;
    };

    struct Mount
    {
        QString service; ///< of Compose
        QString inside;
        QString folder; ///< on the host
        bool operator==(const Mount &) const = default;
    };
    /// A PostgreSQL server from Debian's packages.
    struct Cluster
    {
        QString version;
        QString name;
        int port = 0;
        QStringList states; ///< `online`, `recovery`, `patroni`
        QString folder;
        bool operator==(const Cluster &) const = default;
    };
    /// A folder or file that the server uses, and that exists.
    struct Place
    {
        QString kind; ///< `dataFolder`, `configFile`, `logs`; `file` if another setting names it
        QString path; ///< as it is named
        QString real; ///< with links resolved
        bool operator==(const Place &) const = default;
    };
    struct Backup
    {
        QString folder;
        QDateTime madeAt;
        bool hasUploads = false;
        bool operator==(const Backup &) const = default;
    };

    std::optional<bool> hasProgram; ///< in the folder that the cluster file names
    QString folder;                 ///< that one, with links resolved
    QString owner;                  ///< of the program
    std::optional<bool> isPackage;
    std::optional<bool> isOmnibus;
    QString arch; ///< `amd64`, `arm64`
    QString glibc;
    std::optional<qint64> programMiB;
    std::optional<qint64> dumpRoomMiB; ///< free where a dump goes
    std::vector<Server> servers;
    std::optional<std::vector<Container>> containers; ///< those that may be meant
    bool isConfigInDatabase = false;
    QString databaseHost; ///< `localhost` for a socket
    QString databaseName;
    int databasePort = 0;
    QString postgres; ///< its version; only known if it runs on this host
    std::optional<qint64> databaseMiB;
    bool archivesWal = false;
    QStringList otherDatabases; ///< of that server, to which somebody is connected
    // These five are the host's paths with links resolved, also under Compose.
    QString configFile;   ///< the one in use; empty if the configuration is in the database
    QString configFolder; ///< the installation's own `config`
    QString dataFolder;
    QString pluginFolder;
    QString webPluginFolder;
    QString fileStore;     ///< `FileSettings.DriverName`
    QString dataSetting;   ///< `FileSettings.Directory` as it is written
    QString pluginSetting; ///< likewise; only the script of 0.6 printed this and the next
    QString webPluginSetting;
    QString workFolder; ///< as the server sees it; relative folders begin there
    std::vector<Place> used;
    QStringList strangers; ///< paths that are not the program's, but lie where an upgrade replaces it
    std::vector<Mount> mounts;
    std::vector<Mount> plannedMounts; ///< what Compose would make from its files now
    QString composeProject;           ///< the one that commands reach with the cluster file's keys
    bool isDockerRootless = false;
    bool isSudoRefused = false;         ///< without a password
    std::optional<bool> hasDebianTools; ///< `pg_lsclusters` and apt
    QMap<QString, QString> imageTags;   ///< by service of Compose
    std::vector<Cluster> clusters;
    std::optional<Backup> lastBackup; ///< of those that Rollcall made

    /// The host's folder for a path within this service's container; empty if it is not on a mount.
    QString mounted(const QString &service, const QString &path) const;
    /// The server on this host that the product uses; null if there is none, or a pooler stands between.
    const Cluster *ownCluster() const;
    /// Returns whether the line is one of those commands'.
    bool take(const QString &line);
    bool operator==(const Installation &) const = default;
};

} // namespace rollcall
