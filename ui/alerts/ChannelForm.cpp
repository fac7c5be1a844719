// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/alerts/ChannelForm.h"
#include "alerts/AlertText.h"
#include "alerts/ClusterAlerts.h"
#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "cluster/MailForms.h"
#include "secrets/SecretVault.h"
#include "ui/dialogs/DialogLayout.h"
#include "ui/models/setup/ClusterDraft.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"
#include <QPointer>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

struct ChannelKindRow
{
    QLatin1StringView kind;
    const char *title;
    const char *hint;
    QLatin1StringView example;
};

constexpr std::array ChannelKindRows{
    ChannelKindRow{
        "chat"_L1, QT_TRANSLATE_NOOP("rollcall::ChannelForm", "Chat"),
        QT_TRANSLATE_NOOP("rollcall::ChannelForm",
                          "Paste the URL of an incoming webhook of Mattermost, Slack, Rocket.Chat, Teams or Discord."),
        "https://chat.example.com/hooks/KEY"_L1},
    ChannelKindRow{"email"_L1,
                   QT_TRANSLATE_NOOP("rollcall::ChannelForm", "E-mail"),
                   QT_TRANSLATE_NOOP("rollcall::ChannelForm", "The login is optional, and is only sent over TLS."),
                   {}},
    ChannelKindRow{"webhook"_L1, QT_TRANSLATE_NOOP("rollcall::ChannelForm", "JSON webhook"),
                   QT_TRANSLATE_NOOP("rollcall::ChannelForm", "Each problem is posted to this URL as JSON."),
                   "https://example.com/alerts"_L1},
    ChannelKindRow{
        "pagerduty"_L1, "PagerDuty",
        QT_TRANSLATE_NOOP(
            "rollcall::ChannelForm",
            "Paste the integration key of a service that uses the Events API v2. A test opens a real incident."),
        "0123456789abcdef0123456789abcdef"_L1},
    ChannelKindRow{"apprise"_L1, QT_TRANSLATE_NOOP("rollcall::ChannelForm", "Other service (Apprise)"),
                   QT_TRANSLATE_NOOP("rollcall::ChannelForm",
                                     "For ntfy, Telegram and more. The apprise command must be installed."),
                   "ntfys://ntfy.example.com/TOPIC"_L1},
    ChannelKindRow{
        "heartbeat"_L1, QT_TRANSLATE_NOOP("rollcall::ChannelForm", "Heartbeat"),
        QT_TRANSLATE_NOOP("rollcall::ChannelForm",
                          "This URL is requested every minute, so that its service can tell you when Rollcall stops."),
        "https://example.com/ping/KEY"_L1},
};

} // namespace

ChannelForm::ChannelForm(const Theme &theme, AlertMeans means, ClusterFile file, SecretVault &vault, Save save,
                         QWidget *parent)
    : QWidget(parent),
      m_means(std::move(means)),
      m_file(std::move(file)),
      m_vault(vault),
      m_save(std::move(save)),
      m_entry{SecretReference::Kind::Keychain, ClusterDraft(m_file.toJson()).newKeychainName(u"alerts"_s)}
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme.unit());
    makeForm(theme);
    column->addLayout(m_form);
    column->addWidget(m_hint = new Label(theme, Label::Role::Caption));
    column->addWidget(m_warning = new Label(theme, Label::Role::Body, ClusterAlerts::ownClusterWarning()));
    m_warning->setObjectName(u"warning"_s);
    m_warning->setTone(Tone::Warning);
    column->addWidget(m_status = new Label(theme));
    m_status->setObjectName(u"status"_s);
    column->addLayout(makeButtons());
    connect(m_kind, &QComboBox::currentIndexChanged, this, &ChannelForm::showKind);
    connect(m_url, &QLineEdit::textChanged, this, &ChannelForm::showKind);
    showKind();
}

