// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <optional>

namespace rollcall {

/// A version as a plan names it: `18.1.1` for a node's `18.1.1-ee`.
inline QString withoutEdition(const QString &version)
{
    return version.endsWith(u"-ee") || version.endsWith(u"-ce") ? version.chopped(3) : version;
}

inline std::optional<QString> withoutEdition(const std::optional<QString> &version)
{
    return version ? std::optional(withoutEdition(*version)) : std::nullopt;
}

} // namespace rollcall
