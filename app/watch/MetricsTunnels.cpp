// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/MetricsTunnels.h"

#include "watch/inspection/Visit.h"

#include <QHostAddress>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool isReadViaSsh(const TargetSettings &node)
{
    return node.isNode() && !node.isPod() && node.metrics && node.metrics->via == u"ssh";
}

bool asksMetricsPort(const TargetSettings &node, const ProbeSpec &spec)
{
    return isReadViaSsh(node) && spec.isHttp() && spec.http().url.port() == node.metrics->port &&
           spec.http().url.host() == node.url.host() && node.metrics->port != node.url.port();
}

} // namespace

MetricsTunnels::MetricsTunnels(Clock &clock, SshAccess &hosts, SshAccess::IsAgreed isAgreed, QString sshProgram,
                               std::function<void()> changed)
    : m_clock(clock),
      m_hosts(hosts),
      m_isAgreed(std::move(isAgreed)),
      m_program(std::move(sshProgram)),
      m_changed(clock.makeTimer(std::move(changed)))
{}

void MetricsTunnels::setFile(const ClusterFile &file)
{
    auto former = std::exchange(m_ways, {});
    for (TargetId id{0}; m_isAgreed && file.isNode(id); ++id.value) {
        const TargetSettings node = file.settings(id);
        if (!isReadViaSsh(node) || node.ssh.isEmpty())
            continue;
        const HostMachine machine = machineOf(node, file.jumpHost);
        if (std::ranges::none_of(hostCommands(machine), std::bind_front(m_isAgreed, machine)))
            continue;
        auto &known = former[node.name];
        if (known && std::tie(known->machine.login, known->machine.jumpHost, known->machine.install) ==
                         std::tie(machine.login, machine.jumpHost, machine.install))
            m_ways[node.name] = std::move(known);
        else
            open(machine);
    }
}

void MetricsTunnels::open(const HostMachine &machine)
{
    Way &way = *(m_ways[machine.node] = std::make_unique<Way>());
    way.machine = machine;
    SshTunnel::Options options;
    options.program = m_program;
    options.through = machine.jumpHost;
    way.tunnel = std::make_unique<SshTunnel>(m_clock, machine.login, std::move(options));
    QObject::connect(way.tunnel.get(), &SshTunnel::stateChanged, &way, [this, &way] {
        if (std::exchange(way.proxy, way.tunnel->proxyUrl()) != way.tunnel->proxyUrl())
            m_changed->startAt(m_clock.now());
    });
    way.tunnel->start();
    if (machine.install.kind == InstallSettings::Kind::Docker)
        lookUpAddress(way);
    else
        way.address = u"127.0.0.1"_s;
}

void MetricsTunnels::lookUpAddress(Way &way)
{
    way.lookAt = m_clock.now() + std::chrono::seconds(30 << std::min(way.failures++, 5));
    way.lookup = m_hosts.collect(way.machine, {InspectionPrefix + AddressCommand});
    way.isLooking = true;
    Visit::listen(*way.lookup, &way, [this, &way](const HostCommand &, const HostOutcome &, const QByteArray &output) {
        way.isLooking = false;
        const QByteArrayList words = output.simplified().split(' ');
        if (words.front() != "Addresses")
            return;
        // Without an address of its own, it shares the network of its machine.
        const QHostAddress own(QString::fromLatin1(words.value(1)));
        const QString address = own.protocol() == QHostAddress::IPv4Protocol ? own.toString() : u"127.0.0.1"_s;
        if (std::exchange(way.address, address) != address)
            m_changed->startAt(m_clock.now());
    });
    way.lookup->start();
}

bool MetricsTunnels::isSettled() const
{
    return std::ranges::none_of(m_ways, [](const auto &each) {
        return each.second->isLooking || each.second->tunnel->state() == SshTunnel::State::Starting;
    });
}

ProbeSpecPtr MetricsTunnels::routed(const TargetSettings &node, ProbeSpecPtr spec) const
{
    if (!asksMetricsPort(node, *spec))
        return spec;
    const auto found = m_ways.find(node.name);
    const Way *way = found == m_ways.end() ? nullptr : found->second.get();
    const bool isOpen = way && !way->proxy.isEmpty() && !way->address.isEmpty();
    auto request = std::make_shared<HttpRequest>(spec->http());
    request->proxy = isOpen ? way->proxy : SshTunnel::closedProxyUrl();
    request->connectTo = u"%1:%2"_s.arg(isOpen ? way->address : u"127.0.0.1"_s).arg(node.metrics->port);
    ProbeSpec own = *spec;
    own.request = std::shared_ptr<const HttpRequest>(request);
    return std::make_shared<const ProbeSpec>(std::move(own));
}

void MetricsTunnels::notice(const TargetSettings &node, Answer &answer)
{
    HttpResult *result = std::get_if<HttpResult>(&answer.result);
    if (!result || !asksMetricsPort(node, *answer.spec))
        return;
    const auto found = m_ways.find(node.name);
    if (found == m_ways.end()) {
        result->detail = u"metrics.via needs an ssh login for this node, and your consent to its commands"_s;
        return;
    }
    Way &way = *found->second;
    if (result->answered())
        way.failures = 0;
    else if (!way.tunnel->failureText().isEmpty())
        result->detail = way.tunnel->failureText();
    else if (way.lookup && m_clock.now() >= way.lookAt)
        lookUpAddress(way);
}

void MetricsTunnels::reopen()
{
    for (const auto &[name, way] : m_ways) {
        way->tunnel->stop();
        way->tunnel->start();
        way->lookAt = TimePoint::min();
    }
}

} // namespace rollcall
