// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogScanner.h"

#include <algorithm>

namespace rollcall {

namespace {

constexpr qsizetype LongestLine = qsizetype{256} * 1024;
constexpr qsizetype LongestQuote = 4096; ///< more than is shown: a secret that is cut may not be recognised
constexpr qsizetype SeparatorLength = 107;

void append(std::vector<LogPeriod> &periods, const LogPeriod &period)
{
    if (!periods.empty()) {
        LogPeriod &newest = periods.back();
        // Lines from several threads may be out of order.
        if (period.first - newest.last <= LogPeriod::LongestGap &&
            newest.first - period.last <= LogPeriod::LongestGap) {
            newest.first = std::min(newest.first, period.first);
            newest.last = std::max(newest.last, period.last);
            newest.count += period.count;
            return;
        }
    }
    if (periods.size() == LogFacts::MostPeriods)
        periods.erase(periods.begin());
    periods.push_back(period);
}

} // namespace

void LogFacts::add(const LogPeriod &period)
{
    append(problems[period.meaning.code], period);
}

void LogFacts::addRefused(const QString &sender, const LogPeriod &period)
{
    if (refusedSenders.size() < MostSenders || refusedSenders.contains(sender))
        append(refusedSenders[sender], period);
}

LogScanner::LogScanner(QString file, QString node, Facts &facts)
    : m_file(std::move(file)), m_node(std::move(node)), m_facts(facts)
{}

void LogScanner::take(QByteArrayView chunk)
{
    while (!chunk.isEmpty()) {
        const qsizetype end = chunk.indexOf('\n');
        const QByteArrayView part = end < 0 ? chunk : chunk.first(end);
        if (m_rest.isEmpty() && end >= 0 && !m_isOpen) {
            takeLine(part.first(std::min(part.size(), LongestLine)));
        } else {
            // Of a line that is too long only the beginning counts.
            m_rest.append(part.first(std::min(part.size(), LongestLine - m_rest.size())));
            m_isOpen = true;
            if (end >= 0) {
                takeLine(m_rest);
                m_rest.clear();
                m_isOpen = false;
            }
        }
        chunk = end < 0 ? QByteArrayView() : chunk.sliced(end + 1);
    }
}

void LogScanner::finish()
{
    if (m_isOpen)
        takeLine(m_rest);
    endSection();
}

void LogScanner::endSection()
{
    if (m_timed.isEmpty())
        return;
    facts().last = std::max(facts().last, LogLine::timeOf(m_timed));
    m_timed.clear();
}

/// A log of a whole cluster has two lines of dashes, the host's name and two more before the lines of each node.
bool LogScanner::takeSeparator(QByteArrayView line)
{
    const bool isDashes =
        line.size() == SeparatorLength && std::all_of(line.begin(), line.end(), [](char c) { return c == '-'; });
    if (isDashes) {
        ++m_dashes;
        return true;
    }
    // The two lines after the last name do not begin another one.
    const bool isName = m_dashes == (m_isNamed ? 4 : 2) && line.size() < 256;
    if (m_dashes != 0)
        m_isNamed = isName;
    m_dashes = 0;
    if (isName) {
        endSection();
        m_node = QString::fromUtf8(line.trimmed());
        m_isRunning = true;
    }
    return isName;
}

void LogScanner::remember(QByteArrayView line)
{
    constexpr qsizetype Enough = 200;
    const QByteArrayView head = line.first(std::min(line.size(), Enough));
    // A colon between digits is cheap to find, and every time has one, but for that in Mattermost's older JSON.
    const bool isTimed = head.front() == '{' || [head] {
        for (qsizetype i = head.indexOf(':'); i > 0 && i + 1 < head.size(); i = head.indexOf(':', i + 1)) {
            if (head[i - 1] >= '0' && head[i - 1] <= '9' && head[i + 1] >= '0' && head[i + 1] <= '9')
                return true;
        }
        return false;
    }();
    if (!isTimed)
        return;
    if (m_timed.isEmpty()) {
        const qint64 at = LogLine::timeOf(head);
        if (at == 0)
            return;
        LogFacts &own = facts();
        own.first = own.first == 0 ? at : std::min(own.first, at);
        own.last = std::max(own.last, at);
    }
    m_timed.resize(0); // keeps its memory
    m_timed.append(head);
    m_timedNumber = m_number;
}

void LogScanner::takeLine(QByteArrayView line)
{
    ++m_number;
    if (line.endsWith('\r'))
        line.chop(1);
    if (line.isEmpty() || takeSeparator(line))
        return;
    const TextMatcher::Found found = logrules::matcher().find(line);
    if (found.any() && logrules::isOfInterest(found))
        read(line, found);
    remember(line);
}

void LogScanner::read(QByteArrayView line, const TextMatcher::Found &found)
{
    const LogLine read = LogLine::read(line);
    const TextMatcher::Found said = read.isJson ? logrules::matcher().find(read.text) : found;
    // A stack trace has no time of its own.
    const qint64 at = read.at != 0 ? read.at : LogLine::timeOf(m_timed);
    if (const std::optional<RunEvent> event = logrules::eventOf(said)) {
        takeEvent(*event, at);
        return;
    }
    const std::optional<LogMeaning> meaning = logrules::meaningOf(said, read);
    if (!meaning)
        return;
    const LogPeriod period{
        at, at, 1, *meaning, m_file, m_number, line.first(std::min(line.size(), LongestQuote)).toByteArray()};
    const QString sender =
        meaning->code == Code::LogGossipDecryptFailed ? logrules::connectionSender(said, read) : QString();
    if (sender.isEmpty())
        facts().add(period);
    else
        facts().addRefused(sender, period);
    // It ends by itself then, and says why.
    if (meaning->code == Code::LogCrashed || meaning->code == Code::LogMigrationFailed ||
        meaning->code == Code::LogOutOfMemory || meaning->code == Code::LogEndedSuddenly)
        m_isRunning = false;
}

void LogScanner::takeEvent(RunEvent event, qint64 at)
{
    LogFacts &own = facts();
    const qint64 before = LogLine::timeOf(m_timed);
    if (event == RunEvent::Starts && m_isRunning && before != 0)
        own.add({before, before, 1, {Code::LogEndedSuddenly}, m_file, m_timedNumber, m_timed});
    // A server that only waits for its database says nothing when it is stopped.
    m_isRunning = event == RunEvent::Listens;
    if (own.run.size() == LogFacts::MostMoments)
        own.run.erase(own.run.begin());
    own.run.push_back({at, event, m_file, m_number});
}

} // namespace rollcall
