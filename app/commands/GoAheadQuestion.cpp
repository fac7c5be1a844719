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

bool askForGoAhead(const RunScope &scope, const QString &cluster, Output &output)
{
    const RunListing listing = RunListing::of(scope, Wording().language());
    QString text;
    // Whoever wrote the cluster file must not steer this terminal.
    const auto add = [&text](const QString &line) { text += Wording::plain(line, 64'000) + u'\n'; };
    const auto addSection = [&](const RunListing::Section &section) {
        text += u'\n';
        add(section.heading);
        for (const QString &line : section.lines)
            add((RunListing::isCommand(line) ? u"    "_s : u"  "_s) + line);
    };
    std::ranges::for_each(listing.commands, addSection);
    addSection({listing.lead, {}});
    std::ranges::for_each(listing.remarks, addSection);
    if (!listing.questions.isEmpty())
        addSection({u"Only you can answer this:"_s, listing.questions});
    addSection({promptOf(scope, cluster), {}});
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
    line.insert(u"question"_s,
                (RunListing::of(scope, Wording().language()).questions << promptOf(scope, cluster)).join(u' '));
    line.insert(u"commands"_s, commands);
    return line;
}

} // namespace rollcall
