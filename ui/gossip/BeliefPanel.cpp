// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/gossip/BeliefPanel.h"

#include "ui/gossip/BeliefLegend.h"
#include "ui/gossip/BeliefMatrixView.h"
#include "ui/models/CopyText.h"
#include "ui/models/Words.h"
#include "ui/parts/Card.h"
#include "ui/parts/Label.h"
#include "ui/widgets/StateLines.h"
#include "ui/widgets/WrappedLabel.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

BeliefPanel::BeliefPanel(const Theme &theme, QWidget *parent) : QWidget(parent), m_theme(theme)
{
    m_layout = new QBoxLayout(QBoxLayout::LeftToRight, this);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(theme.gap());
    m_left = new Card(theme, {}, this);
    QVBoxLayout *left = m_left->body();
    m_title = new Label(theme, Label::Role::Title);
    m_title->setWordWrap(false);
    left->addWidget(m_title);

    m_caption = new Label(theme, Label::Role::Strong);
    m_caption->setWordWrap(false);
    m_caption->setMinimumWidth(1);
    m_model = new BeliefModel(BeliefView::Both, this);
    m_view = new BeliefMatrixView(*m_model, theme, m_left);
    m_view->setObjectName(u"beliefs"_s);
    left->addWidget(m_caption);
    left->addWidget(m_view, 0, Qt::AlignLeft);
    m_cell = new WrappedLabel(2, m_left);
    m_cell->setObjectName(u"cell"_s);
    left->addWidget(m_cell);
    m_legend = new BeliefLegend(theme, m_left);
    left->addWidget(m_legend);
    left->addStretch(1);

    m_sentences = new StateLines(theme, this);
    m_sentences->setAccessibleName(tr("Findings from the lists"));
    m_edit = new QPushButton(tr("&Edit the cluster…"), this);
    m_edit->setObjectName(u"editForGossip"_s);
    m_edit->setToolTip(tr("The cluster file holds the token, the gossip port and the gossip key"));
    m_edit->setAutoDefault(true);
    m_sentences->addBelow(m_edit);
    m_layout->addWidget(m_left, 1);
    m_right = new Card(theme, {}, this);
    m_right->setFlush();
    m_right->body()->addSpacing(theme.unit(0.75));
    m_right->body()->addWidget(m_sentences);
    m_layout->addWidget(m_right);

    connect(m_edit, &QPushButton::clicked, this, &BeliefPanel::editWanted);
    connect(m_view, &BeliefMatrixView::nodeWanted, this, &BeliefPanel::nodeWanted);
    connect(m_view, &BeliefMatrixView::copyWanted, this, &BeliefPanel::copyWanted);
    connect(m_view, &BeliefMatrixView::cellShown, this, &BeliefPanel::showCell);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &BeliefPanel::showCell);
    connect(&theme, &Theme::changed, this, &BeliefPanel::refit);
}

void BeliefPanel::showCell(const QModelIndex &index)
{
    m_shown = index;
    m_cell->setSentence(index.isValid() ? matrix().cellText(index.row(), index.column(), view(), m_now) : QString());
}

QString BeliefPanel::caption(BeliefView view) const
{
    switch (view) {
    case BeliefView::Api:
        return tr("API: the row lists the column");
    case BeliefView::Gossip:
        return tr("Gossip: what the row reports about the column");
    case BeliefView::Both:
        return tr("API and gossip: the row sees the column");
    }
    return {};
}

void BeliefPanel::setBlock(const ClusterState &state, const BeliefBlock &block, const QString &title, bool withNote,
                           bool canEdit, TimePoint now)
{
    m_now = now;
    const auto matrix = std::make_shared<const BeliefMatrix>(BeliefMatrix::make(state, block));
    m_model->setMatrix(matrix, now);
    m_title->setText(title);
    m_title->setVisible(!title.isEmpty());
    m_lines = words::wording().beliefs(state, block);
    bool isMendable = false;
    for (const TargetId node : block.nodes) {
        for (const BeliefSource source : {BeliefSource::Api, BeliefSource::Gossip})
            isMendable = isMendable || isClosedByFile(beliefGap(state.target(node), source));
    }
    for (BeliefLine &line : words::wording().beliefGaps(state, block.nodes))
        m_lines.push_back(std::move(line));
    m_sentences->setLines(m_lines, withNote ? words::wording().beliefNote() : QString(), matrix->isGrey);
    m_edit->setVisible(isMendable && canEdit);
    refit();
    showCell(m_shown);
}

