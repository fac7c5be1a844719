// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogIndex.h"

#include "logs/LogTime.h"
#include "redaction/Redaction.h"

namespace rollcall {

bool LogEntry::isEveryday() const
{
    const KnownCause *its = known();
    return its && (its->isHarmless || its->code || !its->meaning.isEmpty())
               ? its->isHarmless
               : (axes.isMistakeOfUser() && !axes.what().text.isEmpty() && (job == 0 || !axes.why().of.isEmpty())) ||
                     (axes.least == 0 && (status == 401 || status == 403 || status == 404 || status == 501));
}

std::size_t LogIndex::rowAt(qint64 at) const
{
    const auto isEarlier = [&](quint32 each) { return stored[each].at != 0 && stored[each].at < at; };
    return std::size_t(std::partition_point(order.begin(), order.end(), isEarlier) - order.begin());
}

qint64 LogIndex::end() const
{
    const std::size_t timed = rowAt(std::numeric_limits<qint64>::max());
    return timed == 0 ? 0 : (*this)[timed - 1].at;
}

QMap<QString, QStringList> LogIndex::filesWithoutZone() const
{
    QMap<QString, QStringList> names;
    std::vector<bool> isListed(std::size_t(files.size()));
    LogTexts reader(*this);
    for (std::size_t row = 0; row < size(); ++row) {
        const LogEntry &entry = (*this)[row];
        if (!entry.lacksZone || isListed[entry.file])
            continue;
        isListed[entry.file] = true;
        names[logtime::unclearZoneIn(reader.text(row))].append(files[entry.file]);
    }
    for (QStringList &each : names)
        each.removeDuplicates();
    return names;
}

QByteArray LogTexts::text(std::size_t row)
{
    const LogEntry &entry = m_index[row];
    if (!m_blocks.contains(entry.block)) {
        constexpr qsizetype MostBytes = qsizetype{48} << 20;
        if (std::ssize(m_blocks) > 8 + 2 * m_index.nodes.size() || m_bytes > MostBytes) {
            m_blocks.clear();
            m_bytes = 0;
        }
        m_blocks[entry.block] = m_index.texts.at(entry.block);
        m_bytes += m_blocks[entry.block].size();
    }
    if (m_blocks[entry.block].isEmpty())
        return "(the file has changed since it was read)";
    const QByteArray raw = m_blocks[entry.block].mid(entry.offset, entry.length);
    return m_index.redaction->text(QString::fromUtf8(raw), TextSource::ServerLog).toUtf8();
}

} // namespace rollcall
