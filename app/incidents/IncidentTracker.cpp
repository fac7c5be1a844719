// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/IncidentTracker.h"

#include "diagnosis/Causes.h"
#include "health/model/Entry.h"
#include "health/wording/summary/Judgement.h"
#include "incidents/IncidentStory.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

using ChangeKind = IncidentChange::Kind;

/// Whether a finding has held for long enough to be an incident.
bool hasLasted(const ClusterState &state, Code code, const QDateTime &since)
{
    const Hold hold = entryOf(code).hold;
    return hold == Hold::None || Milliseconds(since.msecsTo(state.utc)) >=
                                     state.file->retryAfter + (hold == Hold::Cause ? 2 : 0) * state.file->interval;
}

auto lookAt(const ClusterState &state)
{
    return std::tuple(state.utc.toSecsSinceEpoch(), state.confirmedState(), state.confirmedFindings().size(),
                      state.isFirstSweep || state.isPaused);
}

/// Whether it has lasted, is open, and belongs to this watch.
bool isListed(const IncidentTrack &track)
{
    return track.incident.id > 0 && track.incident.isOpen() && !track.isBorrowed;
}

bool isOutageNow(const Incident &incident)
{
    return std::ranges::any_of(
        incident.harms, [](const Harm &each) { return each.isOpen && each.span.level == UptimeSpan::Level::Outage; });
}

bool hasWorsened(const Incident &before, const Incident &now)
{
    // One that comes and goes, or was out of sight, may have been an outage all along.
    const bool wasSteadyInSight = !now.isFlapping && !before.lastSeenAt.isValid();
    const bool isNewOutage = isOutageNow(now) && !isOutageNow(before) && wasSteadyInSight;
    const bool isFirstOutage =
        worstLevelOf(now) == UserImpact::Level::Outage && worstLevelOf(before) < UserImpact::Level::Outage;
    return now.severity > before.severity || isNewOutage || isFirstOutage;
}

bool isAllSilent(const ClusterState &state)
{
    return !state.targets.empty() && std::ranges::all_of(state.targets, [](const TargetStatePtr &each) {
        return each->facts.reachability.failure == NetFailure::Timeout;
    });
}

} // namespace

template <class Fits>
IncidentTrack *IncidentTracker::findOpen(Fits fits)
{
    const auto found = std::ranges::find_if(
        m_tracks, [&fits](const IncidentTrack &each) { return each.incident.isOpen() && fits(each); });
    return found == m_tracks.end() ? nullptr : &*found;
}

IncidentTrack *IncidentTracker::twinOf(const Incident &other)
{
    return findOpen([kin = kinOf(other.causes())](const IncidentTrack &each) { return each.kin().intersects(kin); });
}

QString IncidentTracker::identityOf(const Incident &incident)
{
    return std::ranges::min(kinOf(incident.causes()));
}

void IncidentTracker::restore(std::vector<Incident> open, qint64 nextId, const UptimeSpan &last)
{
    m_isStored = true;
    m_nextId = std::max(m_nextId, nextId);
    m_recollection = last.usual;
    m_recalledAt = last.to;
    std::list<IncidentTrack> stored;
    std::ranges::stable_sort(open, std::greater(), &Incident::isRoot);
    for (Incident &incident : open) {
        m_nextId = std::max(m_nextId, incident.id + 1);
        if (!incident.usual.isEmpty() && last.usual.isEmpty())
            m_recollection = incident.usual;
        if (const auto root =
                std::ranges::find(stored, incident.cause, [](const IncidentTrack &each) { return each.incident.id; });
            root != stored.end()) {
            root->absorbed.push_back(std::move(incident));
            continue;
        }
        IncidentTrack &track = stored.emplace_back(std::move(incident), last.to);
        if (const IncidentTrack *own = twinOf(track.incident)) {
            track.formerKeys = own->formerKeys + QStringList{own->incident.key};
            m_harms.rekey(own->incident.key, track.incident.key);
            m_tracks.remove_if([own](const IncidentTrack &each) { return &each == own; });
        }
    }
    for (IncidentTrack &own : m_tracks) {
        own.isBorrowed = own.isBorrowed || !own.incident.isOngoing();
        own.absorbed.clear();
        if (own.incident.id > 0 && !own.isBorrowed)
            renumber(own, m_nextId++);
    }
    m_tracks.splice(m_tracks.begin(), stored);
}

