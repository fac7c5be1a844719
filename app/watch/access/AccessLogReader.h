// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"
#include "watch/access/AccessFollower.h"
#include "watch/access/AccessLogPlaces.h"
#include "watch/inspection/ReaderRunner.h"

namespace rollcall {

class AccessTally;
class SshCollection;

/// Reads what is new in the proxy's access log, once in each interval, and tells an AccessFact.
class AccessLogReader final : public WatchReader
{
public:
    /// The most bytes that a reading takes from a file: usually, and at first or after a failure.
    static constexpr qint64 Budget = 16'000'000;
    static constexpr qint64 FirstBudget = 1'000'000;

    explicit AccessLogReader(ReaderRunner &runner);
    ~AccessLogReader() override;

    /// One more reading, for a single round.
    void readAt(TimePoint at);

private:
    using Status = AccessFact::Status;

    bool needsState() const override { return false; }
    std::vector<Request> wanted(const ClusterState &state) override;
    void read(const QString &, Visit &visit) override;
    void forget(const QString &target) override;
    bool keepsRefusals() const override;
    void rest() override;
    void search();
    void readPlace();
    void readFile(qint64 budget);
    void readHost(qint64 budget);
    void run(std::vector<HostCommand> commands, const Visit::Answered &answered, const std::function<void()> &finished);
    void count(const LogGrowth &growth, qint64 at, qint64 budget);
    void judge(const AccessFollower::Reading &reading);
    void fail(Status status, const QString &detail);
    void tell(Status status, const QString &detail, bool hasOnlyErrors = false);

    Visit *m_visit = nullptr; ///< held until the reading is told
    TimePoint m_askedFor = TimePoint::max();
    std::unique_ptr<const ClusterFile> m_file; ///< a copy, as it may change during a reading; null: no log
    // Both are lent to another thread while it counts.
    std::shared_ptr<AccessTally> m_tally;
    std::shared_ptr<AccessFollower> m_follower;

    std::vector<AccessLogPlace> m_places; ///< those left to try, the current one first
    AccessLogPlace m_followed;
    Status m_status = Status::Unread;
    int m_failures = 0;
    qint64 m_mostLines = 0; ///< asked of a container, whose whole output would be searched without a limit
    qint64 m_countedUntil = 0;
    TimePoint m_heardAt; ///< or when no line could be expected
    TimePoint m_searchedAt;
    std::unique_ptr<SshCollection> m_collection; ///< stays logged in between readings
    qint64 m_answeredAt = 0;
    Job m_job;
};

} // namespace rollcall
