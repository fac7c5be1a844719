// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Stabilizer.h"

#include "diagnosis/Causes.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/OpenQuestions.h"
#include "diagnosis/VerdictWording.h"
#include "health/Healthy.h"
#include "health/activities/ActivityCauses.h"
#include "health/activities/ActivityLedger.h"
#include "health/catalogue/Entry.h"
#include "health/parts/PartSubject.h"
#include "health/rules/Starvation.h"
#include "health/wording/ChangePhrases.h"
#include "health/wording/Wording.h"

#include <algorithm>
#include <utility>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool contains(const std::vector<TargetId> &targets, TargetId id)
{
    return std::find(targets.begin(), targets.end(), id) != targets.end();
}

bool isAway(Code code)
{
    return code == Code::NodeUnreachable || code == Code::ProxyUnreachable;
}

bool isOutage(Code code)
{
    return isAway(code) || code == Code::ProxyError;
}

/// Whether the finding lists the endpoints whose last answer had some fault. Each of them is asked at its own time.
bool isOfAnswers(Code code)
{
    const Family family = codeFamilies[static_cast<std::size_t>(code)];
    return (family == Family::Answers || family == Family::Access) && code != Code::AnswerRateLimited;
}

/// Whether a single good answer removes the finding, though the next one may bring it back.
bool isFickle(Code code)
{
    return isOfAnswers(code) || hasTrait(code, Trait::Fickle);
}

/// Whether it is still the same fault, though it may show on other endpoints or in other requests by now.
bool isSameFault(const Finding &a, const Finding &b)
{
    if (a.code != b.code || a.severity != b.severity || a.targets != b.targets ||
        a.evidence->starvedOf != b.evidence->starvedOf)
        return false;
    if (a.code == Code::ProxyError)
        return a.evidence->proxy.hanging == b.evidence->proxy.hanging;
    if (a.code == Code::ProxyStranger)
        return a.evidence->version == b.evidence->version;
    return isOfAnswers(a.code) || a.code == Code::AnswerRateLimited || isSameToPeople(a, b);
}

bool isHang(const Finding &finding)
{
    return finding.code == Code::ComponentFailed && finding.evidence->answer.timeoutMs;
}

/// Whether `next` is how the end of `told` looks until everything has been asked again: a database that answers again
/// like a hanging file store, a proxy that answers again like one that fails most requests.
bool mayBeRecovery(const Finding &told, const Finding &next)
{
    return (isHang(told) && isHang(next)) || (told.code == Code::ProxyUnreachable && next.code == Code::ProxyError);
}

/// How long it takes until a second attempt has its answer.
Milliseconds secondAttempt(const ClusterFile &file)
{
    return file.retryAfter + file.timeout;
}

/// Whether the finding is about a node that answers again, but has not yet said that it is healthy.
bool isStillUnwell(const ClusterState &state, const Finding &finding)
{
    return isOfAnswers(finding.code) && std::ranges::any_of(finding.targets, [&](TargetId id) {
               const TargetFacts &facts = state.target(id).facts;
               return state.file->isNode(id) && facts.reachability.beganWhileWatched &&
                      (!facts.health || facts.health->at < facts.reachability.answersSince) && !isUrlWell(facts);
           });
}

/// How long a finding must hold before it is certain.
Milliseconds holdOf(const Finding &finding, const ClusterFile &file)
{
    if (finding.certainty == Finding::Certainty::Confirmed || entryOf(finding.code).hold == Hold::None)
        return std::chrono::seconds(*finding.evidence->proxy.holdSeconds);
    // Several nodes that report the same confirm each other.
    if (finding.code == Code::ComponentFailed && finding.targets.size() > 1)
        return Milliseconds::zero();
    return isOfAnswers(finding.code) ? secondAttempt(file) : file.retryAfter;
}

} // namespace

Stabilizer::Track &Stabilizer::trackOf(const Finding &finding, TimePoint now)
{
    FindingId key = finding.id();
    if (entryOf(finding.code).scope == Scope::Pair) // it may spread to other links
        key.targets.clear();
    while (true) {
        auto place = m_tracks.find(key);
        if (place == m_tracks.end())
            place = m_tracks.emplace(key, Track{.finding = finding, .since = now}).first;
        Track &track = place->second;
        if (!std::exchange(track.isThere, true))
            return track;
        key.subject += u'+'; // another one like it, such as a database of another product
    }
}

