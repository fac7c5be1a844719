// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/DemoCommand.h"

#include "commands/RehearsalServer.h"
#include "platform/Streams.h"
#include "trust/TrustPlan.h"

#include <QSocketNotifier>
#include <array>
#include <cerrno>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype LongestLine = 4096;

QString faultOf(const QString &text)
{
    return text.section(u':', 0, 0);
}

QString nodeOf(const QString &text)
{
    return text.section(u':', 1);
}

DemoCluster::Options optionsOf(const Invocation &invocation)
{
    DemoCluster::Options options{.product = invocation.product,
                                 .nodes = invocation.nodes,
                                 .gossip = invocation.gossip,
                                 .canary = invocation.canary};
    if (!invocation.release.isEmpty())
        options.version = invocation.release;
    options.logBytes = invocation.logBytes;
    return options;
}

} // namespace

DemoCommand::DemoCommand(Invocation invocation, Terminal terminal, int input)
    : m_invocation(std::move(invocation)),
      m_terminal(terminal),
      m_cluster(optionsOf(m_invocation)),
      m_console(m_cluster),
      m_input(input)
{}

DemoCommand::~DemoCommand() = default;

Result<void> DemoCommand::start()
{
    for (const QString &fault : std::as_const(m_invocation.faults)) {
        const Result<void> injected = m_cluster.inject(faultOf(fault), nodeOf(fault));
        if (!injected.ok())
            return Error{injected.error().code, u"--fault: "_s + injected.error().message};
    }
    const Result<void> started = m_cluster.start();
    if (!started.ok())
        return started.error();
    const Result<ClusterFile> file = ClusterFile::parse(m_cluster.clusterFile(), u"built-in cluster"_s);
    if (!file.ok())
        return file.error();
    Result<std::unique_ptr<DemoAgreements>> published = DemoAgreements::publish(agreementsFor(file.value()));
    if (!published.ok())
        return published.error();
    m_agreements = std::move(published).value();
    if (m_invocation.linger) {
        Result<void> opened = openToOthers();
        if (!opened.ok())
            return opened;
    }
    if (!m_terminal.out.write(m_cluster.clusterFile()))
        return Error{u"demo.no_reader"_s, u"nobody reads the cluster file on standard output"_s};
    m_notifier = new QSocketNotifier(m_input, QSocketNotifier::Read, this);
    connect(m_notifier, &QSocketNotifier::activated, this, &DemoCommand::readInput);
    return {};
}

Result<void> DemoCommand::openToOthers()
{
    m_rehearsal = std::make_unique<RehearsalServer>(m_cluster, m_clock, RehearsalPlace::usual(), *m_invocation.linger);
    connect(m_rehearsal.get(), &RehearsalServer::abandoned, this, [this] { Q_EMIT finished(0); });
    connect(m_rehearsal.get(), &RehearsalServer::quitRequested, this, [this] { Q_EMIT finished(0); });
    return m_rehearsal->start();
}

void DemoCommand::interrupt()
{
    Q_EMIT finished(0);
}

void DemoCommand::readInput()
{
    const std::optional<QByteArray> bytes = streams::readSome(m_input, 4096);
    if (!bytes)
        return;
    if (bytes->isEmpty()) {
        m_notifier->setEnabled(false); // end of input: continue until interrupted
        if (m_rehearsal)
            m_rehearsal->setOwned(false);
        return;
    }
    m_pending.append(*bytes);
    for (qsizetype end = m_pending.indexOf('\n'); end >= 0; end = m_pending.indexOf('\n')) {
        const QString line = QString::fromUtf8(m_pending.left(end)).trimmed();
        m_pending.remove(0, end + 1);
        if (line == u"quit") {
            m_notifier->setEnabled(false);
            Q_EMIT finished(0);
            return;
        }
        const QString answer = obey(line);
        if (!m_invocation.isQuiet && !answer.isEmpty())
            m_terminal.errors.write(answer + u'\n');
    }
    if (m_pending.size() > LongestLine)
        m_pending.clear();
}

} // namespace rollcall
