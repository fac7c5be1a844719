// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedServers.h"
#include "guide/rollout/HostLock.h"
#include "guide/rollout/StepRunner.h"

#include <QUuid>
#include <iostream>
#include <random>

namespace rollcall::test {

/// Runs the commands of a walk under the host's lock, as StepRunner would, and lets the mishap strike.
class WalkedCommands
{
public:
    WalkedCommands(const WalkCase &walk, const WalkedHosts &hosts, RolloutBench &bench, WalkedServers &servers,
                   std::mt19937 &random, WalkedServers::Fault fault)
        : m_walk(walk), m_hosts(hosts), m_bench(bench), m_servers(servers), m_random(random), m_fault(std::move(fault))
    {}

    QMap<QString, QList<int>> lengths;            ///< see WalkCase; counted only without a mishap
    std::shared_ptr<const ProcedurePlan> forward; ///< of the last attempt

    /// A command, and one of the programs that it calls or its end. Each place is as likely as any other.
    std::pair<std::size_t, int> drawPlace(const ProcedureStep &step, const std::vector<std::size_t> &indexes)
    {
        std::vector<std::pair<std::size_t, int>> places;
        for (const std::size_t index : indexes) {
            for (int after = 1; after <= m_walk.lengths.value(step.id).value(qsizetype(index)) + 1; ++after)
                places.emplace_back(index, after);
        }
        return places[std::size_t(draw(places.size()))];
    }

    CommandRun newRun(const ProcedureStep &step, std::size_t index) const
    {
        CommandRun run{
            .id = QUuid::createUuid().toString(QUuid::Id128), .step = step.id, .command = index, .login = u"host"_s};
        const StepOffer offer = wholeOfferOf(step, m_bench.cluster.bench.file);
        if (std::ranges::count(offer.commands, index, &StepOffer::Command::index) > 0 &&
            hostLock::isNeededBy(step.commands[index].run))
            run.lockedHost = step.commands[index].host;
        return run;
    }

    void execute(const ProcedureStep &step, CommandRun &run, Mishap mishap, int after)
    {
        ProcedureCommand command = step.commands[run.command];
        const bool kills = mishap == Mishap::Killed || mishap == Mishap::Reboot;
        bool isDue = isFromOutside(mishap);
        const auto strike = [&] {
            m_servers.takeEvents();
            if (std::exchange(isDue, false))
                intrude(step, command.host);
        };
        WalkedHosts::Cut cut{kills || isDue || mishap == Mishap::Fails ? after : 0, kills};
        if (isDue && !kills)
            cut.meanwhile = strike;
        if (m_walk.mishap == Mishap::None && !m_walk.hasGoAhead)
            cut.after = std::numeric_limits<int>::max();
        if (!run.lockedHost.isEmpty() && cut.meanwhile) // nobody gets in while the lock is being written
            runAtOnce({command.host, hostLock::guarded(state(), {command.host, u"sudo true"_s}, rollout().person())});
        else if (!run.lockedHost.isEmpty())
            command.run = hostLock::guarded(state(), command, rollout().person());
        const WalkedHosts::Result result = m_hosts.run(command, m_bench.cluster.clock.utc(), cut);
        lengths[step.id].resize(std::ssize(step.commands));
        lengths[step.id][qsizetype(run.command)] = result.programs;
        const bool fails = !m_servers.takeEvents() || mishap == Mishap::Fails;
        strike();
        run.status = mishap == Mishap::CutConnection ? RunStatus::Abandoned
                     : mishap == Mishap::Reboot      ? RunStatus::Rebooted
                     : result.isKilled || kills      ? RunStatus::Killed
                                                     : RunStatus::Exited;
        run.exitStatus = run.status == RunStatus::Exited ? std::max(result.status, int(fails)) : 0;
        run.output = result.output;
        trace(u"%1, command %2: %3 %4\n%5"_s.arg(step.id, QString::number(run.command + 1), runStatusName(run.status),
                                                 QString::number(run.exitStatus), run.output));
    }

    /// The mishaps from outside. `busy` is the host of the command that runs, if any.
    void intrude(const ProcedureStep &step, const QString &busy)
    {
        trace(u"The mishap strikes in %1.\n"_s.arg(step.id));
        const QStringList &all = m_servers.names();
        const QStringList nodes = all.contains(busy) ? QStringList{busy} : step.nodes.isEmpty() ? all : step.nodes;
        if (m_walk.mishap == Mishap::Reboot)
            return m_servers.reboot(nodes[draw(std::size_t(nodes.size()))]);
        if (m_walk.mishap == Mishap::SecondGuide)
            return letSecondGuideTry();
        for (const QString &name : all) {
            if (!m_bench.cluster.node(name).isRunning)
                m_servers.startByHand(name, m_walk.mishap == Mishap::Released);
        }
    }

    void unlock()
    {
        for (const QString &host : hostLock::hostsOf(state()))
            runAtOnce({host, hostLock::unlocking(state(), host)});
    }

    WalkedHosts::Result runAtOnce(const ProcedureCommand &command)
    {
        const WalkedHosts::Result result = m_hosts.run(command, m_bench.cluster.clock.utc(), {});
        m_servers.takeEvents();
        return result;
    }

private:
    static void trace(const QString &lines)
    {
        if (qEnvironmentVariableIsSet("ROLLCALL_TRACE"))
            std::cout << lines.toStdString();
    }
    int draw(std::size_t count) { return int(m_random() % count); }
    const Rollout &rollout() const { return *m_bench.rollout; }
    const RolloutState &state() const { return rollout().state(); }

    /// Somebody else has made the same plan, and gives the go-ahead now. Its first command with sudo must not run.
    void letSecondGuideTry()
    {
        if (hostLock::hostsOf(state()).isEmpty())
            return; // the first to come is right
        RolloutState second = state();
        second.plan = forward;
        second.people = {u"bob@laptop"_s};
        second.step = 0;
        for (const ProcedureStep &step : forward->steps) {
            const auto first = std::ranges::find_if(step.commands, &hostLock::isNeededBy, &ProcedureCommand::run);
            if (first == step.commands.end())
                continue;
            const WalkedHosts::Files before = m_hosts.all();
            const QString said = runAtOnce({first->host, hostLock::guarded(second, *first, second.people[0])}).output;
            const std::optional<GuideText> refusal = hostLock::refusalIn(said, first->host);
            if (!refusal || !refusal->english().contains(rollout().person()) || m_hosts.all() != before)
                m_fault(6, u"a second guide is not refused: "_s + said.right(300));
            return;
        }
    }

    const WalkCase &m_walk;
    const WalkedHosts &m_hosts;
    RolloutBench &m_bench;
    WalkedServers &m_servers;
    std::mt19937 &m_random;
    WalkedServers::Fault m_fault;
};

} // namespace rollcall::test
