// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <vector>

namespace rollcall {

/// A row of equal bars, one for each day or hour.
struct BarStrip
{
    enum class Mark { Unwatched, Good, Unclear, Planned, Degraded, Outage };
    struct Bar
    {
        Mark mark = Mark::Unwatched;
        bool isPartial = false; ///< good, but watched only in part
        QString text = {};

        /// Tells the marks apart without colour.
        QChar sign() const { return QStringView(u"  ?◆!×")[int(mark)]; }
        bool operator==(const Bar &) const = default;
    };

    QString name = {};
    QString figure = {};
    std::vector<Bar> bars = {};
    QString state = {}; ///< of the present, in a word; may be empty
    QString style = {}; ///< of that word; see ReportWriter::Cell

    bool operator==(const BarStrip &) const = default;
};

} // namespace rollcall
