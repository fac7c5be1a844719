// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What several nodes have to agree on: who is a member, which configuration, which migrations.
#include "guide/gates/Judging.h"
#include "guide/gates/OwnSettings.h"
#include "health/model/RestartRisk.h"
#include "health/tracking/MemberMatcher.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <algorithm>
#include <set>

namespace rollcall::gates {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Verdict = GateResult::Verdict;

namespace {

/// Whether a node had all the time it takes to say something that it does not say: it is not allowed to be told, or
/// this version does not know the question.
bool isPatienceOver(const Judging &judging, const TargetState &node)
{
    if (!node.facts.reachability.isLive()) // a person cannot see more of a server that is down
        return false;
    if (!node.settings.token && !node.settings.login)
        return true;
    constexpr Milliseconds Patience = 3min;
    TimePoint begun = node.facts.reachability.answersSince;
    if (judging.context.since)
        begun = std::max(begun, *judging.context.since);
    return judging.state.at - begun > std::max<Milliseconds>(Patience, 3 * node.settings.interval);
}

/// Whom the node lists by now; its API's word before that of its gossip.
const BeliefRow *rowOf(const Judging &judging, const TargetState &node)
{
    for (const std::optional<BeliefRow> *row : {&node.listed, &node.held}) {
        if (*row && (*row)->isCurrent && judging.counts(node, (*row)->at))
            return &**row;
    }
    return nullptr;
}

/// Whether the viewer lists the node with empty fields, because it could not ask it over the cluster.
bool isUnasked(const Judging &judging, const TargetState &viewer, const TargetState &node)
{
    const Known<MembershipFact> *list = judging.fresh(viewer, viewer.facts.membership);
    return list && std::ranges::any_of(list->value.members, [&node](const Member &row) {
               // Without an id and an address of its own, the node may be any of the rows.
               const bool mayBeNode = node.clusterId == row.id ||
                                      (node.gossipAddress == row.address && node.gossipPort == row.port) ||
                                      !node.gossipAddress;
               return isConnected(row) && !row.isComplete() && mayBeNode;
           });
}

/// A node without peers lists no members, and so reports no configuration either.
bool listsNobody(const Known<MembershipFact> *list)
{
    return list && std::ranges::none_of(list->value.members, isConnected);
}

NodeResult withoutList(const Judging &judging, const TargetState &asked)
{
    return {Verdict::Unknown,
            QT_TRANSLATE_NOOP("Wording", "{peer} has not reported its member list since."),
            nullptr,
            {{u"peer"_s, nameOf(asked)}},
            {},
            isPatienceOver(judging, asked)};
}

/// The first one that is started has nobody to be seen by, as long as the others are really stopped.
NodeResult withoutPeers(const Judging &judging, const TargetState &node)
{
    if (!node.facts.reachability.isLive())
        return {Verdict::NotYet, QT_TRANSLATE_N_NOOP("Wording", "{nodes} does not answer."), "{nodes} do not answer."};
    std::optional<TimePoint> oldest;
    for (const TargetStatePtr &target : judging.state.targets) {
        if (target.get() == &node || !target->settings.isNode() || target->settings.product != node.settings.product)
            continue;
        const NodeResult other = stopped(judging, *target);
        if (other.verdict != Verdict::Holds)
            return {Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "No other node answers.")};
        oldest = std::min(oldest.value_or(*other.at), *other.at);
    }
    return {Verdict::Holds,
            QT_TRANSLATE_NOOP("Wording", "No other node runs that could see {nodes}."),
            nullptr,
            {},
            oldest};
}

/// Absent if the nodes, which are of one version, agree as far as can be seen. `areSecretsOpen` is set if their
/// hashes differ without proving a difference.
std::optional<GateResult> disagreementOf(const std::vector<const TargetState *> &nodes, TimePoint at,
                                         bool &areSecretsOpen)
{
    std::vector<NodeConfig> configs;
    configs.reserve(nodes.size());
    for (const TargetState *node : nodes)
        configs.push_back(nodeConfigOf(*node));
    const ConfigDifference difference = compareNodeConfigs(configs);
    const bool isRead = !difference.variants.contains(0);
    const bool mayHashesDiffer =
        isRead && (listsHashOfStart(*nodes.front()->version) || !difference.ownInHash.isEmpty());
    for (std::size_t i = 1; i < nodes.size(); ++i) {
        const bool isOtherHash =
            configs[i].hash != configs[0].hash && !configs[i].hash.isEmpty() && !configs[0].hash.isEmpty();
        areSecretsOpen = areSecretsOpen || isOtherHash;
        const bool isOtherVariant = difference.variants[qsizetype(i)] > 1;
        const std::size_t one = isOtherVariant ? std::size_t(difference.variants.indexOf(1)) : 0;
        if (isOtherVariant || (isOtherHash && !mayHashesDiffer))
            return result(Verdict::NotYet,
                          QT_TRANSLATE_NOOP("Wording", "{one} and {other} run the same version with different "
                                                       "configurations."),
                          {{u"one"_s, nameOf(*nodes[one])}, {u"other"_s, nameOf(*nodes[i])}}, at);
    }
    return std::nullopt;
}

QString listed(const std::set<int> &numbers)
{
    constexpr int Most = 5;
    QStringList texts;
    for (const int number : numbers) {
        if (texts.size() == Most)
            return texts.join(u", "_s) + u", …"_s;
        texts.append(QString::number(number));
    }
    return texts.join(u", "_s);
}

} // namespace

