// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>

namespace rollcall {

/// What findings are about. Each family has its own file of texts in `health/findings/`.
enum class Family {
    Computer,
    Nodes,
    Components,
    Membership,
    Gossip,
    Consistency,
    Proxy,
    Certificates,
    Access,
    Answers,
    Load,
    Delivery,
    Database,
    Jobs,
    Pods,
    Logs,
    Settings
};

// Every finding code with its family and name. A code without an entry in its family's file does not compile.
#define ROLLCALL_CODES(CODE)                                                                                           \
    CODE(Computer, SelfOffline, "self.offline")                                                                        \
    CODE(Computer, SelfPath, "self.path")                                                                              \
    CODE(Computer, SecretUnreadable, "secret.unreadable")                                                              \
    CODE(Computer, SecretUntrusted, "secret.untrusted")                                                                \
    CODE(Nodes, NodeUnreachable, "node.unreachable")                                                                   \
    CODE(Nodes, NodeStarting, "node.starting")                                                                         \
    CODE(Nodes, NodeDraining, "node.draining")                                                                         \
    CODE(Nodes, NodeMaintenance, "node.maintenance")                                                                   \
    CODE(Nodes, NodeUnhealthy, "node.unhealthy")                                                                       \
    CODE(Nodes, NodeRestarting, "node.restarting")                                                                     \
    CODE(Nodes, NodeWebsocketRefused, "node.websocket_refused")                                                        \
    CODE(Components, ComponentFailed, "component.failed")                                                              \
    CODE(Components, ProbeFailed, "probe.failed")                                                                      \
    CODE(Membership, NodeMissingFromCluster, "node.missing_from_cluster")                                              \
    CODE(Membership, NodeUnasked, "node.unasked")                                                                      \
    CODE(Membership, NodeUnexpected, "node.unexpected")                                                                \
    CODE(Membership, ClusterSplit, "cluster.split")                                                                    \
    CODE(Membership, ClusterAlone, "cluster.alone")                                                                    \
    CODE(Membership, ClusterAnonymous, "cluster.anonymous")                                                            \
    CODE(Membership, ClusterDisabled, "cluster.disabled")                                                              \
    CODE(Membership, ClusterNotFormed, "cluster.not_formed")                                                           \
    CODE(Gossip, GossipUnreachable, "gossip.unreachable")                                                              \
    CODE(Gossip, GossipEncrypted, "gossip.encrypted")                                                                  \
    CODE(Gossip, GossipSuspect, "gossip.suspect")                                                                      \
    CODE(Gossip, GossipDead, "gossip.dead")                                                                            \
    CODE(Consistency, VersionMismatch, "version.mismatch")                                                             \
    CODE(Consistency, ConfigMismatch, "config.mismatch")                                                               \
    CODE(Consistency, ConfigClientMismatch, "config.client_mismatch")                                                  \
    CODE(Consistency, SchemaMismatch, "schema.mismatch")                                                               \
    CODE(Consistency, PluginMismatch, "plugin.mismatch")                                                               \
    CODE(Consistency, PluginFailed, "plugin.failed")                                                                   \
    CODE(Consistency, SettingMismatch, "setting.mismatch")                                                             \
    CODE(Consistency, UpgradeMixedVersions, "upgrade.mixed_versions")                                                  \
    CODE(Consistency, UpgradeHeld, "upgrade.held")                                                                     \
    CODE(Consistency, UpgradeStopped, "upgrade.stopped")                                                               \
    CODE(Consistency, ClockSkew, "clock.skew")                                                                         \
    CODE(Proxy, ProxyUnreachable, "proxy.unreachable")                                                                 \
    CODE(Proxy, ProxyError, "proxy.error")                                                                             \
    CODE(Proxy, ProxyStranger, "proxy.stranger")                                                                       \
    CODE(Proxy, ProxyNodeNotReached, "proxy.node_not_reached")                                                         \
    CODE(Proxy, ProxyWebsocketRefused, "proxy.websocket_refused")                                                      \
    CODE(Proxy, ProxyOriginRefused, "proxy.origin_refused")                                                            \
    CODE(Proxy, ProxyMisconfigured, "proxy.misconfigured")                                                             \
    CODE(Certificates, TlsExpires, "tls.expires")                                                                      \
    CODE(Certificates, TlsUntrusted, "tls.untrusted")                                                                  \
    CODE(Certificates, TlsName, "tls.name")                                                                            \
    CODE(Certificates, TlsPinChanged, "tls.pin_changed")                                                               \
    CODE(Access, AuthRejected, "auth.rejected")                                                                        \
    CODE(Access, AuthForbidden, "auth.forbidden")                                                                      \
    CODE(Access, AccessNotAllowed, "access.not_allowed")                                                               \
    CODE(Answers, AnswerMalformed, "answer.malformed")                                                                 \
    CODE(Answers, AnswerTooLarge, "answer.too_large")                                                                  \
    CODE(Answers, AnswerUnexpected, "answer.unexpected")                                                               \
    CODE(Answers, AnswerRateLimited, "answer.rate_limited")                                                            \
    CODE(Answers, AnswerSlow, "answer.slow")                                                                           \
    CODE(Load, NodeGoroutinesOverThreshold, "node.goroutines_over_threshold")                                          \
    CODE(Load, ErrorsAbovePeers, "errors.above_peers")                                                                 \
    CODE(Load, GoroutinesRising, "goroutines.rising")                                                                  \
    CODE(Load, GoroutinesAbovePeers, "goroutines.above_peers")                                                         \
    CODE(Load, MetricsUnavailable, "metrics.unavailable")                                                              \
    CODE(Load, GoroutinesWaiting, "goroutines.waiting")                                                                \
    CODE(Load, ErrorsHigh, "errors.high")                                                                              \
    CODE(Load, ClusterOverloaded, "cluster.overloaded")                                                                \
    CODE(Load, ActivityFailing, "activity.failing")                                                                    \
    CODE(Load, ActivitySlow, "activity.slow")                                                                          \
    CODE(Load, NodeDiskFilling, "node.disk_filling")                                                                   \
    CODE(Delivery, DeliveryFailed, "delivery.failed")                                                                  \
    CODE(Delivery, DeliverySlow, "delivery.slow")                                                                      \
    CODE(Database, DatabaseUnreachable, "database.unreachable")                                                        \
    CODE(Database, DatabaseNoPrimary, "database.no_primary")                                                           \
    CODE(Database, DatabaseTwoPrimaries, "database.two_primaries")                                                     \
    CODE(Database, DatabaseReadOnly, "database.read_only")                                                             \
    CODE(Database, DatabaseReplicaLag, "database.replica_lag")                                                         \
    CODE(Database, DatabaseReplicaDisconnected, "database.replica_disconnected")                                       \
    CODE(Database, DatabaseConnections, "database.connections")                                                        \
    CODE(Database, DatabaseBlocked, "database.blocked")                                                                \
    CODE(Database, DatabaseSlot, "database.slot")                                                                      \
    CODE(Database, DatabaseInvalidIndex, "database.invalid_index")                                                     \
    CODE(Database, DatabaseWraparound, "database.wraparound")                                                          \
    CODE(Database, DatabaseAccess, "database.access")                                                                  \
    CODE(Jobs, JobFailed, "job.failed")                                                                                \
    CODE(Jobs, JobStuck, "job.stuck")                                                                                  \
    CODE(Jobs, SearchFallback, "search.fallback")                                                                      \
    CODE(Pods, KubernetesAccess, "kubernetes.access")                                                                  \
    CODE(Pods, PodFailing, "pod.failing")                                                                              \
    CODE(Pods, PodMissing, "pod.missing")                                                                              \
    CODE(Pods, RolloutStuck, "rollout.stuck")                                                                          \
    CODE(Pods, ContainerFailing, "container.failing")                                                                  \
    CODE(Logs, LogDatabaseUnreachable, "log.database_unreachable")                                                     \
    CODE(Logs, LogDatabaseRejected, "log.database_rejected")                                                           \
    CODE(Logs, LogDatabaseReadOnly, "log.database_read_only")                                                          \
    CODE(Logs, LogDatabasePoolExhausted, "log.database_pool_exhausted")                                                \
    CODE(Logs, LogDatabaseTimeout, "log.database_timeout")                                                             \
    CODE(Logs, LogMigrationFailed, "log.migration_failed")                                                             \
    CODE(Logs, LogPortTaken, "log.port_taken")                                                                         \
    CODE(Logs, LogOutOfMemory, "log.out_of_memory")                                                                    \
    CODE(Logs, LogTooManyFiles, "log.too_many_files")                                                                  \
    CODE(Logs, LogDiskFull, "log.disk_full")                                                                           \
    CODE(Logs, LogCrashed, "log.crashed")                                                                              \
    CODE(Logs, LogEndedSuddenly, "log.ended_suddenly")                                                                 \
    CODE(Logs, LogRestartLoop, "log.restart_loop")                                                                     \
    CODE(Logs, LogFilestoreFailed, "log.filestore_failed")                                                             \
    CODE(Logs, LogUdpBlocked, "log.udp_blocked")                                                                       \
    CODE(Logs, LogPeerLost, "log.peer_lost")                                                                           \
    CODE(Logs, LogGossipDecryptFailed, "log.gossip_decrypt_failed")                                                    \
    CODE(Logs, LogGossipConflict, "log.gossip_conflict")                                                               \
    CODE(Logs, LogGossipQueueFull, "log.gossip_queue_full")                                                            \
    CODE(Logs, LogMessageTooLarge, "log.message_too_large")                                                            \
    CODE(Logs, LogConfigChanged, "log.config_changed")                                                                 \
    CODE(Logs, LogRateLimited, "log.rate_limited")                                                                     \
    CODE(Logs, LogClientsSlow, "log.clients_slow")                                                                     \
    CODE(Logs, LogPluginFailed, "log.plugin_failed")                                                                   \
    CODE(Logs, LogSmtpFailed, "log.smtp_failed")                                                                       \
    CODE(Logs, LogStartFailed, "log.start_failed")                                                                     \
    CODE(Logs, LogRepeatedError, "log.repeated_error")                                                                 \
    CODE(Logs, LogKnownError, "log.known_error")                                                                       \
    CODE(Settings, ConfigDebugLog, "config.debug_log")                                                                 \
    CODE(Settings, ConfigSqlTrace, "config.sql_trace")                                                                 \
    CODE(Settings, ConfigDeveloperMode, "config.developer_mode")                                                       \
    CODE(Settings, ConfigLocalFiles, "config.local_files")                                                             \
    CODE(Settings, LicenseExpires, "license.expires")

enum class Code {
#define ROLLCALL_CODE(family, code, name) code,
    ROLLCALL_CODES(ROLLCALL_CODE)
#undef ROLLCALL_CODE
};

/// The family of each code, indexed by code.
inline constexpr Family codeFamilies[] = {
#define ROLLCALL_CODE(family, code, name) Family::family,
    ROLLCALL_CODES(ROLLCALL_CODE)
#undef ROLLCALL_CODE
};
/// The name of each code in reports and cluster files, indexed by code.
inline constexpr const char *codeNames[] = {
#define ROLLCALL_CODE(family, code, name) name,
    ROLLCALL_CODES(ROLLCALL_CODE)
#undef ROLLCALL_CODE
};
constexpr Family familyOf(Code code)
{
    return codeFamilies[static_cast<std::size_t>(code)];
}

inline constexpr std::size_t CodeCount = sizeof(codeFamilies) / sizeof(codeFamilies[0]);

} // namespace rollcall
