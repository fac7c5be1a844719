// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/Rollout.h"
#include "guide/rollout/StepRunner.h"
#include "watch/Watch.h"

#include <QByteArray>
#include <QObject>
#include <functional>
#include <memory>
#include <optional>

class QSocketNotifier;

namespace rollcall {

/// `guide --follow`: goes through a plan in the terminal, by what a watch sees. Prints each step with its commands and
/// each gate as it changes; takes answers from standard input. With `--json` prints the contract's lines instead.
class GuideFollow final : public QObject
{
    Q_OBJECT

public:
    struct Options
    {
        std::optional<ProcedurePlan> plan = {}; ///< absent: goes on with `journal`
        QString journal = {};                   ///< where it is written; with a plan the file is new
        Milliseconds soak{std::chrono::minutes(2)};
        bool confirmsManual = false; ///< `--confirm-manual`: yes to what only a person can confirm
        bool isJson = false;
        bool isQuiet = false;
        bool readsAnswers = true;                        ///< from standard input; tests give them by answer()
        QString workFolder = OngoingWork::usualFolder(); ///< where other processes of this machine are told
        /// Does the person's part of a step, for the built-in cluster; empty: the person does.
        std::function<void(const ProcedurePlan &, const ProcedureStep &)> perform = {};
    };

    /// The watch runs already or is started by the owner; both outlive this.
    GuideFollow(Watch &watch, Clock &clock, Terminal terminal, Options options, QObject *parent = nullptr);
    ~GuideFollow() override;

    /// Begins as soon as the watch has seen every node once.
    void start();
    /// Ends at once; the journal says how to go on.
    void interrupt();
    /// One line as typed: `yes`, `paste` and lines up to a single dot, `pause`, `resume`, `abort REASON`, `override
    /// GATE REASON`, `status`, `help`.
    void answer(const QString &line);

    /// Null before it has begun.
    const Rollout *rollout() const { return m_rollout.get(); }

Q_SIGNALS:
    /// Once: 0 only when the whole procedure is complete, 2 when it was aborted or cannot go on, 3 when interrupted.
    void finished(int status);

private:
    void look();
    bool begin(const ClusterStatePtr &state);
    void follow();
    void happened(const RolloutEvent &event);
    void showTitle();
    void showStep();
    void confirmManual();
    void askEarlier();
    void readInput();
    void say(const QString &line);
    void sayStatus();
    void report(const Result<void> &result);
    void fail(const QString &why);
    void end(int status);
    std::vector<GateStatus> asked() const;

    Watch &m_watch;
    Clock &m_clock;
    Terminal m_terminal;
    Options m_options;
    std::unique_ptr<Rollout> m_rollout;
    std::unique_ptr<StepRunner> m_runner; ///< only collects the result of a command that the window started
    std::unique_ptr<OngoingWork> m_work;  ///< null: other processes cannot be told
    PlannedWork m_told;
    std::map<TargetId, TimePoint> m_askedAt;
    QSocketNotifier *m_input = nullptr;
    QByteArray m_typed;
    std::optional<QString> m_pasted; ///< lines of a paste that goes on
    QString m_titled;                ///< the step whose title was printed last
    QString m_trouble;
    bool m_isFinished = false;
};

/// A line of `guide --follow --json`.
QJsonObject followLine(const RolloutEvent &event, const RolloutState &state);

} // namespace rollcall
