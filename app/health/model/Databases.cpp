// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Databases.h"

#include "base/PlainText.h"
#include "health/model/Blockages.h"
#include "health/model/Replication.h"

#include <QLocale>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Notes restarts and promotions. A reader endpoint that falls back to the primary was not promoted; a writer endpoint
/// that moves on to a newer primary was.
void followServer(TargetFacts &facts, const DatabaseFact &next, TimePoint at)
{
    DatabaseTrail &trail = facts.databaseTrail;
    const bool isNewer = trail.timeline > 0 && (next.timeline == 0 || next.timeline > trail.timeline);
    const bool wasInRecovery = trail.wasReplica == true && trail.positions.empty();
    const bool isPromoted = !next.isReplica && (isAnotherServer(facts, next) ? isNewer : wasInRecovery);
    if (isPromoted)
        trail.promotedAt = at;
    if (!next.isReplica || next.isStreaming)
        trail.demotedAt = TimePoint::min();
    else if (trail.wasReplica == false && !isAnotherServer(facts, next))
        trail.demotedAt = at;
    trail.wasReplica = next.isReplica || (trail.wasReplica == true && !isPromoted);
    if (trail.wasReplica == false)
        trail.timeline = std::max(next.timeline, 1);
    if (trail.started != 0 && trail.started != next.started) {
        trail.replacedAt = at;
        trail.blockages.clear();
    }
    trail.started = next.started;
    trail.address = next.address;
}

} // namespace

const DatabaseFact *statusOf(const TargetFacts &server)
{
    const DatabaseFact *fact = current(server.database);
    return fact && fact->access == DatabaseFact::Access::Read ? fact : nullptr;
}

const DatabaseFact *statusOf(const TargetFacts &server, QLatin1StringView part)
{
    const DatabaseFact *status = statusOf(server);
    return status && !status->unread.contains(part) ? status : nullptr;
}

bool offersShell(const QString &manager)
{
    return manager.isEmpty() || manager == "Patroni"_L1;
}

const DatabaseFact *failoverStatusOf(const TargetFacts &server)
{
    return statusOf(server, statusPart::Origin) && statusOf(server, statusPart::Connections)
               ? statusOf(server, statusPart::Replication)
               : nullptr;
}

bool isSameServer(const TargetFacts &one, const TargetFacts &other)
{
    const DatabaseFact *a = statusOf(one);
    const DatabaseFact *b = statusOf(other);
    return a && b && a->started > 0 && a->started == b->started && a->system == b->system &&
           a->isReplica == b->isReplica;
}

std::span<const TargetStatePtr> databasesOf(const ClusterState &state)
{
    return std::span(state.targets).subspan(std::min(state.file->databaseId(0).index(), state.targets.size()));
}

const TargetState *databaseNamed(const ClusterState &state, const QString &name)
{
    for (const TargetStatePtr &server : databasesOf(state)) {
        if (server->settings.name == name)
            return server.get();
    }
    return nullptr;
}

const TargetState *primaryOf(const ClusterState &state)
{
    for (const TargetStatePtr &server : databasesOf(state)) {
        if (const DatabaseFact *status = statusOf(server->facts); status && !status->isReplica)
            return server.get();
    }
    return nullptr;
}

QString databaseRole(const TargetFacts &server)
{
    const DatabaseFact *status = statusOf(server);
    return !status ? QString() : status->isReplica ? u"replica"_s : u"primary"_s;
}

bool isPrimaryOf(const TargetFacts &primary, const TargetFacts &replica)
{
    const DatabaseFact *from = statusOf(primary, statusPart::Replication);
    const DatabaseFact *to = statusOf(replica, statusPart::Replication);
    // A replica's timeline is only known while it receives.
    return from && to && !from->isReplica && to->isReplica && from->system == to->system &&
           (!to->isStreaming || to->timeline == 0 || to->timeline == from->timeline);
}

ReplicaLag lagBehind(const TargetFacts &primary, double position, TimePoint at)
{
    ReplicaLag lag;
    bool isFirst = true;
    for (const auto &[seenAt, written] : primary.databaseTrail.positions) {
        if (written > position && (isFirst || seenAt <= at)) {
            lag.bytes = written - position;
            lag.seen = std::max(lag.seen, std::chrono::duration_cast<Milliseconds>(at - seenAt));
            lag.mayBeOlder = lag.mayBeOlder || isFirst;
        }
        isFirst = false;
    }
    return lag;
}

