// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/LogAlarms.h"

#include "health/model/LoggedParts.h"
#include "health/model/PartSubject.h"
#include "health/model/WorkInProgress.h"
#include "logs/LogJudge.h"
#include "logs/LogQuotes.h"
#include "logs/LogTime.h"
#include "watch/LogWitness.h"
#include "watch/TailFacts.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// How long silence proves nothing: of what is seldom used, and of a log that was not read.
constexpr qint64 DoubtfulSilence = 15 * logtime::Minute;

/// Leaves the last day of the cluster's own machines.
void keepRecent(LogIndex &index, const ClusterState &state, qint64 now)
{
    std::set<qsizetype> own;
    for (const TargetStatePtr &target : state.targets)
        own.insert(index.nodes.indexOf(target->settings.name));
    std::erase_if(index.order, [&](quint32 each) {
        const LogEntry &entry = index.stored[each];
        return !own.contains(entry.node) || entry.at < now - logtime::Day || entry.at > now + logtime::Minute;
    });
}

/// One burst, or what was there before the watch, wakes nobody.
bool recurs(const LogIndex &index, const LogFinding &finding, qint64 watchedSince)
{
    const bool isUsual = isOfOneRequest(finding.code, *finding.evidence);
    const qint64 from = std::max(watchedSince, isUsual ? finding.all.last - 2 * logtime::Minute : 0);
    const qint64 least = isUsual ? 10 : 3;
    if (finding.all.first > from) // its rows lack those of the findings that it has joined
        return finding.all.count >= least && finding.all.last - finding.all.first >= 5000;
    const auto first = std::ranges::lower_bound(finding.rows, index.rowAt(from + 1));
    return finding.rows.end() - first >= least && finding.all.last - index[*first].at >= 5000;
}

/// An error that fails no request and names no part is everyday life while it comes only now and then.
bool isBackground(const LogIndex &index, const LogFinding &finding)
{
    const LogEntry &example = index[finding.all.row];
    if ((finding.code != Code::LogRepeatedError && finding.code != Code::LogPluginFailed) ||
        !finding.requests.empty() || example.status >= 500 || example.job != 0 || example.known() ||
        (example.axes.least != 0 && example.plugin == 0))
        return false;
    std::set<qint64> moments;
    for (const std::size_t row : finding.rows) {
        if (index[row].at > finding.all.last - 2 * logtime::Minute)
            moments.insert(index[row].at / 5000);
    }
    const bool isNew = std::ranges::none_of(index.stored, [&](const LogEntry &each) {
        return each.pattern == example.pattern && each.at < finding.all.last - 10 * logtime::Minute;
    });
    return moments.size() < (isNew ? 3 : 10);
}

/// How long an alarm outlasts its errors at least. Users' requests come all the time; other work comes in bursts.
qint64 longestPause(const LogIndex &index, const LogFinding &finding)
{
    const LogEntry &example = index[finding.all.row];
    if (const PartKind *part = PartSubject::of(finding.code, *finding.evidence).type)
        return part->isOptional && part->kind != u"database" ? DoubtfulSilence : 0;
    if (example.status != 0 || !finding.requests.empty() || logTopicOf(finding.code, *finding.evidence) == LinksTopic)
        return 0;
    return example.isSeldom() ? DoubtfulSilence : 5 * logtime::Minute;
}

/// When the node's counters last showed that the part worked; 0: never.
qint64 countedSuccessOf(const PartKind &part, const QString &node, const ClusterState &state)
{
    const auto target =
        std::ranges::find(state.targets, node, [](const TargetStatePtr &each) { return each->settings.name; });
    // A part without a counter of failures, such as mail, counts them among its uses.
    const std::optional<TimePoint> worked =
        target == state.targets.end() || std::ranges::none_of(part.counters, &PartKind::Counter::isFailure)
            ? std::nullopt
            : (*target)->facts.parts.value(part.id).workedAt;
    return worked ? state.utc.toMSecsSinceEpoch() - (state.at - *worked + state.file->interval) / Milliseconds(1) : 0;
}

/// Without what changes with each reading.
LoggedFinding alarmOf(const LogIndex &index, const LogFinding &finding, const ClusterState &state)
{
    LoggedFinding alarm = liveFinding(index, finding, state);
    Evidence &evidence = alarm.evidence.edit();
    evidence.logged.line = {};
    evidence.logged.last = evidence.logged.later = {};
    evidence.logged.quietMs = {};
    evidence.isOver.reset();
    const QString digest = reasonDigest(LogTexts(index).line(finding.all.row));
    const PartKind *part = PartSubject::of(finding.code, evidence).type;
    if (part)
        evidence.subject.name = part->kind; // several parts share a code
    else if (finding.code == Code::LogRepeatedError || finding.code == Code::LogKnownError)
        evidence.subject.name = digest;
    evidence.logged.digest = digest;
    evidence.at = logtime::utcOf(finding.all.first);
    return alarm;
}

