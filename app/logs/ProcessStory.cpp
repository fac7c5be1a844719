// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/ProcessStory.h"

#include <algorithm>

namespace rollcall {

namespace {

/// A server that fails so soon after opening its port has not started.
constexpr qint64 StartTime = 60'000;
/// Entries so close to a start or an end still belong to it.
constexpr qint64 SameMoment = 5000;

/// How good a reason for the end of a process the entry is; 0: none. A failed request, a plugin's error and a recovered
/// panic leave it running.
int reasonRank(const LogEntry &entry)
{
    const KnownCause *known = entry.known();
    if (entry.status != 0 || entry.plugin != 0 || (known && known->isSurvived) ||
        (entry.isEveryday() && !entry.isFinal))
        return 0;
    if (entry.level >= LogLine::Level::Error)
        return entry.level == LogLine::Level::Fatal ? 3 : 2;
    if (entry.level != LogLine::Level::Unknown || entry.form == LogLine::Form::Stack)
        return 0;
    return known ? 2 : entry.failure != LogPhrases::Failure::None ? 1 : 0;
}

} // namespace

void ProcessStory::enter(Phase phase, std::size_t row)
{
    if (phase == Phase::Running || m_phase == Phase::Running)
        m_mayStillRun = phase == Phase::Running || phase == Phase::Starting;
    m_phase = phase;
    m_run = {.since = entryAt(row).at};
    if (phase == Phase::Running)
        m_upBefore = std::exchange(upAt, row);
    if (phase == Phase::Starting)
        m_start = row;
}

bool ProcessStory::isOfStart(const LogEntry &entry) const
{
    if (m_phase == Phase::Starting)
        return m_run.hasAnnounced || entry.at - m_run.since < 10 * StartTime;
    if (m_phase == Phase::Running)
        return entry.failure >= LogPhrases::Failure::Load && entry.at - m_run.since < StartTime;
    return entry.form == LogLine::Form::Plain ? entry.isFinal || !m_run.hasLogged
                                              : entry.failure >= LogPhrases::Failure::Load;
}

bool ProcessStory::blameError(bool hasExited)
{
    if (!m_run.error)
        return false;
    const std::size_t row = *m_run.error;
    const LogEntry &error = entryAt(row);
    // On a console, hints follow the line that failed.
    const bool isConsole = error.form == LogLine::Form::Plain;
    const int mostAfter = error.level == LogLine::Level::Fatal || isConsole ? 30 : isStarting() ? 3 : 0;
    const bool isLastWord =
        m_run.afterError <= mostAfter && (isStarting() || error.isFinal || m_last - m_run.errorAt <= SameMoment);
    const KnownCause *known = error.known();
    // No start gets past the database. Other errors recur in the background of a start that goes on.
    const qint64 patience =
        known && known->isBlocking ? 0
        : known && known->code >= Code::LogDatabaseUnreachable && known->code <= Code::LogDatabasePoolExhausted
            ? 1000
            : 5 * StartTime;
    const bool isRetrying =
        m_run.hasAnnounced && m_run.afterError <= 1 && !error.isOfDependency() && m_run.errorAt - error.at >= patience;
    // Any helper of a running server may print "Error:".
    const bool isProven = hasExited || isRetrying || (error.isFinal && !(isConsole && m_phase == Phase::Running));
    if (isLastWord && isProven)
        endings.push_back({isOfStart(error) ? Code::LogStartFailed : Code::LogCrashed, row});
    return isLastWord && isProven;
}

/// Periodic jobs go on while a start hangs, so the last step is the last entry that does not repeat.
bool ProcessStory::blameLastStep()
{
    if (m_run.taken) { // the later lines may be those of the other process
        endings.push_back({Code::LogStartFailed, *m_run.taken});
        return true;
    }
    std::map<quint32, int> counts;
    for (const std::size_t step : m_run.steps)
        ++counts[entryAt(step).digest];
    const auto step = std::find_if(m_run.steps.rbegin(), m_run.steps.rend(),
                                   [&](std::size_t each) { return counts[entryAt(each).digest] == 1; });
    if (!m_run.steps.empty())
        endings.push_back({Code::LogStartFailed, step == m_run.steps.rend() ? m_run.steps.back() : *step, true});
    return !m_run.steps.empty();
}

/// A process that is killed has no last words; the known cause tells of it.
void ProcessStory::takeKill(std::size_t row)
{
    if (!blameError(false) && isStarting() && m_last - m_run.since > StartTime) // it got past what failed before
        upAt = m_start;
    const bool wasAsked = isStopping();
    enter(Phase::Ended, row);
    m_run.wasAsked = wasAsked;
}

void ProcessStory::takeExit(std::size_t row)
{
    if (entryAt(row).known())
        return takeKill(row);
    const bool wasAsked = isStopping();
    const LogEntry *sign = m_lastSign ? &entryAt(*m_lastSign) : nullptr;
    if (m_phase != Phase::Ended && !wasAsked) {
        if (sign && sign->form == LogLine::Form::Stack) {
            endings.push_back({Code::LogCrashed, row});
        } else if (!blameError(true)) {
            const bool isStart = isStarting() && isOfStart(entryAt(row));
            if (!isStart || !blameLastStep())
                endings.push_back({isStart ? Code::LogStartFailed : Code::LogCrashed, row});
        }
    }
    enter(Phase::Ended, row);
    m_run.wasAsked = wasAsked;
}

void ProcessStory::takeStart(std::size_t row)
{
    // A first start logs a few lines before this one, and may migrate the database meanwhile.
    const bool hasFatal = m_run.error && entryAt(*m_run.error).level == LogLine::Level::Fatal;
    if (!blameError(m_run.hasAnnounced || (hasFatal && m_phase == Phase::Running))) {
        if (m_run.hasAnnounced)
            blameLastStep();
        else if (m_phase == Phase::Running && m_lastSign &&
                 (moments.empty() || moments.back().event != RunEvent::Stops))
            endings.push_back(
                {Code::LogEndedSuddenly, entryAt(row).at - m_pauseEnd < StartTime / 2 && m_beforePause >= upAt
                                             ? m_beforePause.value_or(*m_lastSign)
                                             : *m_lastSign});
    }
    if (m_phase == Phase::Unknown && !moments.empty() && entryAt(row).at - m_run.since < StartTime)
        transitions.push_back({m_run.since, entryAt(row).at, true});
    enter(Phase::Starting, row);
    m_run.hasAnnounced = true;
    moments.push_back({RunEvent::Starts, row});
}

void ProcessStory::takeStop(std::size_t row)
{
    const LogEntry &entry = entryAt(row);
    if (m_phase == Phase::Ended) {
        m_run.since = entry.at;
        return;
    }
    // A server that gives up shuts itself down at once.
    const bool isFatalStart = m_run.hasAnnounced && m_run.error && entryAt(*m_run.error).level == LogLine::Level::Fatal;
    const bool givesUp =
        m_run.error && entry.form != LogLine::Form::System &&
        entry.at - m_run.errorAt < (isFatalStart ? StartTime : 1000) &&
        (entryAt(*m_run.error).level == LogLine::Level::Fatal || (isStarting() && m_run.afterError == 0));
    const bool hasFailed =
        blameError(givesUp) || (m_run.hasAnnounced && entry.at - m_run.since > StartTime / 2 && blameLastStep());
    if (m_run.hasAnnounced && !hasFailed && entry.form != LogLine::Form::System) {
        // That was a command of the same program, which writes to the same log.
        moments.pop_back();
        if (!endings.empty() && endings.back().code == Code::LogEndedSuddenly && upAt <= endings.back().row)
            endings.pop_back();
    } else if (m_phase != Phase::Stopping) {
        moments.push_back({RunEvent::Stops, row});
        if (!hasFailed)
            transitions.push_back({entry.at, entry.at + StartTime, false});
    }
    enter(entry.event == RunEvent::Stops || hasFailed ? Phase::Ended : Phase::Stopping, row);
    m_run.wasAsked = !hasFailed;
    m_run.mayRepeatReason = hasFailed;
}

void ProcessStory::takeFailedStart(std::size_t row)
{
    const LogEntry &entry = entryAt(row);
    const bool isSystem = entry.form == LogLine::Form::System;
    if (m_phase == Phase::Ended && !m_run.wasAsked && !endings.empty() && entry.at - m_run.since < StartTime &&
        (isSystem || (m_run.mayRepeatReason && entry.form == LogLine::Form::Plain))) {
        // Only now is it known that what exited was starting.
        if (isSystem && !upAt && endings.back().code == Code::LogCrashed)
            endings.back().code = Code::LogStartFailed;
        m_run.mayRepeatReason = false;
        return;
    }
    if (!isSystem || !isStarting() || !(blameError(true) || blameLastStep())) {
        const bool isExplained = !entry.known() && m_run.error && m_run.afterError <= 3 &&
                                 entryAt(*m_run.error).known() && entry.at - m_run.errorAt < SameMoment;
        endings.push_back({Code::LogStartFailed, isExplained ? m_run.error.value_or(row) : row});
    }
    // It had opened only one of its addresses.
    if (m_phase == Phase::Running && entry.at != 0 && entry.at - m_run.since < 1000 && !moments.empty() &&
        moments.back().row == upAt) {
        moments.pop_back();
        transitions.pop_back();
        upAt = m_upBefore;
    }
    // A file without times does not say whether this was before the start that succeeded.
    if (entry.at == 0 && m_last != 0 && m_phase == Phase::Running) {
        upAt = m_index->size();
        return;
    }
    enter(Phase::Ended, row);
    m_run.mayRepeatReason = !entry.isFinal || entry.form != LogLine::Form::Plain;
}

void ProcessStory::takeEvent(std::size_t row)
{
    const LogEntry &entry = entryAt(row);
    switch (entry.event) {
    case RunEvent::Launched:
        // systemd may say "Started" after the server has said that it is ready.
        if (entry.form != LogLine::Form::System || m_phase == Phase::Ended || m_phase == Phase::Stopping ||
            !m_lastSign) {
            blameError(isStarting() && entry.form != LogLine::Form::System);
            enter(Phase::Starting, row);
            m_run.isScripted = entry.form != LogLine::Form::System;
        } else if (isStarting() && !m_run.hasAnnounced && entry.at - m_run.since >= 1000) {
            upAt = row; // systemd waited for the server's signal
        }
        break;
    case RunEvent::Starts:
        // A script may say it too, and `tail` repeats lines.
        if (!m_run.hasAnnounced || !m_run.steps.empty() || entry.at - m_run.since >= 1000)
            takeStart(row);
        versions.push_back({row, row});
        break;
    case RunEvent::Listens:
        if (m_phase == Phase::Running && entry.at - m_run.since < SameMoment) // on another address
            break;
        if (m_phase == Phase::Running)
            blameError(false);
        transitions.push_back(
            {isStarting() || (m_phase == Phase::Unknown && !moments.empty() && entry.at - m_run.since < StartTime)
                 ? m_run.since
                 : entry.at,
             entry.at, true});
        enter(Phase::Running, row);
        moments.push_back({RunEvent::Listens, row});
        break;
    case RunEvent::Stopping:
    case RunEvent::Stops:
        return takeStop(row);
    case RunEvent::Exits:
        return takeExit(row);
    case RunEvent::FailsToStart:
        return takeFailedStart(row);
    case RunEvent::Version:
        versions.push_back({isStarting() ? m_start.value_or(row) : row, row});
        break;
    case RunEvent::Prepares:
    case RunEvent::AllStopping:
    case RunEvent::None:
        break;
    }
}

/// Not every service says that it starts or is ready, and none does at a high log level.
void ProcessStory::advance(std::size_t row)
{
    const LogEntry &entry = entryAt(row);
    const qint64 age = entry.at - m_run.since;
    const bool isServing = entry.status != 0 && entry.plugin == 0;
    if (m_phase == Phase::Ended || m_phase == Phase::Stopping) {
        if (age > (m_phase == Phase::Ended ? SameMoment : 5 * StartTime))
            enter(isServing ? Phase::Running : m_run.wasAsked ? Phase::Unknown : Phase::Starting, row);
        return;
    }
    const bool isRetry =
        m_run.error && (reasonRank(entry) > 0 ? entryAt(*m_run.error).pattern == entry.pattern : m_run.afterError == 0);
    const bool hasLasted = !m_run.hasAnnounced && !isRetry && !entry.isFinal && entry.form != LogLine::Form::Plain &&
                           age > (isStarting() && !m_run.isScripted ? StartTime : 10 * StartTime);
    if (m_phase != Phase::Running && (isServing || hasLasted)) {
        enter(Phase::Running, row);
        m_run.since = 0;
    }
}

void ProcessStory::weigh(std::size_t row)
{
    const LogEntry &entry = entryAt(row);
    const int rank = reasonRank(entry);
    const LogEntry *best = m_run.error ? &entryAt(*m_run.error) : nullptr;
    const bool isStale = best && entry.at - m_run.errorAt > SameMoment;
    ++m_run.afterError;
    if (best && rank > 0 && best->pattern == entry.pattern) {
        m_run.errorAt = entry.at;
        m_run.afterError = 0;
    } else if (rank > 0 && (!best || isStale || m_run.afterError > 10 || rank > reasonRank(*best) ||
                            (rank > 1 && rank == reasonRank(*best) && (entry.known() || !best->known())))) {
        m_run.error = row;
        m_run.errorAt = entry.at;
        m_run.afterError = 0;
    } else if (isStale &&
               (!isStarting() || best->level == LogLine::Level::Fatal || best->form == LogLine::Form::Plain)) {
        m_run.error.reset(); // it went on
    }
}

void ProcessStory::takeOwn(std::size_t row)
{
    constexpr std::size_t MostSteps = 10'000;
    const LogEntry &entry = entryAt(row);
    const bool isRepeated = m_run.error && entry.isFinal && entryAt(*m_run.error).pattern == entry.pattern &&
                            (m_phase != Phase::Running || entry.form != LogLine::Form::Plain);
    if (entry.form != LogLine::Form::Crash && entry.isFinal &&
        (isRepeated || (m_phase == Phase::Ended && (!m_run.wasAsked || entry.at - m_run.since > SameMoment))))
        return takeFailedStart(row);
    advance(row);
    if (isStopping())
        return;
    if (entry.form == LogLine::Form::Crash) {
        // Old versions of Mattermost panic after they have logged the reason.
        if (m_phase != Phase::Ended || !m_run.mayRepeatReason)
            endings.push_back({m_run.hasAnnounced ? Code::LogStartFailed : Code::LogCrashed, row});
        return enter(Phase::Ended, row);
    }
    if (m_phase == Phase::Ended) {
        // The reason may follow the line that announces the failure.
        if (!endings.empty() && endings.back().code == Code::LogStartFailed &&
            reasonRank(entry) > std::max(1, reasonRank(entryAt(endings.back().row))))
            endings.back() = {Code::LogStartFailed, row};
        return;
    }
    weigh(row);
    m_run.hasLogged = m_run.hasLogged || entry.form != LogLine::Form::Plain || entry.level == LogLine::Level::Info;
    if (m_phase != Phase::Running && entry.form != LogLine::Form::Stack && !entry.isEveryday() &&
        m_run.steps.size() < MostSteps)
        m_run.steps.push_back(row);
}

void ProcessStory::take(std::size_t row)
{
    const LogEntry &entry = entryAt(row);
    const KnownCause *known = entry.known();
    const bool isOwn = entry.form != LogLine::Form::System;
    if ((!isOwn && entry.event == RunEvent::None && !known) || entry.event == RunEvent::Prepares)
        return;
    if (m_last == 0)
        m_run.since = entry.at;
    m_last = std::max(m_last, entry.at);
    // What this start finds taken is held by the process before it.
    if (known && known->isTaken && isStarting() && entry.plugin == 0) {
        m_run.taken = row;
        if (!endings.empty() && endings.back().code == Code::LogEndedSuddenly && upAt <= endings.back().row)
            endings.pop_back();
    }
    if (entry.event != RunEvent::None)
        takeEvent(row);
    else if (isOwn)
        takeOwn(row);
    else if (known->code == Code::LogOutOfMemory || known->code == Code::LogEndedSuddenly)
        takeKill(row);
    if (isOwn && m_lastSign && entry.at - entryAt(*m_lastSign).at > SameMoment)
        std::tie(m_beforePause, m_pauseEnd) = std::pair(m_lastSign, entry.at);
    if (isOwn)
        m_lastSign = row;
}

std::pair<std::optional<std::size_t>, std::optional<std::size_t>> ProcessStory::startsAround(std::size_t row) const
{
    const auto next = std::ranges::upper_bound(moments, row, {}, &Moment::row);
    const auto firstStart = [](const auto &from, const auto &to) {
        const auto found = std::ranges::find(from, to, RunEvent::Starts, &Moment::event);
        return found == to ? std::nullopt : std::optional(found->row);
    };
    return {firstStart(std::reverse_iterator(next), moments.rend()), firstStart(next, moments.end())};
}

void ProcessStory::finish(qint64 end)
{
    if (m_run.taken && m_mayStillRun &&
        m_last - std::max(m_run.errorAt, entryAt(*m_run.taken).at) > StartTime) { // the first process still writes
        blameLastStep();
        upAt = m_index->size();
        return;
    }
    if (blameError(false) || !isStarting())
        return;
    if (!m_run.hasAnnounced) {
        // It will never say that it is ready, but it has not ended again either.
        if (!m_run.error && end - m_run.since > 2 * StartTime)
            upAt = m_start;
        return;
    }
    // A log that goes on for hours has lost its "ready" line to a filter.
    const qint64 age = m_last - m_run.since;
    const bool hasStalledBefore = !endings.empty() && endings.back().isStall && upAt < endings.back().row;
    if (age > 5 * StartTime && age < 60 * StartTime && blameLastStep())
        return;
    // A start that lasts, as with a long migration, has got past what failed before.
    if (age > (hasStalledBefore ? 5 : 1) * StartTime)
        upAt = m_start;
    if (m_run.afterError > 1)
        transitions.push_back({m_run.since, m_run.errorAt, true});
}

} // namespace rollcall
