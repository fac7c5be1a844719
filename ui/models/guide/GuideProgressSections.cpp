// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The guide page as a whole while a procedure is under way: its stages, what a run does, and the way back.
#include "guide/plan/Stages.h"
#include "guide/rollout/Standing.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

#include <QCoreApplication>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;

namespace {

struct GuideProgress
{
    Q_DECLARE_TR_FUNCTIONS(GuideProgress)
};

/// Whether the run has stopped for a fault, or the person has said that the step failed.
bool hasGoneWrong(const GuideController &session)
{
    return session.hasFailedByHand() || (session.stop() && session.stop()->kind < RunStop::Kind::Cleared);
}

GuideMark markOfStep(const GuideController &session, std::size_t index)
{
    const RolloutState &state = session.state();
    if (index >= state.step)
        return index == state.step && hasGoneWrong(session) ? GuideMark::Bad : GuideMark::Waiting;
    return std::ranges::contains(state.overrides, state.plan->steps[index].id, &GateOverride::step) ? GuideMark::Warning
                                                                                                    : GuideMark::Good;
}

/// The steps of the stage that a run has reached.
GuideSection turn(const GuideController &session)
{
    const RolloutState &state = session.state();
    GuideSection section{.id = u"turn"_s, .isCondition = true};
    for (const StepStage &stage : stagesOf(*state.plan)) {
        if (state.step < stage.first || stage.end <= state.step)
            continue;
        for (std::size_t i = stage.first; i < stage.end; ++i)
            section.rows.push_back({.mark = markOfStep(session, i),
                                    .text = guide_words::text(state.plan->steps[i].title),
                                    .isCurrent = i == state.step});
    }
    return section;
}

GuideSection now(const GuideController &session)
{
    const RolloutState &state = session.state();
    const CommandRun *open = state.openRun();
    if (!open || open->command >= state.current()->commands.size())
        return {};
    const ProcedureCommand &command = state.current()->commands[open->command];
    GuideRow row{.text = guide_words::text(command.title)};
    if (command.title.isEmpty() || command.run.size() <= 120)
        row.code = command.run;
    if (const QString trouble = session.runner().trouble(); !trouble.isEmpty())
        row.details << trouble;
    return {.id = u"now"_s,
            .heading = GuideProgress::tr("Now, on %1").arg(Wording::plain(command.host, 64)),
            .rows = {row},
            .isJoined = true};
}

/// The page's summary has the headline.
GuideSection cause(const RunStop &stop)
{
    GuideSection section{.id = u"cause"_s};
    for (const GuideText &detail : stop.advice.details)
        section.rows.push_back({.text = guide_words::text(detail)});
    if (!stop.output.isEmpty())
        section.rows.push_back({.details = {GuideProgress::tr("The command printed:")}, .code = stop.output});
    // Each step of a remedy may depend on the last one's output, so they are not chained.
    for (const ProcedureCommand &command : stop.advice.commands)
        section.rows.push_back({.commands = {command}});
    return section;
}

GuideSection changes(const Rollout &rollout)
{
    GuideSection section{.id = u"changes"_s, .heading = GuideProgress::tr("What has changed so far"), .isJoined = true};
    if (const QStringList diff = diffSoFar(rollout); !diff.isEmpty())
        section.rows.push_back({.code = diff.join(u'\n')});
    QStringList sentences;
    std::ranges::transform(changesSoFar(rollout), std::back_inserter(sentences), guide_words::text);
    section.rows.push_back({.text = sentences.join(u'\n')});
    return section;
}

GuideSection waysOn(const GuideController &session)
{
    const WayBackNow back = wayBackOf(session.rollout());
    GuideSection section{.id = u"ways"_s, .heading = GuideProgress::tr("If you roll back now"), .isCondition = true};
    if (back.sentences.empty())
        return section;
    section.rows.push_back({.text = back.in(words::wording().language())});
    if (!hasGoneWrong(session) || !back.isPossible)
        return section;
    section.heading = GuideProgress::tr("Two ways on");
    section.rows = {{.text = GuideProgress::tr("Roll back."), .details = {section.rows.front().text}},
                    {.text = GuideProgress::tr("Fix it and try again.")}};
    if (areUsersCutOff(session.rollout()))
        section.rows.back().details << GuideProgress::tr("Users stay cut off meanwhile.");
    return section;
}

/// Of what a person who does the step would see, what still matters while Rollcall does it.
bool mattersInRun(const GuideSection &section, const GuideController &session)
{
    static const QStringList Always{u"comparison"_s, u"errors"_s, u"soak"_s};
    const RunStop *stop = session.stop();
    if (section.id == "effect"_L1)
        return !stop && !section.rows.front().code.isEmpty();
    if (section.id == "question"_L1)
        return asksWhetherFixed(session.rollout());
    if (section.id == "migration"_L1 || section.id == "due"_L1)
        return !stop || stop->kind == RunStop::Kind::Slow;
    return section.isCondition || Always.contains(section.id);
}

} // namespace

QStringList troubles(const GuideController &session)
{
    QStringList lines;
    std::ranges::transform(session.troubles(), std::back_inserter(lines), guide_words::text);
    if (!session.isUnlocking())
        std::ranges::transform(session.locksLeft(), std::back_inserter(lines), guide_words::text);
    return lines;
}

