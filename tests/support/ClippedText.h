// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QComboBox>
#include <QLabel>
#include <QToolButton>

namespace rollcall::test {

/// The visible labels, buttons and choices below `root` that are too small for their text, or cut off by a parent that
/// cannot scroll.
inline QStringList clippedTexts(const QWidget &root)
{
    QStringList clipped;
    for (const QWidget *widget : root.findChildren<QWidget *>()) {
        QString text;
        QSize needed;
        if (const auto *label = qobject_cast<const QLabel *>(widget)) {
            text = label->text();
            needed = label->wordWrap() || label->inherits("rollcall::WrappedLabel")
                         ? QSize(0, label->heightForWidth(label->width()))
                         : label->sizeHint();
        } else if (const auto *button = qobject_cast<const QAbstractButton *>(widget)) {
            text = button->text();
            needed = {button->sizeHint().width(), 0};
        } else if (const auto *choice = qobject_cast<const QComboBox *>(widget)) {
            text = choice->currentText();
            needed = {choice->fontMetrics().horizontalAdvance(text) + choice->fontMetrics().height(), 0};
        }
        if (text.isEmpty() || !widget->isVisible())
            continue;
        bool fits = widget->width() >= needed.width() && widget->height() >= needed.height();
        for (const QWidget *inner = widget; !inner->isWindow(); inner = inner->parentWidget()) {
            const QWidget *outer = inner->parentWidget();
            const QRect place(widget->mapTo(outer, QPoint()), widget->size());
            if (const auto *area = qobject_cast<const QAbstractScrollArea *>(outer->parentWidget())) {
                fits = fits &&
                       (area->horizontalScrollBarPolicy() != Qt::ScrollBarAlwaysOff || place.right() < outer->width());
                break;
            }
            fits = fits && outer->rect().contains(place);
        }
        if (!fits)
            clipped << QString::fromLatin1(widget->metaObject()->className()) + u": " + text;
    }
    return clipped;
}

} // namespace rollcall::test
