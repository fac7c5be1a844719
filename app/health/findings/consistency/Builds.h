// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Rules.h"

// Which peers run the same program, and so can be compared.

namespace rollcall {

/// Empty if it is not known now.
QString versionOf(const TargetInput &target);
/// Settings and hashes always differ between versions. Nodes with an unknown version are left out.
std::map<QString, std::vector<TargetId>> byVersion(const RuleInput &input, std::span<const TargetId> peers);
Grouping byClientHash(const RuleInput &input, std::span<const TargetId> nodes);
/// Groups nodes of one version by build: by its number, otherwise by its commits, as with two editions.
Grouping byBuild(const RuleInput &input, std::span<const TargetId> nodes);

} // namespace rollcall
