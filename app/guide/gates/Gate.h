// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Proof.h"
#include "guide/procedure/GuideText.h"
#include "health/model/ClusterState.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace rollcall {

class PluginCalls;

namespace soak {
class Comparison;
}

/// What a gate asks of the cluster, or of a person.
enum class GateKind {
    Stopped,              ///< their ports refuse, or their hosts confirm it; a timeout alone is no clean stop
    Restarted,            ///< another process answers since
    Healthy,              ///< with database and file store, by the thorough question
    Version,              ///< they run the expected version
    SameConfiguration,    ///< one configuration among the nodes of each version
    ConfigurationChanged, ///< another configuration than before the procedure
    Migrations,           ///< none is missing that was applied before; the same ones from all nodes of this version
    InCluster,            ///< seen by every live peer, and seeing every one
    LeftCluster,          ///< listed by no live node
    Goroutines,           ///< not far above those of the others
    OutOfProxy,           ///< none of the fresh connections since then reached them
    InProxy,              ///< each was reached by a fresh connection since then
    Drained,              ///< no requests but this program's own
    Clocks,               ///< the clocks agree
    ProxyDown,            ///< the proxy refuses, or answers by itself that nobody is behind it
    ProxyUp,              ///< a node answers through the proxy
    UsersServed,          ///< at least one of the nodes is healthy and gets users from the proxy
    Confirmed,            ///< a person says so
    Proved,               ///< a person shows the output of a command, or says so
    CaughtUp,             ///< the replica `expected` streams and has replayed everything
    NoWriters,            ///< no transaction writes on the server `expected`
    PrimaryStopped,       ///< it refuses connections, or is read-only by now
    NoOtherPrimary,       ///< no sign of one besides it; cannot be overridden
    Promoted,             ///< it is out of recovery; as `synchronous: NAME`, it has synchronous replicas too
    BackgroundMigrations, ///< all are finished; where that cannot be seen, as Proved
    /// Only ready pods are left: of the version `expected`, or made `after TIME`, or `stable` for the operator. Or just
    /// `image TAG` is set.
    RolledOut,
    NoWorse,            ///< than the unchanged nodes or the time before; see soak::Comparison
    SafeToStart,        ///< no node has reported a pending migration; see RestartRisk
    NoOpenTransactions, ///< none that a migration would wait for
    PluginOff,          ///< they report the plugin `expected` as disabled
    PluginOn,
    CallsCounted, ///< see PluginCalls
    CallsJudged,
};
inline constexpr QLatin1StringView SynchronousPrefix("synchronous: ");
inline bool isOfDatabase(GateKind kind)
{
    return kind >= GateKind::CaughtUp && kind <= GateKind::Promoted;
}
/// Whether it means nothing on a site of one server.
bool needsPeers(GateKind kind);
QString gateKindName(GateKind kind); ///< `out-of-proxy`, as procedures have it
std::optional<GateKind> gateKindFromName(QStringView name);

/// One condition of a step, about named nodes. A value; evaluateGate() judges it.
struct Gate
{
    QString id = {}; ///< unique within the plan, stable: `app2.stop.stopped`
    GateKind kind = GateKind::Confirmed;
    QStringList nodes = {};     ///< whom it is about; empty: the proxy, or a person
    QString expected = {};      ///< Version: which; Proved: what the output must name (a database, a version)
    ProofKind proof = {};       ///< Proved: of which command the output is
    GuideText question = {};    ///< what a person is asked where nothing can be seen
    QString sinceStep = {};     ///< what was seen before this step began does not count; empty: anything recent does
    bool isProvenByRun = false; ///< where a person would be asked, the success of all the step's commands is enough

    bool takesOutput() const { return kind == GateKind::Proved || kind == GateKind::BackgroundMigrations; }
    /// The database server that it is about.
    QString server() const
    {
        return expected.mid(expected.startsWith(SynchronousPrefix) ? SynchronousPrefix.size() : 0);
    }
    bool operator==(const Gate &) const = default;
};

