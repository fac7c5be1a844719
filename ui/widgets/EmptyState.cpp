// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/EmptyState.h"

#include "ui/widgets/Label.h"

#include <QBoxLayout>

namespace rollcall {

EmptyState::EmptyState(const Theme &theme, const QString &title, const QString &text, QWidget *parent)
    : QWidget(parent),
      m_title(new Label(theme, Label::Role::Heading, {}, this)),
      m_text(new Label(theme, Label::Role::Muted, {}, this)),
      m_buttons(new QHBoxLayout)
{
    auto *column = new QVBoxLayout(this);
    column->setSpacing(theme.unit());
    column->addStretch(2);
    for (Label *label : {m_title, m_text}) {
        label->setAlignment(Qt::AlignCenter);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        label->setWordWrap(true);
        column->addWidget(label);
    }
    m_buttons->setContentsMargins(0, theme.unit(), 0, 0);
    m_buttons->addStretch(1);
    m_buttons->addStretch(1);
    column->addLayout(m_buttons);
    column->addStretch(3);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setTexts(title, text);
}

void EmptyState::setTexts(const QString &title, const QString &text)
{
    m_title->setTextOrHide(title);
    m_text->setTextOrHide(text);
}

void EmptyState::addButton(QWidget *button)
{
    m_buttons->insertWidget(m_buttons->count() - 1, button);
}

/// Keeps the lines short enough to read.
void EmptyState::resizeEvent(QResizeEvent *)
{
    const int side = std::max(0, (width() - 36 * m_text->fontMetrics().height()) / 2);
    m_text->setContentsMargins(side, 0, side, 0);
}

} // namespace rollcall
