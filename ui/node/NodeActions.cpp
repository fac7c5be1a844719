// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/node/NodeActions.h"

#include "cluster/Roles.h"
#include "watch/AdviceCommand.h"

namespace rollcall {

using namespace Qt::StringLiterals;

NodeActions::NodeActions(Page &page, bool hasGuide)
    : QObject(&page),
      m_page(page),
      m_hasGuide(hasGuide),
      m_logs(add(tr("Logs"), u"logs"_s)),
      m_terminal(add(tr("Terminal"), u"terminal"_s)),
      m_drain(addProcedure(tr("Take Out of Proxy…"), u"drain"_s)),
      m_undrain(addProcedure(tr("Put Back into Proxy…"), u"undrain"_s)),
      m_start(addProcedure(tr("Start…"), u"start"_s)),
      m_restart(addProcedure(tr("Restart…"), u"restart"_s))
{
    connect(m_logs, &QAction::triggered, this, [this] {
        Q_EMIT m_page.wanted({.page = u"logs"_s, .cluster = m_cluster, .search = m_file->targetName(m_target)});
    });
    connect(m_terminal, &QAction::triggered, this, [this] {
        if (!openNodeTerminal(*m_file, m_target))
            Q_EMIT m_page.announced(tr("No terminal was found. Set the variable TERMINAL."));
    });
}

QAction *NodeActions::add(const QString &text, const QString &name)
{
    QAction *action = m_all.emplace_back(new QAction(text, this));
    action->setObjectName(u"node-"_s + name);
    return action;
}

QAction *NodeActions::addProcedure(const QString &text, const QString &procedure)
{
    QAction *action = add(text, procedure);
    connect(action, &QAction::triggered, this, [this, procedure] {
        Q_EMIT m_page.wanted({.page = u"guide"_s, .cluster = m_cluster, .target = m_target, .search = procedure});
    });
    return action;
}

void NodeActions::setTarget(const OpenClusters &clusters, ClusterKey cluster, TargetId target)
{
    const ClusterStatePtr state = clusters.state(cluster);
    const TargetState &node = state->target(target);
    const TargetSettings &settings = node.settings;
    m_cluster = cluster;
    m_target = target;
    m_file = state->file;
    const bool isPresent = settings.isNode() && !clusters.isRecorded();
    const bool isGuided = isPresent && m_hasGuide && !state->file->kubernetes &&
                          settings.product == state->file->product && !nodeRole(settings).isWatchedOnly;
    const bool isDown = node.facts.reachability.kind == Reachability::Kind::Down;
    const bool isOut = std::ranges::contains(node.findings, Code::ProxyNodeNotReached, &Finding::code);
    const bool isOneOfSeveral =
        servesUsers(settings) && std::ranges::any_of(state->targets, [&node](const TargetStatePtr &other) {
            return other->id != node.id && other->settings.isNode() && standsIn(other->settings, node.settings);
        });
    // One that is silent may hang, and then it still runs.
    const bool isStopped = isDown && node.facts.reachability.failure != NetFailure::Timeout;
    m_logs->setVisible(isPresent);
    m_terminal->setVisible(isPresent && !settings.ssh.isEmpty());
    m_drain->setVisible(isGuided && isOneOfSeveral && !isOut);
    m_undrain->setVisible(isGuided && isOneOfSeveral && isOut && !isDown);
    m_start->setVisible(isGuided && isStopped);
    m_restart->setVisible(isGuided && !isStopped);
}

} // namespace rollcall
