// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/RecordingExport.h"

#include "base/Utc.h"
#include "history/recording/RecordingFile.h"
#include "history/recording/SharedRecording.h"
#include "platform/SavedFile.h"

#include <QFile>
#include <QFileInfo>
#include <QSqlQuery>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Rules depend on earlier data: first attempts, how long a finding has lasted, previous counters. So an
/// export includes this much time before its start. It is replayed but not shown, and gives the rules the
/// same state as in the watch.
constexpr qint64 LeadIn = qint64(15) * 60 * 1000;
/// An export is copied in slices of this length and can be cancelled after each.
constexpr qint64 Slice = qint64(5) * 60 * 1000;

class RecordingExport
{
public:
    RecordingExport(const QString &recording, const QString &path, bool hidesPeople)
        : m_recording(recording), m_path(path), m_hidesPeople(hidesPeople)
    {}

    Result<void> run(qint64 from, qint64 to, ExportProgress &progress);

private:
    /// Checks whether there is anything to copy.
    Result<void> look(qint64 from, qint64 to);
    bool run(QSqlQuery &query, const QString &statement, const QVariantList &values = {});
    Result<void> write(const QString &part, qint64 from, qint64 to, ExportProgress &progress);
    Result<void> copyEntries(QSqlQuery &query, qint64 from, qint64 to, ExportProgress &progress);
    Error unwritable(const QString &why) const
    {
        return {u"recording.unwritable"_s, u"%1 cannot be written: %2"_s.arg(m_path, why)};
    }

    const QString &m_recording;
    const QString &m_path;
    bool m_hidesPeople;
    QSqlError m_error;
};

bool RecordingExport::run(QSqlQuery &query, const QString &statement, const QVariantList &values)
{
    return runStatement(query, statement, values, m_error);
}

Result<void> RecordingExport::look(qint64 from, qint64 to)
{
    const auto opened = Database::open(m_recording, recordingSchema(), Database::Mode::ReadOnly);
    if (!opened)
        return Error{u"recording.unavailable"_s, opened.error().message};
    QSqlQuery query(opened.value()->connection());
    if (!run(query, u"SELECT 1 FROM entry WHERE kind = 1 AND utc BETWEEN ? AND ? LIMIT 1"_s, {from, to}))
        return Error{u"recording.unavailable"_s, u"%1: %2"_s.arg(m_recording, m_error.text())};
    if (query.next())
        return {};
    const auto text = [](qint64 utc) { return QDateTime::fromMSecsSinceEpoch(utc, Utc).toString(Qt::ISODate); };
    return Error{u"recording.empty"_s, u"%1 holds nothing between %2 and %3"_s.arg(m_recording, text(from), text(to))};
}

Result<void> RecordingExport::run(qint64 from, qint64 to, ExportProgress &progress)
{
    if (Result<void> found = look(from, to); !found)
        return found;
    const QString part = m_path + u".part"_s;
    QFile::remove(part);
    Result<void> result = write(part, from, to, progress);
    if (result && m_hidesPeople) {
        if (const Result<qint64> hidden = hidePeopleInRecording(part, nullptr, progress.isCancelled); !hidden)
            result = hidden.error();
    }
    if (const Result<void> placed = result ? commitFile(part, m_path) : Result<void>(); !placed)
        result = unwritable(placed.error().message);
    for (const QString &each : {u""_s, u"-wal"_s, u"-shm"_s, u"-journal"_s})
        QFile::remove(part + each);
    return result;
}

Result<void> RecordingExport::write(const QString &part, qint64 from, qint64 to, ExportProgress &progress)
{
    // The new file attaches the recording, not the reverse, so that the recording can be opened read-only.
    const auto made = Database::open(part, recordingSchema(), Database::Mode::Write);
    if (!made || !made.value()->canWrite())
        return unwritable(made ? made.value()->detail() : made.error().message);
    QSqlQuery query(made.value()->connection());
    // Leaves a single file, which can also be read from a read-only medium.
    if (!run(query, u"PRAGMA main.journal_mode = DELETE"_s) ||
        !run(query, u"ATTACH ? AS rec"_s, {Database::uriForReading(m_recording)}))
        return unwritable(m_error.text());
    Result<void> result = copyEntries(query, from, to, progress);
    query.exec(u"DETACH rec"_s);
    return result;
}

