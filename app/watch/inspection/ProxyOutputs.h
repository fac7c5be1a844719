// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/TailFetch.h"

namespace rollcall {

/// What the outputs of the proxy's commands, by their names, and its errors say. The file must have a proxy.
ProxyFact readProxy(const ClusterState &state, const QMap<QString, QByteArray> &outputs,
                    const std::optional<ProxyErrors> &errors, qint64 now);

/// What the output of WayCommand says; empty if it is no such output. A node only counts as blocked if it also was
/// `before`.
ProxyWay readWay(const ClusterState &state, const QByteArray &output, const QByteArray &before);

} // namespace rollcall
