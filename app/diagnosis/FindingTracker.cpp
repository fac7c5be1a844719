// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/FindingTracker.h"

#include "diagnosis/Causes.h"
#include "diagnosis/OpenQuestions.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/PartSubject.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Whether the finding lists the endpoints whose last answer had some fault. Each of them is asked at its own time.
bool isOfAnswers(const Finding &finding)
{
    return hasTrait(finding.code, Trait::Fickle) && hasTrait(finding.code, Trait::Sampled);
}

bool isOfVersions(const Finding &finding)
{
    return entryOf(finding.code).rank == Rank::Version;
}

bool waitsFor(const Finding &finding, Wait wait)
{
    return entryOf(finding.code).wait == wait;
}

bool isHang(const Finding &finding)
{
    return waitsFor(finding, Wait::Peers) && finding.evidence->answer.timeoutMs;
}

/// Whether `next` is how the end of `active` looks until everything has been asked again: a database that answers
/// again like a hanging file store, a proxy that answers again like one that fails most requests.
bool mayBeRecovery(const Finding &active, const Finding &next)
{
    if (isHang(next))
        return isHang(active);
    const StageOf fault = entryOf(next.code).stageOf;
    const bool isOtherStage = fault != StageOf::Nothing && fault == entryOf(active.code).stageOf;
    return isOtherStage && hasTrait(next.code, Trait::Sampled) && !hasTrait(active.code, Trait::Sampled);
}

bool isSeenByCanary(const Finding &finding)
{
    const Evidence::Answer &answer = finding.evidence->answer;
    return waitsFor(finding, Wait::Canary) || answer.endpoint->startsWith(u"POST ") ||
           answer.probes == QStringList{u"canary.post"_s};
}

/// How long it takes until a second attempt has its answer.
Milliseconds secondAttempt(const ClusterFile &file)
{
    return file.retryAfter + file.timeout;
}

/// How long a finding must hold before it is certain.
Milliseconds holdOf(const Finding &finding, const ClusterFile &file)
{
    if (finding.certainty == Finding::Certainty::Confirmed || entryOf(finding.code).hold == Hold::None)
        return std::chrono::seconds(*finding.evidence->proxy.holdSeconds);
    if (waitsFor(finding, Wait::Peers) && finding.targets.size() > 1)
        return Milliseconds::zero();
    return isOfAnswers(finding) ? secondAttempt(file) : file.retryAfter;
}

/// At first everything that is known counts, because there is no sentence yet that could stand. But the proxy may only
/// pass on the silence of a node that is being asked again, or avoid one that has failed since its first answer.
bool countsFromTheStart(const OpenQuestions &open, const Finding &finding)
{
    return entryOf(finding.code).scope == Scope::Proxy ? !open.isAnyAskedAgain()
                                                       : familyOf(finding.code) != Family::Proxy;
}

/// A cause needs no second proof.
void takeCauses(Finding &confirmed, const Finding &newest)
{
    const Evidence &evidence = *newest.evidence;
    if (evidence.log)
        confirmed.evidence.edit().log = evidence.log;
    if (evidence.host.cause)
        confirmed.evidence.edit().host = evidence.host;
    if (evidence.log && isFailedRequest(newest) && evidence.isShared == true)
        confirmed.evidence.edit().isShared = true;
}

} // namespace

bool isUnchanged(const Finding &before, const Finding &now)
{
    const Evidence &was = *before.evidence, &is = *now.evidence;
    if (!hasTrait(now.code, Trait::Sampled))
        return was.starvedOf == is.starvedOf && isSameToPeople(before, now);
    return std::tie(before.code, before.severity, before.targets, was.starvedOf, was.proxy.hanging, was.version) ==
           std::tie(now.code, now.severity, now.targets, is.starvedOf, is.proxy.hanging, is.version);
}

std::vector<Finding> FindingTracker::take(const ClusterState &state, bool areListsOpen)
{
    if (!m_begunAt)
        m_begunAt = state.at;
    m_areVersionsOpen = state.isPaused;
    if (state.isOffline)
        return state.findings;
    if (!state.isPaused) // otherwise nothing is known to have changed
        follow(OpenQuestions(state, areListsOpen));
    std::vector<Finding> confirmed = confirmedCauses();
    if (confirmed.empty())
        return confirmed;
    const std::vector<int> nameRanks = nameRanksOf(*state.file);
    sortFindings(confirmed, nameRanks);
    if (m_effects.empty())
        return confirmed;
    const Causes causes(*state.file, confirmed);
    std::vector<Finding> all = confirmed;
    std::ranges::copy_if(m_effects, std::back_inserter(all), [&causes](const Finding &effect) {
        const bool mayBeOld = waitsFor(effect, Wait::NewFailure) && effect.certainty == Finding::Certainty::Tentative;
        return causes.cover(effect) && !mayBeOld;
    });
    sortFindings(all, nameRanks);
    return all;
}

