// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/GuideSheet.h"

#include <QMenu>
#include <QPushButton>

namespace rollcall::test {

/// The entry of the guide's menu for an action. Null: it is not offered.
inline QAction *guideEntry(const QWidget &window, GuideAction::What what, const QString &subject = {})
{
    for (QAction *each : window.findChild<QPushButton *>(QStringLiteral("guideMore"))->menu()->actions()) {
        const auto action = each->data().value<GuideAction>();
        if (!each->isSeparator() && action.is(what) && action.subject == subject)
            return each;
    }
    return nullptr;
}

} // namespace rollcall::test
