// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutSession.h"
#include "guide/run/ProcedureAction.h"

namespace rollcall {

/// The only way to act on a procedure, for the window and the terminal. It goes on with the procedure's way back.
class GuideController final : public QObject
{
    Q_OBJECT

public:
    /// Starts or resumes a procedure, with the errors of RolloutSession. If it has been rolled back, this opens its way
    /// back. `clock` must outlive the controller.
    static Result<std::unique_ptr<GuideController>> open(RolloutSession::Cluster cluster, Clock &clock,
                                                         const RolloutSession::Options &options);

    /// Call after connecting to the signals, and then for each new state of the cluster.
    void observe() { m_session->observe(); }

    /// Adds what a person has to see before they agree. Before an abort or a rollback it halts a run, which stays
    /// halted after an error. `rollout.command_open`: a command has no result yet.
    Result<ProcedureAction> prepare(ProcedureAction action);
    /// The result is about a proof, and otherwise good. `rollback.changed`: the way back is not the prepared one.
    Result<ProofResult> perform(const ProcedureAction &action);
    /// The person has refused a prepared action. A run that was halted for it goes on.
    void decline(const ProcedureAction &action);

    const Rollout &rollout() const { return m_session->rollout(); }
    const RolloutState &state() const { return rollout().state(); }
    const StepRunner &runner() const { return m_session->runner(); }
    /// Null unless a run is under way.
    const GoAhead *goAhead() const { return m_session->goAhead(); }
    /// Null unless a run has stopped or waits.
    const RunStop *stop() const { return goAhead() ? goAhead()->stop() : nullptr; }
    bool isHalted() const { return stop() && stop()->kind == RunStop::Kind::Halted && !state().isOver(); }
    /// Whether Rollcall does the current step, rather than the user.
    bool isRunning() const { return goAhead() && !(stop() && stop()->isPersonsTurn()); }
    /// Whether the person has said that the current step failed, and has not gone on since.
    bool hasFailedByHand() const;
    bool canRollBack() const;
    /// Whether this has begun the journal, rather than resumed it.
    bool isNew() const { return m_isNew; }
    /// Whether the procedure is the way back of the one that was opened.
    bool hasTurned() const { return m_hasTurned; }
    /// Whether locks are still being removed from the hosts. changed() tells the end.
    bool isUnlocking() const;
    std::vector<GuideText> locksLeft() const { return m_session->locksLeft(); }
    /// What cannot be written on this computer, and what follows from that.
    std::vector<GuideText> troubles() const;

Q_SIGNALS:
    void changed();
    void happened(const rollcall::RolloutEvent &event);
    /// The way back has replaced the procedure, which ended as given. References to the old rollout are void.
    void turned(const rollcall::RolloutState &former);

private:
    GuideController(RolloutSession::Cluster cluster, Clock &clock);
    Result<void> openSession(const RolloutSession::Options &options);
    Result<void> openWayBack();
    /// Lets nothing further begin, and fails if a command is still open.
    Result<void> comeToRest(bool *hasHalted = nullptr);
    Result<void> rollBack(const ProcedureAction &action);
    Result<void> act(const ProcedureAction &action);

    RolloutSession::Cluster m_cluster;
    Clock &m_clock;
    std::unique_ptr<RolloutSession> m_session;
    std::unique_ptr<RolloutSession> m_former; ///< kept only if it was removing its locks
    bool m_isNew = false;
    bool m_hasTurned = false;
};

} // namespace rollcall
