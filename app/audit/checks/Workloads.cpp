// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What Kubernetes runs besides the pods that are watched.
#include "audit/AuditInput.h"
#include "health/model/Workload.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class WorkloadChecks
{
    Q_DECLARE_TR_FUNCTIONS(Wording)

public:
    static Verdict siblings(const AuditInput &input)
    {
        const WorkloadFact &fact = *workloadOf(input.state());
        if (!fact.otherWorkloads.isEmpty())
            return input.say(Grade::Warn,
                             {QT_TR_NOOP("the guide leaves out other workloads that run Mattermost: {names}; stop and "
                                         "upgrade them yourself if they use the same database")},
                             {{"names", input.phrases().list(fact.otherWorkloads)}},
                             {{u"workloads"_s, QJsonArray::fromStringList(fact.otherWorkloads)}});
        if (!fact.jobServer)
            return input.say(Grade::Pass, {QT_TR_NOOP("no other Deployment of this installation was found")});
        if (hasJobServerOfOtherVersion(fact))
            return input.say(
                Grade::Warn, {QT_TR_NOOP("the job server {name} runs {image}, but the pods run {wanted}")},
                {{"name", fact.jobServer->workload}, {"image", fact.jobServer->image}, {"wanted", fact.image}});
        return input.say(Grade::Pass, {QT_TR_NOOP("the job server {name} has the same version as the pods")},
                         {{"name", fact.jobServer->workload}});
    }

    static Verdict operatorState(const AuditInput &input)
    {
        if (!workloadOf(input.state())->isReconciling)
            return input.say(Grade::Pass, {QT_TR_NOOP("the operator reports the installation as stable")});
        return input.say(Grade::Warn, {QT_TR_NOOP("the operator does not report the installation as stable, so the "
                                                  "guide judges by the Deployment and its pods alone")});
    }
};

} // namespace

std::span<const AuditRow> workloadChecks(const ClusterState &state)
{
    static constexpr AuditRow rows[] = {
        {.id = "kubernetes.workloads",
         .source = {docs::Availability, "Job server"},
         .judge = WorkloadChecks::siblings,
         .matters = Upgrade | UpgradeWithDowntime},
        {.id = "kubernetes.operator",
         .source = {"Mattermost Operator", "health_check.go"},
         .judge = WorkloadChecks::operatorState,
         .matters = Upgrade | UpgradeWithDowntime | Restart,
         .remedy = {QT_TRANSLATE_NOOP("Wording",
                                      "If no change is under way, read the operator's log. It may not find the Ingress "
                                      "by its labels, or the load balancer may have no address.")}},
    };
    const WorkloadFact *fact = workloadOf(state);
    if (!fact || !fact->trouble.isEmpty() || fact->workload.isEmpty())
        return {};
    return std::span(rows).first(fact->resource.isEmpty() ? 1 : 2);
}

} // namespace rollcall
