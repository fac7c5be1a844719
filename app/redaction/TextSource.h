// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// In a server's log, any URL may be one that the server called. Elsewhere, most URLs are Rollcall's own.
enum class TextSource { Other, ServerLog };

/// For a file of a bundle or support packet. Jobs quote their errors as logs do.
inline TextSource sourceOfFile(const QString &path)
{
    const QString name = path.section(u'/', -1);
    const bool isLog = name.contains(u"log") || name.startsWith(u"journal") || name.startsWith(u"job") ||
                       name.endsWith(u".out") || name == u"current" || path.contains(u"logs/");
    return isLog && path != u"rollcall.log" ? TextSource::ServerLog : TextSource::Other;
}

} // namespace rollcall
