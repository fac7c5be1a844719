// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "demo/DemoDatabase.h"
#include "demo/DemoNode.h"
#include "demo/DemoProxy.h"
#include "demo/GossipSeal.h"
#include "demo/PartFaults.h"
#include "demo/ProductCluster.h"
#include "demo/QuietUsers.h"

#include <QRegularExpression>
#include <QtGlobal>
#include <array>

namespace rollcall::demo {

using namespace Qt::StringLiterals;

namespace {

/// In the order of Trouble.
constexpr std::array Table{
    FaultRow{"node-crash", QT_TRANSLATE_NOOP("Faults", "Node crashes"),
             QT_TRANSLATE_NOOP("Faults", "The node refuses connections and leaves its peers' lists.")},
    FaultRow{"node-hang", QT_TRANSLATE_NOOP("Faults", "Node hangs"),
             QT_TRANSLATE_NOOP("Faults", "The node accepts connections and never answers.")},
    FaultRow{"database-unhealthy", QT_TRANSLATE_NOOP("Faults", "Database unreachable from a node"),
             QT_TRANSLATE_NOOP("Faults", "The node calls its database unhealthy; its plain ping stays well.")},
    FaultRow{
        "filestore-unhealthy", QT_TRANSLATE_NOOP("Faults", "File store unreachable from a node"),
        QT_TRANSLATE_NOOP("Faults", "The node calls its file store unhealthy when asked thoroughly, once a minute.")},
    FaultRow{"goroutine-leak", QT_TRANSLATE_NOOP("Faults", "Goroutines leak"),
             QT_TRANSLATE_NOOP("Faults", "The node's goroutines jump far above its peers' and go on climbing.")},
    FaultRow{"goroutines-over-threshold", QT_TRANSLATE_NOOP("Faults", "Goroutines over the threshold"),
             QT_TRANSLATE_NOOP("Faults", "The node calls itself unhealthy while database and file store are fine.")},
    FaultRow{"version-mismatch", QT_TRANSLATE_NOOP("Faults", "Node runs another version"),
             QT_TRANSLATE_NOOP("Faults",
                               "The node runs another minor version: more failing requests and far more goroutines "
                               "than its peers.")},
    FaultRow{"config-mismatch", QT_TRANSLATE_NOOP("Faults", "Configuration differs"),
             QT_TRANSLATE_NOOP("Faults", "The node's configuration hash and three of its settings differ.")},
    FaultRow{
        "config-mismatch-masked", QT_TRANSLATE_NOOP("Faults", "Configuration differs in a secret"),
        QT_TRANSLATE_NOOP("Faults", "The node's configuration hash differs; everything that can be read is equal.")},
    FaultRow{"gossip-split", QT_TRANSLATE_NOOP("Faults", "Cluster splits"),
             QT_TRANSLATE_NOOP("Faults", "The nodes form two islands: each lists only its own members.")},
    FaultRow{"clock-skew", QT_TRANSLATE_NOOP("Faults", "Clock is off"),
             QT_TRANSLATE_NOOP("Faults", "The node's clock is 90 seconds ahead.")},
    FaultRow{"proxy-502", QT_TRANSLATE_NOOP("Faults", "Proxy answers 502"),
             QT_TRANSLATE_NOOP("Faults", "The proxy reaches no node; the nodes are fine."), true},
    FaultRow{"slow", QT_TRANSLATE_NOOP("Faults", "Node is slow"),
             QT_TRANSLATE_NOOP("Faults", "The node takes 2.4 seconds for each answer.")},
    FaultRow{"malformed", QT_TRANSLATE_NOOP("Faults", "Answers are cut short"),
             QT_TRANSLATE_NOOP("Faults", "The node's JSON ends in the middle.")},
    FaultRow{"rate-limited", QT_TRANSLATE_NOOP("Faults", "Node limits the rate"),
             QT_TRANSLATE_NOOP("Faults", "The node answers 429 to every request.")},
    FaultRow{"token-forbidden", QT_TRANSLATE_NOOP("Faults", "Token lacks a permission"),
             QT_TRANSLATE_NOOP("Faults", "The node answers 403 to what needs a permission.")},
    FaultRow{"token-rejected", QT_TRANSLATE_NOOP("Faults", "Token is not accepted"),
             QT_TRANSLATE_NOOP("Faults", "The node answers 401 to the token.")},
    FaultRow{
        "delivery-lost", QT_TRANSLATE_NOOP("Faults", "Messages do not arrive"),
        QT_TRANSLATE_NOOP("Faults", "Posts on other nodes do not reach this node's WebSockets. Needs the canary.")},
    FaultRow{"delivery-slow", QT_TRANSLATE_NOOP("Faults", "Messages arrive late"),
             QT_TRANSLATE_NOOP(
                 "Faults", "Posts on other nodes reach this node's WebSockets after 2.5 seconds. Needs the canary.")},
    FaultRow{"file-not-shared", QT_TRANSLATE_NOOP("Faults", "File store not shared"),
             QT_TRANSLATE_NOOP("Faults",
                               "The node keeps files on a disk of its own: nobody else reads them. Needs the canary.")},
    FaultRow{"websocket-refused", QT_TRANSLATE_NOOP("Faults", "WebSockets refused"),
             QT_TRANSLATE_NOOP("Faults", "The node answers 400 to each WebSocket.")},
    FaultRow{
        "gossip-one-way", QT_TRANSLATE_NOOP("Faults", "Node does not hear a peer"),
        QT_TRANSLATE_NOOP("Faults", "The node holds the next one for dead and drops it; that one still lists it.")},
    FaultRow{"gossip-alone", QT_TRANSLATE_NOOP("Faults", "Node is cut off"),
             QT_TRANSLATE_NOOP("Faults", "The node lists only itself; the others hold it for dead and drop it.")},
    FaultRow{"gossip-suspect", QT_TRANSLATE_NOOP("Faults", "Node is suspected"),
             QT_TRANSLATE_NOOP("Faults", "The node's peers suspect it again and again in gossip; all still list it.")},
    FaultRow{"gossip-silent", QT_TRANSLATE_NOOP("Faults", "Gossip port is closed"),
             QT_TRANSLATE_NOOP("Faults", "The node refuses connections to its gossip port; everything else is well.")},
    FaultRow{"gossip-left", QT_TRANSLATE_NOOP("Faults", "Node left the cluster"),
             QT_TRANSLATE_NOOP("Faults", "The node said goodbye to its peers: nobody lists it, and it still answers.")},
    FaultRow{"proxy-skips-node", QT_TRANSLATE_NOOP("Faults", "Proxy leaves out a node"),
             QT_TRANSLATE_NOOP("Faults", "The proxy sends nothing to the node, which is fine.")},
    FaultRow{"start-fails", QT_TRANSLATE_NOOP("Faults", "Node does not start"),
             QT_TRANSLATE_NOOP("Faults", "The node's next start fails: it goes on refusing connections.")},
    FaultRow{"old-version-stays", QT_TRANSLATE_NOOP("Faults", "Old version stays installed"),
             QT_TRANSLATE_NOOP("Faults", "After its upgrade the node starts with the version that it had before.")},
    FaultRow{"config-not-copied", QT_TRANSLATE_NOOP("Faults", "Configuration is not copied"),
             QT_TRANSLATE_NOOP("Faults", "The node's next start or reload reads an old configuration file: its hash "
                                         "and two of its settings differ.")},
    FaultRow{"migrations-slow", QT_TRANSLATE_NOOP("Faults", "Migrations take long"),
             QT_TRANSLATE_NOOP("Faults", "As the first with a newer version, the node refuses connections for two "
                                         "minutes.")},
    FaultRow{"drain-ignored", QT_TRANSLATE_NOOP("Faults", "Proxy still uses a drained node"),
             QT_TRANSLATE_NOOP("Faults", "The proxy was not reloaded: it goes on sending requests to the node although "
                                         "it is drained.")},
    FaultRow{"proxy-flaky", QT_TRANSLATE_NOOP("Faults", "Proxy fails some requests"),
             QT_TRANSLATE_NOOP("Faults", "The proxy answers every third request with 502; the nodes are fine."), true},
    FaultRow{"proxy-astray", QT_TRANSLATE_NOOP("Faults", "Proxy leads elsewhere"),
             QT_TRANSLATE_NOOP("Faults", "The proxy leads to a server of another cluster."), true},
    FaultRow{"licence-missing", QT_TRANSLATE_NOOP("Faults", "Licence missing on a node"),
             QT_TRANSLATE_NOOP("Faults", "The node has no licence; the others have one.")},
    FaultRow{"inner-addresses", QT_TRANSLATE_NOOP("Faults", "Nodes run in containers"),
             QT_TRANSLATE_NOOP("Faults", "All nodes list each other at inner addresses and names. Nothing is wrong.")},
    FaultRow{"web-pages", QT_TRANSLATE_NOOP("Faults", "Node answers with web pages"),
             QT_TRANSLATE_NOOP("Faults", "The node answers every question with the same web page.")},
    FaultRow{"endless-log", QT_TRANSLATE_NOOP("Faults", "Log has no end"),
             QT_TRANSLATE_NOOP("Faults", "The node's log goes on for ever when it is downloaded.")},
    FaultRow{"database-hangs", QT_TRANSLATE_NOOP("Faults", "Database hangs for a node"),
             QT_TRANSLATE_NOOP("Faults", "The node answers only what it has in memory; its plain ping stays well.")},
    FaultRow{"filestore-hangs", QT_TRANSLATE_NOOP("Faults", "File store hangs for a node"),
             QT_TRANSLATE_NOOP("Faults", "The node never finishes its thorough health check, nor an upload.")},
    FaultRow{"token-of-viewer", QT_TRANSLATE_NOOP("Faults", "Token has the Viewer role"),
             QT_TRANSLATE_NOOP("Faults", "The node hides the job settings, which only system administrators see.")},
    FaultRow{"site-url-wrong", QT_TRANSLATE_NOOP("Faults", "SiteURL names another host"),
             QT_TRANSLATE_NOOP("Faults",
                               "All nodes expect another address than the proxy's, and refuse browsers' WebSockets.")},
    FaultRow{"requests-fail", QT_TRANSLATE_NOOP("Faults", "Requests fail on all nodes"),
             QT_TRANSLATE_NOOP("Faults", "Most user requests fail on all nodes, and nothing shows why.")},
    FaultRow{"plugin-fails", QT_TRANSLATE_NOOP("Faults", "Plugin fails"),
             QT_TRANSLATE_NOOP("Faults", "A plugin fails to start on the node.")},
    FaultRow{"plugin-missing", QT_TRANSLATE_NOOP("Faults", "Plugin missing on a node"),
             QT_TRANSLATE_NOOP("Faults", "The node lacks a plugin that the others have.")},
    FaultRow{"node-cannot-start", QT_TRANSLATE_NOOP("Faults", "Node restarts and fails"),
             QT_TRANSLATE_NOOP("Faults", "The node restarts now and does not come up. Its log says why.")},
};

std::optional<Trouble> troubleNamed(const QString &name)
{
    for (std::size_t i = 0; i < Table.size(); ++i) {
        if (name == QLatin1StringView(Table[i].name))
            return static_cast<Trouble>(i);
    }
    for (const PartFault &fault : partFaults()) {
        if (name == QLatin1StringView(fault.row.name))
            return fault.trouble;
    }
    return std::nullopt;
}

/// Mattermost nodes that know each other, and nginx in front of them.
class MattermostScenery final : public ProductCluster, private ManagedNodes
{
public:
    MattermostScenery(Stage &stage, int nodes, bool isFree = false, bool isInCompose = false)
        : m_stage(stage),
          m_world{.clock = stage.clock,
                  .random = stage.random,
                  .release = stage.mattermost,
                  .token = Stage::newSecret(),
                  .publicUrl = {},
                  .began = stage.began,
                  .gossip = wireOf(isFree ? GossipMode::Off : stage.gossip),
                  .nodes = {},
                  .schema = Schema(stage.mattermost),
                  .nodeChanged = [&stage] { stage.nodeChanged(); },
                  .logBytes = stage.logBytes,
                  .isFree = isFree},
          m_proxy(stage.clock),
          m_isInCompose(isInCompose)
    {
        std::vector<Backend *> backends;
        for (int i = 0; i < nodes; ++i) {
            stage.takeAddress(); // the one that the node makes of its index: in a mixed cluster these come first
            m_world.nodes.push_back(std::make_unique<DemoNode>(m_world, i));
            m_world.nodes.back()->traffic().setLoad(isFree ? 0 : stage.load);
            backends.push_back(m_world.nodes.back().get());
        }
        m_proxy.setBackends(std::move(backends));
    }

