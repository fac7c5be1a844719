// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/samples/Series.h"

#include <QByteArray>
#include <vector>

namespace rollcall {

class SampleTables;

/// The figures and events of a time range, on their way to another history. `to` is not part of the range.
struct SampleExcerpt
{
    struct Line
    {
        SeriesKey key;
        Tier tier = Tier::Raw;
        QByteArray packed; ///< by samplecodec
    };
    qint64 from = 0;
    qint64 to = 0;
    std::vector<Line> lines = {};
    std::vector<HistoryEvent> events = {};

    /// Whether all points can be unpacked, are plausible, and lie in order within the range.
    bool isSound() const;
};

/// Each stretch comes from the finest tier that still has it.
SampleExcerpt sampleExcerptOf(SampleTables &tables, qint64 from, qint64 to);
/// Adds what the file lacks to all tiers, in one transaction. Repeating it changes nothing. `excerpt` must be sound.
bool fillSamples(SampleTables &tables, const SampleExcerpt &excerpt, qint64 now);

} // namespace rollcall
