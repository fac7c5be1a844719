// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/PostgresPort.h"
#include "demo/ProductCluster.h"
#include "demo/SharedState.h"

namespace rollcall::demo {

/// The primary `db1` and the replica `db2` of the built-in Mattermost nodes.
class DemoDatabase
{
public:
    /// `isInCompose`: only `db1`, on PostgreSQL 13, as a service of Docker Compose.
    DemoDatabase(Stage &stage, SharedState &world, bool isInCompose);

    static std::vector<FaultRow> faults();
    QStringList names() const;
    /// The server that can have this fault; empty if it is none of the database's.
    static QString serverOf(const QString &fault);

    Result<void> start();
    /// The value of `database` in the cluster file.
    QByteArray filePart() const;
    bool has(const QString &fault) const { return m_faults.contains(fault); }
    void set(const QString &fault, bool isOn);
    /// Replaces the servers by those of another major version, such as `17`.
    Result<void> upgrade(const QString &major);

private:
    double secondsSince(TimePoint then) const;
    double positionOf(bool isReplica) const;
    QJsonObject status(bool isReplica) const;
    QJsonObject primaryStatus() const;
    void addLocks(QJsonObject &status) const;
    void updatePorts();

    Stage &m_stage;
    SharedState &m_world;
    bool m_isInCompose;
    QString m_version;
    QDateTime m_upgradedAt; ///< invalid: never
    QByteArray m_password = Stage::newSecret();
    PostgresPort m_primary{m_password, [this] { return primaryStatus(); }};
    PostgresPort m_replica{m_password, [this] { return status(true); }};
    std::map<QString, TimePoint> m_faults; ///< since when
};

} // namespace rollcall::demo