void FindingTracker::follow(const OpenQuestions &open)
{
    const ClusterState &state = open.state();
    const Causes causes(*state.file, state.findings);
    const std::vector<Finding> formerEffects = std::exchange(m_effects, {});
    for (Record &record : m_records | std::views::values)
        record.isThere = false;
    std::set<Code> begun;
    for (const Finding &finding : state.findings) {
        Record &record = recordOf(finding, state.at);
        const bool wasConfirmed = record.isConfirmed();
        record.isEffect = causes.cover(finding) || isEchoOfNode(open, finding);
        record.wasEffect |= record.isEffect;
        const bool mayBeOfCause = record.isEffect || state.at - record.since <= 7 * state.file->interval / 2;
        if (waitsFor(finding, Wait::NewFailure) && mayBeOfCause)
            record.failedWithCause = countedFailures(state);
        if (!record.isEffect) {
            update(open, record, finding);
            if (record.isConfirmed() && !wasConfirmed && hasTrait(finding.code, Trait::Fickle))
                begun.insert(finding.code);
        } else if (!wasConfirmed) {
            record.since = state.at; // counts from when its cause is gone
            m_effects.push_back(finding);
        }
    }
    beginTogether(open, begun);
    findAiling(state);
    endRecords(open);
    absorb(state);
    keepLosses(formerEffects);
}

FindingTracker::Record &FindingTracker::recordOf(const Finding &finding, TimePoint now)
{
    FindingId key = finding.id();
    if (entryOf(finding.code).scope == Scope::Pair) // it may spread to other links
        key.targets.clear();
    while (true) {
        auto place = m_records.find(key);
        if (place == m_records.end())
            place = m_records.emplace(key, Record{.finding = finding, .since = now}).first;
        if (!std::exchange(place->second.isThere, true))
            return place->second;
        key.subject += u'+'; // another one like it, such as a database of another product
    }
}

/// Whether the proxy only passes on the slow or broken answers of a node.
bool FindingTracker::isEchoOfNode(const OpenQuestions &open, const Finding &finding) const
{
    if (!isOfAnswers(finding) || !open.state().file->isProxy(finding.targets.front()))
        return false;
    return std::ranges::any_of(m_records | std::views::values, [&](const Record &other) {
        const bool isOnNode = other.finding.code == finding.code && other.finding.targets != finding.targets;
        return isOnNode && (other.isConfirmed() || !open.areOverdue(other.since));
    });
}

void FindingTracker::update(const OpenQuestions &open, Record &record, const Finding &finding)
{
    bool isTaken = true;
    if (!record.isConfirmed()) {
        record.finding = finding;
        isTaken = mayBegin(open, record);
    } else {
        record.hasReturned |= record.phase == Phase::Clearing;
        takeCauses(record.finding, finding);
        if (!isUnchanged(record.finding, finding)) {
            if (record.phase != Phase::Changing || !isUnchanged(record.next, finding))
                record.phaseSince = open.state().at;
            record.phase = Phase::Changing;
            record.next = finding;
            isTaken = mayChange(open, record);
        }
    }
    if (isTaken) {
        record.finding = finding;
        record.phase = Phase::Active;
    }
    m_areVersionsOpen |= !isTaken && isOfVersions(finding);
}

bool FindingTracker::mayBegin(const OpenQuestions &open, const Record &record) const
{
    const ClusterState &state = open.state();
    const ClusterFile &file = *state.file;
    const Finding &finding = record.finding;
    if (finding.certainty == Finding::Certainty::Tentative)
        return false;
    if (finding.isPlanned || (state.at - *m_begunAt < file.timeout && countsFromTheStart(open, finding)))
        return true;
    if (record.wasEffect && awaitsFreshSign(state, record))
        return false;
    Milliseconds hold = holdOf(finding, file);
    // Counters and canary show the failures of a cause that is gone for two more readings.
    if (record.wasEffect && (waitsFor(finding, Wait::NewFailure) || isFailedRequest(finding)))
        hold = std::max(3 * file.interval, file.canary ? 2 * file.canary->interval : Milliseconds());
    const auto isEnding = [&finding](const Record &other) {
        return other.isConfirmed() && mayBeRecovery(other.finding, finding);
    };
    if ((isHang(finding) || waitsFor(finding, Wait::Outages)) &&
        std::ranges::any_of(m_records | std::views::values, isEnding))
        hold = file.interval + file.retryAfter;
    return state.at - record.since >= hold &&
           (!open.concern(finding, record.since) || open.areOverdue(record.since, hold));
}

