// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/RecordingFile.h"

#include "base/OpenSslLifetime.h"
#include "diagnosis/VerdictWording.h"
#include "health/model/PlannedWorkJson.h"
#include "health/model/WorkInProgress.h"
#include "health/wording/Wording.h"
#include "history/AgeLimit.h"
#include "history/recording/ChangeRows.h"
#include "history/recording/PackedContent.h"
#include "history/recording/RecordedPeople.h"
#include "redaction/SettingValues.h"

#include <QJsonDocument>
#include <QSqlQuery>
#include <QVariant>
#include <limits>
#include <openssl/sha.h>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int ApplicationId = 0x526C6352; // "RlcR"
constexpr qint64 PruneEvery = qint64(10) * 60 * 1000;
/// Goroutine histories are stored every ten minutes. The last one before the oldest remaining answer is kept.
constexpr qint64 PastStays = qint64(11) * 60 * 1000;
constexpr qint64 RetryEvery = qint64(30) * 1000;
constexpr qsizetype LargestBase = qsizetype(1024) * 1024;
constexpr qint64 MostBases = qint64(64) * 1024 * 1024; // bytes in memory

QByteArray hashOf(const QByteArray &content)
{
    // Several times as fast as Qt's.
    std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
    SHA256(reinterpret_cast<const unsigned char *>(content.constData()), std::size_t(content.size()), digest.data());
    return QByteArrayView(digest).toByteArray();
}

/// The parts of a state that make it a change when they differ. Evidence is left out, because its figures change with
/// every answer. Targets go by name, because ids change with the file.
QString outlineOf(const ClusterState &state)
{
    QString outline = QString::number(static_cast<int>(state.confirmedState()));
    for (const Finding &finding : state.confirmedFindings()) {
        outline += u'|' + codeName(finding.code) + u':' + QString::number(static_cast<int>(finding.severity));
        for (const TargetId target : finding.targets)
            outline += u',' + state.file->targetName(target);
    }
    for (const TargetId node : WorkInProgress::of(state).running)
        outline += u'+' + state.file->targetName(node);
    return outline;
}

/// The cluster file as stored. Replaying contacts no server, so the HTTP proxy is left out, and so are secrets
/// written directly into headers.
QByteArray plainFile(ClusterFile file)
{
    file.httpProxy = ClusterFile().httpProxy;
    file.origin = {};
    for (GenericProbe &probe : file.probes) {
        for (auto header = probe.headers.begin(); header != probe.headers.end(); ++header) {
            if (Redaction::namesSecret(header.key()) && !header->secret)
                header->text = u"hidden"_s;
        }
    }
    // Secrets are found by their form only: keys such as `token` refer to places where secrets are stored,
    // which must stay readable.
    return Redaction().text(QString::fromUtf8(file.toJson())).toUtf8();
}

} // namespace

const Database::Schema &recordingSchema()
{
    static const Database::Schema the{
        .applicationId = ApplicationId,
        .steps = {{"CREATE TABLE session(id INTEGER PRIMARY KEY, utc INTEGER NOT NULL, retries INTEGER NOT NULL, "
                   "file BLOB NOT NULL)",
                   "CREATE TABLE body(id INTEGER PRIMARY KEY, hash BLOB NOT NULL UNIQUE, content BLOB NOT NULL)",
                   "CREATE TABLE entry(id INTEGER PRIMARY KEY, session INTEGER NOT NULL, utc INTEGER NOT NULL, "
                   "kind INTEGER NOT NULL, target TEXT, probe TEXT, alternative INTEGER, content BLOB, body INTEGER, "
                   "certificate INTEGER, at INTEGER NOT NULL, flags INTEGER NOT NULL DEFAULT 0)",
                   "CREATE INDEX entry_utc ON entry(utc)", "CREATE INDEX entry_body ON entry(body)",
                   "CREATE INDEX entry_certificate ON entry(certificate)",
                   "CREATE TABLE change(id INTEGER PRIMARY KEY, session INTEGER NOT NULL, utc INTEGER NOT NULL, "
                   "state TEXT NOT NULL, verdict TEXT NOT NULL, content BLOB NOT NULL)",
                   "CREATE INDEX change_utc ON change(utc)"},
                  // Adds observations among the entries, lead-in snapshots, and complete outlines among the changes,
                  // all of which an older program would misinterpret.
                  {"CREATE INDEX entry_moment ON entry(utc, flags) WHERE kind = 1"},
                  // Adds content packed relative to a row of `body`.
                  {"ALTER TABLE body ADD COLUMN base INTEGER", "ALTER TABLE entry ADD COLUMN base INTEGER",
                   "CREATE INDEX body_base ON body(base) WHERE base IS NOT NULL",
                   "CREATE INDEX entry_base ON entry(base) WHERE base IS NOT NULL", "DROP INDEX entry_body",
                   "CREATE INDEX entry_body ON entry(body) WHERE body IS NOT NULL", "DROP INDEX entry_certificate",
                   "CREATE INDEX entry_certificate ON entry(certificate) WHERE certificate IS NOT NULL"},
                  // Adds goroutine histories among the entries, which an older program would take for observations, and
                  // the time up to which changes were deleted to save space.
                  {"CREATE TABLE gone(utc INTEGER NOT NULL)"}},
        .oldestRead = 1};
    return the;
}

