// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Ids.h"
#include "gossip/Member.h"
#include "health/model/Activity.h"
#include "health/model/DatabaseFact.h"
#include "health/model/FileSettings.h"
#include "health/model/ReadFacts.h"
#include "health/model/WorkloadFact.h"
#include "net/NetResult.h"
#include "probe/ProbeInfo.h"
#include "stacks/DumpSummary.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QMap>
#include <QString>
#include <optional>
#include <variant>
#include <vector>

namespace rollcall {

/// How one run of a probe ended, in terms that apply to every product. The reader of the answer decides it.
struct Outcome
{
    enum class Kind {
        Answered,    ///< a valid answer, whether good or bad news
        Failed,      ///< no complete answer; see `failure`
        Malformed,   ///< the right kind of answer, but unreadable: broken JSON, empty, a required field is missing
        Unexpected,  ///< another kind of answer: HTML, a redirect, a status that this endpoint does not return
        TooLarge,    ///< a size limit was exceeded
        RateLimited, ///< 429
        Rejected,    ///< 401
        Forbidden,   ///< 403
        NotAllowed,  ///< this address is not on the node's allow list
        Absent,      ///< 404 or 501: this version or edition lacks the endpoint; not a fault
    };
    Kind kind = Kind::Answered;
    NetFailure failure = NetFailure::None;
    int status = 0;             ///< HTTP status
    QString detail;             ///< English: the product's error id, the parser's message or curl's message
    TlsFault tlsFault;          ///< Failed: the exact reason if TLS or this computer's TLS files are at fault
    QString permission;         ///< Forbidden: the missing permission, if the product names it
    QString redirectTo;         ///< Unexpected: `scheme://host:port` of the redirect's target
    QByteArray firstBytes;      ///< Malformed, Unexpected: at most 128 bytes of the body
    QString localAddress;       ///< this computer's address on that connection, or towards that address; empty: unknown
    Milliseconds retryAfter{0}; ///< RateLimited
    std::chrono::microseconds latency{0};
    TimePoint at;
    QDateTime utc;
    bool isFromNode = false; ///< produced by the product itself, not by a proxy in front of it
    bool redirectsToItself = false;

    bool answered() const { return kind == Kind::Answered; }
    /// Whether the peer responded at all, even with nonsense or an HTTP error.
    bool isContact() const { return kind != Kind::Failed; }
    bool operator==(const Outcome &) const = default;
};

/// A part of a node with its own status: database, file store, Redis, a CApp, a port.
struct Component
{
    QString name;
    bool ok = true;
    QString message;
    QString instance = {};   ///< distinguishes several of the same name: the Gitaly storage, the purpose of a Redis
    bool isOptional = false; ///< the node works without it: a warning, not an alarm
    bool isAssumed = false;  ///< expected by default only: not reported missing unless it has worked before
    bool operator==(const Component &) const = default;
};

// The facts. Each is what one kind of answer can tell; a probe may yield any number of them. A field that is missing
// from the answer or has the wrong type is absent: unknown, never a default.

/// What the node reports about its own health.
struct HealthFact
{
    enum class Phase { Serving, Starting, Draining, Maintenance };
    std::optional<bool> healthy;
    Phase phase = Phase::Serving;
    bool isOnlyAlive = false; ///< it responds, but its health was not checked: any other report takes precedence
    bool isDeep = false;      ///< whether the components were really checked (Mattermost's enhanced ping)
    QString message;          ///< the node's own message if no component has one; safe to display
    std::vector<Component> components;
    std::optional<QString> searchBackend;
    QString release = {}; ///< a version with its update level, or what any service calls its version; for the guide
    bool operator==(const HealthFact &) const = default;
};

/// Components that only one probe reports: a port, the rows of a generic probe. Kept per probe, so that a failure of
/// one probe does not discard what another reported.
struct ComponentsFact
{
    std::vector<Component> components;
    bool operator==(const ComponentsFact &) const = default;
};

/// Whether the expectation of an entry in `probes[]` is met.
struct ExpectationFact
{
    enum class Level { Holds, Warning, Critical };
    Level level = Level::Holds;
    QString name;                ///< of the probe, from the file
    QString expected;            ///< English, as short as `status 200-299`; empty while it is met
    QString got;                 ///< English, safe to display
    bool isOfCluster = false;    ///< the probe has its own URL, so no node is to blame
    std::optional<double> value; ///< of the metric
    bool operator==(const ExpectationFact &) const = default;
};

/// Version and build of the node.
struct IdentityFact
{
    QString version;        ///< the version to compare
    QString currentVersion; ///< Mattermost: first entry of the compiled-in version list
    QString build;
    QString clientConfigHash;
    std::optional<bool> licensed;
    bool operator==(const IdentityFact &) const = default;
};

/// One row of a node's member list. Empty fields are unknown.
struct Member
{
    QString id;
    QString hostname;
    QString address;
    QString version;
    QString configHash;
    QString schemaVersion;
    int port = 0; ///< of its gossip, which the list has behind `address`

