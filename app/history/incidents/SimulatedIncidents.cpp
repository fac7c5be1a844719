// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/SimulatedIncidents.h"

#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemWording.h"
#include "diagnosis/Report.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/outcomes/UserOutcome.h"
#include "health/model/Activity.h"
#include "health/wording/Wording.h"

#include <QJsonObject>
#include <chrono>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct SimulatedFault
{
    std::chrono::minutes ago;
    std::chrono::minutes length;
    Code code;
    std::vector<TargetId> targets;
    Evidence evidence;
    QString lost = {}; ///< an activity, or UserOutcome::Service; empty: users felt nothing
};

/// Worded by the catalogue, like a real one.
Incident simulatedIncident(const ClusterState &state, SimulatedFault fault)
{
    const ClusterFile &file = *state.file;
    const QDateTime began = state.startedAt.addSecs(-60 * fault.ago.count());
    fault.evidence.details.set({"madeUp", true});
    const Finding cause{fault.code, Severity::Critical, fault.targets, fault.evidence, began};
    const Problem problem = diagnose(file, {cause}).problems.front();
    ProblemStory story = storyOf(state, problem);
    story.evidence.clear(); // these two would be about the present
    story.quotes.clear();

    Incident incident;
    incident.id = fault.ago.count();
    incident.key = u"made-up-%1"_s.arg(incident.id);
    incident.code = cause.code;
    incident.evidence = cause.evidence;
    incident.message = Wording().message(file, cause);
    incident.problem = ProblemSummary::of(file, problem, story);
    for (const TargetId id : cause.targets)
        incident.targets << file.targetName(id);
    incident.openedAt = began;
    incident.closedAt = began.addSecs(60 * fault.length.count());
    incident.turn(incident.openedAt, cause.severity);
    incident.turn(incident.closedAt, {});
    if (fault.lost.isEmpty())
        return incident;
    const Activity *activity = activityNamed(fault.lost);
    const UptimeSpan span{.from = incident.openedAt.toMSecsSinceEpoch(),
                          .to = incident.closedAt.toMSecsSinceEpoch(),
                          .level =
                              !activity || activity->isOutage ? UptimeSpan::Level::Outage : UptimeSpan::Level::Degraded,
                          .failing = activity ? QStringList{activity->id} : simulatedActivities(file),
                          .basis = UptimeSpan::Basis::Users};
    incident.harms = {{.span = span, .subject = fault.lost, .isOpen = false}};
    return incident;
}

} // namespace

QStringList simulatedActivities(const ClusterFile &file)
{
    QStringList ids;
    for (const Activity &each : allActivities()) {
        if (each.product == file.product && !each.row.contains(u"onlyRuns"))
            ids << each.id;
    }
    return ids;
}

std::vector<Incident> simulatedIncidents(const ClusterState &state)
{
    const ClusterFile &file = *state.file;
    const QStringList activities = simulatedActivities(file);
    const TargetId node{0};
    std::vector<Incident> incidents;
    const auto add = [&](SimulatedFault fault) { incidents.push_back(simulatedIncident(state, std::move(fault))); };
    add({23 * 24h + 130min,
         14min,
         Code::NodeUnreachable,
         {node},
         {.answer = {.kind = u"refused"_s}},
         file.nodes.size() == 1 ? QString(UserOutcome::Service) : QString()});
    if (file.hasProxy())
        add({16 * 24h + 310min,
             3min,
             Code::ProxyError,
             {file.proxyId()},
             {.answer = {.status = 502}},
             UserOutcome::Service});
    if (activities.contains(u"upload"))
        add({9 * 24h - 75min,
             26min,
             Code::ComponentFailed,
             {node},
             {.subject = {.component = u"filestore"_s}},
             u"upload"_s});
    if (activities.contains(u"post") && !file.database.servers.empty())
        add({27h + 40min, // beyond the time strip, which has no board for it
             6min,
             Code::DatabaseBlocked,
             {file.databaseId(0)},
             {.pid = 4802, .details = {{"table", u"posts"_s}, {"session", u"psql"_s}, {"waitedSeconds", 360}}},
             u"post"_s});
    return incidents;
}

} // namespace rollcall
