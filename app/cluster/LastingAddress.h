// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall {

/// Finds a target again after it was renamed. Empty for a pod, whose address another pod may get.
inline QString lastingAddressOf(const TargetSettings &target)
{
    return target.isPod() ? QString()
                          : QString(target.url.toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery) + target.connectTo);
}

} // namespace rollcall
