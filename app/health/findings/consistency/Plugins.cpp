// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/findings/Rules.h"

#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int FailedToStart = 3;
constexpr int FailedToStayRunning = 4;

bool hasFailed(const PluginState *plugin)
{
    return plugin && (plugin->state == FailedToStart || plugin->state == FailedToStayRunning);
}

/// The plugins of one member according to one answer, by their id.
struct Inventory
{
    std::map<QString, const PluginState *> plugins;
    TimePoint at = TimePoint::min();
};

/// A member of the cluster with its plugins.
struct Host
{
    TargetId node; ///< invalid: it is not known which node this is
    QString name;  ///< of the node, otherwise its id in the cluster
    Inventory inventory;
};

/// Collects what the nodes report. Each lists the plugins of all members that it reaches, by their cluster id.
class Inventories
{
public:
    explicit Inventories(const RuleInput &input) : m_input(input) {}

    void add(const TargetInput &viewer)
    {
        const Known<PluginsFact> &answer = *viewer.facts->plugins;
        std::map<QString, Inventory> byId;
        for (const PluginState &plugin : answer.value.plugins)
            byId[plugin.clusterId].plugins[plugin.id] = &plugin;
        const bool isAlone = viewer.hasList() ? viewer.view->isAlone(viewer.id) : m_input.file->nodes.size() == 1;
        bool mayBeListed = false;
        for (auto &[id, inventory] : byId) {
            inventory.at = answer.at;
            TargetId node = id.isEmpty() ? viewer.id : m_input.nodeOfId(id);
            if (!node.isValid() && isAlone && byId.size() == 1)
                node = viewer.id;
            mayBeListed = mayBeListed || !node.isValid() || node == viewer.id;
            if (node.isValid())
                note(node, viewer.id, inventory);
            else if (inventory.at > m_nameless[id].at)
                m_nameless[id] = inventory;
        }
        if (!mayBeListed) // it has no plugins at all
            note(viewer.id, viewer.id, {{}, answer.at});
    }

    /// The live nodes in file order; if none could be identified, the members by their id.
    std::vector<Host> hosts() const
    {
        std::vector<Host> result;
        for (const auto &[node, newest] : m_newest) {
            Host &host = result.emplace_back(Host{node, m_input.target(node).settings->name, newest});
            const auto own = m_own.find(node);
            if (own == m_own.end())
                continue;
            // Which plugins there are is taken from the newest answer, so that installing one makes no difference
            // until all nodes were asked again. For version and state, the node's own report takes precedence
            // while it is as recent, or tells of a failure.
            const bool isRecent = newest.at - own->second.at <= m_input.file->timeout;
            for (auto &[id, plugin] : host.inventory.plugins) {
                if (const auto said = own->second.plugins.find(id);
                    said != own->second.plugins.end() && (isRecent || hasFailed(said->second)))
                    plugin = said->second;
            }
        }
        if (result.empty()) {
            for (const auto &[id, inventory] : m_nameless)
                result.push_back({{}, fit(id), inventory});
        }
        return result;
    }

private:
    void note(TargetId node, TargetId viewer, const Inventory &inventory)
    {
        const Reachability &reachability = m_input.target(node).facts->reachability;
        if (!reachability.isLive() || (reachability.beganWhileWatched && inventory.at < reachability.answersSince))
            return;
        if (node == viewer)
            m_own[node] = inventory;
        Inventory &newest = m_newest[node];
        if (inventory.at > newest.at || (inventory.at == newest.at && node == viewer))
            newest = inventory;
    }

    const RuleInput &m_input;
    std::map<TargetId, Inventory> m_newest;
    std::map<TargetId, Inventory> m_own;
    std::map<QString, Inventory> m_nameless;
};