DatabaseFact::Session rootBlocker(const DatabaseFact &server, const DatabaseFact::Wait &wait)
{
    std::set<int> seen{wait.pid};
    std::optional<DatabaseFact::Session> root;
    // A prepared transaction has the pid 0, and never ends by itself.
    const auto weight = [](const DatabaseFact::Session &session) {
        return std::tuple(session.pid == 0, !session.isWaiting, session.seconds, -qint64(session.pid));
    };
    const auto sessionOf = [&server](int pid) {
        const auto found = std::ranges::find(server.sessions, pid, &DatabaseFact::Session::pid);
        return found == server.sessions.end() ? DatabaseFact::Session{pid} : *found;
    };
    for (std::vector<int> ahead = wait.blockers; !ahead.empty();) {
        const int pid = ahead.back();
        ahead.pop_back();
        if (!seen.insert(pid).second)
            continue;
        const auto next = std::ranges::find(server.waits, pid, &DatabaseFact::Wait::pid);
        if (next != server.waits.end() && !next->blockers.empty())
            ahead.insert(ahead.end(), next->blockers.begin(), next->blockers.end());
        else if (DatabaseFact::Session end = sessionOf(pid); !root || weight(end) > weight(*root))
            root = std::move(end);
    }
    return root.value_or(sessionOf(wait.pid)); // a commit waits for no session, and a deadlock has no root
}

QString sessionSummary(const DatabaseFact::Session &session)
{
    const QString database = session.database.isEmpty() ? QString() : u"database %1"_s.arg(session.database);
    QStringList parts{session.process, session.user,
                      database,        session.application,
                      session.address, session.state == "active"_L1 ? session.statement : session.state};
    parts.removeAll(QString());
    return session.pid == 0 ? u"PREPARE TRANSACTION"_s : parts.isEmpty() ? u"?"_s : plainText(parts.join(u", "_s), 200);
}

QString byteSize(double bytes)
{
    const auto whole = qint64(std::clamp(bytes, 0.0, 1e18));
    return whole < 1024
               ? u"%1 B"_s.arg(whole)
               : QLocale::c().formattedDataSize(whole, whole < (1 << 30) ? 0 : 1, QLocale::DataSizeTraditionalFormat);
}

void extendTrail(TargetFacts &facts, const DatabaseFact &next, TimePoint at)
{
    constexpr std::size_t MostPositions = 256;
    if (next.access != DatabaseFact::Access::Read)
        return;
    DatabaseTrail &trail = facts.databaseTrail;
    followServer(facts, next, at);
    extendBlockages(trail, next, at);
    auto &positions = trail.positions;
    if (next.isReplica || (!positions.empty() && next.position < positions.back().second))
        positions.clear();
    if (!next.isReplica && (positions.empty() || next.position > positions.back().second))
        positions.emplace_back(at, next.position);
    if (positions.size() > MostPositions) {
        // Thins them out in proportion to their age, so that a lag of a day is known as well as one of a minute.
        const auto gap = [&](std::size_t i) {
            return double((positions[i + 1].first - positions[i - 1].first).count()) /
                   double((at - positions[i].first + 1s).count());
        };
        std::size_t densest = 1;
        for (std::size_t i = 2; i < MostPositions; ++i)
            densest = gap(i) < gap(densest) ? i : densest;
        positions.erase(positions.begin() + std::ptrdiff_t(densest));
    }
    const std::optional<double> lock = facts.database ? facts.database->value.lockExpires : std::nullopt;
    if (lock != next.lockExpires) {
        trail.lockSince = at;
        trail.wasLockRenewed = lock.value_or(0) > 0;
    }
}

bool isNearlyFull(const PoolFigures &pool)
{
    return pool.most > 0 && pool.used >= 0.9 * pool.most;
}

bool extendTrail(TargetFacts &facts, const MetricsFact &next, TimePoint at)
{
    constexpr double WalSegment = 16 << 20;
    DatabaseTrail &trail = facts.databaseTrail;
    const MetricsFact *before = current(facts.metrics);
    trail.poolsBefore = before ? before->pools : QMap<QString, PoolFigures>();
    trail.lags.removeIf([&](const auto &entry) { return !before || !next.lags.contains(entry.key()); });
    for (auto it = next.lags.begin(); before && it != next.lags.end(); ++it) {
        DatabaseTrail::Lag &lag = trail.lags[it.key()];
        lag.before = before->lags.value(it.key(), *it);
        if (lag.before != *it)
            lag.movedAt = at;
        lag.farSince = it->bytes.value_or(0) >= WalSegment ? std::optional(lag.farSince.value_or(at)) : std::nullopt;
    }
    const QString search = u"search_engine_status"_s;
    return !next.lags.isEmpty() || std::ranges::any_of(std::as_const(trail.poolsBefore), isNearlyFull) ||
           (before && before->series.value(search, 1) != next.series.value(search, 1));
}

} // namespace rollcall
