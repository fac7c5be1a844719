// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuideActionButton.h"
#include "ui/guide/RepeatGuard.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Label.h"
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>

using namespace Qt::StringLiterals;

namespace rollcall {

GuideActionButton::GuideActionButton(const Theme &theme, RepeatGuard &guard, QWidget *parent)
    : QWidget(parent),
      m_guard(guard),
      m_waiting(new Label(theme, Label::Role::Muted, {}, this)),
      m_more(newButton(tr("More"), u"guideMore"_s, ButtonRole::Plain, parent)),
      m_primary(newButton({}, u"guidePrimary"_s, ButtonRole::Primary, this))
{
    m_primary->installEventFilter(this);
    m_primary->installEventFilter(&guard);
    setFocusProxy(m_primary);
    m_waiting->setWordWrap(false);
    m_more->setAccessibleName(tr("More actions"));
    m_more->setMenu(new QMenu(m_more));
    auto *line = new QHBoxLayout(this);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(theme.unit());
    line->addStretch(1); // stays at the right in a row of its own
    line->addWidget(m_waiting);
    line->addWidget(m_primary);
    connect(m_primary, &QPushButton::clicked, this, [this] { want(m_actions.front()); });
}

void GuideActionButton::setChoices(std::vector<GuideAction> actions)
{
    QString waiting;
    if (actions.front().is(GuideAction::Other::Wait))
        waiting = std::exchange(actions.front().text, tr("Check Now"));
    // Nothing changes under the pointer; the page calls again within a second.
    if (actions == m_actions || m_primary->isDown() || m_more->menu()->isVisible())
        return;
    if (m_actions.empty() || m_actions.front() != actions.front())
        m_guard.restart();
    m_actions = std::move(actions);
    const auto shown = [](QString text) { return text.replace(u'&', u"&&"_s); };
    m_waiting->setTextOrHide(waiting);
    setButtonRole(m_primary, waiting.isEmpty() && m_actions.front().mayLead ? ButtonRole::Primary : ButtonRole::Plain);
    m_primary->setText(shown(m_actions.front().text));
    m_more->menu()->clear();
    for (const GuideAction &action : m_actions) {
        if (action.is(GuideAction::Other::Export))
            m_more->menu()->addSeparator();
        QAction *entry = m_more->menu()->addAction(shown(action.text), this, [this, action] { want(action); });
        entry->setData(QVariant::fromValue(action));
    }
}

bool GuideActionButton::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::KeyPress || m_actions.empty() || !m_actions.front().is(ProcedureAction::Kind::Confirm))
        return false;
    const int key = static_cast<QKeyEvent *>(event)->key();
    if (key != Qt::Key_Return && key != Qt::Key_Enter)
        return false;
    Q_EMIT enterIgnored();
    return true;
}

void GuideActionButton::want(const GuideAction &action)
{
    QMetaObject::invokeMethod(
        this, [this, action] { Q_EMIT actionWanted(action); }, Qt::QueuedConnection);
}

} // namespace rollcall
