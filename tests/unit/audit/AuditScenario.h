// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Audit.h"
#include "unit/health/Bench.h"

#include <algorithm>
#include <array>
#include <map>

namespace rollcall::test {

/// A cluster of three nodes and a proxy that is ready in every respect: each check of the audit passes. A test takes
/// one thing away, or spoils it. Nodes are counted from 1, as in their names; 0 is the proxy.
class AuditScenario
{
public:
    enum class Way { Answers, Refuses, Unasked };

    AuditScenario() : bench(3, true)
    {
        for (int node = 1; node <= 3; ++node) {
            fill(node);
            hosts[node] = hostText(node);
        }
        ways.fill(Way::Answers);
        WebsocketFact socket;
        socket.reached = {QStringLiteral("app1"), QStringLiteral("app2"), QStringLiteral("app3")};
        answers[0][QStringLiteral("websocket")] = {socket};
        HealthFact health;
        health.healthy = true;
        answers[0][QStringLiteral("ping")] = {health};
        certificate = std::make_shared<PeerCertificate>();
        certificate->notAfter = bench.utc().addDays(200);
        nginx = QStringLiteral(R"(upstream backend {
    server 10.0.0.1:8065;
    server 10.0.0.2:8065;
    server 10.0.0.3:8065;
    keepalive 32;
}
server {
    listen 443 ssl;
    server_name chat.example.com;
    client_max_body_size 100M;
    proxy_http_version 1.1;
    location / {
        proxy_set_header Connection "";
        proxy_set_header Host $http_host;
        proxy_pass http://backend;
    }
    location ~ /api/v[0-9]+/(users/)?websocket$ {
        proxy_set_header Upgrade $http_upgrade;
        proxy_set_header Connection "upgrade";
        proxy_pass http://backend;
    }
}
)");
    }

    Bench bench;
    std::array<Way, 4> ways; ///< by node
    std::map<int, std::map<QString, std::vector<Fact>>> answers;
    std::map<int, QString> hosts; ///< what the host command printed
    QString nginx;
    std::shared_ptr<PeerCertificate> certificate; ///< of the proxy
    std::vector<int> reached{1, 2, 3};            ///< by connections through the proxy
    bool isFirstSweep = false;

    /// The fact of that type in the answer of a probe.
    template <class T>
    T &fact(int node, const char *probe)
    {
        for (Fact &each : answers.at(node).at(QString::fromLatin1(probe))) {
            if (T *found = std::get_if<T>(&each))
                return *found;
        }
        ADD_FAILURE() << "no such fact in " << probe;
        static T none;
        return none;
    }
    void forget(const char *probe)
    {
        for (auto &[node, all] : answers)
            all.erase(QString::fromLatin1(probe));
    }
    /// A setting of one node, or of all (0).
    void set(int node, const char *key, const QString &value)
    {
        for (int each = 1; each <= 3; ++each) {
            if (node != 0 && node != each)
                continue;
            fact<SettingsFact>(each, "config").values.insert(QString::fromLatin1(key), value);
            fact<ConfigFact>(each, "config").values.insert(QString::fromLatin1(key), value);
        }
    }
    void hostSays(int node, const char *before, const char *after)
    {
        ASSERT_TRUE(hosts[node].contains(QString::fromLatin1(before))) << before;
        hosts[node].replace(QString::fromLatin1(before), QString::fromLatin1(after));
    }
    void nginxSays(const char *before, const char *after)
    {
        ASSERT_TRUE(nginx.contains(QString::fromLatin1(before))) << before;
        nginx.replace(QString::fromLatin1(before), QString::fromLatin1(after));
    }

    ClusterStatePtr state()
    {
        // Twice, because the rules want to hear some things again.
        for (const int second : {0, 16, 32}) {
            bench.at(second);
            for (int node = 0; node <= 3; ++node)
                tell(node);
            bench.evaluate();
        }
        auto state = std::make_shared<ClusterState>(*bench.state());
        state->isFirstSweep = isFirstSweep;
        return state;
    }
    HostAnswers hostAnswers() const
    {
        HostAnswers result;
        for (const auto &[node, text] : hosts)
            result.add({}, text);
        if (!nginx.isEmpty())
            result.addProxy(nginx);
        return result;
    }
    std::vector<Check> audit() { return auditCluster(*state(), hostAnswers()); }
    Check check(const QString &id)
    {
        for (const Check &each : audit()) {
            if (each.id == id)
                return each;
        }
        ADD_FAILURE() << "no check " << id.toStdString();
        return {};
    }