    Result<void> start() override
    {
        m_world.pathOf = [this](const QString &name) { return m_stage.pathOf(name); };
        const Result<void> kept = m_stage.keep(TokenFile, m_world.token);
        if (!kept.ok())
            return kept.error();
        if (hasGossipKey()) {
            Result<void> keyKept = m_stage.keep(GossipKeyFile, m_world.gossip->key.toBase64());
            if (!keyKept.ok())
                return keyKept;
        }
        for (const auto &node : m_world.nodes) {
            if (!node->listen())
                return Error{u"demo.no_port"_s, u"no port of the loopback interface is free for "_s + node->name()};
            node->settle();
        }
        if (!m_proxy.listen())
            return Error{u"demo.no_port"_s, u"no port of the loopback interface is free for the proxy"_s};
        m_world.publicUrl = m_proxy.url();
        if (m_world.isFree) {
            m_users = std::make_unique<QuietUsers>(m_stage, *m_world.nodes.front(), m_proxy);
            if (Result<void> begun = m_users->start(); !begun)
                return begun;
        }
        return m_database.start();
    }

    FilePart filePart() const override
    {
        FilePart part;
        part.publicUrl = m_world.publicUrl;

        part.shared = {{"token", fileReference(m_stage.pathOf(TokenFile))}};
        JsonMembers proxy;
        if (m_isInCompose) {
            part.shared.emplace_back("install", R"({ "kind": "docker", "service": "mattermost", "composeFiles": [)"
                                                R"("/opt/mattermost-docker/docker-compose.yml", )"
                                                R"("/opt/mattermost-docker/docker-compose.nginx.yml"] })");
            proxy.emplace_back("containerName", "\"nginx_mattermost\"");
        }
        if (m_users) {
            proxy.emplace_back("accessLog", fileReference(m_users->logPath()));
            part.shared.emplace_back("proxy", oneLine(proxy));
        }
        if (!m_users || m_isInCompose)
            part.database = m_database.filePart();
        if (!m_world.gossip)
            part.shared.emplace_back("gossip", "false");
        for (const auto &node : m_world.nodes) {
            part.nodes.push_back({{"name", quoted(node->name())},
                                  {"url", "\"http://" + node->address().toString().toLatin1() + ":" +
                                              QByteArray::number(node->apiPort()) + "\""},
                                  {"metrics", "{ \"port\": " + QByteArray::number(node->metricsPort()) + " }"}});
            if (m_world.gossip)
                part.nodes.back().emplace_back("gossip", gossipOf(*node));
        }
        return part;
    }

