// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <span>
#include <utility>

namespace rollcall {

/// A robust line fit: the slope is the median over pairs of points (Theil-Sen), so that up to a fifth of the points may
/// be outliers. Includes error estimates.
struct LineFit
{
    double slope = 0;      ///< per unit of x
    double slopeError = 0; ///< standard error, corrected for correlation between neighbouring points
    double begin = 0;      ///< the line at the first point
    double end = 0;        ///< the line at the last point
    double endError = 0;   ///< standard error of `end`
    double scatter = 0;    ///< standard deviation of the points around the line, estimated from the median
    double rising = 0;     ///< share of the pairs that rise, 0 to 1
    double recent = 0;     ///< slope of the later half only
    double span = 0;       ///< range of x
};

/// The most points that fitLine() uses directly; more are first reduced to this many medians.
inline constexpr std::size_t MostFitted = 30;

/// Points are (x, y), x ascending. Returns nothing for fewer than 8 points or if all have the same x.
std::optional<LineFit> fitLine(std::span<const std::pair<double, double>> points);

} // namespace rollcall
