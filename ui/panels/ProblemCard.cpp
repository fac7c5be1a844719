// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/ProblemCard.h"
#include "history/ClusterHistory.h"
#include "incidents/IncidentStory.h"
#include "ui/dialogs/AcknowledgeDialog.h"
#include "ui/models/guide/GuideSessions.h"
#include "ui/panels/ProblemChooser.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/panels/ProblemView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/WrapLayout.h"
#include <QScrollBar>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

ProblemCard::ProblemCard(const PageContext &context, QWidget *parent)
    : Panel(context, u"doThisNow"_s, {}, parent),
      m_sessions(context.guide),
      m_chooser(new ProblemChooser(m_theme, this)),
      m_scroll(makeTextArea(tr("Why, and what to do"))),
      m_view(new ProblemView(context, u"board"_s, this))
{
    m_scroll->body()->addWidget(m_view);
    m_scroll->body()->addStretch(1);
    m_scroll->viewport()->installEventFilter(this);
    m_scroll->widget()->installEventFilter(this);
    m_body->setSpacing(m_theme.gap());
    m_body->addWidget(m_chooser);
    addButtons();
    m_body->addWidget(m_scroll, 1);

    connect(m_view, &ProblemView::wanted, this, &Panel::wanted);
    connect(m_view, &ProblemView::announced, this, &Panel::announced);
    connect(m_chooser, &ProblemChooser::chosen, this, [this] {
        m_shown.reset();
        Q_EMIT chosen();
    });
    connect(&m_theme, &Theme::changed, this, [this] { m_shown.reset(); });
}

void ProblemCard::addButtons()
{
    m_primary = newButton({}, u"doThisNow.primary"_s, ButtonRole::Primary, this);
    m_acknowledge = newButton(tr("Acknowledge…"), u"doThisNow.acknowledge"_s, ButtonRole::Plain, this);
    m_bundle = newButton(tr("Bundle"), u"doThisNow.bundle"_s, ButtonRole::Plain, this);
    auto *row = new WrapLayout;
    m_body->addLayout(row);
    row->setSpacing(m_theme.unit());
    for (QPushButton *button : {m_primary, m_acknowledge, m_bundle})
        row->addWidget(button);
    row->addStretch();

    connect(m_primary, &QPushButton::clicked, this, [this] {
        if (!m_guide.page.isEmpty())
            Q_EMIT wanted(Link(m_guide));
        else
            m_view->copy(m_command);
    });
    connect(m_acknowledge, &QPushButton::clicked, this, [this] {
        if (const std::optional<Incident> open = incident())
            AcknowledgeDialog::ask(m_theme, *m_cluster.history(), m_cluster.alerts(), *open, window());
    });
    connect(m_bundle, &QPushButton::clicked, this,
            [this] { Q_EMIT wanted({.page = u"bundle"_s, .search = u"new"_s}); });
}

void ProblemCard::choose(int index)
{
    m_chooser->choose(index);
    m_scroll->setFocus();
}

std::optional<Incident> ProblemCard::incident() const
{
    const ClusterHistory *history = m_cluster.history();
    if (!history || !m_problem || m_clusters.isRecorded())
        return std::nullopt;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    for (const Incident &open : history->openIncidents()) {
        if (open.isRoot() && problemOf(open, *state->file, *m_diagnosis) == m_problem &&
            !open.isAcknowledged(history->utc()))
            return open;
    }
    return std::nullopt;
}

int ProblemCard::innerWidth() const
{
    return width() - 2 * m_theme.padding() - m_scroll->body()->contentsMargins().right() -
           m_scroll->verticalScrollBar()->sizeHint().width();
}

void ProblemCard::refresh(ClusterKey cluster)
{
    const ClusterStatePtr state = m_clusters.state(cluster);
    if (state != m_shown.lock() || size() != m_shownSize || cluster != m_cluster) {
        const QString before = m_problem ? m_problem->id : QString();
        m_cluster.set(cluster);
        m_shown = state;
        m_isBrief &= std::exchange(m_shownSize, size()) == size();
        m_diagnosis = diagnosisOf(*state);
        const std::vector<Problem> &problems = m_diagnosis->problems;
        m_chooser->setProblems(*state->file, problems, innerWidth());
        m_problem = problems.empty() ? nullptr : &problems[std::size_t(m_chooser->current())];
        if (!m_problem)
            return;
        if (m_problem->id != before) {
            m_isBrief = false;
            m_view->foldRest();
            m_scroll->verticalScrollBar()->setValue(0);
        }
        showSheet(ProblemSheet::of(*state, *m_problem, {!m_clusters.isRecorded(), m_isBrief}));
    }
    m_acknowledge->setVisible(incident().has_value());
    // The rail leads there too, so it is not worth a second row.
    int row = m_bundle->sizeHint().width();
    for (const QPushButton *button : {m_primary, m_acknowledge})
        row += button->isHidden() ? 0 : button->sizeHint().width() + m_theme.unit();
    m_bundle->setVisible(!m_clusters.isRecorded() && row <= width() - 2 * m_theme.padding());
}

void ProblemCard::showSheet(ProblemSheet sheet)
{
    const GuideController *session = m_sessions && !m_clusters.isRecorded() ? m_sessions->of(m_cluster) : nullptr;
    if (session && !session->state().isOver() &&
        (m_problem->cause().code == Code::UpgradeHeld || m_problem->cause().code == Code::UpgradeStopped))
        sheet.leadToOwnGuide();
    m_view->setSheet(m_cluster, sheet, m_problem->since);
    m_command = sheet.steps.empty() ? QString() : sheet.steps.front().command;
    m_guide = sheet.guide;
    m_primary->setText(sheet.action.isEmpty() ? tr("Copy Command") : QString(sheet.action).replace(u'&', u"&&"_s));
    m_primary->setVisible(!sheet.action.isEmpty() || !m_command.isEmpty());
}

bool ProblemCard::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        QMetaObject::invokeMethod(this, &ProblemCard::keepFirstStepInSight, Qt::QueuedConnection);
    return Panel::eventFilter(watched, event);
}

void ProblemCard::keepFirstStepInSight()
{
    if (m_isBrief || !m_problem || !isVisible() || !m_cluster.isOpen())
        return;
    const ClusterStatePtr state = m_shown.lock();
    m_isBrief = state && m_view->heightOfFirstStep(innerWidth()) > m_scroll->viewport()->height();
    if (m_isBrief)
        showSheet(ProblemSheet::of(*state, *m_problem, {!m_clusters.isRecorded(), true}));
}

} // namespace rollcall
