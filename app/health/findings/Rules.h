// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/findings/Grouping.h"
#include "health/model/Belief.h"
#include "health/model/ConfigDifference.h"
#include "health/model/Finding.h"
#include "health/tracking/MemberMatcher.h"
#include "health/tracking/ProxyDistribution.h"
#include "health/tracking/TargetTracker.h"

#include <QJsonArray>
#include <functional>
#include <map>
#include <span>
#include <vector>

namespace rollcall {

struct ActivityReadings;
struct PlannedWork;

/// One target as the rules see it. All pointers are borrowed and outlive the run.
struct TargetInput
{
    TargetId id;
    const TargetSettings *settings = nullptr;
    const TargetFacts *facts = nullptr;
    const MemberView *view = nullptr;   ///< the API's member list; null or not known: no current one
    const MemberView *gossip = nullptr; ///< the same for the gossip layer
    const Member *row = nullptr;        ///< the target's row in a current list: its own, otherwise a live peer's
    const std::vector<ApiRound> *requests = nullptr;
    const Climb *climb = nullptr; ///< a rise in goroutines to report, if any
    std::span<const TimePoint> plannedRestarts = {};

    bool isLive() const { return facts->reachability.isLive(); }
    const MemberView *viewBy(BeliefSource source) const { return source == BeliefSource::Api ? view : gossip; }
    bool hasList(BeliefSource source = BeliefSource::Api) const
    {
        const MemberView *list = viewBy(source);
        return isLive() && list && list->isKnown;
    }
};

/// The input of all rules: the latest facts of one cluster at one moment.
struct RuleInput
{
    const ClusterFile *file = nullptr;
    std::vector<TargetInput> targets; ///< indexed by TargetId
    /// The live nodes of each product and role, in file order. Only nodes within a group are compared.
    std::vector<std::vector<TargetId>> peers;
    /// The node with this cluster id according to the member lists; invalid if none.
    std::function<TargetId(const QString &)> nodeOfId;
    const ProxyDistribution *proxyDistribution = nullptr; ///< how the proxy distributes connections
    TimePoint now;
    QDateTime utc;
    int attempts = 2; ///< failed attempts before a target counts as down
    mutable ConfigComparisons comparisons = {};

    const TargetInput &target(TargetId id) const { return targets[id.index()]; }
    const Rules &rules() const { return *file->rules; }
};

/// The output of a rule, before it is confirmed over time.
struct ProposedFinding
{
    Finding finding;
    /// Stands in for its subject where that does not tell it from others: a product, a version, a member.
    QString variant;
    /// Nodes whose member lists must be read again before the finding counts, because views differ for seconds after
    /// every change. Empty: counts at once.
    std::vector<TargetId> toConfirm;
    /// The source of these lists. Evaluator merges what both sources report into one finding.
    BeliefSource source = BeliefSource::Api;
    /// Pods that come and go do not explain it.
    bool outlastsChurn = false;

    FindingId id() const;
};

/// Longer than any drain takes (GitLab: ten seconds, plus the time Puma needs to stop).
constexpr std::chrono::seconds LongestDrain{60};

/// Collects the findings of the rules.
class Findings
{
public:
    explicit Findings(const Rules &rules);
    void add(Code code, std::vector<TargetId> targets, EvidencePtr evidence, QString variant = {});
    void add(Severity severity, Code code, std::vector<TargetId> targets, EvidencePtr evidence, QString variant = {});
    void addToConfirm(Code code, std::vector<TargetId> targets, EvidencePtr evidence, std::vector<TargetId> lists,
                      BeliefSource source, QString variant = {});

    std::vector<ProposedFinding> proposed;

private:
    /// Severities set in the file; absent: the rule's default.
    std::map<Code, Severity> m_overrides;
};

/// A rule is pure: it only looks at the facts, with no clock and no I/O.
using Rule = void (*)(const RuleInput &, Findings &);

/// Whether this workstation itself is offline; then no rules run. `kind` receives `no route` or `silent`.
bool isOffline(const RuleInput &input, QString *kind = nullptr);

// One list for each source file; a new rule is added there.
std::span<const Rule> secretRules();            ///< what this computer may not or cannot send
std::span<const Rule> reachabilityRules();      ///< whether targets respond
std::span<const Rule> proxyRules();             ///< what becomes of requests to the proxy
std::span<const Rule> proxyDistributionRules(); ///< which nodes the proxy reaches
std::span<const Rule> healthRules();            ///< what nodes report about themselves
std::span<const Rule> membershipRules();        ///< what member lists say about other nodes
std::span<const Rule> formationRules();         ///< whether the nodes form a cluster at all
std::span<const Rule> gossipRules();            ///< what the gossip layer reports
std::span<const Rule> consistencyRules();       ///< what must be equal on all nodes
std::span<const Rule> pluginRules();            ///< which plugins run where
std::span<const Rule> peerRules();              ///< nodes that stand out from their peers
std::span<const Rule> requestRules();           ///< what becomes of users' requests
std::span<const Rule> probeRules();             ///< expectations set in the cluster file
std::span<const Rule> answerRules();            ///< problems with single answers
std::span<const Rule> deliveryRules();          ///< what the canary measured

std::span<const Rule> databaseRules(); ///< what the database servers report; after healthRules()
std::span<const Rule> backendRules();  ///< what nodes report of pools, replicas, jobs and search
const std::vector<Rule> &allRules();
/// Runs after them, because what Kubernetes says of a pod replaces what they make of its silence.
void judgeWorkload(const RuleInput &input, Findings &findings);
/// Runs after them: gives findings their cause from the logs, as Evidence::log.
void addLogFindings(const RuleInput &input, const ActivityReadings *readings, Findings &findings);
/// Whether the log of its nodes may tell why there is such a finding.
bool isExplainedByLogs(Code code);
/// Marks the findings that are expected at that moment, and turns a version mismatch during an upgrade into
/// `upgrade.mixedVersions`. Those of an overdue node become warnings that are stalled.
void applyPlannedWork(const PlannedWork &expectations, const ClusterFile &file, const QDateTime &utc,
                      std::vector<ProposedFinding> &findings);

// Shared by the rules.

/// How a target that is down failed.
Evidence outageEvidence(const RuleInput &input, const TargetInput &target);

/// Whether a list can be used as evidence against a node. A list that was read before the node came back cannot.
bool isEvidence(const MemberView &list, const TargetInput &node);

/// Whether other requests to a proxy that counts as down got an answer since its first failure.
bool doesProxyAnswerSome(const RuleInput &input);

/// The address at which the node expects its users, without a login; empty if it is not set or unknown.
QString siteUrlOf(const TargetInput &node);

QStringList namesOf(const RuleInput &input, std::span<const TargetId> targets);

/// `valueOf` returns a node's value, or an empty text if unknown: unknown never counts as a difference.
Grouping groupBy(const RuleInput &input, std::span<const TargetId> nodes,
                 const std::function<QString(const TargetInput &)> &valueOf);

/// Makes a node's text safe for use in evidence.
QString fit(const QString &text);
/// Rounds to one decimal by default, so that equal facts give equal bytes.
double rounded(double value, double step = 0.1);

} // namespace rollcall
