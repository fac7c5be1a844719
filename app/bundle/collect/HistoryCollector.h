// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/BundleSource.h"
#include "bundle/collect/Collector.h"
#include "platform/Job.h"

#include <atomic>

namespace rollcall {

struct HistoryTask;
class RecordedRound;

/// Takes what this computer knows of the cluster's past: trends, incidents, the recorded answers, and the journals of
/// guided procedures. Reads them on another thread. Of nodes that do not answer now, it adds what was last known.
class HistoryCollector final : public Collector
{
    Q_OBJECT

public:
    struct Options
    {
        QString folder;    ///< of the cluster's history; empty: there is none
        QString journals;  ///< folder of the guide's journals; empty: none
        QString temporary; ///< where the recording is prepared
        QDateTime from;
        QDateTime to;
        qint64 mostBytes = 0;                 ///< of the recording
        const RecordedRound *round = nullptr; ///< see BundleMeans
        bool isMadeUp = false;
    };

    HistoryCollector(BundleSource &source, Options options, QObject *parent = nullptr);
    ~HistoryCollector() override;

    void prepare() override;
    void collect(const std::shared_ptr<Staging> &staging) override;
    void cancel(const QString &reason) override;
    bool isDone() const override { return m_isDone; }
    std::vector<BundleItem> items() const override { return {m_item}; }
    std::vector<BundleGap> gaps() const override { return {}; }

private:
    HistoryTask task() const;
    void begin();

    BundleSource &m_source;
    Options m_options;
    std::shared_ptr<Staging> m_staging;
    std::shared_ptr<std::atomic<bool>> m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    BundleItem m_item;
    bool m_hasBegun = false;
    bool m_isDone = false;
    Job m_estimating;
    Job m_adding;
};

} // namespace rollcall
