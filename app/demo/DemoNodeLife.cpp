// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The process of a Mattermost node: how it starts, stops, breaks and is replaced by another version.
#include "demo/DemoNode.h"

#include <QLocalServer>

namespace rollcall::demo {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Process = NodeState::Process;

bool DemoNode::listen()
{
    const QHostAddress own(QHostAddress(u"127.0.0.1"_s).toIPv4Address() + 1 + static_cast<quint32>(m_index));
    // The claim outlasts a crash of the node, so that another built-in cluster does not take its ports meanwhile.
    auto *claim = new QLocalServer(&m_gossip);
    claim->setSocketOptions(QLocalServer::AbstractNamespaceOption);
    const bool isClaimed = claim->listen(u"rollcall-demo-"_s + own.toString());
    const QHostAddress shared(QHostAddress::LocalHost);
    for (const auto &[address, isUsual] :
         {std::pair(own, isClaimed), std::pair(own, false), std::pair(shared, false)}) {
        if (m_api.listen(address, isUsual ? 8065 : 0) && m_metrics.listen(address, isUsual ? 8067 : 0) &&
            (!m_world.gossip || m_gossip.listen(address, isUsual ? 8074 : 0))) {
            // The port had to be found first, so that it is known where nobody answers.
            if (has(Trouble::GossipSilent))
                m_gossip.shutDown();
            return true;
        }
        m_api.shutDown();
        m_metrics.shutDown();
        m_gossip.shutDown();
    }
    return false;
}

void DemoNode::newLife(Milliseconds age)
{
    m_clusterId = newId(m_world.random);
    m_startedAt = m_world.clock.now() - age;
    m_incarnation = 1;
    m_asked = 0;
    m_outOfRotation = 0ns;
    m_outOfRotationSince = isListedByProxy() ? std::nullopt : std::optional(m_startedAt);
}

void DemoNode::add(Trouble trouble)
{
    if (!m_troubles.emplace(trouble, m_world.clock.now()).second)
        return;
    if (trouble == Trouble::Crash) {
        if (m_process != Process::Stopped) {
            endProcess();
            m_crashedAt = m_world.clock.now();
            setProcess(Process::Failing);
        }
    } else if (trouble == Trouble::GossipSilent) {
        m_gossip.shutDown();
    } else if (trouble == Trouble::GoroutineLeak) {
        m_leakingSince = m_world.clock.now();
    } else if (trouble == Trouble::VersionMismatch) {
        // Another binary is another process; it has been up for a while, so that its counters mean something.
        newLife(25min);
    }
    noteRotation();
}

void DemoNode::remove(Trouble trouble)
{
    if (trouble == Trouble::GossipSuspect)
        m_incarnation += flaps();
    if (m_troubles.erase(trouble) == 0)
        return;
    if (trouble == Trouble::Crash || trouble == Trouble::StartFails) {
        if (m_process == Process::Failing && !has(Trouble::Crash))
            beginStart();
    } else if (trouble == Trouble::GoroutineLeak) {
        m_leakingSince.reset();
    } else if (trouble == Trouble::VersionMismatch) {
        newLife(25min);
    } else if (trouble == Trouble::GossipSilent) {
        reopenGossip();
    } else if (trouble == Trouble::ConfigNotCopied) {
        reload();
    }
    noteRotation();
}

void DemoNode::settle()
{
    const TimePoint longAgo = m_world.clock.now() - 1h;
    for (auto &[trouble, since] : m_troubles)
        since = longAgo;
    m_inIslandSince = longAgo;
    m_inForce = configFile();
    // The ports had to be found first, so that it is known where nobody answers.
    if (has(Trouble::Crash) || has(Trouble::StartFails)) {
        endProcess();
        m_crashedAt = longAgo;
        m_process = Process::Failing;
    }
}

NodeState DemoNode::state() const
{
    const bool isRunning = m_process == Process::Running;
    return {.name = m_name,
            .process = m_process,
            .isDrained = m_isDrained,
            .installed = QString::fromLatin1(m_installed.version()),
            .running = isRunning ? QString::fromLatin1(version()) : QString(),
            .hasPendingFile = isRunning && m_inForce != configFile()};
}

void DemoNode::setProcess(Process process)
{
    if (std::exchange(m_process, process) != process)
        m_world.nodeChanged();
}

void DemoNode::setDrained(bool isDrained)
{
    m_isDrained = isDrained;
    noteRotation();
}

void DemoNode::endProcess()
{
    m_later.clear();
    m_messaging.shutDown();
    m_api.shutDown();
    m_metrics.shutDown();
    m_gossip.shutDown();
    if (m_world.migratingNode == m_index)
        m_world.migratingNode.reset();
}

void DemoNode::stop()
{
    if (m_process == Process::Stopped)
        return;
    const bool wasUp = isUp();
    endProcess();
    // One that hangs is killed in the end, and says nothing to its peers.
    if (wasUp && has(Trouble::Hang))
        m_crashedAt = m_world.clock.now();
    else if (wasUp)
        m_saidGoodbyeAt = m_world.clock.now();
    setProcess(Process::Stopped);
}

void DemoNode::start()
{
    if (m_process != Process::Stopped)
        return;
    if (has(Trouble::Crash))
        setProcess(Process::Failing);
    else
        beginStart();
}

void DemoNode::install(const Release &release)
{
    m_replaced = std::exchange(m_installed, release);
}

void DemoNode::beginStart()
{
    m_later.clear();
    setProcess(Process::Starting);
    m_later.after(StartTime, [this] { boot(); });
}

void DemoNode::boot()
{
    m_running = has(Trouble::OldVersionStays) ? m_replaced : m_installed;
    if (has(Trouble::StartFails) || m_world.schema.clashesWith(m_running)) {
        setProcess(Process::Failing);
        return;
    }
    if (m_world.schema.missing(m_running).empty()) {
        openPorts();
        return;
    }
    if (m_world.migratingNode) {
        m_later.after(1s, [this] { boot(); });
        return;
    }
    m_world.migratingNode = m_index;
    setProcess(Process::Migrating);
    m_later.after(has(Trouble::MigrationsSlow) ? SlowMigrationTime : MigrationTime, [this] {
        m_world.schema.migrate(m_running);
        m_world.migratingNode.reset();
        openPorts();
    });
}

void DemoNode::openPorts()
{
    // Someone else may have got the port meanwhile: then it tries again, as a service that is restarted would.
    if (!m_api.listen(m_api.address(), m_api.port()) || !m_metrics.listen(m_metrics.address(), m_metrics.port()) ||
        !openGossip()) {
        m_api.shutDown();
        m_metrics.shutDown();
        m_gossip.shutDown();
        m_later.after(1s, [this] { openPorts(); });
        return;
    }
    const quint32 incarnation = isHeldByPeers() ? m_incarnation + 1 : 1;
    m_crashedAt.reset();
    m_saidGoodbyeAt.reset();
    newLife(0ms);
    m_incarnation = incarnation;
    m_inForce = configFile();
    setProcess(Process::Running);
}

double DemoNode::uptime() const
{
    return std::chrono::duration<double>(m_world.clock.now() - m_startedAt).count();
}

double DemoNode::timeInRotation() const
{
    std::chrono::nanoseconds out = m_outOfRotation;
    if (m_outOfRotationSince)
        out += m_world.clock.now() - *m_outOfRotationSince;
    return uptime() - std::chrono::duration<double>(out).count();
}

void DemoNode::noteRotation()
{
    if (isListedByProxy() != m_outOfRotationSince.has_value())
        return;
    if (m_outOfRotationSince) {
        m_outOfRotation += m_world.clock.now() - *m_outOfRotationSince;
        m_outOfRotationSince.reset();
    } else {
        m_outOfRotationSince = m_world.clock.now();
    }
}

} // namespace rollcall::demo