    QStringList nodeNames() const override
    {
        QStringList names;
        for (const auto &node : m_world.nodes)
            names.append(node->name());
        return names;
    }

    QStringList databaseNames() const override { return m_database.names(); }

    bool canHave(const QString &fault, const QString &name) const override
    {
        if (!find(name))
            return DemoDatabase::serverOf(fault) == name;
        const std::optional<Trouble> trouble = troubleNamed(fault);
        // These two show nowhere else.
        const bool isOfPort = trouble == Trouble::GossipSuspect || trouble == Trouble::GossipSilent;
        // The recorded servers have no licence, plugins or services, and do not compare origins with SiteURL.
        const bool isOfCurrent = trouble == Trouble::LicenceMissing || trouble == Trouble::SiteUrlWrong ||
                                 trouble == Trouble::PluginFails || trouble == Trouble::PluginMissing ||
                                 trouble >= Trouble::S3Down;
        return trouble && !(isOfCurrent && m_world.release.isRecorded()) && (m_world.gossip || !isOfPort);
    }

    bool has(const QString &fault, const QString &name) const override
    {
        const std::optional<Trouble> trouble = troubleNamed(fault);
        const DemoNode *node = find(name);
        return node ? trouble && node->isGiven(*trouble) : m_database.has(fault) && canHave(fault, name);
    }

