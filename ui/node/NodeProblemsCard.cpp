// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/node/NodeProblemsCard.h"
#include "diagnosis/Diagnosis.h"
#include "ui/models/Words.h"
#include "ui/models/node/CopyText.h"
#include "ui/panels/ProblemView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Label.h"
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
        return each.code == finding.code && each.targets == finding.targets &&
               each.evidence->subject == finding.evidence->subject;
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
    m_target = *std::ranges::find(state->targets, target, &TargetState::id);
    m_today = state->utc.toLocalTime().date();
    m_rows.clear();
    const DiagnosisPtr diagnosis = diagnosisOf(*state);
    std::vector<const Problem *> problems; // by row; null for a note
    TextGrid grid{{TextGrid::Column{m_list->accessibleName()}}, {}};
    for (const Finding *finding : findingsOf(*state, *m_target)) {
        const Problem *problem = problemWith(*diagnosis, *finding);
        if (const auto row = std::ranges::find(problems, problem); problem && row != problems.end()) {
            m_rows[std::size_t(row - problems.begin())].findings.push_back(finding);
            continue;
        }
        problems.push_back(problem);
        m_rows.push_back({{finding}});
        grid.rows.push_back({problem ? problem->id
                                     : QString(codeName(finding->code) + finding->evidence->subject.text() +
                                               QString::number(finding->since.toMSecsSinceEpoch())),
                             {{words::wording().message(*state->file, *finding), TextGrid::Cell::Look::Marked}},
                             finding->severity});
    }
    // The outline of its own problem needs no sentence above it.
    const bool isListed = m_rows.size() != 1 || !problems.front() ||
                          problems.front()->cause().code != m_rows.front().findings.front()->code;
    for (std::size_t i = 0; i < m_rows.size(); ++i) {
        ProblemSheet &sheet = m_rows[i].sheet;
        const QString shown = isListed ? grid.rows[i].cells.front().text : QString();
        if (problems[i])
            sheet = ProblemSheet::of(*state, *problems[i], {.isLive = !m_clusters.isRecorded(), .shown = {shown}});
        else
            sheet.steps = words::wording().advice(*state->file, *m_rows[i].findings.front());
        std::erase_if(sheet.links, [](const CardLine &line) { return line.link.page == u"node"; });
    }
    m_list->setGrid(std::move(grid));
    m_list->setVisible(isListed);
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
    setCaption(tr("since %1").arg(words::moment(finding->since, m_today)));
    QStringList codes;
    for (const Finding *each : row.findings)
        codes << codeName(each->code) + u'\n' + copy_text::evidence(*each->evidence, 2000);
    m_evidence->setText(codes.join(u"\n\n"_s));
    m_view->setSheet(m_cluster, row.sheet, finding->since);
}

} // namespace rollcall
