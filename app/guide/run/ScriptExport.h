// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

namespace rollcall {

/// Writes a numbered file for each script of the plan, those of the way back into `undo/`, and a README that says where
/// and when to run them. The folder must be new or empty, so that two plans are never mixed. Error:
/// `scripts.unwritable`.
Result<void> exportScripts(const ProcedurePlan &plan, const QString &folder);

} // namespace rollcall
