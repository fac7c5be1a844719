// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Report.h"

#include "base/ProgramVersion.h"
#include "diagnosis/Causes.h"
#include "diagnosis/ProblemSummary.h"
#include "diagnosis/ReportParts.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/VerdictWording.h"
#include "health/model/ConnectionLimits.h"
#include "health/model/Databases.h"
#include "health/model/EvidenceJson.h"
#include "health/model/PartKind.h"
#include "health/model/Workload.h"
#include "health/wording/CauseWording.h"
#include "health/wording/ChangePhrases.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/Wording.h"
#include "health/wording/summary/PartStates.h"

#include <QJsonArray>
#include <cmath>
#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QJsonValue time(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODateWithMs)) : QJsonValue();
}

QJsonValue text(const std::optional<QString> &value)
{
    return value ? QJsonValue(Wording::plain(*value)) : QJsonValue();
}

/// The URL from the file, without a password that somebody may have put into it.
QString urlOf(const QUrl &url)
{
    return url.toString(QUrl::RemoveUserInfo | QUrl::FullyEncoded);
}

QJsonArray names(const ClusterFile &file, const std::vector<TargetId> &targets)
{
    QJsonArray result;
    for (const TargetId id : targets) {
        if (file.isNode(id))
            result.append(file.targetName(id));
    }
    return result;
}

QJsonValue namesOrNull(const ClusterFile &file, const std::optional<std::vector<TargetId>> &targets)
{
    return targets ? QJsonValue(names(file, *targets)) : QJsonValue();
}

/// The state of each node of the file according to this node's gossip layer; unknown nodes are left out.
QJsonValue holdsOf(const ClusterFile &file, const TargetState &node)
{
    if (!node.held || !node.held->isCurrent)
        return {};
    QJsonObject held;
    for (const auto &[other, belief] : node.held->of)
        held.insert(file.targetName(other), beliefName(belief));
    return held;
}

QJsonArray findingsOf(const ClusterFile &file, const std::vector<Finding> &findings, const Causes &causes)
{
    QJsonArray result;
    for (const Finding &finding : findings) {
        const Finding *cause = causes.causeOf(finding, finding.severity);
        result.append(toJson(file, finding, cause ? std::optional(cause->code) : std::nullopt));
        for (const auto part : reportedParts(file, finding))
            result.append(part);
    }
    return result;
}

QJsonObject nodeJson(const ClusterState &cluster, const TargetState &node, const Causes &causes)
{
    QJsonValue age;
    if (node.hasAnswered)
        age = static_cast<qint64>(std::chrono::duration_cast<Milliseconds>(cluster.at - node.updatedAt).count());
    return QJsonObject{
        {u"name"_s, node.settings.name},
        {u"product"_s, node.settings.product},
        {u"url"_s, urlOf(node.settings.url)},
        {u"state"_s, stateName(node.state)},
        {u"version"_s, text(node.version)},
        {u"build"_s, text(node.build)},
        {u"configHash"_s, text(node.configHash)},
        {u"clientConfigHash"_s, text(node.clientConfigHash)},
        {u"schemaVersion"_s, text(node.schemaVersion)},
        {u"hostname"_s, text(node.hostname)},
        {u"clusterId"_s, text(node.clusterId)},
        {u"gossipAddress"_s, text(node.gossipAddress)},
        {u"goroutines"_s, node.goroutines ? QJsonValue(*node.goroutines) : QJsonValue()},
        {u"searchBackend"_s, text(node.searchBackend)},
        {u"latencyMs"_s, node.latencyMs ? QJsonValue(std::round(*node.latencyMs * 10) / 10) : QJsonValue()},
        {u"clockOffsetMs"_s,
         node.clockOffset ? QJsonValue(static_cast<qint64>(node.clockOffset->count())) : QJsonValue()},
        {u"ageMs"_s, age},
        {u"certificateExpiresAt"_s, node.certificateExpiresAt ? time(*node.certificateExpiresAt) : QJsonValue()},
        {u"sees"_s, namesOrNull(*cluster.file, node.sees)},
        {u"holds"_s, holdsOf(*cluster.file, node)},
        {u"findings"_s, findingsOf(*cluster.file, node.findings, causes)}};
}

/// `null` if there were no connections of this kind.
QJsonValue shareJson(const ClusterFile &file, const std::optional<ProxyShare> &share)
{
    if (!share)
        return {};
    QJsonObject nodes;
    for (const auto &[node, count] : share->nodes)
        nodes.insert(file.targetName(node), count);
    return QJsonObject{{u"connections"_s, share->connections}, {u"nodes"_s, nodes}, {u"unknown"_s, share->unknown}};
}

QJsonObject proxyJson(const ClusterState &cluster, const TargetState &proxy, const Causes &causes)
{
    return QJsonObject{{u"url"_s, urlOf(proxy.settings.url)},
                       {u"state"_s, stateName(proxy.state)},
                       {u"reaches"_s, namesOrNull(*cluster.file, proxy.reaches)},
                       {u"share"_s, QJsonObject{{u"http"_s, shareJson(*cluster.file, proxy.httpShare)},
                                                {u"websocket"_s, shareJson(*cluster.file, proxy.websocketShare)}}},
                       {u"findings"_s, findingsOf(*cluster.file, proxy.findings, causes)}};
}

QJsonObject databaseJson(const ClusterState &cluster, const TargetState &server, const Causes &causes)
{
    const DatabaseFact *status = statusOf(server.facts);
    return {{u"name"_s, server.settings.name},
            {u"state"_s, stateName(server.state)},
            {u"role"_s, status ? databaseRole(server.facts) : QJsonValue()},
            {u"version"_s, text(server.version)},
            {u"lagBytes"_s, server.lagBytes ? *server.lagBytes : QJsonValue()},
            {u"connections"_s,
             statusOf(server.facts, statusPart::Connections) ? serverConnections(server.facts) : QJsonValue()},
            {u"findings"_s, findingsOf(*cluster.file, server.findings, causes)}};
}

