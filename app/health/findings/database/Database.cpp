// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the database servers report.
#include "cluster/RuleSettings.h"
#include "health/findings/Rules.h"
#include "health/model/Blockages.h"
#include "health/model/ConnectionLimits.h"
#include "health/model/Databases.h"
#include "health/model/Replication.h"
#include "health/wording/Wording.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// It has the pid of no process but a client's, because scripts may end that.
Evidence evidenceOf(const Blockage &blockage)
{
    using Holder = Blockage::Holder;
    Evidence evidence{.details = {{"waitedSeconds", std::round(blockage.seconds), Details::Figure},
                                  {"waiters", blockage.waiters, Details::Figure}}};
    if (!blockage.root.database.isEmpty())
        evidence.details.set({"holderDatabase", blockage.root.database});
    switch (blockage.holder) {
    case Holder::Client:
        if (!blockage.table.isEmpty())
            evidence.details.set({"table", blockage.table});
        evidence.details.set({"transactionSeconds", blockage.root.seconds, Details::Figure});
        [[fallthrough]];
    case Holder::Prepared:
        evidence.pid = blockage.root.pid;
        evidence.details.set({"session", sessionSummary(blockage.root), Details::Figure});
        break;
    case Holder::Replay:
        evidence.details.set({"holder", u"replay"_s});
        break;
    case Holder::Background:
        evidence.details.set({"holder", u"background"_s});
        evidence.details.set({"process", sessionSummary(blockage.root)});
        break;
    case Holder::Unknown:
        evidence.details.set({"holder", u"unknown"_s});
        break;
    case Holder::SynchronousReplica:
        break;
    }
    return evidence;
}

class ServerJudge
{
public:
    ServerJudge(const RuleInput &input, Findings &findings)
        : m_input(input),
          m_findings(findings),
          m_servers(std::span(input.targets).subspan(input.file->databaseId(0).index())),
          m_areNodesFailing(std::ranges::any_of(findings.proposed, [](const ProposedFinding &each) {
              return each.finding.code == Code::ComponentFailed &&
                     each.finding.evidence->subject.component->startsWith(u"database");
          }))
    {}

    void judge()
    {
        const std::size_t before = m_findings.proposed.size();
        for (const TargetInput &server : m_servers) {
            judgeAccess(server);
            const DatabaseFact *status = statusOf(*server.facts);
            if (!status || isAlias(server))
                continue;
            const std::size_t first = m_findings.proposed.size();
            if (status->isReplica)
                judgeReplica(server, *status);
            else
                judgePrimary(server, *status);
            judgeLoad(server, *status);
            judgeBlockages(server);
            // The advice runs on the server, where a pooler's port does not lead to it.
            if (status->port > 0 && status->port != server.settings->url.port()) {
                for (std::size_t i = first; i < m_findings.proposed.size(); ++i)
                    m_findings.proposed[i].finding.evidence.edit().details.set({"serverPort", status->port});
            }
        }
        judgeRoles();
        for (ProposedFinding &each : std::span(m_findings.proposed).subspan(before)) {
            if (const QString manager = managerOf(each.finding); !manager.isEmpty())
                each.finding.evidence.edit().part.manager = manager;
        }
    }

private:
    /// A server that shows none is taken to be run like the others of its origin, or like any if it was never read.
    /// Patroni's session is missing for some seconds after it has restarted a server.
    QString managerOf(const Finding &finding) const
    {
        const auto lastRead = [](const TargetInput &server) {
            const auto &known = server.facts->database;
            return known && known->value.access == DatabaseFact::Access::Read ? &known->value : nullptr;
        };
        const DatabaseFact *own = finding.targets.empty() ? nullptr : lastRead(m_input.target(finding.targets.front()));
        QString manager = own ? own->manager : QString();
        for (const TargetInput &server : m_servers) {
            if (const DatabaseFact *other = lastRead(server);
                other && manager.isEmpty() && (!own || own->system == other->system))
                manager = other->manager;
        }
        return manager;
    }

    static QString addressOf(const TargetInput &server) { return serverAddress(*server.settings, *server.facts); }

