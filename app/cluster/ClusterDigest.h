// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

class ClusterFile;

/// A file name that is the same for the same parts, and does not reveal them.
QString nameDigest(const QStringList &parts);
/// The same for copies of a cluster file.
QString clusterDigest(const ClusterFile &file);

} // namespace rollcall