/// Hosts grouped by something that should be the same on all of them.
class Spread
{
public:
    void add(const QString &value, const Host &host)
    {
        if (value.isEmpty())
            return;
        m_groups[value].push_back(&host);
        ++m_count;
    }
    bool differs() const { return m_groups.size() > 1; }
    std::optional<QString> majority() const
    {
        for (const auto &[value, hosts] : m_groups) {
            if (hosts.size() * 2 > m_count)
                return value;
        }
        return std::nullopt;
    }
    Evidence::Compared::Groups names() const
    {
        Evidence::Compared::Groups result;
        for (const auto &[value, hosts] : m_groups)
            std::ranges::transform(hosts, std::back_inserter(result[value]), &Host::name);
        return result;
    }
    /// Adds the nodes that deviate; without a majority, all.
    void addOddOnes(std::set<TargetId> &nodes) const
    {
        const QString common = majority().value_or(QString());
        for (const auto &[value, hosts] : m_groups) {
            for (const Host *host : hosts) {
                if (value != common && host->node.isValid())
                    nodes.insert(host->node);
            }
        }
    }

private:
    std::map<QString, std::vector<const Host *>> m_groups;
    std::size_t m_count = 0;
};

const PluginState *pluginOn(const Host &host, const QString &id)
{
    const auto found = host.inventory.plugins.find(id);
    return found == host.inventory.plugins.end() ? nullptr : found->second;
}

void compare(const QString &id, const std::vector<Host> &hosts, Findings &findings)
{
    Spread presence;
    Spread versions;
    Spread states;
    for (const Host &host : hosts) {
        const PluginState *plugin = pluginOn(host, id);
        presence.add(plugin ? u"installed"_s : u"missing"_s, host);
        if (!plugin)
            continue;
        versions.add(fit(plugin->version), host);
        states.add(QString::number(plugin->state), host);
    }
    if (!presence.differs() && !versions.differs() && !states.differs())
        return;
    Evidence evidence{.subject = {.plugin = fit(id)}};
    if (presence.differs())
        evidence.compared = {.installed = presence.names()[u"installed"_s], .missing = presence.names()[u"missing"_s]};
    if (versions.differs())
        evidence.compared.versions = versions.names();
    if (states.differs())
        evidence.compared.states = states.names();
    if (hosts.front().node.isValid())
        evidence.compared.majority = (versions.differs() ? versions : states.differs() ? states : presence).majority();
    if (!presence.differs() && !versions.differs() &&
        std::ranges::any_of(hosts, [&id](const Host &host) { return hasFailed(pluginOn(host, id)); }))
        evidence.compared.isByFailure = true;
    std::set<TargetId> named;
    for (const Spread *spread : {&presence, &versions, &states})
        spread->addOddOnes(named);
    findings.add(Code::PluginMismatch, {named.begin(), named.end()}, evidence);
}

void reportFailure(const QString &id, const std::vector<Host> &hosts, Findings &findings)
{
    std::vector<TargetId> nodes;
    const PluginState *example = nullptr;
    for (const Host &host : hosts) {
        const PluginState *plugin = pluginOn(host, id);
        if (!hasFailed(plugin))
            continue;
        if (host.node.isValid())
            nodes.push_back(host.node);
        if (!example || (example->error.isEmpty() && !plugin->error.isEmpty()))
            example = plugin;
    }
    if (!example)
        return;
    Evidence evidence{.subject = {.plugin = fit(id)}, .details = {{"state", example->state}}};
    if (!example->error.isEmpty())
        evidence.said.error = fit(example->error);
    findings.add(Code::PluginFailed, std::move(nodes), evidence);
}

} // namespace

static void rulePlugins(const RuleInput &input, Findings &findings)
{
    for (const auto &peers : input.peers) {
        Inventories inventories(input);
        for (const TargetId id : peers) {
            if (current(input.target(id).facts->plugins))
                inventories.add(input.target(id));
        }
        const std::vector<Host> hosts = inventories.hosts();
        std::set<QString> ids;
        for (const Host &host : hosts) {
            for (const auto &[id, plugin] : host.inventory.plugins)
                ids.insert(id);
        }
        for (const QString &id : ids) {
            compare(id, hosts, findings);
            reportFailure(id, hosts, findings);
        }
    }
}

std::span<const Rule> pluginRules()
{
    static constexpr Rule rules[] = {rulePlugins};
    return rules;
}

} // namespace rollcall
