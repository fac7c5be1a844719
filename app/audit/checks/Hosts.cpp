// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"
#include "audit/KernelValues.h"
#include "base/Url.h"

#include <algorithm>

// Checks that need output from the hosts.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class HostChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict service(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const HostFacts *host = input.host(*node);
            if (!host || host->activeState.isEmpty() || host->loadState == "not-found"_L1) {
                tally.add(*node, Grade::Unknown);
                continue;
            }
            const bool runs = host->activeState == "active"_L1 || host->activeState == "running"_L1;
            const bool comesBack = !host->unitFileState.isEmpty() && host->unitFileState != "disabled"_L1 &&
                                   host->unitFileState != "masked"_L1 && host->unitFileState != "no"_L1;
            if (!runs)
                tally.add(*node, Grade::Fail, host->activeState);
            else
                tally.add(*node, comesBack ? Grade::Pass : Grade::Warn, host->unitFileState);
        }
        return tally.verdict({.pass = {QT_TR_NOOP("the service is running on every node and starts at boot")},
                              .unknown = {QT_TR_NOOP("the state of the service on {nodes} is unknown")},
                              .warn = {QT_TR_NOOP("the service does not start at boot: {nodes}")},
                              .fail = {QT_TR_NOOP("the service is not running: {nodes}")},
                              .needs = Needs::Host});
    }

    static Verdict openFiles(const AuditInput &input)
    {
        constexpr qint64 Wanted = 65536;
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const HostFacts *host = input.host(*node);
            std::optional<qint64> limit = host ? host->openFileLimit : std::nullopt;
            std::optional<qint64> open;
            if (host && host->openFiles)
                open = *host->openFiles;
            if (const MetricsFact *metrics = current(node->facts.metrics)) {
                const auto take = [metrics](std::optional<qint64> &value, const QString &name) {
                    const auto figure = metrics->series.find(name);
                    if (!value && figure != metrics->series.end() && *figure >= 0 && *figure < 1e15)
                        value = static_cast<qint64>(*figure);
                };
                take(limit, u"max_fds"_s);
                take(open, u"open_fds"_s);
            }
            if (!limit) {
                tally.add(*node, Grade::Unknown);
                continue;
            }
            const qint64 used = open.value_or(0);
            const bool isNearlyFull = *limit != HostFacts::Unlimited && used > *limit / 5 * 4;
            tally.add(*node,
                      isNearlyFull      ? Grade::Fail
                      : *limit < Wanted ? Grade::Warn
                                        : Grade::Pass,
                      isNearlyFull
                          ? input.phrases().say({QT_TR_NOOP("{open} of {limit}")},
                                                {{"open", figure(input, used)}, {"limit", figure(input, *limit)}})
                          : figure(input, *limit));
        }
        return tally.verdict({.pass = {QT_TR_NOOP("the limit on open files is high enough on every node")},
                              .unknown = {QT_TR_NOOP("the limit on open files on {nodes} is unknown")},
                              .warn = {QT_TR_NOOP("the limit on open files is below 65536 on {nodes}; systemd uses the "
                                                  "last LimitNOFILE line of the unit")},
                              .fail = {QT_TR_NOOP("the server has nearly reached its limit on open files on {nodes}")},
                              .needs = Needs::Host});
    }

    static Verdict processes(const AuditInput &input)
    {
        constexpr qint64 Wanted = 8192;
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const HostFacts *host = input.host(*node);
            const std::optional<qint64> limit = host ? host->processLimit : std::nullopt;
            tally.add(*node, limit ? std::optional(*limit >= Wanted) : std::nullopt, Grade::Warn,
                      limit ? figure(input, *limit) : QString());
        }
        return tally.verdict({.pass = {QT_TR_NOOP("the process limit is high enough on every node")},
                              .unknown = {QT_TR_NOOP("the process limit on {nodes} is unknown")},
                              .warn = {QT_TR_NOOP("the process limit is below 8192 on {nodes} (LimitNPROC)")},
                              .needs = Needs::Host});
    }

    static Verdict kernel(const AuditInput &input)
    {
        constexpr qsizetype MostShown = 20;
        const Phrases &phrases = input.phrases();
        Tally tally(input);
        QStringList names;
        QStringList settings; // each once, although it mostly differs on all nodes
        for (const TargetState *node : input.nodes()) {
            const HostFacts *host = input.host(*node);
            const KernelVerdict verdict = host ? judgeKernel(*host) : KernelVerdict{};
            QJsonObject seen;
            for (const KernelDifference &each : verdict.differences) {
                seen.insert(each.name, Wording::plain(each.value, 80));
                if (names.contains(each.name))
                    continue;
                names.append(each.name);
                settings.append(phrases.say(
                    {QT_TR_NOOP("{name} is {value} instead of {wanted}")},
                    {{"name", each.name}, {"value", Wording::plain(each.value, 40)}, {"wanted", each.wanted}}));
            }
            tally.add(*node,
                      !verdict.differences.empty() ? Grade::Warn
                      : verdict.isKnown            ? Grade::Pass
                                                   : Grade::Unknown,
                      {}, seen.isEmpty() ? QJsonValue() : QJsonValue(seen));
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("the kernel settings match the recommendations on every node")},
             .unknown = {QT_TR_NOOP("the kernel settings of {nodes} are unknown")},
             .warn = {QT_TR_NOOP("kernel settings differ from the recommendations on {nodes}: {settings}")},
             .needs = Needs::Host},
            {{"settings", phrases.list(settings, MostShown)}});
    }

    static Verdict reservedPorts(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const HostFacts *host = input.host(*node);
            const TargetSettings &settings = node->settings;
            std::vector<int> ports{httpPortOf(settings.url)};
            if (settings.metrics)
                ports.push_back(settings.metrics->port);
            if (settings.gossip)
                ports.push_back(settings.gossip->port);
            const auto open = host ? unreservedPorts(*host, ports) : std::nullopt;
            QStringList names;
            for (const int port : open.value_or(std::vector<int>{}))
                names.append(QString::number(port));
            tally.add(*node, open ? std::optional(open->empty()) : std::nullopt, Grade::Warn,
                      input.phrases().list(names));
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("the server's ports are reserved on every node")},
             .unknown = {QT_TR_NOOP("it is unknown whether the server's ports are reserved on {nodes}")},
             .warn = {QT_TR_NOOP("an outgoing connection can take the server's port while it is stopped, and then it "
                                 "cannot start; add the ports to net.ipv4.ip_local_reserved_ports on {nodes}")},
             .needs = Needs::Host});
    }

    static Verdict clock(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const HostFacts *host = input.host(*node);
            tally.add(*node, host ? host->isClockSynchronized : std::nullopt, Grade::Fail);
        }
        return tally.verdict({.pass = {QT_TR_NOOP("the clock is synchronised on every node")},
                              .unknown = {QT_TR_NOOP("it is unknown whether the clock is synchronised on {nodes}")},
                              .fail = {QT_TR_NOOP("the clock is not synchronised with a time server on {nodes}")},
                              .needs = Needs::Host});
    }

    static Verdict diskSpace(const AuditInput &input);

    static Verdict lowPort(const AuditInput &input)
    {
        constexpr int FirstFree = 1024;
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            // The URL may have a different port than the server itself.
            const QString listens = input.setting(*node, "ServiceSettings.ListenAddress"_L1).value_or(u""_s);
            const int port = listens.section(u':', -1).toInt();
            const HostFacts *host = input.host(*node);
            if (port >= FirstFree)
                tally.add(*node, Grade::Pass, {}, port);
            else
                tally.add(*node, host && port > 0 ? host->mayUseLowPorts : std::nullopt, Grade::Fail,
                          port > 0 ? QString::number(port) : QString());
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("the server has the permissions for its port on every node")},
             .unknown = {QT_TR_NOOP("it is unknown whether the server on {nodes} has the permissions for its port")},
             .fail = {QT_TR_NOOP("the server lacks cap_net_bind_service for its port below 1024 and will fail to "
                                 "start: {nodes}; every upgrade removes this capability")},
             .needs = Needs::Host});
    }

