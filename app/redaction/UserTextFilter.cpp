// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "redaction/UserTextFilter.h"

#include "redaction/Redaction.h"

namespace rollcall {

std::optional<UserTextScope> UserTextFilter::scopeOf(const QString &path)
{
    const QByteArray name = path.section(u'/', -1).toUtf8();
    if (path.startsWith(u"guide/") ||
        isAnyOf(name, {"report.json", "incidents.json", "last-known.json", "plugins.json", "probes.json", "status.json",
                       "diagnostics.yaml", "support_packet.yaml", "rollcall.log"}))
        return UserTextScope::Quotations;
    // A node's name may end in "logs".
    const QString file = path.startsWith(u"nodes/") ? path.section(u'/', 2) : path;
    return sourceOfFile(file) == TextSource::ServerLog ? std::optional(UserTextScope::Log) : std::nullopt;
}

UserTextFilter::UserTextFilter(const Redaction &redaction, const Pseudonyms &pseudonyms, UserTextScope scope)
    : m_redaction(redaction), m_names(pseudonyms.names()), m_reader(scope)
{}

QByteArray UserTextFilter::take(QByteArrayView chunk)
{
    QByteArray out;
    out.reserve(chunk.size());
    while (!chunk.isEmpty()) {
        const qsizetype end = chunk.indexOf('\n');
        const QByteArrayView part = chunk.first(std::min(end < 0 ? chunk.size() : end, LongestLine - m_line.size()));
        if (end < 0 || !m_line.isEmpty())
            m_line += part;
        if (end < 0)
            break;
        filterLine(m_line.isEmpty() ? part : QByteArrayView(m_line), out);
        out += '\n';
        m_line.clear();
        chunk = chunk.sliced(end + 1);
    }
    return out;
}

QByteArray UserTextFilter::finish()
{
    QByteArray out;
    filterLine(std::exchange(m_line, {}), out);
    return out;
}

void UserTextFilter::filterLine(QByteArrayView line, QByteArray &out)
{
    qsizetype at = 0;
    for (const TextRange &range : m_reader.read(line)) {
        const QByteArrayView value = line.sliced(range.begin, range.end - range.begin);
        if (endOf(Word, value, 0) == value.size() && m_names->keeps(value))
            continue;
        out += line.sliced(at, range.begin - at);
        out += m_redaction.mark(value);
        at = range.end;
        ++m_hidden;
    }
    out += line.sliced(at);
    if (line.size() == LongestLine)
        out += "«hidden»";
}

} // namespace rollcall
