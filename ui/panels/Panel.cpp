// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/Panel.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>

namespace rollcall {

using namespace Qt::StringLiterals;

Panel::Panel(const PageContext &context, const QString &name, const QString &title, QWidget *parent)
    : QWidget(parent),
      m_clusters(context.clusters),
      m_theme(context.theme),
      m_body(new QVBoxLayout(this)),
      m_head(new QHBoxLayout),
      m_title(new QLabel(this))
{
    setObjectName(name);
    setTitle(title);
    m_title->setTextFormat(Qt::PlainText);
    m_title->setWordWrap(true);
    m_body->setContentsMargins(m_theme.unit(1.5), m_theme.unit(0.75), m_theme.unit(0.75), m_theme.unit(0.75));
    m_body->setSpacing(m_theme.unit(0.5));
    m_body->setSizeConstraint(QLayout::SetNoConstraint);
    m_body->addLayout(m_head);
    m_head->addWidget(m_title, 1);
    const auto restyle = [this] { m_title->setFont(m_theme.font(Theme::Text::Body, true)); };
    connect(&m_theme, &Theme::changed, this, restyle);
    restyle();
    hide();
}

void Panel::setTitle(const QString &title)
{
    if (title != m_title->text())
        setAccessibleName(title);
    m_title->setText(title);
}

QAbstractButton *Panel::addButton(const QString &text, const QString &name)
{
    auto *button = new QPushButton(text, this);
    button->setObjectName(objectName() + u'.' + name);
    button->setAutoDefault(true);
    const auto restyle = [this, button] {
        button->setFixedHeight(QFontMetrics(m_theme.font(Theme::Text::Body)).lineSpacing() + m_theme.unit());
    };
    connect(&m_theme, &Theme::changed, button, restyle);
    restyle();
    m_head->addWidget(button);
    return button;
}

QAbstractButton *Panel::addLink(const QString &text, const QString &page)
{
    QAbstractButton *button = addButton(text + u" →"_s, page);
    button->setAccessibleName(text);
    connect(button, &QAbstractButton::clicked, this, [this, page] { Q_EMIT wanted({page}); });
    return button;
}

int Panel::heightOfLines(double lines) const
{
    return m_theme.unit(3.5) + static_cast<int>((lines + 1) * m_title->fontMetrics().lineSpacing());
}

void Panel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setPen(m_theme.colours().line);
    painter.setBrush(m_theme.colours().card);
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

} // namespace rollcall
