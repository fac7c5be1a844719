// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/samples/SampleStore.h"

#include "history/samples/SampleFile.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::size_t LargestBatch = 4000;
constexpr qint64 RetryMs = 10'000;

} // namespace

/// Owns the file on the store's thread.
class SampleStore::Worker
{
public:
    Worker(SampleStore *store, Options options)
        : m_store(store),
          m_link(store->m_thread.owner()),
          m_post(store->m_thread.poster()),
          m_options(std::move(options))
    {}

    void open()
    {
        m_file.reset();
        auto file = SampleFile::open(m_options.path, m_options.retention, m_options.beforeWrite, m_mode);
        if (!file) {
            report(storeTroubleOf(file.error()), file.error().message);
            return;
        }
        m_file = std::move(file).value();
        m_file->setAgeLimit(m_ageLimit);
        report(m_file->database().trouble(), m_file->database().detail());
    }

    void reopen(Database::Mode mode)
    {
        if (std::exchange(m_mode, mode) == mode && m_status.trouble != StoreTrouble::Locked)
            return;
        finish();
        open();
    }

    bool fill(const SampleExcerpt &excerpt, qint64 now)
    {
        return m_file && m_file->database().canWrite() && m_file->fill(excerpt, now);
    }

    void add(std::vector<Sample> &&samples, std::vector<HistoryEvent> &&events)
    {
        // Another copy of the program stores the same samples. Keeping them would duplicate them
        // once this copy takes over.
        if (!isOwnFile())
            return;
        m_waiting.insert(m_waiting.end(), std::make_move_iterator(samples.begin()),
                         std::make_move_iterator(samples.end()));
        if (m_waiting.size() > m_options.mostWaiting)
            m_waiting.erase(m_waiting.begin(), m_waiting.end() - static_cast<std::ptrdiff_t>(m_options.mostWaiting));
        m_events.insert(m_events.end(), std::make_move_iterator(events.begin()), std::make_move_iterator(events.end()));
        if (m_events.size() > m_options.mostWaiting)
            m_events.erase(m_events.begin(), m_events.end() - static_cast<std::ptrdiff_t>(m_options.mostWaiting));
    }

    void rename(const QString &former, const QString &name)
    {
        finish();
        if (m_file && m_file->database().canWrite())
            m_file->rename(former, name);
    }

    void afterStoring(const std::function<void()> &work) { m_afterStoring = isOwnFile() ? work : nullptr; }

    void flush(qint64 now)
    {
        if (m_file && m_file->database().hasLostLock()) {
            m_waiting.clear();
            m_events.clear();
            m_afterStoring = nullptr;
            open();
        }
        if (m_status.trouble != StoreTrouble::None) {
            // If the clock was set back, do not wait longer than one interval.
            if (now < m_retryAt && m_retryAt - now <= RetryMs)
                return;
            m_retryAt = now + RetryMs;
            // Retrying does not repair a damaged file or help with one from a newer version.
            if (m_status.trouble == StoreTrouble::Damaged || m_status.trouble == StoreTrouble::TooNew)
                return;
            if (!m_file || !m_file->database().canWrite()) {
                open();
                if (m_status.trouble == StoreTrouble::Locked) // by what the writer has added
                    m_link.post([store = m_store] { Q_EMIT store->grown(); });
                if (m_status.trouble != StoreTrouble::None)
                    return;
            }
        }
        const bool hasNew = !m_waiting.empty() || !m_events.empty();
        if (hasNew && !m_file->append(m_waiting, m_events)) {
            suffer(now);
            return;
        }
        noteStored();
        m_link.post([store = m_store, now, hasNew] {
            Q_EMIT store->flushed(now);
            if (hasNew && std::abs(now - store->m_lastGrown) >= 1000) {
                store->m_lastGrown = now;
                Q_EMIT store->grown();
            }
        });
        m_tidyNow = now;
        if (!m_isTidying)
            tidy();
    }

    void setRetention(const Retention &retention)
    {
        m_options.retention = retention;
        if (m_file)
            m_file->setRetention(retention);
    }

    void setAgeLimit(qint64 limit)
    {
        m_ageLimit = limit;
        if (m_file)
            m_file->setAgeLimit(limit);
    }

    /// Writes pending data one last time. Tidying is left to the next start.
    void finish()
    {
        if (m_waiting.empty() && m_events.empty() && !m_afterStoring)
            return;
        if (!m_file && m_status.trouble == StoreTrouble::Full)
            open();
        if (m_file && m_file->database().canWrite() && m_file->append(m_waiting, m_events))
            noteStored();
    }

    SeriesAnswer read(const SeriesQuery &query)
    {
        if (m_file) {
            SeriesAnswer answer = m_file->read(query, m_waiting, m_events);
            report(m_status.trouble, m_status.detail); // it may have run into damage
            return answer;
        }
        SeriesAnswer answer;
        for (const SeriesKey &key : query.keys)
            answer.lines.push_back({.key = key, .tier = Tier::Raw, .points = {}});
        return answer;
    }

    std::vector<SeriesInfo> catalogue() { return m_file ? m_file->catalogue() : std::vector<SeriesInfo>(); }

private:
    bool isOwnFile() const
    {
        return m_status.trouble != StoreTrouble::Locked && m_status.trouble != StoreTrouble::TooNew;
    }

    void noteStored()
    {
        m_waiting.clear();
        m_events.clear();
        if (const auto work = std::exchange(m_afterStoring, nullptr))
            work();
    }

