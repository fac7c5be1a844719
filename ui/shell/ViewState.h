// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPointer>
#include <functional>
#include <vector>

class QWidget;

namespace rollcall {

/// The open tabs, selected rows, scroll positions and focus below a widget, to return to them later.
class ViewState
{
public:
    explicit ViewState(QWidget &root);
    /// Skips what is gone by now.
    void restore() const;

private:
    std::vector<std::pair<QPointer<QObject>, std::function<void()>>> m_steps;
};

} // namespace rollcall
