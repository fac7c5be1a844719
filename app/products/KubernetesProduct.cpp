// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Workload.h"
#include "products/Common.h"
#include "products/ProbeBuilder.h"
#include "products/Product.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// For the workload. The watch gives its probe the session; see PodFollower.
class KubernetesProduct final : public Product
{
    std::vector<ProbeSpecPtr> ownProbes(const ClusterFile &file, TargetId id, const Credentials &) const override
    {
        const auto spec = std::make_shared<ProbeSpec>();
        spec->id = u"pods"_s;
        spec->target = id;
        spec->endpoint = u"kubectl get pods"_s;
        spec->request = TcpRequest{.host = {}, .timeout = 2 * file.timeout}; // kubectl may have to log in first
        spec->isPrimary = true;
        spec->isSlowByNature = true;
        spec->interval = file.interval;
        return {spec};
    }

    Observation readOwn(const Answer &answer) const override
    {
        Observation observation = common::begin(answer);
        if (answer.tcp() && observation.outcome.answered()) {
            HealthFact health;
            health.healthy = true; // whatever is wrong is a finding of judgeWorkload()
            observation.facts = {readWorkload(answer.tcp()->answer), health};
        }
        return observation;
    }
};

} // namespace

const Product &kubernetesProduct()
{
    static const KubernetesProduct product;
    return product;
}

} // namespace rollcall
