// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Bench.h"
#include "base/ProgramVersion.h"

#include <algorithm>
#include <random>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using test::Bench;
using test::bytes;
using test::lines;

TEST(Report, HoldsEveryKeyOfTheContract)
{
    Bench bench(2, true);
    const QJsonObject report = toReport(*bench.state());
    EXPECT_EQ(report.keys(), (QStringList{u"cluster"_s, u"coverage"_s, u"databases"_s, u"findings"_s, u"finishedAt"_s,
                                          u"headline"_s, u"impact"_s, u"nodes"_s, u"parts"_s, u"problems"_s, u"proxy"_s,
                                          u"rollcall"_s, u"schema"_s, u"startedAt"_s, u"state"_s, u"verdict"_s}));
    const QJsonObject node = report.value("nodes"_L1).toArray().at(0).toObject();
    EXPECT_EQ(bytes(node), R"({"ageMs":null,"build":null,"certificateExpiresAt":null,"clientConfigHash":null,)"
                           R"("clockOffsetMs":null,"clusterId":null,"configHash":null,"findings":[],"goroutines":null,)"
                           R"("gossipAddress":null,"holds":null,"hostname":null,"latencyMs":null,"name":"app1",)"
                           R"("product":"mattermost","schemaVersion":null,"searchBackend":null,"sees":null,)"
                           R"("state":"unknown","url":"http://10.0.0.1:8065","version":null})");
    EXPECT_EQ(bytes(report.value("proxy"_L1).toObject()),
              R"({"findings":[],"reaches":null,"share":{"http":null,"websocket":null},"state":"unknown",)"
              R"("url":"https://chat.example.com"})");
    EXPECT_TRUE(toReport(*Bench(1).state()).value("proxy"_L1).isNull());
}

/// What is to be done is looked at by itself.
QJsonValue withoutAdvice(const QJsonValue &value)
{
    if (value.isArray()) {
        QJsonArray result;
        for (const auto &each : value.toArray())
            result.append(withoutAdvice(each));
        return result;
    }
    if (!value.isObject())
        return value;
    QJsonObject result = value.toObject();
    result.remove(u"advice"_s);
    for (auto entry = result.begin(); entry != result.end(); ++entry)
        *entry = withoutAdvice(*entry);
    return result;
}

TEST(Report, EveryFindingSaysWhatToDo)
{
    Bench bench(2);
    bench.ping(1);
    bench.down(2, NetFailure::Refused);
    const QJsonObject report = toReport(*bench.state());
    const QJsonArray steps = report.value("findings"_L1)[0]["advice"_L1].toArray();
    ASSERT_EQ(steps.size(), 3);
    EXPECT_EQ(bytes(steps[0].toObject()),
              R"({"command":"systemctl show mattermost -p ActiveState,SubState,Result -p ExecMainStatus,NRestarts",)"
              R"("host":"app2","results":"inactive: somebody stopped it; failed or auto-restart: it crashed; )"
              R"(activating: it is still starting.",)"
              R"("source":"Mattermost, High availability cluster-based deployment: Red server status",)"
              R"("text":"The machine is up, but nothing listens on port 8065. See how the service ended. inactive: )"
              R"(somebody stopped it; failed or auto-restart: it crashed; activating: it is still starting."})");
    EXPECT_EQ(report.value("nodes"_L1)[1]["findings"_L1][0]["advice"_L1].toArray(), steps);
}

