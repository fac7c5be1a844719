// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace rollcall {

/// In one span, so many attempts at one thing succeeded or did not. The times are those at which that happened, in
/// milliseconds since 1970.
struct UserOutcome
{
    /// The nearest to users first.
    enum class Witness { AccessLog, Metrics, Canary, Probe, Log };

    // What all users need.
    static constexpr QLatin1StringView Service{"service"};
    static constexpr QLatin1StringView Database{"database"};
    /// Requests of no activity. Only their failures are known, so they date nothing.
    static constexpr QLatin1StringView Other{"other"};

    QString subject; ///< one of those, or the id of an activity
    Witness witness = Witness::Metrics;
    qint64 from = 0;
    qint64 to = 0;
    double worked = 0;
    double failed = 0;  ///< the server is at fault
    double refused = 0; ///< whoever tried may be
    double givenUp = 0;
    qint64 waited = 0;        ///< by those that failed, which began so much earlier
    bool isConfirmed = false; ///< something else shows the same fault; without attempts, it says only that
    bool isProven = false;    ///< a finding says that the activity fails, so even a small share counts
    qint64 failedFrom = 0;    ///< none of the span's requests failed before then; 0: unknown

    /// Whether it counts users' own requests.
    bool isOfRequests() const;
    double lost() const { return failed + refused + givenUp; }
    double share() const { return lost() > 0 ? lost() / (lost() + worked) : 0; }
};

} // namespace rollcall