QDateTime RecordedItem::utc() const
{
    return state ? state->utc : answer ? answer->answer.utc : past ? past->utc : observation->observation.outcome.utc;
}

RecordingFile::RecordingFile(QString path, Options options)
    : m_path(std::move(path)),
      m_options(options),
      m_people(options.hidesPeople ? std::make_unique<RecordedPeople>() : nullptr)
{}

RecordingFile::~RecordingFile() = default;

bool RecordingFile::open()
{
    if (m_database && m_database->hasLostLock()) {
        m_trouble = StoreTrouble::Locked;
        reopen(m_mode);
    }
    const bool isHopeless = m_newest < m_retryAt;
    if (m_database && (m_database->canWrite() || isHopeless))
        return true;
    if (!m_database && isHopeless)
        return false;
    m_database.reset();
    m_retryAt = m_newest + RetryEvery;
    auto opened = Database::open(m_path, recordingSchema(), m_mode);
    if (!opened) {
        m_trouble = storeTroubleOf(opened.error());
        if (m_trouble == StoreTrouble::TooNew)
            m_retryAt = std::numeric_limits<qint64>::max();
        if (m_trouble == StoreTrouble::Full)
            m_retryAt = 0; // the same items come again, so their time stands still
        m_detail = opened.error().message;
        return false;
    }
    m_database = std::move(opened).value();
    m_trouble = m_database->trouble();
    m_detail = m_database->detail();
    if (!m_database->setAsideAs().isEmpty())
        begin(m_database->setAsideAs());
    return true;
}

/// Resets the state for a new file that replaces a damaged one.
void RecordingFile::begin(const QString &setAsideAs)
{
    m_note = u"%1 was damaged: it was set aside as %2, and a new recording was begun"_s.arg(m_path, setAsideAs);
    m_session = 0;
    m_outline.clear();
    forgetBases();
}

void RecordingFile::close()
{
    if (m_database && m_database->canWrite() && !m_database->hasLostLock()) {
        // Leaves a single file, which can be read on another machine or from a read-only medium. SQLite refuses while
        // another process is reading; then the log stays and belongs to the file.
        QSqlQuery query(m_database->connection());
        query.exec(u"PRAGMA journal_mode = DELETE"_s);
    }
    m_database.reset();
}

void RecordingFile::reopen(Database::Mode mode)
{
    if (std::exchange(m_mode, mode) == mode && m_trouble != StoreTrouble::Locked)
        return;
    m_database.reset();
    m_retryAt = 0;
    m_hasTakenOver = true;
    forgetBases(); // the other copy may delete them
    m_session = 0;
    m_outline.clear();
    open();
}

bool RecordingFile::fill(const ChangeRows &given)
{
    if (given.rows.empty())
        return true;
    if (!open() || !m_database->canWrite() || !given.addTo(*m_database))
        return false;
    ++m_changesWritten;
    if (changes(given.to, std::numeric_limits<qint64>::max(), 1).empty())
        m_outline.clear(); // the newest change must tell the present state
    return true;
}

bool runStatement(QSqlQuery &query, const QString &statement, const QVariantList &values, QSqlError &error)
{
    bool isDone = query.prepare(statement);
    for (const QVariant &value : values)
        query.addBindValue(value);
    isDone = isDone && query.exec();
    if (!isDone)
        error = query.lastError();
    return isDone;
}

bool RecordingFile::run(QSqlQuery &query, const QString &statement, const QVariantList &values)
{
    return runStatement(query, statement, values, m_error);
}

