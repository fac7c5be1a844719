// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuideSectionView.h"
#include "ui/guide/GuideRowView.h"
#include "ui/guide/SheetLine.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/GuideMarkView.h"
#include <QAccessible>
#include <QBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The section without what can be changed in place.
GuideSection sectionFrame(GuideSection section)
{
    for (QString *text : {&section.heading, &section.caption})
        *text = text->isEmpty() ? QString() : u"-"_s;
    for (GuideRow &row : section.rows)
        row = GuideRowView::frameOf(row);
    return section;
}

} // namespace

GuideSectionView::GuideSectionView(const Theme &theme, GuideSection section, const Place &place, QWidget *parent)
    : QWidget(parent), m_theme(theme), m_section(std::move(section)), m_place(place), m_body(new QVBoxLayout(this))
{
    setObjectName(u"section:"_s + m_section.id);
    const int side = place.isOnCard ? theme.padding() : 0;
    const int end = place.isOnCard ? theme.unit(1.75) : 0;
    m_body->setContentsMargins(side, place.gap + (place.beginsCard ? end : 0), side, place.endsCard ? end : 0);
    m_body->setSpacing(theme.unit());
    if (!m_section.heading.isEmpty())
        addHead();
    if (!m_section.note.isEmpty()) {
        auto *note = new SheetLine(theme, Label::Role::Caption, this);
        note->setText(m_section.note);
        m_body->addWidget(note);
    }
}

void GuideSectionView::addHead()
{
    if (m_section.isFolded) {
        m_fold = new Fold(m_theme, m_section.heading, this);
        m_fold->button()->setObjectName(u"fold:"_s + m_section.id);
        m_body->addWidget(m_fold);
        m_body = m_fold->body();
        connect(m_fold, &Fold::toggled, this, &GuideSectionView::addRows);
        return;
    }
    auto *head = new QHBoxLayout;
    m_body->addLayout(head);
    m_heading = new SheetLine(m_theme, m_place.heading, this);
    m_heading->setMinimumWidth(m_theme.unit(16));
    head->addWidget(m_heading, 1);
    if (!m_section.caption.isEmpty()) {
        m_caption = new SheetLine(m_theme, Label::Role::Muted, this);
        m_caption->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        head->addWidget(m_caption);
    }
    for (const GuideRow::Action &action : m_section.actions) {
        QPushButton *link = newButton(action.text, action.id + u':' + m_section.id, ButtonRole::Link, this);
        connect(link, &QPushButton::clicked, this, [this, id = action.id] { Q_EMIT actionWanted(id, m_section.id); });
        head->addSpacing(m_theme.unit());
        head->addWidget(link);
    }
}

void GuideSectionView::addRows()
{
    if (m_rows.size() == m_section.rows.size() || (m_fold && !m_fold->isOpen()))
        return;
    // A screen reader knows none of these widgets yet, and would need seconds for their hundreds of events.
    const QAccessible::UpdateHandler usual = QAccessible::installUpdateHandler([](QAccessibleEvent *) {});
    auto *rows = new QWidget(m_body->parentWidget()); // shown as a whole, or each row would be laid out by itself
    const bool isAcross = m_section.rows.front().isLarge;
    auto *column = new QBoxLayout(isAcross ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom, rows);
    column->setContentsMargins(0, 0, 0, 0);
    const bool isTable = !m_section.rows.front().cells.isEmpty() || !m_section.rows.front().label.isEmpty();
    column->setSpacing(isAcross ? m_theme.unit(2) : isTable ? 0 : m_theme.unit());
    // Commands are slow to lay out, so a long list gets its first ones at once, and the others between events.
    constexpr qsizetype Share = 3000; // in characters; even the shortest command takes a sixth
    for (qsizetype taken = 0; m_rows.size() < m_section.rows.size() && (!m_fold || taken < Share);) {
        const GuideRow &row = m_section.rows[m_rows.size()];
        for (const ProcedureCommand &each : row.commands)
            taken += std::max(each.run.size(), Share / 6);
        m_rows.push_back(new GuideRowView(m_theme, row, m_section.isCondition, rows));
        column->addWidget(m_rows.back(), isAcross ? 1 : 0);
        Q_EMIT rowAdded(m_rows.back());
    }
    m_body->addWidget(rows);
    QAccessible::installUpdateHandler(usual);
    if (m_rows.size() < m_section.rows.size())
        QTimer::singleShot(0, this, &GuideSectionView::addRows);
}

bool GuideSectionView::fits(const GuideSection &section, const Place &place) const
{
    return section.id == m_section.id && place == m_place &&
           (section == m_section || sectionFrame(section) == sectionFrame(m_section));
}

void GuideSectionView::setSection(const GuideSection &section)
{
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        if (section.rows[i] != m_section.rows[i])
            m_rows[i]->setRow(section.rows[i]);
    }
    m_section = section;
    if (m_fold)
        m_fold->setTitle(section.heading);
    if (m_heading)
        m_heading->setText(section.heading);
    if (m_caption)
        m_caption->setText(section.caption);
    addRows();
}

void GuideSectionView::paintEvent(QPaintEvent *)
{
    if (!m_place.isOnCard)
        return;
    constexpr int Beyond = 2 * Theme::CardRadius;
    QPainter painter(this);
    paintCard(painter, rect().adjusted(0, m_place.beginsCard ? m_place.gap : -Beyond, 0, m_place.endsCard ? 0 : Beyond),
              m_theme.colours(), guideTone(m_section.alert));
}

} // namespace rollcall
