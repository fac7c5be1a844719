// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"

#include <map>

namespace rollcall {

/// The secrets that the file sends somewhere, each with its name in its store, as SecretReader takes them.
std::map<SecretReference, QString> sentSecretsOf(ClusterFile file);
/// The proxy that would see the secrets for the nodes or the public address unencrypted; empty if there is none.
QString proxySeeingSecrets(const ClusterFile &file);

} // namespace rollcall
