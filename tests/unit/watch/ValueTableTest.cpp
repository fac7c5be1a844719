// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/model/ValueTable.h"
#include "bundle/findings/Judging.h"
#include "health/model/Workload.h"
#include "kube/Summary.h"
#include "products/mattermost/Mattermost.h"
#include "unit/audit/AuditScenario.h"
#include "unit/bundle/MemoryContent.h"

using namespace Qt::StringLiterals;

namespace rollcall::test {

TEST(ValueTable, AMistakeInARowIsAnError)
{
    for (const char *row :
         {R"({"when":["a => 1"]})", R"({"when":["a"]})", R"({"when":["a > b"]})", R"({"when":["a is ["]})",
          R"({"when":["a is b c"]})", R"({"when":[]})", R"({"when":["a > 1"],"code":"x"})",
          R"({"when":["a > 1"],"in":"watch"})", R"({"when":["a > 1"],"code":"config.sql_trace","in":"live"})"})
        EXPECT_FALSE(ValueRule::read(QJsonDocument::fromJson(row).object()).ok()) << row;
    EXPECT_GT(valueRules().size(), 40U);
    for (const ValueRule &rule : valueRules()) {
        for (const auto code : rule.row[u"explains"].toArray())
            EXPECT_TRUE(codeFromName(code.toString())) << qPrintable(rule.id);
    }
}

TEST(ValueTable, RowsReadHostsAndTheBalancer)
{
    AuditScenario site;
    site.set(0, "ComplianceSettings.Enable", u"true"_s);
    site.set(0, "ComplianceSettings.Directory", u"./data/"_s);
    site.hostSays(2, "nfs4", "ext4");
    site.hostSays(3, "Processors=", "net.ipv4.tcp_mem = 1 2 3\nProcessors=");
    site.fact<ConfigFact>(1, "config")
        .values.insert(
            std::get<ConfigFact>(mattermost::readConfig(R"({"ClusterSettings":{"UseIPAddress":false}})").facts.front())
                .values);
    site.answers[0][u"statistics"_s] = {
        BalancerFact{{{u"chat"_s, u"app1"_s, {}, u"no check"_s}, {u"chat"_s, u"app2"_s, {}, u"UP"_s}}}};
    QMap<QString, Check> checks;
    for (const Check &each : site.audit())
        checks[each.id] = each;
    EXPECT_TRUE(checks[u"data.compliance_folder"_s].message.contains(u"on app2 (./data/)"));
    EXPECT_TRUE(checks[u"cluster.host_names"_s].message.contains(u"off on app1,"));
    EXPECT_TRUE(checks[u"proxy.health_check"_s].message.contains(u"of app1 in"));
    EXPECT_EQ(checks[u"host.kernel"_s].result, Check::Result::Warn);
}

TEST(ValueTable, RowsReadThePodsProbes)
{
    const auto warnings = [](const QString &product, const QString &probes) {
        Bench bench(1);
        bench.file.product = product;
        bench.file.kubernetes = {u"c"_s, u"n"_s, u"app=a"_s};
        kube::Objects objects;
        objects.deployments = QJsonDocument::fromJson(uR"([{"metadata":{"name":"a"},"spec":{"template":{
            "metadata":{"labels":{"app":"a"}},"spec":{"containers":[{%1}]}}}}])"_s.arg(probes)
                                                          .toUtf8())
                                  .array();
        bench.answer(bench.file.workloadId().value + 1, u"ping"_s,
                     {readWorkload(QJsonDocument(kube::summaryOf(objects, *bench.file.kubernetes)).toJson())});
        QString said;
        for (const Check &each : auditCluster(*bench.state(), {}))
            said += each.id.startsWith(u"kubernetes.") && each.result == Check::Result::Warn ? each.message : QString();
        return said;
    };
    const QString paths = uR"("readinessProbe":{"httpGet":{"path":"%1"}},"livenessProbe":{"httpGet":{"path":"%1"}})"_s;
    EXPECT_TRUE(warnings(u"mattermost"_s, {}).contains(u"no readiness probe"));
    EXPECT_TRUE(warnings(u"mattermost"_s, paths.arg(u"/api/v4/system/ping")).isEmpty());
    EXPECT_TRUE(warnings(u"gitlab"_s, paths.arg(u"/-/readiness?token=a&all=1")).contains(u"(/-/readiness?all=1)"));
    for (const QString &product : {u"gitlab"_s, u"wso2-mi"_s, u"wso2-apim"_s})
        EXPECT_TRUE(warnings(product, uR"("readinessProbe":{"tcpSocket":{}})"_s).contains(u"(tcp)"));
}

TEST(ValueTable, RowsReadMetrics)
{
    const ClusterStatePtr state = AuditScenario().state();
    const auto holds = [&state](const QString &condition) {
        return ValueRule::read({{u"when"_s, QJsonArray{condition}}})
            .value()
            .evidence(std::bind_front(watchedValue, state->target(TargetId{0}).facts))
            .has_value();
    };
    EXPECT_TRUE(holds(u"metrics.open_fds < 0.1 metrics.max_fds"_s));
    EXPECT_FALSE(holds(u"metrics.open_fds > 1830"_s));
    EXPECT_FALSE(holds(u"metrics.unknown < 1"_s));
}

TEST(ValueTable, AuditAndBundleWarnOfWhatAWatchNotes)
{
    AuditScenario scenario;
    scenario.set(0, "SqlSettings.Trace", u"true"_s);
    scenario.set(0, "ServiceSettings.EnableDeveloper", u"true"_s);
    MemoryContent packet;
    for (const QString &node : {u"app1"_s, u"app2"_s, u"app3"_s})
        packet.add(node + u"/sanitized_config.json"_s,
                   R"({"SqlSettings":{"Trace":true},"ServiceSettings":{"EnableDeveloper":true}})");
    const std::vector<FileFinding> found = judgeBundle(packet);
    ASSERT_EQ(found.size(), 2U);
    for (const FileFinding &each : found) {
        const Check check = scenario.check(each.name());
        EXPECT_EQ(check.result, Check::Result::Warn);
        EXPECT_EQ(each.severity, Severity::Warning);
        EXPECT_EQ(check.message, each.message);
        EXPECT_EQ(check.remedy, each.advice.at(0).text);
    }
    EXPECT_EQ(scenario.state()->state, State::Ok);
    EXPECT_TRUE(scenario.bench.find(Code::ConfigSqlTrace));
}

TEST(ValueTable, AWatchWaitsForTheHoldTime)
{
    Bench bench(1);
    ConfigFact config;
    const auto isTold = [&](int second) {
        bench.at(second);
        bench.pingAll();
        bench.answer(1, u"config"_s, {config});
        bench.told();
        return std::ranges::count(bench.lastTold->confirmedFindings(), Code::ConfigDebugLog, &Finding::code) > 0;
    };
    EXPECT_FALSE(isTold(0));
    config.values = {{u"LogSettings.EnableFile"_s, u"true"_s}, {u"LogSettings.FileLevel"_s, u"debug"_s}};
    EXPECT_FALSE(isTold(60));
    EXPECT_FALSE(isTold(650));
    EXPECT_TRUE(isTold(670));
}

} // namespace rollcall::test
