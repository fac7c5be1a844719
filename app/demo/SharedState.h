// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "demo/GossipFrames.h"
#include "demo/RecordedAnswers.h"
#include "demo/Release.h"

#include <QByteArray>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace rollcall::demo {

class DemoNode;

/// What can be wrong. The order is that of the table in MattermostNodes.cpp.
enum class Trouble {
    Crash,
    Hang,
    DatabaseUnhealthy,
    FilestoreUnhealthy,
    GoroutineLeak,
    GoroutinesOverThreshold,
    VersionMismatch,
    ConfigMismatch,
    ConfigMismatchMasked,
    GossipSplit,
    ClockSkew,
    Proxy502,
    Slow,
    Malformed,
    RateLimited,
    TokenForbidden,
    TokenRejected,
    DeliveryLost,
    DeliverySlow,
    FileNotShared,
    WebsocketRefused,
    GossipOneWay,
    GossipAlone,
    GossipSuspect,
    GossipSilent,
    GossipLeft,
    ProxySkipsNode,
    StartFails,
    OldVersionStays,
    ConfigNotCopied,
    MigrationsSlow,
    DrainIgnored,
    ProxyFlaky,
    ProxyAstray,
    LicenceMissing,
    InnerAddresses,
    WebPages,
    EndlessLog,
    DatabaseHangs,
    FilestoreHangs,
    TokenOfViewer,
    SiteUrlWrong,
    RequestsFail,
    PluginFails,
    PluginMissing,
    CannotStart,
    // What the database's faults mean for every node. These have no row in the table.
    PrimaryDown,
    PostsLocked,
    ConnectionsUsedUp,
    ReplicaDown,
    ReplicaPaused,
    // These have their rows in PartFaults.cpp.
    S3Down,
    SearchDown,
    PushDown,
    SearchSlow,
    FilestoreSlow,
    PluginSlow,
    Flood,
    PasswordGuessing,
    VersionBreaksUploads, ///< these three sleep while the node runs the version that it began with
    VersionSlowsPosts,
    VersionLeaks,
    OtherPart, ///< and those after it: their rows say all about them
};

/// A post of the demonstration's channel; deleted ones are gone.
struct Post
{
    QByteArray id;
    QByteArray json; ///< as the API gives it
};

struct StoredFile
{
    QByteArray bytes;
    int node = 0; ///< that took it
};

/// What the Mattermost nodes of the built-in cluster share.
struct SharedState
{
    Clock &clock;
    Random random;
    Release release;  ///< that all nodes run at first
    QByteArray token; ///< the one that opens the endpoints that need one
    QByteArray publicUrl;
    TimePoint began;
    std::optional<GossipWire> gossip; ///< absent: no node has a gossip port
    std::vector<std::unique_ptr<DemoNode>> nodes;
    Schema schema;
    std::optional<int> migratingNode = {};     ///< which holds the lock of the schema: other new ones wait for it
    std::function<void()> nodeChanged = [] {}; ///< told when a node's state changes by itself
    qint64 logBytes = 0;                       ///< at least so long is each node's log
    /// Where a node's journal goes, which stands in for reading it over ssh.
    std::function<QString(const QString &fileName)> pathOf = {};
    QDateTime beganUtc = clock.utc();            ///< so that a line of a log keeps its time
    std::vector<Post> posts = {};                ///< oldest first; bounded
    std::map<QByteArray, StoredFile> files = {}; ///< by id; bounded
    QByteArrayList databases = {};               ///< `host:port` of the primary and the replica
    int wrongPasswords = 0;                      ///< of the one account, since its last login
    bool usesS3 = false;                         ///< from a fault of S3 until one of local files
    bool isFree = false;                         ///< one server of the Team Edition
};

} // namespace rollcall::demo