    /// Whether the node that lists it could ask it.
    bool isComplete() const { return !hostname.isEmpty() && !version.isEmpty() && !configHash.isEmpty(); }
    bool operator==(const Member &) const = default;
};

/// The members that the node lists.
struct MembershipFact
{
    std::vector<Member> members;
    bool operator==(const MembershipFact &) const = default;
};

/// The gossip layer's answer to the read-only membership query.
struct GossipFact
{
    enum class Access {
        Read,         ///< `members` is the node's list
        NeedsKey,     ///< encrypted, but no key is configured
        KeyRefused,   ///< encrypted, but no configured key matches
        NotEncrypted, ///< a key is configured, but the traffic is not encrypted: the answer is not trusted
        Refused,      ///< the node returned another error, in `complaint`
        Silent,       ///< connection refused or no answer; see the outcome
    };
    Access access = Access::Read;
    std::vector<gossip::Member> members = {}; ///< itself included, sorted by name
    bool isSealed = false;
    bool isCompressed = false;
    QString complaint = {}; ///< the node's error message, safe to display
    bool operator==(const GossipFact &) const = default;
};

/// Users' requests to one endpoint, or to all. Monitors' requests are left out.
struct UserRequests
{
    QString endpoint = {};
    double count = 0;
    double failed = 0;  ///< with a server error
    double seconds = 0; ///< that all of them took; 0: unknown
    bool operator==(const UserRequests &) const = default;
};

/// The sum of the rounds of a node's process, for readers that may miss some; see CounterReader.
struct ProcessAttempts
{
    TimePoint firstReadAt;  ///< tells it from the node's other processes
    AttemptsByWay attempts; ///< with those from before then
};

/// Figures of the node: goroutines, requests, memory. The well-known ones are fields, so that rules need no strings.
struct MetricsFact
{
    std::optional<double> goroutines;
    std::optional<double> threads;      ///< for products without goroutines: Ruby or JVM threads; used by no rule
    std::optional<double> httpRequests; ///< counter since start
    std::optional<double> httpErrors;   ///< counter since start
    std::optional<double> startTime;    ///< seconds since 1970
    std::optional<double> clusterHealthScore;
    std::optional<double> websockets;
    QMap<QString, double> series; ///< all displayed series by name (`cpu_seconds_total`, `resident_memory_bytes`, …)
    bool isProfile = false;       ///< read from the goroutine profile, because there are no metrics
    std::optional<double> monitorRequests = {}; ///< the part of `httpRequests` that health checks and monitors make
    QMap<QString, PoolFigures> pools = {};
    QMap<QString, LagFigures> lags = {};
    QList<UserRequests> users = {};         ///< counters since start, by endpoint; empty: not counted
    QMap<QString, UserRequests> parts = {}; ///< counters of their uses, by the name of the part's file
    AttemptsByWay attempts = {};            ///< counters since start
    /// The server's own, sorted by name: `query METHOD`, `hook NAME PLUGIN` and `cache`.
    QList<UserRequests> timers = {};
    bool operator==(const MetricsFact &) const = default;
};

/// Settings that must be equal on all nodes, by dotted key. Safe to display, never a secret.
struct SettingsFact
{
    QMap<QString, QString> values;
    std::optional<bool> clusterEnabled;
    std::optional<int> goroutineThreshold;
    QString siteUrl = {}; ///< the address at which the node expects its users; empty: not set or unknown
    std::optional<bool> isEnterpriseBuild = {};
    bool operator==(const SettingsFact &) const = default;
};

/// The whole configuration by dotted path. Kept in memory only: neither the history nor recordings store it.
struct ConfigFact
{
    QMap<QString, QByteArray> digests; ///< of each value, to find the keys that differ
    QMap<QString, QString> values;     ///< for display; missing if masked or too long
    QStringList unreadable = {};       ///< paths that this token may not read: unknown; sorted
    bool operator==(const ConfigFact &) const = default;
};

struct LicenseFact
{
    bool isLicensed = false;
    std::optional<bool> cluster;
    std::optional<bool> metrics;
    QString sku;
    QDateTime expiresAt = {}; ///< only told to tokens that may read the licence
    bool operator==(const LicenseFact &) const = default;
};

struct SchemaFact
{
    QString version;
    /// Numbers of the applied migrations, ascending; empty: not listed. A product's branches skip numbers, so the
    /// highest one alone does not show which were applied.
    std::vector<int> migrations = {};
    QString name = {}; ///< of the highest, since releases give one number to different migrations; empty: not listed
    bool operator==(const SchemaFact &) const = default;
};

/// One plugin on one node. Every node lists the plugins of all nodes, identified by cluster id.
struct PluginState
{
    QString id;
    QString clusterId;
    QString version;
    int state = 0;
    QString error = {}; ///< why it failed, if the node says so; safe to display
    bool operator==(const PluginState &) const = default;
};

struct PluginsFact
{
    std::vector<PluginState> plugins;
    bool operator==(const PluginsFact &) const = default;
};

/// Offset of the node's clock from this workstation's, from the `Date` header; accurate to half a second.
struct ClockFact
{
    Milliseconds offset{0};
    bool operator==(const ClockFact &) const = default;
};

/// Recent canary messages from one node to another.
struct Delivery
{
    QString from;                                     ///< name of the node that the message was posted on
    std::optional<std::chrono::microseconds> latency; ///< of the last message that arrived in time
    int sent = 0;
    int lost = 0;       ///< of those, not delivered within the timeout
    int lostInARow = 0; ///< most recent consecutive losses
    bool operator==(const Delivery &) const = default;
};

/// Canary messages received on this node's WebSocket, from each node including itself.
struct DeliveryFact
{
    std::vector<Delivery> deliveries; ///< in file order
    bool operator==(const DeliveryFact &) const = default;
};

/// The result of opening a WebSocket to this target.
struct WebsocketFact
{
    bool isRefused = false;
    int status = 0; ///< of the HTTP answer received instead of the upgrade; 0: none
    QString detail; ///< English; empty if it opened
    /// Through the proxy: names of the nodes recently reached.
    std::vector<QString> reached;
    /// The origin that was refused although a WebSocket without one opened; empty if there is none.
    QString refusedOrigin = {};
    bool operator==(const WebsocketFact &) const = default;
};

/// The node's host name as its operating system knows it, from the node itself. Member lists often show the same one.
struct HostnameFact
{
    QString name;
    bool operator==(const HostnameFact &) const = default;
};

/// How one exchange through the proxy ended, and evidence of which node the proxy chose for it.
struct ProxyConnectionFact
{
    enum class Over { Http, WebSocket };
    enum class End {
        Node,   ///< a node answered
        Error,  ///< status 5xx: an error that no node made; below: a refusal, whose node only `hints` can tell
        Silence ///< no complete answer
    };
    Over over = Over::Http;
    QStringList hints; ///< texts that may identify the node, most specific first: `host:port`, an address, a name
    std::optional<IdentityFact> identity;
    End end = End::Node;
    int status = 0; ///< Error: the HTTP status
    bool operator==(const ProxyConnectionFact &) const = default;
};

/// The servers in the proxy's own statistics.
struct BalancerFact
{
    struct Server
    {
        QString backend;
        QString name;
        QString address; ///< `host:port`; empty if the page hides it
        QString status;  ///< as HAProxy writes it: `UP`, `UP 1/3`, `DOWN`, `DRAIN`, `MAINT`, `no check`
        bool hasWeight = true;

