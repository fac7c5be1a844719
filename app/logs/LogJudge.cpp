// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogJudge.h"

#include "base/PlainText.h"
#include "logs/LogContext.h"
#include "logs/LogEvidence.h"
#include "logs/LogJoining.h"
#include "logs/LogLeads.h"
#include "logs/LogPattern.h"
#include "logs/LogPeriods.h"
#include "logs/LogRecovery.h"
#include "logs/LogTime.h"

#include <span>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using logtime::Hour;
using logtime::Minute;
constexpr std::size_t MostPeriods = 20; ///< of one problem
constexpr int MostOfOneCode = 20;

bool isEndingCode(Code code)
{
    return code == Code::LogStartFailed || code == Code::LogCrashed || code == Code::LogOutOfMemory ||
           code == Code::LogEndedSuddenly;
}

bool isOfSeldomUse(Code code, const LogEntry &entry)
{
    return entry.isSeldom() && (code == Code::LogRepeatedError || code == Code::LogSmtpFailed);
}

class LogJudge
{
public:
    LogJudge(const LogIndex &index, const LogCircumstances &circumstances)
        : m_index(index), m_known(circumstances), m_texts(index), m_problems(LogProblems::of(index, circumstances))
    {}

    LogJudgement judge()
    {
        for (LogGroup &group :
             groupRows(m_index, selectRows(m_index, {.least = LogLine::Level::Warning}), m_known.focus))
            m_groups[group.pattern] = std::move(group);
        for (const auto &[key, rows] : m_problems.rows)
            addPeriods(key, rows);
        for (const LogRequests::Streak &streak : m_problems.requests.streaks(m_texts))
            addStreak(streak);
        if (m_known.readAt == 0 && m_known.running.isEmpty())
            addLastWords();
        addOtherPorts();
        std::ranges::stable_sort(m_findings, std::greater(), [](const LogFinding &each) {
            return std::tuple(each.isNewest, each.isEnd, each.code == Code::LogStartFailed, each.severity, !each.isOver,
                              each.weight, each.all.last);
        });
        keepOfEachCode(10 * MostOfOneCode);
        joinLogFindings(m_index, m_problems, m_findings);
        keepOfEachCode(MostOfOneCode);
        for (LogFinding &finding : m_findings) {
            if (const qint64 at = isEndingCode(finding.code) ? 0 : provenRecovery(m_index, m_problems, finding, true))
                std::tie(finding.workedAt, finding.isOver, finding.severity) = std::tuple(at, true, Severity::Info);
            else if (m_known.readAt == 0 && finding.isOver)
                askForProof(finding);
            describe(finding);
            if (finding.code == Code::LogStartFailed && finding.isNewest && !finding.isOver)
                addRestarts(finding);
        }
        addLeads(m_index, m_problems, m_known.readAt != 0, m_findings);
        return {std::move(m_findings), std::move(m_problems.stories), m_unservedSince};
    }

private:
    using Period = std::span<const std::size_t>;

    void keepOfEachCode(int most)
    {
        std::map<Code, int> counts;
        std::erase_if(m_findings, [&](const LogFinding &each) { return ++counts[each.code] > most; });
    }

    /// Too few for a warning, but whoever opens a log that ends with them wants to know what to do.
    void addNote(Code code, Period rows)
    {
        const LogEntry &last = m_index[rows.back()];
        if (m_known.readAt == 0 && last.axes.least > 0 && last.axes.least <= 3 && !last.isAside() &&
            !last.isOfDependency() && m_problems.stories[last.node].last - last.at < Hour)
            m_findings.emplace_back(findingOf(code, rows, true)).severity = Severity::Info;
    }

    void addPeriods(const LogProblems::Key &key, Period rows)
    {
        std::size_t periods = 0;
        for (std::size_t end = rows.size(), begin = end; begin-- > 0 && periods < MostPeriods;) {
            if (begin > 0 && m_periods.isSame(key, rows[begin - 1], rows[begin]))
                continue;
            const LogProblems::Rows period =
                m_periods.failuresIn(key, rows.subspan(begin, std::exchange(end, begin) - begin));
            if (m_periods.isEnough(key, period)) {
                m_findings.push_back(
                    findingOf(key.code, isEndingCode(key.code) ? period : withPresentReason(period), periods++ == 0));
                m_lastRows[period.back()] = rows.back();
                if (periods > 1 && (key.code != Code::LogStartFailed ||
                                    m_index[period.back()].pattern == m_index[rows.back()].pattern))
                    m_findings[m_findings.size() - periods].earlier = m_index[period.front()].at;
            } else if (period.size() == rows.size()) {
                addNote(key.code, period);
            }
        }
    }

