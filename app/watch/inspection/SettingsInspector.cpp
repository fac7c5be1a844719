// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/SettingsInspector.h"

#include "bundle/settings/SettingsFile.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "cluster/RuleSettings.h"
#include "health/wording/Phrases.h"
#include "trust/HostAgreement.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall {

SettingsInspector::SettingsInspector(Watch &watch, HostAccess &hosts, Clock &clock, const Watch::Options &options,
                                     Tell tell, std::function<void()> done)
    : m_watch(watch),
      m_clock(clock),
      m_isOneRound(options.isOneRound),
      m_isAskedFor(options.alsoAsked.contains(u"config")),
      m_tell(std::move(tell)),
      m_done(std::move(done)),
      m_isAgreed(options.agreements && !options.filter ? agreedCommands(*options.agreements) : nullptr),
      m_hosts(hosts),
      m_timer(clock.makeTimer([this] { tick(); }))
{}

void SettingsInspector::readNow()
{
    m_notBefore.clear();
    if (!isBusy())
        read();
}

void SettingsInspector::refresh()
{
    if (!isBusy() && m_clock.now() >= m_readAt + 20s)
        read();
}

void SettingsInspector::tick()
{
    if (isBusy())
        return finish();
    const ClusterStatePtr state = m_watch.state();
    const bool differs = std::ranges::count(state->findings, Code::ConfigMismatch, &Finding::code) > 0;
    m_timer->startAt(m_clock.now() + 1min);
    if (!state->isPaused && !state->isOffline && (differs || m_clock.now() >= m_readAt + 5min))
        read();
}

void SettingsInspector::read()
{
    const ClusterFile &file = m_watch.file();
    m_readAt = m_clock.now();
    auto outdated = std::exchange(m_told, {});
    for (int i = 0; i < std::ssize(file.nodes) && (m_isAskedFor || file.rules->investigate); ++i) {
        if (const TargetSettings node = file.settings(TargetId{i}); visit(node))
            m_told.insert(outdated.extract(node.name));
    }
    for (const auto &[node, settings] : outdated)
        m_tell(node, {SettingsTopic});
    if (isBusy())
        m_timer->startAt(m_readAt + (m_isOneRound ? file.timeout : Milliseconds(40s)));
}

/// False if the node's file may not be read.
bool SettingsInspector::visit(const TargetSettings &node)
{
    if (!m_isAgreed || node.ssh.isEmpty() || nodeRole(node).isWatchedOnly ||
        profileOf(node.product).host.settings.isEmpty())
        return false;
    const HostMachine machine = machineOf(node, m_watch.file().jumpHost);
    std::unique_ptr<HostCollection> collection = m_hosts.collect(machine, {SettingsCommand});
    if (!m_isAgreed(machine, collection->commands().front()))
        return false;
    if (m_notBefore.contains(node.name) && m_clock.now() < m_notBefore[node.name])
        return true;
    Visit &own = m_visits[node.name];
    own.collection = std::move(collection);
    connect(own.collection.get(), &HostCollection::output, this,
            [&own](const HostCommand &, const QByteArray &chunk) { own.output += chunk; });
    connect(own.collection.get(), &HostCollection::ended, this,
            [this, &own](const HostCommand &, const HostOutcome &outcome) {
                own.result =
                    readHostSettings(own.collection->machine(), outcome, std::exchange(own.output, {}), m_redaction);
                if (std::ranges::all_of(m_visits, [](const auto &each) { return each.second.result.has_value(); }))
                    m_timer->startAt(m_clock.now());
            });
    own.collection->start();
    return true;
}

void SettingsInspector::finish()
{
    for (const auto &[node, each] : std::exchange(m_visits, {})) {
        const FileSettings settings = each.result.value_or(
            readHostSettings(each.collection->machine(), {.reason = u"no answer in time"_s}, {}, m_redaction));
        if (!settings.byHand.isEmpty()) // sudo may mail each refusal to root
            m_notBefore[node] = m_readAt + 24h;
        m_told[node] = settings;
        m_tell(node, {SettingsTopic, settings.toJson()});
    }
    if (!m_isOneRound)
        m_timer->startAt(m_clock.now() + 1min);
    m_done();
}

QStringList SettingsInspector::problems() const
{
    std::map<QString, QStringList> nodes;
    for (const auto &[node, settings] : m_told) {
        if (!settings.isRead)
            nodes[settings.gap(Phrases(Wording().language(), nullptr))].append(node);
    }
    QStringList lines;
    for (const auto &[gap, names] : nodes)
        lines.append(Wording::plain(names.join(u", "), 200) + u": "_s + gap);
    return lines;
}

} // namespace rollcall
