// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ChannelTest.h"
#include "cluster/ExtraSettings.h"
#include "ui/models/ClusterHandle.h"
#include "ui/widgets/SettingRows.h"
#include <QPushButton>

namespace rollcall {

class ChannelForm;
class ClusterChange;
class ClusterSecrets;
class CommandTestLabel;
class Notifications;
class Prompts;

/// The alert channels of one cluster: lists, adds, tests and removes them.
class ChannelSettings final : public SettingRows
{
    Q_OBJECT

public:
    /// `notifications` may be null.
    ChannelSettings(const Theme &theme, OpenClusters &clusters, Prompts &prompts, ClusterSecrets &keychain,
                    Notifications *notifications);

    /// Asks for the first channel if there is none.
    void showCluster(ClusterKey cluster);
    /// Such as `Chat to chat.example.com, critical problems only`. `place` may be empty.
    static QString summaryOf(const AlertChannel &channel, const QString &place);

private:
    ClusterAlerts *alerts() const;
    void refresh();
    void list();
    void name(std::size_t index, QLabel &label) const;
    void add();
    void remove(const AlertChannel &channel);
    void test();
    void send(std::size_t index, bool pages);
    void confirmPaging(const AlertChannel &channel);
    Result<void> edit(ClusterKey cluster, const std::function<void(ClusterChange &)> &apply);

    OpenClusters &m_clusters;
    Prompts &m_prompts;
    ClusterSecrets &m_keychain;
    ClusterHandle m_cluster{m_clusters};
    std::vector<AlertChannel> m_channels;
    std::vector<Label *> m_results; ///< one for each channel
    std::vector<std::unique_ptr<ChannelTest>> m_tests;
    std::vector<std::unique_ptr<ChannelSecrets>> m_secrets; ///< one for each channel, to show its host
    ChannelForm *m_form = nullptr;
    Label *m_hint;
    Label *m_troubles;
    QPushButton *m_add;
    QPushButton *m_test;
    SettingRows *m_list = nullptr;
    CommandTestLabel *m_command = nullptr;
};

} // namespace rollcall
