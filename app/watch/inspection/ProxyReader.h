// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"

namespace rollcall {

/// What the outputs of the proxy's commands say, by their names: which were `read`, the `faults` by the proxy's rules,
/// the nodes that it leaves `unused`, whether it `usesAll`, and its `lastError`. The file must have a proxy.
QJsonObject readProxy(const ClusterState &state, const QMap<QString, QByteArray> &outputs);

} // namespace rollcall
