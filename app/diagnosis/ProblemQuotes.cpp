// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemQuotes.h"

#include "base/PlainText.h"
#include "diagnosis/Causes.h"
#include "diagnosis/UserImpact.h"
#include "health/findings/Rules.h"
#include "health/model/ActivityCauses.h"
#include "health/model/Entry.h"
#include "health/model/LoggedParts.h"
#include "health/model/PartSubject.h"
#include "health/tracking/activities/FailureSpan.h"
#include "health/wording/summary/ActivityStates.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// An error that begins later than this after a problem is another matter.
constexpr qint64 LatestOnset = 600'000;

bool mayShowInLogs(const Finding &finding)
{
    const Family family = familyOf(finding.code);
    const bool isOfLoggedFamily = family == Family::Logs || family == Family::Jobs || family == Family::Proxy;
    const bool mayHaveReason = isExplainedByLogs(finding.code) || finding.code == Code::ProbeFailed;
    return isOfLoggedFamily || mayHaveReason || !topicsAccountedForBy(finding).isEmpty();
}

qint64 boundedNumber(const QJsonValue &value)
{
    return std::clamp<qint64>(value.toInteger(), 0, qint64{1} << 44);
}

/// Chooses among the counted groups of the logs; see LogQuotes::counted().
class QuoteChooser
{
public:
    QuoteChooser(const ClusterState &state, const Problem &problem)
        : m_state(state), m_problem(problem), m_own(ownTopicOf(problem)), m_activities(problem.activities())
    {
        const Finding &cause = problem.cause();
        const DiagnosisPtr diagnosis = diagnosisOf(state);
        for (const Problem &other : diagnosis->problems) {
            if (other.id != problem.id)
                m_foreign << ownTopicOf(other) << *other.cause().evidence->logged.digest;
        }
        m_foreign.removeAll(m_own);
        m_foreign.removeAll(*cause.evidence->logged.digest);
        for (const auto *findings : {&problem.roots, &problem.effects}) {
            for (const Finding &each : *findings) {
                if (familyOf(each.code) != Family::Logs && (findings == &problem.roots || isOfActivity(each.code)))
                    m_span.add(each, state.activities.get(), *state.file, state.at, state.utc);
                m_failsRequests |=
                    isOfFailedRequests(each.code) || isFailedRequest(each) || each.evidence->answer.status;
                m_isOfLinks |= topicsAccountedForBy(each).contains(LinksTopic) && !isOfActivity(each.code) &&
                               each.code != Code::ErrorsHigh;
            }
        }
        const QDateTime &logged = *cause.evidence->logged.first;
        m_began = logged.isValid() ? logged.toMSecsSinceEpoch() - 15'000
                                   : problem.since.toMSecsSinceEpoch() - timeToNotice(*state.file, cause.code).count();
        if (!logged.isValid() && isOfActivity(cause.code) && m_span.workedAt != 0)
            m_began = m_span.earliest;
        // What was wrong at the first look may have begun at any time.
        m_isUndated = !logged.isValid() && m_began <= state.startedAt.toMSecsSinceEpoch();
    }

    std::vector<ServerQuote> choose()
    {
        const ClusterFile &file = *m_state.file;
        const bool isOfNodes = !m_problem.blamed.empty() && file.isNode(m_problem.blamed.front());
        const bool isOfProxy = !m_problem.blamed.empty() && file.isProxy(m_problem.blamed.front());
        for (const TargetStatePtr &target : m_state.targets) {
            const bool isWitness = file.isProxy(target->id) ? !m_problem.part && !m_activities.isEmpty() : !isOfNodes;
            if (target->facts.logSurvey && (isWitness || std::ranges::binary_search(m_problem.blamed, target->id)))
                take(target->facts.logSurvey->errors, isOfProxy && !file.isProxy(target->id));
        }
        std::vector<ServerQuote> quotes;
        for (const auto &[reason, group] : m_groups) {
            if (group.quote.count >= (group.quote.isMinor ? 3 : 1) &&
                !m_span.outlasts(group.quote.since.toMSecsSinceEpoch(), group.last, group.quote.count, group.readAt) &&
                (group.tie == Tie::Subject ? isCurrent(group) : beganWithIt(group)))
                quotes.push_back(group.quote);
        }
        std::ranges::stable_sort(quotes, ranksBefore);
        return distinctQuotes(quotes);
    }

private:
    /// What speaks for a group.
    enum class Tie { None, Time, Subject };
    /// Summed over the nodes. A burst is one moment.
    struct Group
    {
        ServerQuote quote; ///< counted since the problem began
        Tie tie = Tie::None;
        qint64 moments = 0, last = 0, readAt = 0, logBegins = 0;
        qint64 before = 0, momentsBefore = 0, firstBefore = std::numeric_limits<qint64>::max(), lastBefore = 0;
    };

