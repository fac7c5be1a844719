// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a failover or a migration asks of the database servers.
#include "guide/gates/Judging.h"
#include "health/model/Databases.h"
#include "health/model/Replication.h"
#include <cmath>

namespace rollcall::gates {

using namespace Qt::StringLiterals;

using Verdict = GateResult::Verdict;

namespace {

GateResult about(const TargetState &server, Verdict verdict, const char *text, QJsonObject values = {})
{
    values.insert(u"server"_s, nameOf(server));
    const auto &outcomes = server.facts.outcomes;
    return result(verdict, text, std::move(values),
                  outcomes.empty() ? std::nullopt : std::optional(outcomes.begin()->second.at));
}

const DatabaseFact *freshStatus(const Judging &judging, const TargetState &server)
{
    return judging.fresh(server, server.facts.database) ? failoverStatusOf(server.facts) : nullptr;
}

GateResult unread(const TargetState &server)
{
    return about(server, Verdict::Unknown,
                 QT_TRANSLATE_NOOP("Wording", "The status of {server} has not been read since."));
}

/// What speaks against promoting this replica instead of another one.
std::optional<GateResult> behindAnother(const Judging &judging, const TargetState &server, const DatabaseFact &own)
{
    const TargetState *newest = nullptr;
    double position = own.position;
    for (const TargetStatePtr &other : databasesOf(judging.state)) {
        if (!judging.lastExchange(*other))
            return unread(*other);
        const DatabaseFact *status = freshStatus(judging, *other);
        if (status && status->isReplica && status->system == own.system && status->position > position) {
            newest = other.get();
            position = status->position;
        }
    }
    if (!newest)
        return std::nullopt;
    return about(
        server, Verdict::NotYet,
        QT_TRANSLATE_NOOP("Wording", "{server} is {size} behind the replica {newest}. Fail over to {newest} instead."),
        {{u"size"_s, byteSize(position - own.position)}, {u"newest"_s, nameOf(*newest)}});
}

/// A primary that was promoted after this one; null if there is none.
const TargetState *successorOf(const Judging &judging, const DatabaseFact &own)
{
    for (const TargetStatePtr &other : databasesOf(judging.state)) {
        const DatabaseFact *status = freshStatus(judging, *other);
        if (status && !status->isReplica && status->system == own.system && status->timeline > own.timeline)
            return other.get();
    }
    return nullptr;
}

/// A replica that streams from none of the servers that were read; null if there is none.
const TargetState *fedFromElsewhere(const Judging &judging, const TargetState &chosen)
{
    const DatabaseFact *own = freshStatus(judging, chosen);
    QStringList fed;
    std::vector<const TargetState *> streaming;
    for (const TargetStatePtr &server : databasesOf(judging.state)) {
        const DatabaseFact *status = freshStatus(judging, *server);
        if (!status || (own && own->system != status->system))
            continue;
        for (const DatabaseFact::Sender &sender : status->senders)
            fed.append(sender.address);
        if (status->isStreaming)
            streaming.push_back(server.get());
    }
    for (const TargetState *replica : streaming) {
        if (!fed.removeOne(serverAddress(replica->settings, replica->facts)) &&
            !isPrimaryOf(chosen.facts, replica->facts))
            return replica;
    }
    return nullptr;
}

GateResult caughtUp(const Judging &judging, const TargetState &server)
{
    const DatabaseFact *status = freshStatus(judging, server);
    if (!status)
        return unread(server);
    if (const TargetState *successor = status->isReplica ? nullptr : successorOf(judging, *status))
        return about(
            server, Verdict::NotYet,
            QT_TRANSLATE_NOOP(
                "Wording",
                "{server} and {primary} are both primaries. Stop {server} now: what is written to it will be lost."),
            {{u"primary"_s, nameOf(*successor)}});
    if (!status->isReplica || status->isPaused)
        return about(server, Verdict::NotYet,
                     QT_TRANSLATE_NOOP("Wording", "{server} is not a replica, or its replay is paused."));
    for (const TargetStatePtr &other : databasesOf(judging.state)) {
        if (!isPrimaryOf(other->facts, server.facts))
            continue;
        if (!freshStatus(judging, *other))
            return unread(*other);
        if (!status->isStreaming)
            return about(server, Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "{server} is not streaming."));
        const double bytes = lagBehind(other->facts, status->position, server.facts.database->at).bytes;
        return about(server, bytes > 0 ? Verdict::NotYet : Verdict::Holds,
                     QT_TRANSLATE_NOOP("Wording", "{server} is {size} behind {primary}."),
                     {{u"size"_s, byteSize(bytes)}, {u"primary"_s, nameOf(*other)}});
    }
    const bool isAsked = !judging.gate.question.isEmpty() && !status->isStreaming;
    if (const auto behind = isAsked ? behindAnother(judging, server, *status) : std::nullopt)
        return *behind;
    GateResult unknown =
        about(server, Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "No primary answers to compare {server} with."));
    unknown.isForPerson = isAsked;
    return unknown;
}

