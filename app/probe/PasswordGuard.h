// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "net/BodyStream.h"
#include "probe/RefusedPasswords.h"

namespace rollcall {

/// The `detail` of the answer to a request that PasswordGuard took the password from.
inline constexpr QLatin1StringView PasswordHeldBack{"the password was refused and is not sent again until it changes; "
                                                    "to try it once more, press F5 or run rollcall trust"};

/// Keeps refused passwords out of requests with Basic authentication. Such a request is sent without it, so that a
/// server that is down is still noticed. Each address counts by itself, because some answer 401 for a missing right.
class PasswordGuard final : public HttpClient, public StreamingClient
{
public:
    PasswordGuard(HttpClient &http, RefusedPasswords &refused) : m_http(http), m_refused(refused) {}

    std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest> request, Finished finished) override
    {
        return start(std::move(request), {}, std::move(finished));
    }
    std::unique_ptr<HttpCall> start(std::shared_ptr<const HttpRequest> request, BodySink sink,
                                    Finished finished) override;
    void expectTargets(int targets) override { m_http.expectTargets(targets); }
    void closeConnections() override { m_http.closeConnections(); }

private:
    HttpClient &m_http;
    RefusedPasswords &m_refused;
};

} // namespace rollcall
