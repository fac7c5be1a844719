// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/panels/ProblemValues.h"
#include "cluster/Roles.h"
#include "health/model/Databases.h"
#include "health/tracking/BeliefBlocks.h"
#include "health/wording/Phrases.h"
#include "ui/models/Words.h"
#include "ui/models/board/TileContent.h"
#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The last answer to the probe that the finding names, or else to the health check.
QString answerOn(const Finding &cause, const TargetFacts &facts)
{
    const QString named = cause.evidence->answer.probes->value(0);
    for (const auto &[id, outcome] : facts.outcomes) {
        const auto spec = facts.specs.find(id);
        if (named.isEmpty() ? spec == facts.specs.end() || !spec->second->isPrimary : id != named)
            continue;
        return outcome.status > 0 ? u"%1 (HTTP %2)"_s.arg(words::outcome(outcome)).arg(outcome.status)
                                  : words::outcome(outcome);
    }
    return {};
}

/// `groups` lists the names of nodes under each value.
QString groupOf(const Evidence::Compared::Groups &groups, const TargetState &node)
{
    for (auto group = groups.begin(); group != groups.end(); ++group) {
        if (group->contains(node.settings.name))
            return group.key();
    }
    return {};
}

} // namespace

QString ProblemValues::component(const Finding &cause, const TargetFacts &facts)
{
    const HealthFact *health = current(facts.deepHealth);
    if (!health) {
        const auto outcome = facts.deepHealth ? facts.outcomes.find(facts.deepHealth->probe) : facts.outcomes.end();
        return outcome == facts.outcomes.end() ? QString() : words::outcome(outcome->second);
    }
    const auto found = std::ranges::find(health->components, *cause.evidence->subject.component, &Component::name);
    if (found == health->components.end())
        return {};
    return (found->ok ? tr("%1 works") : tr("%1 fails")).arg(found->name);
}

QString ProblemValues::connections(const ClusterState &state, const TargetState &node)
{
    const auto proxy =
        std::ranges::find_if(state.targets, [](const auto &each) { return each->httpShare.has_value(); });
    if (proxy == state.targets.end() || !node.settings.isNode())
        return {};
    const ProxyShare share = (*proxy)->httpShare.value_or(ProxyShare());
    const auto own = std::ranges::find(share.nodes, node.id, &std::pair<TargetId, int>::first);
    return tr("%1 of %2 connections").arg(own == share.nodes.end() ? 0 : own->second).arg(share.connections);
}

QString ProblemValues::deliveries(const TargetFacts &facts)
{
    const DeliveryFact *fact = current(facts.delivery);
    if (!fact || fact->deliveries.empty())
        return {};
    const Delivery &worst = *std::ranges::max_element(
        fact->deliveries, {}, [](const Delivery &each) { return std::pair(each.lostInARow, each.latency); });
    return worst.lostInARow == 0 && worst.latency
               ? tr("From %1: %2").arg(worst.from, words::latency(*worst.latency))
               : tr("From %3: %1 of %2 lost").arg(worst.lost).arg(worst.sent).arg(worst.from);
}

QString ProblemValues::peersSeen(const ClusterState &state, const Finding &cause, const TargetState &node)
{
    if (const auto asked = node.facts.outcomes.find(u"gossip"_s); familyOf(cause.code) == Family::Gossip &&
                                                                  asked != node.facts.outcomes.end() &&
                                                                  asked->second.kind == Outcome::Kind::Failed)
        return tr("Gossip port: %1").arg(words::outcome(asked->second));
    std::vector<TargetId> missed;
    std::vector<TargetId> suspected;
    bool isKnown = false;
    for (const TargetStatePtr &peer : state.targets) {
        if (peer->id == node.id || !peer->settings.isNode() || peer->settings.product != node.settings.product)
            continue;
        const std::optional<Belief> worst = beliefOf(node, peer->id);
        isKnown = isKnown || worst;
        if (worst && worst != Belief::Seen)
            (worst == Belief::Suspected ? suspected : missed).push_back(peer->id);
    }
    const Phrases phrases(words::wording().language(), state.file.get());
    if (!missed.empty())
        return tr("Does not see %1").arg(phrases.names(missed, 3));
    if (!suspected.empty())
        return tr("Suspects %1").arg(phrases.names(suspected, 3));
    return isKnown ? tr("Sees all other nodes") : QString();
}