TEST(Report, Whole)
{
    Bench bench(2);
    IdentityFact identity;
    identity.version = u"10.11.2"_s;
    identity.build = u"10.11.2"_s;
    identity.clientConfigHash = u"c0"_s;
    HealthFact health;
    health.healthy = true;
    health.searchBackend = u"database"_s;
    MetricsFact metrics;
    metrics.goroutines = 412;
    bench.answer(1, u"ping"_s, {identity, health, ClockFact{std::chrono::milliseconds(-250)}});
    bench.answer(1, u"metrics"_s, {metrics});
    bench.listNodes(1, {1, 2});
    bench.answer(1, u"schema.version"_s, {SchemaFact{u"99"_s}});
    bench.down(2, NetFailure::Refused);
    bench.elapsed += std::chrono::milliseconds(40);

    QJsonObject report = withoutAdvice(toReport(*bench.state())).toObject();
    const QJsonArray coverage = report.take("coverage"_L1).toArray();
    EXPECT_EQ(bytes(coverage.first().toObject()), R"({"aspect":"health","checked":true,"reason":null,"remedy":null})");
    EXPECT_EQ(bytes(coverage.last().toObject()),
              R"({"aspect":"logs","checked":false,"reason":"only read on demand","remedy":null})");
    for (const QString &key : {u"headline"_s, u"impact"_s, u"problems"_s}) // see ProblemsTest
        EXPECT_FALSE(report.take(key).isUndefined());
    EXPECT_EQ(report.take(u"rollcall"_s).toString(), QString::fromLatin1(programVersion()));
    EXPECT_EQ(
        bytes(report),
        R"({"cluster":"production","databases":[],"findings":[{"code":"node.unreachable",)"
        R"("evidence":{"attempts":2,"kind":"refused","retryAfterMs":15000},)"
        R"("message":"app2 is down: connection refused, twice in 15 s.","nodes":["app2"],)"
        R"("severity":"critical","since":"2026-11-20T20:00:15.040Z"}],"finishedAt":"2026-11-20T20:00:15.040Z",)"
        R"("nodes":[{"ageMs":15040,"build":"10.11.2","certificateExpiresAt":null,"clientConfigHash":"c0",)"
        R"("clockOffsetMs":-250,"clusterId":"id1","configHash":"h0","findings":[],"goroutines":412,)"
        R"("gossipAddress":"10.0.0.1","holds":null,"hostname":"app1","latencyMs":3.1,"name":"app1","product":"mattermost",)"
        R"("schemaVersion":"121","searchBackend":"database","sees":["app1","app2"],"state":"ok",)"
        R"("url":"http://10.0.0.1:8065","version":"10.11.2"},{"ageMs":null,"build":null,)"
        R"("certificateExpiresAt":null,"clientConfigHash":null,"clockOffsetMs":null,"clusterId":"id2",)"
        R"("configHash":"h0","findings":[{"code":"node.unreachable","evidence":{"attempts":2,"kind":"refused",)"
        R"("retryAfterMs":15000},"message":"app2 is down: connection refused, twice in 15 s.","nodes":["app2"],)"
        R"("severity":"critical","since":"2026-11-20T20:00:15.040Z"}],"goroutines":null,)"
        R"("gossipAddress":"10.0.0.2","holds":null,"hostname":"app2","latencyMs":null,"name":"app2","product":"mattermost",)"
        R"("schemaVersion":"121","searchBackend":null,"sees":null,"state":"critical",)"
        R"("url":"http://10.0.0.2:8065","version":null}],"parts":[],"proxy":null,"schema":1,)"
        R"("startedAt":"2026-11-20T20:00:00.000Z","state":"critical",)"
        R"("verdict":"app2 is down: connection refused, twice in 15 s; app1 is healthy on 10.11.2."})");
}

TEST(Report, ProxyFindingsNameNoNode)
{
    Bench bench(1, true);
    bench.ping(1);
    bench.observe(0, u"ping"_s, bench.outcome(Outcome::Kind::Unexpected, 502));
    const QJsonObject report = toReport(*bench.state());
    const QJsonObject finding = report.value("findings"_L1).toArray().at(0).toObject();
    EXPECT_EQ(finding.value("code"_L1).toString(), u"proxy.error"_s);
    EXPECT_EQ(finding.value("nodes"_L1), QJsonValue(QJsonArray()));
    EXPECT_EQ(report.value("proxy"_L1).toObject().value("findings"_L1).toArray().at(0).toObject(), finding);
}

TEST(Report, AConsequenceNamesItsCause)
{
    Bench bench(3);
    bench.pingAll();
    bench.down(3, NetFailure::Refused);
    for (const int node : {1, 2}) {
        bench.ping(node);
        bench.hold(node,
                   {{1, gossip::MemberState::Alive}, {2, gossip::MemberState::Alive}, {3, gossip::MemberState::Dead}});
    }
    const QJsonObject report = toReport(*bench.state());
    const QJsonArray findings = report.value("findings"_L1).toArray();
    ASSERT_EQ(findings.size(), 2);
    EXPECT_EQ(findings.at(0)["code"_L1].toString(), u"gossip.dead"_s);
    EXPECT_EQ(findings.at(0)["causedBy"_L1].toString(), u"node.unreachable"_s);
    EXPECT_FALSE(findings.at(1).toObject().contains("causedBy"_L1));
    EXPECT_EQ(report.value("nodes"_L1)[2]["findings"_L1].toArray(), findings);
}

