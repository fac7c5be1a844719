// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "cluster/Pods.h"
#include "guide/procedure/Procedure.h"
#include "health/findings/Rules.h"
#include "health/model/PlannedWork.h"
#include "health/model/Workload.h"
#include "health/wording/Wording.h"
#include "kube/PodProxy.h"
#include "kube/Summary.h"

#include <QJsonDocument>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

Result<ClusterFile> fileWithKeys(const QByteArray &keys)
{
    return ClusterFile::parse(R"({"schema":1,"name":"c",)" + keys + '}', u"f"_s);
}

WorkloadFact factOfPod(const QByteArray &status)
{
    kube::Objects objects;
    objects.pods = QJsonDocument::fromJson(R"([{"metadata":{"name":"a"},"status":)" + status + "}]").array();
    return readWorkload(QJsonDocument(kube::summaryOf(objects, {})).toJson());
}

TEST(PodsTest, ReplacementsReuseSlotsAndSurviveStoring)
{
    ClusterFile file = fileWithKeys(R"("kubernetes":{"context":"arn:aws:eks:1/c","namespace":"n","selector":"a=b"},
        "probes":[{"name":"p","url":"http://other"}])")
                           .value();
    for (int i = 0; i < 20; ++i) {
        file = withPods(file, {u"p%1"_s.arg(i), u"p%1"_s.arg(i + 1)});
        EXPECT_EQ(file.settings(TargetId{1}).seriesName(), u"pod 2"_s);
        EXPECT_EQ(file.nodes[std::size_t(i % 2)].name, u"p%1"_s.arg(i));
        EXPECT_TRUE(ClusterFile::parse(file.toJson(), u"f"_s).value() == file);
    }
}

TEST(PodsTest, AFileCannotSteerKubectl)
{
    for (const char *keys : {R"("context":"--kubeconfig=x","namespace":"n")", R"("context":"c","namespace":".*")",
                             R"("context":"c","namespace":"n","kubeconfig":"/x")"})
        EXPECT_FALSE(fileWithKeys(R"("kubernetes":{"selector":"a",)"_ba + keys + '}').ok()) << keys;
}

TEST(PodsTest, ReasonsOfPods)
{
    EXPECT_TRUE(factOfPod(R"({"phase":"Failed","reason":"Evicted"})").pods.empty());
    for (const auto &[status, reason] :
         {std::pair(R"({"conditions":[{"type":"PodScheduled","reason":"Unschedulable"}]})", "Unschedulable"),
          {R"({"containerStatuses":[{"state":{"waiting":{"reason":"ContainerCreating"}}}]})", ""},
          {R"({"initContainerStatuses":[{"state":{"terminated":{"exitCode":0}}}]})", ""},
          {R"({"initContainerStatuses":[{"state":{"terminated":{"exitCode":2}}}]})", "CrashLoopBackOff"}})
        EXPECT_EQ(factOfPod(status).pods.at(0).reason, QLatin1StringView(reason));
}

TEST(PodsTest, WhatHoldsARolloutUp)
{
    const auto object = [](const char *json) { return QJsonDocument::fromJson(json).object(); };
    kube::Objects objects;
    const auto stuck = [&objects] { return kube::summaryOf(objects, {{}, {}, u"a=b"_s}).value(u"stuck").toString(); };
    objects.resource = object(R"({"spec":{"version":"2"},"status":{"error":"no secret"}})");
    EXPECT_EQ(stuck(), u"operator");
    objects.job = object(R"({"spec":{"template":{"spec":{"containers":[{"image":"m:2"}]}}}})");
    objects.jobPod = object(R"({"status":{"containerStatuses":[{"state":{"waiting":{"reason":"ErrImagePull"}}}]}})");
    EXPECT_EQ(stuck(), u"blocked");
    objects.resource = object(R"({"spec":{"version":"1"}})");
    EXPECT_EQ(stuck(), u"");
    objects.deployments = {object(R"({"metadata":{"name":"d"},"spec":{"template":{"metadata":{"labels":{"a":"b"}}}},
        "status":{"replicas":2,"conditions":[{"type":"ReplicaFailure","status":"True"}]}})")};
    EXPECT_EQ(stuck(), u"blocked");
}

