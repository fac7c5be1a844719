// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/IncidentJson.h"

#include "base/Spreadsheet.h"
#include "base/Utc.h"
#include "health/model/ActivityCauses.h"
#include "health/model/EvidenceJson.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QJsonValue momentOf(const QDateTime &moment)
{
    return moment.isValid() ? QJsonValue(moment.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue(QJsonValue::Null);
}

QDateTime momentFrom(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODateWithMs);
}

/// An array of `[time, severity]`; the severity is null while the finding was gone.
QJsonArray courseOf(const Incident &incident)
{
    QJsonArray course;
    for (const IncidentTurn &turn : incident.course)
        course.append(
            QJsonArray{momentOf(turn.at), turn.severity ? QJsonValue(severityName(*turn.severity)) : QJsonValue()});
    return course;
}

/// Skips invalid entries.
std::vector<IncidentTurn> courseFrom(const QJsonArray &json)
{
    std::vector<IncidentTurn> course;
    for (const auto entry : json) {
        const QJsonArray pair = entry.toArray();
        const QDateTime at = momentFrom(pair.at(0));
        const bool isAway = pair.at(1).isNull();
        const std::optional<Severity> severity = severityFromName(pair.at(1).toString());
        const bool isInOrder = course.empty() || course.back().at <= at;
        if (at.isValid() && isInOrder && (isAway || severity) && course.size() < Incident::MostTurns)
            course.push_back({at, isAway ? std::nullopt : severity});
    }
    return course;
}

/// Leaves out what the incident lacks.
void writeAccount(const Incident &incident, QJsonObject &json)
{
    if (const auto &first = incident.first)
        json[u"first"] = QJsonObject{{u"at"_s, momentOf(first->at)},
                                     {u"targets"_s, QJsonArray::fromStringList(first->targets)},
                                     {u"evidence"_s, evidenceJson(*first->evidence)},
                                     {u"message"_s, first->message}};
    if (incident.failedRequests > 0)
        json[u"failedRequests"] = incident.failedRequests;
    const auto time = [](qint64 at) { return momentOf(QDateTime::fromMSecsSinceEpoch(at, Utc)); };
    std::map<QStringView, QJsonArray> lists;
    const auto append = [&lists](QStringView key, const QJsonObject &entry) { lists[key].append(entry); };
    for (const HistoryEvent &each : incident.changes)
        append(u"changes", {{u"at"_s, time(each.at)},
                            {u"kind"_s, int(each.kind)},
                            {u"target"_s, each.target},
                            {u"facts"_s, each.facts}});
    for (const auto &[from, to] : incident.interruptions)
        append(u"interruptions", {{u"from"_s, time(from)}, {u"to"_s, time(to)}});
    for (const auto &[from, to] : incident.unseen)
        append(u"unseen", {{u"from"_s, time(from)}, {u"to"_s, time(to)}});
    for (const Incident &each : incident.effects)
        append(u"effects", toJson(each));
    for (const Harm &each : incident.harms)
        append(u"harms", {{u"span"_s, toJson(each.span)},
                          {u"subject"_s, each.subject},
                          {u"unknownUntil"_s, each.unknownUntil},
                          {u"open"_s, each.isOpen},
                          {u"logged"_s, each.isOnlyLogged}});
    for (const TargetFault &each : incident.faults)
        append(u"faults", {{u"code"_s, codeName(each.code)},
                           {u"target"_s, each.target},
                           {u"address"_s, each.address},
                           {u"subject"_s, each.subject},
                           {u"probes"_s, QJsonArray::fromStringList(each.probes)},
                           {u"sources"_s, QJsonArray::fromStringList(each.sources)},
                           {u"activity"_s, each.activity}});
    for (const auto &[key, list] : lists)
        json[key] = list;
    if (!incident.key.isEmpty())
        json[u"tracking"] = QJsonObject{{u"id"_s, incident.key},
                                        {u"obstacle"_s, incident.obstacle},
                                        {u"lastSeenAt"_s, momentOf(incident.lastSeenAt)},
                                        {u"usual"_s, incident.usual},
                                        {u"allSilent"_s, incident.wasAllSilent}};
}

