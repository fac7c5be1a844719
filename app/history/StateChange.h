// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

class Redaction;

/// A change of a cluster's state, as kept in a recording for 90 days. Holds as much of the snapshot as its wording
/// needs, so that it can be worded again in any language.
struct StateChange
{
    QDateTime utc;
    QDateTime startedAt;         ///< when that watch started
    std::optional<State> before; ///< absent: the first state of that watch
    /// Never null. Its file contains only the names of the nodes.
    ClusterStatePtr state;
    QString verdict; ///< the English sentence at the time
    /// Whether the verdict can be worded again from `state`. Old recordings only have the findings.
    bool isWhole = true;

    /// The number of nodes in that state, without the proxy.
    int nodesIn(State state) const;
};

/// The snapshot in its stored form, with all secrets removed.
QByteArray outlineToBytes(const ClusterState &state, const Redaction &redaction);
/// Reads the output of outlineToBytes(), one change after the other. Targets that do not differ from one change to the
/// next share one object; otherwise a thousand changes of a thousand nodes would take gigabytes.
class OutlineReader
{
public:
    /// Accepts any bytes and skips what it does not understand. Sets `state` and `isWhole` of the change.
    void read(const QByteArray &json, State state, StateChange &change);

private:
    std::vector<std::map<QByteArray, TargetStatePtr>> m_known; ///< by position of the target, then by its JSON
};

/// Exports as CSV with one line for each change, and as JSON. Codes and texts are in English, as in all exports.
QByteArray toCsv(const std::vector<StateChange> &changes);
QByteArray toJson(const std::vector<StateChange> &changes, const QString &cluster);

} // namespace rollcall