QString ProblemValues::valueOn(const ClusterState &state, const Finding &cause, const TargetState &target)
{
    switch (cause.code) {
    case Code::VersionMismatch:
        return target.version.value_or(QString());
    case Code::SchemaMismatch:
        return target.schemaVersion.value_or(QString());
    case Code::ConfigMismatch:
        return target.configHash ? tr("Checksum %1").arg(target.configHash->left(8)) : QString();
    case Code::SettingMismatch:
        return groupOf(*cause.evidence->compared.values, target);
    case Code::PluginMismatch:
        if (cause.evidence->compared.missing->contains(target.settings.name))
            return tr("Not installed");
        return cause.evidence->compared.installed->contains(target.settings.name)
                   ? tr("Installed")
                   : groupOf(*cause.evidence->compared.versions, target);
    case Code::ProxyStranger:
        return target.settings.isProxy ? *cause.evidence->version : target.version.value_or(QString());
    case Code::ClockSkew:
        return target.clockOffset ? words::offset(*target.clockOffset) : QString();
    case Code::AnswerSlow:
        return target.latencyMs ? words::latency(*target.latencyMs) : QString();
    case Code::GoroutinesRising:
    case Code::GoroutinesAbovePeers:
    case Code::NodeGoroutinesOverThreshold:
        return words::load(target);
    case Code::ComponentFailed:
        return component(cause, target.facts);
    case Code::ProxyNodeNotReached:
        return connections(state, target);
    case Code::DeliveryFailed:
    case Code::DeliverySlow:
        return deliveries(target.facts);
    case Code::NodeWebsocketRefused:
    case Code::ProxyWebsocketRefused:
        if (const WebsocketFact *socket = current(target.facts.websocket))
            return socket->isRefused ? tr("WebSocket refused") : tr("WebSocket opened");
        return {};
    case Code::DatabaseUnreachable:
    case Code::DatabaseReplicaLag:
    case Code::DatabaseNoPrimary:
    case Code::DatabaseTwoPrimaries:
        return statusOf(target.facts) ? TileContent::make(state, target, false, state.at).shortProduct
                                      : answerOn(cause, target.facts);
    case Code::NodeUnreachable: // the tiles show who answers
        return {};
    case Code::ProxyUnreachable:
    case Code::ProxyError:
        return answerOn(cause, target.facts);
    default:
        if (familyOf(cause.code) == Family::Membership || familyOf(cause.code) == Family::Gossip)
            return peersSeen(state, cause, target);
        return familyOf(cause.code) == Family::Access || familyOf(cause.code) == Family::Answers
                   ? answerOn(cause, target.facts)
                   : QString();
    }
}

CardLines ProblemValues::of(const ClusterState &state, const Problem &problem)
{
    CardLines rows;
    const auto add = [&](const TargetState &target, Tone tone) {
        if (const QString value = valueOn(state, problem.cause(), target); !value.isEmpty())
            rows.push_back({.kind = CardLine::Kind::Pair,
                            .text = Wording::plain(value),
                            .lead = Wording::plain(state.file->targetName(target.id), 64),
                            .tone = tone});
    };
    constexpr std::size_t MostRows = 3;
    for (const TargetId id : problem.affected()) {
        if (rows.size() < MostRows && id.index() < state.targets.size())
            add(state.target(id), Tone::Warning);
    }
    if (rows.empty())
        return {};
    const std::size_t wanted = std::max(MostRows, rows.size() + 1);
    const TargetSettings &blamed = state.target(problem.affected().front()).settings;
    for (const TargetStatePtr &peer : state.targets) {
        const bool isPeer = blamed.isDatabase ? peer->settings.isDatabase
                                              : (blamed.isNode() ? arePeers(peer->settings, blamed)
                                                                 : servesUsers(peer->settings) &&
                                                                       peer->settings.product == blamed.product);
        if (rows.size() < wanted && isPeer && !std::ranges::binary_search(problem.affected(), peer->id))
            add(*peer, Tone::Neutral);
    }
    // Equal values show nothing: a fault that comes and goes may have spared the last answer.
    const bool areEqual = std::ranges::count(rows, rows.front().text, &CardLine::text) == std::ssize(rows);
    return areEqual && rows.back().tone == Tone::Neutral ? CardLines() : rows;
}

} // namespace rollcall
