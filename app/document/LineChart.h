// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <vector>

namespace rollcall {

/// Values over time, with one period marked. Times are UTC in milliseconds since 1970.
struct LineChart
{
    struct Point
    {
        qint64 at = 0;
        double value = 0;
        bool isAfterGap = false;
    };
    struct Line
    {
        QString name;
        std::vector<Point> points; ///< oldest first
    };
    /// So many can be told apart, also on paper.
    static constexpr std::size_t MostLines = 6;

    QString title;
    QString unit;
    qint64 from = 0;
    qint64 to = 0;
    qint64 markFrom = 0;
    qint64 markTo = 0;            ///< 0: nothing is marked
    std::vector<Line> lines = {}; ///< a line's position decides its colour, so one may be empty

    /// A value with its unit.
    QString figure(double value) const;
    /// Without title and legend. Colours come from the page.
    QString svg() const;
    /// One line in block characters, on the scale of the whole chart; a dot where nothing is known.
    QString sparkline(const Line &line) const;
};

} // namespace rollcall