/// Whether a change has waited for longer than any question takes to answer.
bool Stabilizer::isTooLong(const ClusterState &state, TimePoint since, Milliseconds hold) const
{
    const ClusterFile &file = *state.file;
    return state.at - since > hold + file.retryAfter + file.interval + file.timeout;
}

bool Stabilizer::isOfAskedNode(const Finding &finding) const
{
    if (isShared(finding.code))
        return !m_asked.empty();
    return std::ranges::any_of(finding.targets, [this](TargetId id) { return m_asked.contains(id); });
}

/// Whether an answer is pending that may explain the finding, or add other nodes to it.
bool Stabilizer::isInQuestion(const ClusterState &state, const Finding &finding, TimePoint since) const
{
    const Entry &entry = entryOf(finding.code);
    if (entry.rank == Rank::Computer || finding.code == Code::NodeRestarting)
        return false;
    if (isOfAskedNode(finding) || (!m_asked.empty() && (isAway(finding.code) || entry.scope == Scope::Proxy)))
        return true;
    if (m_areListsOpen && mayExplain(Code::ClusterSplit, finding.code))
        return true;
    const auto is = [&](const TargetStatePtr &target, auto condition) {
        return target->facts.reachability.isLive() && condition(*target);
    };
    if (mayExplain(Code::ComponentFailed, finding.code) &&
        std::any_of(state.targets.begin(), state.targets.end(), [&](const auto &t) { return is(t, isRetried); }))
        return true;
    if (finding.code == Code::ComponentFailed && !finding.targets.empty()) {
        const QString &product = state.target(finding.targets.front()).settings.product;
        return std::any_of(state.targets.begin(), state.targets.end(), [&](const TargetStatePtr &target) {
            return target->settings.isNode() && target->settings.product == product &&
                   !contains(finding.targets, target->id) &&
                   is(target, [since](const TargetState &node) { return reportedAt(node) < since; });
        });
    }
    if (entry.hold != Hold::Cause || finding.certainty == Finding::Certainty::Confirmed)
        return false;
    // A node that has just died still counts as live.
    return std::any_of(finding.targets.begin(), finding.targets.end(), [&](TargetId id) {
        return is(state.targets[id.index()],
                  [since](const TargetState &node) { return node.facts.reachability.lastAnswer < since; });
    });
}

bool Stabilizer::mayBegin(const ClusterState &state, const Track &track, const Finding &finding) const
{
    if (finding.certainty == Finding::Certainty::Tentative)
        return false;
    // At first everything that is known counts, because there is no sentence yet that could stand. But the proxy may
    // avoid a node that has failed since its first answer, so that finding waits as usual.
    const bool isEarly = state.at - *m_begunAt < state.file->timeout && finding.code != Code::ProxyNodeNotReached;
    if (finding.isPlanned || isEarly)
        return true;
    const bool isDoubtful = (isHang(finding) || finding.code == Code::ProxyError) &&
                            std::ranges::any_of(m_tracks, [&finding](const auto &entry) {
                                return entry.second.isTold && mayBeRecovery(entry.second.finding, finding);
                            });
    const ClusterFile &file = *state.file;
    // Counters and canary show the failures of a cause that is gone for two more readings.
    const bool isAftermath = track.wasEffect && (finding.code == Code::ErrorsHigh || isFailedRequest(finding));
    // A rate reaches minutes back, so it takes a new failure to show that this is not over too.
    if (isAftermath && finding.code == Code::ErrorsHigh && state.activities &&
        state.at - track.since < std::chrono::minutes(3) && countedFailures(state) <= track.failedWithCause)
        return false;
    // The canary posts on one node in each turn.
    if (track.wasEffect && file.canary &&
        (finding.code == Code::DeliverySlow || finding.evidence->answer.endpoint->startsWith(u"POST ") ||
         finding.evidence->answer.probes == QStringList{u"canary.post"_s}) &&
        state.at - track.since < file.canary->interval * std::min<int>(int(file.nodes.size()) + 1, 10))
        return false;
    const Milliseconds hold =
        isDoubtful    ? file.interval + file.retryAfter
        : isAftermath ? std::max(3 * file.interval, file.canary ? 2 * file.canary->interval : Milliseconds())
                      : holdOf(finding, file);
    return state.at - track.since >= hold &&
           (!isInQuestion(state, finding, track.since) || isTooLong(state, track.since, hold));
}

