// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/CsvRow.h"

namespace rollcall {

CsvRow &CsvRow::add(QByteArrayView line)
{
    if (isOpen)
        cells.back().append('\n');
    else
        cells.emplace_back();
    for (qsizetype i = 0; i < line.size(); ++i) {
        const char c = line[i];
        const bool isAtStart = !isOpen && cells.back().isEmpty();
        if (c == ' ' && isAtStart)
            continue;
        if (c == '"' && isOpen && line.sliced(i + 1).startsWith('"'))
            cells.back().append(line[++i]);
        else if (c == '"' && (isOpen || isAtStart))
            isOpen = !isOpen;
        else if (c == separator && !isOpen)
            cells.emplace_back();
        else
            cells.back().append(c);
    }
    return *this;
}

} // namespace rollcall
