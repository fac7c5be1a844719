// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/LoggedFaults.h"

#include "health/parts/LoggedParts.h"
#include "health/tracking/WorkInProgress.h"
#include "logs/LogEvidence.h"
#include "logs/LogProblems.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 LogMinute = 60'000;
constexpr qint64 SmtpTimeout = 10'000;

/// Used only now and then, so that a short silence proves nothing.
bool isOccasional(const PartKind *part)
{
    return part && part->isOptional && part->kind != u"database";
}

bool isOfMail(const PartKind *part)
{
    return part && part->kind == u"mail";
}

std::optional<LogSign> failureAt(const LogIndex &index, std::size_t row, Code code, LogTexts &texts)
{
    const LogEntry &entry = index[row];
    const bool hasFailed = entry.status >= 500;
    if (entry.plugin != 0 || entry.isEveryday() || entry.isOfDependency() || (!hasFailed && !entry.known()))
        return std::nullopt;
    QJsonObject evidence = logEvidence(index, row, texts);
    const PartKind *part = PartSubject::of(code, evidence).type;
    const LogLine line = texts.line(row);
    const auto says = [text = QByteArray(line.message + line.error).toLower()](const QString &list) {
        return std::ranges::any_of(causePhrases(list), [&](const QByteArray &each) { return text.contains(each); });
    };
    const Activity *activity = hasFailed ? activityNamed(entry.axes.what().activity) : nullptr;
    if (activity && activity->product != index.products[entry.node] &&
        index.products[entry.node] != logProducts().back())
        activity = nullptr;
    // Healthy servers time out on a search or a job now and then.
    const bool counts = part ? !part->isEach && (hasFailed || code != Code::LogDatabaseTimeout)
                             : hasFailed && (activity || code != Code::LogRepeatedError);
    if (!counts || (entry.job != 0 && entry.axes.part != 0) || says(u"noAlarm"_s) ||
        evidence.value(u"known") == "upload-cut"_L1) // users cancel uploads
        return std::nullopt;
    evidence.insert(u"code", codeName(code));
    evidence.insert(u"severity", activity && activity->isOutage ? u"critical"_s : u"warning"_s);
    if (activity)
        evidence.insert(u"activity", activity->id);
    if (part)
        evidence.insert(u"name", part->kind); // several parts share a code
    return LogSign{index.nodes[entry.node], entry.at, part, evidence};
}

/// Adds a sample of the successes. "sending mail" is logged before the server can refuse the message. The refusal
/// need not name the recipient, so each one cancels the nearest attempt before it.
void addSuccesses(const LogIndex &index, std::vector<LogSign> &signs)
{
    std::set<std::tuple<quint16, quint32, qint64>> seen;
    std::map<quint16, std::vector<qint64>> refusals; // by node, newest first
    for (std::size_t row = index.size(); row-- > 0;) {
        const LogEntry &entry = index[row];
        const PartKind *part = (entry.hasWorked && entry.job == 0) || entry.level >= LogLine::Level::Warning
                                   ? partWith(&PartKind::causes, entry.axes.what().id)
                                   : nullptr;
        std::vector<qint64> *later = isOfMail(part) ? &refusals[entry.node] : nullptr;
        if (later && !entry.hasWorked)
            later->push_back(entry.at);
        else if (later && !later->empty() && later->back() - entry.at < LogMinute)
            later->pop_back();
        else if (part && entry.hasWorked &&
                 seen.emplace(entry.node, entry.pattern, later ? entry.at / SmtpTimeout : 0).second)
            signs.push_back({index.nodes[entry.node], entry.at, part});
    }
}

} // namespace

std::vector<LogSign> signsIn(const LogIndex &index)
{
    std::vector<LogSign> signs;
    LogTexts texts(index);
    for (const auto &[key, rows] : LogProblems::of(index, {}).rows) {
        std::map<quint16, std::vector<std::size_t>> byNode;
        for (const std::size_t row : rows)
            byNode[index[row].node].push_back(row);
        for (const auto &[node, own] : byNode) {
            for (auto i = std::ssize(own) - 1; i >= 0;) {
                const auto count =
                    std::clamp<std::ptrdiff_t>(i, 1, 1 + std::ssize(own) / 40); // the first is among them
                if (std::optional<LogSign> sign = failureAt(index, own[std::size_t(i)], key.code, texts))
                    signs.emplace_back(std::move(*sign)).count = count;
                i -= count;
            }
        }
    }
    addSuccesses(index, signs);
    std::ranges::stable_sort(signs, {}, &LogSign::at);
    return signs;
}

