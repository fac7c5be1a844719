// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"
#include "guide/rollout/CommandRun.h"
#include "guide/rollout/Impact.h"

#include <QDateTime>
#include <map>
#include <memory>
#include <span>
#include <vector>

namespace rollcall {

/// Where the current step stands.
enum class RolloutPhase {
    Entering, ///< its entry gates are awaited; its commands are not to be run yet
    Working,  ///< its commands are to be run; its exit gates are awaited
    Soaking,  ///< everything holds, and has to go on doing so for a while
    Completed,
    Aborted,
};
QString phaseName(RolloutPhase phase); ///< `entering`, …

/// Something that happened to a rollout: one line of its journal. The state is what all of them together make.
struct RolloutEvent
{
    enum class Kind {
        Started,    ///< with the plan and what was before
        Begun,      ///< the entry gates hold: the step's commands may be run
        Gate,       ///< a gate's verdict is another one
        Stated,     ///< a person confirmed or showed something
        Overridden, ///< a person lets a gate count as holding, with a reason
        Soaking,    ///< the exit gates hold, and the quiet time begins
        Disturbed,  ///< something was red: the quiet time begins anew
        Done,       ///< the step is over
        Run,        ///< a command is about to be sent to its host, printed something, or ended
        Noticed,    ///< only carries added steps, or an impact that must not wait for the next event
        Paused,
        Resumed,
        TakenOver, ///< another process goes on with the journal, here or elsewhere
        Aborted,
        Completed,
    };
    Kind kind = Kind::Started;
    QDateTime utc = {};
    QString step = {};
    QString gate = {};
    GateResult::Verdict verdict = GateResult::Verdict::Unknown; ///< Gate
    bool isProven = true;                                       ///< Gate: as in GateResult
    GuideText evidence = {};                                    ///< Gate, Disturbed
    QDateTime seenAt = {};                                      ///< Gate: of the oldest answer behind it
    Statement statement = {};                                   ///< Stated
    QString by = {};                                            ///< who; empty: the program
    QString reason = {};                                        ///< Overridden, Paused, Aborted
    std::shared_ptr<const ProcedurePlan> plan = {}; ///< Started; TakenOver and Noticed, if the steps have changed
    Baseline before = {};                           ///< Started
    Milliseconds soak{0};                           ///< Started: how long it is to be quiet
    Milliseconds calm{0};                           ///< Done: how long it was, by a clock nobody sets
    CommandRun run = {};                            ///< Run
    std::optional<Impact> impact = {};              ///< so far; with any kind, if it has changed
    QJsonObject figures = {};                       ///< Begun, once: see soak::figuresBefore()

    QJsonObject toJson() const;
    /// Strict: `journal.malformed`.
    static Result<RolloutEvent> fromJson(const QJsonObject &object);
    bool operator==(const RolloutEvent &other) const;
};
QString eventName(RolloutEvent::Kind kind); ///< `started`, …

/// The table of what may happen when.
struct RolloutTransition
{
    RolloutPhase from;
    RolloutEvent::Kind event;
    RolloutPhase to;
    bool isAllowedPaused; ///< also while it is paused
};
std::span<const RolloutTransition> rolloutTransitions();

/// A gate that was let through without holding. Stays in the list to the end.
struct GateOverride
{
    QString step;
    QString gate;
    QString reason;
    QString by;
    QDateTime utc;
    bool operator==(const GateOverride &) const = default;
};

/// All that a rollout is, made of its events alone: the same journal gives the same state, on any machine.
struct RolloutState
{
    std::shared_ptr<const ProcedurePlan> plan;
    RolloutPhase phase = RolloutPhase::Entering;
    std::size_t step = 0; ///< the current one; behind the last once all are done
    bool isPaused = false;
    QString pauseReason;
    Milliseconds soak{0};
    Baseline before;
    QJsonObject figuresBefore;
    EvidencePtr lastHold; ///< also once it is over; null: there was none
    QDateTime startedAt;
    QDateTime endedAt;   ///< invalid: it goes on
    QDateTime calmSince; ///< Soaking: nothing was red since
    QString abortReason;
    std::optional<std::size_t> changedAt; ///< the step at which it last went on with changed steps
    QStringList people;                   ///< who took part, in order

    struct StepTimes
    {
        QDateTime enteredAt;
        QDateTime begunAt;
        QDateTime doneAt;
        bool operator==(const StepTimes &) const = default;
    };
    std::vector<StepTimes> times; ///< by step
    /// The last verdict of each gate, by its id, and since when it has been that.
    struct GateMemory
    {
        GateResult::Verdict verdict = GateResult::Verdict::Unknown;
        GuideText evidence = {};
        QDateTime since = {};
        QDateTime seenAt = {};
        bool isProven = true;
        bool operator==(const GateMemory &) const = default;
    };
    std::map<QString, GateMemory> gates;
    std::map<QString, Statement> statements; ///< by gate
    std::vector<GateOverride> overrides;
    std::vector<CommandRun> runs; ///< oldest first
    Impact impact;
    int interruptions = 0; ///< how often it was paused, or resumed by another process
    QStringList interruptedSteps;
    /// When a safety condition last failed. A node may have been put back into the proxy since.
    QDateTime unsafeAt;

    bool isOver() const { return phase == RolloutPhase::Completed || phase == RolloutPhase::Aborted; }
    const ProcedureStep *current() const;
    /// The command whose result is not known yet; its step does not end before. Null: none.
    const CommandRun *openRun() const;
    /// Whether the gate holds, or was overridden in this step.
    bool isPassed(const Gate &gate) const;
    /// Whether the soak time may run: the comparison gathers its evidence meanwhile.
    bool allowsSoak(const Gate &gate) const;
    /// What steps that are done brought about and what has to last: version, health, membership and configuration of
    /// their nodes. Of each kind the last gate that was about a node, for these nodes alone. Leaves out gates that were
    /// overridden, nodes that are stopped on purpose, and what the step in hand asks for by itself.
    std::vector<Gate> lastingGates() const;
    /// The step in hand if it has the gate; otherwise the one that is done and has it as a lasting one. Null: none.
    const ProcedureStep *stepWith(const QString &gate) const;

    /// Whether a step that is not done may already have stopped the node.
    bool isBeingWorkedOn(const QString &node) const;
    /// Puts another plan in place, which begins with the same finished steps. Times and runs follow their step's id.
    void adopt(std::shared_ptr<const ProcedurePlan> other);

    /// The state after the event. `rollout.not_allowed`: the table or a gate forbids it; nothing has changed then.
    Result<RolloutState> after(const RolloutEvent &event) const;
    bool operator==(const RolloutState &other) const;

private:
    std::optional<Error> objection(const RolloutEvent &event) const;
    void take(const RolloutEvent &event);
    void goOnWith(const RolloutEvent &takenOver);
};

/// What a person is told at RolloutState::changedAt.
GuideText changedStepsNotice();

/// The state that the entries of a journal make. `journal.malformed`: the message names the entry.
Result<RolloutState> rolloutFrom(const std::vector<QJsonObject> &entries);

} // namespace rollcall
