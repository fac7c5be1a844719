// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/CsvRow.h"

#include <optional>

namespace rollcall {

/// Turns the rows of a CSV export into JSON objects, line by line. Accepts any bytes.
class LogTable
{
public:
    /// Nothing unless the line names columns, with a time or a message among them.
    static std::optional<LogTable> ofHeader(QByteArrayView line);

    /// Empty while a quoted cell goes on, up to `longest` bytes, and for an empty row.
    QByteArray take(QByteArrayView line, qsizetype longest);
    /// The row that has not ended yet.
    QByteArray finish();

private:
    explicit LogTable(char separator) : m_row{separator} {}

    CsvRow m_row;
    QByteArrayList m_columns;
    qsizetype m_size = 0; ///< of the row so far
};

} // namespace rollcall
