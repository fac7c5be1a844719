// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/NoticeBar.h"

#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Speech.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>
#include <algorithm>

namespace rollcall {

NoticeBar::NoticeBar(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme), m_layout(new QVBoxLayout)
{
    setObjectName(QStringLiteral("notices"));
    setAccessibleName(tr("Notices"));
    auto *line = new QHBoxLayout(this);
    line->addLayout(m_layout, 1);
    line->setContentsMargins(theme.unit(2), theme.unit(0.75), theme.unit(2), theme.unit(0.75));
    m_layout->setSpacing(theme.unit(0.5));
    hide();
}

void NoticeBar::setNotices(const QStringList &notices)
{
    std::vector<Notice> plain;
    for (const QString &notice : notices)
        plain.push_back({notice});
    setNotices(plain);
}

void NoticeBar::setNotices(const std::vector<Notice> &notices)
{
    if (notices == m_notices)
        return;
    // A time or a count that moves on is no news, nor is what another page has said.
    const auto wordsOf = [](const Notice &notice) {
        return QString(notice.text).removeIf([](QChar c) { return c.isDigit(); });
    };
    for (const Notice &notice : notices) {
        const auto hasIt = [&](const NoticeBar *bar) {
            return std::ranges::count(bar->m_notices, wordsOf(notice), wordsOf) > 0;
        };
        if (QAccessible::isActive() && window()->isVisible() &&
            std::ranges::none_of(window()->findChildren<NoticeBar *>(), hasIt))
            speech::say(*this, notice.text);
    }
    m_notices = notices;
    while (QLayoutItem *item = m_layout->takeAt(0)) {
        delete item->widget();
        delete item;
    }
    for (std::size_t i = 0; i < notices.size(); ++i) {
        auto *row = new QWidget(this);
        auto *line = new QHBoxLayout(row);
        line->setContentsMargins(0, 0, 0, 0);
        line->setSpacing(m_theme.unit(1.5));
        auto *label = new QLabel(notices[i].text, row);
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        line->addWidget(label, 1);
        if (!notices[i].action.isEmpty()) {
            auto *button = new QPushButton(notices[i].action, row);
            button->setAutoDefault(false);
            setButtonRole(button, ButtonRole::Link);
            button->setAccessibleDescription(notices[i].text);
            // Queued, because the handler may replace these lines, including this button.
            connect(
                button, &QPushButton::clicked, this, [this, i] { Q_EMIT actionWanted(static_cast<int>(i)); },
                Qt::QueuedConnection);
            line->addWidget(button, 0, Qt::AlignTop);
        }
        m_layout->addWidget(row);
        row->show(); // at once, or the bar would collapse for a frame
    }
    setVisible(!notices.empty());
    Q_EMIT changed();
}

bool NoticeBar::offerMore(int count)
{
    if (!m_more && count == 0)
        return false;
    if (!m_more) {
        m_more = setButtonRole(new QPushButton(this), ButtonRole::Link);
        m_more->setObjectName(QStringLiteral("moreNotices"));
        m_more->setCheckable(true);
        layout()->addWidget(m_more);
        layout()->setAlignment(m_more, Qt::AlignTop);
        connect(m_more, &QPushButton::clicked, this, &NoticeBar::changed);
    }
    m_more->setText(tr("%1 more").arg(count));
    m_more->setVisible(count > 0);
    m_more->setChecked(count > 0 && m_more->isChecked());
    return m_more->isChecked();
}

void NoticeBar::fold(QList<NoticeBar *> bars)
{
    bars.removeIf([](const NoticeBar *bar) { return !bar || bar->m_notices.empty(); });
    int others = -1;
    for (const NoticeBar *bar : std::as_const(bars))
        others += bar->m_layout->count();
    bool isUnfolded = false;
    for (NoticeBar *bar : std::as_const(bars)) {
        isUnfolded = bar->offerMore(std::exchange(others, 0)) || isUnfolded;
        bar->setVisible(isUnfolded || bar == bars.constFirst());
        for (int i = 1; i < bar->m_layout->count(); ++i)
            bar->m_layout->itemAt(i)->widget()->setVisible(isUnfolded);
    }
}

void NoticeBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Colours &colours = m_theme.colours();
    painter.fillRect(rect(), m_isAlarming ? colours.criticalSoft : colours.accentSoft);
    painter.fillRect(QRect(0, height() - 1, width(), 1), m_theme.colours().line);
}

} // namespace rollcall
