// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/SetupDialog.h"

#include "base/TypedText.h"
#include "cluster/ProductProfile.h"
#include "secrets/SecretVault.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/models/Words.h"
#include "ui/setup/AddressField.h"
#include "ui/setup/ConnectionReportView.h"
#include "ui/setup/CredentialForm.h"
#include "ui/setup/FoundServersView.h"
#include "ui/setup/KubernetesDialog.h"
#include "ui/setup/PastedListView.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/ScrollArea.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/TabOrder.h"
#include "ui/widgets/WrapLayout.h"
#include "ui/widgets/WrappedLabel.h"

#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>

namespace rollcall {

using namespace Qt::StringLiterals;

using namespace setupParts;

namespace {

int countOf(const Discovery &discovery, bool (*matches)(const FoundServer &))
{
    int count = 0;
    for (int i = 0; i < discovery.count(); ++i)
        count += matches(discovery.at(i)) ? 1 : 0;
    return count;
}

bool hasBalancer(const Discovery &discovery)
{
    return countOf(discovery, [](const FoundServer &server) { return server.isBalancer && server.isChosen; }) > 0;
}

/// Until then the product is unknown, and a saved file would watch the wrong thing.
bool hasAnswer(const Discovery &discovery)
{
    return countOf(discovery, [](const FoundServer &server) { return !server.node.product.isEmpty(); }) > 0;
}

} // namespace

SetupDialog::SetupDialog(const Theme &theme, const SetupMeans &means, SecretVault &vault, QString folder,
                         QWidget *parent)
    : QDialog(parent), m_theme(theme), m_vault(vault), m_folder(std::move(folder)), m_discovery(means)
{
    setObjectName(u"setup"_s);
    setWindowTitle(tr("New cluster"));
    offerHelp(*this, u"add-cluster"_s);
    followSaver();
    auto *area = new ScrollArea;
    area->body()->setSpacing(theme.gap());
    m_column = addDialogCard(theme, *area->body());
    m_column->addWidget(m_title = paragraph());
    m_column->addWidget(m_nodesStep = makeNodesStep());
    m_column->addWidget(m_saveStep = makeSaveStep());
    area->body()->addWidget(m_found = new Card(theme));
    m_found->body()->addWidget(m_summary = paragraph());
    m_found->body()->addWidget(m_servers = new FoundServersView(theme, m_discovery, means.sshConfiguration));
    area->body()->addStretch(1);
    QVBoxLayout *outer = newDialogColumn(theme, this);
    outer->addWidget(area, 1);
    outer->addWidget(m_error = paragraph());
    outer->addLayout(makeButtons());
    m_title->setFont(theme.font(Theme::Text::Heading, true));
    m_summary->setFont(theme.font(Theme::Text::Body, true));
    QPalette alarming = palette();
    alarming.setColor(QPalette::WindowText, theme.colours().critical);
    m_error->setPalette(alarming);

    connect(m_servers, &FoundServersView::failed, this, &SetupDialog::complain);
    connect(&m_discovery, &Discovery::changed, this, [this] {
        if (m_discovery.isBusy() && static_cast<std::size_t>(m_discovery.count()) < MostPastedNodes)
            complain({});
        refresh();
    });
    resize(QSize(theme.unit(110), theme.unit(90)).boundedTo(screen()->availableSize() * 0.92));
    complain({});
    refresh();
    m_address->setFocus();
}

QWidget *SetupDialog::makeNodesStep()
{
    auto *step = new QWidget;
    auto *grid = new QGridLayout(step);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(m_theme.gap());
    grid->addWidget(paragraph(tr("Paste the address of any node or of the site. You can also paste or drop a list: a "
                                 "table, an Ansible inventory, a hosts file, an nginx upstream block, Prometheus "
                                 "targets or the output of kubectl get pods -o wide.")),
                    0, 0, 1, 2);
    grid->addWidget(m_address = new AddressField, 1, 0);
    m_find = button(tr("&Find Nodes"), "find");
    grid->addWidget(m_find, 1, 1, Qt::AlignTop);
    grid->addWidget(m_pasted = new PastedListView(m_theme), 2, 0, 1, 2);
    grid->setColumnStretch(0, 1);
    connect(m_find, &QPushButton::clicked, this, &SetupDialog::findNodes);
    connect(m_address, &AddressField::textChanged, this, [this] {
        m_pasted->setList(readPastedList(m_address->toPlainText()));
        complain({});
        refresh();
    });
    connect(m_address, &AddressField::submitted, this,
            [this] { (m_address->document()->isEmpty() ? m_next : m_find)->click(); });
    connect(m_address, &AddressField::fileDropped, this,
            [this] { complain(tr("This file is not a list of addresses.")); });
    return step;
}

QWidget *SetupDialog::makeSaveStep()
{
    auto *step = new QWidget;
    auto *column = new QVBoxLayout(step);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(m_theme.gap());
    QFormLayout *form = newDialogForm(m_theme);
    column->addLayout(form);
    form->addRow(tr("Na&me"), m_name = new QLineEdit);
    form->addRow(tr("&Environment"), m_environment = new QComboBox);
    form->addRow(tr("&File"), m_path = new QLineEdit);
    column->addWidget(m_notes = paragraph());
    m_notes->setForegroundRole(QPalette::PlaceholderText);
    m_name->setObjectName(u"name"_s);
    m_name->setMaxLength(200);
    m_environment->addItems({tr("Production"), tr("Staging"), tr("Test")});
    connect(m_name, &QLineEdit::textChanged, this, [this](const QString &name) {
        if (!m_path->isModified())
            m_path->setText(m_folder + u'/' + ClusterSaver::fileNameOf(name) + u".json");
        refresh();
    });
    return step;
}

QLayout *SetupDialog::makeButtons()
{
    auto *row = new WrapLayout;
    row->setSpacing(m_theme.gap());
    QPushButton *cancel = button(tr("Cancel"), "cancel");
    row->addWidget(cancel);
    row->addWidget(m_byHand = button(tr("Use the &Editor…"), "byHand"));
    row->addWidget(m_kubernetes = button(tr("K&ubernetes…"), "kubernetes"));
    row->addWidget(m_inMemory = button(tr("&Keep It in Memory"), "inMemory"));
    row->addStretch();
    row->addWidget(m_back = button(tr("&Back"), "back"));
    row->addWidget(m_next = button({}, "next"));
    m_next->setDefault(true);
    for (QPushButton *link : {m_byHand, m_kubernetes})
        setButtonRole(link, ButtonRole::Link);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_byHand, &QPushButton::clicked, this, [this] {
        reject();
        Q_EMIT editorWanted();
    });
    connect(m_kubernetes, &QPushButton::clicked, this, [this] {
        auto *dialog = new KubernetesDialog(m_theme, m_vault, m_folder, this);
        connect(dialog, &KubernetesDialog::saved, this, [this](const QString &path) {
            accept();
            if (parentWidget()) // two dialogs that close at once leave the focus nowhere
                parentWidget()->activateWindow();
            Q_EMIT saved(path);
        });
        dialog->open();
    });
    connect(m_inMemory, &QPushButton::clicked, this, [this] { save(SecretVault::Place::Memory); });
    connect(m_back, &QPushButton::clicked, this, [this] { turn(false); });
    connect(m_next, &QPushButton::clicked, this,
            [this] { m_step == Step::Save ? save(SecretVault::Place::Keychain) : turn(true); });
    return row;
}

