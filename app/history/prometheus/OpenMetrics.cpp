// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/prometheus/OpenMetrics.h"

#include "base/PlainText.h"
#include "base/ProgramVersion.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemFaults.h"
#include "health/model/ConnectionLimits.h"
#include "health/model/Databases.h"
#include "health/wording/summary/ActivityStates.h"

#include <map>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using Labels = QMap<QByteArray, QString>;

QString flag(bool isSet)
{
    return isSet ? u"true"_s : u"false"_s;
}

/// Groups samples by family and keeps each series once, as the format requires.
class Exposition
{
public:
    explicit Exposition(QString cluster) : m_cluster(std::move(cluster)) {}

    void add(const QByteArray &name, const char *help, Labels labels, double value)
    {
        labels.insert("cluster", m_cluster);
        QByteArrayList pairs;
        for (auto it = labels.cbegin(); it != labels.cend(); ++it) {
            if (!it->isEmpty())
                pairs << it.key() + "=\"" + plainText(*it, 256).toUtf8().replace('\\', "\\\\").replace('"', "\\\"") +
                             '"';
        }
        Family &family = m_families["rollcall_" + name];
        family.help = help;
        family.samples.emplace(pairs.join(','), value);
    }

    void addState(const QByteArray &name, const char *help, Labels labels, State current)
    {
        for (const State state : {State::Ok, State::Unknown, State::Warning, State::Critical}) {
            labels.insert("state", stateName(state));
            add(name, help, labels, state == current);
        }
    }

    QByteArray text() const
    {
        QByteArray text;
        for (const auto &[name, family] : m_families) {
            text += "# HELP " + name + ' ' + family.help + "\n# TYPE " + name + " gauge\n";
            for (const auto &[labels, value] : family.samples)
                text += name + '{' + labels + "} " + QByteArray::number(value, 'g', 15) + '\n';
        }
        return text + "# EOF\n";
    }

private:
    struct Family
    {
        QByteArray help;
        std::map<QByteArray, double> samples;
    };
    QString m_cluster;
    std::map<QByteArray, Family> m_families;
};

void addDatabase(Exposition &out, const TargetState &server)
{
    const DatabaseFact *status = statusOf(server.facts);
    if (!status)
        return;
    const Labels labels{{"server", server.settings.name}};
    out.add("database_primary", "1 for a primary, 0 for a replica.", labels, !status->isReplica);
    if (!status->unread.contains(statusPart::Connections))
        out.add("database_connections", "Client connections of a database server.", labels,
                serverConnections(server.facts));
    out.add("database_connections_limit", "Its connections that are not reserved.", labels,
            serverConnectionLimit(*status));
    if (server.lagBytes)
        out.add("database_lag_bytes", "How far a replica is behind its primary.", labels, *server.lagBytes);
}

void addProbes(Exposition &out, const TargetState &target)
{
    const Labels node{{"node", target.settings.name}};
    out.add("node_info", "The product and version of a node.",
            {{"node", target.settings.name},
             {"product", target.settings.product},
             {"version", target.version.value_or(QString())}},
            1);
    if (target.certificateExpiresAt)
        out.add("certificate_expiry_timestamp_seconds", "When the certificate of a node expires.", node,
                double(target.certificateExpiresAt->toSecsSinceEpoch()));
    for (const auto &[probe, outcome] : target.facts.outcomes) {
        if (outcome.kind == Outcome::Kind::Absent)
            continue;
        Labels labels = node;
        labels.insert("probe", probe);
        out.add("probe_success", "Whether the last run of a probe got a valid answer.", labels, outcome.answered());
        out.add("probe_timestamp_seconds", "When a probe last ran.", labels, double(outcome.utc.toSecsSinceEpoch()));
        if (outcome.isContact())
            out.add("probe_duration_seconds", "How long the last answer to a probe took.", labels,
                    std::chrono::duration<double>(outcome.latency).count());
    }
}

