// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// First: moc of Qt 6.4 cannot parse <compare> before any header of Qt.
#include <QString>

#include <compare>
#include <optional>

namespace rollcall {

/// A release of a product that counts in three numbers: `10.11.2`.
struct Version
{
    int major = 0;
    int minor = 0;
    int patch = 0;

    /// Nothing but `N.N.N` or `vN.N.N`, each below a million.
    static std::optional<Version> parse(QStringView text);
    QString toString() const;
    /// `10.11`
    QString release() const;
    bool isSameRelease(const Version &other) const { return major == other.major && minor == other.minor; }
    auto operator<=>(const Version &) const = default; // NOLINT(modernize-use-nullptr): it means a 0 made here
};

} // namespace rollcall
