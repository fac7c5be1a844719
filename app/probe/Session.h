// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "base/Secret.h"
#include "net/HttpClient.h"

#include <functional>
#include <memory>
#include <optional>

namespace rollcall {

/// A login token, shared by the requests to a target and reused until it expires or is refused. Logging in for every
/// poll would exhaust the server's session limit (Micro Integrator: 200).
class Session
{
public:
    /// Extracts the token from the answer to the login; nullopt if there is none.
    using ReadToken = std::function<std::optional<Secret>(const HttpResult &)>;

    /// `life`: how long to use a token. `login` carries the credentials.
    Session(std::shared_ptr<const HttpRequest> login, ReadToken readToken, Milliseconds life);

    bool isOpen(TimePoint now) const { return m_token && now < m_end; }
    const std::shared_ptr<const HttpRequest> &login() const { return m_login; }
    /// The current token; absent before the first login and after a refusal.
    const std::optional<Secret> &token() const { return m_token; }
    /// Reads the answer to the login. Returns false if it contains no token.
    bool open(const HttpResult &answer, TimePoint now);
    /// Discards the token after a refusal.
    void close();
    /// A copy of the request with the token as its Bearer. Requires isOpen().
    std::shared_ptr<const HttpRequest> authorized(const HttpRequest &request) const;

private:
    std::shared_ptr<const HttpRequest> m_login;
    ReadToken m_readToken;
    Milliseconds m_life;
    std::optional<Secret> m_token;
    TimePoint m_end;
};

} // namespace rollcall
