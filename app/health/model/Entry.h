// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Codes.h"
#include "health/model/Finding.h"
#include "health/model/Steps.h"
#include "health/model/Text.h"

#include <array>
#include <initializer_list>
#include <span>

namespace rollcall {

class AdviceContext;
class FindingText;

/// What a finding affects.
enum class Scope {
    Computer, ///< the one that Rollcall runs on
    Node,
    Pair,     ///< the path from one node to another
    Cluster,  ///< one problem, even if the nodes that it names change over time
    Database, ///< all nodes may suffer from it
    Proxy
};

/// How close a finding is to the root cause, closest first. Sentences and tiles show the closest first, and a finding
/// can only be explained by a closer one.
enum class Rank {
    Computer,
    Away,        ///< the node does not respond
    Certificate, ///< no request can be sent
    Planned,     ///< starting, draining or under maintenance
    Database,
    Connections,
    Component,
    Overload,
    Health,
    Trend,
    Clock,
    Version,
    Configuration,
    Split,
    Gossip,
    Missing,
    Membership,
    Requests, ///< users' requests fail
    Activity,
    Proxy,
    Effect ///< everything else, such as what users notice
};

/// How long a finding must hold before it counts.
enum class Hold {
    None,  ///< its rule already tried twice, or the value does not fluctuate
    Retry, ///< `retryAfter`
    Cause  ///< longer than it takes to declare a node down, because a dead node is often the cause
};

/// What a cluster needs in order to work. A finding may explain another if it takes away what that one needs.
enum class Need {
    Parts = 1 << 0, ///< those behind the nodes; `resources/parts/` tells which of them matter to a finding
    Primary = 1 << 1,
    Queries = 1 << 2, ///< that end, and give their connections back
    Disk = 1 << 3,
    Process = 1 << 4,  ///< one that keeps running
    Start = 1 << 5,    ///< one that succeeds
    Capacity = 1 << 6, ///< for more goroutines
    UsualLoad = 1 << 7,
    Requests = 1 << 8,
    OneVersion = 1 << 9,
    OneConfiguration = 1 << 10,
    Plugins = 1 << 11,
    Links = 1 << 12, ///< between the nodes
    Proxy = 1 << 13,
};
Q_DECLARE_FLAGS(ClusterNeeds, Need)

/// The figures that show a finding best.
enum class Shown {
    Lag = 1 << 0,
    Failures = 1 << 1,
    Latency = 1 << 2,
    Connections = 1 << 3,
    Memory = 1 << 4,
    WebSockets = 1 << 5,
    Clock = 1 << 6,
    Gossip = 1 << 7,
    Delivery = 1 << 8,
    Requests = Failures | Latency,
};
Q_DECLARE_FLAGS(ShownFigures, Shown)

/// How the diagnosis treats a finding.
enum class Trait {
    OfProcess = 1 << 0, ///< these four say what its checks look at
    OfRequests = 1 << 1,
    OfDatabase = 1 << 2,
    OfGoroutines = 1 << 3, ///< their number
    InDumps = 1 << 4,      ///< a dump may show its cause
    Uncounted = 1 << 5,    ///< users may suffer in a way that the nodes' counters miss
    Fickle = 1 << 6,       ///< one good answer ends it, and the next may bring it back
    Implied = 1 << 7,      ///< as an effect, it adds nothing to its cause and the impact
    AtDoor = 1 << 8,       ///< follows when a node turns requests away
    Symptom = 1 << 9,      ///< it says who answered what, but not why
    Sampled = 1 << 10,     ///< it stays the same fault whichever endpoints or requests show it
};
Q_DECLARE_FLAGS(Traits, Trait)

/// What a finding waits for. By default, those are the answers of its targets, and the answers that may explain it.
enum class Wait {
    Usual,
    Nothing,
    Outages,    ///< also the other targets: what goes down together is told together, and returns together
    Peers,      ///< also the reports of all nodes that share its part; two that agree confirm each other
    NewFailure, ///< once its cause has gone, a request that fails anew, because a rate reaches minutes back
    Canary      ///< once its cause has gone, the canary's turn on each node
};

/// The facts in which a finding shows. Only while they can be read does its absence prove a recovery.
enum class ShownIn {
    Unstated,
    Itself,
    Contact,
    Answer,
    Probes,
    Expectation,
    WebSocket,
    ProxySettings,
    Health,
    HealthAndMetrics,
    Components,
    Members,
    GossipPort,
    Version,
    Hashes,
    Schema,
    Plugins,
    Clock,
    Setting,
    Settings,
    Licence,
    Metrics,
    Canary,
    Status,
    Locks,
    Connections,
    Tables,
    Replication,
    Jobs,
    Certificate,
    Pods,
    Machine,
    Log
};

/// One fault passes through the codes that share one of these, without being over.
enum class StageOf { Nothing, Process, Proxy, Member, Leak, Versions, Replica, Activity, Delivery, Job };

/// How long a new watch takes to find a fault again, because its rule needs a past.
enum class WarmUp { None, Readings, Lag, Restarts, Trend, Log };

/// A small set of codes, usable at compile time.
class Codes
{
public:
    constexpr Codes() = default;
    constexpr Codes(std::initializer_list<Code> codes)
    {
        for (const Code code : codes)
            m_codes[m_count++] = code;
    }
    constexpr bool contains(Code code) const
    {
        for (std::size_t i = 0; i < m_count; ++i) {
            if (m_codes[i] == code)
                return true;
        }
        return false;
    }

private:
    std::array<Code, 8> m_codes{};
    std::size_t m_count = 0;
};

/// The text of a finding: one template, or a choice among several.
class Sentence
{
public:
    constexpr Sentence() = default;
    constexpr Sentence(const char *one, const char *many = nullptr) : m_text{one, many} {}
    constexpr Sentence(QString (*choose)(const FindingText &)) : m_choose(choose) {}

