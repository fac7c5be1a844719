// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/UserImpact.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/outcomes/UserOutcome.h"
#include "health/findings/proxy/UserPath.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Databases.h"
#include "health/model/Entry.h"
#include "health/model/KnownCauses.h"
#include "health/model/PartSubject.h"
#include "health/model/SiteShape.h"
#include "health/model/Sources.h"
#include "health/tracking/UserTraffic.h"
#include "health/wording/ActivityWording.h"
#include "health/wording/Regression.h"
#include "health/wording/summary/ActivityStates.h"
#include "health/wording/summary/Doubts.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

using ImpactLevel = UserImpact::Level;

/// Whether users may suffer from it in a way that the nodes' counters do not show.
bool escapesCounters(const Finding &finding)
{
    if (finding.severity < Severity::Warning || isForecast(finding))
        return false;
    const bool showsInCounters = familyOf(finding.code) == Family::Consistency || finding.code == Code::NodeUnreachable;
    return hasTrait(finding.code, Trait::Uncounted) || (finding.severity == Severity::Critical && !showsInCounters);
}

/// Whether the log shows that the database answers, and only refuses one statement.
bool isOfOneStatement(const Finding &finding)
{
    const KnownCause *known = knownCause(*finding.evidence->log->evidence->logged.known);
    return known && known->kind == u"statement";
}

bool isOutageOfUsers(const Finding &loss)
{
    return loss.evidence->users.doMostFail == true && activityOf(loss)->isOutage;
}

/// Whether users' requests, which used to come, have not been seen to succeed since the public address began to fail.
bool haveUsersStopped(const ClusterState &state, const Reachability &proxy)
{
    if (!state.activities || proxy.isLive() || !proxy.lastContactUtc.isValid())
        return false;
    std::optional<TimePoint> workedAt;
    for (const WayReading &each : state.activities->ways)
        workedAt = std::max(workedAt, each.way->activity->isEssential ? each.workedAt : std::nullopt);
    const Milliseconds reading = 3 * state.file->interval / 2;
    const bool workedUntilThen =
        workedAt > proxy.lastAnswer - std::chrono::minutes(2) && workedAt < proxy.silentSince + reading;
    return workedUntilThen && (state.at - *workedAt > 2 * reading ||
                               std::ranges::any_of(state.activities->ways, &WayReading::hasFallenSilent));
}

/// Whether nothing gets to the nodes through the public address.
bool closesPublicAddress(const ClusterState &state, const Finding &finding)
{
    if (finding.targets.size() != 1 || !isPublicAddress(*state.file, finding.targets.front()))
        return false;
    // Other computers may trust what this one does not, and browsers fetch a missing intermediate certificate.
    if (finding.code == Code::TlsUntrusted)
        return haveUsersStopped(state, state.target(finding.targets.front()).facts.reachability);
    if (finding.code == Code::TlsName) // no client accepts that, but a name that never worked may be a typing error
        return state.target(finding.targets.front()).facts.reachability.lastContactUtc.isValid();
    const Evidence &evidence = *finding.evidence;
    const bool hasOnlyStranger = finding.code == Code::ProxyStranger && !evidence.figures.share;
    const bool leadsElsewhere = evidence.answer.isOtherSite || evidence.answer.redirectsToItself || hasOnlyStranger;
    const bool hasExpired =
        finding.code == Code::TlsExpires && finding.severity == Severity::Critical && !isForecast(finding);
    return finding.code == Code::ProxyUnreachable || leadsElsewhere || hasExpired;
}

TimePoint beginningOf(const ClusterState &state, const Finding &finding)
{
    return state.at - Milliseconds(finding.since.msecsTo(state.utc));
}

class ImpactJudge
{
public:
    const std::vector<ActivityState> activities;

