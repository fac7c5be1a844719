// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/Database.h"

#include <QSqlError>
#include <QSqlQuery>
#include <functional>

namespace rollcall {

/// The database of a store's worker, used on the worker's thread. It is opened on first use. Reports why it cannot be
/// written, once for each change.
class StoreFile
{
public:
    struct Status
    {
        StoreTrouble trouble = StoreTrouble::None;
        QString detail = {}; ///< English, with the path; empty without trouble
        QString note = {};   ///< see Database::note()
        bool operator==(const Status &) const = default;
    };
    using Report = std::function<void(const Status &)>;
    /// Called before the file is opened for writing. Returns a note if it has repaired the file.
    using Repair = QString (*)(const QString &path);

    /// `report` is called on the worker's thread.
    StoreFile(QString path, const Database::Schema &schema, Repair repair, Report report);

    const QString &path() const { return m_path; }
    /// Null if it cannot even be read.
    Database *database();
    StoreTrouble trouble() const { return m_said.trouble; }
    /// Reopens a file that is damaged or could not be opened for writing. Returns whether that made it writable.
    bool takeOver();
    /// StandBy releases the lock at once; Write lets takeOver() take it again.
    void setMode(Database::Mode mode);
    /// Commits all of `work` or nothing. Does nothing while the file is read-only.
    bool transaction(const std::function<bool(QSqlQuery &query)> &work);
    /// Reports what a failed call means for the store. Ignores errors that do not concern it.
    void check(const QSqlError &error);
    void say(StoreTrouble trouble, const QString &detail);
    void close() { m_database.reset(); }

private:
    QString m_path;
    const Database::Schema &m_schema;
    Repair m_repair;
    QString m_repairNote;
    Report m_report;
    Database::Mode m_mode = Database::Mode::Write;
    std::unique_ptr<Database> m_database;
    bool m_hasFailed = false;
    Status m_said;
};

} // namespace rollcall
