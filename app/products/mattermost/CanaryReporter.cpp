// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/mattermost/CanaryReporter.h"

#include "health/model/OwnRequests.h"
#include "products/Common.h"
#include "products/ProbeBuilder.h"
#include "products/mattermost/CanaryAnswers.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace rollcall::mattermost::canary {

namespace {

QString endpointOf(const QString &probe, const QUrl &base)
{
    static const std::map<QString, QString> endpoints{
        {u"canary.account"_s, u"GET /api/v4/users/me"_s},
        {u"canary.edition"_s, u"GET /api/v4/license/client"_s},
        {u"canary.channel"_s, u"GET /api/v4/teams/{id}/channels/name/{name}"_s},
        {u"canary.login"_s, u"POST /api/v4/users/login"_s},
        {u"canary.join"_s, u"POST /api/v4/channels/{id}/members"_s},
        {u"canary.post"_s, u"POST /api/v4/posts"_s},
        {u"canary.file"_s, u"POST /api/v4/files"_s},
        {u"canary.users"_s, u"POST /api/v4/users/search"_s},
        {u"canary.channels"_s, u"POST /api/v4/teams/{id}/channels/search"_s},
        {u"canary.websocket"_s, u"GET /api/v4/websocket"_s},
        {u"canary.delivery"_s, u"GET /api/v4/websocket"_s},
    };
    const auto found = endpoints.find(probe);
    const QString root = probes::below(base, u"/"_s, QString()).path();
    return found == endpoints.end() ? probe : QString(found->second).replace(u" /"_s, QString(u' ' + root));
}

/// Lost messages and files are not judged here; see Rounds.
bool isFailure(const Fact &fact)
{
    const auto *expectation = std::get_if<ExpectationFact>(&fact);
    const auto *websocket = std::get_if<WebsocketFact>(&fact);
    return (expectation && expectation->level != ExpectationFact::Level::Holds) || (websocket && websocket->isRefused);
}

} // namespace

Reporter::Reporter(const CanaryContext &context, TargetId target) : m_context(context), m_target(target) {}

const ProbeInfoPtr &Reporter::spec(const QString &probe)
{
    ProbeInfoPtr &known = m_specs[probe];
    if (!known) {
        known = std::make_shared<const ProbeInfo>(
            ProbeInfo{.id = probe,
                      .target = m_target,
                      .endpoint = endpointOf(probe, m_context.file->settings(m_target).url),
                      .interval = m_context.file->canary->interval,
                      .timeout = m_context.file->settings(m_target).timeout});
    }
    return known;
}

void Reporter::tell(const QString &probe, Outcome outcome, std::vector<Fact> facts)
{
    if (facts.empty() && outcome.answered())
        m_said.erase(probe);
    else
        m_said.insert(probe);
    const bool isFailing = (!outcome.answered() && outcome.kind != Outcome::Kind::Absent) ||
                           std::any_of(facts.begin(), facts.end(), isFailure);
    if (isFailing)
        m_failing.insert(probe);
    else
        m_failing.erase(probe);
    Observation observation;
    observation.spec = spec(probe);
    observation.timings.total = outcome.latency;
    observation.outcome = std::move(outcome);
    observation.facts = std::move(facts);
    m_context.observed(observation);
}

void Reporter::tell(const QString &probe, std::vector<Fact> facts)
{
    Outcome outcome;
    outcome.at = m_context.clock.now();
    outcome.utc = m_context.clock.utc();
    tell(probe, std::move(outcome), std::move(facts));
}

void Reporter::tellExpectation(const QString &probe, const Outcome &outcome, const QString &name,
                               const QString &expected, const QString &got, std::vector<Fact> more)
{
    if (!outcome.answered()) {
        tell(probe, outcome);
        return;
    }
    ExpectationFact fact;
    fact.name = name;
    if (!got.isEmpty()) {
        fact.level = ExpectationFact::Level::Critical;
        fact.expected = expected;
        fact.got = got;
    }
    more.insert(more.begin(), fact);
    tell(probe, outcome, std::move(more));
}

void Reporter::tellOwnRequest(const QString &handler, const HttpResult &http)
{
    if (http.status == 0 || http.status == 429) // the rate limiter answers before a request is counted
        return;
    Observation observation;
    observation.spec = spec(OwnRequestPrefix + handler);
    observation.outcome = judge(http, m_context.clock, {});
    m_context.observed(observation);
}

void Reporter::withdraw(const QString &probe)
{
    if (m_said.contains(probe))
        tell(probe, std::vector<Fact>{});
}

void Reporter::withdraw()
{
    const std::set<QString> said = std::exchange(m_said, {});
    m_failing.clear();
    for (const QString &probe : said) {
        Observation observation;
        observation.spec = spec(probe);
        observation.outcome.kind = Outcome::Kind::Failed;
        observation.outcome.failure = NetFailure::Closed;
        observation.outcome.detail = u"the canary left the node out"_s;
        observation.outcome.at = m_context.clock.now();
        observation.outcome.utc = m_context.clock.utc();
        m_context.observed(observation);
    }
}

} // namespace rollcall::mattermost::canary
