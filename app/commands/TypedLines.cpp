// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/TypedLines.h"

#include <utility>

namespace rollcall {

QStringList TypedLines::take(const QByteArray &bytes)
{
    constexpr qsizetype LongestLine = qsizetype{64} * 1024;
    m_rest.append(bytes);
    QStringList lines;
    for (qsizetype end = m_rest.indexOf('\n'); end >= 0; end = m_rest.indexOf('\n')) {
        lines << QString::fromUtf8(m_rest.first(end));
        m_rest.remove(0, end + 1);
    }
    if (m_rest.size() > LongestLine)
        m_rest.clear();
    return lines;
}

QString TypedLines::takeRest()
{
    return QString::fromUtf8(std::exchange(m_rest, {}));
}

bool TypedLines::isFlood(const QStringList &lines)
{
    constexpr qsizetype Fewest = 16;
    return lines.size() >= Fewest && lines.count(lines.front()) == lines.size();
}

} // namespace rollcall
