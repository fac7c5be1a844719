// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Impact.h"

#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemFaults.h"
#include "guide/gates/Gate.h"
#include "health/activities/ActivityLedger.h"
#include "health/catalogue/Entry.h"
#include "incidents/Incident.h"
#include "incidents/IncidentStory.h"

#include <QJsonArray>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

GuideText Impact::requestsText() const
{
    return {.text = QString::fromUtf8(
                requests == 0
                    ? QT_TRANSLATE_NOOP("Wording", "No requests through the proxy were measured.")
                    : QT_TRANSLATE_NOOP("Wording", "{failed} of {requests} test requests through the proxy failed.")),
            .values = {{u"failed"_s, failed}, {u"requests"_s, requests}}};
}

QJsonObject Impact::toJson() const
{
    QJsonObject json{{u"requests"_s, requests},
                     {u"failed"_s, failed},
                     {u"longestGapMs"_s, static_cast<qint64>(longestGap.count())},
                     {u"incidents"_s, QJsonArray::fromStringList(incidents)},
                     {u"causes"_s, QJsonArray::fromStringList(causes)},
                     {u"failedOfUsers"_s, failedOfUsers}};
    if (failingSince > 0)
        json.insert(u"failingSinceMs"_s, failingSince);
    return json;
}

Impact Impact::fromJson(const QJsonObject &object)
{
    const auto count = [&object](QStringView key) { return std::max(0, object[key].toInt()); };
    const auto list = [&object](QStringView key) {
        return object[key].toVariant().toStringList().mid(0, MostIncidents);
    };
    return {count(u"requests"),
            count(u"failed"),
            Milliseconds(count(u"longestGapMs")),
            list(u"incidents"),
            list(u"causes"),
            count(u"failedOfUsers"),
            std::max<qint64>(0, object[u"failingSinceMs"].toInteger())};
}

void Impact::noteIncident(const QStringList &findings, const QString &message)
{
    causes.resize(incidents.size());
    bool isKnown = false;
    for (qsizetype i = 0; i < incidents.size(); ++i) {
        if (!findings.contains(causes[i]) && incidents[i] != message)
            continue;
        if (std::exchange(isKnown, true)) {
            causes.removeAt(i);
            incidents.removeAt(i--);
        } else if (std::exchange(causes[i], findings.front()) != findings.front() ||
                   message.size() > incidents[i].size()) {
            incidents[i] = message;
        }
    }
    if (!isKnown && incidents.size() < MostIncidents) {
        incidents << message;
        causes << findings.front();
    }
}

void ImpactMeter::skipWarningsOf(const ClusterState &state, const QString &addedNode)
{
    for (const Finding &finding : state.findings) {
        if (finding.severity != Severity::Critical ||
            (finding.targets.size() == 1 && state.file->targetName(finding.targets.front()) == addedNode)) {
            for (const TargetFault &fault : faultsOf(*state.file, finding))
                m_older.insert(fault.kin(), finding.severity);
        }
    }
}

void ImpactMeter::noteIncidents(const ClusterState &state)
{
    if (m_older.isEmpty() && incidentsOf(state).empty())
        return;
    QSet<QString> lasting;
    for (const ClusterState *view : {&state, &stableOf(state)}) {
        for (const Finding &finding : view->findings)
            lasting += kinOf(faultsOf(*state.file, finding));
    }
    m_older.removeIf([&lasting](const auto &each) { return !lasting.contains(each.key()); });
    for (const Incident &incident : incidentsOf(state)) {
        const bool isNew = std::ranges::any_of(kinOf(incident.faults) & lasting, [&](const QString &kin) {
            return m_older.value(kin, Severity::Info) < incident.severity;
        });
        // By its findings, which a journal can match after a restart.
        QStringList keys;
        for (const Incident &row : incident.rows()) {
            for (const TargetFault &fault : faultsOf(row.code, row.targets, row.evidence))
                keys << QStringList{codeName(fault.code),
                                    isShared(fault.code) || fault.code == Code::DatabaseBlocked ? QString()
                                                                                                : fault.target,
                                    fault.subject}
                            .join(u' ')
                            .simplified();
        }
        const bool isUnplanned = problemOf(incident, *state.file, *diagnosisOf(stableOf(state)));
        if (isNew && isUnplanned && incident.isRoot())
            m_impact.noteIncident(keys, incident.message);
    }
}

void ImpactMeter::noteOutage(const ClusterState &state)
{
    const GateResult up = evaluateGate({.kind = GateKind::ProxyUp}, state, {});
    const bool isFailing =
        up.verdict == GateResult::Verdict::NotYet || std::ranges::any_of(state.findings, [](const Finding &finding) {
            return finding.code == Code::ProxyError && finding.severity != Severity::Info;
        });
    if (!isFailing)
        m_outage.reset();
    else if (!m_outage)
        m_outage = {m_lastGood.isValid() ? m_lastGood : state.utc, state.utc};
    if (!isFailing && up.holds())
        m_lastGood = state.utc;
}

bool ImpactMeter::hasNewsSince(const Impact &recorded) const
{
    const bool areFailuresNews = m_outage
                                     ? m_impact.failed > 2 * recorded.failed
                                     : m_impact.failed > recorded.failed || m_impact.longestGap > recorded.longestGap;
    return areFailuresNews || m_impact.incidents != recorded.incidents;
}

void ImpactMeter::observe(const ClusterState &state, bool knowsWork)
{
    if (knowsWork)
        noteIncidents(state);
    noteOutage(state);
    const qint64 counted = m_failures.take(state);
    const std::optional<double> known = std::exchange(m_logged, std::nullopt);
    for (std::size_t i = 0; state.activities && state.activities->log && i < state.activities->log->ways.size(); ++i)
        m_logged = m_logged.value_or(0) + state.activities->log->ways[i].total.broken;
    m_impact.failedOfUsers += known && m_logged >= known ? qint64(*m_logged - *known) : counted;
    if (!state.file->hasProxy())
        return;
    const TargetFacts &proxy = state.target(state.file->proxyId()).facts;
    const auto before = std::exchange(m_counted, std::pair(proxy.requests, proxy.failedRequests));
    if (state.isOffline || state.isPaused) {
        m_impact.failingSince = 0;
        m_failingSince.reset(); // says nothing about the users
        return;
    }
    if (!before || proxy.requests <= before->first)
        return;
    const qint64 requests = proxy.requests - before->first;
    const qint64 failed = proxy.failedRequests - before->second;
    m_impact.requests += requests;
    m_impact.failed += failed;
    if (!m_failingSince && failed == requests && m_impact.failingSince > 0)
        m_failingSince =
            state.at - Milliseconds(std::max<qint64>(0, state.utc.toMSecsSinceEpoch() - m_impact.failingSince));
    if (m_failingSince)
        m_impact.longestGap =
            std::max(m_impact.longestGap, std::chrono::duration_cast<Milliseconds>(state.at - *m_failingSince));
    m_failingSince = failed < requests ? std::nullopt : std::optional(m_failingSince.value_or(state.at));
    if (!m_failingSince || m_impact.failingSince == 0)
        m_impact.failingSince = m_failingSince ? state.utc.toMSecsSinceEpoch() : 0;
}

} // namespace rollcall
