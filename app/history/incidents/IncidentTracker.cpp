// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/incidents/IncidentTracker.h"

#include "health/catalogue/Entry.h"
#include "health/wording/Wording.h"
#include "history/incidents/IncidentFinding.h"
#include "history/incidents/IncidentStory.h"
#include "history/incidents/Recovery.h"

#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using std::chrono::milliseconds;

/// How long a finding must hold before it becomes an incident.
milliseconds holdOf(Code code, const ClusterFile &file)
{
    switch (entryOf(code).hold) {
    case Hold::None:
        return milliseconds::zero();
    case Hold::Retry:
        return file.retryAfter;
    case Hold::Cause:
        return file.retryAfter + 2 * file.interval;
    }
    Q_UNREACHABLE();
}

/// Findings about the cluster as a whole stay the same incident whichever nodes they name: islands change, nodes
/// are upgraded one by one. So do those about a part whose failure each node notices only when it uses it.
QStringList ownersOf(Code code, const QStringList &targets, const QJsonObject &evidence)
{
    const bool isOfUse = code == Code::ComponentFailed && (evidence.contains(u"part") || evidence.contains(u"reason"));
    return entryOf(code).scope == Scope::Cluster || isOfUse ? QStringList{} : targets;
}

bool isOfDowntime(Code code)
{
    return code == Code::ProxyUnreachable || code == Code::ProxyError;
}

/// How long a finding must be gone before its incident closes.
milliseconds calmOf(const ClusterFile &file)
{
    return std::max<milliseconds>(2 * file.interval, milliseconds(30000));
}

QStringList namesOf(const ClusterFile &file, const Finding &finding)
{
    QStringList names;
    for (const TargetId id : finding.targets)
        names.append(file.targetName(id));
    return names;
}

void note(std::vector<IncidentChange> &changes, IncidentChange::Kind kind, const Incident &incident)
{
    changes.push_back({kind, incident});
}

void setCause(Incident &incident, qint64 cause, std::vector<IncidentChange> &changes)
{
    const qint64 before = std::exchange(incident.cause, cause);
    if (before == cause)
        return;
    const auto opened = std::find_if(changes.begin(), changes.end(), [&](const IncidentChange &change) {
        return change.kind == IncidentChange::Kind::Opened && change.incident.id == incident.id;
    });
    if (opened != changes.end())
        opened->incident.cause = cause;
    else if (cause == 0)
        note(changes, IncidentChange::Kind::Opened, incident); // its cause is over, but it remains
    else if (before == 0)
        note(changes, IncidentChange::Kind::Folded, incident);
}

void markUnverified(const ClusterState &state, std::vector<IncidentChange> &changes)
{
    std::optional<Recovery> recovery;
    for (IncidentChange &change : changes) {
        if (change.kind == IncidentChange::Kind::Closed)
            change.isUnverified = !(recovery ? *recovery : recovery.emplace(state)).hasEnded(change.incident);
    }
}

} // namespace

auto IncidentTracker::Key::operator<=>(const Key &other) const
{
    if (code != other.code)
        return code <=> other.code;
    if (const int order = QString::compare(about, other.about); order != 0)
        return order <=> 0;
    const QString mine = targets.join(u'\0');
    return QString::compare(mine, other.targets.join(u'\0')) <=> 0;
}

IncidentTracker::Key IncidentTracker::keyOf(const Finding &finding, const QStringList &targets)
{
    return {finding.code, ownersOf(finding.code, targets, finding.evidence), subjectOf(finding.evidence)};
}