bool Stabilizer::mayChange(const ClusterState &state, const Track &track, const Finding &finding) const
{
    if (finding.isPlanned != track.finding.isPlanned)
        return true;
    const Entry &entry = entryOf(finding.code);
    const bool isExact = entry.hold == Hold::None && entry.scope == Scope::Cluster;
    const Milliseconds hold = isExact ? Milliseconds::zero() : state.file->retryAfter;
    if (isTooLong(state, track.otherSince, hold))
        return true;
    if (state.at - track.otherSince < hold || isInQuestion(state, finding, track.since))
        return false;
    // Every node that was named has reported since.
    return finding.code != Code::ComponentFailed ||
           std::all_of(track.finding.targets.begin(), track.finding.targets.end(),
                       [&](TargetId id) { return reportedAt(*state.targets[id.index()]) >= track.otherSince; });
}

bool Stabilizer::mayEnd(const ClusterState &state, const Track &track) const
{
    if (isTooLong(state, track.otherSince, track.endsAfter))
        return true;
    if (state.at - track.otherSince < track.endsAfter || isOfAskedNode(track.finding))
        return false;
    // A node that goes from one fault to the next is not healthy in between.
    if (std::ranges::any_of(track.finding.targets, [this](TargetId id) { return m_ailing.contains(id); }))
        return false;
    // What went down together often returns together.
    return !isOutage(track.finding.code) || m_outagesAskedAt >= track.otherSince;
}

void Stabilizer::takeFinding(const ClusterState &state, Track &track, const Finding &finding)
{
    if (!track.isTold) {
        track.finding = finding;
        track.isOther = false;
        track.isTold = mayBegin(state, track, finding);
        m_areVersionsOpen = m_areVersionsOpen || (!track.isTold && finding.code == Code::VersionMismatch);
        return;
    }
    track.hasReturned = track.hasReturned || (track.isOther && !track.other);
    // A cause needs no second proof.
    if (finding.evidence->log)
        track.finding.evidence.edit().log = finding.evidence->log;
    if (finding.evidence->host.cause)
        track.finding.evidence.edit().host = finding.evidence->host;
    if (finding.evidence->log && isFailedRequest(finding) && finding.evidence->isShared == true)
        track.finding.evidence.edit().isShared = true;
    if (isSameFault(track.finding, finding)) {
        track.finding = finding;
        track.isOther = false;
        return;
    }
    if (!track.isOther || !track.other || !isSameFault(*track.other, finding)) {
        track.isOther = true;
        track.other = finding;
        track.otherSince = state.at;
    }
    if (mayChange(state, track, finding)) {
        track.finding = finding;
        track.isOther = false;
    } else {
        m_areVersionsOpen = m_areVersionsOpen || finding.code == Code::VersionMismatch;
    }
}

/// Whether the proxy only passes on the slow or broken answers of a node.
bool Stabilizer::isEchoOfNode(const ClusterState &state, const Finding &finding) const
{
    if (!isOfAnswers(finding.code) || !state.file->isProxy(finding.targets.front()))
        return false;
    return std::ranges::any_of(m_tracks, [&](const auto &entry) {
        const Track &other = entry.second;
        return other.finding.code == finding.code && other.finding.targets != finding.targets &&
               (other.isTold || !isTooLong(state, other.since, Milliseconds::zero()));
    });
}

/// Once a fault is certain on one node, it needs no second proof on the others that show it.
void Stabilizer::beginTogether(const ClusterState &state, const std::set<Code> &begun)
{
    for (auto &[key, track] : m_tracks) {
        if (track.isTold || !track.isThere || track.isEffect || !begun.contains(key.code))
            continue;
        const bool isOldCoincidence = track.finding.certainty == Finding::Certainty::Tentative &&
                                      isTooLong(state, track.since, Milliseconds::zero());
        track.isTold = !isOldCoincidence && !isOfAskedNode(track.finding);
    }
}