        bool operator==(const Server &) const = default;
    };
    std::vector<Server> servers;

    bool operator==(const BalancerFact &) const = default;
};

/// The target's answers name the server behind it.
struct UpstreamFact
{
    bool operator==(const UpstreamFact &) const = default;
};

/// The statements that have run for long on a database server, when it was last seen to have any.
struct StatementsFact
{
    struct Statement
    {
        QString text;
        double sessions = 0;
        double seconds = 0;
        bool operator==(const Statement &) const = default;
    };
    double at = 0; ///< as DatabaseFact::now
    std::vector<Statement> statements = {};
    bool operator==(const StatementsFact &) const = default;
};

/// How a watch, and so its recording, gets what an earlier one knew of users' activities.
struct RecalledFact
{
    QJsonObject stored; ///< see ActivityLedger::recall()
    bool operator==(const RecalledFact &) const = default;
};

/// A secret that is not sent, or a request withheld because it may change something, although the target's probes need
/// it. Created by the watch itself, not read from an answer.
struct MissingSecret
{
    enum class Reason {
        Unreadable, ///< the secret cannot be read
        Untrusted,  ///< nobody has agreed to send it there
    };
    Reason reason = Reason::Unreadable;
    QString kind = {};       ///< `file`, `env`, `keychain`; `request`, `canary`
    QString name = {};       ///< the path, variable or entry; `POST /path`; `TEAM/CHANNEL`
    QString detail = {};     ///< Unreadable: the reason in one word: `missing`, `empty`, `exposed`, `locked`, …
    QStringList probes = {}; ///< ids of the probes that are skipped without it
    bool operator==(const MissingSecret &) const = default;
};

/// Everything missing for a target; replaces the previous list.
struct SecretsFact
{
    std::vector<MissingSecret> missing;
    bool operator==(const SecretsFact &) const = default;
};

using Fact =
    std::variant<HealthFact, IdentityFact, MembershipFact, MetricsFact, SettingsFact, ConfigFact, LicenseFact,
                 SchemaFact, PluginsFact, ClockFact, ComponentsFact, ExpectationFact, DeliveryFact, WebsocketFact,
                 GossipFact, HostnameFact, ProxyConnectionFact, SecretsFact, BalancerFact, LogFact, DatabaseFact,
                 JobFact, WorkloadFact, BackgroundMigrationsFact, StatementsFact, UpstreamFact, HostFact, ProxyFact,
                 AccessFact, LogSurveyFact, DumpSummary, FileSettings, RecalledFact, MachineFact>;

/// The meaning of one run of a probe. Immutable.
struct Observation
{
    ProbeInfoPtr spec;
    Outcome outcome;
    std::vector<Fact> facts;
    std::shared_ptr<const PeerCertificate> certificate;
    QString peerAddress;
    HttpTimings timings;
    bool isPointless = false; ///< repeating the probe gives the same answer until a person changes something
    QString software = {};    ///< of a proxy, if its `Server` header names a well-known one: `nginx`, `Apache`
};

} // namespace rollcall
