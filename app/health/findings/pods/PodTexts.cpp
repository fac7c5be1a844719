// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Findings about Kubernetes and containers.
#include "health/model/Entry.h"
#include "health/wording/AdviceContext.h"
#include "health/wording/PodSteps.h"
#include "health/wording/Reasons.h"

namespace rollcall {

namespace {

class PodsFindings
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static QString access(const FindingText &s)
    {
        const QString reason = s.word(u"reason");
        const char *text = QT_TR_NOOP("the Kubernetes API server cannot be reached");
        if (reason == u"no-kubectl")
            text = QT_TR_NOOP("the program kubectl is not installed, or not in the PATH");
        else if (reason == u"kubectl")
            text = QT_TR_NOOP("the program kubectl has ended");
        else if (reason == u"no-context")
            text = QT_TR_NOOP("your kubeconfig cannot be read, or lacks this context");
        else if (reason == u"not-agreed")
            text = QT_TR_NOOP("nobody has agreed yet to run kubectl for this API server");
        else if (reason == u"login")
            text = QT_TR_NOOP("your Kubernetes login has expired or is refused");
        else if (reason == u"forbidden")
            text = QT_TR_NOOP("your Kubernetes login lacks a right");
        else if (reason == u"websocket")
            text = QT_TR_NOOP("the pods' WebSockets are not checked");
        else if (reason == u"refused")
            text = QT_TR_NOOP("Kubernetes refuses the request");
        return withWords(s, s.say({text}), s.word(u"detail", 300));
    }

    static QString failing(const FindingText &s)
    {
        const QString reason = s.word(u"reason");
        const char *text = QT_TR_NOOP("the container {container} of {nodes} cannot start ({reason})");
        if (reason == u"CrashLoopBackOff")
            text = QT_TR_NOOP("the container {container} of {nodes} is in a crash loop, with exit status {exitCode}");
        else if (reason == u"OOMKilled")
            text = QT_TR_NOOP("the container {container} of {nodes} was killed for lack of memory");
        else if (reason == u"ImagePullBackOff")
            text = QT_TR_NOOP("the image {image} cannot be pulled for {nodes}");
        else if (reason == u"Unschedulable")
            text = QT_TR_NOOP("Kubernetes finds no machine for {nodes}");
        else if (reason == u"PodInitializing")
            text = QT_TR_NOOP("the init container {container} of {nodes} has not finished");
        else if (reason == u"NotReady")
            text = QT_TR_NOOP("Kubernetes sends no users to {nodes} (not ready)");
        return withWords(s, s.say({text}), s.word(u"detail", 300));
    }

    static QString reasonOf(const FindingText &s) { return s.word(u"reason", 40); }

    static QString missing(const FindingText &s)
    {
        const char *text = s.number(u"wanted") == 0 ? QT_TR_NOOP("the workload is scaled to zero pods")
                           : s.number(u"pods") == 0
                               ? QT_TR_NOOP("no pod in the namespace {namespace} matches {selector}")
                               : QT_TR_NOOP("pods are missing: {ready} of {wanted} ready");
        return withWords(s, s.say({text}), s.word(u"detail", 300));
    }

    static QString stuck(const FindingText &s)
    {
        return withWords(
            s,
            s.say({s.word(u"reason") == u"job"       ? QT_TR_NOOP("the operator's update job failed")
                   : s.word(u"reason") == u"sidecar" ? QT_TR_NOOP("sidecars keep the operator's update job from ending")
                   : s.word(u"reason") != u"deadline" ? QT_TR_NOOP("the change of the pods is held up")
                                                      : QT_TR_NOOP("the rollout has passed its progress deadline")}),
            s.word(u"detail", 300));
    }

    static QString container(const FindingText &s)
    {
        const QString reason = s.word(u"reason");
        const char *text = QT_TR_NOOP("the container {container} is down with exit status {exitCode}");
        if (s.has(u"missing"))
            text = QT_TR_NOOP("the container {container} runs, but is unhealthy: its health check needs {missing}, "
                              "which the image lacks");
        else if (reason == u"unhealthy")
            text = QT_TR_NOOP("the container {container} runs, but fails its health check");
        else if (reason == u"memory")
            text = QT_TR_NOOP("the container {container} was killed for lack of memory");
        else if (reason == u"restarting")
            text = QT_TR_NOOP("the container {container} keeps restarting, with exit status {exitCode}");
        return withWords(s, s.say({text}), s.word(u"detail", 300));
    }