/// Whether all that shows this former effect may still be from the time of its cause.
bool FindingTracker::awaitsFreshSign(const ClusterState &state, const Record &record)
{
    const ClusterFile &file = *state.file;
    const auto age = state.at - record.since;
    if (waitsFor(record.finding, Wait::NewFailure) && state.activities)
        return age < std::chrono::minutes(3) && countedFailures(state) <= record.failedWithCause;
    // The canary posts on one node in each turn.
    return file.canary && isSeenByCanary(record.finding) &&
           age < file.canary->interval * std::min<int>(int(file.nodes.size()) + 1, 10);
}

bool FindingTracker::mayChange(const OpenQuestions &open, const Record &record)
{
    const ClusterState &state = open.state();
    const Finding &next = record.next;
    const Entry &entry = entryOf(next.code);
    const bool isExact = entry.hold == Hold::None && entry.scope == Scope::Cluster;
    const Milliseconds hold = isExact ? Milliseconds::zero() : state.file->retryAfter;
    if (next.isPlanned != record.finding.isPlanned || open.areOverdue(record.phaseSince, hold))
        return true;
    if (state.at - record.phaseSince < hold || open.concern(next, record.since))
        return false;
    const auto hasReported = [&](TargetId id) { return reportedAt(state.target(id)) >= record.phaseSince; };
    return entry.wait != Wait::Peers || std::ranges::all_of(record.finding.targets, hasReported);
}

/// Once a fault is certain on one node, it needs no second proof on the others that show it.
void FindingTracker::beginTogether(const OpenQuestions &open, const std::set<Code> &begun)
{
    for (auto &[key, record] : m_records) {
        if (record.isConfirmed() || !record.standsAlone() || !begun.contains(key.code))
            continue;
        const bool isOldCoincidence =
            record.finding.certainty == Finding::Certainty::Tentative && open.areOverdue(record.since);
        if (!isOldCoincidence && !open.concernTargetOf(record.finding))
            record.phase = Phase::Active;
    }
}

void FindingTracker::findAiling(const ClusterState &state)
{
    const auto hasWorse = [this](const Finding &pending) {
        return std::ranges::any_of(m_records | std::views::values, [&pending](const Record &other) {
            const bool isWorse = other.finding.severity > pending.severity && other.finding.targets == pending.targets;
            return other.isThere && other.isConfirmed() && isWorse;
        });
    };
    const auto isUnwell = [&state](TargetId id) { return state.file->isNode(id) && isStillUnwell(state.target(id)); };
    const auto ails = [&](const Finding &pending) {
        if (pending.severity == Severity::Info && !isWaived(pending))
            return false;
        if (entryOf(pending.code).rank <= Rank::Trend || waitsFor(pending, Wait::Outages))
            return true;
        return isOfAnswers(pending) && std::ranges::any_of(pending.targets, isUnwell) && !hasWorse(pending);
    };
    m_ailing.clear();
    for (const Record &record : m_records | std::views::values) {
        const Finding &finding = record.finding;
        if (!record.isConfirmed() && record.standsAlone() && ails(finding))
            m_ailing.insert(finding.targets.begin(), finding.targets.end());
        if (record.isThere && record.phase == Phase::Changing && waitsFor(finding, Wait::Peers))
            std::ranges::copy_if(record.next.targets, std::inserter(m_ailing, m_ailing.end()),
                                 [&finding](TargetId id) { return !std::ranges::contains(finding.targets, id); });
    }
}

void FindingTracker::noteAbsence(const ClusterState &state, Record &record)
{
    constexpr int IntervalsAfterReturn = 4;
    const ClusterFile &file = *state.file;
    const Finding &finding = record.finding;
    const Entry &entry = entryOf(finding.code);
    if (std::exchange(record.phase, Phase::Clearing) != Phase::Clearing) {
        const bool isInLists = entry.rank >= Rank::Configuration && entry.rank <= Rank::Membership;
        record.phaseSince = state.at;
        record.endsAfter = Milliseconds::zero();
        if (hasTrait(finding.code, Trait::Fickle) && !finding.evidence->log->evidence->logged.isStillTaken)
            record.endsAfter = secondAttempt(file) + (record.hasReturned ? IntervalsAfterReturn : 0) * file.interval;
        else if (isInLists && std::ranges::any_of(state.targets, isListLate))
            record.endsAfter = file.interval + secondAttempt(file); // until the list is read again, and confirmed
    }
    // Nodes of different versions cannot be compared, which does not make their settings equal.
    if (entry.shownIn == ShownIn::Hashes && doHashesDiffer(state, finding)) {
        record.endsAfter = 2 * file.interval;
        if (doVersionsDiffer(state))
            record.phaseSince = state.at;
    }
}

