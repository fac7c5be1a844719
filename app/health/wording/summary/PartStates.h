// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"

namespace rollcall {

struct PartKind;

/// Something that the nodes need, as they show it.
struct PartState
{
    const PartKind *type = nullptr;
    QString kind;     ///< as in reports: `cache`
    QString instance; ///< tells those of one type apart: a server, a plugin, a storage; may be empty
    QString address;  ///< a host or a folder; empty: unknown
    TargetId target;  ///< valid if Rollcall asks it itself: the proxy, a database server
    State state = State::Unknown;
    std::vector<TargetId> working; ///< the nodes that were seen to use it
    std::vector<TargetId> failing; ///< while the state is ok, these have only their own link to blame
    std::vector<Finding> findings; ///< that speak of it
};

/// Those that were read last from any node; null if none were.
const ConfigFact *settingsOf(const ClusterState &state);

/// In the order of the board. Judged by the confirmed findings.
std::vector<PartState> partsOf(const ClusterState &state);
QJsonArray toJson(const std::vector<PartState> &parts);

/// The same for a part in every state of its cluster.
QString partKey(const PartState &part);
/// A word or two, safe to display: `S3`, `Mail`, `db1`.
QString partLabel(const PartState &part, const Wording &wording = {});
/// What is known of it besides its findings, in sentences: its address, who reaches it, why it is unknown.
QStringList partFacts(const ClusterState &state, const PartState &part, const Wording &wording = {});

} // namespace rollcall
