// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "history/samples/Series.h"

#include <map>
#include <set>

namespace rollcall {

/// This computer's own series, with their gaps filled from a foreign source. Never waits for that source: it answers
/// with what it has, fetches the rest, and then emits backfilled(). Foreign points are not stored.
class BackfilledSeries final : public SeriesSource
{
    Q_OBJECT

public:
    /// All must outlive this object.
    BackfilledSeries(SeriesSource &own, SeriesSource &foreign, const Clock &clock, QObject *parent = nullptr);

    Job read(SeriesQuery query, std::function<void(SeriesAnswer &&)> done) override;
    Job catalogue(std::function<void(std::vector<SeriesInfo> &&)> done) override;

private:
    /// A stretch of time on a fixed grid, so that a moving chart finds what it fetched before.
    struct Span
    {
        qint64 from = 0;
        qint64 to = 0;
        auto operator<=>(const Span &) const = default;
    };
    struct Block
    {
        std::vector<SeriesPoint> points;
        TimePoint usedAt;
        TimePoint expiresAt;
    };
    using Missing = std::map<Span, std::vector<SeriesKey>>;

    void renew();
    void fill(SeriesLine &line, const SeriesQuery &query, Missing &missing);
    std::vector<SeriesPoint> foreignIn(const SeriesKey &key, Span gap, qint64 step, Missing &missing);
    void fetch(Span span, std::vector<SeriesKey> keys);

    SeriesSource &m_own;
    SeriesSource &m_foreign;
    const Clock &m_clock;
    std::set<SeriesKey> m_foreignKeys;
    std::map<std::pair<SeriesKey, Span>, Block> m_blocks;
    Job m_renewing;
};

} // namespace rollcall