void readAccount(const QJsonObject &json, Incident &incident)
{
    if (const QJsonValue first = json[u"first"]; momentFrom(first[u"at"]).isValid())
        incident.first = {momentFrom(first[u"at"]), first[u"targets"].toVariant().toStringList(),
                          evidenceFrom(first[u"evidence"].toObject()), first[u"message"].toString()};
    incident.failedRequests = std::clamp<qint64>(json[u"failedRequests"].toInteger(), 0, 1'000'000'000'000);
    const auto time = [](const QJsonValue &at) { return momentFrom(at).toMSecsSinceEpoch(); };
    for (const QJsonValue each : json[u"changes"].toArray())
        incident.changes.push_back({time(each[u"at"]), HistoryEvent::Kind(each[u"kind"].toInt(-1)),
                                    each[u"target"].toString(), each[u"facts"].toObject()});
    for (const QJsonValue each : json[u"interruptions"].toArray())
        incident.interruptions.emplace_back(time(each[u"from"]), time(each[u"to"]));
    for (const QJsonValue each : json[u"unseen"].toArray())
        incident.unseen.emplace_back(time(each[u"from"]), time(each[u"to"]));
    for (const QJsonValue each : json[u"effects"].toArray()) {
        if (auto effect = each[u"effects"].isUndefined() ? incidentFrom(each.toObject()) : std::nullopt)
            incident.effects.push_back(*std::move(effect));
    }
    for (const QJsonValue each : json[u"harms"].toArray()) {
        if (const auto span = uptimeSpanFrom(each[u"span"].toObject()))
            incident.harms.push_back({*span, each[u"subject"].toString(), each[u"unknownUntil"].toInteger(),
                                      each[u"open"].toBool(), each[u"logged"].toBool()});
    }
    incident.faults = faultsFrom(json[u"faults"].toArray());
    const QJsonValue tracking = json[u"tracking"];
    incident.key = tracking[u"id"].toString();
    incident.obstacle = tracking[u"obstacle"].toString();
    incident.lastSeenAt = momentFrom(tracking[u"lastSeenAt"]);
    incident.usual = tracking[u"usual"].toObject();
    incident.wasAllSilent = tracking[u"allSilent"].toBool();
}

QString isoOf(const QDateTime &moment)
{
    return moment.isValid() ? moment.toUTC().toString(Qt::ISODate) : QString();
}

QJsonObject noteJson(const Acknowledgement &note)
{
    return {{u"by"_s, note.by},
            {u"reason"_s, note.reason},
            {u"at"_s, momentOf(note.at)},
            {u"until"_s, momentOf(note.until)}};
}

Acknowledgement noteFrom(const QJsonValue &json)
{
    return {json[u"by"].toString(), json[u"reason"].toString(), momentFrom(json[u"at"]), momentFrom(json[u"until"])};
}

} // namespace

QJsonObject toJson(const Incident &incident)
{
    QJsonObject json{{u"id"_s, incident.id},
                     {u"code"_s, codeName(incident.code)},
                     {u"severity"_s, severityName(incident.severity)},
                     {u"targets"_s, QJsonArray::fromStringList(incident.targets)},
                     {u"message"_s, incident.message},
                     {u"evidence"_s, evidenceJson(*incident.evidence)},
                     {u"openedAt"_s, momentOf(incident.openedAt)},
                     {u"closedAt"_s, momentOf(incident.closedAt)},
                     {u"cause"_s, incident.isRoot() ? QJsonValue(QJsonValue::Null) : QJsonValue(incident.cause)},
                     {u"times"_s, incident.times},
                     {u"flapping"_s, incident.isFlapping},
                     {u"maintenance"_s, incident.isInMaintenance},
                     {u"acknowledged"_s, QJsonValue::Null},
                     {u"course"_s, courseOf(incident)}};
    if (!incident.problem.isEmpty())
        json.insert(u"problem"_s, toJson(incident.problem));
    if (incident.acknowledgement)
        json[u"acknowledged"_s] = noteJson(*incident.acknowledgement);
    QJsonArray former;
    std::ranges::transform(incident.formerAcknowledgements, std::back_inserter(former), noteJson);
    if (!former.isEmpty())
        json[u"acknowledgedBefore"_s] = former;
    writeAccount(incident, json);
    return json;
}