bool LoggedFaults::excuse(const ClusterState &state)
{
    const qint64 until = state.utc.toMSecsSinceEpoch() + 10'000;
    bool hasEnded = false;
    for (const Finding &finding : stableOf(state).findings) {
        for (const PartKind *part : partsAccountedForBy(finding)) {
            const auto isWorse = [&](const auto &each) {
                return each.first.first == part && finding.severity == Severity::Warning &&
                       each.second.told[u"severity"] == "critical"_L1;
            };
            if (std::ranges::any_of(m_faults, isWorse)) // it stays, as a part of that problem
                continue;
            m_partExcusedUntil[part] = until;
            hasEnded |= std::erase_if(m_faults, [part](const auto &each) { return each.first.first == part; }) > 0;
        }
    }
    m_nodeExcusedUntil.removeIf([until](const auto &each) { return each.value() < until - 60 * LogMinute; });
    const std::vector<TargetId> worked = nodesInForce(state.plannedWork.works, *state.file, state.utc);
    const bool isDatabaseWork = std::ranges::any_of(worked, [&](TargetId id) { return state.file->isDatabase(id); });
    for (const TargetStatePtr &target : state.targets) {
        if (isDatabaseWork || !target->facts.reachability.isLive() || std::ranges::binary_search(worked, target->id))
            m_nodeExcusedUntil[target->settings.name] = until;
    }
    return hasEnded;
}

void LoggedFaults::add(const LogSign &sign)
{
    if (!sign.evidence.isEmpty()) {
        Fault &fault = m_faults[{sign.part, sign.evidence[u"code"].toString()}];
        if (!fault.failures.empty())
            fault.calm = std::max(fault.calm, 3 * (sign.at - fault.failures.rbegin()->first));
        // The worst recent entry speaks for all.
        if (sign.evidence[u"severity"] == "critical"_L1 || fault.latest.evidence.value(u"severity") != "critical"_L1 ||
            sign.at > fault.latest.at + 5000)
            fault.latest = sign;
        fault.failures.emplace(sign.at, sign.node);
        return;
    }
    m_workedAt[sign.part] = std::max(m_workedAt[sign.part], sign.at);
    const auto isRefuted = [&sign](const auto &each) { return each.second == sign.node && each.first < sign.at; };
    for (auto &[key, fault] : m_faults) {
        if (key.first == sign.part && std::erase_if(fault.failures, isRefuted) > 0 && fault.latest.at < sign.at)
            fault.failures.clear();
    }
}

void LoggedFaults::count(const LogSign &sign)
{
    const auto activity = std::ranges::find_if(allActivities(), [&sign](const Activity &each) {
        if (sign.evidence.contains(u"activity") || !sign.part)
            return sign.evidence[u"activity"] == each.id;
        // A request that a part has failed is of the kind that depends on it.
        return each.parts.contains(sign.part->id) ||
               (sign.evidence.contains(u"status") && sign.part->kind != u"database" &&
                each.row[u"ways"][0][u"needs"].toArray().contains(sign.part->id));
    });
    if (activity == allActivities().end())
        return;
    const qint64 failed = sign.evidence.isEmpty() ? 0 : sign.count;
    QJsonObject outcome{{u"activity"_s, activity->id}, {u"from"_s, sign.at}};
    for (qsizetype i = m_outcomes.size(); i-- > 0;) {
        if (const QJsonValue last = m_outcomes.at(i); last[u"activity"] == activity->id) {
            if ((last[u"failed"].toInteger() > 0) == (failed > 0) && sign.at - last[u"to"].toInteger() < LogMinute)
                outcome = m_outcomes.takeAt(i).toObject();
            break;
        }
    }
    outcome[u"to"] = sign.at;
    outcome[u"failed"] = outcome.value(u"failed").toInteger() + failed;
    m_outcomes.append(outcome);
}

