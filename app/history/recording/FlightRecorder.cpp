// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/recording/FlightRecorder.h"

#include "history/recording/ChangeRows.h"
#include "history/recording/RecordingQueries.h"

#include <QDir>
#include <QFileInfo>
#include <QMutex>
#include <QTemporaryFile>
#include <algorithm>
#include <deque>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t MostQueued = 20000;
constexpr std::size_t MostWaiting = 64;
constexpr int RetriedAtOnce = 16;
/// In milliseconds.
constexpr qint64 GapIsTold = 3'600'000;
constexpr qint64 BetweenGaps = 60'000;
constexpr qint64 MostQueuedBytes = qint64(128) * 1024 * 1024;

} // namespace

struct FlightRecorder::Queue
{
    QMutex mutex;
    std::vector<RecordedItem> items;
    qint64 bytes = 0;
    bool isDue = false; ///< the worker has been woken
};

/// Lives on the recorder's thread.
class FlightRecorder::Worker
{
public:
    Worker(FlightRecorder &owner, const QString &path, Options options, std::shared_ptr<Queue> queue)
        : m_owner(&owner), m_link(owner.m_thread.owner()), m_file(path, options), m_queue(std::move(queue))
    {}

    void drain()
    {
        std::vector<RecordedItem> items;
        {
            const QMutexLocker lock(&m_queue->mutex);
            items.swap(m_queue->items);
            m_queue->bytes = 0;
            m_queue->isDue = false;
        }
        const bool isWritten = writeBacklog() && m_file.write(items);
        say(); // report the cause before the losses
        // Entries are not lost if another copy of the program writes them.
        if (!isWritten && m_file.trouble() != StoreTrouble::Locked)
            std::ranges::move(items, std::back_inserter(m_backlog));
        trimBacklog();
        if (const qint64 mark = m_file.changeMark(); std::exchange(m_saidChanges, mark) != mark)
            m_link.post([owner = m_owner] { Q_EMIT owner->changed(); });
    }

    /// The file, after writing everything that is queued.
    RecordingFile &file()
    {
        drain();
        return m_file;
    }

    void setAgeLimit(qint64 limit) { m_file.setAgeLimit(limit); }

    void close()
    {
        drain();
        m_file.close();
    }

    /// Reports a changed status of the file.
    void say()
    {
        if (m_file.trouble() == m_said && m_file.detail() == m_saidDetail && m_file.note() == m_saidNote)
            return;
        m_said = m_file.trouble();
        m_saidDetail = m_file.detail();
        m_saidNote = m_file.note();
        m_link.post([owner = m_owner, trouble = m_said, detail = m_saidDetail, note = m_saidNote] {
            owner->report(trouble, detail, note);
        });
    }

private:
    /// A few at a time, so that an attempt costs little while the disk is still full.
    bool writeBacklog()
    {
        while (!m_backlog.empty()) {
            const auto end = std::ranges::next(m_backlog.begin(), RetriedAtOnce, m_backlog.end());
            if (!m_file.write(std::vector(m_backlog.begin(), end)))
                return false;
            m_backlog.erase(m_backlog.begin(), end);
        }
        return true;
    }

    /// Keeps the newest entries while the disk is full, and reports the others as lost.
    void trimBacklog()
    {
        const std::size_t most = m_file.trouble() == StoreTrouble::Full ? MostQueued : 0;
        std::size_t lost = m_backlog.size();
        for (qint64 bytes = 0; lost > 0 && m_backlog.size() - lost < most && bytes < MostQueuedBytes / 2;)
            bytes += m_backlog[--lost].size();
        if (lost == 0)
            return;
        m_link.post([owner = m_owner, lost, utc = m_backlog[lost - 1].utc()] { owner->lose(qint64(lost), utc); });
        m_backlog.erase(m_backlog.begin(), m_backlog.begin() + std::ptrdiff_t(lost));
    }

    FlightRecorder *m_owner; ///< only for calls through m_link
    Job::Link m_link;
    RecordingFile m_file;
    std::shared_ptr<Queue> m_queue;
    std::deque<RecordedItem> m_backlog;
    StoreTrouble m_said = StoreTrouble::None;
    QString m_saidDetail;
    QString m_saidNote;
    qint64 m_saidChanges = 0;
};

