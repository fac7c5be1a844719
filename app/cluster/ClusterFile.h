// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Ids.h"
#include "base/Result.h"
#include "cluster/Indirect.h"

#include <QByteArray>
#include <QJsonObject>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QUrl>
#include <chrono>
#include <compare>
#include <optional>
#include <vector>

namespace rollcall {

// Nearly every source sees this header, so the settings that change most have their own.
struct Rules;        // RuleSettings.h
struct AlertChannel; // ExtraSettings.h, like the next two
struct ExtraSettings;
struct RecorderSettings;

/// Where a secret is stored. The cluster file holds only this reference, never the secret.
struct SecretReference
{
    enum class Kind { Keychain, Environment, File };
    Kind kind = Kind::Environment;
    QString name; ///< keychain entry, variable or path, depending on `kind`

    std::strong_ordering operator<=>(const SecretReference &) const = default; ///< not auto: QString has no <=>
    bool operator==(const SecretReference &) const = default;
};

struct Login
{
    QString user;
    SecretReference password;
    bool operator==(const Login &) const = default;
};

struct TlsSettings
{
    QString caFile;
    QString pin; ///< `sha256//BASE64` of the public key, or empty
    QString clientCertificate;
    std::optional<SecretReference> clientKey;
    bool operator==(const TlsSettings &) const = default;
};

/// `metrics`: Prometheus metrics on a separate port. If absent, the product decides.
struct MetricsSettings
{
    bool enabled = true;
    int port = 8067;
    QString path = QStringLiteral("/metrics");
    QString via = {}; ///< `ssh`: the port is reached from the node's machine; otherwise directly
    bool operator==(const MetricsSettings &) const = default;
};

/// `gossip`: the read-only membership query. If absent, the product decides.
struct GossipSettings
{
    bool enabled = true;
    int port = 8074;
    std::optional<SecretReference> key = {};
    QString label = {}; ///< used by newer memberlist versions; usually empty
    bool operator==(const GossipSettings &) const = default;
};

/// `install`: how the product is installed, for the commands suggested to the user. Missing values come from the
/// product.
struct InstallSettings
{
    enum class Kind { Tarball, Package, Docker, Kubernetes };
    std::optional<Kind> kind = {};
    QString path = {};    ///< absolute
    QString service = {}; ///< systemd unit or container name
    QString user = {};    ///< who owns the files; empty: the product's
    QString group = {};   ///< empty: named like the user
    QString arch = {};    ///< `amd64` or `arm64`; empty: the former
    QString config = {};  ///< where the configuration is kept, `file` or `database`; empty: the former

    QStringList composeFiles = {}; ///< with them, `service` names a service of Docker Compose
    QString composeProject = {};   ///< empty: the name that Compose derives from the files
    QString composeEnvFile = {};   ///< empty: `.env` beside the first file
    bool operator==(const InstallSettings &) const = default;
};

/// `proxy`: what stands in front of the nodes, for the guide's commands. See Operations.
struct ProxySettings
{
    QString kind = {}; ///< empty: the default
    QMap<QString, QString> values = {};
    QUrl statsUrl = {};              ///< HAProxy's statistics page
    std::optional<Login> login = {}; ///< for that page

    bool operator==(const ProxySettings &) const = default;
};

/// An entry of `database.servers`. Its role is observed, not configured.
struct DatabaseServer
{
    QString name;
    QString host; ///< may be empty with `service`
    int port = 5432;
    QString ssh = {};
    QString service = {}; ///< in the Compose project of ClusterFile::composeNode()
    bool operator==(const DatabaseServer &) const = default;
};

/// `database`: the one that the nodes share.
struct DatabaseSettings
{
    QString name = {}; ///< empty: the product's

    std::optional<Login> login = {};
    std::optional<TlsSettings> tls = {}; ///< absent: the servers are not verified
    std::vector<DatabaseServer> servers = {};
    QString certificateName = {};     ///< what the certificates must name; empty: each server's host
    QString lagUnit = {};             ///< of the nodes' gauge of time lag, `s` or `ms`; empty: as its query shows
    QStringList delayedReplicas = {}; ///< unlisted replicas that may lag
    bool operator==(const DatabaseSettings &) const = default;
};

/// `kubernetes`: where the pods are that serve as nodes.
struct KubernetesSettings
{
    QString context;
    QString space; ///< the namespace
    QString selector;
    int port = 0;                     ///< 0: the product's
    QString scheme = {};              ///< empty: the product's
    QString container = {};           ///< empty: the one with that port, else the first
    std::optional<int> replicas = {}; ///< absent: as the workload says
    bool operator==(const KubernetesSettings &) const = default;
};

/// `ssh`: logins for the machines that procedures work on besides the nodes. Each is `user@host`, or empty.
struct OtherMachines
{
    QString proxy = {};
    QString database = {};