    /// Whether an earlier entry leads to the same server, and so has its findings.
    bool isAlias(const TargetInput &server) const
    {
        return std::ranges::any_of(m_servers, [&server](const TargetInput &other) {
            return other.id < server.id && isSameServer(*other.facts, *server.facts);
        });
    }

    /// Whether replicas answer and none of them streams.
    bool areReplicasCutOff() const
    {
        bool isAny = false;
        for (const TargetInput &server : m_servers) {
            const DatabaseFact *status = statusOf(*server.facts, statusPart::Replication);
            if (status && status->isStreaming)
                return false;
            isAny = isAny || (status && status->isReplica);
        }
        return isAny;
    }

    /// Each listed server accounts for one sender: by its address, or by its position where addresses are translated.
    std::vector<DatabaseFact::Sender> unlistedReplicas(const TargetInput &primary) const
    {
        std::vector<DatabaseFact::Sender> senders = statusOf(*primary.facts)->senders;
        for (const TargetInput &server : m_servers) {
            const DatabaseFact *status = statusOf(*server.facts);
            if (senders.empty() || isAlias(server) || (status && !isPrimaryOf(*primary.facts, *server.facts)))
                continue;
            const auto nearest = std::ranges::min_element(senders, {}, [&](const DatabaseFact::Sender &sender) {
                return std::tuple(!status || sender.address != status->address, sender.address != addressOf(server),
                                  std::abs(sender.position - (status ? status->position : 0)));
            });
            if (nearest->address == addressOf(server) || (status && status->isStreaming))
                senders.erase(nearest);
        }
        return senders;
    }

    /// Whether a node has reached its database since this server stopped answering, and none has failed to.
    bool doNodesManageWithout(const TargetInput &server) const
    {
        const Reachability &reachability = server.facts->reachability;
        const TimePoint since = reachability.lastContactUtc.isValid() ? reachability.firstFailure : TimePoint::min();
        const auto isProof = [since](const Boxed<Known<HealthFact>> &health) {
            return current(health) && health->at >= since &&
                   std::ranges::any_of(health->value.components,
                                       [](const Component &part) { return part.ok && part.name == "database"_L1; });
        };
        return !m_areNodesFailing && std::ranges::any_of(m_input.targets, [&](const TargetInput &node) {
            return node.settings->isNode() && (isProof(node.facts->deepHealth) || isProof(node.facts->health));
        });
    }

    /// Whether more replicas stream from its address than the other servers account for.
    bool isStillStreaming(const TargetInput &server) const
    {
        std::ptrdiff_t unexplained = 0;
        for (const TargetInput &other : m_servers) {
            const DatabaseFact *status = isAlias(other) ? nullptr : statusOf(*other.facts);
            if (status &&
                (!server.facts->database || other.facts->database->at >= server.facts->reachability.firstFailure))
                unexplained += std::ranges::count(status->senders, addressOf(server), &DatabaseFact::Sender::address);
            if (status && status->isStreaming && addressOf(other) == addressOf(server))
                --unexplained;
        }
        return unexplained > 0;
    }

    /// Names the primary if it has taken over from this server, or if a manager would see to that.
    void addPrimary(const TargetInput &server, Evidence &evidence) const
    {
        const bool wasPrimary = server.facts->databaseTrail.wasReplica == false;
        const QString system = server.facts->database ? server.facts->database->value.system : QString();
        for (const TargetInput &other : m_servers) {
            const DatabaseFact *status = statusOf(*other.facts);
            if (!status || status->isReplica || (!system.isEmpty() && status->system != system))
                continue;
            if (wasPrimary && status->timeline > server.facts->databaseTrail.timeline)
                evidence.details.set({"tookOver", true});
            else if (wasPrimary || status->manager.isEmpty())
                continue;
            evidence.details.set({"primary", other.settings->name});
            return;
        }
    }

    void addConnections(Severity severity, const TargetInput &server, const DatabaseFact &status, Evidence evidence)
    {
        if (!status.limitedBy.isEmpty()) {
            evidence.details.set({"limitedBy", status.limitedBy});
            evidence.details.set({"limitedName", fit(limitedName(*m_input.file, status))});
        }
        m_findings.add(severity, Code::DatabaseConnections, {server.id}, evidence);
    }

