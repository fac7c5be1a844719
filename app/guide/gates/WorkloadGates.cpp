// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What Kubernetes has to report before a step is done.
#include "cluster/Pods.h"
#include "guide/gates/Judging.h"
#include "health/model/Workload.h"

namespace rollcall::gates {

using namespace Qt::StringLiterals;

using Verdict = GateResult::Verdict;

namespace {

bool isVersion(const QString &expected)
{
    return !expected.isEmpty() && expected[0].isDigit();
}

bool isNewPod(const Judging &judging, const WorkloadFact::Pod &pod)
{
    const QString &expected = judging.gate.expected;
    if (expected.startsWith("after "_L1))
        return pod.created > QDateTime::fromString(expected.section(u' ', 1), Qt::ISODate);
    return std::ranges::any_of(judging.nodes, [&](const TargetState *node) {
        return node && nameOf(*node) == pod.name && (!isVersion(expected) || node->version == expected);
    });
}

std::optional<GateResult> jobServerBehind(const WorkloadFact &fact)
{
    if (!hasJobServerOfOtherVersion(fact))
        return std::nullopt;
    return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The job server {name} still has the image {image}."),
                  {{u"name"_s, fact.jobServer->workload}, {u"image"_s, fact.jobServer->image}});
}

/// What keeps the job server from being on the same version as the pods.
std::optional<GateResult> jobServerUnfinished(const WorkloadFact &fact)
{
    if (auto behind = jobServerBehind(fact))
        return behind;
    if (!fact.jobServer || (!fact.jobServer->isRolling && fact.jobServer->ready >= fact.jobServer->wanted))
        return std::nullopt;
    return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The new pods of the job server {name} are not ready."),
                  {{u"name"_s, fact.jobServer->workload}});
}

GateResult hasImage(const WorkloadFact &fact, const QString &tag)
{
    if (fact.workload.isEmpty())
        return result(
            Verdict::Unknown,
            QT_TRANSLATE_NOOP("Wording", "The selector does not find exactly one Deployment or StatefulSet."));
    const bool isSet = fact.image.section(u'@', 0, 0).endsWith(u':' + tag);
    if (const auto behind = isSet ? jobServerBehind(fact) : std::nullopt)
        return *behind;
    return result(isSet ? Verdict::Holds : Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The image is {image}."),
                  {{u"image"_s, fact.image}});
}

GateResult podsStopped(const WorkloadFact &fact)
{
    const bool isDone = fact.pods.empty() && fact.wanted.value_or(0) == 0;
    if (isDone && fact.jobServer && (fact.jobServer->wanted > 0 || fact.jobServer->pods > 0))
        return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The job server {name} is still running."),
                      {{u"name"_s, fact.jobServer->workload}});
    return result(isDone ? Verdict::Holds : Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "Pods left: {others}."),
                  {{u"others"_s, qint64(fact.pods.size())}});
}

GateResult operatorStable(const WorkloadFact &fact)
{
    return fact.isReconciling
               ? result(Verdict::NotYet,
                        QT_TRANSLATE_NOOP("Wording", "The operator does not report the installation as stable yet."))
               : result(Verdict::Holds,
                        QT_TRANSLATE_NOOP("Wording", "The operator reports the installation as stable."));
}

GateResult rolledOut(const Judging &judging, const WorkloadFact &fact)
{
    if (fact.stuck == "job"_L1)
        return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The update job failed: {detail}"),
                      {{u"detail"_s, fact.message}});
    if (fact.stuck == "sidecar"_L1)
        return result(
            Verdict::NotYet,
            QT_TRANSLATE_NOOP("Wording", "The update job is done, but sidecars keep it from ending: {detail}"),
            {{u"detail"_s, fact.message}});
    if (!fact.stuck.isEmpty() && !fact.message.isEmpty())
        return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "The change is held up: {detail}"),
                      {{u"detail"_s, fact.message}});
    if (fact.jobLog)
        return result(Verdict::NotYet,
                      QT_TRANSLATE_NOOP("Wording", "The update job, which migrates the database, has not finished."));
    const QString &expected = judging.gate.expected;
    if (expected.startsWith("image "_L1))
        return hasImage(fact, expected.section(u' ', 1));
    int done = 0;
    for (const WorkloadFact::Pod &pod : fact.pods) {
        if (pod.deleted.isValid())
            continue;
        if (pod.reason == "PodInitializing"_L1)
            return result(Verdict::NotYet,
                          QT_TRANSLATE_NOOP("Wording", "{node} is waiting for its init container {name}."),
                          {{u"node"_s, pod.name}, {u"name"_s, pod.container}});
        if (!pod.reason.isEmpty())
            return result(Verdict::NotYet, QT_TRANSLATE_NOOP("Wording", "{node} fails: {detail}"),
                          {{u"node"_s, pod.name}, {u"detail"_s, QString(pod.reason + u' ' + pod.message).trimmed()}});
        done += pod.isReady && isNewPod(judging, pod) ? 1 : 0;
    }
    if (fact.isPaused || !fact.stuck.isEmpty())
        return result(Verdict::NotYet,
                      QT_TRANSLATE_NOOP("Wording", "The rollout is paused, or has passed its deadline."));
    const int others = int(fact.pods.size()) - done;
    const bool isDone = done > 0 && done == fact.wanted && others == 0;
    if (isDone && fact.isRolling)
        return result(Verdict::NotYet,
                      QT_TRANSLATE_NOOP("Wording", "Kubernetes does not report the change as complete yet."));
    if (isDone && expected == "stable"_L1)
        return operatorStable(fact);
    if (const auto unfinished = isDone && isVersion(expected) ? jobServerUnfinished(fact) : std::nullopt)
        return *unfinished;
    return result(isDone ? Verdict::Holds : Verdict::NotYet,
                  QT_TRANSLATE_NOOP("Wording", "Pods up to date and ready: {done} of {wanted}. Other pods: {others}."),
                  {{u"done"_s, done}, {u"wanted"_s, fact.wanted.value_or(0)}, {u"others"_s, others}});
}

} // namespace

Gate withPresentPods(Gate gate, const ClusterState &state)
{
    const WorkloadFact *fact = workloadOf(state);
    if (!state.file->kubernetes || !gate.nodes.removeOne(WorkloadName) || !fact)
        return gate;
    for (const WorkloadFact::Pod &pod : fact->pods) {
        if (!pod.deleted.isValid())
            gate.nodes.append(pod.name);
    }
    return gate;
}

GateResult ofWorkload(const Judging &judging)
{
    const ClusterState &state = judging.state;
    const TargetState *target = workloadOf(state) ? &state.target(state.file->workloadId()) : nullptr;
    const Known<WorkloadFact> *known = target ? judging.fresh(*target, target->facts.workload) : nullptr;
    if (!known || !known->value.trouble.isEmpty())
        return result(Verdict::Unknown, QT_TRANSLATE_NOOP("Wording", "There is no current answer from Kubernetes."));
    const WorkloadFact &fact = known->value;
    GateResult made = judging.gate.kind == GateKind::RolledOut ? rolledOut(judging, fact) : podsStopped(fact);
    made.at = known->at;
    return made;
}

} // namespace rollcall::gates
