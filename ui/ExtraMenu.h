// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"

#include <QString>
#include <algorithm>
#include <functional>
#include <vector>

namespace rollcall {

/// One entry of a menu that Application adds to the window.
struct ExtraAction
{
    QString title;
    QString toolTip;
    bool isCheckable = false;
    bool isChecked = false;
    bool isSeparator = false;
    std::function<void()> triggered;
    std::vector<ExtraAction> children; ///< if not empty, this is a submenu

    bool hasChecked() const { return isChecked || std::ranges::any_of(children, &ExtraAction::hasChecked); }
};

/// A menu added by Application, such as the faults of the built-in cluster. The window only displays it.
struct ExtraMenu
{
    QString title;
    /// Called each time the menu opens. If it returns nothing, the menu remains visible but empty.
    std::function<std::vector<ExtraAction>()> actions;
    /// Whether it belongs to the cluster that is shown (invalid: all or none). An empty function means always.
    std::function<bool(ClusterKey)> isVisible;
};

} // namespace rollcall
