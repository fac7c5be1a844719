// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/access/AccessParser.h"
#include "logs/access/ErrorRun.h"
#include "watch/access/LogGrowth.h"

#include <functional>

namespace rollcall {

/// Turns the growth of one access log into requests: each once, and dated by our clock.
class AccessFollower
{
public:
    /// How far back the first reading counts, in milliseconds.
    static constexpr qint64 Recent = qint64{15} * 60'000;

    struct Reading
    {
        qint64 lines = 0;
        qint64 understood = 0;
        qint64 misread = 0; ///< not understood, although they look like requests
        qint64 newest = 0;  ///< when the last request for this site ended; 0: there was none
        bool hasGap = false;
    };
    using Sink = std::function<void(const AccessEntry &)>;

    /// A filtered log counts from its first success on: without successes, each error would look like an outage. Of
    /// any other log that seems to hold only errors, only server errors count.
    explicit AccessFollower(AccessParser::Options options, bool isFiltered = false)
        : m_parser(std::move(options)), m_isFiltered(isFiltered)
    {}

    /// `now`: our time when the host was read.
    Reading take(const LogGrowth &growth, qint64 now, const Sink &sink);

    const LogCursor &cursor() const { return m_cursor; }
    qint64 readAt() const { return m_readAt; }     ///< 0: never
    qint64 hostTime() const { return m_hostTime; } ///< the same by the host's clock
    bool hasOnlyErrors() const { return m_isFiltered || m_run.hasOnlyErrors(); }
    /// Whether it also shows no run of server errors at the moment.
    bool saysNothing() const { return m_isFiltered || (m_run.hasOnlyErrors() && !m_run.lastsAt(m_readAt)); }

private:
    qint64 shiftOf(const LogGrowth &growth, const LogGrowth::Piece &piece, qint64 now);
    void takeLines(QByteArrayView text, bool isStamped, const Sink &sink);

    AccessParser m_parser;
    bool m_isFiltered;
    ErrorRun m_run;
    EverydayErrors m_everyday;
    LogCursor m_cursor;
    QByteArray m_halfLine;
    std::pair<qint64, QByteArray> m_newestStamp; ///< the text has the digits beyond milliseconds
    qint64 m_readAt = 0;
    qint64 m_hostTime = 0;
    Reading m_reading;
};

} // namespace rollcall
