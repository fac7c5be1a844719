// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trust/SecretGate.h"
#include "watch/SnapshotBuilder.h"
#include "watch/TargetSet.h"
#include "watch/Watch.h"

namespace rollcall {

/// Decides when the facts of a watch become a snapshot, spreads that work over several events, and tells the history.
class SnapshotPublisher
{
public:
    struct Calls
    {
        std::function<ClusterMoment()> moment;
        std::function<void()> rulesRan;
        std::function<void()> published; ///< a requested snapshot; may destroy the publisher
    };

    SnapshotPublisher(std::shared_ptr<const ClusterFile> file, Clock &clock, const Watch::Options &options,
                      TargetSet &targets, Calls calls);

    ~SnapshotPublisher();

    IncidentTracker &incidents();
    /// Another one after setFile().
    SnapshotBuilder &builder() const { return *m_snapshots; }
    const ClusterStatePtr &state() const { return m_state; }
    /// The state before anything was asked, of which the history is not told.
    void makeFirstState() { m_state = stateAtOnce(); }
    bool isDrafting() const { return m_draft.has_value(); }
    /// Publishes a snapshot that is being made. Call it before the targets change.
    void flush();
    /// `origins`: see TargetSet::setFile().
    void setFile(std::shared_ptr<const ClusterFile> file, const std::vector<TargetId> &origins);
    /// Requests a snapshot although no fact has changed.
    void refresh();
    void requestSnapshot();
    void completeDraft();
    void betweenSnapshots(std::function<void()> change);
    /// `isSure`: see SnapshotBuilder::Request.
    ClusterStatePtr stateAtOnce(bool isSure = true);
    void publish(ClusterStatePtr state);
    /// Applies what another process on this machine says it is doing to the cluster.
    void readOngoingWork();
    void rememberGoroutines(const QString &node, std::span<const GoroutineTracker::Remembered> values);
    void expect(PlannedWork work);
    /// What Kubernetes is doing by itself, in addition. Only between snapshots.
    void expectOfPods(std::vector<PlannedWork::Work> works);
    /// Adds a fact that no request yielded, for the rules and for the recording. Only between snapshots.
    void tell(TargetId target, const QString &probe, Fact fact);
    void tellMissingSecrets(const SecretGate &secrets);
    /// What a reader has found, by target. Names that no target has any more are ignored.
    void tellRead(const std::vector<std::pair<QString, Fact>> &facts);
    /// Publishes the final state of a single round. From then on, each tellRead() publishes another.
    void endRound();

private:
    /// A snapshot that is being made, which may take several events.
    struct Draft
    {
        SnapshotBuilder::Steps steps;
        std::optional<std::ranges::iterator_t<SnapshotBuilder::Steps>> step = {};
        TimePoint stepBegun = {};
        TimePoint::duration cost{0};
        ClusterStatePtr state = {};
        bool isComplete = false;
        std::vector<std::function<void()>> postponed = {};
    };

    void makeSnapshot();
    void advanceSnapshot();
    void endSnapshot();
    void tellPasts();
    bool applyWork();

    std::shared_ptr<const ClusterFile> m_file;
    Clock &m_clock;
    const Watch::Options &m_options;
    TargetSet &m_targets;
    Calls m_calls;
    std::unique_ptr<SnapshotBuilder> m_snapshots;
    std::unique_ptr<Timer> m_snapshotTimer;
    std::optional<Draft> m_draft;
    TimePoint m_snapshotAt = TimePoint::min(); ///< time of the last one
    Milliseconds m_snapshotGap;                ///< minimum time until the next one; longer if snapshots are expensive
    ClusterStatePtr m_state;
    std::unique_ptr<IncidentTracker> m_incidents; ///< unless the history has one
    qint64 m_pastsTold = -1; ///< number of the last ten-minute slot for which the history got the goroutine histories
    PlannedWork m_work;
    std::vector<PlannedWork::Work> m_podWorks;
    bool m_isRoundOver = false;
    bool m_hasOwnWork = false; ///< told by expect(): other processes are not asked
    std::optional<TimePoint> m_workReadAt;
};

} // namespace rollcall
