// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/LogIndex.h"
#include "logs/LogSelection.h"
#include "platform/Job.h"
#include "watch/TailFetch.h"
#include "watch/Watch.h"
#include "watch/inspection/Inspector.h"

#include <set>

namespace rollcall {

/// The ends of a watched cluster's logs. Decides when they are fetched, so that a sick server is spared, and tells the
/// watch what they say. Nothing waits for it.
class LogTails final : public Inspector
{
    Q_OBJECT

public:
    /// Between two requests to the API of one cluster; doubled after each failure, up to 16 times as long.
    static constexpr Milliseconds ApiPause{60'000};

    /// By target: what its log says, and its counted errors.
    using Tell =
        std::function<void(const std::map<QString, LogFact> &facts, const QHash<QString, QJsonObject> &errors)>;
    LogTails(Watch &watch, Clock &clock, Watch::Options options, Tell tell);

    /// Reads the logs of all nodes once, as soon as the pause allows.
    void readAll();
    bool lookOnce() override;
    void setFollowing(bool isFollowing);
    /// All that was fetched lately; null before the first changed().
    const LogIndexPtr &index() const { return m_index; }
    /// By node, for those that were tried.
    const std::map<QString, LogFact::Status> &results() const { return m_results; }
    /// By node, the command for a log that the ssh user could not read the last time.
    const QMap<QString, QString> &refused() const { return m_refused; }
    /// By node, why its commands did not run the last time.
    const QMap<QString, QString> &sshFaults() const { return m_sshFaults; }
    const QDateTime &readAt() const { return m_readAt; }

Q_SIGNALS:
    void changed();

private:
    void noticeTrouble();
    void want(const QStringList &nodes);
    void fetch();
    /// False if it has to wait for the API.
    bool fetchOwn(const TargetState &node, bool hasApi);
    /// Prolongs the fetch where ssh failed: a login must not take away what the API gave without it.
    bool askApiInstead();
    void judge();
    void take(LogIndexPtr index, std::map<QString, LogFact> facts, const QHash<QString, QJsonObject> &errors);

    Watch &m_watch;
    Clock &m_clock;
    Watch::Options m_options;
    Tell m_tell;
    std::unique_ptr<BundleSource> m_source;
    std::unique_ptr<TailFetch> m_fetch; ///< until its tails are judged
    std::unique_ptr<Timer> m_timer;
    QStringList m_wanted;
    LogFocus m_trouble;       ///< that was last read for
    QString m_work;           ///< likewise
    bool m_mayRepeat = false; ///< a cause may take a while to show
    bool m_isFollowing = false;
    bool m_wantsProxy = false;
    bool m_wasAskedForAll = false;
    TimePoint m_repeatAt = TimePoint::max();
    TimePoint m_hostsAt = TimePoint::min(); ///< the earliest next request
    TimePoint m_apiAt = TimePoint::min();
    Milliseconds m_apiPause = ApiPause;
    std::deque<LogTail> m_tails;
    LogIndexPtr m_index;
    std::map<QString, LogFact::Status> m_results;
    QMap<QString, QString> m_refused;
    QMap<QString, QString> m_sshFaults;
    QDateTime m_readAt;
    Job m_judging;
};

} // namespace rollcall