    void addOutage(const TargetInput &server, Evidence evidence)
    {
        const auto isAnother = [&](const QString &role) {
            return std::ranges::any_of(m_servers, [&](const TargetInput &other) {
                return other.id != server.id && other.isLive() && databaseRole(*other.facts) == role;
            });
        };
        const bool hasPrimary = isAnother(u"primary"_s);
        const bool isSilent = !server.isLive();
        const bool isSpared = isSilent && doNodesManageWithout(server);
        // A server whose role is unknown may be the one that the nodes reach.
        const bool isOnlyFromHere =
            hasPrimary ? isSilent && isStillStreaming(server) : isSpared && !isAnother({}) && !areReplicasCutOff();
        const DatabaseTrail &trail = server.facts->databaseTrail;
        const bool wasReplica = trail.wasReplica == true && trail.positions.empty();
        const bool isMinor = isSpared || wasReplica || (hasPrimary && !m_areNodesFailing);
        if (isOnlyFromHere)
            evidence.details.set({"onlyFromHere", true});
        else
            addPrimary(server, evidence);
        m_findings.add(isOnlyFromHere ? Severity::Unknown
                       : isMinor      ? Severity::Warning
                                      : Severity::Critical,
                       Code::DatabaseUnreachable, {server.id}, evidence);
    }

    void judgeAccess(const TargetInput &server)
    {
        using Access = DatabaseFact::Access;
        const Reachability &reachability = server.facts->reachability;
        if (reachability.kind == Reachability::Kind::Down && reachability.failure != NetFailure::ProxyFailed &&
            reachability.failure != NetFailure::BadRequest)
            addOutage(server, outageEvidence(m_input, server));
        const DatabaseFact *fact = current(server.facts->database);
        if (!fact)
            return;
        const Evidence detail{.said = {.detail = Wording::plain(fact->error, 300)}};
        // A pooler says the same of a server that is down and of one that only refuses our role.
        const bool isOurLogin = fact->error.contains(u"server login has been failing") &&
                                doNodesManageWithout(server) && !areReplicasCutOff();
        if (fact->access == Access::NotReady && !isOurLogin)
            addOutage(server, detail);
        else if (fact->access == Access::Full)
            addConnections(Severity::Critical, server, *fact, Evidence{.details = {{"full", true}}});
        else if (fact->access == Access::Refused || isOurLogin)
            m_findings.add(Code::DatabaseAccess, {server.id}, detail);
        else if (fact->access == Access::NoRights && server.settings->login)
            m_findings.add(Code::DatabaseAccess, {server.id},
                           Evidence{.details = {{"user", fit(server.settings->login->user)}}});
    }

    /// `age` is the server's own estimate. It only counts for a lag from before the watch that lasted for a second
    /// reading. After an idle time it is too high for as long as the replica waits on purpose, which is `delay`.
    void judgeLag(std::vector<TargetId> targets, const ReplicaLag &lag, double age, double delay,
                  const QString &name = {})
    {
        const bool isOlder = lag.mayBeOlder && (m_input.attempts == 1 || lag.seen >= m_input.file->retryAfter);
        const double seconds = std::max(double(lag.seen.count()) / 1000, isOlder && delay == 0 ? age : 0);
        if (lag.bytes <= 0 || (seconds - delay) * 1000 <= double(m_input.rules().replicaLag.count()))
            return;
        Evidence evidence{
            .details = {{"bytes", lag.bytes, Details::Figure}, {"lagSeconds", std::ceil(seconds), Details::Figure}}};
        if (!name.isEmpty()) {
            evidence.subject.name = name;
            evidence.details.set({"unlisted", true});
        }
        m_findings.add(Code::DatabaseReplicaLag, std::move(targets), evidence);
    }

