// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/guide/ReviewView.h"

#include <QCheckBox>
#include <QLineEdit>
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

/// Null: no go-ahead is being asked for.
inline ReviewView *openReview(const QWidget &window)
{
    const QList<ReviewView *> all = window.findChildren<ReviewView *>();
    return all.isEmpty() || all.last()->isHidden() ? nullptr : all.last();
}

/// Answers all that the review asks, and presses its button. False: there is none.
inline bool approveReview(const QWidget &window)
{
    const ReviewView *view = openReview(window);
    if (!view)
        return false;
    view->findChild<QLineEdit *>(QStringLiteral("reviewName"))->setText(view->review().question.typed);
    for (QCheckBox *tick : view->findChildren<QCheckBox *>())
        tick->setChecked(true);
    view->findChild<QPushButton *>(QStringLiteral("reviewRun"))->click();
    return true;
}

} // namespace rollcall::test
