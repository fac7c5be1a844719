// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/prometheus/PrometheusSource.h"
#include "host/SshAccess.h"
#include "net/SshTunnel.h"
#include "probe/PasswordGuard.h"
#include "probe/Scheduler.h"
#include "products/Product.h"
#include "trust/HostAgreement.h"
#include "trust/SecretGate.h"
#include "watch/AnswerInbox.h"
#include "watch/AnswerRedaction.h"
#include "watch/CanaryRunner.h"
#include "watch/FollowUpProbes.h"
#include "watch/MetricsTunnels.h"
#include "watch/PodFollower.h"
#include "watch/Watch.h"

namespace rollcall {

/// Implements Watch: gets the secrets and the tunnel ready, makes the probes, and connects the scheduler, the inbox,
/// the follow-up probes and the snapshots.
struct Watch::Private
{
    Private(Watch &owner, ClusterFile file, Clock &clock, HttpClient &http, SecretStores secrets, Options options);
    Private(const Private &) = delete;
    Private &operator=(const Private &) = delete;

    void start();
    void setPaused(bool isPaused);
    void retryLogins();
    void setFile(ClusterFile file);
    QStringList problems() const;

    // For a bundle.
    bool hasBegun() const { return m_phase == Phase::Asking || m_phase == Phase::Finished; }
    /// Whether every target has an answer, or the single round is over.
    bool isSettled() const { return m_options.isOneRound ? m_phase == Phase::Finished : m_targets.areAllAsked(); }
    std::vector<CollectRequest> collection();
    const AnswerRedaction &redaction() const { return m_redaction; }
    const std::optional<PodFollower> &pods() const { return m_pods; }
    Clock &clock() const { return m_clock; }
    HttpClient &http() { return m_http; }

private:
    friend class Watch;
    enum class Phase { NotStarted, ReadingSecrets, Asking, Finished };

    // Startup
    void readSecrets();
    void secretsProgressed();
    void openTunnel();
    void tunnelChanged();
    void metricsWayChanged();
    /// Begins once the secrets and the tunnel are ready, or will not be soon.
    void beginIfReady();
    void begin();
    QString proxyOf(const WatchedTarget &target) const;
    std::vector<TargetId> makeTargets();
    void makeProbes(bool keepsSessions = false);
    void replaceFile(ClusterFile file, bool isNewBeginning);
    void followPods();
    void startCanary();
    void connectPrometheus();
    void limitFirstSweep();
    void endFirstSweep();

    // Answers
    void explainTunnel(Answer &answer) const;
    const Product *admit(Answer &answer);
    void sliceTaken();
    void take(const Observation &observation, Answer &&answer);
    void takeRechecks();
    void askWanted(bool isOfAll);
    void resumeAfterSuspend();

    // Snapshots
    ClusterMoment moment() const;
    void published();
    void maybeFinish();
    void finish();

    Watch &m_owner;
    Clock &m_clock;
    std::shared_ptr<RefusedPasswords> m_refusedPasswords = std::make_shared<RefusedPasswords>();
    PasswordGuard m_http;
    SecretStores m_stores;
    Options m_options;
    std::unique_ptr<WebSocketClient> m_ownSockets; ///< null: the options provide one
    WebSocketClient &m_sockets;
    std::shared_ptr<const ClusterFile> m_file;
    mutable std::shared_ptr<const ClusterFile> m_remarksOf; ///< the file that m_remarks belongs to
    mutable QStringList m_remarks;
    Phase m_phase = Phase::NotStarted;
    bool m_isPaused = false;
    QDateTime m_startedAt;
    TimePoint m_hardEnd = TimePoint::max(); ///< of a single round

    TargetSet m_targets;
    AnswerRedaction m_redaction; ///< must outlive m_inbox, which uses it
    std::unique_ptr<SecretGate> m_secrets;
    bool m_hasWaited = false;            ///< the wait for the secrets is over
    std::unique_ptr<SshTunnel> m_tunnel; ///< with a jump host only
    QString m_tunnelHost;                ///< the host that it connects through
    std::optional<PodFollower> m_pods;   ///< on Kubernetes only
    bool m_hasPodNews = false;
    SnapshotPublisher m_snapshots;
    std::unique_ptr<Scheduler> m_scheduler;
    std::optional<FollowUpProbes> m_followUps; ///< made with the scheduler
    CanaryRunner m_canary;
    SshAccess m_hosts{m_clock,
                      m_options.agreements ? agreedCommands(*m_options.agreements) : nullptr,
                      {.program = m_options.sshProgram}};
    MetricsTunnels m_metricsWays{m_clock, m_hosts,
                                 m_options.agreements ? agreedCommands(*m_options.agreements) : nullptr,
                                 m_options.sshProgram, [this] { metricsWayChanged(); }};
    PrometheusSource m_prometheus{m_clock, m_http};
    AnswerInbox m_inbox;
    std::unique_ptr<HttpCall> m_post; ///< the last one; a guide sends one at a time

    std::unique_ptr<Timer> m_secretTimer;
    std::unique_ptr<Timer> m_sweepTimer; ///< ends the first sweep, which is all of a single round
};

} // namespace rollcall