    void set(const QString &fault, const QString &name, bool isOn) override
    {
        const std::optional<Trouble> trouble = troubleNamed(fault);
        DemoNode *node = find(name);
        if (!node)
            m_database.set(fault, isOn);
        if (!trouble || !node)
            return;
        const bool isOfAll =
            trouble == Trouble::InnerAddresses || trouble == Trouble::SiteUrlWrong || trouble == Trouble::RequestsFail;
        const std::vector<bool> wereAccused = accused();
        for (const auto &each : m_world.nodes) {
            if (each.get() != node && !isOfAll)
                continue;
            if (isOn)
                each->add(*trouble);
            else
                each->remove(*trouble);
        }
        divide();
        refute(wereAccused);
    }

    DemoProxy *proxy() override { return &m_proxy; }
    ManagedNodes *managed() override { return this; }

private:
    std::vector<NodeState> states() const override
    {
        std::vector<NodeState> all;
        for (const auto &node : m_world.nodes)
            all.push_back(node->life().state());
        return all;
    }

    Result<void> perform(NodeTask task, const QString &name) override
    {
        DemoNode &node = *find(name);
        switch (task) {
        case NodeTask::Drain:
        case NodeTask::Undrain:
            node.life().setDrained(task == NodeTask::Drain);
            m_proxy.forget(); // reloaded, it knows nothing of who failed
            break;
        case NodeTask::Stop:
            node.life().stop();
            break;
        case NodeTask::Start:
            node.life().start();
            break;
        case NodeTask::Reload:
            if (!node.isUp())
                return Error{u"demo.node_down"_s, name + u" is not running"_s};
            node.config().reload();
            break;
        }
        return {};
    }

