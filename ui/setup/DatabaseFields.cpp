// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/DatabaseFields.h"

#include "ui/dialogs/DialogLayout.h"

using namespace Qt::StringLiterals;

namespace rollcall {

DatabaseFields::DatabaseFields(const Theme &theme, const ClusterDraft &draft, bool asksLogin, const QString &servers)
    : m_typedLength(servers.size())
{
    if (!draft.value(u"database.login.password"_s).isUndefined())
        m_storedUser = draft.value(u"database.login.user"_s).toString();
    QFormLayout *form = newDialogForm(theme, this);
    const auto add = [this, form](const QString &label, const QString &name, const QString &hint,
                                  const QString &text = {}) {
        auto *field = new QLineEdit(text, this); // after setText(), Orca would not announce the first field
        field->setObjectName(name);
        field->setPlaceholderText(hint);
        form->addRow(label, field);
        return field;
    };
    m_address = add(tr("&Servers"), u"address"_s, u"db1.example.com, db2.example.com:5433"_s, servers);
    if (asksLogin) {
        m_user = add(tr("&User"), u"user"_s, tr("A role in pg_monitor"));
        m_user->setText(draft.value(u"database.login.user"_s).toString());
        m_password = add(tr("&Password"), u"password"_s, m_storedUser.isEmpty() ? QString() : tr("Unchanged"));
        m_password->setEchoMode(QLineEdit::Password);
    }
    m_database = add(tr("&Database"), u"database"_s, tr("Product default"));
    m_database->setText(draft.value(u"database.name"_s).toString());
    form->addRow(m_tls = new QCheckBox(tr("Require TLS and &verify the certificate"), this));
    m_tls->setObjectName(u"tls"_s);
    m_tls->setChecked(!draft.value(u"database.tls"_s).isUndefined());
    m_tls->setEnabled(!m_tls->isChecked());
    // A pasted password leaves the screen at once. Text that is being typed is not complete yet.
    connect(m_address, &QLineEdit::textEdited, this, [this](const QString &text) {
        if (std::abs(text.size() - std::exchange(m_typedLength, text.size())) > 1 &&
            (text.contains(u'@') || text.contains(u'=')))
            spreadAddress();
    });
    connect(m_address, &QLineEdit::editingFinished, this, &DatabaseFields::spreadAddress);
}

void DatabaseFields::addServers(const QString &servers)
{
    m_address->setText(m_address->text().isEmpty() ? servers : QString(m_address->text() + u", " + servers));
    m_typedLength = m_address->text().size();
}

/// Moves the parts of a connection string to their fields.
void DatabaseFields::spreadAddress()
{
    const std::optional<DatabaseAddress> address = DatabaseAddress::read(m_address->text());
    if (!address)
        return;
    const auto fill = [](QLineEdit *field, const QString &text) {
        if (field && !text.isEmpty())
            field->setText(text);
    };
    fill(m_address, address->hosts());
    fill(m_database, address->database);
    fill(m_user, address->user);
    fill(m_password, QString::fromUtf8(address->password.reveal()));
    m_typedLength = m_address->text().size();
    if (address->requiresTls) {
        m_tls->setChecked(true);
        m_caFile = address->caFile;
    }
}

Result<DatabaseAddress> DatabaseFields::collect()
{
    spreadAddress();
    std::optional<DatabaseAddress> address = DatabaseAddress::read(m_address->text());
    if (!address) {
        m_address->setFocus();
        return Error{
            {},
            tr("Use host:port or postgres://user:password@host/database. If the password has special characters, "
               "enter it separately.")};
    }
    address->database = m_database->text().trimmed();
    address->requiresTls = m_tls->isChecked();
    address->caFile = m_caFile;
    if (!m_user)
        return *address;
    address->user = m_user->text().trimmed();
    address->password = Secret(m_password->text().remove(u'\n').remove(u'\r').toUtf8());
    if (address->password.isEmpty() ? address->user == m_storedUser : !address->user.isEmpty())
        return *address;
    (address->user.isEmpty() ? m_user : m_password)->setFocus();
    return Error{{}, tr("Enter both user and password, or neither.")};
}

} // namespace rollcall
