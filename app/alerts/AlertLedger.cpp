// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertLedger.h"

#include "alerts/AlertPrivacy.h"
#include "cluster/ClusterDigest.h"
#include "health/model/Entry.h"
#include "incidents/IncidentJson.h"
#include "incidents/IncidentTracker.h"

using namespace Qt::StringLiterals;

namespace rollcall {

/// Only the computer on which the guide runs knows of these.
static bool isOfGuide(Code code)
{
    return code == Code::UpgradeHeld || code == Code::UpgradeStopped;
}
namespace {

/// The kind of fault, without and with its reason. Its stages and its nodes make no difference.
QStringList causeDigests(const Incident &incident)
{
    const QString kind = isOfFailedRequests(incident.code)
                             ? QString()
                             : TargetFault{.code = incident.code, .subject = incident.evidence->subject.text()}.kin();
    const Evidence &evidence = *incident.evidence, &log = *evidence.log->evidence;
    QStringList digests{nameDigest({kind}),
                        nameDigest({kind + *evidence.said.reason + *log.logged.known + *log.said.reason})};
    if (const auto &change = evidence.change) {
        const Evidence::Subject subject{
            .plugin = change->plugin, .setting = change->setting, .from = change->from, .to = change->to};
        digests << nameDigest({u"change "_s + subject.text()});
    }
    if (incident.evidence->proxy.daemon)
        digests << nameDigest({u"link "_s + *incident.evidence->proxy.link});
    if (incident.evidence->starvedOf)
        digests << nameDigest({u"starved"_s});
    return digests;
}

/// That news is about the whole incident. The problem of the moment may be one stage of it, on the first node to fail.
bool beginsToComeAndGo(const Incident &said, const Incident &incident)
{
    return incident.isFlapping && !said.isFlapping && !incident.problem.id.isEmpty();
}

} // namespace

bool isWorthTelling(const Incident &incident, const QDateTime &now)
{
    // Checks that stay off until somebody agrees or corrects a setting. Nobody would notice that on a recorder.
    const bool awaitsPerson = incident.severity == Severity::Unknown &&
                              (incident.code == Code::SecretUntrusted ||
                               (incident.code == Code::SelfPath && incident.evidence->answer.isUnsent));
    const bool isBad = incident.severity >= Severity::Warning || incident.code == Code::SelfOffline || awaitsPerson;
    const bool isSilenced = incident.isInMaintenance || incident.isAcknowledged(now);
    return isBad && incident.isRoot() && !isSilenced;
}

AlertLedger::AlertLedger(Severity least, const QJsonObject &stored) : m_least(least), m_step(stored[u"step"].toObject())
{
    m_servers = stored[u"servers"].toVariant().toStringList();
    for (const QStringView list : {u"told", u"ended"}) {
        for (const QJsonValue each : stored[list].toArray()) {
            const std::optional<Incident> current = incidentFrom(each[u"current"].toObject());
            const std::optional<Incident> said = incidentFrom(each[u"incident"].toObject());
            if (!current || !said || each[u"status"].toInt() > 1) // 0.4.0 also kept what was resolved
                continue;
            Told &told = m_told.emplace_back(Told{*current,
                                                  *said,
                                                  userImpactFrom(each[u"impact"].toObject()).level,
                                                  each[u"causes"].toVariant().toStringList(),
                                                  each[u"status"] == 1,
                                                  false,
                                                  0,
                                                  {}});
            if (told.current.faults.empty())
                told.current.faults = each[u"faults"].isArray()
                                          ? faultsFrom(each[u"faults"].toArray())
                                          : faultsOf(said->code, said->targets + said->problem.nodes, said->evidence);
        }
    }
}

bool AlertLedger::hasAlertOfGuide() const
{
    return std::ranges::any_of(m_told, [](const Told &told) {
        return std::ranges::any_of(told.said.rows(), [](const Incident &row) { return isOfGuide(row.code); });
    });
}

QJsonObject AlertLedger::stored() const
{
    QJsonArray open;
    QJsonArray unverified;
    for (const Told &told : m_told) {
        if (told.isLeft)
            continue;
        (told.isUnverified ? unverified : open)
            .append(QJsonObject{{u"current"_s, toJson(told.current)},
                                {u"incident"_s, toJson(told.said)},
                                {u"impact"_s, toJson(UserImpact{told.impact, {}, {}})},
                                {u"causes"_s, QJsonArray::fromStringList(told.causes)},
                                {u"status"_s, int(told.isUnverified)}});
    }
    QJsonObject json{{u"told"_s, open}, {u"ended"_s, unverified}, {u"step"_s, m_step}};
    if (m_state)
        json = withoutPeople(json, *m_state);
    json.insert(u"servers"_s, QJsonArray::fromStringList(m_servers));
    return json;
}

void AlertLedger::introduce(const QJsonArray &waiting)
{
    for (Told &told : m_told)
        told.isNewToReceiver = std::none_of(waiting.begin(), waiting.end(), [&told](const QJsonValue &alert) {
            return alert[u"problem"][u"id"] == told.said.problem.id;
        });
}

void AlertLedger::handBack(const OtherSender &recorder)
{
    for (Told &told : m_told) {
        if (!told.isLeft && !recorder.alerts.isEmpty() && !isOfGuide(told.current.code) &&
            recorder.alertOn(told.current, told.said.severity) == told.said.problem.id)
            m_hasChanged = told.isLeft = true;
    }
}

std::vector<Alert> AlertLedger::take(const ClusterStatePtr &state, IncidentTracker &incidents,
                                     const AlertSilences &silences, const QJsonObject &step, TimePoint now,
                                     const OtherSender &recorder)
{
    if (state->isPaused || state->isFirstSweep || (!incidents.hasLooked() && !state->isOffline))
        return {};
    if (!m_state || m_state->file != state->file) {
        const QStringList former = std::exchange(m_servers, serverDigestsOf(*state->file));
        if (!former.isEmpty() && std::ranges::find_first_of(former, m_servers) == former.end())
            introduce({}); // what was told was about another cluster
    }
    if (!std::exchange(m_state, state)) { // a node may have been renamed since
        const Recovery recovery(*state);
        for (Told &told : m_told) {
            told.toldAt = now; // a new watch needs a while to know as much as the last one
            std::ranges::for_each(told.current.faults, [&recovery](TargetFault &fault) { recovery.check(fault); });
        }
    }
    m_told.remove_if([&](Told &told) {
        const Incident &incident = incidents.continuationOf(told.current).incident;
        if (told.isLeft && recorder.isThere()) {
            told.current = incident;
            return isOfGuide(incident.code) || (!incident.isOpen() && incident.closedAt.secsTo(state->utc) > 120) ||
                   (recorder.presence == OtherSender::Presence::Serving && !recorder.hasAlert(told.said.problem.id));
        }
        if (told.isLeft && state->isOffline)
            return false;
        const auto main = std::ranges::find(m_told, incident.key, [](const Told &each) { return each.current.key; });
        if (incident.isOpen() && main != m_told.end() && &*main != &told)
            return endsAsEffect(told, *main, now);
        m_hasChanged |= incident.key != told.current.key || incident.faults != told.current.faults ||
                        incident.usual.isEmpty() != told.current.usual.isEmpty() ||
                        incident.effects.size() != told.current.effects.size();
        told.current = incident;
        if (!incident.isOpen() || (!incident.obstacle.isEmpty() && !std::exchange(told.isUnverified, true)))
            tellEnd(told, incident);
        return !incident.isOpen();
    });
    const DiagnosisPtr diagnosis = diagnosisOf(*state);
    auto settledAt = std::exchange(m_settledAt, {});
    auto awaited = std::exchange(m_awaitedSince, {});
    for (const IncidentTrack &track : incidents.tracks()) {
        const auto found = std::ranges::find(diagnosis->problems, track.problemId, &Problem::id);
        const Problem *problem = found == diagnosis->problems.end() ? nullptr : &*found;
        // One that has gone since the last turn is still told, because the history will list it.
        if (!problem && !settledAt.contains(track.incident.key) && !awaited.contains(track.incident.key))
            continue;
        Incident incident = track.incident;
        incident.acknowledgement = silences.acknowledgementOf(incident);
        incident.isInMaintenance =
            isMaintained(silences.maintenance, incident.targets, state->utc, incident.openedAt, state->file->interval);
        const Milliseconds age(incident.first ? std::abs(incident.first->at.msecsTo(state->utc)) : 0);
        const bool isSettled =
            !problem || now >= (m_settledAt[incident.key] =
                                    settledAt.try_emplace(incident.key, now + Settling - age).first->second);
        const bool waitsForPerson = std::ranges::any_of(incident.rows(), isOfGuide, &Incident::code);
        if (incident.id == 0 || !isSettled || !isWorthTelling(incident, state->utc) ||
            (!waitsForPerson && std::max(problem ? problem->severity : incident.severity, Severity::Warning) < m_least))
            continue;
        const auto told = std::ranges::find(m_told, incident.key, [](const Told &each) { return each.current.key; });
        if ((told == m_told.end() || told->isLeft) &&
            leavesTo(recorder, incident, problem, awaited.try_emplace(incident.key, now).first->second, now))
            continue;
        if (told == m_told.end() && (problem || (incident.isOpen() && !incident.problem.id.isEmpty())))
            tell(m_told.emplace_back(), incident, problem, now);
        else if (problem &&
                 (told->isUnverified || told->isNewToReceiver || isUpdateDue(*told, incident, *problem, now)))
            tell(*told, incident, beginsToComeAndGo(told->said, incident) ? nullptr : problem, now);
    }
    if (m_least <= Severity::Warning)
        takeStep(step);
    return std::exchange(m_due, {});
}

/// The recorder gets the time that it needs to see the fault. If it says nothing by then, it cannot see it.
bool AlertLedger::leavesTo(const OtherSender &recorder, const Incident &incident, const Problem *problem,
                           TimePoint since, TimePoint now)
{
    if (incident.code == Code::SelfOffline) // the cluster is still watched
        return recorder.presence != OtherSender::Presence::None;
    if (!recorder.isThere() || isOfGuide(incident.code))
        return false;
    if (const auto id = recorder.alertOn(incident, problem ? problem->severity : incident.severity)) {
        const auto isKnown = [&](const Told &each) {
            return each.current.key == incident.key || each.said.problem.id == *id;
        };
        if (problem && !id->isEmpty() && std::ranges::none_of(m_told, isKnown)) {
            Told &told = m_told.emplace_back();
            told.said.problem.id = *id;
            tell(told, incident, problem, now);
            m_due.pop_back();
            told.isLeft = true;
        }
        return true;
    }
    if (incident.isOpen())
        m_awaitedSince[incident.key] = since;
    const ClusterFile &file = *m_state->file;
    return !problem || now < since + 2 * file.interval + std::chrono::minutes(1);
}

/// An alert that turned out to tell of an effect does not wait for the end of its cause, which may take days.
bool AlertLedger::endsAsEffect(Told &effect, const Told &cause, TimePoint now)
{
    const Recovery recovery(*m_state);
    const auto isWell = [&](TargetFault &fault) {
        return recovery.check(fault) == Recovery::Proof::Well &&
               std::ranges::none_of(cause.current.harms, [&fault](const Harm &each) {
                   return each.isOpen && each.span.failing.contains(fault.activity);
               });
    };
    if (!std::ranges::all_of(effect.current.faults, isWell))
        effect.toldAt = now;
    if (now < effect.toldAt + UpdatePause)
        return false;
    Incident ended = effect.current;
    ended.closedAt = m_state->utc.addMSecs(-UpdatePause.count());
    ended.turn(ended.closedAt, {});
    ended.harms.clear();
    tellEnd(effect, ended);
    m_due.back().partOf = cause.said.problem.id;
    return true;
}

/// Worse impact or another cause is always news, also while it comes and goes.
bool AlertLedger::isUpdateDue(const Told &told, const Incident &incident, const Problem &problem, TimePoint now) const
{
    const Incident &said = told.said;
    const UserImpact impact = userImpactOf(*m_state, problem);
    const bool isWorse = impact.isFelt() && impact.level > told.impact;
    if (problem.severity > said.severity || (isWorse && impact.level == UserImpact::Level::Outage) ||
        (incident.isFlapping && !said.isFlapping))
        return true;
    if (now < told.toldAt + UpdatePause)
        return false;
    const auto hasNew = [](const QStringList &some, const QStringList &known) {
        return std::ranges::any_of(some, [&known](const QString &each) { return !known.contains(each); });
    };
    if (isWorse || hasNew(causeDigests(incident), told.causes + causeDigests(said)) ||
        (hasNew(incident.targets, said.targets + said.problem.nodes) && told.impact < UserImpact::Level::Outage))
        return true;
    const Finding &cause = problem.cause();
    const bool isOtherStage = said.problem.code != cause.code && !isOfFailedRequests(cause.code) &&
                              entryOf(cause.code).warmUp != WarmUp::Restarts &&
                              Milliseconds(cause.since.msecsTo(m_state->utc)) > UpdatePause;
    const bool isNews =
        isOtherStage || said.isFlapping || (incident.code != said.code && !isOfFailedRequests(incident.code)) ||
        (said.targets != incident.targets && cause.code == incident.code && !isShared(incident.code)) ||
        (told.impact < UserImpact::Level::Outage && hasNew(problem.activities(), *said.problem.activities));
    return isNews && !incident.isFlapping &&
           now >= told.toldAt + UpdatePause * (1 << std::clamp(told.updates - 3, 0, 4));
}

void AlertLedger::tell(Told &told, const Incident &incident, const Problem *problem, TimePoint now)
{
    const ClusterState &state = *m_state;
    const ProblemStory story = problem ? storyOf(state, *problem) : incident.problem.story();
    const UserImpact impact = problem ? userImpactOf(state, *problem) : incident.problem.impact.value_or(UserImpact());
    ProblemSummary summary = problem ? ProblemSummary::of(*state.file, *problem, story) : incident.problem;
    const Incident before = told.said;
    if (!before.problem.id.isEmpty())
        summary.id = before.problem.id;
    while (before.problem.isEmpty() &&
           std::ranges::any_of(m_told, [&summary](const Told &other) { return other.said.problem.id == summary.id; }))
        summary.id += u'b';
    summary.since = incident.openedAt;
    summary.setImpact(impact);
    const bool isUpdate = !before.problem.isEmpty() && !told.isUnverified;
    m_due.push_back({.event = isUpdate ? Alert::Event::Changed : Alert::Event::Opened,
                     .state = m_state,
                     .incident = incident,
                     .summary = summary,
                     .problem = problem ? std::optional(*problem) : std::nullopt,
                     .cause = story.sentence,
                     .beginsToComeAndGo = incident.isFlapping && !before.isFlapping});

    // What comes and goes is news once.
    const auto joined = [](QStringList all) {
        all.removeDuplicates();
        return all;
    };
    summary.activities = joined(*before.problem.activities + *summary.activities);
    told = {incident,
            incident,
            incident.isFlapping ? std::max(told.impact, impact.level) : impact.level,
            joined(told.causes + causeDigests(incident)),
            false,
            false,
            told.updates + int(isUpdate),
            now};
    told.said.problem = summary;
    told.said.effects.clear();
    if (incident.isFlapping)
        told.said.targets = joined(incident.targets + before.targets);
}

void AlertLedger::tellEnd(const Told &told, const Incident &incident)
{
    const ProblemSummary &said = told.said.problem, &last = incident.problem;
    ProblemSummary problem = last.code && (last.code != said.code || last.part != said.part) ? last : said;
    problem.id = said.id;
    problem.since = incident.openedAt;
    problem.impact = last.impact ? last.impact : said.impact;
    m_due.push_back({Alert::Event::Resolved, m_state, incident, problem});
}

void AlertLedger::takeStep(const QJsonObject &step)
{
    if (step.value("id"_L1) == m_step.value("id"_L1))
        return;
    if (!m_step.isEmpty())
        m_due.push_back({.event = Alert::Event::Resolved, .state = m_state, .step = m_step});
    if (!step.isEmpty())
        m_due.push_back({.event = Alert::Event::Opened, .state = m_state, .step = step});
    m_step = step;
}

} // namespace rollcall