GateResult primaryStopped(const Judging &judging, const TargetState &server)
{
    const Outcome *last = judging.lastExchange(server);
    if (!last)
        return unread(server);
    if (const DatabaseFact *status = freshStatus(judging, server); status && status->isReplica)
        return about(server, Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "{server} is read-only."));
    if (last->isContact())
        return about(server, Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "{server} answers, and may take writes."));
    if (stopped(judging, server).verdict == Verdict::Holds)
        return about(server, Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "{server} refuses connections."));
    return about(server, Verdict::NotYet,
                 QT_TRANSLATE_NOOP("Wording", "{server} is silent, which does not prove that it is stopped. Override "
                                              "this only once its machine is switched off."));
}

GateResult noWriters(const Judging &judging, const TargetState &server)
{
    const DatabaseFact *status = freshStatus(judging, server);
    if (!status)
        return primaryStopped(judging, server);
    return about(server, status->writers > 0 ? Verdict::NotYet : Verdict::Holds,
                 QT_TRANSLATE_NOOP("Wording", "Transactions that write on {server}: {count}."),
                 {{u"count"_s, status->writers}});
}

GateResult noOtherPrimary(const Judging &judging, const TargetState &server)
{
    const DatabaseFact *own = freshStatus(judging, server);
    if (own && own->isStreaming)
        return about(server, Verdict::NotYet,
                     QT_TRANSLATE_NOOP("Wording", "{server} still streams, so its primary may be running."));
    bool isAnyRead = own != nullptr;
    for (const TargetStatePtr &other : databasesOf(judging.state)) {
        if (other.get() == &server)
            continue;
        const Outcome *last = judging.lastExchange(*other);
        const DatabaseFact *status = freshStatus(judging, *other);
        if (!last)
            return unread(*other);
        if (status ? !status->isReplica && (!own || own->system == status->system) : last->isContact())
            return about(*other, Verdict::NotYet,
                         QT_TRANSLATE_NOOP("Wording", "{server} answers, and may take writes."));
        isAnyRead = isAnyRead || status != nullptr;
    }
    if (const TargetState *replica = fedFromElsewhere(judging, server))
        return about(*replica, Verdict::NotYet,
                     QT_TRANSLATE_NOOP("Wording", "{server} still streams, so its primary may be running."));
    return isAnyRead
               ? about(server, Verdict::Holds, QT_TRANSLATE_NOOP("Wording", "No other server answers as a primary."))
               : unread(server);
}

GateResult promoted(const Judging &judging, const TargetState &server)
{
    const DatabaseFact *status = freshStatus(judging, server);
    if (!status)
        return unread(server);
    if (!status->isReplica && status->settings.contains(UnmetStandbyNames))
        return about(
            server, Verdict::NotYet,
            QT_TRANSLATE_NOOP("Wording", "{server} is a primary, but its commits wait for a synchronous replica. "
                                         "Connect one, or run this there to do without one for now: {command}"),
            {{u"command"_s,
              u"sudo -u postgres psql -p %1 -c \"ALTER SYSTEM SET synchronous_standby_names = ''\" -c 'SELECT pg_reload_conf()'"_s
                  .arg(server.settings.url.port(5432))}});
    return status->isReplica
               ? about(server, Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "{server} is read-only."))
               : about(server, Verdict::Holds,
                       QT_TRANSLATE_NOOP("Wording", "{server} has left recovery and is on timeline {timeline}."),
                       {{u"timeline"_s, status->timeline}});
}

