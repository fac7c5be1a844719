// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/KernelValues.h"

#include <algorithm>
#include <array>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

enum class Wants {
    Equal,
    AtLeast,
    AtMost,
    LastAtLeast, ///< the last of three numbers: the maximum buffer size
};

struct KernelRow
{
    QLatin1StringView name;
    Wants wants;
    QLatin1StringView value;
    bool isOptional = false; ///< containers and older scripts do not show it
};

constexpr std::array Recommended{
    KernelRow{"net.ipv4.tcp_fin_timeout"_L1, Wants::AtMost, "30"_L1},
    KernelRow{"net.ipv4.tcp_tw_reuse"_L1, Wants::Equal, "1"_L1},
    KernelRow{"net.ipv4.tcp_max_syn_backlog"_L1, Wants::AtLeast, "8192"_L1},
    KernelRow{"net.ipv4.tcp_slow_start_after_idle"_L1, Wants::Equal, "0"_L1},
    KernelRow{"net.ipv4.tcp_congestion_control"_L1, Wants::Equal, "bbr"_L1},
    KernelRow{"net.ipv4.tcp_notsent_lowat"_L1, Wants::AtMost, "16384"_L1},
    KernelRow{"net.ipv4.tcp_rmem"_L1, Wants::LastAtLeast, "2500000"_L1},
    KernelRow{"net.ipv4.tcp_wmem"_L1, Wants::LastAtLeast, "2500000"_L1},
    KernelRow{"net.ipv4.tcp_mem"_L1, Wants::LastAtLeast, "1638400"_L1, true},
    KernelRow{"net.core.somaxconn"_L1, Wants::AtLeast, "4096"_L1},
    KernelRow{"net.core.default_qdisc"_L1, Wants::Equal, "fq"_L1},
    KernelRow{"net.core.rmem_max"_L1, Wants::AtLeast, "16777216"_L1},
    KernelRow{"net.core.wmem_max"_L1, Wants::AtLeast, "16777216"_L1},
};
constexpr auto PortRange = "net.ipv4.ip_local_port_range"_L1;
constexpr auto ReservedPorts = "net.ipv4.ip_local_reserved_ports"_L1;
constexpr auto FreeMemory = "vm.min_free_kbytes"_L1;
constexpr int FirstWantedPort = 1025;
constexpr int LastWantedPort = 60999; ///< the kernel's default, close enough to the recommended 65000
constexpr qint64 PartOfMemory = 50;   ///< min_free_kbytes: 2 %

std::optional<qint64> number(const QString &text)
{
    bool isNumber = false;
    const qint64 value = text.toLongLong(&isNumber);
    return isNumber ? std::optional(value) : std::nullopt;
}

bool holds(const KernelRow &row, const QString &value)
{
    if (row.wants == Wants::Equal)
        return value == row.value;
    const std::optional<qint64> wanted = number(QString(row.value));
    const std::optional<qint64> is = number(row.wants == Wants::LastAtLeast ? value.section(u' ', -1) : value);
    return is && (row.wants == Wants::AtMost ? *is <= *wanted : *is >= *wanted);
}

std::optional<std::pair<int, int>> portRange(const HostFacts &host)
{
    const QStringList ends = host.kernel.value(PortRange).split(u' ', Qt::SkipEmptyParts);
    if (ends.size() != 2 || !number(ends[0]) || !number(ends[1]))
        return std::nullopt;
    return std::pair{ends[0].toInt(), ends[1].toInt()};
}

} // namespace

KernelVerdict judgeKernel(const HostFacts &host)
{
    KernelVerdict verdict{.isKnown = true, .differences = {}};
    for (const KernelRow &row : Recommended) {
        const auto value = host.kernel.find(row.name);
        if (value == host.kernel.end())
            verdict.isKnown = verdict.isKnown && row.isOptional;
        else if (!holds(row, *value))
            verdict.differences.push_back({row.name, *value, row.value});
    }
    const auto range = portRange(host);
    verdict.isKnown = verdict.isKnown && range;
    if (range && (range->first > FirstWantedPort || range->second < LastWantedPort))
        verdict.differences.push_back({PortRange, host.kernel.value(PortRange), u"1025 65000"_s});
    const std::optional<qint64> kept = number(host.kernel.value(FreeMemory));
    verdict.isKnown = verdict.isKnown && kept && host.memoryMiB;
    if (kept && host.memoryMiB) {
        const qint64 wanted = *host.memoryMiB * 1024 / PartOfMemory;
        // The documented value for 8 GB is slightly below 2 %.
        if (*kept < wanted * 9 / 10)
            verdict.differences.push_back({FreeMemory, QString::number(*kept), QString::number(wanted)});
    }
    return verdict;
}

std::optional<std::vector<int>> unreservedPorts(const HostFacts &host, const std::vector<int> &ports)
{
    const auto range = portRange(host);
    const auto reserved = host.kernel.find(ReservedPorts);
    if (!range || reserved == host.kernel.end())
        return std::nullopt;
    const QStringList parts = reserved->split(u',', Qt::SkipEmptyParts);
    std::vector<int> result;
    for (const int port : ports) {
        const bool isReserved = std::any_of(parts.begin(), parts.end(), [port](const QString &part) {
            const int first = part.section(u'-', 0, 0).toInt();
            return port >= first && port <= part.section(u'-', -1).toInt();
        });
        if (port >= range->first && port <= range->second && !isReserved)
            result.push_back(port);
    }
    return result;
}

} // namespace rollcall
