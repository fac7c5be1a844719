// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/DialogLayout.h"
#include "ui/theme/Theme.h"
#include "ui/widgets/Card.h"

namespace rollcall {

QVBoxLayout *newDialogColumn(const Theme &theme, QWidget *dialog)
{
    auto *column = new QVBoxLayout(dialog);
    column->setContentsMargins(QMargins() + theme.gap());
    column->setSpacing(theme.gap());
    return column;
}

QVBoxLayout *addDialogCard(const Theme &theme, QBoxLayout &column, const QString &title, int stretch)
{
    auto *card = new Card(theme, title);
    card->body()->setSpacing(theme.gap());
    column.addWidget(card, stretch);
    return card->body();
}

void addListCard(const Theme &theme, QBoxLayout &column, QWidget *list)
{
    auto *card = new Card(theme);
    card->setFlush();
    column.addWidget(card, 1);
    card->body()->addWidget(list);
}

QFormLayout *newDialogForm(const Theme &theme, QWidget *parent)
{
    auto *form = new QFormLayout(parent);
    form->setContentsMargins({});
    form->setHorizontalSpacing(theme.padding());
    form->setVerticalSpacing(theme.unit());
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    return form;
}

} // namespace rollcall
