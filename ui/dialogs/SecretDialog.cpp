// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/dialogs/SecretDialog.h"

#include "health/wording/Wording.h"
#include "secrets/SecretVault.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/help/Help.h"
#include "ui/theme/Theme.h"
#include "ui/widgets/Speech.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QScreen>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

SecretDialog::SecretDialog(const Theme &theme, SecretVault &vault, const QString &name, const QString &reason,
                           QWidget *parent)
    : WrappingDialog(parent), m_vault(vault), m_name(name), m_value(new QLineEdit(this)), m_status(new QLabel(this))
{
    setObjectName(u"secretDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Enter a secret"));
    offerHelp(*this, u"secrets"_s);
    auto *text = new QLabel(this);
    for (QLabel *label : {text, m_status}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    text->setText(
        !reason.isEmpty()
            ? reason
            : tr("Paste the value for “%1”. It replaces the old one right away.").arg(Wording::plain(name, 60)));
    m_value->setEchoMode(QLineEdit::Password);
    m_value->setAccessibleName(tr("Token, password or key"));
    m_value->setPlaceholderText(m_value->accessibleName());
    m_status->setObjectName(u"status"_s);
    m_status->hide();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    m_store = buttons->button(QDialogButtonBox::Ok);
    m_store->setObjectName(u"store"_s);
    m_keep = buttons->addButton(tr("Keep in &Memory"), QDialogButtonBox::ActionRole);
    m_keep->setObjectName(u"keep"_s);
    m_keep->hide();
    QVBoxLayout *column = newDialogColumn(theme, this);
    QVBoxLayout *card = addDialogCard(theme, *column, windowTitle());
    for (QWidget *widget : QWidgetList{text, m_value, m_status})
        card->addWidget(widget);
    column->addWidget(buttons);
    m_value->setFocus();

    connect(m_value, &QLineEdit::textChanged, this, &SecretDialog::refresh);
    connect(buttons, &QDialogButtonBox::accepted, this, &SecretDialog::store);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_keep, &QPushButton::clicked, this, [this] {
        m_vault.keepInMemory(m_name, typed());
        accept();
    });
    refresh();
    resize(std::min(theme.unit(60), screen()->availableSize().width()), 0);
}

/// Copying often includes the line break. Spaces stay, because they may be part of a password.
Secret SecretDialog::typed() const
{
    QByteArray bytes = m_value->text().toUtf8();
    while (bytes.endsWith('\n') || bytes.endsWith('\r'))
        bytes.chop(1);
    return Secret(std::move(bytes));
}

void SecretDialog::refresh()
{
    m_keep->setEnabled(!typed().isEmpty());
    m_store->setEnabled(m_keep->isEnabled() && !m_value->isReadOnly());
}

void SecretDialog::store()
{
    m_value->setReadOnly(true);
    speech::setStatus(*m_status, tr("Waiting for the keychain…"));
    m_status->show();
    refresh();
    m_vault.write(m_name, typed(), [this, alive = QPointer(this)](const Result<SecretVault::Place> &place) {
        if (!alive)
            return;
        if (place)
            return accept();
        m_value->setReadOnly(false);
        speech::setStatus(*m_status, tr("Not stored: %1").arg(Wording::plain(place.error().message, 300)));
        m_keep->show();
        refresh();
    });
}

} // namespace rollcall
