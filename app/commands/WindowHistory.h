// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall {

/// The folder that holds all histories.
QString historyRoot();
/// Where the window keeps what it knows of this cluster; empty if it never watched it.
QString historyOf(const QString &path, const ClusterFile &file);

} // namespace rollcall
