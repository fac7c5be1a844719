// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/FoundServersView.h"

#include "cluster/FieldForms.h"
#include "cluster/ProductProfile.h"
#include "ui/models/Words.h"
#include "ui/setup/ConnectionReportView.h"
#include "ui/theme/StateShape.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Mnemonic.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

FoundServersView::FoundServersView(const Theme &theme, Discovery &discovery, QString sshConfiguration)
    : m_theme(theme),
      m_discovery(discovery),
      m_sshConfiguration(std::move(sshConfiguration)),
      m_list(new QTreeWidget),
      m_details(new QWidget),
      m_report(new ConnectionReportView(theme, true)),
      m_isBalancer(new QCheckBox(tr("This is the &proxy")))
{
    m_list->setObjectName(u"servers"_s);
    m_list->setAccessibleName(tr("Servers found"));
    m_list->setRootIsDecorated(false);
    m_list->setHeaderLabels({tr("Name"), tr("Address"), tr("Source"), tr("Answer")});
    styleItemView(*m_list, theme);
    auto *column = new QVBoxLayout(this);
    auto *details = new QVBoxLayout(m_details);
    for (QVBoxLayout *each : {column, details}) {
        each->setContentsMargins(0, 0, 0, 0);
        each->setSpacing(theme.unit(1.5));
    }
    column->addWidget(m_list);
    column->addWidget(m_details);
    details->addWidget(m_report);
    details->addWidget(m_route = makeRoute());
    auto *row = new WrapLayout;
    details->addLayout(row);
    QPushButton *again = setupParts::button(tr("Try &Again"), "again");
    row->setSpacing(theme.unit(1.5));
    row->addWidget(again);
    row->addWidget(m_isBalancer);
    row->addStretch();

    connect(again, &QPushButton::clicked, &discovery, &Discovery::retry);
    connect(&discovery, &Discovery::changed, this, &FoundServersView::refresh);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &FoundServersView::showSelected);
    connect(m_list, &QTreeWidget::itemChanged, this, [this](QTreeWidgetItem *item) {
        m_discovery.choose(m_list->indexOfTopLevelItem(item), item->checkState(0) == Qt::Checked);
    });
    connect(m_isBalancer, &QCheckBox::clicked, this, [this](bool isOn) { m_discovery.setBalancer(selected(), isOn); });
    connect(m_report, &ConnectionReportView::caFileWanted, this, &FoundServersView::chooseCaFile);
    connect(m_report, &ConnectionReportView::remedyAccepted, this, [this] {
        if (const Result<void> done = m_discovery.accept(selected()); !done)
            Q_EMIT failed(done.error().message);
    });
}

void FoundServersView::setDetailed(bool isDetailed)
{
    m_details->setVisible(isDetailed);
}

QWidget *FoundServersView::makeRoute()
{
    auto *route = new QWidget;
    auto *row = new WrapLayout(route);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(m_theme.unit(1));
    m_via = new QComboBox;
    m_via->setObjectName(u"via"_s);
    m_via->setEditable(true);
    m_via->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_via->lineEdit()->setPlaceholderText(u"user@bastion, http://proxy:3128, socks5h://proxy:1080"_s);
    auto *label = new QLabel(tr("&Jump host or proxy"));
    label->setBuddy(m_via);
    m_via->lineEdit()->setAccessibleName(withoutMnemonic(label->text()));
    QPushButton *apply = setupParts::button(tr("C&onnect Through It"), "useRoute");
    row->addWidget(label);
    row->addWidget(m_via);
    row->addWidget(apply);
    connect(apply, &QPushButton::clicked, this, &FoundServersView::applyRoute);
    connect(m_via->lineEdit(), &QLineEdit::returnPressed, this, &FoundServersView::applyRoute);
    return route;
}

void FoundServersView::applyRoute()
{
    const QString via = m_via->currentText().trimmed();
    if (isHttpProxy(via))
        m_discovery.setRoute({}, via);
    else if (via.isEmpty() || isJumpHost(via))
        m_discovery.setRoute(via, ClusterFile().httpProxy);
    else
        Q_EMIT failed(tr("Use one of these forms: %1").arg(m_via->lineEdit()->placeholderText()));
}

