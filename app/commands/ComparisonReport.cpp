// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/ComparisonReport.h"
#include "commands/Command.h"
#include "document/TextWriter.h"
#include "health/wording/CoverageWording.h"
#include "health/wording/Phrases.h"
#include "health/wording/Wording.h"
#include <QJsonArray>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

QString comparedKindName(InventoryComparison::Kind kind)
{
    constexpr std::array Names{"version"_L1, "schema"_L1, "licence"_L1, "plugin"_L1, "setting"_L1};
    return Names.at(std::size_t(kind));
}

QString omissionReason(const InventoryComparison::Omission &omission)
{
    constexpr std::array Reasons{"neither version nor settings are known"_L1, "no node to compare with"_L1,
                                 "not read"_L1, "secret, or not reported"_L1,
                                 "a support packet has one list for all nodes"_L1};
    return Reasons.at(std::size_t(omission.reason));
}

QString omissionDetail(const InventoryComparison::Omission &omission)
{
    return settingsGap(omission.file, Phrases(Wording().language(), nullptr));
}

QString firstOf(const QStringList &items, qsizetype most)
{
    const QString text = Wording::plain(items.mid(0, most).join(u", "_s), 1000);
    return items.size() > most ? u"%1 and %2 more"_s.arg(text, QString::number(items.size() - most)) : text;
}

QString comparedValueText(const QJsonValue &value)
{
    if (value.isNull())
        return u"(none)"_s;
    const QString text = value.toVariant().toString();
    return text.isEmpty() ? u"(empty)"_s : Wording::plain(text, 300);
}

/// Nodes that have the same value, or made the same change, share a line.
QString differenceTables(const InventoryComparison &comparison)
{
    using Kind = InventoryComparison::Kind;
    std::map<std::pair<Kind, QString>, std::vector<std::pair<QString, QStringList>>> tables;
    for (const InventoryComparison::Difference &difference : comparison.differences) {
        auto &rows = tables[{difference.kind, difference.key}];
        const auto add = [&rows](const QString &value, const QString &node) {
            const auto same = std::ranges::find(rows, value, &std::pair<QString, QStringList>::first);
            (same == rows.end() ? rows.emplace_back(value, QStringList()) : *same).second.append(node);
        };
        if (difference.node.isEmpty()) {
            for (const auto &[node, value] : difference.values)
                add(comparedValueText(value), node);
        } else {
            add(comparedValueText(difference.values.front().second) + u" → "_s +
                    comparedValueText(difference.values.back().second),
                difference.node);
        }
    }
    QString text;
    for (const auto &[title, rows] : tables) {
        const auto &[kind, key] = title;
        text += u'\n' +
                (kind == Kind::Plugin || kind == Kind::Licence ? QString(comparedKindName(kind) + u' ') : QString());
        text += Wording::plain(key, 300) +
                (key == u"configHash" ? " (a masked setting differs; before 12.1, it may only date from a start)\n"_L1
                                      : "\n"_L1);
        qsizetype width = 0;
        for (const auto &[value, nodes] : rows)
            width = std::max(width, firstOf(nodes, 6).size());
        for (const auto &[value, nodes] : rows)
            text += u"  "_s + firstOf(nodes, 6).leftJustified(width + 2) + value + u'\n';
    }
    return text;
}

QString omissionLine(const InventoryComparison::Omission &omission)
{
    QString what = firstOf(omission.nodes, 6);
    if (omission.kind)
        what.prepend(QString(comparedKindName(*omission.kind) +
                             (*omission.kind >= InventoryComparison::Kind::Plugin ? "s of "_L1 : " of "_L1)));
    if (!omission.keys.isEmpty())
        what += u": "_s + firstOf(omission.keys, 2);
    const QString detail = omissionDetail(omission);
    if (omission.file.isRead)
        return wrapped(u"some %1 (%2)"_s.arg(what, detail), u"  "_s);
    return wrapped(u"%1 (%2)"_s.arg(what, omissionReason(omission)), u"  "_s) +
           (detail.isEmpty() ? QString() : wrapped(detail, u"    "_s));
}

} // namespace

int exitStatus(const InventoryComparison &comparison)
{
    if (!comparison.differences.empty())
        return 1;
    return comparison.isIncomplete || comparison.compared.isEmpty() ? ExitUnknown : 0;
}

QJsonObject comparisonJson(const InventoryComparison &comparison)
{
    QJsonArray differences;
    for (const InventoryComparison::Difference &difference : comparison.differences) {
        QJsonObject values;
        for (const auto &[label, value] : difference.values)
            values.insert(label, value);
        QJsonObject entry{
            {u"kind"_s, comparedKindName(difference.kind)}, {u"key"_s, difference.key}, {u"values"_s, values}};
        if (!difference.node.isEmpty())
            entry.insert(u"node"_s, difference.node);
        differences.append(entry);
    }
    QJsonArray omissions;
    for (const InventoryComparison::Omission &omission : comparison.omissions) {
        QJsonObject entry{{u"kind"_s, omission.kind ? QJsonValue(comparedKindName(*omission.kind)) : QJsonValue()},
                          {u"nodes"_s, QJsonArray::fromStringList(omission.nodes)},
                          {u"keys"_s, QJsonArray::fromStringList(omission.keys)},
                          {u"reason"_s, omissionReason(omission)}};
        if (const QString detail = omissionDetail(omission); !detail.isEmpty())
            entry.insert(u"detail"_s, detail);
        omissions.append(entry);
    }
    return {{u"schema"_s, 1},
            {u"compared"_s, QJsonArray::fromStringList(comparison.compared)},
            {u"differences"_s, differences},
            {u"notCompared"_s, omissions}};
}

QString comparisonText(const InventoryComparison &comparison)
{
    const QString nodes = firstOf(comparison.compared, 6);
    QString text = comparison.compared.isEmpty() ? u"Nothing could be compared.\n"_s
                   : comparison.differences.empty()
                       ? u"Compared %1: no differences in what could be read.\n"_s.arg(nodes)
                       : u"Compared %1. These differ:\n"_s.arg(nodes);
    text += differenceTables(comparison);
    if (!comparison.omissions.empty())
        text += u"\nNot compared:\n"_s;
    for (const InventoryComparison::Omission &omission : comparison.omissions)
        text += omissionLine(omission);
    return text;
}

} // namespace rollcall
