// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/summary/ActivityStates.h"

#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/ActivityCauses.h"
#include "health/model/PartSubject.h"
#include "health/wording/Phrases.h"
#include "health/wording/Regression.h"
#include "health/wording/summary/Doubts.h"
#include "health/wording/summary/Judgement.h"

#include <QJsonArray>
#include <QVersionNumber>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {
namespace {

using ActivityLevel = ActivityState::Level;
using ActivityLack = ActivityState::Lack;

/// What the live nodes of one product tell.
struct ProductSight
{
    bool isCounted = false;
    bool isDelivering = false;
    bool hasLogs = false;
    QStringList logFiles; ///< that are read
    int major = 0;
    std::optional<double> connections;

    void add(const TargetFacts &facts)
    {
        if (const MetricsFact *metrics = current(facts.metrics)) {
            isCounted |= !metrics->users.isEmpty() || !metrics->attempts.isEmpty();
            connections = metrics->websockets ? connections.value_or(0) + *metrics->websockets : connections;
        }
        hasLogs |= facts.logSurvey.orEmpty().status == LogFact::Status::Read;
        if (hasLogs && logFiles.size() < 2)
            logFiles = facts.logSurvey.orEmpty().files;
        if (const DeliveryFact *fact = current(facts.delivery))
            isDelivering |= std::ranges::any_of(
                fact->deliveries, [](const Delivery &each) { return each.sent > 0 && each.lostInARow == 0; });
    }
};

/// A success speaks for an hour, unless something that it needs has failed since.
bool hasWorkedLately(const ClusterState &state, const WayReading &reading)
{
    if (!reading.workedAt || state.at - *reading.workedAt > 1h)
        return false;
    const QDateTime worked = state.utc.addMSecs(-((state.at - *reading.workedAt + state.file->interval) / 1ms));
    return std::ranges::none_of(state.confirmedFindings(), [&](const Finding &each) {
        const PartKind *part =
            each.severity == Severity::Critical && each.since > worked ? PartSubject::of(each).failing() : nullptr;
        return part && (part->kind == u"proxy" || reading.way->needs.contains(part->id) ||
                        reading.way->needs.contains(part->replaces));
    });
}

bool isSeenInAccessLog(const ClusterState &state, const Activity &type)
{
    if (!state.activities || !state.activities->log || state.isOffline || state.isPaused)
        return false;
    const QJsonArray ways = type.row[u"ways"].toArray();
    return std::any_of(ways.begin(), ways.end(), [](const QJsonValue &way) { return way[u"routes"].isArray(); });
}

/// Many access logs have no times.
double secondsSpentOn(const ActivityReadings &all, const WayReading &nearest)
{
    const WayReading *counted = nearest.isLogged && all.counters ? all.counters->find(nearest.way) : nullptr;
    const Attempts &timed = (counted && nearest.recent.seconds == 0 ? *counted : nearest).recent;
    return timed.count() > 0 ? (timed.seconds + timed.failedSeconds) * nearest.recent.count() / timed.count() : 0;
}

void addCounted(const ClusterState &state, ActivityState &activity)
{
    Attempts rates;
    bool isInDoubt = std::ranges::any_of(doubtsOf(state), [&activity](const ActivityDoubt &each) {
        return each.isClear && each.reading->way->activity == activity.type;
    });
    activity.perMinute = 0;
    // Users who are said to get errors are not also said to be served.
    const bool areErrorsHigh = std::ranges::contains(state.confirmedFindings(), Code::ErrorsHigh, &Finding::code);
    for (const WayReading &each : state.activities->ways) {
        if (each.way->activity != activity.type)
            continue;
        *activity.perMinute += each.perMinute;
        isInDoubt |= each.isInDoubt &&
                     (each.perMinute > 0 || each.failing.attempts.failed() == 0 || !activity.type->isEssential);
        if (each.way->isUnproven && !each.failing.isProven) {
            activity.lack = ActivityLack::Proof;
            continue;
        }
        isInDoubt |= areErrorsHigh && each.seconds > 0 && each.recent.broken > each.recent.count() / 20;
        const double seconds = each.seconds > 0 ? each.seconds : 1e9;
        rates += {.worked = each.recent.worked / seconds,
                  .broken = each.recent.failed() / seconds,
                  .seconds = secondsSpentOn(*state.activities, each) / seconds};
        const bool hasFailedSince = each.streak.count() - each.streak.expired > 1 && !each.streak.isExcused;
        if (!each.isInDoubt && !hasFailedSince && hasWorkedLately(state, each))
            activity.level = ActivityLevel::Ok;
    }
    if (rates.count() > 0) {
        if (std::ranges::none_of(state.activities->ways, [&activity](const WayReading &each) {
                return each.hasOnlyErrors && each.way->activity == activity.type;
            }))
            activity.failedShare = rates.broken / rates.count();
        activity.meanMs = rates.seconds > 0 ? std::optional(1000 * rates.seconds / rates.count()) : std::nullopt;
        activity.lack = isInDoubt                             ? ActivityLack::Successes
                        : activity.level == ActivityLevel::Ok ? ActivityLack::Nothing
                                                              : ActivityLack::Attempts;
    }
    if (isInDoubt)
        activity.level = ActivityLevel::Unknown;
}

void addWitnesses(const ClusterState &state, const ProductSight &sight, ActivityState &activity)
{
    const Activity &type = *activity.type;
    std::optional<TimePoint> workedAt, readAt, usedAt;
    for (std::size_t i = 0; state.activities && i < state.activities->ways.size(); ++i) {
        if (const WayReading &each = state.activities->ways[i]; each.way->activity == &type && !each.way->isUnproven) {
            readAt = std::max(readAt, each.workedAt);
            usedAt = std::max(usedAt, each.lastSuccess ? each.lastSuccess : each.workedAt);
        }
    }
    bool hasCanary = type.hasConnections && sight.isDelivering;
    bool hasPassed = false, hasFailed = false;
    for (std::size_t i = 0; state.file->canary && i < state.targets.size(); ++i) {
        bool hasWorked = false;
        const Outcome *attempt = canaryAttemptAt(type, state.targets[i]->facts, hasWorked);
        hasCanary = hasCanary || attempt;
        hasFailed |= attempt && !hasWorked;
        hasPassed |= attempt && hasWorked && state.at - attempt->at < 1h;
        if (attempt && hasWorked)
            workedAt = std::max(workedAt, std::optional(attempt->at));
    }
    const QString check = type.row[u"check"].toString();
    bool isRequested = type.isOutage;
    for (std::size_t i = 0; !check.isEmpty() && i < state.targets.size(); ++i) {
        const TargetFacts &facts = state.targets[i]->facts;
        const auto seen = facts.expectations.find(check);
        isRequested |= seen != facts.expectations.end();
        if (seen == facts.expectations.end() || !seen->second.isCurrent || !facts.reachability.isLive()) {
            hasFailed |= state.targets[i]->settings.isProxy; // users come through it
            continue;
        }
        const bool holds = seen->second.value.level == ExpectationFact::Level::Holds;
        (holds ? hasPassed : hasFailed) = true;
        if (holds && state.targets[i]->settings.isProxy == state.file->hasProxy())
            workedAt = std::max(workedAt, std::optional(seen->second.at));
    }
    if (hasPassed && !hasFailed && activity.lack != ActivityLack::Successes &&
        state.confirmedState() != State::Critical && !state.isOffline && !state.isPaused)
        activity.level = ActivityLevel::Ok;
    const auto utcOf = [&](std::optional<TimePoint> at) {
        return at ? state.utc.addMSecs((*at - state.at) / 1ms) : QDateTime();
    };
    activity.lastSuccess = utcOf(std::max(workedAt, usedAt));
    activity.lastSuccessRead = utcOf(std::max(workedAt, readAt));
    if (isSeenInAccessLog(state, type))
        activity.witnesses << u"access-log"_s;
    if (sight.isCounted && !type.row[u"ways"][0][u"unproven"].toBool() && check.isEmpty() &&
        !type.row.contains(u"onlyRuns"))
        activity.witnesses << u"metrics"_s;
    if (hasCanary)
        activity.witnesses << u"canary"_s;
    if (isRequested)
        activity.witnesses << u"probe"_s;
    const QJsonValue own = type.row[u"ownLog"];
    if (sight.hasLogs && !type.hasConnections &&
        (sight.major >= own[u"before"].toInt() || sight.logFiles.contains(own[u"file"].toString())))
        activity.witnesses << u"log"_s;
}

ActivityState unjudged(const ClusterState &state, const Activity &type, const ProductSight &sight)
{
    ActivityState activity;
    activity.type = &type;
    const bool hasCheck = type.row.contains(u"check"); // no counter has its requests
    const bool isCounted = (sight.isCounted && !hasCheck) || isSeenInAccessLog(state, type);
    activity.lack = type.row[u"ways"][0][u"unproven"].toBool() ? ActivityLack::Proof
                    : isCounted || hasCheck                    ? ActivityLack::Attempts
                                                               : ActivityLack::Metrics;
    if (type.hasConnections) {
        activity.connections = sight.connections;
        if (sight.isDelivering || sight.connections > 0) {
            activity.level = ActivityLevel::Ok;
            activity.lack = ActivityLack::Nothing;
        }
    } else if (isCounted && state.activities) {
        addCounted(state, activity);
    }
    addWitnesses(state, sight, activity);
    activity.state = activity.level == ActivityLevel::Ok ? State::Ok : State::Unknown;
    return activity;
}

} // namespace