bool predates(const LoggedFinding &told, qint64 excused)
{
    return isOlderMatter(told.code, *told.evidence, excused);
}

bool isCriticalAlarm(const LoggedFinding &told)
{
    return told.severity == Severity::Critical;
}

} // namespace

void LogExcuses::take(const ClusterState &state, const QStringList &grave)
{
    constexpr qint64 Aftermath = 10'000;
    const qint64 until = state.utc.toMSecsSinceEpoch() + Aftermath;
    for (const Finding &finding : state.confirmedFindings()) {
        for (const QString &topic : topicsAccountedForBy(finding)) {
            if (finding.severity != Severity::Warning || !grave.contains(topic))
                topics[topic] = until;
        }
    }
    nodes.removeIf([until](const auto &each) { return each.value() < until - logtime::Day; });
    const std::vector<TargetId> worked = nodesInForce(state.plannedWork.works, *state.file, state.utc);
    const bool isDatabaseWork = std::ranges::any_of(worked, [&](TargetId id) { return state.file->isDatabase(id); });
    for (const TargetStatePtr &target : state.targets) {
        const bool isAway =
            isDatabaseWork || !target->facts.reachability.isLive() || std::ranges::binary_search(worked, target->id);
        if (!isAway && target->facts.restarts.empty())
            continue;
        qint64 &own = nodes[target->settings.name];
        own = std::max(own, isAway ? until : target->facts.restarts.back().utc.toMSecsSinceEpoch() + Aftermath);
        if (target->settings.isNode()) // the others take a while to find it again
            topics[LinksTopic] = std::max(topics.value(LinksTopic), own + logtime::Minute);
    }
}

/// Takes out the failures that are excused, or that a success has followed.
void LogAlarms::dropSettled(LogIndex &index, const std::vector<LoggedAttempt> &attempts, const LogExcuses &excuses,
                            const ClusterState &state)
{
    std::vector<bool> isSettled(index.stored.size());
    QSet<QString> failLater;
    for (auto each = attempts.rbegin(); each != attempts.rend(); ++each) {
        const LogEntry &entry = index[each->row];
        const QString &node = index.nodes[entry.node];
        if (each->hasWorked) {
            m_workedAt[each->part->id] = std::max(m_workedAt.value(each->part->id), entry.at);
            continue;
        }
        const qint64 worked = each->part ? std::max(each->workedAt, countedSuccessOf(*each->part, node, state)) : 0;
        // Where it failed last, it works again; the other nodes may not try for hours.
        if (entry.at < worked && !failLater.contains(each->topic))
            m_endedAt[each->topic] = std::max(m_endedAt.value(each->topic), entry.at);
        failLater.insert(each->topic);
        isSettled[index.order[each->row]] =
            entry.at <= std::max({excuses.topics.value(each->topic), excuses.nodes.value(node),
                                  m_endedAt.value(each->topic), worked - 1});
    }
    std::erase_if(index.order, [&isSettled](quint32 each) { return isSettled[each]; });
}

void LogAlarms::raise(const LogIndex &index, const LogFinding &finding, const ClusterState &state, Alarms &before)
{
    const LoggedFinding now = alarmOf(index, finding, state);
    const Evidence &evidence = *now.evidence;
    const QString topic = logTopicOf(finding.code, evidence);
    QString key = codeName(finding.code) + *evidence.subject.name + *evidence.subject.plugin;
    // Another of its lines may have come to lead the finding.
    auto old = before.find(key);
    if (old == before.end() && !m_alarms.contains(key))
        old = std::ranges::find_if(before, [&](const auto &each) {
            return each.second.topic == topic && std::ranges::any_of(finding.rows, [&](std::size_t row) {
                       return index[row].at == each.second.last;
                   });
        });
    const bool isKnown = old != before.end();
    if (!isKnown && (!recurs(index, finding, m_countsFrom) || isBackground(index, finding)))
        return;
    key = isKnown ? old->first : key;
    Alarm &alarm = m_alarms.try_emplace(key, isKnown ? before.extract(old).mapped() : Alarm{now, topic}).first->second;
    // The words stay while the fault does, or each reading would be news.
    if ((isCriticalAlarm(now) && !isCriticalAlarm(alarm.told)) ||
        (finding.all.first > alarm.last && evidence.said.reason != alarm.told.evidence->said.reason &&
         !isCriticalAlarm(alarm.told)))
        alarm.told = now;
    alarm.last = std::max(alarm.last, finding.all.last);
    for (const auto &[node, part] : finding.nodes)
        alarm.nodes.insert(index.nodes[node]);
    if (const PartKind *part = PartSubject::of(finding.code, evidence).type;
        part && part->isOptional && part->kind != u"database") {
        // The other nodes may not have tried.
        const bool works = m_workedAt.value(part->id) > finding.all.first ||
                           std::ranges::any_of(state.targets, [&](const TargetStatePtr &each) {
                               return countedSuccessOf(*part, each->settings.name, state) > finding.all.first;
                           });
        alarm.told.evidence.edit().isShared = alarm.nodes.size() > 1 && !works;
    }
}

