// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/prometheus/PrometheusSource.h"
#include "net/SshTunnel.h"
#include "probe/Scheduler.h"
#include "products/Product.h"
#include "trust/SecretGate.h"
#include "watch/AnswerRedaction.h"
#include "watch/CanaryRunner.h"
#include "watch/RecentAnswers.h"
#include "watch/SnapshotBuilder.h"
#include "watch/Watch.h"

#include <QThreadPool>

namespace rollcall {

/// Implements Watch. Answers from the scheduler wait in an inbox, so that no event has to process too many. The
/// product parses them, and the snapshot builder folds them into its state. They may lead to further probes.
/// Snapshots are made at intervals.
struct Watch::Private
{
public:
    Private(Watch &owner, ClusterFile file, Clock &clock, HttpClient &http, SecretStores secrets, Options options);
    ~Private();
    Private(const Private &) = delete;
    Private &operator=(const Private &) = delete;

    void start();
    void setPaused(bool isPaused);
    /// Applies what another process on this machine says it is doing to the cluster.
    void readOngoingWork();
    QString withoutSecrets(const QString &text) const { return m_redaction.text(text); }
    void expect(PlannedWork work);
    bool isPaused() const { return m_isPaused; }
    void probeNow(TargetId target);
    void retryLogins();
    void rememberGoroutines(const QString &node, std::span<const GoroutineTracker::Remembered> values);
    void setFile(ClusterFile file);
    void agreementsChanged();
    ClusterStatePtr state() const { return m_state; }
    const ClusterFile &file() const { return *m_file; }
    QStringList problems() const;
    std::vector<Agreement> awaitedAgreements() const;
    std::vector<ShownAnswer> lastAnswers(TargetId target) const;
    std::vector<Milliseconds> takeLateness();
    PrometheusSource &prometheus() { return m_prometheus; }
    // For a bundle.
    bool hasBegun() const { return m_phase == Phase::Asking || m_phase == Phase::Finished; }
    /// Whether every target has an answer, or the single round is over.
    bool isSettled() const { return m_options.isOneRound ? m_phase == Phase::Finished : m_unasked == 0; }
    std::vector<CollectRequest> collection();
    const AnswerRedaction &redaction() const { return m_redaction; }
    Clock &clock() const { return m_clock; }
    HttpClient &http() const { return m_http; }

private:
    /// No event on the main thread may take more than 8 ms; the rest of that time is for the work between slices.
    static constexpr Milliseconds LongestSlice{3};

    enum class Phase { NotStarted, ReadingSecrets, Asking, Finished };

    /// A snapshot that is being made, which may take several events.
    struct Draft
    {
        enum class Step { Rules, Findings, Targets, Begin, Stabilize, Finish };
        ClusterMoment moment;
        TimePoint::duration cost{0};
        Step next = Step::Rules;
        std::shared_ptr<ClusterState> unfinished = {};
        ClusterStatePtr state = {};
        std::vector<std::function<void()>> postponed = {};
    };

    struct Target
    {
        const Product *product = nullptr; ///< null: not supported by this version
        TargetSettings settings;
        std::vector<ProbeSpecPtr> specs;
        std::vector<ProbeSpecPtr> formerSpecs; ///< from before a change of the file, until there are new ones
        std::vector<TimePoint> askedAt; ///< indexed like `specs`: when the probe last ran on demand or was answered
        RecentAnswers answers;
        bool hasOnDemand = false;
        bool isPastNew = false;                    ///< it received stored goroutine history
        bool isAsked = false;                      ///< its primary probe has a result, or will have none soon
        bool isConcerned = false;                  ///< changed since the last look for wanted probes
        TimePoint lookedAt = TimePoint::min();     ///< when the product was last asked for wanted probes
        TimePoint limitedUntil = TimePoint::min(); ///< after a 429, only a person may request more
        std::optional<Secret> session;             ///< the last session token from a login
    };

    // Startup
    void readSecrets();
    void secretsProgressed();
    void openTunnel();
    void tunnelChanged();
    /// Begins once the secrets and the tunnel are ready, or will not be soon.
    void beginIfReady();
    void begin();
    QString proxyOf(const Target &target) const;
    void makeTargets();
    void makeProbes();
    void tellMissingSecrets();
    void startCanary();
    void connectPrometheus();
    bool takesPart(TargetId id) const;
    void askFirstRound(bool isOfAll);
    /// Whether the probe may be wanted in addition to its interval, or has no interval.
    static bool isOnDemand(const ProbeSpec &spec, const Target &target);
    Milliseconds longestTimeout() const;
    Milliseconds longestRound() const;
    void endFirstSweep();

