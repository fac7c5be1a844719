// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/BundleSource.h"

#include <QDateTime>

namespace rollcall {

/// Estimates the size of one offer without burdening the node. Of a log, a few lines are read to find the time range in
/// it. What the watch asks for anyway is measured; dumps and profiles have a typical size.
class SizeEstimate final : public QObject
{
public:
    struct Log
    {
        qint64 length = 0; ///< 0: unknown, or no log
        QDateTime from;
        QDateTime to; ///< invalid: no end
    };

    /// `done` runs once, from the event loop, unless this is destroyed first. `source` must outlive it.
    SizeEstimate(BundleSource &source, std::size_t offer, Log log, std::function<void(qint64 bytes)> done);
    void start();

private:
    /// Distances from the end of the log between which a moment lies.
    struct Bounds
    {
        qint64 least = 0;
        qint64 most = 0;
        qint64 width() const { return most - least; }
        qint64 middle() const { return least + width() / 2; }
    };

    void begin();
    void count();
    void narrow();
    void takeSample(qint64 distance);
    void ask(BundleSource::Wish wish);

    BundleSource &m_source;
    std::size_t m_offer;
    Log m_log;
    std::function<void(qint64)> m_done;
    Bounds m_from;
    Bounds m_to;
    int m_samplesLeft = 16;
    QByteArray m_sample;
    qint64 m_counted = 0;
    std::unique_ptr<BundleSource::Exchange> m_exchange;
};

} // namespace rollcall