    void judgeReplica(const TargetInput &server, const DatabaseFact &status)
    {
        if (status.unread.contains(statusPart::Replication))
            return;
        if (status.isPaused)
            return m_findings.add(Code::DatabaseReplicaLag, {server.id}, Evidence{.details = {{"paused", true}}});
        if (!status.isStreaming)
            return m_findings.add(Code::DatabaseReplicaDisconnected, {server.id}, {});
        for (const TargetInput &other : m_servers) {
            if (isPrimaryOf(*other.facts, *server.facts))
                return judgeLag({server.id}, lagBehind(*other.facts, status.position, server.facts->database->at),
                                status.replayAge, status.applyDelay);
        }
        const auto isOnAnotherTimeline = [&](const TargetInput &other) {
            const DatabaseFact *primary = statusOf(*other.facts, statusPart::Replication);
            return primary && !primary->isReplica && primary->system == status.system &&
                   server.facts->database->at >= other.facts->databaseTrail.promotedAt;
        };
        if (std::ranges::any_of(m_servers, isOnAnotherTimeline))
            m_findings.add(Code::DatabaseReplicaDisconnected, {server.id}, {});
    }

    void judgePrimary(const TargetInput &server, const DatabaseFact &status)
    {
        // The setting may be that of the monitoring role alone.
        if (m_areNodesFailing && status.settings.value(u"default_transaction_read_only"_s) == "on"_L1)
            m_findings.add(Code::DatabaseReadOnly, {server.id}, {});
        if (!status.invalidIndexes.isEmpty()) {
            QJsonArray names;
            for (const QString &name : status.invalidIndexes)
                names.append(fit(name));
            m_findings.add(Code::DatabaseInvalidIndex, {server.id}, Evidence{.details = {{"indexes", names}}});
        }
        if (status.transactionAge >= 5e8)
            m_findings.add(status.transactionAge >= 1e9 ? Severity::Critical : Severity::Warning,
                           Code::DatabaseWraparound, {server.id},
                           Evidence{.details = {{"value", status.transactionAge, Details::Figure}}});
        const QStringList &delayed = m_input.file->database.delayedReplicas;
        for (const DatabaseFact::Sender &sender : unlistedReplicas(server)) {
            if (!delayed.contains(sender.address, Qt::CaseInsensitive) &&
                !delayed.contains(sender.application, Qt::CaseInsensitive))
                judgeLag({}, lagBehind(*server.facts, sender.position, server.facts->database->at), sender.seconds, 0,
                         fit(sender.address.isEmpty() ? sender.user : sender.address));
        }
    }

    void judgeLoad(const TargetInput &server, const DatabaseFact &status)
    {
        if ((status.available > 0 || !status.limitedBy.isEmpty()) && status.connections >= 0.9 * status.available) {
            const bool isFull = status.connections >= status.available;
            // On a replica that the nodes do not use, the busiest role is somebody else's.
            const bool mayBeForeign = status.isReplica && status.limitedBy == u"role" && !m_areNodesFailing;
            addConnections(isFull && !mayBeForeign ? Severity::Critical : Severity::Warning, server, status,
                           Evidence{.details = {{"connections", status.connections, Details::Figure},
                                                {"most", status.available},
                                                {"full", isFull}}});
        }
        for (const DatabaseFact::Slot &slot : status.slots) {
            // A connected replica that retains WAL is reported for its lag.
            if (!slot.isLost && (slot.bytes <= status.walLimit || (slot.isActive && !slot.isLogical)))
                continue;
            Evidence evidence{.subject = {.name = fit(slot.name)},
                              .details = {{"bytes", slot.bytes, Details::Figure}, {"invalidated", slot.isLost}}};
            if (slot.isActive && !slot.isLost)
                evidence.details.set({"active", true});
            m_findings.add(Code::DatabaseSlot, {server.id}, evidence);
        }
    }

    /// Whether the primary's own finding covers what this replica waits for, or the lock is gone since it was read.
    bool isLockKnownOnPrimary(const TargetInput &replica) const
    {
        return std::ranges::any_of(m_servers, [&](const TargetInput &other) {
            const DatabaseTrail &trail = other.facts->databaseTrail;
            return isPrimaryOf(*other.facts, *replica.facts) &&
                   (hasLastingLock(trail) || replica.facts->database->at <= trail.unlockedAt);
        });
    }