void Stabilizer::noteAbsence(const ClusterState &state, Track &track) const
{
    constexpr int IntervalsAfterReturn = 4;
    const ClusterFile &file = *state.file;
    const Rank rank = entryOf(track.finding.code).rank;
    track.isOther = true;
    track.other.reset();
    track.otherSince = state.at;
    track.endsAfter = Milliseconds::zero();
    if (isFickle(track.finding.code) && !track.finding.evidence->log->evidence->logged.isStillTaken)
        track.endsAfter = secondAttempt(file) + (track.hasReturned ? IntervalsAfterReturn : 0) * file.interval;
    else if (rank >= Rank::Configuration && rank <= Rank::Membership && std::ranges::any_of(state.targets, isListLate))
        track.endsAfter = file.interval + secondAttempt(file); // until the list is read again, and confirmed
}

void Stabilizer::endTracks(const ClusterState &state)
{
    bool isAnyEnding = false; // what heals at the same time ends in one step
    m_outagesAskedAt = TimePoint::max();
    m_ailing.clear();
    const auto isToldOtherwise = [this](const Finding &waiting) {
        return std::ranges::any_of(m_tracks, [&waiting](const auto &each) {
            const Track &other = each.second;
            return other.isThere && other.isTold && other.finding.severity > waiting.severity &&
                   other.finding.targets == waiting.targets;
        });
    };
    for (auto &[key, track] : m_tracks) {
        if (track.isThere && track.isTold && isOutage(key.code))
            m_outagesAskedAt =
                std::min(m_outagesAskedAt, lastRun(state.target(track.finding.targets.front()), &ProbeInfo::isPrimary));
        if (track.isThere && !track.isTold && !track.isEffect &&
            (track.finding.severity != Severity::Info || isWaived(track.finding)) &&
            (entryOf(key.code).rank <= Rank::Trend || isOutage(key.code) ||
             (isStillUnwell(state, track.finding) && !isToldOtherwise(track.finding))))
            m_ailing.insert(track.finding.targets.begin(), track.finding.targets.end());
        if (track.isThere && track.isTold && track.isOther && track.other && key.code == Code::ComponentFailed)
            std::ranges::copy_if(track.other->targets, std::inserter(m_ailing, m_ailing.end()),
                                 [&told = track.finding](TargetId id) { return !contains(told.targets, id); });
        if (track.isThere || !track.isTold)
            continue;
        if (!track.isOther || track.other)
            noteAbsence(state, track);
        // Nodes of different versions cannot be compared, which does not make their settings equal.
        if (key.code == Code::ConfigMismatch && doHashesDiffer(state, track.finding)) {
            track.endsAfter = 2 * state.file->interval;
            if (std::ranges::count(state.findings, Code::VersionMismatch, &Finding::code) > 0)
                track.otherSince = state.at;
        }
        isAnyEnding = isAnyEnding || state.at - track.otherSince < track.endsAfter;
    }
    std::erase_if(m_tracks, [&](const auto &entry) {
        const Track &track = entry.second;
        if (track.isThere || !track.isTold)
            return !track.isThere;
        const Code code = track.finding.code;
        const bool isOver =
            isAnyEnding && isFickle(code) ? isTooLong(state, track.otherSince, track.endsAfter) : mayEnd(state, track);
        m_areVersionsOpen = m_areVersionsOpen || (!isOver && code == Code::VersionMismatch);
        return isOver;
    });
}

void Stabilizer::follow(const ClusterState &state)
{
    const Causes causes(*state.file, state.findings);
    const std::vector<Finding> before = std::exchange(m_effects, {});
    for (auto &[key, track] : m_tracks)
        track.isThere = false;
    std::set<Code> begun;
    for (const Finding &finding : state.findings) {
        Track &track = trackOf(finding, state.at);
        const bool wasTold = track.isTold;
        track.isEffect = causes.cover(finding) || isEchoOfNode(state, finding);
        track.wasEffect = track.wasEffect || track.isEffect;
        if (finding.code == Code::ErrorsHigh &&
            (track.isEffect || state.at - track.since <= 7 * state.file->interval / 2))
            track.failedWithCause = countedFailures(state);
        if (!track.isEffect) {
            takeFinding(state, track, finding);
            if (track.isTold && !wasTold && isFickle(finding.code))
                begun.insert(finding.code);
        } else if (!track.isTold) {
            track.since = state.at; // counts from when its cause is gone
            m_effects.push_back(finding);
        }
    }
    beginTogether(state, begun);
    endTracks(state);
    absorb(state);
    // While the end of a cause is being confirmed, its headline keeps both halves.
    for (const Finding &loss : before) {
        const auto isEndingCause = [&loss](const auto &each) {
            return each.second.isTold && each.second.isOther && activityExplains(each.second.finding, loss) == true;
        };
        if (isOfActivity(loss.code) && !m_tracks.contains({loss.code, {}, loss.evidence->subject.text()}) &&
            std::ranges::any_of(m_tracks, isEndingCause))
            m_effects.push_back(loss);
    }
}