NodeResult inCluster(const Judging &judging, const TargetState &node)
{
    const std::vector<const TargetState *> peers = judging.livePeers(node);
    if (peers.empty())
        return withoutPeers(judging, node);
    const BeliefRow *own = rowOf(judging, node);
    if (!own)
        return withoutList(judging, node);
    TimePoint oldest = own->at;
    for (const TargetState *peer : peers) {
        const BeliefRow *row = rowOf(judging, *peer);
        if (!row)
            return withoutList(judging, *peer);
        oldest = std::min(oldest, row->at);
        const bool isSeen = row->belief(node.id) == Belief::Seen;
        if (isSeen && own->belief(peer->id) == Belief::Seen) {
            if (!isUnasked(judging, *peer, node) && !isUnasked(judging, node, *peer))
                continue;
            return {Verdict::NotYet,
                    QT_TRANSLATE_NOOP("Wording", "{nodes} and {peer} list each other, but a request between them "
                                                 "over the cluster failed."),
                    nullptr,
                    {{u"peer"_s, nameOf(*peer)}},
                    row->at};
        }
        // Inner addresses, of containers for instance, can hide who is who.
        const bool isAnonymous = isSeen ? !own->strangers.empty() : !row->strangers.empty();
        if (isAnonymous)
            return {
                Verdict::Unknown,
                QT_TRANSLATE_NOOP("Wording", "The member lists name addresses that cannot be matched with {nodes}."),
                nullptr,
                {},
                oldest,
                true};
        return {Verdict::NotYet,
                isSeen ? QT_TRANSLATE_N_NOOP("Wording", "{nodes} does not see {peer} yet.")
                       : QT_TRANSLATE_NOOP("Wording", "{peer} does not see {nodes} yet."),
                isSeen ? "{nodes} do not see {peer} yet." : nullptr,
                {{u"peer"_s, nameOf(*peer)}},
                row->at};
    }
    return {Verdict::Holds,
            QT_TRANSLATE_N_NOOP("Wording", "{nodes} sees every other node, and each of them sees it."),
            "{nodes} see every other node, and each of them sees them.",
            {},
            oldest};
}

NodeResult leftCluster(const Judging &judging, const TargetState &node)
{
    const std::vector<const TargetState *> peers = judging.livePeers(node);
    if (peers.empty())
        return {Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "No other node answers.")};
    std::optional<TimePoint> oldest;
    for (const TargetState *peer : peers) {
        const BeliefRow *row = rowOf(judging, *peer);
        if (!row)
            return withoutList(judging, *peer);
        oldest = std::min(oldest.value_or(row->at), row->at);
        if (isMemberBelief(row->belief(node.id)))
            return {Verdict::NotYet,
                    QT_TRANSLATE_NOOP("Wording", "{peer} still lists {nodes}."),
                    nullptr,
                    {{u"peer"_s, nameOf(*peer)}},
                    row->at};
    }
    return {Verdict::Holds,
            QT_TRANSLATE_N_NOOP("Wording", "No other node lists {nodes} any more."),
            "No other node lists {nodes} any more.",
            {},
            oldest};
}

QString digestOf(const ConfigFact &config)
{
    QCryptographicHash hash(QCryptographicHash::Sha256);
    for (const QByteArray &digest : config.digests)
        hash.addData(digest);
    return QString::fromLatin1(hash.result().left(8).toHex());
}

/// Absent if the values that were named do not settle it.
static std::optional<NodeResult> hasWantedSettings(const GateContext &context, const Known<ConfigFact> &config)
{
    const QStringList read = config.value.values.keys();
    // Mattermost adds a slash to the folder of uploads, and takes it from the site's address.
    const auto bare = [](const QString &text) { return text.endsWith(u'/') ? text.chopped(1) : text; };
    bool areAllSeen = context.wantsNothingElse;
    for (const auto &[key, value] : context.wantedSettings.asKeyValueRange()) {
        const auto own = std::ranges::find_if(
            read, [&key](const QString &each) { return each.compare(key, Qt::CaseInsensitive) == 0; });
        if (own == read.end() || config.value.unreadable.contains(*own))
            areAllSeen = false;
        else if (bare(config.value.values[*own]) != bare(value))
            return NodeResult{Verdict::NotYet,
                              QT_TRANSLATE_NOOP("Wording", "On {nodes}, {setting} is not “{value}” yet."),
                              nullptr,
                              {{u"setting"_s, key}, {u"value"_s, value}},
                              config.at};
    }
    if (!areAllSeen)
        return std::nullopt;
    return NodeResult{Verdict::Holds,
                      QT_TRANSLATE_NOOP("Wording", "The wanted values are in force on {nodes}."),
                      nullptr,
                      {},
                      config.at};
}

