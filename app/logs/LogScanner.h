// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/LogRules.h"

#include <QByteArray>
#include <QString>
#include <map>
#include <vector>

namespace rollcall {

/// One uninterrupted period in which a log repeats the same problem. Times are milliseconds since 1970, UTC; 0:
/// unknown.
struct LogPeriod
{
    static constexpr qint64 LongestGap = qint64{10} * 60 * 1000;

    qint64 first = 0;
    qint64 last = 0;
    qint64 count = 0;
    LogMeaning meaning; ///< of the first line
    QString file;
    qint64 lineNumber = 0; ///< of the first line, from 1
    QByteArray line;       ///< the first one, cut
};

struct LogMoment
{
    qint64 at = 0;
    RunEvent event = RunEvent::Starts;
    QString file;
    qint64 lineNumber = 0;
};

/// What the logs of one node say. Bounded, however long they are.
struct LogFacts
{
    static constexpr std::size_t MostPeriods = 50; ///< of each code; the oldest are dropped
    static constexpr std::size_t MostMoments = 500;
    static constexpr std::size_t MostSenders = 256;

    std::map<Code, std::vector<LogPeriod>> problems; ///< oldest first, if the files came in order
    /// Gossip connections whose encryption did not fit, by the sender's address. Anybody can open one, Rollcall too, so
    /// they are problems only if the sender turns out to be a node.
    std::map<QString, std::vector<LogPeriod>> refusedSenders;
    std::vector<LogMoment> run;
    qint64 first = 0; ///< time of the first and last line that has one
    qint64 last = 0;

    void add(const LogPeriod &period);
    void addRefused(const QString &sender, const LogPeriod &period);
};

/// Reads one log of any length, chunk by chunk, in linear time and bounded memory. Accepts any bytes.
class LogScanner
{
public:
    /// By node. A log of a whole cluster (Mattermost's `/logs`) names its nodes by their host names.
    using Facts = std::map<QString, LogFacts>;

    LogScanner(QString file, QString node, Facts &facts);
    void take(QByteArrayView chunk);
    /// Must be called once, after the last chunk.
    void finish();

private:
    void takeLine(QByteArrayView line);
    bool takeSeparator(QByteArrayView line);
    void remember(QByteArrayView line);
    void read(QByteArrayView line, const TextMatcher::Found &found);
    void takeEvent(RunEvent event, qint64 at);
    void endSection();
    LogFacts &facts() { return m_facts[m_node]; }

    QString m_file;
    QString m_node;
    Facts &m_facts;
    QByteArray m_rest; ///< a line whose end has not come yet
    bool m_isOpen = false;
    qint64 m_number = 0;
    int m_dashes = 0;       ///< separator lines in a row
    bool m_isNamed = false; ///< the last text between separators was a name
    QByteArray m_timed;     ///< beginning of the last line with a time
    qint64 m_timedNumber = 0;
    bool m_isRunning = true; ///< a log may begin in the middle of a run
};

} // namespace rollcall
