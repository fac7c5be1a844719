// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Activity.h"

#include <array>
#include <optional>

// Whether figures are clearly worse than others. tests/README.md states the limits.
namespace rollcall::soak {

/// Worst last.
enum class Level {
    TooFew,
    Same,
    Shared,   ///< worse than before, but so are the unchanged nodes
    Unclear,  ///< it looks worse, but may be chance or a cold cache
    Checking, ///< it was worse and seems to be fixed, which is not proven yet
    Worse
};

/// In seconds: by then caches count as warm, and what is unclear no longer prolongs the soak.
inline constexpr double Patience = 180;
inline constexpr double EnoughAttempts = 10;

/// Readings in the first, middle and last third of the time.
template <class Reading>
using Thirds = std::array<std::vector<Reading>, 3>;

/// The attempts at one way of an activity, and the successes of all activities in the same time.
struct Tally
{
    Attempts attempts = {};
    double allWorked = 0;
    bool isPresent = false; ///< counted during the comparison, and not before it
};

struct Sample
{
    Thirds<Attempts> readings = {};
    Tally sum = {};
    double age = 0;         ///< seconds since the comparison began
    bool isOfCrowd = false; ///< the access log shows several clients that fail
    bool isFixed = false;   ///< as a person said, or as it has seemed so far

    /// The median of the readings in the last third, or else in the one before.
    double typicalSeconds() const;
    /// The readings after the last one in which at least half as many failed as when the procedure was held.
    Attempts sinceFault(double heldShare) const;
};

// It has to be worse than each of `usual` that has figures.

/// `heldShare` failed when the procedure was held; 0 if it is not.
Level weighFailures(const Sample &sample, const std::vector<Tally> &usual, double heldShare);
Level weighTime(const Sample &sample, const std::vector<Tally> &usual, const Activity &activity, bool isHeld);
/// The counts are without the goroutines of WebSockets.
Level weighGoroutines(const Thirds<double> &counts, double usual, double age, bool isHeld, bool isFixed);

/// How many of the latest readings show that the changed nodes answer nothing but server errors; 0: they do not.
/// `requests` has all activities together, and `share` is the part of them that goes to these nodes.
std::size_t collapseIn(const std::vector<Attempts> &requests, double share);

} // namespace rollcall::soak