NodeResult configurationChanged(const Judging &judging, const TargetState &node)
{
    const Known<MembershipFact> *list = judging.fresh(node, node.facts.membership);
    const NodeBefore *before = nullptr;
    if (judging.context.before) {
        const auto found = judging.context.before->find(nameOf(node));
        before = found == judging.context.before->end() ? nullptr : &found->second;
    }
    const Known<ConfigFact> *config = judging.fresh(node, node.facts.config);
    const bool wantsValues = !judging.context.wantedSettings.isEmpty() && node.facts.config;
    if (const auto settled = wantsValues && config ? hasWantedSettings(judging.context, *config) : std::nullopt)
        return *settled;
    const bool hasDigests = before && !before->configDigest.isEmpty();
    // A hash does not tell which values there are.
    const bool hasHashes =
        list && node.configHash && before && !before->configHash.isEmpty() && (config || !wantsValues);
    // Without a digest from before, only a hash can tell. Waiting brings none from before, nor one from a node alone.
    const bool isHopeless = !hasDigests && (!before || before->configHash.isEmpty() ||
                                            (listsNobody(list) && judging.livePeers(node).empty()));
    if (!hasHashes && !(hasDigests && config))
        return {Verdict::Unknown,
                QT_TRANSLATE_N_NOOP("Wording", "The configuration of {nodes} cannot be compared with the one before."),
                "The configurations of {nodes} cannot be compared with those before.",
                {},
                {},
                (isHopeless && node.facts.reachability.isLive()) || isPatienceOver(judging, node)};
    const TimePoint at = hasDigests && config ? config->at : list->at;
    const auto wasOf = [&judging](const TargetState &each) {
        const auto was = judging.context.before->find(nameOf(each));
        return was == judging.context.before->end() ? NodeBefore() : was->second;
    };
    const auto hasOtherSettings = [&](const TargetState &each) {
        const Known<ConfigFact> *read = judging.fresh(each, each.facts.config);
        const QString digest = wasOf(each).configDigest;
        return read && !digest.isEmpty() && digestOf(read->value) != digest;
    };
    const auto hasOtherHash = [&](const TargetState &each) {
        const QString hash = wasOf(each).configHash;
        return !hash.isEmpty() && each.configHash.value_or(hash) != hash;
    };
    const bool isChanged = hasOtherSettings(node) || (hasHashes && hasOtherHash(node));
    for (const TargetState *peer : isChanged ? std::vector<const TargetState *>() : judging.livePeers(node)) {
        const bool isByHash = hasHashes && peer->configHash == node.configHash && hasOtherHash(*peer);
        if (isByHash || (config && hasOtherSettings(*peer) && haveEqualSettings(node, *peer)))
            return {Verdict::Holds,
                    QT_TRANSLATE_NOOP("Wording", "{peer} has changed to the configuration that {nodes} had already."),
                    nullptr,
                    {{u"peer"_s, nameOf(*peer)}},
                    at};
    }
    return !isChanged ? NodeResult{Verdict::NotYet,
                                   QT_TRANSLATE_N_NOOP("Wording", "{nodes} still has the old configuration."),
                                   "{nodes} still have the old configuration.",
                                   {},
                                   at}
                      : NodeResult{Verdict::Holds,
                                   QT_TRANSLATE_N_NOOP("Wording", "{nodes} has another configuration than before."),
                                   "{nodes} have another configuration than before.",
                                   {},
                                   at};
}

