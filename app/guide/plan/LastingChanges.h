// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/procedure/Procedure.h"

namespace rollcall {

/// What a start of the new version does that a rollback does not undo, by the notes of exactly these two versions.
/// `mayHaveMigrated` is false if the schema was seen to be the same.
std::vector<GuideText> lastingChangesOf(const ProcedurePlan &upgrade, bool mayHaveMigrated);

} // namespace rollcall