std::optional<Incident> incidentFrom(const QJsonObject &json)
{
    const std::optional<Code> code = codeFromName(json.value(u"code"_s).toString());
    const std::optional<Severity> severity = severityFromName(json.value(u"severity"_s).toString());
    Incident incident;
    incident.id = json.value(u"id"_s).toInteger();
    incident.openedAt = momentFrom(json.value(u"openedAt"_s));
    if (!code || !severity || incident.id <= 0 || !incident.openedAt.isValid())
        return std::nullopt;
    incident.code = *code;
    incident.severity = *severity;
    for (const auto name : json.value(u"targets"_s).toArray())
        incident.targets.append(name.toString());
    incident.message = json.value(u"message"_s).toString();
    incident.evidence = evidenceFrom(json.value(u"evidence"_s).toObject());
    incident.closedAt = momentFrom(json.value(u"closedAt"_s));
    incident.cause = json.value(u"cause"_s).toInteger();
    incident.problem = problemSummaryFrom(json.value(u"problem"_s).toObject());
    incident.times = std::max(1, json.value(u"times"_s).toInt(1));
    incident.isFlapping = json.value(u"flapping"_s).toBool();
    incident.isInMaintenance = json.value(u"maintenance"_s).toBool();
    if (const QJsonValue known = json.value(u"acknowledged"_s); known.isObject())
        incident.acknowledgement = noteFrom(known);
    for (const QJsonValue each : json.value(u"acknowledgedBefore"_s).toArray())
        incident.formerAcknowledgements.push_back(noteFrom(each));
    incident.course = courseFrom(json.value(u"course"_s).toArray());
    readAccount(json, incident);
    return incident;
}

Incident resumable(Incident stored)
{
    if (stored.key.isEmpty()) // up to 0.4.0
        stored.key = u"stored-%1"_s.arg(stored.id);
    if (stored.course.empty()) // 0.1.0
        stored.turn(stored.openedAt, stored.severity);
    return stored;
}

std::vector<TargetFault> faultsFrom(const QJsonArray &json)
{
    std::vector<TargetFault> faults;
    for (const QJsonValue each : json) {
        if (const std::optional<Code> code = codeFromName(each[u"code"].toString());
            code && each[u"cause"].toBool(true))
            faults.push_back(
                {*code, each[u"target"].toString(), each[u"address"].toString(), each[u"subject"].toString(),
                 each[u"probes"].toVariant().toStringList(), each[u"sources"].toVariant().toStringList(),
                 each[u"activity"].toString(isOfActivity(*code) ? each[u"subject"].toString().section(u'=', -1)
                                                                : QString())});
    }
    return faults;
}

QByteArray toCsv(const std::vector<Incident> &incidents)
{
    QString text = u"id,code,severity,targets,opened,closed,seconds,times,flapping,cause,acknowledged by,reason,"
                   "until,message\r\n"_s;
    for (const Incident &incident : incidents) {
        const auto known = incident.acknowledgement.value_or(Acknowledgement{});
        const QStringList cells{QString::number(incident.id),
                                codeName(incident.code),
                                severityName(incident.severity),
                                spreadsheetCell(incident.targets.join(u' ')),
                                isoOf(incident.openedAt),
                                isoOf(incident.closedAt),
                                incident.isOpen() ? QString()
                                                  : QString::number(incident.openedAt.secsTo(incident.closedAt)),
                                QString::number(incident.times),
                                incident.isFlapping ? u"yes"_s : u"no"_s,
                                incident.isRoot() ? QString() : QString::number(incident.cause),
                                spreadsheetCell(known.by),
                                spreadsheetCell(known.reason),
                                isoOf(known.until),
                                spreadsheetCell(incident.message)};
        text += cells.join(u',') + u"\r\n"_s;
    }
    return text.toUtf8();
}

} // namespace rollcall
