// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall {

/// The template of a command, rewritten by `packageCommands` in the product's profile: for a package that runs services
/// of its own. `machine` is `node`, `service` or `database`.
QString forPackage(QString command, const TargetSettings &node, QStringView machine);

} // namespace rollcall
