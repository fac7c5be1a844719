// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/HostAnswers.h"
#include "bundle/BundleFile.h"
#include "bundle/findings/BundleLogs.h"
#include "bundle/findings/FileProblems.h"
#include "health/model/DatabaseFact.h"
#include "health/model/FileSettings.h"
#include "health/wording/Phrases.h"
#include "host/Containers.h"
#include "stacks/StackDump.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QMap>
#include <QStringList>

namespace rollcall {

/// What the files of one node say. Empty means unknown.
struct NodeFacts
{
    QString name;
    QString state; ///< as in the report: `ok`, `warning`, …
    QString version;
    QString schema;
    QMap<QString, QString> settings;    ///< by dotted path; masked secrets are equal
    QMap<QString, QString> diagnostics; ///< of a vendor's support packet, by dotted path
    std::vector<StackDump> dumps;       ///< in order of time
    QStringList dumpPaths;
    int connectionsInUse = 0; ///< of its pool for the database
    int mostConnections = 0;  ///< 0: unlimited or unknown
    QStringList addresses;
    QString settingsPath; ///< the file that `settings` came from
    FileSettings file;
    QString product; ///< if a loose file shows it
    QString role;    ///< nodes of one product and role are peers
};

/// A service of a Compose file.
struct ComposeService
{
    QString path; ///< of the file that names its image
    QString image;
    QStringList mounts;           ///< their places in the container
    QStringList variables;        ///< their names
    bool isPartlyUnknown = false; ///< it inherits, or takes variables from a file
};

/// An entry of `incidents.json`.
struct StoredIncident
{
    FileFinding finding; ///< from when it was opened to when it was closed
    bool isOpen = false;
};

inline QDateTime timeIn(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODateWithMs);
}

/// The files of a bundle, or of a vendor's support packet, read for judging. Both differ only in where things are.
struct BundleFacts
{
    QJsonObject report;                ///< of the moment when the bundle was made; empty in a vendor's packet
    std::vector<FileFinding> reported; ///< its findings
    std::vector<StoredIncident> incidents;
    /// The nodes as far as they are known, in the order of `nodes`; for sentences and for the audit.
    ClusterFile file;
    ClusterFile reportedFile; ///< the same with the proxy and the databases that the report names
    std::vector<NodeFacts> nodes;
    std::multimap<QString, ContainerState> containers; ///< by path
    HostAnswers hosts;
    std::map<QString, ComposeService> services; ///< of all Compose files together, by name
    std::map<QString, JobFact> jobs;            ///< the latest of each type that a packet lists
    LogIndexPtr logs;                           ///< never null; each of its nodes is among `nodes`
    QStringList unread;                         ///< files that could not be read, each with the reason
    QStringList skipped;                        ///< the same for files of a kind that is not read
    QStringList notes;                          ///< what was taken from settings files and scrapes
    std::set<QString> notLogs;                  ///< paths of dumps and configurations
    std::multimap<qint64, QString> accessLogs;  ///< paths, by the time of their first request

    QDateTime at;    ///< when the newest file was collected, or the newest line written
    Wording wording; ///< of all that is said about the files

    Phrases phrases() const { return {wording.language(), &file}; }
    TargetId idOf(const NodeFacts &node) const { return TargetId{static_cast<int>(&node - nodes.data())}; }
    const NodeFacts &nodeOfLog(int index) const
    {
        return *std::ranges::find(nodes, logs->nodes[index], &NodeFacts::name);
    }
};

/// Never fails: what cannot be read is unknown. Takes linear time.
BundleFacts readBundle(const BundleContent &content, ReadProgress &progress, const Wording &wording = {});

} // namespace rollcall
