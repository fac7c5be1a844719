// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Which workloads make up an installation, and what the guide and the audit make of them.
#include "audit/Audit.h"
#include "cluster/Pods.h"
#include "guide/plan/PlanJson.h"
#include "guide/plan/Preparation.h"
#include "guide/plan/WorkloadValues.h"
#include "guide/procedure/Procedure.h"
#include "health/model/Workload.h"
#include "kube/RecheckPolicy.h"
#include "kube/Selector.h"
#include "kube/Summary.h"
#include "unit/health/Bench.h"

namespace rollcall::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

struct Workloads : testing::Test
{
    Bench bench{0};
    kube::Objects objects;

    Workloads()
    {
        bench.file.kubernetes = {u"c"_s, u"n"_s, u"app=chat"_s};
        objects.pods = {parsed(uR"({"metadata":{"name":"chat-1-a"}})"_s)};
    }
    static QJsonObject parsed(const QString &json) { return QJsonDocument::fromJson(json.toUtf8()).object(); }
    void deploy(const QString &name, const QString &image, const QString &release = {}, int replicas = 1)
    {
        objects.deployments.append(parsed(uR"({"metadata":{"name":"%1","labels":{"app.kubernetes.io/instance":"%3"}},
            "spec":{"replicas":%5,"template":{"metadata":{"labels":{"app":"%1"}},
                    "spec":{"containers":[{"name":"c","image":"%2","command":["mattermost","%4"]}]}}},
            "status":{"readyReplicas":%5}})"_s.arg(name, image, release, name.section(u'-', -1),
                                                   QString::number(replicas))));
    }
    WorkloadFact fact() const
    {
        return readWorkload(QJsonDocument(kube::summaryOf(objects, *bench.file.kubernetes)).toJson());
    }
    ClusterStatePtr state()
    {
        bench.answer(bench.file.workloadId().value + 1, u"ping"_s, {fact()});
        return bench.state();
    }
    std::string gate(GateKind kind, const QString &expected = {})
    {
        const GateResult result = evaluateGate({.kind = kind, .expected = expected}, *state(), {});
        return result.holds() ? std::string() : result.evidence.english().toStdString();
    }
    std::string check(const QString &id)
    {
        const std::vector<Check> checks = auditCluster(*state(), {});
        const auto found = std::ranges::find(checks, id, &Check::id);
        return found == checks.end() ? ""
                                     : QString(checkResultName(found->result) + u' ' + found->message).toStdString();
    }
    std::string step(const QString &procedure, const QString &id, const QMap<QString, QString> &more = {})
    {
        ProcedureRequest request{.procedure = procedure, .from = u"1"_s, .to = u"2"_s};
        request.values = workloadValues(*state()).value();
        request.values.insert(more);
        const ProcedurePlan plan = ProcedureBook::builtIn(u"mattermost"_s).value().plan(bench.file, request).value();
        QString text = plan.step(id)->expected.english();
        for (const ProcedureCommand &command : plan.step(id)->commands)
            text += command.run + u'\n';
        return text.toStdString();
    }
};

using testing::AllOf;
using testing::HasSubstr;
using testing::StartsWith;

TEST_F(Workloads, EveryFormOfSelectorIsMatched)
{
    const QJsonObject labels{{u"app"_s, u"chat"_s}, {u"example.com/tier"_s, u"web"_s}};
    for (const char *selector : {"app=chat", "app == chat", "app in (a, chat),example.com/tier", "app in(chat) , !b",
                                 "app notin (a,b)", "b notin (a)", "app!=a,b!=a"})
        EXPECT_TRUE(kube::fitsSelector(labels, QString::fromUtf8(selector))) << selector;
    for (const char *selector : {"", "app=a", "app!=chat", "app in (a)", "b in (chat)", "app notin (chat)", "!app", "b",
                                 "app=chat,b=", "app in (chat", "app chat"})
        EXPECT_FALSE(kube::fitsSelector(labels, QString::fromUtf8(selector))) << selector;
}

TEST_F(Workloads, ThePlanAnnouncesDowntimeIfAllPodsAreRecreatedAtOnce)
{
    const auto hasDowntime = [this] {
        const GuideRequest restart{.choices = {.procedure = u"restart"_s}};
        return toJson(prepare(*state(), restart, GuideRules::load(u"mattermost"_s)).plan)[u"downtime"].toBool();
    };
    deploy(u"chat"_s, u"m:1"_s);
    EXPECT_FALSE(hasDowntime());
    QJsonObject deployment = objects.deployments.takeAt(0).toObject();
    QJsonObject spec = deployment[u"spec"].toObject();
    spec[u"strategy"] = parsed(uR"({"type":"Recreate"})"_s);
    deployment[u"spec"] = spec;
    objects.deployments.append(deployment);
    EXPECT_TRUE(hasDowntime());
}

