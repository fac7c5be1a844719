// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/period/Availability.h"
#include "ui/models/Words.h"

namespace rollcall {

/// The window's language and this computer's time zone.
inline PeriodStyle localPeriodStyle()
{
    return {words::wording(), QLocale(), QTimeZone::systemTimeZone()};
}

} // namespace rollcall