    Result<void> upgrade(const QString &name, const QString &version) override
    {
        if (!find(name))
            return m_database.upgrade(version);
        DemoNode &node = *find(name);
        const std::optional<Release> release = Release::find(version.toLatin1());
        if (!release || release->isRecorded() != m_world.release.isRecorded())
            return Error{u"demo.unknown_release"_s,
                         m_world.release.isRecorded()
                             ? u"from this version on there are 5.35 and 5.36 with their patches"_s
                             : u"there are the versions from 10.4 to 11.7 with their patches, such as 11.7.9"_s};
        if (node.life().state().process != NodeState::Process::Stopped)
            return Error{u"demo.node_running"_s, name + u" has to be stopped before its program is replaced"_s};
        node.life().install(*release);
        return {};
    }

    Result<void> changeSetting(const QStringList &names, const QString &key, const QString &value) override
    {
        for (const QString &name : names) {
            Result<void> changed = find(name)->config().changeSetting(key, value);
            if (!changed)
                return changed; // at the first already: what is wrong is wrong for all
        }
        return {};
    }

    DemoNode *find(const QString &name) const
    {
        for (const auto &node : m_world.nodes) {
            if (node->name() == name)
                return node.get();
        }
        return nullptr;
    }

    /// A split node takes its followers with it, so that the smaller island has about a third of the nodes.
    void divide()
    {
        const std::size_t count = m_world.nodes.size();
        std::vector<int> islands(count, 0);
        for (std::size_t i = 0; i < count; ++i) {
            if (!m_world.nodes[i]->has(Trouble::GossipSplit))
                continue;
            for (std::size_t k = 0; k < std::max<std::size_t>(1, count / 3); ++k)
                islands[(i + k) % count] = 1;
        }
        for (std::size_t i = 0; i < count; ++i)
            m_world.nodes[i]->layer().setIsland(islands[i]);
    }

