// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"
#include <QJsonObject>

namespace rollcall {

/// Has a folder for each cluster, named by clusterDigest().
QString usualAlertFolder();
/// Empty if there is no such file.
Result<QJsonObject> readAlertFile(const QString &path);
/// Atomically, and for the owner alone.
Result<void> writeAlertFile(const QString &path, const QJsonObject &content);
/// The file of the AlertSilences in a cluster's folder.
QString silencesIn(const QString &folder);

} // namespace rollcall
