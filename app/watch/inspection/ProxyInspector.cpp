// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/ProxyInspector.h"

#include "base/PlainText.h"
#include "cluster/RuleSettings.h"
#include "health/state/Balancer.h"
#include "trust/HostAgreement.h"
#include "watch/LogTails.h"
#include "watch/inspection/ProxyReader.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

ProxyInspector::ProxyInspector(Watch &watch, Clock &clock, const Watch::Options &options, HostInspector::Tell tell)
    : Inspector(&watch),
      m_watch(watch),
      m_clock(clock),
      m_isOneRound(options.isOneRound),
      m_tell(std::move(tell)),
      m_end(clock.makeTimer([this] { finish(); }))
{
    if (!options.agreements)
        return;
    m_isAgreed = agreedCommands(*options.agreements);
    connect(&watch.logs(), &LogTails::changed, this, [this] {
        if (m_collection && m_hasEnded && !m_watch.logs().awaitsProxy())
            m_end->startAt(m_clock.now());
        else if (!m_collection && m_at && m_watch.logs().proxyErrors() != m_errors)
            report();
    });
    if (options.readsLogs && !m_isOneRound)
        connect(&watch, &Watch::stateChanged, this, &ProxyInspector::lookOnce);
}

bool ProxyInspector::lookOnce()
{
    const ClusterStatePtr state = m_watch.state();
    const ClusterFile &file = *state->file;
    if (!m_isAgreed || m_collection || !file.hasProxy() || state->isPaused || state->isOffline ||
        (state->isFirstSweep && !m_isOneRound))
        return false;
    const HostMachine machine = proxyMachineOf(file);
    if (!file.rules->investigate || machine.login.isEmpty() || proxyKindOf(*state) != machine.install.service ||
        std::ranges::none_of(inspectionCommands(machine), std::bind_front(m_isAgreed, machine))) {
        if (std::exchange(m_at, std::nullopt))
            m_tell(file.targetName(file.proxyId()), {u"proxy"_s});
        return false;
    }
    QSet<Code> symptoms;
    for (const Finding &finding : state->target(file.proxyId()).findings) {
        if (finding.severity >= Severity::Warning && familyOf(finding.code) != Family::Certificates)
            symptoms.insert(finding.code);
    }
    const QJsonValue way = state->target(file.proxyId()).facts.inspected[u"proxy"][u"way"];
    if (m_hasDoubt || way[u"unsure"].toBool() || !way[u"blocked"].toObject().isEmpty() ||
        std::ranges::any_of(state->findings,
                            [](const Finding &each) { return each.evidence.contains(u"proxyStatus"); }))
        symptoms.insert(Code::ActivityFailing);
    const bool isNews = symptoms != m_symptoms || m_hasDoubt || way[u"unsure"].toBool();
    Milliseconds pause = file.interval * (isNews ? 1 : symptoms.isEmpty() ? 20 : 4);
    if (file.rules->logInterval > Milliseconds::zero())
        pause = std::min(pause, file.rules->logInterval);
    // Where nothing can be read, sudo may mail each refusal to root.
    const bool isShutOut = m_hasRun && m_outputs.size() == m_outputs.count(WayCommand);
    if (m_at && m_clock.now() < *m_at + (isShutOut ? std::chrono::minutes(5) : pause))
        return false;
    m_symptoms = symptoms;
    m_hasDoubt = false;
    m_watch.logs().readProxy(symptoms.isEmpty() ? pause + file.interval : Milliseconds());
    begin(machine);
    return true;
}

void ProxyInspector::begin(const HostMachine &machine)
{
    m_at = m_clock.now();
    m_output.clear();
    m_formerWay = std::exchange(m_outputs, {}).value(WayCommand);
    m_reason.clear();
    m_hasRun = m_hasEnded = false;
    QStringList names;
    for (const HostCommand &command : inspectionCommands(machine))
        names << command.name;
    names.removeAll(InspectionPrefix + u"log"_s);
    if (m_symptoms.isEmpty())
        names.removeAll(InspectionPrefix + WayCommand);
    m_collection = m_watch.hosts().collect(machine, names);
    connect(m_collection.get(), &HostCollection::output, this,
            [this](const HostCommand &, const QByteArray &chunk) { m_output += chunk; });
    connect(m_collection.get(), &HostCollection::ended, this,
            [this](const HostCommand &command, const HostOutcome &outcome) {
                if (outcome.status == HostOutcome::Status::Ok)
                    m_outputs.insert(command.name.mid(InspectionPrefix.size()), m_output);
                else
                    m_reason = outcome.reason;
                m_hasRun = m_hasRun || outcome.exitStatus;
                m_output.clear();
            });
    connect(m_collection.get(), &HostCollection::finished, this, [this] {
        m_hasEnded = true;
        if (!m_watch.logs().awaitsProxy())
            m_end->startAt(m_clock.now());
    });
    m_end->startAt(m_clock.now() + (m_isOneRound ? m_watch.file().timeout : Milliseconds(40'000)));
    m_collection->start();
}

void ProxyInspector::finish()
{
    m_asked = std::ssize(std::exchange(m_collection, nullptr)->commands());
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
    report();
    Q_EMIT looked();
}

void ProxyInspector::report()
{
    m_errors = m_watch.logs().proxyErrors();
    if (const ClusterStatePtr state = m_watch.state(); state->file->hasProxy()) {
        const QString name = state->file->targetName(state->file->proxyId());
        QJsonObject result = readProxy(*state, m_outputs, m_errors, m_clock.utc().toMSecsSinceEpoch());
        // A node may have been restarting at one look.
        if (QJsonObject way =
                readWay(*state, m_outputs.value(WayCommand), m_isOneRound ? m_outputs.value(WayCommand) : m_formerWay);
            !way.isEmpty()) {
            way.insert(u"whileSilent", m_symptoms.contains(Code::ProxyUnreachable));
            result.insert(u"way", way);
        }
        QString reason = m_reason.isEmpty() ? m_watch.logs().sshFaults().value(name) : m_reason;
        if (reason.isEmpty() &&
            result.value(u"read").toArray().size() + (result.contains(u"way") ? 1 : 0) < m_asked + (m_errors ? 1 : 0))
            reason = m_outputs.size() < m_asked ? u"no answer in time"_s : u"the output was not understood"_s;
        if (!reason.isEmpty())
            result.insert(u"reason", reason);
        for (QJsonValueRef value : result) {
            if (value.isString())
                value = plainText(m_watch.withoutSecrets(value.toString()), 300);
        }
        m_tell(name, {u"proxy"_s, result});
    }
}

} // namespace rollcall
