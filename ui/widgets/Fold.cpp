// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/Fold.h"

#include "ui/theme/FlatStyle.h"

#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

namespace {

class FoldLine final : public QPushButton
{
public:
    FoldLine(const Theme &theme, QWidget *parent) : QPushButton(parent), m_theme(theme)
    {
        setCheckable(true);
        setAutoDefault(true);
        setFocusPolicy(Qt::TabFocus);
        setCursor(Qt::PointingHandCursor);
        QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
        policy.setHeightForWidth(true);
        setSizePolicy(policy);
    }

    QSize sizeHint() const override { return fontMetrics().size(0, text()) + QSize(indent() + 4, 6); }
    QSize minimumSizeHint() const override { return {m_theme.unit(10), sizeHint().height()}; }
    int heightForWidth(int width) const override
    {
        return fontMetrics().boundingRect(0, 0, width - indent(), 0, Qt::TextWordWrap, text()).height() + 6;
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        const Colours &colours = m_theme.colours();
        const QColor &ink = underMouse() ? colours.text : colours.secondary;
        QPainter painter(this);
        paintChevron(painter, QRectF(0, 3, indent() - 3, fontMetrics().height()),
                     isChecked() ? Qt::DownArrow : Qt::RightArrow, ink);
        painter.setPen(ink);
        painter.drawText(rect().adjusted(indent(), 3, 0, 0), Qt::TextWordWrap, text());
        if (hasFocus())
            paintFocusRing(painter, QRect(0, 0, std::min(width(), sizeHint().width()), height()), colours.accent);
    }

private:
    int indent() const { return m_theme.unit(1.75); }

    const Theme &m_theme;
};

} // namespace

Fold::Fold(const Theme &theme, const QString &title, QWidget *parent)
    : QWidget(parent), m_button(new FoldLine(theme, this)), m_body(new QVBoxLayout)
{
    auto *content = new QWidget(this);
    content->setLayout(m_body);
    content->hide();
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_button, 0, Qt::AlignTop);
    column->addWidget(content, 1);
    for (QVBoxLayout *each : {column, m_body}) {
        each->setContentsMargins(0, 0, 0, 0);
        each->setSpacing(theme.unit());
    }
    setTitle(title);
    connect(m_button, &QPushButton::toggled, content, &QWidget::setVisible);
    connect(m_button, &QPushButton::toggled, this, &Fold::toggled);
}

void Fold::setTitle(const QString &title)
{
    m_button->setText(title);
}

bool Fold::isOpen() const
{
    return m_button->isChecked();
}

void Fold::setOpen(bool isOpen)
{
    m_button->setChecked(isOpen);
}

} // namespace rollcall