private:
    static QString figure(const AuditInput &input, qint64 value)
    {
        return value == HostFacts::Unlimited ? input.phrases().text({QT_TR_NOOP("unlimited")})
                                             : input.phrases().figure(static_cast<double>(value));
    }
};

/// Rates the fullest of the file systems that the server or an upgrade writes to.
Verdict HostChecks::diskSpace(const AuditInput &input)
{
    constexpr qint64 FewestMiB = 2048; // the vendor's minimum for an upgrade
    constexpr int Fullest = 90;
    Tally tally(input);
    for (const TargetState *node : input.nodes()) {
        const HostFacts *host = input.host(*node);
        Grade worst = Grade::Pass;
        QString shown;
        for (const QString &path : {node->settings.install.path, dataPathOf(*node), u"/tmp"_s}) {
            const HostDisk *disk = host ? host->diskOf(path) : nullptr;
            if (!disk || !disk->freeMiB) {
                worst = std::max(worst, Grade::Unknown);
                continue;
            }
            const bool isFull = *disk->freeMiB < FewestMiB || disk->usedInodesPercent.value_or(0) >= 99;
            const bool isHigh =
                disk->usedPercent.value_or(0) > Fullest || disk->usedInodesPercent.value_or(0) > Fullest;
            const Grade result = isFull ? Grade::Fail : isHigh ? Grade::Warn : Grade::Pass;
            if (result > worst || shown.isEmpty())
                shown = input.phrases().say(
                    {QT_TR_NOOP("{path}: {free} GiB free")},
                    {{"path", Wording::plain(path, 60)},
                     {"free", input.phrases().figure(static_cast<double>(*disk->freeMiB) / 1024, 1)}});
            worst = std::max(worst, result);
        }
        tally.add(*node, worst, worst > Grade::Unknown ? shown : QString());
    }
    return tally.verdict({.pass = {QT_TR_NOOP("there is enough disk space on every node")},
                          .unknown = {QT_TR_NOOP("the free disk space on {nodes} is unknown")},
                          .warn = {QT_TR_NOOP("disk space is running low on {nodes}")},
                          .fail = {QT_TR_NOOP("there is not enough disk space on {nodes}")},
                          .needs = Needs::Host});
}

} // namespace

