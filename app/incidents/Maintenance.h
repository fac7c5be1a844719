// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <optional>
#include <vector>

namespace rollcall {

/// A period in which somebody works on nodes. Incidents are recorded, but nobody is notified.
struct MaintenanceWindow
{
    enum class Repeat { Once, Daily, Weekly };

    QString id; ///< unique in the cluster
    QString reason;
    QStringList targets; ///< names; empty: the whole cluster
    QDateTime from;      ///< start of the first occurrence
    QDateTime to;
    Repeat repeat = Repeat::Once; ///< at the same local time every day or week, regardless of daylight saving
    QString notice = {};          ///< for users; the reason is not
    QString by = {};
    QByteArray zone = {}; ///< of that local time; empty: this computer's
    /// Digests of the addresses of the cluster that it was planned for, sorted. Empty until it is first shared.
    QStringList servers = {};

    /// Whether it covers a target at that moment. An empty name asks for the cluster as a whole, which a window for
    /// single nodes does not cover.
    bool holds(const QDateTime &now, const QString &target) const;
    /// Start and end of the current or next occurrence. Absent if there is none left.
    std::optional<std::pair<QDateTime, QDateTime>> next(const QDateTime &now) const;
    bool operator==(const MaintenanceWindow &) const = default;
};

/// Whether the windows cover all these targets; without any, the cluster as a whole.
bool isMaintained(const std::vector<MaintenanceWindow> &windows, const QStringList &targets, const QDateTime &now);

/// The same for what began at `since`. A window that it began in lasts two intervals longer, because whoever ends the
/// work knows of the recovery before a watch does.
bool isMaintained(const std::vector<MaintenanceWindow> &windows, const QStringList &targets, const QDateTime &now,
                  const QDateTime &since, std::chrono::milliseconds interval);

QJsonObject toJson(const MaintenanceWindow &window);
/// The same with `servers`, which is not for output.
QJsonObject toStoredJson(const MaintenanceWindow &window);
std::optional<MaintenanceWindow> maintenanceFrom(const QJsonObject &json);

} // namespace rollcall
