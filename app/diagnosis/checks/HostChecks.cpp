// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/RuleSettings.h"
#include "diagnosis/checks/Examination.h"
#include "health/findings/load/Starvation.h"
#include "health/model/HostRows.h"
#include "health/model/KnownCauses.h"
#include "health/wording/summary/PartStates.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QString translatedRow(const Examination &exam, const QJsonValue &text)
{
    return exam.phrases.text({text.toString().toUtf8().constData()});
}

void applyHostRow(Examination &exam, const TargetState &node, const QJsonObject &row, const QJsonObject &values)
{
    static const QMap<QString, Look> looks{{u"port"_s, Look::Port},     {u"disk"_s, Look::Disk},
                                           {u"memory"_s, Look::Memory}, {u"service"_s, Look::Service},
                                           {u"mount"_s, Look::Mount},   {u"variables"_s, Look::Variables}};
    using enum ProblemCheck::Result;
    if (row.contains(u"answers"))
        exam.done.insert({looks[row[u"answers"].toString()], Look::Machine});
    const auto valueOf = [&values](QStringView name) { return values[name].toString(u""_s); };
    if (row.contains(u"text"))
        exam.add(row[u"result"] == "checked"_L1   ? RuledOut
                 : row[u"result"] == "unknown"_L1 ? Unknown
                                                  : Found,
                 "{text}", {{"text", filled(translatedRow(exam, row[u"text"]), valueOf)}});
    for (const QJsonValue own : row[u"steps"].toArray()) {
        const QJsonObject step = overlaid(causeData(u"hostSteps")[own[u"use"].toString()].toObject(), own.toObject());
        const QByteArray advice = step[u"advice"].toString().toUtf8(), shell = step[u"command"].toString().toUtf8();
        const StepCommand command = own[u"use"] == "log"_L1 ? serviceCommand::Log : shell.constData();
        if (rowFits(step, values))
            exam.fix(node, {advice.constData(), command, shell.isEmpty() ? Where::Here : Where::Node}, values);
    }
}

QString whyNotInspected(const Examination &exam, const TargetSettings &node, const HostFact &seen)
{
    const char *text = QT_TRANSLATE_NOOP("Wording", "no result");
    if (!exam.state.file->rules->investigate)
        text = QT_TRANSLATE_NOOP("Wording", "rules.investigate is off");
    else if (seen.status == HostFact::Status::Late)
        text = QT_TRANSLATE_NOOP("Wording", "no answer in time");
    else if (!seen.reason.isEmpty())
        return seen.reason;
    else if (seen.isUnagreed)
        text = QT_TRANSLATE_NOOP("Wording", "run rollcall trust to allow it");
    else if (node.ssh.isEmpty() && !node.isPod())
        text = QT_TRANSLATE_NOOP("Wording", "give the node ssh in the cluster file to allow it");
    return exam.phrases.text({text});
}

QStringList overridingVariables(const Finding &cause, const QJsonArray &names)
{
    QStringList set;
    for (const QString &key : differingKeys(cause)) {
        // A list or a map is set as a whole.
        const QString name = u"MM_"_s + key.section(u'.', 0, 1).toUpper().replace(u'.', u'_');
        if (names.contains(name) && !set.contains(name))
            set.append(name);
    }
    return set;
}

void checkOneHost(Examination &exam, const TargetState &node)
{
    const QJsonObject &seen = node.facts.host.orEmpty().answers;
    const Finding &cause = exam.problem.cause();
    const bool hasLivePeer = std::ranges::any_of(exam.state.targets, [](const TargetStatePtr &each) {
        return each->settings.isNode() && each->facts.reachability.isLive();
    });
    QJsonObject values = hostValues(node.settings, seen, cause, hasLivePeer);
    const QJsonObject state = exam.leads.process ? serviceStateRow(node.settings, values) : QJsonObject();
    values[u"explained"] = exam.isSettled = state.contains(u"id");
    values[u"restarting"] = exam.problem.find(Code::NodeRestarting) != nullptr;
    values[u"variables"] = exam.phrases.list(overridingVariables(cause, seen[u"variables"][u"names"].toArray()), 2);
    values[u"age"] = exam.phrases.duration(std::chrono::seconds(seen[u"age"][u"seconds"].toInt()));
    if (exam.isSettled && cause.code != Code::NodeUnreachable)
        exam.found("{clause}: {why}",
                   {{"clause", node.settings.name}, {"why", translatedRow(exam, state[u"meaning"])}});
    QStringList wanted = exam.leads.commandsFor(node);
    // The settings or the log may yet show that the files are not in this folder.
    if (node.settings.token && !settingsOf(exam.state) && node.facts.log.status == LogFact::Status::Unread &&
        seen[u"mounts"][u"readOnly"] != true && seen.contains(u"mounts"))
        wanted.removeAll(u"mounts"_s);
    // Of other problems, a limit is only told if it was reached.
    if (!isStarved(cause) && !seen[u"limits"][u"lack"].isString())
        wanted.removeAll(u"limits"_s);
    QStringList missing;
    for (const QJsonValue check : causeData(u"hostChecks").toArray()) {
        for (const QString &command : check[u"command"].toString().split(u'|')) {
            if (wanted.contains(command) && seen.contains(command)) {
                QJsonObject own = overlaid(values, seen[command].toObject());
                own[u"share"] = exam.phrases.percent(seen[command][u"used"].toInt() / 100.0);
                applyHostRow(exam, node, overlaid(check.toObject(), firstFittingRow(check[u"rows"].toArray(), own)),
                             own);
            } else if (wanted.contains(command) && check[u"title"].isString()) {
                missing.append(translatedRow(exam, check[u"title"]));
            }
        }
    }
    applyHostRow(exam, node, state, values);
    missing.removeDuplicates();
    if (!missing.isEmpty())
        exam.unknown(QT_TRANSLATE_NOOP("Wording", "not checked on {node}: {subjects} ({reason})"),
                     {{"node", node.settings.name},
                      {"subjects", exam.phrases.list(missing)},
                      {"reason", whyNotInspected(exam, node.settings, node.facts.host.orEmpty())}});
}

} // namespace

void checkHosts(Examination &exam)
{
    for (const TargetState *node : exam.leads.nodes) {
        // The advice is for the first node. Of the others, only what was found is told.
        Examination other{exam.state, exam.problem, exam.wording, exam.phrases, exam.leads};
        checkOneHost(node == exam.leads.nodes.front() ? exam : other, *node);
        std::ranges::copy_if(other.checks, std::back_inserter(exam.checks),
                             [](const ProblemCheck &check) { return check.result == ProblemCheck::Result::Found; });
    }
}

} // namespace rollcall