TEST_F(Workloads, AreRememberedIfOnlyTheirPodsFitTheSelector)
{
    deploy(u"web"_s, u"m:1"_s);
    EXPECT_EQ(gate(GateKind::RolledOut, u"image 1"_s),
              "The selector does not find exactly one Deployment or StatefulSet.");
    objects.formerOwners = {u"deployment/web"_s};
    EXPECT_EQ(gate(GateKind::RolledOut, u"image 1"_s), "");
}

TEST_F(Workloads, OnlyTheInstallationsOwnJobServerIsChanged)
{
    deploy(u"chat"_s, u"host:5000/m:1"_s, u"prod"_s);
    deploy(u"staging"_s, u"host:5000/m:2"_s, u"staging"_s);
    deploy(u"staging-jobserver"_s, u"host:5000/m:2"_s, u"staging"_s);
    deploy(u"push"_s, u"host:5000/push:1"_s, u"prod"_s);
    EXPECT_EQ(check(u"kubernetes.workloads"_s), "pass No other Deployment of this installation was found.");
    deploy(u"chat-jobserver"_s, u"host:5000/m:1@sha256:0"_s, u"prod"_s);
    EXPECT_THAT(step(u"upgrade"_s, u"roll"_s), HasSubstr("set image deployment/chat-jobserver c=host:5000/m:2\n"));
    EXPECT_THAT(check(u"kubernetes.workloads"_s), StartsWith("pass The job server deployment/chat-jobserver"));
    EXPECT_EQ(check(u"data.jobs"_s), "pass Jobs run on the job server deployment/chat-jobserver.");
    deploy(u"canary"_s, u"host:5000/m:1"_s);
    EXPECT_THAT(check(u"kubernetes.workloads"_s), AllOf(StartsWith("warn"), HasSubstr(": deployment/canary;")));
}

TEST_F(Workloads, AJobServerThatMayBeAnothersIsOnlyNamed)
{
    for (const QString &name : {u"chat"_s, u"staging"_s, u"a-jobserver"_s})
        deploy(name, u"m:1"_s);
    EXPECT_FALSE(fact().jobServer);
    EXPECT_EQ(fact().otherWorkloads.join(u' '), u"deployment/staging deployment/a-jobserver"_s);
}

TEST_F(Workloads, AJobServerThatIsLeftBehindHoldsTheUpgradeUp)
{
    objects.pods = {};
    deploy(u"chat"_s, u"m:2"_s, {}, 0);
    deploy(u"chat-jobserver"_s, u"m:1"_s, {}, 0);
    EXPECT_EQ(gate(GateKind::Stopped), "");
    objects.jobServerPods = {parsed(uR"({"metadata":{"deletionTimestamp":"2026-01-01T00:00:00Z",
        "ownerReferences":[{"kind":"ReplicaSet","name":"chat-jobserver-1"}]}})"_s)};
    EXPECT_EQ(gate(GateKind::Stopped), "The job server deployment/chat-jobserver is still running.");
    EXPECT_EQ(gate(GateKind::RolledOut, u"image 2"_s),
              "The job server deployment/chat-jobserver still has the image m:1.");
    EXPECT_THAT(check(u"kubernetes.workloads"_s), AllOf(StartsWith("warn"), HasSubstr("runs m:1")));
    EXPECT_EQ(check(u"data.jobs"_s), "fail The job server deployment/chat-jobserver has no ready pod.");
}

TEST_F(Workloads, TheLinesToCommitCoverSizeAndJobServer)
{
    deploy(u"chat"_s, u"m:1"_s);
    const QString downtime = u"upgrade-with-downtime"_s;
    const QMap<QString, QString> flux{{u"manager"_s, u"Flux"_s}};
    const QMap<QString, QString> operated{{u"manager"_s, u"Flux"_s}, {u"hasOperator"_s, u"yes"_s}};
    EXPECT_THAT(step(downtime, u"scale-down"_s, operated), HasSubstr("size, remove it"));
    deploy(u"chat-jobserver"_s, u"m:1"_s);
    EXPECT_THAT(step(downtime, u"scale-down"_s, operated),
                AllOf(HasSubstr("size, remove it"), HasSubstr("dedicatedJobServer: false")));
    for (const QString &id : {u"scale-down"_s, u"set-version"_s, u"scale-up"_s})
        EXPECT_THAT(step(downtime, id, flux), HasSubstr("deployment/chat-jobserver"));
}

TEST_F(Workloads, EarlyRoundsEndWhenNothingChanges)
{
    kube::RecheckPolicy policy;
    QJsonObject summary{{u"reconciling"_s, true}};
    EXPECT_TRUE(policy.wantsEarlyRound(summary, bench.now()));
    EXPECT_TRUE(policy.wantsEarlyRound(summary, bench.now() + 29s));
    EXPECT_FALSE(policy.wantsEarlyRound(summary, bench.now() + 31s));
    summary.insert(u"wanted", 3);
    EXPECT_TRUE(policy.wantsEarlyRound(summary, bench.now() + 32s));
}

} // namespace

} // namespace rollcall::test
