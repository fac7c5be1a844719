// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/AuditInput.h"
#include "health/tracking/MemberMatcher.h"

#include <QJsonArray>
#include <algorithm>
#include <map>
#include <set>

// Do the nodes form one cluster, and are they configured for it?

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr auto ClusterSection = "Cluster settings";

class ClusterChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict enabled(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            std::optional<bool> isOn;
            if (const std::optional<QString> value = input.setting(*node, "ClusterSettings.Enable"_L1))
                isOn = *value == "true"_L1;
            for (const auto &[probe, known] : node->facts.settings) {
                // False proves nothing: it is always false without a licence.
                if (!isOn && known.isCurrent && known.value.clusterEnabled == true)
                    isOn = true;
            }
            tally.add(*node, isOn, Grade::Fail);
        }
        return tally.verdict({.pass = {QT_TR_NOOP("clustering is enabled on every node")},
                              .unknown = {QT_TR_NOOP("it is unknown whether clustering is enabled on {nodes}")},
                              .fail = {QT_TR_NOOP("clustering is disabled on {nodes} (ClusterSettings.Enable)")},
                              .needs = Needs::Token});
    }

    static Verdict name(const AuditInput &input)
    {
        const auto names = valuesOf(input, "ClusterSettings.ClusterName"_L1);
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const std::optional<QString> value = input.setting(*node, "ClusterSettings.ClusterName"_L1);
            const bool isBad = value && (value->isEmpty() || names.size() > 1);
            tally.add(*node,
                      !value  ? Grade::Unknown
                      : isBad ? Grade::Fail
                              : Grade::Pass,
                      value && value->isEmpty() ? u"\"\""_s : value.value_or(QString()));
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("all nodes have the same cluster name: {name}")},
             .unknown = {QT_TR_NOOP("the cluster name of {nodes} is unknown")},
             .fail = {QT_TR_NOOP("the nodes need the same cluster name, and it must not be empty: {nodes}")},
             .needs = Needs::Token},
            {{"name", names.empty() ? QString() : Wording::plain(*names.begin(), 80)}});
    }

    static Verdict uniqueNames(const AuditInput &input)
    {
        bool isKnown = false;
        QStringList twice;
        for (const TargetState *node : input.liveNodes()) {
            const MembershipFact *list = current(node->facts.membership);
            if (!list || list->members.empty())
                continue;
            isKnown = true;
            std::set<QString> names;
            std::set<QString> ids;
            for (const Member &member : list->members) {
                if (!isConnected(member))
                    continue;
                const bool isNameNew = member.hostname.isEmpty() || names.insert(member.hostname).second;
                const bool isIdNew = member.id.isEmpty() || ids.insert(member.id).second;
                const QString name = Wording::plain(isNameNew ? member.id : member.hostname, 64);
                if ((!isNameNew || !isIdNew) && !twice.contains(name))
                    twice.append(name);
            }
        }
        if (!twice.isEmpty())
            return input.say(
                Grade::Fail,
                {QT_TR_NOOP(
                    "several nodes use the same name in the cluster: {names}; set ClusterSettings.OverrideHostname")},
                {{"names", input.phrases().list(twice)}}, {{u"names"_s, QJsonArray::fromStringList(twice)}});
        if (!isKnown)
            return input.unknown(
                Needs::Token,
                {QT_TR_NOOP("no member list could be read, so the nodes' names in the cluster are unknown")});
        return input.say(Grade::Pass, {QT_TR_NOOP("every node has a unique name in the cluster")});
    }

    static Verdict members(const AuditInput &input)
    {
        if (auto found = input.found({Code::ClusterNotFormed})) {
            found->result = Grade::Fail; // whatever the reason, this is not high availability
            return *found;
        }
        if (auto found = input.found({Code::ClusterSplit, Code::ClusterAlone, Code::NodeMissingFromCluster,
                                      Code::NodeUnexpected, Code::NodeUnasked}))
            return *found;
        const std::vector<const TargetState *> live = input.liveNodes();
        Tally tally(input);
        bool isAnyListed = false;
        for (const TargetState *node : live) {
            const bool isComplete =
                node->sees && std::all_of(live.begin(), live.end(), [node](const TargetState *other) {
                    return other == node ||
                           std::find(node->sees->begin(), node->sees->end(), other->id) != node->sees->end();
                });
            isAnyListed = isAnyListed || (node->sees && node->sees->size() > 1);
            tally.add(*node, isComplete ? Grade::Pass : Grade::Unknown);
        }
        const bool isNobodyListed =
            !isAnyListed && live.size() > 1 && std::all_of(live.begin(), live.end(), [](const TargetState *node) {
                return node->sees && current(node->facts.membership);
            });
        if (isNobodyListed)
            return input.say(Grade::Fail, {QT_TR_NOOP("no node lists any other, so they do not form a cluster")});
        return tally.verdict({.pass = {QT_TR_NOOP("every node sees every other")},
                              .unknown = {QT_TR_NOOP("it is unknown whether {nodes} can see every other node")},
                              .needs = Needs::Token});
    }

    static Verdict gossipPort(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const int port = node->settings.gossip ? node->settings.gossip->port : GossipSettings{}.port;
            const HostFacts *host = input.host(*node);
            std::optional<bool> tcp;
            std::optional<bool> udp;
            if (host) {
                tcp = listens(*host, port, false);
                udp = listens(*host, port, true);
            }
            const GossipFact *gossip = current(node->facts.gossip);
            const bool isOpen = gossip && gossip->access != GossipFact::Access::Silent;
            const auto outcome =
                node->facts.gossip ? node->facts.outcomes.find(node->facts.gossip->probe) : node->facts.outcomes.end();
            const bool isRefused = gossip && !isOpen && outcome != node->facts.outcomes.end() &&
                                   outcome->second.failure == NetFailure::Refused;
            // Only TCP can be tested from here, and a firewall may block this computer but not the nodes.
            Grade result = isOpen ? Grade::Pass : Grade::Unknown;
            if (isRefused || !tcp.value_or(true) || !udp.value_or(true))
                result = Grade::Fail;
            else if (tcp.has_value() && udp.has_value())
                result = Grade::Pass;
            tally.add(*node, input.isSetAside(node->id) ? Grade::Unknown : result, {}, port);
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("the gossip port is open on every node")},
             .unknown = {QT_TR_NOOP(
                 "the gossip port of {nodes} did not answer this computer; it may still be open between the nodes")},
             .fail = {QT_TR_N_NOOP("the gossip port of {nodes} is closed; it is needed for TCP and UDP"),
                      "the gossip ports of {nodes} are closed; they are needed for TCP and UDP"},
             .needs = Needs::Host});
    }

    static Verdict gossipState(const AuditInput &input)
    {
        if (auto found = input.found({Code::GossipDead, Code::GossipSuspect}))
            return *found;
        Tally tally(input);
        for (const TargetState *node : input.liveNodes())
            tally.add(*node, node->held && node->held->isCurrent ? Grade::Pass : Grade::Unknown);
        return tally.verdict({.pass = {QT_TR_NOOP("the gossip layer reports every node as alive")},
                              .unknown = {QT_TR_NOOP("the gossip member list of {nodes} is unknown")}});
    }

    static Verdict encryption(const AuditInput &input)
    {
        // The setting changed its name with 10.11.
        const auto valueOf = [&input](const TargetState &node) {
            const auto value = input.setting(node, "ClusterSettings.EnableGossipEncryption"_L1);
            return value ? value : input.setting(node, "ClusterSettings.EnableExperimentalGossipEncryption"_L1);
        };
        std::set<QString> values;
        for (const TargetState *node : input.nodes()) {
            if (const auto value = valueOf(*node))
                values.insert(*value);
        }
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const auto value = valueOf(*node);
            tally.add(*node,
                      !value              ? Grade::Unknown
                      : values.size() > 1 ? Grade::Fail
                                          : Grade::Pass,
                      value.value_or(QString()));
        }
        const bool isOn = values.size() == 1 && *values.begin() == "true"_L1;
        return tally.verdict(
            {.pass = {isOn ? QT_TR_NOOP("gossip is encrypted on every node")
                           : QT_TR_NOOP("gossip is not encrypted on any node")},
             .unknown = {QT_TR_NOOP("it is unknown whether gossip is encrypted on {nodes}")},
             .fail = {QT_TR_NOOP("gossip is encrypted on some nodes only, so they cannot talk to each other: {nodes}")},
             .needs = Needs::Token});
    }

    static Verdict readOnly(const AuditInput &input)
    {
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const auto value = input.setting(*node, "ClusterSettings.ReadOnlyConfig"_L1);
            tally.add(*node, value ? std::optional(*value == "true"_L1) : std::nullopt, Grade::Warn);
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("configuration files are read-only for the System Console")},
             .unknown = {QT_TR_NOOP("ClusterSettings.ReadOnlyConfig of {nodes} is unknown")},
             .warn = {QT_TR_NOOP("ClusterSettings.ReadOnlyConfig is off on {nodes}: unless the configuration is stored "
                                 "in the database, a change in the System Console reaches only one node's file")},
             .needs = Needs::Token});
    }

    static Verdict licence(const AuditInput &input)
    {
        const bool isClustered = std::any_of(input.nodes().begin(), input.nodes().end(), [](const TargetState *node) {
            return node->sees && node->sees->size() > 1;
        });
        Tally tally(input);
        for (const TargetState *node : input.nodes()) {
            const LicenseFact *licence = current(node->facts.license);
            std::optional<bool> isCovered;
            if (licence && !licence->isLicensed)
                isCovered = false;
            else if (licence)
                isCovered = licence->cluster;
            // Nodes that see each other are clustered now, but may not be after a restart.
            tally.add(*node, isCovered, isClustered ? Grade::Warn : Grade::Fail);
        }
        return tally.verdict(
            {.pass = {QT_TR_NOOP("the licence covers clustering")},
             .unknown = {QT_TR_NOOP("it is unknown whether the licence on {nodes} covers clustering")},
             .warn = {QT_TR_N_NOOP("the nodes form a cluster, but {nodes} reports no licence for it"),
                      "the nodes form a cluster, but {nodes} report no licence for it"},
             .fail = {QT_TR_N_NOOP("{nodes} has no licence for clustering"), "{nodes} have no licence for clustering"},
             .needs = Needs::Token});
    }

