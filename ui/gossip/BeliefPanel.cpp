// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/gossip/BeliefPanel.h"

#include "diagnosis/Diagnosis.h"
#include "document/MarkdownWriter.h"
#include "ui/gossip/BeliefMatrixView.h"
#include "ui/models/Words.h"
#include "ui/models/gossip/MembersModel.h"
#include "ui/panels/CardLinesView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/WrappedLabel.h"

#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The index of the worst problem that shows in the member lists of these nodes; -1 if there is none.
int problemInLists(const ClusterState &state, const BeliefBlock &block)
{
    const auto isOfLists = [&block](const Finding &each) {
        return (familyOf(each.code) == Family::Membership || familyOf(each.code) == Family::Gossip ||
                each.code == Code::NodeUnreachable) &&
               (each.targets.empty() || std::ranges::count(block.nodes, each.targets.front()) > 0);
    };
    const DiagnosisPtr diagnosis = diagnosisOf(state);
    const auto found = std::ranges::find_if(diagnosis->problems, [&isOfLists](const Problem &problem) {
        return std::ranges::any_of(problem.roots, isOfLists) || std::ranges::any_of(problem.effects, isOfLists);
    });
    return found == diagnosis->problems.end() ? -1 : int(found - diagnosis->problems.begin());
}

} // namespace

BeliefPanel::BeliefPanel(const Theme &theme, QWidget *parent)
    : Card(theme, tr("Who sees whom"), parent),
      m_theme(theme),
      m_model(new BeliefModel(this)),
      m_view(new BeliefMatrixView(*m_model, theme, this)),
      m_sentences(new CardLinesView(theme, u"sentences"_s, this)),
      m_edit(newButton(tr("&Edit the cluster…"), u"editForGossip"_s, ButtonRole::Link, this)),
      m_cell(new WrappedLabel(3, this))
{
    m_view->setObjectName(u"beliefs"_s);
    m_view->setAccessibleName(tr("Who sees whom"));
    m_edit->setToolTip(tr("The cluster file holds the token, the gossip port and the gossip key"));
    m_cell->setObjectName(u"cell"_s);
    m_cell->setForegroundRole(QPalette::PlaceholderText);
    body()->addWidget(m_view, 0, Qt::AlignLeft);
    body()->addWidget(m_sentences);
    body()->addWidget(m_edit, 0, Qt::AlignLeft);
    body()->addStretch(1);
    body()->addWidget(m_cell);

    connect(m_edit, &QPushButton::clicked, this, &BeliefPanel::editWanted);
    connect(m_sentences, &CardLinesView::wanted, this, &BeliefPanel::wanted);
    connect(m_view, &BeliefMatrixView::cellShown, this, &BeliefPanel::showCell);
    connect(&theme, &Theme::changed, this, &BeliefPanel::refit);
}

void BeliefPanel::showCell(const QModelIndex &index)
{
    m_shown = index;
    m_cell->setSentence(index.isValid() ? matrix().cellText(index.row(), index.column(), m_now) : QString());
}

void BeliefPanel::setBlock(const ClusterState &state, const BeliefBlock &block, bool canEdit, TimePoint now)
{
    m_model->setMatrix(std::make_shared<const BeliefMatrix>(BeliefMatrix::make(state, block)), now);
    m_lines = words::wording().beliefs(state, block);
    std::ranges::move(words::wording().beliefGaps(state, block.nodes), std::back_inserter(m_lines));
    CardLines lines;
    QStringList spoken;
    constexpr std::size_t Most = 6; // while many lists change, the matrix tells it better
    for (const BeliefLine &line : m_lines) {
        if (lines.size() < Most)
            lines.push_back(
                {CardLine::Kind::Check, line.text, {}, {}, matrix().isGrey ? Tone::Unknown : toneOf(line.state)});
        spoken << line.text;
    }
    if (m_lines.size() > Most)
        lines.push_back(
            {CardLine::Kind::Note, tr("Further lines, which Copy includes: %1").arg(m_lines.size() - Most)});
    m_view->setVisible(matrix().columnCount() > 1);
    m_view->setAccessibleDescription(spoken.join(u' '));
    const bool isWhole = !m_lines.empty() && m_lines.front().state == State::Ok;
    if (const int problem = problemInLists(state, block); problem >= 0)
        lines.insert(isWhole || lines.empty() ? lines.end() : lines.begin() + 1,
                     {.kind = CardLine::Kind::Remedy,
                      .text = tr("What to do"),
                      .link = {.page = u"board"_s, .problem = problem}});
    else if (isWhole && block.nodes.size() > 1)
        lines.push_back({CardLine::Kind::Note, words::wording().beliefNote()});
    m_sentences->setLines(lines);
    // A large matrix would push the sentences out of sight.
    if (const int place = block.nodes.size() > MembersModel::FewNodes ? 2 : 0; body()->indexOf(m_view) != place) {
        body()->removeWidget(m_view);
        body()->insertWidget(place, m_view, 0, Qt::AlignLeft);
    }
    m_edit->setVisible(canEdit && std::ranges::any_of(block.nodes, [&state](TargetId node) {
                           return isClosedByFile(beliefGap(state.target(node), BeliefSource::Api)) ||
                                  isClosedByFile(beliefGap(state.target(node), BeliefSource::Gossip));
                       }));
    refit();
    setNow(now);
}

void BeliefPanel::setNow(TimePoint now)
{
    m_model->setNow(now);
    m_now = now;
    showCell(m_shown);
}

int BeliefPanel::neededWidth() const
{
    return BeliefGeometry::narrowestWidth(m_view->needs()) + 2 * m_theme.padding() +
           style()->pixelMetric(QStyle::PM_ScrollBarExtent, nullptr, this);
}

void BeliefPanel::setMostHeight(int height)
{
    if (std::exchange(m_mostHeight, height) != height)
        refit();
}

void BeliefPanel::resizeEvent(QResizeEvent *event)
{
    Card::resizeEvent(event);
    refit();
}

void BeliefPanel::refit()
{
    if (matrix().rowCount() > 0)
        m_view->fit({width() - 2 * m_theme.padding(), m_mostHeight});
}

QString BeliefPanel::toMarkdown() const
{
    QString text;
    for (const BeliefLine &line : m_lines)
        text += u"- " % escapedMarkdown(line.text) % u'\n';
    return text + u'\n' + matrix().toMarkdown();
}

} // namespace rollcall
