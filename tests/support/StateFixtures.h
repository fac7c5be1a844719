// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "support/FakeClock.h"
#include "support/TestSecrets.h"
#include "watch/Watch.h"

#include <map>

namespace rollcall::test {

/// A cluster state built by hand, for testing models, pages and screenshots without an engine. It starts with healthy
/// nodes; the test then breaks what it is about.
class ClusterFixture
{
public:
    /// Creates `nodes` healthy Mattermost nodes app1, app2, … and optionally a proxy.
    ClusterFixture(const QString &name, int nodes, const FakeClock &clock, bool withProxy = true);

    ClusterFile file;
    std::vector<TargetState> targets;
    std::vector<Finding> findings;
    bool isOffline = false;
    bool isPaused = false;
    bool isFirstSweep = false;

    TargetState &target(int index) { return targets[static_cast<std::size_t>(index)]; }
    TargetState &proxy() { return targets.back(); }
    /// Adds a finding to the cluster and to the affected targets, and worsens their state if necessary.
    ClusterFixture &add(Code code, const std::vector<int> &about, const Evidence &evidence = {});
    /// Two attempts were refused: the node is down, and was last seen 95 s ago.
    ClusterFixture &breakDown(int node);
    ClusterFixture &unhealthyDatabase(int node);
    ClusterFixture &oldVersion(int node, const QString &version);
    ClusterFixture &goroutineLeak(int node);
    ClusterFixture &clockSkew(int node);
    ClusterFixture &forbiddenToken();
    /// No probe has run yet.
    ClusterFixture &unasked();
    ClusterFixture &offline();
    ClusterFixture &paused();
    /// Makes all texts from a node hostile: markup, control characters, direction overrides, very long text.
    ClusterFixture &hostile(int node);

    // What nodes report about each other. Without any of these calls, no node reports a member list.
    /// Every node's API lists all nodes, and so does its gossip, unless disabled.
    ClusterFixture &agreed(bool withGossip = true);
    /// Sets how `from` sees `to`. The API only distinguishes seen and not seen.
    ClusterFixture &believe(int from, int to, Belief belief, BeliefSource source);
    /// In both sources.
    ClusterFixture &believe(int from, int to, Belief belief);
    /// Neither side sees any node of the other, in both sources.
    ClusterFixture &split(const std::vector<int> &one, const std::vector<int> &other);
    /// The node's lists were last read that long ago.
    ClusterFixture &staleLists(int node, std::chrono::seconds age);
    /// None of the node's lists was ever read.
    ClusterFixture &unknownLists(int node);
    ClusterFixture &stranger(int node, const QString &name, const QString &address, Belief belief = Belief::Seen,
                             BeliefSource source = BeliefSource::Gossip);
    /// The gossip port of every node answers, but without a member list.
    ClusterFixture &closedGossip(GossipFact::Access access);
    /// No token is configured, so the API gives no member lists.
    ClusterFixture &withoutToken();

    /// Takes a snapshot. Targets that have not changed since the last one keep their pointer.
    ClusterStatePtr state();
    /// The last answers of a target, as passed to the node page.
    std::vector<ShownAnswer> answers(int target) const;

    /// The value of a secret header that every probe has. It must never become visible.
    static QByteArray secretToken() { return secretNamed("-of-the-fixture"); }

private:
    void fillNode(int index);
    void fillProxy();
    void fillProbes(int index);

    const FakeClock *m_clock;
    std::shared_ptr<const ClusterFile> m_file;
    std::vector<TargetStatePtr> m_last;
};

/// A cluster with `nodes` nodes and problems at regular intervals, for testing scrolling and for screenshots of large
/// clusters.
ClusterFixture largeCluster(const QString &name, int nodes, const FakeClock &clock);

} // namespace rollcall::test