    void judgeBlockages(const TargetInput &server)
    {
        const std::vector<Blockage> &all = server.facts->databaseTrail.blockages;
        const auto longest = std::ranges::find_if(all, [&](const Blockage &each) {
            return isLasting(each) && (each.holder != Blockage::Holder::Replay || !isLockKnownOnPrimary(server));
        });
        // A cause is as severe as what follows from it.
        if (longest != all.end())
            m_findings.add(m_areNodesFailing || isHarmful(*longest) ? Severity::Critical : Severity::Warning,
                           Code::DatabaseBlocked, {server.id}, evidenceOf(*longest));
    }

    /// Whether its source is a listed server: by its address, or else because one that is cut off feeds a replica.
    bool hasListedSource(const DatabaseFact &replica) const
    {
        return std::ranges::any_of(m_servers, [&replica](const TargetInput &server) {
            const DatabaseFact *source = statusOf(*server.facts);
            return source &&
                   ((!source->isStreaming && !source->senders.empty()) ||
                    (source->port > 0 && source->port == replica.sourcePort &&
                     (replica.sourceHost == source->address || replica.sourceHost == server.settings->url.host())));
        });
    }

    /// The primary that became a replica, if all servers have shown since that none took its place. Otherwise null.
    const TargetInput *demotedPrimary() const
    {
        const auto demotedAt = [](const TargetInput &server) { return server.facts->databaseTrail.demotedAt; };
        const TargetInput &last = *std::ranges::max_element(m_servers, {}, demotedAt);
        const auto lacksPrimary = [&](const TargetInput &server) {
            const DatabaseFact *status = statusOf(*server.facts, statusPart::Replication);
            return status && status->isReplica && server.facts->database->at >= demotedAt(last) &&
                   (!status->isStreaming || hasListedSource(*status));
        };
        return demotedAt(last) > TimePoint::min() && std::ranges::all_of(m_servers, lacksPrimary) ? &last : nullptr;
    }

    void judgeRoles()
    {
        std::map<QString, std::vector<TargetId>> primaries;
        std::vector<TargetId> replicas;
        bool mayHavePrimary = false;
        for (const TargetInput &server : m_servers) {
            const DatabaseFact *status = statusOf(*server.facts);
            if (status && !isAlias(server) && (status->isReplica || !status->unread.contains(statusPart::Origin)))
                (status->isReplica ? replicas : primaries[status->system]).push_back(server.id);
            mayHavePrimary = mayHavePrimary || (status ? !status->isReplica
                                                       : server.facts->reachability.kind != Reachability::Kind::Down);
        }
        if (const TargetInput *demoted = demotedPrimary())
            m_findings.add(Code::DatabaseNoPrimary, replicas,
                           Evidence{.details = {{"demoted", demoted->settings->name}}});
        else if (!mayHavePrimary && !replicas.empty() && m_areNodesFailing)
            m_findings.add(Code::DatabaseNoPrimary, replicas, {});
        for (const auto &[system, ids] : primaries) {
            const auto factsOf = [this](TargetId id) -> const TargetFacts & { return *m_input.target(id).facts; };
            const TargetId newest =
                std::ranges::max(ids, {}, [&](TargetId id) { return statusOf(factsOf(id))->timeline; });
            // An answer from before the other's promotion, restart or move is outdated.
            const auto isSince = [&](TargetId id, TargetId other) {
                const DatabaseTrail &trail = factsOf(other).databaseTrail;
                return factsOf(id).database->at >= std::max(trail.promotedAt, trail.replacedAt);
            };
            const auto isRival = [&](TargetId id) {
                return id != newest && isSince(id, newest) && isSince(newest, id);
            };
            if (std::ranges::any_of(ids, isRival))
                m_findings.add(Code::DatabaseTwoPrimaries, ids,
                               Evidence{.details = {{"newest", m_input.file->targetName(newest)}}}, system);
        }
    }

    const RuleInput &m_input;
    Findings &m_findings;
    std::span<const TargetInput> m_servers;
    bool m_areNodesFailing;
};

void ruleDatabaseServers(const RuleInput &input, Findings &findings)
{
    if (!input.file->database.servers.empty())
        ServerJudge(input, findings).judge();
}

} // namespace

std::span<const Rule> databaseRules()
{
    static constexpr Rule rules[] = {ruleDatabaseServers};
    return rules;
}

} // namespace rollcall
