// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Gate.h"

namespace rollcall::gates {

// What the judges of all kinds share; evaluateGate() is what others call.

/// What one node says to a gate. Nodes that say the same are named in one sentence: `{nodes}`.
struct NodeResult
{
    GateResult::Verdict verdict = GateResult::Verdict::Unknown;
    const char *one = nullptr;  ///< English, of one node
    const char *many = nullptr; ///< of several
    QJsonObject values = {};
    std::optional<TimePoint> at = {};
    bool isForPerson = false;
};

class Judging
{
public:
    Judging(const Gate &gate, const ClusterState &state, const GateContext &context);

    const Gate &gate;
    const ClusterState &state;
    const GateContext &context;
    /// Those of the gate, in its order; null: the file has no such node.
    std::vector<const TargetState *> nodes;
    const TargetState *proxy = nullptr; ///< null: the file has none

    /// Nodes that answer now and are none of the gate's.
    std::vector<const TargetState *> livePeers(const TargetState &node) const;
    /// Whether something seen at that moment counts: after the step began, and not too long ago for this target.
    bool counts(const TargetState &target, TimePoint at, const QString &probe = {}) const;
    template <class T>
    const Known<T> *fresh(const TargetState &target, const Boxed<Known<T>> &known) const
    {
        return known && known->isCurrent && counts(target, known->at, known->probe) ? &*known : nullptr;
    }
    /// The last exchange of those that say whether its url answers, if it counts.
    const Outcome *lastExchange(const TargetState &target) const;

    /// The worst of what the nodes say, and the oldest answer behind it.
    GateResult together(const std::vector<NodeResult> &results) const;
    GateResult eachNode(NodeResult (*judge)(const Judging &, const TargetState &)) const;
};

GateResult result(GateResult::Verdict verdict, const char *text, QJsonObject values = {},
                  std::optional<TimePoint> at = {}, bool isForPerson = false);
/// The most exact version that the node has reported; empty if none.
QString releaseOf(const TargetState &node);
/// Whether the product made the answer, and not a proxy: only then it says which version it is.
bool isFromNode(const TargetState &target, const Outcome &outcome);
QString digestOf(const ConfigFact &config);
QString nameOf(const TargetState &target);
QStringList namesOf(const std::vector<const TargetState *> &targets);

// One for each kind.
NodeResult stopped(const Judging &judging, const TargetState &node);
NodeResult restarted(const Judging &judging, const TargetState &node);
NodeResult healthy(const Judging &judging, const TargetState &node);
NodeResult version(const Judging &judging, const TargetState &node);
NodeResult goroutines(const Judging &judging, const TargetState &node);
NodeResult drained(const Judging &judging, const TargetState &node);
NodeResult clock(const Judging &judging, const TargetState &node);
NodeResult configurationChanged(const Judging &judging, const TargetState &node);
NodeResult pluginSwitched(const Judging &judging, const TargetState &node);
NodeResult inCluster(const Judging &judging, const TargetState &node);
NodeResult leftCluster(const Judging &judging, const TargetState &node);
GateResult sameConfiguration(const Judging &judging);
GateResult migrations(const Judging &judging);
GateResult safeToStart(const Judging &judging);
GateResult backgroundMigrations(const Judging &judging);
/// Whether the target's list of them is still to come.
bool awaitsBackgroundMigrations(const Judging &judging, const TargetState &target);
GateResult outOfProxy(const Judging &judging);
GateResult inProxy(const Judging &judging);
GateResult proxyDown(const Judging &judging);
GateResult proxyUp(const Judging &judging);
GateResult usersServed(const Judging &judging);
GateResult stated(const Judging &judging);
GateResult ofDatabase(const Judging &judging);
GateResult noOpenTransactions(const Judging &judging);
GateResult ofWorkload(const Judging &judging);
/// A plan cannot know the names of future pods. It names the workload, which stands for those that are not leaving.
Gate withPresentPods(Gate gate, const ClusterState &state);
/// Compares the old primary's last checkpoint, from a person's proof, with what the replica has replayed.
GateResult replayedToTheEnd(const Judging &judging);

/// In the product's database; null if there is none.
const DatabaseFact::Session *oldestTransaction(const DatabaseFact &status);

/// How many fresh connections have to miss a node until it is out: 20, or more where there are many nodes.
int connectionsWanted(const ClusterState &state);

} // namespace rollcall::gates