QJsonArray databaseNames(const ClusterFile &file, const std::vector<TargetId> &targets)
{
    QJsonArray servers;
    for (const TargetId id : targets) {
        if (file.isDatabase(id))
            servers.append(file.targetName(id));
    }
    return servers;
}

} // namespace

QJsonObject toJson(const ClusterFile &file, const Finding &finding, std::optional<Code> cause)
{
    QJsonObject json{{u"code"_s, codeName(finding.code)},
                     {u"severity"_s, severityName(finding.severity)},
                     {u"nodes"_s, names(file, finding.targets)},
                     {u"message"_s, Wording().message(file, finding)},
                     {u"evidence"_s, evidenceJson(*finding.evidence)},
                     {u"since"_s, time(finding.since)},
                     {u"advice"_s, toJson(Wording().advice(file, finding))}};
    const QJsonArray servers = databaseNames(file, finding.targets);
    if (std::ranges::count(finding.targets, file.workloadId()) > 0)
        json.insert(u"kubernetes"_s, true);
    if (!servers.isEmpty())
        json.insert(u"databases"_s, servers);
    if (finding.isPlanned)
        json.insert(u"planned"_s, true);
    if (cause)
        json.insert(u"causedBy"_s, codeName(*cause));
    if (const std::optional<Finding> logged = loggedCause(file, *finding.evidence))
        json.insert(u"cause"_s, QJsonObject{{u"text"_s, Wording().message(file, *logged)},
                                            {u"node"_s, file.targetName(logged->targets.front())},
                                            {u"at"_s, time(logged->since)}});
    return json;
}

namespace {

/// Deliveries between live nodes, sorted by sender and receiver name. Pairs without any messages are left out.
QJsonArray deliveries(const ClusterState &state)
{
    std::map<std::pair<QString, QString>, const Delivery *> rows;
    QStringList live;
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isNode() && target->facts.reachability.isLive())
            live.append(target->settings.name);
    }
    for (const TargetStatePtr &target : state.targets) {
        const QString &to = target->settings.name;
        const DeliveryFact *fact = current(target->facts.delivery);
        if (!fact || target->settings.isProxy || !live.contains(to))
            continue;
        for (const Delivery &delivery : fact->deliveries) {
            if (delivery.from != to && delivery.sent > 0 && live.contains(delivery.from))
                rows.insert_or_assign({delivery.from, to}, &delivery);
        }
    }
    QJsonArray result;
    for (const auto &[names, delivery] : rows) {
        QJsonValue latency;
        if (delivery->latency)
            latency = std::round(static_cast<double>(delivery->latency->count()) / 100) / 10;
        result.append(QJsonObject{{u"from"_s, names.first},
                                  {u"to"_s, names.second},
                                  {u"latencyMs"_s, latency},
                                  {u"sent"_s, delivery->sent},
                                  {u"lost"_s, delivery->lost}});
    }
    return result;
}

} // namespace

void addDiagnosis(QJsonObject &report, const ClusterState &state)
{
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    QJsonArray problems;
    for (const Problem &problem : diagnosis->problems) {
        ProblemSummary summary = ProblemSummary::of(*state.file, problem, storyOf(state, problem));
        summary.setImpact(userImpactOf(state, problem));
        problems.append(toJson(summary));
    }
    report.insert(u"headline"_s, headlineOf(state));
    report.insert(u"impact"_s, toJson(userImpactOf(state)));
    report.insert(u"problems"_s, problems);
    report.insert(u"parts"_s, toJson(diagnosedParts(state)));
}

QJsonObject toReport(const ClusterState &state)
{
    const Causes causes(*state.file, state.findings);
    QJsonArray nodes;
    QJsonValue proxy;
    QJsonArray databases;
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isProxy)
            proxy = proxyJson(state, *target, causes);
        else if (target->settings.isDatabase)
            databases.append(databaseJson(state, *target, causes));
        else if (target->settings.isNode())
            nodes.append(nodeJson(state, *target, causes));
    }
    QJsonObject report{{u"schema"_s, 1},
                       {u"rollcall"_s, QString::fromLatin1(programVersion())},
                       {u"cluster"_s, state.file->name},
                       {u"startedAt"_s, time(state.startedAt)},
                       {u"finishedAt"_s, time(state.utc)},
                       {u"state"_s, stateName(state.state)},
                       {u"verdict"_s, verdictOf(state)},
                       {u"coverage"_s, coverageJson(state)},
                       {u"nodes"_s, nodes},
                       {u"proxy"_s, proxy},
                       {u"databases"_s, databases},
                       {u"findings"_s, findingsOf(*state.file, state.findings, causes)}};
    if (const WorkloadFact *fact = workloadOf(state); fact && fact->isListed)
        report.insert(u"kubernetes"_s, QJsonObject{{u"workload"_s, fact->workload},
                                                   {u"wanted"_s, fact->wanted ? *fact->wanted : QJsonValue()},
                                                   {u"ready"_s, readyPods(*fact)},
                                                   {u"rolling"_s, fact->isRolling}});
    if (state.file->canary)
        report.insert(u"delivery"_s, deliveries(state));
    addDiagnosis(report, state);
    return report;
}

int exitStatus(State state)
{
    switch (state) {
    case State::Ok:
        return 0;
    case State::Warning:
        return 1;
    case State::Critical:
        return 2;
    case State::Unknown:
        return 3;
    }
    return 3;
}

} // namespace rollcall
