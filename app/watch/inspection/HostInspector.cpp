// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/HostInspector.h"
#include "base/PlainText.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/checks/Leads.h"
#include "health/parts/PartStates.h"
#include "trust/HostAgreement.h"
#include "watch/inspection/InspectionReaders.h"
#include <QDir>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

constexpr std::size_t MostVisits = 12;

using WantedCommands = std::map<QString, std::pair<const TargetState *, QStringList>>;

WantedCommands wantedCommands(const ClusterState &state)
{
    WantedCommands wanted;
    const DiagnosisPtr diagnosis = diagnosisOf(stableOf(state));
    for (const Problem &problem : diagnosis->problems) {
        const Leads leads = leadsOf(state, problem);
        for (const TargetState *node : leads.nodes) {
            const QStringList commands = leads.commandsFor(*node);
            if (commands.isEmpty() || wanted.size() >= MostVisits ||
                (node->settings.ssh.isEmpty() && !node->settings.isPod()))
                continue;
            wanted[node->settings.name].first = node;
            wanted[node->settings.name].second += commands;
        }
    }
    return wanted;
}

/// Output is redacted after reading, because a list of variables looks like secrets.
QJsonObject withoutSecrets(QJsonObject read, const Watch &watch)
{
    for (QJsonValueRef value : read) {
        if (value.isString())
            value = plainText(watch.withoutSecrets(value.toString()), 300);
    }
    return read;
}

} // namespace

HostInspector::HostInspector(Watch &watch, Clock &clock, const Watch::Options &options, Tell tell, FactsOf factsOf)
    : Inspector(&watch),
      m_watch(watch),
      m_clock(clock),
      m_agreements(options.agreements),
      m_isOneRound(options.isOneRound),
      m_tell(std::move(tell)),
      m_factsOf(std::move(factsOf))
{
    if (options.readsLogs && !m_isOneRound)
        connect(&watch, &Watch::stateChanged, this, &HostInspector::lookOnce);
    connect(&watch, &Watch::finished, this, [this] {
        for (auto &[name, visit] : m_visits) {
            if (std::exchange(visit.isAhead, false) && !visit.end->isActive())
                finish(visit, name);
        }
    });
}

void HostInspector::lookAhead()
{
    const ClusterFile &file = m_watch.file();
    for (int i = 0;
         m_agreements && file.rules->investigate && i < std::ssize(file.nodes) && m_visits.size() < MostVisits; ++i) {
        if (m_factsOf(TargetId{i}).reachability.failure != NetFailure::Timeout)
            continue;
        TargetState node;
        node.settings = file.settings(TargetId{i});
        if (node.settings.ssh.isEmpty() || m_visits.contains(node.settings.name))
            continue;
        Visit &visit = m_visits[node.settings.name];
        visit.isAhead = true;
        visit.commands = Leads{.nodes = {}, .process = true}.commandsFor(node);
        begin(visit, node);
    }
}

bool HostInspector::lookOnce()
{
    const ClusterStatePtr state = m_watch.state();
    if (!m_agreements || state->isPaused || state->isOffline || (state->isFirstSweep && !m_isOneRound))
        return false;
    const WantedCommands wanted = state->file->rules->investigate ? wantedCommands(*state) : WantedCommands();
    QStringList outdated;
    for (const auto &[name, visit] : m_visits) {
        if (!wanted.contains(name))
            outdated.append(name);
    }
    for (const QString &name : outdated)
        m_visits.erase(name);
    for (const auto &[name, wish] : wanted) {
        Visit &visit = m_visits[name];
        const bool isLive = wish.first->facts.reachability.isLive() && isUrlWell(wish.first->facts);
        if (std::exchange(visit.commands, wish.second) != wish.second)
            visit.repeats = 0;
        if (std::exchange(visit.isLive, isLive) != isLive && visit.at) {
            visit.repeats = 0;
            outdated.append(name);
            visit.at = m_isOneRound ? std::nullopt : visit.at;
        }
        // A start or a stop may end at any moment.
        const bool isChanging = visit.result.value(u"unit")[u"state"].toString().endsWith(u"activating");
        const std::chrono::seconds pause((isChanging && !visit.end->isActive() ? 15 : 60)
                                         << std::clamp(visit.repeats - 1, 0, 3));
        if (!visit.at || m_clock.now() >= *visit.at + pause)
            begin(visit, *wish.first);
    }
    for (const QString &name : outdated)
        m_tell(name, {u"host"_s});
    return isBusy();
}