void BeliefPanel::setView(BeliefView view)
{
    m_wanted = view;
    refit();
}

void BeliefPanel::setNow(TimePoint now)
{
    m_model->setNow(now);
    m_now = now;
    showCell(m_shown);
}

void BeliefPanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    refit();
}

void BeliefPanel::refit()
{
    if (matrix().rowCount() == 0)
        return;
    const BeliefGeometry::Needs needs = m_view->needs();
    // The sentences make room for a large matrix, down to a minimum width.
    const int bar = style()->pixelMetric(QStyle::PM_ScrollBarExtent, nullptr, this);
    const int padding = 2 * m_theme.padding();
    const int left = width() - padding - m_layout->spacing() - BeliefGeometry::narrowestWidth(needs) - bar;
    const int aside = std::clamp(std::min(width() * 3 / 10, left), m_theme.unit(32), m_theme.unit(48));
    const bool needsWholeWidth = left >= 0 && left < aside;
    const bool isBeside = width() - aside >= m_theme.unit(50) && !needsWholeWidth;
    m_layout->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_layout->setStretchFactor(m_left, isBeside ? 1 : 3);
    m_layout->setStretchFactor(m_right, isBeside ? 0 : 1);
    m_right->setMaximumWidth(isBeside ? aside : QWIDGETSIZE_MAX);
    m_right->setMinimumWidth(isBeside ? aside : m_theme.unit(20));

    const BeliefView shown = view();
    m_legend->setSources(shown != BeliefView::Api, shown == BeliefView::Both);
    const int spacing = m_theme.unit(1);
    const int across = (isBeside ? width() - aside - m_layout->spacing() : width()) - padding;
    const int title = m_title->isVisibleTo(this) ? m_title->sizeHint().height() + spacing : 0;
    const int below = 2 * m_cell->fontMetrics().lineSpacing() + m_legend->heightForWidth(across) + 2 * spacing;
    const int caption = m_caption->sizeHint().height() + spacing;
    const int down = (isBeside ? height() : height() * 3 / 4) - padding - title - below - caption;
    m_model->setView(shown);
    m_caption->setText(this->caption(shown));
    m_view->setAccessibleName(m_caption->text());
    m_view->fit({across, down});
}

int BeliefPanel::wantedHeight() const
{
    const int rows = std::min(m_view->needs().rows, 24);
    return m_theme.unit(28) + rows * m_theme.unit(3);
}

QString BeliefPanel::toText() const
{
    const auto part = [this](BeliefView which) -> QString { return caption(which) + u'\n' + matrix().toText(which); };
    QString text = m_title->text().isEmpty() ? QString() : QString(m_title->text() + u'\n');
    for (const BeliefLine &line : m_lines)
        text += line.text + u'\n';
    if (view() != BeliefView::Both)
        return text + u'\n' + part(view());
    return text + u'\n' + part(BeliefView::Api) + u'\n' + part(BeliefView::Gossip);
}

QString BeliefPanel::toMarkdown() const
{
    const auto part = [this](BeliefView which) -> QString {
        return u"\n**" % caption(which) % u"**\n\n" % matrix().toMarkdown(which);
    };
    QString text =
        m_title->text().isEmpty() ? QString() : QString(u"### " % copy_text::escaped(m_title->text()) % u"\n\n");
    for (const BeliefLine &line : m_lines)
        text += u"- " % copy_text::escaped(line.text) % u'\n';
    if (view() != BeliefView::Both)
        return text + part(view());
    return text + part(BeliefView::Api) + part(BeliefView::Gossip);
}

} // namespace rollcall
