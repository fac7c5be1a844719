// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QDateTime>
#include <QJsonObject>
#include <QStringList>
#include <vector>

namespace rollcall {

/// What an upgrade did to a copy of the database. It holds no rows of that database.
struct TrialResult
{
    /// On a table that existed before the upgrade.
    struct Lock
    {
        QString table;
        bool blocksReads = false; ///< as well as writes

        bool operator==(const Lock &) const = default;
    };

    struct Migration
    {
        int version = 0; ///< 0: not known
        QString name;
        double seconds = 0;
        bool ok = false;
        std::vector<Lock> locks = {};
        bool isSampled = false; ///< it was no single transaction, or failed, so a brief lock may have been missed

        bool operator==(const Migration &) const = default;
    };

    /// The exit status of `trial`.
    enum class Verdict { Passed, Warned, Failed };

    QDateTime at;
    QString host;
    QString release;  ///< as its binary says: `11.7.13`
    QString postgres; ///< the copy's version: `15.18`

    QString dump;         ///< the file's name, without its folder
    QDateTime dumpedAt;   ///< when the file was last written
    QString dumpPostgres; ///< the version that it came from; empty: not known
    bool restored = false;
    double restoreSeconds = 0;
    qint64 databaseBytes = 0;
    qint64 posts = 0; ///< PostgreSQL's estimate

    int schemaVersion = 0; ///< the highest in the backup's `db_migrations`
    QString schemaName;    ///< of that migration
    int schemaCount = 0;   ///< of all migrations there; 0: not known

    std::vector<Migration> migrations; ///< in their order; only the last can have failed
    /// The words of the server or of pg_restore if the restore or the migrations failed; otherwise empty.
    QString failure;

    std::optional<bool> reversible; ///< undoing them gave back the same schema; absent: not tried
    QString undoFailure;            ///< the server's words
    QStringList differences;        ///< what did not come back: `index idx_posts_root`
    QString missingLocale;          ///< the backup's, if the copy had to use another

    Verdict verdict() const;
    double migrationSeconds() const;
    /// Whether the backup came from another major version than the copy has.
    bool hasOtherPostgres() const;

    bool operator==(const TrialResult &) const = default;
};

QJsonObject toJson(const TrialResult &result);

/// An element of `migrations`; absent if it is none.
std::optional<TrialResult::Migration> migrationIn(const QJsonValue &json);

/// Every text is safe to display as one line. Error `trial.invalid`.
Result<TrialResult> parseTrialResult(const QByteArray &content);

/// The error begins with the path.
Result<TrialResult> loadTrialResult(const QString &path);

} // namespace rollcall
