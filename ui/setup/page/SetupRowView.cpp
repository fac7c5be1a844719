// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/SetupRowView.h"

#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Speech.h"

#include <QLineEdit>
#include <QPainter>

using namespace Qt::StringLiterals;

namespace rollcall {

SetupRowView::SetupRowView(const Theme &theme)
    : m_theme(theme),
      m_title(new MarkedLine(theme, Tone::Neutral)),
      m_gain(new Label(theme, Label::Role::Caption)),
      m_text(new Label(theme)),
      m_other(newButton({}, u"other"_s, ButtonRole::Link)),
      m_action(newButton({}, u"action"_s)),
      m_below(new QVBoxLayout)
{
    m_title->setRole(Label::Role::Strong);
    m_text->setObjectName(u"standing"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, theme.gap(), 0, theme.unit(0.5));
    column->setSpacing(0);
    auto *line = new QHBoxLayout;
    line->setSpacing(theme.gap());
    column->addLayout(line);
    column->addLayout(m_below);
    auto *names = new QVBoxLayout;
    names->setSpacing(2);
    names->addWidget(m_title);
    names->addWidget(m_gain);
    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(theme.gap());
    buttons->addStretch();
    buttons->addWidget(m_other);
    buttons->addWidget(m_action);
    line->addLayout(names, 8);
    line->addWidget(m_text, 7);
    line->addLayout(buttons, 5);
    connect(m_action, &QPushButton::clicked, this,
            [this] { Q_EMIT openWanted(!m_row.found.isEmpty() && !m_row.isDeclined); });
    connect(m_other, &QPushButton::clicked, this, [this] {
        m_action->setFocus();
        if (!m_form && !m_row.found.isEmpty())
            Q_EMIT openWanted(false);
        else
            Q_EMIT declineWanted();
    });
}

void SetupRowView::setRow(const SetupRow &row, const ClusterFile &file, bool isEditable, bool isNext)
{
    using Status = SetupRow::Status;
    m_row = row;
    setObjectName(row.id() + u"Row");
    m_title->setText(row.title(file));
    m_title->setMark(std::array{Tone::Neutral, Tone::Warning, Tone::Unknown, Tone::Ok}.at(std::size_t(row.status)));
    m_gain->setText(row.gain(file));
    const int indent = m_title->contentsMargins().left();
    m_gain->setContentsMargins(indent, 0, 0, 0);
    m_below->setContentsMargins(indent, m_form ? m_theme.gap() : 0, 0, 0);
    m_text->setText(row.isDeclined && row.status == Status::Open ? tr("You do without it") : row.text);
    m_action->setText(m_form                          ? tr("Close")
                      : row.isOutdated                ? tr("Update…")
                      : row.isSettled()               ? tr("Change")
                      : row.status == Status::Trouble ? tr("Review…")
                      : row.found.isEmpty()           ? tr("Set Up…")
                                                      : tr("Use It"));
    const ButtonRole role = m_form || row.isSettled() ? ButtonRole::Link
                            : isNext                  ? ButtonRole::Primary
                                                      : ButtonRole::Plain;
    if (buttonRoleOf(m_action) != role)
        setButtonRole(m_action, role);
    m_action->setAccessibleDescription(speech::sentences({m_title->text(), m_text->text(), m_gain->text()}));
    m_action->setVisible(isEditable);
    m_other->setText(!m_form && !row.found.isEmpty() ? tr("Change") : tr("Do Without"));
    m_other->setAccessibleDescription(m_title->text());
    m_other->setVisible(isEditable && !row.isSettled());
}

void SetupRowView::setForm(QWidget *form)
{
    if (m_form && m_form->isAncestorOf(window()->focusWidget()))
        m_action->setFocus();
    delete std::exchange(m_form, form);
    if (!form)
        return;
    m_below->addWidget(form);
    form->show();
    if (auto *field = form->findChild<QLineEdit *>())
        field->setFocus();
}

void SetupRowView::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(0, 0, width(), 1, m_theme.colours().line);
}

} // namespace rollcall
