// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Codes.h"
#include "demo/DemoCluster.h"
#include <gtest/gtest.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

enum class Part { Node, Link, Island, Path, Proxy, Primary, Replica, AllNodes };

/// What a fault disturbs. Two faults that disturb the same are not independent.
enum Area : unsigned {
    Data = 1,
    Files = 2,
    Load = 4,
    Settings = 8,
    Plugins = 16,
    Links = 32,
    Front = 64,
    Answers = 128,
    Majority = 256, ///< it takes two other nodes to tell which one is odd
    Away = Answers | Front | 512,
    Everything = 1023,
    Canary = 2047,
};

/// What `check` says of a fault that began before it.
struct CheckResult
{
    int status = -1; ///< -1: it takes a canary, a bundle or a past
    const char *codes = "";
    const char *inVerdict = "node2";
};

struct FaultRow
{
    QLatin1StringView name;
    Code code;
    Part part;
    unsigned areas;
    CheckResult check = {};
};

inline constexpr FaultRow Faults[] = {
    {"node-crash"_L1, Code::NodeUnreachable, Part::Node, Away, {2, "node.unreachable"}},
    {"node-hang"_L1, Code::NodeUnreachable, Part::Node, Away, {2, "node.unreachable"}},
    {"node-cannot-start"_L1, Code::NodeUnreachable, Part::Node, Away, {2, "node.unreachable"}},
    {"start-fails"_L1, Code::NodeUnreachable, Part::Node, Away, {2, "node.unreachable"}},
    {"database-unhealthy"_L1,
     Code::ComponentFailed,
     Part::Node,
     Data | Answers,
     {2, "activity.failing answer.unexpected component.failed errors.above_peers errors.high"}},
    {"database-hangs"_L1,
     Code::ComponentFailed,
     Part::Node,
     Data | Answers | Files,
     {2, "activity.failing activity.slow answer.slow component.failed errors.above_peers errors.high",
      "database does not answer"}},
    {"filestore-unhealthy"_L1,
     Code::ComponentFailed,
     Part::Node,
     Files,
     {2, "activity.failing component.failed errors.above_peers"}},
    {"filestore-hangs"_L1,
     Code::ComponentFailed,
     Part::Node,
     Files | Answers,
     {2, "answer.slow component.failed", "file store does not answer"}},
    {"goroutine-leak"_L1, Code::GoroutinesAbovePeers, Part::Node, Load | Majority, {1, "goroutines.above_peers"}},
    {"goroutines-over-threshold"_L1,
     Code::NodeGoroutinesOverThreshold,
     Part::Node,
     Load,
     {2, "goroutines.above_peers node.goroutines_over_threshold"}},
    {"version-mismatch"_L1,
     Code::VersionMismatch,
     Part::Node,
     Load | Majority | Settings,
     {2, "errors.above_peers goroutines.above_peers schema.mismatch version.mismatch", "node2 runs 11.6.1"}},
    {"config-mismatch"_L1, Code::ConfigMismatch, Part::Node, Settings | Majority, {2, "config.mismatch"}},
    {"config-mismatch-masked"_L1, Code::ConfigMismatch, Part::Node, Settings | Majority, {1, "config.mismatch"}},
    {"config-not-copied"_L1, Code::ConfigMismatch, Part::Node, Settings | Majority, {2, "config.mismatch"}},
    {"licence-missing"_L1,
     Code::SettingMismatch,
     Part::Node,
     Settings | Majority,
     {1, "setting.mismatch", "node2 has no licence"}},
    {"plugin-fails"_L1,
     Code::PluginFailed,
     Part::Node,
     Plugins | Majority,
     {1, "plugin.failed plugin.mismatch", "github failed to start on node2"}},
    {"plugin-missing"_L1,
     Code::PluginMismatch,
     Part::Node,
     Plugins | Majority,
     {1, "plugin.mismatch", "zoom is missing on node2"}},
    {"clock-skew"_L1, Code::ClockSkew, Part::Node, Majority, {1, "clock.skew"}},
    {"gossip-split"_L1,
     Code::ClusterSplit,
     Part::Island,
     Links | Majority,
     {2, "cluster.alone cluster.split node.missing_from_cluster"}},
    {"gossip-alone"_L1,
     Code::ClusterSplit,
     Part::Node,
     Links | Majority,
     {2, "cluster.alone cluster.split node.missing_from_cluster"}},
    {"gossip-one-way"_L1,
     Code::ClusterSplit,
     Part::Link,
     Links | Majority,
     {2, "cluster.split node.missing_from_cluster", "node3"}},
    {"gossip-suspect"_L1, Code::GossipSuspect, Part::Node, Links, {1, "gossip.suspect"}},
    {"gossip-silent"_L1, Code::GossipUnreachable, Part::Node, Links, {1, "gossip.unreachable"}},
    {"gossip-left"_L1, Code::NodeMissingFromCluster, Part::Node, Links, {2, "node.missing_from_cluster"}},
    {"slow"_L1, Code::AnswerSlow, Part::Node, Answers, {1, "activity.slow answer.slow"}},
    {"malformed"_L1, Code::AnswerMalformed, Part::Node, Answers, {1, "answer.malformed"}},
    {"web-pages"_L1, Code::AnswerUnexpected, Part::Node, Answers | Front},
    {"rate-limited"_L1, Code::AnswerRateLimited, Part::Node, Answers | Front, {1, "answer.rate_limited"}},
    {"token-forbidden"_L1, Code::AuthForbidden, Part::Node, Answers, {1, "auth.forbidden"}},
    {"token-rejected"_L1, Code::AuthRejected, Part::Node, Answers, {1, "auth.rejected"}},
    {"websocket-refused"_L1, Code::NodeWebsocketRefused, Part::Node, Front},
    {"delivery-lost"_L1, Code::DeliveryFailed, Part::Node, Canary},
    {"delivery-slow"_L1, Code::DeliverySlow, Part::Node, Canary},
    {"file-not-shared"_L1, Code::ComponentFailed, Part::Node, Canary},
    {"proxy-502"_L1, Code::ProxyError, Part::Proxy, Front, {2, "proxy.error", "proxy"}},
    {"proxy-flaky"_L1,
     Code::ProxyError,
     Part::Proxy,
     Front,
     {2, "proxy.error", "requests through the proxy failed with HTTP 502"}},
    {"proxy-astray"_L1,
     Code::ProxyStranger,
     Part::Proxy,
     Front,
     {2, "proxy.stranger", "outside this cluster (version 9.5.1)"}},
    {"site-url-wrong"_L1,
     Code::ProxyOriginRefused,
     Part::Proxy,
     Front | Settings,
     {1, "proxy.origin_refused", "is not the servers' SiteURL https://chat.example.com"}},
    {"proxy-skips-node"_L1, Code::ProxyNodeNotReached, Part::Path, Front, {1, "proxy.node_not_reached"}},
    {"database-primary-down"_L1,
     Code::DatabaseUnreachable,
     Part::Primary,
     Everything,
     {2,
      "activity.failing answer.unexpected component.failed database.no_primary database.replica_disconnected "
      "database.unreachable errors.high",
      "db1 is down"}},
    {"database-locked"_L1,
     Code::DatabaseBlocked,
     Part::Primary,
     Data | Answers,
     {1, "database.blocked", "Session 4711"}},
    {"database-posts-locked"_L1,
     Code::DatabaseBlocked,
     Part::Primary,
     Data | Answers,
     {2, "activity.failing database.blocked errors.high", "4802"}},
    {"requests-fail"_L1,
     Code::ErrorsHigh,
     Part::AllNodes,
     Everything,
     {2, "activity.failing errors.high", "requests fail"}},
    {"database-full"_L1,
     Code::DatabaseConnections,
     Part::Primary,
     Data | Answers,
     {2, "database.connections errors.high", "db1 has no free connections"}},
    {"database-replica-paused"_L1,
     Code::DatabaseReplicaLag,
     Part::Replica,
     Data,
     {1, "activity.failing database.replica_lag", "db2 has paused"}},
    {"database-replica-down"_L1,
     Code::DatabaseUnreachable,
     Part::Replica,
     Data,
     {1, "database.unreachable", "db2 is down"}},
};

