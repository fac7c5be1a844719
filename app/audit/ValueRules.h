// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/AuditInput.h"

namespace rollcall {

/// Runs the rows of `resources/checks/PRODUCT.json` over each node's settings and figures. Gives a check for each row
/// that finds a problem; a row whose values are unknown says nothing.
std::vector<Check> valueChecks(const AuditInput &input);
/// What the rows with a code find in a bundle, by the setting that shows it.
std::multimap<QString, Finding> valueFindings(const AuditInput &input);

} // namespace rollcall
