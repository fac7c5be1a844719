// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogRecovery.h"

#include "health/model/PartKind.h"
#include "logs/LogEvidence.h"
#include "logs/LogPattern.h"
#include "logs/LogTime.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class RecoverySearch
{
public:
    RecoverySearch(const LogIndex &index, const LogProblems &problems, const LogFinding &finding)
        : m_index(index), m_problems(problems), m_finding(finding)
    {}

    qint64 on(const LogFinding::Part &part) const
    {
        const LogEntry &entry = m_index[part.row];
        const NodeStory &story = m_problems.stories[entry.node];
        const Code code = m_finding.code;
        const auto &endings = m_problems.storyOf(entry).endings;
        if (code == Code::LogRestartLoop && !endings.empty() && endings.back().code == Code::LogStartFailed &&
            endings.back().row > part.row)
            return readyAfter({.row = part.row, .last = m_index[endings.back().row].at});
        // What ended a process may do so again, so coming up is not enough.
        if (code == Code::LogCrashed || code == Code::LogOutOfMemory || code == Code::LogEndedSuddenly ||
            code == Code::LogRestartLoop)
            return story.lastUsed > std::max(part.last, readyAfter(part)) + logtime::Day ? story.lastUsed : 0;
        const bool isOfDatabase = code >= Code::LogDatabaseUnreachable && code <= Code::LogDatabasePoolExhausted;
        if (const qint64 ready = readyAfter(part); ready != 0 && isOfStarts())
            return ready;
        qint64 worked = featureWorkedAt(m_index, m_problems, entry);
        if (entry.job == 0 && (entry.status != 0 || !entry.isSeldom()))
            worked = std::max(worked, m_problems.requests.lastSuccessOf(m_finding.rows.back()));
        if (isOfDatabase)
            worked = std::max({worked, story.lastJobDone, code == Code::LogDatabaseReadOnly ? 0 : story.lastUsed});
        // What comes and goes also succeeds between its failures.
        return worked > part.last + 5 * logtime::Minute ? worked : 0;
    }

    /// When an entry said that what failed is back.
    qint64 toldOn(const LogFinding::Part &part) const
    {
        const std::vector<std::size_t> &rows = m_problems.recoveries;
        if (rows.empty() || m_index[rows.back()].at <= part.last)
            return 0;
        LogTexts texts(m_index);
        const LogEntry &entry = m_index[part.row];
        const LogLine failed = texts.line(part.row);
        // The most exact name that the failure gives.
        const QString name =
            logEvidence(m_index, part.row, texts).subject.instance.valueOr(QString::fromUtf8(failed.subject));
        const QByteArrayView address = addressIn(failed.error.isEmpty() ? failed.message : failed.error);
        const QString kind = entry.axes.part != 0 ? logFeatures()[entry.axes.part].id : QString::fromUtf8(address);
        const QRegularExpression named(
            uR"((?i)(?<![\w.-])%1(?![\w-]))"_s.arg(QRegularExpression::escape(name.isEmpty() ? kind : name)));
        qint64 at = 0;
        int relapses = 0;
        for (auto row = rows.rbegin(); row != rows.rend() && row - rows.rbegin() < 50 && m_index[*row].at > part.first;
             ++row) {
            const LogLine line = texts.line(*row);
            const QByteArrayView other = addressIn(line.message);
            const bool isSame =
                name.isEmpty() && !other.isEmpty() ? other == address
                : name.isEmpty() && entry.axes.part == 0 && address.isEmpty()
                    ? !line.context.isEmpty() && line.context.split(':')[0] == failed.context.split(':')[0]
                    : QString::fromUtf8(line.subject + ' ' + line.message).contains(named);
            if (!isSame || m_index[*row].node != entry.node)
                continue;
            // What comes and goes all the time has to last for a while.
            if (m_index[*row].at > part.last)
                at = m_index[*row].at;
            else if (++relapses == 3 && m_problems.stories[entry.node].last - at < 15 * logtime::Minute)
                return 0;
        }
        return at;
    }

private:
    /// When its service was last ready, if that start came later.
    qint64 readyAfter(const LogFinding::Part &part) const
    {
        const ProcessStory &process = m_problems.storyOf(m_index[part.row]);
        const auto ready = std::ranges::find(process.moments.rbegin(), process.moments.rend(), RunEvent::Listens,
                                             &ProcessStory::Moment::event);
        if (ready == process.moments.rend())
            return 0;
        const std::size_t start = process.startsAround(ready->row).first.value_or(ready->row);
        return m_index[start].at > part.last ? m_index[ready->row].at : 0;
    }

    /// Whether it only came before a service was ready, so that each start tries it again.
    bool isOfStarts() const
    {
        return m_finding.code == Code::LogStartFailed || m_finding.code == Code::LogPortTaken ||
               std::ranges::all_of(m_finding.rows, [this](std::size_t row) {
                   const auto &moments = m_problems.storyOf(m_index[row]).moments;
                   const auto next = std::ranges::upper_bound(moments, row, {}, &ProcessStory::Moment::row);
                   return next != moments.begin() && next[-1].event == RunEvent::Starts;
               });
    }

    const LogIndex &m_index;
    const LogProblems &m_problems;
    const LogFinding &m_finding;
};

} // namespace

void dropRefusedSuccesses(const LogIndex &index, qint64 readAt, LogProblems &problems)
{
    constexpr qint64 MailSettles = 20'000;
    for (auto &[key, sent] : problems.successes) {
        const auto [node, feature] = key;
        const PartKind *part = partWith(&PartKind::causes, logFeatures()[feature].id);
        if (!part || part->kind != u"mail")
            continue;
        for (std::size_t row = std::exchange(sent, {}).front(); row < index.size(); ++row) {
            const LogEntry &entry = index[row];
            if (entry.node != node || entry.axes.feature != feature)
                continue;
            if (entry.hasWorked && entry.job == 0)
                sent.push_back(row);
            else if (entry.level >= LogLine::Level::Warning && !sent.empty() &&
                     entry.at - index[sent.back()].at < logtime::Minute)
                sent.pop_back();
        }
        std::erase_if(sent, [&](std::size_t row) { return readAt != 0 && readAt - index[row].at < MailSettles; });
    }
    std::erase_if(problems.successes, [](const auto &each) { return each.second.empty(); });
}

qint64 featureWorkedAt(const LogIndex &index, const LogProblems &problems, const LogEntry &entry)
{
    qint64 at = 0;
    for (const quint8 feature : {entry.axes.feature, entry.axes.part}) {
        // One plugin does not speak for another.
        if (const auto rows = problems.successes.find({entry.node, feature});
            feature != 0 && entry.plugin == 0 && rows != problems.successes.end())
            at = std::max(at, index[rows->second.back()].at);
    }
    return at;
}

qint64 provenRecovery(const LogIndex &index, const LogProblems &problems, const LogFinding &finding, bool isOnlyTold)
{
    const RecoverySearch search(index, problems, finding);
    qint64 latest = 0;
    for (const auto &[node, part] : finding.nodes) {
        const qint64 at = part.last == 0 ? 0 : isOnlyTold ? search.toldOn(part) : search.on(part);
        if (at == 0)
            return 0;
        latest = std::max(latest, at);
    }
    return latest;
}

} // namespace rollcall
