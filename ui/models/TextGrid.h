// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"
#include <QString>
#include <optional>
#include <vector>

namespace rollcall {

/// A table whose texts are shown in full; see TextGridView. All of them are safe to display.
struct TextGrid
{
    struct Column
    {
        QString title;
        double share = 1;     ///< of the width, relative to the others
        int node = -1;        ///< whose colour it has
        QString details = {}; ///< what the title shortens
        bool operator==(const Column &) const = default;
    };

    struct Cell
    {
        enum class Look {
            Plain,
            Muted,
            Odd,    ///< tinted by the row's severity
            Marked, ///< has the shape of the row's severity in front
            Tick,   ///< a tick stands for the text
        };

        QString text;
        Look look = Look::Plain;
        bool isCode = false;
        QString details = {}; ///< what the text shortens
        QString link = {};    ///< what the view reports if it is pressed
        bool operator==(const Cell &) const = default;
    };

    struct Row
    {
        QString key; ///< keeps the selection across updates
        std::vector<Cell> cells;
        std::optional<Severity> severity = {}; ///< absent: nothing stands out
        int spans = 1;                         ///< the columns that its first cell takes
        bool isHeading = false;                ///< of the rows up to the next one
        bool operator==(const Row &) const = default;
    };

    std::vector<Column> columns;
    std::vector<Row> rows;

    /// The number of rows with a severity.
    int notable() const;
    /// The rows that contain every word of `filter`, and none of those that begin with `!`, with their headings.
    TextGrid filtered(const QString &filter, bool isOnlyNotable) const;
    QString toCsv() const;
    QString toMarkdown() const;

    bool operator==(const TextGrid &) const = default;
};

} // namespace rollcall
