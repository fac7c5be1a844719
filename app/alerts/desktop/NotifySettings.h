// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/desktop/QuietHours.h"
#include "base/Clock.h"

#include <QString>
#include <QStringList>

class QSettings;

namespace rollcall {

struct NoticeOptions
{
    static constexpr Milliseconds LongestReminder = std::chrono::hours(24);

    bool isOn = true;
    QuietHours quiet = {};
    /// Time until the first reminder. The interval doubles each time, up to one day. 0: no reminders.
    Milliseconds firstReminder = std::chrono::minutes(30);
};

/// The user's settings for notifications, the state command and the tray.
struct NotifySettings
{
    NoticeOptions notices = {};
    bool isCommandOn = false;
    QString command;          ///< as typed: a program and its arguments, in double quotes if they contain spaces
    bool keepsInTray = false; ///< closing the window keeps the watch running, if there is a tray

    /// Missing or invalid values get their defaults.
    static NotifySettings load(const QSettings &settings);
    void save(QSettings &settings) const;
    /// The program and its arguments; empty if the command is off.
    QStringList commandList() const;
};

} // namespace rollcall
