// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Boxed.h"
#include "health/model/Observation.h"
#include "health/model/RestartDetector.h"

#include <QString>
#include <map>
#include <optional>

namespace rollcall {

class UserTraffic;

/// A fact with its age. `isCurrent` becomes false once its probe ran again without yielding it. Such a fact is shown
/// greyed out with its age, and rules ignore it.
template <class T>
struct Known
{
    T value;
    TimePoint at;
    QString probe; ///< id of the probe that yielded it; only a later run of that probe can make it stale
    bool isCurrent = true;

    bool operator==(const Known &) const = default;
};

/// Whether the target's own `url` responds.
struct Reachability
{
    enum class Kind {
        Unknown, ///< not queried yet
        Answers,
        Doubtful, ///< one attempt failed, the second is pending
        Down,     ///< two attempts failed, `retryAfter` apart (or as many as Evaluator::Options::attempts)
        NoTls,    ///< a TLS fault, on the server or on this computer, prevented any request
    };
    Kind kind = Kind::Unknown;
    NetFailure failure = NetFailure::None;
    QString detail;
    TlsFault tlsFault;
    int attempts = 0; ///< consecutive failures; no longer counted once Down
    TimePoint firstFailure;
    TimePoint silentSince;    ///< when the first request that failed was sent
    TimePoint lastAnswer;     ///< last time the `url` itself responded
    QString localAddress;     ///< of this computer when the `url` last responded; empty: unknown
    QString failedFrom;       ///< the address that the last failed request was or would have been sent from
    TimePoint lastContact;    ///< last time there was any response
    QDateTime lastContactUtc; ///< invalid: never
    TimePoint answersSince;   ///< start of the current uninterrupted period of answers
    /// Whether the outage before `answersSince` was observed. Only then are member lists from before it no
    /// evidence against the target.
    bool beganWhileWatched = false;

