// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/SheetColumn.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/WrapLayout.h"
#include <QBoxLayout>
#include <QStyle>
#include <utility>

namespace rollcall {

SheetColumn::SheetColumn(const Theme &theme, QWidget *parent)
    : QWidget(parent),
      m_theme(theme),
      m_column(new QWidget(this)),
      m_top(new Card(theme, {}, m_column)),
      m_head(new QHBoxLayout),
      m_sheets(new QHBoxLayout),
      m_buttons(new WrapLayout(nullptr))
{
    auto *centre = new QHBoxLayout(this);
    centre->setContentsMargins(0, 0, 0, 0);
    centre->addStretch();
    centre->addWidget(m_column, 1);
    centre->addStretch();
    auto *column = new QVBoxLayout(m_column);
    column->setContentsMargins(0, 0, 0, 0);
    column->addLayout(m_head);
    column->addLayout(m_sheets, 1);
    column->addLayout(m_buttons);
    m_head->addWidget(m_top);
    connect(&theme, &Theme::changed, this, &SheetColumn::arrange);
    arrange();
}

void SheetColumn::setWidth(Width width)
{
    if (std::exchange(m_width, width) != width)
        arrange();
}

void SheetColumn::arrange()
{
    const bool isNarrow = m_width != Width::Full;
    const int content = m_theme.proseWidth() + (m_width == Width::Prose ? 0 : m_theme.unit(22));
    const int scrollBar = isNarrow ? style()->pixelMetric(QStyle::PM_ScrollBarExtent) : 0;
    m_column->setMaximumWidth(isNarrow ? content + scrollBar : QWIDGETSIZE_MAX);
    m_column->layout()->setSpacing(m_theme.gap());
    m_head->setContentsMargins(0, 0, scrollBar, 0);
    m_sheets->setSpacing(m_theme.gap());
    m_buttons->setContentsMargins(0, 0, scrollBar, 0);
    m_buttons->setSpacing(m_theme.unit());
}

} // namespace rollcall