/// What was told before its cause follows from it now, and has to last on its own once the cause is gone.
void Stabilizer::absorb(const ClusterState &state)
{
    const std::vector<Finding> told = toldFindings();
    const Causes causes(*state.file, told);
    for (auto &[key, track] : m_tracks) {
        if (!track.isTold || !causes.cover(track.finding))
            continue;
        track.isTold = false;
        track.since = state.at;
        m_effects.push_back(track.finding);
    }
}

std::vector<Finding> Stabilizer::toldFindings() const
{
    std::vector<Finding> told;
    told.reserve(m_tracks.size());
    for (const auto &[key, track] : m_tracks) {
        if (track.isTold)
            told.push_back(track.finding);
    }
    return told;
}

/// What people are told of, with what follows from it.
std::vector<Finding> Stabilizer::stableFindings(const ClusterState &state) const
{
    std::vector<Finding> told = toldFindings();
    if (told.empty() && m_effects.empty())
        return told;
    const std::vector<int> nameRanks = nameRanksOf(*state.file);
    sortFindings(told, nameRanks);
    if (m_effects.empty())
        return told;
    const Causes causes(*state.file, told);
    std::vector<Finding> all = told;
    std::copy_if(m_effects.begin(), m_effects.end(), std::back_inserter(all), [&causes](const Finding &finding) {
        return causes.cover(finding) &&
               (finding.code != Code::ErrorsHigh || finding.certainty != Finding::Certainty::Tentative);
    });
    sortFindings(all, nameRanks);
    return all;
}

/// Leaves the corrections of targets to apply(), because each needs a copy of the target.
std::shared_ptr<ClusterState> Stabilizer::stableState(const ClusterState &state)
{
    auto stable = std::make_shared<ClusterState>(state);
    stable->findings = stableFindings(state);
    stable->diagnosis = diagnosisOf(*stable);
    stable->state = State::Ok;
    std::vector<State> states(state.targets.size(), State::Ok);
    std::vector<bool> isWorkedOn(state.targets.size());
    for (const TargetId id : nodesInForce(state.plannedWork.works, *state.file, state.utc))
        isWorkedOn[id.index()] = true;
    std::vector<std::vector<Code>> codes(state.targets.size());
    for (std::size_t index = 0; index < stable->findings.size(); ++index) {
        const Finding &finding = stable->findings[index];
        stable->state = std::max(stable->state, stateOf(finding.severity));
        for (const TargetId id : finding.targets) {
            if (!stable->diagnosis->isWitness(finding, index, id))
                states[id.index()] = std::max(states[id.index()], stateOf(finding.severity));
            isWorkedOn[id.index()] = isWorkedOn[id.index()] || finding.isPlanned;
            codes[id.index()].push_back(finding.code);
        }
    }
    for (std::size_t i = 0; i < states.size(); ++i) {
        const TargetStatePtr &known = m_settled[i] ? m_settled[i] : state.targets[i];
        const bool isUnknown = known->state == State::Unknown && states[i] == State::Ok &&
                               std::none_of(known->findings.begin(), known->findings.end(), [](const Finding &finding) {
                                   return finding.severity == Severity::Unknown; // not certain yet
                               });
        const bool isAwaited =
            states[i] == State::Ok && known->state != State::Ok && awaitsSlowHealth(known->settings, known->facts);
        if (isUnknown || isAwaited ||
            (states[i] == State::Ok && known->state != State::Ok && !hasGoodAnswer(*known) &&
             !isUrlWell(known->facts) && isOutdated(state, *known)))
            states[i] = State::Unknown;
        if (!isWorkedOn[i])
            stable->state = std::max(stable->state, states[i]);
        stable->targets[i] = known;
        if (known->state != states[i])
            m_corrections.push_back({i, states[i], std::move(codes[i])});
    }
    return stable;
}

