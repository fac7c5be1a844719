// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/ClusterFile.h"
#include "health/model/TargetFacts.h"

#include <span>

namespace rollcall {

/// One node's configuration, and what else its comparison needs.
struct NodeConfig
{
    const ConfigFact *config = nullptr; ///< null: not read
    QStringList names;                  ///< and addresses, that it is known by
    QString hash = {};                  ///< as the cluster lists it; empty: unknown
    TimePoint readAt = {};
    TimePoint changedAt = TimePoint::min(); ///< when a reading last differed from the one before

    /// `listed`: the host name and the address that its peers know.
    static NodeConfig of(const TargetSettings &node, const TargetFacts &facts, const QStringList &listed,
                         const QString &hash);
};

/// How the settings of peers differ. All lists of paths are sorted.
struct ConfigDifference
{
    QStringList keys;           ///< dotted paths of the values that differ
    QStringList own;            ///< paths that differ only as each node's own addresses and folders do
    QStringList ownInHash;      ///< of those, the ones that go with the hashes, and so may explain different ones
    bool hasUnreadable = false; ///< some values are hidden from the token, so they may differ as well
    QList<int> variants;        ///< for each node, a number from 1 that those with equal `keys` share; 0: not read
};

/// The one comparison of peers' settings. Nodes that were not read are left out.
ConfigDifference compareNodeConfigs(std::span<const NodeConfig> nodes);
/// Whether a node was last read before another one changed. A change of all nodes would then look like a difference.
bool isAnyReadingOutdated(std::span<const NodeConfig> nodes);

/// Remembers the last comparison of each group of peers, because the rules run far more often than settings change.
class ConfigComparisons
{
public:
    /// While a reading is outdated, the earlier result stands, or none.
    ConfigDifference of(const std::vector<TargetId> &nodes, std::span<const NodeConfig> configs);

private:
    struct Compared
    {
        std::vector<TargetId> nodes;
        std::vector<std::tuple<bool, TimePoint, QStringList, QString>> inputs;
        ConfigDifference difference;
    };
    std::map<TargetId, Compared> m_groups; ///< by their first node
};

/// Before Mattermost 12.1, a node keeps listing the hash that its configuration had when it started.
bool listsHashOfStart(const QString &version);

/// The settings by which a node is addressed. Any value of them is its own.
const QStringList &identitySettings();

/// Whether the server replaced the value with asterisks.
bool isMasked(const ConfigFact &config, const QString &path);

/// Whether a setting usually differs from node to node: a listen address, a host name, a folder.
bool isOwnByNature(const QString &path);

/// The same paths with those last that usually differ from node to node.
QStringList tellingFirst(QStringList paths);

/// Whether the value is no text. Its digest is that of the value in JSON, where a text has quotes.
bool isLiteral(const ConfigFact &config, const QString &path);

} // namespace rollcall
