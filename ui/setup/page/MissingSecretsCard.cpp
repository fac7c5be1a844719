// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/setup/page/MissingSecretsCard.h"

#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "trust/ChannelAgreements.h"
#include "trust/TrustPlan.h"
#include "ui/alerts/ChannelForm.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"

#include <QPointer>

using namespace Qt::StringLiterals;

namespace rollcall {

MissingSecretsCard::MissingSecretsCard(const Theme &theme, ClusterSecrets &secrets)
    : Card(theme, tr("Missing secrets")),
      m_secrets(secrets),
      m_text(new Label(theme)),
      m_button(newButton({}, u"store"_s)),
      m_form(newDialogForm(theme)),
      m_status(new Label(theme))
{
    setObjectName(u"missingSecrets"_s);
    setTone(Tone::Warning);
    body()->addWidget(m_text);
    body()->addLayout(m_form);
    body()->addWidget(m_status);
    m_status->hide();
    body()->addWidget(m_button, 0, Qt::AlignLeft);
    connect(m_button, &QPushButton::clicked, this, [this] { m_fields.isEmpty() ? keepInFiles() : store(); });
    hide();
}

QString MissingSecretsCard::purposeOf(const ClusterFile &file, const SecretReference &secret)
{
    const auto isOf = [&secret](const std::optional<Login> &login) { return login && login->password == secret; };
    const auto useIn = [&](const auto &owner, const QString &product) {
        return owner.token == secret                         ? tr("The %1 token").arg(words::product(product))
               : isOf(owner.login)                           ? tr("The password of %1").arg(owner.login->user)
               : owner.gossip && owner.gossip->key == secret ? tr("The gossip key")
                                                             : QString();
    };
    if (QString use = useIn(file, file.product); !use.isEmpty())
        return use;
    for (const Node &node : file.nodes) {
        if (const QString use = useIn(node, node.product.isEmpty() ? file.product : node.product); !use.isEmpty())
            return u"%1 (%2)"_s.arg(use, node.name);
    }
    if (isOf(file.database.login))
        return tr("The database password");
    if (isOf(file.proxy.login))
        return tr("The password for the proxy's statistics");
    if (secretsOfPrometheus(file).contains(secret))
        return tr("The secret for Prometheus");
    for (const AlertChannel &channel : channelsOf(file)) {
        if (isOf(channel.login))
            return tr("The mail server's password");
        if (clientIdentityOf(channel.tls) == secret)
            return tr("The key of the client certificate");
        if (channel.key == secret)
            return tr("The PagerDuty key");
        if (channel.url == secret)
            return tr("The URL for alerts: %1").arg(ChannelForm::kindTitle(channel.kind));
    }
    for (const GenericProbe &probe : file.probes) {
        for (const auto &[header, value] : probe.headers.asKeyValueRange()) {
            if (value.secret == secret)
                return tr("The header %1 of the probe %2").arg(header, probe.name);
        }
    }
    for (int i = 0; i < file.targetCount(); ++i) {
        const TargetSettings target = file.settings(TargetId{i});
        if (target.healthToken == secret)
            return tr("The token for health checks");
        if (clientIdentityOf(target.tls) == secret)
            return tr("The key of the client certificate");
    }
    return secret.name;
}

void MissingSecretsCard::showCluster(ClusterKey cluster, const ClusterFile &file)
{
    QStringList missing = m_inMemory = m_secrets.names(cluster);
    m_inMemory.removeIf([this](const QString &name) { return !m_secrets.vault().canKeepInFile(name); });
    missing.removeIf([this](const QString &name) { return !m_secrets.vault().lacks(name); });
    for (const QString &name : m_fields.keys()) {
        if (!missing.contains(name))
            m_form->removeRow(m_fields.take(name));
    }
    const bool asks = !missing.isEmpty();
    titleLabel()->setText(asks ? tr("Missing secrets") : tr("Secrets in memory"));
    m_text->setText(
        asks ? tr("This cluster needs secrets that are not in your keychain.")
             : tr("No keychain holds them, so you must enter them after each start, and commands cannot "
                  "use them. Private files avoid that. They are not encrypted, but only you can read them."));
    m_button->setText(asks ? tr("Store") : tr("Keep in Private Files"));
    setButtonRole(m_button, asks ? ButtonRole::Primary : ButtonRole::Plain);
    setVisible(asks || !m_inMemory.isEmpty());
    for (const QString &name : std::as_const(missing)) {
        if (m_fields.contains(name))
            continue;
        auto *field = m_fields[name] = new QLineEdit;
        field->setEchoMode(QLineEdit::Password);
        field->setPlaceholderText(plainText(name)); // tells two of a kind apart
        auto *label = new QLabel(plainText(purposeOf(file, {SecretReference::Kind::Keychain, name}), 80));
        label->setTextFormat(Qt::PlainText);
        field->setAccessibleName(label->text());
        m_form->addRow(label, field);
        connect(field, &QLineEdit::returnPressed, this, &MissingSecretsCard::store);
    }
}

void MissingSecretsCard::keepInFiles()
{
    m_status->hide();
    for (const QString &name : std::as_const(m_inMemory)) {
        if (const Result<void> kept = m_secrets.vault().keepInFile(name); !kept) {
            m_status->show();
            speech::setStatus(*m_status, tr("Not stored: %1").arg(plainText(kept.error().message, 300)));
        }
    }
}

void MissingSecretsCard::store()
{
    for (const auto &[name, field] : m_fields.asKeyValueRange()) {
        // A key has line breaks within, and a password may end in a space.
        QByteArray typed = field->text().toUtf8();
        while (typed.endsWith('\n') || typed.endsWith('\r'))
            typed.chop(1);
        if (typed.isEmpty())
            continue;
        m_status->setTextOrHide(tr("Waiting for the keychain…"));
        m_secrets.vault().write(
            name, Secret(typed), [status = QPointer(m_status)](const Result<SecretVault::Place> &place) {
                if (!status)
                    return;
                status->setVisible(!place);
                if (!place)
                    speech::setStatus(*status, tr("Not stored: %1").arg(plainText(place.error().message, 300)));
            });
    }
}

} // namespace rollcall
