// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPushButton>

namespace rollcall {

enum class ButtonRole {
    Plain,
    Primary,     ///< filled; one on a page. A dialog's accepting button is filled unless it is given a role.
    Destructive, ///< red text
    Link,        ///< accent text without a frame; it leads elsewhere
};

/// Returns the button. The role can change at any time.
QPushButton *setButtonRole(QPushButton *button, ButtonRole role);
ButtonRole buttonRoleOf(const QWidget *button);
/// A button that also reacts to Enter. `name` is its object name.
QPushButton *newButton(const QString &text, const QString &name, ButtonRole role = ButtonRole::Plain,
                       QWidget *parent = nullptr);

} // namespace rollcall
