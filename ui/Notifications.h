// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/desktop/DesktopChannel.h"
#include "alerts/desktop/DesktopNotices.h"
#include "alerts/desktop/NotifySettings.h"
#include "alerts/desktop/StateCommand.h"
#include "ui/Tray.h"

#include <QObject>
#include <map>

class QSettings;

namespace rollcall {

/// Everything that informs the user outside the window: desktop notifications, the tray icon and the command. Created
/// by Application:
///
///     Notifications notifications(clock, settings, theme);
///     notifications.start(); // after the window is shown
///     notifications.clusterChanged(key, state, &incidents); // at each snapshot
class Notifications final : public QObject
{
    Q_OBJECT

public:
    /// All references must outlive this object.
    Notifications(Clock &clock, QSettings &settings, const Theme &theme,
                  const QDBusConnection &bus = QDBusConnection::sessionBus(), QObject *parent = nullptr);
    ~Notifications() override;

    void start();
    /// Also call it when an incident has changed. `incidents` must live until the cluster is closed; without them,
    /// there are no notices.
    void clusterChanged(ClusterKey cluster, const ClusterStatePtr &state, IncidentTracker *incidents);
    void clusterClosed(ClusterKey cluster);

    const NotifySettings &choices() const { return m_choices; }
    /// Applies and saves the settings.
    void setChoices(const NotifySettings &choices);
    DesktopNotices &desktop() { return m_desktop; }
    Tray &tray() { return m_tray; }
    /// Sends a test notification. testFate() returns its result.
    void sendTest();
    /// Runs the user's command for this cluster, or else for any. False if there is no command or no cluster.
    bool testCommand(ClusterKey cluster = {});

Q_SIGNALS:
    /// Show the window, with these incidents if there are any.
    void showWanted(rollcall::ClusterKey cluster, const QList<qint64> &incidents);
    void trayGone();
    void acknowledgeWanted(rollcall::ClusterKey cluster, const QList<qint64> &incidents);
    void pauseWanted(bool isPaused);
    void quitWanted();
    void testFate(rollcall::DesktopNotices::Fate fate, const QString &detail);
    void commandSucceeded();
    /// The cluster's command failed; `reason` is one English line.
    void commandFailed(const QString &cluster, const QString &reason);

private:
    void apply();
    void applyTray();

    Clock &m_clock;
    QSettings &m_settings;
    NotifySettings m_choices;
    DesktopNotices m_desktop;
    std::map<ClusterKey, DesktopChannel> m_channels;
    StateCommand m_command;
    Tray m_tray;
    std::map<ClusterKey, ClusterStatePtr> m_states;
};

} // namespace rollcall
