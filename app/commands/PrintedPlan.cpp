// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/PrintedPlan.h"

#include "audit/Audit.h"
#include "commands/PrintedKept.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/PlanPage.h"
#include "guide/plan/TrialInputs.h"
#include "guide/procedure/Script.h"
#include "health/wording/Phrases.h"
#include "platform/Streams.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <map>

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

/// Steps that follow each other, and do on other nodes what earlier ones did.
struct Repetition
{
    std::size_t first = 0; ///< as an index
    std::size_t count = 0;
    QStringList originals = {}; ///< the earlier steps' numbers
    QStringList nodes = {};
};

/// By the index of their first step.
std::map<std::size_t, Repetition> repetitionsOf(const ProcedurePlan &plan)
{
    std::map<std::pair<QString, QString>, std::size_t> firsts;
    std::vector<Repetition> ofOneNode;
    for (std::size_t index = 0; index < plan.steps.size(); ++index) {
        const ProcedureStep &step = plan.steps[index];
        if (step.nodes.size() != 1 || !step.id.startsWith(QString(step.nodes.front() + u'.')))
            continue;
        const auto [original, isNew] = firsts.try_emplace({step.id.section(u'.', -1), step.title.text}, index);
        if (isNew)
            continue;
        if (ofOneNode.empty() || ofOneNode.back().nodes != step.nodes ||
            ofOneNode.back().first + ofOneNode.back().count != index)
            ofOneNode.push_back({.first = index, .nodes = step.nodes});
        ++ofOneNode.back().count;
        ofOneNode.back().originals << QString::number(original->second + 1);
    }
    std::map<std::size_t, Repetition> all;
    for (const Repetition &each : ofOneNode) {
        Repetition *last = all.empty() ? nullptr : &all.rbegin()->second;
        if (last && last->originals == each.originals && last->first + last->count == each.first) {
            last->count += each.count;
            last->nodes += each.nodes;
        } else {
            all.emplace(each.first, each);
        }
    }
    std::erase_if(all, [](const auto &each) { return each.second.count < 2; });
    return all;
}

QString stepsText(const ProcedurePlan &plan, bool isDetailed)
{
    const Wording english;
    const Phrases phrases(english.language(), nullptr);
    const std::map<std::size_t, Repetition> repetitions = isDetailed ? decltype(repetitions)() : repetitionsOf(plan);
    QString text = u"\nSteps\n"_s;
    bool usesAws = false;
    for (std::size_t index = 0; index < plan.steps.size(); ++index) {
        if (const auto found = repetitions.find(index); found != repetitions.end()) {
            const Repetition &again = found->second;
            text += u"%1 to %2. On %4, repeat %3\n"_s.arg(index + 1, 3)
                        .arg(index + again.count)
                        .arg(phrases.list(again.originals, 20), again.nodes.size() > 5
                                                                    ? u"each of "_s + phrases.list(again.nodes)
                                                                    : again.nodes.join(u" and then "_s));
            index += again.count - 1;
            continue;
        }
        const ProcedureStep &step = plan.steps[index];
        text += u"%1. %2\n"_s.arg(index + 1, 3).arg(step.title.english());
        for (const ProcedureCommand &command : step.commands)
            usesAws = usesAws || command.run.startsWith("aws "_L1);
        if (!isDetailed)
            continue;
        if (step.isByHand) // its commands may be only a part of the work
            text += u"     %1\n"_s.arg(step.why.english());
        for (const QString &line : commandLines(step.commands))
            text += u"       %1\n"_s.arg(line);
        if (!step.request.isEmpty())
            text += u"     to send: %1\n"_s.arg(step.request.english());
    }
    if (usesAws)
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