private:
    static std::set<QString> valuesOf(const AuditInput &input, QLatin1StringView key)
    {
        std::set<QString> values;
        for (const TargetState *node : input.nodes()) {
            if (const std::optional<QString> value = input.setting(*node, key))
                values.insert(*value);
        }
        return values;
    }

    /// Whether the port is open on an address that other machines can reach.
    static std::optional<bool> listens(const HostFacts &host, int port, bool isUdp)
    {
        if (std::find(host.askedPorts.begin(), host.askedPorts.end(), port) == host.askedPorts.end())
            return std::nullopt;
        return std::any_of(host.listeners.begin(), host.listeners.end(), [&](const HostListener &each) {
            return each.port == port && each.isUdp == isUdp && !each.address.startsWith("127."_L1) &&
                   each.address != "[::1]"_L1;
        });
    }
};

} // namespace

std::span<const AuditRow> clusterChecks()
{
    static constexpr AuditRow rows[] = {
        {.id = "cluster.enabled",
         .source = {docs::Availability, ClusterSection},
         .judge = ClusterChecks::enabled,
         .matters = OneAway | AddNode,
         .blocks = Upgrade | AddNode},
        {.id = "cluster.name",
         .source = {docs::Availability, ClusterSection},
         .judge = ClusterChecks::name,
         .matters = AddNode,
         .blocks = AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording", "Set ClusterSettings.ClusterName to the same value on all nodes, and restart them.")}},
        {.id = "cluster.unique_names",
         .source = {docs::Availability, "Proxy server configuration"},
         .judge = ClusterChecks::uniqueNames,
         .matters = AddNode},
        {.id = "cluster.members",
         .source = {docs::Availability, "Review cluster status"},
         .judge = ClusterChecks::members,
         .matters = OneAway | AddNode,
         .blocks = Upgrade | AddNode},
        {.id = "cluster.gossip_port",
         .source = {docs::Availability, "Network and connectivity"},
         .judge = ClusterChecks::gossipPort,
         .matters = AddNode,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording",
                                      "See on the node whether the server listens: sudo ss -Hltun 'sport = :8074'.")}},
        {.id = "cluster.gossip_state",
         .source = {docs::Availability, "Review cluster status"},
         .judge = ClusterChecks::gossipState,
         .matters = OneAway},
        {.id = "cluster.gossip_encryption",
         .source = {docs::Environment, "Enable gossip encryption"},
         .judge = ClusterChecks::encryption,
         .matters = Upgrade | AddNode,
         .blocks = Upgrade,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP("Wording", "Set ClusterSettings.EnableGossipEncryption to the same value "
                                                 "everywhere: stop all nodes first, then start them.")}},
        {.id = "cluster.read_only_config",
         .source = {docs::Availability, ClusterSection},
         .judge = ClusterChecks::readOnly,
         .matters = ConfigChange,
         .isOffline = true,
         .remedy = {QT_TRANSLATE_NOOP(
             "Wording", "Set ClusterSettings.ReadOnlyConfig to true, or store the configuration in the database.")}},
        {.id = "cluster.licence",
         .source = {docs::Availability, "High availability cluster-based deployment"},
         .judge = ClusterChecks::licence,
         .matters = Upgrade | Restart | AddNode},
    };
    return rows;
}

} // namespace rollcall
