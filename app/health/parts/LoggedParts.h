// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/parts/PartSubject.h"

namespace rollcall {

/// The parts whose errors in the logs are no news beside a finding from outside. Null stands for errors of no part.
QList<const PartKind *> partsAccountedForBy(const Finding &seen);

} // namespace rollcall