FlightRecorder::FlightRecorder(QString path, Options options, QObject *parent)
    : QObject(parent),
      m_path(std::move(path)),
      m_queue(std::make_shared<Queue>()),
      m_worker(m_thread.make<Worker>(*this, m_path, options, m_queue))
{}

FlightRecorder::~FlightRecorder()
{
    // Cancel exports first, because the log cannot be merged into the file while it is being read.
    m_exports.reset();
    m_thread.post([worker = m_worker] { worker->close(); });
}

/// Whether only a full disk or a quota is in the way. SQLite cannot even read then, so the header tells the file's
/// kind.
static bool lacksSpace(const QFileInfo &file)
{
    constexpr qsizetype Needed = qsizetype{128} * 1024;
    if (file.size() > 0 && !recording::hasHeader(file.filePath()))
        return false;
    QTemporaryFile trial(file.absoluteFilePath());
    return QFileInfo(file.absolutePath()).isWritable() &&
           !(trial.open() && trial.write(QByteArray(Needed, 'x')) == Needed && trial.flush());
}

Result<void> FlightRecorder::prepare(const QString &path)
{
    const QFileInfo file(path);
    const auto refused = [&path](const QString &why) {
        return Error{u"recording.refused"_s, u"%1: %2"_s.arg(path, why)};
    };
    if (file.exists() && !file.isFile())
        return refused(u"it is not a file"_s);
    if (!file.absoluteDir().exists())
        return refused(u"there is no such folder"_s);
    if (lacksSpace(file))
        return Error{u"recording.no_space"_s, u"%1: there is no space left"_s.arg(path)};
    if (file.exists() && file.size() > 0) {
        const auto known = Database::open(path, recordingSchema(), Database::Mode::ReadOnly);
        if (!known)
            return refused(u"it is no recording that this version can go on with, and is left as it is"_s);
    }
    const auto opened = Database::open(path, recordingSchema(), Database::Mode::Write);
    if (!opened)
        return opened.error();
    if (!opened.value()->canWrite())
        return refused(opened.value()->detail());
    return {};
}

void FlightRecorder::answered(const Answer &answer, const Observation &observation, const QString &target)
{
    push({.answer = recorded(answer, observation, target), .observation = {}, .state = {}, .past = {}});
}

void FlightRecorder::observed(const Observation &observation, const QDateTime &, const QString &target)
{
    push({.answer = {}, .observation = recorded(observation, target), .state = {}, .past = {}});
}

void FlightRecorder::published(const ClusterStatePtr &state)
{
    push({.answer = {}, .observation = {}, .state = state, .past = {}});
    if (m_trouble != StoreTrouble::Full) // losses from the backlog are older than this snapshot
        tellGap(state->utc);
}

void FlightRecorder::remembered(const GoroutineTracker &past, const QDateTime &utc, const QString &target)
{
    push({.answer = {},
          .observation = {},
          .state = {},
          .past = std::make_shared<const RecordedBaseline>(RecordedBaseline{target, utc, past.memory()})});
}

void FlightRecorder::push(RecordedItem &&item)
{
    bool wakes = false;
    bool isLost = false;
    QDateTime lostAt;
    {
        const QMutexLocker lock(&m_queue->mutex);
        isLost = m_queue->items.size() >= MostQueued || m_queue->bytes > MostQueuedBytes;
        // A few answers can wait for the snapshot that follows them.
        const bool isWorthIt =
            item.state || m_queue->items.size() >= MostWaiting || m_queue->bytes > MostQueuedBytes / 16;
        wakes = isWorthIt && !std::exchange(m_queue->isDue, true);
        if (isLost) {
            lostAt = item.utc();
        } else {
            m_queue->bytes += item.size();
            m_queue->items.push_back(std::move(item));
        }
    }
    if (isLost)
        lose(1, lostAt);
    if (wakes)
        m_thread.post([worker = m_worker] { worker->drain(); });
}

