// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Attempts.h"

#include <algorithm>
#include <array>

namespace rollcall {

constexpr std::array AttemptFigures{&Attempts::worked, &Attempts::refused, &Attempts::broken,       &Attempts::begun,
                                    &Attempts::quick,  &Attempts::seconds, &Attempts::failedSeconds};

Attempts &Attempts::operator+=(const Attempts &other)
{
    for (const auto figure : AttemptFigures)
        this->*figure += other.*figure;
    return *this;
}

Attempts Attempts::operator-(const Attempts &other) const
{
    Attempts rest;
    for (const auto figure : AttemptFigures)
        rest.*figure = std::max(0.0, this->*figure - other.*figure);
    return rest;
}

} // namespace rollcall
