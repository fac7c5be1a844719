// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "net/Ssh.h"

#include <QObject>
#include <map>

class QProcess;

namespace rollcall {

/// Where an ssh process goes, and its rank.
struct SshRoute
{
    QString login = {};    ///< `user@host:port` or a host of the ssh configuration; empty: it logs in nowhere
    QString jumpHost = {}; ///< in the same form; empty: none
    /// A tunnel, the recorder's link, or a command that changes something. Any other login is a reader.
    bool isUrgent = false;
    const void *group = nullptr; ///< logins with the same one share a limit; only compared
};

/// Decides when an SshProcess may log in. It serves the whole program, because a server limits and bans this computer,
/// whichever cluster or page is asking.
///
/// Every login counts towards the limits, standing ones too. An idle reader gives way to whoever waits, and any reader
/// to an urgent login. Urgent logins never wait for room, but cannot take more than half of a limit from the readers:
/// only then is it exceeded. Until a host has accepted a login, one attempt is made at a time, and its failure is also
/// that of those who wait for the host. A refusal starts a pause.
class SshLogins final : public QObject
{
    Q_OBJECT

public:
    static constexpr int MostOfOneMachine = 2;
    /// Of one group, and through one jump host, whose sshd turns away many logins at once.
    static constexpr int Most = 6;
    /// After a refused key or host key; doubled each time. Frequent attempts would get this computer banned.
    static constexpr std::chrono::minutes FirstPause{1}, LongestPause{10};

    /// One attempt. Its functions are called until it leaves.
    struct Ticket
    {
        enum class State { Waiting, LoggingIn, Working, Idle, Leaving };
        SshRoute route;
        bool isAskedFor = false; ///< by a person, who may just have mended something: no pause holds it up
        std::function<void()> launch;
        std::function<void()> displace;               ///< must leave
        std::function<void(const SshEnd &)> turnAway; ///< instead of `launch`; must leave
        State state = State::Waiting;
        QStringList logins = {}, machines = {}; ///< on its route; set when it enters
    };
    using TicketPtr = std::shared_ptr<Ticket>;

    /// The same one for all callers with this clock, for as long as one of them keeps it.
    static std::shared_ptr<SshLogins> of(Clock &clock);
    explicit SshLogins(Clock &clock) : m_clock(clock) {}
    ~SshLogins() override;

    void enter(const TicketPtr &ticket);
    void accept(Ticket &ticket);
    void setIdle(Ticket &ticket, bool isIdle);
    /// Call before leaving, if the login did not come about.
    void fail(const Ticket &ticket, const SshEnd &end);
    /// Kills `process`, if there is one, and frees the place once it is gone.
    void leave(const TicketPtr &ticket, std::unique_ptr<QProcess> process);

    /// In the past if there is no pause.
    TimePoint pauseEnd(const SshRoute &route) const;
    /// Allows one more attempt now. Only for when a person asks.
    void endPause(const SshRoute &route);

Q_SIGNALS:
    /// A pause has ended before its time.
    void pauseLifted();

private:
    /// What is known of a login.
    struct Record
    {
        bool isAccepted = false;
        SshEnd refusal;
        Milliseconds pause{0};
        TimePoint until = TimePoint::min();
    };
    using Shares = std::function<bool(const Ticket &)>;

    /// The record on the route whose pause ends last; null: none.
    const Record *latestPause(const SshRoute &route) const;
    bool awaitsFirstAttempt(const Ticket &ticket) const;
    bool makeRoom(const Ticket &ticket, int most, const Shares &shares);
    bool makeRoom(const Ticket &ticket);
    void launchWaiting();
    void launchSoon();

    Clock &m_clock;
    std::vector<TicketPtr> m_tickets; ///< in order of arrival
    std::map<QString, Record> m_records;
};

} // namespace rollcall