    /// `findings`: those of the state, or of one of its problems.
    ImpactJudge(const ClusterState &state, const std::vector<Finding> &findings, const Wording &wording)
        : activities(activitiesOf(state)),
          m_state(state),
          m_findings(findings),
          m_phrases(wording.language(), state.file.get())
    {
        const std::vector<Finding> drained = Regression::drainedIn(state.confirmedFindings());
        std::erase_if(m_findings, [&drained](const Finding &each) { return Regression::isOutOfReach(each, drained); });
        for (const TargetStatePtr &target : state.targets) {
            if (countsForUsers(*state.file, target->id))
                count(target->facts);
            else if (target->settings.isNode()) // no counter shows a job that never runs
                m_mayLoseRequests |= !target->facts.reachability.isLive();
        }
        if (state.activities && state.activities->log && m_counting == 0)
            countLogged(*state.activities->log);
    }

    UserImpact judge() const
    {
        if (m_state.isOffline || m_state.isPaused)
            return say(ImpactLevel::Unknown,
                       QT_TRANSLATE_NOOP("Wording", "The impact on users is unknown: nothing is being checked."));
        if (std::optional<UserImpact> total = ofNodes())
            return *total;
        if (const Finding *stop = find(Code::UpgradeStopped); stop && stop->evidence->work.cutsOff)
            return say(ImpactLevel::Outage, QT_TRANSLATE_NOOP("Wording", "Users are cut off."), 1);
        const std::optional<UserImpact> atProxy = ofProxy();
        std::optional<UserImpact> atNodes = ofCounters();
        const Finding *loss = leadingLoss({&m_findings});
        const bool isShortOfOutage = atNodes && atNodes->level < ImpactLevel::Outage;
        const bool refinesCounters = loss && isOfActivity(loss->code) && isShortOfOutage;
        if (refinesCounters || (loss && !atNodes))
            atNodes = ofActivity(*loss);
        if (isDatabaseLost()) {
            if (!atNodes || atNodes->level < ImpactLevel::Outage)
                atNodes = say(ImpactLevel::Outage,
                              QT_TRANSLATE_NOOP("Wording", "The service is down: no node can write to the database."),
                              share());
            atNodes->lacking = UserOutcome::Database;
        }
        if (atProxy && (!atNodes || std::pair(atProxy->level, atProxy->failedShare.value_or(1)) >
                                        std::pair(atNodes->level, atNodes->failedShare.value_or(0))))
            return *atProxy;
        if (atNodes)
            return *atNodes;
        if (std::ranges::any_of(m_findings, [](const Finding &each) {
                return each.evidence->answer.isFromNodes && !each.evidence->answer.isPerClient;
            }))
            return say(ImpactLevel::Degraded, QT_TRANSLATE_NOOP("Wording", "Some users are refused with HTTP 429."));
        for (const Finding &finding : m_findings) {
            if (const Evidence &evidence = *finding.evidence;
                evidence.logged.isStanding && !evidence.logged.isPast && evidence.answer.status)
                return say(ImpactLevel::Degraded,
                           QT_TRANSLATE_NOOP("Wording", "Users get errors: the logs show failed requests."));
            if (finding.evidence->users.wait == true && !finding.isPlanned)
                return say(ImpactLevel::Degraded,
                           QT_TRANSLATE_NOOP("Wording", "Some test requests to the users' address are slow."));
            if (finding.code == Code::ClusterSplit && finding.isPlanned)
                continue; // a node under work may have no users
            if (const char *text = entryOf(finding.code).hardship)
                return say(ImpactLevel::Degraded, text, share());
        }
        if (doWrongAnswersReachUsers())
            return say(ImpactLevel::Degraded,
                       QT_TRANSLATE_NOOP("Wording", "Some test requests to the users' address get a wrong answer."));
        if (const Finding *held = find(Code::UpgradeHeld); held && !held->targets.empty())
            return {ImpactLevel::Unknown, share(),
                    FindingText(m_phrases, *held, held->targets, 3)
                        .say({held->evidence->work.isDrained
                                  ? QT_TRANSLATE_NOOP("Wording", "The proxy sends no new requests to {nodes}.")
                                  : QT_TRANSLATE_NOOP("Wording", "Any users who reach {nodes} may be affected.")})};
        return withoutFailures();
    }

private:
    /// In a watch, one missed answer does not take a node away.
    bool hasMissedOnce(const Reachability &way) const
    {
        return m_state.confirmed && way.kind == Reachability::Kind::Doubtful;
    }

