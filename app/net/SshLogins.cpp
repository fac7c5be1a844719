// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "net/SshLogins.h"

#include "cluster/FieldForms.h"

#include <QProcess>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

using TicketState = SshLogins::Ticket::State;

/// The logins that a route needs: its own, then that of its jump host. The same address behind two jump hosts may be
/// two machines.
QStringList loginsOn(const SshRoute &route)
{
    if (route.login.isEmpty())
        return {};
    return route.jumpHost.isEmpty() ? QStringList{route.login}
                                    : QStringList{route.login + u' ' + route.jumpHost, route.jumpHost};
}

/// The same, whichever user logs in.
QStringList machinesOn(const SshRoute &route)
{
    const auto machine = [](const QString &login) {
        const JumpHost host = readJumpHost(login).value_or(JumpHost{login, {}});
        return login.isEmpty() ? login
                               : host.destination.section(u'@', -1) + u':' + (host.port == u"22" ? u""_s : host.port);
    };
    return loginsOn({machine(route.login), machine(route.jumpHost)});
}

/// Whether the outer ssh reports that the one which it started for the jump host has ended.
bool endedAtJumpHost(const SshEnd &end)
{
    return end.errors.contains("kex_exchange_identification") || end.errors.contains("closed by UNKNOWN");
}

} // namespace

std::shared_ptr<SshLogins> SshLogins::of(Clock &clock)
{
    thread_local std::map<const Clock *, std::weak_ptr<SshLogins>> all;
    std::erase_if(all, [](const auto &each) { return each.second.expired(); });
    std::shared_ptr<SshLogins> logins = all[&clock].lock();
    if (!logins)
        all[&clock] = logins = std::make_shared<SshLogins>(clock);
    return logins;
}

SshLogins::~SshLogins()
{
    for (QProcess *process : findChildren<QProcess *>()) {
        process->disconnect();
        process->close(); // it was killed, so this returns quickly
    }
}

void SshLogins::enter(const TicketPtr &ticket)
{
    if (!ticket->isAskedFor && m_clock.now() < pauseEnd(ticket->route))
        return ticket->turnAway(latestPause(ticket->route)->refusal);
    ticket->logins = loginsOn(ticket->route);
    ticket->machines = machinesOn(ticket->route);
    m_tickets.push_back(ticket);
    launchWaiting();
}

void SshLogins::accept(Ticket &ticket)
{
    ticket.state = TicketState::Working;
    const bool wasPaused = m_clock.now() < pauseEnd(ticket.route);
    for (const QString &login : std::as_const(ticket.logins))
        m_records[login] = {.isAccepted = true, .refusal = {}};
    launchSoon();
    if (wasPaused)
        Q_EMIT pauseLifted();
}

void SshLogins::setIdle(Ticket &ticket, bool isIdle)
{
    ticket.state = isIdle ? TicketState::Idle : TicketState::Working;
    launchSoon();
}

void SshLogins::fail(const Ticket &ticket, const SshEnd &end)
{
    using Kind = SshFailure::Kind;
    const QStringList &logins = ticket.logins;
    if (logins.isEmpty())
        return;
    const Kind kind = end.cause == SshEnd::Cause::Exited ? readSshFailure(end.errors).kind : Kind::Other;
    const bool isRefused = kind == Kind::KeyRefused || kind == Kind::HostKeyUnknown || kind == Kind::HostKeyChanged;
    // A jump host also ends the connection if it cannot reach the machine, but then nothing is refused.
    const QString &login = isRefused && endedAtJumpHost(end) ? logins.last() : logins.first();
    Record &record = m_records[login];
    record.isAccepted = false;
    if (isRefused) {
        if (m_clock.now() >= record.until)
            record.pause = std::clamp<Milliseconds>(2 * record.pause, FirstPause, LongestPause);
        record.until = m_clock.now() + record.pause;
        record.refusal = end;
    }
    for (const TicketPtr &other : std::vector(m_tickets)) {
        // This attempt may have begun before the person mended something.
        const bool getsItsOwn = other->isAskedFor && !ticket.isAskedFor;
        if (other->state == TicketState::Waiting && !getsItsOwn && other->logins.contains(login))
            other->turnAway(end);
    }
}

