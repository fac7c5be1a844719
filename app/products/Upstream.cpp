// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "products/Upstream.h"

#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "health/model/Balancer.h"
#include "health/tracking/ProxyDistribution.h"
#include "products/Common.h"

#include <QRegularExpression>
#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace rollcall::upstream {

namespace {

constexpr int FewestInBurst = 20;
constexpr int MostInBurst = static_cast<int>(ProxyDistribution::Longest);

/// Headers in which proxies are commonly configured to name their upstream. For nginx: `add_header X-Upstream
/// $upstream_addr always`.
constexpr std::array<QByteArrayView, 8> UpstreamHeaders = {"X-Upstream", "X-Upstream-Addr",  "X-Upstream-Server",
                                                           "X-Backend",  "X-Backend-Server", "X-Server",
                                                           "X-Node",     "X-Served-By"};
constexpr qsizetype LongestHint = 255;

/// Extracts the texts in a header that may name a node. nginx writes `10.0.0.2:8065, 10.0.0.3:8065` if the first one
/// failed, so the last one answered. In `nodes/app1`, `app1|Zk3` and `http://app1:8065`, the server is the later part.
void addHints(QStringList &hints, const QByteArray &value)
{
    if (value.isEmpty() || value.size() > 4 * LongestHint)
        return;
    const QString last = QString::fromLatin1(value).section(u',', -1).section(u" : "_s, -1).trimmed();
    static const QRegularExpression Separators(u"[/|;=\\s]+"_s);
    QStringList parts = last.split(Separators, Qt::SkipEmptyParts);
    std::reverse(parts.begin(), parts.end());
    for (const QString &part : std::as_const(parts)) {
        if (part.size() <= LongestHint && hints.size() < MostHints)
            hints.append(part);
    }
}

} // namespace

QStringList hintsIn(const HttpResult &http)
{
    QStringList hints;
    for (const QByteArrayView name : UpstreamHeaders)
        addHints(hints, http.header(name));
    return hints;
}

ProbeSpec::Repeats burstFor(std::size_t nodes)
{
    const int needed = connectionsToJudge(nodes);
    const int count = std::clamp(needed + needed / 10 + 1, FewestInBurst, MostInBurst);
    return {count, count};
}

ProbeSpecPtr probe(const ClusterFile &file, const std::vector<ProbeSpecPtr> &ofProxy)
{
    const auto primary = std::ranges::find_if(ofProxy, [](const ProbeSpecPtr &each) {
        return each->isPrimary && each->isHttp() && !each->isThorough && !each->session;
    });
    if (primary == ofProxy.end() || profileOf(file.product).hasOwnHeaders || file.kubernetes ||
        servingNodeCount(file) < 2)
        return nullptr;
    auto http = std::make_shared<HttpRequest>(*std::get<0>((*primary)->request));
    http->freshConnection = true;
    auto spec = std::make_shared<ProbeSpec>();
    spec->id = ProbeId;
    spec->target = (*primary)->target;
    spec->endpoint = (*primary)->endpoint;
    spec->request = std::shared_ptr<const HttpRequest>(std::move(http));
    spec->repeats = burstFor(servingNodeCount(file));
    spec->isIndependent = true;
    return spec;
}

bool isDue(const TargetFacts &proxy)
{
    const auto last = proxy.outcomes.find(ProbeId);
    return proxy.namesUpstreams && proxy.reachability.isLive() &&
           (last == proxy.outcomes.end() || !last->second.answered() ||
            proxy.reachability.lastAnswer - last->second.at > BetweenBursts);
}

Observation read(const Answer &answer)
{
    Observation observation = common::begin(answer);
    // With these statuses, the proxy names a node that it only tried.
    if (const HttpResult *http = answer.http(); http && http->answered() && (http->status < 502 || http->status > 504))
        observation.facts.emplace_back(ProxyConnectionFact{.hints = hintsIn(*http), .identity = {}});
    return observation;
}

} // namespace rollcall::upstream