TEST(PodsTest, PlannedDowntimeExcusesTheProxyWithAnyNumberOfPods)
{
    const ClusterFile written =
        fileWithKeys(R"("publicUrl":"http://chat","kubernetes":{"context":"c","namespace":"n","selector":"a=b"})")
            .value();
    const QDateTime now = QDateTime::fromSecsSinceEpoch(1000);
    for (const QStringList &pods : {QStringList(), QStringList{u"a"_s}, QStringList{u"a"_s, u"b"_s}}) {
        const ClusterFile file = withPods(written, pods);
        PlannedWork work;
        work.works = work.drains = {{file.targetName(file.workloadId()), now.addSecs(60)}};
        std::vector<ProposedFinding> findings(1);
        Finding &error = findings.front().finding;
        error.code = Code::ProxyError;
        error.severity = Severity::Critical;
        error.targets = {file.proxyId()};
        applyPlannedWork(work, file, now, findings);
        EXPECT_TRUE(error.isPlanned) << pods.size() << " pods";
    }
}

TEST(PodsTest, AdviceOnTheProxyAsksKubernetesAndNoPod)
{
    const ClusterFile written =
        fileWithKeys(R"("publicUrl":"http://chat","kubernetes":{"context":"c","namespace":"n","selector":"a=b"})")
            .value();
    for (const QStringList &pods : {QStringList(), QStringList{u"a"_s, u"b"_s}}) {
        const ClusterFile file = withPods(written, pods);
        Finding error;
        error.code = Code::ProxyError;
        error.targets = {file.proxyId()};
        QString commands;
        for (const Step &step : Wording().advice(file, error))
            commands += step.command;
        EXPECT_THAT(commands.toStdString(), testing::MatchesRegex("kubectl .* describe services,ingresses"));
    }
}

TEST(PodsTest, AnAutoscalerGetsFiveMinutes)
{
    WorkloadFact::Pod pod;
    pod.created = QDateTime::fromSecsSinceEpoch(1000);
    pod.reason = u"Unschedulable"_s;
    EXPECT_EQ(endOfTransition(pod, {}).toSecsSinceEpoch(), 1300);
}

TEST(PodsTest, AuthorizationNeverGoesToTheApiServer)
{
    const QByteArray head = "GET /a HTTP/1.1\r\nHost: pod\r\nAuthorization: Bearer t\r\n\r\n";
    EXPECT_EQ(kube::proxiedHead(head, "/p", true),
              "GET /p/a HTTP/1.1\r\nHost: localhost\r\nCookie: MMAUTHTOKEN=t\r\nConnection: close\r\n\r\n");
    EXPECT_EQ(kube::proxiedHead(head, "/p", false), "");
    EXPECT_EQ(kube::proxiedHead("GET /%2e%2e/x HTTP/1.1\r\n\r\n", "/p", true), "");
}

TEST(PodsTest, ComposeEditsTheConfigurationOnTheHost)
{
    ProcedureRequest request;
    request.procedure = u"config-change"_s;
    request.keys = {u"TeamSettings.SiteName"_s};
    for (const char *more : {"]", R"(,{"name":"b","url":"http://b"}])"}) {
        const auto file =
            fileWithKeys(R"("install":{"composeFiles":["/d/c.yml"]},"nodes":[{"name":"a","url":"http://a"})"_ba + more);
        const auto plan = ProcedureBook::builtIn(u"mattermost"_s).value().plan(file.value(), request);
        ASSERT_TRUE(plan.ok()) << plan.error().message.toStdString();
        const QByteArray text = QJsonDocument(plan.value().toJson()).toJson();
        EXPECT_TRUE(text.contains("sudoedit /d/volumes/app/mattermost/config/config.json"));
        EXPECT_TRUE(text.contains("docker compose -f /d/c.yml up -d"));
        EXPECT_FALSE(text.contains(" /mattermost"));
    }
}

TEST(PodsTest, ComposeProvesAChangeAndCollectsTheDebugLog)
{
    const ClusterFile file =
        fileWithKeys(R"("install":{"composeFiles":["/d/c.yml"]},"nodes":[{"name":"a","url":"http://a"}])").value();
    const ProcedureBook book = ProcedureBook::builtIn(u"mattermost"_s).value();
    for (const auto &[key, proof] : {std::pair(u"ServiceSettings.SiteURL"_s, GateKind::ConfigurationChanged),
                                     {u"SqlSettings.DataSource"_s, GateKind::Confirmed},
                                     {u"EmailSettings.SMTPPassword"_s, GateKind::Confirmed}}) {
        const ProcedurePlan plan = book.plan(file, {.procedure = u"config-change"_s, .keys = {key}}).value();
        EXPECT_EQ(plan.steps.at(1).id, u"a.edit-environment"_s);
        EXPECT_EQ(plan.steps.back().exit.front().kind, proof) << key.toStdString();
    }
    const ProcedurePlan capture = book.plan(file, {.procedure = u"capture"_s}).value();
    ASSERT_EQ(capture.step(u"collect"_s)->commands.size(), 2U);
    EXPECT_THAT(capture.step(u"collect"_s)->commands.front().run.toStdString(),
                testing::AllOf(testing::HasSubstr("service='mattermost'\ninstall='/mattermost'"),
                               testing::HasSubstr(R"(compose cp "$service:$install/logs/mattermost.log" -)")));
}

} // namespace

} // namespace rollcall::test
