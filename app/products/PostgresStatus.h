// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Observation.h"

namespace rollcall {

/// The facts in an answer of postgres::StatusSession. Accepts any input.
std::vector<Fact> readPostgresStatus(const QByteArray &answer);

} // namespace rollcall
