// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/gossip/GossipPage.h"

#include "diagnosis/VerdictWording.h"
#include "document/MarkdownWriter.h"
#include "health/model/SiteShape.h"
#include "ui/gossip/BeliefMatrixView.h"
#include "ui/gossip/BeliefPanel.h"
#include "ui/gossip/MembershipCard.h"
#include "ui/models/Words.h"
#include "ui/models/shell/Timeline.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TextTableView.h"

#include <QApplication>
#include <QClipboard>
#include <QPushButton>
#include <QStackedLayout>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

GossipPage::GossipPage(const PageContext &context, const Timeline &timeline, QWidget *parent)
    : Page(context, parent), m_timeline(timeline)
{
    QVBoxLayout *body = makeBody();
    auto *stage = new QWidget(this);
    m_stack = new QStackedLayout(stage);
    m_empty = new EmptyGossip(m_theme, stage);
    m_scroll = new ScrollArea(stage);
    m_scroll->viewport()->installEventFilter(this);
    m_stack->addWidget(m_empty);
    m_stack->addWidget(m_scroll);
    body->addWidget(stage, 1);
    makeMembers();
    m_cards = new QBoxLayout(QBoxLayout::LeftToRight);
    m_blocks = new QVBoxLayout;
    m_membership = new MembershipCard(timeline, m_theme, m_scroll->widget());
    m_scroll->body()->setSpacing(m_theme.gap());
    m_scroll->body()->addLayout(m_cards, 1);
    m_cards->addLayout(m_blocks);
    m_cards->addWidget(m_membership);

    const auto refreshIfShown = [this] {
        if (isVisible() && m_cluster.isOpen())
            refresh();
    };
    connect(m_membership, &MembershipCard::historyRead, this, refreshIfShown);
    connect(&m_theme, &Theme::changed, this, refreshIfShown);
    // A new state change is in the outline only some time after its snapshot.
    connect(&timeline, &Timeline::readOn, this, [this, refreshIfShown] {
        if (m_membership->isOutdated())
            refreshIfShown();
    });
    connect(m_empty, &EmptyGossip::wanted, this, [this](EmptyGossip::Action action) {
        switch (action) {
        case EmptyGossip::Action::Open:
            Q_EMIT openWanted();
            break;
        case EmptyGossip::Action::Edit:
            Q_EMIT editWanted(m_cluster);
            break;
        case EmptyGossip::Action::Probe:
            Q_EMIT probeWanted();
            break;
        case EmptyGossip::Action::Back:
            Q_EMIT wanted({u"board"_s});
            break;
        }
    });
    connect(&m_clusters, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key == m_cluster && isVisible())
            refresh();
    });
}

void GossipPage::makeMembers()
{
    m_members = new Card(m_theme, tr("Members"));
    m_members->setFlush();
    QPushButton *copy = makeButton(tr("&Copy"), u"gossipCopy"_s, tr("Copy the members and who sees whom as Markdown"));
    m_members->addHeadWidget(copy);
    m_table = new TextTableView(m_model, m_theme, MembersModel::OthersSay, {30, 30, 0, 16, 16, 36}, m_members);
    m_table->setObjectName(u"members"_s);
    m_table->setAccessibleName(tr("Members"));
    m_table->setTinted(true);
    m_table->setSpread(true);
    m_table->setExpendable({MembersModel::Configuration, MembersModel::Address, MembersModel::Version});
    m_members->body()->addWidget(m_table);
    m_scroll->body()->addWidget(m_members);
    connect(copy, &QPushButton::clicked, this, &GossipPage::copy);
    connect(m_table, &QAbstractItemView::activated, this, [this](const QModelIndex &index) {
        Q_EMIT wanted({.page = u"node"_s, .search = m_model.row(index.row()).key});
    });
}

bool GossipPage::appliesTo(const ClusterState &state) const
{
    return !isSingleServer(state) && !listingNodes(state).empty();
}

void GossipPage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster))
        m_membership->forget();
}

void GossipPage::entered()
{
    m_announced.clear();
    refresh();
    if (m_panels.empty())
        m_empty->setFocus();
    else if (m_panels.front()->matrixView().isHidden())
        m_table->setFocus();
    else
        m_panels.front()->matrixView().setFocus();
}

void GossipPage::tick()
{
    for (BeliefPanel *panel : m_panels)
        panel->setNow(m_clusters.now());
}