    void count(const TargetFacts &facts)
    {
        ++m_serving;
        const Reachability &reachability = facts.reachability;
        // A proxy passes a refused connection on to the next node, but waits for one that hangs, and trusts a stranger.
        m_mayLoseRequests |= reachability.isLive() ? !isUrlWell(facts) : reachability.failure == NetFailure::Timeout;
        if (!reachability.isLive() && !hasMissedOnce(reachability)) {
            ++m_away;
            m_awayAt = std::max(m_awayAt, reachability.silentSince);
            m_refusing += reachability.failure == NetFailure::Refused ? 1 : 0;
            return;
        }
        if (const DeliveryFact *fact = current(facts.delivery);
            fact && !fact->deliveries.empty() && std::ranges::all_of(fact->deliveries, [](const Delivery &each) {
                return each.sent > 0 && each.lostInARow == 0;
            }))
            ++m_delivering;
        if (!facts.traffic || (!current(facts.metrics) && !facts.traffic->isHigh()))
            return;
        ++m_counting;
        m_requests.count += facts.traffic->recent().count;
        m_requests.failed += facts.traffic->recent().failed;
        m_isAnyHigh = m_isAnyHigh || facts.traffic->isHigh();
    }

    void countLogged(const WitnessReadings &log)
    {
        m_counting = m_serving - m_away;
        m_isFromLog = true;
        for (const WayReading &each : log.ways) {
            m_loggedSuccess = std::max(m_loggedSuccess, each.lastSuccess);
            if (each.perMinute == 0 && each.workedAt < m_state.at - std::chrono::minutes(5))
                continue;
            m_requests.count += each.recent.count();
            m_requests.failed += each.failing.isProven ? each.recent.failed() : each.recent.broken;
        }
    }

    /// Users also notice what is planned, or what the cluster file calls harmless.
    const Finding *find(Code code) const
    {
        const auto found = std::ranges::find(m_findings, code, &Finding::code);
        return found == m_findings.end() ? nullptr : &*found;
    }

    std::optional<double> share() const
    {
        return m_requests.count >= UserTraffic::FewestRequests ? std::optional(m_requests.failed / m_requests.count)
                                                               : std::nullopt;
    }

    bool isProxyServing() const
    {
        if (!m_state.file->hasProxy() || m_state.targets.empty())
            return false;
        const TargetFacts &facts = m_state.target(m_state.file->proxyId()).facts;
        return facts.reachability.isLive() && isUrlWell(facts) && !find(Code::ProxyError);
    }

    bool doWrongAnswersReachUsers() const
    {
        if (!m_mayLoseRequests || !m_state.file->hasProxy() || !find(Code::AnswerUnexpected))
            return false;
        const auto &uses = m_state.target(m_state.file->proxyId()).facts.parts;
        return uses.contains(u"proxy"_s) && m_state.at - uses[u"proxy"_s].failedAt < 8 * m_state.file->interval;
    }

    UserImpact say(ImpactLevel level, const char *text, std::optional<double> failed = {}) const
    {
        const ProductProfile &profile = profileOf(m_state.file->product);
        const QString product =
            profile.isAnyServer ? m_phrases.text({QT_TRANSLATE_NOOP("Wording", "The service")}) : profile.displayName;
        return {level, failed,
                m_phrases.say({text}, {{"product", product},
                                       {"share", m_phrases.percent(failed.value_or(0))},
                                       {"failed", m_phrases.figure(m_requests.failed)},
                                       {"count", m_phrases.figure(m_requests.count)}})};
    }

    UserImpact withoutService(const char *text, std::optional<double> failed = {}) const
    {
        UserImpact impact = say(ImpactLevel::Outage, text, failed);
        impact.lacking = UserOutcome::Service;
        return impact;
    }

