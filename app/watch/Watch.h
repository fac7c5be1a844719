// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "cluster/ClusterFile.h"
#include "guide/procedure/ApiRequest.h"
#include "health/model/ClusterState.h"
#include "history/WatchObserver.h"
#include "net/HttpClient.h"
#include "net/WebSocket.h"
#include "secrets/SecretStore.h"
#include "trust/Agreement.h"
#include "trust/SecretStores.h"

#include <QObject>
#include <functional>
#include <memory>
#include <span>

namespace rollcall {

class AccessLogReader;
class Agreements;
class BundleSource;
class LogTails;
class PrometheusSource;
class ReaderRunner;
class SettingsReader;
class SshAccess;

/// Watches one cluster: connects products, scheduler and evaluator, and signals state changes. Used by the window as
/// well as by `watch` and `check`.
class Watch : public QObject
{
    Q_OBJECT

public:
    struct Options
    {
        /// A single round, for `check`: every probe once (in its most detailed form), the resulting on-demand probes,
        /// second attempts and repeated member lists; then finished().
        bool isOneRound = false;
        /// Ids of on-demand probes that a single round runs as well, such as `config` for an audit.
        QStringList alsoAsked = {};
        /// See Scheduler::Options::batch. A snapshot then waits briefly for the other answers of its batch.
        Milliseconds batch{0};
        bool retries = true;                ///< false with `--no-retry`
        Milliseconds shortestSnapshot{100}; ///< minimum time between two stateChanged()
        /// Runs only the probes for which it returns true; for the benchmark. Empty: all.
        std::function<bool(const ProbeSpec &)> filter = {};
        bool parsesInPlace = false;                 ///< parses even large bodies on the calling thread; for tests
        bool recordsLateness = false;               ///< for takeLateness()
        unsigned seed = 0;                          ///< for the jitter of the intervals
        WatchObserver *history = nullptr;           ///< receives all data; must outlive the watch; null: none
        WebSocketClient *sockets = nullptr;         ///< null: creates one; replaced in tests
        QString sshProgram = QStringLiteral("ssh"); ///< replaced in tests
        Agreements *agreements = nullptr;           ///< must outlive the watch; null: no secret is read or sent
        /// Where other processes announce what they are doing to this cluster; see OngoingWork. Empty: the usual one.
        QString workFolder = {};
        bool readsLogs = false; ///< by itself, during incidents and procedures
        bool isBuiltIn = false;
        bool judgesAhead = false; ///< for a window, which shows each snapshot; see Judgement
    };

    Watch(ClusterFile file, Clock &clock, HttpClient &http, SecretStores secrets, const Options &options,
          QObject *parent = nullptr);
    ~Watch() override;

    /// Reads the secrets, then starts probing. problems() lists what could not be read; the watch continues without it.
    /// A slow store (a locked keychain) does not delay the rest: its secrets are used as soon as they arrive.
    void start();
    void setPaused(bool isPaused);
    bool isPaused() const;
    /// Whether the target has a probe of that id. That depends on its product and on the secrets at hand.
    bool hasProbe(TargetId target, const QString &id) const;
    /// Runs all probes of one target (all targets if invalid) now, including those on demand.
    void probeNow(TargetId target = {});
    /// Has the canary, if there is one, post on every node.
    void testNow();
    /// For a step that a person has consented to: sends a request without a body to a node's API, with its token.
    Job post(const QString &node, const QString &path, std::function<void(api::Answer &&)> done);
    /// If a password was refused, reads the secrets again and tries once more; likewise for ssh. Only for when a
    /// person asks, because each attempt counts towards locking the account.
    void retryLogins();
    /// Adds a node's goroutine values from before this watch; see Evaluator::rememberGoroutines(). Names that are not
    /// in the file are ignored.
    void rememberGoroutines(const QString &node, std::span<const GoroutineTracker::Remembered> values);
    /// Replaces the cluster file with another version of it. The state of nodes that remain is kept.
    void setFile(ClusterFile file);
    /// Sets the work that is now expected on the cluster; see PlannedWork.
    void expect(PlannedWork work);
    /// Call after somebody agreed to something, so that pending secrets and requests are used.
    void agreementsChanged();

    /// The latest snapshot; never null. Until the first answer, every target is unknown.
    ClusterStatePtr state() const;
    /// The text without the cluster's secrets, and without what looks like one.
    QString withoutSecrets(const QString &text) const;
    const ClusterFile &file() const;
    /// What limits the watch, one line each: a secret that could not be read (with its place and a remedy, but no
    /// value), a failing jump host, a product that this version does not support.
    QStringList problems() const;
    /// What will not be sent until somebody agrees, in file order; see Agreements. The findings list what
    /// is unknown because of it.
    std::vector<Agreement> awaitedAgreements() const;
    /// The last answer of each probe of a target, newest first, for the node page. Bodies are kept up to 64 KiB (16 KiB
    /// from 100 targets on); if a body was cut, `detail` says so.
    std::vector<ShownAnswer> lastAnswers(TargetId target) const;
    /// The past as the cluster's Prometheus has it; empty if the file names none.
    PrometheusSource &prometheus();
    /// That of its history, if it has one.
    IncidentTracker &incidents();
    /// For everything that reads this cluster's hosts. Without `agreements` it runs nothing.
    SshAccess &hosts();
    ReaderRunner &readers() { return *m_readers; }
    LogTails &logs() { return *m_logs; }
    /// Null if this watch does not read it.
    AccessLogReader *accessLog() { return m_accessLog; }
    /// For one troubleshooting bundle. It may outlive the watch; then it cannot ask anything more.
    std::unique_ptr<BundleSource> bundleSource();
    /// See Scheduler; empty unless `recordsLateness` is set.
    std::vector<Milliseconds> takeLateness();

Q_SIGNALS:
    /// There is a new snapshot; emitted at most ten times a second. Also emitted if only problems() changed.
    void stateChanged();
    /// Secrets and the way to the cluster are there, so probing begins. Repeated after a change of the file.
    void begun();
    /// Only in a single round, which makes no snapshots on the way: there are new lastAnswers().
    void answered();
    /// Only in a single round: all probes are done and state() is final.
    void finished();

private:
    friend class WatchBundleSource;
    struct Private;
    void addReaders(const Options &options);
    bool awaitsSettings() const;

    std::unique_ptr<Private> d;
    std::unique_ptr<ReaderRunner> m_readers;
    LogTails *m_logs = nullptr;
    SettingsReader *m_settingsFiles = nullptr; ///< may be null
    AccessLogReader *m_accessLog = nullptr;
};

} // namespace rollcall