void SshLogins::leave(const TicketPtr &ticket, std::unique_ptr<QProcess> process)
{
    ticket->state = TicketState::Leaving;
    QProcess *dying = process.release(); // this may run inside one of its signals
    const auto vacate = [this, ticket, dying] {
        std::erase(m_tickets, ticket);
        launchSoon();
        if (dying)
            dying->deleteLater();
    };
    if (!dying)
        return vacate();
    dying->disconnect();
    dying->setParent(this);
    if (dying->state() == QProcess::NotRunning)
        return vacate();
    connect(dying, &QProcess::stateChanged, this, [vacate](QProcess::ProcessState state) {
        if (state == QProcess::NotRunning)
            vacate();
    });
    dying->kill();
}

const SshLogins::Record *SshLogins::latestPause(const SshRoute &route) const
{
    const Record *latest = nullptr;
    for (const QString &login : loginsOn(route)) {
        const auto found = m_records.find(login);
        if (found != m_records.end() && (!latest || found->second.until > latest->until))
            latest = &found->second;
    }
    return latest;
}

TimePoint SshLogins::pauseEnd(const SshRoute &route) const
{
    const Record *record = latestPause(route);
    return record ? record->until : TimePoint::min();
}

void SshLogins::endPause(const SshRoute &route)
{
    if (m_clock.now() >= pauseEnd(route))
        return;
    for (const QString &login : loginsOn(route))
        m_records[login].until = TimePoint::min();
    Q_EMIT pauseLifted();
}

bool SshLogins::awaitsFirstAttempt(const Ticket &ticket) const
{
    if (ticket.isAskedFor && ticket.route.isUrgent)
        return false;
    return std::ranges::any_of(ticket.logins, [this](const QString &login) {
        const auto record = m_records.find(login);
        return (record == m_records.end() || !record->second.isAccepted) &&
               std::ranges::any_of(m_tickets, [&login](const TicketPtr &other) {
                   return other->state == TicketState::LoggingIn && other->logins.contains(login);
               });
    });
}

/// Whether the ticket fits into one limit. If not, a reader that has to give way is displaced.
bool SshLogins::makeRoom(const Ticket &ticket, int most, const Shares &shares)
{
    int urgent = ticket.route.isUrgent ? 1 : 0;
    int readers = 1 - urgent;
    int leaving = 0;
    TicketPtr yielding;
    for (const TicketPtr &other : m_tickets) {
        if (other->state == TicketState::Waiting || !shares(*other))
            continue;
        if (other->state == TicketState::Leaving) {
            ++leaving;
        } else if (other->route.isUrgent) {
            ++urgent;
        } else {
            ++readers;
            if (other->state == TicketState::Idle ||
                (ticket.route.isUrgent && (!yielding || yielding->state != TicketState::Idle)))
                yielding = other;
        }
    }
    const int room = std::max(most / 2, most - urgent);
    if (readers > room && yielding)
        yielding->displace();
    return readers + leaving <= room;
}

bool SshLogins::makeRoom(const Ticket &ticket)
{
    const QStringList &machines = ticket.machines;
    if (machines.isEmpty())
        return true;
    const void *group = ticket.route.group;
    return makeRoom(ticket, MostOfOneMachine,
                    [&machines](const Ticket &other) { return other.machines.value(0) == machines.first(); }) &&
           makeRoom(ticket, Most,
                    [&machines](const Ticket &other) { return other.machines.contains(machines.last()); }) &&
           (!group || makeRoom(ticket, Most, [group](const Ticket &other) { return other.route.group == group; }));
}

void SshLogins::launchWaiting()
{
    std::vector<TicketPtr> queue = m_tickets; // a copy, because launching and displacing change the list
    std::stable_partition(queue.begin(), queue.end(), [](const TicketPtr &each) { return each->route.isUrgent; });
    for (const TicketPtr &ticket : queue) {
        if (ticket->state == TicketState::Waiting && !awaitsFirstAttempt(*ticket) && makeRoom(*ticket)) {
            ticket->state = TicketState::LoggingIn;
            ticket->launch();
        }
    }
}

/// Deferred, because the caller may be a destructor.
void SshLogins::launchSoon()
{
    if (std::ranges::count(m_tickets, TicketState::Waiting, &Ticket::state) > 0)
        QMetaObject::invokeMethod(this, &SshLogins::launchWaiting, Qt::QueuedConnection);
}

} // namespace rollcall
