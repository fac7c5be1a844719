// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/gossip/GossipPage.h"

#include "diagnosis/VerdictWording.h"
#include "health/state/SiteShape.h"
#include "ui/gossip/BeliefMatrixView.h"
#include "ui/gossip/BeliefPanel.h"
#include "ui/models/CopyText.h"
#include "ui/models/Timeline.h"
#include "ui/models/Words.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/EmptyState.h"
#include "ui/parts/Label.h"
#include "ui/parts/ScrollArea.h"
#include "ui/parts/SegmentedSwitch.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/WrapLayout.h"

#include <QApplication>
#include <QClipboard>
#include <QPushButton>
#include <QStackedLayout>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array SwitchedViews{BeliefView::Both, BeliefView::Api, BeliefView::Gossip};

} // namespace

GossipPage::GossipPage(const PageContext &context, QWidget *parent) : Page(context, parent)
{
    QVBoxLayout *body = makeBody();
    body->addWidget(makeTools());

    auto *stage = new QWidget(this);
    m_stack = new QStackedLayout(stage);
    m_empty = new EmptyGossip(m_theme, stage);
    auto *scroll = new ScrollArea(stage);
    m_content = scroll->widget();
    m_blocks = scroll->body();
    m_blocks->setSpacing(m_theme.gap());
    m_stack->addWidget(m_empty);
    m_stack->addWidget(scroll);
    body->addWidget(stage, 1);
    body->addWidget(m_summary);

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

QWidget *GossipPage::makeTools()
{
    m_tools = new QWidget(this);
    auto *line = new WrapLayout(m_tools);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(m_theme.unit());
    auto *title = new Label(m_theme, Label::Role::Title, tr("Who sees whom"));
    title->setObjectName(u"gossipHeading"_s);
    m_source = new SegmentedSwitch(m_theme, tr("Lists to show"));
    m_source->setObjectName(u"gossipSource"_s);
    m_source->addSegment(tr("Both"))->setToolTip(tr("Show both the API's and the gossip layer's lists"));
    m_source->addSegment(tr("API"))->setToolTip(tr("Show the nodes listed by each node's API"));
    m_source->addSegment(tr("Gossip"))
        ->setToolTip(tr("Show the members known to each node's gossip layer, with their state"));
    m_summary = new Label(m_theme, Label::Role::Caption);
    m_summary->setObjectName(u"gossipSummary"_s);
    line->addWidget(title);
    line->addWidget(m_source);
    line->addStretch();
    m_probe = newButton(tr("Chec&k Now"), u"gossipProbe"_s, ButtonRole::Primary);
    m_copyText = makeButton(tr("&Copy as text"), u"gossipCopyText"_s, tr("Copy sentences and matrices (Ctrl+C)"));
    m_copyMarkdown =
        makeButton(tr("Copy as &Markdown"), u"gossipCopyMarkdown"_s, tr("Copy sentences and matrices for a ticket"));
    line->addWidget(m_copyText);
    line->addWidget(m_copyMarkdown);
    line->addWidget(m_probe);
    connect(m_probe, &QPushButton::clicked, this, &GossipPage::probeWanted);
    connect(m_copyText, &QPushButton::clicked, this, [this] { copy(plainText(), tr("Copied the matrix as text.")); });
    connect(m_copyMarkdown, &QPushButton::clicked, this,
            [this] { copy(markdownText(), tr("Copied the matrix as Markdown.")); });
    connect(m_source, &SegmentedSwitch::activated, this,
            [this](int index) { setView(SwitchedViews.at(std::size_t(index))); });
    return m_tools;
}

bool GossipPage::appliesTo(const ClusterState &state) const
{
    return !isSingleServer(state) && !listingNodes(state).empty();
}

void GossipPage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster))
        m_announced.clear();
}

void GossipPage::entered()
{
    m_announced.clear();
    refresh();
    if (m_panels.empty())
        m_empty->setFocus();
    else
        m_panels.front()->matrixView().setFocus();
}

void GossipPage::tick()
{
    for (BeliefPanel *panel : m_panels)
        panel->setNow(m_clusters.now());
}

void GossipPage::setView(BeliefView view)
{
    m_view = view;
    m_source->setCurrentIndex(static_cast<int>(std::ranges::find(SwitchedViews, view) - SwitchedViews.begin()));
    for (BeliefPanel *panel : m_panels)
        panel->setView(view);
}

