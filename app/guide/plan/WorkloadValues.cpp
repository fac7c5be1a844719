// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/WorkloadValues.h"

#include "health/model/Workload.h"

namespace rollcall {

using namespace Qt::StringLiterals;

Result<QMap<QString, QString>> workloadValues(const ClusterState &state)
{
    const WorkloadFact *fact = workloadOf(state);
    if (!fact || !fact->trouble.isEmpty())
        return Error{u"procedure.value"_s, u"Kubernetes cannot be read; rollcall check says why"_s};
    if (fact->workload.isEmpty() || fact->container.isEmpty() || fact->pods.empty())
        return Error{u"procedure.value"_s,
                     u"the selector must find the pods of exactly one Deployment or StatefulSet"_s};
    QMap<QString, QString> values{
        {u"workload"_s, fact->workload},
        {u"resource"_s, fact->resource},
        {u"container"_s, fact->container},
        {u"oldImage"_s, fact->image},
        {u"repository"_s, fact->repository},
        {u"replicas"_s, QString::number(fact->wanted.value_or(1))},
        {u"manager"_s, fact->manager},
        {u"hasOperator"_s, fact->resource.isEmpty() ? u"no"_s : u"yes"_s},
        {u"newestPod"_s, std::ranges::max(fact->pods, {}, &WorkloadFact::Pod::created).created.toString(Qt::ISODate)}};
    if (!fact->resource.isEmpty() && !fact->isReconciling)
        values.insert(u"wasStable"_s, u"yes"_s);
    if (fact->jobServer)
        values.insert({{u"hasJobServer"_s, u"yes"_s},
                       {u"jobServer"_s, fact->jobServer->workload},
                       {u"jobContainer"_s, fact->jobServer->container},
                       {u"jobReplicas"_s, QString::number(fact->jobServer->wanted)}});
    return values;
}

} // namespace rollcall
