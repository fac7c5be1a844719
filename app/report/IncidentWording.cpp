// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentWording.h"

#include "diagnosis/ProblemWording.h"
#include "diagnosis/UserImpact.h"
#include "health/activities/Activity.h"
#include "health/activities/ActivityCauses.h"
#include "health/activities/ActivityWording.h"
#include "health/parts/PartKind.h"
#include "health/wording/CauseWording.h"
#include "health/wording/Phrases.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Wording refers to targets by their place in a cluster file, so this makes one up.
struct StoredFinding
{
    StoredFinding(const Incident &incident, const QStringList &targets, const QJsonObject &evidence)
        : finding{incident.code, incident.severity, {}, evidence, incident.openedAt}
    {
        for (const QString &name : targets) {
            if (name == u"proxy")
                continue;
            finding.targets.push_back(TargetId{int(file.nodes.size())});
            file.nodes.emplace_back().name = name;
        }
        // Also keeps a sentence from speaking of all nodes.
        file.nodes.emplace_back().name = evidence[u"log"][u"node"].toString(u"?"_s);
        if (targets.contains(u"proxy")) {
            file.publicUrl = QUrl(u"http://proxy"_s);
            finding.targets.push_back(file.proxyId());
        }
    }

    ClusterFile file;
    Finding finding;
};

/// Without a text if the code has none of its own.
Text pastCauseOf(Code code)
{
    using enum Code;
    static const std::vector<std::pair<std::vector<Code>, Text>> causes{
        {{NodeUnreachable}, {QT_TRANSLATE_N_NOOP("Wording", "{nodes} was down"), "{nodes} were down"}},
        {{DatabaseUnreachable, ProxyUnreachable}, {QT_TRANSLATE_NOOP("Wording", "no answer from {nodes}")}},
        {{NodeUnhealthy, ProbeFailed}, {QT_TRANSLATE_NOOP("Wording", "a failed health check on {nodes}")}},
        {{NodeRestarting, LogRestartLoop}, {QT_TRANSLATE_NOOP("Wording", "repeated restarts of {nodes}")}},
        {{LogCrashed}, {QT_TRANSLATE_NOOP("Wording", "a crash of {nodes}")}},
        {{LogStartFailed, LogPortTaken, LogMigrationFailed},
         {QT_TRANSLATE_NOOP("Wording", "a failed start of {nodes}")}},
        {{LogOutOfMemory}, {QT_TRANSLATE_NOOP("Wording", "lack of memory on {nodes}")}},
        {{LogDiskFull}, {QT_TRANSLATE_NOOP("Wording", "a full disk on {nodes}")}},
        {{ClusterSplit}, {QT_TRANSLATE_NOOP("Wording", "the cluster was split")}},
        {{NodeMissingFromCluster, ClusterAlone, GossipDead},
         {QT_TRANSLATE_NOOP("Wording", "the cluster lost contact with {nodes}")}},
        {{VersionMismatch, UpgradeMixedVersions}, {QT_TRANSLATE_NOOP("Wording", "the nodes ran different versions")}},
        {{ConfigMismatch, ConfigClientMismatch, SettingMismatch},
         {QT_TRANSLATE_NOOP("Wording", "the nodes had different settings")}},
        {{UpgradeHeld}, {QT_TRANSLATE_NOOP("Wording", "the guide held a change that made things worse")}},
        {{ClockSkew}, {QT_TRANSLATE_NOOP("Wording", "a wrong clock on {nodes}")}},
        {{ProxyError}, {QT_TRANSLATE_NOOP("Wording", "errors at the proxy")}},
        {{NodeWebsocketRefused, ProxyWebsocketRefused, ProxyOriginRefused},
         {QT_TRANSLATE_NOOP("Wording", "WebSockets were refused by {nodes}")}},
        {{AnswerSlow}, {QT_TRANSLATE_NOOP("Wording", "slow answers from {nodes}")}},
        {{ErrorsHigh, ErrorsAbovePeers}, {QT_TRANSLATE_NOOP("Wording", "errors on {nodes}")}},
        {{GoroutinesRising, GoroutinesAbovePeers, NodeGoroutinesOverThreshold, GoroutinesWaiting},
         {QT_TRANSLATE_NOOP("Wording", "goroutines piled up on {nodes}")}},
        {{ClusterOverloaded}, {QT_TRANSLATE_NOOP("Wording", "the cluster was overloaded")}},
        {{DatabaseBlocked}, {QT_TRANSLATE_NOOP("Wording", "a lock on {nodes}")}},
        {{DatabaseNoPrimary, DatabaseReadOnly, LogDatabaseReadOnly},
         {QT_TRANSLATE_NOOP("Wording", "the database took no writes")}},
        {{DatabaseReplicaLag, DatabaseReplicaDisconnected},
         {QT_TRANSLATE_NOOP("Wording", "replication to {nodes} fell behind")}},
        {{DatabaseConnections, LogDatabasePoolExhausted},
         {QT_TRANSLATE_NOOP("Wording", "a shortage of database connections")}},
    };
    const auto found =
        std::ranges::find_if(causes, [code](const auto &each) { return std::ranges::count(each.first, code) > 0; });
    return found == causes.end() ? Text() : found->second;
}

