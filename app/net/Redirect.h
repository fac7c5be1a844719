// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Url.h"
#include "net/HttpClient.h"

namespace rollcall {

/// The request that follows a redirect, in the time that is left. Null if there is none, or it leads to another origin.
inline std::shared_ptr<const HttpRequest> redirectedRequest(const HttpRequest &asked, const HttpResult &result)
{
    if (asked.maxRedirects <= 0 || result.failure != NetFailure::None || result.redirectTo.isEmpty())
        return nullptr;
    const QUrl &from = asked.url;
    const QUrl next = from.resolved(QUrl(result.redirectTo, QUrl::StrictMode));
    const bool isSameOrigin =
        from.scheme() == next.scheme() && from.host() == next.host() && httpPortOf(from) == httpPortOf(next);
    const Milliseconds left = asked.timeout - std::chrono::duration_cast<Milliseconds>(result.timings.total);
    if (!next.isValid() || !isSameOrigin || left.count() <= 0)
        return nullptr;
    auto request = std::make_shared<HttpRequest>(asked);
    request->url = next;
    request->maxRedirects = asked.maxRedirects - 1;
    request->timeout = left;
    if (result.status == 303 && asked.method != "HEAD") {
        request->method = "GET";
        request->body.clear();
    }
    return request;
}

} // namespace rollcall
