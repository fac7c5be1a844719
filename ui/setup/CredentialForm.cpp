// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/CredentialForm.h"

#include "cluster/ProductProfile.h"
#include "secrets/TypedSecret.h"
#include "trust/SentSecrets.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/setup/ConnectionReportView.h"
#include "ui/widgets/Fold.h"
#include "ui/widgets/Mnemonic.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"
#include "ui/widgets/WrappedLabel.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QPushButton>

namespace rollcall {

using namespace Qt::StringLiterals;

using namespace setupParts;

CredentialForm::CredentialForm(const Theme &theme, Discovery &discovery)
    : m_discovery(discovery),
      m_product(discovery.product()),
      m_help(AccessHelp::of(m_product, discovery.licenceShows(&LicenceMark::lacksRoles))),
      m_form(newDialogForm(theme)),
      m_once(new QCheckBox(tr("Log &in instead, only to find the nodes"))),
      m_test(button(tr("&Send and Test"), "testCredential")),
      m_destinations(paragraph())
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(theme.unit(1));
    column->addWidget(paragraph(m_help.purpose));
    column->addLayout(m_form);
    m_token = addField(tr("&Token"), "token", true);
    m_user = addField(tr("&User"), "user", false);
    m_password = addField(tr("&Password"), "password", true);
    m_code = addField(tr("Co&de"), "code", false);
    setFocusProxy(m_help.needsUser ? m_user : m_token);
    m_destinations->setForegroundRole(QPalette::PlaceholderText);
    column->addWidget(m_destinations);
    auto *row = new WrapLayout;
    row->setSpacing(theme.unit(1));
    column->addLayout(row);
    row->addWidget(m_test);

    row->addWidget(m_once);
    row->addStretch();
    m_once->setObjectName(u"once"_s);
    m_once->setVisible(profileOf(m_product).hasMemberList && !discovery.licenceShows(&LicenceMark::lacksCluster));
    const QString question = tr("&How Do I Get One?");
    auto *how = new Fold(theme, withoutMnemonic(question));
    how->button()->setShortcut(QKeySequence::mnemonic(question));
    how->button()->setObjectName(u"how"_s);
    how->button()->setAutoDefault(false);
    how->body()->addWidget(paragraph(m_help.steps));
    if (!m_help.commands.isEmpty())
        how->body()->addWidget(command(theme, m_help.commands));
    column->addWidget(how);
    WrappedLabel *outcome = paragraph();
    outcome->setFont(theme.font(Theme::Text::Body, true));
    column->addWidget(outcome);
    outcome->hide();

    connect(m_once, &QCheckBox::toggled, this, &CredentialForm::refresh);
    connect(m_test, &QPushButton::clicked, this, [this] {
        m_isTried = true;
        m_discovery.tryCredential(typed());
    });
    connect(&discovery, &Discovery::changed, this, &CredentialForm::refresh);
    connect(&discovery, &Discovery::lookedUp, this, [this, outcome](const QString &message, bool needsCode) {
        speech::setStatus(*outcome, message);
        outcome->show();
        m_needsCode = needsCode;
        m_code->clear();
        refresh();
        if (needsCode)
            m_code->setFocus();
        else
            m_password->setText({}); // unlike clear(), it cannot be undone
    });
    refresh();
}

QLineEdit *CredentialForm::addField(const QString &label, const char *name, bool isSecret)
{
    auto *field = new QLineEdit;
    field->setObjectName(QLatin1StringView(name));
    field->setEchoMode(isSecret ? QLineEdit::Password : QLineEdit::Normal);
    m_form->addRow(label, field);
    QWidget *caption = m_form->labelForField(field);
    caption->setMinimumWidth(caption->sizeHint().width() + fontMetrics().averageCharWidth()); // "&T" is not kerned
    connect(field, &QLineEdit::textChanged, this, [this] {
        m_isTried = false;
        refresh();
    });
    // A running test disables the dialog's default button; otherwise Enter goes on to that.
    connect(field, &QLineEdit::returnPressed, this, [this] {
        if (!isProven())
            m_test->click();
    });
    return field;
}

bool CredentialForm::isProven() const
{
    for (int i = 0; i < m_discovery.count(); ++i) {
        if (m_discovery.at(i).isChosen && m_discovery.at(i).report.hasFailed())
            return false;
    }
    return m_isTried;
}

bool CredentialForm::hasUser() const
{
    return m_help.needsUser || m_once->isChecked();
}

TypedCredential CredentialForm::typed() const
{
    if (!hasUser()) {
        // One that cannot be sent is kept as it is, and the board then says what is wrong with it.
        const Secret pasted(m_token->text().trimmed().toUtf8());
        const Result<Secret> token = typedSecret(pasted, SecretUse::Token, {});
        return {.secret = token ? token.value() : pasted};
    }
    return {Secret(m_password->text().toUtf8()), m_user->text().trimmed(),
            Secret(m_code->text().remove(u' ').toUtf8())};
}

TypedCredential CredentialForm::toKeep() const
{
    return m_once->isChecked() ? TypedCredential() : typed();
}

bool CredentialForm::isIncomplete() const
{
    return hasUser() && typed().user.isEmpty() && !typed().secret.isEmpty();
}

QString CredentialForm::destinations(const Discovery &discovery)
{
    if (const QString proxy = proxySeeingSecrets(discovery.file()); !proxy.isEmpty())
        return tr("The secret goes only to the addresses ticked below; to those with http:// it goes unencrypted, "
                  "through the proxy %1.")
            .arg(proxy);
    for (int i = 0; i < discovery.count(); ++i) {
        if (discovery.at(i).isChosen && discovery.at(i).node.url.scheme() == u"http")
            return tr("The secret goes only to the addresses ticked below; to those with http:// it goes unencrypted.");
    }
    return tr("The secret goes only to the addresses ticked below.");
}

void CredentialForm::refresh()
{
    m_form->setRowVisible(m_token, !hasUser());
    m_form->setRowVisible(m_user, hasUser());
    m_form->setRowVisible(m_password, hasUser());
    m_form->setRowVisible(m_code, hasUser() && m_needsCode);
    m_test->setEnabled(!m_discovery.isBusy() && !typed().secret.isEmpty() && !isIncomplete());
    m_destinations->setSentence(destinations(m_discovery));
    Q_EMIT changed();
}

} // namespace rollcall
