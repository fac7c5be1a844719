// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/ViewState.h"

#include <QAbstractItemView>
#include <QScrollBar>
#include <QTabWidget>

namespace rollcall {

ViewState::ViewState(QWidget &root)
{
    for (QAbstractItemView *view : root.findChildren<QAbstractItemView *>()) {
        const QPersistentModelIndex index = view->currentIndex();
        if (!view->isVisible() || !index.isValid())
            continue;
        m_steps.emplace_back(view, [view, index, text = index.sibling(index.row(), 0).data()] {
            // The rows may have been replaced by those of another cluster or node, and put back.
            const QModelIndex found =
                index.isValid() ? QModelIndex(index)
                                : view->model()
                                      ->match(view->model()->index(0, 0), Qt::DisplayRole, text, 1, Qt::MatchExactly)
                                      .value(0);
            view->doItemsLayout();
            if (found.isValid())
                view->setCurrentIndex(found);
        });
    }
    for (QTabWidget *tabs : root.findChildren<QTabWidget *>()) {
        m_steps.emplace_back(tabs, [tabs, index = tabs->currentIndex()] {
            if (tabs->isTabVisible(index))
                tabs->setCurrentIndex(index);
        });
    }
    if (QWidget *focus = root.focusWidget()) {
        m_steps.emplace_back(focus, [focus] {
            if (focus->isVisible())
                focus->setFocus();
        });
    }
    for (QScrollBar *bar : root.findChildren<QScrollBar *>())
        m_steps.emplace_back(bar, [bar, value = bar->value()] { bar->setValue(value); });
}

void ViewState::restore() const
{
    for (const auto &[object, step] : m_steps) {
        if (object)
            step();
    }
}

} // namespace rollcall
