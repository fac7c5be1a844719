// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

namespace rollcall {

/// If the server runs in Docker, turns each call of mmctl into one inside its container, which needs no login there.
QString withContainerTool(const QString &commands, const InstallSettings &install);

/// The database server that commands are about: `target` if it is one, otherwise the only one. Absent unless Docker
/// Compose runs it.
std::optional<TargetSettings> databaseContainerOf(const ClusterFile &file, const TargetSettings &target = {});
/// What stands before one of PostgreSQL's tools, so that it runs as the superuser of that server.
QString asDatabaseAdmin(const std::optional<TargetSettings> &container, bool needsTerminal = false);
/// Turns a template for the host of PostgreSQL into one for its container.
QString inDatabaseContainer(QString command, const TargetSettings &container);

/// `proxy.containerName`; empty if the proxy runs on its host.
QString proxyContainerOf(const ClusterFile &file);
/// Turns the commands for nginx in a template or a sentence into those for its container.
QString inProxyContainer(QString text, const QString &container);

} // namespace rollcall