    std::optional<UserImpact> ofNodes() const
    {
        const auto mayServe = [this](const TargetStatePtr &each) {
            const Reachability &way = each->facts.reachability;
            const bool isShut =
                way.failure == NetFailure::Refused || isAcceptingInSilence(way) || isBehindDeadEnd(each->facts);
            return countsForUsers(*m_state.file, each->id) && (!isShut || hasMissedOnce(way));
        };
        const auto isOfAway = [this](const Finding &each) {
            const bool isOfAnswer = familyOf(each.code) == Family::Nodes || familyOf(each.code) == Family::Answers ||
                                    familyOf(each.code) == Family::Components;
            const bool isOfNode = !each.targets.empty() && m_state.file->isNode(each.targets.front());
            return isOfNodeThatIsAway(each) || (isOfAnswer && isOfNode);
        };
        const bool hasProxyServedSince =
            isProxyServing() && m_state.target(m_state.file->proxyId()).facts.reachability.lastAnswer >= m_awayAt;
        const bool areAllShut = m_serving > 0 && std::ranges::none_of(m_state.targets, mayServe);
        if (!areAllShut || hasProxyServedSince || std::ranges::none_of(m_findings, isOfAway))
            return std::nullopt;
        // What refuses there may only be the web server in front.
        if (isLoneAddress(*m_state.file))
            return withoutService(
                QT_TRANSLATE_NOOP("Wording", "The users' address does not answer from this computer."), 1);
        return withoutService(m_refusing == m_serving
                                  ? QT_TRANSLATE_NOOP("Wording", "{product} is down: every node refuses connections.")
                                  : QT_TRANSLATE_NOOP("Wording", "{product} is down: no node answers."),
                              1);
    }

    /// The primary is gone, or all nodes say that they lack it, and no user has been seen to write since.
    bool isDatabaseLost() const
    {
        const auto lost = std::ranges::find_if(m_findings, [this](const Finding &each) {
            const bool isOfDatabase = each.code == Code::ComponentFailed && each.severity == Severity::Critical &&
                                      PartSubject::of(each).failing() == partNamed(UserOutcome::Database);
            const bool isEverywhere = each.targets.size() + m_away >= m_serving || find(Code::DatabaseNoPrimary);
            return isOfDatabase && isEverywhere && !isOfOneStatement(each);
        });
        // While the primary answers, the health check may fail at something that users' posts do not need.
        const TargetState *primary = primaryOf(m_state);
        const bool mayWrite = primary && primary->facts.reachability.isLive() && !find(Code::DatabaseNoPrimary);
        return lost != m_findings.end() && std::ranges::none_of(activities, [&](const ActivityState &each) {
                   const bool isSound =
                       each.level <= ActivityState::Level::Ok && each.lack != ActivityState::Lack::Successes;
                   const bool writes = each.type->isOutage && each.type->row.contains(u"probes");
                   const int margin = mayWrite && isSound ? -2 : 2;
                   return writes && each.lastSuccessRead.isValid() &&
                          each.lastSuccessRead > std::max(lost->since.addMSecs(margin * m_state.file->interval.count()),
                                                          m_state.utc.addMSecs(-2 * m_state.file->interval.count()));
               });
    }

    std::optional<UserImpact> ofProxy() const
    {
        if (const Finding *error = find(Code::ProxyError)) {
            const double failed = error->evidence->figures.share.valueOr(1);
            // These few requests are counted from the first failure, which overstates the share.
            const auto hanging = std::size_t(error->evidence->proxy.hanging->size());
            UserImpact impact = withoutService(
                QT_TRANSLATE_NOOP("Wording", "{share} of test requests to the users' address fail."), failed);
            if (failed < 0.75 || (hanging > 0 && 2 * hanging <= m_serving))
                impact.level = ImpactLevel::Degraded;
            return impact;
        }
        const auto closed = std::ranges::find_if(m_findings, std::bind_front(closesPublicAddress, std::cref(m_state)));
        if (closed == m_findings.end() || isOnlyOwnWayBroken(m_state))
            return std::nullopt;
        if (closed->evidence->answer.redirectsToItself)
            return withoutService(QT_TRANSLATE_NOOP("Wording", "The users' address redirects to itself."));
        if (closed->code == Code::TlsName)
            return withoutService(QT_TRANSLATE_NOOP(
                "Wording", "Users cannot connect: the certificate of their address is for another name."));
        if (closed->code == Code::TlsUntrusted)
            return withoutService(
                QT_TRANSLATE_NOOP("Wording", "Users' requests have stopped since TLS began to fail at their address."));
        return withoutService(
            closed->code == Code::ProxyUnreachable
                ? QT_TRANSLATE_NOOP("Wording", "The users' address does not answer from this computer.")
            : closed->code == Code::TlsExpires
                ? QT_TRANSLATE_NOOP("Wording", "Users cannot connect: the certificate of their address has expired.")
                : QT_TRANSLATE_NOOP("Wording", "The users' address leads to another site."));
    }

