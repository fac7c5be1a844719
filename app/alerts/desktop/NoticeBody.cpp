// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/desktop/NoticeBody.h"

#include "diagnosis/ProblemOutline.h"
#include "diagnosis/UserImpact.h"
#include "incidents/IncidentFinding.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

QString NoticeBody::whatToDo(const Wording &wording, const Incident &incident, const ClusterStatePtr &state)
{
    const auto finding = state && state->file ? findingOf(*state->file, incident) : std::nullopt;
    if (!finding)
        return {};
    return stepLines(wording.advice(*state->file, *finding).front());
}

QString NoticeBody::ofProblem(const Wording &wording, const Problem &problem, Incident incident,
                              const ClusterStatePtr &state, const QDateTime &now)
{
    ProblemStory story = storyOf(*state, problem, wording);
    story.basis.reset(); // its one line of reasons is for what is known
    QStringList lines;
    if (const UserImpact impact = userImpactOf(*state, problem, wording); impact.level != UserImpact::Level::Unknown)
        lines << impact.text;
    const ProblemOutline outline =
        outlineOf(story, {.shown = lines + QStringList{story.sentence}, .mostChecks = 1}, wording);
    if (!outline.lines.empty() && outline.lines.front().kind < ProblemOutline::Kind::Change)
        lines << Wording::plain(outline.lines.front().text, 200);
    if (!story.advice.empty())
        lines << stepLines(story.advice.front());
    incident.targets.clear();
    for (const TargetId id : problem.affected())
        incident.targets << state->file->targetName(id);
    return (lines << footing(incident, state, now)).join(u'\n');
}

QString NoticeBody::stepLines(const Step &first)
{
    if (first.command.isEmpty())
        return first.text;
    const QString where = first.host.isEmpty() ? tr("here") : Wording::plain(first.host);
    return first.text + u'\n' + where + u"$ "_s + first.command;
}

QString NoticeBody::footing(const Incident &incident, const ClusterStatePtr &state, const QDateTime &now)
{
    const QDateTime since = incident.openedAt.toLocalTime();
    const bool isToday = since.date() == now.toLocalTime().date();
    QString when = tr("Since %1").arg(since.toString(isToday ? u"HH:mm"_s : u"yyyy-MM-dd HH:mm"_s));
    if (!state || !state->file || incident.code == Code::SelfOffline)
        return when;
    const auto &nodes = state->file->nodes;
    const auto isAbout = [&incident](const Node &node) { return incident.targets.contains(node.name); };
    const auto about = static_cast<int>(std::count_if(nodes.begin(), nodes.end(), isAbout));
    if (about == 0 || nodes.size() < 2)
        return when;
    return tr("%1 · %2 of %n nodes", nullptr, static_cast<int>(nodes.size())).arg(when).arg(about);
}

} // namespace rollcall