void IncidentTracker::replace(std::vector<Incident> open, qint64 nextId)
{
    std::list<IncidentTrack> kept = std::exchange(m_tracks, {});
    kept.remove_if([&open](const IncidentTrack &each) {
        return each.incident.isOpen() && !each.isBorrowed &&
               (!each.absorbed.empty() || std::erase(open, each.incident) == 0);
    });
    restore(std::move(open), nextId, {.to = m_watchedAt});
    m_tracks.splice(m_tracks.end(), kept);
}

void IncidentTracker::renumber(IncidentTrack &track, qint64 id)
{
    if (std::exchange(track.incident.id, id) >= FirstProvisionalId)
        m_enriched.insert(track.incident.key);
    for (Incident &each : track.absorbed)
        each.cause = id;
}

void IncidentTracker::setFollowing(bool isFollowing)
{
    if (!std::exchange(m_isFollowing, isFollowing) || isFollowing)
        return;
    for (IncidentTrack &own : m_tracks) {
        std::erase_if(own.absorbed, [](const Incident &each) { return each.id >= FirstProvisionalId; });
        if (own.incident.id >= FirstProvisionalId && own.incident.isOpen() && !own.isBorrowed)
            renumber(own, m_nextId++);
    }
}

void IncidentTracker::align(const std::vector<Incident> &open, qint64 nextId)
{
    m_nextId = nextId;
    m_isFollowing = true;
    for (IncidentTrack &own : m_tracks) {
        Incident &incident = own.incident;
        if (!isListed(own))
            continue;
        const auto isAlike = [&own](const Incident &stored) {
            return stored.key == own.incident.key || own.kin().intersects(kinOf(stored.causes()));
        };
        const auto namesake = std::ranges::find(open, incident.id, &Incident::id);
        if (namesake != open.end() && isAlike(*namesake))
            continue;
        const auto twin = std::ranges::find_if(open, [&](const Incident &stored) {
            return stored.isRoot() && isAlike(stored) &&
                   std::ranges::count(this->open(), stored.id, &Incident::id) == 0;
        });
        if (twin != open.end()) {
            renumber(own, twin->id);
            incident.openedAt = std::min(incident.openedAt, twin->openedAt);
        } else if (namesake != open.end() || (incident.id >= nextId && incident.id < FirstProvisionalId)) {
            renumber(own, m_nextProvisionalId++);
        }
    }
}

void IncidentTracker::dropClosed(const std::vector<Incident> &open)
{
    m_tracks.remove_if([&](const IncidentTrack &own) {
        const qint64 id = own.incident.id;
        return isListed(own) && id < m_nextId && !std::ranges::contains(open, id, &Incident::id);
    });
}

const IncidentTrack &IncidentTracker::continuationOf(const Incident &told)
{
    for (const IncidentTrack &each : m_tracks) {
        if (!told.key.isEmpty() && (each.incident.key == told.key || each.formerKeys.contains(told.key)))
            return each;
    }
    IncidentTrack *twin = twinOf(told);
    if (twin && twin->incident.id > 0 && (m_isStored || twin->incident.openedAt <= told.openedAt))
        return *twin;
    IncidentTrack &track = m_tracks.emplace_back(told, 0);
    track.isBorrowed = m_isStored;
    track.incident.id = m_isStored ? told.id : m_nextId++;
    track.interrupt(m_watchedAt, 0);
    track.incident.interruptions = told.interruptions; // an alert does not know for how long it was watched
    if (told.key.isEmpty())
        track.incident.key = u"alert-%1-%2"_s.arg(m_tracks.size()).arg(told.openedAt.toMSecsSinceEpoch(), 0, 36);
    if (twin) { // without a history, the alert is all that knows its start
        track.formerKeys << twin->formerKeys << twin->incident.key;
        m_harms.rekey(twin->incident.key, track.incident.key);
        m_tracks.remove_if([twin](const IncidentTrack &each) { return &each == twin; });
    }
    if (!told.usual.isEmpty() && !m_isStored) {
        m_recollection = told.usual;
        m_recalledAt = told.openedAt.toMSecsSinceEpoch();
    }
    return track;
}