/// Of a service that all nodes use.
struct ServiceFault
{
    QLatin1StringView name;
    QLatin1StringView kind;
    QLatin1StringView headline;
    const char *setting; ///< that its first step names
};
inline constexpr ServiceFault ServiceFaults[] = {
    {"s3-down"_L1, "filestore"_L1, "Uploads fail: the S3 file store at s3.example.com refuses connections"_L1,
     "AmazonS3Endpoint"},
    {"redis-down"_L1, "cache"_L1, "Users cannot post: Redis at redis.example.com:6379 refuses connections"_L1,
     "RedisAddress"},
    {"search-down"_L1, "search"_L1, "The search engine at search.example.com:9200 refuses connections"_L1,
     "ConnectionURL"},
    {"ldap-down"_L1, "directory"_L1,
     "Users cannot log in: the LDAP server at ldap.example.com:636 cannot be reached"_L1, "LdapServer"},
    {"sso-down"_L1, "sso"_L1,
     "Some users cannot log in: the sign-on provider at sso.example.com refuses connections"_L1, "DiscoveryEndpoint"},
    {"push-down"_L1, "push"_L1, "Push notifications fail: the push proxy at push.example.com refuses connections"_L1,
     "PushNotificationServer"},
};

struct ActivityFault
{
    const char *name;
    const char *headline; ///< a regular expression
    const char *activity, *title, *state;
    CheckResult check = {};
};
inline constexpr ActivityFault ActivityFaults[] = {
    {"search-slow", "^Search is slow: ", "search", "Search", "slow", {1, "activity.slow", "Search is slow"}},
    {"storage-slow", "^Uploads are slow: the file store .*slow", "download", "Download", "slow"},
    {"plugin-slow", "^Posting is slow: plugin github takes 3 s", "post", "Post", "slow"},
    {"requests-flood", " is slow: .*getPostsForChannel", "read", "Read", "slow"},
    {"mail-down", "^Mail is not sent: .* refuses connections", "mail", "Mail", "failing"},
};

inline QString nodeName(int node)
{
    return u"node%1"_s.arg(node);
}

inline void inject(DemoCluster &demo, const FaultRow &fault, int node)
{
    ASSERT_TRUE(demo.inject(fault.name, fault.part < Part::Proxy ? nodeName(node) : QString()).ok());
    if (fault.name == "start-fails"_L1 || fault.name == "config-not-copied"_L1) {
        ASSERT_TRUE(demo.perform(DemoCluster::NodeTask::Stop, nodeName(node)).ok());
        ASSERT_TRUE(demo.perform(DemoCluster::NodeTask::Start, nodeName(node)).ok());
    }
}

} // namespace rollcall::test
