// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include "incidents/Incident.h"
#include "incidents/Maintenance.h"
#include <QJsonObject>

namespace rollcall {

/// Empty if there is no such file.
Result<QJsonObject> readAlertFile(const QString &path);
/// Atomically, and for the owner alone.
Result<void> writeAlertFile(const QString &path, const QJsonObject &content);
/// A file name that is the same for the same parts, and does not reveal them.
QString alertFileName(const QStringList &parts);

/// The file of the AlertSilences in a cluster's folder.
QString silencesIn(const QString &folder);

/// What people have silenced in the window. It is stored, so that it also holds when another process sends.
struct AlertSilences
{
    std::vector<MaintenanceWindow> maintenance = {};
    std::vector<Incident> acknowledged = {};

    /// The acknowledgement of the same fault, unless it has come back or got worse since.
    std::optional<Acknowledgement> acknowledgementOf(const Incident &incident) const;
    QJsonObject stored() const;
    static AlertSilences from(const QJsonObject &json);
};

} // namespace rollcall