    static QString hostText(int node)
    {
        QString text = QStringLiteral(R"(== rollcall host app@
LoadState=loaded
ActiveState=active
NRestarts=0
UnitFileState=enabled
AmbientCapabilities=
NTPSynchronized=yes
Max processes             16384                16384                processes
Max open files            65536                65536                files
OpenFiles=1830
net.ipv4.ip_local_port_range = 1025	65000
net.ipv4.ip_local_reserved_ports = 8065,8067,8074
vm.min_free_kbytes = 167772
kernel.random.boot_id = 0000000@-fb26-4683-8cf7-0a76e3936555
net.ipv4.tcp_fin_timeout = 30
net.ipv4.tcp_tw_reuse = 1
net.ipv4.tcp_max_syn_backlog = 8192
net.ipv4.tcp_slow_start_after_idle = 0
net.ipv4.tcp_congestion_control = bbr
net.ipv4.tcp_notsent_lowat = 16384
net.ipv4.tcp_rmem = 4096	156250	2500000
net.ipv4.tcp_wmem = 4096	156250	2500000
net.core.somaxconn = 4096
net.core.default_qdisc = fq
net.core.rmem_max = 16777216
net.core.wmem_max = 16777216
MemTotal:        8150000 kB
MemAvailable:    5000000 kB
Processors=4
LoadAverage=0.80
Filesystem     Type 1M-blocks  Avail Use% File
/dev/sda1      ext4   100000M 70945M  28% /opt/mattermost
nas:/mm        nfs4  1000000M 700000M  30% /opt/mattermost/data
/dev/sda1      ext4   100000M 70945M  28% /tmp
Filesystem IUse% File
/dev/sda1     3% /opt/mattermost
nas:/mm       1% /opt/mattermost/data
udp UNCONN 0      0            0.0.0.0:8074      0.0.0.0:*
tcp LISTEN 0      4096               *:8065            *:*
tcp LISTEN 0      4096               *:8074            *:*
PortsAsked=8065 8074
Capabilities=/opt/mattermost/bin/mattermost cap_net_bind_service=ep
== rollcall end app@
)");
        return text.replace(u'@', QString::number(node));
    }

private:
    void fill(int node)
    {
        auto &own = answers[node];
        IdentityFact identity;
        identity.version = identity.build = QStringLiteral("11.7.2");
        identity.clientConfigHash = QStringLiteral("c0");
        HealthFact deep;
        deep.healthy = true;
        deep.isDeep = true;
        deep.components = {{QStringLiteral("database"), true, {}}, {QStringLiteral("filestore"), true, {}}};
        own[QStringLiteral("ping")] = {identity, deep};
        MembershipFact members;
        for (int other = 1; other <= 3; ++other)
            members.members.push_back(bench.member(other));
        own[QStringLiteral("cluster.status")] = {members};
        GossipFact gossip;
        for (int other = 1; other <= 3; ++other) {
            gossip::Member member;
            member.name = QStringLiteral("id%1").arg(other);
            member.address = QStringLiteral("10.0.0.%1").arg(other);
            member.port = 8074;
            member.state = gossip::MemberState::Alive;
            gossip.members.push_back(member);
        }
        own[QStringLiteral("gossip")] = {gossip};
        MetricsFact metrics;
        metrics.goroutines = 400 + node;
        metrics.series = {{QStringLiteral("go_sql_in_use_connections"), 12},
                          {QStringLiteral("go_sql_max_open_connections"), 300},
                          {QStringLiteral("open_fds"), 1830},
                          {QStringLiteral("max_fds"), 65536},
                          {QStringLiteral("resident_memory_bytes"), 4e8}};
        own[QStringLiteral("metrics")] = {metrics};
        own[QStringLiteral("license.client")] = {
            LicenseFact{.isLicensed = true, .cluster = true, .metrics = true, .sku = {}}};
        own[QStringLiteral("schema.version")] = {SchemaFact{QStringLiteral("121")}};
        own[QStringLiteral("clock")] = {ClockFact{Milliseconds(0)}};
        own[QStringLiteral("plugins.statuses")] = {PluginsFact{}};
        if (node == 1)
            own[QStringLiteral("jobs.ldap_sync")] = {JobFact{.type = QStringLiteral("ldap_sync"),
                                                             .status = QStringLiteral("success"),
                                                             .active = bench.utc().toMSecsSinceEpoch()}};
        SettingsFact client;
        client.values = {{QStringLiteral("AsymmetricSigningPublicKey"), QStringLiteral("sha256:01")}};
        own[QStringLiteral("config.client")] = {client};
        own[QStringLiteral("config")] = {ConfigFact{}, SettingsFact{}};
        ConfigFact &config = fact<ConfigFact>(node, "config");
        config.digests.insert(QStringLiteral("SqlSettings.DataSourceReplicas.0"), "x");
        for (const auto &[key, value] :
             {std::pair{"ClusterSettings.Enable", "true"}, std::pair{"ClusterSettings.ClusterName", "production"},
              std::pair{"ClusterSettings.ReadOnlyConfig", "true"},
              std::pair{"ClusterSettings.EnableGossipEncryption", "true"},
              std::pair{"FileSettings.DriverName", "local"}, std::pair{"FileSettings.Directory", "./data/"},
              std::pair{"FileSettings.MaxFileSize", "104857600"}, std::pair{"SqlSettings.DriverName", "postgres"},
              std::pair{"JobSettings.RunJobs", "true"}, std::pair{"JobSettings.RunScheduler", "true"},
              std::pair{"PluginSettings.Enable", "true"}, std::pair{"ServiceSettings.ListenAddress", ":8065"}})
            set(node, key, QString::fromLatin1(value));
    }

    void tell(int node)
    {
        const Way way = ways[static_cast<std::size_t>(node)];
        if (way == Way::Unasked)
            return;
        if (way == Way::Refuses)
            return bench.fail(node, NetFailure::Refused);
        for (const auto &[probe, facts] : answers[node])
            bench.observe(node, probe, bench.outcome(), facts, node == 0 ? certificate : nullptr);
        for (int i = 0; node == 0 && i < 10; ++i) {
            for (const int other : reached) {
                ProxyConnectionFact connection;
                connection.hints = {QStringLiteral("10.0.0.%1:8065").arg(other)};
                bench.answer(0, QStringLiteral("proxy.spread"), {connection});
            }
        }
    }
};

} // namespace rollcall::test
