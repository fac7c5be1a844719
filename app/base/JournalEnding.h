// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall::journals {

/// Ends the file name of every journal. The guide writes these files, and bundles collect them.
inline const QString Ending = QStringLiteral(".journal");

} // namespace rollcall::journals