std::vector<ActivityState> activitiesOf(const ClusterState &state)
{
    if (const Judgement *made = state.judgement.made.get(); made && made->activities)
        return *made->activities;
    std::map<QString, ProductSight> products;
    for (const TargetStatePtr &target : state.targets) {
        if (!servesUsers(target->settings))
            continue;
        if (ProductSight &sight = products[target->settings.product];
            target->facts.reachability.isLive() && !state.isOffline && !state.isPaused) {
            sight.add(target->facts);
            sight.major = sight.major == 0
                              ? QVersionNumber::fromString(target->version.value_or(QString())).majorVersion()
                              : sight.major;
        }
    }
    std::vector<ActivityState> activities;
    for (const Activity &type : allActivities()) {
        // Any server may have no users at all; only its own access log tells.
        if (products.contains(type.product) &&
            (!profileOf(type.product).isAnyServer ||
             (type.product == state.file->product && state.activities && state.activities->log)))
            activities.push_back(unjudged(state, type, products.at(type.product)));
    }
    const std::vector<Finding> drained = Regression::drainedIn(state.confirmedFindings());
    for (const Finding &finding : state.confirmedFindings()) {
        if (Regression::isOutOfReach(finding, drained))
            continue;
        const bool isHeldInUse = finding.code == Code::UpgradeHeld && !finding.evidence->work.isChecking &&
                                 std::ranges::count(state.plannedWork.drains, finding.evidence->work.on->value(0),
                                                    &PlannedWork::Work::node) == 0;
        const Activity *type = isHeldInUse ? activityNamed(*finding.evidence->subject.activity) : activityOf(finding);
        const auto activity = std::ranges::find(activities, type, &ActivityState::type);
        if (activity == activities.end())
            continue;
        const bool isSlow = finding.code == Code::ActivitySlow || finding.code == Code::DeliverySlow ||
                            finding.evidence->work.worse == Evidence::Work::Worse::Time;
        activity->level = std::max(activity->level, isSlow ? ActivityLevel::Slow : ActivityLevel::Failing);
        activity->state = std::max({activity->state, State::Warning, stateOf(finding.severity)});
    }
    std::erase_if(activities, [](const ActivityState &each) {
        return each.level <= ActivityLevel::Ok && each.type->row.contains(u"onlyRuns");
    });
    return activities;
}