void GossipPage::refresh()
{
    const bool isOpen = m_cluster.isOpen();
    const ClusterStatePtr state = m_cluster.state();
    const std::vector<BeliefBlock> blocks = isOpen ? beliefBlocks(*state) : std::vector<BeliefBlock>{};
    const bool hasMatrix = !blocks.empty();
    const QString whyNot = isOpen ? m_clusters.whyNotAsked(m_cluster) : QString();
    m_probe->setEnabled(whyNot.isEmpty());
    m_probe->setToolTip(whyNot.isEmpty() ? tr("Read every node's lists now (F5)") : whyNot);
    m_stack->setCurrentIndex(hasMatrix ? 1 : 0);
    QStringList notices;
    if (isOpen && !m_clusters.notice(m_cluster).isEmpty())
        notices << m_clusters.notice(m_cluster);
    if (isOpen && state->isOffline)
        notices << verdictOf(*state, words::wording());
    m_notices->setNotices(notices);
    if (!isOpen) {
        qDeleteAll(std::exchange(m_panels, {}));
        m_tools->hide();
        m_summary->hide();
        m_empty->show(tr("No cluster is open"),
                      tr("This page shows which nodes of a cluster see each other, and names those that are cut off."),
                      {}, EmptyGossip::Action::Open);
        return;
    }
    showTools(*state, blocks);
    showMatrices(*state, blocks);
    if (hasMatrix)
        return;

    const std::vector<TargetId> nodes = listingNodes(*state);
    const QString what = tr("This page shows which nodes see each other, and names those that are cut off.");
    if (const auto *timeline = qobject_cast<const Timeline *>(&m_clusters); timeline && timeline->isPending()) {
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
        return isClosedByFile(beliefGap(state->target(node), BeliefSource::Api)) ||
               isClosedByFile(beliefGap(state->target(node), BeliefSource::Gossip));
    });
    // Lists that have not been requested yet may still arrive.
    const bool isAsked = std::none_of(nodes.begin(), nodes.end(), [&](TargetId node) {
        return beliefGap(state->target(node), BeliefSource::Api) == BeliefGap::NotAsked;
    });
    const bool canEdit = isMendable && isAsked && !m_clusters.path(m_cluster).isEmpty();
    m_empty->show(tr("No list is known"), what, words::wording().beliefGaps(*state, nodes),
                  canEdit            ? EmptyGossip::Action::Edit
                  : whyNot.isEmpty() ? EmptyGossip::Action::Probe
                                     : EmptyGossip::Action::Back);
}

void GossipPage::showTools(const ClusterState &state, const std::vector<BeliefBlock> &blocks)
{
    const bool hasBoth = std::any_of(blocks.begin(), blocks.end(),
                                     [](const BeliefBlock &block) { return block.hasApi && block.hasGossip; });
    m_source->setVisible(hasBoth);

    QStringList parts;
    int nodes = 0;
    int api = 0;
    int gossip = 0;
    for (const BeliefBlock &block : blocks) {
        nodes += static_cast<int>(block.nodes.size());
        for (const TargetId node : block.nodes) {
            api += beliefGap(state.target(node), BeliefSource::Api) == BeliefGap::None ? 1 : 0;
            gossip += beliefGap(state.target(node), BeliefSource::Gossip) == BeliefGap::None ? 1 : 0;
        }
    }
    if (!blocks.empty()) {
        parts << tr("%n node(s)", nullptr, nodes) << tr("lists known: %1 by API, %2 by gossip").arg(api).arg(gossip);
        if (const int others = static_cast<int>(state.file->nodes.size()) - nodes; others > 0)
            parts << tr("%n node(s) of products without lists", nullptr, others);
    }
    if (state.isPaused)
        parts << tr("paused");
    m_summary->setTextOrHide(parts.join(u" · "));
    m_tools->setVisible(!blocks.empty());
}

void GossipPage::showMatrices(const ClusterState &state, const std::vector<BeliefBlock> &blocks)
{
    while (m_panels.size() > blocks.size()) {
        delete m_panels.back();
        m_panels.pop_back();
    }
    while (m_panels.size() < blocks.size()) {
        auto *panel = new BeliefPanel(m_theme, m_content);
        panel->setView(m_view);
        connect(panel, &BeliefPanel::nodeWanted, this,
                [this](TargetId target) { Q_EMIT nodeWanted(m_cluster, target); });
        connect(panel, &BeliefPanel::copyWanted, m_copyText, &QPushButton::click);
        connect(panel, &BeliefPanel::editWanted, this, [this] { Q_EMIT editWanted(m_cluster); });
        m_blocks->addWidget(panel, 1);
        panel->show();
        m_panels.push_back(panel);
    }
    State worst = State::Ok;
    QString sentence;
    const bool canEdit = !m_clusters.path(m_cluster).isEmpty();
    for (std::size_t i = 0; i < blocks.size(); ++i) {
        const QString title = blocks.size() > 1 ? words::product(blocks[i].product) : QString();
        m_panels[i]->setBlock(state, blocks[i], title, i + 1 == blocks.size(), canEdit, m_clusters.now());
        m_panels[i]->setMinimumHeight(blocks.size() > 1 ? m_panels[i]->wantedHeight() : 0);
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
        Q_EMIT announced(sentence);
    m_announced = sentence;
}

QString GossipPage::heading() const
{
    return m_cluster.isOpen()
               ? tr("Who sees whom – %1").arg(Wording::plain(m_clusters.state(m_cluster)->file->name, 60))
               : tr("Who sees whom");
}

void GossipPage::copy(const QString &text, const QString &what)
{
    QApplication::clipboard()->setText(text);
    Q_EMIT announced(what);
}

QString GossipPage::plainText() const
{
    QString text = heading() + u'\n';
    for (const BeliefPanel *panel : m_panels)
        text += u'\n' + panel->toText();
    return text;
}

QString GossipPage::markdownText() const
{
    QString text = u"## " % copy_text::escaped(heading()) % u'\n';
    if (m_cluster.isOpen())
        text += u"\n" % m_clusters.state(m_cluster)->utc.toString(Qt::ISODate) % u'\n';
    for (const BeliefPanel *panel : m_panels)
        text += u'\n' + panel->toMarkdown();
    return text;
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