Result<void> RecordingFile::prepareReading()
{
    if (!open())
        return Error{u"recording.unavailable"_s, m_detail};
    return {};
}

bool RecordingFile::write(const std::vector<RecordedItem> &items)
{
    if (items.empty())
        return true;
    takeTime(
        std::ranges::max(items, {}, [](const RecordedItem &item) { return item.utc(); }).utc().toMSecsSinceEpoch());
    if (!open() || !m_database->canWrite())
        return false;
    const std::tuple before(m_session, m_file, m_outline);
    QSqlQuery query(m_database->connection());
    bool isDone = run(query, u"BEGIN IMMEDIATE"_s);
    for (const RecordedItem &item : items) {
        isDone = isDone && write(item);
        if (!isDone)
            break;
    }
    m_prepared.clear();
    isDone = isDone && prune() && !m_database->hasLostLock() && run(query, u"COMMIT"_s);
    if (isDone) {
        m_trouble = StoreTrouble::None;
        m_detail.clear();
        return true;
    }
    const QSqlError error = m_error;
    query.exec(u"ROLLBACK"_s);
    query.clear(); // must happen before the file may be closed
    forgetBases();
    std::tie(m_session, m_file, m_outline) = before;
    suffer(error);
    return false;
}

/// Handles jumps of the clock, or a machine that was suspended. After a jump ahead, nothing is deleted until the clock
/// has stayed there for a while. Setting the clock back does not prolong the wait for a retry.
void RecordingFile::takeTime(qint64 utc)
{
    constexpr qint64 Jump = qint64(3600) * 1000;
    if (m_newest != 0 && (utc < m_newest || utc - m_newest > Jump)) {
        m_pruned = utc;
        if (m_retryAt != std::numeric_limits<qint64>::max())
            m_retryAt = std::min(m_retryAt, utc + RetryEvery);
    }
    m_newest = utc;
}

void RecordingFile::suffer(const QSqlError &error)
{
    m_trouble = storeTroubleOf(error);
    if (m_trouble == StoreTrouble::Damaged) {
        m_database.reset();
        if (const QString name = Database::setAside(m_path); !name.isEmpty()) {
            begin(name);
            m_trouble = StoreTrouble::None;
            m_detail.clear();
            return;
        }
        m_retryAt = m_newest + RetryEvery;
    }
    if (m_trouble == StoreTrouble::None)
        m_trouble = StoreTrouble::Unavailable;
    m_detail =
        m_trouble == StoreTrouble::Full ? noRoomFor(m_path) : u"%1 cannot be written: %2"_s.arg(m_path, error.text());
}

bool RecordingFile::write(const RecordedItem &item)
{
    return item.state    ? writeState(*item.state, item.flags)
           : item.answer ? writeAnswer(*item.answer)
           : item.past   ? writePast(*item.past)
                         : writeObservation(*item.observation);
}

QSqlQuery *RecordingFile::runPrepared(const QString &statement, const QVariantList &values)
{
    const auto [place, isNew] = m_prepared.try_emplace(statement, m_database->connection());
    QSqlQuery &query = place->second;
    if (isNew)
        return run(query, statement, values) ? &query : nullptr;
    for (int i = 0; i < values.size(); ++i)
        query.bindValue(i, values[i]);
    if (query.exec())
        return &query;
    m_error = query.lastError();
    return nullptr;
}

void RecordingFile::forgetBases()
{
    m_bases.clear();
    m_baseBytes = 0;
}

/// Makes this content the base for later content of the same origin.
void RecordingFile::setBase(const QString &place, qint64 id, const QByteArray &content, qsizetype alone)
{
    if (content.size() > LargestBase)
        return;
    if (m_baseBytes + content.size() > MostBases)
        forgetBases();
    Base &base = m_bases[place];
    m_baseBytes += content.size() - base.content.size();
    base = {.id = id, .content = content, .alone = alone};
}

/// Stores content and returns the id of its row; null for empty content; absent if it could not be written. `place` is
/// the origin that similar contents share; empty: none.
std::optional<QVariant> RecordingFile::keep(const QByteArray &content, const QString &place)
{
    if (content.isEmpty())
        return QVariant(QMetaType::fromType<qint64>());
    const QByteArray hash = hashOf(content);
    QSqlQuery *known = runPrepared(u"SELECT id FROM body WHERE hash = ?"_s, {hash});
    if (!known)
        return std::nullopt;
    if (known->next())
        return known->value(0);
    const auto [packed, base] = pack(content, place);
    const QSqlQuery *added =
        runPrepared(u"INSERT INTO body(hash, content, base) VALUES (?, ?, ?)"_s, {hash, packed, base});
    if (!added)
        return std::nullopt;
    const QVariant id = added->lastInsertId();
    if (!place.isEmpty() && base.isNull())
        setBase(place, id.toLongLong(), content, packed.size());
    return id;
}

