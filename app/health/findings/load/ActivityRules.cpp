// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/load/ActivityRules.h"

#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/model/ActivityCauses.h"
#include "health/model/PartSubject.h"
#include "health/model/Sources.h"
#include "health/wording/summary/ActivityStates.h"
#include "health/wording/summary/Doubts.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {
namespace {

/// A node in trouble may fail to give its metrics. That is no sign of recovery, so the last ones count for a while.
std::vector<TargetId> countingNodes(const RuleInput &input, const WayReading &reading)
{
    std::vector<TargetId> nodes;
    for (const TargetInput &each : input.targets) {
        const auto &metrics = each.facts->metrics;
        const bool counts =
            metrics && !metrics->value.isProfile && (metrics->isCurrent || input.now - metrics->at <= FailuresLast);
        if (servesUsers(*each.settings) && each.settings->product == reading.way->activity->product &&
            (counts || reading.isLogged) &&
            (each.isLive() || each.facts->reachability.kind == Reachability::Kind::Doubtful))
            nodes.push_back(each.id);
    }
    return nodes;
}

/// The part of all attempts at the activity that fail in its troubled ways.
double lostShare(const WayTrackers &ways, const Activity &activity)
{
    double lost = 0;
    double all = 0;
    for (const auto &[index, tracker] : ways) {
        const WayReading &each = tracker.reading();
        if (each.way->activity != &activity)
            continue;
        const double seconds = each.seconds > 0 ? each.seconds : 1e9;
        lost += each.failing.isLikely ? each.recent.failed() / seconds : 0;
        all += (each.failing.isLikely ? each.recent.count() : each.recent.worked) / seconds;
    }
    return all > 0 ? lost / all : 0;
}

/// Names the counted way that mostly fails, if all others are sound and one of them works.
void nameLoneWay(ActivityLedger &ledger, const Activity &activity, Evidence &evidence)
{
    std::vector<const WayReading *> failing;
    bool isAnotherWorking = false;
    for (const auto &[index, tracker] : ledger.ways()) {
        const WayReading &each = tracker.reading();
        if (each.way->activity != &activity || each.way->counted.isEmpty())
            continue;
        if (each.failing.isLikely)
            failing.push_back(&each);
        else
            isAnotherWorking |= each.perMinute > 0 && each.recent.worked > 0 && !each.isInDoubt;
    }
    if (isAnotherWorking && failing.size() == 1 && failing[0]->recent.failed() > failing[0]->recent.worked)
        evidence.users.loneWay = failing[0]->way->counted;
}

/// The thorough check waits for the database and the file store, and for no user's line.
bool isThoroughCheckSlow(const TargetInput &node)
{
    const auto isSlow = [&node](const auto &each) {
        return each.second.latency > 1s && node.facts->specs.contains(each.first);
    };
    bool isThoroughSlow = false;
    for (const auto &each : node.facts->outcomes) {
        if (!isSlow(each) || each.first.startsWith(u"canary."))
            continue;
        if (!node.facts->specs.at(each.first)->isThorough)
            return false;
        isThoroughSlow = each.second.answered();
    }
    return isThoroughSlow;
}

bool usesSearchEngine(const TargetInput &node)
{
    const Known<HealthFact> *health = newestHealth(*node.facts);
    return health && health->value.searchBackend.value_or(u"database"_s) != u"database";
}

Finding symptomOf(const RuleInput &input, const WayReading &reading, Code code, bool areOthersQuick)
{
    const Activity &activity = *reading.way->activity;
    const bool isSlow = code == Code::ActivitySlow;
    const WayReading::Trouble &trouble = isSlow ? reading.slow : reading.failing;
    Finding symptom{code,
                    Severity::Warning,
                    countingNodes(input, reading),
                    isSlow || (reading.extraTime->part.kind && !reading.way->needs.contains(u"search"))
                        ? reading.extraTime
                        : EvidencePtr(),
                    {}};
    const bool isShared = trouble.nodes.empty() || std::erase_if(symptom.targets, [&trouble](TargetId id) {
                                                       return std::ranges::count(trouble.nodes, id) == 0;
                                                   }) == 0;
    Evidence &evidence = symptom.evidence.edit();
    evidence.subject.activity = activity.id;
    evidence.isShared = isShared;
    evidence.users.needs = reading.way->needs + (isSlow ? activity.waits : QStringList());
    evidence.figures.attempts = std::round(isSlow ? trouble.attempts.worked : trouble.attempts.count());
    if (!isSlow) {
        evidence.figures.failed = std::round(trouble.attempts.failed());
        evidence.users.areRefused = trouble.attempts.refused > trouble.attempts.broken;
        if (reading.isLogged)
            evidence.users.proxyStatus = reading.status;
        if (reading.hasOnlyErrors)
            evidence.details.set({"onlyErrors", true});
        return symptom;
    }
    evidence.figures.ms = std::round(1000 * std::min(trouble.attempts.meanSeconds(), 1e6));
    if (reading.usualSeconds > 0)
        evidence.details.set({"usualMs", std::ceil(1000 * reading.usualSeconds), Details::Figure});
    // The timer of a search includes the engine's time, and that of the database if the engine fails.
    if (evidence.users.timeIn == "query"_L1 && reading.way->needs.contains(u"search") &&
        std::ranges::any_of(input.targets, usesSearchEngine)) {
        evidence.users.timeIn = u"engine"_s;
        evidence.part.kind = {};
    }
    if (activity.isTransfer && areOthersQuick && evidence.users.timeIn == "elsewhere"_L1 &&
        std::ranges::all_of(symptom.targets, [&input](TargetId id) { return isThoroughCheckSlow(input.target(id)); })) {
        evidence.users.timeIn = u"files"_s;
        evidence.part.kind = u"filestore"_s;
    }
    return symptom;
}

/// In hardened mode, a feature that is switched off answers like one that is broken.
bool mayBeSwitchedOff(const RuleInput &input, const WayReading &reading)
{
    static const QStringList names{u"ServiceSettings.EnableHardenedMode"_s, // since 12.0
                                   u"ServiceSettings.ExperimentalEnableHardenedMode"_s};
    return !reading.hasEverWorked && !reading.way->activity->isOutage &&
           std::ranges::any_of(input.targets, [](const TargetInput &each) {
               return std::ranges::any_of(names, [&each](const QString &name) {
                   return each.facts->config && each.facts->config->value.values.value(name) == u"true";
               });
           });
}

/// Where the requests of an activity time out, so do those in the sum of all.
void passOnPart(const Finding &symptom, Findings &findings)
{
    for (ProposedFinding &each : findings.proposed) {
        if (each.finding.code == Code::ErrorsHigh && symptom.evidence->part.kind &&
            activityExplains(each.finding, symptom) == true)
            each.finding.evidence.edit().part.kind = symptom.evidence->part.kind;
    }
}

bool hasCause(const Finding &symptom, const Findings &findings)
{
    return std::ranges::any_of(findings.proposed, [&symptom](const ProposedFinding &each) {
        const Finding &cause = each.finding;
        return cause.severity >= Severity::Warning && cause.code != Code::ErrorsHigh &&
               cause.certainty != Finding::Certainty::Tentative && activityExplains(cause, symptom).value_or(false);
    });
}

/// Whether our own requests find the whole service away. That has its own findings.
bool isServiceAway(const RuleInput &input)
{
    const Outcome *atProxy =
        input.file->hasProxy() ? lastResultOf(*input.target(input.file->proxyId()).facts) : nullptr;
    const auto answers = [](const TargetInput &each) {
        return servesUsers(*each.settings) && each.facts->reachability.failure == NetFailure::None;
    };
    return (atProxy && !atProxy->isFromNode && isOfSilentNode(atProxy->status)) ||
           std::ranges::none_of(input.targets, answers);
}

/// Tells the way what the canary has found since its users began to fail.
void askCanary(const RuleInput &input, WayTracker &tracker)
{
    const Streak &streak = tracker.reading().streak;
    const Activity &own = *tracker.reading().way->activity;
    if (!input.file->canary || streak.count() == 0 || streak.lacksNode())
        return;
    // Its post has to read too.
    const Activity &tested = own.isOutage && !own.row.contains(u"probes") ? *activityNamed(u"post"_s) : own;
    bool hasPassed = false, hasFailed = false;
    for (const TargetInput &node : input.targets) {
        bool hasWorked = false;
        const Outcome *attempt = canaryAttemptAt(tested, *node.facts, hasWorked);
        if (!attempt || attempt->at < streak.first)
            continue;
        const bool isAlike = attempt->status >= 500 || attempt->failure == NetFailure::Timeout
                                 ? streak.count() > streak.refused
                                 : streak.refused > 0 && attempt->isContact() && attempt->status != 401 &&
                                       (streak.status == 0 ? &tested == &own : streak.status == attempt->status);
        hasFailed |= !hasWorked && isAlike && attempt->at < streak.last + 5min;
        // The reading after its success may still bring failures from before it.
        const Milliseconds reading = input.file->interval * 3 / 2;
        hasPassed |= hasWorked && attempt->at > streak.last - reading && input.now > streak.last + reading;
    }
    if (hasFailed != hasPassed)
        tracker.noteCanary(hasPassed);
}

/// Whether the failed attempts hung for so long that they were made before the canary's newest one, which worked.
bool mayBeBacklog(const RuleInput &input, const WayReading &reading)
{
    const Attempts &attempts = reading.failing.attempts;
    if (!input.file->canary || attempts.failed() == 0 || !reading.failing.nodes.empty())
        return false;
    const Milliseconds waited(qint64(1000 * attempts.failedSeconds / attempts.failed()));
    std::pair<TimePoint, bool> newest{TimePoint::min(), false};
    for (const TargetInput &node : input.targets) {
        bool hasWorked = false;
        if (const Outcome *attempt = canaryAttemptAt(*reading.way->activity, *node.facts, hasWorked))
            newest = std::max(newest, {attempt->at, hasWorked});
    }
    return waited > input.file->interval && newest.second && newest.first > reading.streak.last - waited;
}

/// The first way speaks for its activity.
using Symptoms = std::map<std::pair<const Activity *, Code>, Finding>;

void addSymptoms(const RuleInput &input, WayTrackers &ways, const Findings &findings, Symptoms &symptoms)
{
    const bool areOthersQuick = std::ranges::none_of(ways, [](const auto &each) {
        const WayReading &other = each.second.reading();
        return other.slow.isLikely && !other.way->activity->isTransfer &&
               !other.way->activity->waits.contains(u"files");
    });
    const TimePoint afterNextReading = input.now + input.file->interval * 3 / 2;
    for (auto &[index, tracker] : ways) {
        const WayReading &reading = tracker.reading();
        if (reading.isLogged && isOfSilentNode(reading.status) && isServiceAway(input)) {
            tracker.noteCause(true, afterNextReading);
            continue;
        }
        askCanary(input, tracker);
        const Code code = reading.failing.isProven || (reading.failing.isLikely && !reading.slow.isProven)
                              ? Code::ActivityFailing
                              : Code::ActivitySlow;
        const WayReading::Trouble &trouble = code == Code::ActivitySlow ? reading.slow : reading.failing;
        Finding symptom = trouble.isLikely ? symptomOf(input, reading, code, areOthersQuick) : Finding();
        const bool isExplained = !symptom.targets.empty() && hasCause(symptom, findings);
        tracker.noteCause(isExplained, afterNextReading);
        if (symptom.targets.empty() || (!isExplained && (!trouble.isProven || mayBeSwitchedOff(input, reading))))
            continue;
        if (code == Code::ActivityFailing)
            symptom.evidence.edit().figures.share = rounded(lostShare(ways, *reading.way->activity), 0.01);
        if (code == Code::ActivityFailing && mayBeBacklog(input, reading))
            symptom.certainty = Finding::Certainty::Tentative;
        symptoms.try_emplace({reading.way->activity, code}, symptom);
    }
}

/// Where nothing times users' posts, the canary's stand for them: if they are slow while their nodes answer quickly.
void addSlowTestPosts(const RuleInput &input, ActivityLedger &ledger, Findings &findings, Symptoms &symptoms)
{
    const Activity *post = activityNamed(u"post"_s);
    const Outcome *newest = nullptr;
    std::vector<TargetId> nodes;
    int late = 0;
    bool isNewestLate = false;
    for (const TargetInput &node : input.targets) {
        bool hasWorked = false;
        const Outcome *last = input.file->canary ? canaryAttemptAt(*post, *node.facts, hasWorked) : nullptr;
        const auto run = node.facts->lateRuns.find(CanaryPost);
        const bool isLate = last && (hasWorked || last->failure == NetFailure::Timeout) &&
                            run != node.facts->lateRuns.end() && node.facts->latency < input.rules().slow / 2;
        if (last && (!newest || last->at > newest->at))
            std::tie(newest, isNewestLate) = std::tuple(last, isLate && hasWorked);
        if (isLate) {
            nodes.push_back(node.id);
            late += run->second.count;
        }
    }
    const auto isTimed = [post](const auto &each) {
        const WayReading &reading = each.second.reading();
        return reading.way->activity == post && reading.perMinute > 0 && reading.recent.seconds > 0;
    };
    if (!isNewestLate || symptoms.contains({post, Code::ActivityFailing}) ||
        std::ranges::any_of(ledger.ways(), isTimed) || std::ranges::any_of(ledger.log().ways(), isTimed))
        return;
    const Evidence evidence{.subject = {.activity = post->id},
                            .users = {.isByCanary = true, .needs = QStringList{u"database"_s} + post->waits},
                            .figures = {.ms = double(newest->latency / 1ms), .attempts = double(late)},
                            .isShared = nodes.size() == servingNodeCount(*input.file)};
    symptoms.try_emplace({post, Code::ActivitySlow},
                         Finding{Code::ActivitySlow, Severity::Warning, nodes, evidence, {}});
    std::erase_if(findings.proposed, [](const ProposedFinding &each) {
        return each.finding.code == Code::AnswerSlow &&
               each.finding.evidence->answer.endpoint->endsWith(u"/api/v4/posts");
    });
}

} // namespace

