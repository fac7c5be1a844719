// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/alerts/ChannelSettings.h"
#include "alerts/ClusterAlerts.h"
#include "base/PlainText.h"
#include "secrets/SecretVault.h"
#include "trust/ChannelAgreements.h"
#include "ui/Prompts.h"
#include "ui/alerts/ChannelDialog.h"
#include "ui/alerts/CommandTestLabel.h"
#include "ui/parts/ButtonRole.h"

using namespace Qt::StringLiterals;

namespace rollcall {

ChannelSettings::ChannelSettings(const Theme &theme, OpenClusters &clusters, Prompts &prompts, SecretVault &vault,
                                 Notifications *notifications)
    : SettingRows(theme),
      m_clusters(clusters),
      m_prompts(prompts),
      m_vault(vault),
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
        file ? tr("Get a message in chat, by e-mail or on your phone when %1 has a problem. Quiet hours do not apply.")
                   .arg(plainText(file->name, 60))
             : tr("Channels are saved in a cluster file. Choose one of your own clusters to add one."));
    m_troubles->setTextOrHide(sender ? sender->troubles().join(u'\n') : QString());
    const std::vector<AlertChannel> channels = file ? channelsOf(*file) : std::vector<AlertChannel>();
    m_add->setEnabled(sender != nullptr);
    m_test->setEnabled(!channels.empty());
    if (std::exchange(m_channels, channels) != channels)
        list();
}

void ChannelSettings::list()
{
    m_tests.clear();
    m_results.clear();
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
        m_list->addRow(new QLabel(ChannelDialog::kindTitle(channel.kind)), {button});
        setTabOrder(std::exchange(previous, button), button);
        QStringList facts{plainText(channelPlace(channel))};
        if (channel.minSeverity == "critical"_L1)
            facts << tr("Critical problems only");
        if (std::ranges::any_of(secretsOfChannel(channel),
                                [this](const auto &secret) { return m_vault.isInMemory(secret.name); }))
            facts << tr("Without a keychain, its secret is kept only until Rollcall quits");
        m_list->addHint({}, facts.join(u" · "_s));
        m_results.push_back(m_list->addHint(u"channelResult"_s));
        m_results.back()->hide();
    }
}

void ChannelSettings::add()
{
    const ClusterAlerts *sender = alerts();
    if (!sender)
        return;
    const auto save = [this, cluster = m_cluster](const AlertChannel &channel) {
        return edit(cluster, [&channel](ClusterFile &file) {
            if (channel.kind == "heartbeat"_L1)
                file.heartbeat = HeartbeatSettings{channel.url};
            else
                file.notify.push_back(channel);
        });
    };
    (new ChannelDialog(m_theme, sender->means(), *m_clusters.state(m_cluster)->file, m_vault, save, this))->open();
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
        const Result<void> done = edit(cluster, [&channel](ClusterFile &file) {
            std::erase(file.notify, channel);
            if (channel.kind == "heartbeat"_L1)
                file.heartbeat.reset();
        });
        if (!done)
            m_prompts.showError(this, tr("Remove the channel"), done.error().message, {});
    });
}

void ChannelSettings::test()
{
    m_tests.clear();
    const ClusterAlerts *sender = alerts();
    for (std::size_t i = 0; sender && i < m_channels.size(); ++i) {
        Label *result = m_results[i];
        result->setTone({});
        result->setTextOrHide(tr("Sending…"));
        m_tests.push_back(std::make_unique<ChannelTest>(
            sender->means(), *m_clusters.state(m_cluster)->file, m_channels[i],
            [result](const AlertReceipt &receipt) { ChannelDialog::showReceipt(*result, receipt); }));
    }
    if (m_command)
        m_command->run(m_cluster);
}

Result<void> ChannelSettings::edit(ClusterKey cluster, const std::function<void(ClusterFile &)> &change)
{
    const QString path = m_clusters.contains(cluster) ? m_clusters.path(cluster) : QString();
    const Result<ClusterFile> before = ClusterFile::load(path);
    if (!before)
        return before.error();
    ClusterFile file = before.value();
    change(file);
    if (Result<void> saved = file.save(path); !saved)
        return saved;
    const Result<void> kept = m_clusters.agreeToOwnChange(path, before.value());
    Q_UNUSED(kept) // on failure, the user is asked to agree again
    return m_clusters.reload(cluster);
}

} // namespace rollcall
