// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "bundle/collect/PrometheusCollector.h"

#include "platform/BackgroundTask.h"

namespace rollcall {

using namespace Qt::StringLiterals;

PrometheusCollector::PrometheusCollector(BundleSource &source, HistoryTask task)
    : m_source(source), m_task(std::move(task))
{
    m_item.name = u"Prometheus"_s;
    m_task.isCancelled = std::make_shared<std::atomic<bool>>(false);
}

void PrometheusCollector::collect(const std::shared_ptr<Staging> &staging)
{
    m_task.staging = staging;
    m_item.state = BundleItem::State::Running;
    const auto onClose = [this] { cancel(u"the cluster is no longer watched"_s); };
    SeriesSource *server = m_source.prometheus();
    if (!server)
        return onClose();
    connect(server, &QObject::destroyed, this, onClose, Qt::QueuedConnection);
    m_reading = server->catalogue([this, server](std::vector<SeriesInfo> &&all) {
        const QDateTime to = m_task.to.isValid() ? m_task.to : m_source.state()->utc;
        SeriesQuery query{{}, m_task.from.toMSecsSinceEpoch(), to.toMSecsSinceEpoch(), PointsOfASeries};
        std::ranges::transform(all, std::back_inserter(query.keys), &SeriesInfo::key);
        m_reading = server->read(std::move(query), [this](SeriesAnswer &&answer) { store(std::move(answer)); });
    });
}

void PrometheusCollector::cancel(const QString &reason)
{
    store({{}, {}, reason});
}

void PrometheusCollector::store(SeriesAnswer answer)
{
    m_reading = {};
    if (m_storing.isRunning() || isDone())
        return;
    // Without the advice, which names machines of other clusters.
    m_item.reason = answer.trouble = answer.trouble.section(u';', 0, 0);
    BundleFile file;
    file.path = u"history/prometheus.csv"_s;
    file.source = u"GET /api/v1/query_range on Prometheus"_s;
    file.collectedAt = m_source.state()->utc;
    m_storing = runInBackground([task = m_task, file, answer = std::move(answer)] { addSeries(task, file, answer); },
                                [this] {
                                    m_item.state =
                                        m_item.reason.isEmpty() ? BundleItem::State::Done : BundleItem::State::Failed;
                                    Q_EMIT progressed();
                                });
}

std::vector<BundleGap> PrometheusCollector::gaps() const
{
    if (m_item.reason.isEmpty())
        return {};
    return {BundleGap{{}, m_item.reason}};
}

} // namespace rollcall
