// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/replay/MomentReader.h"

#include "watch/replay/ShortReplay.h"

namespace rollcall {

using namespace Qt::StringLiterals;

/// Lives on the reader's thread.
class MomentReader::Worker
{
public:
    explicit Worker(QString path)
        : m_replay(std::move(path), std::chrono::minutes(15), [this] { return m_job.isOver(); })
    {}

    void read(const QDateTime &utc, TargetId target, const Job::Reply<Result<RecordedMoment>> &reply)
    {
        m_job = reply;
        if (!reply.isOver())
            reply.send(m_replay.read(utc, target));
    }

private:
    Job::Link m_job;
    ShortReplay m_replay;
};

MomentReader::MomentReader(const QString &path, QObject *parent)
    : QObject(parent), m_worker(m_thread.make<Worker>(path))
{}

Job MomentReader::read(const QDateTime &utc, TargetId target, std::function<void(Result<RecordedMoment> &&)> done)
{
    Job job = m_thread.startJob();
    m_thread.post(
        [worker = m_worker, utc, target, reply = job.replyTo(std::move(done))] { worker->read(utc, target, reply); });
    return job;
}

} // namespace rollcall
