// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ChannelTest.h"
#include "ui/models/ClusterHandle.h"
#include "ui/widgets/SettingRows.h"
#include <QPushButton>

namespace rollcall {

class CommandTestLabel;
class Notifications;
class Prompts;
class SecretVault;

/// The alert channels of one cluster: lists, adds, tests and removes them.
class ChannelSettings final : public SettingRows
{
    Q_OBJECT

public:
    /// `notifications` may be null.
    ChannelSettings(const Theme &theme, OpenClusters &clusters, Prompts &prompts, SecretVault &vault,
                    Notifications *notifications);

    void showCluster(ClusterKey cluster);

private:
    ClusterAlerts *alerts() const;
    void refresh();
    void list();
    void add();
    void remove(const AlertChannel &channel);
    void test();
    Result<void> edit(ClusterKey cluster, const std::function<void(ClusterFile &)> &change);

    OpenClusters &m_clusters;
    Prompts &m_prompts;
    SecretVault &m_vault;
    ClusterHandle m_cluster{m_clusters};
    std::vector<AlertChannel> m_channels;
    std::vector<Label *> m_results; ///< one for each channel
    std::vector<std::unique_ptr<ChannelTest>> m_tests;
    Label *m_hint;
    Label *m_troubles;
    QPushButton *m_add;
    QPushButton *m_test;
    SettingRows *m_list = nullptr;
    CommandTestLabel *m_command = nullptr;
};

} // namespace rollcall