void addActivity(Exposition &out, const ActivityState &activity)
{
    using enum ActivityState::Level;
    const Labels labels{{"activity", activity.type->id}};
    for (const ActivityState::Level level : {Ok, Unknown, Slow, Failing})
        out.add("activity_state", "1 for the current state of something that users do.",
                {{"activity", activity.type->id}, {"state", levelName(level)}}, level == activity.level);
    if (activity.perMinute)
        out.add("activity_attempts_per_second", "How often users have tried it lately.", labels,
                *activity.perMinute / 60);
    if (activity.failedShare)
        out.add("activity_failed_ratio", "The share of the latest attempts that failed.", labels,
                *activity.failedShare);
    if (activity.meanMs)
        out.add("activity_mean_seconds", "The mean time of the latest attempts.", labels, *activity.meanMs / 1000);
}

void addProblems(Exposition &out, const ClusterState &state, const std::vector<MaintenanceWindow> &windows)
{
    constexpr qsizetype MostNames = 10;
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    for (const Problem &problem : diagnosis->problems) {
        QStringList blamed;
        for (const TargetId id : problem.affected())
            blamed.append(state.file->targetName(id));
        out.add("problem", "A current problem: one for each cause, with the parts to blame.",
                {{"id", problem.id},
                 {"code", codeName(problem.cause().code)},
                 {"severity", severityName(problem.severity)},
                 {"node", blamed.mid(0, MostNames).join(u',')},
                 {"subject", problem.cause().evidence->subject.text()}},
                1);
        const Finding lead = leadOf(problem);
        QStringList targets;
        for (const TargetId id : lead.targets)
            targets.append(state.file->targetName(id));
        out.add("problem_maintenance", "Whether a maintenance window covers a problem.", {{"id", problem.id}},
                isMaintained(windows, targets, state.utc, lead.since, state.file->interval));
    }
}

} // namespace

QByteArray openMetricsOf(const ClusterState &state, const std::vector<Incident> &incidents,
                         const std::vector<MaintenanceWindow> &windows)
{
    Exposition out(state.file->name);
    out.add("cluster_info", "The cluster, and the version of Rollcall that watches it.",
            {{"group", state.file->group},
             {"product", state.file->product},
             {"version", QString::fromLatin1(programVersion())}},
            1);
    out.add("offline", "Whether Rollcall itself is cut off from the cluster.", {}, state.isOffline);
    out.add("maintenance", "Whether a maintenance window covers the whole cluster.", {},
            isMaintained(windows, {}, state.utc));
    out.addState("cluster_state", "1 for the current state of the cluster.", {},
                 state.isFirstSweep ? State::Unknown : state.confirmedState());
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isDatabase)
            out.addState("database_state", "1 for the current state of a database server.",
                         {{"server", target->settings.name}}, state.confirmedState(target->id));
        else
            out.addState("node_state", "1 for the current state of a node or the proxy.",
                         {{"node", target->settings.name}}, state.confirmedState(target->id));
    }
    for (const TargetStatePtr &target : state.targets)
        (target->settings.isDatabase ? addDatabase : addProbes)(out, *target);
    for (const Finding &finding : state.confirmedFindings()) {
        for (const TargetId id : finding.targets.empty() ? std::vector{TargetId{}} : finding.targets)
            out.add("finding", "A current finding, once for each node that it names.",
                    {{"code", codeName(finding.code)},
                     {"severity", severityName(finding.severity)},
                     {"node", id.isValid() ? state.file->targetName(id) : QString()},
                     {"subject", finding.evidence->subject.text()},
                     {"planned", flag(finding.isPlanned)}},
                    1);
    }
    addProblems(out, state, windows);
    for (const ActivityState &activity : activitiesOf(state))
        addActivity(out, activity);
    out.add("open_incidents", "Open incidents that no other incident explains.", {},
            double(std::ranges::count_if(incidents, &Incident::isRoot)));
    std::vector<Incident> rows;
    for (const Incident &incident : incidents)
        std::ranges::copy_if(incident.rows(), std::back_inserter(rows), &Incident::isOpen);
    for (const Incident &incident : rows) {
        for (const QString &node : incident.targets.isEmpty() ? QStringList{QString()} : incident.targets)
            out.add("incident_start_timestamp_seconds", "When an open incident began, for each node that it names.",
                    {{"code", codeName(incident.code)},
                     {"severity", severityName(incident.severity)},
                     {"node", node},
                     {"subject", incident.evidence->subject.text()},
                     {"root", flag(incident.isRoot())}},
                    double(incident.openedAt.toSecsSinceEpoch()));
    }
    return out.text();
}

} // namespace rollcall