GateResult synchronous(const Judging &judging, const TargetState &server)
{
    const DatabaseFact *status = freshStatus(judging, server);
    if (!status)
        return unread(server);
    if (status->isReplica)
        return about(server, Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "{server} is read-only."));
    if (status->settings.value(StandbyNames).isEmpty())
        return about(server, Verdict::NotYet,
                     QT_TRANSLATE_NOOP("Wording", "synchronous_standby_names is empty on {server}."));
    if (status->settings.contains(UnmetStandbyNames))
        return promoted(judging, server); // it says how to free the commits
    return about(server, Verdict::Holds,
                 QT_TRANSLATE_NOOP("Wording", "synchronous_standby_names is set on {server}, and no commit waits for "
                                              "a missing replica."));
}

} // namespace

GateResult ofDatabase(const Judging &judging)
{
    const TargetState *server = databaseNamed(judging.state, judging.gate.server());
    if (!server)
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "The cluster file has no entry for {nodes}."),
                      {{u"nodes"_s, judging.gate.server()}});
    switch (judging.gate.kind) {
    case GateKind::CaughtUp:
        return caughtUp(judging, *server);
    case GateKind::NoWriters:
        return noWriters(judging, *server);
    case GateKind::PrimaryStopped:
        return primaryStopped(judging, *server);
    case GateKind::NoOtherPrimary:
        return noOtherPrimary(judging, *server);
    case GateKind::Promoted:
        return judging.gate.expected.startsWith(SynchronousPrefix) ? synchronous(judging, *server)
                                                                   : promoted(judging, *server);
    default:
        return {};
    }
}

const DatabaseFact::Session *oldestTransaction(const DatabaseFact &status)
{
    const DatabaseFact::Session *oldest = nullptr;
    for (const DatabaseFact::Session &each : status.sessions) {
        if (each.process.isEmpty() && each.database.isEmpty() && each.seconds > (oldest ? oldest->seconds : 0))
            oldest = &each;
    }
    return oldest;
}

GateResult noOpenTransactions(const Judging &judging)
{
    const TargetState *primary = primaryOf(judging.state);
    const DatabaseFact *status = primary ? statusOf(primary->facts, statusPart::Locks) : nullptr;
    if (!status)
        return result(
            Verdict::Unknown,
            QT_TRANSLATE_NOOP("Wording", "Open transactions were not checked: Rollcall cannot read the database."), {},
            {}, true);
    if (!judging.fresh(*primary, primary->facts.database))
        return unread(*primary);

    // A young transaction may be the beginning of a long one, so those that were open at first must end. Later ones
    // count only once they are long, because a busy site always has some.
    double longSeconds = 5;
    if (const auto since = judging.context.since)
        longSeconds = std::min(longSeconds,
                               std::floor(std::chrono::duration<double>(primary->facts.database->at - *since).count()));
    const DatabaseFact::Session *oldest = oldestTransaction(*status);
    if (!oldest || oldest->seconds < longSeconds)
        return about(*primary, Verdict::Holds,
                     QT_TRANSLATE_NOOP("Wording", "No long transaction was open on {server} before the start."));
    return about(*primary, Verdict::NotYet,
                 QT_TRANSLATE_NOOP("Wording",
                                   "Session {pid} ({session}) has an open transaction on {server}, which can hold up a "
                                   "migration and the users behind it. Let it finish, or end it as postgres: {sql}"),
                 {{u"pid"_s, QString::number(oldest->pid)},
                  {u"session"_s, sessionSummary(*oldest)},
                  {u"sql"_s, u"SELECT pg_terminate_backend(%1);"_s.arg(oldest->pid)}});
}

GateResult replayedToTheEnd(const Judging &judging)
{
    GateResult said = stated(judging);
    const TargetState *replica = databaseNamed(judging.state, judging.gate.expected);
    if (!said.holds() || !replica)
        return said;
    const DatabaseFact *status = freshStatus(judging, *replica);
    if (!status)
        return unread(*replica);
    if (!said.isProven)
        return behindAnother(judging, *replica, *status).value_or(said);
    const QJsonObject shown = said.evidence.values;
    if (shown[u"system"] != status->system)
        return about(*replica, Verdict::NotYet,
                     QT_TRANSLATE_NOOP("Wording", "This output is from a database that {server} does not replicate."));
    return status->position > shown[u"position"].toString().toDouble()
               ? about(*replica, Verdict::Holds,
                       QT_TRANSLATE_NOOP(
                           "Wording", "{server} has replayed the old primary's last checkpoint, so no commit is lost."))
               : about(*replica, Verdict::NotYet,
                       QT_TRANSLATE_NOOP("Wording", "{server} has not replayed the old primary's last checkpoint. "
                                                    "Promoting it now can lose commits."));
}

} // namespace rollcall::gates