    bool isLive() const { return kind == Kind::Answers; }
    bool operator==(const Reachability &) const = default;
};

/// Consecutive failures of a probe other than the `url` whose failure is a finding: a port, an expectation, the
/// thorough health check.
struct FailedRun
{
    int attempts = 0;
    TimePoint first;
    bool isSure = false; ///< failed again after `retryAfter`; until then, it is being retried
    bool operator==(const FailedRun &) const = default;
};

/// Consecutive late results of one probe: either slow answers or timeouts.
struct LateRun
{
    bool isTimeout = false;
    int count = 0;
    bool operator==(const LateRun &) const = default;
};

/// What a node's counters tell of its recent uses of a part.
struct PartUse
{
    UserRequests counters;
    std::optional<TimePoint> workedAt;
    double failures = 0; ///< since then
    TimePoint failingSince;
    TimePoint failedAt;
};

/// Everything known about one target: the input of the rules. Folded from observations; the newest wins.
struct TargetFacts
{
    Reachability reachability;
    std::map<QString, Outcome> outcomes; ///< last run of each probe, by probe id
    std::map<QString, ProbeInfoPtr> specs;
    std::map<QString, FailedRun> failedRuns; ///< by probe id
    std::map<QString, LateRun> lateRuns;     ///< by probe id; probes whose last result was in time are left out
    Boxed<Known<HealthFact>> health;         ///< from the cheap health check
    Boxed<Known<HealthFact>> deepHealth;     ///< from the health check that covers the components
    std::map<QString, Known<ComponentsFact>> components;    ///< by probe id
    std::map<QString, Known<ExpectationFact>> expectations; ///< of `probes[]`, by probe id
    std::optional<TimePoint> drainingSince;                 ///< start of the current period of Draining
    Boxed<Known<IdentityFact>> identity;
    Boxed<Known<MembershipFact>> membership;
    Boxed<Known<GossipFact>> gossip;                      ///< the newest answer of the gossip port, of any kind
    bool hasGossipAnswered = false;                       ///< at least once
    Boxed<Known<std::vector<gossip::Member>>> gossipList; ///< the newest member list from gossip
    Boxed<Known<MetricsFact>> metrics;
    std::map<QString, Known<SettingsFact>> settings; ///< by probe id, because several endpoints report some of them
    Boxed<Known<ConfigFact>> config;
    TimePoint configChangedAt = TimePoint::min(); ///< when a reading last differed from the one before
    Boxed<Known<LicenseFact>> license;
    Boxed<Known<SchemaFact>> schema;
    Boxed<Known<PluginsFact>> plugins;
    Boxed<Known<ClockFact>> clock;
    Boxed<Known<DeliveryFact>> delivery; ///< with a canary only: messages that arrive on this node
    Boxed<Known<WebsocketFact>> websocket;
    Boxed<Known<HostnameFact>> hostname;
    std::vector<MissingSecret> missingSecrets;
    LogFact log;
    QDateTime logReadAt; ///< for the present trouble; invalid: `log` has only a status
    Boxed<LogSurveyFact> logSurvey;
    Boxed<HostFact> host;
    Boxed<MachineFact> machine;
    Boxed<ProxyFact> proxy;
    Boxed<AccessFact> accessLog;
    Boxed<DumpSummary> dump;
    Boxed<FileSettings> settingsFile;
    Boxed<StatementsFact> statements;
    std::shared_ptr<const UserTraffic> traffic; ///< null: its metrics do not count requests
    ProcessAttempts counted;
    QMap<QString, PartUse> parts; ///< as in MetricsFact
    Boxed<Known<BalancerFact>> balancer;
    Boxed<Known<DatabaseFact>> database;
    DatabaseTrail databaseTrail;
    std::map<QString, Known<BackgroundMigrationsFact>> backgroundMigrations; ///< by probe id
    Boxed<Known<WorkloadFact>> workload;
    std::map<QString, Known<JobFact>> jobs; ///< by probe id
    QString software;                       ///< the last Observation::software
    qint64 requests = 0;                    ///< HTTP requests since the watch began
    qint64 failedRequests = 0;              ///< of those: no answer, or status 5xx
    std::shared_ptr<const PeerCertificate> certificate;
    QString peerAddress;
    QStringList servedAt;                 ///< the last four values of `peerAddress` at valid answers, newest last
    bool hasPageLoaded = false;           ///< at least once
    std::vector<Restart> restarts;        ///< restarts observed while watching; the most recent ones, oldest first
    std::chrono::microseconds latency{0}; ///< of the primary probe's last answer
    /// Goroutines (or threads, for products without goroutines) over the last 30 minutes, oldest first. Used by the
    /// sparkline and, for goroutines, by the rule that detects a climb.
    std::vector<std::pair<TimePoint, double>> trend;
    bool namesUpstreams = false; ///< see UpstreamFact
    // What the rules would like to know, for the product to decide whether to ask.
    /// Node: the cluster lists members, and none of them is this node for certain.
    bool isUnidentified = false;
    /// Proxy: a node that it used to reach gets no connections any more, and more of them would show whether by chance.
    bool isShareDoubtful = false;
    /// A single round ended while an answer or a second attempt was outstanding.
    bool isUnfinished = false;
};

/// The value if it is current, otherwise nullptr.
template <class T>
const T *current(const Boxed<Known<T>> &known)
{
    return known && known->isCurrent ? &known->value : nullptr;
}

/// Whether the last run of every primary probe gave a valid answer.
inline bool isUrlWell(const TargetFacts &facts)
{
    for (const auto &[probe, outcome] : facts.outcomes) {
        if (outcome.answered())
            continue;
        const auto spec = facts.specs.find(probe);
        if (spec != facts.specs.end() && spec->second->isPrimary)
            return false;
    }
    return true;
}

/// The health report that counts: the newer of the two, unless the cheap one only proves that the target responds. (For
/// failed components, only the one that covers them counts.) Null if there is none.
inline const Known<HealthFact> *newestHealth(const TargetFacts &facts)
{
    const Known<HealthFact> *plain = current(facts.health) ? &*facts.health : nullptr;
    const Known<HealthFact> *deep = current(facts.deepHealth) ? &*facts.deepHealth : nullptr;
    if (!plain || !deep)
        return plain ? plain : deep;
    return plain->value.isOnlyAlive || deep->at >= plain->at ? deep : plain;
}

} // namespace rollcall
