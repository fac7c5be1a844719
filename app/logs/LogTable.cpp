// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "logs/LogTable.h"

#include "logs/LogTime.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <ranges>

namespace rollcall {

using namespace Qt::StringLiterals;

std::optional<LogTable> LogTable::ofHeader(QByteArrayView line)
{
    static const QRegularExpression names(uR"(^(?:(?:[a-z_@#][\w .@#:/()\[\]{}-]{0,80})?\n)++$)"_s);
    static const QRegularExpression usual(uR"((?m)^[_@]?(raw|message|msg|line|log|content|time|timestamp|date)$)"_s);
    if (line.size() > 8000)
        return std::nullopt;
    for (const char separator : {',', ';', '\t', '|'}) {
        LogTable table(separator);
        table.m_row.add(line);
        for (const QByteArray &cell : std::exchange(table.m_row.cells, {}))
            table.m_columns.append(cell.trimmed().toLower());
        const QString all = QString::fromUtf8(table.m_columns.join('\n')) + u'\n';
        if (!table.m_row.isOpen && all.contains(names) && all.contains(usual) &&
            (table.m_columns.size() > 1 || all == "_raw\n"_L1))
            return table;
    }
    return std::nullopt;
}

QByteArray LogTable::take(QByteArrayView line, qsizetype longest)
{
    m_row.add(line);
    m_size += line.size() + 1;
    return m_row.isOpen && m_size < longest ? QByteArray() : finish();
}

QByteArray LogTable::finish()
{
    QJsonObject row;
    for (const auto &[column, cell] : std::views::zip(m_columns, m_row.cells)) {
        const QString text = QString::fromUtf8(cell);
        const bool isTime = column.contains("time") || column.contains("date");
        if (!text.isEmpty())
            row.insert(QString::fromUtf8(column),
                       isTime && !logtime::startsWithDate(cell) ? logtime::asIso(text) : text);
    }
    m_row = {m_row.separator};
    m_size = 0;
    return row.isEmpty() ? QByteArray() : QJsonDocument(row).toJson(QJsonDocument::Compact);
}

} // namespace rollcall
