// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/UsersPanel.h"

#include "history/samples/ObservationSamples.h"
#include "ui/panels/UsersTable.h"
#include "ui/widgets/HostConsent.h"
#include "ui/widgets/Label.h"

#include <QAbstractButton>
#include <QBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

UsersPanel::UsersPanel(const PageContext &context, QWidget *parent)
    : Panel(context, u"boardUsersCard"_s, tr("Users"), parent),
      m_prompts(context.prompts),
      m_live(context.live),
      m_details(addButton(tr("Details"), u"details"_s)),
      m_trends(addButton(tr("Trends"), u"trends"_s)),
      m_note(new Label(m_theme, Label::Role::Muted, {}, this))
{
    titleLabel()->setWordWrap(false);
    m_note->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_body->addWidget(m_note);
    connect(m_details, &QAbstractButton::clicked, this, [this] {
        m_isOpened = !m_isOpened;
        Q_EMIT formChanged();
    });
    connect(m_trends, &QAbstractButton::clicked, this, [this] {
        Q_EMIT wanted(
            {.page = u"trends"_s, .search = m_users.isCounted() || hasRows() ? figures::OfActivity : u"nodes"_s});
    });
}

void UsersPanel::refresh(ClusterKey cluster)
{
    if (std::exchange(m_cluster, cluster) != cluster)
        m_isOpened = false;
    m_users.refresh(m_clusters, cluster);
}

UsersPanel::Form UsersPanel::leastForm() const
{
    return m_isOpened ? Form::Whole : rowsIn(Form::Troubled) > 0 ? Form::Troubled : Form::Line;
}

int UsersPanel::rowsIn(Form form) const
{
    return form == Form::Whole      ? m_users.rowCount()
           : form == Form::Troubled ? int(std::ranges::count_if(m_users.activities(), UsersModel::isTroubled))
                                    : 0;
}

QString UsersPanel::captionIn(Form form) const
{
    return form == Form::Whole ? QString() : m_users.summary(form == Form::Line);
}

QString UsersPanel::noteIn(Form form) const
{
    return form == Form::Whole ? m_users.remedy() : QString();
}

int UsersPanel::heightFor(Form form, int width) const
{
    const auto heightOf = [this](const QString &text, int room) {
        return text.isEmpty() ? 0 : fontMetrics().boundingRect(0, 0, room, 0, Qt::TextWordWrap, text).height();
    };
    const int inner = width - 2 * m_theme.padding();
    const QSize button = m_details->sizeHint();
    const int beside = inner - titleLabel()->sizeHint().width() - button.width() - m_theme.unit(3);
    const int head = m_theme.unit(3.5) + std::max(button.height(), heightOf(captionIn(form), beside));
    const int rows = rowsIn(form);
    const int note = heightOf(noteIn(form), inner);
    return head + (rows > 0 ? usersTableHeight(m_theme, rows) + m_theme.unit() : 0) +
           (note > 0 ? note + m_theme.unit() : 0);
}

void UsersPanel::place(Form form, const QRect &room)
{
    const bool canFold = form != Form::Whole || m_isOpened;
    if (!canFold && m_details->hasFocus())
        m_trends->setFocus();
    m_details->setText(m_isOpened ? tr("Less") : tr("Details"));
    m_details->setVisible(canFold);
    m_trends->setVisible(form == Form::Whole);
    setCaption(captionIn(form));
    m_note->setTextOrHide(noteIn(form));
    const bool hasBody = rowsIn(form) > 0 || !m_note->isHidden();
    m_body->setContentsMargins(m_theme.padding(), 0, m_theme.padding(), m_theme.unit(hasBody ? 1.75 : 0.75));
    setGeometry(room);
    showTable(form);
}

void UsersPanel::showTable(Form form)
{
    const bool isShown = rowsIn(form) > 0;
    if (isShown && !m_table) {
        m_table = makeUsersTable(m_users, m_theme, this);
        m_table->setAccessibleName(tr("What users do"));
        m_body->insertWidget(0, m_table, 1);
        connect(m_table, &QTableView::activated, this, &UsersPanel::openRow);
    }
    if (m_table)
        m_table->setVisible(isShown);
    if (!isShown)
        return;
    for (int row = 0; row < m_users.rowCount(); ++row)
        m_table->setRowHidden(row, form == Form::Troubled &&
                                       !UsersModel::isTroubled(m_users.activities()[std::size_t(row)]));
    layout()->activate();
    fitUsersTable(*m_table, m_users, m_theme, rowsIn(form));
}

void UsersPanel::openRow(const QModelIndex &index)
{
    const bool hasSeries = m_users.activities()[std::size_t(index.row())].perMinute.has_value();
    if (m_users.offer(index.row()).isEmpty())
        Q_EMIT wanted({.page = u"trends"_s, .search = hasSeries ? m_users.row(index.row()).key : u"nodes"_s});
    else if (const AgreementRequest request = m_live.awaitedForHosts(m_cluster); !request.agreements.empty())
        askForHosts(this, m_prompts, m_live, request, [] {});
    else
        Q_EMIT wanted({.page = u"setup"_s, .search = u"hosts"_s});
}

} // namespace rollcall
