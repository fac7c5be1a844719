// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogSelection.h"

#include "base/PlainText.h"
#include "logs/LogPattern.h"

#include <cstring>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// QByteArray::toLower() is several times slower.
QByteArray asciiLower(QByteArray text)
{
    for (char &c : text)
        c = char(c + (uchar(c - 'A') < 26 ? 'a' - 'A' : 0));
    return text;
}

/// Searches each block once, for entries that are asked for in the order in which they are stored.
class BlockSearch
{
public:
    BlockSearch(const LogBlocks &blocks, QByteArray wanted) : m_blocks(blocks), m_wanted(asciiLower(std::move(wanted)))
    {}

    bool isIn(const LogEntry &entry)
    {
        if (std::exchange(m_number, entry.block) != entry.block) {
            m_block = asciiLower(m_blocks.at(entry.block));
            m_next = -1;
        }
        if (m_block.isEmpty())
            return false;
        if (m_next < qsizetype(entry.offset)) {
            const void *found = memmem(m_block.constData() + entry.offset, std::size_t(m_block.size()) - entry.offset,
                                       m_wanted.constData(), std::size_t(m_wanted.size()));
            m_next = found ? static_cast<const char *>(found) - m_block.constData() : m_block.size();
        }
        return m_next + m_wanted.size() <= qsizetype(entry.offset) + entry.length;
    }

private:
    const LogBlocks &m_blocks;
    QByteArray m_wanted;
    std::optional<quint32> m_number;
    QByteArray m_block;
    qsizetype m_next = -1;
};

std::vector<bool> nodesAmong(const LogIndex &index, const QStringList &names)
{
    std::vector<bool> isNamed;
    for (const QString &node : index.nodes)
        isNamed.push_back(names.contains(node));
    return isNamed;
}

} // namespace

QString LogGroup::text(LogTexts &texts) const
{
    return pattern == 0 ? u"…"_s : plainText(QString::fromUtf8(logPattern(texts.line(example))).simplified(), 1000);
}

QStringList LogGroup::names(const LogIndex &index) const
{
    QStringList all;
    for (const quint16 node : nodes)
        all.append(index.nodes[node]);
    all.sort();
    return all;
}

QByteArrayList textsOf(const LogIndex &index, const std::vector<LogGroup> &groups)
{
    std::vector<std::pair<quint32, std::size_t>> byPlace;
    byPlace.reserve(groups.size());
    for (const LogGroup &group : groups)
        byPlace.emplace_back(index.order[group.example], byPlace.size());
    std::ranges::stable_sort(byPlace);
    LogTexts texts(index);
    QByteArrayList all(std::ssize(groups));
    for (const auto &[place, group] : byPlace)
        all[qsizetype(group)] = groups[group].text(texts).toUtf8();
    return all;
}

std::vector<quint32> selectRows(const LogIndex &index, const LogFilter &filter)
{
    const std::vector<bool> isWanted = nodesAmong(index, filter.nodes.isEmpty() ? index.nodes : filter.nodes);
    BlockSearch plain(index.texts, filter.text.toUtf8());
    // As Go writes it into JSON.
    const QByteArray escaped = filter.text.toUtf8()
                                   .replace('\\', "\\\\")
                                   .replace('"', "\\\"")
                                   .replace('<', "\\u003c")
                                   .replace('>', "\\u003e")
                                   .replace('&', "\\u0026");
    BlockSearch inJson(index.texts, escaped);
    const bool hasEscapes = escaped != filter.text.toUtf8();
    std::vector<bool> fits;
    fits.reserve(index.stored.size());
    for (const LogEntry &entry : index.stored) {
        const LogLine::Level level = entry.level == LogLine::Level::Unknown ? LogLine::Level::Info : entry.level;
        fits.push_back(isWanted[entry.node] && level >= filter.least && entry.at >= filter.from &&
                       (filter.to == 0 || entry.at <= filter.to) &&
                       filter.pattern.value_or(entry.pattern) == entry.pattern &&
                       (filter.text.isEmpty() || plain.isIn(entry) || (hasEscapes && inJson.isIn(entry))));
    }
    std::vector<quint32> rows;
    for (std::size_t row = 0; row < index.size(); ++row) {
        if (fits[index.order[row]])
            rows.push_back(quint32(row));
    }
    return rows;
}

std::vector<LogGroup> groupRows(const LogIndex &index, const std::vector<quint32> &rows, const LogFocus &focus)
{
    const qint64 began = focus.since - LogFocus::Lead;
    const std::vector<bool> isSick = nodesAmong(index, focus.sick);
    std::vector<LogGroup> groups(index.patterns, {.isNew = index.rowAt(began) > 0,
                                                  .isOnlyOfSick = std::count(isSick.begin(), isSick.end(), false) > 0});
    for (const LogEntry &entry : index.stored) {
        groups[entry.pattern].isNew &= entry.at >= began;
        groups[entry.pattern].isOnlyOfSick &= isSick[entry.node];
    }
    for (const quint32 row : rows) {
        const LogEntry &entry = index[row];
        LogGroup &group = groups[entry.pattern];
        if (group.count++ == 0)
            group.first = entry.at;
        group.pattern = entry.pattern;
        group.level = std::max(group.level, entry.level);
        group.last = std::max(group.last, entry.at);
        group.example = row;
        group.nodes.insert(entry.node);
    }
    std::vector<std::pair<std::tuple<bool, bool, bool, LogLine::Level, qint64>, LogGroup *>> ranks;
    for (LogGroup &group : groups) {
        const bool isTrouble = group.level >= LogLine::Level::Warning && !index[group.example].isEveryday();
        if (group.count > 0)
            ranks.push_back({{isTrouble, group.isNew, group.isOnlyOfSick, group.level, group.count}, &group});
    }
    std::ranges::stable_sort(ranks, [](const auto &a, const auto &b) { return a.first > b.first; });
    std::vector<LogGroup> sorted;
    sorted.reserve(ranks.size());
    for (const auto &[rank, group] : ranks)
        sorted.push_back(std::move(*group));
    return sorted;
}

} // namespace rollcall
