// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/HostCommand.h"
#include "trust/Agreement.h"

#include <vector>

namespace rollcall {

/// What a person agrees to before anything runs on this machine: exactly these commands, as this user, on this way. A
/// change of any of them asks again.
Agreement agreementOn(const HostMachine &machine);

/// The agreements for all nodes to which the file allows ssh, without duplicates and in file order.
std::vector<Agreement> hostAgreementsFor(const ClusterFile &file);

} // namespace rollcall
