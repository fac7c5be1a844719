// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <vector>

namespace rollcall {

/// What a procedure of this name is, for every product: a row of `kinds` in `resources/procedures/generic.json`.
struct ProcedureKind
{
    /// What the user names after it.
    enum class Subject { None, Node, NodeOrAll, NewNode, Database, Keys, Backup, KeptItems, Plugin };
    /// `Copy` gives one node the settings of another; `Host` is whatever the user's own command does; `Backups` adds
    /// one, `Data` restores one, `Database` is its major version, and `Kept` deletes what procedures have kept.
    enum class Change {
        Unknown,
        Nothing,
        Version,
        Settings,
        Copy,
        Members,
        Logging,
        Primary,
        Host,
        Backups,
        Data,
        Database,
        Kept,
        Serving, ///< whether the proxy sends users to a node
        Plugin
    };

    QString id = {};
    Subject subject = Subject::None;
    Change change = Change::Unknown;
    bool needsPeer = false;
    QStringList strategies = {}; ///< that the command line offers
    bool isForPods = false;

    bool isUpgrade() const { return change == Change::Version; }
    bool isRollingUpgrade() const { return isUpgrade() && needsPeer; }
    bool isReconfiguration() const { return change == Change::Settings; }
    bool isRepair() const { return change == Change::Copy; }
    bool isOfSettings() const { return isReconfiguration() || isRepair(); }
    bool isFailover() const { return change == Change::Primary; }
    bool isMaintenance() const { return change == Change::Host; }
    bool isBackup() const { return change == Change::Backups; }
    bool isRestore() const { return change == Change::Data; }
    bool isDatabaseUpgrade() const { return change == Change::Database; }
    bool isCleanUp() const { return change == Change::Kept; }
    bool disablesPlugin() const { return change == Change::Plugin; }
    bool copiesData() const { return isBackup() || isRestore() || isDatabaseUpgrade(); }
    bool addsNode() const { return subject == Subject::NewNode; }
    bool needsName() const { return subject == Subject::Node || subject == Subject::Database || addsNode(); }

    /// In the order in which they are offered.
    static const std::vector<ProcedureKind> &all();
    /// One without an id if there is none.
    static const ProcedureKind &of(const QString &id);
};

} // namespace rollcall
