// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SampleFile.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

Database::Schema sampleSchema()
{
    return {.applicationId = 0x52434c53,
            .steps = {{"CREATE TABLE series(id INTEGER PRIMARY KEY, target TEXT NOT NULL, metric TEXT NOT NULL, "
                       "UNIQUE(target, metric))",
                       "CREATE TABLE tail(id INTEGER PRIMARY KEY, target TEXT NOT NULL, body BLOB NOT NULL)",
                       // An increasing id, so that new chunks are appended to the table; they are
                       // found through the index.
                       "CREATE TABLE chunk(id INTEGER PRIMARY KEY, tier INTEGER NOT NULL, series INTEGER NOT NULL, "
                       "period INTEGER NOT NULL, body BLOB NOT NULL)",
                       "CREATE UNIQUE INDEX chunk_place ON chunk(series, tier, period)",
                       "CREATE TABLE rolled(target TEXT PRIMARY KEY, until INTEGER NOT NULL) WITHOUT ROWID",
                       "CREATE TABLE event(id INTEGER PRIMARY KEY, at INTEGER NOT NULL, kind INTEGER NOT NULL, "
                       "target TEXT NOT NULL, facts TEXT NOT NULL)",
                       "CREATE INDEX event_at ON event(at)"}}};
}

} // namespace

Result<std::unique_ptr<SampleFile>> SampleFile::open(const QString &path, const Retention &retention, Hook hook,
                                                     Database::Mode mode)
{
    auto database = Database::open(path, sampleSchema(), mode);
    if (!database)
        return database.error();
    std::unique_ptr<SampleFile> file(new SampleFile(std::move(database).value(), retention, std::move(hook)));
    // Disables automatic checkpoints, which would delay a random sweep. They run as separate slices instead.
    const bool isReady = mode == Database::Mode::ReadOnly || !file->database().canWrite() ||
                         file->m_tables.run("PRAGMA wal_autocheckpoint = 0");
    if (isReady && file->m_tables.load())
        return file;
    const QString why = file->error().text();
    if (storeTroubleOf(file->error()) == StoreTrouble::Damaged)
        return Error{u"history.damaged"_s,
                     u"%1 is damaged: move it away and start the program again (%2)"_s.arg(path, why)};
    return Error{u"history.unavailable"_s, u"%1: %2"_s.arg(path, why)};
}

SampleFile::SampleFile(std::unique_ptr<Database> database, const Retention &retention, Hook hook)
    : m_tables(std::move(database), std::move(hook)), m_reader(m_tables), m_compactor(m_tables, m_reader, retention)
{}

QString SampleFile::damage() const
{
    return m_tables.isDamaged() ? u"%1 is damaged, so some figures may be missing"_s.arg(database().path()) : QString();
}

bool SampleFile::append(std::span<const Sample> samples, std::span<const HistoryEvent> events)
{
    if (m_tables.append(samples, events))
        return true;
    m_compactor.makeRoom();
    return false;
}

} // namespace rollcall