QJsonObject IncidentTracker::takeRecollection(const QDateTime &now)
{
    if (!m_recollection.isEmpty())
        m_recollection[u"ageMs"] = now.toMSecsSinceEpoch() - m_recalledAt;
    return std::exchange(m_recollection, {});
}

bool IncidentTracker::isDue(const ClusterState &state) const
{
    return lookAt(state) != m_look;
}

void IncidentTracker::attachTo(const ClusterState &state) const
{
    if (!state.judgement.made)
        state.judgement.made = std::make_shared<Judgement>();
    state.judgement.made->incidents = std::make_shared<const std::vector<Incident>>(open());
}

/// If the clock has jumped, moves all that is open into the new time, and returns true.
bool IncidentTracker::followClock(const ClusterState &state)
{
    constexpr qint64 SmallestJump = 3000;
    const qint64 now = state.utc.toMSecsSinceEpoch();
    qint64 by = std::min<qint64>(0, now - m_watchedAt);
    if (m_suspended) {
        const qint64 offset =
            now - std::chrono::duration_cast<Milliseconds>(state.at.time_since_epoch() + *m_suspended).count();
        if (const qint64 change = offset - std::exchange(m_clockOffset, offset).value_or(offset);
            std::abs(change) >= SmallestJump)
            by = change;
    }
    if (by == 0 || m_watchedAt == 0)
        return false;
    qint64 harmedSince = m_watchedAt;
    for (IncidentTrack &track : m_tracks) {
        for (const Harm &harm : track.incident.harms)
            harmedSince = track.incident.isOpen() ? std::min(harmedSince, harm.span.from) : harmedSince;
        track.shift(by);
    }
    m_uptime.shift(by, harmedSince);
    for (qint64 *time : {&m_watchedAt, &m_downtimeAt, &m_staleUntil})
        *time += *time == 0 ? 0 : by;
    m_jumpedAt = m_watchedAt;
    return true;
}

