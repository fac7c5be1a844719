// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogAnswer.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <algorithm>

namespace rollcall {

void LogAnswer::take(QByteArrayView piece)
{
    for (const char c : piece) {
        const bool isKept = m_entryDepth > 0 || (m_isInText && isListed());
        if (isKept && m_taken.size() < LongestLine && (m_isInText || (c != '\n' && c != '\r')))
            m_taken.append(c);
        if (m_isInText) {
            if (m_isEscaped)
                m_isEscaped = false;
            else if (c == '\\')
                m_isEscaped = true;
            else if (c == '"')
                endText();
            continue;
        }
        switch (c) {
        case '"':
            m_isInText = true;
            if (isListed())
                m_taken = "\"";
            break;
        case '{':
            if (m_depth == 2 && m_entryDepth == 0) {
                m_entryDepth = 3;
                m_taken = "{";
            }
            ++m_depth;
            break;
        case '[':
            m_isList = m_isList || m_depth == 0;
            ++m_depth;
            break;
        case '}':
        case ']':
            if (m_entryDepth > 0 && m_depth == m_entryDepth) {
                m_entryDepth = 0;
                m_pass(std::exchange(m_taken, {}));
            }
            m_depth = std::max(m_depth - 1, 0);
            break;
        default:
            break;
        }
    }
}

void LogAnswer::endText()
{
    m_isInText = false;
    if (!isListed())
        return;
    const QByteArray text = std::exchange(m_taken, {});
    const QJsonArray parsed = QJsonDocument::fromJson('[' + text + ']').array();
    if (!parsed.isEmpty())
        m_pass(parsed.first().toString().toUtf8().trimmed());
}

void LogSections::take(const QByteArray &line)
{
    constexpr qsizetype Dashes = 107;
    const bool isRule = line.size() == Dashes && line.count('-') == Dashes;
    // Two rules, the host name, two rules.
    if (isRule || m_heading == 2) {
        if (m_heading == 2)
            m_next = line;
        if (++m_heading == 5) {
            m_host = m_next;
            m_heading = 0;
        }
        return;
    }
    m_heading = 0;
    m_pass(m_host, line);
}

} // namespace rollcall
