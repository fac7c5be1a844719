// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutSession.h"
#include "ui/models/OpenClusters.h"

#include <QObject>
#include <memory>

namespace rollcall {

/// Connects a RolloutSession to an open cluster of the window.
class GuideSession final : public QObject
{
    Q_OBJECT

public:
    /// `clusters` must outlive the session, and `cluster` must be open. Errors: see Rollout.
    static Result<std::unique_ptr<GuideSession>> open(OpenClusters &clusters, ClusterKey cluster, Clock &clock,
                                                      RolloutSession::Options options,
                                                      RolloutSession::Rehearse rehearse = {});
    /// Judges the current state of the cluster. Later states are judged as they arrive.
    void observe() { m_session->observe(); }

    Result<RolloutSession::Options> turnBack() { return m_session->turnBack(); }
    Result<ProcedurePlan> wayBack() const { return m_session->wayBack(); }
    bool isWayBack(const ProcedurePlan &shown) const { return m_session->isWayBack(shown); }
    /// See RolloutSession.
    Result<RunScope> scope() const { return m_session->scope(); }
    void run(RunScope shown) { m_session->run(std::move(shown)); }
    void endRun(bool isLeft = false) { m_session->endRun(isLeft); }
    GoAhead *goAhead() const { return m_session->goAhead(); }
    /// Null unless a run has stopped or waits.
    const RunStop *stop() const { return goAhead() ? goAhead()->stop() : nullptr; }
    /// Whether Rollcall does the current step, rather than the user.
    bool isRunning() const { return goAhead() && !(stop() && stop()->isPersonsTurn()); }
    bool isUnlocking() const { return m_session->isUnlocking(); }
    ClusterKey cluster() const { return m_cluster; }
    const RolloutState &state() const { return rollout().state(); }
    /// For what the user does: pause, confirm, override and so on.
    Rollout &rollout() { return m_session->rollout(); }
    const Rollout &rollout() const { return m_session->rollout(); }
    /// Runs the current step over ssh.
    StepRunner &runner() { return m_session->runner(); }
    const StepRunner &runner() const { return m_session->runner(); }
    /// Problems to show to the user: with the journal, other processes or the hosts' locks. Empty: none.
    QStringList troubles() const;

Q_SIGNALS:
    /// The rollout has changed in any way. Not emitted from inside the constructor.
    void changed();

private:
    GuideSession(OpenClusters &clusters, ClusterKey cluster, std::unique_ptr<RolloutSession> session);

    ClusterKey m_cluster;
    std::unique_ptr<RolloutSession> m_session;
};

} // namespace rollcall