    bool operator==(const OtherMachines &) const = default;
};

struct Retention
{
    std::chrono::milliseconds raw{std::chrono::hours(24 * 14)};
    std::chrono::milliseconds minute{std::chrono::hours(24 * 90)};
    std::chrono::milliseconds hour{std::chrono::hours(24 * 365 * 2)};
    bool operator==(const Retention &) const = default;
};

/// An additional search by the canary, with the minimum number of hits.
struct CanarySearch
{
    QString term; ///< empty: its own user name, or the channel's name
    int minimum = 1;
    bool operator==(const CanarySearch &) const = default;
};

struct Canary
{
    QString team;    ///< name as in URLs
    QString channel; ///< name as in URLs
    /// One node posts per interval. Mattermost keeps deleted posts and files, so a shorter one would fill its database:
    /// this one leaves 144 of each a day.
    std::chrono::milliseconds interval{std::chrono::minutes(10)};
    CanarySearch users = {};
    CanarySearch channels = {};
    bool operator==(const Canary &) const = default;
};

/// A header value: plain text or a secret reference.
struct HeaderValue
{
    QString text;
    std::optional<SecretReference> secret;
    bool operator==(const HeaderValue &) const = default;
};

struct StatusRange
{
    int first = 200;
    int last = 299;
    bool operator==(const StatusRange &) const = default;
};

/// An entry of `probes[]`. The reader checks which keys may be combined.
struct GenericProbe
{
    enum class Kind { Http, Tcp, Prometheus };
    enum class Auth { None, Token, Login };
    QString name;
    QString node; ///< node name, or empty if `url` is given
    QUrl url;
    /// If `url` is given: the target that runs the probe, which is the one with the same origin, else the same host,
    /// else the first target. Resolved while reading, because there may be thousands of probes and targets.
    TargetId carrier = {};
    Kind kind = Kind::Http;
    std::optional<int> port;
    QString method = QStringLiteral("GET");
    QString path;
    QStringList fallback;
    QMap<QString, HeaderValue> headers;
    Auth auth = Auth::None;
    std::vector<StatusRange> expectStatus;
    QString expectType;
    QString expectBody;
    QJsonObject expectJson; ///< JSON path to expected value
    QString components;     ///< JSON path to rows with name, state and message
    QString metric;
    std::optional<double> warn;
    std::optional<double> critical;
    QString part = {}; ///< the kind of part that it tests; may be empty
    bool operator==(const GenericProbe &) const = default;
};

/// A node as written in the file. Absent values come from the cluster or the product; ClusterFile::settings() gives the
/// effective ones.
struct Node
{
    QString name;
    QUrl url;
    QString product; ///< empty: the cluster's
    QString role;
    std::optional<int> portOffset;
    QString connectTo; ///< `host:port`, or empty
    std::optional<SecretReference> token;
    std::optional<SecretReference> healthToken;
    std::optional<Login> login;
    std::optional<TlsSettings> tls;
    std::optional<MetricsSettings> metrics;
    std::optional<GossipSettings> gossip;
    std::optional<std::chrono::milliseconds> interval;
    std::optional<std::chrono::milliseconds> timeout;
    std::optional<std::chrono::milliseconds> startupGrace;
    std::optional<InstallSettings> install;
    std::optional<QString> ssh; ///< `user@host`; empty: the host that `url` leads to (`true` in the file)
    QString instance = {};      ///< its `instance` label in Prometheus; empty: matched by address or name
    QString proxyName = {};     ///< its server name or target id in the proxy
    int slot = 0; ///< of a pod, from 1: its place on the board and in the trends, which a later pod inherits
    bool operator==(const Node &) const = default;
};

/// The effective settings of one target: the node's value, else the cluster's, else the product's default. `tls` and
/// `install` are merged key by key. The cluster's `metrics` and `gossip` only apply to nodes of the cluster's own
/// product; the proxy has neither.
struct TargetSettings
{
    QString name; ///< the node's name, or `proxy`
    QUrl url;
    QString product;
    QString role;
    bool isProxy = false;
    bool isDatabase = false;
    bool isWorkload = false; ///< what Kubernetes says of the pods
    int slot = 0;            ///< see Node
    int portOffset = 0;
    QString connectTo;
    std::optional<SecretReference> token;
    std::optional<SecretReference> healthToken;
    std::optional<Login> login;
    TlsSettings tls;
    std::optional<MetricsSettings> metrics; ///< absent: disabled
    std::optional<GossipSettings> gossip;   ///< absent: disabled
    bool gossipIsWritten = false;           ///< whether the file enables it, rather than the product's default
    std::chrono::milliseconds interval{15000};
    std::chrono::milliseconds timeout{5000};
    std::chrono::milliseconds retryAfter{15000};
    std::chrono::milliseconds startupGrace{0};
    InstallSettings install; ///< all values are set
    QString ssh;             ///< `user@host:port` where commands for this target may run; empty: nowhere