void addUnconfirmedFailures(const RuleInput &input, const ActivityLedger &ledger, Findings &findings)
{
    const auto readings = ledger.readings(input.now, *input.file);
    if (!readings || std::ranges::any_of(findings.proposed, [](const ProposedFinding &each) {
            return each.finding.severity >= Severity::Warning;
        }))
        return;
    QSet<const Activity *> told;
    for (const ActivityDoubt &doubt : doubtsOfCheck(readings->ways, input.now)) {
        WayReading reading = *doubt.reading;
        const Streak &streak = reading.streak;
        reading.failing = {.nodes = {},
                           .attempts = {.refused = streak.refused, .broken = streak.broken + streak.givenUp}};
        Finding symptom = symptomOf(input, reading, Code::ActivityFailing, true);
        if (symptom.targets.empty() || told.contains(reading.way->activity) || mayBeSwitchedOff(input, reading))
            continue;
        told << reading.way->activity;
        symptom.evidence.edit().users.doMostFail = false;
        symptom.evidence.edit().users.isUnconfirmed = true;
        findings.add(Severity::Warning, symptom.code, symptom.targets, symptom.evidence);
    }
}

void addActivityFindings(const RuleInput &input, ActivityLedger &ledger, Findings &findings)
{
    // The counters come first, because they tell the node and where the time goes.
    Symptoms symptoms;
    judgeStreaks(ledger.ways(), ledger.changedAt);
    addSymptoms(input, ledger.ways(), findings, symptoms);
    if (ledger.log().readAt() >= input.now - FailuresLast - 2 * input.file->interval) {
        judgeStreaks(ledger.log().ways(), ledger.changedAt);
        addSymptoms(input, ledger.log().ways(), findings, symptoms);
    }
    addSlowTestPosts(input, ledger, findings, symptoms);
    for (auto &[key, symptom] : symptoms) {
        const Activity &activity = *key.first;
        const double share = *symptom.evidence->figures.share;
        // A replica that lags hides only the newest posts.
        const bool mayBeLag = activity.isOutage && symptom.evidence->users.areRefused == true &&
                              symptom.evidence->users.needs->contains(u"replica"_s);
        // The first reading of an outage also has successes from before it.
        const bool lacksPrimary = activity.isOutage && activity.row.contains(u"probes") &&
                                  symptom.code == Code::ActivityFailing &&
                                  std::ranges::any_of(findings.proposed, [](const ProposedFinding &each) {
                                      return each.finding.code == Code::DatabaseNoPrimary;
                                  });
        // If half of the users fail, the few attempts of a small site are now and then mostly theirs.
        const double most = symptom.evidence->users.proxyStatus
                                ? std::clamp(0.5 + 1.5 / std::sqrt(1 + *symptom.evidence->figures.attempts), 0.55, 0.75)
                                : 0.55;
        const bool isMost = (share > most && !mayBeLag) || lacksPrimary;
        if (symptom.code == Code::ActivityFailing) {
            symptom.evidence.edit().users.doMostFail = isMost;
            passOnPart(symptom, findings);
            nameLoneWay(ledger, activity, symptom.evidence.edit());
        }
        findings.add(isMost && activity.isEssential ? Severity::Critical : Severity::Warning, symptom.code,
                     symptom.targets, symptom.evidence);
        const bool isSingle =
            symptom.evidence->users.isByCanary && *symptom.evidence->figures.attempts < input.attempts;
        if (isSingle || symptom.certainty == Finding::Certainty::Tentative)
            findings.proposed.back().finding.certainty = Finding::Certainty::Tentative;
    }
}

} // namespace rollcall