    void addStreak(const LogRequests::Streak &streak)
    {
        if (std::ranges::binary_search(m_problems.excused, streak.rows.back()))
            return;
        LogFinding finding = findingOf(Code::LogRepeatedError, streak.rows, true);
        if (streak.isTotal)
            m_unservedSince = finding.all.first;
        const LogEntry &example = m_index[streak.example];
        const bool mayRest = m_known.readAt != 0 || (!streak.isTotal && m_index.end() - finding.all.last > Hour);
        const auto tellsOfIt = [&](const LogFinding &each) {
            return std::ranges::binary_search(each.rows, streak.example) ||
                   std::ranges::binary_search(each.rows, streak.rows.back());
        };
        std::erase_if(m_findings,
                      [&](const LogFinding &each) { return each.severity == Severity::Info && tellsOfIt(each); });
        if (const auto told = std::ranges::find_if(m_findings, tellsOfIt); told != m_findings.end()) {
            told->isOver = told->isOver && mayRest;
            return;
        }
        finding.all.row = streak.example;
        finding.nodes[example.node].row = streak.example;
        finding.basis = streak.isTotal       ? LogFinding::Basis::AllFails
                        : streak.isOfClients ? LogFinding::Basis::ClientsFail
                                             : LogFinding::Basis::RouteFails;
        finding.isOver = finding.isOver && mayRest;
        finding.severity =
            streak.isTotal && !finding.isOver && finding.all.count >= 10 ? Severity::Critical : Severity::Warning;
        m_findings.push_back(std::move(finding));
    }

    /// A program whose life cycle we cannot follow still shows by its last entry that it failed.
    void addLastWords()
    {
        constexpr std::size_t Tail = 50;
        if (std::ranges::any_of(m_findings,
                                [](const LogFinding &each) { return each.severity > Severity::Info && !each.isOver; }))
            return;
        const std::size_t size = std::min(m_index.size(), Tail);
        LogProblems::Rows understood;
        for (std::size_t row = m_index.size() - size; row < m_index.size(); ++row) {
            if (m_index[row].isUnderstood)
                understood.push_back(row);
        }
        // One entry with a time is a cutting from a log; without one, it is all that a command printed.
        if (understood.empty() || (size == 1 && m_index[0].at != 0))
            return;
        const LogEntry &last = m_index[understood.back()];
        const ProcessStory &process = m_problems.storyOf(last);
        const bool isOpaque = 2 * understood.size() < size;
        const bool isStuck =
            process.isStarting() && std::ranges::count_if(understood, [&](std::size_t row) {
                                        return m_index[row].pattern == last.pattern && row > process.upAt;
                                    }) >= 3;
        if (last.level < (isOpaque || isStuck ? LogLine::Level::Error : LogLine::Level::Fatal) ||
            (!isOpaque && process.upAt && !process.isStarting() && !process.moments.empty()) || last.service != 0 ||
            last.status != 0 || last.isEveryday() || process.isStopping())
            return;
        std::erase_if(m_findings, [&](const LogFinding &each) { return each.rows.back() == understood.back(); });
        LogFinding &finding = m_findings.emplace_back(findingOf(Code::LogKnownError, Period(understood).last(1), true));
        finding.basis = LogFinding::Basis::LastWords;
        finding.severity =
            process.isStarting() && last.level == LogLine::Level::Fatal ? Severity::Critical : Severity::Warning;
        finding.isOver = false;
    }

    /// A server on another port than usual is a note, unless nothing answers on the usual one.
    void addOtherPorts()
    {
        for (const auto &[row, port, usual] : unusualPorts(m_index, m_problems, m_known, m_texts)) {
            LogFinding &finding = m_findings.emplace_back(findingOf(Code::LogKnownError, {&row, 1}, true));
            finding.isEnd = m_known.ports.contains(m_index.nodes[m_index[row].node]);
            finding.isOver = false;
            finding.severity = finding.isEnd ? Severity::Warning : Severity::Info;
            finding.evidence =
                Evidence{.host = {.listensOn = QString::number(port), .usualPort = QString::number(usual)}};
        }
    }