QString ChannelForm::kindTitle(const QString &kind)
{
    for (const ChannelKindRow &row : ChannelKindRows) {
        if (row.kind == kind)
            return tr(row.title);
    }
    return kind;
}

void ChannelForm::showReceipt(Label &label, const AlertReceipt &receipt)
{
    label.setTone(receipt.isAccepted ? Tone::Ok : Tone::Critical);
    label.show();
    speech::setStatus(
        label, (receipt.isAccepted ? tr("The test was accepted: %1") : tr("The test failed: %1")).arg(receipt.answer));
}

void ChannelForm::makeForm(const Theme &theme)
{
    m_form = newDialogForm(theme);
    const auto add = [this](const QString &label, const QString &name, const QString &hint) {
        auto *field = new QLineEdit(this);
        field->setObjectName(name);
        field->setPlaceholderText(hint);
        m_form->addRow(label, field);
        connect(field, &QLineEdit::returnPressed, this, &ChannelForm::test);
        return field;
    };
    m_form->addRow(tr("Kind"), m_kind = new QComboBox(this));
    m_kind->setObjectName(u"kind"_s);
    m_kind->setAccessibleName(tr("Kind"));
    for (const ChannelKindRow &row : ChannelKindRows) {
        if (row.kind != "heartbeat"_L1 || !m_file.extras->heartbeat)
            m_kind->addItem(tr(row.title));
    }
    m_url = add(tr("URL"), u"url"_s, {});
    m_url->setEchoMode(QLineEdit::Password);
    m_server = add(tr("Mail server"), u"server"_s, u"smtp://mail.example.com:587"_s);
    m_from = add(tr("Sender"), u"from"_s, u"rollcall@example.com"_s);
    m_to = add(tr("Recipients"), u"to"_s, u"ops@example.com, oncall@example.com"_s);
    m_user = add(tr("User"), u"user"_s, {});
    m_password = add(tr("Password"), u"password"_s, {});
    m_password->setEchoMode(QLineEdit::Password);
    m_form->addRow(tr("Send for"), m_severity = new QComboBox(this));
    m_severity->setAccessibleName(tr("Send for"));
    m_severity->addItem(tr("Warnings and critical problems"), u"warning"_s);
    m_severity->addItem(tr("Critical problems only"), u"critical"_s);
}

QLayout *ChannelForm::makeButtons()
{
    auto *buttons = new WrapLayout;
    buttons->setSpacing(layout()->spacing());
    QPushButton *send = newButton(tr("Test and Add"), u"test"_s, ButtonRole::Primary);
    buttons->addWidget(send);
    buttons->addWidget(m_add = newButton(tr("Add Untested"), u"add"_s));
    buttons->addStretch();
    connect(send, &QPushButton::clicked, this, &ChannelForm::test);
    connect(m_add, &QPushButton::clicked, this, [this] {
        m_call.reset();
        store(entered());
    });
    return buttons;
}

void ChannelForm::showKind()
{
    const ChannelKindRow &row = ChannelKindRows.at(std::size_t(m_kind->currentIndex()));
    const ChannelAccess access = entered();
    for (QLineEdit *field : {m_url, m_server, m_from, m_to, m_user, m_password})
        m_form->setRowVisible(field, access.channel.isMail() == (field != m_url));
    m_form->setRowVisible(m_severity, row.kind != "heartbeat"_L1);
    static_cast<QLabel *>(m_form->labelForField(m_url))
        ->setText(access.channel.isPager() ? tr("Integration key") : tr("URL"));
    m_url->setPlaceholderText(row.example);
    m_hint->setText(tr(row.hint) + u' ' + tr("Secrets go into the keychain, never into the file."));
    m_warning->setVisible(access.isOn(m_file));
    m_call.reset();
    m_status->hide();
}

