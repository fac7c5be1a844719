// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/Canary.h"
#include "products/ProbeBuilder.h"
#include "products/Product.h"

#include <QByteArray>
#include <QString>
#include <vector>

/// The parts of the Mattermost product. Internal to this folder; other code only includes products/Product.h.
namespace rollcall::mattermost {

/// What a probe reads; stored in ProbeSpec::topic.
enum class Topic {
    ProxyPing = 1, ///< the plain ping, sent through the proxy
    Ping,
    EnhancedPing,
    ClientConfig,
    ClientLicense,
    ClusterStatus,
    SchemaVersion,
    Plugins,
    Metrics,
    GoroutineProfile,
    Config,
    Gossip,
    WebSocket,
    ProxyDistribution,
    SpreadWebSocket,
    Hello,
    Jobs,
    PartTest,
    Page,
};

inline constexpr QLatin1StringView PingPath{"/api/v4/system/ping"};
inline constexpr QLatin1StringView WebSocketPath{"/api/v4/websocket"};
inline constexpr QByteArrayView VersionHeader = "X-Version-Id";

/// Whether the request goes to the node's API, rather than to the metrics or gossip port, which are other origins.
bool isApi(Topic topic);

/// Null if the file does not configure it, or if no node has a token or login.
std::unique_ptr<CanaryMonitor> makeCanary(CanaryContext context);
QString canaryRemark(const ClusterFile &file);
std::vector<ProbeSpecPtr> makeProbes(const ClusterFile &file, TargetId target, const Credentials &credentials);
std::vector<CollectRequest> makeCollection(const ClusterFile &file, TargetId target, const Credentials &credentials);
bool isWanted(const ProbeSpec &probe, const ClusterFile &file, const std::vector<const TargetFacts *> &all);
Observation readAnswer(const Answer &answer);
/// The read-only membership query. Null if it is disabled or its key could not be read.
ProbeSpecPtr makeGossipProbe(const probes::Target &target);
Observation readGossip(const Answer &answer);

/// Whether the canary opens WebSockets on this target, which already checks the upgrade.
bool isCanaryAtWork(const ClusterFile &file, const probes::Target &at);
/// Checks whether a WebSocket can be opened.
ProbeSpecPtr makeWebSocketProbe(const ClusterFile &file, const probes::Target &at);
/// Checks whether a WebSocket can be opened as a browser does it, with the target's address as `Origin`.
ProbeSpecPtr makeOriginProbe(const ClusterFile &file, const probes::Target &at);
/// Reads the answers of both.
Observation readWebSocket(const Answer &answer);
/// Asks a node for its host name, where the member lists alone do not show which node is which. Null without a token,
/// because only then a node says hello.
ProbeSpecPtr makeHelloProbe(const probes::Target &at);
Observation readHello(const Answer &answer);
/// Probes that open new connections through the proxy: a few per interval, and occasional bursts that are large enough
/// to judge the distribution.
std::vector<ProbeSpecPtr> makeDistributionProbes(const ClusterFile &file, const probes::Target &at);
Observation readSpread(const Answer &answer);
/// How an exchange through the proxy ended, and what identifies the node that answered. Absent if it says nothing about
/// the nodes behind the proxy.
std::optional<ProxyConnectionFact> spreadOf(const HttpResult &http);
/// Adds a fact if an answer through the proxy has passed the nodes' rate limiter, or was refused by it.
void noteRateLimiter(const HttpResult &http, Observation &observation);

/// The `id` in the product's error JSON, or empty. Anything that does not look like an id is dropped, because the value
/// appears in reports.
QString errorId(const QByteArray &body);

/// The parsed body of a successful answer. Any input gives a result.
struct Reading
{
    Outcome::Kind kind = Outcome::Kind::Answered;
    QString detail; ///< the error message
    std::vector<Fact> facts;

    static Reading malformed(const QString &complaint) { return {Outcome::Kind::Malformed, complaint, {}}; }
};

/// `status` is the HTTP status: 200, or 500 from an unhealthy node.
Reading readPing(const QByteArray &body, int status);
Reading readClientConfig(const QByteArray &body);
Reading readClientLicense(const QByteArray &body);
Reading readClusterStatus(const QByteArray &body);
Reading readSchemaVersion(const QByteArray &body);
Reading readPlugins(const QByteArray &body);
Reading readMetrics(const QByteArray &body);
Reading readGoroutineProfile(const QByteArray &body);
Reading readConfig(const QByteArray &body);
Reading readJobs(const QByteArray &body);

/// Jobs belong to the cluster, so only the first three nodes have these probes, and only one of them is asked.
std::vector<ProbeSpecPtr> makeJobProbes(const probes::Target &target);

/// The server's own tests of its parts, as far as they send nothing and change nothing.
std::vector<ProbeSpecPtr> makePartTests(const ClusterFile &file, const probes::Target &target);
Observation readPartTest(const Answer &answer);
/// Whether the web app's first page loads.
Observation readPage(const Answer &answer);

} // namespace rollcall::mattermost
