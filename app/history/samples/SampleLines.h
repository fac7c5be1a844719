// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/samples/SampleCodec.h"

#include <span>

namespace rollcall {

constexpr qint64 MinuteMs = 60'000;
constexpr qint64 HourMs = 3'600'000;
constexpr qint64 DayMs = 86'400'000;

/// The start of the interval of that length that contains `at`; also works before 1970.
qint64 beginOf(qint64 at, qint64 length);

/// The length of a point in the tier; 0 for raw ones.
qint64 lengthOf(Tier tier);

/// The time covered by one chunk of the tier. For hours it is long, so that years take few rows.
qint64 periodOf(Tier tier);

/// Sorts by time and removes duplicates. Two values at the same time are both kept, because the
/// clock may have been set back.
void putInOrder(std::vector<RawSample> &samples);

std::vector<SeriesPoint> pointsOf(std::span<const RawSample> samples);

/// Marks gaps and restarts among the points from index `begin` on, which are raw and sorted by time. Earlier points
/// keep their marks and only provide context; each lasts `lengthBefore`. `restarts`: times, sorted.
void markBreaks(std::vector<SeriesPoint> &points, std::size_t begin, qint64 lengthBefore,
                std::span<const qint64> restarts, bool isCounter);

/// Merges points into spans of that length, aligned to multiples of it.
std::vector<SeriesPoint> rolledUp(std::span<const SeriesPoint> points, qint64 length);

/// Merges points into at most `columns` columns; each starts at its first point. Minimum, maximum, restarts, and gaps
/// between columns are preserved.
std::vector<SeriesPoint> inColumns(std::vector<SeriesPoint> points, qint64 from, qint64 to, int columns);

/// Like inColumns(), but for spans as stored in chunks, without building a point for each: a chart of several weeks has
/// a million spans. Add the spans in order of time.
class ColumnFold
{
public:
    ColumnFold(qint64 from, qint64 to, int columns);

    /// Adds the spans from `begin` up to, but not including, `end`.
    void add(const samplecodec::Spans &spans, qint64 begin, qint64 end);
    std::vector<SeriesPoint> take();

private:
    void open(const samplecodec::Spans &spans, std::size_t i);
    void close();

    qint64 m_from;
    qint64 m_width;
    qint64 m_last; ///< index of the last column
    std::vector<SeriesPoint> m_points;
    bool m_isOpen = false;
    qint64 m_begin = 0; ///< start of the open column
    qint64 m_end = 0;
    double m_total = 0; ///< sum of its samples
    double m_count = 0;
};

/// The tier that suits a query: not coarser than its columns where finer data is cheap to read.
Tier tierFor(qint64 from, qint64 to, int columns);

} // namespace rollcall
