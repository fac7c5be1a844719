// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/ProxyReader.h"

#include "base/PlainText.h"
#include "cluster/RuleSettings.h"
#include "health/model/Balancer.h"
#include "watch/inspection/ProxyOutputs.h"

using namespace Qt::StringLiterals;

namespace rollcall {

ProxyReader::ProxyReader(ReaderRunner &runner, LogTails &logs) : WatchReader(runner), m_logs(logs)
{
    connect(&logs, &LogTails::changed, this, [this] {
        if (m_visit && !m_logs.awaitsProxy())
            m_visit->release();
        else if (!m_visit && !m_target.isEmpty() && m_logs.proxyErrors() != m_errors)
            report();
    });
}

QSet<Code> ProxyReader::symptomsIn(const ClusterState &state) const
{
    const TargetState &proxy = state.target(state.file->proxyId());
    QSet<Code> symptoms;
    for (const Finding &finding : proxy.findings) {
        if (finding.severity >= Severity::Warning && familyOf(finding.code) != Family::Certificates)
            symptoms.insert(finding.code);
    }
    const ProxyWay &way = proxy.facts.proxy.orEmpty().way;
    if (m_hasDoubt || way.isUnsure || !way.blocked.isEmpty() ||
        std::ranges::any_of(state.findings, [](const Finding &each) { return bool(each.evidence->users.proxyStatus); }))
        symptoms.insert(Code::ActivityFailing);
    return symptoms;
}

std::vector<WatchReader::Request> ProxyReader::wanted(const ClusterState &state)
{
    const ClusterFile &file = *state.file;
    if (!m_runner.isAgreed() || state.isOffline || !file.hasProxy() || !file.rules->investigate)
        return {};
    const HostMachine machine = proxyMachineOf(file);
    if (machine.login.isEmpty() || proxyKindOf(state) != machine.install.service ||
        std::ranges::none_of(inspectionCommands(machine), std::bind_front(m_runner.isAgreed(), machine)))
        return {};
    const QSet<Code> symptoms = symptomsIn(state);
    const bool isNews =
        symptoms != m_symptoms || m_hasDoubt || state.target(file.proxyId()).facts.proxy.orEmpty().way.isUnsure;
    m_pause = file.interval * (isNews ? 1 : symptoms.isEmpty() ? 20 : 4);
    if (file.rules->logInterval > Milliseconds::zero())
        m_pause = std::min(m_pause, file.rules->logInterval);
    return {{file.targetName(file.proxyId()), m_pause}};
}

void ProxyReader::forget(const QString &target)
{
    m_target.clear();
    m_runner.tell(target, ProxyFact());
}

void ProxyReader::read(const QString &target, Visit &visit)
{
    const ClusterStatePtr state = m_watch.state();
    m_target = target;
    m_visit = &visit;
    m_symptoms = symptomsIn(*state);
    m_formerWay = std::exchange(m_outputs, {}).value(WayCommand);
    m_reason.clear();
    m_hasDoubt = m_hasRun = false;
    const HostMachine machine = proxyMachineOf(*state->file);
    QStringList names;
    for (const HostCommand &command : inspectionCommands(machine))
        names << command.name;
    names.removeAll(InspectionPrefix + u"log"_s);
    if (m_symptoms.isEmpty())
        names.removeAll(InspectionPrefix + WayCommand);
    std::unique_ptr<HostCollection> collection = m_watch.hosts().collect(machine, names);
    m_asked = std::ssize(collection->commands());
    visit.run(std::move(collection),
              [this](const HostCommand &command, const HostOutcome &outcome, const QByteArray &output) {
                  if (outcome.status == HostOutcome::Status::Ok)
                      m_outputs.insert(command.name.mid(InspectionPrefix.size()), output);
                  else
                      m_reason = outcome.reason;
                  m_hasRun = m_hasRun || outcome.exitStatus;
              });
    m_logs.readProxy(m_symptoms.isEmpty() ? m_pause + state->file->interval : Milliseconds());
    if (m_logs.awaitsProxy())
        visit.hold();
    visit.then([this] { conclude(); });
}

void ProxyReader::conclude()
{
    m_visit = nullptr;
    const QString configuration = u"configuration"_s;
    const bool isUnloaded = m_outputs.value(u"reload"_s).startsWith("newer");
    m_asked -= m_outputs.remove(u"reload"_s);
    // Until its reload, the proxy goes by the files as they were.
    if (!isUnloaded)
        m_loaded = m_outputs.value(configuration);
    else if (!m_loaded.isEmpty())
        m_outputs.insert(configuration, m_loaded);
    if (isUnloaded && m_reason.isEmpty())
        m_reason = u"its configuration has changed, and has not been reloaded"_s;
    if (m_hasRun && m_outputs.size() == m_outputs.count(WayCommand)) // nothing could be read
        m_runner.noteRefusal(*this, m_target, std::chrono::minutes(5));
    report();
}

void ProxyReader::report()
{
    m_errors = m_logs.proxyErrors();
    const ClusterStatePtr state = m_watch.state();
    if (!state->file->hasProxy())
        return;
    ProxyFact fact = readProxy(*state, m_outputs, m_errors, m_clock.utc().toMSecsSinceEpoch());
    // A node may have been restarting at one look.
    const QByteArray way = m_outputs.value(WayCommand);
    fact.way = readWay(*state, way, m_runner.repeats() ? m_formerWay : way);
    const bool hasWay = !fact.way.program.isEmpty();
    fact.way.wasSilent = hasWay && m_symptoms.contains(Code::ProxyUnreachable);
    fact.reason = m_reason.isEmpty() ? m_logs.sshFaults().value(m_target) : m_reason;
    if (fact.reason.isEmpty() && fact.read.size() + (hasWay ? 1 : 0) < m_asked + (m_errors ? 1 : 0))
        fact.reason = m_outputs.size() < m_asked ? u"no answer in time"_s : u"the output was not understood"_s;
    for (QString *text : {&fact.reason, &fact.lastError})
        *text = plainText(m_watch.withoutSecrets(*text), 300);
    m_runner.tell(m_target, fact);
}

} // namespace rollcall
