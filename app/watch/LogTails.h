// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/LogSelection.h"
#include "platform/Job.h"
#include "watch/LogAlarms.h"
#include "watch/TailFetch.h"
#include "watch/inspection/MachineFigures.h"
#include "watch/inspection/ReaderRunner.h"

namespace rollcall {

/// The one reader of a watched cluster's logs. It keeps the end of each, and reads what is new in a round every
/// `rules.logInterval`. Trouble, a doubt and the Logs page make it read sooner, but so that a sick server is spared.
/// Nothing waits for it.
class LogTails final : public WatchReader
{
    Q_OBJECT

public:
    /// Between two requests to the API outside the rounds; doubled after each failure, up to 16 times as long.
    static constexpr Milliseconds ApiPause{60'000};

    /// What a single round wants to know, beside what the logs of sick nodes say of their trouble.
    enum class Scope {
        Trouble,
        Alarms, ///< those that a watch would have by now
        AllErrors,
    };
    /// Each target's LogFact and LogSurveyFact, all for one snapshot.
    using Tell = std::function<void(const std::vector<std::pair<QString, Fact>> &)>;
    LogTails(ReaderRunner &runner, const Watch::Options &options, Tell tell);

    /// Reads the logs of all nodes once, as soon as the pause allows.
    void readAll();
    /// For a single round, once its probes are done.
    void readOnce(Scope scope);
    /// Adds its error log to what readOnce() reads, if that may tell more.
    void addProxyToRound();
    /// Begins the next round half a minute after the last.
    void readSoon();
    /// Unless its error log is younger than that.
    void readProxy(Milliseconds age);
    bool awaitsProxy() const;
    void setFollowing(bool isFollowing);
    /// All that is kept; null before the first changed() that follows readAll().
    const LogIndexPtr &index() const { return m_index; }
    /// Absent if its log was not read the last time.
    const std::optional<ProxyErrors> &proxyErrors() const { return m_proxyErrors; }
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
    struct NodeLog
    {
        std::map<QString, LogTail> kept; ///< by name
        MachineFigures machine;          ///< they come with the same login
        bool hasMissed = false;          ///< since the last round
        bool hadMissed = false;          ///< before it
        bool awaitsApi = false;
        TimePoint askedAt = TimePoint::min();
        int failures = 0;                      ///< of its host, in a row
        TimePoint apiUntil = TimePoint::min(); ///< after a failed login, the API stands in if it can
    };
    /// One fetch, until its tails are judged.
    struct Reading
    {
        Visit &visit;
        TailFetch fetch;
        TimePoint at;
        bool isRound = false;
        QStringList wanted = {}, byHost = {}, byApi = {}; ///< the first of `byApi` was asked
        int lines = 0;                                    ///< asked of the API
    };
    struct Judged;

    std::vector<Request> wanted(const ClusterState &state) override;
    void read(const QString &, Visit &visit) override;
    QStringList allNodes() const;
    bool needsFacts() const { return m_once || !m_trouble.sick.isEmpty() || !m_work.isEmpty(); }
    bool hasRounds() const;
    bool hasAlarms() const { return m_once == Scope::Alarms || hasRounds(); }
    bool lacksIndex() const;
    /// Whether its log was read so lately that it is not fetched again.
    bool isFresh(const QString &node) const;
    TimePoint roundAt() const;
    void follow();
    void noticeTrouble(const ClusterState &state);
    void want(const QStringList &nodes);
    void ask(const TargetState &node, bool isWanted);
    /// Prolongs the fetch where ssh failed: a login must not take away what the API gave without it.
    bool askApiInstead();
    void keep(const LogTail &tail, bool wasBusy);
    void dropOldest();
    void judge();
    void take(Judged &&judged);
    void tell(const std::map<QString, LogFact> &facts);

    bool m_readsByItself;
    bool m_isBuiltIn;
    Tell m_tell;
    std::optional<Reading> m_reading;
    std::optional<Scope> m_once;
    QStringList m_wanted;
    LogFocus m_trouble;       ///< that was last read for
    QString m_work;           ///< likewise
    bool m_mayRepeat = false; ///< a cause may take a while to show
    bool m_isFollowing = false;
    bool m_wasAskedForAll = false;
    bool m_isInDoubt = false;
    bool m_wasFelt = false;
    bool m_isJudgedAnew = false; ///< the kept lines are due to be judged for new trouble
    bool m_isBusy = false;       ///< a short answer of the API would not hold all new lines
    std::size_t m_turn = 0;
    std::optional<TimePoint> m_lastRound;
    TimePoint m_repeatAt = TimePoint::max();
    TimePoint m_apiAt = TimePoint::min();      ///< the earliest next request outside the rounds
    TimePoint m_apiRoundAt = TimePoint::min(); ///< and in them
    int m_apiFailures = 0;
    std::map<QString, NodeLog> m_nodes;
    LogExcuses m_excuses;
    LogAlarms m_alarms;
    QHash<QString, QJsonObject> m_errors;
    LogIndexPtr m_index;
    std::optional<ProxyErrors> m_proxyErrors;
    std::map<QString, LogFact::Status> m_results;
    QMap<QString, QString> m_refused;
    QMap<QString, QString> m_sshFaults;
    QDateTime m_readAt;
    Job m_judging;
};

} // namespace rollcall
