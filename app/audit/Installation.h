// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
        bool operator==(const Container &) const = default;
    };

    std::optional<bool> hasProgram; ///< in the folder that the cluster file names
    QString folder;                 ///< that one, with links resolved
    QString owner;                  ///< of the program
    std::optional<bool> isPackage;
    std::optional<bool> isOmnibus;
    QString arch; ///< `amd64`, `arm64`
    QString glibc;
    std::optional<qint64> programMiB;
    std::optional<qint64> homeFreeMiB; ///< where a dump goes
    std::vector<Server> servers;
    std::optional<std::vector<Container>> containers; ///< those that may be meant
    bool isConfigInDatabase = false;
    QString databaseHost;
    QString databaseName;
    int databasePort = 0;
    QString postgres; ///< its version; only known if it runs on this host
    std::optional<qint64> databaseMiB;

    /// Returns whether the line is one of those commands'.
    bool take(const QString &line);
    bool operator==(const Installation &) const = default;
};

} // namespace rollcall
