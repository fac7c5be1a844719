// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/BundleFile.h"
#include "health/model/ClusterState.h"
#include "health/model/FileSettings.h"

namespace rollcall {

/// What a node runs and how it is configured. Empty or absent means unknown. May hold secrets.
struct NodeInventory
{
    QString name;
    QString product;
    QString role;
    QString hostname;
    QStringList addresses; ///< that its own settings may contain
    QString version;
    QString schema;
    QString configHash;
    std::optional<ConfigFact> config;
    FileSettings file; ///< for products that do not report their configuration
    /// Single settings that are known besides `config`, and safe to show.
    QMap<QString, QString> reported;
    std::optional<QMap<QString, PluginState>> plugins; ///< by id
    QJsonObject licence;

    bool hasSettings() const { return config || file.isRead; }
};

/// The nodes of one source, ready to be compared.
struct ClusterInventory
{
    std::vector<NodeInventory> nodes;
    bool sharesPlugins = false; ///< a support packet has one list for all nodes, and does not say which plugins failed
    bool isAnonymous = false;   ///< host names and addresses were replaced
    QStringList unread;         ///< files, each with the reason
};

/// The configuration is known only if the probe `config` has run.
ClusterInventory inventoryOf(const ClusterState &state);
/// Reads a bundle or a vendor's support packet. Blocks.
ClusterInventory inventoryOf(const BundleContent &content);

} // namespace rollcall
