// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "guide/gates/PluginCalls.h"
#include "guide/rollout/Journal.h"
#include "guide/rollout/RolloutState.h"

#include <QObject>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace rollcall {

/// A gate of the current step, as it stands now.
struct GateStatus
{
    Gate gate;
    GateResult result;
    bool isEntry = false;
    std::optional<GateOverride> override = {}; ///< it counts as holding
    bool passes() const { return result.holds() || override.has_value(); }
};

/// Between so much and so much.
struct TimeRange
{
    Milliseconds least{0};
    Milliseconds most{0};
    bool operator==(const TimeRange &) const = default;
};

/// Goes through a plan, step by step: judges the gates at every sweep of the watch, and writes each event to the
/// journal before it takes effect. Does nothing to the cluster itself: that is for the person, who reads the current
/// step's commands. Killed at any moment, continueFrom() finds the same state in the journal.
class Rollout : public QObject
{
    Q_OBJECT

public:
    struct Options
    {
        Milliseconds soak{std::chrono::minutes(2)}; ///< after each node; any red begins it anew
        QString person = {};                        ///< who is in charge; empty: the user of this process
        /// Takes secrets out of what a person types and out of what is kept of pasted output; the owner's knows those
        /// of the cluster. Without it only what looks like a secret is found.
        std::function<QString(const QString &)> redact = {};
    };

    /// After a stop command has succeeded, a server that still runs gets this long to show it by answering.
    static constexpr Milliseconds StopGrace{1000};

    /// Writes a new journal at `path`. `state` tells what was before; refused while it does not (`rollout.too_early`),
    /// or lacks a node of the plan (`rollout.other_cluster`). Besides: the errors of Journal::create().
    static Result<std::unique_ptr<Rollout>> start(ProcedurePlan plan, const ClusterState &state, const QString &path,
                                                  Clock &clock, const Options &options);
    /// Goes on with a journal, of this computer or another. A rollout that is over can be looked at, too.
    /// The steps are made anew, from `file` and the journal's request; see ownPlanFor() and its error.
    /// `rollout.other_cluster`: `file` lacks a node. Besides: the errors of Journal::open(), `journal.malformed`.
    static Result<std::unique_ptr<Rollout>> continueFrom(const QString &path, const ClusterFile &file, Clock &clock,
                                                         const Options &options);
    ~Rollout() override;

    /// To be called for each new state of the watch: judges the gates and goes on as far as they let it.
    void observe(const ClusterStatePtr &state);

    const RolloutState &state() const { return m_state; }
    const QString &journalPath() const { return m_journal.path(); }
    /// Who is in charge in this process.
    const QString &person() const { return m_options.person; }
    /// Those of the current step, entry gates first, by the last observe(). Entry gates have to hold for the whole
    /// step.
    /// Then those of earlier steps that no longer hold: nothing goes on until they do.
    const std::vector<GateStatus> &gates() const { return m_gates; }
    /// Whether that gate keeps the step from going on. Until a step has begun, its exit gates are not judged.
    bool awaits(const GateStatus &status) const;
    /// Why nothing goes on: the journal cannot be written. Empty: nothing is wrong. Tried again at each observe().
    const QString &trouble() const { return m_trouble; }

    // What a person does. Each error is one line for them.

    Result<void> pause(const QString &reason = {});
    Result<void> resume();
    /// Ends it; remainingUndo() says what is left to be done.
    Result<void> abort(const QString &reason);
    /// Lets a gate of the current step count as holding until the step is over. `rollout.reason`: a reason of at least
    /// ten letters is needed.
    Result<void> overrideGate(const QString &gate, const QString &reason);
    /// On hold: inserts the steps that keep users from the changed nodes.
    Result<void> setAside();
    bool canSetAside() const;
    /// For gates that ask a person. See Statement::isWaiver.
    Result<void> confirm(const QString &gate, bool isWaiver = false);
    /// Output for a gate that wants a proof; the result says what is wrong with it. Good or not, it is in the journal.
    Result<ProofResult> prove(const QString &gate, const QString &pasted);

