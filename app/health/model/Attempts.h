// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace rollcall {

/// What became of users' attempts at something: since a node started, or between two readings.
struct Attempts
{
    double worked = 0;
    double refused = 0; ///< the user may be at fault: a wrong password, an unknown id
    double broken = 0;  ///< the server is at fault
    double begun = 0;   ///< users who were sent elsewhere, and should come back
    double quick = 0;   ///< of those that worked, the ones that are known to have taken at most a second
    double seconds = 0; ///< of those that worked
    double failedSeconds = 0;

    double failed() const { return refused + broken; }
    double count() const { return worked + failed(); }
    double meanSeconds() const { return worked > 0 ? seconds / worked : 0; }

    Attempts &operator+=(const Attempts &other);
    /// No figure falls below zero.
    Attempts operator-(const Attempts &other) const;
    bool operator==(const Attempts &) const = default;
};

} // namespace rollcall
