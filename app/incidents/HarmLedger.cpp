// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/HarmLedger.h"

#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/PartKind.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {
namespace {

using HarmLevel = UptimeSpan::Level;
constexpr std::size_t MostHarms = 400;

bool isOfAllNodes(const FailureRun &run)
{
    return run.subject == UserOutcome::Service && run.isConfirmed && run.failed > 0;
}

/// Whether its failures may be due to the problem, although no finding says so.
bool mayBeSpoilt(const FailureRun &run, const Problem &problem, const UserImpact &impact)
{
    if (isOfAllNodes(run))
        return entryOf(problem.cause().code).stageOf == StageOf::Process;
    if (problem.cause().evidence->proxy.refusal)
        return run.refused > 0 && activityNamed(run.subject);
    const Activity *lost = problem.cause().evidence->users.proxyStatus ? activityOf(problem.cause()) : nullptr;
    const bool cameWithIt = run.isConfirmed && run.from >= problem.since.toMSecsSinceEpoch() - 120'000;
    const bool isOfItsOutage = lost && lost->isOutage && cameWithIt;
    const bool isLoggedWithPart = run.isOnlyLogged && problem.part;
    const bool hitsAllRequests = impact.lacking == UserOutcome::Database || problem.find(Code::ErrorsHigh);
    const bool isGeneral = isOfItsOutage || isLoggedWithPart || hitsAllRequests;
    return isGeneral && std::ranges::any_of(activityWays(), [&](const ActivityWay &way) {
               const PartKind *part = problem.part;
               const bool mayNeedPart = !part || way.needs.contains(part->id) || way.needs.contains(part->replaces);
               return way.activity->id == run.subject && mayNeedPart;
           });
}

qint64 countOf(const UserOutcome &outcome)
{
    return qint64(std::min(outcome.lost(), 1e12));
}

/// Whether the requests failed while the incident harmed them, or something that all users need.
bool isDuring(const Incident &incident, const UserOutcome &outcome, qint64 interval)
{
    bool hasBegun = false;
    bool goesOn = false;
    for (const Harm &each : incident.harms) {
        const Activity *activity = activityNamed(each.subject);
        const bool isItsStart =
            outcome.subject == UserOutcome::Other && activity && activity->row.contains(u"onlyRuns");
        // No node counts the requests that do not reach it.
        const bool isUnseen = each.subject == UserOutcome::Service && outcome.witness == UserOutcome::Witness::Metrics;
        const bool concernsIt =
            each.subject == outcome.subject || isItsStart || FailureRun{.subject = each.subject}.isVital();
        if (each.subject.isEmpty() || isUnseen || !concernsIt)
            continue;
        hasBegun |= each.span.from < outcome.to + interval;
        goesOn |= each.span.to > outcome.from - interval;
    }
    return hasBegun && goesOn && outcome.witness != UserOutcome::Witness::Log;
}

} // namespace

void HarmLedger::interrupt(TimePoint since)
{
    *this = {};
    m_witnesses = Witnesses(since);
}

