// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/PrintedPlan.h"

#include "audit/Audit.h"
#include "commands/PrintedKept.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/PlanPage.h"
#include "guide/plan/Stages.h"
#include "guide/plan/TrialInputs.h"
#include "guide/procedure/Script.h"
#include "platform/Streams.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QJsonArray toJson(const std::vector<Check> &preflight)
{
    QJsonArray rows;
    for (const Check &check : preflight)
        rows.append(QJsonObject{
            {u"id"_s, check.id}, {u"result"_s, checkResultName(check.result)}, {u"message"_s, check.message}});
    return rows;
}

QJsonArray idsOf(const std::vector<Gate> &gates)
{
    QJsonArray ids;
    for (const Gate &gate : gates)
        ids.append(gate.id);
    return ids;
}

QJsonArray stepsToJson(const ProcedurePlan &plan)
{
    QJsonArray rows;
    for (const ProcedureStep &step : plan.steps) {
        QJsonArray commands;
        for (const ProcedureCommand &command : step.commands)
            commands.append(command.run);
        rows.append(QJsonObject{{u"id"_s, step.id},
                                {u"title"_s, step.title.english()},
                                {u"node"_s, step.nodes.isEmpty() ? QJsonValue() : step.nodes.join(u',')},
                                {u"by"_s, performerName(step.by)},
                                {u"commands"_s, commands},
                                {u"cutsOff"_s, plan.isDowntime(step)},
                                {u"expected"_s, step.expected.english()},
                                {u"request"_s, step.request.english()},
                                {u"entry"_s, idsOf(step.entry)},
                                {u"exit"_s, idsOf(step.exit)}});
    }
    return rows;
}

/// Only what did not pass; the rest is a number.
QString preflightText(const std::vector<Check> &preflight, const std::vector<Check> &listed, bool isFolded)
{
    QString text;
    const auto passed = std::ranges::count(preflight, Check::Result::Pass, &Check::result);
    for (const Check &check : listed) {
        if (check.result > (isFolded ? Check::Result::Unknown : Check::Result::Pass))
            text +=
                u"  "_s + checkResultName(check.result).leftJustified(9) + Wording::plain(check.message, 400) + u'\n';
    }
    if (std::ranges::count(listed, Check::Result::Unknown, &Check::result) > 0)
        text += u"  rollcall audit shows how to find out what is unknown.\n"_s;
    return preflight.empty() ? text
                             : u"\nPre-flight: %1 of %2 checks passed\n"_s.arg(passed).arg(preflight.size()) + text;
}

QString stepText(const ProcedureStep &step, std::size_t number, bool isDetailed)
{
    QString text = u"%1. %2\n"_s.arg(number, 3).arg(step.title.english());
    if (!isDetailed)
        return text;
    if (step.isByHand) // its commands may be only a part of the work
        text += u"     %1\n"_s.arg(step.why.english());
    for (const QString &line : commandLines(step.commands))
        text += u"       %1\n"_s.arg(line);
    if (!step.request.isEmpty())
        text += u"     to send: %1\n"_s.arg(step.request.english());
    return text;
}

QString stepsText(const ProcedurePlan &plan, bool isDetailed)
{
    QString text = u"\nSteps\n"_s;
    for (const std::vector<StepStage> &turns : foldedStagesOf(plan)) {
        const StepStage &first = turns.front();
        for (std::size_t index = first.first; index < (isDetailed ? turns.back() : first).end; ++index)
            text += stepText(plan.steps[index], index + 1, isDetailed);
        const QStringList others = isDetailed ? QStringList() : laterNodesOf(turns);
        if (!others.isEmpty())
            text += u"     Then steps %1 to %2 in turn for %3\n"_s.arg(first.first + 1)
                        .arg(first.end)
                        .arg(Wording::plain(others.join(u", "_s), 400));
    }
    const auto usesAws = [](const ProcedureStep &step) {
        return std::ranges::any_of(step.commands, [](const auto &each) { return each.run.contains("aws elbv2 "_L1); });
    };
    if (std::ranges::any_of(plan.steps, usesAws))
        text += u"The aws commands are untried: they follow AWS's reference.\n"_s;
    return text;
}

} // namespace

QByteArray printedPlanJson(const Preparation &prepared, const PlanOutline &outline, const ProcedurePlan *steps)
{
    QJsonObject answer = toJson(prepared, outline);
    answer.insert(u"procedure"_s, prepared.stage.procedure);
    answer.insert(u"preflight"_s, toJson(prepared.checks));
    answer.insert(u"steps"_s, steps ? stepsToJson(*steps) : QJsonArray());
    if (prepared.cleanUp)
        addKeptJson(answer, *prepared.cleanUp);
    return QJsonDocument(answer).toJson(QJsonDocument::Indented);
}

QString printedPlanText(const Preparation &prepared, const PlanOutline &outline, const ProcedurePlan *steps,
                        bool isDetailed, bool runs)
{
    const bool isFolded = streams::isTerminal(streams::Out) && !isDetailed && prepared.hasUpgradePlan;
    PlanOutline shown = outline;
    if (isDetailed && !prepared.plan.trial && !outline.answers.empty())
        std::ranges::move(trialCommandLines(prepared), std::back_inserter(shown.trial.lines));
    QString text = planPage(prepared, shown, steps ? steps->title.english() : prepared.stage.procedure,
                            isDetailed ? PlanForm::Detailed : PlanForm::Brief);
    if (prepared.cleanUp && steps)
        text += printedChosenText(*prepared.cleanUp);
    if (!findReason(prepared.plan, PlanReason::Kind::NothingToDo))
        text += preflightText(prepared.checks, outline.checks, isFolded);
    if (steps && !runs)
        text += stepsText(*steps, isDetailed);
    return text;
}

} // namespace rollcall
