// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/StacksView.h"
#include "stacks/Places.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/CodeBlock.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TextTableView.h"
#include <QBoxLayout>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>

using namespace Qt::StringLiterals;

namespace rollcall {

StacksView::StacksView(const PageContext &context, QWidget *parent)
    : QWidget(parent),
      m_clusters(context.clusters),
      m_theme(context.theme),
      m_readings(context.clusters, context.live),
      m_layout(new QHBoxLayout(this))
{
    setObjectName(u"stacks"_s);
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(m_theme.gap());
    makeGroups();
    makeStack();
    connect(&m_readings, &StackReadings::finished, this, [this](const QString &node, const QString &trouble) {
        refresh(m_cluster);
        m_status->setTextOrHide(node == m_chosen ? trouble : QString());
        speech::say(*this, trouble.isEmpty() ? tr("The stacks were read.") : trouble);
    });
}

void StacksView::makeGroups()
{
    m_groups = new Card(m_theme, tr("Where they are"), this);
    m_groups->setFlush();
    m_nodes = new QComboBox(m_groups);
    m_nodes->setObjectName(u"stacksNode"_s);
    m_nodes->setAccessibleName(tr("Node"));
    m_nodes->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_read = newButton(tr("Read Stacks"), u"stacksRead"_s, ButtonRole::Plain, m_groups);
    m_groups->addHeadWidget(m_nodes);
    m_groups->addHeadWidget(m_read);
    m_status = new Label(m_theme, Label::Role::Muted, {}, m_groups);
    m_status->setObjectName(u"stacksStatus"_s);
    m_status->setIndent(m_theme.unit(1.25));
    m_status->hide();
    m_table = new TextTableView(m_model, m_theme, StackGroupsModel::Group, {0, 30, 10, 8, 10}, m_groups);
    m_table->setObjectName(u"stackGroups"_s);
    m_table->setAccessibleName(tr("Groups of goroutines"));
    m_table->setLeastPart(0.6);
    m_table->setMinimumHeight(4 * m_theme.rowHeight());
    m_table->setExpendable({StackGroupsModel::Function});
    m_empty = new EmptyState(m_theme, {}, {}, m_groups);
    m_groups->body()->addWidget(m_status);
    m_groups->body()->addWidget(m_table, 1);
    m_groups->body()->addWidget(m_empty, 1);
    m_layout->addWidget(m_groups, 2);
    connect(m_read, &QPushButton::clicked, this, &StacksView::read);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &StacksView::showStack);
    connect(m_nodes, &QComboBox::activated, this, [this](int index) {
        m_chosen = m_names.value(index);
        refresh(m_cluster);
    });
    connect(m_nodes, &QComboBox::currentIndexChanged, m_status, &QWidget::hide);
}

void StacksView::makeStack()
{
    m_stack = new Card(m_theme, tr("Stack"), this);
    m_copy = newButton(tr("Copy"), u"stackCopy"_s, ButtonRole::Link, m_stack);
    m_stack->addHeadWidget(m_copy);
    auto *area = new ScrollArea(m_stack);
    area->setFocusPolicy(Qt::TabFocus);
    area->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    area->setMinimumHeight(m_theme.unit(12));
    area->setAccessibleName(tr("Stack"));
    m_stack->setFocusProxy(area);
    m_code = new CodeBlock(m_theme, {}, area);
    m_code->setObjectName(u"stackText"_s);
    area->body()->addWidget(m_code);
    area->body()->addStretch(1);
    m_stack->body()->addWidget(area);
    m_layout->addWidget(m_stack, 1);
    connect(m_copy, &QPushButton::clicked, this, [this] {
        QStringList lines;
        for (const auto &[function, source] : m_model.stack(m_table->currentIndex().row()))
            lines << (source.isEmpty() ? function : QString(function + u"\n\t"_s + source));
        QGuiApplication::clipboard()->setText(lines.join(u'\n'));
        Q_EMIT announced(tr("The stack was copied."));
    });
}

bool StacksView::isOffered(const TargetStatePtr &target)
{
    const TargetFacts &facts = target->facts;
    return target->goroutines || (facts.metrics && facts.metrics->value.goroutines) || facts.dump;
}