    /// The last entry that gives the finding's reason, under any message.
    std::size_t lastWithReason(const LogFinding &finding)
    {
        constexpr std::size_t MostRead = 100;
        const LogEntry &example = m_index[finding.all.row];
        const LogFault fault = LogFault::of(m_texts.line(finding.all.row));
        std::size_t last = finding.rows.back();
        for (const auto &[pattern, group] : m_groups) {
            const LogEntry &entry = m_index[group.example];
            if (group.example <= last || pattern == example.pattern || entry.level < example.level ||
                entry.plugin != example.plugin || entry.axes.reason != example.axes.reason ||
                !finding.nodes.contains(entry.node))
                continue;
            if (!m_faults.contains(pattern) && m_faults.size() < MostRead)
                m_faults[pattern] = LogFault::of(m_texts.line(group.example));
            if (m_faults.contains(pattern) && m_faults[pattern].isSame(fault))
                last = group.example;
        }
        return last;
    }

    /// Nobody can ask the servers of an opened file, so only a logged success ends a failure.
    void askForProof(LogFinding &finding)
    {
        if (finding.severity == Severity::Info || (!finding.isNewest && finding.code != Code::LogStartFailed))
            return;
        const LogEntry &example = m_index[finding.all.row];
        if (!isEndingCode(finding.code) && finding.code != Code::LogRestartLoop) {
            if (const std::size_t row = lastWithReason(finding);
                m_index[row].at > std::max(finding.all.last, lastLogged(finding))) {
                m_lastRows[finding.rows.back()] = row;
                finding.isOver = !goesOn(finding.code, m_index[row].node,
                                         {row, finding.all.first, m_index[row].at, finding.all.count});
            }
        }
        const qint64 workedAt = provenRecovery(m_index, m_problems, finding);
        if (!finding.isOver || workedAt == 0 || (finding.isNewest && workedAt <= lastLogged(finding)))
            return;
        finding.workedAt = workedAt;
        finding.severity = Severity::Info;
        // The last failed start is worth a note, unless its reason has one.
        if (!finding.isNewest && !(example.known() && example.known()->code))
            finding.isNewest = std::ranges::none_of(m_problems.storyOf(example).endings,
                                                    [&](const auto &each) { return each.row > finding.rows.back(); });
    }

    /// A machine or a database that has run out of something is not the fault of who noticed it.
    bool isOfOnePlugin(Code code, Period rows) const
    {
        const LogEntry &first = m_index[rows.front()];
        return first.plugin != 0 && !first.isEveryday() && !isEndingCode(code) && code != Code::LogDiskFull &&
               code != Code::LogTooManyFiles && code != Code::LogDatabasePoolExhausted &&
               (code != Code::LogDatabaseUnreachable || m_periods.isEnough({Code::LogRepeatedError}, rows)) &&
               std::ranges::all_of(rows, [&](std::size_t row) { return m_index[row].plugin == first.plugin; });
    }

    /// What follows the last pause after which none of the earlier messages came back, or that ended a burst.
    Period afterLastBreak(Period rows) const
    {
        QHash<quint32, std::size_t> lastOf;
        for (std::size_t i = 0; i < rows.size(); ++i)
            lastOf[m_index[rows[i]].pattern] = i;
        std::size_t begin = 0;
        for (std::size_t i = 1, reach = 0; i < rows.size(); ++i) {
            reach = std::max(reach, lastOf[m_index[rows[i - 1]].pattern]);
            const qint64 pause = m_index[rows[i]].at - m_index[rows[i - 1]].at;
            const qint64 length = m_index[rows[i - 1]].at - m_index[rows[begin]].at;
            const bool endsBurst =
                i - begin >= 3 && pause > std::max(10 * Minute, 3 * length) && !m_index[rows[i]].isSeldom();
            if ((reach < i && pause > Minute) || endsBurst)
                begin = i;
        }
        return rows.subspan(begin);
    }