void HarmLedger::take(const ClusterState &state)
{
    m_now = state.utc.toMSecsSinceEpoch();
    m_interval = state.file->interval.count();
    m_product = state.file->product;
    const bool isOwnWay = isOnlyOwnWayBroken(state);
    if (isOwnWay)
        m_runs.retract(UserOutcome::Service);
    for (const UserOutcome &outcome : m_witnesses.take(state)) {
        if (isOwnWay && outcome.subject == UserOutcome::Service)
            continue;
        const qint64 run = m_runs.add(outcome, m_interval);
        if (!outcome.isOfRequests() || outcome.lost() == 0)
            continue;
        m_losses.push_back({outcome, run});
        m_erredAt = outcome.failed > 0 && outcome.witness != UserOutcome::Witness::Log ? m_now : m_erredAt;
    }
    std::erase_if(m_losses, [this](const Loss &each) { return m_now - each.outcome.to > 900'000 + 2 * m_interval; });
    m_runs.forgetOld(m_now);
    std::erase_if(m_claims, [this](const auto &each) {
        return !std::ranges::binary_search(m_runs.all(), each.first, {}, &FailureRun::id);
    });
}

void HarmLedger::rekey(const QString &from, const QString &to)
{
    for (auto &[id, claim] : m_claims)
        claim.key = claim.key == from ? to : claim.key;
    for (Loss &loss : m_losses)
        loss.key = loss.key == from ? to : loss.key;
}

qint64 HarmLedger::lastFailureOf(const Problem &problem) const
{
    const QStringList named =
        entryOf(problem.cause().code).scope == Scope::Proxy ? QStringList{UserOutcome::Service} : problem.activities();
    qint64 last = named.isEmpty() ? m_erredAt : 0;
    for (const FailureRun &run : m_runs.all())
        last = named.isEmpty() || named.contains(run.subject) ? std::max(last, run.to) : last;
    return last;
}

qint64 HarmLedger::allAwaySince() const
{
    const auto found = std::ranges::find_if(m_runs.all(), [this](const FailureRun &each) {
        return isOfAllNodes(each) && m_now - each.to < 2 * m_interval;
    });
    return found == m_runs.all().end() ? 0 : found->from;
}

UptimeSpan HarmLedger::spanOf(const FailureRun &run, UptimeSpan::Level level) const
{
    UptimeSpan span{run.from, run.to, level};
    const bool isServiceDown = run.subject == UserOutcome::Service && level == HarmLevel::Outage;
    for (const Activity &each : allActivities()) {
        if (each.id == run.subject || (each.product == m_product && isServiceDown))
            span.failing << each.id;
        if (each.id == run.subject)
            span.seen << each.id;
    }
    return span;
}

void HarmLedger::claimRun(const FailureRun &run, Claim wanted, qint64 since)
{
    const auto known = m_claims.find(run.id);
    if (known == m_claims.end()) {
        // Logs are read seldom, and refusals take long to prove a fault.
        const bool isFoundLate = run.isOnlyLogged || (wanted.namedAt == 0 && run.refused > run.failed + run.givenUp);
        if (run.to >= since - (isFoundLate ? 600'000 : 4 * m_interval))
            m_claims[run.id] = std::move(wanted);
        return;
    }
    Claim &claim = known->second;
    const bool isFresh = run.isOpen() && run.to > since - 2 * m_interval;
    const bool isOnlyGuessed = claim.namedAt == 0 && claim.claimedAt > m_now - m_interval;
    if (claim.key == wanted.key) {
        claim.namedAt = std::max(claim.namedAt, wanted.namedAt);
        claim.claimedAt = m_now;
        claim.isOutage |= wanted.isOutage && m_now - run.to < 4 * m_interval;
    } else if (wanted.namedAt > 0 && isFresh && isOnlyGuessed) {
        m_revoked.push_back(std::exchange(claim, std::move(wanted)));
    } else if (isFresh && run.to > (wanted.namedAt > 0 ? claim.namedAt : claim.claimedAt) +
                                       m_interval) { // it outlasts its first cause
        wanted.notBefore = std::max(claim.written ? claim.written->span.to : 0, since - 2 * m_interval);
        claim = std::move(wanted);
    }
}

void HarmLedger::claim(Incident &incident, const Problem &problem, const UserImpact &impact, qint64 notBefore)
{
    const QStringList named = problem.activities() << impact.lacking;
    const qint64 since = std::min(m_now, problem.cause().since.toMSecsSinceEpoch());
    for (const FailureRun &run : m_runs.all()) {
        if (run.excusedAt > 0 && run.excusedAt < since - m_interval && !m_claims.contains(run.id))
            continue;
        // A new watch may not recognise what the last one has proven.
        const bool goesOn =
            run.isOpen() && run.subject == UserOutcome::Service &&
            std::ranges::any_of(incident.harms, [&run](const Harm &each) {
                return each.isOpen && each.subject == run.subject && each.span.level == HarmLevel::Outage;
            });
        // With few attempts, one node's failures may be all that a reading has.
        const bool isOfEveryone = impact.level == UserImpact::Level::Outage || run.failed >= 20 || isOfAllNodes(run);
        const bool looksLikeOutage = run.isMost && run.isVital() && !run.isOnlyLogged;
        const bool isOutage = looksLikeOutage && (isOfEveryone || goesOn);
        const bool isNamed = named.contains(run.subject) || goesOn;
        if (isNamed || mayBeSpoilt(run, problem, impact))
            claimRun(run, {incident.key, notBefore, isNamed ? m_now : 0, isOutage, m_now}, since);
    }
    // These findings are made of server errors, also where they are too few for a run.
    const bool isOfErrors = problem.find(Code::ErrorsHigh) || problem.find(Code::ActivityFailing);
    for (Loss &loss : m_losses) {
        const bool isRecentError = loss.outcome.failed > 0 && loss.outcome.to > m_now - 3 * m_interval &&
                                   loss.outcome.witness != UserOutcome::Witness::Log;
        const bool isUnclaimed = loss.key.isEmpty() && !m_claims.contains(loss.run);
        if (isOfErrors && isRecentError && isUnclaimed) {
            loss.key = incident.key;
            incident.failedRequests += countOf(loss.outcome);
        }
    }
    settle(incident, true);
    dateByFindings(incident, problem, impact);
}

/// For what no outcome shows, such as slowness or a split.
void HarmLedger::dateByFindings(Incident &incident, const Problem &problem, const UserImpact &impact) const
{
    UptimeSpan span{m_now, m_now, impact.level == UserImpact::Level::Outage ? HarmLevel::Outage : HarmLevel::Degraded};
    for (const QJsonValue row : impact.activities) {
        if (row[u"state"] == "slow"_L1 || row[u"state"] == "failing"_L1)
            (row[u"state"] == "slow"_L1 ? span.slow : span.failing) << row[u"id"].toString();
    }
    span.seen = span.failing + span.slow;
    if (impact.lacking == UserOutcome::Service && span.level == HarmLevel::Outage)
        span.failing = spanOf({.subject = impact.lacking}, span.level).failing;
    const bool isMeasured =
        problem.cause().evidence->users.wait != true &&
        std::ranges::any_of(incident.harms, [](const Harm &each) { return !each.subject.isEmpty(); });
    if (isMeasured) {
        std::erase_if(incident.harms, [](const Harm &each) {
            return each.subject.isEmpty() && each.isOpen && each.span.slow.isEmpty();
        });
        span = {m_now, m_now, HarmLevel::Degraded, false, {}, {}, span.slow};
    }
    const auto open =
        std::ranges::find_if(incident.harms, [](const Harm &each) { return each.subject.isEmpty() && each.isOpen; });
    const bool isFelt = impact.isFelt() && (!isMeasured || !span.slow.isEmpty());
    if (open != incident.harms.end()) {
        open->isOpen = isFelt && (incident.harms.size() >= MostHarms ||
                                  std::tie(span.level, span.failing, span.slow) ==
                                      std::tie(open->span.level, open->span.failing, open->span.slow));
        if (open->isOpen)
            return;
    }
    if (incident.problem.isEmpty())
        span.from = incident.openedAt.toMSecsSinceEpoch();
    if (isFelt && problem.severity > Severity::Unknown)
        incident.harms.push_back({span});
}

void HarmLedger::write(Incident &incident, const FailureRun &run, Claim &claim) const
{
    Harm harm{spanOf(run, claim.isOutage ? HarmLevel::Outage : HarmLevel::Degraded), run.subject, run.endedAt,
              run.isOpen(), run.isOnlyLogged && run.isVital()};
    harm.span.from = std::clamp(claim.notBefore, run.from, run.to);
    const std::optional<Harm> before = std::exchange(claim.written, harm);
    std::erase_if(incident.harms, [&before](const Harm &each) {
        return before && each.subject == before->subject && each.span == before->span;
    });
    if (run.endedAt == run.doubtFrom) // retracted
        return incident.problem.impact.reset();
    for (Harm &earlier : incident.harms) { // that of the last watch goes on in this one
        const bool isLeftOpen = earlier.isOpen && earlier.subject == run.subject && earlier.span.to < run.from;
        if (!before && isLeftOpen && earlier.span.level <= harm.span.level) {
            earlier.isOpen = false;
            earlier.span.to = run.from - earlier.span.to < 4 * m_interval ? run.from : earlier.span.to;
        }
    }
    if (incident.harms.size() < MostHarms || claim.isOutage)
        incident.harms.push_back(std::move(harm));
}

/// Requests go to the incident that has claimed their run, or else to the first one during which they failed.
void HarmLedger::countLosses(Incident &incident)
{
    for (Loss &loss : m_losses) {
        const auto found = m_claims.find(loss.run);
        const Claim *claim = found == m_claims.end() ? nullptr : &found->second;
        const bool isClaimed = claim && claim->key == incident.key;
        const bool isOfOtherClaim = claim && !isClaimed && loss.outcome.to > claim->notBefore;
        if (loss.key.isEmpty() &&
            (claim ? isClaimed && loss.outcome.to > claim->notBefore : isDuring(incident, loss.outcome, m_interval))) {
            loss.key = incident.key;
            incident.failedRequests += countOf(loss.outcome);
        } else if (loss.key == incident.key && isOfOtherClaim && !loss.isFinal) {
            loss.key.clear();
            incident.failedRequests -= std::min(incident.failedRequests, countOf(loss.outcome));
        }
        loss.isFinal |= isClaimed && claim->namedAt > 0 && loss.key == incident.key;
    }
}

void HarmLedger::settle(Incident &incident, bool isPresent)
{
    std::erase_if(m_revoked, [&incident](const Claim &each) {
        if (each.key == incident.key && each.written)
            std::erase_if(incident.harms, [&each](const Harm &harm) { return harm.span == each.written->span; });
        return each.key == incident.key;
    });
    for (const FailureRun &run : m_runs.all()) {
        const auto claim = m_claims.find(run.id);
        const bool isItsRun = claim != m_claims.end() && claim->second.key == incident.key;
        if (isItsRun && (run.isOuter || claim->second.isOutage))
            write(incident, run, claim->second);
    }
    countLosses(incident);
    for (Harm &harm : incident.harms) {
        if (!harm.isOpen)
            continue;
        const qint64 worked = m_runs.worksAt(harm.subject);
        if (harm.subject.isEmpty()) {
            const bool isUnbroken = m_now - harm.span.to < 120'000 + 2 * m_interval || isPresent;
            harm.span.to = isUnbroken ? std::max(m_now, harm.span.to) : harm.span.to;
            harm.isOpen = isPresent;
        } else if (worked > harm.span.to) {
            harm.isOpen = false;
        } else if (const Activity *activity = activityNamed(harm.subject);
                   !activity || activity->isEssential || isPresent) {
            harm.unknownUntil = std::min(m_now, harm.span.to + 86'400'000);
        }
    }
}

} // namespace rollcall