    static constexpr StepText mendCheck[] = {
        {QT_TR_NOOP("Give the health check a command that the image has, or remove yours to use the image's own. Then "
                    "recreate the container: some proxies send no requests to an unhealthy one.")},
    };
    static constexpr StepText containerMemory[] = {
        {QT_TR_NOOP("Raise the container's memory limit, or free memory on its machine.")},
    };
    static constexpr StepText containerLog[] = {
        {QT_TR_NOOP("Read the end of the log of the container {container}, with docker logs or podman logs.")},
    };
    static constexpr StepText tryKubectl[] = {
        {QT_TR_NOOP("Make this command work in your terminal. Rollcall uses the same kubectl and login, and tries "
                    "again by itself."),
         "{kubectl} get pods", Where::Here},
    };
    static constexpr StepText agree[] = {
        {QT_TR_NOOP("Agree in the window, or run rollcall trust with the cluster file.")},
    };
    static constexpr StepText rights[] = {
        {QT_TR_NOOP("Compare your rights with the Role on the Kubernetes page of the help."),
         "{kubectl} auth can-i --list", Where::Here},
    };
    static constexpr StepText crashed[] = {
        {QT_TR_NOOP("Read why the container ended last time."),
         {"{kubectl} logs {node} -c {container} --previous --tail 40", Does::ReadPodLog},
         Where::Here},
        PodSteps::Describe,
    };
    static constexpr StepText initializing[] = {
        {QT_TR_NOOP("Read what the init container is waiting for."),
         {"{kubectl} logs {node} -c {container} --tail 40", Does::ReadPodLog},
         Where::Here},
        PodSteps::Describe,
    };
    static constexpr StepText sidecars[] = {
        {QT_TR_NOOP("Stop the sidecars in the job's pod, or keep them out of the job. The migration itself is done."),
         "{kubectl} describe pods -l job-name=mattermost-update-check", Where::Here},
    };
    static constexpr StepText direct[] = {
        {QT_TR_NOOP("To check them, run Rollcall where kubectl reaches the API server without a proxy, with the Role "
                    "from the help.")},
    };
    static constexpr StepText memory[] = {
        {QT_TR_NOOP("Look at the container's memory limit, and raise it where the workload is defined."),
         "{kubectl} get pod {node} -o 'custom-columns=LIMIT:.spec.containers[*].resources.limits.memory'", Where::Here},
    };
    static constexpr StepText described[] = {
        PodSteps::Describe,
    };
    static constexpr StepText labels[] = {
        {QT_TR_NOOP("Compare the labels and counts with the cluster file."),
         "{kubectl} get deployments,pods --show-labels", Where::Here},
        PodSteps::Warnings,
    };
    static constexpr StepText warnings[] = {
        PodSteps::Warnings,
        {QT_TR_NOOP("Fix the cause or set the old version again. Kubernetes does not roll back by itself.")},
    };
    static constexpr StepText job[] = {
        {QT_TR_NOOP("Read the job's log. The schema may already have changed in part."),
         {"{kubectl} logs job/mattermost-update-check --tail 40", Does::ReadPodLog},
         Where::Here},
        {QT_TR_NOOP("After fixing the cause, delete the job so that the operator runs it again."),
         "{kubectl} delete job mattermost-update-check", Where::Here},
    };

    static Steps forAccess(const AdviceContext &c)
    {
        return c.word(u"reason") == u"not-agreed"  ? Steps(agree)
               : c.word(u"reason") == u"forbidden" ? Steps(rights)
               : c.word(u"reason") == u"websocket" ? Steps(direct)
                                                   : Steps(tryKubectl);
    }

    static Steps forPod(const AdviceContext &c)
    {
        return c.word(u"reason") == u"CrashLoopBackOff"  ? Steps(crashed)
               : c.word(u"reason") == u"OOMKilled"       ? Steps(memory)
               : c.word(u"reason") == u"PodInitializing" ? Steps(initializing)
                                                         : Steps(described);
    }

    static Steps forContainer(const AdviceContext &c)
    {
        return c.has(u"missing")                ? Steps(mendCheck)
               : c.word(u"reason") == u"memory" ? Steps(containerMemory)
                                                : Steps(containerLog);
    }

    static Steps forRollout(const AdviceContext &c)
    {
        return c.word(u"reason") == u"job"       ? Steps(job)
               : c.word(u"reason") == u"sidecar" ? Steps(sidecars)
                                                 : Steps(warnings);
    }

    static constexpr Entry entries[] = {
        {.code = Code::KubernetesAccess,
         .severity = Severity::Unknown,
         .scope = Scope::Computer,
         .rank = Rank::Computer,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Itself,
         .sentence = access,
         .brief = QT_TR_NOOP("Kubernetes cannot be read"),
         .advice = forAccess,
         .past = {QT_TR_NOOP("Kubernetes could not be read")}},
        {.code = Code::PodFailing,
         .severity = Severity::Critical,
         .scope = Scope::Node,
         .rank = Rank::Away,
         .hold = Hold::None,
         .shownIn = ShownIn::Pods,
         .stageOf = StageOf::Process,
         .charts = Shown::Memory,
         .traits = Trait::OfProcess,
         .sentence = failing,
         .brief = reasonOf,
         .advice = forPod,
         .past = {QT_TR_NOOP("{nodes} failed in Kubernetes")}},
        {.code = Code::PodMissing,
         .severity = Severity::Critical,
         .scope = Scope::Cluster,
         .rank = Rank::Away,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Pods,
         .sentence = missing,
         .brief = QT_TR_NOOP("pods are missing"),
         .advice = labels,
         .past = {QT_TR_NOOP("some pods were missing")}},
        {.code = Code::RolloutStuck,
         .severity = Severity::Critical,
         .scope = Scope::Cluster,
         .rank = Rank::Component,
         .hold = Hold::Retry,
         .shownIn = ShownIn::Pods,
         .sentence = stuck,
         .brief = QT_TR_NOOP("rollout is stuck"),
         .advice = forRollout,
         .past = {QT_TR_NOOP("a rollout was stuck")}},
        fileEntry(Code::ContainerFailing, Severity::Critical, Rank::Health, container, QT_TR_NOOP("container fails"),
                  forContainer)
            .withPast(QT_TR_NOOP("a container failed")),
    };
    static_assert(isComplete(entries, Family::Pods));
};

} // namespace

std::span<const Entry> podEntries()
{
    return PodsFindings::entries;
}

} // namespace rollcall