/// The next fault of the topic begins to count anew.
void LogAlarms::end(const QString &topic, qint64 last)
{
    if (std::ranges::none_of(m_alarms, [&topic](const auto &each) { return each.second.topic == topic; }))
        m_endedAt[topic] = std::max(m_endedAt.value(topic), last);
}

void LogAlarms::take(LogIndex index, const QStringList &whole, const LogExcuses &excuses, const ClusterState &state,
                     qint64 now, Milliseconds lookBack)
{
    m_countsFrom = state.startedAt.toMSecsSinceEpoch() - lookBack.count();
    keepRecent(index, state, now);
    const std::vector<LoggedAttempt> attempts = attemptsIn(index, now);
    m_outcomes = outcomesOf(index, attempts, state.startedAt.toMSecsSinceEpoch(), m_outcomesUntil);
    m_isUrgent = std::ranges::count_if(attempts, [&](const LoggedAttempt &each) {
                     return each.activity && index[each.row].status >= 500 &&
                            index[each.row].at > std::max(now - 2 * logtime::Minute, excuses.topics.value(each.topic));
                 }) > 2;

    dropSettled(index, attempts, excuses, state);

    LogCircumstances known = liveCircumstances(state);
    known.well = index.nodes; // what makes a node unwell is an alarm already
    known.readAt = now;
    Alarms before = std::exchange(m_alarms, {});
    std::vector<std::pair<QString, qint64>> over;
    for (const LogJudgement judgement = judgeLog(index, known); const LogFinding &finding : judgement.findings) {
        // The watch has seen these nodes go away, and has told of it unless it was planned.
        const auto wasSeen = [&](const auto &each) {
            return each.second.last <= excuses.nodes.value(index.nodes[each.first]);
        };
        if (finding.severity == Severity::Info ||
            (finding.code == Code::LogEndedSuddenly && std::ranges::all_of(finding.nodes, wasSeen)))
            continue;
        const qint64 silence = now - finding.all.last;
        if (finding.isOver && silence >= longestPause(index, finding))
            over.emplace_back(logTopicOf(finding.code, *finding.evidence), finding.all.last);
        else if (silence < std::clamp(5 * (finding.all.last - finding.all.first) / finding.all.count, DoubtfulSilence,
                                      logtime::Hour))
            raise(index, finding, state, before);
    }
    for (auto &[key, alarm] : before) {
        const bool isUnread =
            std::ranges::any_of(alarm.nodes, [&whole](const QString &each) { return !whole.contains(each); });
        const qint64 excused = excuses.topics.value(alarm.topic);
        const bool isHidden = alarm.last <= excused && now - excused < DoubtfulSilence && predates(alarm.told, excused);
        if (isHidden || (isUnread && now - alarm.last < DoubtfulSilence && alarm.last > m_endedAt.value(alarm.topic)))
            m_alarms.emplace(key, std::move(alarm));
    }
    for (const auto &[topic, last] : over)
        end(topic, last);
    m_isUrgent |= std::ranges::any_of(m_alarms, [&](const auto &each) {
        return each.second.told.evidence->subject.activity && each.second.told.evidence->answer.status;
    });
}

bool LogAlarms::drop(const LogExcuses &excuses)
{
    return std::erase_if(m_alarms, [&](const auto &each) {
               const qint64 excused = excuses.topics.value(each.second.topic);
               // What a node logged of a part before it went away says nothing of the next process.
               const bool isOfGone = each.second.topic != RequestsTopic && !each.second.told.evidence->subject.plugin &&
                                     std::ranges::all_of(each.second.nodes, [&](const QString &node) {
                                         return each.second.last <= excuses.nodes.value(node);
                                     });
               return isOfGone || (each.second.last <= excused && !predates(each.second.told, excused));
           }) > 0;
}

LogSurveyFact LogAlarms::of(const QString &node) const
{
    std::vector<LoggedFinding> faults;
    for (const auto &[key, alarm] : m_alarms) {
        if (alarm.nodes.contains(node))
            faults.push_back(alarm.told);
    }
    return {.faults = faults, .outcomes = m_outcomes};
}

QStringList LogAlarms::criticalTopics() const
{
    QStringList topics;
    for (const auto &[key, alarm] : m_alarms) {
        if (isCriticalAlarm(alarm.told))
            topics << alarm.topic;
    }
    return topics;
}

} // namespace rollcall
