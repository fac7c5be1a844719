// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"

#include <QString>
#include <optional>
#include <vector>

namespace rollcall {

/// A setting that differs between nodes that should share one configuration.
struct DifferentSetting
{
    struct Side
    {
        std::optional<QString> value; ///< safe to display; absent: not set on these nodes
        std::vector<TargetId> nodes;
    };
    QString key;             ///< dotted path
    std::vector<Side> sides; ///< most nodes first; empty: a secret, so only the key is shown
};

} // namespace rollcall