    /// For each pair, the holder first: whether one holds the other for suspect, dead or left.
    std::vector<bool> accused() const
    {
        std::vector<bool> all;
        for (const auto &holder : m_world.nodes) {
            for (const auto &other : m_world.nodes) {
                const auto held = holder->layer().holds(*other);
                all.push_back(held && *held != gossip::WireState::Alive);
            }
        }
        return all;
    }
    /// Who was accused and is heard again says so with a higher incarnation.
    void refute(const std::vector<bool> &wereAccused)
    {
        const std::size_t count = m_world.nodes.size();
        for (std::size_t i = 0; i < count; ++i) {
            DemoNode &accused = *m_world.nodes[i];
            for (std::size_t k = 0; k < count; ++k) {
                if (wereAccused[k * count + i] &&
                    m_world.nodes[k]->layer().holds(accused) == gossip::WireState::Alive) {
                    accused.layer().refute();
                    break;
                }
            }
        }
    }

    static std::optional<GossipWire> wireOf(GossipMode mode)
    {
        if (mode == GossipMode::Off)
            return {};
        return GossipWire{.isCompressed = mode != GossipMode::Plain,
                          .key = mode == GossipMode::Encrypted ? newGossipKey() : QByteArray()};
    }
    bool hasGossipKey() const { return m_world.gossip && !m_world.gossip->key.isEmpty(); }
    QByteArray gossipOf(const DemoNode &node) const
    {
        JsonMembers members{{"port", QByteArray::number(node.gossipPort())}};
        if (hasGossipKey())
            members.emplace_back("key", fileReference(m_stage.pathOf(GossipKeyFile)));
        return oneLine(members);
    }

    inline static const QString TokenFile = u"token"_s;
    inline static const QString GossipKeyFile = u"gossip-key"_s;

    Stage &m_stage;
    SharedState m_world;
    DemoProxy m_proxy;
    bool m_isInCompose;
    DemoDatabase m_database{m_stage, m_world, m_isInCompose};
    std::unique_ptr<QuietUsers> m_users; ///< only on the free server
};

} // namespace

DemoProduct mattermostProduct()
{
    return {.name = "mattermost",
            .usualNodes = 3,
            .faults =
                [] {
                    std::vector<FaultRow> rows = DemoDatabase::faults();
                    rows.insert(rows.begin(), Table.begin(), Table.end());
                    for (const PartFault &fault : partFaults())
                        rows.emplace_back(fault.row).isOfPart = true;
                    return rows;
                },
            .make = [](Stage &stage, int nodes) -> std::unique_ptr<ProductCluster> {
                return std::make_unique<MattermostScenery>(stage, nodes);
            }};
}

DemoProduct mattermostFreeProduct()
{
    return {.name = "mattermost-free",
            .usualNodes = 1,
            .faults =
                [] {
                    // These need a peer, a licence, or a login to the database.
                    static const QRegularExpression unfit(
                        u"^(gossip|config|delivery|redis|ldap|sso|licence|inner|drain|new)-|mismatch|replica|flood|"
                        "not-shared|skips-node|of-viewer|plugin-missing|search-down|database-locked"_s);
                    std::vector<FaultRow> rows = mattermostProduct().faults();
                    std::erase_if(rows,
                                  [](const FaultRow &row) { return QString::fromLatin1(row.name).contains(unfit); });
                    return rows;
                },
            .make = [](Stage &stage, int) -> std::unique_ptr<ProductCluster> {
                return std::make_unique<MattermostScenery>(stage, 1, true);
            }};
}

DemoProduct mattermostComposeProduct()
{
    return {.name = "mattermost-compose",
            .usualNodes = 1,
            .faults =
                [] {
                    std::vector<FaultRow> rows = mattermostFreeProduct().faults();
                    std::ranges::copy_if(DemoDatabase::faults(), std::back_inserter(rows), [](const FaultRow &row) {
                        return QLatin1StringView(row.name) == "database-locked"_L1;
                    });
                    return rows;
                },
            .make = [](Stage &stage, int) -> std::unique_ptr<ProductCluster> {
                return std::make_unique<MattermostScenery>(stage, 1, true, true);
            }};
}

} // namespace rollcall::demo