const Outcome *canaryAttemptAt(const Activity &activity, const TargetFacts &facts, bool &hasWorked)
{
    const QString probe = u"canary."_s + activity.row[u"probes"][0].toString();
    const auto last = facts.outcomes.find(probe);
    const auto expected = facts.expectations.find(probe);
    if (last == facts.outcomes.end() || expected == facts.expectations.end() || !facts.reachability.isLive())
        return nullptr;
    hasWorked = last->second.answered() && expected->second.value.level != ExpectationFact::Level::Critical;
    return &last->second;
}

QString levelName(ActivityState::Level level)
{
    return std::array{u"unknown"_s, u"ok"_s, u"slow"_s, u"failing"_s}[std::size_t(level)];
}

QJsonArray toJson(const std::vector<ActivityState> &activities)
{
    const auto figure = [](std::optional<double> value, double scale) {
        return value ? QJsonValue(std::round(*value * scale) / scale) : QJsonValue();
    };
    QJsonArray rows;
    for (const ActivityState &each : activities)
        rows.append(
            QJsonObject{{u"id"_s, each.type->id},
                        {u"state"_s, levelName(each.level)},
                        {u"perMinute"_s, figure(each.perMinute, 10)},
                        {u"failedShare"_s, figure(each.failedShare, 1000)},
                        {u"meanMs"_s, figure(each.meanMs, 10)},
                        {u"lastSuccess"_s, each.lastSuccess.isValid()
                                               ? QJsonValue(each.lastSuccess.toUTC().toString(Qt::ISODateWithMs))
                                               : QJsonValue()},
                        {u"witnesses"_s, QJsonArray::fromStringList(each.witnesses)}});
    return rows;
}

QString activityTitle(const Activity &activity, const Wording &wording)
{
    return Phrases(wording.language(), nullptr).text({activity.title.constData()});
}

} // namespace rollcall
