// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "demo/DelayedCalls.h"
#include "demo/DemoProxy.h"
#include "demo/GossipPort.h"
#include "demo/HttpServer.h"
#include "demo/ManagedNodes.h"
#include "demo/Messaging.h"
#include "demo/NodeConfig.h"
#include "demo/NodeDiagnostics.h"
#include "demo/NodeGossip.h"
#include "demo/NodeLife.h"
#include "demo/NodeMetrics.h"
#include "demo/NodeTraffic.h"
#include "demo/Settings.h"
#include "demo/SharedState.h"

#include <QObject>
#include <QString>
#include <map>
#include <optional>
#include <set>

namespace rollcall::demo {

/// One Mattermost node: the API on one port, metrics and profiles on another, gossip on a third.
class DemoNode : public QObject, public Backend
{
    Q_OBJECT

public:
    // What the others hold of a node that they do not hear any more: alive, suspect, dead, nothing. Timings of the
    // library's usual profile with three nodes.
    static constexpr Milliseconds SuspectAfter{1500};
    /// No longer a member, and no longer in the API's lists (recorded: 4 to 6 s after a crash).
    static constexpr Milliseconds DeadAfter{5500};
    static constexpr Milliseconds GoneAfter{35500};
    /// The same for who said goodbye, which is no member from that moment on.
    static constexpr Milliseconds ForgottenAfter{30000};
    /// How long the registration of a node that died stays in the database.
    static constexpr Milliseconds RegisteredFor{120000};
    /// How often a node that is suspected without reason refutes it, and is suspected anew.
    static constexpr Milliseconds FlapTime{5000};
    /// From start to the first answer, where the schema needs no change.
    static constexpr Milliseconds StartTime{3000};
    /// What the first node of a newer version needs on top, and what it needs with the fault `migrations-slow`.
    static constexpr Milliseconds MigrationTime{8000};
    static constexpr Milliseconds SlowMigrationTime{120000};
    /// What the fault `slow` waits.
    static constexpr Milliseconds Slowness{2400};
    /// What collecting a support packet takes.
    static constexpr Milliseconds PacketTime{1500};

    DemoNode(SharedState &world, int index);
    ~DemoNode() override;

    QString name() const { return m_name; }
    /// As the node and its peers know it.
    QByteArray hostname() const;
    /// In member lists and logs. By default that is its address; the recorded cluster has UseIPAddress off.
    QByteArray listedName() const;
    /// At which its peers know it.
    QHostAddress clusterAddress() const;
    QByteArray clusterId() const { return m_clusterId; }
    QHostAddress address() const { return m_api.address(); }
    quint16 apiPort() const { return m_api.port(); }
    quint16 metricsPort() const { return m_metrics.port(); }
    quint16 gossipPort() const { return m_gossip.port(); }

    /// On an address of its own if the machine has it, else on 127.0.0.1.
    bool listen();

    bool has(Trouble trouble) const { return m_troubles.contains(trouble); }
    /// Also one that sleeps until the node runs another version.
    bool isGiven(Trouble trouble) const { return has(trouble) || m_ofNewVersion.contains(trouble); }
    bool lacksLicence() const { return m_world.isFree || has(Trouble::LicenceMissing); }
    bool lacksDatabase() const { return has(Trouble::DatabaseUnhealthy) || has(Trouble::PrimaryDown); }
    void add(Trouble trouble);
    void remove(Trouble trouble);
    /// At the cluster's start: all its troubles began long ago.
    void settle();

    bool isUp() const override { return m_api.isListening(); }
    bool isInRotation() const override { return m_life.isListedByProxy(); }
    QByteArray place() const override
    {
        return m_world.isFree ? QByteArray()
                              : QByteArray(address().toString().toLatin1() + ':' + QByteArray::number(apiPort()));
    }

    /// Its row in `/cluster/status`.
    QByteArray statusRow() const;
    /// The API's answer, now or later, or never. For the proxy, which is not on the node's own connections.
    void ask(const HttpQuestion &question, const Done &done) override;
    void setProxyForwarding(bool isForwarding) override { m_traffic.setProxyForwarding(isForwarding); }
    bool isLimiting() const override { return has(Trouble::RateLimited); }
    /// A WebSocket through the proxy.
    void upgrade(const std::shared_ptr<HttpServer::Exchange> &exchange) override { upgrade(exchange, true); }
    /// Whether the token that a question carries opens what needs one.
    bool isAuthorised(const HttpQuestion &question) const;
    QByteArray version() const { return m_life.release().version(); }
    /// `X-Version-Id`.
    QByteArray versionId() const;
    Messaging &messaging() { return m_messaging; }

    NodeLife &life() { return m_life; }
    const NodeLife &life() const { return m_life; }
    NodeConfig &config() { return m_config; }
    NodeGossip &layer() { return m_layer; }
    const NodeGossip &layer() const { return m_layer; }
    NodeTraffic &traffic() { return m_traffic; }
    NodeMetrics &figures() { return m_figures; }
    NodeDiagnostics &diagnostics() { return m_diagnostics; }

    // For those parts.
    int index() const { return m_index; }
    const QByteArray &machineName() const { return m_hostname; }
    const std::map<Trouble, TimePoint> &troubles() const { return m_troubles; }
    const auto &mended() const { return m_mended; }
    /// Calls that end with the process.
    DelayedCalls &later() { return m_later; }
    std::optional<TimePoint> since(Trouble trouble) const;
    void stampNow(HttpAnswer &answer);
    void endProcess();
    void newLife(Milliseconds age);
    bool reopenPorts();

private:
    void followVersion();
    void upgrade(const std::shared_ptr<HttpServer::Exchange> &exchange, bool isThroughProxy);
    /// Whether the answer needs a database or a file store that hangs.
    bool isStuckOn(const HttpQuestion &question) const;
    HttpAnswer answer(const HttpQuestion &question);
    HttpAnswer ping(const HttpQuestion &question) const;
    HttpAnswer privileged(const HttpQuestion &question);
    HttpAnswer clusterStatus() const;
    HttpAnswer pluginStatuses() const;
    HttpAnswer switchPlugin(const QString &plugin, bool isEnabled);
    HttpAnswer schemaVersion() const;
    HttpAnswer login(const HttpQuestion &question) const;
    /// Where there is to be one: true also where there is to be none.
    bool openGossip();
    void reopenGossip();

    SharedState &m_world;
    int m_index;
    std::set<Trouble> m_ofNewVersion;
    QString m_name;
    QByteArray m_hostname;
    QByteArray m_clusterId;
    std::map<Trouble, TimePoint> m_troubles;                     ///< and since when
    std::map<Trouble, std::pair<TimePoint, TimePoint>> m_mended; ///< and when each last began and ended
    NodeLife m_life{*this, m_world};
    NodeConfig m_config{*this, m_world};
    NodeGossip m_layer{*this, m_world};
    NodeTraffic m_traffic{*this};
    NodeMetrics m_figures{*this, m_world};
    NodeDiagnostics m_diagnostics{*this, m_world};
    DelayedCalls m_later;
    Messaging m_messaging;
    HttpServer m_api;
    HttpServer m_metrics;
    GossipPort m_gossip;
};

} // namespace rollcall::demo
