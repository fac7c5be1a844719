// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/node/NodeProblemsCard.h"
#include "diagnosis/Diagnosis.h"
#include "diagnosis/ProblemWording.h"
#include "ui/models/NodeValues.h"
#include "ui/models/Words.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/Fold.h"
#include "ui/parts/ItemViews.h"
#include "ui/parts/Label.h"
#include "ui/widgets/StepsView.h"
#include "ui/widgets/TextGridView.h"
#include "ui/widgets/WrapLayout.h"
#include <QHeaderView>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

NodeProblemsCard::NodeProblemsCard(const PageContext &context, QWidget *parent)
    : Card(context.theme, tr("Problems"), parent),
      m_clusters(context.clusters),
      m_list(new TextGridView(context.theme, u"reasons"_s, tr("Reasons"))),
      m_compare(newButton(tr("Show the differences"), u"nodeDifferences"_s, ButtonRole::Link)),
      m_evidence(new Label(context.theme, Label::Role::Caption)),
      m_steps(new StepsView(context, this))
{
    const Theme &theme = context.theme;
    m_list->horizontalHeader()->hide();
    m_steps->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    m_evidence->setObjectName(u"nodeEvidence"_s);
    m_evidence->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_evidence->setMinimumWidth(1);
    QPushButton *answer = newButton(tr("Show the probe"), u"nodeAnswer"_s, ButtonRole::Link);
    auto *links = new WrapLayout(new QWidget(this));
    links->setContentsMargins(0, 0, 0, 0);
    links->setSpacing(theme.unit(2));
    links->addWidget(m_compare);
    links->addWidget(answer);
    auto *fold = new Fold(theme, tr("Code and evidence"));
    fold->body()->addWidget(m_evidence);
    auto *below = new QVBoxLayout;
    below->addWidget(links->parentWidget());
    below->addWidget(m_steps, 1);
    below->addWidget(fold);
    setFlush();
    body()->addWidget(m_list);
    body()->addLayout(below, 1);

    const auto makeRoom = [this, &theme, below] {
        below->setContentsMargins(cellMargin(theme), 0, cellMargin(theme), theme.unit());
        m_list->setHeightLimit(theme.unit(26));
        m_steps->setMinimumHeight(theme.unit(26));
    };
    makeRoom();
    connect(&theme, &Theme::changed, this, makeRoom);
    connect(m_compare, &QPushButton::clicked, this, &NodeProblemsCard::compareWanted);
    connect(answer, &QPushButton::clicked, this, &NodeProblemsCard::answerWanted);
    connect(m_steps, &StepsView::copyWanted, this, &NodeProblemsCard::copyWanted);
    connect(m_list, &QAbstractItemView::activated, this, &NodeProblemsCard::trendsWanted);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this] {
        if (m_isUpdating)
            return;
        showSelected();
        Q_EMIT chosen();
    });
}

void NodeProblemsCard::setTarget(ClusterKey cluster, const ClusterStatePtr &state, TargetId target)
{
    const QScopedValueRollback updating(m_isUpdating, true);
    const bool hadChoice = hasChoice();
    m_cluster.set(cluster);
    m_target = state->targets[target.index()];
    m_findings = findingsOf(*state, *m_target);
    m_texts.setTarget(*state, state->target(target));
    TextGrid grid{{TextGrid::Column{m_list->accessibleName()}}, {}};
    for (int at = 0; at < m_texts.rowCount(); ++at) {
        const TextTable::Row &row = m_texts.row(at);
        grid.rows.push_back({row.key,
                             {{row.cells[FindingsModel::Reason], TextGrid::Cell::Look::Marked}},
                             static_cast<Severity>(row.severity)});
    }
    m_list->setGrid(std::move(grid));
    if (m_findings.size() > 1 && (!hadChoice || !m_list->currentIndex().isValid()))
        m_list->setCurrentIndex(m_list->model()->index(0, 0));
    const auto isNote = [](const Finding *finding) { return finding->severity == Severity::Info; };
    setTitle(std::ranges::all_of(m_findings, isNote) ? tr("Notes") : tr("Problems"));
    m_compare->setVisible(std::ranges::any_of(state->target(target).findings, isMismatch));
    showSelected();
}

void NodeProblemsCard::forgetChoice()
{
    const QScopedValueRollback updating(m_isUpdating, true);
    m_list->selectionModel()->clear();
}

int NodeProblemsCard::selectedRow() const
{
    return std::max(0, m_list->currentIndex().row());
}

bool NodeProblemsCard::hasChoice() const
{
    return selectedRow() > 0;
}

const Finding *NodeProblemsCard::selected() const
{
    return selectedRow() < std::ssize(m_findings) ? m_findings[std::size_t(selectedRow())] : nullptr;
}

void NodeProblemsCard::showSelected()
{
    const Finding *finding = selected();
    if (!finding || !m_cluster.isOpen())
        return;
    const QStringList &cells = m_texts.row(selectedRow()).cells;
    setCaption(tr("since %1").arg(cells[FindingsModel::Since]));
    m_evidence->setText(cells[FindingsModel::CodeColumn] + u'\n' + FindingsModel::evidence(finding->evidence, 2000));
    // The cause of a problem has the checks and steps that the board shows.
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    const ClusterState &stable = stableOf(*state);
    const DiagnosisPtr diagnosis = diagnosisOf(stable);
    for (const Problem &problem : diagnosis->problems) {
        const Finding &cause = problem.cause();
        if (cause.code == finding->code && cause.targets == finding->targets && subjectOf(cause) == subjectOf(*finding))
            return m_steps->setStory(m_cluster, storyOf(stable, problem, words::wording()), finding->since);
    }
    m_steps->setFinding(m_cluster, *finding);
}

} // namespace rollcall
