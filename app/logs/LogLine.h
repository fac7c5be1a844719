// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QByteArrayView>

namespace rollcall {

/// One line of a server's log: JSON in both of Mattermost's forms and in GitLab's, or plain text with a date.
/// What a container engine or the journal writes before the line is skipped.
struct LogLine
{
    enum class Level { Unknown, Debug, Info, Warning, Error, Fatal };

    qint64 at = 0; ///< milliseconds since 1970, UTC; 0: none. Times without a zone are taken as UTC
    Level level = Level::Unknown;
    /// What the server says. In JSON, fields that repeat a request (`path`, `user_agent`) are left out, because anybody
    /// can write anything there.
    QByteArray text;
    bool isJson = false;

    /// Accepts any bytes and takes linear time.
    static LogLine read(QByteArrayView line);
    /// Only the time, from the first bytes of a line; 0 if there is none. Much faster than read(). `hasZone` is cleared
    /// if the time is local to an unknown zone.
    static qint64 timeOf(QByteArrayView line, bool *hasZone = nullptr);
};

} // namespace rollcall
