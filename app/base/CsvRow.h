// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace rollcall {

/// One row of RFC 4180, without the spaces before each cell.
struct CsvRow
{
    char separator = ',';
    QByteArrayList cells = {};
    bool isOpen = false; ///< a quoted cell goes on in the next line

    CsvRow &add(QByteArrayView line);
};

} // namespace rollcall