    std::optional<UserImpact> ofCounters() const
    {
        const Finding *errors = find(Code::ErrorsHigh);
        if (!errors || !m_isAnyHigh)
            return std::nullopt;
        const double failed = m_requests.failed / m_requests.count;
        const bool isEverywhere = errors->targets.size() + m_away >= m_serving;
        return say(failed >= 0.5 || (isEverywhere && errors->severity == Severity::Critical) ? ImpactLevel::Outage
                                                                                             : ImpactLevel::Degraded,
                   QT_TRANSLATE_NOOP("Wording", "Users get errors: {failed} of the last {count} requests failed."),
                   failed);
    }

    UserImpact ofActivity(const Finding &loss) const
    {
        QString clause = activityLoss(m_phrases, loss);
        if (isOfActivity(loss.code)) {
            const FindingText text(m_phrases, loss, loss.targets, 3);
            clause = text.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
                              {{"clause", activityLossOnNodes(text)}, {"why", activityFigures(text)}});
        }
        return {isOutageOfUsers(loss) ? ImpactLevel::Outage : ImpactLevel::Degraded, share(),
                m_phrases.sentence({clause})};
    }

    /// What the sum of all requests does not show.
    std::optional<UserImpact> doubtOfActivities() const
    {
        for (const ActivityState &each : activities) {
            const bool struggles = each.failedShare > 0.1 || (each.meanMs > 1000 && !each.type->isTransfer);
            const bool matters = each.type->isOutage || (each.perMinute > 0 && struggles);
            if (each.level > ActivityState::Level::Ok || (each.lack == ActivityState::Lack::Successes && matters))
                return UserImpact{
                    ImpactLevel::Unknown, share(),
                    m_phrases.say(
                        {QT_TRANSLATE_NOOP(
                            "Wording", "The impact on users is unknown: “{activity}” has not worked as usual lately.")},
                        {{"activity", m_phrases.text({each.type->title.constData()})}})};
        }
        if (activities.size() == 1 && activities.front().lack == ActivityState::Lack::Proof)
            return say(ImpactLevel::Unknown,
                       m_requests.failed > 0
                           ? QT_TRANSLATE_NOOP("Wording",
                                               "No rise in failed requests was seen, but users may still be affected.")
                           : QT_TRANSLATE_NOOP("Wording", "The impact on users is unknown: there are no mediation "
                                                          "errors, but a backend's errors are not counted."));
        return std::nullopt;
    }

    UserImpact withoutFailures() const
    {
        if (const QString doubt = m_isAnyHigh ? QString() : doubtClause(m_state, m_phrases); !doubt.isEmpty())
            return {ImpactLevel::Unknown, share(), m_phrases.sentence({doubt})};
        const std::size_t live = m_serving - m_away;
        const bool isCounted = m_counting == live && share();
        if (!isCounted && (live == 0 || m_delivering < live))
            return say(ImpactLevel::Unknown,
                       live > 0 && m_counting == live
                           ? QT_TRANSLATE_NOOP("Wording",
                                               "The impact on users is unknown: too few requests were seen for a rate.")
                           : QT_TRANSLATE_NOOP("Wording",
                                               "The impact on users is unknown: not every node reports its requests."));
        if (m_isAnyHigh && m_requests.failed >= UserTraffic::FewestRequests)
            return say(ImpactLevel::Unknown,
                       QT_TRANSLATE_NOOP("Wording",
                                         "Requests have failed; the next readings will show whether they still do."),
                       share());
        if (m_isAnyHigh)
            return say(
                ImpactLevel::Unknown,
                QT_TRANSLATE_NOOP("Wording",
                                  "{failed} of the last {count} requests failed, too few to tell the impact on users."),
                share());
        if (const std::optional<UserImpact> doubt = doubtOfActivities())
            return *doubt;
        const bool isOneErring = isCounted && m_requests.failed > 0 && find(Code::ErrorsAbovePeers);
        if (m_mayLoseRequests || (m_away > 0 && !isProxyServing()) ||
            std::ranges::any_of(
                m_findings, [this](const Finding &each) { return escapesCounters(each) && !isOfNodeThatIsAway(each); }))
            return say(ImpactLevel::Unknown,
                       isOneErring
                           ? QT_TRANSLATE_NOOP("Wording",
                                               "Users may be affected: {failed} of the last {count} requests failed.")
                           : QT_TRANSLATE_NOOP("Wording",
                                               "No rise in failed requests was seen, but users may still be affected."),
                       share());
        // Requests that cannot arrive are in no log. Two minutes allow for a log that is written and read late.
        const auto lull = std::chrono::floor<Milliseconds>(m_state.at - m_loggedSuccess.value_or(m_state.at));
        if (lull > std::chrono::minutes(2) + m_state.file->interval)
            return {ImpactLevel::Unknown, share(),
                    m_phrases.say({QT_TRANSLATE_NOOP("Wording", "The impact on users is unknown: the access log shows "
                                                                "their last success {time} ago.")},
                                  {{"time", m_phrases.duration(lull)}})};
        return say(
            ImpactLevel::None,
            isCounted && m_isFromLog
                ? QT_TRANSLATE_NOOP(
                      "Wording",
                      "Users are being served: {failed} of the last {count} attempts at known activities failed.")
            : isCounted
                ? QT_TRANSLATE_NOOP("Wording", "Users are being served: {failed} of the last {count} requests failed.")
                : QT_TRANSLATE_NOOP("Wording", "Users are being served: test messages arrive on every node."),
            share());
    }

    bool isOfNodeThatIsAway(const Finding &finding) const
    {
        return finding.targets.size() == 1 && m_state.file->isNode(finding.targets.front()) &&
               !m_state.target(finding.targets.front()).facts.reachability.isLive();
    }

    const ClusterState &m_state;
    std::vector<Finding> m_findings;
    const Phrases m_phrases;
    UserRequests m_requests;
    TimePoint m_awayAt = TimePoint::min();    ///< of the node that went last
    std::optional<TimePoint> m_loggedSuccess; ///< the last one
    bool m_isAnyHigh = false;
    bool m_isFromLog = false; ///< `m_requests`, which then lacks the routes of no activity
    bool m_mayLoseRequests = false;
    // Numbers of nodes that count for users.
    std::size_t m_serving = 0;
    std::size_t m_away = 0;
    std::size_t m_refusing = 0;
    std::size_t m_counting = 0;
    std::size_t m_delivering = 0;
};