    constexpr bool isEmpty() const { return !m_text.one && !m_choose; }
    QString of(const FindingText &subject) const;

private:
    Text m_text;
    QString (*m_choose)(const FindingText &) = nullptr;
};

/// What to do about a finding: a fixed list of steps, or a choice based on the evidence.
class Advice
{
public:
    constexpr Advice() = default;
    template <std::size_t N>
    constexpr Advice(const StepText (&steps)[N]) : m_steps(steps)
    {
        static_assert(N <= 3, "nobody reads more at night");
    }
    constexpr Advice(Steps (*choose)(const AdviceContext &)) : m_choose(choose) {}

    constexpr bool isEmpty() const { return m_steps.empty() && !m_choose; }
    Steps of(const AdviceContext &situation) const { return m_choose ? m_choose(situation) : m_steps; }

private:
    Steps m_steps;
    Steps (*m_choose)(const AdviceContext &) = nullptr;
};

/// Everything the catalogue holds about one code.
struct Entry // NOLINT(clang-analyzer-optin.performance.Padding): in the order in which the tables read best
{
    Code code;
    Severity severity;
    Scope scope;
    Rank rank;
    Hold hold;
    ShownIn shownIn;
    StageOf stageOf = StageOf::Nothing;
    WarmUp warmUp = WarmUp::None;
    ClusterNeeds needs = {}; ///< besides a node that is up
    ClusterNeeds breaks = {};
    ShownFigures charts = {};
    Traits traits = {};
    Wait wait = Wait::Usual;
    const char *hardship = nullptr; ///< what users notice although no request fails
    /// One clause: no full stop, and a lower-case first letter unless it begins with a name, so that it
    /// fits anywhere in a sentence. What stands before `{cut}` is its headline, if the whole is too long for one.
    Sentence sentence;
    /// A few words for a tile, without the node's name.
    Sentence brief;
    Advice advice;
    /// One more clause for places with enough room; left out of the verdict.
    Sentence more = {};
    /// Reported even for a node that is down or under maintenance.
    bool isAlwaysNews = false;
    /// What it was, as the cause of an incident that is over. Findings from logs need none.
    Text past = {};

    constexpr Entry withPast(const char *text) const
    {
        Entry entry = *this;
        entry.past = {text};
        return entry;
    }
};

/// The entry of a code that comes from a node's files (logs, configuration) instead of a watch.
constexpr Entry fileEntry(Code code, Severity severity, Rank rank, Sentence sentence, const char *brief, Advice advice,
                          ClusterNeeds needs = {}, ClusterNeeds breaks = {}, ShownFigures charts = Shown::Requests)
{
    return {.code = code,
            .severity = severity,
            .scope = Scope::Node,
            .rank = rank,
            .hold = Hold::None,
            .shownIn = familyOf(code) == Family::Logs ? ShownIn::Log : ShownIn::Settings,
            .warmUp = familyOf(code) == Family::Logs ? WarmUp::Log : WarmUp::None,
            .needs = needs,
            .breaks = breaks,
            .charts = charts,
            .sentence = sentence,
            .brief = brief,
            .advice = advice};
}

/// Whether the entries cover all codes of the family, in the order of ROLLCALL_CODES.
constexpr bool isComplete(std::span<const Entry> entries, Family family)
{
    std::size_t next = 0;
    for (std::size_t code = 0; code < CodeCount; ++code) {
        if (codeFamilies[code] != family)
            continue;
        if (next == entries.size() || entries[next].code != static_cast<Code>(code) ||
            entries[next].sentence.isEmpty() || entries[next].brief.isEmpty() || entries[next].advice.isEmpty() ||
            entries[next].shownIn == ShownIn::Unstated)
            return false;
        ++next;
    }
    return next == entries.size();
}

const Entry &entryOf(Code code);

inline bool hasTrait(Code code, Trait trait)
{
    return entryOf(code).traits.testFlag(trait);
}

/// Whether the finding stays the same when other nodes have it: all nodes share the component, or the way to them.
inline bool isShared(Code code)
{
    return entryOf(code).scope == Scope::Cluster || code == Code::ComponentFailed || code == Code::SelfPath;
}

// One function for each family, defined with its texts in health/findings/.
std::span<const Entry> computerEntries();
std::span<const Entry> nodeEntries();
std::span<const Entry> componentEntries();
std::span<const Entry> membershipEntries();
std::span<const Entry> gossipEntries();
std::span<const Entry> consistencyEntries();
std::span<const Entry> proxyEntries();
std::span<const Entry> certificateEntries();
std::span<const Entry> accessEntries();
std::span<const Entry> answerEntries();
std::span<const Entry> loadEntries();
std::span<const Entry> deliveryEntries();
std::span<const Entry> databaseEntries();
std::span<const Entry> jobEntries();
std::span<const Entry> podEntries();
std::span<const Entry> logEntries();
std::span<const Entry> settingEntries();

} // namespace rollcall
