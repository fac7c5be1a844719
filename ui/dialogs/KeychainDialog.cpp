// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/KeychainDialog.h"

#include "health/wording/Wording.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/dialogs/SecretDialog.h"
#include "ui/help/Help.h"
#include "ui/theme/Theme.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"

#include <QInputDialog>
#include <QLabel>
#include <QListWidget>
#include <QPointer>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

KeychainDialog::KeychainDialog(const Theme &theme, Prompts &prompts, ClusterSecrets &secrets, ClusterKey cluster,
                               PurposeOf purposeOf, QWidget *parent)
    : WrappingDialog(parent),
      m_theme(theme),
      m_prompts(prompts),
      m_secrets(secrets),
      m_cluster(cluster),
      m_purposeOf(std::move(purposeOf)),
      m_list(new QListWidget(this)),
      m_status(new QLabel(this))
{
    setObjectName(u"keychainDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Secrets of this cluster"));
    offerHelp(*this, u"secrets"_s);
    m_list->setAccessibleName(windowTitle());
    m_status->setObjectName(u"status"_s);
    m_status->setTextFormat(Qt::PlainText);
    m_status->setWordWrap(true);
    QVBoxLayout *column = newDialogColumn(theme, this);
    QVBoxLayout *card = addDialogCard(theme, *column, windowTitle(), 1);
    card->addWidget(m_status);
    card->addWidget(m_list, 1);
    styleItemView(*m_list, theme);
    auto *row = new WrapLayout;
    row->setSpacing(theme.unit(1));
    column->addLayout(row);
    const auto add = [this, row](const QString &name, const QString &title, void (KeychainDialog::*action)()) {
        auto *button = new QPushButton(title, this);
        button->setObjectName(name);
        row->addWidget(button);
        connect(button, &QPushButton::clicked, this, action);
        return button;
    };
    m_buttons = {
        setButtonRole(add(u"replace"_s, tr("Enter New &Value…"), &KeychainDialog::replace), ButtonRole::Primary),
        add(u"rename"_s, tr("Re&name…"), &KeychainDialog::rename),
        setButtonRole(add(u"remove"_s, tr("&Remove…"), &KeychainDialog::remove), ButtonRole::Destructive)};
    row->addStretch();
    add(u"close"_s, tr("Close"), &KeychainDialog::reject);
    load();
    speech::setStatus(
        *m_status,
        m_names.isEmpty()
            ? tr("This cluster uses no keychain entry that you have agreed to. To add one, edit the cluster file.")
            : tr("The cluster file refers to these keychain entries."));
    resize(QSize(theme.unit(68), theme.unit(36)).boundedTo(screen()->availableSize()));
}

void KeychainDialog::load()
{
    const int row = std::max(0, m_list->currentRow());
    m_names = m_secrets.names(m_cluster);
    m_list->clear();
    for (const QString &name : std::as_const(m_names)) {
        const QString purpose = m_purposeOf(name);
        const QString shown = Wording::plain(purpose == name ? name : u"%1 · %2"_s.arg(purpose, name), 200);
        m_list->addItem(m_secrets.vault().isInMemory(name) ? tr("%1 (in memory until Rollcall quits)").arg(shown)
                        : m_secrets.vault().isInFile(name) ? tr("%1 (in a private file)").arg(shown)
                                                           : shown);
    }
    m_list->setCurrentRow(std::min(row, m_list->count() - 1));
    for (QWidget *button : std::as_const(m_buttons))
        button->setEnabled(!m_names.isEmpty());
}

QString KeychainDialog::selected() const
{
    return m_names.value(m_list->currentRow());
}

WritableStore::Done KeychainDialog::awaitKeychain(const QString &success)
{
    speech::setStatus(*m_status, tr("Waiting for the keychain…"));
    for (QWidget *button : std::as_const(m_buttons))
        button->setEnabled(false);
    return [this, alive = QPointer(this), success](const Result<void> &outcome) {
        if (!alive)
            return;
        speech::setStatus(*m_status,
                          outcome ? success
                                  : tr("That did not work: %1").arg(Wording::plain(outcome.error().message, 300)));
        load();
    };
}

void KeychainDialog::replace()
{
    const bool isShared = m_secrets.usedElsewhere(m_cluster).contains(selected());
    const QString warning =
        isShared ? tr("Paste the value for “%1”. Another cluster uses it too, and gets the new value right away.")
                       .arg(Wording::plain(selected(), 60))
                 : QString();
    auto *dialog = new SecretDialog(m_theme, m_secrets.vault(), selected(), warning, this);
    connect(dialog, &QDialog::accepted, this, [this] {
        m_status->clear(); // so that it is said each time
        speech::setStatus(*m_status, tr("The value was replaced."));
        load();
    });
    dialog->open();
}

void KeychainDialog::rename()
{
    auto *dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Rename the secret"));
    dialog->setLabelText(tr("New name, also for the cluster file:"));
    dialog->setTextValue(selected());
    connect(dialog, &QInputDialog::textValueSelected, this, [this, from = selected()](const QString &to) {
        if (to.trimmed() == from)
            return;
        const bool isShared = m_secrets.usedElsewhere(m_cluster).contains(from);
        m_secrets.rename(
            m_cluster, from, to.trimmed(),
            awaitKeychain(isShared
                              ? tr("The secret was copied to the new name, because another cluster uses the old one.")
                              : tr("The secret was renamed.")));
    });
    dialog->open();
}

void KeychainDialog::remove()
{
    const QString name = selected();
    const QString text = m_secrets.usedElsewhere(m_cluster).contains(name)
                             ? tr("Remove “%1”? Another cluster uses it too. This cannot be undone, and does not "
                                  "revoke it on the server.")
                             : tr("Remove “%1”? This cannot be undone, and does not revoke it on the server.");
    m_prompts.confirm(this,
                      {.title = tr("Remove the secret"),
                       .text = text.arg(Wording::plain(name, 60)),
                       .confirm = tr("Remove"),
                       .typed = {},
                       .refuse = tr("Keep"),
                       .destroys = true},
                      [this, name] {
                          m_secrets.vault().remove(
                              name, awaitKeychain(tr("The secret was removed. The cluster file still refers to it.")));
                      });
}

} // namespace rollcall