    bool isNode() const { return !isProxy && !isDatabase && !isWorkload; }
    bool isPod() const { return slot > 0; }
    /// A database server whose status psql reads inside its container, over ssh.
    bool isReadInContainer() const { return isDatabase && !login && !install.composeFiles.isEmpty(); }
    /// The name under which its figures are stored.
    QString seriesName() const { return isPod() ? QStringLiteral("pod %1").arg(slot) : name; }
};

/// Where a file was loaded from. Loading makes every path absolute; this keeps the original spelling, so that saving to
/// the same folder preserves it.
struct FileOrigin
{
    QString folder;               ///< absolute; empty if not loaded from a file
    QMap<QString, QString> paths; ///< absolute path to the path as written
    bool operator==(const FileOrigin &) const = default;
};

/// One error in a rejected file. It never contains the rejected value, which could be a secret.
struct FileFault
{
    int line = 0;    ///< 1-based; 0 for the file as a whole
    int column = 0;  ///< 1-based, in characters
    QString path;    ///< path of the key, such as `nodes[1].url`
    QString message; ///< what was expected; for an unknown key the nearest known one

    bool operator==(const FileFault &) const = default;
};

/// The content of one cluster file. A plain value that can be read, validated and written.
class ClusterFile
{
public:
    enum class Environment { Production, Staging, Test };
    static constexpr int Schema = 1;

    QString name;
    QString group; ///< shared by clusters that belong together; may be empty
    Environment environment = Environment::Production;
    QString product = QStringLiteral("mattermost");
    QUrl publicUrl;
    std::chrono::milliseconds interval{15000};
    std::chrono::milliseconds timeout{5000};
    std::chrono::milliseconds retryAfter{15000};
    std::optional<SecretReference> token;
    std::optional<Login> login;
    TlsSettings tls;
    QString httpProxy = QStringLiteral("system");
    QString jumpHost;
    std::optional<MetricsSettings> metrics;
    std::optional<GossipSettings> gossip;
    std::optional<std::chrono::milliseconds> startupGrace;
    Retention retention;
    Indirect<Rules> rules;
    std::optional<Canary> canary;
    std::optional<InstallSettings> install;
    ProxySettings proxy;
    DatabaseSettings database;
    std::optional<KubernetesSettings> kubernetes;
    OtherMachines ssh;
    Indirect<ExtraSettings> extras;
    std::vector<Node> nodes;
    /// Nodes with the address of an earlier one. They are not watched, only kept for saving.
    std::vector<Node> repeatedNodes;
    std::vector<GenericProbe> probes;
    FileOrigin origin;

    bool operator==(const ClusterFile &) const = default;

    /// The supported products, in documented order.
    static const QStringList &products();

    /// Parses and validates the text. `fileName` is only used in messages. On failure the error message has one line
    /// per fault (`file:line:column: path: message`), in text order: at most 20, followed by the number of the others.
    /// `faults`, if given, receives the same 20 as values. Paths stay as written.
    static Result<ClusterFile> parse(const QByteArray &json, const QString &fileName,
                                     std::vector<FileFault> *faults = nullptr);
    /// Like parse(), for a regular file of at most 8 MiB. Relative paths (CA, client certificate, secret files) are
    /// resolved against the file's folder; `origin` keeps their original spelling.
    static Result<ClusterFile> load(const QString &path, std::vector<FileFault> *faults = nullptr);

    /// What was accepted but is probably a mistake, one sentence each: a repeated address, an unknown code.
    QStringList warnings() const;

    /// The file's text, ending in a newline: keys in their documented order, defaults omitted, paths as originally
    /// written. Parsing it gives an equal value again.
    QByteArray toJson() const;
    /// Writes toJson() atomically: on failure the old file stays intact. When saving to another folder, relative paths
    /// become absolute, so that they still refer to the same files. Refuses to write what load() would reject.
    Result<void> save(const QString &path) const;

    /// The nodes, then the proxy if `publicUrl` is given, the workload on Kubernetes, and the database servers.
    int targetCount() const { return databaseId(database.servers.size()).value; }
    bool isNode(TargetId id) const { return id.index() < nodes.size(); }
    TargetId databaseId(std::size_t server) const
    {
        return {static_cast<int>(nodes.size() + server) + (hasProxy() ? 1 : 0) + (kubernetes ? 1 : 0)};
    }
    bool isDatabase(TargetId id) const { return id >= databaseId(0) && id.value < targetCount(); }
    TargetId workloadId() const { return kubernetes ? TargetId{databaseId(0).value - 1} : TargetId{}; }
    bool isPod(TargetId id) const { return isNode(id) && nodes[id.index()].slot > 0; }
    /// The first node that Docker Compose runs; invalid if there is none.
    TargetId composeNode() const;
    /// `database.name`, or the product's default.
    QString databaseName() const;
    bool hasProxy() const { return !publicUrl.isEmpty(); }
    TargetId proxyId() const { return hasProxy() ? TargetId{static_cast<int>(nodes.size())} : TargetId{}; }
    bool isProxy(TargetId id) const { return hasProxy() && id == proxyId(); }
    /// The node's name, or `proxy`.
    QString targetName(TargetId id) const;
    TargetSettings settings(TargetId id) const;
};

} // namespace rollcall
