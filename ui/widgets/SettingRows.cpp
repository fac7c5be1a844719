// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/SettingRows.h"
#include "ui/widgets/Mnemonic.h"
#include "ui/widgets/WrapLayout.h"
#include <QPainter>
#include <QVBoxLayout>

namespace rollcall {

SettingRows::SettingRows(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme.unit());
}

void SettingRows::addRow(QWidget *lead, const QWidgetList &controls)
{
    auto *row = new QWidget(this);
    auto *line = new WrapLayout(row);
    line->setContentsMargins(0, m_theme.unit() + 1, 0, 0);
    line->setSpacing(m_theme.unit());
    line->addWidget(lead);
    line->addStretch();
    for (QWidget *control : controls)
        line->addWidget(control);
    layout()->addWidget(row);
    m_rows << row;
}

void SettingRows::addRow(const QString &name, QWidget *control)
{
    auto *label = new QLabel(name);
    label->setBuddy(control);
    control->setAccessibleName(withoutMnemonic(name));
    addRow(label, {control});
}

void SettingRows::addBelow(QWidget *widget)
{
    layout()->addWidget(widget);
}

Label *SettingRows::addHint(const QString &objectName, const QString &text)
{
    auto *hint = new Label(m_theme, Label::Role::Caption, text, this);
    hint->setObjectName(objectName);
    addBelow(hint);
    return hint;
}

void SettingRows::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    for (const QWidget *row : std::as_const(m_rows)) {
        if (!row->isHidden())
            painter.fillRect(0, row->y(), width(), 1, m_theme.colours().line);
    }
}

} // namespace rollcall
