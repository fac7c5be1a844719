// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/UpgradeData.h"
#include "health/model/ClusterState.h"

namespace rollcall {

/// What is known of a cluster, by name, as text. What is not there is not known. Settings go by their dotted path
/// (`SqlSettings.DriverName`); besides there are
///  - `edition`: `enterprise` or `team`; `licensed`: `true` or `false`; `licence`: its short name
///  - `replicas`, `gossip`: `true` or `false`; `nodes`: `one` or `several`
///  - `plugin.ID`: `on` or `off`; `plugins`: `listed`, if all others are off
///  - for GitLab, those of learnPackage()
///  - `PostgreSQL`: its major version; `PostgreSQL.version`; `database`: `local`, if it is on a node's host
///  - `PostgreSQL.source`: `dump`, if only a trial's backup tells the version
///  - `containers`, `omnibus`: `true` or `false`; `system`: `linux`; `glibc.version`: the oldest of all nodes
///  - `canary.account`: `bot`, `person` or `none`
///  - `installation`: `existing`
using ClusterFacts = QMap<QString, QString>;

/// Whether something concerns this cluster.
enum class Relevance {
    Applies,
    Asked, ///< nobody but a person can tell
    None,
};
Relevance relevanceOf(const Condition &condition, const ClusterFacts &facts);

/// What an upgrade is planned from.
struct PlanInput
{
    enum class Way {
        Rolling, ///< some nodes go on serving, so that two versions run together
        Interruption,
    };
    enum class Strategy {
        OneAtATime,
        AllButOne, ///< the others together, then the one that kept serving
    };
    struct Node
    {
        QString name;
        std::optional<Version> version; ///< absent: not known now, or no release
        bool operator==(const Node &) const = default;
    };

    QString cluster; ///< its name
    QString product;
    std::vector<Node> nodes;
    Version to;
    Way way = Way::Rolling;
    Strategy strategy = Strategy::OneAtATime;
    ClusterFacts facts;
    /// Settings that are being changed on the way: they differ among the nodes, or the procedure changes them.
    QStringList changedSettings;
    QDate today; ///< invalid: not known; for what is no longer supported
    bool allowsUnknownMajor = false;
};

/// All that the cluster tells of itself. What was wanted (`to`, `way`, `strategy`) is for the caller to fill in.
/// Of a cluster with several products only the nodes of the cluster's own product count.
PlanInput fromCluster(const ClusterState &state);

/// The release in what a node calls its version: `18.1.1-ee` is 18.1.1, `8.13.0-pre` is none.
std::optional<Version> releaseIn(const QString &text);

} // namespace rollcall
