// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/Impact.h"

#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemFaults.h"
#include "guide/gates/Gate.h"
#include "health/model/Entry.h"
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
                     {u"failedOfUsers"_s, failedOfUsers ? QJsonValue(*failedOfUsers) : QJsonValue()}};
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
            object[u"failedOfUsers"].isDouble() ? std::optional<qint64>(count(u"failedOfUsers")) : std::nullopt,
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

void ImpactMeter::noteHold(const EvidencePtr &hold)
{
    if (hold->work.refusals)
        m_impact.addFailedOfUsers(qRound64(*hold->work.refusals));
}

void ImpactMeter::noteIncidents(const ClusterState &state)
{
    if (m_older.isEmpty() && incidentsOf(state).empty())
        return;
    QSet<QString> lasting;
    for (const std::vector<Finding> *findings : {&state.findings, &state.confirmedFindings()}) {
        for (const Finding &finding : *findings)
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
        const bool isUnplanned = problemOf(incident, *state.file, *diagnosisOf(state));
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

void ImpactMeter::noteOutcomes(const ClusterState &state)
{
    if (state.isOffline || state.isPaused) { // that says nothing about the users
        m_earlierGap = m_impact.longestGap;
        m_impact.failingSince = 0;
        m_runs = {};
        return m_witnesses.reset();
    }
    if (state.activities && (state.activities->counters || state.activities->log))
        m_impact.addFailedOfUsers(0);
    if (!m_witnesses) {
        m_witnesses.emplace().take(state); // what it has so far is from before
        return;
    }
    for (const UserOutcome &outcome : m_witnesses->take(state)) {
        if (outcome.isOfRequests() && outcome.witness != UserOutcome::Witness::Log)
            m_impact.addFailedOfUsers(qint64(std::min(outcome.failed, 1e9)));
        const bool isOwn = outcome.subject == UserOutcome::Service && outcome.witness == UserOutcome::Witness::Probe;
        if (!state.file->hasProxy() || (isOwn && outcome.refused > 0))
            continue;
        UserOutcome dated = outcome;
        // The gap of an earlier procedure, or of this one before it was resumed, goes on.
        if (isOwn && outcome.lost() > 0 && m_impact.failingSince > 0 &&
            std::ranges::count(m_runs.all(), outcome.subject, &FailureRun::subject) == 0)
            dated.from = std::min(m_impact.failingSince, outcome.from);
        m_runs.add(dated, state.file->interval.count());
        if (isOwn && outcome.worked > 0)
            m_impact.failingSince = 0;
    }
    m_impact.longestGap = m_earlierGap;
    for (const FailureRun &run : m_runs.all()) {
        if (run.subject != UserOutcome::Service)
            continue;
        m_impact.longestGap = std::max(m_impact.longestGap, Milliseconds(std::max(run.to, run.endedAt) - run.from));
        m_impact.failingSince = run.isOpen() ? run.from : 0;
    }
}

void ImpactMeter::observe(const ClusterState &state, bool knowsWork)
{
    if (knowsWork)
        noteIncidents(state);
    noteOutage(state);
    noteOutcomes(state);
    if (!state.file->hasProxy())
        return;
    const TargetFacts &proxy = state.target(state.file->proxyId()).facts;
    const auto before = std::exchange(m_counted, std::pair(proxy.requests, proxy.failedRequests));
    if (state.isOffline || state.isPaused || !before || proxy.requests <= before->first)
        return;
    m_impact.requests += proxy.requests - before->first;
    m_impact.failed += proxy.failedRequests - before->second;
}

} // namespace rollcall