std::vector<ActivityState> withOutage(std::vector<ActivityState> activities, const UserImpact &impact)
{
    if (impact.level != ImpactLevel::Outage || impact.lacking != UserOutcome::Service)
        return activities;
    for (ActivityState &each : activities) {
        if (each.level == ActivityState::Level::Failing)
            continue;
        each.level = each.type->isOutage ? ActivityState::Level::Failing : ActivityState::Level::Unknown;
        each.state = each.type->isOutage ? State::Critical : State::Unknown;
        each.failedShare = each.meanMs = std::nullopt; // they are from before
    }
    return activities;
}

} // namespace

std::vector<ActivityState> feltActivitiesOf(const ClusterState &state)
{
    const std::vector<Finding> &findings = state.confirmedFindings();
    return findings.empty() ? activitiesOf(state)
                            : withOutage(activitiesOf(state), ImpactJudge(state, findings, {}).judge());
}

const Finding *leadingLoss(std::initializer_list<const std::vector<Finding> *> lists)
{
    const auto place = [](const Finding &each) {
        const Activity *activity = activityOf(each);
        const bool isMost = each.evidence->users.doMostFail == true;
        return std::tuple(!isOutageOfUsers(each), !(isMost && activity->isEssential), each.code == Code::ActivitySlow,
                          !isOfActivity(each.code), each.since, !activity->isOutage, activity);
    };
    const Finding *leading = nullptr;
    for (const std::vector<Finding> *findings : lists) {
        for (const Finding &each : *findings) {
            if (const Activity *activity = activityOf(each);
                activity && !activity->failing.isEmpty() && (!leading || place(each) < place(*leading)))
                leading = &each;
        }
    }
    return leading;
}

