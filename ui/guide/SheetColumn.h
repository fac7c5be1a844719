// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"
#include <QWidget>

class QHBoxLayout;

namespace rollcall {

class Card;
class WrapLayout;

/// The frame of the guide and the audit: a card at the top, sheets below it, and a row of buttons.
class SheetColumn final : public QWidget
{
public:
    enum class Width { Prose, ThreeColumns, Full };

    SheetColumn(const Theme &theme, QWidget *parent);

    Card *top() const { return m_top; }
    QHBoxLayout *sheets() const { return m_sheets; }
    WrapLayout *buttons() const { return m_buttons; }
    /// Unless it is full, the column is centred, and in line with a sheet of cards.
    void setWidth(Width width);

private:
    void arrange();

    const Theme &m_theme;
    QWidget *m_column;
    Card *m_top;
    QHBoxLayout *m_head;
    QHBoxLayout *m_sheets;
    WrapLayout *m_buttons;
    Width m_width = Width::Prose;
};

} // namespace rollcall
