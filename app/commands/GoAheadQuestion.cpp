// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GoAheadQuestion.h"

#include "commands/GuidePrinter.h"
#include "guide/run/RunListing.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

static QString promptOf(const RunScope &scope, const QString &cluster)
{
    return (scope.questions.empty()
                ? u"Type %1 to run these commands, or anything else to leave them."_s
                : u"Type %1 to answer yes and run these commands, or anything else to leave them."_s)
        .arg(cluster);
}

bool askForGoAhead(const ProcedurePlan &plan, const RunScope &scope, const QString &cluster, Output &output)
{
    const RunListing listing = RunListing::of(plan, scope, Wording().language());
    QString text;
    const auto add = [&text](int indent, const QStringList &lines) {
        for (const QString &line : lines) // whoever wrote the cluster file must not steer this terminal
            text += QString(indent, u' ') + Wording::plain(line, 64'000) + u'\n';
    };
    const auto addSection = [&](const QString &heading, const QStringList &lines = {}) {
        add(0, {QString(), heading});
        add(2, lines);
    };
    QHash<QString, QString> printedUnder;
    const auto addScripts = [&](const RunListing::Step &step) {
        if (!step.scripts.empty())
            addSection(step.title);
        for (const RunListing::Script &script : step.scripts) {
            add(2, {script.where});
            const QString earlier = printedUnder.value(script.run);
            add(4, earlier.isEmpty() ? RunListing::linesOf(script.run)
                                     : QStringList{u"The script of “%1”."_s.arg(earlier)});
            if (earlier.isEmpty() && script.run.contains(u'\n'))
                printedUnder.insert(script.run, step.title);
            for (const RunListing::Variant &variant : script.variants) {
                add(2, {variant.heading});
                add(6, variant.values.join(u'\n').split(u'\n'));
            }
        }
    };
    addScripts(listing.logins);
    for (const RunListing::Stage &stage : listing.stages)
        std::ranges::for_each(stage.steps, addScripts);
    addSection(u"Steps"_s);
    for (const RunListing::Stage &stage : listing.stages) {
        add(2, {stage.heading});
        for (const RunListing::Step &step : stage.steps)
            add(4, {step.title});
    }
    if (!listing.effects.isEmpty())
        addSection(u"What the scripts replace or delete"_s, listing.effects);
    addSection(listing.lead);
    for (const RunListing::Remark &remark : listing.remarks)
        addSection(remark.heading, remark.lines);
    if (!listing.questions.isEmpty())
        addSection(u"Only you can answer this:"_s, listing.questions);
    addSection(promptOf(scope, cluster));
    return output.write(text);
}

QJsonObject goAheadLine(const RunScope &scope, const QString &cluster, const QDateTime &utc)
{
    QJsonArray commands;
    const auto add = [&commands](const QJsonValue &step, const std::vector<StepOffer::Command> &list, bool isOnHold) {
        for (const StepOffer::Command &each : list)
            commands.append(QJsonObject{
                {u"step"_s, step}, {u"host"_s, each.host}, {u"run"_s, each.remote.shell}, {u"onHold"_s, isOnHold}});
    };
    add(QJsonValue(), scope.checks, false);
    for (const RunScope::Step &step : scope.steps)
        add(step.id, step.commands, false);
    for (const RunScope::Step &step : scope.onHold)
        add(step.id, step.commands, true);
    QJsonObject line = followLine(utc, u"step"_s);
    line.insert(u"phase"_s, u"go-ahead"_s);
    QStringList questions;
    for (const Gate &gate : scope.questions)
        questions << gate.question.english();
    line.insert(u"question"_s, (questions << promptOf(scope, cluster)).join(u' '));
    line.insert(u"commands"_s, commands);
    return line;
}

} // namespace rollcall
