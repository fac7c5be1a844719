// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ButtonRole.h"

#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QEvent>
#include <QVariant>

namespace rollcall {

constexpr auto ButtonRoleProperty = "buttonRole";

QPushButton *setButtonRole(QPushButton *button, ButtonRole role)
{
    if (button->property(ButtonRoleProperty) == QVariant(static_cast<int>(role)))
        return button;
    button->setProperty(ButtonRoleProperty, static_cast<int>(role));
    if (role == ButtonRole::Link) {
        button->setCursor(Qt::PointingHandCursor);
        button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    } else {
        button->unsetCursor();
    }
    QEvent restyled(QEvent::StyleChange); // drops the cached size
    QCoreApplication::sendEvent(button, &restyled);
    return button;
}

ButtonRole buttonRoleOf(const QWidget *button)
{
    if (!button)
        return ButtonRole::Plain;
    if (const QVariant role = button->property(ButtonRoleProperty); role.isValid())
        return static_cast<ButtonRole>(role.toInt());
    const auto *box = qobject_cast<const QDialogButtonBox *>(button->parentWidget());
    if (!box)
        return ButtonRole::Plain;
    bool isFirst = true;
    for (QAbstractButton *each : box->buttons()) {
        const QDialogButtonBox::ButtonRole role = box->buttonRole(each);
        const bool accepts =
            (role == QDialogButtonBox::AcceptRole || role == QDialogButtonBox::YesRole) && !each->isHidden();
        if (each == button && role == QDialogButtonBox::DestructiveRole)
            return ButtonRole::Destructive;
        if (accepts && std::exchange(isFirst, false) && each == button)
            return ButtonRole::Primary;
    }
    return ButtonRole::Plain;
}

QPushButton *newButton(const QString &text, const QString &name, ButtonRole role, QWidget *parent)
{
    auto *button = new QPushButton(text, parent);
    button->setObjectName(name);
    button->setAutoDefault(true);
    return setButtonRole(button, role);
}

} // namespace rollcall