Result<void> RecordingExport::copyEntries(QSqlQuery &query, qint64 from, qint64 to, ExportProgress &progress)
{
    // Limit the range to existing data; fifty years would take very many slices.
    if (!run(query, u"SELECT min(utc), max(utc) FROM rec.entry WHERE kind = 1"_s) || !query.next())
        return unwritable(m_error.text());
    from = std::max(from, query.value(0).toLongLong());
    to = std::min(to, query.value(1).toLongLong());
    query.finish();
    const qint64 lead = from - LeadIn;
    // If another copy of the program is writing the recording, its version may not support bases.
    // `base` is the last column.
    if (!run(query, u"SELECT 1 FROM pragma_table_info('body', 'rec') WHERE name = 'base'"_s))
        return unwritable(m_error.text());
    const QString columns = query.next() ? u"*"_s : u"*, NULL"_s;
    query.finish();
    const QString bodies =
        u"INSERT OR IGNORE INTO main.body SELECT %1 FROM rec.body WHERE id IN (SELECT body FROM main.entry WHERE utc "
        ">= ? AND utc < ? UNION SELECT certificate FROM main.entry WHERE utc >= ? AND utc < ?)"_s.arg(columns);
    // The last entry of each probe before the start, so that the board is complete from the first moment. Only from the
    // same watch, but possibly from an earlier version of its cluster file.
    bool isDone =
        run(query, u"BEGIN"_s) &&
        run(query,
            u"INSERT INTO main.entry SELECT %1 FROM rec.entry WHERE id IN (SELECT max(id) FROM rec.entry WHERE kind <> "
            "1 AND utc < ? AND session IN (SELECT id FROM rec.session WHERE utc = (SELECT session.utc FROM rec.entry "
            "JOIN rec.session ON session.id = entry.session WHERE entry.utc >= ? ORDER BY entry.utc LIMIT 1)) GROUP "
            "BY target, probe)"_s.arg(columns),
            {lead, lead}) &&
        run(query, bodies, {qint64(0), lead, qint64(0), lead});
    for (qint64 at = lead; isDone && at <= to; at += Slice) {
        if (progress.isCancelled)
            break;
        const qint64 end = std::min(at + Slice, to + 1);
        isDone =
            run(query,
                u"INSERT OR IGNORE INTO main.entry SELECT %1 FROM rec.entry WHERE utc >= ? AND utc < ?"_s.arg(columns),
                {at, end}) &&
            run(query, bodies, {at, end, at, end});
        progress.percent = static_cast<int>((end - lead) * 99 / std::max<qint64>(1, to + 1 - lead));
    }
    isDone =
        isDone && !progress.isCancelled &&
        // The bases of all copied rows.
        run(query, u"INSERT OR IGNORE INTO main.body SELECT %1 FROM rec.body WHERE id IN (SELECT base FROM main.body "
                   "WHERE base IS NOT NULL UNION SELECT base FROM main.entry WHERE base IS NOT NULL)"_s.arg(columns)) &&
        run(query, u"UPDATE main.entry SET flags = flags | ? WHERE kind = 1 AND utc < ?"_s, {int(LeadsIn), from}) &&
        run(query, u"INSERT INTO main.change SELECT * FROM rec.change WHERE utc BETWEEN ? AND ?"_s, {from, to}) &&
        run(query, u"INSERT INTO main.session SELECT * FROM rec.session WHERE id IN (SELECT session FROM main.entry "
                   "UNION SELECT session FROM main.change)"_s) &&
        run(query, u"COMMIT"_s);
    if (isDone) {
        progress.percent = 100;
        return {};
    }
    const Error fault = unwritable(m_error.text());
    query.exec(u"ROLLBACK"_s);
    return progress.isCancelled ? Error{u"recording.cancelled"_s, u"the export was cancelled"_s} : fault;
}

} // namespace

Result<void> exportRecording(const QString &recording, const QString &path, qint64 from, qint64 to,
                             ExportProgress &progress)
{
    return RecordingExport(recording, path, false).run(from, to, progress);
}

Result<void> exportSharedRecording(const QString &recording, const QString &path, qint64 from, qint64 to,
                                   ExportProgress &progress)
{
    return RecordingExport(recording, path, true).run(from, to, progress);
}

} // namespace rollcall
