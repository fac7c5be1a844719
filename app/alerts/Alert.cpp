// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/Alert.h"

#include "alerts/AlertPrivacy.h"
#include "alerts/AlertText.h"
#include "alerts/RecoveryProof.h"

#include <array>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

QString lengthOf(const Incident &incident, qint64 seconds)
{
    const auto text = [](qint64 length) { return Wording().duration(std::chrono::seconds(length)); };
    const qint64 most = incident.closedAt.toSecsSinceEpoch() - incident.openedAt.toSecsSinceEpoch();
    const qint64 felt = incident.feltSeconds();
    return (!incident.lastSeenAt.isValid() ? u"It lasted %1."_s.arg(text(seconds))
            : most <= seconds              ? u"It lasted at least %1."_s.arg(text(seconds))
            : seconds > 0                  ? u"It lasted at least %1, and at most %2."_s.arg(text(seconds), text(most))
                                           : u"It lasted at most %1."_s.arg(text(most))) +
           (felt > 0 && text(felt) != text(seconds) ? u" Users were affected for %1."_s.arg(text(felt)) : QString());
}

/// A finding takes two attempts, but users have waited since the first.
QDateTime firstSignOf(const ClusterState &state, const Finding &finding)
{
    QDateTime first = finding.since;
    for (const TargetId id : finding.targets) {
        if (const Reachability &way = state.target(id).facts.reachability; way.kind == Reachability::Kind::Down)
            first = std::min(first, state.utc.addMSecs((way.silentSince - state.at) / Milliseconds(1)));
    }
    return first;
}

void addNews(QJsonObject &json, const Alert &alert, const std::vector<AbandonedProcedure> &abandoned)
{
    json[u"cause"] = alert.cause;
    for (const AbandonedProcedure &each : abandoned) {
        if (!alert.problem || !each.hasLeft(*alert.state->file, *alert.problem))
            continue;
        const QDateTime since = firstSignOf(*alert.state, alert.problem->cause());
        json[u"abandoned"] = QJsonObject{{u"title"_s, each.title},
                                         {u"step"_s, each.step},
                                         {u"runBy"_s, each.owner},
                                         {u"since"_s, since.toUTC().toString(Qt::ISODateWithMs)}};
    }
    if (alert.beginsToComeAndGo)
        json[u"detail"] = u"It comes and goes. The next message follows when it gets worse, stays or is over."_s;
}

void addEnd(QJsonObject &json, const Alert &alert)
{
    const Incident &incident = alert.incident;
    const QDateTime end = incident.lastSeenAt.isValid() ? incident.lastSeenAt : incident.course.back().at;
    const qint64 seconds = std::max<qint64>(0, end.toSecsSinceEpoch() - incident.openedAt.toSecsSinceEpoch());
    json[u"durationSeconds"] = seconds;
    json[u"detail"] = incident.obstacle.isEmpty() ? lengthOf(incident, seconds)
                                                  : u"%1, so this may not be over."_s.arg(incident.obstacle);
    if (!incident.obstacle.isEmpty())
        json[u"unverified"] = true;
    else if (const QString proof = proofOfRecovery(*alert.state, incident); !proof.isEmpty())
        json[u"proof"] = proof;
    if (!incident.obstacle.isEmpty() && !incident.isOpen())
        json[u"removed"] = true;
    if (!diagnosisOf(*alert.state)->problems.empty())
        json[u"stillOpen"] = headlineOf(*alert.state);
    if (!alert.partOf.isEmpty())
        json[u"partOf"] = alert.partOf;
}

} // namespace

QJsonObject toJson(const Alert &alert, const std::vector<AbandonedProcedure> &abandoned)
{
    constexpr std::array Events{"opened"_L1, "changed"_L1, "resolved"_L1};
    const ClusterState &state = *alert.state;
    QJsonObject json = newAlert(Events[std::size_t(alert.event)], state.file->name, state.utc);
    json.insert(u"impact"_s, toJson(userImpactOf(state)));
    json.insert(u"problem"_s, alert.step.isEmpty() ? toJson(alert.summary) : alert.step);
    if (alert.step.isEmpty())
        alert.event == Alert::Event::Resolved ? addEnd(json, alert) : addNews(json, alert, abandoned);
    return withoutPeople(json, state);
}

} // namespace rollcall
