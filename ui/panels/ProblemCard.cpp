// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/ProblemCard.h"
#include "history/ClusterHistory.h"
#include "incidents/IncidentStory.h"
#include "ui/dialogs/AcknowledgeDialog.h"
#include "ui/models/GuideSessions.h"
#include "ui/panels/CardLinesView.h"
#include "ui/panels/ProblemChooser.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/Fold.h"
#include "ui/parts/ScrollArea.h"
#include "ui/widgets/StepList.h"
#include "ui/widgets/WrapLayout.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QScrollBar>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

ProblemCard::ProblemCard(const PageContext &context, QWidget *parent)
    : Panel(context, u"doThisNow"_s, {}, parent),
      m_sessions(context.guide),
      m_chooser(new ProblemChooser(m_theme, this)),
      m_scroll(makeTextArea(tr("Why, and what to do"))),
      m_why(addLines(u"boardWhy"_s)),
      m_evidence(addLines(u"boardEvidence"_s)),
      m_links(addLines(u"boardLinks"_s)),
      m_quotes(addLines(u"boardQuotes"_s)),
      m_changes(addLines(u"boardChanged"_s)),
      m_stepsHeading(addLines({})),
      m_steps(new StepList(context, this)),
      m_fold(new Fold(m_theme, {}, this)),
      m_rest(addLines(u"boardChecks"_s))
{
    m_steps->setObjectName(u"boardSteps"_s);
    m_scroll->body()->addWidget(m_steps);
    m_scroll->body()->removeWidget(m_rest);
    m_fold->body()->addWidget(m_rest);
    m_fold->button()->setObjectName(u"doThisNow.rest"_s);
    m_scroll->body()->addSpacing(m_theme.unit(0.5));
    m_scroll->body()->addWidget(m_fold);
    m_scroll->body()->addStretch(1);
    m_scroll->viewport()->installEventFilter(this);
    m_scroll->widget()->installEventFilter(this);
    m_body->setSpacing(m_theme.gap());
    m_body->addWidget(m_chooser);
    m_body->addWidget(m_scroll, 1);
    addButtons();

    connect(m_steps, &StepList::copyWanted, this, &ProblemCard::copy);
    connect(m_chooser, &ProblemChooser::chosen, this, [this] {
        m_shown.reset();
        Q_EMIT chosen();
    });
    connect(&m_theme, &Theme::changed, this, [this] { m_shown.reset(); });
}

CardLinesView *ProblemCard::addLines(const QString &name)
{
    auto *lines = new CardLinesView(m_theme, name, this);
    m_scroll->body()->addWidget(lines);
    connect(lines, &CardLinesView::wanted, this, &Panel::wanted);
    return lines;
}

void ProblemCard::addButtons()
{
    m_primary = newButton({}, u"doThisNow.primary"_s, ButtonRole::Primary, this);
    m_acknowledge = newButton(tr("Acknowledge…"), u"doThisNow.acknowledge"_s, ButtonRole::Plain, this);
    m_bundle = newButton(tr("Bundle"), u"doThisNow.bundle"_s, ButtonRole::Plain, this);
    auto *foot = new WrapLayout;
    m_body->addLayout(foot);
    foot->setSpacing(m_theme.unit());
    for (QPushButton *button : {m_primary, m_acknowledge, m_bundle})
        foot->addWidget(button);
    foot->addStretch();

    connect(m_primary, &QPushButton::clicked, this, [this] {
        if (!m_guide.page.isEmpty())
            Q_EMIT wanted(Link(m_guide));
        else
            copy(m_command);
    });
    connect(m_acknowledge, &QPushButton::clicked, this, [this] {
        if (const std::optional<Incident> open = incident())
            AcknowledgeDialog::ask(m_theme, *m_cluster.history(), m_cluster.alerts(), *open, window());
    });
    connect(m_bundle, &QPushButton::clicked, this,
            [this] { Q_EMIT wanted({.page = u"bundle"_s, .search = u"new"_s}); });
}

void ProblemCard::copy(const QString &command)
{
    QGuiApplication::clipboard()->setText(command);
    Q_EMIT announced(tr("Copied the command."));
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
    const ClusterStatePtr state = stableOf(m_clusters.state(m_cluster));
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
    const ClusterStatePtr state = stableOf(m_clusters.state(cluster));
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
            m_fold->setOpen(false);
            m_scroll->verticalScrollBar()->setValue(0);
        }
        showSheet(ProblemSheet::of(*state, *m_problem, !m_clusters.isRecorded(), m_isBrief));
    }
    m_acknowledge->setVisible(incident().has_value());
}

void ProblemCard::showSheet(ProblemSheet sheet)
{
    const GuideSession *session = m_sessions && !m_clusters.isRecorded() ? m_sessions->of(m_cluster) : nullptr;
    if (session && !session->state().isOver() &&
        (m_problem->cause().code == Code::UpgradeHeld || m_problem->cause().code == Code::UpgradeStopped))
        sheet.leadToOwnGuide();
    m_why->setLines(sheet.why);
    m_evidence->setLines(sheet.evidence);
    m_links->setLines(sheet.links);
    m_quotes->setLines(sheet.quotes);
    m_changes->setLines(sheet.changes);
    m_rest->setLines(sheet.rest);
    const auto checks = std::ranges::count(sheet.rest, CardLine::Kind::Check, &CardLine::kind);
    const bool hasOthers = std::ranges::count(sheet.rest, CardLine::Kind::Section, &CardLine::kind) > 0;
    m_fold->setTitle(checks == 0 || hasOthers ? tr("More details") : tr("%n other check(s)", nullptr, int(checks)));
    m_fold->setVisible(!sheet.rest.empty());
    m_stepsHeading->setLines(
        {{CardLine::Kind::Section, m_clusters.isRecorded() ? tr("What there was to do") : tr("What to do")}});
    m_steps->setSteps(m_cluster, sheet.steps, m_problem->since);

    m_command = sheet.steps.empty() ? QString() : sheet.steps.front().command;
    m_guide = sheet.guide;
    m_primary->setText(sheet.action.isEmpty() ? tr("Copy Command") : QString(sheet.action).replace(u'&', u"&&"_s));
    m_primary->setVisible(!sheet.action.isEmpty() || !m_command.isEmpty());
    m_bundle->setVisible(!m_clusters.isRecorded());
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
    int needed = m_steps->heightOfFirst(innerWidth());
    for (const CardLinesView *lines : {m_why, m_evidence, m_links, m_quotes, m_changes, m_stepsHeading}) {
        if (!lines->isHidden())
            needed += lines->hasHeightForWidth() ? lines->heightForWidth(innerWidth()) : lines->sizeHint().height();
    }
    const ClusterStatePtr state = m_shown.lock();
    m_isBrief = state && needed > m_scroll->viewport()->height();
    if (m_isBrief)
        showSheet(ProblemSheet::of(*state, *m_problem, !m_clusters.isRecorded(), true));
}

} // namespace rollcall