GuideSummary summary(const GuideController &session, const ClusterState &cluster)
{
    const Rollout &rollout = session.rollout();
    const RolloutState &state = session.state();
    const QString title = guide_words::text(state.plan->title);
    if (session.hasFailedByHand())
        return {GuideMark::Bad,
                GuideProgress::tr("This step has failed: %1").arg(guide_words::text(state.current()->title)),
                guide_words::text(usersNow(rollout))};
    if (const RunStop *stop = session.stop(); stop && !state.isPaused) {
        const bool isBad = stop->kind < RunStop::Kind::Cleared && stop->needPassword.isEmpty();
        const QString reason =
            guide_words::text(stop->kind == RunStop::Kind::Question ? state.plan->title : stop->advice.headline);
        return {isBad ? GuideMark::Bad : GuideMark::Warning,
                isBad                                   ? GuideProgress::tr("The run has stopped. %1").arg(reason)
                : stop->kind == RunStop::Kind::Question ? GuideProgress::tr("The run waits for your answer.")
                                                        : reason,
                guide_words::text(usersNow(rollout))};
    }
    QStringList parts;
    if (session.goAhead() && !state.isPaused && !rollout.timeLeft()) // later, the line needs the room
        parts << (session.goAhead()->isCheckingLogins()
                      ? GuideProgress::tr("Rollcall is trying the logins")
                      : GuideProgress::tr("Rollcall is running the steps, and stops at anything unexpected"));
    if (const ServingNodes serving = servingNodes(state, cluster); serving.of > 1)
        parts << GuideProgress::tr("nodes serving: %1 of %2").arg(serving.names.size()).arg(serving.of);
    if (const std::optional<TimeRange> left = rollout.timeLeft(); left && left->least >= std::chrono::seconds(30))
        parts << GuideProgress::tr("%1 left").arg(guide_words::range(*left));
    if (session.goAhead() && rollout.cluster() && areUsersCutOff(rollout))
        parts << guide_words::text(usersNow(rollout));
    if (rollout.impact().requests > 0)
        parts << guide_words::text(rollout.impact().requestsText());
    std::optional<StepAdvice> hazard = session.isRunning() ? std::nullopt : outageOf(rollout);
    if (!hazard && !session.isRunning() && !asksWhetherFixed(rollout))
        hazard = hazardOf(rollout);
    return {hazard           ? GuideMark::Bad
            : state.isPaused ? GuideMark::Warning
                             : GuideMark::Waiting,
            hazard           ? guide_words::text(hazard->headline)
            : state.isPaused ? GuideProgress::tr("%1 (paused)").arg(title)
                             : title,
            parts.join(u" · "_s)};
}

std::vector<StepperRow> stepper(const GuideController &session)
{
    const RolloutState &state = session.state();
    const std::vector<StepStage> all = stagesOf(*state.plan);
    std::vector<StepperRow> rows;
    const StepStage *last = nullptr;
    qsizetype joined = 0;
    for (const StepStage &stage : all) {
        // So that fifty nodes take no more rows than four.
        if (all.size() > 6 && last && !stage.nodes.isEmpty() && !last->nodes.isEmpty() &&
            (stage.end <= state.step || last->first > state.step)) {
            rows.back().label = GuideProgress::tr("%1 nodes").arg(joined += stage.nodes.size());
            continue;
        }
        last = &stage;
        joined = stage.nodes.size();
        rows.push_back({joined > 2 ? GuideProgress::tr("%1 nodes").arg(joined)
                                   : Wording::plain(guide_words::text(stage.name), 40)});
        for (std::size_t i = stage.first; i < stage.end; ++i) {
            const ProcedureStep &step = state.plan->steps[i];
            rows.back().steps.push_back({markOfStep(session, i), i == state.step, guide_words::stepWord(step.name()),
                                         guide_words::text(step.title)});
        }
    }
    return rows;
}

std::vector<GuideSection> progress(const GuideController &session, TimePoint at)
{
    const Rollout &rollout = session.rollout();
    const RolloutState &state = session.state();
    const RunStop *stop = session.stop();
    std::vector<GuideSection> own =
        step(rollout, at, !session.runner().offer(true).commands.empty() || state.openRun());
    std::vector<GuideSection> sections;
    if (session.hasFailedByHand())
        sections.push_back(changes(rollout));
    GuideRow ran = transcript(session, session.isRunning());
    if (session.isRunning()) {
        std::erase_if(own, [&session](const GuideSection &each) { return !mattersInRun(each, session); });
        if (!stop)
            sections.push_back(turn(session));
        sections.push_back(stop ? cause(*stop) : now(session));
        if (stop && stop->kind < RunStop::Kind::Cleared)
            own.push_back(changes(rollout));
        if (!ran.text.isEmpty())
            own.push_back({.id = u"output"_s,
                           .heading = GuideProgress::tr("Output and earlier commands"),
                           .rows = {std::move(ran)},
                           .isFolded = true});
    } else if (!ran.text.isEmpty()) { // above the commands, which may fill the screen
        const auto isScript = [](const GuideSection &each) {
            return each.id == "effect"_L1 || each.id == "commands"_L1;
        };
        own.insert(std::ranges::find_if(own, isScript), {.id = u"runs"_s, .rows = {std::move(ran)}});
    }
    std::ranges::move(own, std::back_inserter(sections));
    sections.push_back(stepsFrom(*state.plan, state.step + 1, GuideProgress::tr("Later steps")));
    const auto firstCondition = std::ranges::find_if(sections, &GuideSection::isCondition);
    sections.insert(session.hasFailedByHand() || (stop && stop->kind < RunStop::Kind::Held) ? firstCondition
                                                                                            : sections.end(),
                    waysOn(session));
    std::erase_if(sections, [](const GuideSection &each) { return each.rows.empty(); });
    return sections;
}

} // namespace rollcall::guide_sections