    // Answers
    void receive(Answer &&answer);
    void learnSession(const Answer &answer);
    void drainInbox();
    void explainTunnel(Answer &answer) const;
    void read(Answer &&answer);
    void readElsewhere(Answer &&answer);
    void take(const Observation &observation, Answer &&answer);
    void askAfterRestart(const Target &target);
    void askAboutFaults(const Target &target, const ProbeSpecPtr &answered, bool wasFaulty);
    void askOtherPorts(const Target &target, const TargetFacts &facts);
    void tellHealth(const Observation &observation);
    void askAgainAfterReturn(Target &target);
    void takeRechecks();
    void askWanted(bool isOfAll);
    void resumeAfterSuspend();
    void dropAnswers();
    void takeLarge(const Observation &observation, Answer &&answer, unsigned generation);
    int placeOf(const Target &target, const ProbeSpecPtr &spec) const;

    // Snapshots
    void requestSnapshot();
    void makeSnapshot();
    void advanceSnapshot();
    void completeDraft();
    void endSnapshot();
    void betweenSnapshots(std::function<void()> change);
    ClusterMoment moment() const;
    ClusterStatePtr stateAtOnce();
    void publish(ClusterStatePtr state);
    void tellPasts();
    void maybeFinish();
    void finish();

    Watch &m_owner;
    Clock &m_clock;
    HttpClient &m_http;
    SecretStores m_stores;
    Options m_options;
    std::unique_ptr<WebSocketClient> m_ownSockets; ///< null: the options provide one
    WebSocketClient &m_sockets;
    std::shared_ptr<const ClusterFile> m_file;
    mutable std::shared_ptr<const ClusterFile> m_remarksOf; ///< the file that m_remarks belongs to
    mutable QStringList m_remarks;
    Phase m_phase = Phase::NotStarted;
    bool m_isPaused = false;
    bool m_hasRefusedPassword = false; ///< of a probe; the canary keeps its own
    bool m_hasOwnWork = false;         ///< told by expect(): other processes are not asked
    QDateTime m_startedAt;
    TimePoint m_hardEnd;

    std::vector<Target> m_targets;
    AnswerRedaction m_redaction; ///< must outlive m_pool, which uses it
    int m_unasked = 0;           ///< targets whose primary probe has no result yet
    std::unique_ptr<SecretGate> m_secrets;
    bool m_hasWaited = false;            ///< the wait for the secrets is over
    std::unique_ptr<SshTunnel> m_tunnel; ///< with a jump host only
    QString m_tunnelHost;                ///< the host that it connects through
    std::unique_ptr<SnapshotBuilder> m_snapshots;
    std::unique_ptr<Scheduler> m_scheduler;
    CanaryRunner m_canary;
    PrometheusSource m_prometheus{m_clock, m_http};

    std::vector<Answer> m_inbox;
    std::size_t m_inboxBegin = 0;
    std::vector<std::size_t> m_concerned;
    std::vector<ProbeSpecPtr> m_beingRead; ///< being parsed in the pool
    unsigned m_generation = 0;             ///< new after each change of the file; earlier results are dropped
    std::unique_ptr<QThreadPool> m_pool;

    std::unique_ptr<Timer> m_inboxTimer;
    std::unique_ptr<Timer> m_snapshotTimer;
    std::unique_ptr<Timer> m_secretTimer;
    std::unique_ptr<Timer> m_endTimer;
    std::unique_ptr<Timer> m_sweepTimer;
    std::optional<Draft> m_draft;
    TimePoint m_snapshotAt = TimePoint::min(); ///< time of the last one
    Milliseconds m_snapshotGap;                ///< minimum time until the next one; longer if snapshots are expensive
    ClusterStatePtr m_state;
    qint64 m_pastsTold = -1; ///< number of the last ten-minute slot for which the history got the goroutine histories
    std::optional<TimePoint> m_workReadAt;
};

} // namespace rollcall
