// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/access/AccessEntry.h"
#include "logs/access/AccessFormat.h"

#include <QByteArrayList>
#include <QStringList>

namespace rollcall {

/// Reads the lines of one access log. Accepts any bytes.
class AccessParser
{
public:
    struct Options
    {
        QStringList formats = {}; ///< tried before the usual ones
        QByteArray host = {};     ///< of the site; empty: any
        /// `GET /path` of our probes. Without a user agent in the line, all such requests are taken for ours.
        QByteArrayList probes = {};
    };
    enum class Line {
        Request,
        Skipped, ///< understood, but for another host, or no HTTP at all
        Unknown,
    };

    AccessParser() : AccessParser(Options{{}, {}, {}}) {}
    explicit AccessParser(Options options);

    /// The line may have a prefix of syslog, the journal or Docker. `entry` refers to it.
    Line read(QByteArrayView line, AccessEntry &entry);
    /// Whether the last time had a zone. If not, it was taken as UTC.
    bool hasZone() const { return m_hasZone; }

private:
    Line readBare(QByteArrayView line, AccessEntry &entry);
    Line interpret(const AccessFields &fields, AccessEntry &entry);
    qint64 timeOf(QByteArrayView text);
    bool isOwn(const AccessEntry &entry, QByteArrayView query) const;
    bool isOfSite(QByteArrayView host, bool isOwn);

    Options m_options;
    std::vector<AccessFormat> m_formats;
    QByteArray m_alias; ///< the host under which our own requests are logged
    // Of the last line.
    QByteArray m_timeText;
    qint64 m_time = 0;
    bool m_hasZone = true;
};

} // namespace rollcall
