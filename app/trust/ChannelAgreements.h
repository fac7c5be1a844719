// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trust/Agreement.h"

namespace rollcall {

/// The host of a destination that is itself the secret.
inline constexpr QLatin1StringView SecretHost{"secret.invalid"};

/// The file's channels, then its heartbeat as one of the kind `heartbeat`.
std::vector<AlertChannel> channelsOf(const ClusterFile &file);
/// The secrets that a store has to read for it.
std::vector<SecretReference> secretsOfChannel(const AlertChannel &channel);
/// What must be agreed before anything is sent through it; never empty.
std::vector<Agreement> agreementsOfChannel(const AlertChannel &channel, const QString &httpProxy);
/// Where a channel without a secret URL sends to, with the defaults filled in.
QUrl serverOfChannel(const AlertChannel &channel);

} // namespace rollcall
