// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>
#include <array>
#include <vector>

namespace rollcall {

/// The parts of one line of an access log, as views of it.
struct AccessFields
{
    enum Kind {
        Other,
        Time,
        Start,
        Request,
        Method,
        Path,
        Status,
        Seconds,
        Millis,
        Micros,
        Client,
        ClientWithPort,
        Forwarded,
        Agent,
        Host,
        Ending,
        Logger
    };
    std::array<QByteArrayView, Logger + 1> values = {};

    QByteArrayView operator[](Kind kind) const { return values[kind]; }
};

/// A proxy's log format: fields between fixed texts. The syntaxes are in `resources/proxies/logs/`.
class AccessFormat
{
public:
    /// One for each syntax in which the text has a time, a request and a status.
    static std::vector<AccessFormat> compile(const QString &text);
    /// The proxies' defaults.
    static const std::vector<AccessFormat> &usual();

    /// As far as the line follows the format, because people append fields and syslog cuts lines.
    AccessFields split(QByteArrayView line) const;
    /// By the usual keys, at any depth.
    static AccessFields splitJson(QByteArrayView line);

private:
    struct Step
    {
        AccessFields::Kind field;
        QByteArray after;
    };
    QByteArray m_start;
    std::vector<Step> m_steps;
};

} // namespace rollcall