/// Packs content relative to the base of its origin if that saves at least half.
RecordingFile::Packed RecordingFile::pack(const QByteArray &content, const QString &place) const
{
    if (const auto base = m_bases.find(place); base != m_bases.end()) {
        QByteArray packed = packedcontent::packed(content, base->second.content);
        if (!packed.isEmpty() && packed.size() * 2 <= base->second.alone)
            return {std::move(packed), base->second.id};
    }
    return {packedcontent::packed(content), QVariant(QMetaType::fromType<qint64>())};
}

/// The same for content stored in the entry itself. Its base is a row of `body` that only serves this purpose.
std::optional<RecordingFile::Packed> RecordingFile::packEntry(const QByteArray &content, const QString &place)
{
    Packed packed = pack(content, place);
    if (!packed.base.isNull())
        return packed;
    const std::optional<QVariant> id = keep(content, place);
    if (!id)
        return std::nullopt;
    return pack(content, place);
}

bool RecordingFile::writeAnswer(const RecordedAnswer &given)
{
    if (m_session == 0)
        return true; // before the first state, the cluster is unknown
    RecordedAnswer recorded = given;
    QByteArray body = std::exchange(bodyOf(recorded.answer.result), {});
    if (auto *http = std::get_if<HttpResult>(&recorded.answer.result)) {
        http->head = m_redaction.head(http->head);
        http->redirectTo = m_redaction.text(http->redirectTo);
        http->detail = m_redaction.text(http->detail);
        if ((recorded.probe == "config"_L1 && http->status == 200) || looksLikeConfiguration(body))
            body = exportedConfiguration(body, m_redaction).bytes;
        else if (recorded.probe == "config.client"_L1 || recorded.probe == "license.client"_L1)
            body = exportedClientConfiguration(body, m_redaction);
    }
    if (recorded.gossip)
        recorded.gossip->complaint = m_redaction.text(recorded.gossip->complaint);
    if (recorded.answer.result.index() != 1) // a port's answer has no known format in which to find secrets
        body = m_redaction.body(body);
    const auto shared = certificateOf(recorded.answer.result);
    const QString place = recorded.target + u'\n' + recorded.probe;
    const QByteArray bytes = toBytes(recorded, m_epoch);
    const QByteArray rest = m_people ? m_people->entry(bytes) : bytes;
    const std::optional<QVariant> bodyId = keep(m_people ? m_people->body(recorded.probe, body) : body, place);
    const std::optional<QVariant> certificateId = keep(shared ? toBytes(*shared) : QByteArray(), {});
    const std::optional<Packed> head = packEntry(rest, place + u"\nhead"_s);
    if (!bodyId || !certificateId || !head)
        return false;
    return runPrepared(
        u"INSERT INTO entry(session, utc, kind, target, probe, alternative, content, base, body, certificate, at) "
        "VALUES (?, ?, 0, ?, ?, ?, ?, ?, ?, ?, ?)"_s,
        {m_session, recorded.answer.utc.toMSecsSinceEpoch(), recorded.target, recorded.probe,
         static_cast<qint64>(recorded.answer.alternative), head->content, head->base, *bodyId, *certificateId,
         nanoseconds(recorded.answer.at)});
}

bool RecordingFile::writeObservation(const RecordedObservation &given)
{
    if (m_session == 0)
        return true;
    RecordedObservation recorded = given;
    hideSecrets(recorded, m_redaction);
    const Outcome &outcome = recorded.observation.outcome;
    const QByteArray bytes = toBytes(recorded, m_epoch);
    const std::optional<Packed> content =
        packEntry(m_people ? m_people->entry(bytes) : bytes, recorded.target + u'\n' + recorded.probe + u"\nseen"_s);
    if (!content)
        return false;
    QSqlQuery query(m_database->connection());
    return run(
        query,
        u"INSERT INTO entry(session, utc, kind, target, probe, content, base, at) VALUES (?, ?, 2, ?, ?, ?, ?, ?)"_s,
        {m_session, outcome.utc.toMSecsSinceEpoch(), recorded.target, recorded.probe, content->content, content->base,
         nanoseconds(outcome.at)});
}

