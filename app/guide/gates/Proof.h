// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/GuideText.h"

#include <QDateTime>
#include <QString>
#include <optional>

namespace rollcall {

/// Commands whose output a person can paste as proof of what cannot be seen from outside.
enum class ProofKind {
    DatabaseBackup,   ///< `pg_restore`: what a dump of PostgreSQL holds, and that all of it can be read
    Checksum,         ///< `sha256sum -c`
    InstalledVersion, ///< `mattermost version`, not running yet
    ProxyConfig,      ///< `nginx -t`
    MysqlBackup,      ///< the comments of a dump by `mysqldump`
    Checkpoint,       ///< `pg_controldata` of a stopped server
    PostgresVersion,  ///< as the server or its program prints it; `expected` is the least that will do
    Losses,           ///< how much of the present database is not in a backup, or was written since a switch
    BackupVersion,    ///< a manifest, for a restore; `expected` is from restoreTargetOf()
    Output, ///< of any command. It has each line of `expected`; after a `!` stands what no line may begin with
    // The rest judge figures; see DataProofs.h.
    SavedUploads,    ///< a new backup against its database; `expected` is `no` if it is to have none
    StagedUploads,   ///< an unpacked backup against its database
    RestoredUploads, ///< the same after the switch
    DatabaseCopy,    ///< `expected` is the major version of PostgreSQL
    Connection,      ///< the product uses this database, which takes a write
    Census,          ///< the site's places and sampled uploads, against those before the change
};
QString proofKindName(ProofKind kind); ///< `database-backup`
std::optional<ProofKind> proofKindFromName(QStringView name);

/// What the pasted output shows. Holds nothing of the text but what `evidence` names.
struct ProofResult
{
    bool isGood = false;
    GuideText evidence = {};
    bool operator==(const ProofResult &) const = default;
};

/// Total: any text gives a result. Longer than 4 MiB is refused as not being the output of the command. `expected` is
/// the database's name, or the version; empty: any. `utc`: now, for the age of a backup.
ProofResult judgeProof(ProofKind kind, const QString &pasted, const QString &expected, const QDateTime &utc);

} // namespace rollcall
