// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/Database.h"

#include "history/DatabaseGuard.h"
#include "platform/FileLock.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSqlError>
#include <QSqlQuery>
#include <QStorageInfo>
#include <QUrl>
#include <QUuid>
#include <QVariant>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto OwnerOnly = QFileDevice::ReadOwner | QFileDevice::WriteOwner;

// SQLite's primary result codes (sqlite.org/rescode.html). Extended codes have them in the low byte.
constexpr int SqliteBusy = 5;
constexpr int SqliteLocked = 6;
constexpr int SqliteReadOnly = 8;
constexpr int SqliteIoError = 10;
constexpr int SqliteCorrupt = 11;
constexpr int SqliteFull = 13;
constexpr int SqliteCannotOpen = 14;
constexpr int SqliteNotADatabase = 26;

Error fault(const QString &path, const QString &what)
{
    return Error{u"history.unavailable"_s, u"%1: %2"_s.arg(path, what)};
}

/// While a file is being opened, SQLite reports a full disk as an I/O error.
Error openingFault(const QString &path, Database::Mode mode, const QString &what)
{
    constexpr qint64 Needed = qint64(128) * 1024;
    QFileInfo place(QFileInfo(path).absolutePath());
    while (!place.exists() && !place.isRoot())
        place.setFile(place.absolutePath());
    const QStorageInfo disk(place.filePath());
    const bool isFull = disk.bytesTotal() > 0 && !disk.isReadOnly() && disk.bytesAvailable() < Needed;
    if (isFull && mode != Database::Mode::Write)
        return fault(path, u"its disk is full, and even reading it takes some room (%1)"_s.arg(what));
    return isFull ? Error{u"history.full"_s, noRoomFor(path)} : fault(path, what);
}

std::optional<int> number(QSqlDatabase &connection, const QString &pragma)
{
    QSqlQuery query(connection);
    if (!query.exec(pragma) || !query.next())
        return std::nullopt;
    return query.value(0).toInt();
}

bool run(QSqlDatabase &connection, const QString &statement, QSqlError *error)
{
    QSqlQuery query(connection);
    if (query.exec(statement))
        return true;
    *error = query.lastError();
    return false;
}

bool migrate(QSqlDatabase &connection, const Database::Schema &schema, int version, QSqlError *error)
{
    for (auto step = static_cast<std::size_t>(version); step < schema.steps.size(); ++step) {
        // One transaction for each step, so that a kill in between leaves an intact older version.
        if (!run(connection, u"BEGIN IMMEDIATE"_s, error))
            return false;
        bool isDone = true;
        for (const char *statement : schema.steps[step])
            isDone = isDone && run(connection, QString::fromLatin1(statement), error);
        isDone = isDone && run(connection, u"PRAGMA application_id = %1"_s.arg(schema.applicationId), error) &&
                 run(connection, u"PRAGMA user_version = %1"_s.arg(step + 1), error) &&
                 run(connection, u"COMMIT"_s, error);
        if (!isDone) {
            QSqlError ignored;
            run(connection, u"ROLLBACK"_s, &ignored);
            return false;
        }
    }
    return true;
}

/// Creates the file before SQLite does, which would use the umask's permissions.
bool makeEmpty(QFile &file)
{
    return file.open(QIODevice::WriteOnly) && file.setPermissions(OwnerOnly);
}

/// A link shares the lock of its target.
QString lockOfDatabase(const QString &path)
{
    const QFileInfo file(path);
    return (file.isSymLink() ? file.symLinkTarget() : path) + u".lock"_s;
}

} // namespace

StoreTrouble storeTroubleOf(const QSqlError &error)
{
    switch (error.nativeErrorCode().toInt() & 0xff) {
    case SqliteBusy:
    case SqliteLocked:
        return StoreTrouble::Locked;
    case SqliteReadOnly:
        return StoreTrouble::ReadOnly;
    case SqliteFull:
        return StoreTrouble::Full;
    case SqliteCorrupt:
    case SqliteNotADatabase:
        return StoreTrouble::Damaged;
    case SqliteIoError: // also the result of a disk quota or a missing disk
    case SqliteCannotOpen:
        return StoreTrouble::Unavailable;
    default:
        return StoreTrouble::None;
    }
}