TargetStatePtr StacksView::shownNode() const
{
    if (!m_cluster.isOpen())
        return nullptr;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    const auto best = std::ranges::max_element(state->targets, {}, [this](const TargetStatePtr &each) {
        return std::tuple(isOffered(each), each->settings.name == m_chosen,
                          !each->facts.dump.orEmpty().places.isEmpty());
    });
    return best != state->targets.end() && isOffered(*best) ? *best : nullptr;
}

void StacksView::choose(TargetId target)
{
    if (m_cluster.isOpen() && target.index() < m_clusters.state(m_cluster)->targets.size())
        m_chosen = m_clusters.state(m_cluster)->target(target).settings.name;
    refresh(m_cluster);
}

void StacksView::refresh(ClusterKey cluster)
{
    if (m_cluster.set(cluster)) {
        m_chosen.clear();
        m_status->hide();
    }
    m_readings.setCluster(cluster);
    const TargetStatePtr node = shownNode();
    QStringList names;
    for (const TargetStatePtr &target : node ? m_clusters.state(cluster)->targets : std::vector<TargetStatePtr>()) {
        if (isOffered(target))
            names << target->settings.name;
    }
    if (std::exchange(m_names, names) != names) {
        for (QString &name : names)
            name = Wording::plain(name, 60);
        m_nodes->clear();
        m_nodes->addItems(names);
    }
    m_nodes->setCurrentIndex(node ? static_cast<int>(m_names.indexOf(node->settings.name)) : -1);
    m_nodes->setMinimumContentsLength(static_cast<int>(m_nodes->currentText().size()));
    m_nodes->setVisible(node != nullptr);
    m_read->setVisible(node && !m_clusters.isRecorded());
    m_empty->setTexts({}, !node ? tr("No node reports its goroutines. Setup says how to turn that on.")
                          : m_clusters.isRecorded()
                              ? tr("No stacks of this node were read at that time.")
                              : tr("Read the stacks to see what this node's goroutines are doing."));
    if (const DumpSummary summary = node ? m_readings.summary(*node) : DumpSummary(); summary != m_summary)
        showSummary(summary);
}

void StacksView::showSummary(const DumpSummary &summary)
{
    m_summary = summary;
    m_model.setSummary(summary);
    const bool isRead = m_model.rowCount() > 0;
    QStringList caption{words::moment(summary.at)};
    if (!summary.peer.isEmpty())
        caption << tr("peer: %1").arg(Wording::plain(summary.peer, 60));
    if (summary.isPartial)
        caption << tr("incomplete");
    m_groups->setCaption(isRead ? caption.join(u" · ") : QString());
    m_read->setText(isRead ? tr("Read Again") : tr("Read Stacks"));
    m_status->hide();
    m_table->setVisible(isRead);
    m_stack->setVisible(isRead);
    m_empty->setVisible(!isRead);
    if (isRead && m_model.stack(m_table->currentIndex().row()).empty())
        m_table->setCurrentIndex(m_model.index(0, 0));
    showStack();
}

void StacksView::showStack()
{
    QStringList functions;
    for (const auto &[whole, source] : m_model.stack(m_table->currentIndex().row())) {
        constexpr qsizetype Line = 32;
        QString function = shortFunction(whole, false);
        if (function.size() > Line)
            function.replace(u")."_s, u").\n  "_s);
        functions << (source.isEmpty() ? function : QString(function + u"\n    "_s + source));
    }
    m_code->setCode(functions.join(u'\n'));
    m_code->setVisible(!functions.isEmpty());
    m_copy->setEnabled(!functions.isEmpty());
    m_stack->focusProxy()->setAccessibleDescription(functions.join(u", "));
}

void StacksView::read()
{
    if (const TargetStatePtr node = shownNode()) {
        m_chosen = node->settings.name;
        m_status->setTextOrHide(tr("Reading the stacks…"));
        m_readings.read(*node);
    }
}

void StacksView::resizeEvent(QResizeEvent *)
{
    m_layout->setDirection(width() < m_theme.unit(96) ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
}

} // namespace rollcall
