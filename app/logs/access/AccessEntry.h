// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>

namespace rollcall {

/// One request in a proxy's access log. The texts are views, and empty where the format lacks them.
struct AccessEntry
{
    qint64 at = 0; ///< when it ended, in milliseconds since 1970
    QByteArrayView method;
    QByteArrayView path; ///< without scheme, host and query
    int status = 0;
    bool isGivenUp = false; ///< the client left before an answer began
    double seconds = 0;     ///< that it took; 0: unknown
    QByteArrayView client;  ///< its address without a port; the forwarded one, if that is logged
    QByteArrayView agent;
    bool isOwn = false; ///< Rollcall sent it
};

} // namespace rollcall