    /// Empty if errors of any topic may belong to it.
    static QString ownTopicOf(const Problem &problem)
    {
        const Finding &cause = problem.cause();
        const QString topic = problem.part                           ? problem.part->kind
                              : familyOf(cause.code) == Family::Logs ? logTopicOf(cause.code, *cause.evidence)
                                                                     : QString();
        return topic == RequestsTopic ? QString() : topic;
    }

    /// Whether users' failing requests may need the part, or the activity, that the topic names.
    bool mayNeed(const QString &topic) const
    {
        const auto part = std::ranges::find(partKinds(), topic, &PartKind::kind);
        if (part == partKinds().end() || part->isBackground || m_problem.part)
            return m_activities.contains(topic);
        const Finding &cause = m_problem.cause();
        if (part->isEach || !isOfActivity(cause.code))
            return true;
        const bool mayFailSo = part->isOptional || cause.evidence->users.areRefused != true;
        return isSuspectOf(cause, *part) && mayFailSo;
    }

    Tie tieOf(const QJsonValue &group) const
    {
        const Evidence &evidence = *m_problem.cause().evidence;
        const QString topic = group[u"topic"].toString();
        const QString reason = group[u"reason"].toString();
        if (m_foreign.contains(topic) || (topic != m_own && m_foreign.contains(reason)))
            return Tie::None;
        // One plugin does not speak for another.
        const bool isEach = m_problem.part && m_problem.part->isEach;
        const bool isOfItsPart =
            topic == m_own && (!isEach || group[u"logged"].toString().contains(*evidence.subject.plugin));
        const bool hasItsReason = topic == RequestsTopic && evidence.logged.digest == reason;
        if (isOfItsPart || hasItsReason || evidence.log->evidence->said.logged == group[u"logged"].toString())
            return Tie::Subject;
        if (m_problem.part ? m_problem.part->isBackground : !m_own.isEmpty())
            return Tie::None;
        if (topic == LinksTopic)
            return m_isOfLinks && !m_problem.part ? Tie::Subject : Tie::Time;
        if (topic != RequestsTopic && !mayNeed(topic))
            return Tie::None;
        const QString activity = group[u"activity"].toString();
        const bool isOfItsRequests = activity.isEmpty() || m_activities.isEmpty()
                                         ? m_failsRequests && m_problem.cause().evidence->users.areRefused != true
                                         : m_activities.contains(activity);
        return group[u"failed"].toBool() && isOfItsRequests ? Tie::Subject : Tie::Time;
    }

