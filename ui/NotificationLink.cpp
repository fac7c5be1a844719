// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/NotificationLink.h"

#include "history/ClusterHistory.h"
#include "ui/MainWindow.h"
#include "ui/shell/Shell.h"

namespace rollcall {

using namespace Qt::StringLiterals;

NotificationLink::NotificationLink(OpenClusters &clusters, Notifications &notifications, MainWindow &window,
                                   QObject *parent)
    : QObject(parent), m_clusters(clusters), m_notifications(notifications), m_window(window)
{
    for (const ClusterKey key : clusters.keys())
        follow(key);
    connect(&clusters, &OpenClusters::opened, this, &NotificationLink::follow);
    connect(&clusters, &OpenClusters::changed, this, &NotificationLink::tell);
    connect(&clusters, &OpenClusters::closed, &notifications, &Notifications::clusterClosed);
    connect(&notifications, &Notifications::showWanted, this, &NotificationLink::show);
    connect(&notifications, &Notifications::trayGone, &window, &QWidget::show);
    connect(&notifications, &Notifications::acknowledgeWanted, this, &NotificationLink::acknowledge);
    connect(&notifications, &Notifications::pauseWanted, this, [this](bool isPaused) {
        for (const ClusterKey key : m_clusters.keys())
            m_clusters.setPaused(key, isPaused);
    });
    connect(&notifications, &Notifications::commandFailed, this, [](const QString &cluster, const QString &reason) {
        qWarning().noquote() << "the command on a change of state failed for" << cluster + u':' << reason;
    });
}

void NotificationLink::follow(ClusterKey key)
{
    if (const ClusterHistory *history = m_clusters.history(key))
        connect(history, &ClusterHistory::incidentsChanged, this, [this, key] { tell(key); });
}

void NotificationLink::tell(ClusterKey key)
{
    // The history may exist slightly longer than its cluster is open.
    if (!m_clusters.contains(key))
        return;
    ClusterHistory *history = m_clusters.history(key);
    m_notifications.clusterChanged(key, m_clusters.state(key), history ? history->tracker() : nullptr);
}

void NotificationLink::show(ClusterKey cluster, const QList<qint64> &incidents)
{
    // Only restores a minimised window; a maximised one stays maximised.
    m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
    m_window.show();
    m_window.raise();
    m_window.activateWindow();
    if (!m_clusters.contains(cluster)) // closed in the meantime, or none was given
        return;
    m_window.shell().go(
        {.page = u"incidents"_s, .cluster = cluster, .moment = Link::present(), .incident = incidents.value(0)});
}

void NotificationLink::acknowledge(ClusterKey cluster, const QList<qint64> &incidents)
{
    ClusterHistory *history = m_clusters.contains(cluster) ? m_clusters.history(cluster) : nullptr;
    if (!history)
        return;
    const QString by = qEnvironmentVariable("USER", u"somebody"_s);
    for (const qint64 id : incidents)
        history->acknowledge(id, {by, tr("acknowledged in its notification"), history->utc(), {}});
}

} // namespace rollcall