StoreTrouble storeTroubleOf(const Error &error)
{
    return error.code == u"history.too_new"   ? StoreTrouble::TooNew
           : error.code == u"history.damaged" ? StoreTrouble::Damaged
           : error.code == u"history.full"    ? StoreTrouble::Full
                                              : StoreTrouble::Unavailable;
}

QString noRoomFor(const QString &path)
{
    return u"there is no room for %1: make room on its disk; it is tried again"_s.arg(path);
}

bool Database::hasLostLock() const
{
    return m_lock && !m_lock->isHeld();
}

void Database::revokeLock(const QString &path)
{
    QFile::remove(lockOfDatabase(path));
}

QString Database::uriForReading(const QString &path)
{
    // Even a reader makes the write-ahead log beside the file. Without that log nobody is writing, so it needs none.
    const QFileInfo file(QFileInfo(path).canonicalFilePath());
    const bool isFrozen = !QFileInfo(file.path()).isWritable() && !QFile::exists(file.filePath() + u"-wal"_s);
    return QString::fromLatin1(QUrl::fromLocalFile(file.filePath()).toEncoded()) +
           (isFrozen ? u"?mode=ro&immutable=1"_s : u"?mode=ro"_s);
}

QString Database::setAside(const QString &path, const QString &label)
{
    for (int i = 1; i < 100; ++i) {
        const QString name = u"%1.%2-%3"_s.arg(path, label, QString::number(i));
        if (QFile::exists(name))
            continue;
        for (const QString &part : {u"-wal"_s, u"-shm"_s}) {
            if (QFile::exists(path + part))
                QFile::rename(path + part, name + part);
        }
        return QFile::rename(path, name) ? name : QString();
    }
    return {};
}