void IncidentTracker::followTime(const ClusterState &state, bool isUnbroken)
{
    const ClusterFile &file = *state.file;
    const qint64 now = state.utc.toMSecsSinceEpoch();
    const bool isNewWatch =
        std::exchange(m_startedAt, state.startedAt).toMSecsSinceEpoch() < state.startedAt.toMSecsSinceEpoch() &&
        state.startedAt.toMSecsSinceEpoch() >= m_watchedAt;
    const bool hasJumped = followClock(state);
    const qint64 pause = now - std::exchange(m_watchedAt, now);
    const bool isBroken = isNewWatch || (!isUnbroken && pause > 5000 + (2 * file.interval + file.timeout).count());
    if (isBroken || hasJumped)
        m_harms.interrupt(isNewWatch ? TimePoint::min() : state.at);
    const bool isInterrupted = isNewWatch || (isBroken && pause > 120'000 + 2 * file.interval.count());
    if (isInterrupted && !isNewWatch)
        m_staleUntil = now + (file.interval + file.timeout).count();
    for (IncidentTrack &track : m_tracks) {
        if (isInterrupted && entryOf(track.incident.code).rank != Rank::Computer)
            track.interrupt(now, m_staleUntil);
    }
    m_harms.take(state);
    m_uptime.take(state, m_harms, m_windows, !(m_leavesSilence && isAllSilent(state)), !isBroken);
}

/// Null if the problem is only what the cause of an incident has left behind.
IncidentTrack *IncidentTracker::trackFor(const ClusterState &state, const Problem &problem, const QSet<QString> &kin)
{
    const Code code = problem.cause().code;
    if (IncidentTrack *track = findOpen([&](const IncidentTrack &each) {
            return each.problemId.isEmpty() && !state.isOffline && each.isExplainedBy(*state.file, problem);
        })) {
        track->dropCause();
        return track;
    }
    const qint64 failedAt =
        isOfFailedRequests(code) || (familyOf(code) == Family::Logs && !problem.activities().isEmpty())
            ? m_harms.lastFailureOf(problem)
            : 0;
    for (IncidentTrack &each : m_tracks) {
        if (each.incident.id > 0 && each.hasLeftBehind(*state.file, problem.cause(), kin, failedAt > 0,
                                                       failedAt > 0 ? failedAt : m_watchedAt)) {
            each.hasRemains = true;
            return nullptr;
        }
    }
    if (IncidentTrack *track = findOpen(
            [&, since = m_harms.allAwaySince()](const IncidentTrack &each) { return each.isShownBy(problem, since); }))
        return track;
    if (IncidentTrack *track =
            findOpen([&kin](const IncidentTrack &each) { return each.problemId.isEmpty() && each.leadsBackTo(kin); })) {
        track->dropCause();
        return track;
    }
    const auto last = std::find_if(m_tracks.rbegin(), m_tracks.rend(),
                                   [&kin](const IncidentTrack &each) { return each.kin().intersects(kin); });
    IncidentTrack &track = m_tracks.emplace_back(state, problem, last == m_tracks.rend() ? nullptr : &*last);
    if (track.incident.openedAt.toMSecsSinceEpoch() < m_jumpedAt) // its finding is dated by the old time
        track.incident.openedAt = state.utc.addMSecs(std::min<qint64>(0, m_jumpedAt - m_watchedAt));
    return &track;
}

void IncidentTracker::see(const ClusterState &state, const Problem &problem, IncidentTrack &track, bool isTold)
{
    Incident &incident = track.incident;
    std::vector<TargetFault> causes = causesOf(*state.file, problem);
    std::erase_if(causes, [&](const TargetFault &fault) {
        const QString kin = fault.kin();
        // Failed requests would hold it open during any other fault.
        const bool isMereSymptom = isOfFailedRequests(fault.code) &&
                                   (entryOf(fault.code).rank == Rank::Requests || !isOfFailedRequests(incident.code));
        if (isMereSymptom && !track.kin().isEmpty())
            return true;
        return !track.kin().contains(kin) &&
               findOpen([&kin](const IncidentTrack &other) { return other.kin().contains(kin); });
    });
    const bool isFirst = track.problemId.isEmpty();
    track.see(state, problem, causes);
    const UserImpact impact = isTold ? userImpactOf(state, problem) : UserImpact();
    // If announced downtime overruns, the incident begins where the announcement ends. The guide may see its end before
    // this watch does.
    const qint64 announced = entryOf(incident.code).stageOf == StageOf::Proxy ? m_downtimeAt : 0;
    if (incident.id == 0 || track.isBorrowed) {
        // An effect that has lasted is proof enough of its cause.
        const bool isSure =
            impact.level == UserImpact::Level::Outage || hasLasted(state, incident.code, incident.openedAt) ||
            std::ranges::any_of(problem.effects,
                                [&state](const Finding &each) { return hasLasted(state, each.code, each.since); });
        // A proxy that gave up on its nodes for a moment is more often an effect than a cause.
        const bool mayBeOver =
            problem.cause().evidence->answer.hasCeased &&
            Milliseconds(incident.openedAt.msecsTo(state.utc)) < state.file->retryAfter + 2 * state.file->interval;
        if (!isSure || mayBeOver || std::abs(m_watchedAt - announced) < 2 * state.file->interval.count())
            return;
        incident.id = m_isFollowing ? m_nextProvisionalId++ : m_nextId++;
        incident.openedAt =
            incident.openedAt.addMSecs(std::max<qint64>(0, announced - incident.openedAt.toMSecsSinceEpoch()));
        incident.course.front().at = incident.openedAt;
        track.isBorrowed = false;
    }
    incident.cause = 0;
    incident.wasAllSilent |= m_leavesSilence && isAllSilent(state);
    incident.isInMaintenance =
        isMaintained(m_windows, incident.targets, state.utc, incident.openedAt, state.file->interval);
    if (state.activities && isOfFailedRequests(incident.code) && !problem.activities().isEmpty())
        incident.usual = state.activities->memory;
    const bool isFromBeforePause =
        m_watchedAt < m_staleUntil && problem.cause().since.toMSecsSinceEpoch() < m_uptime.resumedAt();
    if (!isTold || (isFromBeforePause && !incident.problem.isEmpty()))
        return;
    m_harms.claim(incident, problem, impact, announced);
    if (isFirst && updateStory(incident, state, problem, impact))
        m_enriched.insert(incident.key);
    // In a short outage of all nodes, only some fail twice.
    if (entryOf(incident.code).rank == Rank::Away && m_harms.allAwaySince() > 0 && !incident.harms.empty()) {
        QStringList all;
        for (const Node &node : state.file->nodes)
            all.append(node.name);
        incident.problem.nodes = all;
    }
}

void IncidentTracker::absorbInto(IncidentTrack &track, const ClusterFile &file, const Problem &problem)
{
    m_tracks.remove_if([&](IncidentTrack &other) {
        Incident &effect = other.incident;
        const bool isOrphan = isListed(other) && other.problemId.isEmpty() && effect.code != track.incident.code;
        if (track.incident.id == 0 || !isOrphan || !other.isExplainedBy(file, problem))
            return false;
        track.formerKeys << other.formerKeys << effect.key;
        track.incident.failedRequests += std::exchange(effect.failedRequests, 0);
        std::ranges::move(std::exchange(effect.harms, {}), std::back_inserter(track.incident.harms));
        m_harms.rekey(effect.key, track.incident.key);
        other.absorbed.push_back(effect);
        for (Incident &each : other.absorbed) {
            each.cause = track.incident.id;
            m_changes.push_back({ChangeKind::Folded, track.absorbed.emplace_back(each)});
        }
        return true;
    });
}

/// Problems that have the fault of an incident come first, so that no other takes it for its effect.
void IncidentTracker::match(const ClusterState &state, const Diagnosis &diagnosis)
{
    constexpr std::size_t MostTold = 20;
    std::vector<IncidentTrack *> tracks(diagnosis.problems.size());
    for (const bool isKnown : {true, false}) {
        for (std::size_t i = 0; i < tracks.size(); ++i) {
            const Problem &problem = diagnosis.problems[i];
            if (tracks[i])
                continue;
            const QSet<QString> kin = kinOf(causesOf(*state.file, problem));
            tracks[i] = findOpen([&kin](const IncidentTrack &each) { return each.kin().intersects(kin); });
            tracks[i] = tracks[i] || isKnown ? tracks[i] : trackFor(state, problem, kin);
            if (tracks[i])
                see(state, problem, *tracks[i], i < MostTold);
        }
    }
    for (std::size_t i = 0; i < tracks.size() && !state.isOffline; ++i) {
        if (tracks[i])
            absorbInto(*tracks[i], *state.file, diagnosis.problems[i]);
    }
}

void IncidentTracker::noteChange(const Incident &before, IncidentTrack &track)
{
    Incident &now = track.incident;
    const auto note = [&](ChangeKind kind) { m_changes.push_back({kind, now}); };
    // One that comes and goes may stay open for weeks, but what it explained each time is over with that time.
    if (now.isOpen() && now.isFlapping && !now.isOngoing()) {
        for (Incident &each : std::exchange(track.absorbed, {})) {
            each.closedAt = std::max(each.openedAt, now.course.back().at);
            m_changes.push_back({ChangeKind::Closed, std::move(each)});
        }
    }
    if (!now.isOpen()) {
        note(ChangeKind::Closed);
        for (const Incident &each : track.absorbed)
            m_changes.push_back({ChangeKind::Closed, each});
    } else if (before.id == 0 || (before.isInMaintenance && !now.isInMaintenance)) {
        note(ChangeKind::Opened);
    } else if (hasWorsened(before, now)) {
        now.outgrowAcknowledgement(); // it was for less
        note(ChangeKind::Worsened);
    } else if (now.isFlapping != before.isFlapping) {
        note(now.isFlapping ? ChangeKind::FlappingBegan : ChangeKind::FlappingEnded);
    } else if (m_enriched.contains(now.key) ||
               std::tie(now.code, now.targets, now.obstacle) !=
                   std::tie(before.code, before.targets, before.obstacle) ||
               now.evidence->log != before.evidence->log) {
        note(ChangeKind::Changed);
    }
}

std::vector<IncidentChange> IncidentTracker::take(const ClusterState &state, bool isUnbroken)
{
    m_look = lookAt(state);
    if (state.isPaused || state.isFirstSweep || state.isOffline)
        m_uptime.take(state, m_harms, m_windows, false, false);
    else
        followTime(state, isUnbroken);
    if (state.isOffline)
        m_harms.interrupt(state.at);
    if (state.isPaused || state.isFirstSweep)
        return {};
    if (std::ranges::any_of(state.confirmedFindings(), [](const Finding &each) {
            return each.isPlanned && entryOf(each.code).stageOf == StageOf::Proxy;
        }))
        m_downtimeAt = m_watchedAt;
    std::optional<Recovery> recovery;
    std::map<QString, Incident> before;
    for (IncidentTrack &track : m_tracks) {
        if (track.incident.isOpen() && !track.isBorrowed)
            before[track.incident.key] = track.incident;
        if (track.incident.isOpen())
            track.locate(recovery ? *recovery : recovery.emplace(state));
        track.problemId.clear();
        track.hasRemains = false;
    }
    match(state, *diagnosisOf(state));
    m_tracks.remove_if([&state](const IncidentTrack &each) {
        return (each.incident.id == 0 && each.problemId.isEmpty()) || each.isForgotten(state.utc);
    });
    for (IncidentTrack &track : m_tracks) {
        const bool isOutOfSight = state.isOffline && track.problemId.isEmpty();
        if (track.incident.id == 0 || !track.incident.isOpen() || isOutOfSight)
            continue;
        m_harms.settle(track.incident, !track.problemId.isEmpty());
        track.follow(state, recovery ? *recovery : recovery.emplace(state), m_harms.runs());
        if (!track.isBorrowed)
            noteChange(before[track.incident.key], track);
    }
    m_enriched.clear();
    return std::exchange(m_changes, {});
}

std::vector<IncidentChange> IncidentTracker::acknowledge(qint64 id,
                                                         const std::optional<Acknowledgement> &acknowledgement)
{
    IncidentTrack *track =
        findOpen([id](const IncidentTrack &each) { return each.incident.id == id && !each.isBorrowed; });
    if (!track || (acknowledgement ? acknowledgement->reason.trimmed().isEmpty() : !track->incident.acknowledgement))
        return {};
    track->incident.acknowledgement = acknowledgement;
    return {{acknowledgement ? ChangeKind::Acknowledged : ChangeKind::Changed, track->incident}};
}

std::vector<Incident> IncidentTracker::open() const
{
    std::vector<Incident> incidents;
    for (const IncidentTrack &track : m_tracks) {
        if (isListed(track)) {
            incidents.push_back(track.incident);
            incidents.insert(incidents.end(), track.absorbed.begin(), track.absorbed.end());
        }
    }
    std::ranges::sort(incidents, {}, &Incident::id);
    return incidents;
}

std::optional<UptimeSpan> IncidentTracker::present() const
{
    std::optional<UptimeSpan> now = m_uptime.present();
    for (const IncidentTrack &track : m_tracks) {
        const bool isKnownToContinue = track.incident.isOngoing() && track.incident.obstacle.isEmpty();
        for (const Harm &harm : track.incident.harms) {
            if (now && harm.isOpen && isKnownToContinue)
                now->add(harm.span);
            else if (now && harm.isOpen && harm.unknownUntil >= now->to)
                now->add({.level = UptimeSpan::Level::Unclear});
        }
    }
    return now;
}

} // namespace rollcall
