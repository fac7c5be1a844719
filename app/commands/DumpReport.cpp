// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/DumpReport.h"
#include "base/PlainText.h"
#include "health/wording/PlaceWording.h"
#include "stacks/Places.h"
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Of a bundle's two dumps, only the first has states and waiting times.
const StackDump &shownDump(const NodeDumps &node)
{
    return node.dumps.front().isPartial ? node.dumps.back() : node.dumps.front();
}

/// How many goroutines with the same stack the other nodes of one role have.
class PeerCounts
{
public:
    PeerCounts(const std::vector<NodeDumps> &nodes, const QString &role)
    {
        for (const NodeDumps &node : nodes) {
            if (node.role != role)
                continue;
            ++m_nodes;
            for (const StackGroup &group : shownDump(node).groups)
                m_counts[group.stack].push_back(group.count);
        }
        for (auto &[stack, counts] : m_counts)
            std::ranges::sort(counts, std::greater());
    }

    /// The lower median, so that one sick peer of two does not count. Absent without peers.
    std::optional<int> of(const StackGroup &group) const
    {
        if (m_nodes < 2)
            return std::nullopt;
        const std::vector<int> &counts = m_counts.at(group.stack);
        const auto at = [&counts](std::size_t index) { return index < counts.size() ? counts[index] : 0; };
        const std::size_t middle = (m_nodes - 1) / 2;
        return at(at(middle) > group.count ? middle : middle + 1);
    }

private:
    std::size_t m_nodes = 0;
    std::map<QStringList, std::vector<int>> m_counts;
};

QStringList stuckSentences(const NodeDumps &node)
{
    const Wording wording;
    const ClusterFile file;
    const Phrases phrases(wording.language(), &file);
    QStringList sentences;
    for (const QJsonObject &place : stuckEvidence(node.dumps))
        sentences.append(phrases.sentence({placeClause(phrases, plainText(node.name), place)}));
    return sentences;
}

QJsonObject stackGroupJson(const StackGroup &group, bool isJava, std::optional<int> peers)
{
    const auto text = [](const QString &value) { return value.isEmpty() ? QJsonValue() : QJsonValue(value); };
    const auto number = [](std::optional<int> value) { return value ? QJsonValue(*value) : QJsonValue(); };
    return {{u"count"_s, group.count},
            {u"label"_s, labelOf(group, isJava)},
            {u"function"_s, text(group.function)},
            {u"state"_s, text(group.state)},
            {u"waitMinutes"_s, number(group.waitMinutes)},
            {u"peers"_s, number(peers)},
            {u"stack"_s, QJsonArray::fromStringList(group.stack)}};
}

QString stackGroupLine(const StackGroup &group, bool isJava, std::optional<int> peers)
{
    QString line = QString::number(group.count).rightJustified(7);
    if (peers)
        line += QString::number(*peers).rightJustified(7);
    line += u"  "_s + labelOf(group, isJava);
    if (!group.kind->isGeneral)
        line += u", in "_s + shortFunction(group.function, isJava);
    if (const int minutes = group.waitMinutes.value_or(0); minutes > 0)
        line += u" (up to %1 min)"_s.arg(minutes);
    return line;
}

QString dumpHeading(const QString &node, const StackDump &dump)
{
    QString line = u"%1: %2 %3%4"_s.arg(plainText(node), QString::number(dump.total),
                                        dump.isJava ? "thread"_L1 : "goroutine"_L1, dump.total == 1 ? ""_L1 : "s"_L1);
    if (dump.earlierDumps > 0)
        line += u" in the last of %1 dumps"_s.arg(dump.earlierDumps + 1);
    if (dump.isPartial)
        line += u"; the dump is incomplete"_s;
    return line;
}

} // namespace

void printDumpsJson(const std::vector<NodeDumps> &nodes, Output &out)
{
    std::map<QString, PeerCounts> byRole;
    const auto indented = [](const QJsonObject &object, int depth) {
        return QJsonDocument(object).toJson().trimmed().prepend('\n').replace('\n',
                                                                              QByteArray(depth, ' ').prepend('\n'));
    };
    QByteArray text = "{\n    \"nodes\": [";
    for (const NodeDumps &node : nodes) {
        const PeerCounts &peers = byRole.try_emplace(node.role, nodes, node.role).first->second;
        const StackDump &dump = shownDump(node);
        text += "\n        {\n            \"groups\": [";
        for (const StackGroup &group : dump.groups)
            out.write(
                std::exchange(text, ",").append(indented(stackGroupJson(group, dump.isJava, peers.of(group)), 16)));
        const QJsonObject rest{{u"name"_s, node.name},
                               {u"total"_s, dump.total},
                               {u"partial"_s, dump.isPartial},
                               {u"stuck"_s, QJsonArray::fromStringList(stuckSentences(node))}};
        out.write(indented(rest, 8).trimmed().mid(1).prepend("\n            ],"));
    }
    out.write(u"\n    ]\n}\n"_s);
}

void printDumps(const std::vector<NodeDumps> &nodes, bool showsStacks, Output &out)
{
    constexpr std::size_t MostShown = 8;
    std::map<QString, PeerCounts> byRole;
    QStringList lines;
    const auto flush = [&] { out.write((std::exchange(lines, {}) << QString()).join(u'\n')); };
    for (const NodeDumps &node : nodes)
        lines += stuckSentences(node);
    for (const NodeDumps &node : nodes) {
        const PeerCounts &peers = byRole.try_emplace(node.role, nodes, node.role).first->second;
        const StackDump &dump = shownDump(node);
        if (!lines.isEmpty() || &node != &nodes.front())
            lines.append(QString());
        lines.append(dumpHeading(node.name, dump));
        if (std::ranges::count(nodes, node.role, &NodeDumps::role) > 1)
            lines.append(u"   here  peers"_s);
        int rest = dump.total;
        for (std::size_t i = 0; i < dump.groups.size() && (showsStacks || i < MostShown); ++i) {
            const StackGroup &group = dump.groups[i];
            rest -= group.count;
            lines.append(stackGroupLine(group, dump.isJava, peers.of(group)));
            for (qsizetype frame = 0; showsStacks && frame < group.stack.size(); ++frame) {
                const QString source = group.sources.value(frame);
                lines.append(QString(18, u' ') + group.stack[frame] + (source.isEmpty() ? u""_s : u"  "_s) + source);
            }
            flush();
        }
        if (rest > 0)
            lines.append(u"%1  in other groups; --stacks shows all"_s.arg(rest, 7));
    }
    if (!lines.isEmpty())
        flush();
}

} // namespace rollcall
