// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/Workload.h"

#include "base/PlainText.h"
#include "cluster/Pods.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

WorkloadFact readWorkload(const QByteArray &json)
{
    const QJsonDocument summary = QJsonDocument::fromJson(json);
    const auto text = [](const QJsonValue &value) { return plainText(value.toString(), 400); };
    const auto name = [](const QJsonValue &value) {
        return isObjectName(value.toString()) ? value.toString() : QString();
    };
    const auto time = [](const QJsonValue &value) { return QDateTime::fromString(value.toString(), Qt::ISODate); };
    WorkloadFact fact;
    fact.isListed = summary[u"pods"].isArray();
    fact.trouble = text(summary[u"trouble"].toString(fact.isListed ? QString() : u"unreachable"_s));
    for (const QJsonValue pod : summary[u"pods"].toArray()) {
        if (!name(pod[u"name"]).isEmpty())
            fact.pods.push_back({.name = name(pod[u"name"]),
                                 .address = text(pod[u"address"]),
                                 .container = name(pod[u"container"]),
                                 .image = text(pod[u"image"]),
                                 .reason = text(pod[u"reason"]),
                                 .message = text(pod[u"message"]),
                                 .exitCode = pod[u"exitCode"].toInt(),
                                 .restarts = pod[u"restarts"].toInt(),
                                 .isReady = pod[u"ready"].toBool(),
                                 .created = time(pod[u"created"]),
                                 .readySince = time(pod[u"readySince"]),
                                 .deleted = time(pod[u"deleted"]),
                                 .outOfMemory = time(pod[u"outOfMemory"])});
    }
    if (summary[u"wanted"].isDouble())
        fact.wanted = summary[u"wanted"].toInt();
    fact.stuck = text(summary[u"stuck"]);
    fact.message = text(summary[u"message"]);
    fact.isRolling = summary[u"rolling"].toBool();
    fact.stopsAllPods = summary[u"stopsAllPods"].toBool();
    fact.isPaused = summary[u"paused"].toBool();
    fact.isReconciling = summary[u"reconciling"].toBool();
    fact.workload = text(summary[u"workload"]);
    fact.resource = name(summary[u"resource"]);
    fact.container = name(summary[u"container"]);
    fact.image = text(summary[u"image"]);
    fact.repository = text(summary[u"repository"]);
    fact.manager = text(summary[u"manager"]);
    if (summary[u"jobLog"].isArray())
        fact.jobLog = summary[u"jobLog"].toVariant().toStringList();
    if (const QJsonValue jobs = summary[u"jobServer"]; jobs.isObject())
        fact.jobServer = {.workload = text(jobs[u"workload"]),
                          .container = name(jobs[u"container"]),
                          .image = text(jobs[u"image"]),
                          .wanted = jobs[u"wanted"].toInt(),
                          .pods = jobs[u"pods"].toInt(),
                          .ready = jobs[u"ready"].toInt(),
                          .isRolling = jobs[u"rolling"].toBool()};
    for (const QJsonValue other : summary[u"others"].toArray())
        fact.otherWorkloads.append(text(other));
    for (const QString &probe : summary[u"probes"].toObject().keys())
        fact.probes.insert(probe, text(summary[u"probes"][probe]));
    return fact;
}

bool hasJobServerOfOtherVersion(const WorkloadFact &fact)
{
    // Only one of them may be pinned by a digest.
    return fact.jobServer && fact.jobServer->image.section(u'@', 0, 0) != fact.image.section(u'@', 0, 0);
}

const WorkloadFact *workloadOf(const ClusterState &state)
{
    const TargetId id = state.file->workloadId();
    return id.index() < state.targets.size() ? current(state.target(id).facts.workload) : nullptr;
}

bool hasFault(const WorkloadFact::Pod &pod)
{
    // An autoscaler adds a machine only after a pod has found none.
    return !pod.reason.isEmpty() && pod.reason != "Unschedulable"_L1 && pod.reason != "PodInitializing"_L1;
}

int readyPods(const WorkloadFact &fact)
{
    return int(std::ranges::count_if(fact.pods, [](const auto &pod) { return pod.isReady && !pod.deleted.isValid(); }));
}

QDateTime endOfTransition(const WorkloadFact::Pod &pod, const ClusterFile &file)
{
    if (pod.deleted.isValid())
        return pod.deleted.addSecs(60);
    if (hasFault(pod) || pod.restarts > 0)
        return {};
    // Pulling an image and migrating take their time.
    const QDateTime latest = pod.created.addMSecs(std::max<Milliseconds>(5min, file.startupGrace.value_or(0s)).count());
    return pod.isReady ? std::min(latest, pod.readySince.addMSecs((file.timeout + 2s).count())) : latest;
}

} // namespace rollcall
