// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/PastedListView.h"

#include "base/PlainText.h"
#include "ui/setup/ConnectionReportView.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrappedLabel.h"

#include <QComboBox>
#include <QFormLayout>
#include <QTreeWidget>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

enum Column { Address, Port, Name, Group };

constexpr int MostRowsInView = 8;

} // namespace

PastedListView::PastedListView(const Theme &theme)
    : m_theme(theme),
      m_summary(setupParts::paragraph()),
      m_groupRow(new QWidget),
      m_group(new QComboBox),
      m_rows(new QTreeWidget)
{
    m_summary->setFont(theme.font(Theme::Text::Body, true));
    m_group->setObjectName(u"group"_s);
    m_group->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_rows->setObjectName(u"understood"_s);
    m_rows->setAccessibleName(tr("Servers in the pasted text"));
    m_rows->setRootIsDecorated(false);
    m_rows->setUniformRowHeights(true);
    m_rows->setHeaderLabels({tr("Address"), tr("Port"), tr("Name"), tr("Group")});
    styleItemView(*m_rows, theme);
    auto *form = new QFormLayout(m_groupRow);
    form->setContentsMargins(0, 0, 0, 0);
    form->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
    form->addRow(tr("&Group"), m_group);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.unit(1));
    column->addWidget(m_summary);
    column->addWidget(m_groupRow);
    column->addWidget(m_rows);
    connect(m_group, &QComboBox::currentIndexChanged, this, &PastedListView::showGroup);
    connect(m_rows, &QTreeWidget::itemChanged, this, &PastedListView::showSummary);
    hide();
}

void PastedListView::setList(const PastedList &list)
{
    m_pasted = list;
    QStringList groups;
    for (const PastedNode &node : list.nodes)
        groups += node.groups;
    groups.removeDuplicates();
    const QSignalBlocker blocker(m_group);
    const QVariant before = m_group->currentData();
    m_group->clear();
    m_group->addItem(tr("All groups"));
    for (const QString &group : std::as_const(groups))
        m_group->addItem(plainText(group, 60), group);
    m_group->setCurrentIndex(std::max(0, m_group->findData(before)));
    m_groupRow->setVisible(groups.size() > 1);
    m_rows->setColumnHidden(Group, groups.isEmpty());
    setVisible(needsLook());
    showGroup();
}

bool PastedListView::needsLook() const
{
    return m_pasted.nodes.size() > 1 ||
           (!m_pasted.nodes.empty() && (m_pasted.format != PastedList::Format::Addresses || m_pasted.skipped > 0));
}

void PastedListView::showGroup()
{
    const QSignalBlocker blocker(m_rows);
    const QString group = m_group->currentData().toString();
    m_rows->clear();
    m_shown.clear();
    for (const PastedNode &node : m_pasted.nodes) {
        if (!group.isEmpty() && !node.groups.contains(group))
            continue;
        const QString host = node.host.contains(u':') ? u"[%1]"_s.arg(node.host) : node.host;
        auto *row = new QTreeWidgetItem(m_rows, {node.scheme.isEmpty() ? host : QString(node.scheme + u"://" + host),
                                                 node.port > 0 ? QString::number(node.port) : tr("default"),
                                                 plainText(node.name, 60), plainText(node.groups.join(u", "), 100)});
        row->setCheckState(Address, Qt::Checked);
        m_shown.push_back(node);
        if (!group.isEmpty()) // the user has said that these belong together
            m_shown.back().groups = {group};
    }
    for (const Column column : {Address, Port, Name}) {
        m_rows->resizeColumnToContents(column);
        m_rows->setColumnWidth(column, m_rows->columnWidth(column) + m_theme.unit(1.5));
    }
    setupParts::fitRows(*m_rows, std::min(m_rows->topLevelItemCount(), MostRowsInView));
    showSummary();
}

std::vector<PastedNode> PastedListView::chosen() const
{
    std::vector<PastedNode> nodes;
    for (int row = 0; row < m_rows->topLevelItemCount(); ++row) {
        if (m_rows->topLevelItem(row)->checkState(Address) == Qt::Checked)
            nodes.push_back(m_shown[static_cast<std::size_t>(row)]);
    }
    return nodes;
}

void PastedListView::showSummary()
{
    const QStringList formats{tr("Read as a list of addresses."),     tr("Read as a table."),
                              tr("Read as an Ansible inventory."),    tr("Read as a hosts file."),
                              tr("Read as an nginx upstream block."), tr("Read as an HAProxy backend."),
                              tr("Read as Prometheus targets."),      tr("Read as a list of pods.")};
    QStringList sentences{formats[static_cast<int>(m_pasted.format)]};
    if (m_pasted.skipped > 0)
        sentences += tr("Entries without a usable address: %1.").arg(m_pasted.skipped);
    if (m_pasted.isCut)
        sentences += tr("The list is too long, so its end was not read.");
    sentences += tr("Find Nodes contacts the ticked servers (%1), without credentials.").arg(chosen().size());
    if (needsLook())
        speech::setStatus(*m_summary, sentences.join(u' '));
}

QString PastedListView::problem() const
{
    if (m_pasted.brokenLine > 0)
        return tr("This looks like an Ansible inventory, but line %1 is not valid YAML.").arg(m_pasted.brokenLine);
    if (!m_pasted.nodes.empty())
        return tr("Tick the servers that you want to contact.");
    if (m_pasted.format == PastedList::Format::Table)
        return tr("This table has no addresses. It needs a column such as IP, Host or URL.");
    return m_pasted.format == PastedList::Format::Pods
               ? tr("There is no address in this text. For kubectl, add -o wide.")
               : tr("There is no address in this text.");
}

} // namespace rollcall
