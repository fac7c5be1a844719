// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/rules/ValueTable.h"
#include "bundle/findings/Judging.h"
#include "unit/bundle/MemoryContent.h"
#include "unit/guide/AuditScenario.h"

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
    const std::vector<BundleFinding> found = judgeBundle(packet);
    ASSERT_EQ(found.size(), 2U);
    for (const BundleFinding &each : found) {
        const Check check = scenario.check(each.code);
        EXPECT_EQ(check.result, Check::Result::Warn);
        EXPECT_EQ(each.severity, Severity::Warning);
        EXPECT_EQ(check.message, each.message);
        EXPECT_EQ(check.remedy, each.advice.value(0));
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
        return std::ranges::count(stableOf(*bench.lastTold).findings, Code::ConfigDebugLog, &Finding::code) > 0;
    };
    EXPECT_FALSE(isTold(0));
    config.values = {{u"LogSettings.EnableFile"_s, u"true"_s}, {u"LogSettings.FileLevel"_s, u"debug"_s}};
    EXPECT_FALSE(isTold(60));
    EXPECT_FALSE(isTold(650));
    EXPECT_TRUE(isTold(670));
}

} // namespace rollcall::test
