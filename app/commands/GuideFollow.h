// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/sharing/SharedPlans.h"
#include "commands/Command.h"
#include "commands/GuidePrinter.h"
#include "commands/TypedLines.h"
#include "guide/run/GuideController.h"
#include "watch/Watch.h"

#include <QObject>
#include <functional>
#include <memory>
#include <optional>

class QSocketNotifier;

namespace rollcall {

class HiddenTyping;

/// `guide --follow`: goes through a plan in the terminal, by what a watch sees. Prints each step with its commands and
/// each gate as it changes; takes answers from standard input. With `--json` prints the contract's lines instead.
class GuideFollow final : public QObject
{
    Q_OBJECT

public:
    struct Options
    {
        RolloutSession::Options session = {};
        bool confirmsManual = false; ///< `--confirm-manual`: yes to what only a person can confirm
        bool runs = false;           ///< asks for a go-ahead before it begins
        bool showsOutput = false;    ///< of a run's commands, also of those that succeed
        bool rollsBack = false;      ///< goes through the way back of the journal instead
        bool aborts = false;         ///< only ends the procedure of the journal
        bool isJson = false;
        bool isQuiet = false;
        bool readsAnswers = true; ///< from standard input; tests give them by answer()
        /// Does the person's part of a step, for the built-in cluster; empty: the person does.
        RolloutSession::Rehearse perform = {};
        const Agreements *agreements = nullptr; ///< null: no recorder is told
        QString leftAt = {};    ///< where the journal was interrupted, if the person has yet to choose a way on
        QStringList flags = {}; ///< that a command which goes on needs too
        std::shared_ptr<SudoPasswords> passwords = std::make_shared<SudoPasswords>(); ///< typed before the plan
    };

    /// The watch runs already or is started by the owner; both outlive this.
    GuideFollow(Watch &watch, Clock &clock, Terminal terminal, Options options, QObject *parent = nullptr);
    ~GuideFollow() override;

    /// Begins as soon as the watch has seen every node once.
    void start();
    /// Ends at once; the journal says how to go on.
    void interrupt();
    /// One line as typed: `yes`, `paste` and lines up to a single dot, `pause`, `resume`, `abort REASON`, `override
    /// GATE REASON`, `run`, `run all`, `cancel`, `abandon`, `rollback`, `status`, `output`.
    void answer(const QString &line);

    /// Null before it has begun.
    const Rollout *rollout() const { return m_guide ? &m_guide->rollout() : nullptr; }
    /// Whether a run waits for the person or for something that is overdue, or has ended halfway.
    bool hasStopped() const;

Q_SIGNALS:
    /// Once: 0 only when the whole procedure is complete (or aborted, if that was asked for), 2 when it was aborted or
    /// cannot go on, 3 when interrupted or left unproven.
    void finished(int status);

private:
    using Action = ProcedureAction::Kind;
    static constexpr int StatusFailed = 2;

    void look();
    /// Whether the procedure is shown and goes on.
    bool begin(std::optional<RunScope> granted = {});
    void showProcedure();
    /// Whether it was done. An error is reported.
    bool perform(const ProcedureAction &action);
    /// Shows what would run, and asks for the cluster's name. False after an error, which is reported.
    bool ask(Result<ProcedureAction> prepared);
    void askForStep();
    void rollBack();
    void answerOffer(const QString &word);
    /// Whether it is waiting for one. It asks once for each stop.
    bool askForPassword();
    void answerPassword(const QString &line);
    void answerName(const QString &text);
    void answerWord(const QString &word, const QString &rest);
    void answerRun(bool isAll);
    /// With nobody to type, a run that needs a person ends the command.
    void endIfDeserted();
    /// A soak has proven nothing, so a person has to say whether users can work.
    bool asksAboutUsers() const;
    const RunStop *stop() const { return m_guide ? m_guide->stop() : nullptr; }
    bool awaitsBaseline();
    void answerYes();
    void conclude();
    void follow();
    /// Whether there was something to confirm.
    bool confirmManual();
    void readInput();
    /// What a line would be an answer to; empty if nothing is asked.
    QString awaitedAnswer() const;
    void reportTroubles();
    void warnOfOthers();
    void report(const Error &error);
    void fail(const Error &error);
    void end(int status);

    Watch &m_watch;
    Clock &m_clock;
    Terminal m_terminal;
    Options m_options;
    SharedPlans m_plans;
    QStringList m_warnings;
    bool m_awaitsRecorder = false;
    std::unique_ptr<GuideController> m_guide; ///< null before it has begun
    QSocketNotifier *m_input = nullptr;
    std::optional<GuidePrinter> m_printer;
    std::optional<ProcedureAction> m_asked; ///< awaits the cluster's name
    QString m_askedFor;                     ///< the step that no go-ahead covered
    bool m_awaitsChoice = false;            ///< between going on and rolling back
    std::unique_ptr<HiddenTyping> m_hidden; ///< null unless a password is awaited
    QDateTime m_passwordAskedFor;           ///< the beginning of that stop
    bool m_turnsAfterCommand = false;
    bool m_isDeserted = false;        ///< standard input has ended, or repeats one line
    std::optional<QString> m_flooded; ///< in the latter case, the last awaitedAnswer()
    QString m_pastedFor;              ///< the gate
    QString m_performed;              ///< the step
    TypedLines m_typed;
    std::optional<QString> m_pasted;    ///< lines of a paste that goes on
    std::optional<TimePoint> m_sweptAt; ///< when the first sweep ended
    QStringList m_troubles;
    std::optional<TimePoint> m_unprovenSince;
    bool m_isLeft = false; ///< halfway, which deserves an alert
    bool m_isFinished = false;
};

} // namespace rollcall
