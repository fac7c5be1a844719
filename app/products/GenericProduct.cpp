// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/JsonReading.h"
#include "base/PlainText.h"
#include "base/Url.h"
#include "products/CollectBuilder.h"
#include "products/Common.h"
#include "products/MetricFamilies.h"
#include "products/ProbeBuilder.h"
#include "products/Product.h"

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// The metrics port speaks plain HTTP, unless it is the port of the node's own URL.
const char *metricsSchemeOf(const QUrl &url, int port)
{
    return url.scheme() == "https"_L1 && httpPortOf(url) == port ? "https" : "http";
}

/// Whatever else the port answers is no fault of the node.
void readGoMetrics(const HttpResult &http, Observation &observation)
{
    static constexpr prometheus::Family families[] = {
        {"go_goroutines", "go_goroutines", prometheus::Fold::Last, prometheus::Unit::Count}};
    static const prometheus::FigureTable table(families);
    MetricsFact metrics;
    if (http.status == 200)
        table.read(http.body, metrics.series);
    metrics.goroutines = prometheus::figure(metrics.series, u"go_goroutines"_s);
    if (metrics.goroutines)
        observation.facts.emplace_back(std::move(metrics));
    else
        observation.outcome.kind = Outcome::Kind::Absent;
}

/// The version that an answer names, where services usually put it.
QString namedVersion(const HttpResult &http)
{
    constexpr qsizetype LargestBody = 16'384;
    constexpr qsizetype LongestVersion = 64;
    for (const char *name : {"X-Version", "X-App-Version"}) {
        if (const QByteArray header = http.header(name); !header.isEmpty())
            return plainText(QString::fromUtf8(header), LongestVersion);
    }
    if (http.body.size() > LargestBody || !http.body.contains("\"version\""))
        return {};
    const Result<QJsonValue> body = json::parse(http.body);
    const QJsonValue named = body ? body.value()[u"version"] : QJsonValue();
    return plainText((named.isObject() ? named[u"number"] : named).toVariant().toString(), LongestVersion);
}

/// Any other node: a GET of its `url`, healthy on 200-399, or a TCP connect. Never sends the token, because it is
/// unknown how the service would expect it.
class GenericProduct final : public Product
{
private:
    std::vector<ProbeSpecPtr> ownProbes(const ClusterFile &file, TargetId target,
                                        const Credentials &credentials) const override
    {
        const probes::Target at{target, file.settings(target), credentials};
        const QUrl &url = at.settings.url;
        std::shared_ptr<ProbeSpec> spec;
        if (url.scheme() == "tcp"_L1) {
            spec = at.connect(u"tcp"_s, 0, url.port(0), 0);
        } else {
            const probes::Question question = at.get({.id = "http", .path = ""});
            question.http->url.setPath(url.path());
            question.http->url.setQuery(url.query());
            spec = question.spec;
            // Without the query, because other programs expect secrets there.
            spec->endpoint = u"GET "_s + (url.path().isEmpty() ? u"/"_s : url.path());
        }
        spec->isPrimary = true;
        if (!at.settings.isNode() || !at.settings.metrics)
            return {spec};
        const int port = at.settings.metrics->port;
        const QByteArray path = at.settings.metrics->path.toLatin1();
        return {spec,
                at.get({.id = "metrics", .path = path.constData(), .port = port, .scheme = metricsSchemeOf(url, port)})
                    .spec};
    }

    std::vector<CollectRequest> ownCollection(const ClusterFile &file, TargetId target,
                                              const Credentials &credentials) const override
    {
        const probes::Target at{target, file.settings(target), credentials};
        std::vector<CollectRequest> requests;
        if (!at.settings.metrics)
            return requests;
        for (collection::Row row : {collection::FullDump, collection::LaterDump}) {
            row.port = at.settings.metrics->port;
            row.scheme = metricsSchemeOf(at.settings.url, row.port);
            row.isExtra = true; // it may not be a Go service
            requests.push_back(collection::ask(row, at).request);
        }
        return requests;
    }

    Observation readOwn(const Answer &answer) const override
    {
        Observation observation = common::begin(answer);
        Outcome &outcome = observation.outcome;
        if (!outcome.answered())
            return observation;
        const HttpResult *http = answer.http();
        HealthFact health;
        if (http == nullptr) {
            health.healthy = true; // the port is open, which is all that was checked
            observation.facts.emplace_back(std::move(health));
            return observation;
        }
        if (answer.spec->id == "metrics"_L1) {
            readGoMetrics(*http, observation);
            return observation;
        }
        if (http->status == 429) {
            common::readRateLimitOrRedirect(*http, outcome);
            return observation;
        }
        health.healthy = http->status >= 200 && http->status <= 399;
        health.release = namedVersion(*http);
        if (!*health.healthy)
            outcome.detail = u"HTTP %1"_s.arg(http->status);
        observation.facts.emplace_back(std::move(health));
        if (const std::optional<ClockFact> clock = common::clockOf(*http))
            observation.facts.emplace_back(*clock);
        return observation;
    }
};

} // namespace

const Product &genericProduct()
{
    static const GenericProduct product;
    return product;
}

} // namespace rollcall