TEST(Report, SameFactsSameBytesInAnyOrder)
{
    std::mt19937 random(7); // NOLINT: always the same
    QByteArray first;
    for (int run = 0; run < 10; ++run) {
        Bench bench(6);
        bench.options.attempts = 1;
        std::vector<int> order{1, 2, 3, 4, 5, 6};
        std::shuffle(order.begin(), order.end(), random);
        for (const int node : order) {
            if (node == 2) {
                bench.fail(node, NetFailure::Refused);
                continue;
            }
            bench.ping(node, node == 4 ? u"10.10.1"_s : u"10.11.2"_s);
            bench.observe(node, u"config"_s, bench.outcome(Outcome::Kind::Forbidden, 403));
            bench.list(node, {bench.member(5), bench.member(1), bench.member(9), bench.member(8)});
        }
        const QByteArray report = bytes(toReport(*bench.state()));
        if (first.isEmpty())
            first = report;
        EXPECT_EQ(report, first);
    }
}

TEST(Report, FindingsAreSortedBySeverityCodeAndName)
{
    Bench bench(3);
    bench.file.nodes[0].name = u"zeta"_s;
    bench.file.nodes[1].name = u"alpha"_s;
    bench.file.nodes[2].name = u"mid"_s;
    bench.options.attempts = 1;
    for (const int node : {1, 2})
        bench.fail(node, NetFailure::Refused);
    bench.ping(3);
    bench.observe(3, u"a"_s, bench.outcome(Outcome::Kind::RateLimited, 429));
    bench.observe(3, u"b"_s, bench.outcome(Outcome::Kind::NotAllowed, 404));
    bench.observe(3, u"c"_s, bench.outcome(Outcome::Kind::Malformed));
    bench.fail(3, NetFailure::Refused, u"metrics"_s);
    EXPECT_EQ(bench.findings(), lines("critical node.unreachable alpha", "critical node.unreachable zeta",
                                      "warning answer.malformed mid", "warning answer.rate_limited mid",
                                      "unknown access.not_allowed mid", "info metrics.unavailable mid"));
}

TEST(Report, ProxyReachesTheOneNodeItCanBe)
{
    Bench bench(2, true);
    IdentityFact identity;
    identity.version = u"2"_s;
    identity.build = u"2"_s;
    identity.clientConfigHash = u"c0"_s;
    bench.ping(1, u"1"_s);
    bench.ping(2, u"2"_s);
    bench.answer(0, u"ping"_s, {identity});
    EXPECT_EQ(bench.state()->targets[2]->reaches, std::vector{bench.id(2)});
    bench.ping(1, u"2"_s);
    EXPECT_FALSE(bench.state()->targets[2]->reaches.has_value()) << "both answer alike";
}

TEST(Report, OfALiveNodeOnlyWhatItSaysNow)
{
    Bench bench(1);
    bench.ping(1);
    bench.goroutines(1, 400);
    bench.at(1);
    bench.fail(1, NetFailure::Refused, u"metrics"_s);
    EXPECT_FALSE(bench.state()->targets[0]->goroutines.has_value());
    bench.down(1, NetFailure::Refused);
    EXPECT_EQ(bench.state()->targets[0]->version, u"10.11.2"_s) << "what it said last, with its age beside it";
}

TEST(Report, ExitStatusAsMonitoringPluginsHaveIt)
{
    EXPECT_EQ(exitStatus(State::Ok), 0);
    EXPECT_EQ(exitStatus(State::Warning), 1);
    EXPECT_EQ(exitStatus(State::Critical), 2);
    EXPECT_EQ(exitStatus(State::Unknown), 3);
}

TEST(Codes, NamesReadBack)
{
    for (const Code code : allCodes())
        EXPECT_EQ(codeFromName(codeName(code)), code);
    EXPECT_FALSE(codeFromName(u"node.imaginary"_s).has_value());
    for (const Severity severity : {Severity::Info, Severity::Unknown, Severity::Warning, Severity::Critical})
        EXPECT_EQ(severityFromName(severityName(severity)), severity);
}

} // namespace
} // namespace rollcall
