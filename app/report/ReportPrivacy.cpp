// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/ReportPrivacy.h"

#include "diagnosis/KnownServers.h"
#include "document/ReportWriter.h"
#include "health/model/EvidenceJson.h"
#include "redaction/PeopleFilter.h"
#include "redaction/Redaction.h"
#include "redaction/ServerNames.h"

namespace rollcall {

namespace {

QStringList serversOf(const Incident &incident)
{
    QStringList servers = incident.targets + knownServers(incident.code, *incident.evidence);
    if (incident.first)
        servers << knownServers(incident.code, *incident.first->evidence);
    for (const HistoryEvent &change : incident.changes)
        servers << addressesOfServers(change.facts);
    for (const Incident &effect : incident.effects)
        servers << serversOf(effect);
    return servers;
}

} // namespace

QStringList knownServers(const IncidentCase &of)
{
    QStringList servers = of.during ? knownServers(*of.during) : QStringList();
    for (const Incident *each : of.all())
        servers << serversOf(*each);
    return servers;
}

void hideSecretsAndPeople(ReportWriter &out, const QStringList &servers)
{
    const Redaction secrets;
    const auto people = std::make_shared<PeopleFilter>(servers);
    out.setFilter([=](const QString &text) { return people->text(secrets.text(text)); },
                  [=](const QString &command) { return people->command(secrets.text(command)); });
}

Incident withoutPeople(Incident incident)
{
    PeopleFilter filter(serversOf(incident));
    const auto filtered = [&filter](const EvidencePtr &evidence) {
        return evidenceFrom(filter.json(evidenceJson(*evidence)).toObject());
    };
    incident.evidence = filtered(incident.evidence);
    incident.problem = problemSummaryFrom(filter.json(toJson(incident.problem)).toObject());
    incident.message = filter.text(incident.message);
    if (incident.first) {
        incident.first->evidence = filtered(incident.first->evidence);
        incident.first->message = filter.text(incident.first->message);
    }
    for (Incident &effect : incident.effects)
        effect = withoutPeople(std::move(effect));
    return incident;
}

} // namespace rollcall
