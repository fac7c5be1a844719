// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/shell/Silence.h"

#include "history/ClusterHistory.h"
#include "incidents/IncidentStory.h"
#include "ui/models/Words.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString timeText(const QDateTime &utc, const QDateTime &now)
{
    const QDateTime local = utc.toLocalTime();
    return local.toString(local.date() == now.toLocalTime().date() ? u"HH:mm"_s : u"yyyy-MM-dd HH:mm"_s);
}

/// Names the incident, unless it is the one in the headline.
QString acknowledgementText(const Incident &incident, const ClusterState &state, const QDateTime &now)
{
    const QString by = Wording::plain(incident.acknowledgement->by, 40);
    const QDateTime &until = incident.acknowledgement->until;
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    if (const Problem *own = problemOf(incident, *state.file, *diagnosis); own && own == diagnosis->problems.data())
        return until.isValid() ? Silence::tr("acknowledged by %1 until %2").arg(by, timeText(until, now))
                               : Silence::tr("acknowledged by %1").arg(by);
    Finding finding;
    finding.code = incident.code;
    finding.evidence = incident.evidence;
    QString what = words::wording().shortReason(finding);
    if (incident.targets.size() == 1)
        what = Silence::tr("%1: %2").arg(Wording::plain(incident.targets.front(), 40), what);
    return until.isValid() ? Silence::tr("“%1” acknowledged by %2 until %3").arg(what, by, timeText(until, now))
                           : Silence::tr("“%1” acknowledged by %2").arg(what, by);
}

} // namespace

Silence Silence::of(const OpenClusters &clusters, ClusterKey key)
{
    Silence silence;
    const ClusterStatePtr state = clusters.state(key);
    if (state->isPaused)
        silence.phrases << tr("paused");
    const ClusterHistory *history = clusters.history(key);
    if (!history || clusters.isRecorded())
        return silence;
    const QDateTime now = history->utc();
    for (const MaintenanceWindow &window : history->maintenance()) {
        const auto span = window.next(now);
        if (!span || span->first > now)
            continue;
        const QString until = timeText(span->second, now);
        const QString brief = tr("maintenance until %1").arg(until);
        silence.phrases
            << (window.targets.isEmpty()
                    ? brief
                    : tr("maintenance of %1 until %2").arg(Wording::plain(window.targets.join(u", "), 60), until));
        for (const TargetStatePtr &target : state->targets) {
            if (window.targets.isEmpty() || window.targets.contains(target->settings.name))
                silence.ofTarget.insert(target->settings.name, brief);
        }
    }
    for (const PlannedWork::Work &work : state->plannedWork.works) {
        if (work.until <= now)
            continue;
        silence.phrases << tr("guided work on %1").arg(Wording::plain(work.node, 60));
        silence.ofTarget.insert(work.node, tr("guided work"));
    }
    for (const Incident &incident : history->openIncidents()) {
        if (!incident.isAcknowledged(now))
            continue;
        if (incident.isRoot())
            silence.phrases << acknowledgementText(incident, *state, now);
        if (!incident.course.empty() && !incident.course.back().severity)
            continue; // mended: what its tiles show now is another problem
        const QString brief = tr("acknowledged by %1").arg(Wording::plain(incident.acknowledgement->by, 40));
        for (const QString &target : incident.targets)
            silence.ofTarget.insert(target, brief);
    }
    silence.phrases.removeDuplicates();
    return silence;
}

} // namespace rollcall
