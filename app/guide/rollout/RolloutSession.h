// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/Rollout.h"
#include "guide/rollout/StepRunner.h"
#include "guide/run/GoAhead.h"

#include <QObject>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace rollcall {

class Unlocking;

/// A procedure in progress on a watched cluster, under a GuideController. Passes each state to the rollout,
/// tells the watch and other processes what is planned, and has nodes probed early when a gate waits for them.
class RolloutSession final : public QObject
{
    Q_OBJECT

public:
    /// The shortest time between two early probes of a target.
    static constexpr Milliseconds BetweenProbes{5000};

    /// Has the built-in cluster act out a step. The last argument may be empty.
    using Rehearse = std::function<void(const ProcedurePlan &, const ProcedureStep &, GoAhead::Done)>;
    /// All that the session needs from a watch. The destructor still calls `expect`.
    struct Cluster
    {
        std::function<ClusterStatePtr()> state;
        std::function<void(const PlannedWork &)> expect;
        std::function<void(TargetId)> probeNow; ///< an invalid id means all targets
        std::function<QString(const QString &)> withoutSecrets;
        Rehearse rehearse = {};                ///< for a run that is a rehearsal
        std::function<void()> testNow = [] {}; ///< has the canary post on every node
        api::Post post = {};
        /// The nodes' goroutines; a dump without groups could not be read. `done` runs from the event loop.
        std::function<Job(const QStringList &nodes, std::function<void(std::map<QString, StackDump> &&)> done)>
            readStacks = {};
        std::shared_ptr<SudoPasswords> passwords = std::make_shared<SudoPasswords>();
    };
    struct Options
    {
        std::optional<ProcedurePlan> plan = {}; ///< absent: resumes `journal`
        QString journal = {};                   ///< its path; with a plan, the file is new
        std::optional<Milliseconds> soak = {};  ///< absent: the default
        QString workFolder = {};                ///< see OngoingWork
        /// A rehearsal leaves nothing in `workFolder`, because the next built-in cluster has the same addresses.
        bool isRehearsal = false;
        bool asksForPassword = false; ///< somebody is there who can type that of sudo
        // For the error `rollout.other_procedure`.
        QString clusterFile = QStringLiteral("FILE");
        Wording::Language language = Wording().language();
    };

    /// Starts or resumes a rollout, with the errors of Rollout. No gate is judged before the first observe().
    /// `rollout.other_procedure`: see OtherProcedure. One that is not running never prevents resuming or rolling back.
    static Result<std::unique_ptr<RolloutSession>> open(Cluster cluster, Clock &clock, Options options);
    ~RolloutSession() override;

    /// Call after connecting to the signals, and then for each new state of the cluster.
    void observe();

    /// Aborts the procedure if it is not over, and gives the options for the session of its way back: a new one, or the
    /// one that was begun. With an error of planRollback(), nothing has changed.
    Result<Options> turnBack();

    /// The plan that turnBack() would begin now.
    Result<ProcedurePlan> wayBack() const;
    /// Whether it still does and loses what this earlier one did. A step may begin while a person reads.
    bool isWayBack(const ProcedurePlan &shown) const;

    /// What a go-ahead would cover now.
    Result<RunScope> scope() const;
    /// The same for a plan that has not begun.
    Result<RunScope> scopeOf(const ProcedurePlan &plan) const;
    /// Call once the person has seen the scope and consented. It replaces an earlier go-ahead.
    void run(RunScope shown);
    /// From now on, each step needs its own consent again. The commands of the current one go on.
    /// `isLeft`: the person has gone away, which raises `upgrade.stopped`.
    void endRun(bool isLeft = false);
    /// Null: there is none.
    GoAhead *goAhead() const { return m_goAhead.get(); }

    /// Removes its hosts' locks, once. That happens by itself when the procedure is over.
    void unlock();
    /// Whether they are still being removed. changed() tells the end.
    bool isUnlocking() const;
    /// What a person has to run on the hosts that are not known to be unlocked by now.
    std::vector<GuideText> locksLeft() const;

    Rollout &rollout() { return *m_rollout; }
    StepRunner &runner() { return m_runner; }
    /// Why other processes cannot be told of the work; empty if they can.
    const QString &workTrouble() const { return m_workTrouble; }
    /// Why the goroutines of a sick node could not be saved; empty if they were.
    const QString &dumpTrouble() const { return m_dumpTrouble; }

Q_SIGNALS:
    /// The rollout or its runner has changed.
    void changed();

private:
    RolloutSession(Cluster cluster, Clock &clock, std::unique_ptr<Rollout> rollout, const Options &options);
    void follow();
    void checkLogins(const std::vector<StepOffer::Command> &checks, LoginCheck::Done done);
    void proceed();
    void openWork();
    void publishWork();
    /// Writes new dumps, and what could not be written before.
    void storePending(const ClusterState &state);
    void probeEarly();
    void countPluginCalls();

    Cluster m_cluster;
    Clock &m_clock;
    std::unique_ptr<Rollout> m_rollout;
    StepRunner m_runner;
    std::unique_ptr<GoAhead> m_goAhead;
    std::unique_ptr<LoginCheck> m_logins;
    std::unique_ptr<Unlocking> m_unlocking;
    std::unique_ptr<Timer> m_judging;    ///< after a command, since a probe that hangs brings no new state
    std::unique_ptr<Timer> m_proceeding; ///< so that a run never acts from within a change of the rollout
    std::unique_ptr<OngoingWork> m_work; ///< null once the procedure is over, or if it cannot be written
    bool m_isNewWork = false;
    bool m_isTurning = false; ///< its rollback takes over the locks
    QString m_workTrouble;
    QString m_dumpTrouble;
    PlannedWork m_published;
    QJsonObject m_publishedAbout;
    std::optional<std::size_t> m_leftAt; ///< the step at which the person left a run
    Options m_options;
    std::map<TargetId, TimePoint> m_probed;
    std::optional<TimePoint> m_testedAt;
    Job m_counting;
    TimePoint m_countedAt = TimePoint::min();
};

} // namespace rollcall
