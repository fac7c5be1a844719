// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/Causes.h"
#include "diagnosis/ProblemSummary.h"
#include "diagnosis/ProblemTracker.h"
#include "unit/health/Bench.h"
#include <random>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

Finding seenAt(int second, Code code, const std::vector<int> &nodes, const Evidence &evidence = {})
{
    Finding finding{
        code, defaultSeverity(code), {}, evidence, QDateTime::fromSecsSinceEpoch(1'800'000'000 + second, Utc)};
    for (const int node : nodes)
        finding.targets.push_back(TargetId{node - 1});
    return finding;
}

/// `severity codes: blamed`, for each problem.
QString problemsIn(const ClusterFile &file, const std::vector<Finding> &findings)
{
    QStringList lines;
    for (const Problem &problem : diagnose(file, findings).problems) {
        lines << severityName(problem.severity) + u' ' + problem.codes().join(u' ') + u':';
        for (const TargetId id : problem.blamed)
            lines.last() += u' ' + file.targetName(id);
    }
    return lines.join(u" | "_s);
}

/// The nodes that are not ok when these links are cut.
QString redNodes(int nodes, const std::function<bool(int, int)> &isCut)
{
    Bench bench(nodes);
    bench.file.retryAfter = 0s;
    bench.pingAll();
    for (int from = 1; from <= nodes; ++from) {
        std::vector<Member> members;
        for (int to = 1; to <= nodes; ++to) {
            if (from == to || !isCut(from, to))
                members.push_back(bench.member(to));
        }
        bench.list(from, members);
    }
    bench.told();
    EXPECT_EQ(diagnosisOf(*bench.lastTold)->problems.size(), 1U);
    QStringList red;
    for (const TargetStatePtr &target : bench.lastTold->targets) {
        EXPECT_EQ(target->state, bench.lastTold->confirmedState(target->id));
        if (target->state != State::Ok)
            red << target->settings.name;
    }
    return red.join(u' ');
}

TEST(Problems, WitnessesOfASplitStayGreen)
{
    EXPECT_EQ(redNodes(50, [](int from, int to) { return from == 5 && to == 6; }), u"app5 app6"_s);
    EXPECT_EQ(redNodes(3, [](int from, int to) { return from == 2 || to == 2; }), u"app2"_s);
    EXPECT_EQ(redNodes(5, [](int from, int to) { return (from > 3) != (to > 3); }), u"app4 app5"_s);
    EXPECT_EQ(redNodes(6, [](int from, int to) { return from == 1 && to > 4; }), u"app1"_s);
    EXPECT_EQ(redNodes(4, [](int from, int to) { return (from > 2) != (to > 2); }), u"app1 app2 app3 app4"_s);
}

TEST(Problems, FailuresOfAllNodesDoNotExplainThePluginLeakOfOne)
{
    const auto problems = [](const QString &place) {
        return diagnose(Bench(3).file, {seenAt(0, Code::ErrorsHigh, {1, 2, 3}, {.users = {.failEverywhere = true}}),
                                        seenAt(0, Code::GoroutinesAbovePeers, {2}, {.part = {.place = place}})})
            .problems.size();
    };
    EXPECT_EQ(problems(u"plugin"_s), 2U);
    EXPECT_EQ(problems(u"pool"_s), 1U);
}

TEST(Problems, ALaterOrUnrelatedFaultExplainsNothing)
{
    const ClusterFile file = Bench(5).file;
    const Finding version = seenAt(600, Code::VersionMismatch, {3});
    EXPECT_EQ(problemsIn(file, {seenAt(0, Code::ConfigMismatch, {2}), version}),
              u"critical version.mismatch: app3 | critical config.mismatch: app2"_s);
    EXPECT_EQ(problemsIn(file, {version, seenAt(0, Code::PluginMismatch, {3})}),
              u"critical version.mismatch: app3 | warning plugin.mismatch: app3"_s);
    EXPECT_EQ(problemsIn(file, {version, seenAt(590, Code::PluginMismatch, {3})}),
              u"critical version.mismatch plugin.mismatch: app3"_s);
}

TEST(Problems, ImpactRaisesTheSeverityOfItsCause)
{
    ClusterFile file = Bench(3).file;
    file.database.servers.emplace_back().name = u"db1"_s;
    Finding errors = seenAt(30, Code::ErrorsHigh, {1, 2, 3});
    errors.severity = Severity::Critical;
    EXPECT_EQ(problemsIn(file, {errors, seenAt(0, Code::DatabaseBlocked, {4})}),
              u"critical database.blocked errors.high: db1"_s);
    Finding replica = seenAt(0, Code::DatabaseUnreachable, {4});
    replica.severity = Severity::Warning;
    EXPECT_EQ(problemsIn(file, {errors, replica}),
              u"critical errors.high: app1 app2 app3 | warning database.unreachable: db1"_s);
}

TEST(Problems, NodesThatFailTogetherAreOneProblem)
{
    EXPECT_EQ(problemsIn(Bench(4).file, {seenAt(0, Code::NodeUnreachable, {1}), seenAt(10, Code::NodeUnreachable, {2}),
                                         seenAt(900, Code::NodeUnreachable, {3})}),
              u"critical node.unreachable: app1 app2 | critical node.unreachable: app3"_s);
}

TEST(Problems, NoFindingsHideEachOther)
{
    const ClusterFile file = Bench(3, true).file;
    const std::vector<Code> codes{Code::NodeMissingFromCluster,
                                  Code::GossipDead,
                                  Code::GossipSuspect,
                                  Code::NodeUnasked,
                                  Code::GossipUnreachable,
                                  Code::ClusterAlone,
                                  Code::AnswerUnexpected,
                                  Code::AnswerRateLimited,
                                  Code::AnswerSlow,
                                  Code::ErrorsHigh,
                                  Code::ProxyError,
                                  Code::ProxyNodeNotReached,
                                  Code::ComponentFailed,
                                  Code::LogPeerLost};
    std::mt19937 random(1); // NOLINT(cert-msc32-c,cert-msc51-cpp): the same cases in each run
    for (int trial = 0; trial < 2000; ++trial) {
        std::vector<Finding> findings;
        for (int i = 0; i < 6; ++i) {
            const int node = int(random() % 4);
            QStringList by{file.targetName(TargetId{(node + 1) % 3}), file.targetName(TargetId{(node + 2) % 3})};
            if (const auto gone = qsizetype(random() % 3); gone < by.size())
                by.removeAt(gone);
            findings.push_back(seenAt(0, codes[random() % codes.size()], {node + 1},
                                      {.answer = {.probes = QStringList{u"ping"_s}}, .links = {.reportedBy = by}}));
        }
        const Causes causes(file, findings);
        const Finding *cause = &findings.front();
        for (std::size_t i = 0; cause && i < findings.size(); ++i)
            cause = causes.causeOf(*cause);
        ASSERT_EQ(cause, nullptr) << problemsIn(file, findings).toStdString();
    }
}

TEST(Problems, ANodeWhosePortWasTakenNeverTurnsOk)
{
    Bench bench(3);
    bench.pingAll();
    bench.told();
    bench.at(300);
    bench.down(2, NetFailure::Refused);
    bench.told();
    for (int i = 0; i < 12; ++i) {
        bench.elapsed += 5s;
        bench.ping(1);
        bench.ping(3);
        bench.observe(2, u"ping"_s, bench.outcome(Outcome::Kind::Unexpected, 404));
        const QString told = bench.told();
        EXPECT_GE(bench.lastTold->confirmedState(), State::Warning) << told.toStdString();
    }
    const LoggedFinding logged{Code::LogPortTaken, Severity::Critical,
                               Evidence{.said = {.logged = u"listen tcp :8065: bind: address already in use"_s},
                                        .logged = {.known = u"port"_s}},
                               u"app2"_s, LoggedFinding::Role::New};
    bench.answer(2, u"logs"_s, {LogFact{LogFact::Status::Read, {logged}}});
    EXPECT_EQ(headlineOf(*bench.state()), u"app2 cannot start: another program has port 8065"_s);
}

TEST(Problems, OneKeepsItsIdAndItsChangesWhenItsCauseBecomesClearer)
{
    Bench bench(3);
    ProblemTracker tracker;
    const auto followed = [&](const std::vector<Code> &codes) {
        ClusterState state = *bench.state();
        for (const Code code : codes)
            state.findings.push_back({code, Severity::Critical, {bench.id(2)}, {}, bench.utc()});
        tracker.follow(state);
        return toReport(state).value(u"problems").toArray().at(0).toObject();
    };
    const auto configure = [&](int second, const QString &version, const QByteArray &digest) {
        bench.at(second);
        bench.pingAll(version);
        bench.answer(2, u"config"_s, {ConfigFact{{{u"SqlSettings.DataSource"_s, digest}}, {}}});
        bench.answer(2, u"plugins"_s, {PluginsFact{{{u"calls"_s, {}, version}}}});
        followed({});
    };
    configure(0, u"10.1.0"_s, "a");
    configure(60, u"10.2.0"_s, "a"); // too long before
    configure(1500, u"10.3.0"_s, "b");
    bench.at(2000);
    const QJsonObject first = followed({Code::ErrorsHigh});
    bench.at(9000);
    const QJsonObject later = followed({Code::ComponentFailed, Code::ErrorsHigh});
    EXPECT_EQ(
        first.keys().join(u' '),
        u"activities advice basis changes checks code databases findings headline id impact likelyChange nodes parts quotes severity since"_s);
    EXPECT_EQ(later.value(u"code").toString(), u"component.failed"_s);
    EXPECT_EQ(later.value(u"id"), first.value(u"id"));
    EXPECT_EQ(later.value(u"since"), first.value(u"since"));
    QStringList changes;
    for (const ChangeLine &change : problemSummaryFrom(later).story().changes)
        changes << change.text;
    const QString late = u" (seen then; it may be up to 24 min older)"_s;
    EXPECT_EQ(changes, (QStringList{u"app1, app2 and app3: version 10.2.0 became 10.3.0"_s,
                                    u"app2: SqlSettings.DataSource changed"_s + late,
                                    u"app2: plugin calls went from 10.2.0 to 10.3.0"_s + late}));
}

TEST(Problems, AHeadlineIsOneShortClause)
{
    EXPECT_EQ(asHeadline(u"app2 is down; app1 is healthy."_s), u"app2 is down"_s);
    EXPECT_EQ(asHeadline(u"The cluster is split in two: each side elects a leader."_s, 40),
              u"The cluster is split in two"_s);
    EXPECT_EQ(asHeadline(u"app3 crashed: index out of range with length 3."_s, 30), u"app3 crashed: index out of…"_s);
    EXPECT_EQ(asHeadline(u"A probe fails (500; expected 200)."_s), u"A probe fails (500; expected 200)"_s);
    EXPECT_EQ(asHeadline(QString(200, u'x')).size(), 90);
}

} // namespace
} // namespace rollcall::test