void LoggedFaults::judge(Fault &fault, const QStringList &whole, qint64 now) const
{
    const PartKind *part = fault.latest.part;
    const qint64 leastCalm = (isOccasional(part) ? 15 : 1) * LogMinute;
    const auto [last, node] = *fault.failures.rbegin();
    std::erase_if(fault.failures, [from = last - 2 * leastCalm](const auto &each) { return each.first < from; });
    // Lines that were not read are no silence.
    const qint64 doubt = fault.told.isEmpty() || whole.contains(node) ? 0 : 15 * LogMinute;
    if (now - last > std::clamp(fault.calm, leastCalm, 4 * leastCalm) + doubt)
        return fault.failures.clear();
    const qint64 first = fault.failures.begin()->first;
    const QJsonObject &evidence = fault.latest.evidence;
    const QJsonObject reason = partReasonIn(evidence);
    const bool isProven =
        last - first >= 5000 &&
        fault.failures.size() >= (part && !reason.isEmpty() && reason[u"least"].toInt() <= 3 ? 3U : 10U);
    // The words stay as they are, or each reading would be news.
    if (isProven && (fault.told.isEmpty() ||
                     (evidence[u"severity"] == "critical"_L1 && fault.told.value(u"severity") != "critical"_L1))) {
        fault.told = evidence;
        fault.told.insert(u"count", qint64(fault.failures.size()));
    }
    if (fault.told.isEmpty())
        return;
    for (const auto &each : fault.failures)
        fault.nodes.insert(each.second);
    if (isOccasional(part)) // the other nodes may not have tried
        fault.told.insert(u"shared", fault.nodes.size() > 1 && m_workedAt.value(part) < first);
}

/// A mail that was begun just before a reading may still be refused, so it waits for the next one. The reading
/// itself takes time too.
std::vector<LogSign> LoggedFaults::settled(const std::vector<LogSign> &signs, const QHash<QString, qint64> &skews,
                                           qint64 now)
{
    std::vector<LogSign> all = std::exchange(m_pendingMails, {});
    std::erase_if(all, [&signs](const LogSign &mail) {
        return std::ranges::any_of(signs, [&mail](const LogSign &each) {
            return each.part == mail.part && each.node == mail.node && !each.evidence.isEmpty() &&
                   each.at - mail.at <= SmtpTimeout;
        });
    });
    for (const LogSign &sign : signs) {
        const bool isPending =
            isOfMail(sign.part) && sign.evidence.isEmpty() && now - sign.at + skews.value(sign.node) < 2 * SmtpTimeout;
        (isPending ? m_pendingMails : all).push_back(sign);
    }
    return all;
}

void LoggedFaults::take(const std::vector<LogSign> &signs, const QStringList &whole, const ClusterState &state,
                        qint64 now)
{
    QHash<QString, qint64> skews;
    for (const TargetStatePtr &target : state.targets) {
        const qint64 skew = target->facts.clock ? target->facts.clock->value.offset.count() : 0;
        skews[target->settings.name] = std::abs(skew) > 5000 ? skew : 0;
    }
    m_outcomes = {};
    for (LogSign sign : settled(signs, skews, now)) {
        sign.at -= skews.value(sign.node);
        if (sign.at < now + LogMinute && sign.at > state.startedAt.toMSecsSinceEpoch())
            count(sign);
        if (skews.contains(sign.node) && sign.at < now + LogMinute &&
            sign.at > std::max({state.startedAt.toMSecsSinceEpoch(), m_partExcusedUntil.value(sign.part),
                                m_nodeExcusedUntil.value(sign.node)}))
            add(sign);
    }
    for (auto &[key, fault] : m_faults) {
        // A part without a counter of failures, such as mail, counts them among its uses.
        const bool isCounted = key.first && std::ranges::any_of(key.first->counters, &PartKind::Counter::isFailure);
        for (const TargetStatePtr &target : isCounted ? state.targets : std::vector<TargetStatePtr>()) {
            if (const std::optional<TimePoint> worked = target->facts.parts.value(key.first->id).workedAt)
                add({target->settings.name, now - (state.at - *worked + state.file->interval) / Milliseconds(1),
                     key.first});
        }
        if (!fault.failures.empty())
            judge(fault, whole, now);
    }
    std::erase_if(m_faults, [](const auto &each) { return each.second.failures.empty(); });
}

QJsonArray LoggedFaults::of(const QString &node) const
{
    QJsonArray open;
    for (const auto &[key, fault] : m_faults) {
        if (fault.nodes.contains(node))
            open.append(fault.told);
    }
    return open;
}

bool LoggedFaults::isUrgent() const
{
    return std::ranges::any_of(m_faults, [this](const auto &each) {
        return each.second.failures.size() > 2 && (each.second.latest.evidence.contains(u"status") ||
                                                   (isOfMail(each.first.first) && !m_pendingMails.empty()));
    });
}

} // namespace rollcall
