// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall {

/// If the server runs in Docker, turns each call of mmctl into one inside its container, which needs no login there.
QString withContainerTool(const QString &commands, const InstallSettings &install);

} // namespace rollcall