std::span<const AuditRow> hostChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "host.service",
         .source = {docs::Availability, "Review cluster status"},
         .judge = HostChecks::service,
         .matters = OneAway,
         .isOfMattermost = false,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording", "Make sure that the service runs and starts at boot (with systemd: systemctl enable --now).")}},
        {.id = "host.open_files",
         .source = {docs::Availability, "File descriptor/process limits"},
         .judge = HostChecks::openFiles,
         .matters = AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording",
             "Allow the service at least 65536 open files (with systemd: LimitNOFILE), and restart the node.")}},
        {.id = "host.processes",
         .source = {docs::Availability, "File descriptor/process limits"},
         .judge = HostChecks::processes,
         .matters = AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording",
             "Allow the service at least 8192 processes (with systemd: LimitNPROC), and restart the node.")}},
        {.id = "host.kernel",
         .source = {docs::Availability, "Network settings"},
         .judge = HostChecks::kernel,
         .matters = AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording", "Put the recommended values into a file in /etc/sysctl.d, and run sudo sysctl --system.")}},
        {.id = "host.reserved_ports",
         .source = {docs::Availability, "Network settings"},
         .judge = HostChecks::reservedPorts,
         .matters = OneAway | UpgradeWithDowntime,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Put net.ipv4.ip_local_reserved_ports = 8065,8067,8074 into a file in "
                                                 "/etc/sysctl.d, and run sudo sysctl --system.")}},
        {.id = "host.clock",
         .source = {docs::Availability, "Time synchronization"},
         .judge = HostChecks::clock,
         .matters = AddNode,
         .isOfMattermost = false,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Turn time synchronisation on: sudo timedatectl set-ntp true.")}},
        {.id = "host.disk_space",
         .source = {docs::Upgrading, "Before you begin"},
         .judge = HostChecks::diskSpace,
         .matters = Upgrade | UpgradeWithDowntime,
         .blocks = Upgrade | UpgradeWithDowntime,
         .isOfMattermost = false,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording",
                                      "Free some space, or enlarge the disk; df -P shows which one it is.")}},
        {.id = "host.low_port",
         .source = {docs::Upgrading, "Upgrade Mattermost Server"},
         .judge = HostChecks::lowPort,
         .matters = OneAway | UpgradeWithDowntime,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording",
             "Run sudo setcap cap_net_bind_service=+ep on the server's program, and again after each upgrade.")}},
    };
    return rows;
}

} // namespace rollcall
