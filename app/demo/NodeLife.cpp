// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/NodeLife.h"

#include "demo/DemoNode.h"
#include "demo/NodeLog.h"

#include <QFile>

namespace rollcall::demo {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Process = NodeState::Process;

NodeState NodeLife::state() const
{
    const bool isRunning = m_process == Process::Running;
    return {.name = m_node.name(),
            .process = m_process,
            .isDrained = m_isDrained,
            .installed = QString::fromLatin1(installed().version()),
            .running = isRunning ? QString::fromLatin1(m_node.version()) : QString(),
            .hasPendingFile = isRunning && m_node.config().isFilePending()};
}

void NodeLife::setProcess(Process process)
{
    if (process == Process::Failing || m_process == Process::Failing)
        writeJournal(process == Process::Failing);
    if (std::exchange(m_process, process) != process)
        m_world.nodeChanged();
}

bool NodeLife::failsToStart() const
{
    return m_node.has(Trouble::StartFails) || m_node.has(Trouble::CannotStart);
}

void NodeLife::writeJournal(bool hasFailed) const
{
    if (!m_world.pathOf)
        return;
    QFile file(m_world.pathOf(m_node.name() + QStringLiteral("-journal.txt")));
    if (!hasFailed)
        file.remove();
    else if (file.open(QFile::WriteOnly))
        file.write(journalOf(
            m_node.machineName(), m_world.clock.utc(),
            failsToStart() ? "failed to load configuration: open /opt/mattermost/config/config.json: permission denied"
            : m_node.has(Trouble::Crash)
                ? ""
                : "failed to initialize platform: cannot create store: failed to apply database migrations: "
                  R"(pq: duplicate key value violates unique constraint "db_migrations_pkey")"));
}

void NodeLife::setDrained(bool isDrained)
{
    m_isDrained = isDrained;
    noteRotation();
}

void NodeLife::stop()
{
    if (m_process == Process::Stopped)
        return;
    const bool wasUp = m_node.isUp();
    m_node.endProcess();
    // One that hangs is killed in the end, and says nothing to its peers.
    if (wasUp && m_node.has(Trouble::Hang))
        m_crashedAt = m_world.clock.now();
    else if (wasUp)
        m_saidGoodbyeAt = m_world.clock.now();
    setProcess(Process::Stopped);
}

void NodeLife::start()
{
    if (m_process != Process::Stopped)
        return;
    if (m_node.has(Trouble::Crash))
        setProcess(Process::Failing);
    else
        beginStart();
}

void NodeLife::install(const Release &release)
{
    m_replaced = installed();
    m_installed = release;
}

Release NodeLife::installed() const
{
    return m_node.has(Trouble::VersionMismatch) ? m_installed.neighbour() : m_installed;
}

void NodeLife::beginStart()
{
    m_node.later().clear();
    setProcess(Process::Starting);
    m_node.later().after(DemoNode::StartTime, [this] { boot(); });
}

void NodeLife::boot()
{
    m_running = m_node.has(Trouble::OldVersionStays) ? m_replaced : m_installed;
    if (failsToStart() || m_world.schema.clashesWith(m_running)) {
        setProcess(Process::Failing);
        return;
    }
    if (m_world.schema.missing(m_running).empty()) {
        openPorts();
        return;
    }
    if (m_world.migratingNode) {
        m_node.later().after(1s, [this] { boot(); });
        return;
    }
    m_world.migratingNode = m_node.index();
    setProcess(Process::Migrating);
    m_node.later().after(m_node.has(Trouble::MigrationsSlow) ? DemoNode::SlowMigrationTime : DemoNode::MigrationTime,
                         [this] {
                             m_world.schema.migrate(m_running);
                             m_world.migratingNode.reset();
                             openPorts();
                         });
}

double NodeLife::uptime() const
{
    return std::chrono::duration<double>(m_world.clock.now() - m_startedAt).count();
}

double NodeLife::timeInRotation() const
{
    std::chrono::nanoseconds out = m_outOfRotation;
    if (m_outOfRotationSince)
        out += m_world.clock.now() - *m_outOfRotationSince;
    return uptime() - std::chrono::duration<double>(out).count();
}

void NodeLife::noteRotation()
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

Release NodeLife::release() const
{
    return m_node.has(Trouble::VersionMismatch) ? m_running.neighbour() : m_running;
}

void NodeLife::beginLife(Milliseconds age)
{
    m_startedAt = m_world.clock.now() - age;
    m_outOfRotation = 0ns;
    m_outOfRotationSince = isListedByProxy() ? std::nullopt : std::optional(m_startedAt);
}

bool NodeLife::isListedByProxy() const
{
    return !m_node.has(Trouble::ProxySkipsNode) && (!m_isDrained || m_node.has(Trouble::DrainIgnored));
}

void NodeLife::crash()
{
    if (m_process != Process::Stopped) {
        m_node.endProcess();
        m_crashedAt = m_world.clock.now();
        setProcess(Process::Failing);
    }
}

void NodeLife::recover()
{
    if (m_process == Process::Failing && !m_node.has(Trouble::Crash))
        beginStart();
}

void NodeLife::settleProcess(TimePoint longAgo)
{
    if (m_node.has(Trouble::Crash) || failsToStart()) {
        m_node.endProcess();
        m_crashedAt = longAgo;
        m_process = Process::Failing;
        writeJournal(true);
    }
}

void NodeLife::openPorts()
{
    // Someone else may have got the port meanwhile: then it tries again, as a service that is restarted would.
    if (!m_node.reopenPorts()) {
        m_node.later().after(1s, [this] { openPorts(); });
        return;
    }
    const quint32 incarnation = m_node.layer().nextIncarnation();
    m_crashedAt.reset();
    m_saidGoodbyeAt.reset();
    m_node.newLife(0ms);
    m_node.layer().setIncarnation(incarnation);
    m_node.config().readFile();
    setProcess(Process::Running);
}

} // namespace rollcall::demo
