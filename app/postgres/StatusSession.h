// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/TcpConnect.h"
#include "postgres/Access.h"
#include "postgres/Link.h"

#include <QMap>

namespace rollcall::postgres {

/// Reads a server's status over one kept connection. The answer has the objects of `status.sql` in one, with
/// `unread.SECTION` for each that is missing; `{ "error", "code", "routine" }` if the server refused; or `{}` if it
/// answers and there is no password.
class StatusSession final : public TcpSession
{
public:
    explicit StatusSession(Access access) : m_access(std::move(access)) {}
    /// Opens a link for one round. It calls its argument once it is ready, or has failed.
    using Opener = std::function<std::shared_ptr<Link>(Link::Replied)>;
    /// Reads over ssh instead. Such a link logs in by itself, and its silence says nothing about the server.
    StatusSession(Opener opener, QString shellCommand)
        : m_opener(std::move(opener)), m_shellCommand(std::move(shellCommand))
    {}

    const Access &access() const { return m_access; }
    std::unique_ptr<TcpConnect> exchange(Clock &clock, const TcpRequest &request,
                                         TcpConnect::Finished finished) override;
    QString shellCommand(const TcpRequest &request) const override;

private:
    class Round;
    struct Refusal
    {
        QString error;
        TimePoint until;
    };

    Access m_access;
    Opener m_opener;
    QString m_shellCommand;
    std::shared_ptr<Link> m_kept;
    QMap<QString, Refusal> m_refusals; ///< by section
    /// A name or a balancer may lead elsewhere by now, so such a connection is replaced after a few rounds.
    int m_indirectRounds = 0;
};

} // namespace rollcall::postgres
