// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/OwnMark.h"
#include "net/HttpClient.h"

#include <functional>
#include <list>
#include <memory>

namespace rollcall::mattermost::canary {

/// Runs HTTP exchanges and calls a handler with each answer. Destroying it cancels them silently, even from inside a
/// handler.
class Calls
{
public:
    using Then = std::function<void(HttpResult &&)>;

    explicit Calls(HttpClient &http) : m_http(http) {}

    void ask(HttpRequest request, Then then)
    {
        const QString query = request.url.query(QUrl::FullyEncoded);
        request.url.setQuery(query + QLatin1StringView(query.isEmpty() ? "" : "&") + QLatin1StringView(OwnMark));
        const auto entry = m_calls.emplace(m_calls.end());
        *entry = m_http.start(std::make_shared<const HttpRequest>(std::move(request)),
                              [this, entry, then = std::move(then)](HttpResult &&result) {
                                  // Removing the call destroys this lambda, so the handler is copied first.
                                  const Then next = then;
                                  HttpResult answer = std::move(result);
                                  m_calls.erase(entry);
                                  next(std::move(answer));
                              });
    }
    void clear() { m_calls.clear(); }
    bool isEmpty() const { return m_calls.empty(); }

private:
    HttpClient &m_http;
    std::list<std::unique_ptr<HttpCall>> m_calls;
};

} // namespace rollcall::mattermost::canary