/// `outagesAskedAt`: every target that is still down has been asked since then.
bool FindingTracker::mayEnd(const OpenQuestions &open, const Record &record, TimePoint outagesAskedAt) const
{
    if (open.state().at - record.phaseSince < record.endsAfter || open.concernTargetOf(record.finding))
        return false;
    // A node that goes from one fault to the next is not healthy in between.
    if (std::ranges::any_of(record.finding.targets, [this](TargetId id) { return m_ailing.contains(id); }))
        return false;
    return !waitsFor(record.finding, Wait::Outages) || outagesAskedAt >= record.phaseSince;
}

void FindingTracker::endRecords(const OpenQuestions &open)
{
    const ClusterState &state = open.state();
    std::erase_if(m_records, [](const auto &each) { return !each.second.isThere && !each.second.isConfirmed(); });
    bool isAnyEnding = false;
    TimePoint outagesAskedAt = TimePoint::max();
    for (Record &record : m_records | std::views::values) {
        if (!record.isThere) {
            noteAbsence(state, record);
            isAnyEnding |= state.at - record.phaseSince < record.endsAfter;
        } else if (record.isConfirmed() && waitsFor(record.finding, Wait::Outages)) {
            const TargetState &target = state.target(record.finding.targets.front());
            outagesAskedAt = std::min(outagesAskedAt, lastRun(target, &ProbeInfo::isPrimary));
        }
    }
    std::erase_if(m_records, [&](const auto &each) {
        const Record &record = each.second;
        if (record.isThere)
            return false;
        // What heals at the same time ends in one step.
        const bool awaitsOthers = isAnyEnding && hasTrait(record.finding.code, Trait::Fickle);
        const bool isOver = open.areOverdue(record.phaseSince, record.endsAfter) ||
                            (!awaitsOthers && mayEnd(open, record, outagesAskedAt));
        m_areVersionsOpen |= !isOver && isOfVersions(record.finding);
        return isOver;
    });
}

/// What was confirmed before its cause follows from it now, and has to last on its own once the cause is gone.
void FindingTracker::absorb(const ClusterState &state)
{
    const std::vector<Finding> confirmed = confirmedCauses();
    if (confirmed.size() < 2)
        return;
    const Causes causes(*state.file, confirmed);
    for (Record &record : m_records | std::views::values) {
        if (!record.isConfirmed() || !causes.cover(record.finding))
            continue;
        record.phase = Phase::Pending;
        record.since = state.at;
        m_effects.push_back(record.finding);
    }
}

/// While the end of a cause is being confirmed, its headline goes on saying what users could not do.
void FindingTracker::keepLosses(const std::vector<Finding> &formerEffects)
{
    for (const Finding &loss : formerEffects) {
        const auto isEndingCause = [&loss](const Record &each) {
            return each.phase >= Phase::Changing && activityExplains(each.finding, loss) == true;
        };
        if (isOfActivity(loss.code) && !m_records.contains(loss.id()) &&
            std::ranges::any_of(m_records | std::views::values, isEndingCause))
            m_effects.push_back(loss);
    }
}

std::vector<Finding> FindingTracker::confirmedCauses() const
{
    std::vector<Finding> confirmed;
    for (const Record &record : m_records | std::views::values) {
        if (record.isConfirmed())
            confirmed.push_back(record.finding);
    }
    return confirmed;
}

void FindingTracker::adopt(const FindingTracker &old, const std::vector<TargetId> &origins)
{
    const auto renumber = [&origins](std::vector<TargetId> &targets) {
        for (TargetId &id : targets)
            id.value = int(std::ranges::find(origins, id) - origins.begin());
        return !std::ranges::contains(targets, TargetId{int(origins.size())});
    };
    for (std::pair<FindingId, Record> entry : old.m_records) {
        auto &[key, record] = entry;
        const bool isNextKnown = record.phase != Phase::Changing || renumber(record.next.targets);
        if (renumber(key.targets) && renumber(record.finding.targets) && isNextKnown)
            m_records.insert(std::move(entry));
    }
    m_begunAt = old.m_begunAt;
}

} // namespace rollcall