void Stabilizer::noticeChange(const ClusterState &state, const ClusterState &stable)
{
    const Causes causes(*state.file, stable.findings);
    std::vector<Finding> findings;
    std::copy_if(stable.findings.begin(), stable.findings.end(), std::back_inserter(findings),
                 [&causes](const Finding &finding) { return !causes.cover(finding); });
    const DiagnosisPtr diagnosis = diagnosisOf(stable);
    for (const Problem &problem : diagnosis->problems) {
        if (problem.cause().evidence->change)
            findings.push_back(problem.cause());
    }
    std::vector<std::pair<State, std::optional<QString>>> targets;
    targets.reserve(stable.targets.size());
    // The proxy's version is that of whichever node answered last.
    for (const TargetStatePtr &target : stable.targets)
        targets.emplace_back(target->state == State::Ok && isOutdated(stable, *target) ? State::Unknown : target->state,
                             target->settings.isProxy ? std::nullopt : target->version);
    WorkInProgress work = WorkInProgress::of(stable);
    const bool isSame = m_changedAt.isValid() && m_state == stable.state && m_targets == targets && m_work == work &&
                        std::equal(findings.begin(), findings.end(), m_findings.begin(), m_findings.end(), isSameFault);
    if (isSame)
        return;
    m_findings = std::move(findings);
    m_targets = std::move(targets);
    m_work = std::move(work);
    // Not everything shows in the sentence.
    QString sentence = verdictOf(stable);
    if (!m_changedAt.isValid() || m_state != stable.state || m_sentence != sentence)
        m_changedAt = state.utc;
    m_state = stable.state;
    m_sentence = std::move(sentence);
}

/// A target stays as it was while a question about it is open. So one that has never answered stays unknown.
void Stabilizer::settle(const ClusterState &state)
{
    for (const TargetStatePtr &target : state.targets) {
        TargetStatePtr &settled = m_settled[target->id.index()];
        if (!settled || (!m_areVersionsOpen && !m_asked.contains(target->id) && !m_ailing.contains(target->id)))
            settled = target;
    }
}

void Stabilizer::observe(const ClusterState &state, bool areListsOpen)
{
    if (state.isFirstSweep)
        return;
    if (!m_begunAt)
        m_begunAt = state.at;
    m_asked.clear();
    for (const TargetStatePtr &target : state.targets) {
        if (isAskedAgain(*target))
            m_asked.insert(m_asked.end(), target->id);
    }
    m_areListsOpen = areListsOpen;
    m_areVersionsOpen = state.isPaused;
    m_settled.resize(state.targets.size());
    if (!state.isOffline && !state.isPaused) // otherwise nothing is known to have changed
        follow(state);
    settle(state);
}

bool Stabilizer::apply(ClusterState &state, const std::function<bool()> &isEnough)
{
    if (state.isFirstSweep || state.isOffline)
        return true;
    if (!m_stable)
        m_stable = stableState(state);
    while (!m_corrections.empty()) {
        const Correction &correction = m_corrections.back();
        auto told = std::make_shared<TargetState>(*m_stable->targets[correction.target]);
        told->state = correction.state;
        std::erase_if(told->findings, [&correction](const Finding &finding) {
            return !std::ranges::contains(correction.codes, finding.code);
        });
        m_stable->targets[correction.target] = std::move(told);
        m_corrections.pop_back();
        if (m_corrections.size() % 16 == 15 && isEnough())
            return false;
    }
    const std::shared_ptr<ClusterState> stable = std::exchange(m_stable, {});
    if (stable->state != state.state || stable->targets != state.targets || stable->findings != state.findings)
        state.stable = stable;
    else
        state.diagnosis = stable->diagnosis;
    return true;
}

void Stabilizer::date(ClusterState &state)
{
    if (state.isFirstSweep)
        return;
    noticeChange(state, stableOf(state));
    state.changedAt = m_changedAt;
}

void Stabilizer::adopt(const Stabilizer &old, const std::vector<TargetId> &origins)
{
    const auto renumber = [&origins](std::vector<TargetId> &targets) {
        for (TargetId &id : targets)
            id.value = int(std::ranges::find(origins, id) - origins.begin());
        return std::ranges::count(targets, TargetId{int(origins.size())}) == 0;
    };
    for (std::pair<FindingId, Track> entry : old.m_tracks) {
        auto &[key, track] = entry;
        if (renumber(key.targets) && renumber(track.finding.targets) &&
            (!track.other || renumber(track.other->targets)))
            m_tracks.insert(std::move(entry));
    }
    m_begunAt = old.m_begunAt;
}

} // namespace rollcall