bool RecordingFile::writePast(const RecordedBaseline &recorded)
{
    // An unsound history comes from impossible figures, and no reader would accept it.
    if (m_session == 0 || !recorded.memory.isSound())
        return true;
    const std::optional<Packed> content = packEntry(toBytes(recorded.memory, m_epoch), recorded.target + u"\n\npast"_s);
    if (!content)
        return false;
    QSqlQuery query(m_database->connection());
    return run(
        query, u"INSERT INTO entry(session, utc, kind, target, content, base, at) VALUES (?, ?, 3, ?, ?, ?, ?)"_s,
        {m_session, recorded.utc.toMSecsSinceEpoch(), recorded.target, content->content, content->base, qint64(0)});
}

bool RecordingFile::writeState(const ClusterState &state, int flags)
{
    const qint64 utc = state.utc.toMSecsSinceEpoch();
    QSqlQuery query(m_database->connection());
    if (m_session == 0 || m_file != state.file) {
        if (m_epoch == TimePoint())
            m_epoch = state.at;
        const QByteArray file = plainFile(*state.file);
        if (!run(query, u"INSERT INTO session(utc, retries, file) VALUES (?, ?, ?)"_s,
                 {state.startedAt.toMSecsSinceEpoch(), m_options.retries,
                  qCompress(m_people ? m_people->clusterFile(file) : file)}))
            return false;
        m_session = query.lastInsertId().toLongLong();
        m_file = state.file;
        forgetBases();
    }
    // A replay lacks the answers from before a takeover, so it must not judge until all have come again.
    if (std::exchange(m_hasTakenOver, false))
        m_completeAt = state.at + 2 * state.file->interval + state.file->retryAfter;
    flags |= (state.isFirstSweep || state.at < m_completeAt ? WasFirstSweep : 0) | (state.isPaused ? WasPaused : 0);
    // With every snapshot, so that a replay can begin anywhere. Older programs do not look at this content.
    std::optional<Packed> work = Packed{};
    if (!state.plannedWork.isEmpty()) {
        const QByteArray json = QJsonDocument(toJson(state.plannedWork)).toJson(QJsonDocument::Compact);
        work = packEntry(m_people ? m_people->work(json) : json, u"\n\nwork"_s);
    }
    if (!work ||
        !runPrepared(u"INSERT INTO entry(session, utc, kind, at, flags, content, base) VALUES (?, ?, 1, ?, ?, ?, ?)"_s,
                     {m_session, utc, nanoseconds(state.at), flags, work->content, work->base}))
        return false;
    if (state.isFirstSweep || (flags & LeadsIn) != 0)
        return true;
    QString outline = outlineOf(state);
    if (outline == m_outline)
        return true;
    m_outline = std::move(outline);
    ++m_changesWritten;
    QString verdict = m_redaction.text(verdictOf(state));
    QByteArray content = outlineToBytes(state, m_redaction);
    if (m_people)
        content = m_people->change(content, verdict);
    return run(query, u"INSERT INTO change(session, utc, state, verdict, content) VALUES (?, ?, ?, ?, ?)"_s,
               {m_session, utc, stateName(state.confirmedState()), verdict, qCompress(content)});
}

qint64 RecordingFile::nanoseconds(TimePoint at) const
{
    return std::chrono::duration_cast<std::chrono::nanoseconds>(at - m_epoch).count();
}

/// The size without free pages, which will be reused; absent if unknown.
std::optional<qint64> RecordingFile::bytesInUse()
{
    QSqlQuery query(m_database->connection());
    if (!run(query, u"SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, "
                    "pragma_freelist_count, pragma_page_size"_s) ||
        !query.next())
        return std::nullopt;
    return query.value(0).toLongLong();
}

