// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/Notifications.h"
#include "ui/models/OpenClusters.h"

namespace rollcall {

class MainWindow;

/// Connects all open clusters with the notifications: forwards their incidents, and carries out what the user selects
/// there (show, acknowledge, pause). All three references must outlive this object.
class NotificationLink final : public QObject
{
    Q_OBJECT

public:
    NotificationLink(OpenClusters &clusters, Notifications &notifications, MainWindow &window,
                     QObject *parent = nullptr);

    /// Brings the window to the front and shows the first of these incidents. Without a cluster, only shows the window.
    void show(ClusterKey cluster, const QList<qint64> &incidents);
    /// Acknowledges as the current user of this computer.
    void acknowledge(ClusterKey cluster, const QList<qint64> &incidents);

private:
    void follow(ClusterKey key);
    void tell(ClusterKey key);

    OpenClusters &m_clusters;
    Notifications &m_notifications;
    MainWindow &m_window;
};

} // namespace rollcall