void IncidentTracker::restore(std::vector<Incident> open, qint64 nextId)
{
    m_nextId = std::max(m_nextId, nextId);
    std::map<qint64, qint64> renamed;
    std::set<const Track *> restored;
    for (Incident &incident : open) {
        m_nextId = std::max(m_nextId, incident.id + 1);
        if (incident.course.empty()) // stored by an earlier version
            incident.turn(incident.openedAt, incident.severity);
        Key key{incident.code, ownersOf(incident.code, incident.targets, incident.evidence),
                subjectOf(incident.evidence)};
        Track &track = m_tracks[std::move(key)];
        if (track.incident)
            renamed[track.incident->id] = incident.id;
        track.since = incident.openedAt;
        track.incident = std::move(incident);
        track.isRestored = true;
        restored.insert(&track);
    }
    std::vector<Incident *> own;
    for (auto &[key, track] : m_tracks) {
        if (track.incident && !restored.contains(&track))
            own.push_back(&*track.incident);
    }
    std::sort(own.begin(), own.end(), [](const Incident *a, const Incident *b) { return a->id < b->id; });
    for (Incident *incident : own) {
        renamed[incident->id] = m_nextId;
        incident->id = m_nextId++;
    }
    for (Incident *incident : own) {
        if (const auto cause = renamed.find(incident->cause); cause != renamed.end())
            incident->cause = cause->second;
    }
}

void IncidentTracker::replace(std::vector<Incident> open, qint64 nextId)
{
    for (auto &[key, track] : m_tracks) {
        if (std::exchange(track.incident, std::nullopt)) {
            track.since = m_utc;
            track.first.reset();
        }
    }
    std::erase_if(m_tracks, [](const auto &entry) { return !entry.second.since.isValid(); });
    restore(std::move(open), nextId);
}

QString IncidentTracker::identityOf(const Incident &incident)
{
    return (ownersOf(incident.code, incident.targets, incident.evidence)
            << codeName(incident.code) << subjectOf(incident.evidence))
        .join(u'\n');
}

bool IncidentTracker::isMaintained(const Incident &incident, const QDateTime &now) const
{
    const auto isCovered = [&](const QString &target) {
        return std::any_of(m_windows.begin(), m_windows.end(),
                           [&](const MaintenanceWindow &window) { return window.holds(now, target); });
    };
    if (incident.targets.isEmpty())
        return isCovered({});
    return std::all_of(incident.targets.begin(), incident.targets.end(), isCovered);
}

void IncidentTracker::sample(const ClusterState &state, Track &track, bool isThere,
                             std::vector<IncidentChange> &changes)
{
    if (track.sampledAt.isValid() && track.sampledAt.msecsTo(state.utc) < state.file->interval.count())
        return;
    track.sampledAt = state.utc;
    const bool was = track.flapping.isFlapping();
    track.flapping.add(isThere);
    if (!track.incident || was == track.flapping.isFlapping())
        return;
    track.incident->isFlapping = track.flapping.isFlapping();
    note(changes, was ? IncidentChange::Kind::FlappingEnded : IncidentChange::Kind::FlappingBegan, *track.incident);
}

