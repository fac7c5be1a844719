// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/desktop/DesktopNotices.h"
#include "alerts/desktop/NotifySettings.h"
#include "ui/widgets/SettingRows.h"
#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QTimeEdit;

namespace rollcall {

class Notifications;

/// Settings for notifications, command and tray; each applies at once. Shows what the desktop supports, and can send a
/// test notification.
class NotificationSettings final : public SettingRows
{
    Q_OBJECT

public:
    NotificationSettings(const Theme &theme, Notifications &notifications, QWidget *parent = nullptr);

private:
    void addNotices();
    void addCommandAndTray();
    void fill(const NotifySettings &choices);
    NotifySettings chosen() const;
    void refresh();
    void test();
    void onTestFate(DesktopNotices::Fate fate, const QString &detail);

    Notifications &m_notifications;
    QCheckBox *m_on = nullptr;
    QLabel *m_service = nullptr;
    QComboBox *m_reminder = nullptr;
    QCheckBox *m_quiet = nullptr;
    QTimeEdit *m_from = nullptr;
    QTimeEdit *m_to = nullptr;
    QCheckBox *m_total = nullptr;
    QCheckBox *m_commandOn = nullptr;
    QLineEdit *m_command = nullptr;
    QCheckBox *m_tray = nullptr;
    QLabel *m_trayHint = nullptr;
    QLabel *m_result = nullptr;
};

} // namespace rollcall
