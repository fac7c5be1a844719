// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Balancer.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

std::vector<BalancerFact::Server> balancerRows(const BalancerFact &statistics, const ClusterFile &file, TargetId node)
{
    const Node &written = file.nodes[node.index()];
    const QString backend = file.proxy.values.value(u"backend"_s);
    const QString address = written.connectTo.isEmpty() ? written.url.authority() : written.connectTo;
    std::vector<BalancerFact::Server> rows;
    std::ranges::copy_if(statistics.servers, std::back_inserter(rows), [&](const BalancerFact::Server &server) {
        return (backend.isEmpty() || server.backend == backend) &&
               (written.proxyName.isEmpty() ? server.name == written.name || server.address == address
                                            : server.name == written.proxyName);
    });
    return rows;
}

bool getsNewClients(const BalancerFact::Server &server)
{
    return server.hasWeight && (server.status.startsWith("UP"_L1) || server.status == "no check"_L1);
}

QString balancerStatus(const BalancerFact::Server &server)
{
    return server.hasWeight || !server.status.startsWith("UP"_L1) ? server.status
                                                                  : QString(server.status + u", weight 0"_s);
}

QString proxyKindOf(const ClusterFile &file, const QString &software)
{
    if (!file.proxy.kind.isEmpty())
        return file.proxy.kind;
    if (file.kubernetes)
        return u"manual"_s; // an ingress is not configured through its files
    // Values without a kind are those of nginx, which then stands behind what was seen.
    return software.isEmpty() || software == "nginx"_L1 || !file.proxy.values.isEmpty() ? u"nginx"_s : u"manual"_s;
}

QString proxyKindOf(const ClusterState &state)
{
    const ClusterFile &file = *state.file;
    return proxyKindOf(file, file.hasProxy() ? state.target(file.proxyId()).facts.software : QString());
}

} // namespace rollcall