/// Empty if only the symptom is known.
QString pastCause(const Incident &incident, const StoredFinding &stored, const Wording &wording)
{
    const Phrases phrases(wording.language(), &stored.file);
    const std::vector<TargetId> &targets = stored.finding.targets;
    const Argument nodes{"nodes", phrases.names(targets, 3)};
    const std::optional<Finding> logged = loggedCause(stored.file, incident.evidence);
    const bool isLogged = logged && logged->targets == targets && !isOver(*logged) && pastCauseOf(logged->code).one;
    const Text text = pastCauseOf(isLogged ? logged->code : incident.code);
    const PartKind *part = partNamed(incident.problem[u"parts"][0].toString(u"?"_s));
    if (part &&
        (incident.code == Code::ComponentFailed || incident.code == Code::ErrorsHigh || isOfActivity(incident.code)))
        return phrases.say({part->id == u"database"      ? QT_TRANSLATE_NOOP("Wording", "a fault of the database")
                            : part->kind == u"filestore" ? QT_TRANSLATE_NOOP("Wording", "a fault of the file store")
                                                         : QT_TRANSLATE_NOOP("Wording", "a fault in “{part}”")},
                           {{"part", phrases.text({part->title.constData()})}});
    if (text.one && (!targets.empty() || !QByteArray(text.one).contains("{nodes}")))
        return phrases.say(text, text.many ? int(targets.size()) : -1, {nodes});
    if (isOfActivity(incident.code))
        return {};
    return phrases.say({targets.empty() ? QT_TRANSLATE_NOOP("Wording", "“{reason}” was reported")
                                        : QT_TRANSLATE_NOOP("Wording", "“{reason}” was reported for {nodes}")},
                       {{"reason", wording.shortReason(stored.finding)}, nodes});
}

QString pastLoss(const Phrases &phrases, const Finding &loss)
{
    const QJsonObject &row = activityOf(loss)->row;
    const bool isSlow = loss.code == Code::ActivitySlow;
    const bool isPartly = !loss.evidence[u"most"].toBool() && row.contains(u"afterPartly");
    const QByteArray own = row[isSlow     ? "afterSlow"_L1
                               : isPartly ? "afterPartly"_L1
                                          : "afterFailing"_L1]
                               .toString()
                               .toUtf8();
    return phrases.text({!own.isEmpty() ? own.constData()
                         : isSlow       ? QT_TRANSLATE_NOOP("Wording", "requests were slow")
                                        : QT_TRANSLATE_NOOP("Wording", "requests failed")});
}

} // namespace

bool isEnglish(const Wording &wording)
{
    return wording.stateWord(State::Unknown) == "unknown"_L1;
}

QString incidentSentence(const Incident &incident, const Wording &wording,
                         const std::optional<IncidentSighting> &sighting)
{
    const IncidentSighting seen =
        sighting.value_or(IncidentSighting{{}, incident.targets, incident.evidence, incident.message});
    if (isEnglish(wording) && !seen.message.isEmpty())
        return Wording::plain(seen.message, 2000);
    const StoredFinding stored(incident, seen.targets, seen.evidence);
    return wording.message(stored.file, stored.finding);
}

QStringList incidentLosses(const IncidentCase &of, const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    const UserImpact worst = of.worstImpact();
    // While several problems end, an effect may be filed under another one. The stored problem knows its own.
    const QJsonValue own = of.incident.problem[u"activities"];
    std::vector<Finding> findings;
    for (const Incident *each : of.all()) {
        Finding finding{each->code, each->severity, {}, each->evidence, each->openedAt};
        const Activity *activity = activityOf(finding);
        if (!activity || own == QJsonArray() || (of.isOngoing() && !each->isOpen()))
            continue;
        // The last evidence is that of the recovery.
        const auto wasMost = [activity](const QJsonValue &row) {
            return row[u"id"] == activity->id && row[u"failedShare"].toDouble() >= 0.9;
        };
        if (!of.isOngoing() && each->code != Code::ActivitySlow &&
            ((each->first && each->first->evidence[u"most"].toBool()) ||
             std::any_of(worst.activities.begin(), worst.activities.end(), wasMost)))
            finding.evidence[u"most"] = true;
        findings.push_back(std::move(finding));
    }
    for (const QJsonValue row : worst.activities) {
        const bool isSlow = row[u"state"] == "slow"_L1;
        if (!of.isOngoing() && own.toArray().contains(row[u"id"]) && (isSlow || row[u"state"] == "failing"_L1))
            findings.push_back({isSlow ? Code::ActivitySlow : Code::ActivityFailing,
                                Severity::Warning,
                                {},
                                {{u"activity"_s, row[u"id"]}},
                                of.end()});
    }
    QStringList losses;
    while (const Finding *loss = leadingLoss({&findings})) {
        losses << (of.isOngoing() ? activityLoss(phrases, *loss) : pastLoss(phrases, *loss));
        std::erase_if(findings, [told = activityOf(*loss)](const Finding &each) { return activityOf(each) == told; });
    }
    losses.removeAll(QString());
    losses.removeDuplicates();
    if (losses.isEmpty() && worst.isFelt())
        losses << phrases.text({worst.level == UserImpact::Level::Outage
                                    ? QT_TRANSLATE_NOOP("Wording", "an outage")
                                    : QT_TRANSLATE_NOOP("Wording", "degraded service")});
    return losses;
}

QString incidentTitle(const IncidentCase &of, const Wording &wording)
{
    const Incident &incident = of.incident;
    if (of.isOngoing())
        return isEnglish(wording) ? Wording::plain(of.headline())
                                  : asHeadline(incidentSentence(incident, wording), 120);
    const StoredFinding stored(incident, of.blamed(), incident.evidence);
    const Phrases phrases(wording.language(), &stored.file);
    const QString loss = incidentLosses(of, wording).value(0);
    const QString cause = pastCause(incident, stored, wording);
    const QString vague = phrases.text({QT_TRANSLATE_NOOP("Wording", "degraded service")});
    QString title = !cause.isEmpty() ? cause : !loss.isEmpty() ? loss : vague;
    if (!cause.isEmpty() && !loss.isEmpty() && loss != vague)
        title = phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")}, {{"clause", loss}, {"why", cause}});
    return asHeadline(phrases.sentence({title}), 160);
}

} // namespace rollcall
