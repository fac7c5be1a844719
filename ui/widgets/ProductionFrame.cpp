// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ProductionFrame.h"

#include <QPainter>
#include <QVBoxLayout>

namespace rollcall {

namespace {

constexpr int Width = 4;

} // namespace

ProductionFrame::ProductionFrame(const Theme &theme, QWidget *content, QWidget *parent)
    : QWidget(parent), m_theme(theme)
{
    setObjectName(QStringLiteral("productionFrame"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(Width, Width, Width, Width);
    layout->addWidget(content);
}

void ProductionFrame::setProduction(bool isProduction)
{
    if (isProduction == m_isProduction)
        return;
    m_isProduction = isProduction;
    setAccessibleDescription(isProduction ? tr("Production") : QString());
    update();
}

void ProductionFrame::setPast(bool isPast)
{
    if (std::exchange(m_isPast, isPast) != isPast)
        update();
}

void ProductionFrame::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QRectF frame = QRectF(rect()).adjusted(Width / 2.0, Width / 2.0, -Width / 2.0, -Width / 2.0);
    if (!m_isPast && !m_isProduction)
        return;
    painter.setPen(QPen(m_isPast ? m_theme.colours().accent : m_theme.colours().production, Width,
                        m_isPast ? Qt::DashLine : Qt::SolidLine, Qt::FlatCap, Qt::MiterJoin));
    painter.drawRect(frame);
}

} // namespace rollcall
