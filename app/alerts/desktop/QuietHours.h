// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDateTime>
#include <QTime>

namespace rollcall {

/// A daily period in local time during which only critical incidents are announced (or none, if `isTotal`). If it ends
/// before it begins, it spans midnight.
struct QuietHours
{
    bool isOn = false;
    QTime from{22, 0};
    QTime to{7, 0};
    bool isTotal = false;

    /// Whether the period covers that time.
    bool holds(const QDateTime &local) const;
    bool operator==(const QuietHours &) const = default;
};

} // namespace rollcall
