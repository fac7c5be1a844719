// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/access/AccessFollower.h"

#include "logs/LogBytes.h"
#include "logs/LogTime.h"

namespace rollcall {

AccessFollower::Reading AccessFollower::take(const LogGrowth &growth, qint64 now, const Sink &sink)
{
    constexpr qsizetype LongestLine = 65'536;
    const bool isLost = !growth.pieces.empty() && growth.pieces.front().wanted != m_cursor.offset;
    m_reading = {.hasGap = m_readAt != 0 && (isLost || growth.isCut())};
    for (const LogGrowth::Piece &piece : growth.pieces) {
        // Until the proxy is told of a rotation, it writes to the old file.
        if (piece.text.isEmpty() && &piece != &growth.pieces.front())
            break;
        const qint64 shift = shiftOf(growth, piece, now);
        const Sink dated = [&](AccessEntry entry) {
            entry.at = std::min(entry.at + shift, now);
            m_reading.newest = std::max(m_reading.newest, entry.at);
            m_isFiltered = m_isFiltered && entry.status / 100 != 2;
            const bool isExcused = m_everyday.excuses(entry.status, entry.at);
            if (m_run.hasProvedComplete() && m_everyday.areAllThatIsLeft())
                m_run = {};
            if (!m_run.hasProvedComplete())
                m_run.add(entry);
            const bool counts = !m_isFiltered && !isExcused && (!m_run.hasOnlyErrors() || !ErrorRun::isAnswer(entry));
            if (counts && (m_readAt != 0 || entry.at >= now - Recent))
                sink(entry);
        };
        QByteArrayView text = piece.text;
        if (piece.from != m_cursor.offset || growth.isStamped)
            m_halfLine.clear();
        if (const qsizetype first = text.indexOf('\n') + 1; first > 0 && !growth.isStamped) {
            if (piece.from == piece.wanted)
                takeLines(m_halfLine.append(text.first(first)), false, dated);
            m_halfLine.clear();
            text = text.sliced(first);
        }
        takeLines(text, growth.isStamped, dated);
        m_halfLine.append(logbytes::headOf(text.sliced(text.lastIndexOf('\n') + 1), LongestLine - m_halfLine.size()));
        m_cursor = piece.end;
    }
    m_readAt = now;
    m_hostTime = growth.hostTime;
    return m_reading;
}

void AccessFollower::takeLines(QByteArrayView text, bool isStamped, const Sink &sink)
{
    const auto known = m_newestStamp;
    AccessEntry entry;
    for (qsizetype end = text.indexOf('\n'); end >= 0; text = text.sliced(end + 1), end = text.indexOf('\n')) {
        QByteArrayView line = text.first(end);
        ++m_reading.lines;
        std::pair<qint64, QByteArray> stamp;
        if (isStamped) {
            stamp.second = logbytes::takeWord(line).toByteArray();
            stamp.first = logtime::dateIn(stamp.second);
            if (stamp.first <= 0 || stamp <= known)
                continue;
            m_newestStamp = std::max(m_newestStamp, stamp);
        }
        const AccessParser::Line result = m_parser.read(line, entry);
        entry.at = isStamped ? stamp.first : entry.at;
        if (result == AccessParser::Line::Request)
            sink(entry);
        if (result != AccessParser::Line::Unknown)
            ++m_reading.understood;
        else if (logbytes::containsAny(line, "GET", "POST") &&
                 !logbytes::containsAny(line, ", request: ", "\"level\":"))
            ++m_reading.misread;
    }
}

/// From the times in the piece to our clock.
qint64 AccessFollower::shiftOf(const LogGrowth &growth, const LogGrowth::Piece &piece, qint64 now)
{
    constexpr qint64 Noise = 3000; // whole seconds, and the way here
    constexpr qint64 ZoneStep = 15 * logtime::Minute;
    qint64 shift = growth.hostTime != 0 && std::abs(now - growth.hostTime) > Noise ? now - growth.hostTime : 0;
    qint64 newest = 0;
    bool hasZone = true;
    AccessEntry entry;
    for (const QByteArray &line : piece.text.right(16'384).split('\n')) {
        if (!growth.isStamped && m_parser.read(line, entry) != AccessParser::Line::Unknown) {
            newest = std::max(newest, entry.at);
            hasZone = m_parser.hasZone();
        }
    }
    if (!hasZone) {
        // A proxy in a container or a chroot has a zone of its own, which the file's time gives away.
        const qint64 zone = qRound64(double(newest - piece.changedAt) / ZoneStep) * ZoneStep;
        const bool isZone = std::abs(zone) <= 14 * logtime::Hour && std::abs(newest - zone - piece.changedAt) < Noise;
        shift -= isZone ? zone : growth.zone * logtime::Minute;
    }
    // New lines are from between two readings, but for buffering. Otherwise yet another clock wrote them.
    const bool isOff = newest + shift > now + Noise || newest + shift < m_readAt - 6 * logtime::Minute;
    return newest != 0 && isOff ? now - newest : shift;
}

} // namespace rollcall
