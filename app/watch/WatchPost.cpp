// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The requests that a guided step sends to a node's API.
#include "base/JsonReading.h"
#include "products/ProbeBuilder.h"
#include "watch/WatchPrivate.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

api::Answer apiAnswerOf(const HttpResult &result)
{
    if (!result.answered()) {
        const bool mayHaveArrived = result.failure == NetFailure::Timeout || result.failure == NetFailure::Reset ||
                                    result.failure == NetFailure::Closed || result.failure == NetFailure::TooLarge ||
                                    result.failure == NetFailure::NotHttp;
        return {.isSent = mayHaveArrived, .detail = result.detail};
    }
    const Result<QJsonValue> body = json::parse(result.body);
    const QString id = body ? body.value()[u"id"].toString() : QString();
    return {.status = result.status,
            .detail = id.isEmpty() ? QString() : u"%1: %2"_s.arg(id, body.value()[u"message"].toString())};
}

} // namespace

Job Watch::post(const QString &node, const QString &path, std::function<void(api::Answer &&)> done)
{
    Job job = Job::start(this);
    const auto reply = job.replyTo(std::move(done));
    for (const WatchedTarget &target : d->m_targets) {
        // This probe exists only if the token may go to the node, and it knows the way there.
        const auto model = std::ranges::find(target.specs, u"plugins.statuses"_s, &ProbeSpec::id);
        if (target.settings.name != node || model == target.specs.end())
            continue;
        HttpRequest request = (*model)->http();
        request.url = probes::below(target.settings.url, path, {});
        request.method = "POST";
        request.timeout = std::max<Milliseconds>(request.timeout, std::chrono::seconds(45)); // it waits for plugins
        d->m_post = d->http().start(std::make_shared<const HttpRequest>(std::move(request)),
                                    [reply](HttpResult &&result) { reply.send(apiAnswerOf(result)); });
        return job;
    }
    reply.send({.isSent = false, .detail = u"Rollcall has no token that it may send there"_s});
    return job;
}

} // namespace rollcall
