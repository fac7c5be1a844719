// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTimeZone>

namespace rollcall {

/// UTC as QDateTime takes it. Newer Qt deprecates Qt::UTC there, and with QTimeZone::utc() Qt 6.4 writes "+00:00"
/// instead of "Z".
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
inline constexpr auto Utc = QTimeZone::UTC;
#else
inline constexpr auto Utc = Qt::UTC;
#endif

} // namespace rollcall
