// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/findings/LogCoverage.h"

#include "base/PlainText.h"
#include "logs/LogPattern.h"
#include "logs/LogQuotes.h"

namespace rollcall {

using namespace Qt::StringLiterals;

static bool isErrorEntry(const LogEntry &entry)
{
    return entry.level >= LogLine::Level::Error || entry.status >= 500 || entry.axes.least != 0;
}

LogCoverage::LogCoverage(const LogIndex &index, Wording wording)
    : m_index(index), m_wording(std::move(wording)), m_nodes(std::size_t(index.nodes.size()))
{
    for (std::size_t row = 0; row < index.size(); ++row) {
        const LogEntry &entry = index[row];
        const bool isFailure = !entry.isUnderstood && !entry.isEveryday() &&
                               (entry.failure != LogPhrases::Failure::None || entry.level >= LogLine::Level::Error ||
                                entry.form == LogLine::Form::Stack);
        if (!entry.isUnderstood && (!m_example || (isFailure && m_all.failures == 0)))
            m_example = row;
        for (Count *count : {&m_all, &m_nodes[entry.node]}) {
            ++(entry.isUnderstood ? count->understood : count->others);
            count->failures += isFailure ? 1 : 0;
        }
        if (entry.level == LogLine::Level::Warning)
            ++m_warnings[entry.pattern];
    }
    for (const quint32 stored : index.order) {
        if (isWorthQuoting(index.stored[stored])) {
            ++m_errors;
            m_hasWarnings |= !isErrorEntry(index.stored[stored]);
        }
    }
}

bool LogCoverage::isWorthQuoting(const LogEntry &entry) const
{
    constexpr int FrequentWarning = 5;
    return entry.isUnderstood && !(entry.known() && entry.known()->isHarmless) &&
           (isErrorEntry(entry) ||
            (entry.level == LogLine::Level::Warning && entry.event == RunEvent::None && !entry.axes.what().isIgnored &&
             (entry.failure != LogPhrases::Failure::None || m_warnings.at(entry.pattern) >= FrequentWarning)));
}

std::vector<ServerQuote> LogCoverage::frequentErrors() const
{
    return LogQuotes(m_index).between(0, 0, std::bind_front(&LogCoverage::isWorthQuoting, this));
}

QString errorLine(const ServerQuote &error, const Wording &wording)
{
    return Phrases(wording.language(), nullptr)
        .say({error.count == 1 ? QT_TRANSLATE_NOOP("Wording", "{words} (once on {nodes})")
                               : QT_TRANSLATE_NOOP("Wording", "{words} ({count} times on {nodes})")},
             {{"words", plainText(error.text, 300)},
              {"count", QString::number(error.count)},
              {"nodes", plainText(error.nodes.join(u", "))}});
}

QString LogCoverage::errorVerdict(const std::vector<ServerQuote> &frequent) const
{
    if (m_errors == 0)
        return {};
    QString clause = phrases().say(
        {m_errors == 1 ? QT_TRANSLATE_NOOP("Wording", "these files show only one isolated error")
         : m_hasWarnings
             ? QT_TRANSLATE_NOOP("Wording", "these files have {count} errors or warnings but prove no lasting failure")
             : QT_TRANSLATE_NOOP("Wording", "these files have {count} errors but prove no lasting failure")},
        {{"count", QString::number(m_errors)}});
    if (!frequent.empty())
        clause = phrases().say(
            {QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
            {{"clause", clause},
             {"why", m_errors == 1 ? plainText(frequent.front().text, 300) : errorLine(frequent.front(), m_wording)}});
    return phrases().sentence({clause});
}

bool LogCoverage::isTooThin() const
{
    return (m_all.understood == 0 && m_all.others > 0) ||
           std::ranges::any_of(m_nodes, [](const Count &node) { return node.failures > node.understood; });
}

QStringList LogCoverage::notes() const
{
    QStringList all;
    if (m_example)
        all.append(phrases().say(
            {m_all.others == 1
                 ? QT_TRANSLATE_NOOP("Wording", "1 of {total} log entries was not understood; see {place}")
                 : QT_TRANSLATE_NOOP("Wording", "{count} of {total} log entries were not understood; see {place}")},
            {{"count", QString::number(m_all.others)},
             {"total", QString::number(m_index.size())},
             {"place",
              u"%1:%2"_s.arg(m_index.files[m_index[*m_example].file], QString::number(m_index[*m_example].line))}}));
    const QMap<QString, QStringList> unzoned = m_index.filesWithoutZone();
    for (const auto &[zone, files] : unzoned.asKeyValueRange())
        all.append(phrases().say(
            {zone.isEmpty()
                 ? QT_TRANSLATE_NOOP("Wording", "UTC is assumed for the times without a zone in {files}")
                 : QT_TRANSLATE_NOOP(
                       "Wording",
                       "{zone} stands for several time zones, so the times in {files} are not converted to UTC")},
            {{"zone", zone}, {"files", plainText(files.join(u", "), 300)}}));
    return all;
}

QString LogCoverage::quietVerdict(const std::vector<ServerQuote> &frequent) const
{
    const QString errors = errorVerdict(frequent);
    const Phrases words = phrases();
    QString gap =
        words.say({m_all.others == 1 ? QT_TRANSLATE_NOOP("Wording", "1 log entry was not understood")
                                     : QT_TRANSLATE_NOOP("Wording", "{count} log entries were not understood")},
                  {{"count", QString::number(m_all.others)}});
    if (m_all.failures > 0)
        gap = words.say({QT_TRANSLATE_NOOP("Wording", "{clause} ({count} with signs of a failure)")},
                        {{"clause", gap}, {"count", QString::number(m_all.failures)}});
    if (isTooThin())
        return words.say({QT_TRANSLATE_NOOP("Wording", "These files cannot be judged: {why}.")}, {{"why", gap}});
    // A garbled line may hold a user's post.
    if (const LogLine line = m_example ? LogTexts(m_index).line(*m_example) : LogLine();
        errors.isEmpty() && m_all.failures > 0 && !line.isGarbled)
        return words.sentence({words.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
                                         {{"clause", gap}, {"why", plainText(logSummary(line), 300)}})});
    if (errors.isEmpty())
        return words.say({m_all.others == 0 ? QT_TRANSLATE_NOOP("Wording", "These files show nothing wrong.")
                                            : QT_TRANSLATE_NOOP("Wording", "{clause}; the others show nothing wrong.")},
                         {{"clause", gap}});
    return m_all.others == 0 ? errors : QString(errors + u' ' + words.sentence({gap}));
}

} // namespace rollcall