void FoundServersView::chooseCaFile()
{
    auto *dialog = new QFileDialog(this, tr("Choose your CA's certificate"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, &m_discovery, &Discovery::setCaFile);
    dialog->open();
}

int FoundServersView::selected() const
{
    return std::max(0, m_list->currentIndex().row());
}

void FoundServersView::refresh()
{
    if (m_discovery.count() == 0)
        return;
    const QSignalBlocker blocker(m_list);
    const int before = m_list->topLevelItemCount();
    const bool hasPasted = before < m_discovery.count() && m_discovery.at(before).source == FoundServer::Source::Pasted;
    int shown = hasPasted ? before : selected();
    for (int i = 0; i < m_discovery.count(); ++i) {
        // Moves to a server that has just failed, but never away from a decision that is on screen.
        const bool wasBusy = i >= before || m_list->topLevelItem(i)->data(0, Qt::UserRole).toBool();
        if (wasBusy && !m_discovery.at(i).isBusy && m_discovery.at(i).report.hasFailed() &&
            !m_discovery.at(shown).report.hasFailed())
            shown = i;
        showRow(i);
    }
    for (int column = 0; column + 1 < m_list->columnCount(); ++column) {
        m_list->resizeColumnToContents(column);
        m_list->setColumnWidth(column, m_list->columnWidth(column) + m_theme.unit(1.5));
    }
    m_list->setCurrentItem(m_list->topLevelItem(shown));
    // No scroll bar of its own: every ticked server gets the credentials, so none may hide.
    setupParts::fitRows(*m_list, m_discovery.count());
    showSelected();
}

QString FoundServersView::doubtAbout(const FoundServer &server)
{
    switch (server.doubt) {
    case FoundServer::Doubt::None:
        break;
    case FoundServer::Doubt::OtherProduct:
        return profileOf(server.node.product).isAnyServer
                   ? tr("Answers, but no product was recognised")
                   : tr("Another product: %1").arg(words::product(server.node.product));
    case FoundServer::Doubt::OtherCluster:
        return tr("Belongs to another cluster");
    case FoundServer::Doubt::Unproven:
        return tr("May belong to another cluster");
    }
    return {};
}

void FoundServersView::showRow(int index)
{
    const FoundServer &server = m_discovery.at(index);
    QTreeWidgetItem *item =
        index < m_list->topLevelItemCount() ? m_list->topLevelItem(index) : new QTreeWidgetItem(m_list);
    const QStringList sources{tr("Pasted"), tr("Gossip"), tr("Member list"), tr("Proxy")};
    item->setCheckState(0, server.isChosen ? Qt::Checked : Qt::Unchecked);
    item->setData(0, Qt::UserRole, server.isBusy);
    item->setText(0, server.isBalancer ? tr("Proxy") : server.node.name);
    item->setText(1, dialledUrl(server.node.url, server.node.connectTo).toString(QUrl::FullyEncoded));
    item->setText(2, sources[static_cast<int>(server.source)]);
    const auto &lines = server.report.lines;
    const QString doubt = server.report.hasFailed() ? QString() : doubtAbout(server);
    const State state = lines.empty() || !doubt.isEmpty() ? State::Unknown : setupParts::stateOf(lines.back().mark);
    item->setText(3, lines.empty()        ? tr("Connecting…")
                     : !doubt.isEmpty()   ? doubt
                     : server.isDuplicate ? tr("Also listed under its own address")
                                          : lines.back().text);
    const QPixmap mark = shapePixmap(shapeOf(state), m_theme.colours().shape(toneOf(state)), m_theme.colours().card,
                                     m_theme.unit(2), devicePixelRatioF());
    QIcon icon(mark);
    icon.addPixmap(mark, QIcon::Selected); // or Qt would tint it
    item->setIcon(3, icon);
}

void FoundServersView::showSelected()
{
    const FoundServer &server = m_discovery.at(selected());
    // The list has only the last line, so a screen reader would miss what to do about it.
    if (m_report->setReport(server.report) && server.report.hasFailed())
        speech::say(*this, speech::textIn(*m_report));
    m_isBalancer->setChecked(server.isBalancer);
    m_isBalancer->setVisible(server.isBalancer || !server.node.product.isEmpty());
    const bool isOffered = server.report.remedy == ConnectionReport::Remedy::OtherRoute;
    if (isOffered && !std::exchange(m_hasSuggested, true))
        m_via->addItems(
            suggestJumpHosts(m_sshConfiguration, dialledUrl(server.node.url, server.node.connectTo).host()));
    const ClusterFile file = m_discovery.file();
    m_route->setVisible(isOffered || !file.jumpHost.isEmpty() || file.httpProxy != ClusterFile().httpProxy);
}

} // namespace rollcall