    /// Runs one slice. The next one is queued behind everything requested in the meantime.
    void tidy()
    {
        m_isTidying = false;
        if (!m_file || !m_file->database().canWrite())
            return;
        const SampleFile::Tidied tidied = m_file->tidy(m_tidyNow);
        if (tidied == SampleFile::Tidied::Failed) {
            suffer(m_tidyNow);
            return;
        }
        report(StoreTrouble::None, {});
        if (tidied != SampleFile::Tidied::All) {
            m_isTidying = true;
            m_post([this] { goOnTidying(); });
            return;
        }
        m_link.post([store = m_store, now = m_tidyNow] { Q_EMIT store->tidied(now); });
    }

    void goOnTidying()
    {
        // A write may have failed since the last slice. A slice that succeeds would hide that.
        if (m_status.trouble == StoreTrouble::None)
            tidy();
        else
            m_isTidying = false;
    }

    void suffer(qint64 now)
    {
        m_retryAt = now + RetryMs;
        StoreTrouble trouble = storeTroubleOf(m_file->error());
        if (trouble == StoreTrouble::None)
            trouble = StoreTrouble::Unavailable;
        const QString what = trouble == StoreTrouble::Full ? noRoomFor(m_options.path)
                             : trouble == StoreTrouble::Damaged
                                 ? u"%1 is damaged: move it away and start the program again"_s.arg(m_options.path)
                                 : u"%1 cannot be written"_s.arg(m_options.path);
        report(trouble, what + u" ("_s + m_file->error().text() + u")"_s);
    }

    void report(StoreTrouble trouble, const QString &detail)
    {
        StoreFile::Status status{trouble, detail, m_file ? m_file->database().note() : m_status.note};
        if (m_file && status.note.isEmpty() && trouble != StoreTrouble::Damaged)
            status.note = m_file->damage();
        if (status == m_status)
            return;
        m_status = status;
        m_link.post([store = m_store, status] { store->report(status); });
    }

    SampleStore *m_store; ///< only for calls through m_link
    Job::Link m_link;
    StoreThread::Post m_post;
    Options m_options;
    Database::Mode m_mode = Database::Mode::Write;
    std::unique_ptr<SampleFile> m_file;
    std::vector<Sample> m_waiting;
    std::vector<HistoryEvent> m_events;
    std::function<void()> m_afterStoring;
    StoreFile::Status m_status;
    qint64 m_ageLimit = std::numeric_limits<qint64>::max();
    qint64 m_retryAt = 0;
    qint64 m_tidyNow = 0;
    bool m_isTidying = false; ///< a slice is queued
};

SampleStore::SampleStore(Options options, QObject *parent)
    : SeriesSource(parent), m_worker(m_thread.make<Worker>(this, std::move(options)))
{
    post([](Worker &worker) { worker.open(); });
}

SampleStore::~SampleStore()
{
    sendBatch();
    post([](Worker &worker) { worker.finish(); });
}

void SampleStore::post(std::function<void(Worker &)> work)
{
    m_thread.post([worker = m_worker, work = std::move(work)] { work(*worker); });
}

void SampleStore::sendBatch()
{
    if (m_batch.empty() && m_events.empty())
        return;
    const auto samples = std::make_shared<std::vector<Sample>>(std::exchange(m_batch, {}));
    const auto events = std::make_shared<std::vector<HistoryEvent>>(std::exchange(m_events, {}));
    post([samples, events](Worker &worker) { worker.add(std::move(*samples), std::move(*events)); });
}

void SampleStore::add(std::vector<Sample> samples)
{
    m_batch.insert(m_batch.end(), std::make_move_iterator(samples.begin()), std::make_move_iterator(samples.end()));
    if (m_batch.size() >= LargestBatch)
        sendBatch();
}

void SampleStore::add(HistoryEvent event)
{
    m_events.push_back(std::move(event));
}

void SampleStore::flush(qint64 nowMs)
{
    sendBatch();
    post([nowMs](Worker &worker) { worker.flush(nowMs); });
}

void SampleStore::rename(const QString &former, const QString &name)
{
    sendBatch();
    post([former, name](Worker &worker) { worker.rename(former, name); });
}

void SampleStore::afterStoring(std::function<void()> work)
{
    sendBatch();
    post([work = std::move(work)](Worker &worker) { worker.afterStoring(work); });
}

void SampleStore::setRetention(const Retention &retention)
{
    post([retention](Worker &worker) { worker.setRetention(retention); });
}

void SampleStore::setAgeLimit(qint64 limit)
{
    post([limit](Worker &worker) { worker.setAgeLimit(limit); });
}

void SampleStore::reopen(Database::Mode mode)
{
    sendBatch();
    post([mode](Worker &worker) { worker.reopen(mode); });
}

Job SampleStore::fill(const SampleExcerpt &excerpt, qint64 nowMs, std::function<void(bool &&)> done)
{
    return m_thread.ask<bool>([worker = m_worker, excerpt, nowMs] { return worker->fill(excerpt, nowMs); },
                              std::move(done));
}

Job SampleStore::read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done)
{
    sendBatch(); // makes earlier samples visible to the query
    return m_thread.ask<SeriesAnswer>([worker = m_worker, query = std::move(query)] { return worker->read(query); },
                                      std::move(done));
}

Job SampleStore::catalogue(std::function<void(std::vector<SeriesInfo> &&)> done)
{
    sendBatch();
    return m_thread.ask<std::vector<SeriesInfo>>([worker = m_worker] { return worker->catalogue(); }, std::move(done));
}

void SampleStore::report(const StoreFile::Status &status)
{
    m_status = status;
    Q_EMIT troubleChanged();
}

} // namespace rollcall
