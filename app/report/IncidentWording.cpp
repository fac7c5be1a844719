// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentWording.h"

#include "diagnosis/ProblemWording.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/outcomes/UserOutcome.h"
#include "health/findings/load/Starvation.h"
#include "health/model/Activity.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/HostRows.h"
#include "health/model/PartKind.h"
#include "health/wording/ActivityWording.h"
#include "health/wording/CauseWording.h"
#include "health/wording/ChangePhrases.h"
#include "health/wording/PartWording.h"
#include "health/wording/Phrases.h"
#include "health/wording/Reasons.h"
#include "incidents/IncidentStory.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Wording refers to targets by their place in a cluster file, so this makes one up.
struct StoredFinding
{
    StoredFinding(const Incident &incident, const QStringList &targets, const EvidencePtr &evidence)
        : finding{incident.code, incident.severity, {}, evidence, incident.openedAt}
    {
        for (const QString &name : targets) {
            if (name == u"proxy")
                continue;
            finding.targets.push_back(TargetId{int(file.nodes.size())});
            file.nodes.emplace_back().name = name;
        }
        // Also keeps a sentence from speaking of all nodes.
        file.nodes.emplace_back().name = evidence->log->node.valueOr(u"?"_s);
        if (targets.contains(u"proxy")) {
            file.publicUrl = QUrl(u"http://proxy"_s);
            finding.targets.push_back(file.proxyId());
        }
    }

    ClusterFile file;
    Finding finding;
};

/// `isOfSome`: the nodes are to blame, and not the part itself.
QString pastOfPart(const FindingText &finding, const PartKind &part, bool isOfSome)
{
    const bool isSlow = finding.code() == Code::ActivitySlow;
    if (isSlow && finding.word(u"timeIn") == u"hook")
        return finding.say({QT_TRANSLATE_NOOP("Wording", "plugin {timerOf} was slow")});
    return finding.say({isSlow     ? QT_TRANSLATE_NOOP("Wording", "{part} was slow")
                        : isOfSome ? QT_TRANSLATE_NOOP("Wording", "{part} failed on {nodes}")
                                   : QT_TRANSLATE_NOOP("Wording", "{part} failed")},
                       {{"part", finding.phrases().text({part.noun.constData()})}});
}

/// Empty if no look at a machine showed why it gave no answer.
QString pastOnMachine(const FindingText &finding)
{
    const QJsonValue seen = finding.evidence()[u"firstCause"];
    if (const QByteArray past =
            seen[u"hostCause"].isString() ? serviceStateMeaning(seen[u"hostCause"].toString(), true) : QByteArray();
        !past.isEmpty())
        return finding.say({past.constData()}, {{"nodes", Wording::plain(seen[u"target"].toString(), 64)}});
    if (!seen[u"daemon"].isString())
        return {};
    return finding.say({seen[u"link"] == "connection"_L1
                            ? QT_TRANSLATE_NOOP("Wording", "connections did not get to {program}")
                        : seen[u"runs"].toBool() ? QT_TRANSLATE_NOOP("Wording", "{program} did not listen on its port")
                                                 : QT_TRANSLATE_NOOP("Wording", "{program} was not running")},
                       {{"program", Wording::plain(seen[u"daemon"].toString(), 40)}});
}

