// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/node/NodeProblemsCard.h"
#include "ui/models/CopyText.h"
#include "ui/models/Words.h"
#include "ui/panels/ProblemSheet.h"
#include "ui/panels/ProblemView.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/Fold.h"
#include "ui/parts/ItemViews.h"
#include "ui/parts/Label.h"
#include "ui/widgets/TextGridView.h"
#include <QHeaderView>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace rollcall {

/// A target's finding may be older or newer than the diagnosis, so its figures do not count.
static const Problem *problemWith(const Diagnosis &diagnosis, const Finding &finding)
{
    const auto isSame = [&finding](const Finding &each) {
        return each.code == finding.code && each.targets == finding.targets && subjectOf(each) == subjectOf(finding);
    };
    const auto found = std::ranges::find_if(diagnosis.problems, [&isSame](const Problem &each) {
        return std::ranges::any_of(each.roots, isSame) || std::ranges::any_of(each.effects, isSame);
    });
    return found == diagnosis.problems.end() ? nullptr : &*found;
}

NodeProblemsCard::NodeProblemsCard(const PageContext &context, QWidget *parent)
    : Card(context.theme, tr("Problems"), parent),
      m_clusters(context.clusters),
      m_list(new TextGridView(context.theme, u"reasons"_s, tr("Reasons"))),
      m_evidence(new Label(context.theme, Label::Role::Caption)),
      m_view(new ProblemView(context, u"nodeProblem"_s, this))
{
    const Theme &theme = context.theme;
    m_list->horizontalHeader()->hide();
    m_evidence->setObjectName(u"nodeEvidence"_s);
    m_evidence->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_evidence->setMinimumWidth(1);
    QPushButton *answer = newButton(tr("Show the probe"), u"nodeAnswer"_s, ButtonRole::Link);
    auto *fold = new Fold(theme, tr("Code and evidence"));
    fold->body()->addWidget(m_evidence);
    auto *below = new QVBoxLayout;
    below->addWidget(m_view);
    below->addWidget(fold);
    below->addWidget(answer, 0, Qt::AlignLeading);
    below->addStretch(1);
    setFlush();
    body()->addWidget(m_list);
    body()->addLayout(below, 1);

    const auto makeRoom = [this, &theme, below] {
        below->setContentsMargins(cellMargin(theme), 0, cellMargin(theme), theme.unit());
        m_list->setHeightLimit(theme.unit(26));
    };
    makeRoom();
    connect(&theme, &Theme::changed, this, makeRoom);
    connect(answer, &QPushButton::clicked, this, &NodeProblemsCard::answerWanted);
    connect(m_view, &ProblemView::wanted, this, &NodeProblemsCard::wanted);
    connect(m_view, &ProblemView::announced, this, &NodeProblemsCard::announced);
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
    m_state = state;
    m_diagnosis = diagnosisOf(stableOf(*state));
    m_rows.clear();
    TextGrid grid{{TextGrid::Column{m_list->accessibleName()}}, {}};
    for (const Finding *finding : findingsOf(*state, state->target(target))) {
        const Problem *problem = problemWith(*m_diagnosis, *finding);
        if (const auto row = std::ranges::find(m_rows, problem, &Row::problem); problem && row != m_rows.end()) {
            row->findings.push_back(finding);
            continue;
        }
        m_rows.push_back({{finding}, problem, words::wording().message(*state->file, *finding)});
        grid.rows.push_back({problem ? problem->id
                                     : QString(codeName(finding->code) + subjectOf(*finding) +
                                               QString::number(finding->since.toMSecsSinceEpoch())),
                             {{m_rows.back().sentence, TextGrid::Cell::Look::Marked}},
                             finding->severity});
    }
    m_list->setGrid(std::move(grid));
    // The outline of its own problem needs no sentence above it.
    m_list->setVisible(m_rows.size() != 1 || !m_rows.front().problem ||
                       m_rows.front().problem->cause().code != m_rows.front().findings.front()->code);
    if (m_rows.size() > 1 && (!hadChoice || !m_list->currentIndex().isValid()))
        m_list->setCurrentIndex(m_list->model()->index(0, 0));
    const auto isNote = [](const Row &row) { return row.findings.front()->severity == Severity::Info; };
    setTitle(std::ranges::all_of(m_rows, isNote) ? tr("Notes") : tr("Problems"));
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
    return selectedRow() < std::ssize(m_rows) ? m_rows[std::size_t(selectedRow())].findings.front() : nullptr;
}

void NodeProblemsCard::showSelected()
{
    const Finding *finding = selected();
    if (!finding || !m_cluster.isOpen())
        return;
    const Row &row = m_rows[std::size_t(selectedRow())];
    setCaption(tr("since %1").arg(words::moment(finding->since, m_state->utc.toLocalTime().date())));
    QStringList codes;
    for (const Finding *each : row.findings)
        codes << codeName(each->code) + u'\n' + copy_text::evidence(each->evidence, 2000);
    m_evidence->setText(codes.join(u"\n\n"_s));
    ProblemSheet sheet;
    if (row.problem)
        sheet = ProblemSheet::of(
            stableOf(*m_state), *row.problem,
            {.isLive = !m_clusters.isRecorded(), .shown = {m_list->isHidden() ? QString() : row.sentence}});
    else
        sheet.steps = words::wording().advice(*m_state->file, *finding);
    std::erase_if(sheet.links, [](const CardLine &line) { return line.link.page == u"node"; });
    m_view->setSheet(m_cluster, sheet, finding->since);
}

} // namespace rollcall
