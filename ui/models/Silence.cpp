// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/Silence.h"

#include "history/ClusterHistory.h"
#include "ui/models/Words.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QString timeText(const QDateTime &utc, const QDateTime &now)
{
    const QDateTime local = utc.toLocalTime();
    return local.toString(local.date() == now.toLocalTime().date() ? u"HH:mm"_s : u"yyyy-MM-dd HH:mm"_s);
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
        const Acknowledgement &given = *incident.acknowledgement;
        const QString by = Wording::plain(given.by, 40);
        const QString brief = tr("acknowledged by %1").arg(by);
        silence.phrases << (given.until.isValid()
                                ? tr("acknowledged by %1 until %2").arg(by, timeText(given.until, now))
                                : brief);
        for (const QString &target : incident.targets)
            silence.ofTarget.insert(target, brief);
    }
    silence.phrases.removeDuplicates();
    return silence;
}

} // namespace rollcall
