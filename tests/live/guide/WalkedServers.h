// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedData.h"
#include "unit/guide/RolloutBench.h"

#include <QScopedValueRollback>

namespace rollcall::test {

/// Makes the simulated servers do what commands, reboots and other people do to their services.
class WalkedServers
{
public:
    using Fault = std::function<void(int rule, const QString &)>;

    WalkedServers(const WalkCase &walk, const WalkedHosts &hosts, RolloutBench &bench, WalkedData &data, Fault fault)
        : m_walk(walk), m_hosts(hosts), m_bench(bench), m_data(data), m_fault(std::move(fault))
    {}

    bool isBad = false;      ///< the new version or setting
    bool isDiskFull = false; ///< or has been, so users write nothing
    bool hasAnnouncedDowntime = false;
    bool hasAnnouncedLoss = false;

    const QStringList &names() const { return m_names; }
    void setUp(const QStringList &names)
    {
        m_names = names;
        for (const QString &name : std::as_const(m_names)) {
            Node &node = m_bench.cluster.node(name);
            node.configHash = node.fileHash = m_settings[name] = m_hosts.setting(name);
            node.isRunning = node.isInProxy = m_hosts.isInProxyFile(name);
        }
        m_bench.cluster.uploads = [this](const Node &node) {
            return isBad && m_walk.mishap == Mishap::ServesBadly && isChanged(node.version, settingInUse(node))
                       ? Attempts{.broken = 6}
                       : Attempts{.worked = 6, .seconds = 0.3};
        };
        isBad = m_walk.mishap >= Mishap::DoesNotStart;
    }

    /// Acts out what a command has done to services. False: no server could take its change of a setting.
    bool takeEvents()
    {
        bool isTaken = true;
        for (const QString &event : m_hosts.takeEvents()) {
            if (event.endsWith(u" config"))
                isTaken = changeDatabase(event.contains(u" edit ")) && isTaken;
            else if (event.endsWith(u" other-project"))
                m_fault(2, u"it starts containers of another project on the same data"_s);
            else
                apply(event.section(u' ', 0, 0), event.section(u' ', 1));
        }
        for (const QString &host : std::exchange(m_refused, {})) { // a server tries again until its database lets it in
            if (QFile::exists(m_hosts.state(host) + u"/active"_s) && start(host))
                letUsersWork(false);
        }
        if (m_data.database() && std::ranges::any_of(m_bench.cluster.nodes, &Node::isRunning))
            m_data.database()->admits();
        else if (m_data.database())
            m_data.database()->logOut();
        return isTaken;
    }

    /// All that runs there ends, and what is enabled starts.
    void reboot(const QString &host)
    {
        m_bench.cluster.node(host).isRunning = false;
        const bool hasDatabase = m_data.database() && host == u"app1";
        if (hasDatabase)
            m_data.database()->stopAll();
        QFile::remove(m_hosts.state(host) + u"/active"_s);
        intrude(host, m_hosts.isContainer() ? u"docker boot"_s
                      : hasDatabase         ? u"boot-clusters; systemctl boot"_s
                                            : u"systemctl boot"_s);
    }
    /// Somebody finds the server stopped, and may first do what the refusal says.
    void startByHand(const QString &host, bool releases)
    {
        if (releases)
            m_data.allowMixing();
        intrude(host,
                (releases ? u"sudo sh /var/lib/rollcall/release; "_s : QString()) +
                    (m_hosts.isContainer() ? uR"(docker compose -p $(cat "$WALK/state$HOME/project") up mattermost)"_s
                                           : u"systemctl start mattermost"_s));
    }

    void letUsersWork(bool savesSetting)
    {
        for (const QString &name : std::as_const(m_names)) {
            if (isDiskFull || !m_bench.cluster.node(name).isRunning || (m_kind.addsNode() && name == u"app2"))
                continue;
            if (m_wasIntruded && m_data.database() && m_data.database()->admits())
                m_data.followServer(hasAnnouncedLoss); // the database may have changed under it
            m_data.letUsersWork(name, savesSetting);
        }
    }

    void expectServed(bool isForward, const QString &to)
    {
        for (const QString &name : std::as_const(m_names)) {
            const Node &node = m_bench.cluster.node(name);
            const bool isMember =
                m_kind.change != ProcedureKind::Change::Members || name != u"app2" || m_kind.addsNode() == isForward;
            if ((node.isRunning && node.isInProxy && m_hosts.isInProxyFile(name) && m_bench.cluster.isProxyRunning) !=
                isMember)
                m_fault(1, name + (isMember ? u" does not serve at the end"_s : u" still serves at the end"_s));
            if (QFile::exists(m_hosts.state(name) + u"/stale"_s))
                m_fault(1, u"nginx has an old address at the end"_s);
            const QString version = isForward && m_kind.isUpgrade() ? to : WalkedTools::Old;
            if (isMember && (node.version != version || m_hosts.installed(name) != version))
                m_fault(1, u"%1 does not have all of %2 at the end"_s.arg(name, version));
            const QString setting = !isForward                   ? m_settings[name]
                                    : m_kind.isReconfiguration() ? u"after"_s
                                                                 : u"before"_s;
            if (isMember &&
                (node.configHash != setting || settingInUse(node) != setting || storedSetting(name) != setting))
                m_fault(2, u"%1 does not have the setting \"%2\" at the end"_s.arg(name, setting));
        }
    }

private:
    using Node = SimulatedCluster::SimulatedNode;

