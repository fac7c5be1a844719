// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/Common.h"
#include "products/Upstream.h"
#include "products/mattermost/CanaryAnswers.h"
#include "products/mattermost/Mattermost.h"
#include "products/mattermost/VersionId.h"

#include <QRegularExpression>
#include <algorithm>

// Determines how the proxy distributes new connections over the nodes, and how to identify the node that answered.

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::mattermost {

namespace {

/// Per interval: enough to notice a change in the distribution without adding load.
constexpr ProbeSpec::Repeats Few{2, 4};

/// The number of Mattermost nodes in the file.
std::size_t nodesBehind(const ClusterFile &file)
{
    return static_cast<std::size_t>(std::count_if(file.nodes.begin(), file.nodes.end(), [&file](const Node &node) {
        return (node.product.isEmpty() ? file.product : node.product) == "mattermost"_L1;
    }));
}

/// Adds a cookie's value if it looks like a node's name. Session cookies are none of our business.
void addCookie(QStringList &hints, const QByteArray &cookie)
{
    static const QRegularExpression Name(u"^[A-Za-z0-9._:\\[\\]-]{1,64}$"_s);
    const QString value =
        QString::fromLatin1(cookie).section(u';', 0, 0).section(u'=', 1).section(u'|', 0, 0).trimmed();
    if (Name.match(value).hasMatch() && hints.size() < upstream::MostHints)
        hints.append(value);
}

QStringList hintsOf(const HttpResult &http)
{
    QStringList hints = upstream::hintsIn(http);
    for (const HttpHeader &header : http.headers()) {
        if (header.name.compare("Set-Cookie", Qt::CaseInsensitive) == 0)
            addCookie(hints, header.value);
    }
    return hints;
}

/// A connection that was turned away, perhaps by the very node that seems to get none.
ProxyConnectionFact refusal(ProxyConnectionFact::Over over, int status, const QStringList &hints = {})
{
    return {.over = over, .hints = hints, .identity = {}, .end = ProxyConnectionFact::End::Error, .status = status};
}

} // namespace

std::vector<ProbeSpecPtr> makeDistributionProbes(const ClusterFile &file, const probes::Target &at)
{
    std::vector<ProbeSpecPtr> probes;
    const std::size_t nodes = nodesBehind(file);
    if (nodes < 2)
        return probes;
    const HttpRequest ping =
        common::request(at.settings, at.credentials, probes::below(at.settings.url, PingPath, QString()));
    HttpRequest upgrade =
        common::request(at.settings, at.credentials, probes::below(at.settings.url, WebSocketPath, QString()));
    if (at.credentials.token)
        upgrade.secretHeaders.emplace_back("Authorization", Secret("Bearer " + at.credentials.token->reveal()));
    const auto make = [&](const QString &id, Topic topic, double phase, bool isBurst) {
        auto spec = std::make_shared<ProbeSpec>();
        spec->id = id;
        spec->target = at.id;
        spec->topic = static_cast<int>(topic);
        if (topic == Topic::SpreadWebSocket) {
            spec->endpoint = u"WebSocket "_s + upgrade.url.path();
            spec->request = WebSocketQuestion{common::upgrade(upgrade), true};
        } else {
            auto http = std::make_shared<HttpRequest>(ping);
            http->freshConnection = true;
            if (http->url.scheme() == "http"_L1)
                http->tls.reset();
            spec->endpoint = u"GET "_s + ping.url.path();
            spec->request = std::shared_ptr<const HttpRequest>(std::move(http));
        }
        spec->repeats = isBurst ? upstream::burstFor(nodes) : Few;
        spec->interval = isBurst ? std::max(upstream::BetweenBursts, at.settings.interval) : at.settings.interval;
        spec->phase = phase;
        spec->isReplacedInCheck = !isBurst;
        probes.push_back(std::move(spec));
    };
    make(u"proxy.spread"_s, Topic::ProxyDistribution, 0.2, false);
    make(u"proxy.spread.burst"_s, Topic::ProxyDistribution, 0.3, true);
    // Without a token the server sends no hello, and nothing else identifies the node.
    if (at.credentials.token) {
        make(u"proxy.spread.websocket"_s, Topic::SpreadWebSocket, 0.6, false);
        make(u"proxy.spread.websocket.burst"_s, Topic::SpreadWebSocket, 0.7, true);
    }
    return probes;
}

std::optional<ProxyConnectionFact> spreadOf(const HttpResult &http)
{
    using End = ProxyConnectionFact::End;
    if (!http.answered()) {
        // Other failures, such as a refused connection, mean that there is no proxy at all.
        const bool isSilence = http.failure == NetFailure::Timeout || http.failure == NetFailure::Closed ||
                               http.failure == NetFailure::Reset;
        return isSilence ? std::optional(ProxyConnectionFact{.hints = {}, .identity = {}, .end = End::Silence})
                         : std::nullopt;
    }
    const std::optional<IdentityFact> identity = parseVersionId(http.header(VersionHeader));
    if (!identity) {
        if (http.status == 429)
            return refusal(ProxyConnectionFact::Over::Http, http.status, hintsOf(http));
        // From the proxy or another server, unless the proxy removes the header of an unhealthy node's ping.
        const bool isError = http.status >= 500 && readPing(http.body, http.status).kind != Outcome::Kind::Answered;
        return isError ? std::optional(
                             ProxyConnectionFact{.hints = {}, .identity = {}, .end = End::Error, .status = http.status})
                       : std::nullopt;
    }
    ProxyConnectionFact fact;
    fact.identity = identity;
    fact.hints = hintsOf(http);
    return fact;
}

void noteRateLimiter(const HttpResult &http, Observation &observation)
{
    // Gateways send this header too, but refuse in other words.
    if (http.header("X-Ratelimit-Limit").isEmpty() || (http.status == 429 && !http.body.startsWith("limit exceeded")))
        return;
    SettingsFact limiter;
    limiter.values.insert(u"RateLimitSettings.Enable"_s, u"true"_s);
    observation.facts.emplace_back(std::move(limiter));
}

Observation readSpread(const Answer &answer)
{
    Observation observation = common::begin(answer);
    if (const HttpResult *http = answer.http()) {
        if (http->answered() && common::readRateLimitOrRedirect(*http, observation.outcome) &&
            observation.outcome.kind != Outcome::Kind::RateLimited)
            return observation;
        if (auto fact = spreadOf(*http)) {
            observation.outcome.isFromNode = fact->end == ProxyConnectionFact::End::Node;
            observation.facts.emplace_back(std::move(*fact));
        }
        noteRateLimiter(*http, observation);
        return observation;
    }
    const WebSocketResult *socket = answer.webSocket();
    if (!socket)
        return observation;
    Outcome &outcome = observation.outcome;
    const canary::Event event = canary::readEvent(socket->message);
    if (event.kind == canary::Event::Kind::Hello) {
        ProxyConnectionFact fact;
        fact.over = ProxyConnectionFact::Over::WebSocket;
        if (!event.hostname.isEmpty())
            fact.hints.append(event.hostname);
        fact.identity = parseVersionId(event.version.toLatin1());
        observation.facts.emplace_back(std::move(fact));
        return observation;
    }
    if (socket->status == 429) {
        outcome.kind = Outcome::Kind::RateLimited;
    } else if (socket->hasOpened()) {
        // The token was refused, which the nodes' own probes report.
        outcome.kind = Outcome::Kind::Answered;
        outcome.detail = u"no hello came"_s;
    }
    if (socket->hasOpened() || (socket->status >= 400 && socket->status < 500))
        observation.facts.emplace_back(refusal(ProxyConnectionFact::Over::WebSocket, socket->status));
    return observation;
}

} // namespace rollcall::mattermost
