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

/// Nothing is shortened in an export.
QStringList wholeTitles(const TextGrid &grid)
{
    QStringList titles;
    for (const TextGrid::Column &column : grid.columns)
        titles << (column.details.isEmpty() ? column.title : column.details);
    return titles;
}

QStringList wholeTexts(const TextGrid::Row &row)
{
    QStringList texts;
    for (const TextGrid::Cell &cell : row.cells)
        texts << (row.isHeading && !cell.link.isEmpty() ? QString()
                  : cell.details.isEmpty()              ? cell.text
                                                        : cell.details);
    return texts;
}

QString csvLine(QStringList cells)
{
    for (QString &cell : cells)
        cell = spreadsheetCell(cell);
    return cells.join(u',') + u"\r\n"_s;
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
    const Row *heading = nullptr; // until a row below it is kept
    for (const Row &row : rows) {
        if (row.isHeading) {
            heading = &row;
        } else if ((row.severity || !isOnlyNotable) &&
                   std::ranges::all_of(parts, [&row](const QString &word) { return fitsWord(row, word); })) {
            if (heading)
                result.rows.push_back(*std::exchange(heading, nullptr));
            result.rows.push_back(row);
        }
    }
    return result;
}

QString TextGrid::toCsv() const
{
    QString text = csvLine(wholeTitles(*this));
    for (const Row &row : rows)
        text += csvLine(wholeTexts(row));
    return text;
}

QString TextGrid::toMarkdown() const
{
    std::vector<ReportWriter::Row> lines;
    for (const Row &row : rows) {
        lines.emplace_back();
        for (const QString &text : wholeTexts(row))
            lines.back().push_back({text});
    }
    MarkdownWriter writer;
    writer.table(wholeTitles(*this), lines);
    return writer.finished();
}

} // namespace rollcall
