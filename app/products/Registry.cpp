// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"
#include "health/model/Balancer.h"
#include "products/Canary.h"
#include "products/CustomProbes.h"
#include "products/ProbeBuilder.h"
#include "products/Product.h"
#include "products/ProxyStatistics.h"
#include "products/Upstream.h"

using namespace Qt::StringLiterals;

namespace rollcall {

// A product is one source file without a header, which ends with its accessor function, its profile in
// resources/products, and one line here.
#define ROLLCALL_PRODUCTS(PRODUCT)                                                                                     \
    PRODUCT("mattermost", mattermostProduct)                                                                           \
    PRODUCT("gitlab", gitLabProduct)                                                                                   \
    PRODUCT("portus", portusProduct)                                                                                   \
    PRODUCT("wso2-apim", apimProduct)                                                                                  \
    PRODUCT("wso2-mi", microIntegratorProduct)                                                                         \
    PRODUCT("postgresql", postgresProduct)                                                                             \
    PRODUCT("kubernetes", kubernetesProduct)                                                                           \
    PRODUCT("generic", genericProduct)

#define ROLLCALL_DECLARE(name, product) const Product &product();
ROLLCALL_PRODUCTS(ROLLCALL_DECLARE)
#undef ROLLCALL_DECLARE

const Product *productNamed(const QString &wanted)
{
#define ROLLCALL_FIND(name, product)                                                                                   \
    if (wanted == QLatin1StringView(name))                                                                             \
        return &product();
    ROLLCALL_PRODUCTS(ROLLCALL_FIND)
#undef ROLLCALL_FIND
    return nullptr;
}

std::vector<ProbeSpecPtr> Product::probes(const ClusterFile &file, TargetId id, const Credentials &credentials) const
{
    std::vector<ProbeSpecPtr> specs = ownProbes(file, id, credentials);
    // Kubernetes accepts a connection to any port of a pod, so that alone proves nothing.
    if (file.isPod(id))
        std::erase_if(specs, [](const ProbeSpecPtr &spec) { return spec->isTcp(); });
    if (ProbeSpecPtr burst = file.isProxy(id) ? upstream::probe(file, specs) : nullptr)
        specs.push_back(std::move(burst));
    if (ProbeSpecPtr statistics = file.isProxy(id) ? proxy_statistics::probe(file, credentials) : nullptr)
        specs.push_back(std::move(statistics));
    if (!file.probes.empty() && !file.isDatabase(id)) {
        const probes::Target target{id, file.settings(id), credentials};
        const auto authorized = [&](HttpRequest &request, GenericProbe::Auth auth) {
            if (auth == GenericProbe::Auth::Login)
                probes::addLogin(request, target);
            else if (credentials.token)
                authorize(request, target.settings, *credentials.token);
        };
        for (ProbeSpecPtr &spec : expectations::probes(file, target, authorized))
            specs.push_back(std::move(spec));
    }
    return specs;
}

std::vector<CollectRequest> Product::collection(const ClusterFile &file, TargetId id,
                                                const Credentials &credentials) const
{
    std::vector<CollectRequest> requests;
    if (!file.isNode(id))
        return requests;
    requests = ownCollection(file, id, credentials);
    // Of its last answer, only a part is kept.
    for (const ProbeSpecPtr &spec : ownProbes(file, id, credentials)) {
        if (spec->id != "metrics"_L1 || !spec->isHttp())
            continue;
        const CollectOffer::Way way{spec->endpoint, CollectOffer::Form::Text};
        requests.push_back({{.target = id,
                             .name = spec->id,
                             .path = u"metrics.txt"_s,
                             .ways = std::vector(1 + spec->fallbacks.size(), way),
                             .isExtra = profileOf(file.settings(id).product).isAnyServer,
                             .origin = {}},
                            spec});
    }
    return requests;
}

std::vector<CollectRequest> Product::ownCollection(const ClusterFile &, TargetId, const Credentials &) const
{
    return {};
}

Observation Product::read(const Answer &answer) const
{
    if (answer.spec->id == proxy_statistics::ProbeId && answer.http())
        return proxy_statistics::read(answer);
    if (answer.spec->id == upstream::ProbeId)
        return upstream::read(answer);
    Observation observation = answer.spec->expectation ? expectations::read(answer) : readOwn(answer);
    if (answer.spec->isPrimary && answer.http()) {
        observation.software = proxy_statistics::softwareIn(answer.http()->header("Server"));
        if (!observation.facts.empty() && !upstream::hintsIn(*answer.http()).isEmpty())
            observation.facts.emplace_back(UpstreamFact());
    }
    return observation;
}

bool Product::recognises(const HttpResult &, const QJsonObject &) const
{
    return false;
}

bool Product::wanted(const ProbeSpec &, const ClusterFile &, const std::vector<const TargetFacts *> &) const
{
    return false;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): overrides keep the context
std::unique_ptr<CanaryMonitor> Product::canary(CanaryContext) const
{
    return nullptr;
}

QString Product::canaryRemark(const ClusterFile &) const
{
    return {};
}

QStringList Product::remarks(const TargetSettings &) const
{
    return {};
}

void Product::authorize(HttpRequest &request, const TargetSettings &, const Secret &token) const
{
    request.secretHeaders.emplace_back("Authorization", Secret("Bearer " + token.reveal()));
}

QStringList remarks(const ClusterFile &file)
{
    QStringList lines = file.warnings();
    for (std::size_t i = 0; i < file.nodes.size(); ++i) {
        const TargetSettings settings = file.settings(TargetId{static_cast<int>(i)});
        const QString place = settings.name + u": "_s;
        if (const Product *product = productNamed(settings.product)) {
            for (const QString &remark : product->remarks(settings))
                lines.append(place + remark);
        } else {
            lines.append(place + u"the product %1 is not watched by this version"_s.arg(settings.product));
        }
    }
    if (file.canary && !file.nodes.empty()) {
        QString remark;
        for (std::size_t i = 0; i < file.nodes.size() && remark.isEmpty(); ++i) {
            if (const Product *product = productNamed(file.settings(TargetId{static_cast<int>(i)}).product))
                remark = product->canaryRemark(file);
        }
        lines.append(u"canary: "_s + (remark.isEmpty() ? u"no node of this file passes messages"_s : remark));
    }
    return lines;
}

} // namespace rollcall
