// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/StateChange.h"
#include "health/model/Healthy.h"

#include "base/Spreadsheet.h"
#include "diagnosis/KnownServers.h"
#include "diagnosis/Report.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PlannedWorkJson.h"
#include "incidents/IncidentJson.h"
#include "redaction/PeopleFilter.h"
#include "redaction/Redaction.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

std::optional<State> stateFromName(const QString &name)
{
    for (const State state : {State::Ok, State::Unknown, State::Warning, State::Critical}) {
        if (stateName(state) == name)
            return state;
    }
    return std::nullopt;
}

/// Redacts each text separately. Keys are not considered, because in findings they name no secrets (`key`: a
/// gossip key was refused).
QJsonValue withoutSecrets(const QJsonValue &value, const Redaction &redaction)
{
    if (value.isString())
        return redaction.text(value.toString());
    if (value.isArray()) {
        QJsonArray out;
        for (const auto each : value.toArray())
            out.append(withoutSecrets(each, redaction));
        return out;
    }
    if (value.isObject()) {
        const QJsonObject in = value.toObject();
        QJsonObject out;
        for (auto it = in.begin(); it != in.end(); ++it)
            out.insert(it.key(), withoutSecrets(it.value(), redaction));
        return out;
    }
    return value;
}

/// The parts of a target that a sentence about the cluster needs.
QJsonObject targetOutline(const TargetState &target, const Confirmed::Target &confirmed)
{
    QJsonObject out{{u"name"_s, target.settings.name}, {u"state"_s, stateName(confirmed.state)}};
    const auto mark = [&out](const QString &key, bool isSet) {
        if (isSet)
            out.insert(key, true);
    };
    mark(u"proxy"_s, target.settings.isProxy);
    mark(u"database"_s, target.settings.isDatabase);
    mark(u"workload"_s, target.settings.isWorkload);
    if (target.settings.isPod())
        out.insert(u"slot"_s, target.settings.slot);
    mark(u"token"_s, target.settings.token.has_value());
    mark(u"doubtful"_s, target.facts.reachability.kind == Reachability::Kind::Doubtful);
    mark(u"held"_s, confirmed.hasGossipList);
    mark(u"listed"_s, target.listed && target.listed->isCurrent);
    if (confirmed.version)
        out.insert(u"version"_s, *confirmed.version);
    out.insert(u"product"_s, target.settings.product);
    return out;
}

TargetStatePtr targetFrom(const QJsonObject &json, TargetId id)
{
    auto target = std::make_shared<TargetState>();
    target->id = id;
    target->settings.name = json.value("name"_L1).toString();
    target->settings.product = json.value("product"_L1).toString();
    target->settings.isProxy = json.value("proxy"_L1).toBool();
    target->settings.isDatabase = json.value("database"_L1).toBool();
    target->settings.isWorkload = json.value("workload"_L1).toBool();
    target->settings.slot = json.value("slot"_L1).toInt();
    if (json.value("token"_L1).toBool())
        target->settings.token = SecretReference{};
    target->state = stateFromName(json.value("state"_L1).toString()).value_or(State::Unknown);
    if (json.value("doubtful"_L1).toBool())
        target->facts.reachability.kind = Reachability::Kind::Doubtful;
    if (json.value("held"_L1).toBool())
        target->held = BeliefRow{};
    if (json.value("listed"_L1).toBool())
        target->listed = BeliefRow{};
    if (json.contains("version"_L1))
        target->version = json.value("version"_L1).toString();
    return target;
}

std::vector<Finding> findingsFrom(const QJsonArray &array, ClusterFile &file, bool knowsNodes)
{
    std::vector<Finding> findings;
    for (const auto each : array) {
        const QJsonObject json = each.toObject();
        const std::optional<Code> code = codeFromName(json.value("code"_L1).toString());
        const std::optional<Severity> severity = severityFromName(json.value("severity"_L1).toString());
        if (!code || !severity)
            continue; // from another version
        Finding finding;
        finding.code = *code;
        finding.severity = *severity;
        finding.isPlanned = json.value("planned"_L1).toBool();
        finding.evidence = evidenceFrom(json.value("evidence"_L1).toObject());
        finding.since = QDateTime::fromString(json.value("since"_L1).toString(), Qt::ISODateWithMs);
        for (const auto given : json.value("nodes"_L1).toArray()) {
            const QString name = given.toString();
            const auto known =
                std::find_if(file.nodes.begin(), file.nodes.end(), [&](const Node &n) { return n.name == name; });
            if (known != file.nodes.end()) {
                finding.targets.push_back(TargetId{static_cast<int>(known - file.nodes.begin())});
            } else if (file.hasProxy() && name == "proxy"_L1) {
                finding.targets.push_back(file.proxyId());
            } else if (!knowsNodes) {
                finding.targets.push_back(TargetId{static_cast<int>(file.nodes.size())});
                file.nodes.emplace_back().name = name;
            }
        }
        // 0.4.0 and earlier did not store this.
        const bool isOfProxy =
            json.value("proxy"_L1).toBool(finding.targets.empty() && codeFamilies[std::size_t(*code)] == Family::Proxy);
        if (file.hasProxy() && isOfProxy && std::ranges::count(finding.targets, file.proxyId()) == 0)
            finding.targets.push_back(file.proxyId());
        if (file.kubernetes && json.value("kubernetes"_L1).toBool())
            finding.targets.push_back(file.workloadId());
        for (std::size_t i = 0; i < file.database.servers.size(); ++i) {
            if (json.value("databases"_L1).toArray().contains(file.database.servers[i].name))
                finding.targets.push_back(file.databaseId(i));
        }
        findings.push_back(std::move(finding));
    }
    return findings;
}

} // namespace

