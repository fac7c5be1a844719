// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>

class QWidget;

namespace rollcall {

/// The direct children of `root`, in the order of its layout.
QList<QWidget *> childrenInOrder(const QWidget &root);
/// The visible and enabled controls below `root`, in the order of their layouts. Qt's own order is that of their
/// creation, which is wrong for everything that is added later.
QList<QWidget *> tabStops(QWidget &root);
/// Moves the focus to the next or previous of them, and scrolls it into view. Returns false if there is none.
bool moveFocus(QWidget &root, bool isForward);

} // namespace rollcall