void FlightRecorder::lose(qint64 count, const QDateTime &utc)
{
    m_lost += count;
    if (!m_gap)
        m_gap = Gap{.count = 0, .first = utc, .last = utc, .toldAt = {}, .told = 0};
    m_gap->count += count;
    m_gap->last = utc;
    tellGap(utc);
}

/// Reports a gap at limited intervals, because it may grow with every answer. Also reports its end.
void FlightRecorder::tellGap(const QDateTime &now)
{
    if (!m_gap)
        return;
    // The clock may have been set back.
    const auto since = [&now](const QDateTime &utc) { return std::abs(utc.msecsTo(now)); };
    if (since(m_gap->last) >= GapIsTold) {
        m_gap.reset();
        Q_EMIT troubleChanged();
    } else if (m_gap->told != m_gap->count && (m_gap->told == 0 || since(m_gap->toldAt) >= BetweenGaps)) {
        m_gap->told = m_gap->count;
        m_gap->toldAt = now;
        Q_EMIT troubleChanged();
    }
}

QString FlightRecorder::note() const
{
    if (!m_gap)
        return m_note;
    const QString lost = u"the recording has a gap: %1 entries could not be written in time, from %2 to %3"_s.arg(
        QString::number(m_gap->count), m_gap->first.toString(Qt::ISODate), m_gap->last.toString(Qt::ISODate));
    return m_note.isEmpty() ? lost : m_note + u"; "_s + lost;
}

Job FlightRecorder::exportTo(const QString &path, const QDateTime &from, const QDateTime &to,
                             std::function<void(Result<void> &&)> done, std::shared_ptr<ExportProgress> progress)
{
    if (!progress)
        progress = std::make_shared<ExportProgress>();
    if (!m_exports)
        m_exports.emplace();
    Job job = m_exports->startJob();
    job.onCancel([progress] { progress->isCancelled = true; });
    const auto reply = job.replyTo(std::move(done));
    const auto copy = [=, recording = m_path] {
        reply.send(exportSharedRecording(recording, path, from.toMSecsSinceEpoch(), to.toMSecsSinceEpoch(), *progress));
    };
    // Write everything that is queued first.
    m_thread.post([worker = m_worker, reply, copy, startExport = m_exports->poster()] {
        Result<void> ready = worker->file().prepareReading();
        worker->say();
        ready ? startExport(copy) : reply.send(std::move(ready));
    });
    return job;
}

Job FlightRecorder::readChanges(qint64 from, qint64 to, int most, std::function<void(std::vector<StateChange> &&)> done)
{
    return m_thread.ask<std::vector<StateChange>>(
        [worker = m_worker, from, to, most] {
            std::vector<StateChange> changes = worker->file().changes(from, to, most);
            worker->say();
            return changes;
        },
        std::move(done));
}

Job FlightRecorder::readOutline(const QDateTime &from, const QDateTime &to, Milliseconds shortestGap,
                                std::function<void(RecordingOutline &&)> done)
{
    return m_thread.ask<RecordingOutline>(
        [worker = m_worker, from, to, shortestGap] { return worker->file().outline(from, to, shortestGap); },
        std::move(done));
}

Job FlightRecorder::readSpan(std::function<void(RecordedSpan &&)> done)
{
    return m_thread.ask<RecordedSpan>(
        [worker = m_worker] {
            RecordedSpan span = worker->file().span();
            worker->say();
            return span;
        },
        std::move(done));
}

void FlightRecorder::reopen(Database::Mode mode)
{
    m_thread.post([worker = m_worker, mode] {
        worker->file().reopen(mode);
        worker->say();
    });
}

void FlightRecorder::setAgeLimit(qint64 limit)
{
    m_thread.post([worker = m_worker, limit] { worker->setAgeLimit(limit); });
}

Job FlightRecorder::fill(const ChangeRows &changes, std::function<void(bool &&)> done)
{
    return m_thread.ask<bool>(
        [worker = m_worker, changes] {
            const bool isDone = worker->file().fill(changes);
            worker->drain();
            return isDone;
        },
        std::move(done));
}

void FlightRecorder::report(StoreTrouble trouble, const QString &detail, const QString &note)
{
    m_trouble = trouble;
    m_detail = detail;
    m_note = note;
    Q_EMIT troubleChanged();
}

} // namespace rollcall
