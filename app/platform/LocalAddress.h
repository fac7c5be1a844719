// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// The address that this computer would currently use to reach `address`, which must be numeric. Empty if there is no
/// route. Sends nothing: the system only looks up its routes.
QString localAddressTowards(const QString &address);

} // namespace rollcall