/// Empty if only the symptom is known.
QString pastCause(const Incident &incident, const StoredFinding &stored, const Wording &wording, bool followsLoss)
{
    const Phrases phrases(wording.language(), &stored.file);
    const std::vector<TargetId> &targets = stored.finding.targets;
    const Argument nodes{"nodes", phrases.names(targets, 3)};
    if (isStarved(stored.finding))
        return phrases.say({incident.evidence->starvedOf == "cpu"_L1
                                ? QT_TRANSLATE_NOOP("Wording", "{nodes} was starved of CPU")
                            : incident.evidence->starvedOf == "memory"_L1
                                ? QT_TRANSLATE_NOOP("Wording", "{nodes} was starved of memory")
                                : QT_TRANSLATE_NOOP("Wording", "{nodes} was slow at everything")},
                           {nodes});
    const std::optional<Finding> logged = loggedCause(stored.file, *incident.evidence);
    const bool isLogged = logged && logged->targets == targets && !isOver(*logged) && entryOf(logged->code).past.one &&
                          logged->code != Code::LogRepeatedError;
    const Entry &entry = entryOf(isLogged ? logged->code : incident.code);
    const FindingText finding(phrases, stored.finding, targets, 3);
    const PartKind *part = incident.problem.part.isEmpty() ? nullptr : partNamed(incident.problem.part);
    EvidencePtr log = incident.evidence->log->evidence;
    for (const Incident &each : incident.effects) { // it may have begun with the errors of those requests
        if (!log && each.code == Code::LogRepeatedError && each.evidence->logged.onlyRoutes)
            log = each.evidence;
    }
    const QString words = log->logged.known ? Wording::plain(log->said.innermost->section(u": "_s, -1), 80) : QString();
    const bool isRepeated = incident.code == Code::LogRepeatedError;
    if (part &&
        (incident.code == Code::ComponentFailed || incident.code == Code::ErrorsHigh || isOfActivity(incident.code) ||
         isRepeated || (familyOf(incident.code) == Family::Logs && !entry.past.one))) {
        const QString why = partCause(phrases, stored.finding, true);
        const bool isOfSome = !incident.problem.nodes.isEmpty();
        if (why.isEmpty() && isLogged && logged->code != Code::LogKnownError)
            return finding.say(entry.past, entry.past.many ? finding.count() : -1);
        if (why.isEmpty())
            return withWords(finding, pastOfPart(finding, *part, isOfSome), words);
        return isOfSome ? finding.say({QT_TRANSLATE_NOOP("Wording", "{why} (seen on {nodes})")}, {{"why", why}}) : why;
    }
    if (isRepeated && followsLoss && finding.has(u"innermost"))
        return finding.word(u"innermost");
    if (incident.evidence->said.reason == "expired"_L1 && familyOf(incident.code) == Family::Certificates)
        return finding.say({QT_TRANSLATE_NOOP("Wording", "the certificate of {nodes} had expired")});
    if (incident.code == Code::UpgradeHeld && finding.has(u"version"))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "the upgrade to {version} was put on hold")});
    if (const QString seen = isLogged ? QString() : pastOnMachine(finding); !seen.isEmpty())
        return seen;
    if (incident.code == Code::NodeUnreachable && !isLogged && !targets.empty() && !isSeenDown(*incident.evidence))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "no answer from {nodes}")});
    if (incident.code == Code::ProbeFailed && finding.has(u"activity"))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "the login page gave {got} on {nodes}")});
    if (finding.has(u"blocked"))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "the proxy could not connect to {blocked}")});
    if (incident.code == Code::ProxyMisconfigured && finding.has(u"refusal"))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "nginx itself turned requests away")});
    if (incident.code == Code::ProxyMisconfigured && finding.has(u"setting"))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "the proxy's setting {setting} was wrong")});
    if (finding.has(u"ledTo"))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "the public name led to {leadsTo} instead of {ledTo}")});
    if (entry.past.one && (!targets.empty() || !QByteArray(entry.past.one).contains("{nodes}")))
        return finding.say(entry.past, entry.past.many ? finding.count() : -1);
    return isOfActivity(incident.code) ? words : entry.sentence.of(finding);
}

/// `loss` and `cause` are clauses, and not empty.
QString lossWithCause(const Phrases &phrases, const Incident &incident, const QString &loss, const QString &cause)
{
    const Evidence &evidence = *incident.evidence;
    const QString version = Wording::plain(*evidence.version, 40);
    const Arguments arguments{{"clause", loss}, {"why", cause}, {"version", version}};
    if (loss == phrases.text({QT_TRANSLATE_NOOP("Wording", "an outage")}))
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "outage: {why}")}, arguments);
    if (incident.code == Code::UpgradeHeld && !version.isEmpty() && !evidence.work.isOfOld && !evidence.work.isAtProxy)
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause} on {version}")}, arguments);
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")}, arguments);
}

