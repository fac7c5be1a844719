// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/samples/SampleTables.h"

namespace rollcall {

/// Reads a SampleFile. Uses the tier that fits the query, coarser ones where its data has been deleted, and finer ones
/// where it has not been rolled up yet.
class SampleReader
{
public:
    explicit SampleReader(SampleTables &tables) : m_tables(tables) {}

    SeriesAnswer read(const SeriesQuery &query, std::span<const Sample> waiting, std::span<const HistoryEvent> events);
    std::vector<SeriesInfo> catalogue();
    std::vector<RawSample> rawOf(qint64 series, qint64 from, qint64 to);
    std::vector<SeriesPoint> spansOf(Tier tier, qint64 series, qint64 from, qint64 to);
    std::vector<HistoryEvent> eventsOf(qint64 from, qint64 to);
    static std::map<QString, std::vector<qint64>> restartsIn(std::span<const HistoryEvent> events);

private:
    template <class Take>
    void eachChunk(Tier tier, qint64 series, qint64 from, qint64 to, Take take);
    std::optional<qint64> firstPeriod(Tier tier, qint64 series);
    SeriesLine lineOf(const SeriesKey &key, const SeriesQuery &query, std::span<const Sample> waiting,
                      const std::map<QString, std::vector<qint64>> &restarts);

    SampleTables &m_tables;
    samplecodec::Spans m_spans; ///< a member so that its buffers are reused
};

} // namespace rollcall