    bool isCurrent(const Group &group) const
    {
        const QDateTime &ofCause = *m_problem.cause().evidence->log->evidence->logged.first;
        const bool isReplaced = (ofCause.isValid() && ofCause.toMSecsSinceEpoch() > group.last + 15'000) ||
                                std::ranges::any_of(m_groups, [&group](const auto &other) {
                                    const bool isNewAndSteady = other.second.moments >= 3 && other.second.before == 0;
                                    return other.second.tie == Tie::Subject && isNewAndSteady &&
                                           other.second.quote.since.toMSecsSinceEpoch() > group.last + 15'000;
                                });
        // One that was there before must have lasted until the problem was noticed.
        return !isReplaced &&
               group.last >= std::max({m_began, m_span.workedAt, group.before > 0 ? m_span.failedAt : 0}) &&
               hasRisen(group.before, m_began - group.logBegins, group.quote.count, group.readAt - m_began);
    }

    /// Any log has errors that come by chance, so this takes far more than its own habit would give.
    bool beganWithIt(const Group &group) const
    {
        constexpr qint64 Minute = 60'000;
        const qint64 first = group.quote.since.toMSecsSinceEpoch();
        // What came with a problem is still there when that is noticed.
        const qint64 noticed =
            familyOf(m_problem.cause().code) == Family::Logs
                ? 0
                : m_problem.cause().since.toMSecsSinceEpoch() - 5 * m_state.file->interval.count() / 2;
        if (group.last < std::max(m_began, noticed) || first > std::max(m_began, group.logBegins) + LatestOnset)
            return false;
        // Without lines from before, only an error that keeps coming can be told from the everyday.
        const bool keepsComing = group.moments >= 3 && group.readAt - group.last < Minute &&
                                 (group.readAt - first) / group.moments < Minute / 3;
        if (m_isUndated || m_began - group.logBegins < Minute)
            return !group.quote.isMinor && keepsComing;
        // An error may be back for the second time.
        const bool wasSteadyError = !group.quote.isMinor && group.momentsBefore >= 5;
        const bool hadEnded =
            wasSteadyError && m_began - group.lastBefore > Minute &&
            m_began - group.lastBefore > 10 * (group.lastBefore - group.firstBefore) / group.momentsBefore;
        const double usual = group.before == 0 || hadEnded
                                 ? 0
                                 : double(group.momentsBefore) * double(group.readAt - m_began) /
                                       double(std::max(m_began - group.firstBefore, Minute));
        return double(group.moments) >= 3 + (group.quote.isMinor ? 10 : 4) * usual &&
               (group.last - first) / group.moments < 2 * Minute;
    }

    /// `isBystander`: the problem is the proxy's, and this is the log of a node.
    void take(const QJsonValue &log, bool isBystander)
    {
        for (const QJsonValue each : log[u"groups"].toArray()) {
            const Tie tie = std::min(tieOf(each), isBystander ? Tie::Time : Tie::Subject);
            if (tie == Tie::None || (isBystander && each[u"minor"].toBool()))
                continue;
            const ServerQuote quote{plainText(each[u"logged"].toString(), 1000),
                                    0,
                                    {},
                                    each[u"reason"].toString(),
                                    each[u"minor"].toBool()};
            Group &group =
                m_groups.try_emplace(quote.reason + quote.text.section(u':', 0, 0), Group{quote, tie}).first->second;
            group.readAt = std::max(group.readAt, boundedNumber(log[u"to"]));
            group.logBegins = std::max(group.logBegins, boundedNumber(log[u"from"]));
            for (const QJsonValue span : each[u"times"].toArray())
                add(group, boundedNumber(span[0]), boundedNumber(span[1]),
                    std::min<qint64>(boundedNumber(span[2]), 1'000'000));
        }
    }

    void add(Group &group, qint64 first, qint64 last, qint64 count) const
    {
        const qint64 moments = std::clamp<qint64>(1 + (last - first) / 2000, 1, std::max<qint64>(count, 1));
        // A warning has nothing but its time to speak for it.
        const bool hasOnlyTime = group.tie == Tie::Time && group.quote.isMinor;
        const bool isEarly = hasOnlyTime &&
                             first < m_problem.since.toMSecsSinceEpoch() - 3 * m_state.file->interval.count() &&
                             familyOf(m_problem.cause().code) != Family::Logs;
        if ((last < m_began || isEarly) && !m_isUndated) {
            group.before += count;
            group.momentsBefore += moments;
            group.firstBefore = std::min(group.firstBefore, first);
            group.lastBefore = std::max(group.lastBefore, last);
            return;
        }
        if (group.quote.count == 0 || first < group.quote.since.toMSecsSinceEpoch())
            group.quote.since = QDateTime::fromMSecsSinceEpoch(first).toUTC();
        group.quote.count += count;
        group.moments += moments;
        group.last = std::max(group.last, last);
    }

    const ClusterState &m_state;
    const Problem &m_problem;
    QString m_own;
    QStringList m_activities;
    QStringList m_foreign; ///< the topics and reasons of other problems
    FailureSpan m_span;
    qint64 m_began = 0; ///< at the earliest
    bool m_isUndated = false;
    bool m_failsRequests = false;
    bool m_isOfLinks = false;
    std::map<QString, Group> m_groups;
};

std::optional<ServerQuote> refusalOfCanary(const ClusterState &state, const Problem &problem)
{
    for (const QString &id : state.file->canary ? problem.activities() : QStringList()) {
        const QString probe = u"canary."_s + activityNamed(id)->row[u"probes"][0].toString();
        for (const TargetStatePtr &target : state.targets) {
            bool hasWorked = true;
            if (!canaryAttemptAt(*activityNamed(id), target->facts, hasWorked) || hasWorked)
                continue;
            if (const QString &got = target->facts.expectations.at(probe).value.got; got.startsWith(u"HTTP "))
                return ServerQuote{plainText(got, 1000), 1, problem.since};
        }
    }
    return std::nullopt;
}

} // namespace

std::vector<ServerQuote> quotesOf(const ClusterState &state, const Problem &problem)
{
    const Finding &cause = problem.cause();
    std::vector<ServerQuote> quotes;
    if (mayShowInLogs(cause) || std::ranges::any_of(problem.effects, mayShowInLogs))
        quotes = QuoteChooser(state, problem).choose();
    if (const Evidence &log = cause.evidence->log ? *cause.evidence->log->evidence : *cause.evidence; quotes.empty())
        quotes.push_back({plainText(*log.said.logged, 1000), log.count.valueOr(1), *log.logged.first});
    if (const std::optional<ServerQuote> refusal = refusalOfCanary(state, problem)) {
        quotes.resize(std::min(quotes.size(), ServerQuote::Most - 1));
        quotes.push_back(*refusal);
    }
    return distinctQuotes(quotes);
}

} // namespace rollcall