UserImpact userImpactOf(const ClusterState &state, const Wording &wording)
{
    const ImpactJudge judge(state, state.confirmedFindings(), wording);
    UserImpact impact = judge.judge();
    impact.activities = toJson(withOutage(judge.activities, impact));
    return impact;
}

UserImpact userImpactOf(const ClusterState &state, const Problem &problem, const Wording &wording)
{
    std::vector<Finding> own = problem.roots;
    own.insert(own.end(), problem.effects.begin(), problem.effects.end());
    const auto lossesIn = [](const std::vector<Finding> &all) {
        return std::ranges::count(all, Code::ActivityFailing, &Finding::code);
    };
    if (lossesIn(own) <
        lossesIn(state.confirmedFindings())) // the sum of all requests includes those of another problem
        std::erase_if(own, [](const Finding &each) { return each.code == Code::ErrorsHigh; });
    const ImpactJudge judge(state, own, wording);
    UserImpact impact = judge.judge();
    if (!impact.isFelt()) {
        impact = ImpactJudge(state, state.confirmedFindings(), wording).judge();
        if (impact.isFelt())
            impact = {ImpactLevel::Unknown,
                      {},
                      Phrases(wording.language(), nullptr)
                          .text({QT_TRANSLATE_NOOP("Wording", "The impact of this problem on users is unknown.")})};
    }
    std::vector<ActivityState> activities = judge.activities;
    std::erase_if(activities,
                  [ids = problem.activities(), isHeld = problem.find(Code::UpgradeHeld)](const ActivityState &each) {
                      return each.level > ActivityState::Level::Ok && !ids.contains(each.type->id) && !isHeld;
                  });
    impact.activities = toJson(withOutage(std::move(activities), impact));
    return impact;
}

bool isOnlyOwnWayBroken(const ClusterState &state)
{
    return state.activities && std::ranges::any_of(state.confirmedFindings(), [&state](const Finding &each) {
               if (!closesPublicAddress(state, each))
                   return false;
               const TargetFacts &proxy = state.target(each.targets.front()).facts;
               const Outcome *last = lastResultOf(proxy);
               // A success after our last failure may only show that the fault is over.
               const bool failsDespiteAnswer = each.code == Code::ProxyStranger || each.code == Code::TlsExpires;
               const bool stillFails = last && (!last->answered() || failsDespiteAnswer);
               return stillFails &&
                      state.activities->flow.wentOn(proxy.reachability.attempts > 0 ? proxy.reachability.silentSince
                                                                                    : beginningOf(state, each),
                                                    last->at);
           });
}

bool isForecast(const Finding &finding)
{
    const bool isStillValid = finding.evidence->figures.daysLeft.valueOr(-1) >= 0 && !finding.evidence->said.reason;
    return finding.code == Code::LicenseExpires || (finding.code == Code::TlsExpires && isStillValid);
}

bool isOfFailedRequests(Code code)
{
    return Codes{Code::ActivityFailing, Code::ErrorsHigh, Code::ErrorsAbovePeers, Code::ProxyError}.contains(code);
}

} // namespace rollcall