bool RecordingFile::removeEntries(qint64 before)
{
    const QString unused = u"NOT EXISTS (SELECT 1 FROM entry WHERE entry.body = body.id) AND NOT EXISTS (SELECT 1 FROM "
                           "entry WHERE entry.certificate = body.id)"_s;
    QSqlQuery query(m_database->connection());
    const bool isDone =
        run(query, u"DELETE FROM entry WHERE utc < ? AND (kind <> 3 OR utc < ?)"_s, {before, before - PastStays}) &&
        // First rows that have a base, then bases that are no longer used.
        run(query, u"DELETE FROM body WHERE base IS NOT NULL AND "_s + unused) &&
        run(query, u"DELETE FROM body WHERE "_s + unused +
                       u" AND NOT EXISTS (SELECT 1 FROM entry WHERE entry.base = body.id) AND NOT EXISTS (SELECT 1 "
                       "FROM body AS other WHERE other.base = body.id)"_s);
    // Deleted ids may be reused, so forget bases that are gone.
    for (auto base = m_bases.begin(); isDone && base != m_bases.end();) {
        if (!run(query, u"SELECT 1 FROM body WHERE id = ?"_s, {base->second.id}))
            return false;
        const bool isThere = query.next();
        if (!isThere)
            m_baseBytes -= base->second.content.size();
        base = isThere ? std::next(base) : m_bases.erase(base);
    }
    return isDone &&
           // Sessions are in the same order as their entries.
           run(query,
               u"DELETE FROM session WHERE id <> ? AND id < coalesce((SELECT session FROM entry ORDER BY id LIMIT 1), "
               "?) AND id NOT IN (SELECT session FROM change)"_s,
               {m_session, m_session});
}

/// Deletes the oldest eighth of the changes up to `last`, except the newest one, which gives the current state.
/// `isDone`: there were none left to delete.
bool RecordingFile::removeChanges(qint64 last, bool &isDone)
{
    const QString old = u"FROM change WHERE utc < ? AND id < (SELECT max(id) FROM change)"_s;
    QSqlQuery query(m_database->connection());
    if (!run(query, u"SELECT count(*) "_s + old, {last}) || !query.next())
        return false;
    const qint64 count = query.value(0).toLongLong();
    isDone = count == 0;
    if (isDone)
        return true;
    if (!run(query, u"SELECT utc "_s + old + u" ORDER BY utc LIMIT 1 OFFSET ?"_s, {last, count / 8}) || !query.next())
        return false;
    const qint64 to = query.value(0).toLongLong();
    query.finish();
    return run(query, u"DELETE "_s + old + u" AND utc <= ?"_s, {last, to}) && run(query, u"DELETE FROM gone"_s) &&
           run(query, u"INSERT INTO gone VALUES (?)"_s, {to});
}

void RecordingFile::setAgeLimit(qint64 limit)
{
    if (std::exchange(m_ageLimit, limit) == 0)
        m_pruned = 0; // a short watch must delete old answers too
}

bool RecordingFile::prune()
{
    if (m_newest - m_pruned < PruneEvery)
        return true;
    QSqlQuery query(m_database->connection());
    qint64 agedUntil = std::min(m_newest, m_ageLimit);
    // takeTime() cannot see a jump between two watches.
    if (std::exchange(m_pruned, m_newest) == 0 &&
        run(query, u"SELECT utc FROM entry WHERE session <> ? ORDER BY id DESC LIMIT 1"_s, {m_session}) &&
        query.next() && query.value(0).toLongLong() < agedUntil - LongestPlausibleGap.count())
        agedUntil = std::max<qint64>(0, query.value(0).toLongLong());
    const qint64 oldestChange = agedUntil - qint64(m_options.changes.count());
    if (!run(query, u"DELETE FROM change WHERE utc < ?"_s, {oldestChange}) ||
        !run(query, u"DELETE FROM gone WHERE utc < ?"_s, {oldestChange}))
        return false;
    qint64 oldest = agedUntil - qint64(m_options.answers.count());
    if (!removeEntries(oldest))
        return false;
    std::optional<qint64> bytes = bytesInUse();
    if (!run(query, u"SELECT min(utc) FROM entry WHERE kind <> 3"_s) || !query.next())
        return false;
    oldest = query.value(0).toLongLong();
    query.finish();
    // Deletes an eighth of the time range at a time, but never the last hour.
    const qint64 last = m_newest - qint64(3600) * 1000;
    while (bytes && *bytes > m_options.mostBytes && oldest < last) {
        oldest = std::min(last, oldest + std::max<qint64>((m_newest - oldest) / 8, PruneEvery));
        if (!removeEntries(oldest))
            return false;
        bytes = bytesInUse();
    }
    bool areDone = false;
    while (bytes && *bytes > m_options.mostBytes && !areDone) {
        if (!removeChanges(last, areDone))
            return false;
        bytes = bytesInUse();
    }
    return bytes.has_value();
}

} // namespace rollcall
