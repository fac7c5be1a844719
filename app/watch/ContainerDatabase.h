// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/SshAccess.h"
#include "net/TcpConnect.h"
#include "postgres/Link.h"

namespace rollcall {

/// Reads the status of a server that TargetSettings::isReadInContainer(). It keeps one ssh login, but starts psql anew
/// for each query, so it holds no database session and always finds the current container. `hosts` and `clock` must
/// outlive its exchanges.
std::shared_ptr<TcpSession> containerStatusSession(SshAccess &hosts, Clock &clock, const ClusterFile &file,
                                                   TargetId server);

/// What the output of databaseCommand() means. Accepts any input.
postgres::Link::Reply readPsqlOutput(const QByteArray &output, const HostOutcome &outcome);

} // namespace rollcall