void GossipPage::refresh()
{
    const ClusterStatePtr state = m_cluster.state();
    const std::vector<BeliefBlock> blocks = state ? beliefBlocks(*state) : std::vector<BeliefBlock>{};
    m_stack->setCurrentIndex(blocks.empty() ? 0 : 1);
    QStringList notices;
    if (state && !m_clusters.notice(m_cluster).isEmpty())
        notices << m_clusters.notice(m_cluster);
    if (state && state->isOffline)
        notices << verdictOf(*state, words::wording());
    m_notices->setNotices(notices);
    if (!state) {
        qDeleteAll(std::exchange(m_panels, {}));
        m_empty->show(tr("No cluster is open"),
                      tr("This page shows which nodes of a cluster see each other, and names those that are cut off."),
                      {}, EmptyGossip::Action::Open);
        return;
    }
    showMatrices(*state, blocks);
    if (blocks.empty())
        return showEmpty(*state);
    showMembers(*state, blocks);
    arrange();
}

void GossipPage::showEmpty(const ClusterState &state)
{
    const std::vector<TargetId> nodes = listingNodes(state);
    const QString what = tr("This page shows which nodes see each other, and names those that are cut off.");
    if (m_timeline.isPending()) {
        m_empty->show(tr("Reading this moment…"), what, {}, EmptyGossip::Action::Back);
        return;
    }
    if (nodes.empty()) {
        m_empty->show(tr("These nodes keep no member list"),
                      tr("These products do not report which node sees which. If a product uses memberlist, give its "
                         "nodes a gossip port in the cluster file, and Rollcall asks there."),
                      {}, m_clusters.path(m_cluster).isEmpty() ? EmptyGossip::Action::Back : EmptyGossip::Action::Edit);
        return;
    }
    const bool isMendable = std::any_of(nodes.begin(), nodes.end(), [&](TargetId node) {
        return isClosedByFile(beliefGap(state.target(node), BeliefSource::Api)) ||
               isClosedByFile(beliefGap(state.target(node), BeliefSource::Gossip));
    });
    // Lists that have not been requested yet may still arrive.
    const bool isAsked = std::none_of(nodes.begin(), nodes.end(), [&](TargetId node) {
        return beliefGap(state.target(node), BeliefSource::Api) == BeliefGap::NotAsked;
    });
    const bool canEdit = isMendable && isAsked && !m_clusters.path(m_cluster).isEmpty();
    m_empty->show(tr("No list is known"), what, words::wording().beliefGaps(state, nodes),
                  canEdit                                       ? EmptyGossip::Action::Edit
                  : m_clusters.whyNotAsked(m_cluster).isEmpty() ? EmptyGossip::Action::Probe
                                                                : EmptyGossip::Action::Back);
}

void GossipPage::showMembers(const ClusterState &state, const std::vector<BeliefBlock> &blocks)
{
    std::vector<TargetId> nodes;
    for (const BeliefBlock &block : blocks)
        nodes.insert(nodes.end(), block.nodes.begin(), block.nodes.end());
    m_membership->refresh(state, nodes);
    m_model.setMembers(state, nodes, m_membership->changes());
    m_members->setCaption(!std::ranges::any_of(blocks, &BeliefBlock::hasGossip) ? tr("by API")
                          : std::ranges::any_of(blocks, &BeliefBlock::hasApi)   ? tr("by API and gossip")
                                                                                : tr("by gossip"));
    m_table->setFixedHeight(m_table->heightForRows(nodes.size() > MembersModel::FewNodes ? 4 : MembersModel::FewNodes));
}

/// The matrices get the width that they need, and the history moves below them if too little is left.
void GossipPage::arrange()
{
    const QSize room = m_scroll->maximumViewportSize();
    int needed = std::max(m_theme.unit(40), room.width() * 3 / 8);
    for (BeliefPanel *panel : m_panels) {
        needed = std::max(needed, panel->neededWidth());
        panel->setMostHeight(std::max(m_theme.unit(30), room.height() - m_theme.unit(8)));
    }
    const int left = room.width() - needed - m_theme.unit(3);
    const bool isBeside = left >= m_theme.unit(36);
    m_cards->setDirection(isBeside ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_cards->setStretch(0, isBeside ? needed : 0);
    m_cards->setStretch(1, isBeside ? left : 1);
}

bool GossipPage::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize && m_cards)
        arrange();
    return Page::eventFilter(watched, event);
}

