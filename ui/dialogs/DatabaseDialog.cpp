// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/DatabaseDialog.h"
#include "base/PlainText.h"
#include "secrets/SecretVault.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/setup/DatabaseFields.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QJsonArray>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QScreen>
#include <utility>

using namespace Qt::StringLiterals;

namespace rollcall {

DatabaseDialog::DatabaseDialog(const Theme &theme, const ClusterDraft &draft, SecretVault *vault, QWidget *parent)
    : WrappingDialog(parent),
      m_vault(draft.value(u"database.login.password"_s).isUndefined() ? vault : nullptr),
      m_keychainName(draft.newKeychainName(u"database"_s))
{
    setObjectName(u"databaseDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Add a database"));
    offerHelp(*this, u"database"_s);
    QVBoxLayout *column = newDialogColumn(theme, this);
    QVBoxLayout *card = addDialogCard(theme, *column, windowTitle());
    card->addWidget(
        new Label(theme, Label::Role::Body, tr("Enter the PostgreSQL servers, or paste a connection string.")));
    card->addWidget(m_fields = new DatabaseFields(theme, draft, m_vault != nullptr));
    card->addWidget(new Label(theme, Label::Role::Caption, noteOn(draft)));
    card->addWidget(m_status = new Label(theme));
    m_status->setObjectName(u"status"_s);
    m_status->hide();
    column->addWidget(makeButtons());
    m_fields->findChild<QLineEdit *>()->setFocus();
    resize(std::min(theme.unit(68), screen()->availableSize().width()), 0);
}

void DatabaseDialog::suggest(const QString &servers)
{
    m_fields->addServers(servers);
}

QWidget *DatabaseDialog::makeButtons()
{
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_add = buttons->addButton(tr("&Add"), QDialogButtonBox::AcceptRole);
    m_add->setObjectName(u"add"_s);
    m_add->setDefault(true);
    m_keep = buttons->addButton(tr("Keep in &Memory"), QDialogButtonBox::ActionRole);
    m_keep->setObjectName(u"keep"_s);
    m_keep->hide();
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    for (QPushButton *button : {m_add, m_keep}) {
        connect(button, &QPushButton::clicked, this, [this, button] {
            if (!collect())
                return;
            if (m_entered.password.isEmpty())
                return finish({});
            if (button == m_add)
                return store();
            m_vault->keepInMemory(m_keychainName, m_entered.password);
            finish(m_keychainName);
        });
    }
    return buttons;
}

QString DatabaseDialog::noteOn(const ClusterDraft &draft) const
{
    QStringList sentences{m_vault ? tr("The password goes into the keychain, never into the file. Without a login, "
                                       "only reachability is checked.")
                                  : tr("All servers use the login in the Database form.")};
    QStringList others;
    for (const QJsonValue server : draft.value(u"database.servers"_s).toArray())
        others << plainText(server["host"_L1].toString(), 300);
    if (!others.isEmpty())
        sentences << tr("The login and these settings also apply to %1.").arg(others.join(u", "_s));
    return sentences.join(u' ');
}

/// Reads the fields, or says what is wrong with them.
bool DatabaseDialog::collect()
{
    const Result<DatabaseAddress> address = m_fields->collect();
    if (address)
        m_entered = address.value();
    else
        complain(address.error().message);
    return address.ok();
}

void DatabaseDialog::complain(const QString &text)
{
    m_status->setTone(Tone::Critical);
    m_status->show();
    speech::setStatus(*m_status, text);
}

void DatabaseDialog::store()
{
    m_add->setEnabled(false);
    m_keep->hide();
    m_status->setTone({});
    m_status->show();
    speech::setStatus(*m_status, tr("Waiting for the keychain…"));
    m_vault->write(
        m_keychainName, m_entered.password,
        [self = QPointer(this), vault = m_vault, name = m_keychainName](const Result<SecretVault::Place> &place) {
            if (!self || !self->isVisible()) { // cancelled meanwhile
                if (place)
                    vault->remove(name, [](const Result<void> &) {});
                return;
            }
            if (place)
                return self->finish(name);
            self->m_add->setEnabled(true);
            self->m_keep->show();
            self->complain(tr("Not stored: %1").arg(plainText(place.error().message, 300)));
            self->m_add->setFocus();
        });
}

void DatabaseDialog::finish(const QString &keychainName)
{
    accept();
    Q_EMIT entered(m_entered, keychainName);
}

} // namespace rollcall