void SetupDialog::keyPressEvent(QKeyEvent *event)
{
    auto *focused = qobject_cast<QPushButton *>(focusWidget());
    if (focused && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        focused->click();
    else
        QDialog::keyPressEvent(event);
}

bool SetupDialog::focusNextPrevChild(bool isForward)
{
    return moveFocus(*this, isForward);
}

void SetupDialog::enter(const QString &text)
{
    m_address->setPlainText(text);
    if (!m_pasted->needsLook())
        findNodes();
}

void SetupDialog::findNodes()
{
    const std::vector<PastedNode> nodes = m_pasted->chosen();
    if (nodes.empty())
        return complain(m_pasted->problem());
    const QString tooMany =
        tr("Rollcall contacts at most %1 servers. Choose a group or shorten the list.").arg(MostPastedNodes);
    if (nodes.size() > MostPastedNodes)
        return complain(tooMany);
    m_address->clear();
    if (!m_discovery.add(nodes))
        complain(tooMany);
}

void SetupDialog::setBuiltInAddress(const QUrl &url)
{
    m_builtIn = url;
    refresh();
}

void SetupDialog::turn(bool isForward)
{
    if (!m_access || m_access->product() != m_discovery.product()) {
        delete m_access;
        m_column->insertWidget(1, m_access = new CredentialForm(m_theme, m_discovery));
        connect(m_access, &CredentialForm::changed, this, &SetupDialog::refresh);
    }
    const bool isAccessNext = m_step != Step::Access && !AccessHelp::of(m_discovery.product()).purpose.isEmpty();
    m_step = isAccessNext ? Step::Access : isForward ? Step::Save : Step::Nodes;
    if (!m_name->isModified())
        m_name->setText(m_discovery.file().name);
    complain({});
    refresh();
    QWidgetList{m_address, m_access, m_name}[static_cast<int>(m_step)]->setFocus(Qt::TabFocusReason);
}

void SetupDialog::refresh()
{
    const ClusterFile file = m_discovery.file();
    const QStringList titles{tr("Find the nodes"), tr("Give Rollcall read access (optional)"), tr("Name the cluster")};
    speech::setStatus(*m_title, titles[static_cast<int>(m_step)]);
    m_nodesStep->setVisible(m_step == Step::Nodes);
    if (m_access)
        m_access->setVisible(m_step == Step::Access);
    m_saveStep->setVisible(m_step == Step::Save);
    speech::setStatus(*m_summary, summary(file));
    m_found->setVisible(!m_summary->text().isEmpty());
    m_notes->setSentence(saveNotes(file));
    m_servers->setVisible(m_discovery.count() > 0);
    m_servers->setDetailed(m_step != Step::Save);
    m_byHand->setVisible(m_step == Step::Nodes);
    m_kubernetes->setVisible(m_step == Step::Nodes);
    m_back->setVisible(m_step != Step::Nodes);
    for (QWidget *part : QWidgetList{m_back, m_servers, m_saveStep})
        part->setEnabled(!m_saver.isBusy());
    m_next->setText(m_step == Step::Save ? tr("&Save and Watch") : tr("&Next"));
    const bool isFinding = m_step == Step::Nodes && (m_discovery.count() == 0 || !m_address->document()->isEmpty());
    setButtonRole(m_find, isFinding ? ButtonRole::Primary : ButtonRole::Plain);
    setButtonRole(m_next, isFinding ? ButtonRole::Plain : ButtonRole::Primary);
    const bool hasAccess = m_access && !m_access->isIncomplete();
    // Mattermost lists its nodes to a token, so its load balancer is enough to go on.
    const bool isComplete = m_step == Step::Nodes    ? !file.nodes.empty() || profileOf(file.product).hasMemberList
                            : m_step == Step::Access ? !file.nodes.empty() && hasAccess
                                                     : !file.nodes.empty() && !m_name->text().trimmed().isEmpty();
    m_next->setEnabled(isComplete && hasAnswer(m_discovery) && !m_saver.isBusy() && !m_discovery.isBusy());
}

QString SetupDialog::summary(const ClusterFile &file) const
{
    if (m_saver.isBusy())
        return tr("Waiting for the keychain…");
    if (m_discovery.count() == 0)
        return m_builtIn.isEmpty() || m_pasted->needsLook()
                   ? QString()
                   : tr("To try it out, use the built-in cluster: %1").arg(m_builtIn.toString());
    if (m_discovery.isBusy())
        return tr("Asking…");
    if (file.nodes.empty() && hasBalancer(m_discovery))
        return profileOf(file.product).hasMemberList
                   ? tr("This looks like a proxy. Paste the nodes behind it, or use a token to list them.")
                   : tr("This looks like a proxy. Paste the nodes behind it.");
    if (!hasAnswer(m_discovery))
        return tr("No node can be reached yet. The next step is shown below.");
    if (file.nodes.empty())
        return tr("Tick the nodes that you want to watch.");
    const int nodes = static_cast<int>(file.nodes.size());
    if (nodes == 1 && m_discovery.licenceShows(&LicenceMark::isMissing))
        return tr("One %1 server without a licence.").arg(words::product(file.product));
    QStringList products;
    for (const Node &node : file.nodes)
        products << words::product(node.product.isEmpty() ? file.product : node.product);
    products.removeDuplicates();
    QStringList sentences{products.size() > 1
                              ? tr("%1 nodes of different products: %2.").arg(nodes).arg(products.join(u", "))
                          : profileOf(file.product).isAnyServer
                              ? tr("No product was recognised. Rollcall will only check that these addresses answer.")
                          : nodes == 1 ? tr("%1 with one node.").arg(words::product(file.product))
                                       : tr("%1 with %2 nodes.").arg(words::product(file.product)).arg(nodes)};
    if (countOf(m_discovery, [](const FoundServer &server) {
            return !server.isChosen && server.doubt != FoundServer::Doubt::None;
        }) > 0)
        sentences += tr("Servers that were not recognised as its members are not ticked.");
    if (countOf(m_discovery, [](const FoundServer &server) { return !server.isChosen && server.report.hasFailed(); }) >
        0)
        sentences += tr("Tick those that do not answer if you want to watch them too.");
    else if (m_step == Step::Nodes)
        sentences += tr("If one is missing, paste it too.");
    return sentences.join(u' ');
}

QString SetupDialog::saveNotes(const ClusterFile &file) const
{
    QStringList notes;
    if (m_access && !m_access->toKeep().secret.isEmpty())
        notes << tr("The secret is stored in the keychain, never in the file. Without a keychain, "
                    "it can go into a private file.")
              << CredentialForm::destinations(m_discovery);
    else
        notes << tr("No credentials are stored. You can add them later in Setup.");
    if (hasBalancer(m_discovery) && !file.hasProxy())
        notes << tr("The proxy is left out: it cannot be watched through a jump host or with a pin of its own.");
    return notes.join(u'\n');
}

void SetupDialog::complain(const QString &message)
{
    m_error->setSentence(message);
    speech::say(*this, message);
    m_error->setVisible(!message.isEmpty());
    m_inMemory->hide();
}

void SetupDialog::followSaver()
{
    connect(&m_saver, &ClusterSaver::saved, this, [this](const QString &path) {
        accept();
        Q_EMIT saved(path);
    });
    connect(&m_saver, &ClusterSaver::fileFailed, this, [this](const QString &message) {
        refresh();
        complain(message);
    });
    connect(&m_saver, &ClusterSaver::keychainFailed, this, [this](const QString &message) {
        refresh();
        complain(tr("The secret was not stored: %1").arg(message));
        m_inMemory->show();
    });
}

void SetupDialog::save(SecretVault::Place place)
{
    ClusterFile file = m_discovery.file();
    file.name = m_name->text().trimmed();
    file.environment = static_cast<ClusterFile::Environment>(m_environment->currentIndex());
    const QString path = QDir::cleanPath(QDir(m_folder).absoluteFilePath(expandHome(m_path->text().trimmed())));
    if (QFileInfo::exists(path))
        return complain(tr("%1 already exists. Choose another name.").arg(path));
    complain({});
    m_saver.save(file, path, m_access->toKeep(), place);
    refresh();
}

void SetupDialog::done(int result)
{
    m_saver.cancel();
    QDialog::done(result);
    if (m_discovery.isLookingUp()) // lets it log out
        connect(&m_discovery, &Discovery::lookedUp, this, &QObject::deleteLater);
    else
        deleteLater();
}

} // namespace rollcall