bool HostInspector::isBusy() const
{
    return std::ranges::any_of(m_visits, [](const auto &each) { return each.second.end->isActive(); });
}

void HostInspector::begin(Visit &visit, const TargetState &node)
{
    visit.at = m_clock.now();
    ++visit.repeats;
    visit.result = {{u"late"_s, true}};
    visit.output.clear();
    visit.end = m_clock.makeTimer([this, &visit, name = node.settings.name] { finish(visit, name); });
    visit.end->startAt(m_clock.now() + (m_isOneRound ? m_watch.file().timeout : Milliseconds(40'000)));
    if (node.settings.isPod())
        askEvents(visit, node.settings.name);
    else
        askHost(visit, node);
}

void HostInspector::askHost(Visit &visit, const TargetState &node)
{
    constexpr qsizetype MostOutput = 262'144;
    HostMachine machine = machineOf(node.settings, m_watch.file().jumpHost);
    const ConfigFact *config = node.facts.config ? &node.facts.config->value : settingsOf(*m_watch.state());
    if (const QString folder = config ? config->values.value(u"FileSettings.Directory"_s) : QString();
        !folder.isEmpty())
        machine.dataFolder = QDir::cleanPath(QDir(machine.install.path).filePath(folder));
    QStringList names = visit.commands;
    for (QString &name : names)
        name.prepend(name == u"journal" ? "recent-"_L1 : InspectionPrefix);
    visit.collection = m_watch.hosts().collect(machine, names);
    HostCollection *collection = visit.collection.get();
    connect(collection, &HostCollection::output, this, [&visit](const HostCommand &, const QByteArray &chunk) {
        visit.output += chunk.left(MostOutput - visit.output.size());
    });
    connect(collection, &HostCollection::ended, this,
            [this, &visit, machine](const HostCommand &command, const HostOutcome &outcome) {
                const QString name = command.name.section(u'-', 1);
                const QString output = QString::fromUtf8(std::exchange(visit.output, {}));
                // What did not run to its end may lack the line that matters.
                const bool isUsable = outcome.exitStatus || name.endsWith(u"disks");
                const QJsonObject read = isUsable ? readInspection(name, output, machine) : QJsonObject();
                if (showsNoContainer(output, outcome.reason))
                    visit.result.insert(u"unit"_s, QJsonObject{{u"load"_s, u"not-found"_s}});
                else if (!read.isEmpty())
                    visit.result.insert(name, withoutSecrets(read, m_watch));
                else if (!agreedCommands(*m_agreements)(machine, command))
                    visit.result.insert(u"unagreed"_s, true);
                else if (!outcome.reason.isEmpty() && name != u"files" && name != u"sockets" &&
                         name != u"limits") // they fail without a process
                    visit.result.insert(u"reason"_s, outcome.reason);
            });
    connect(collection, &HostCollection::finished, this, [this, &visit] {
        visit.result.insert(u"late"_s, false);
        visit.end->startAt(m_clock.now());
    });
    collection->start();
}

void HostInspector::askEvents(Visit &visit, const QString &pod)
{
    visit.exchange.reset();
    visit.source = m_watch.bundleSource();
    const std::vector<CollectOffer> &offers = visit.source->offers();
    const auto offer = std::ranges::find(offers, u"events"_s, &CollectOffer::name);
    if (offer == offers.end()) {
        visit.result = {};
        return visit.end->startAt(m_clock.now());
    }
    BundleSource::Wish wish;
    wish.offer = std::size_t(offer - offers.begin());
    wish.query = u"fieldSelector=involvedObject.name%3D"_s + pod;
    wish.sink = [&visit](std::size_t, QByteArrayView piece) { return visit.output.append(piece).size() < 1'000'000; };
    wish.finished = [this, &visit, pod](std::size_t, HttpResult &&result) {
        if (const QJsonObject read = readPodEvents(visit.output, pod); !read.isEmpty())
            visit.result = {{u"events"_s, withoutSecrets(read, m_watch)}};
        else
            visit.result = {{u"reason"_s, result.answered() ? u"HTTP %1"_s.arg(result.status) : result.detail}};
        visit.end->startAt(m_clock.now());
    };
    visit.exchange = visit.source->ask(std::move(wish));
}

void HostInspector::finish(Visit &visit, const QString &node)
{
    visit.collection.reset();
    visit.exchange.reset();
    visit.source.reset();
    if (visit.isAhead)
        return;
    m_tell(node, {u"host"_s, withoutSecrets(visit.result, m_watch)});
    if (!isBusy())
        Q_EMIT looked();
}

} // namespace rollcall
