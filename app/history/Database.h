// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QSqlDatabase>
#include <QString>
#include <functional>
#include <memory>
#include <vector>

namespace rollcall {

class FileLock;

/// Why a store cannot write. The watch continues, and existing data stays readable if possible.
enum class StoreTrouble {
    None,
    Locked,     ///< another copy of the program is writing to it
    ReadOnly,   ///< no permission to write to the file or its folder
    Full,       ///< the disk is full; writing is retried later
    Damaged,    ///< not a database, or corrupt; set aside unless that failed
    TooNew,     ///< written by a newer version of the program, so it is not modified
    Unavailable ///< it cannot be opened for some other reason
};

/// Classifies an SQLite error. `None` for errors unrelated to the store's condition, such as an invalid statement.
StoreTrouble storeTroubleOf(const QSqlError &error);
/// The same for a file that could not be opened.
StoreTrouble storeTroubleOf(const Error &error);
/// Says that the file's disk is full, in English.
QString noRoomFor(const QString &path);

/// One SQLite file of the history: locked against a second copy of the program and migrated to the newest
/// schema. Uses WAL with synchronous NORMAL, so committed data survives if the program is killed. Belongs to
/// the thread that opened it.
class Database
{
public:
    struct Schema
    {
        int applicationId = 0; ///< identifies the type of file
        /// The statements that migrate from version n to n + 1, indexed by n. A new file runs all of them.
        std::vector<std::vector<const char *>> steps;
        /// The oldest version that can be read without migration; 0: only the newest.
        int oldestRead = 0;
    };

    enum class Mode {
        Write,   ///< lock, create, migrate; if that fails, opened for reading, and trouble() gives the reason
        StandBy, ///< as Write while another copy has the lock
        /// No lock and no migration. For files from untrusted sources: refuses files that contain anything but the
        /// tables of their version, or that are older than `oldestRead`.
        ReadOnly,
        Salvage ///< the same, but a file that was cut off fails only where a missing page is read
    };

    /// Called repeatedly while statements run, on the database's thread; returning true aborts the
    /// statement with an error.
    using Stop = std::function<bool()>;

    /// Opens the file and creates its folder; both are accessible to their owner only. On error, nothing is open
    /// (`history.too_new`: written by a newer version; `history.full`: there is no room to write it).
    static Result<std::unique_ptr<Database>> open(const QString &path, const Schema &schema, Mode mode, Stop stop = {});
    ~Database();
    Database(const Database &) = delete;
    Database &operator=(const Database &) = delete;

    QSqlDatabase &connection() { return m_connection; }
    bool canWrite() const { return m_trouble == StoreTrouble::None; }
    /// Whether another copy has taken the file since, by revokeLock(). Nothing may be committed then.
    bool hasLostLock() const;
    /// Frees the file from a writer that is suspended.
    static void revokeLock(const QString &path);
    /// Why it was opened read-only.
    StoreTrouble trouble() const { return m_trouble; }
    /// English, with the path and a remedy; empty without trouble.
    const QString &detail() const { return m_detail; }
    /// What a person should know although the file is writable: which damaged file was set aside, and where. English.
    const QString &note() const { return m_note; }
    const QString &path() const { return m_path; }
    /// The new path of the damaged file that this one replaces; empty if there was none.
    const QString &setAsideAs() const { return m_setAsideAs; }
    /// The URI by which SQLite reads the file, also in a folder that cannot be written.
    static QString uriForReading(const QString &path);
    /// Renames a file so that nothing in it is lost, and returns its new path; empty if that failed.
    /// The file must not be open.
    static QString setAside(const QString &path, const QString &label = QStringLiteral("damaged"));

private:
    Database() = default;
    QString m_path;
    Stop m_stop; ///< must outlive the connection
    QSqlDatabase m_connection;
    std::unique_ptr<FileLock> m_lock;
    StoreTrouble m_trouble = StoreTrouble::None;
    QString m_detail;
    QString m_note;
    QString m_setAsideAs;
};

} // namespace rollcall
