// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <QJsonObject>
#include <vector>

namespace rollcall {

/// What rooms below `products` need to know about a product, from `resources/products/NAME.json`.
struct ProductProfile
{
    enum class Needs { Nothing, Token, Login, TokenOrLogin };
    /// The probe that tells of one aspect of the coverage.
    struct AspectProbe
    {
        QString aspect;
        QString probe;
        Needs needs = Needs::Nothing;
    };
    /// What can be found on a node's machine. Empty: it has none.
    struct Host
    {
        QString user;
        QString program; ///< below the installation's path, as is the log
        QString log;
        QString recentLog = {};        ///< a command for its end, wherever the settings put it
        QString otherLogs = {};        ///< one for the last rotated file, and for a log in another folder
        bool isLogInContainer = false; ///< the vendor's image writes it too
        QString status;                ///< a command that lists the product's own services, as root
        QString logFolder;
        QStringList logs;            ///< of those services, as `SERVICE/FILE` in that folder
        QStringList folders = {};    ///< outside its path, whose disks it needs
        QJsonObject bundleLogs = {}; ///< more files in `logFolder`, by their name in a bundle; `*` picks the newest
        QString settings = {};       ///< the path of its settings file; see SettingsFormat
    };

    QString name;
    QString displayName;
    QString family; ///< shared by products that get the same advice; may be empty
    InstallSettings install;
    QString database;           ///< the default name
    QStringList databaseTables; ///< that the monitoring role should be allowed to read
    std::chrono::seconds startupGrace{0};
    std::optional<int> portOffset; ///< the default; absent: its ports cannot be shifted
    QList<int> trafficPorts;       ///< where a proxy sends users, without the offset; empty: to the port of the URL
    QString containerPath;         ///< of the installation in the vendor's image
    QUrl podUrl;                   ///< scheme and port in a pod
    QString healthPath;            ///< empty: the path of the node's URL
    QString recognitionPath;       ///< answers without credentials; see Product::recognises()
    QList<int> recognitionPorts;   ///< on these, that path is asked first
    Host host;
    QStringList parts;                 ///< the files of `resources/parts/` that it may need
    std::vector<AspectProbe> coverage; ///< besides its health and its proxy, which every product has
    Needs credential = Needs::Nothing;
    QByteArray withoutCredential; ///< what stays unknown; translated in the context `Wording`
    QJsonObject access;           ///< the texts of AccessHelp
    QByteArray blindSpot;         ///< what only an access log shows; translated in the context `Wording`
    /// If only its slow probe `health` tells whether it works: how many timeouts that may take.
    int healthTimeouts = 0;

    bool hasGossip = false;          ///< its gossip port is asked by default
    bool hasMetrics = false;         ///< its metrics are read by default, and recognised in Prometheus
    bool hasMemberList = false;      ///< its API lists the nodes to a token or a session
    bool electsLeader = false;       ///< which runs the scheduled jobs
    bool hasEnhancedPing = false;    ///< unhealthy only for its database, file store or goroutines
    bool hasClientConfig = false;    ///< tells anybody which installation it belongs to
    bool hasSettingsAudit = false;   ///< the audit knows its settings
    bool hasOwnHeaders = false;      ///< always recognised by its headers, and sends no `Server`
    bool logsDataSource = false;     ///< so commands that print its log have to filter it
    bool takesTokenAsCookie = false; ///< `MMAUTHTOKEN`
    bool mayLackDeepHealth = false;  ///< not every installation has a check of its components
    bool sharesThreads = false;      ///< its health check waits for a thread like any user
    bool isAnyServer = false;        ///< nothing is known of it but its URL

    bool lacksCredential(const TargetSettings &settings) const;
};

/// In documented order.
const std::vector<ProductProfile> &productProfiles();
/// An empty profile if there is no such product.
const ProductProfile &profileOf(const QString &product);
/// How long the nodes may take to be judged once: two attempts, or the slowest health check.
std::chrono::milliseconds timeForRound(const ClusterFile &file);

} // namespace rollcall
