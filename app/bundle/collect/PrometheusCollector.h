// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/Collector.h"
#include "bundle/collect/HistoryFiles.h"
#include "platform/Job.h"

namespace rollcall {

/// Adds `history/prometheus.csv`: the nodes' metrics for the bundle's time span, from the cluster's Prometheus.
class PrometheusCollector final : public Collector
{
public:
    /// `source` must outlive this object. Of `task`, the time span and the size limit count.
    PrometheusCollector(BundleSource &source, HistoryTask task);

    void prepare() override {}
    void collect(const std::shared_ptr<Staging> &staging) override;
    void cancel(const QString &reason) override;
    bool isDone() const override { return m_item.state > BundleItem::State::Running; }
    std::vector<BundleItem> items() const override { return {m_item}; }
    std::vector<BundleGap> gaps() const override;

private:
    void store(SeriesAnswer answer);

    BundleSource &m_source;
    HistoryTask m_task;
    BundleItem m_item;
    Job m_reading;
    Job m_storing;
};

} // namespace rollcall
