// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/CommandBox.h"

#include "health/wording/Wording.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/Label.h"

#include <QBoxLayout>

namespace rollcall {

CommandBox::CommandBox(const Theme &theme, const QString &host, const QString &command, const QString &copyName,
                       QWidget *parent)
    : QWidget(parent), m_head(new QHBoxLayout)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.unit(0.5));
    column->addLayout(m_head);
    const QString shownHost = Wording::plain(host, 400);
    const QString place = shownHost.isEmpty() ? tr("On this computer:") : tr("On %1:").arg(shownHost);
    m_head->setSpacing(theme.gap());
    m_head->addWidget(new Label(theme, Label::Role::Muted, place), 1);
    auto *code = new CodeBlock(theme, command);
    code->setAccessibleName(place);
    column->addWidget(code);
    QPushButton *copy = newButton(tr("Copy"), QStringLiteral("copyCommand"), ButtonRole::Link, this);
    copy->setAccessibleName(copyName);
    copy->setAccessibleDescription(place + u' ' + command);
    connect(copy, &QPushButton::clicked, this, [this, command] { Q_EMIT copyWanted(command); });
    addButton(copy);
}

void CommandBox::addButton(QWidget *button)
{
    m_head->addWidget(button);
}

} // namespace rollcall