    /// For StepRunner. Does not go on to the next step: that is left to the next observe().
    Result<void> recordRun(CommandRun run);
    /// The text without the secrets that Options::redact knows.
    QString withoutKnownSecrets(const QString &text) const { return m_options.redact ? m_options.redact(text) : text; }
    /// The gates that forbid the step's commands now: its entry gates, and those of earlier steps that no longer hold.
    std::vector<GateStatus> unsafeGates() const;
    /// The one gate that a person is asked about now. Null: none.
    const GateStatus *question() const;
    /// Whether the last proof for this gate was rejected. Only a new proof or an override helps then.
    bool isRejected(const QString &gate) const;
    /// For StepRunner: what the exit statuses of the step's commands show.
    Result<void> proveByRun(const QString &gate, const ProofResult &proof);
    /// As last observed; null before.
    const ClusterStatePtr &cluster() const { return m_cluster; }
    /// Null unless the current step compares new with old.
    const soak::Comparison *trial() const { return m_trial.get(); }
    /// Whoever reads the stacks tells them here, before the next observe().
    PluginCalls &pluginCalls() { return m_calls; }
    const Impact &impact() const { return m_meter.impact(); }
    /// Set while requests through the proxy fail.
    const std::optional<Outage> &outage() const { return m_meter.outage(); }

    /// What the watch is to be told (Watch::expect()) and other processes are to know. Changes with changed().
    PlannedWork expectations() const;
    /// The targets whose answers the current gates wait for.
    std::set<TargetId> wanted() const;
    /// How to undo the steps that were begun, each once: safe when followed from the first to the last.
    std::vector<const ProcedureStep *> remainingUndo() const;
    /// For what is left, by how long the nodes before took. Absent before the first one is done.
    std::optional<TimeRange> timeLeft() const;
    /// Soaking: how long it still takes if nothing is red.
    std::optional<Milliseconds> soakLeft() const;
    /// Soaking: what is red at the moment. Empty: nothing.
    const GuideText &disturbance() const { return m_disturbance; }

Q_SIGNALS:
    /// Anything of the above may be another.
    void changed();
    /// After it is in the journal and took effect.
    void happened(const rollcall::RolloutEvent &event);

private:
    Rollout(Journal journal, Clock &clock, const Options &options);
    RolloutEvent newEvent(RolloutEvent::Kind kind) const;
    /// To the journal, then to the state; with an error nothing has changed.
    Result<void> record(const RolloutEvent &event);
    /// As record(), for what a person does; then goes on with the cluster as it was seen last.
    Result<void> recordAct(RolloutEvent event);
    /// False: the journal cannot be written.
    bool judge();
    /// The same, of what steps that are done brought about. Asked in full before each step begins and at the very end.
    bool judgeLasting();
    QString withoutSecrets(const QString &text) const;
    GuideText withoutSecrets(GuideText text) const;
    /// Whether another step or phase was reached.
    bool advance();
    bool advanceSoak();
    bool begin();
    void compare();
    void count(const ClusterState &state);
    /// Those that were proven to be stopped, and when.
    std::map<QString, TimePoint> stoppedNodes() const;
    GateContext contextOf(const Gate &gate, bool isEntry, const std::map<QString, TimePoint> &stopped) const;
    TimePoint pointOf(const QDateTime &utc) const;
    std::optional<TimePoint> begunAt(const QString &step) const;
    const GateStatus *status(const QString &gate) const;

    Journal m_journal;
    Clock &m_clock;
    Options m_options;
    TimePoint m_enteredAt;           ///< the current step
    TimePoint m_takenAt;             ///< this process started or took over
    std::set<QString> m_seenHolding; ///< gates, by this process
    bool m_hasProxySpread = false;   ///< so it is not sticky
    RolloutState m_state;
    ClusterStatePtr m_cluster; ///< the last one; null before
    std::vector<GateStatus> m_gates;
    bool m_isHeld = false;                ///< something that has to last does not
    std::map<QString, TimePoint> m_begun; ///< steps that this process saw begin: the wall clock may be set meanwhile
    std::optional<TimePoint> m_calmSince; ///< Soaking, and watched without a break: nothing was red since
    GuideText m_disturbance;
    std::map<QString, std::vector<RequestSample>> m_requests;
    /// What this program asked a node, to be told from what others do.
    struct OwnRequests
    {
        std::map<QString, TimePoint> last; ///< by probe
        double count = 0;
    };
    std::map<QString, OwnRequests> m_own;
    std::map<QString, TimePoint> m_seenStopped; ///< by node, the last time
    QString m_trouble;
    ImpactMeter m_meter;
    PluginCalls m_calls;
    std::unique_ptr<soak::Comparison> m_trial;
    ClusterStatePtr m_beforeUsers; ///< when the last step began, if that sends users to its nodes
};

} // namespace rollcall
