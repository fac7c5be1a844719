// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/TextGrid.h"
#include "base/Spreadsheet.h"
#include "document/MarkdownWriter.h"
#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

bool fitsWord(const TextGrid::Row &row, QStringView word)
{
    const bool isInverted = word.startsWith(u'!');
    const QStringView text = word.sliced(isInverted ? 1 : 0);
    return text.isEmpty() || isInverted != std::ranges::any_of(row.cells, [text](const TextGrid::Cell &cell) {
                                 return cell.text.contains(text, Qt::CaseInsensitive) ||
                                        cell.details.contains(text, Qt::CaseInsensitive);
                             });
}

/// The header and then each row, with nothing shortened.
template <class Escape>
QStringList exportedLines(const TextGrid &grid, Escape escape, QStringView separator)
{
    QStringList cells;
    for (const TextGrid::Column &column : grid.columns)
        cells << escape(column.details.isEmpty() ? column.title : column.details);
    QStringList lines{cells.join(separator)};
    for (const TextGrid::Row &row : grid.rows) {
        cells.clear();
        for (const TextGrid::Cell &cell : row.cells)
            cells << escape(cell.details.isEmpty() ? cell.text : cell.details);
        lines << cells.join(separator);
    }
    return lines;
}

} // namespace

int TextGrid::notable() const
{
    return static_cast<int>(std::ranges::count_if(rows, [](const Row &row) { return row.severity.has_value(); }));
}

TextGrid TextGrid::filtered(const QString &filter, bool isOnlyNotable) const
{
    const QStringList parts = filter.split(u' ', Qt::SkipEmptyParts);
    TextGrid result{columns, {}};
    for (const Row &row : rows) {
        if ((row.severity || !isOnlyNotable) &&
            std::ranges::all_of(parts, [&row](const QString &word) { return fitsWord(row, word); }))
            result.rows.push_back(row);
    }
    return result;
}

QString TextGrid::toCsv() const
{
    return exportedLines(*this, spreadsheetCell, u",").join(u"\r\n") + u"\r\n"_s;
}

QString TextGrid::toMarkdown() const
{
    QStringList lines = exportedLines(*this, escapedMarkdown, u" | ");
    lines.insert(1, QStringList(std::ssize(columns), u"---"_s).join(u" | "));
    return u"| %1 |\n"_s.arg(lines.join(u" |\n| "));
}

} // namespace rollcall