    /// A part may fail for another reason than it did at first. For running nodes, the reason of the moment counts.
    Period withPresentReason(Period rows) const
    {
        if (m_known.readAt == 0)
            return rows;
        rows = afterLastBreak(rows);
        const LogEntry &first = m_index[rows.front()], &last = m_index[rows.back()];
        const qint64 silence = std::max<qint64>(30'000, 10 * (last.at - first.at) / std::ssize(rows));
        const auto end = std::find_if(rows.rbegin(), rows.rend(), [&](std::size_t row) {
                             return m_index[row].pattern == first.pattern;
                         }).base();
        return end - rows.begin() >= 3 && rows.end() - end >= 3 && last.at - m_index[end[-1]].at > silence
                   ? withPresentReason(Period(end, rows.end()))
                   : rows;
    }

    LogFinding findingOf(Code code, Period rows, bool isNewest)
    {
        code = isOfOnePlugin(code, rows) ? Code::LogPluginFailed : code;
        LogFinding finding{
            .code = code, .severity = defaultSeverity(code), .rows = {rows.begin(), rows.end()}, .isNewest = isNewest};
        for (const std::size_t row : rows) {
            const LogEntry &entry = m_index[row];
            for (LogFinding::Part *part : {&finding.all, &finding.nodes[entry.node]}) {
                part->add({row, entry.at, entry.at, 1});
                if ((isEndingCode(code) || (entry.job != 0 && code == Code::LogRepeatedError) ||
                     (entry.known() && entry.known()->isSurvived)) &&
                    (entry.form != LogLine::Form::System || m_index[part->row].pattern == entry.pattern))
                    part->row = row;
            }
            finding.isEnd |= isEndingCode(code) && entry.service < logServices().size() &&
                             !m_problems.stories[entry.node].cameUpAfter(m_index, row) &&
                             !m_known.refutes(m_index, entry);
        }
        const LogEntry &example = m_index[finding.all.row];
        const LogGroup &group = m_groups[example.pattern];
        finding.weight = (group.isNew ? 2 : 0) + (group.isOnlyOfSick ? 1 : 0) +
                         (finding.isEnd && example.isOfDependency() ? LogFinding::DependencyWeight : 0);
        rate(finding);
        if (isMended(finding))
            std::tie(finding.isOver, finding.severity) = std::tuple(true, Severity::Info);
        return finding;
    }

    /// Whether all its nodes report ready, which they would not while the error stands.
    bool isMended(const LogFinding &finding)
    {
        static const QByteArrayList marks = causePhrases(u"failsReadiness"_s);
        return !isEndingCode(finding.code) && std::ranges::all_of(finding.nodes, [this](const auto &each) {
            return m_known.ready.contains(m_index.nodes[each.first]) &&
                   std::ranges::any_of(marks, [&](const QByteArray &mark) {
                       return m_texts.text(each.second.row).toLower().contains(mark);
                   });
        });
    }

    void rate(LogFinding &finding)
    {
        const LogEntry &example = m_index[finding.all.row];
        const auto anyNode = [&finding](const auto &holds) {
            return std::ranges::any_of(finding.nodes,
                                       [&holds](const auto &each) { return holds(each.first, each.second); });
        };
        finding.isOver = isEndingCode(finding.code) ? !finding.isEnd
                                                    : !anyNode(std::bind_front(&LogJudge::goesOn, this, finding.code));
        if (const KnownCause *cause = example.known(); cause && cause->code == finding.code)
            finding.severity = severityFromName(cause->severity).value_or(finding.severity);
        if (finding.code == Code::LogStartFailed) {
            finding.isNewest = finding.isNewest && finding.isEnd;
            finding.isOver = !finding.isNewest;
            // A single start that is still under way may yet succeed.
            const bool isOpen = m_problems.stalls.contains(finding.all.row) && finding.all.count == 1 &&
                                m_problems.storyOf(example).isStarting();
            finding.severity = finding.isNewest && !isOpen ? Severity::Critical : Severity::Warning;
        } else if ((finding.code == Code::LogRepeatedError &&
                    ((example.isEveryday() && !hitsUsers(m_index, finding.rows, m_texts)) || example.isAside() ||
                     isRoutine(finding))) ||
                   (finding.code == Code::LogRestartLoop &&
                    (finding.isOver || m_problems.storyOf(example).isStopping() || example.isOfDependency()) &&
                    !anyNode(std::bind_front(&LogJudge::isMoreThanWork, this)))) {
            finding.severity = Severity::Info;
        } else if (finding.severity == Severity::Critical && !(finding.isEnd && finding.code == Code::LogCrashed) &&
                   (finding.isOver || anyNode(std::bind_front(&LogJudge::wentOn, this)))) {
            finding.severity = Severity::Warning;
        }
    }

    /// Without a known reason, only failed requests give weight to the errors of a noisy product.
    bool isRoutine(const LogFinding &finding) const
    {
        const LogEntry &example = m_index[finding.all.row];
        const NodeStory &story = m_problems.stories[example.node];
        const auto failed = std::ranges::count_if(story.failedRequests, [&all = finding.all](qint64 at) {
            return at > all.first - Minute && at < all.last + Minute;
        });
        const bool isServing = story.lastServed > std::max<qint64>(0, finding.all.first - Minute) && failed < 5 &&
                               (story.unanswered < 5 || story.lastServed > finding.all.last);
        return isNoisyProduct(m_index.products[example.node]) && isServing && example.status < 500 &&
               !example.known() && example.axes.least == 0 && !example.axes.why().isOfConnecting && example.job == 0;
    }

    /// Entries that are too few for a period of their own may follow it.
    qint64 lastLogged(const LogFinding &finding) const
    {
        const auto last = m_lastRows.find(finding.rows.back());
        return last == m_lastRows.end() ? 0 : m_index[last->second].at;
    }

    /// A sudden end lies somewhere between the last line and the next start.
    qint64 latestEnd(const LogFinding &finding) const
    {
        const LogEntry &example = m_index[finding.all.row];
        const auto next = finding.code == Code::LogEndedSuddenly && example.form != LogLine::Form::System
                              ? m_problems.storyOf(example).startsAround(finding.all.row).second
                              : std::nullopt;
        return next ? m_index[*next].at : finding.all.last;
    }

    /// How long the logs of its nodes go on without it; 0 unless it is over.
    qint64 quietAfter(const LogFinding &finding) const
    {
        qint64 end = 0;
        for (const auto &[node, part] : finding.nodes)
            end = std::max(end, m_problems.stories[node].last);
        return finding.isOver && finding.all.last != 0 ? end - std::max(latestEnd(finding), lastLogged(finding)) : 0;
    }

    /// Whether the restarts were more than somebody at work.
    bool isMoreThanWork(quint16 /*node*/, const LogFinding::Part &part) const
    {
        int weight = 0;
        for (const ProcessStory::Ending &ending : m_problems.storyOf(m_index[part.row]).endings) {
            if (m_index[ending.row].at >= part.first && m_index[ending.row].at <= part.last)
                weight += ending.code == Code::LogEndedSuddenly ? 1 : 2;
        }
        return weight > 1 || part.count > 5;
    }

    /// When the service last said that it starts or is ready; 0: never.
    qint64 lastMoment(const LogFinding::Part &part, RunEvent event) const
    {
        const auto &moments = m_problems.storyOf(m_index[part.row]).moments;
        const auto found =
            std::find_if(moments.rbegin(), moments.rend(), [event](const auto &each) { return each.event == event; });
        return found == moments.rend() ? 0 : m_index[found->row].at;
    }

    /// Whether the node works in spite of the problem: it was well when it was asked, came up later, or kept writing.
    bool wentOn(quint16 node, const LogFinding::Part &part) const
    {
        return m_known.well.contains(m_index.nodes[node]) ||
               (part.last != 0 && (m_problems.stories[node].last - part.last >= 2 * Minute ||
                                   lastMoment(part, RunEvent::Listens) > part.last));
    }

    /// False once it has been missing for much longer than its usual pause. What failed to load stays so until a
    /// restart.
    bool goesOn(Code code, quint16 node, const LogFinding::Part &part) const
    {
        const qint64 start = lastMoment(part, RunEvent::Starts);
        const qint64 ready = lastMoment(part, RunEvent::Listens);
        const auto next = m_problems.storyOf(m_index[part.row]).startsAround(m_index.rowAt(part.last + 1) - 1).second;
        // Micro Integrator says only that it is ready.
        if (next ? ready >= m_index[*next].at : start == 0 && part.last != 0 && ready > part.last + 10 * Minute)
            return false;
        if (part.last == 0 || code == Code::LogPortTaken || code == Code::LogConfigChanged ||
            (m_index[part.row].failure >= LogPhrases::Failure::Load &&
             (m_index[part.row].service == 0 || part.count < 5)))
            return true;
        if (m_known.readAt == 0 && code == Code::LogPluginFailed && start != 0 && part.last >= start &&
            part.last <= ready)
            return true;
        const LogEntry &entry = m_index[part.row];
        if (((entry.axes.least == 1 || code == Code::LogKnownError) && part.last - start < Minute) ||
            m_periods.failedAtLastStart(part.row))
            return true;
        // Live nodes show in other ways whether a feature works again; jobs and mail do not.
        const bool isOnlyWitness =
            entry.job != 0 || code == Code::LogSmtpFailed || (m_known.readAt == 0 && m_known.well.isEmpty());
        const bool mayRest = isOnlyWitness && isOfSeldomUse(code, entry) && (entry.job != 0 || entry.axes.least <= 3);
        const qint64 pause = mayRest ? logtime::Day : part.count < 5 ? 2 * Minute : Minute;
        const qint64 end =
            std::max(m_problems.stories[node].last, m_known.well.contains(m_index.nodes[node]) ? m_known.readAt : 0);
        const qint64 usual =
            std::min(5 * (part.last - part.first) / part.count, (entry.job == 0 ? 7 : 32) * logtime::Day);
        return end - part.last < std::max(pause, usual) &&
               (part.count >= 10 || m_periods.successesAfter(entry, part.last + 1000) < 3);
    }

    void describeReason(LogFinding &finding)
    {
        const LogEntry &example = m_index[finding.all.row];
        const KnownCause *cause = example.known();
        Evidence &evidence = finding.evidence.edit() = logEvidence(m_index, finding.all.row, m_texts);
        if (finding.code == Code::LogKnownError && !(cause && cause->code) &&
            m_texts.line(finding.all.row).message.toLower().replace("plugins", "").contains("plugin"))
            finding.code = Code::LogPluginFailed;
        if (finding.code == Code::LogStartFailed && m_problems.stalls.contains(finding.all.row))
            evidence.step = std::exchange(evidence.said.logged, {});
        else if (finding.code == Code::LogPluginFailed && example.plugin != 0)
            evidence.subject.plugin = plainText(QString::fromUtf8(m_texts.line(finding.all.row).subject));
        else if (finding.code == Code::LogCrashed && example.form != LogLine::Form::Crash &&
                 example.form != LogLine::Form::System)
            evidence.details.set({"exited", true});
        if (cause && cause->code && cause->code != finding.code)
            evidence.logged.reasonCode = *cause->code;
        if (finding.severity == Severity::Info)
            return;
        if (example.axes.why().id != u"login")
            addVersionChange(m_index, m_problems.storyOf(example), m_groups[example.pattern], m_texts, finding);
    }

    void addFrequency(LogFinding &finding) const
    {
        const qint64 quiet = quietAfter(finding);
        const LogEntry &example = m_index[finding.all.row];
        const bool hasNoRhythm = isOfSeldomUse(finding.code, example) && (example.job == 0 || finding.all.count < 3);
        if (quiet > (hasNoRhythm ? 7 * logtime::Day : Hour) && finding.severity != Severity::Info && finding.isNewest)
            finding.evidence.edit().logged.quietMs = quiet;
        // Stray later entries do not keep an old period a warning.
        if (finding.isOver && quiet + std::max<qint64>(0, lastLogged(finding) - latestEnd(finding)) > 7 * logtime::Day)
            finding.severity = Severity::Info;
        if (isEndingCode(finding.code) || finding.code == Code::LogRestartLoop)
            return;
        if (const int starts = m_periods.startsWith(finding.rows);
            starts > (finding.code == Code::LogRepeatedError ? 2 : 1))
            finding.evidence.edit().details.set({"atStarts", starts});
        else if (finding.code == Code::LogRepeatedError && m_periods.failedAtLastStart(finding.rows.back()))
            finding.evidence.edit().details.set({"atLastStart", true});
        if (example.axes.what().id == u"websocket")
            finding.evidence.edit().figures.attempts =
                double(finding.all.count + m_periods.successesDuring(finding.rows));
    }

    void describe(LogFinding &finding)
    {
        const LogFinding::Part &all = finding.all;
        if (finding.code == Code::LogRestartLoop)
            finding.evidence.edit().details.set({"spanMs", std::max<qint64>(all.last - all.first, 1000)});
        else if (finding.code != Code::LogEndedSuddenly && !finding.evidence)
            describeReason(finding);
        Evidence &evidence = finding.evidence.edit();
        addFrequency(finding);
        if (lastLogged(finding) > all.last + Minute)
            evidence.logged.later = logtime::utcOf(lastLogged(finding));
        if (latestEnd(finding) > all.last)
            evidence.logged.nextStart = logtime::utcOf(latestEnd(finding));
        if (finding.earlier != 0 && finding.earlier < all.first)
            evidence.logged.earlier = logtime::utcOf(finding.earlier);
        QStringList programs;
        for (const quint8 service : finding.services)
            programs.append(service == 0 ? m_index.products[m_index[all.row].node] : m_index.services[service]);
        if (!programs.isEmpty())
            evidence.logged.programs = programs.join(u", ");
        const bool isProven =
            m_known.readAt != 0 || finding.workedAt != 0 || isEndingCode(finding.code) || isMended(finding);
        if (finding.isOver && isProven)
            evidence.isOver = true;
        evidence.logged.isSilent = finding.isOver && !isProven;
        if (isMended(finding))
            evidence.details.set({"readyAgain", true});
        if (const QString service = serviceNameOf(m_index, m_index[all.row]); !service.isEmpty())
            evidence.logged.program = service;
        if (isFromContainer(m_texts.line(all.row)))
            evidence.details.set({"inContainer", true});
        addLogExtent(m_index, m_problems, m_texts, finding);
        evidence.file = m_index.files[m_index[all.row].file];
        evidence.logged.line =
            plainText(QString::fromUtf8(m_texts.text(all.row)).section(u'\n', 0, 0).replace(u'\t', u' '), 1800);
        if (finding.code == Code::LogRestartLoop)
            evidence.details.set({"starts", all.count});
        else
            evidence.count = all.count;
        if (all.first != 0) {
            evidence.logged.first = logtime::utcOf(all.first);
            evidence.logged.last = logtime::utcOf(all.last);
        }
    }

    void addRestarts(LogFinding &finding)
    {
        const LogEntry &example = m_index[finding.all.row];
        const Period starts = m_problems.failedRestarts[{example.node, example.service}];
        if (starts.empty())
            return;
        std::size_t begin = starts.size() - 1;
        while (begin > 0 && m_periods.isSame({Code::LogRestartLoop}, starts[begin - 1], starts[begin]))
            --begin;
        LogFinding loop = findingOf(Code::LogRestartLoop, starts.subspan(begin), true);
        describe(loop);
        finding.evidence.edit().logged.restarts = loop.evidence;
    }

    const LogIndex &m_index;
    const LogCircumstances &m_known;
    LogTexts m_texts;
    LogProblems m_problems;
    LogPeriods m_periods{m_index, m_problems};
    std::map<quint32, LogGroup> m_groups; ///< warnings and errors, by pattern
    std::vector<LogFinding> m_findings;
    qint64 m_unservedSince = 0;
    std::map<quint32, LogFault> m_faults;          ///< by pattern
    std::map<std::size_t, std::size_t> m_lastRows; ///< of a problem, by the last row of each of its periods
};

} // namespace

bool LogCircumstances::refutes(const LogIndex &index, const LogEntry &reason) const
{
    // What answers on a port that was taken is the other process.
    const bool isPortTaken = reason.known() && reason.known()->code == Code::LogPortTaken;
    return (isPortTaken || reason.service != 0 ? well : running).contains(index.nodes[reason.node]);
}

LogJudgement judgeLog(const LogIndex &index, const LogCircumstances &circumstances)
{
    return LogJudge(index, circumstances).judge();
}

} // namespace rollcall
