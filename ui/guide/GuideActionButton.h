// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/guide/GuideSheet.h"
#include "ui/theme/Theme.h"
#include <QPushButton>

namespace rollcall {

class Label;
class RepeatGuard;

/// The one primary button of a step, with the other actions in a menu. While there is nothing to do but wait,
/// it offers to check, and so keeps the focus.
class GuideActionButton final : public QWidget
{
    Q_OBJECT

public:
    GuideActionButton(const Theme &theme, RepeatGuard &guard, QWidget *parent);

    /// The menu's button, for the owner to place where the primary one's changing text does not move it.
    QPushButton *moreButton() const { return m_more; }
    /// The first is the primary one.
    void setChoices(std::vector<GuideAction> actions);

Q_SIGNALS:
    /// From the event loop.
    void actionWanted(const rollcall::GuideAction &action);
    /// Enter leads from step to step, so it must not also vouch for a backup.
    void enterIgnored();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void want(const GuideAction &action);

    RepeatGuard &m_guard;
    std::vector<GuideAction> m_actions;
    Label *m_waiting;
    QPushButton *m_more;
    QPushButton *m_primary;
};

} // namespace rollcall
