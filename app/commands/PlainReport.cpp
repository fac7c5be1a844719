// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/PlainReport.h"

#include "diagnosis/ActivityRows.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemOutline.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/VerdictWording.h"
#include "document/TextWriter.h"
#include "health/model/Databases.h"
#include "health/model/Healthy.h"
#include "health/model/WorkInProgress.h"
#include "health/model/Workload.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/Wording.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype StateWidth = 10; // "critical" and two spaces

QString targetLine(const ClusterState &state, const TargetState &target, qsizetype nameWidth, const Output &output,
                   const Wording &wording)
{
    const QString name = Wording::plain(state.file->targetName(target.id));
    const QString word = isOnlyPlanned(state, target)
                             ? output.blue(u"planned"_s.leftJustified(StateWidth))
                             : output.coloured(target.state, stateName(target.state).leftJustified(StateWidth));
    QString line = u"  "_s + word + name.leftJustified(nameWidth + 2);
    QStringList parts;
    if (statusOf(target.facts))
        parts.append(databaseRole(target.facts));
    if (const WorkloadFact *fact = current(target.facts.workload); fact && fact->isListed)
        parts.append(u"%1 of %2 pods ready"_s.arg(readyPods(*fact)).arg(fact->wanted.value_or(int(fact->pods.size()))));
    if (target.lagBytes)
        parts.append(byteSize(*target.lagBytes) + u" behind"_s);
    if (target.version)
        parts.append(Wording::plain(*target.version));
    if (target.latencyMs)
        parts.append(QString::number(*target.latencyMs, 'f', *target.latencyMs < 10 ? 1 : 0) + u" ms"_s);
    const Finding *reason =
        target.state != State::Ok && !target.findings.empty() ? findingsOf(state, target).front() : nullptr;
    const bool isInReason =
        reason && reason->evidence->figures.goroutines &&
        (reason->code == Code::NodeGoroutinesOverThreshold || reason->code == Code::GoroutinesAbovePeers);
    if (target.goroutines && !isInReason)
        parts.append(QString::number(*target.goroutines, 'f', 0) + u" goroutines"_s);
    const bool hasConnections = target.httpShare || target.websocketShare;
    if (target.settings.isProxy && hasConnections && !target.reaches)
        parts.append(u"it cannot be told which nodes it reaches"_s);
    if (reason)
        parts.append(wording.shortReason(*reason));
    else if (const auto waived = std::ranges::find_if(target.findings, isWaived);
             waived != target.findings.end() && !hasGoodAnswer(target))
        parts.append(wording.shortReason(*waived));
    line += parts.join(u", "_s);
    while (line.endsWith(u' '))
        line.chop(1);
    return line + u'\n';
}

QString stateLine(State state, const QString &sentence, const Output &output)
{
    return output.coloured(state, stateName(state).toUpper()) + u": "_s + Wording::plain(sentence, 2000) + u'\n';
}

/// The first few in full, the others in a line each.
QString problemLines(const ClusterState &state, const std::vector<Problem> &problems, const Output &output)
{
    constexpr std::size_t MostInFull = 3;
    QString text;
    std::vector<Step> advised;
    for (std::size_t i = 0; i < problems.size(); ++i) {
        ProblemStory story = storyOf(state, problems[i]);
        if (i > 0 && i <= MostInFull)
            text += u'\n';
        text += stateLine(stateOf(problems[i].severity), story.sentence, output);
        const QString impact = i == 0 ? userImpactOf(state).text : QString();
        if (i == 0)
            text += impact + u'\n';
        if (i < MostInFull) {
            std::erase_if(story.advice, [&advised](const Step &step) { return std::ranges::count(advised, step) > 0; });
            advised.insert(advised.end(), story.advice.begin(), story.advice.end());
            TextWriter out({.afterHeading = u":"_s});
            outlineOf(story, {.shown = {story.sentence, impact}}).write(out);
            text += out.finished() + u'\n';
        }
        text += wrapped(problems[i].codes().join(u", "_s), QString(13, u' '), 100, u"  codes      "_s);
    }
    return text;
}

} // namespace

QString plainReport(const ClusterState &state, const Output &output)
{
    const Wording wording;
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    QString text = problemLines(state, diagnosis->problems, output);
    if (text.isEmpty()) {
        const QString verdict = Wording::plain(verdictOf(state), 2000);
        text = isOnlyPlanned(state) ? output.blue(stateName(state.state).toUpper()) + u": "_s + verdict + u'\n'
                                    : stateLine(state.state, verdict, output);
        text += userImpactOf(state).text + u'\n';
    }
    if (!state.targets.empty())
        text += u'\n';
    qsizetype nameWidth = 0;
    for (const TargetStatePtr &target : state.targets)
        nameWidth = std::max(nameWidth, Wording::plain(state.file->targetName(target->id)).size());
    for (const TargetStatePtr &target : state.targets)
        text += targetLine(state, *target, nameWidth, output, wording);
    if (const QStringList lines = activityLines(userImpactOf(state).activities); !lines.isEmpty()) {
        text += u"\nWhat users do:\n"_s;
        for (QString line : lines) // broken only after a comma
            text += wrapped(line.replace(u' ', QChar::Nbsp).replace(u",\u00a0"_s, u", "_s), u"    "_s)
                        .mid(2)
                        .replace(QChar::Nbsp, u' ');
    }
    QString notes;
    for (const Finding &finding : state.findings) {
        if (finding.severity == Severity::Info)
            notes += u"  "_s + output.coloured(State::Ok, u"info"_s.leftJustified(StateWidth)) +
                     codeName(finding.code) + u": "_s + wording.message(*state.file, finding) + u'\n';
    }
    if (!notes.isEmpty())
        text += u'\n' + notes;
    if (const QString gaps = coverageLine(wording, state); !gaps.isEmpty())
        text += u'\n' + output.coloured(State::Unknown, gaps) + u'\n';
    return text;
}

} // namespace rollcall