/// What a person said or showed for a gate. The pasted text itself is not kept.
struct Statement
{
    QString by = {};
    QDateTime utc = {};
    std::optional<ProofResult> proof = {}; ///< absent: they only said so
    bool isDespiteDoubt = false;           ///< they said so knowing what speaks against it; see GateResult::isDoubtful
    bool isWaiver = false;                 ///< they saw nothing either, but let a run go on without it
    bool operator==(const Statement &) const = default;
};

/// One node before the procedure began. Empty fields were not known then.
struct NodeBefore
{
    QString version = {};
    QString configHash = {};
    std::vector<int> migrations = {}; ///< ascending
    QString configDigest = {};        ///< of its whole configuration; a node without peers reports no `configHash`
    QString lastMigration = {};       ///< as the database names it; older nodes list no `migrations`
    bool operator==(const NodeBefore &) const = default;
};
/// By the node's name.
using Baseline = std::map<QString, NodeBefore>;
Baseline baselineOf(const ClusterState &state);

/// A node's own counters at one moment.
struct RequestSample
{
    TimePoint at;
    double requests = 0;                 ///< since its start
    double own = 0;                      ///< by then, this program's; counted from anywhere
    std::optional<double> monitors = {}; ///< those of health checks and monitors, this program included
    double ownDuring = 0;                ///< of `own`, those that ended too late to be sure that the node counted them
    bool operator==(const RequestSample &) const = default;
};

/// What a gate is judged by besides the cluster's state. Everything is borrowed for the call.
struct GateContext
{
    std::optional<TimePoint> since = {}; ///< answers to what was asked until then do not count
    const Baseline *before = nullptr;
    const Statement *statement = nullptr; ///< absent: nobody said anything
    /// Nodes that were proven to be stopped, and when: whoever answers later is another process.
    const std::map<QString, TimePoint> *stopped = nullptr;
    /// Nodes whose hosts confirmed that they stopped the service, and when.
    std::map<QString, TimePoint> confirmedStops = {};
    /// By node, oldest first: one state alone tells no rate.
    const std::map<QString, std::vector<RequestSample>> *requests = nullptr;
    /// The only node that this computer reached through the proxy before the procedure; see gates::stickyNodeOf().
    QString stickyNode = {};
    const soak::Comparison *trial = nullptr;
    const PluginCalls *calls = nullptr;
    QMap<QString, QString> wantedSettings = {}; ///< by key, the values that a change is to end with
    bool wantsNothingElse = false;              ///< they are all that changes
};

struct GateResult
{
    enum class Verdict {
        Holds,
        NotYet,
        Unknown, ///< it cannot be told: `evidence` says why, and what would help
    };
    Verdict verdict = Verdict::Unknown;
    GuideText evidence = {};
    std::optional<TimePoint> at = {}; ///< of the oldest answer that it rests on; absent: on none
    bool isProven = true;             ///< false: only a person said so, or a comparison could not tell
    /// Unknown: no answer that is still to come will tell, so a person may say it instead.
    bool isForPerson = false;
    /// For a person, but what is seen speaks against it: no answer that is given automatically, or was given before,
    /// counts.
    bool isDoubtful = false;

    bool holds() const { return verdict == Verdict::Holds; }
    bool operator==(const GateResult &) const = default;
};
QString verdictName(GateResult::Verdict verdict); ///< `holds`, `not-yet`, `unknown`

/// Pure: the same arguments give the same result. Total for any state, also when nodes are missing from its file.
GateResult evaluateGate(const Gate &gate, const ClusterState &state, const GateContext &context);

/// The targets whose next answers the gate waits for, so that the watch can ask them early. Empty once it holds.
std::set<TargetId> wantedFor(const Gate &gate, const ClusterState &state, const GateContext &context);

} // namespace rollcall