int StateChange::nodesIn(State of) const
{
    return static_cast<int>(
        std::count_if(state->targets.begin(), state->targets.end(),
                      [of](const TargetStatePtr &target) { return target->settings.isNode() && target->state == of; }));
}

QByteArray outlineToBytes(const ClusterState &state, const Redaction &redaction)
{
    QJsonArray findings;
    for (const Finding &finding : state.confirmedFindings()) {
        QJsonObject json = toJson(*state.file, finding);
        if (std::ranges::any_of(finding.targets, [&state](TargetId id) { return state.file->isProxy(id); }))
            json.insert(u"proxy"_s, true);
        findings.append(json);
    }
    QJsonArray targets;
    for (const TargetStatePtr &target : state.targets)
        targets.append(targetOutline(*target, confirmedTarget(state, target->id)));
    QJsonObject json{{u"offline"_s, state.isOffline}, {u"targets"_s, targets}, {u"findings"_s, findings}};
    if (!state.plannedWork.isEmpty())
        json.insert(u"work"_s, toJson(state.plannedWork));
    return QJsonDocument(withoutSecrets(json, redaction).toObject()).toJson(QJsonDocument::Compact);
}

void OutlineReader::read(const QByteArray &json, State state, StateChange &change)
{
    const QJsonDocument document = QJsonDocument::fromJson(json);
    auto made = std::make_shared<ClusterState>();
    auto file = std::make_shared<ClusterFile>();
    made->state = state;
    made->isFirstSweep = false;
    made->utc = change.utc;
    made->startedAt = change.startedAt;
    change.isWhole = document.isObject();
    QJsonArray findings = document.array(); // the first version stored only the findings
    if (change.isWhole) {
        const QJsonObject outline = document.object();
        made->isOffline = outline.value("offline"_L1).toBool();
        made->plannedWork = plannedWorkFrom(outline.value("work"_L1).toObject());
        findings = outline.value("findings"_L1).toArray();
        const QJsonArray targets = outline.value("targets"_L1).toArray();
        for (const auto each : targets) {
            const std::size_t place = made->targets.size();
            const QJsonObject target = each.toObject();
            if (m_known.size() <= place)
                m_known.resize(place + 1);
            TargetStatePtr &known = m_known[place][QJsonDocument(target).toJson(QJsonDocument::Compact)];
            if (!known)
                known = targetFrom(target, TargetId{static_cast<int>(place)});
            if (known->settings.isDatabase)
                file->database.servers.emplace_back().name = known->settings.name;
            else if (known->settings.isWorkload && !file->kubernetes && file->database.servers.empty())
                file->kubernetes.emplace();
            else if (file->hasProxy() || file->kubernetes || !file->database.servers.empty())
                break; // out of order
            else if (known->settings.isProxy)
                file->publicUrl = QUrl(u"http://proxy"_s);
            else
                file->nodes.emplace_back().name = known->settings.name;
            made->targets.push_back(known);
        }
    } else {
        for (const auto each : findings) {
            if (each.toObject().value("nodes"_L1).toArray().contains(u"proxy"_s))
                file->publicUrl = QUrl(u"http://proxy"_s);
        }
    }
    made->findings = findingsFrom(findings, *file, change.isWhole);
    made->file = std::move(file);
    change.state = std::move(made);
}

QByteArray toCsv(const std::vector<StateChange> &changes)
{
    QString text = u"at,from,to,critical,warning,unknown,ok,findings,verdict\r\n"_s;
    for (const StateChange &change : changes) {
        QStringList codes;
        for (const Finding &finding : change.state->findings)
            codes.append(codeName(finding.code));
        codes.removeDuplicates();
        QStringList cells{change.utc.toUTC().toString(Qt::ISODate),
                          change.before ? stateName(*change.before) : QString(), stateName(change.state->state)};
        for (const State state : {State::Critical, State::Warning, State::Unknown, State::Ok})
            cells.append(change.isWhole ? QString::number(change.nodesIn(state)) : QString());
        cells << spreadsheetCell(codes.join(u' '))
              << spreadsheetCell(PeopleFilter(knownServers(*change.state)).text(change.verdict));
        text += cells.join(u',') + u"\r\n"_s;
    }
    return text.toUtf8();
}

QByteArray toJson(const std::vector<StateChange> &changes, const QString &cluster)
{
    QJsonArray array;
    for (const StateChange &change : changes) {
        QJsonArray findings;
        for (const Finding &finding : change.state->findings)
            findings.append(toJson(*change.state->file, finding));
        PeopleFilter people(knownServers(*change.state));
        findings = people.json(findings).toArray();
        array.append(QJsonObject{{u"at"_s, change.utc.toUTC().toString(Qt::ISODateWithMs)},
                                 {u"before"_s, change.before ? QJsonValue(stateName(*change.before)) : QJsonValue()},
                                 {u"state"_s, stateName(change.state->state)},
                                 {u"verdict"_s, people.text(change.verdict)},
                                 {u"findings"_s, findings}});
    }
    return QJsonDocument(QJsonObject{{u"cluster"_s, cluster}, {u"changes"_s, array}}).toJson();
}

} // namespace rollcall
