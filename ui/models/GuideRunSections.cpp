// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a step that runs its commands over ssh.
#include "guide/rollout/RolloutReport.h"
#include "ui/models/GuideSections.h"
#include "ui/models/GuideWords.h"

#include <QCoreApplication>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;

namespace {

struct GuideRuns
{
    Q_DECLARE_TR_FUNCTIONS(GuideRuns)
};

void describeOpenRun(GuideRow &row, const CommandRun &run, const ProcedureStep &step, const StepRunner &runner)
{
    const QString trouble = runner.trouble();
    row.mark = trouble.isEmpty() ? GuideMark::Waiting : GuideMark::Warning;
    if (!runner.isFollowing()) {
        row.details << trouble;
    } else if (!trouble.isEmpty()) {
        row.text = GuideRuns::tr(
                       "No connection to %1. That does not stop the command; Rollcall keeps trying to get its result.")
                       .arg(run.login);
        row.details << trouble;
    } else if (runner.isCancelling()) {
        row.text = GuideRuns::tr("Stopping the command on %1…").arg(run.login);
    } else {
        row.text = GuideRuns::tr("Running command %1 of %2 on %3…")
                       .arg(run.command + 1)
                       .arg(step.commands.size())
                       .arg(run.login);
    }
    *row.output += runner.unsavedOutput();
    if (runner.isFollowing() && !runner.isCancelling())
        row.actions.push_back({u"cancel"_s, GuideRuns::tr("Stop the command…")});
    if (runner.isCancelling() || !trouble.isEmpty())
        row.actions.push_back({u"abandon"_s, GuideRuns::tr("Stop waiting…")});
}

void addOffer(GuideRow &row, const StepOffer &offer, const CommandRun *last)
{
    if (offer.commands.empty())
        return;
    if (!offer.isInteractive)
        row.actions.push_back({u"run"_s,
                               offer.isRest ? GuideRuns::tr("Run the remaining commands…")
                               : last       ? GuideRuns::tr("Run this step again…")
                                            : GuideRuns::tr("Run this step…"),
                               GuideRuns::tr("Shows what will run where over ssh, and asks first")});
    if (offer.isRest)
        row.actions.push_back({u"rerun"_s, GuideRuns::tr("Run this step again…")});
    if (offer.isInteractive || (last && !last->hasSucceeded()))
        row.actions.push_back({u"terminal"_s, GuideRuns::tr("Run in a terminal…"),
                               GuideRuns::tr("For commands that ask for a password or other input")});
}

} // namespace

void addRuns(std::vector<GuideSection> &sections, const GuideSession &session, std::size_t step)
{
    const RolloutState &state = session.state();
    const ProcedureStep &shown = state.plan->steps[step];
    const auto section = std::ranges::find(sections, u"commands"_s, &GuideSection::id);
    const CommandRun *last = nullptr;
    QString transcript;
    for (const CommandRun &run : state.runs) {
        if (run.step != shown.id)
            continue;
        if (last && !last->hasSucceeded())
            transcript += guide_words::text(outcomeText(*last)) + u'\n';
        transcript += run.login + u"$ "_s + run.commandIn(shown) + u'\n' + run.output;
        last = &run;
    }
    GuideRow row{.id = u"ssh"_s};
    if (last) {
        row.mark = last->hasSucceeded() ? GuideMark::Good : GuideMark::Bad;
        row.text = guide_words::text(outcomeText(*last));
        row.output = transcript;
    }
    if (last && last == state.openRun())
        describeOpenRun(row, *last, shown, session.runner());
    else if (state.current() == &shown)
        addOffer(row, session.runner().offer(), last);
    // Above the commands, which may fill the screen.
    if (section != sections.end() && (last || !row.actions.empty()))
        section->rows.insert(section->rows.begin(), std::move(row));
}

} // namespace rollcall::guide_sections
