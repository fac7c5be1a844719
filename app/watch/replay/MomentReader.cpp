// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/replay/MomentReader.h"

#include "history/StoreThread.h"

namespace rollcall {

using namespace Qt::StringLiterals;

/// Lives on the reader's thread.
class MomentReader::Worker final : public QObject
{
public:
    Worker(QString path, const std::atomic<unsigned> &latest) : m_path(std::move(path)), m_latest(latest) {}

    Result<RecordedMoment> read(unsigned request, const QDateTime &utc, TargetId target)
    {
        constexpr qint64 LeadInSeconds = qint64(15) * 60;
        RecordedMoment moment{utc, {}, target, {}};
        m_request = request;
        if (request != m_latest)
            return moment;
        // Put back after success only: an interrupted replay may have skipped an entry.
        std::unique_ptr<Replay> replay = std::move(m_replay);
        if (!replay || utc < m_at || m_at.secsTo(utc) > LeadInSeconds) {
            auto opened =
                Replay::openFrom(m_path, utc.addSecs(-LeadInSeconds), [this] { return m_request != m_latest; });
            if (!opened)
                return opened.error();
            replay = std::move(opened).value();
        }
        for (bool hasMore = true; hasMore;) {
            const Result<bool> went = replay->next(utc);
            if (!went)
                return went.error();
            hasMore = went.value();
        }
        auto answers = replay->lastAnswers(target);
        if (!answers)
            return answers.error();
        moment.state = replay->state();
        moment.answers = std::move(answers).value();
        m_replay = std::move(replay);
        m_at = utc;
        return moment;
    }

private:
    QString m_path;
    const std::atomic<unsigned> &m_latest;
    unsigned m_request = 0;
    std::unique_ptr<Replay> m_replay;
    QDateTime m_at; ///< where m_replay stands
};

MomentReader::MomentReader(const QString &path, QObject *parent) : QObject(parent), m_worker(new Worker(path, m_latest))
{
    m_thread.setObjectName(u"moment"_s);
    m_worker->moveToThread(&m_thread);
    // SQLite's connection must be closed on the thread that opened it.
    connect(&m_thread, &QThread::finished, m_worker, &QObject::deleteLater);
    m_thread.start();
}

MomentReader::~MomentReader()
{
    cancel();
    m_thread.quit();
    m_thread.wait();
}

void MomentReader::read(const QDateTime &utc, TargetId target, std::function<void(Result<RecordedMoment> &&)> done)
{
    const unsigned request = ++m_latest;
    askWorker<Result<RecordedMoment>>(
        this, m_worker, this, [worker = m_worker, request, utc, target] { return worker->read(request, utc, target); },
        [this, request, done = std::move(done)](Result<RecordedMoment> &&moment) {
            if (request == m_latest)
                done(std::move(moment));
        });
}

} // namespace rollcall
