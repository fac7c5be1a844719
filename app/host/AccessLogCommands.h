// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/HostCommand.h"

namespace rollcall {

/// That of `ssh.proxy`, else that of a single node. No login: the access log is not read over ssh.
HostMachine accessLogMachineOf(const ClusterFile &file);

/// Their names begin with this if they look for the log. The others read it: `file`, `journal` and `output`.
inline constexpr QLatin1StringView AccessLogSearch{"find-"};

/// The commands of `resources/proxies/logs/`. `values` are those that change between readings or come from the host;
/// what people agree to shows their names instead.
std::vector<HostCommand> accessLogCommands(const ClusterFile &file, const QMap<QString, QString> &values = {});

} // namespace rollcall