    const RolloutState &state() const { return m_bench.rollout->state(); }
    bool isInDatabase() const { return m_walk.site.trait == WalkedSite::ConfigInDatabase; }
    QString storedSetting(const QString &node) const { return isInDatabase() ? m_inDatabase : m_hosts.setting(node); }
    /// A node reports a change in the database at once, also of what it reads only when it starts.
    QString settingInUse(const Node &node) const { return isInDatabase() ? node.fileHash : node.configHash; }
    bool isChanged(const QString &version, const QString &setting) const
    {
        return version != WalkedTools::Old || setting == u"after";
    }

    void intrude(const QString &host, const QString &command)
    {
        m_wasIntruded = true;
        const QScopedValueRollback outside(m_isFromOutside, true);
        m_hosts.run({host, command}, m_bench.cluster.clock.utc(), {});
        QFile::remove(m_hosts.state(host) + u"/stale"_s); // they have seen to nginx
        takeEvents();
        letUsersWork(false);
    }

    /// False: there is no server that could take the change.
    bool changeDatabase(bool isThroughServer)
    {
        std::vector<Node> &nodes = m_bench.cluster.nodes;
        if (isThroughServer && std::ranges::none_of(nodes, &Node::isRunning))
            return false;
        m_inDatabase = state().plan->isRollback() ? u"before"_s : u"after"_s;
        for (Node &node : nodes) {
            if (isThroughServer)
                node.configHash = m_inDatabase;
            if (isThroughServer && m_walk.site.strategy.startsWith(u"reload"))
                node.fileHash = m_inDatabase;
        }
        return true;
    }

    void apply(const QString &host, const QString &verb)
    {
        SimulatedCluster &cluster = m_bench.cluster;
        if (host == u"proxy") {
            cluster.isProxyRunning = verb == u"reload" ? cluster.isProxyRunning : verb != u"stop";
            for (const QString &name : std::as_const(m_names))
                cluster.node(name).isInProxy = m_hosts.isInProxyFile(name);
            return expectNobodyCutOff();
        }
        Node &node = cluster.node(host);
        if (verb == u"start" && node.isRunning)
            return;
        node.fileHash = storedSetting(host);
        node.installed = m_hosts.installed(host);
        if (verb == u"reload" && node.isRunning && !node.fileHash.isEmpty())
            node.configHash = node.fileHash;
        if (verb == u"stop" || verb.endsWith(u"restart"))
            node.isRunning = false;
        if (m_data.database() && std::ranges::none_of(cluster.nodes, &Node::isRunning))
            m_data.database()->logOut();
        expectNobodyCutOff(verb == u"start");
        for (int i = 0; i < 2 && verb == u"host-restart"; ++i)
            m_bench.look();
        if (verb.endsWith(u"start"))
            start(host);
    }

    /// Whether it has come up now.
    bool start(const QString &host)
    {
        SimulatedCluster &cluster = m_bench.cluster;
        Node &node = cluster.node(host);
        node.fileHash = storedSetting(host);
        if (node.isRunning || node.installed.isEmpty() || node.fileHash.isEmpty() ||
            (isBad && m_walk.mishap == Mishap::DoesNotStart && isChanged(node.installed, node.fileHash)))
            return false;
        if (m_data.database()) {
            if (!m_data.database()->admits()) {
                m_refused << host;
                return false;
            }
            m_data.followServer(hasAnnouncedLoss);
            m_data.expectAtStart();
        }
        const std::vector<int> schema = node.migrations;
        cluster.start(node);
        for (Node &each : cluster.nodes)
            each.migrations = node.version == WalkedTools::Minor ? each.migrations : schema;
        return true;
    }

    /// The proxy passes over a node that is still to start, but one that stops or is put in loses requests.
    void expectNobodyCutOff(bool isAtStart = false)
    {
        const SimulatedCluster &cluster = m_bench.cluster;
        const bool isServed =
            cluster.isProxyRunning &&
            std::ranges::any_of(cluster.nodes, [](const Node &node) { return node.isInProxy && node.isRunning; }) &&
            (isAtStart ||
             std::ranges::none_of(cluster.nodes, [](const Node &node) { return node.isInProxy && !node.isRunning; }));
        if (!isServed && !m_isFromOutside && !(hasAnnouncedDowntime && state().plan->isDowntime(*state().current())))
            m_fault(3, u"users are cut off in "_s + state().current()->id);
    }

    const WalkCase &m_walk;
    const ProcedureKind &m_kind = ProcedureKind::of(m_walk.site.procedure);
    const WalkedHosts &m_hosts;
    RolloutBench &m_bench;
    WalkedData &m_data;
    Fault m_fault;
    QStringList m_names;
    QMap<QString, QString> m_settings; ///< at the beginning
    QString m_inDatabase = u"before"_s;
    QStringList m_refused; ///< by the database
    bool m_isFromOutside = false;
    bool m_wasIntruded = false;
};

} // namespace rollcall::test
