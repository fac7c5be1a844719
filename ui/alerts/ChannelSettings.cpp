// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/alerts/ChannelSettings.h"
#include "alerts/ClusterAlerts.h"
#include "base/PlainText.h"
#include "cluster/ExtraSettings.h"
#include "secrets/SecretVault.h"
#include "trust/ChannelAgreements.h"
#include "ui/Prompts.h"
#include "ui/alerts/ChannelForm.h"
#include "ui/alerts/CommandTestLabel.h"
#include "ui/models/setup/ClusterChange.h"
#include "ui/widgets/ButtonRole.h"

using namespace Qt::StringLiterals;

namespace rollcall {

ChannelSettings::ChannelSettings(const Theme &theme, OpenClusters &clusters, Prompts &prompts, ClusterSecrets &keychain,
                                 Notifications *notifications)
    : SettingRows(theme),
      m_clusters(clusters),
      m_prompts(prompts),
      m_keychain(keychain),
      m_hint(addHint(u"channelsHint"_s)),
      m_troubles(addHint(u"channelTroubles"_s)),
      m_add(newButton(tr("Add Channel…"), u"addChannel"_s)),
      m_test(newButton(tr("Send a Test"), u"testChannels"_s))
{
    m_troubles->setTone(Tone::Warning);
    addRow(m_add, {m_test});
    if (notifications)
        addBelow(m_command = new CommandTestLabel(theme, *notifications));
    connect(m_add, &QPushButton::clicked, this, &ChannelSettings::add);
    connect(m_test, &QPushButton::clicked, this, &ChannelSettings::test);
    connect(&clusters, &OpenClusters::closed, this, &ChannelSettings::refresh);
    connect(&clusters, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key == m_cluster)
            refresh();
    });
}

void ChannelSettings::showCluster(ClusterKey cluster)
{
    m_cluster.set(cluster);
    refresh();
    if (m_channels.empty())
        add();
}

QString ChannelSettings::summaryOf(const AlertChannel &channel, const QString &place)
{
    QString text = ChannelForm::kindTitle(channel.kind);
    if (!place.isEmpty())
        text = tr("%1 to %2").arg(text, plainText(place, 100));
    if (channel.kind == "heartbeat"_L1)
        return text;
    return (channel.minSeverity == "critical"_L1 ? tr("%1, critical problems only") : tr("%1, warnings too")).arg(text);
}

void ChannelSettings::name(std::size_t index, QLabel &label) const
{
    const AlertChannel &channel = m_channels[index];
    const Result<ChannelAccess> access = m_secrets[index]->access();
    const QUrl address = access ? access.value().address() : QUrl();
    // In many of Apprise's URLs, the host is the secret.
    label.setText(summaryOf(channel, channel.isMail()               ? channel.to.join(u", ")
                                     : channel.kind == "apprise"_L1 ? address.scheme()
                                                                    : address.host()));
}

ClusterAlerts *ChannelSettings::alerts() const
{
    return m_cluster.isOpen() ? m_clusters.alerts(m_cluster) : nullptr;
}

void ChannelSettings::refresh()
{
    const ClusterAlerts *sender = alerts();
    const auto file = sender ? m_clusters.state(m_cluster)->file : nullptr;
    m_hint->setText(
        file && file->extras->recorder
            ? tr("While the recorder is seen to serve a channel, this window sends only what the recorder cannot see.")
            : tr("This window sends alerts for as long as it is open. Quiet hours do not apply."));
    m_troubles->setTextOrHide(sender ? sender->troubles().join(u'\n') : QString());
    const std::vector<AlertChannel> channels = file ? channelsOf(*file) : std::vector<AlertChannel>();
    m_add->parentWidget()->setVisible(!m_form || !channels.empty());
    m_add->setEnabled(sender != nullptr);
    m_test->setEnabled(!channels.empty());
    if (std::exchange(m_channels, channels) != channels)
        list();
}

