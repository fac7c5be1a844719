// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/Audit.h"
#include "bundle/findings/Judged.h"

#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Checks that go by configuration and host output alone, with what to do when they fail. The others need a live
/// cluster, and what they would say is in the report.
struct Row
{
    QLatin1StringView check;
    QLatin1StringView step;
};

constexpr std::array<Row, 21> rows{{
    {"cluster.name"_L1, "Set ClusterSettings.ClusterName to the same value on all nodes, and restart them."_L1},
    {"cluster.gossip_encryption"_L1,
     "Set ClusterSettings.EnableGossipEncryption to the same value everywhere: stop all nodes first, then start them."_L1},
    {"cluster.gossip_port"_L1, "See on the node whether the server listens: sudo ss -Hltun 'sport = :8074'."_L1},
    {"cluster.read_only_config"_L1,
     "Set ClusterSettings.ReadOnlyConfig to true, or store the configuration in the database."_L1},
    {"data.shared_files"_L1,
     "Mount the same shared storage on all nodes or use S3, and copy the files that are on local disks."_L1},
    {"data.database_driver"_L1, "Migrate to PostgreSQL before the upgrade to Mattermost 11."_L1},
    {"data.scheduler"_L1, "Set JobSettings.RunScheduler to true on all nodes."_L1},
    {"data.jobs"_L1, "Set JobSettings.RunJobs to true on all nodes."_L1},
    {"nodes.machines"_L1, "Move the nodes to different machines."_L1},
    {"host.service"_L1, "Let the service start at boot: sudo systemctl enable mattermost."_L1},
    {"host.open_files"_L1, "Set LimitNOFILE=65536 with sudo systemctl edit mattermost, and restart the node."_L1},
    {"host.processes"_L1, "Set LimitNPROC=8192 with sudo systemctl edit mattermost, and restart the node."_L1},
    {"host.kernel"_L1, "Put the recommended values into a file in /etc/sysctl.d, and run sudo sysctl --system."_L1},
    {"host.reserved_ports"_L1,
     "Put net.ipv4.ip_local_reserved_ports = 8065,8067,8074 into a file in /etc/sysctl.d, and run sudo sysctl --system."_L1},
    {"host.clock"_L1, "Turn time synchronisation on: sudo timedatectl set-ntp true."_L1},
    {"host.disk_space"_L1, "Free some space, or enlarge the disk; df -P shows which one it is."_L1},
    {"host.low_port"_L1,
     "Run sudo setcap cap_net_bind_service=+ep on the server's program, and again after each upgrade."_L1},
    {"nginx.upstream"_L1, "Correct the server lines of the upstream block, then reload nginx."_L1},
    {"nginx.websocket"_L1, "Add the missing lines to that location, then reload nginx."_L1},
    {"nginx.body_size"_L1, "Raise client_max_body_size to Mattermost's maximum file size, then reload nginx."_L1},
    {"nginx.health_path"_L1, "Correct max_fails or the path of the health checks, then reload nginx."_L1},
}};

const Row *rowOf(const QString &check)
{
    const auto found = std::find_if(rows.begin(), rows.end(), [&check](const Row &row) { return row.check == check; });
    return found == rows.end() ? nullptr : &*found;
}

/// A state that holds nothing but configurations.
ClusterState stateOf(const BundleFacts &facts)
{
    ClusterState state;
    state.file = std::make_shared<const ClusterFile>(facts.file);
    for (int i = 0; i < facts.file.targetCount(); ++i) {
        auto target = std::make_shared<TargetState>();
        target->id = TargetId{i};
        target->settings = facts.file.settings(target->id);
        if (!target->settings.isProxy) {
            ConfigFact config;
            config.values = facts.nodes[target->id.index()].settings;
            if (!config.values.isEmpty())
                target->facts.config = Known<ConfigFact>{std::move(config), {}, u"config"_s};
        }
        state.targets.push_back(std::move(target));
    }
    return state;
}

} // namespace

std::vector<Check> judgeReadiness(const BundleFacts &facts)
{
    // Much of it makes no sense for a server that stands alone.
    const bool isCluster =
        facts.nodes.size() > 1 && std::any_of(facts.nodes.begin(), facts.nodes.end(), [](const auto &node) {
            return node.settings.value(u"ClusterSettings.Enable"_s) == "true"_L1;
        });
    std::vector<Check> failed;
    for (Check &check : auditCluster(stateOf(facts), facts.hosts)) {
        const bool isBad = check.result == Check::Result::Warn || check.result == Check::Result::Fail;
        const bool isOfCluster = check.id.startsWith("cluster."_L1) || check.id == "data.shared_files"_L1;
        if (isBad && rowOf(check.id) && (isCluster || !isOfCluster))
            failed.push_back(std::move(check));
    }
    return failed;
}

QString readinessStep(const QString &check)
{
    const Row *row = rowOf(check);
    return row ? QString(row->step) : QString();
}

} // namespace rollcall
