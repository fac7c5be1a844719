// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "kube/Summary.h"

#include "base/PlainText.h"
#include "cluster/Pods.h"
#include "kube/Selector.h"
#include "redaction/Redaction.h"

#include <QDateTime>
#include <QRegularExpression>

namespace rollcall::kube {

using namespace Qt::StringLiterals;

namespace {

QJsonValue itemWith(const QJsonValue &list, QStringView key, const QJsonValue &value)
{
    for (QJsonValue item : list.toArray()) {
        if (item[key] == value)
            return item;
    }
    return QJsonValue::Undefined;
}

QJsonValue conditionOf(const QJsonValue &object, QLatin1StringView type)
{
    return itemWith(object[u"status"][u"conditions"], u"type", type);
}

QString shownText(const QJsonValue &text)
{
    return text.toString().isEmpty() ? QString() : plainText(Redaction().text(text.toString()), 400);
}

QJsonValue containerOf(const QJsonValue &spec, const KubernetesSettings &settings)
{
    if (!settings.container.isEmpty())
        return itemWith(spec[u"containers"], u"name", settings.container);
    for (QJsonValue container : spec[u"containers"].toArray()) {
        if (itemWith(container[u"ports"], u"containerPort", settings.port).isObject())
            return container;
    }
    return spec[u"containers"][0];
}

/// Empty if the container runs, or is on its way there.
QJsonObject faultOf(const QJsonValue &container, const QDateTime &now)
{
    const QJsonValue waiting = container[u"state"][u"waiting"];
    const QJsonValue ended = container[u"state"][u"terminated"];
    const QJsonValue last = ended.isObject() ? ended : container[u"lastState"][u"terminated"];
    QString reason = waiting[u"reason"].toString();
    if (reason == "ContainerCreating"_L1 || reason == "PodInitializing"_L1)
        reason.clear();
    // `lastState` stays for as long as the pod does.
    const bool isLongAgo =
        !ended.isObject() && QDateTime::fromString(last[u"finishedAt"].toString(), Qt::ISODate).secsTo(now) > 900;
    // Between two waits of a crash loop, the container is seen running or ended.
    const bool isBetween =
        reason.isEmpty() && !isLongAgo && !container[u"ready"].toBool() && last[u"exitCode"].toInt() != 0 &&
        (ended.isObject() || container[u"restartCount"].toInt() > 1 || last[u"reason"] == "OOMKilled"_L1);
    if (isBetween || reason == "CrashLoopBackOff"_L1)
        return {{u"reason"_s, last[u"reason"] == "OOMKilled"_L1 ? u"OOMKilled"_s : u"CrashLoopBackOff"_s},
                {u"exitCode"_s, last[u"exitCode"]},
                {u"message"_s, shownText(last[u"message"])},
                {u"container"_s, container[u"name"]},
                {u"restarts"_s, container[u"restartCount"]}};
    if (reason.isEmpty())
        return {};
    return {{u"reason"_s, reason == "ErrImagePull"_L1 ? u"ImagePullBackOff"_s : reason},
            {u"message"_s, shownText(waiting[u"message"])},
            {u"container"_s, container[u"name"]},
            {u"image"_s, container[u"image"]}};
}

/// The init container that the pod waits for; empty if there is none.
QString awaitedContainer(const QJsonValue &pod)
{
    for (const QJsonValue each : pod[u"status"][u"initContainerStatuses"].toArray()) {
        const bool isSidecar =
            itemWith(pod[u"spec"][u"initContainers"], u"name", each[u"name"])[u"restartPolicy"] == "Always"_L1;
        if (each[u"state"][u"running"].isObject() && !(isSidecar && each[u"started"].toBool()))
            return each[u"name"].toString();
    }
    return {};
}

QJsonObject podSummary(const QJsonValue &pod, const KubernetesSettings &settings, const QDateTime &now)
{
    const QJsonValue status = pod[u"status"];
    QJsonObject made;
    if (const QJsonValue placed = conditionOf(pod, "PodScheduled"_L1); placed[u"reason"] == "Unschedulable"_L1)
        made = {{u"reason"_s, placed[u"reason"]}, {u"message"_s, shownText(placed[u"message"])}};
    for (const QStringView list : {QStringView(u"initContainerStatuses"), QStringView(u"containerStatuses")}) {
        for (const QJsonValue container : status[list].toArray())
            made = made.isEmpty() ? faultOf(container, now) : made;
    }
    if (const QString awaited = awaitedContainer(pod); made.isEmpty() && !awaited.isEmpty())
        made = {{u"reason"_s, u"PodInitializing"_s}, {u"container"_s, awaited}, {u"message"_s, QString()}};
    const QJsonValue own = containerOf(pod[u"spec"], settings);
    const QJsonValue ready = conditionOf(pod, "Ready"_L1);
    const QJsonValue ownStatus = itemWith(status[u"containerStatuses"], u"name", own[u"name"]);
    if (const QJsonValue last = ownStatus[u"lastState"][u"terminated"]; last[u"reason"] == "OOMKilled"_L1)
        made.insert(u"outOfMemory", last[u"finishedAt"]);
    const QJsonObject usual{{u"name"_s, pod[u"metadata"][u"name"]},
                            {u"address"_s, status[u"podIP"]},
                            {u"container"_s, own[u"name"]},
                            {u"image"_s, own[u"image"]},
                            {u"restarts"_s, ownStatus[u"restartCount"]},
                            {u"created"_s, pod[u"metadata"][u"creationTimestamp"]},
                            {u"deleted"_s, pod[u"metadata"][u"deletionTimestamp"]},
                            {u"ready"_s, ready[u"status"] == "True"_L1},
                            {u"readySince"_s, ready[u"lastTransitionTime"]},
                            {u"message"_s, shownText(ready[u"message"])}};
    for (auto it = usual.begin(); it != usual.end(); ++it) {
        if (!made.contains(it.key()))
            made.insert(it.key(), *it);
    }
    return made;
}

/// Annotations repeat whole manifests, and people put passwords into arguments as well as into variables.
QJsonValue withoutValues(const QJsonValue &value)
{
    if (value.isArray()) {
        QJsonArray items;
        for (const QJsonValue item : value.toArray())
            items.append(withoutValues(item));
        return items;
    }
    if (!value.isObject())
        return value;
    static const QStringList Hidden{u"value"_s,   u"annotations"_s, u"args"_s,
                                    u"command"_s, u"options"_s,     u"volumeAttributes"_s};
    QJsonObject object = value.toObject();
    object.remove(u"managedFields");
    for (auto it = object.begin(); it != object.end(); ++it)
        *it = Hidden.contains(it.key()) ? QJsonValue(u"(hidden)"_s) : withoutValues(*it);
    return object;
}

/// Evicted and finished pods stay listed for days.
bool isAlive(const QJsonValue &pod)
{
    const QJsonValue phase = pod[u"status"][u"phase"];
    return phase != "Failed"_L1 && phase != "Succeeded"_L1;
}

bool isUnobserved(const QJsonValue &object)
{
    return object[u"status"][u"observedGeneration"].toInteger() < object[u"metadata"][u"generation"].toInteger();
}

bool isRolling(const QJsonValue &workload)
{
    const QJsonValue status = workload[u"status"];
    const QJsonValue progress = conditionOf(workload, "Progressing"_L1);
    return isUnobserved(workload) || status[u"updatedReplicas"].toInt() < status[u"replicas"].toInt() ||
           (progress[u"status"] == "True"_L1 && progress[u"reason"] != "NewReplicaSetAvailable"_L1);
}

QString repositoryOf(QString image)
{
    static const QRegularExpression Tag(u"(:[^:/@]*)?(@.*)?$"_s);
    return image.remove(Tag);
}

/// Who would revert a change that is made by hand.
QString managerOf(const QJsonValue &object)
{
    const QJsonValue metadata = object[u"metadata"];
    const QJsonObject labels = metadata[u"labels"].toObject();
    if (metadata[u"annotations"][u"argocd.argoproj.io/tracking-id"].isString() ||
        labels.contains(u"argocd.argoproj.io/instance") ||
        itemWith(metadata[u"managedFields"], u"manager", u"argocd-controller"_s).isObject())
        return u"Argo CD"_s;
    return labels.contains(u"kustomize.toolkit.fluxcd.io/name") || labels.contains(u"helm.toolkit.fluxcd.io/name")
               ? u"Flux"_s
               : QString();
}

/// A query may hold a token, so only the switch that makes a check thorough is kept.
QString probeTarget(const QJsonValue &probe)
{
    static const QRegularExpression Thorough(uR"([?&](all=1|get_server_status=true))"_s);
    if (!probe[u"httpGet"].isObject())
        return probe[u"tcpSocket"].isObject() ? u"tcp"_s : probe.isObject() ? u"other"_s : u"none"_s;
    const QString path = probe[u"httpGet"][u"path"].toString(u"/"_s);
    const QString query = Thorough.match(path).captured(1);
    return shownText(path.section(u'?', 0, 0)) + (query.isEmpty() ? query : QString(u'?' + query));
}

void addWorkloads(QJsonObject &made, const QJsonArray &workloads, const KubernetesSettings &settings)
{
    for (const QJsonValue each : workloads) {
        made.insert(u"wanted", made.value(u"wanted").toInt() + qint64(each[u"spec"][u"replicas"].toInt(1)));
        const bool isHeld = each[u"spec"][u"paused"].toBool() ||
                            each[u"spec"][u"updateStrategy"][u"type"] == "OnDelete"_L1 ||
                            each[u"spec"][u"updateStrategy"][u"rollingUpdate"][u"partition"].toInt() > 0;
        if (each[u"spec"][u"strategy"][u"type"] == "Recreate"_L1 ||
            (each[u"kind"] == "StatefulSet"_L1 && each[u"spec"][u"replicas"].toInt(1) == 1))
            made.insert(u"stopsAllPods", true);
        if (isRolling(each))
            made.insert(isHeld ? u"paused"_s : u"rolling"_s, true);
        if (const QJsonValue progress = conditionOf(each, "Progressing"_L1);
            progress[u"reason"] == "ProgressDeadlineExceeded"_L1 && !isUnobserved(each))
            made.insert(u"stuck", u"deadline"_s);
        if (const QJsonValue failure = conditionOf(each, "ReplicaFailure"_L1); failure[u"status"] == "True"_L1) {
            made.insert(u"message", shownText(failure[u"message"]));
            if (isRolling(each))
                made.insert(u"stuck", u"blocked"_s);
        }
    }
    made.insert(u"description", withoutValues(workloads));
    if (workloads.size() != 1)
        return;
    const QJsonValue only = workloads.first();
    const QJsonValue container = containerOf(only[u"spec"][u"template"][u"spec"], settings);
    made.insert(u"workload", QString(only[u"kind"].toString() + u'/' + only[u"metadata"][u"name"].toString()));
    made.insert(u"resource", ownerOf(only, "Mattermost"_L1));
    made.insert(u"container", container[u"name"]);
    made.insert(u"image", container[u"image"]);
    made.insert(u"repository", repositoryOf(container[u"image"].toString()));
    made.insert(u"manager", managerOf(only));
    if (container.isObject())
        made.insert(u"probes", QJsonObject{{u"readiness"_s, probeTarget(container[u"readinessProbe"])},
                                           {u"liveness"_s, probeTarget(container[u"livenessProbe"])}});
}

void addOperator(QJsonObject &made, const Objects &objects)
{
    const QJsonValue resource = objects.resource;
    made.insert(u"manager", managerOf(resource));
    made.insert(u"reconciling", isUnobserved(resource) || resource[u"status"][u"state"] != "stable"_L1);
    if (const QString error = shownText(resource[u"status"][u"error"]);
        !error.isEmpty() && objects.job.isEmpty() && !made.contains(u"rolling")) {
        made.insert(u"message", error);
        made.insert(u"stuck", u"operator"_s);
    }
}

/// A job neither succeeds nor fails while any container of its pod runs.
void addLingeringSidecars(QJsonObject &made, const QJsonValue &pod, const QString &lastLine, const QDateTime &now)
{
    const QJsonValue all = pod[u"status"][u"containerStatuses"];
    const QJsonValue ended = itemWith(all, u"name", jobContainerOf(pod.toObject()))[u"state"][u"terminated"];
    QStringList running;
    for (const QJsonValue each : all.toArray()) {
        if (each[u"state"][u"running"].isObject())
            running.append(each[u"name"].toString());
    }
    if (!ended.isObject() || running.isEmpty())
        return;
    const bool hasFailed = ended[u"exitCode"].toInt() != 0;
    constexpr int SecondsToEnd = 60;
    if (const QDateTime at = QDateTime::fromString(ended[u"finishedAt"].toString(), Qt::ISODate);
        !hasFailed && at.isValid() && at.secsTo(now) < SecondsToEnd)
        return;
    made.insert(u"stuck", hasFailed ? u"job"_s : u"sidecar"_s);
    made.insert(u"message", hasFailed ? lastLine : running.join(u", "));
}

void addUpdateJob(QJsonObject &made, const Objects &objects)
{
    const QJsonValue resource = objects.resource; // empty if it may not be read

    // There is one such job for the whole namespace.
    const QString owner = ownerOf(objects.job, "Mattermost"_L1);
    if (objects.job.isEmpty() ||
        (!owner.isEmpty() && owner != resource[u"metadata"][u"name"].toString(made.value(u"resource").toString())))
        return;
    // After a rollback, the job for the abandoned version may stay behind.
    const QString image = objects.job[u"spec"][u"template"][u"spec"][u"containers"][0][u"image"].toString();
    const QJsonObject pod = podSummary(objects.jobPod, {}, objects.readAt);
    const bool isBlocked = pod.contains(u"reason") && !pod.contains(u"exitCode") &&
                           pod[u"reason"] != "Unschedulable"_L1 && pod[u"reason"] != "PodInitializing"_L1;
    if ((isBlocked || objects.job[u"status"][u"active"].toInt() == 0) &&
        !image.endsWith(resource[u"spec"][u"version"].toString()))
        return;
    if (isBlocked) {
        made.insert(u"stuck", u"blocked"_s);
        made.insert(u"message", u"%1, %2: %3"_s.arg(pod[u"reason"].toString(), image, pod[u"message"].toString()));
    }
    QJsonArray lines;
    for (const QString &line : Redaction().text(objects.jobLog, TextSource::ServerLog).split(u'\n', Qt::SkipEmptyParts))
        lines.append(plainText(line, 400));
    made.insert(u"jobLog", lines);
    addLingeringSidecars(made, objects.jobPod, lines.isEmpty() ? QString() : lines.last().toString(), objects.readAt);
    if (const QJsonValue failed = conditionOf(objects.job, "Failed"_L1); failed[u"status"] == "True"_L1) {
        made.insert(u"stuck", u"job"_s);
        made.insert(u"message", lines.isEmpty() ? shownText(failed[u"message"]) : lines.last().toString());
    }
}

/// The workload's first container with an image from that repository.
QJsonValue containerFrom(const QString &repository, const QJsonValue &workload)
{
    for (QJsonValue container : workload[u"spec"][u"template"][u"spec"][u"containers"].toArray()) {
        if (repositoryOf(container[u"image"].toString()) == repository)
            return container;
    }
    return QJsonValue::Undefined;
}

/// The operator's resource or the Helm release; empty if nothing tells.
QString installationOf(const QJsonValue &workload)
{
    const QJsonValue metadata = workload[u"metadata"];
    if (const QString resource = ownerOf(workload, "Mattermost"_L1); !resource.isEmpty())
        return u"mattermost/"_s + resource;
    return metadata[u"annotations"][u"meta.helm.sh/release-name"].toString(
        metadata[u"labels"][u"app.kubernetes.io/instance"].toString());
}

/// Deployments that run the product beside the pods' own workload, unless they belong to another installation.
struct Siblings
{
    QJsonObject jobServer;
    QJsonValue container; ///< of the job server
    QStringList others;
};

Siblings siblingsOf(const Objects &objects, const KubernetesSettings &settings)
{
    const QJsonArray workloads = workloadsOf(objects, settings.selector);
    const QJsonValue own = workloads.at(0);
    const QString repository =
        repositoryOf(containerOf(own[u"spec"][u"template"][u"spec"], settings)[u"image"].toString());
    if (workloads.size() != 1 || repository.isEmpty())
        return {};
    const QString installation = installationOf(own);
    Siblings found;
    QString jobServerName;
    for (const QJsonValue each : objects.deployments) {
        const QString name = each[u"metadata"][u"name"].toString();
        const QJsonValue container = containerFrom(repository, each);
        const QString theirs = installationOf(each);
        if (!container.isObject() || !isObjectName(name) ||
            (own[u"kind"] == "deployment"_L1 && own[u"metadata"][u"name"] == name) ||
            (theirs != installation && !theirs.isEmpty() && !installation.isEmpty()))
            continue;
        const QStringList words =
            container[u"command"].toVariant().toStringList() + container[u"args"].toVariant().toStringList();
        if (theirs == installation && jobServerName.isEmpty() && words.join(u' ').split(u' ').contains(u"jobserver")) {
            found.jobServer = each.toObject();
            found.container = container;
            jobServerName = name;
        } else if (each[u"spec"][u"replicas"].toInt(1) > 0) {
            found.others.append(u"deployment/"_s + name);
        }
    }
    // Without labels, it may just as well work for one of the others.
    if (installation.isEmpty() && !jobServerName.isEmpty() && !found.others.isEmpty())
        return {{}, {}, found.others << u"deployment/"_s + jobServerName};
    return found;
}

void addSiblings(QJsonObject &made, const Objects &objects, const KubernetesSettings &settings)
{
    const Siblings siblings = siblingsOf(objects, settings);
    if (!siblings.others.isEmpty())
        made.insert(u"others", QJsonArray::fromStringList(siblings.others));
    if (siblings.jobServer.isEmpty())
        return;
    const QJsonValue server = siblings.jobServer;
    const QString name = u"deployment/"_s + server[u"metadata"][u"name"].toString();
    int listed = 0;
    for (const QJsonValue pod : objects.jobServerPods)
        listed += isAlive(pod) && ownersOf({pod}).contains(name) ? 1 : 0;
    made.insert(u"jobServer", QJsonObject{{u"workload"_s, name},
                                          {u"container"_s, siblings.container[u"name"]},
                                          {u"image"_s, siblings.container[u"image"]},
                                          {u"wanted"_s, server[u"spec"][u"replicas"].toInt(1)},
                                          {u"pods"_s, std::max(listed, server[u"status"][u"replicas"].toInt())},
                                          {u"ready"_s, server[u"status"][u"readyReplicas"].toInt()},
                                          {u"rolling"_s, isRolling(server)}});
}

} // namespace

QString ownerOf(const QJsonValue &object, QLatin1StringView kind)
{
    const QString name = itemWith(object[u"metadata"][u"ownerReferences"], u"kind", kind)[u"name"].toString();
    return isObjectName(name) ? name : QString();
}

QStringList ownersOf(const QJsonArray &pods)
{
    QStringList owners;
    for (const QJsonValue pod : pods) {
        if (const QString set = ownerOf(pod, "StatefulSet"_L1); !set.isEmpty())
            owners.append(u"statefulset/"_s + set);
        else if (const QString replicas = ownerOf(pod, "ReplicaSet"_L1); !replicas.isEmpty())
            owners.append(u"deployment/"_s + replicas.section(u'-', 0, -2));
    }
    owners.removeDuplicates();
    return owners;
}

QJsonArray workloadsOf(const Objects &objects, const QString &selector)
{
    const QStringList present = ownersOf(objects.pods);
    const QStringList &owners = present.isEmpty() ? objects.formerOwners : present;
    QJsonArray found;
    for (const auto &[kind, list] :
         {std::pair(u"deployment"_s, objects.deployments), {u"statefulset"_s, objects.statefulSets}}) {
        for (const QJsonValue each : list) {
            const QString name = each[u"metadata"][u"name"].toString();
            const QJsonObject labels = each[u"spec"][u"template"][u"metadata"][u"labels"].toObject();
            if (!isObjectName(name) ||
                (!owners.contains(QString(kind + u'/' + name)) && !fitsSelector(labels, selector)))
                continue;
            QJsonObject workload = each.toObject();
            workload.insert(u"kind", kind);
            found.append(workload);
        }
    }
    return found;
}

QJsonObject jobServerOf(const Objects &objects, const KubernetesSettings &settings)
{
    return siblingsOf(objects, settings).jobServer;
}

QString jobContainerOf(const QJsonObject &pod)
{
    const QJsonValue all = pod[u"spec"][u"containers"];
    const QString awaited = awaitedContainer(pod);
    return awaited.isEmpty() ? itemWith(all, u"name", u"mattermost"_s)[u"name"].toString(all[0][u"name"].toString())
                             : awaited;
}

QJsonObject summaryOf(const Objects &objects, const KubernetesSettings &settings)
{
    QJsonArray pods;
    for (const QJsonValue pod : objects.pods) {
        if (isAlive(pod) && ownerOf(pod, "Job"_L1).isEmpty())
            pods.append(podSummary(pod, settings, objects.readAt));
    }
    QJsonObject made{{u"pods"_s, pods}};
    addWorkloads(made, workloadsOf(objects, settings.selector), settings);
    addSiblings(made, objects, settings);
    if (!objects.resource.isEmpty())
        addOperator(made, objects);
    addUpdateJob(made, objects);
    return made;
}

} // namespace rollcall::kube
