// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/TailFetch.h"

namespace rollcall {

/// What the outputs of the proxy's commands, by their names, and its errors say: which were `read`, the `faults` by the
/// proxy's rules, the nodes that it asks `atUrl` or leaves `unused`, whether it `usesAll`, its `lastError`, and if that
/// recurs. The file must have a proxy.
QJsonObject readProxy(const ClusterState &state, const QMap<QString, QByteArray> &outputs,
                      const std::optional<ProxyErrors> &errors, qint64 now);

/// What the output of WayCommand says: whether the `program` `runs` and `listens`, the nodes that its machine has
/// `reached`, and why it is `blocked` from others that answer this computer. Those must also have been blocked
/// `before`; otherwise the result is `unsure`. Empty if it is no such output.
QJsonObject readWay(const ClusterState &state, const QByteArray &output, const QByteArray &before);

} // namespace rollcall
