// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/Panel.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/ScrollArea.h"
#include <QApplication>
#include <QPainter>
#include <QVBoxLayout>

namespace rollcall {

Panel::Panel(const PageContext &context, const QString &name, const QString &title, QWidget *parent)
    : Card(context.theme, title, parent), m_clusters(context.clusters), m_theme(context.theme), m_body(body())
{
    setObjectName(name);
    layout()->setSizeConstraint(QLayout::SetNoConstraint);
    hide();
}

ScrollArea *Panel::makeTextArea(const QString &accessibleName)
{
    auto *area = new ScrollArea(this);
    area->setAccessibleName(accessibleName);
    area->setFocusPolicy(Qt::TabFocus);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->body()->setSpacing(0);
    area->body()->setContentsMargins(0, 0, m_theme.unit(0.5), 0);
    connect(
        qApp, &QApplication::focusChanged, area,
        [this, area](const QWidget *before, const QWidget *now) {
            if (before == area || now == area)
                update();
        },
        Qt::QueuedConnection);
    return area;
}

void Panel::paintEvent(QPaintEvent *event)
{
    Card::paintEvent(event);
    const auto *area = qobject_cast<ScrollArea *>(focusWidget());
    if (!area || !area->hasFocus())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(m_theme.colours().accent, 2));
    painter.drawRoundedRect(area->geometry().adjusted(-5, -5, 5, 5), Theme::ControlRadius, Theme::ControlRadius);
}

QAbstractButton *Panel::addButton(const QString &text, const QString &name)
{
    QPushButton *button = newButton(text, objectName() + u'.' + name, ButtonRole::Link, this);
    addHeadWidget(button);
    return button;
}

QAbstractButton *Panel::addLink(const QString &text, const QString &page)
{
    QAbstractButton *button = addButton(text, page);
    connect(button, &QAbstractButton::clicked, this, [this, page] { Q_EMIT wanted({page}); });
    return button;
}

} // namespace rollcall
