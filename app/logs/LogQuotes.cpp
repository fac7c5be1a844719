// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogQuotes.h"

#include "health/model/LoggedParts.h"
#include "logs/LogEvidence.h"
#include "logs/LogPattern.h"
#include "logs/LogTime.h"

#include <QCryptographicHash>
#include <set>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr std::size_t MostQuotedGroups = 12;

/// A warning, or what healthy servers log too.
bool isMinorError(const LogEntry &entry)
{
    return entry.isEveryday() || entry.isAside() ||
           (entry.level < LogLine::Level::Error && entry.failure == LogPhrases::Failure::None && entry.axes.least == 0);
}

/// Recent times are kept more exactly.
QJsonArray coarseTimes(const std::vector<qint64> &times, qint64 now)
{
    QJsonArray spans;
    for (auto first = times.begin(); first != times.end();) {
        const auto end = std::upper_bound(first, times.end(), *first + std::max<qint64>(15'000, (now - *first) / 4));
        spans.append(QJsonArray{*first, end[-1], qint64(end - first)});
        first = end;
    }
    return spans;
}

} // namespace

QString reasonDigest(const LogLine &line)
{
    const QByteArray reason = reasonPattern(line).append(line.isOfPlugin ? line.subject : QByteArray());
    return QString::fromLatin1(QCryptographicHash::hash(reason, QCryptographicHash::Sha1).toHex().left(8));
}

LogQuotes::LogQuotes(const LogIndex &index) : m_index(index), m_texts(index)
{
    for (std::size_t row = 0; row < index.size(); ++row) {
        const LogEntry &entry = index[row];
        const bool isError = entry.level >= LogLine::Level::Warning || entry.axes.least != 0 ||
                             (entry.level == LogLine::Level::Unknown && entry.failure != LogPhrases::Failure::None);
        const bool saysWhy = !entry.isBare && (entry.event == RunEvent::None || entry.level >= LogLine::Level::Error);
        if (isError && saysWhy && entry.pattern != 0 && !(entry.known() && entry.known()->isHarmless))
            m_rows[entry.pattern].push_back(quint32(row));
    }
}

std::vector<std::pair<ServerQuote, quint32>> LogQuotes::ranked(const std::vector<Counted> &groups)
{
    std::vector<std::pair<ServerQuote, quint32>> all;
    all.reserve(groups.size());
    for (const auto &[count, row] : groups)
        all.emplace_back(ServerQuote{.text = {}, .count = count, .isMinor = count == 0 || isMinorError(m_index[row])},
                         row);
    std::ranges::sort(all, {}, [](const auto &each) { return each.second; });
    std::ranges::stable_sort(all, ranksBefore, [](const auto &each) -> const ServerQuote & { return each.first; });
    all.resize(std::min(all.size(), MostQuotedGroups));
    for (auto &[quote, row] : all) {
        quote.text = *logEvidence(m_index, row, m_texts).said.logged;
        quote.since = logtime::utcOf(m_index[row].at);
        quote.reason = reasonDigest(m_texts.line(row));
    }
    return all;
}

std::vector<ServerQuote> LogQuotes::between(qint64 from, qint64 to, const Filter &isWanted)
{
    const std::size_t begin = from == 0 ? 0 : m_index.rowAt(from);
    const std::size_t end = to == 0 ? m_index.size() : m_index.rowAt(to + 1);
    const auto fits = [&](quint32 row) { return !isWanted || isWanted(m_index[row]); };
    const auto countOf = [&](auto first, auto last) {
        return isWanted ? std::count_if(first, last, fits) : last - first;
    };
    const qint64 span = (to == 0 ? m_index.end() : to) - from;
    std::vector<Counted> risen;
    for (const auto &[pattern, rows] : m_rows) {
        const auto first = std::ranges::lower_bound(rows, begin);
        const auto last = std::lower_bound(first, rows.end(), end);
        // The entries of a large group are alike, so its ends tell whether the filter wants any.
        if (last - first > 200 && countOf(first, first + 50) + countOf(last - 50, last) == 0)
            continue;
        const qint64 count = countOf(first, last);
        if (count > 0 && hasRisen(countOf(rows.begin(), first), from - m_index[0].at, count, span))
            risen.emplace_back(count, *std::find_if(first, last, fits));
    }
    std::vector<ServerQuote> quotes;
    for (const auto &[quote, row] : ranked(risen)) {
        quotes.push_back(quote);
        std::set<quint16> nodes;
        for (const quint32 each : m_rows[m_index[row].pattern]) {
            if (each >= row && each < end && fits(each))
                nodes.insert(m_index[each].node);
        }
        for (const quint16 node : nodes)
            quotes.back().nodes.append(m_index.nodes[node]);
    }
    return distinctQuotes(quotes);
}

QJsonObject LogQuotes::counted(quint16 node, qint64 now)
{
    std::size_t begin = 0;
    while (begin < m_index.size() && m_index[begin].node != node)
        ++begin;
    std::vector<Counted> lately;
    std::map<quint32, std::vector<qint64>> timesOf; // by their last row
    for (const auto &[pattern, rows] : m_rows) {
        std::vector<qint64> times;
        quint32 last = 0;
        for (const quint32 row : rows) {
            if (m_index[row].node == node && m_index[row].at > now - logtime::Hour) {
                times.push_back(m_index[row].at);
                last = row;
            }
        }
        if (times.empty())
            continue;
        lately.emplace_back(times.end() - std::ranges::lower_bound(times, now - 5 * logtime::Minute), last);
        timesOf[last] = std::move(times);
    }
    // Of those that have paused, the newest stay, so that an alarm can tell when it was last logged.
    std::ranges::sort(lately, std::greater());
    while (lately.size() > MostQuotedGroups && lately.back().first == 0)
        lately.pop_back();
    QJsonArray groups;
    for (const auto &[quote, row] : ranked(lately)) {
        const Evidence evidence = logEvidence(m_index, row, m_texts);
        const KnownCause *cause = m_index[row].known();
        const Code code = m_index[row].plugin != 0 ? Code::LogPluginFailed
                          : cause && cause->code   ? *cause->code
                                                   : Code::LogRepeatedError;
        groups.append(QJsonObject{{u"logged"_s, quote.text},
                                  {u"reason"_s, quote.reason},
                                  {u"failed"_s, m_index[row].status >= 500},
                                  {u"activity"_s, m_index[row].axes.what().activity},
                                  {u"topic"_s, logTopicOf(code, evidence)},
                                  {u"minor"_s, isMinorError(m_index[row])},
                                  {u"times"_s, coarseTimes(timesOf[row], now)}});
    }
    if (groups.isEmpty())
        return {};
    return {{u"from"_s, std::max(m_index[begin].at, now - logtime::Hour)}, {u"to"_s, now}, {u"groups"_s, groups}};
}

} // namespace rollcall
