// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/IncidentTrack.h"

#include "base/Utc.h"
#include "diagnosis/Causes.h"
#include "health/findings/load/Starvation.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/HostRows.h"
#include "health/model/LoggedParts.h"
#include "health/model/PartKind.h"
#include "health/model/PartSubject.h"
#include "health/model/Sources.h"
#include "health/wording/Wording.h"
#include "incidents/IncidentFinding.h"
#include "incidents/IncidentJson.h"
#include "incidents/IncidentStory.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {
namespace {

using Proof = Recovery::Proof;

QDateTime utcAt(qint64 ms)
{
    return QDateTime::fromMSecsSinceEpoch(ms, Utc);
}

/// Null for several targets, which may each have their own.
EvidencePtr causeOnMachine(const Evidence &evidence, const QStringList &targets)
{
    const Evidence::Proxy &proxy = evidence.proxy;
    const bool isKnown =
        proxy.daemon || (evidence.host.cause && !serviceStateMeaning(*evidence.host.cause, true).isEmpty());
    if (!isKnown || targets.size() != 1)
        return {};
    return Evidence{.host = {.cause = evidence.host.cause},
                    .proxy = {.link = proxy.link, .daemon = proxy.daemon, .runs = proxy.runs},
                    .details = {{"target", targets.front()}}};
}

void describe(Incident &incident, const ClusterState &state, Finding finding)
{
    QStringList targets;
    for (const TargetId id : finding.targets)
        targets << state.file->targetName(id);
    // The cause stays with the incident, also when the log has been forgotten.
    if (incident.code == finding.code && incident.evidence->log && !finding.evidence->log)
        finding.evidence.edit().log = incident.evidence->log;
    // So does what a look at the machine first showed, since mending it may take a restart.
    if (incident.code == finding.code && incident.evidence->firstCause)
        finding.evidence.edit().firstCause = incident.evidence->firstCause;
    else if (const EvidencePtr cause = causeOnMachine(*finding.evidence, targets))
        finding.evidence.edit().firstCause = cause;
    if (finding.code == Code::UpgradeHeld) // the incident keeps saying what was worse
        finding.evidence.edit().work.isChecking = false;
    const bool isAsWorded = std::tie(incident.code, incident.targets, incident.evidence) ==
                            std::tie(finding.code, targets, finding.evidence);
    if (!isAsWorded || !incident.first)
        incident.message = Wording().message(*state.file, finding);
    if (!incident.first || incident.code != finding.code)
        incident.first = {state.utc, targets, finding.evidence, incident.message};
    incident.code = finding.code;
    incident.targets = targets;
    incident.evidence = finding.evidence;
    incident.severity = std::max(incident.severity, finding.severity);
}

/// Whether both are known, and of different kinds.
bool areOtherParts(const PartKind *one, const PartKind *other)
{
    return one && other && one->kind != other->kind;
}

qint64 usualCalmOf(const ClusterFile &file)
{
    return std::max<qint64>(2 * file.interval.count(), 30'000);
}

} // namespace

IncidentTrack::IncidentTrack(const ClusterState &state, const Problem &problem, const IncidentTrack *predecessor)
{
    const Finding lead = leadOf(problem);
    incident.severity = lead.severity;
    incident.openedAt = lead.since.isValid() ? std::min(lead.since, state.utc) : state.utc;
    m_cameAt = m_seenAt = state.utc.toMSecsSinceEpoch();
    incident.key = u"%1-%2"_s.arg(problem.id).arg(m_cameAt, 0, 36);
    describe(incident, state, lead);
    if (predecessor) {
        m_relapses = predecessor->m_relapses + 1;
        m_longestStay = predecessor->m_longestStay;
        m_longestBreak = std::max(predecessor->m_longestBreak, m_cameAt - predecessor->m_seenAt);
    }
}

IncidentTrack::IncidentTrack(Incident stored, qint64 watchedUntil)
    : incident(resumable(std::move(stored))),
      m_kin(kinOf(incident.causes())),
      m_relapses(incident.isFlapping ? 2 : 0),
      m_isConfirmed(false)
{
    m_seenAt = m_ledAt = m_cameAt =
        incident.lastSeenAt.isValid()
            ? incident.lastSeenAt.toMSecsSinceEpoch()
            : std::max(incident.isOngoing() ? watchedUntil : 0, incident.course.back().at.toMSecsSinceEpoch());
    for (const Incident &effect : incident.effects) {
        for (const TargetFault &fault : effect.causes())
            m_effectsAt[fault.kin()] = m_seenAt;
    }
}

bool IncidentTrack::isExplainedBy(const ClusterFile &file, const Problem &problem) const
{
    const Finding &cause = problem.cause();
    const PartKind *own = PartSubject::of(incident.code, *incident.evidence).failing();
    const bool isLate = incident.openedAt.msecsTo(cause.since) > timeToNotice(file, cause.code).count();
    // A node that is away explains anything on it, also what was wrong before.
    const bool wentAwayLater = entryOf(cause.code).rank <= Rank::Planned && isLate;
    if (wentAwayLater || (areOtherParts(own, problem.part) && isOfFailedRequests(incident.code)))
        return false;
    return std::ranges::any_of(std::array{&problem.roots, &problem.effects}, [&](const std::vector<Finding> *findings) {
        return std::ranges::any_of(*findings, [&](const Finding &each) {
            return (each.code == incident.code || entryOf(each.code).stageOf != StageOf::Proxy) &&
                   m_kin.intersects(kinOf(faultsOf(file, each)));
        });
    });
}

bool IncidentTrack::leadsBackTo(const QSet<QString> &kin) const
{
    return m_formerKin.intersects(kin);
}

bool IncidentTrack::isShownBy(const Problem &problem, qint64 allAwaySince) const
{
    const Code code = problem.cause().code;
    const auto isOfAbsence = [](Code each) {
        return entryOf(each).stageOf == StageOf::Process ||
               (entryOf(each).stageOf == StageOf::Proxy && isOfFailedRequests(each));
    };
    // A proxy gives up for a moment on nodes whose requests time out.
    const bool isStalled = std::ranges::any_of(incident.harms, [](const Harm &each) {
        return each.isOpen && each.span.level == UptimeSpan::Level::Outage && each.subject != UserOutcome::Service;
    });
    const bool failsNowAndThen = code == Code::ProxyError && problem.cause().evidence->figures.share;
    if (failsNowAndThen && isStalled && !isOfAbsence(incident.code))
        return true;
    if (isOfAbsence(code) || isOfAbsence(incident.code)) {
        const bool isOfThatOutage =
            allAwaySince > 0 && (m_cameAt >= allAwaySince ||
                                 std::ranges::contains(incident.harms, QString(UserOutcome::Service), &Harm::subject));
        return isOfThatOutage && isOfAbsence(code) && isOfAbsence(incident.code);
    }
    if (!isOfFailedRequests(code))
        return false;
    const PartKind *own = PartSubject::of(incident.code, *incident.evidence).failing();
    if (own && problem.part)
        return own->kind == problem.part->kind;
    // The log's fault gives way to its symptom, which may not quote the log yet.
    const bool isItsSymptom =
        familyOf(incident.code) == Family::Logs && own && partsAccountedForBy(problem.cause()).contains(own);
    return isItsSymptom || (problem.activities().isEmpty() && isOfFailedRequests(incident.code));
}

void IncidentTrack::dropCause()
{
    m_formerKin += std::exchange(m_kin, {});
}

bool IncidentTrack::hasLeftBehind(const ClusterFile &file, const Finding &root, const QSet<QString> &kin,
                                  bool isOfRequests, qint64 lastSign) const
{
    if (m_kin.intersects(kin) && !isOfRequests)
        return false; // the fault itself is back
    if (familyOf(incident.code) == Family::Logs && incident.isOpen() && root.code == Code::ActivityFailing)
        return false; // what a log showed has only given way to its symptom
    // Some effects only begin as the cause ends, such as a proxy that still avoids a node.
    const bool hasJustGone = problemId.isEmpty() && incident.isOpen() && lastSign < m_seenAt + usualCalmOf(file);
    if (const auto gone = hasJustGone && !isOfRequests ? findingOf(file, incident) : std::nullopt) {
        if (const std::vector<Finding> causes{*gone}; Causes(file, causes).causeOf(root))
            return true;
    }
    const bool wasEffect = std::ranges::count(incident.rows(), root.code, &Incident::code) > 0 &&
                           std::ranges::all_of(kin, [&](const QString &each) {
                               return lastSign < m_effectsAt.value(each) + usualCalmOf(file);
                           });
    return wasEffect || (isOfRequests && std::ranges::any_of(incident.harms, [&](const Harm &each) {
                             return !each.isOpen && std::abs(lastSign - each.span.to) <= file.interval.count();
                         }));
}

void IncidentTrack::noteEffect(const ClusterState &state, const Finding &finding)
{
    constexpr std::size_t MostEffects = 40;
    const QSet<QString> kin = kinOf(faultsOf(*state.file, finding));
    for (const QString &each : kin)
        m_effectsAt[each] = state.utc.toMSecsSinceEpoch();
    auto known = std::ranges::find_if(incident.effects, [&](const Incident &each) {
        if (each.code != finding.code || each.evidence->subject != finding.evidence->subject)
            return false;
        return isShared(each.code) || finding.targets.empty() ||
               each.targets.contains(state.file->targetName(finding.targets.front()));
    });
    if (known == incident.effects.end()) {
        if (incident.effects.size() >= MostEffects)
            return;
        known = incident.effects.emplace(known);
        known->severity = finding.severity;
        known->openedAt = std::max(finding.since, incident.openedAt);
    }
    known->closedAt = {};
    describe(*known, state, finding);
}

/// A milder stage or a mere symptom does not replace the cause, unless that has been gone for a while.
void IncidentTrack::takeLead(const ClusterState &state, const Finding &lead)
{
    const qint64 now = state.utc.toMSecsSinceEpoch();
    const bool isSame = lead.code == incident.code;
    // Failed requests are counted for a while after the node has recovered.
    const bool hasJustStarved =
        incident.evidence->starvedOf && !isStarved(lead) && now - m_ledAt < 4 * usualCalmOf(*state.file);
    if (hasJustStarved && (isSame || isOfFailedRequests(lead.code)))
        return isSame ? void() : noteEffect(state, lead);
    const bool isDeeper = isStarved(lead) || entryOf(lead.code).rank < entryOf(incident.code).rank;
    const bool namesThePart = isOfFailedRequests(incident.code) &&
                              !PartSubject::of(incident.code, *incident.evidence).type && PartSubject::of(lead).type;
    const bool tellsMore = isDeeper || namesThePart || lead.severity > incident.severity;
    const bool isMilder = lead.severity < incident.severity;
    // A node that came and went, and has now stayed up, keeps the incident open only by its restarts.
    const bool hasStayedUp =
        incident.isFlapping && entryOf(lead.code).stageOf == StageOf::Process && now - m_ledAt >= calmOf(*state.file);
    const bool isAftermath = hasStayedUp && isMilder && !tellsMore;
    const bool endsAftermath = incident.isFlapping && entryOf(incident.code).stageOf == StageOf::Process &&
                               entryOf(incident.code).severity < lead.severity;
    const bool isLongGone = !isMilder && now - m_ledAt >= 2 * usualCalmOf(*state.file);
    const bool replacesCause = tellsMore || isAftermath || isLongGone;
    if (!isSame && !replacesCause)
        return noteEffect(state, lead);
    if (const auto former = isSame ? std::nullopt : findingOf(*state.file, incident)) {
        noteEffect(state, *former);
        if (incident.effects.back().code == incident.code)
            incident.effects.back().first = incident.first;
    }
    const bool isBack = (isSame || endsAftermath) && !isAftermath;
    const bool wasBridgedByMilderStage =
        m_ledAt > 0 && m_seenAt - m_ledAt > state.file->interval.count() && incident.isOngoing();
    if (isBack && wasBridgedByMilderStage && !isOfFailedRequests(lead.code))
        noteReturn(state);
    const QStringList before = incident.targets;
    describe(incident, state, lead);
    const bool isPerNode = entryOf(lead.code).scope == Scope::Node && !isShared(lead.code);
    if (isSame && isPerNode &&
        std::ranges::any_of(incident.targets, [&before](const QString &each) { return !before.contains(each); }))
        incident.outgrowAcknowledgement(); // it was for another node
    if (!isAftermath)
        m_ledAt = now;
}

void IncidentTrack::noteReturn(const ClusterState &state)
{
    const qint64 now = state.utc.toMSecsSinceEpoch();
    if (!m_isConfirmed && incident.course.size() > 1) // a new watch needs a moment to find what the last one knew
        return incident.course.pop_back();
    ++incident.times;
    ++m_relapses;
    m_longestBreak = std::clamp(now - m_seenAt, std::min(m_longestBreak, RelapseWindow), RelapseWindow);
    m_cameAt = now;
}

void IncidentTrack::see(const ClusterState &state, const Problem &problem, const std::vector<TargetFault> &causes)
{
    const qint64 now = state.utc.toMSecsSinceEpoch();
    const QSet<QString> kin = kinOf(causes);
    incident.faults = m_kin.isEmpty() ? causes : incident.causes();
    QSet<QString> keys;
    for (const TargetFault &each : incident.faults)
        keys.insert(each.key());
    std::ranges::copy_if(causes, std::back_inserter(incident.faults),
                         [&keys](const TargetFault &each) { return !keys.contains(each.key()); });
    m_kin += kin;
    for (const Finding &effect : problem.effects)
        noteEffect(state, effect);
    if (!problemId.isEmpty()) // the nodes of one wave may return as several problems
        return;
    problemId = problem.id;
    takeLead(state, leadOf(problem));
    for (const TargetFault &each : faultsOf(*state.file, problem.cause()))
        m_effectsAt[each.kin()] = now;
    if (!incident.isOngoing())
        noteReturn(state);
    incident.turn(incident.course.empty() ? incident.openedAt : state.utc, problem.severity);
    if (now < m_staleUntil)
        return;
    m_seenAt = now;
    m_isConfirmed = true;
    incident.lastSeenAt = {};
    if (m_ledAt - m_cameAt > (m_relapses < 2 ? RelapseWindow : 3 * std::max(m_longestStay, usualCalmOf(*state.file))))
        m_relapses = 0; // it stays
    incident.isFlapping = m_relapses >= 2;
}

void IncidentTrack::interrupt(qint64 now, qint64 staleUntil)
{
    m_staleUntil = staleUntil;
    if (!incident.isOngoing())
        return;
    m_proofSince = now;
    m_isConfirmed = false;
    incident.lastSeenAt = utcAt(m_seenAt);
    auto &all = incident.interruptions;
    if (all.size() < Incident::MostTurns)
        all.emplace_back(std::min(now, std::max(m_seenAt, all.empty() ? 0 : all.back().second)), now);
    all.back().second = now;
    for (Harm &harm : incident.harms)
        harm.isOpen = harm.isOpen && !harm.subject.isEmpty();
}

void IncidentTrack::locate(const Recovery &recovery)
{
    incident.faults = incident.causes();
    for (TargetFault &fault : incident.faults)
        recovery.check(fault);
    m_kin = kinOf(incident.faults);
}

void IncidentTrack::shift(qint64 by)
{
    for (qint64 *time : {&m_proofSince, &m_foundAt, &m_cameAt, &m_seenAt, &m_ledAt, &m_staleUntil})
        *time += *time == 0 ? 0 : by;
    for (qint64 &time : m_effectsAt)
        time += by;
    if (!incident.isOpen())
        return;
    incident.shift(by);
    for (Incident &each : absorbed)
        each.shift(by);
}

qint64 IncidentTrack::calmOf(const ClusterFile &file) const
{
    return incident.isFlapping ? std::max<qint64>({usualCalmOf(file), 20 * file.interval.count(), 2 * m_longestBreak})
                               : usualCalmOf(file);
}

Proof IncidentTrack::prove(const ClusterState &state, const Recovery &recovery, const FailureRuns &runs,
                           QString &obstacle)
{
    Proof proof = problemId.isEmpty() ? Proof::Well : Proof::Faulty;
    for (TargetFault &fault : incident.faults) {
        Proof its = recovery.check(fault);
        // Only a success ends a failure. Where nothing could ever show one, the incident ends without proof.
        const bool lacksSuccess =
            its == Proof::Well &&
            (fault.activity.isEmpty()
                 ? familyOf(fault.code) == Family::Logs &&
                       std::ranges::any_of(incident.harms,
                                           [](const Harm &each) { return each.isOpen && each.isOnlyLogged; })
                 : runs.worksAt(fault.activity) == 0);
        const bool hasFaded = lacksSuccess && familyOf(fault.code) == Family::Logs &&
                              std::ranges::all_of(incident.harms, [&state](const Harm &each) {
                                  return each.span.to < state.utc.toMSecsSinceEpoch() - RelapseWindow;
                              });
        if (lacksSuccess)
            its = !hasFaded && (state.activities || isOfActivity(fault.code)) ? Proof::Unseen : Proof::Removed;
        if (its > std::exchange(proof, std::max(proof, its)))
            obstacle = hasFaded       ? u"It was not logged again for 15 minutes, but no success was seen"_s
                       : lacksSuccess ? u"Nothing was seen to succeed since"_s
                                      : recovery.obstacleTo(fault);
    }
    return proof;
}

/// Outcomes date it better than findings do, which take a while to come and to go.
void IncidentTrack::date(const ClusterFile &file)
{
    m_foundAt = m_foundAt > 0 ? m_foundAt : incident.openedAt.toMSecsSinceEpoch();
    if (incident.harms.empty() || incident.course.empty())
        return;
    const std::vector<UptimeSpan> felt = incident.felt();
    const qint64 delay = timeToNotice(file, incident.code).count();
    const bool beganWithHarm = !felt.empty() && felt.front().from < m_foundAt + file.interval.count();
    if (beganWithHarm && (incident.course.size() == 1 || utcAt(felt.front().from) <= incident.course[1].at))
        incident.course.front().at = incident.openedAt = utcAt(felt.front().from);
    const bool isMadeOfFailures = isOfFailedRequests(incident.code) || familyOf(incident.code) == Family::Logs;
    if (felt.empty() || incident.isOngoing())
        return;
    const bool hasOutlastedHarm = m_seenAt - felt.back().to > delay && !isMadeOfFailures;
    if (hasOutlastedHarm)
        return;
    const QDateTime end = std::max(incident.openedAt, utcAt(felt.back().to));
    incident.course.pop_back();
    std::erase_if(incident.course, [&end](const IncidentTurn &each) { return each.at > end; });
    incident.turn(end, {});
    for (const Harm &each : incident.harms) {
        if (each.span.to == felt.back().to && !each.subject.isEmpty())
            incident.lastSeenAt = each.unknownUntil > each.span.to ? end : QDateTime();
    }
}

void IncidentTrack::close(qint64 now)
{
    incident.turn(utcAt(now), {});
    incident.closedAt = std::max(incident.openedAt, incident.course.back().at);
    incident.usual = {};
    m_proofSince = now;
    for (Harm &harm : incident.harms)
        harm.isOpen = false;
    for (std::vector<Incident> *others : {&incident.effects, &absorbed}) {
        for (Incident &each : *others)
            each.closedAt = each.isOpen() ? std::max(each.openedAt, incident.closedAt) : each.closedAt;
    }
}

void IncidentTrack::follow(const ClusterState &state, const Recovery &recovery, const FailureRuns &runs)
{
    const ClusterFile &file = *state.file;
    const qint64 now = state.utc.toMSecsSinceEpoch();
    for (Incident &effect : incident.effects) {
        effect.id = effect.cause = incident.id;
        if (effect.isOpen() && m_effectsAt.value(effect.causes().front().kin()) < now)
            effect.closedAt = state.utc;
    }
    if (!hasRemains && now - m_seenAt > usualCalmOf(file))
        m_formerKin.clear();
    QString obstacle;
    const Proof proof = prove(state, recovery, runs, obstacle);
    const Proof before = std::exchange(m_proof, proof);
    m_proofSince = before == proof ? m_proofSince : now;
    if (before == Proof::Unseen && !incident.obstacle.isEmpty() && !incident.unseen.empty())
        incident.unseen.back().second = now;
    if (proof != Proof::Unseen && (proof != Proof::Faulty || !problemId.isEmpty()))
        incident.obstacle.clear();
    if (proof < Proof::Unseen && incident.isOngoing()) {
        m_longestStay = std::max(m_longestStay, m_seenAt - m_cameAt);
        incident.turn(state.utc, {});
    }
    incident.condenseHarms(now - 3'600'000); // by then, their runs of failures are forgotten
    date(file);
    const bool isWarmingUp = !m_isConfirmed && proof != Proof::Removed &&
                             state.startedAt.msecsTo(state.utc) < warmUpTime(incident.code, file).count();
    const bool stillFails = std::ranges::any_of(incident.harms, [&](const Harm &each) {
        return each.isOpen && now - each.span.to < 5 * file.interval.count() / 2 && runs.worksAt(each.subject) == 0;
    });
    // Evidence that comes and goes gets more time with each message about it.
    const qint64 calm = calmOf(file) << (proof == Proof::Unseen ? std::min(m_timesUnseen, 6) : 0);
    const bool isStillThere = proof == Proof::Faulty || hasRemains || stillFails;
    if (isStillThere || isWarmingUp || now - m_proofSince < calm)
        return;
    if (proof == Proof::Unseen && incident.obstacle.isEmpty()) {
        ++m_timesUnseen;
        incident.lastSeenAt = incident.isOngoing() ? utcAt(m_seenAt) : incident.lastSeenAt;
        if (incident.unseen.size() < Incident::MostTurns)
            incident.unseen.emplace_back(m_proofSince, now);
    }
    incident.obstacle = obstacle;
    if (proof != Proof::Unseen || Milliseconds(now - m_seenAt) > 30 * 24h)
        close(now);
}

} // namespace rollcall
