// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/MachineReader.h"
#include "base/PlainText.h"
#include "cluster/RuleSettings.h"
#include "diagnosis/checks/Leads.h"
#include "health/wording/summary/PartStates.h"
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
    const DiagnosisPtr diagnosis = diagnosisOf(state);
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

std::vector<WatchReader::Request> MachineReader::wantedAhead()
{
    const ClusterFile &file = m_watch.file();
    std::vector<Request> requests;
    const bool mayLook = m_runner.isAgreed() && file.rules->investigate;
    for (int i = 0; mayLook && i < std::ssize(file.nodes) && m_suspects.size() < MostVisits; ++i) {
        if (m_factsOf(TargetId{i}).reachability.failure != NetFailure::Timeout)
            continue;
        TargetState node;
        node.settings = file.settings(TargetId{i});
        if (node.settings.ssh.isEmpty() || m_suspects.contains(node.settings.name))
            continue;
        m_suspects[node.settings.name] = {node.settings, Leads{.nodes = {}, .process = true}.commandsFor(node)};
        requests.push_back({node.settings.name});
    }
    return requests;
}

std::vector<WatchReader::Request> MachineReader::wanted(const ClusterState &state)
{
    std::vector<Request> requests;
    if (!m_runner.isAgreed() || state.isOffline || !state.file->rules->investigate)
        return requests;
    for (const auto &[name, wish] : wantedCommands(state)) {
        const auto &[node, commands] = wish;
        Suspect &suspect = m_suspects[name];
        suspect.node = node->settings;
        const ConfigFact *config = node->facts.config ? &node->facts.config->value : settingsOf(state);
        suspect.dataFolder = config ? config->values.value(u"FileSettings.Directory"_s) : QString();
        const bool isLive = node->facts.reachability.isLive() && isUrlWell(node->facts);
        const bool isOutdated = std::exchange(suspect.isLive, isLive) != isLive && suspect.found;
        if (std::exchange(suspect.commands, commands) != commands || isOutdated)
            suspect.repeats = 0;
        if (isOutdated)
            m_runner.tell(name, HostFact());
        // A start, a stop or a hold may end at any moment.
        const bool isChanging =
            suspect.found && (suspect.found->answers.value(u"unit")[u"state"].toString().endsWith(u"activating") ||
                              suspect.found->answers.contains(u"hold"));
        const std::chrono::seconds pause((isChanging ? 15 : 60) << std::clamp(suspect.repeats - 1, 0, 3));
        requests.push_back({.target = name, .pause = pause, .isOutdated = isOutdated});
    }
    return requests;
}

void MachineReader::forget(const QString &target)
{
    m_suspects.erase(target);
    m_runner.tell(target, HostFact());
}

void MachineReader::read(const QString &target, Visit &visit)
{
    Suspect &suspect = m_suspects[target];
    ++suspect.repeats;
    suspect.found = HostFact{HostFact::Status::Read};
    suspect.node.isPod() ? askEvents(suspect, visit) : askHost(suspect, visit);
    visit.then([this, &found = *suspect.found, &visit, target] {
        found.status = visit.isLate() ? HostFact::Status::Late : found.status;
        found.reason = plainText(m_watch.withoutSecrets(found.reason), 300);
        m_runner.tell(target, found);
    });
}

void MachineReader::askHost(Suspect &suspect, Visit &visit)
{
    constexpr qsizetype MostOutput = 262'144;
    HostMachine machine = machineOf(suspect.node, m_watch.file().jumpHost);
    if (!suspect.dataFolder.isEmpty())
        machine.dataFolder = QDir::cleanPath(QDir(machine.install.path).filePath(suspect.dataFolder));
    QStringList names = suspect.commands;
    for (QString &name : names)
        name.prepend(name == u"journal" ? "recent-"_L1 : InspectionPrefix);
    visit.run(m_watch.hosts().collect(machine, names),
              [this, &found = *suspect.found, machine](const HostCommand &command, const HostOutcome &outcome,
                                                       const QByteArray &bytes) {
                  const QString name = command.name.section(u'-', 1);
                  const QString output = QString::fromUtf8(bytes.left(MostOutput));
                  // What did not run to its end may lack the line that matters.
                  const bool isUsable = outcome.exitStatus || name.endsWith(u"disks");
                  QJsonObject read = isUsable ? readInspection(name, output, machine) : QJsonObject();
                  if (name == u"unit" && !read.isEmpty()) // a guide must know whether this predates its start
                      read.insert(u"readAt"_s, m_clock.utc().toMSecsSinceEpoch());
                  if (showsNoContainer(output, outcome.reason))
                      found.answers.insert(u"unit"_s, QJsonObject{{u"load"_s, u"not-found"_s}});
                  else if (!read.isEmpty())
                      found.answers.insert(name, withoutSecrets(read, m_watch));
                  else if (!m_runner.isAgreed()(machine, command))
                      found.isUnagreed = true;
                  else if (!outcome.reason.isEmpty() && name != u"files" && name != u"sockets" &&
                           name != u"limits") // they fail without a process
                      found.reason = outcome.reason;
              });
}

void MachineReader::askEvents(Suspect &suspect, Visit &visit)
{
    visit.source = m_watch.bundleSource();
    const std::vector<CollectOffer> &offers = visit.source->offers();
    const auto offer = std::ranges::find(offers, u"events"_s, &CollectOffer::name);
    if (offer == offers.end()) {
        suspect.found = HostFact();
        return;
    }
    const auto body = std::make_shared<QByteArray>();
    BundleSource::Wish wish;
    wish.offer = std::size_t(offer - offers.begin());
    wish.query = u"fieldSelector=involvedObject.name%3D"_s + suspect.node.name;
    wish.sink = [body](std::size_t, QByteArrayView piece) { return body->append(piece).size() < 1'000'000; };
    wish.finished = [this, body, &suspect](std::size_t, HttpResult &&result) {
        if (const QJsonObject read = readPodEvents(*body, suspect.node.name); !read.isEmpty())
            suspect.found->answers.insert(u"events"_s, withoutSecrets(read, m_watch));
        else
            suspect.found->reason = result.answered() ? u"HTTP %1"_s.arg(result.status) : result.detail;
    };
    visit.ask(std::move(wish));
}

} // namespace rollcall
