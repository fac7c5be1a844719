// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

#include <QWidget>

class QHBoxLayout;

namespace rollcall {

class Label;

/// Says in the middle of an empty place what would be there, and offers the next action.
class EmptyState final : public QWidget
{
    Q_OBJECT

public:
    explicit EmptyState(const Theme &theme, const QString &title = {}, const QString &text = {},
                        QWidget *parent = nullptr);

    void setTexts(const QString &title, const QString &text);
    Label *titleLabel() const { return m_title; }
    Label *textLabel() const { return m_text; }
    /// Below the text, after the earlier ones.
    void addButton(QWidget *button);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    Label *m_title;
    Label *m_text;
    QHBoxLayout *m_buttons;
};

} // namespace rollcall
