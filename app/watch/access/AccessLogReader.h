// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"
#include "watch/access/AccessFollower.h"
#include "watch/access/AccessLogPlaces.h"
#include "watch/inspection/HostInspector.h"

namespace rollcall {

class AccessTally;
class SshCollection;

/// Reads what is new in the proxy's access log, once in each interval. After each reading, the proxy's topic `access`
/// gets its `status`, a `detail`, the time `at`, and the `counts` of an AccessTally.
class AccessLogReader final : public Inspector
{
    Q_OBJECT

public:
    /// The most bytes that a reading takes from a file: usually, and at first or after a failure.
    static constexpr qint64 Budget = 16'000'000;
    static constexpr qint64 FirstBudget = 1'000'000;

    AccessLogReader(Watch &watch, Clock &clock, const Watch::Options &options, HostInspector::Tell tell);
    ~AccessLogReader() override;

    bool lookOnce() override;
    /// looked() always follows from the event loop, even if there is no log, or ssh has to wait after a failure.
    void readNow();

private:
    using Output = std::function<void(const HostCommand &, const HostOutcome &, const QByteArray &)>;

    void follow();
    void begin();
    void search();
    void read();
    void readFile(qint64 budget);
    void readHost(qint64 budget);
    void run(std::vector<HostCommand> commands, const Output &ended, const std::function<void()> &finished);
    void count(const LogGrowth &growth, qint64 at, qint64 budget);
    void judge(const AccessFollower::Reading &reading);
    void fail(const QString &status, const QString &detail);
    void tell(const QString &status, const QString &detail, bool hasOnlyErrors = false);
    void end();

    Watch &m_watch;
    Clock &m_clock;
    bool m_repeats;
    HostInspector::Tell m_tell;
    std::function<bool(const HostMachine &, const HostCommand &)> m_isAgreed;
    std::unique_ptr<Timer> m_timer;
    std::unique_ptr<const ClusterFile> m_file; ///< a copy, as it may change during a reading; null: no log
    // Both are lent to another thread while it counts.
    std::shared_ptr<AccessTally> m_tally;
    std::shared_ptr<AccessFollower> m_follower;

    std::vector<AccessLogPlace> m_places; ///< those left to try, the current one first
    AccessLogPlace m_followed;
    QString m_status;
    int m_failures = 0;
    qint64 m_mostLines = 0; ///< asked of a container, whose whole output would be searched without a limit
    qint64 m_countedUntil = 0;
    TimePoint m_begunAt;
    TimePoint m_heardAt; ///< or when no line could be expected
    TimePoint m_searchedAt;
    TimePoint m_retryAt = TimePoint::min();
    bool m_isReading = false;
    bool m_isWanted = false;
    std::unique_ptr<SshCollection> m_collection; ///< stays logged in between readings
    qint64 m_answeredAt = 0;
    Job m_job;
};

} // namespace rollcall
