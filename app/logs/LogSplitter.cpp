// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogSplitter.h"

#include "logs/ConsoleLines.h"
#include "logs/LogBytes.h"
#include "logs/LogPhrases.h"
#include "redaction/TerminalSequences.h"
#include "redaction/WordEnds.h"

#include <utility>

namespace rollcall {

namespace {

std::optional<QStringConverter::Encoding> wideEncoding(QByteArrayView start)
{
    const auto marked = QStringConverter::encodingForData(start);
    return marked == QStringConverter::Utf8 ? std::nullopt : marked;
}

/// Rotation by truncating leaves a hole, and so does a power cut.
QByteArrayView withoutHole(QByteArrayView text)
{
    while (text.startsWith('\0'))
        text = text.sliced(1);
    return text;
}

} // namespace

LogSplitter::LogSplitter(qint64 latest, Pass pass)
    : m_unwrapper(latest, std::bind_front(&LogSplitter::takeWhole, this)), m_pass(std::move(pass))
{}

bool LogSplitter::isText(QByteArrayView start)
{
    qsizetype size = 0;
    qsizetype controls = 0; // a hole counts once
    for (QByteArrayView text = withoutHole(start); !text.isEmpty(); ++size) {
        controls += uchar(text.front()) < '\t' ? 1 : 0;
        text = text.front() == 0 ? withoutHole(text) : text.sliced(1);
    }
    return wideEncoding(start) || controls <= size / 100;
}

void LogSplitter::take(QByteArrayView chunk)
{
    if (!std::exchange(m_hasBegun, true)) {
        if (const auto encoding = wideEncoding(chunk))
            m_decoder.emplace(*encoding);
    }
    QByteArray decoded;
    if (m_decoder)
        chunk = decoded = QString(m_decoder->decode(chunk)).toUtf8();
    m_size += chunk.size();
    while (!chunk.isEmpty()) {
        const qsizetype end = firstWhere(chunk, 0, [](auto c) { return (c == '\n') | (c == '\r') | (c == 0); });
        const QByteArrayView part = chunk.first(std::min(end, LongestEntry - m_rest.size()));
        if (end == chunk.size()) {
            m_rest.append(part);
            return;
        }
        const QByteArrayView line = m_rest.isEmpty() ? part : QByteArrayView(m_rest.append(part));
        if (std::exchange(m_lineEnd, chunk[end]) != '\r' || !line.isEmpty()) {
            takeLine(line);
            m_number += m_lineEnd == 0 ? 0 : 1;
        }
        m_rest.clear();
        chunk = withoutHole(chunk.sliced(end + 1));
        m_offset = m_size - chunk.size();
    }
}

void LogSplitter::finish()
{
    takeLine(m_rest);
    m_unwrapper.finish();
    flush();
}

/// Two rows of dashes, the host name, and two more.
bool LogSplitter::takeHeading(QByteArrayView text)
{
    constexpr qsizetype Dashes = 107;
    if (m_heading != 2 && (text.size() != Dashes || text.count('-') != Dashes)) {
        m_heading = 0;
        return false;
    }
    flush();
    if (m_heading == 2)
        m_section = text.trimmed().toByteArray();
    m_heading = (m_heading + 1) % 5;
    return true;
}

bool LogSplitter::continues(const LogLine &next) const
{
    using enum LogLine::Form;
    using enum LogLine::Level;
    if (next.form == Json || m_text.isEmpty() || next.origin.host != m_first.origin.host ||
        next.origin.path != m_first.origin.path || m_text.size() > LongestEntry)
        return false;
    const bool isSoon = std::abs(next.origin.at - m_first.origin.at) < 2000;
    if (next.form == Crash) // a crashing Go program sends SIGQUIT to its other threads, to make them print their stacks
        return isSoon && (next.message.startsWith("SIGQUIT") ? m_first.form == Crash || m_first.form == Stack
                                                             : m_first.form == Crash && m_first.stacks == 0);
    if (next.form == Stack)
        return m_first.form == Crash || m_first.form == Stack ||
               (m_first.form != Json && m_first.message.contains("panic"));
    if (next.form == Detail) // in PostgreSQL's own log, or quoted by a client that gives up
        return m_first.form == Text ? next.origin.program == m_first.origin.program
                                    : m_first.form == Plain && m_first.level == Fatal && !next.hasOwnTime;
    if (next.form != Plain || next.isFinal)
        return false;
    if (m_isInKey || next.message.isEmpty() || logbytes::startsWithAny(next.message, " ", "\t", "Caused by: "))
        return true;
    // In console output, what follows a line of information is from somebody else. Java's messages have many lines.
    const bool isOpen =
        m_first.form == Text
            ? m_first.level >= Error || !m_first.context.isEmpty() || m_first.stacks > 0
            : m_first.form != Json && (m_first.level == Fatal || m_first.form == Stack || m_first.stacks > 0);
    if (next.message.endsWith('\'') && next.message.contains(":in ")) // a Ruby frame
        return next.level == Unknown;
    return isOpen && (isSoon || (next.origin.at == 0 && !m_first.hasOwnTime && !m_first.context.isEmpty())) &&
           (next.level == Unknown || next.message.startsWith("panic(") || beginsWithException(next.message)) &&
           (next.origin.program.isEmpty() || next.origin.program == m_first.origin.program) &&
           LogPhrases::of(next).event == RunEvent::None;
}

void LogSplitter::takeLine(QByteArrayView text)
{
    const std::optional<QByteArray> plain = withoutTerminalSequences(text);
    if (plain)
        text = *plain;
    QByteArray mended;
    if (logbytes::containsAny(text, "\xa0")) // pasted from a chat or a web page
        text = mended = text.toByteArray().replace("\xc2\xa0", " ");
    if (logbytes::startsWithAny(text, "\xef\xbb\xbf")) // also where files were joined
        text = text.sliced(3);
    // Frames are most lines of a Java log, and say nothing. Once one has joined its entry as it stands, so do the next.
    const bool isFrame = logbytes::startsWithAny(text, "\tat ");
    if (isFrame && m_isInFrames && m_text.size() <= LongestEntry) {
        m_text.append('\n').append(text);
        return;
    }
    const qsizetype before = m_text.size();
    if (!text.isEmpty() && !takeHeading(text))
        m_unwrapper.take(text, m_number);
    m_isInFrames = isFrame && m_text.size() == before + 1 + text.size() && m_text.endsWith(text);
}

void LogSplitter::takeWhole(QByteArrayView text, LogLine &line, quint32 number)
{
    const bool isMore = continues(line);
    // A key is only recognised, and hidden, as a whole.
    m_isInKey = line.form != LogLine::Form::Json &&
                ((isMore && m_isInKey) || logbytes::containsAny(text, "-----BEGIN")) && !text.contains("-----END");
    if (line.form == LogLine::Form::Plain && line.message.isEmpty())
        return;
    if (isMore) {
        m_text.append('\n').append(text);
        return m_first.addTraceLine(line);
    }
    flush();
    m_text.append(text);
    m_first = std::move(line);
    m_firstNumber = number;
    m_firstOffset = m_offset;
}

void LogSplitter::flush()
{
    if (!m_text.isEmpty())
        m_pass(m_text, m_first, m_firstNumber);
    m_text.resize(0); // keeps its memory
}

} // namespace rollcall
