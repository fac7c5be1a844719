// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Pace.h"
#include "guide/plan/VersionOffers.h"
#include "guide/run/GuideController.h"
#include "trial/TrialResult.h"
#include "ui/models/OpenClusters.h"

#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace rollcall {

class HostAccess;

/// The built-in cluster's administrator: does the user's part of a step there. Both functions may be empty.
struct Rehearsal
{
    using Done = std::function<void(const Result<QString> &)>;
    std::function<bool(ClusterKey)> isOf; ///< whether this is the built-in cluster
    /// Runs one command, as listed by `rollcall demo --help`. `done` is called once.
    std::function<void(const QString &line, Done done)> send;
};

/// The procedures of all open clusters, at most one for each. Finds those that were interrupted when the program ended.
class GuideSessions final : public QObject
{
    Q_OBJECT

public:
    struct Places
    {
        QString journals; ///< the folder for the journals; created if necessary
        QString work = OngoingWork::usualFolder();
        static Places usual();
    };
    /// A journal whose procedure is not over, and that no other process is using.
    struct Interrupted
    {
        QString journal; ///< its path
        std::shared_ptr<const ProcedurePlan> plan;
        std::size_t step = 0;
        QDateTime startedAt;
    };

    /// `clusters` and `clock` must outlive this object. The journals are searched in the background.
    GuideSessions(OpenClusters &clusters, Clock &clock, Places places, Rehearsal rehearsal = {},
                  HostAccess *hosts = nullptr, QObject *parent = nullptr);
    ~GuideSessions() override;

    /// The cluster's procedure, also after its end until close(). Null: none.
    GuideController *of(ClusterKey cluster) const;
    /// The latest interrupted procedure of a cluster with this name and these nodes. Null: none, or one is in progress.
    const Interrupted *interrupted(ClusterKey cluster) const;
    /// Searches the journals anew, and tells whether this cluster has an interrupted procedure. It need not be open.
    void findInterrupted(const ClusterFile &file, std::function<void(bool isFound)> done);
    /// Whether the journals have been searched.
    bool isSearched() const { return m_isSearched; }

    /// Errors can be shown to the user: see Rollout.
    Result<void> start(ClusterKey cluster, ProcedurePlan plan, Milliseconds soak, SudoPasswords passwords = {});
    /// Continues the interrupted procedure, or one from a journal that a colleague has passed on.
    Result<void> resume(ClusterKey cluster, const QString &journal);
    /// No longer offers this journal, now or after a restart. The file is kept under another name.
    Result<void> setAside(const QString &journal);
    /// Forgets a procedure that is over.
    void close(ClusterKey cluster);

    /// Whether Rollcall may be able to run steps there, or those of this plan.
    bool mayRun(ClusterKey cluster, const ProcedurePlan *plan = nullptr) const;
    /// The command that resumes the cluster's run in a terminal. Empty: no run is under way.
    QString resumeCommand(ClusterKey cluster) const;
    /// Begins no further step on any cluster, and prints those commands.
    void endRuns();

    /// Of earlier procedures on any cluster, latest first.
    const std::vector<PastTimes> &times() const { return m_times; }
    /// The cluster's, latest first.
    std::vector<PastRollback> rollbacks(ClusterKey cluster) const;
    /// Where the cluster's last trial is kept. Unlike its key, this outlasts closing the cluster.
    QString trialPath(ClusterKey cluster) const;
    const std::optional<TrialResult> &trial(ClusterKey cluster);
    /// Without a trial, it forgets the last one. After an error, the change holds until the program ends.
    Result<void> keepTrial(const QString &path, const std::optional<TrialResult> &trial);

    bool isRehearsal(ClusterKey cluster) const { return m_rehearsal.isOf && m_rehearsal.isOf(cluster); }
    /// Commands for the built-in cluster that do the user's part of the current step. Empty: it is another cluster, or
    /// the step changes nothing there.
    QStringList rehearsal(ClusterKey cluster) const;
    /// Runs them one after the other, up to the first error.
    void rehearse(ClusterKey cluster, std::function<void(const Result<void> &)> done);

    /// For the checks before a procedure; null: no host is asked. It must outlive the window.
    HostAccess *hosts() const { return m_hosts; }

    QDateTime utc() const { return m_clock.utc(); }
    Clock &clock() const { return m_clock; }

Q_SIGNALS:
    /// The cluster's procedure began, changed or was closed, or an interrupted one was found or set aside.
    void changed(rollcall::ClusterKey cluster);
    /// The built-in cluster's interrupted procedure will not be continued.
    void rehearsalSetAside();

private:
    void search(std::function<void()> done = {});
    Result<void> open(ClusterKey cluster, RolloutSession::Options options, SudoPasswords passwords = {});
    RolloutSession::Cluster accessTo(ClusterKey cluster);
    /// Takes the cluster's session away, but lets it finish removing its locks.
    void retire(ClusterKey cluster);
    void forget(const QString &journal);
    void announceAll();

    OpenClusters &m_clusters;
    Clock &m_clock;
    Places m_places;
    Rehearsal m_rehearsal;
    std::map<ClusterKey, std::unique_ptr<GuideController>> m_sessions;
    std::vector<Interrupted> m_interrupted; ///< latest first
    std::vector<PastRollback> m_rollbacks;
    std::vector<PastTimes> m_times;
    std::map<QString, std::optional<TrialResult>> m_trials; ///< by path
    bool m_isSearched = false;
    HostAccess *m_hosts;
};

} // namespace rollcall