void IncidentTracker::see(const ClusterState &state, const Finding &finding, bool isDue,
                          std::vector<IncidentChange> &changes)
{
    const QStringList targets = namesOf(*state.file, finding);
    const auto [entry, isNew] = m_tracks.try_emplace(keyOf(finding, targets));
    Track &track = entry->second;
    static const Wording english;
    if (isNew || (track.absentSince.isValid() && !track.incident)) {
        track.since = finding.since.isValid() ? std::min(finding.since, state.utc) : state.utc;
        track.first = {state.utc, targets, finding.evidence, english.message(*state.file, finding)};
    }
    if (track.absentSince.isValid() && track.incident) {
        // A new watch needs a moment to confirm what the last one knew.
        const bool wasUnconfirmed = track.incident->openedAt < state.startedAt && track.incident->course.size() > 1 &&
                                    state.startedAt.msecsTo(state.utc) < calmOf(*state.file).count();
        if (wasUnconfirmed && !track.incident->course.back().severity)
            track.incident->course.pop_back();
        else
            ++track.incident->times;
    }
    track.absentSince = {};
    sample(state, track, true, changes);

    if (!track.incident) {
        // The guide may see the end of its downtime before this watch does.
        if (!track.first && isOfDowntime(finding.code) &&
            track.since.msecsTo(state.utc) < 2 * state.file->interval.count())
            return;
        if (!isDue && track.since.msecsTo(state.utc) < holdOf(finding.code, *state.file).count())
            return;
        Incident incident;
        incident.id = m_nextId++;
        incident.code = finding.code;
        incident.severity = finding.severity;
        incident.targets = targets;
        incident.evidence = finding.evidence;
        incident.message = english.message(*state.file, finding);
        incident.openedAt = track.since;
        incident.first = track.first;
        // It takes a rule up to two readings to notice failures.
        for (auto each = m_failures.upper_bound(track.since.addMSecs(-2 * state.file->interval.count()));
             each != m_failures.end(); ++each)
            incident.failedRequests += each->second;
        incident.turn(track.since, finding.severity);
        incident.isFlapping = track.flapping.isFlapping();
        incident.isInMaintenance = isMaintained(incident, state.utc);
        track.incident = std::move(incident);
        note(changes, IncidentChange::Kind::Opened, *track.incident);
        return;
    }
    Incident &incident = *track.incident;
    const bool isWorse = finding.severity > incident.severity;
    const bool isOfOthers = incident.targets != targets;
    incident.severity = std::max(incident.severity, finding.severity);
    incident.turn(state.utc, finding.severity);
    incident.targets = targets;
    // The cause stays with the incident, also when the log has been forgotten.
    const QJsonValue cause = incident.evidence.value(u"log");
    const bool hasNewCause = finding.evidence.contains(u"log") && finding.evidence.value(u"log") != cause;
    if (incident.evidence != finding.evidence) {
        Finding explained = finding;
        if (!hasNewCause && cause.isObject())
            explained.evidence.insert(u"log", cause);
        incident.evidence = explained.evidence;
        incident.message = english.message(*state.file, explained);
    }
    const bool isMaintenanceOver = incident.isInMaintenance;
    incident.isInMaintenance = isMaintained(incident, state.utc);
    if (isWorse) {
        // The acknowledgement was for a less severe incident.
        incident.acknowledgement.reset();
        note(changes, IncidentChange::Kind::Worsened, incident);
    } else if (isMaintenanceOver && !incident.isInMaintenance) {
        // Maintenance is over, but the finding remains, so it is announced now.
        note(changes, IncidentChange::Kind::Opened, incident);
    } else if (isOfOthers || hasNewCause) {
        note(changes, IncidentChange::Kind::Changed, incident);
    }
}

void IncidentTracker::miss(const ClusterState &state, Track &track, std::vector<IncidentChange> &changes)
{
    sample(state, track, false, changes);
    if (!track.absentSince.isValid())
        track.absentSince = state.utc;
    if (track.incident)
        track.incident->turn(track.absentSince, {});
    if (!track.incident || track.flapping.isFlapping() ||
        track.absentSince.msecsTo(state.utc) < calmOf(*state.file).count())
        return;
    track.incident->closedAt = std::max(track.absentSince, track.incident->openedAt);
    note(changes, IncidentChange::Kind::Closed, *track.incident);
    track.incident.reset();
}

/// Moves stored times back with the clock. Otherwise they would lie in the future and give negative durations.
void IncidentTracker::followClock(const QDateTime &utc)
{
    if (const qint64 back = m_utc.isValid() ? utc.msecsTo(m_utc) : 0; back > 0) {
        for (auto &[key, track] : m_tracks) {
            for (QDateTime *time : {&track.since, &track.absentSince, &track.sampledAt}) {
                if (time->isValid())
                    *time = time->addMSecs(-back);
            }
        }
    }
    m_utc = utc;
}