Result<std::unique_ptr<Database>> Database::open(const QString &path, const Schema &schema, Mode mode, Stop stop)
{
    std::unique_ptr<Database> database(new Database);
    database->m_path = path;
    database->m_stop = std::move(stop);
    const auto suffer = [&](StoreTrouble trouble, const QString &detail) {
        database->m_trouble = trouble;
        database->m_detail = detail;
    };
    const QString folder = QFileInfo(path).absolutePath();
    const QString locked = u"another copy of the program writes %1: this one only reads it"_s.arg(path);
    if (mode == Mode::StandBy) {
        suffer(StoreTrouble::Locked, locked);
    } else if (mode == Mode::Write) {
        if (!QFileInfo::exists(folder) && QDir().mkpath(folder))
            QFile::setPermissions(folder, OwnerOnly | QFileDevice::ExeOwner);
        if (auto lock = FileLock::take(lockOfDatabase(path))) {
            database->m_lock = std::move(lock).value();
        } else if (lock.error().code == FileLock::Held) {
            suffer(StoreTrouble::Locked, locked);
        } else if (QFileInfo(folder).isWritable()) {
            suffer(StoreTrouble::ReadOnly,
                   u"%1.lock cannot be locked (%2): remove it if no copy of the program is running"_s.arg(
                       path, lock.error().message));
        } else {
            suffer(StoreTrouble::ReadOnly,
                   u"%1 cannot be written: make it writable, or set XDG_DATA_HOME to a folder that is"_s.arg(folder));
        }
        if (const QFileInfo file(path); database->m_lock && file.exists() && !file.isWritable()) {
            suffer(StoreTrouble::ReadOnly, u"%1 cannot be written: make it writable"_s.arg(path));
        }
    }
    const bool writes = mode == Mode::Write && database->canWrite();
    // Opening a pipe would block.
    if (QFileInfo(path).exists() && !QFileInfo(path).isFile())
        return fault(path, u"it is not a regular file"_s);
    if (!writes && !QFileInfo(path).isReadable())
        return openingFault(path, mode,
                            database->m_detail.isEmpty() ? u"there is no such file, or it cannot be read"_s
                                                         : database->m_detail);
    if (writes && !QFile::exists(path)) {
        QFile file(path);
        if (!makeEmpty(file))
            return openingFault(path, mode, file.errorString());
    }
    // One thread must be the first to ask for a driver. Qt 6.4 then registers its clean-up without a lock, and if two
    // threads do that, the clean-up repeats for ever when the program ends.
    static const bool hasDriver = QSqlDatabase::isDriverAvailable(u"QSQLITE"_s);
    for (int attempt = 0;; ++attempt) {
        const QString name = u"history-"_s + QUuid::createUuid().toString(QUuid::Id128);
        QSqlDatabase connection = QSqlDatabase::addDatabase(u"QSQLITE"_s, name);
        if (!hasDriver || !connection.isValid())
            return fault(path, u"the SQLite driver of Qt is missing (package libqt6sql6-sqlite)"_s);
        connection.setDatabaseName(writes ? path : uriForReading(path));
        connection.setConnectOptions(writes ? u"QSQLITE_BUSY_TIMEOUT=2000;QSQLITE_OPEN_URI"_s
                                            : u"QSQLITE_BUSY_TIMEOUT=2000;QSQLITE_OPEN_URI;QSQLITE_OPEN_READONLY"_s);
        database->m_connection = connection;
        QSqlError error;
        std::optional<int> version;
        std::optional<int> kind;
        bool isOpen =
            connection.open() && (mode != Mode::Salvage || run(connection, u"PRAGMA writable_schema = ON"_s, &error));
        if (isOpen && !databaseguard::protect(connection, database->m_stop))
            return fault(path, u"SQLite cannot be told to read it safely"_s);
        if (isOpen) {
            version = number(connection, u"PRAGMA user_version"_s);
            kind = number(connection, u"PRAGMA application_id"_s);
            isOpen = run(connection, u"SELECT count(*) FROM sqlite_master"_s, &error) && version && kind;
        } else {
            error = connection.lastError();
        }
        const auto newest = static_cast<int>(schema.steps.size());
        if (isOpen && *version > newest) {
            suffer(StoreTrouble::TooNew, u"%1 was written by a newer version of the program (schema %2; this one knows "
                                         "%3): it is left as it is"_s.arg(path)
                                             .arg(*version)
                                             .arg(newest));
            if (writes)
                database->m_lock.reset();
            return Error{u"history.too_new"_s, database->m_detail};
        }
        if (isOpen && *version > 0 && *kind != schema.applicationId)
            return fault(path, u"it is a database of another kind"_s);
        if (isOpen && !writes && *version < (schema.oldestRead > 0 ? schema.oldestRead : newest))
            return fault(path, u"its schema is of an older version (%1; this one reads %2): open it once where it can "
                               "be written"_s.arg(*version)
                                   .arg(newest));
        if (isOpen && !writes && !databaseguard::isAsMade(connection, schema, *version))
            return fault(path, u"it holds something else than its version does"_s);
        if (isOpen && writes) {
            isOpen = run(connection, u"PRAGMA journal_mode = WAL"_s, &error) &&
                     run(connection, u"PRAGMA synchronous = NORMAL"_s, &error) &&
                     run(connection, u"PRAGMA cache_size = -512"_s, &error) && // kB; a writer seldom reads again
                     migrate(connection, schema, *version, &error);
        }
        if (isOpen)
            return database;
        const StoreTrouble trouble = storeTroubleOf(error);
        database->m_connection = {};
        connection = {};
        QSqlDatabase::removeDatabase(name);
        if (writes && attempt == 0 && trouble == StoreTrouble::Damaged)
            database->m_setAsideAs = setAside(path);
        if (!database->m_setAsideAs.isEmpty() && attempt == 0) {
            database->m_note = u"%1 was damaged: it was set aside as %2, and a new one was begun"_s.arg(
                path, QFileInfo(database->m_setAsideAs).fileName());
            QFile file(path);
            if (!makeEmpty(file))
                return openingFault(path, mode, file.errorString());
            continue;
        }
        return openingFault(path, mode, error.text());
    }
}

Database::~Database()
{
    const QString name = m_connection.connectionName();
    m_connection.close();
    m_connection = {};
    if (!name.isEmpty())
        QSqlDatabase::removeDatabase(name);
}

} // namespace rollcall
