// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/Job.h"

#include <QMutex>

namespace rollcall {

struct Job::Shared
{
    QMutex mutex;
    Receiver *receiver = nullptr; ///< only the job's thread changes it
};

/// Exists while the job runs. Qt discards the calls that were posted to it when it is destroyed.
class Job::Receiver final : public QObject
{
public:
    explicit Receiver(QObject *source) : QObject(source) { shared->receiver = this; }
    ~Receiver() override
    {
        if (stop)
            stop();
        const QMutexLocker lock(&shared->mutex);
        shared->receiver = nullptr;
    }

    const std::shared_ptr<Shared> shared = std::make_shared<Shared>();
    std::shared_ptr<void> done;
    std::function<void()> stop;
};

bool Job::Link::isOver() const
{
    if (!m_shared)
        return true;
    const QMutexLocker lock(&m_shared->mutex);
    return m_shared->receiver == nullptr;
}

void Job::Link::post(std::function<void()> call) const
{
    if (!m_shared)
        return;
    const QMutexLocker lock(&m_shared->mutex);
    if (m_shared->receiver)
        QMetaObject::invokeMethod(m_shared->receiver, std::move(call), Qt::QueuedConnection);
}

void Job::Link::await(Job part) const
{
    if (!isOver())
        std::move(part).keepIn(m_shared->receiver);
}

void Job::Link::finish() const
{
    m_shared->receiver->stop = {};
    delete m_shared->receiver;
}

Job Job::start(QObject *source)
{
    Job job;
    job.m_link.m_shared = (new Receiver(source))->shared;
    return job;
}

Job &Job::operator=(Job &&other) noexcept
{
    Job former(std::move(other));
    std::swap(m_link, former.m_link);
    return *this;
}

Job::~Job()
{
    if (isRunning())
        delete m_link.m_shared->receiver;
}

void Job::keepIn(const QObject *owner) &&
{
    if (!isRunning())
        return;
    Receiver *receiver = std::exchange(m_link.m_shared, nullptr)->receiver;
    QObject::connect(owner, &QObject::destroyed, receiver, [receiver] { delete receiver; });
}

void Job::onCancel(std::function<void()> stop)
{
    if (isRunning())
        m_link.m_shared->receiver->stop = std::move(stop);
}

void Job::hold(std::shared_ptr<void> done)
{
    m_link.m_shared->receiver->done = std::move(done);
}

} // namespace rollcall