void ChannelSettings::list()
{
    m_tests.clear();
    m_results.clear();
    m_secrets.clear();
    if (m_list) {
        m_list->hide();
        m_list->deleteLater();
    }
    addBelow(m_list = new SettingRows(m_theme, this));
    QWidget *previous = m_test;
    for (const AlertChannel &channel : m_channels) {
        QPushButton *button = newButton(tr("Remove"), u"removeChannel"_s, ButtonRole::Destructive);
        button->setAccessibleDescription(channelLabel(channel));
        connect(button, &QPushButton::clicked, this, [this, channel] { remove(channel); });
        auto *title = new Label(m_theme);
        title->setObjectName(u"channelName"_s);
        const auto rename = [this, index = m_secrets.size(), title] { name(index, *title); };
        m_secrets.push_back(
            std::make_unique<ChannelSecrets>(alerts()->means(), *m_cluster.state()->file, channel, rename));
        rename();
        if (channel.isPager()) {
            QPushButton *paging = newButton(tr("Test Paging…"), u"testPaging"_s);
            connect(paging, &QPushButton::clicked, this, [this, channel] { confirmPaging(channel); });
            m_list->addRow(title, {paging, button});
            setTabOrder(std::exchange(previous, paging), paging);
        } else {
            m_list->addRow(title, {button});
        }
        setTabOrder(std::exchange(previous, button), button);
        if (std::ranges::any_of(secretsOfChannel(channel),
                                [this](const auto &secret) { return m_keychain.vault().isInMemory(secret.name); }))
            m_list->addHint({}, tr("Without a keychain, its secret is kept only until Rollcall quits"));
        m_results.push_back(m_list->addHint(u"channelResult"_s));
        m_results.back()->hide();
    }
}

void ChannelSettings::add()
{
    const ClusterAlerts *sender = alerts();
    if (!sender || m_form)
        return;
    const auto save = [this, cluster = m_cluster](const AlertChannel &channel) {
        return edit(cluster, [&channel](ClusterChange &change) { change.draft().addChannel(channel); });
    };
    addBelow(m_form =
                 new ChannelForm(m_theme, sender->means(), *m_cluster.state()->file, m_keychain.vault(), save, this));
    connect(m_form, &ChannelForm::added, this, [this](const AlertChannel &channel, const AlertReceipt &receipt) {
        m_form->hide();
        std::exchange(m_form, nullptr)->deleteLater();
        refresh();
        m_add->setFocus();
        for (std::size_t i = 0; receipt.isAccepted && i < m_channels.size(); ++i) {
            if (m_channels[i] == channel || (channel.url && m_channels[i].url == channel.url))
                ChannelForm::showReceipt(*m_results[i], receipt);
        }
    });
    refresh();
    m_form->show();
    m_form->findChild<QLineEdit *>()->setFocus();
}

void ChannelSettings::remove(const AlertChannel &channel)
{
    const Prompts::Confirmation question{
        .title = tr("Remove the channel"),
        .text = tr("This window will send nothing more to %1. Restart any watch or recording service that is running. "
                   "The secret stays where it is stored.")
                    .arg(channelLabel(channel)),
        .confirm = tr("Remove"),
        .typed = {},
        .destroys = true};
    m_prompts.confirm(this, question, [this, cluster = m_cluster, channel] {
        m_add->setFocus();
        const Result<void> done = edit(cluster, [&channel](ClusterChange &change) {
            const std::vector<AlertChannel> &listed = change.before().value().extras->notify;
            for (std::size_t i = listed.size(); i-- > 0;) {
                if (listed[i] == channel)
                    change.draft().removeEntry(u"notify[%1]"_s.arg(i));
            }
            if (channel.kind == "heartbeat"_L1)
                change.draft().setValue(u"heartbeat"_s, QJsonValue::Undefined);
        });
        if (!done)
            m_prompts.showError(this, tr("Remove the channel"), done.error().message, {});
    });
}

void ChannelSettings::send(std::size_t index, bool pages)
{
    const ClusterAlerts *sender = alerts();
    if (!sender || index >= m_channels.size())
        return;
    Label *result = m_results[index];
    result->setTone({});
    result->setTextOrHide(tr("Sending…"));
    m_tests.push_back(std::make_unique<ChannelTest>(
        sender->means(), *m_clusters.state(m_cluster)->file, m_channels[index],
        [result](const AlertReceipt &receipt) { ChannelForm::showReceipt(*result, receipt); }, pages));
}

void ChannelSettings::confirmPaging(const AlertChannel &channel)
{
    const Prompts::Confirmation question{
        .title = tr("Send a critical test"),
        .text = tr("This pages whoever is on call. The incident stays open until you resolve it in PagerDuty."),
        .confirm = tr("Page Now"),
        .typed = {}};
    m_prompts.confirm(this, question, [this, channel] {
        send(std::size_t(std::ranges::find(m_channels, channel) - m_channels.begin()), true);
    });
}

void ChannelSettings::test()
{
    m_tests.clear();
    for (std::size_t i = 0; i < m_channels.size(); ++i)
        send(i, false);
    if (m_command)
        m_command->run(m_cluster);
}

Result<void> ChannelSettings::edit(ClusterKey cluster, const std::function<void(ClusterChange &)> &apply)
{
    ClusterChange change(m_clusters, m_keychain, cluster);
    if (!change.before())
        return change.before().error();
    apply(change);
    if (const Result<ClusterFile> after = change.after(); !after)
        return after.error();
    return change.write();
}

} // namespace rollcall
