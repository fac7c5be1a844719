// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/HostFetch.h"

#include "base/PlainText.h"
#include "health/model/Balancer.h"

#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

HostFetch::HostFetch(HostAccess &access, const ClusterState &state, HostAnswers &answers, QObject *parent)
    : QObject(parent), m_answers(answers)
{
    std::vector<HostMachine> machines;
    for (const TargetStatePtr &target : state.targets) {
        if (target->settings.isNode())
            machines.push_back(machineOf(*target, state.file->jumpHost));
    }
    machines.push_back(proxyMachineOf(*state.file));
    for (const HostMachine &machine : machines) {
        if (machine.login.isEmpty() || (machine.isProxy ? m_answers.proxy() || proxyKindOf(state) != u"nginx"
                                                        : m_answers.host(machine.node) != nullptr))
            continue;
        QStringList names;
        for (const HostCommand &command : hostCommands(machine)) {
            if (command.isForAudit)
                names.append(command.name);
        }
        Host &host = *m_hosts.emplace_back(std::make_unique<Host>());
        host.collection = access.collect(machine, names);
        connect(host.collection.get(), &HostCollection::output, this,
                [&host](const HostCommand &, const QByteArray &chunk) {
                    host.output += chunk;
                    host.hasAnswered = true;
                });
        connect(host.collection.get(), &HostCollection::ended, this,
                [&host](const HostCommand &, const HostOutcome &outcome) {
                    if (outcome.status == HostOutcome::Status::Partial && !outcome.exitStatus) // it was cut off
                        host.output.truncate(host.output.lastIndexOf('\n') + 1);
                    if (!host.output.isEmpty() && !host.output.endsWith('\n'))
                        host.output += '\n';
                    if (outcome.status == HostOutcome::Status::Refused)
                        host.refused.append(outcome.byHand.isEmpty() ? u"the script of rollcall audit --host-script"_s
                                                                     : outcome.byHand);
                    if (host.reason.isEmpty())
                        host.reason = outcome.reason;
                });
        connect(host.collection.get(), &HostCollection::finished, this, [this, &host] { take(host); });
    }
}

void HostFetch::start(const QHash<QString, QString> &passwords)
{
    if (m_hosts.empty())
        QTimer::singleShot(0, this, &HostFetch::finished);
    for (const auto &host : m_hosts) {
        host->collection->usePassword(passwords.value(host->collection->machine().login));
        host->collection->start();
    }
}

void HostFetch::take(Host &host)
{
    const HostMachine &machine = host.collection->machine();
    const QString node = plainText(machine.node, 64);
    if (!host.refused.isEmpty() && !machine.isProxy)
        host.output += "Site.sudo=refused\n";
    if (!host.refused.isEmpty() && !m_needPassword.contains(machine.login))
        m_needPassword << machine.login;
    if (host.hasAnswered)
        m_answers.add(machine.node, QString::fromUtf8(host.output));
    else if (!machine.isBorrowed || !machine.container.isEmpty()) // otherwise nobody said that the proxy is there
        m_failures[host.reason].append(node);
    for (const QString &command : std::as_const(host.refused))
        m_problems.append(u"%1: sudo wants a password there; to run by hand: %2"_s.arg(node, command));
    host.output.clear();
    if (++m_finished < m_hosts.size())
        return;
    for (const auto &[reason, nodes] : m_failures)
        m_problems.append(nodes.join(u", "_s) + u": "_s + reason);
    Q_EMIT finished();
}

} // namespace rollcall