GateResult sameConfiguration(const Judging &judging)
{
    // Between versions it differs by itself: new settings have defaults.
    std::map<QString, std::vector<const TargetState *>> versions;
    std::optional<TimePoint> oldest;
    const TargetState *untold = nullptr;
    for (const TargetState *node : judging.nodes) {
        if (!node)
            return judging.eachNode(configurationChanged); // says which one is missing
        const Known<MembershipFact> *list = judging.fresh(*node, node->facts.membership);
        const Known<ConfigFact> *config = judging.fresh(*node, node->facts.config);
        if (!node->facts.reachability.isLive()) {
            untold = node;
            continue;
        }
        if (judging.nodes.size() == 1 && listsNobody(list) && judging.livePeers(*node).empty())
            return result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "No other node answers."), {}, list->at);
        // The hash only stands in for settings that cannot be read.
        const auto asked = node->facts.outcomes.find(u"config"_s);
        const bool isShown = node->facts.config && (asked == node->facts.outcomes.end() || asked->second.answered() ||
                                                    asked->second.kind == Outcome::Kind::Failed);
        const bool isTold = isShown ? config != nullptr : list && node->configHash;
        if (!isTold || !node->version) {
            untold = untold ? untold : node;
            continue;
        }
        const TimePoint at = config ? config->at : list->at;
        oldest = std::min(oldest.value_or(at), at);
        versions[*node->version].push_back(node);
    }
    bool areSecretsOpen = false;
    for (const auto &[version, nodes] : versions) {
        if (const std::optional<GateResult> disagreement = disagreementOf(nodes, *oldest, areSecretsOpen))
            return *disagreement;
    }
    if (untold)
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "{node} has not reported its configuration yet."),
                      {{u"node"_s, nameOf(*untold)}}, {}, isPatienceOver(judging, *untold));
    if (versions.empty())
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "None of the nodes answers."));
    return result(
        Verdict::Holds,
        areSecretsOpen
            ? QT_TRANSLATE_NOOP("Wording", "The readable settings are equal, apart from each node's own "
                                           "addresses and folders. Secrets cannot be compared.")
            : QT_TRANSLATE_NOOP("Wording", "Checked {nodes}: the configuration does not differ within a version."),
        {{u"nodes"_s, namesValue(judging.gate.nodes)}}, oldest);
}

GateResult safeToStart(const Judging &judging)
{
    const RestartRisk &risk = RestartRisk::of(judging.state.file->product);
    bool isKnown = false;
    for (const TargetStatePtr &target : judging.state.targets) {
        const std::optional<bool> isPending = risk.isMigrationPending(target->facts);
        if (isPending == true)
            return result(Verdict::NotYet, risk.instead.front().constData());
        isKnown = isKnown || (isPending.has_value() && std::ranges::count(judging.nodes, target.get()) > 0);
    }
    if (isKnown)
        return result(Verdict::Holds,
                      QT_TRANSLATE_NOOP("Wording", "The last health check showed no pending migration."));
    GateResult unknown = result(
        Verdict::Unknown,
        QT_TRANSLATE_NOOP("Wording",
                          "It is unknown whether a migration is pending. If one is, a start empties the database."));
    unknown.isForPerson = unknown.isDoubtful = true;
    return unknown;
}

GateResult migrations(const Judging &judging)
{
    std::set<int> before;
    if (judging.context.before) {
        for (const auto &[name, node] : *judging.context.before)
            before.insert(node.migrations.begin(), node.migrations.end());
    }
    const TargetState *first = nullptr;
    std::optional<TimePoint> oldest;
    for (const TargetState *node : judging.nodes) {
        if (!node)
            return judging.eachNode(configurationChanged); // says which one is missing
        const Known<SchemaFact> *schema = judging.fresh(*node, node->facts.schema);
        if (!schema || schema->value.migrations.empty())
            return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "{node} has not reported its migrations yet."),
                          {{u"node"_s, nameOf(*node)}}, {}, isPatienceOver(judging, *node));
        const std::vector<int> &now = schema->value.migrations;
        std::set<int> missing;
        std::set_difference(before.begin(), before.end(), now.begin(), now.end(),
                            std::inserter(missing, missing.end()));
        if (!missing.empty())
            return result(Verdict::NotYet,
                          QT_TRANSLATE_NOOP("Wording", "Migrations that were applied before are missing on {node}: "
                                                       "{numbers}."),
                          {{u"node"_s, nameOf(*node)}, {u"numbers"_s, listed(missing)}}, schema->at);
        if (first && current(first->facts.schema)->migrations != now)
            return result(Verdict::NotYet,
                          QT_TRANSLATE_NOOP("Wording", "{one} and {other} report different migrations."),
                          {{u"one"_s, nameOf(*first)}, {u"other"_s, nameOf(*node)}}, schema->at);
        first = first ? first : node;
        oldest = std::min(oldest.value_or(schema->at), schema->at);
    }
    if (!first)
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "No node is named."));
    const std::set<int> all(current(first->facts.schema)->migrations.begin(),
                            current(first->facts.schema)->migrations.end());
    const auto added = std::count_if(all.begin(), all.end(), [&](int number) { return !before.contains(number); });
    if (before.empty())
        return result(Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "Applied migrations: {count}."),
                      {{u"count"_s, static_cast<qint64>(all.size())}}, oldest);
    return result(Verdict::Holds,
                  QT_TRANSLATE_NOOP("Wording", "All migrations from before are there. New ones: {added}."),
                  {{u"added"_s, static_cast<qint64>(added)}}, oldest);
}

} // namespace rollcall::gates