void GossipPage::showMatrices(const ClusterState &state, const std::vector<BeliefBlock> &blocks)
{
    while (m_panels.size() > blocks.size()) {
        delete m_panels.back();
        m_panels.pop_back();
    }
    while (m_panels.size() < blocks.size()) {
        auto *panel = new BeliefPanel(m_theme, m_scroll->widget());
        BeliefMatrixView *view = &panel->matrixView();
        connect(view, &BeliefMatrixView::nodeWanted, this,
                [this](TargetId target) { Q_EMIT nodeWanted(m_cluster, target); });
        connect(view, &BeliefMatrixView::copyWanted, this, &GossipPage::copy);
        connect(view->selectionModel(), &QItemSelectionModel::currentChanged, this,
                [this, view](const QModelIndex &current, const QModelIndex &previous) {
                    const QPoint at = view->viewport()->mapTo(m_scroll->widget(), view->visualRect(current).center());
                    if (previous.isValid())
                        m_scroll->ensureVisible(at.x(), at.y());
                });
        connect(panel, &BeliefPanel::wanted, this, &Page::wanted);
        connect(panel, &BeliefPanel::editWanted, this, [this] { Q_EMIT editWanted(m_cluster); });
        m_blocks->addWidget(panel, 1);
        panel->show();
        m_panels.push_back(panel);
    }
    State worst = State::Ok;
    QString sentence;
    const bool canEdit = !m_clusters.path(m_cluster).isEmpty();
    for (std::size_t i = 0; i < blocks.size(); ++i) {
        m_panels[i]->setCaption(blocks.size() > 1 ? words::product(blocks[i].product) : QString());
        m_panels[i]->setBlock(state, blocks[i], canEdit, m_clusters.now());
        if (m_panels[i]->lines().empty())
            continue;
        const BeliefLine &first = m_panels[i]->lines().front();
        if (sentence.isEmpty() || first.state > worst)
            sentence = first.text;
        worst = std::max(worst, first.state);
    }
    if (blocks.empty())
        return;
    announce(state.isOffline ? verdictOf(state, words::wording()) : sentence);
}

/// Screen readers read the first sentence together with the page. Only later changes are announced.
void GossipPage::announce(const QString &sentence)
{
    if (!m_announced.isEmpty() && m_announced != sentence)
        speech::say(*this, sentence);
    m_announced = sentence;
}

void GossipPage::copy()
{
    const ClusterStatePtr state = m_cluster.state();
    if (!state)
        return;
    const QString heading = tr("Who sees whom – %1").arg(Wording::plain(state->file->name, 60));
    QString text =
        u"## " % escapedMarkdown(heading) % u"\n\n" % state->utc.toString(Qt::ISODate) % u"\n\n" % m_model.toMarkdown();
    for (const BeliefPanel *panel : m_panels)
        text += u'\n' + panel->toMarkdown();
    QApplication::clipboard()->setText(text);
    Q_EMIT announced(tr("Copied as Markdown."));
}

EmptyGossip::EmptyGossip(const Theme &theme, QWidget *parent)
    : Card(theme, {}, parent),
      m_state(new EmptyState(theme)),
      m_button(newButton({}, u"emptyAction"_s, ButtonRole::Primary))
{
    m_state->titleLabel()->setObjectName(u"emptyTitle"_s);
    m_state->addButton(m_button);
    body()->addWidget(m_state);
    setFocusProxy(m_button);
    connect(m_button, &QPushButton::clicked, this, [this] { Q_EMIT wanted(m_action); });
}

void EmptyGossip::show(const QString &title, const QString &text, const std::vector<BeliefLine> &reasons, Action action)
{
    m_action = action;
    QStringList paragraphs{text};
    for (const BeliefLine &reason : reasons)
        paragraphs << reason.text;
    m_state->setTexts(title, paragraphs.join(u"\n\n"));
    switch (action) {
    case Action::Open:
        m_button->setText(tr("&Open a cluster file…"));
        break;
    case Action::Edit:
        m_button->setText(tr("&Edit the cluster…"));
        break;
    case Action::Probe:
        m_button->setText(tr("Chec&k Now"));
        break;
    case Action::Back:
        m_button->setText(tr("&Back to the board"));
        break;
    }
}

} // namespace rollcall