ChannelAccess ChannelForm::entered() const
{
    ChannelAccess access{{}, m_file.httpProxy};
    AlertChannel &channel = access.channel;
    channel.kind = ChannelKindRows.at(std::size_t(m_kind->currentIndex())).kind;
    channel.minSeverity = m_severity->currentData().toString();
    if (!channel.isMail()) {
        (channel.isPager() ? channel.key : channel.url) = m_entry;
        (channel.isPager() ? access.key : access.url) = Secret(m_url->text().trimmed().toUtf8());
        return access;
    }
    QString server = m_server->text().trimmed();
    if (!server.contains("://"_L1))
        server.prepend(server.endsWith(":465"_L1) ? "smtps://"_L1 : "smtp://"_L1);
    channel.server = QUrl(server);
    channel.from = m_from->text().trimmed();
    channel.to = m_to->text().replace(u',', u' ').replace(u';', u' ').split(u' ', Qt::SkipEmptyParts);
    if (const QString user = m_user->text().trimmed(); !user.isEmpty())
        channel.login = Login{user, m_entry};
    access.password = Secret(m_password->text().toUtf8());
    return access;
}

bool ChannelForm::check(const ChannelAccess &access)
{
    const AlertChannel &channel = access.channel;
    const auto expect = [this](QLineEdit *field) {
        return refuse(tr("Enter something like %1").arg(field->placeholderText()), field);
    };
    if (channel.isPager())
        return (!access.key.isEmpty() && !access.key.reveal().contains('/')) || expect(m_url);
    if (!channel.isMail())
        return access.hasUsableUrl() || expect(m_url);
    if (!isMailServer(channel.server.toString()))
        return expect(m_server);
    if (!isMailAddress(channel.from))
        return expect(m_from);
    if (channel.to.isEmpty() || !std::ranges::all_of(channel.to, isMailAddress))
        return expect(m_to);
    return channel.login.has_value() != access.password.isEmpty() ||
           refuse(tr("Enter both user and password, or neither."), m_user);
}

bool ChannelForm::refuse(const QString &text, QWidget *field)
{
    m_isStoring = false;
    m_receipt = {};
    field->setFocus();
    m_status->setTone(Tone::Critical);
    m_status->show();
    speech::setStatus(*m_status, plainText(text, 400));
    return false;
}

void ChannelForm::test()
{
    const ChannelAccess access = entered();
    if (m_isStoring || !check(access))
        return;
    m_status->setTone({});
    m_status->setTextOrHide(tr("Sending…"));
    m_call = std::make_unique<AlertCall>(m_means, access, testAlert(m_file.name, m_means.clock.utc()),
                                         [this, access](const AlertReceipt &receipt) {
                                             showReceipt(*m_status, m_receipt = receipt);
                                             if (receipt.isAccepted)
                                                 store(access);
                                         });
}

void ChannelForm::store(const ChannelAccess &access)
{
    if (m_isStoring || !check(access))
        return;
    const Secret &secret = access.channel.isMail()    ? access.password
                           : access.channel.isPager() ? access.key
                                                      : access.url;
    if (secret.isEmpty()) {
        finish(access.channel);
        return;
    }
    m_isStoring = true;
    m_status->setTone({});
    m_status->setTextOrHide(tr("Waiting for the keychain…"));
    m_vault.write(m_entry.name, secret,
                  [self = QPointer(this), vault = &m_vault, name = m_entry.name,
                   channel = access.channel](const Result<SecretVault::Place> &place) {
                      const bool isOpen = self && !self->isHidden();
                      if (place && !(isOpen && self->finish(channel)))
                          vault->remove(name, [](const Result<void> &) {});
                      else if (!place && isOpen)
                          self->refuse(tr("Not stored: %1").arg(place.error().message), self->m_add);
                  });
}

bool ChannelForm::finish(const AlertChannel &channel)
{
    if (const Result<void> saved = m_save(channel); !saved)
        return refuse(tr("Not stored: %1").arg(saved.error().message), m_add);
    Q_EMIT added(channel, m_receipt);
    return true;
}

} // namespace rollcall