void IncidentTracker::noteInterruption(const ClusterState &state, bool isUnbroken)
{
    const QDateTime last = std::exchange(m_watchedAt, state.utc);
    const bool isBroken = std::exchange(m_startedAt, state.startedAt) != state.startedAt ||
                          (!isUnbroken && last.msecsTo(state.utc) > 120'000 + 2 * state.file->interval.count());
    if (isBroken)
        m_counter = {};
    for (auto &[key, track] : m_tracks) {
        const bool isRestored = std::exchange(track.isRestored, false);
        if (!track.incident || !(isBroken || isRestored) || !track.incident->course.back().severity)
            continue;
        auto &all = track.incident->interruptions;
        qint64 from = (isRestored ? track.incident->course.back().at : last).toMSecsSinceEpoch();
        if (!all.empty())
            from = std::max(from, all.back().second);
        if (all.size() < Incident::MostTurns)
            all.emplace_back(from, from);
        all.back().second = state.utc.toMSecsSinceEpoch();
    }
}

void IncidentTracker::countFailures(const ClusterState &state)
{
    const qint64 failed = m_counter.take(state);
    if (failed == 0)
        return;
    m_failures.erase(m_failures.begin(), m_failures.lower_bound(state.utc.addSecs(-1800)));
    m_failures[state.utc] += failed;
    for (auto &[key, track] : m_tracks) {
        // The last failures show in the reading after the end.
        if (track.incident && track.absentSince.msecsTo(state.utc) <= state.file->interval.count())
            track.incident->failedRequests += failed;
    }
}

std::vector<IncidentChange> IncidentTracker::take(const ClusterState &state, bool isUnbroken)
{
    std::vector<IncidentChange> changes;
    followClock(state.utc);
    if (state.isPaused || state.isFirstSweep)
        return changes;
    if (!state.isOffline)
        noteInterruption(state, isUnbroken);
    countFailures(state);
    std::set<const Track *> seen;
    // If announced downtime overruns, the incident begins where the announcement ends.
    for (const Finding &finding : stableOf(state).findings) {
        if (!finding.isPlanned || !isOfDowntime(finding.code))
            continue;
        if (Track &track = m_tracks[keyOf(finding, namesOf(*state.file, finding))]; !track.incident) {
            track = {};
            track.since = state.utc;
            seen.insert(&track);
        }
    }
    const DiagnosisPtr diagnosis = diagnosisOf(stableOf(state));
    for (const Problem &problem : diagnosis->problems) {
        // An effect that has lasted is proof enough of its cause.
        const bool isDue = std::ranges::any_of(problem.effects, [&state](const Finding &effect) {
            return effect.since.isValid() &&
                   effect.since.msecsTo(state.utc) >= holdOf(effect.code, *state.file).count();
        });
        for (Finding root : problem.roots) {
            root.severity = problem.roots.size() == 1 || !problem.effects.empty() ? problem.severity : root.severity;
            if (root.code == Code::ClusterSplit)
                root.targets = problem.blamed;
            see(state, root, isDue, changes);
            seen.insert(&trackOf(state, root));
        }
        for (const Finding &effect : problem.effects) {
            see(state, effect, false, changes);
            seen.insert(&trackOf(state, effect));
        }
    }
    for (auto it = m_tracks.begin(); it != m_tracks.end();) {
        Track &track = it->second;
        if (!seen.contains(&track)) {
            if (state.isOffline)
                track.absentSince = {}; // unknown rather than gone
            else
                miss(state, track, changes);
        }
        const bool isDone = !track.incident && track.absentSince.isValid() && track.flapping.isForgotten();
        it = isDone ? m_tracks.erase(it) : std::next(it);
    }
    markUnverified(state, changes);
    fold(state, seen, changes);
    describe(state, *diagnosis, changes);
    return changes;
}

IncidentTracker::Track &IncidentTracker::trackOf(const ClusterState &state, const Finding &finding)
{
    return m_tracks.at(keyOf(finding, namesOf(*state.file, finding)));
}

/// Files each incident under the first of its problem. A cause that has only just gone still counts, because its
/// effects take a while to end.
void IncidentTracker::fold(const ClusterState &state, const std::set<const Track *> &seen,
                           std::vector<IncidentChange> &changes)
{
    std::vector<Finding> findings = stableOf(state).findings;
    for (const auto &[key, track] : m_tracks) {
        if (auto last =
                track.incident && !seen.contains(&track) ? findingOf(*state.file, *track.incident) : std::nullopt)
            findings.push_back(*std::move(last));
    }
    for (const Problem &problem : diagnose(*state.file, findings).problems) {
        std::vector<Track *> tracks;
        const auto collect = [&](const std::vector<Finding> &some) {
            for (const Finding &finding : some) {
                if (Track &track = trackOf(state, finding); track.incident)
                    tracks.push_back(&track);
            }
        };
        collect(problem.roots);
        // Neither one node's maintenance nor an earlier acknowledgement may silence the same fault on another.
        const QDateTime latest = std::ranges::max_element(problem.roots, {}, &Finding::since)->since;
        std::ranges::sort(tracks, {}, [&latest](const Track *each) {
            const Incident &incident = *each->incident;
            return std::tuple(incident.isInMaintenance,
                              incident.acknowledgement && incident.acknowledgement->at < latest,
                              -int(incident.severity), incident.id);
        });
        collect(problem.effects);
        for (Track *track : tracks) {
            if (!seen.contains(track) && !track->incident->isRoot())
                continue; // an effect that is over keeps its cause
            if (track != tracks.front())
                setCause(*track->incident, tracks.front()->incident->id, changes);
            else if (seen.contains(track))
                setCause(*track->incident, 0, changes);
        }
    }
}

void IncidentTracker::describe(const ClusterState &state, const Diagnosis &diagnosis,
                               std::vector<IncidentChange> &changes)
{
    constexpr std::size_t Most = 20;
    for (const Problem &problem : std::span(diagnosis.problems).first(std::min(Most, diagnosis.problems.size()))) {
        for (const Finding &root : problem.roots) {
            std::optional<Incident> &incident = trackOf(state, root).incident;
            if (!incident || !incident->isRoot())
                continue;
            bool isUntold = updateStory(*incident, stableOf(state), problem);
            for (IncidentChange &change : changes) {
                if (change.incident.id != incident->id)
                    continue;
                change.incident.problem = incident->problem;
                isUntold = false;
            }
            if (isUntold)
                note(changes, IncidentChange::Kind::Changed, *incident);
            break;
        }
    }
}

IncidentTracker::Track *IncidentTracker::trackOf(qint64 id)
{
    const auto it = std::find_if(m_tracks.begin(), m_tracks.end(), [id](const auto &entry) {
        return entry.second.incident && entry.second.incident->id == id;
    });
    return it == m_tracks.end() ? nullptr : &it->second;
}

std::vector<IncidentChange> IncidentTracker::acknowledge(qint64 id, const Acknowledgement &acknowledgement)
{
    std::vector<IncidentChange> changes;
    Track *track = trackOf(id);
    if (!track || acknowledgement.reason.trimmed().isEmpty())
        return changes;
    track->incident->acknowledgement = acknowledgement;
    note(changes, IncidentChange::Kind::Acknowledged, *track->incident);
    return changes;
}

std::vector<IncidentChange> IncidentTracker::withdrawAcknowledgement(qint64 id)
{
    std::vector<IncidentChange> changes;
    Track *track = trackOf(id);
    if (!track || !track->incident->acknowledgement)
        return changes;
    track->incident->acknowledgement.reset();
    note(changes, IncidentChange::Kind::Changed, *track->incident);
    return changes;
}

std::vector<Incident> IncidentTracker::open() const
{
    std::vector<Incident> incidents;
    for (const auto &[key, track] : m_tracks) {
        if (track.incident)
            incidents.push_back(*track.incident);
    }
    std::sort(incidents.begin(), incidents.end(), [](const Incident &a, const Incident &b) { return a.id < b.id; });
    return incidents;
}

} // namespace rollcall
