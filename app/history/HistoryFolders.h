// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall::historyfolders {

/// The folder below `root` for a cluster of that name: readable, and unique for each name.
QString ofName(const QString &root, const QString &cluster);

/// The folder for the cluster file at `path`, not shared with any other cluster file. A note in the folder records the
/// path, so the folder is found again after any edit. Once that path is gone, the folder passes to a file that
/// describes the same servers. `path` must be canonical.
QString ofFile(const QString &root, const ClusterFile &file, const QString &path);

/// The same folder if there is one; empty if not. Changes nothing.
QString existingOfFile(const QString &root, const ClusterFile &file, const QString &path);

/// A line about a history beside `folder` that resembles this cluster, and whose file is gone; empty if there is none.
QString leftBehind(const QString &folder, const ClusterFile &file);

/// The names under which its cluster was watched, and until when: UTC in milliseconds since 1970.
QMap<QString, qint64> clusterNames(const QString &folder);

} // namespace rollcall::historyfolders
