// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/KubernetesDialog.h"

#include "base/PlainText.h"
#include "cluster/Pods.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/setup/ConnectionReportView.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrappedLabel.h"

#include <QDialogButtonBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QPushButton>

namespace rollcall {

using namespace Qt::StringLiterals;

KubernetesDialog::KubernetesDialog(const Theme &theme, SecretVault &vault, QString folder, QWidget *parent)
    : QDialog(parent),
      m_saver(vault),
      m_folder(std::move(folder)),
      m_status(setupParts::paragraph()),
      m_save(setupParts::button(tr("&Save and Watch"), "save")),
      m_inMemory(setupParts::button(tr("&Keep It in Memory"), "inMemory"))
{
    setWindowTitle(tr("Mattermost on Kubernetes"));
    setAttribute(Qt::WA_DeleteOnClose);
    offerHelp(*this, u"kubernetes"_s);
    QPushButton *look = setupParts::button(tr("&Find Installations"), "find");
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
    buttons->addButton(m_save, QDialogButtonBox::AcceptRole);
    buttons->addButton(m_inMemory, QDialogButtonBox::ActionRole);
    QVBoxLayout *column = newDialogColumn(theme, this);
    QFormLayout *form = newDialogForm(theme);
    addDialogCard(theme, *column, windowTitle(), 1)->addLayout(form);
    look->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    form->addRow(tr("Conte&xt"), m_context);
    form->addRow(tr("&Namespace"), m_space);
    form->addRow(QString(), look);
    form->addRow(tr("&Installation"), m_list);
    form->addRow(tr("&Token (optional)"), m_token);
    form->addRow(m_status);
    column->addWidget(buttons);
    m_space->setPlaceholderText(tr("all namespaces"));
    m_token->setPlaceholderText(tr("a Mattermost access token, to see whether the pods form a cluster"));
    m_token->setEchoMode(QLineEdit::Password);
    for (const kube::Context &context : m_contexts ? m_contexts.value() : std::vector<kube::Context>())
        m_context->addItem(plainText(context.name));
    look->setEnabled(m_context->count() > 0);
    connect(m_context, &QComboBox::currentIndexChanged, this, [this] {
        m_search.reset();
        offer({});
    });
    connect(look, &QPushButton::clicked, this, &KubernetesDialog::search);
    connect(m_space, &QLineEdit::returnPressed, look, &QPushButton::click);
    connect(m_list, &QListWidget::currentRowChanged, this, &KubernetesDialog::describeChoice);
    connect(buttons, &QDialogButtonBox::accepted, this, [this] { save(SecretVault::Place::Keychain); });
    connect(m_inMemory, &QPushButton::clicked, this, [this] { save(SecretVault::Place::Memory); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    followSaver();
    resize(fontMetrics().height() * QSize(44, 26));
    describeChoice();
}

void KubernetesDialog::search()
{
    offer({});
    speech::setStatus(*m_status, tr("Asking…"));
    m_search = std::make_unique<InstallationSearch>(
        m_contexts.value()[std::size_t(m_context->currentIndex())].name, m_space->text().trimmed(),
        [this](const Result<std::vector<KubernetesInstallation>> &found) {
            if (!found && found.error().message.contains("cluster scope"_L1))
                speech::setStatus(*m_status, tr("You may not look into all namespaces. Enter one."));
            else if (!found)
                speech::setStatus(*m_status, found.error().message);
            else if (found.value().empty())
                speech::setStatus(*m_status, tr("No Deployment there has the port 8065. The help shows how to write "
                                                "the cluster file for any other pods."));
            else
                offer(found.value());
        });
}

void KubernetesDialog::offer(std::vector<KubernetesInstallation> found)
{
    m_list->clear();
    m_found = std::move(found);
    for (const KubernetesInstallation &each : m_found)
        m_list->addItem(plainText(u"%1/%2 · %3"_s.arg(each.settings.space, each.name, each.image), 300));
    m_list->setCurrentRow(0);
    describeChoice();
}

void KubernetesDialog::describeChoice()
{
    const int row = m_list->currentRow();
    m_save->setEnabled(row >= 0 && !m_saver.isBusy());
    m_inMemory->hide();
    if (row < 0)
        return speech::setStatus(*m_status,
                                 !m_contexts ? plainText(m_contexts.error().message, 300)
                                 : m_contexts.value().empty()
                                     ? tr("Your kubeconfig has no context.")
                                     : tr("Rollcall runs your kubectl with this context's login, and only reads."));
    const KubernetesSettings &settings = m_found[std::size_t(row)].settings;
    speech::setStatus(*m_status,
                      tr("By saving, you agree that kubectl reads the namespace %1 at %2, and that the token goes to "
                         "every pod there with the labels %3. The token is kept in the keychain.")
                          .arg(settings.space, kube::serverOf(settings.context), settings.selector));
}

void KubernetesDialog::followSaver()
{
    connect(this, &QDialog::rejected, &m_saver, &ClusterSaver::cancel);
    connect(&m_saver, &ClusterSaver::saved, this, [this](const QString &path) {
        accept();
        Q_EMIT saved(path);
    });
    connect(&m_saver, &ClusterSaver::fileFailed, this, [this](const QString &message) {
        describeChoice();
        speech::setStatus(*m_status, message);
    });
    connect(&m_saver, &ClusterSaver::keychainFailed, this, [this](const QString &message) {
        describeChoice();
        speech::setStatus(*m_status, tr("The secret was not stored: %1").arg(message));
        m_inMemory->setVisible(m_save->isEnabled());
    });
}

void KubernetesDialog::save(SecretVault::Place place)
{
    const KubernetesInstallation &chosen = m_found[std::size_t(m_list->currentRow())];
    ClusterFile file;
    file.name = isObjectName(chosen.name) ? chosen.name : file.product;
    file.kubernetes = chosen.settings;
    QString path = m_folder + u'/' + file.name + u".json"_s;
    for (int number = 2; QFileInfo::exists(path); ++number)
        path = u"%1/%2-%3.json"_s.arg(m_folder, file.name, QString::number(number));
    m_save->setEnabled(false);
    m_inMemory->hide();
    m_saver.save(file, path, {.secret = Secret(m_token->text().trimmed().toUtf8())}, place);
}

} // namespace rollcall
