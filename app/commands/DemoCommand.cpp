// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/DemoCommand.h"

#include "base/Duration.h"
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

DemoCluster::Options optionsOf(const Invocation &invocation, const DemoWish &wish)
{
    DemoCluster::Options options{
        .product = invocation.product, .nodes = wish.nodes, .gossip = invocation.gossip, .canary = wish.canary};
    if (!invocation.release.isEmpty())
        options.version = invocation.release;
    options.logBytes = wish.logBytes;
    return options;
}

} // namespace

OptionRows DemoCommand::options()
{
    return {
        {"product"_L1, "NAME"_L1, "the product to simulate (default: mattermost)"_L1},
        {"nodes"_L1, "N"_L1, "the number of nodes, 1 to 64 (default: depends on the product)"_L1},
        {"gossip"_L1, "MODE"_L1, "gossip format: plain, compressed (default), encrypted or off"_L1},
        {"release"_L1, "VERSION"_L1, "the Mattermost version to simulate"_L1},
        {"canary"_L1, {}, "turn on the canary, which posts test messages (Mattermost only)"_L1},
        {"log-size"_L1, "BYTES"_L1, "minimum size of each node's log, such as 4M (Mattermost only)"_L1},
        {"fault"_L1, "NAME[:NODE]"_L1, "start with this fault (repeatable)"_L1},
        {"linger"_L1, "DURATION"_L1, "let the guide rehearse on this cluster; exit once unused for this long"_L1},
    };
}

QString DemoCommand::moreHelp()
{
    QString text = u"\nCommands on standard input:\n"_s + DemoConsole::help();
    text += u"\nReleases: %1, or another patch release of these.\n"
            "The first is the default. The last uses answers recorded from real nodes.\n"_s.arg(
                DemoCluster::releases().join(u", "_s));
    text += u"\nProducts: %1.\n"
            "The faults below are for Mattermost. For another product, start it and type faults.\n"_s.arg(
                DemoCluster::products().join(u", "_s));
    text += u"\nFaults:\n"_s;
    const QList<DemoCluster::Fault> faults = DemoCluster::faultsOf(u"mattermost"_s);
    for (const DemoCluster::Fault &fault : faults)
        text += u"  "_s + fault.name.leftJustified(28) + fault.effect + u'\n';
    return text;
}

Result<CommandMaker> DemoCommand::readArguments(CommandArguments &arguments)
{
    if (const Result<void> builtIn = arguments.readBuiltIn(true); !builtIn)
        return builtIn.error();
    Wish wish;
    if (!arguments.words().isEmpty())
        return usageError(u"demo takes no file"_s);
    if (arguments.isSet(u"linger"_s)) {
        const Result<Milliseconds> linger = parseDuration(arguments.value(u"linger"_s));
        if (!linger.ok() || linger.value() > std::chrono::hours(24))
            return usageError(u"--linger takes a duration of at most 1d, such as 10m"_s);
        wish.linger = linger.value();
    }
    if (arguments.isSet(u"nodes"_s)) {
        bool isNumber = false;
        const int nodes = arguments.value(u"nodes"_s).toInt(&isNumber);
        wish.nodes = nodes;
        if (!isNumber || nodes < 1 || nodes > DemoCluster::MaxNodes)
            return usageError(u"--nodes takes a number from 1 to "_s + QString::number(DemoCluster::MaxNodes));
    }
    if (const QString &product = arguments.invocation().product; wish.nodes > 1 && product.startsWith(u"mattermost-"))
        return usageError(product + u" is one server; for more nodes, use --product mattermost"_s);
    wish.canary = arguments.isSet(u"canary"_s);
    if (wish.canary && !DemoCluster::hasMattermost(arguments.invocation().product))
        return usageError(u"--canary needs --product mattermost or mixed"_s);
    if (arguments.isSet(u"log-size"_s)) {
        const std::optional<qint64> size = parseSize(arguments.value(u"log-size"_s));
        if (!size || *size > 100'000'000)
            return usageError(u"--log-size takes a number of bytes up to 100M, such as 4M"_s);
        wish.logBytes = *size;
    }
    return MakerOf<DemoCommand>::with(std::move(wish));
}

DemoCommand::DemoCommand(Invocation invocation, Wish wish, Terminal terminal, int input)
    : m_invocation(std::move(invocation)),
      m_wish(std::move(wish)),
      m_terminal(terminal),
      m_cluster(optionsOf(m_invocation, m_wish)),
      m_console(m_cluster),
      m_input(input)
{}

DemoCommand::~DemoCommand() = default;

Result<void> DemoCommand::start()
{
    if (Result<void> injected = m_cluster.injectAll(m_invocation.faults); !injected)
        return injected;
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
    if (m_wish.linger) {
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
    m_rehearsal = std::make_unique<RehearsalServer>(m_cluster, m_clock, RehearsalPlace::usual(), *m_wish.linger);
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
