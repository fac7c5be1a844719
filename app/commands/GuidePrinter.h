// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "guide/rollout/StepAdvice.h"
#include "guide/rollout/StepRunner.h"
#include "guide/run/RunStop.h"

namespace rollcall {

/// What `guide --follow` prints of one procedure: text, or one JSON object a line.
class GuidePrinter
{
public:
    enum class Form { Text, Json, Quiet };

    /// `command` is how the guide is called for this cluster. `broken` is called when nobody reads the output any more.
    GuidePrinter(Terminal terminal, Form form, const Rollout &rollout, Clock &clock, QString command,
                 std::function<void()> broken);

    void opened(bool isNew);
    void happened(const RolloutEvent &event);
    /// What is left behind, and the commands that go on from there.
    void interrupted();
    /// Prints what is new: an outage, a hazard or else the commands, a stall, and the question.
    void update(const StepOffer &offer, bool mayAsk);
    /// While a go-ahead is in force: a line for each step, and the commands' output only with `showsOutput`.
    void setRunning(bool isRunning, bool showsOutput);
    /// In place of update(), for a run. `stop` is null while it goes on.
    void updateRun(const RunStop *stop, const StepOffer &offer, bool mayAsk);
    /// After the person has said that the step failed.
    void showFailure();
    /// What the commands of the last step that had any have printed.
    void sayOutput();
    /// Also makes the next update() repeat itself.
    void sayStatus();
    void say(const QString &line);
    /// A script keeps its lines.
    void sayCommand(const QString &text);
    /// The gate whose question was printed last and is still open; empty if none.
    const QString &asked() const { return m_asked; }

private:
    QString commandFor(const QString &word) const;
    void write(const QJsonObject &line);
    void showStanding();
    void showStop(const RunStop &stop);
    void showTitle();
    void showStep(const StepOffer &offer);
    void showCommands(const std::vector<ProcedureCommand> &commands);
    void showAdvice(const QString &phase, const StepAdvice &advice);
    void showQuestion();
    void showComparison();
    void showHold();
    void showEnd(bool isLeftToUndo);

    Terminal m_terminal;
    Form m_form;
    const Rollout *m_rollout;
    Clock &m_clock;
    QString m_command;
    std::function<void()> m_broken;
    QString m_titled;    ///< the step whose title was printed last
    QString m_shown;     ///< the step whose commands were printed and not withdrawn
    QString m_prolonged; ///< the step whose soak was said to take longer
    GuideText m_hold;
    QString m_hazard;
    QString m_stall;
    std::vector<GuideText> m_outage;
    std::vector<GuideText> m_newErrors;
    std::pair<GuideText, std::vector<GuideText>> m_migration;
    QString m_asked;
    QString m_prompt;
    QString m_stop;
    bool m_isRunning = false;
    bool m_showsOutput = true;
};

/// For a message of several lines, such as OtherProcedure::explanation().
void complainInLines(Output &errors, const QString &message);

/// A line of `guide --follow --json`.
QJsonObject followLine(const RolloutEvent &event, const RolloutState &state);
QJsonObject followLine(const QDateTime &utc, const QString &event);

} // namespace rollcall
