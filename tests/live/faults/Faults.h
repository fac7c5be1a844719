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

struct FaultRow
{
    QLatin1StringView name;
    Code code;
    Part part;
    unsigned areas;
};

inline constexpr FaultRow Faults[] = {
    {"node-crash"_L1, Code::NodeUnreachable, Part::Node, Away},
    {"node-hang"_L1, Code::NodeUnreachable, Part::Node, Away},
    {"node-cannot-start"_L1, Code::NodeUnreachable, Part::Node, Away},
    {"start-fails"_L1, Code::NodeUnreachable, Part::Node, Away},
    {"database-unhealthy"_L1, Code::ComponentFailed, Part::Node, Data | Answers},
    {"database-hangs"_L1, Code::ComponentFailed, Part::Node, Data | Answers | Files},
    {"filestore-unhealthy"_L1, Code::ComponentFailed, Part::Node, Files},
    {"filestore-hangs"_L1, Code::ComponentFailed, Part::Node, Files | Answers},
    {"goroutine-leak"_L1, Code::GoroutinesAbovePeers, Part::Node, Load | Majority},
    {"goroutines-over-threshold"_L1, Code::NodeGoroutinesOverThreshold, Part::Node, Load},
    {"version-mismatch"_L1, Code::VersionMismatch, Part::Node, Load | Majority | Settings},
    {"config-mismatch"_L1, Code::ConfigMismatch, Part::Node, Settings | Majority},
    {"config-mismatch-masked"_L1, Code::ConfigMismatch, Part::Node, Settings | Majority},
    {"config-not-copied"_L1, Code::ConfigMismatch, Part::Node, Settings | Majority},
    {"licence-missing"_L1, Code::SettingMismatch, Part::Node, Settings | Majority},
    {"plugin-fails"_L1, Code::PluginFailed, Part::Node, Plugins | Majority},
    {"plugin-missing"_L1, Code::PluginMismatch, Part::Node, Plugins | Majority},
    {"clock-skew"_L1, Code::ClockSkew, Part::Node, Majority},
    {"gossip-split"_L1, Code::ClusterSplit, Part::Island, Links | Majority},
    {"gossip-alone"_L1, Code::ClusterSplit, Part::Node, Links | Majority},
    {"gossip-one-way"_L1, Code::ClusterSplit, Part::Link, Links | Majority},
    {"gossip-suspect"_L1, Code::GossipSuspect, Part::Node, Links},
    {"gossip-silent"_L1, Code::GossipUnreachable, Part::Node, Links},
    {"gossip-left"_L1, Code::NodeMissingFromCluster, Part::Node, Links},
    {"slow"_L1, Code::ActivitySlow, Part::Node, Answers},
    {"malformed"_L1, Code::AnswerMalformed, Part::Node, Answers},
    {"web-pages"_L1, Code::AnswerUnexpected, Part::Node, Answers | Front},
    {"rate-limited"_L1, Code::AnswerRateLimited, Part::Node, Answers | Front},
    {"token-forbidden"_L1, Code::AuthForbidden, Part::Node, Answers},
    {"token-rejected"_L1, Code::AuthRejected, Part::Node, Answers},
    {"websocket-refused"_L1, Code::NodeWebsocketRefused, Part::Node, Front},
    {"delivery-lost"_L1, Code::DeliveryFailed, Part::Node, Canary},
    {"delivery-slow"_L1, Code::DeliverySlow, Part::Node, Canary},
    {"file-not-shared"_L1, Code::ComponentFailed, Part::Node, Canary},
    {"proxy-502"_L1, Code::ProxyError, Part::Proxy, Front},
    {"proxy-flaky"_L1, Code::ProxyError, Part::Proxy, Front},
    {"proxy-astray"_L1, Code::ProxyStranger, Part::Proxy, Front},
    {"site-url-wrong"_L1, Code::ProxyOriginRefused, Part::Proxy, Front | Settings},
    {"proxy-skips-node"_L1, Code::ProxyNodeNotReached, Part::Path, Front},
    {"database-primary-down"_L1, Code::DatabaseUnreachable, Part::Primary, Everything},
    {"database-locked"_L1, Code::DatabaseBlocked, Part::Primary, Data | Answers},
    {"database-posts-locked"_L1, Code::DatabaseBlocked, Part::Primary, Data | Answers},
    {"requests-fail"_L1, Code::ErrorsHigh, Part::AllNodes, Everything},
    {"database-full"_L1, Code::DatabaseConnections, Part::Primary, Data | Answers},
    {"database-replica-paused"_L1, Code::DatabaseReplicaLag, Part::Replica, Data},
    {"database-replica-down"_L1, Code::DatabaseUnreachable, Part::Replica, Data},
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
};
inline constexpr ActivityFault ActivityFaults[] = {
    {"search-slow", "^Search is slow: ", "search", "Search", "slow"},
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
