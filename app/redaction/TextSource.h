// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// In a server's log, any URL may be one that the server called. Elsewhere, most URLs are Rollcall's own. In settings
/// and lists of members, every address is a server's.
enum class TextSource { Other, ServerLog, Servers };

/// For a file of a bundle or support packet. Jobs quote their errors as logs do.
inline TextSource sourceOfFile(const QString &path)
{
    const QString name = path.section(u'/', -1);
    const bool isLog = name.contains(u"log") || name.startsWith(u"journal") || name.startsWith(u"job") ||
                       name.endsWith(u".out") || name == u"current" || path.contains(u"logs/");
    if (isLog && path != u"rollcall.log")
        return TextSource::ServerLog;
    const bool isOfServers = name.contains(u"conf") || name.endsWith(u".cfg") || name.startsWith(u"cluster") ||
                             name.startsWith(u"gossip") || name.startsWith(u"environment") ||
                             name.startsWith(u"certificate") || name.startsWith(u"proxy") ||
                             name.endsWith(u".rb.json") || name.endsWith(u".toml.json");
    return isOfServers ? TextSource::Servers : TextSource::Other;
}

} // namespace rollcall
