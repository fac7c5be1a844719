// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QUrl>

namespace rollcall {

/// The port of an HTTP or WebSocket address, also where it names none.
inline int httpPortOf(const QUrl &url)
{
    return url.port(url.scheme() == u"https" || url.scheme() == u"wss" ? 443 : 80);
}

} // namespace rollcall
