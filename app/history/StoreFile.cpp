// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StoreFile.h"

namespace rollcall {

using namespace Qt::StringLiterals;

StoreFile::StoreFile(QString path, const Database::Schema &schema, Repair repair, Report report)
    : m_path(std::move(path)), m_schema(schema), m_repair(repair), m_report(std::move(report))
{}

Database *StoreFile::database()
{
    if (m_database && m_database->hasLostLock()) {
        m_mode = Database::Mode::StandBy;
        close();
    }
    if (m_database || m_hasFailed)
        return m_database.get();
    if (QString note = m_mode == Database::Mode::Write ? m_repair(m_path) : QString(); !note.isEmpty())
        m_repairNote = std::move(note);
    auto opened = Database::open(m_path, m_schema, m_mode);
    if (!opened) {
        m_hasFailed = m_mode != Database::Mode::StandBy; // the writer may be about to make it
        say(storeTroubleOf(opened.error()), opened.error().message);
        return nullptr;
    }
    m_database = std::move(opened).value();
    say(m_database->trouble(), m_database->detail());
    return m_database.get();
}

bool StoreFile::takeOver()
{
    if (trouble() == StoreTrouble::TooNew ||
        (m_database && m_database->canWrite() && trouble() != StoreTrouble::Damaged))
        return false;
    m_database.reset();
    m_hasFailed = false;
    return database() && m_database->canWrite();
}

void StoreFile::setMode(Database::Mode mode)
{
    m_mode = mode;
    if (mode == Database::Mode::StandBy) {
        m_hasFailed = false;
        close();
        database();
    }
}

bool StoreFile::transaction(const std::function<bool(QSqlQuery &query)> &work)
{
    if (!database() || !m_database->canWrite())
        return false;
    QSqlQuery query(m_database->connection());
    bool isDone = query.exec(u"BEGIN IMMEDIATE"_s) && work(query) && !m_database->hasLostLock();
    QSqlError error = query.lastError();
    if (isDone) {
        isDone = query.exec(u"COMMIT"_s);
        error = query.lastError();
    }
    if (isDone) {
        if (trouble() != StoreTrouble::Damaged) // only a repair ends that
            say(StoreTrouble::None, {});
        return true;
    }
    query.exec(u"ROLLBACK"_s);
    check(error);
    return false;
}

void StoreFile::check(const QSqlError &error)
{
    if (!error.isValid() || m_said.trouble == StoreTrouble::Locked) // the writer reports and repairs it
        return;
    const StoreTrouble trouble = storeTroubleOf(error);
    say(trouble == StoreTrouble::None ? StoreTrouble::Unavailable : trouble,
        trouble == StoreTrouble::Full ? noRoomFor(m_path) : u"%1: %2"_s.arg(m_path, error.databaseText()));
}

void StoreFile::say(StoreTrouble trouble, const QString &detail)
{
    const Status status{trouble, detail,
                        m_database && !m_database->note().isEmpty() ? m_database->note() : m_repairNote};
    if (status == m_said)
        return;
    m_said = status;
    m_report(status);
}

} // namespace rollcall