QString pastLoss(const Phrases &phrases, const Finding &loss)
{
    const QJsonObject &row = activityOf(loss)->row;
    const bool isSlow = loss.code == Code::ActivitySlow;
    const bool isPartly = loss.evidence->users.doMostFail != true && row.contains(u"afterPartly");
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
    const Stated<QStringList> &own = of.incident.problem.activities;
    std::vector<Finding> findings;
    const auto isHarmed = [&of](const Activity &activity) {
        return std::ranges::any_of(of.incident.harms, [&activity](const Harm &each) {
            return each.subject != UserOutcome::Service && (each.span.failing + each.span.slow).contains(activity.id);
        });
    };
    for (const Harm &harm : of.incident.harms) {
        if (activityNamed(harm.subject) && (harm.isOpen || !of.isOngoing()))
            findings.push_back({Code::ActivityFailing,
                                Severity::Warning,
                                {},
                                Evidence{.subject = {.activity = harm.subject},
                                         .users = {.doMostFail = harm.span.level == UptimeSpan::Level::Outage}},
                                of.end().addDays(1)});
    }
    for (const Incident *each : of.all()) {
        Finding finding{each->code, each->severity, {}, each->evidence, each->openedAt};
        const Activity *activity = activityOf(finding);
        if (!activity || (of.incident.feltSeconds() < 0 ? own == QStringList() : !isHarmed(*activity)) ||
            (of.isOngoing() && !each->isOpen()))
            continue;
        // The last evidence is that of the recovery.
        const auto wasMost = [activity](const QJsonValue &row) {
            return row[u"id"] == activity->id && row[u"failedShare"].toDouble() >= 0.9;
        };
        if (!of.isOngoing() && each->code != Code::ActivitySlow &&
            ((each->first && each->first->evidence->users.doMostFail == true) ||
             std::any_of(worst.activities.begin(), worst.activities.end(), wasMost)))
            finding.evidence.edit().users.doMostFail = true;
        findings.push_back(std::move(finding));
    }
    for (const QJsonValue row : worst.activities) {
        const bool isSlow = row[u"state"] == "slow"_L1;
        if (!of.isOngoing() && own->contains(row[u"id"].toString()) && (isSlow || row[u"state"] == "failing"_L1))
            findings.push_back({isSlow ? Code::ActivitySlow : Code::ActivityFailing,
                                Severity::Warning,
                                {},
                                Evidence{.subject = {.activity = row[u"id"].toString()}},
                                of.end()});
    }
    // The first reading of an outage also has the successes from before it.
    qint64 away = 0;
    for (const Harm &harm : of.incident.harms) {
        if (harm.subject == UserOutcome::Service && harm.span.level == UptimeSpan::Level::Outage)
            away += harm.span.to - harm.span.from;
    }
    for (Finding &each : findings) {
        if (away > 0 && away > 500 * of.incident.feltSeconds())
            each.evidence.edit().users.doMostFail = true;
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
    const QString vague = phrases.text({QT_TRANSLATE_NOOP("Wording", "degraded service")});
    const QString cause = pastCause(incident, stored, wording, !loss.isEmpty() && loss != vague);
    QString title = !cause.isEmpty() ? cause : !loss.isEmpty() ? loss : vague;
    if (!cause.isEmpty() && !loss.isEmpty() && loss != vague)
        title = lossWithCause(phrases, incident, loss, cause);
    if (const auto &change = incident.evidence->change)
        title = blamedOnChange(phrases, loss.isEmpty() || loss == vague ? title : loss, *change, ChangeDetail::Name);
    if (FindingText(phrases, stored.finding, stored.finding.targets).has(u"madeUp"))
        title = phrases.say({QT_TRANSLATE_NOOP("Wording", "{title} (made up)")}, {{"title", title}});
    return asHeadline(phrases.sentence({title}), 160);
}

} // namespace rollcall
