// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/StepCommand.h"

#include <QCoreApplication>
#include <span>

namespace rollcall {

/// Where a command runs.
enum class Where {
    Here, ///< this computer
    Node, ///< the first node that the finding names
    Peer, ///< a node that the finding does not name
    Proxy,
    Database,
    Part ///< the machine of the part that the finding is about
};

/// A heading in a vendor's documentation.
struct Source
{
    const char *page = nullptr;
    const char *heading = nullptr;
};

/// One step as written in the catalogue. Both texts have named arguments; AdviceContext lists them.
struct StepText
{
    const char *text; ///< what to do; after a line break, what each result means
    StepCommand command = {};
    Where where = Where::Here;
    Source source = {};
};
using Steps = std::span<const StepText>;

namespace docs {

inline constexpr auto Availability = "Mattermost, High availability cluster-based deployment";
inline constexpr auto Alerting = "Mattermost, Performance alerting";
inline constexpr auto Monitoring = "Mattermost, Performance monitoring metrics";
inline constexpr auto Metrics = "Mattermost, Collect performance metrics";
inline constexpr auto Environment = "Mattermost, Environment configuration settings";
inline constexpr auto RateLimiting = "Mattermost, Rate limiting configuration settings";
inline constexpr auto Integrations = "Mattermost, Integrations configuration settings";
inline constexpr auto DatabaseConfig = "Mattermost, Configuration in your database";
inline constexpr auto Plugins = "Mattermost, Manage plugins";
inline constexpr auto HealthProbes = "Mattermost, Manage health check probes";
inline constexpr auto License = "Mattermost, Installing a license key";
inline constexpr auto Roles = "Mattermost, Delegated granular administration";
inline constexpr auto Upgrading = "Mattermost, Upgrading Mattermost Server";
inline constexpr auto Nginx = "Mattermost, Set up an NGINX proxy";
inline constexpr auto Tls = "Mattermost, Set up TLS";
inline constexpr auto Troubleshooting = "Mattermost, Troubleshooting";
inline constexpr auto GitLabHealth = "GitLab, Health check";
inline constexpr auto GitLabAllowlist = "GitLab, IP allowlist for monitoring endpoints";
inline constexpr auto GitLabMaintenance = "GitLab, Maintenance Rake tasks";
inline constexpr auto GitLabPuma = "GitLab, Configure the bundled Puma instance";
inline constexpr auto PortusHealth = "Portus, Health";
inline constexpr auto ApimHealth = "WSO2 API Manager, Basic health checks";
inline constexpr auto MiHealth = "WSO2 Micro Integrator, Basic health checks";

} // namespace docs

/// Steps that several findings share.
struct SharedSteps
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static constexpr StepText Unit{QT_TR_NOOP("See how the service ended.\ninactive: somebody stopped it; failed or "
                                              "auto-restart: it crashed; activating: it is still starting."),
                                   serviceCommand::Status,
                                   Where::Node,
                                   {docs::Availability, "Red server status"}};
    static constexpr StepText Journal{QT_TR_NOOP("If it crashes, the last lines of its journal name the reason."),
                                      serviceCommand::Log,
                                      Where::Node,
                                      {docs::Troubleshooting, "Review Mattermost logs"}};
    static constexpr StepText Log{QT_TR_NOOP("The last lines of its log name the reason."), serviceCommand::Log,
                                  Where::Node};
    static constexpr StepText SavedLog{
        QT_TR_NOOP("Save its log, and open the file in Rollcall, which looks for the cause and hides secrets."),
        {"{service.longLog} &>{node}.log", Does::SaveLog},
        Where::Node};
    static constexpr StepText Start{QT_TR_NOOP("Start the server, unless it was stopped on purpose."),
                                    serviceCommand::Start, Where::Node};
    static constexpr StepText FreePort{
        QT_TR_NOOP(
            "End {holder}, or move it to another port. Ending it loses its unsaved work and cuts off its clients."),
        "grep -qxFe {holder} /proc/{holderPid}/comm && sudo kill {holderPid}", Where::Node};
    static constexpr StepText MoreMemory{
        QT_TR_NOOP("Give the server more memory, or raise the limit of its service or container.")};
    static constexpr StepText SameCluster{
        QT_TR_NOOP("In ClusterSettings, set Enable on all nodes, with the same ClusterName, GossipPort and encryption. "
                   "Then restart them; to change the encryption, stop them all first.")};
    static constexpr StepText Listening{
        QT_TR_NOOP("If it is running, see what listens on port {port}.\nAnother process: stop that process; only "
                   "127.0.0.1: correct the listen address; no output: the server is still starting."),
        {"sudo ss -Hltnp 'sport = :{port}'", Does::Other, Look::Port},
        Where::Node,
        {docs::Environment, "Web server listen address"}};
    static constexpr StepText Container{
        QT_TR_NOOP("See what became of the container.\nExited (137): it was killed, often for memory; Restarting: it "
                   "crashes; Up without a port: the port is not published."),
        serviceCommand::Status, Where::Node};
    static constexpr StepText Stages{
        QT_TR_NOOP("See how far a request gets: the first 0 after dns is the stage that fails.\ntcp above 0: the port "
                   "is open and the process hangs; tcp 0: packets are lost on the way."),
        {"curl -sko /dev/null -m 15 -w 'dns %{time_namelookup} tcp %{time_connect} http %{http_code}\\n' {url}{health}",
         Does::AskNode}};
    static constexpr StepText Local{
        QT_TR_NOOP("Ask the server on its own machine.\nA quick 200: the network or a firewall is at fault; the same "
                   "trouble as from here: the server is at fault."),
        "curl -sko /dev/null -m 35 -w '%{http_code} %{time_total}\\n' {scheme}://127.0.0.1:{port}{health}",
        Where::Node};
    static constexpr StepText Goroutines{
        QT_TR_NOOP("Collect a bundle before any restart: it keeps the full goroutine dump, which a restart destroys."),
        nullptr,
        Where::Here,
        {docs::Alerting, "Number of Goroutines"}};
    static constexpr StepText GossipFromPeer{
        QT_TR_NOOP(
            "Try the gossip port from {peer}.\n0: it is open; 1: refused or no route; 124: a firewall drops it."),
        {"{tryGossipPort}", Does::AskNode},
        Where::Peer,
        {docs::Environment, "Gossip port"}};
    static constexpr StepText Discovery{
        QT_TR_NOOP("See how each node announces itself; one that is alive was seen less than two minutes ago.\nNo "
                   "fresh row: clustering is off, or it uses another database; an address that the others cannot "
                   "reach: set OverrideHostname or AdvertiseAddress."),
        {"{asAdmin}psql{at} {dbName} -c \"SELECT clustername, hostname, now()-to_timestamp(lastpingat/1000) AS seen "
         "FROM clusterdiscovery\"",
         Does::Query, Look::Discovery},
        Where::Database,
        {docs::Availability, "Cluster discovery"}};
    static constexpr StepText Blocked{
        QT_TR_NOOP("See whether one session blocks the others.\nThe same number in blocked_by in many rows: that "
                   "session holds the lock; no rows: no lock is involved."),
        {"{asAdmin}psql{at} -c \"SELECT datname, pid, pg_blocking_pids(pid) AS blocked_by FROM pg_stat_activity WHERE "
         "wait_event_type = 'Lock'\"",
         Does::Query, Look::Locks},
        Where::Database};
    static constexpr StepText Connections{
        QT_TR_NOOP("See whether the connections are used up, and by whom: their sum is near max."),
        {"{asAdmin}psql{at} -c \"SELECT client_addr, state, count(*) FROM pg_stat_activity GROUP BY 1,2\" -c \"SHOW "
         "max_connections\"",
         Does::Query, Look::Connections},
        Where::Database,
        {docs::Environment, "Maximum open connections"}};
    static constexpr StepText Upstreams{
        QT_TR_NOOP("See where the proxy sends requests, what is marked down, and which headers it passes on."),
        {"sudo nginx -T 2>/dev/null | grep -oE 'server +[^;{]*:[0-9]+[^;]*;|proxy_set_header "
         "+(Host|Upgrade|Connection)[^;]*;'",
         Does::ReadNginx},
        Where::Proxy,
        {docs::Nginx, "Configure NGINX as a proxy"}};
};

} // namespace rollcall
