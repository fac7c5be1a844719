// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ProductProfile.h"
#include "diagnosis/ProblemWording.h"
#include "health/model/KnownCauses.h"
#include "health/tracking/PartUses.h"
#include "health/wording/summary/PartStates.h"
#include "unit/health/Bench.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

class Parts : public testing::Test
{
protected:
    void read(int node, const MetricsFact &metrics)
    {
        bench.elapsed += 5s;
        bench.pingAll();
        bench.answer(node, u"metrics"_s, {metrics});
    }
    /// Counters since the node's start.
    void count(int node, const QString &part, double worked, double failed)
    {
        MetricsFact metrics;
        metrics.parts[part] = {{}, worked + failed, failed};
        read(node, metrics);
    }
    void configure(const QMap<QString, QString> &values)
    {
        ConfigFact config{{}, values};
        for (const QString &key : values.keys())
            config.digests.insert(key, {});
        bench.answer(1, u"config"_s, {config});
    }
    std::vector<Problem> problems() { return diagnosisOf(*bench.state())->problems; }
    bool isLdapTestDue(int node)
    {
        const ClusterStatePtr state = bench.state();
        std::vector<const TargetFacts *> all;
        for (const TargetStatePtr &target : state->targets)
            all.push_back(&target->facts);
        return isTestDue(*partNamed(u"ldap"_s), state->target(bench.id(node)).facts, all, bench.now());
    }

    Bench bench{3};
};

TEST_F(Parts, TheirFilesNameOnlyWhatExists)
{
    QStringList listed;
    for (const ProductProfile &profile : productProfiles())
        listed += profile.parts;
    for (const PartKind &part : partKinds()) {
        SCOPED_TRACE(qPrintable(part.id));
        EXPECT_GT(listed.removeAll(part.id), 0);
        EXPECT_FALSE(part.kind.isEmpty() || part.title.isEmpty() || part.noun.isEmpty());
        EXPECT_TRUE(std::ranges::all_of(part.causes, knownCause));
        EXPECT_TRUE(std::ranges::all_of(part.needs, partNamed));
        EXPECT_TRUE(part.test.isEmpty() || part.id == u"ldap") << "the other tests send or change something";
    }
    EXPECT_EQ(listed, QStringList());
}

TEST_F(Parts, AnAddressKeepsOnlyHostAndPort)
{
    for (const auto &[given, kept] :
         {std::pair{u"https://me:pw@es.example.com:9200/x?key=1"_s, u"es.example.com:9200"_s},
          {u"http://[::1]:9200"_s, u"[::1]:9200"_s},
          {u"https://me:12/3@es.example.com"_s, QString()},
          {u"$(reboot)"_s, QString()}}) {
        const ConfigFact config{{},
                                {{u"ElasticsearchSettings.EnableIndexing"_s, u"true"_s},
                                 {u"ElasticsearchSettings.ConnectionURL"_s, given}}};
        EXPECT_EQ(partNamed(u"search"_s)->addressIn(&config), kept);
    }
}

TEST_F(Parts, RedisOfAllNodesAndItsProbeAreOneProblemOfRedis)
{
    bench.file.product = u"gitlab"_s;
    GenericProbe &probe = bench.file.probes.emplace_back();
    probe.name = u"port"_s;
    probe.part = u"cache"_s;
    bench.pingAll();
    const ComponentsFact failed{
        {{u"redis"_s, false, u"Error connecting to Redis on 10.0.0.7:6379 (Errno::ECONNREFUSED)"_s}}};
    bench.answer(2, u"ready"_s, {failed});
    EXPECT_EQ(problems().at(0).blamed, std::vector{bench.id(2)});
    for (const int node : {1, 3})
        bench.answer(node, u"ready"_s, {failed});
    bench.answer(1, u"probe:port"_s,
                 {ExpectationFact{ExpectationFact::Level::Critical, u"port"_s, {}, u"refused"_s, true, {}}});
    ASSERT_EQ(problems().size(), 1U);
    EXPECT_TRUE(problems()[0].blamed.empty());
    const ProblemStory story = storyOf(*bench.state(), problems()[0]);
    EXPECT_EQ(story.headline, u"Redis at 10.0.0.7:6379 refuses connections"_s);
    EXPECT_EQ(story.advice.at(0).host, u"10.0.0.7"_s);
}

TEST_F(Parts, TwoFullPoolsAndTheirGoroutinesAreOneProblem)
{
    const auto on = [](Code code, const Evidence &evidence) {
        return Finding{code, Severity::Critical, {TargetId{1}}, evidence, {}};
    };
    std::vector findings{on(Code::DatabaseConnections, {.subject = {.name = u"master"_s}}),
                         on(Code::DatabaseConnections, {.subject = {.name = u"replica-0"_s}}),
                         on(Code::GoroutinesAbovePeers, {}),
                         on(Code::GoroutinesRising, {.part = {.place = u"pool"_s}})};
    EXPECT_EQ(diagnose(bench.file, findings).problems.size(), 1U);
    findings.back().evidence.edit().part.place = u"plugin"_s;
    EXPECT_EQ(diagnose(bench.file, findings).problems.size(), 2U);
}

TEST_F(Parts, TheCanaryBlamesTheFileStoreOnlyForItsOwnErrors)
{
    bench.pingAll();
    bench.answer(1, u"canary.file"_s,
                 {ComponentsFact{{{u"filestore"_s, false, u"HTTP 500: app.file_info.save.app_error"_s}}}});
    EXPECT_EQ(problems().at(0).part, nullptr);
    bench.answer(1, u"canary.file"_s,
                 {ComponentsFact{{{u"filestore"_s, false, u"HTTP 500: api.file.write_file.app_error"_s}}}});
    EXPECT_EQ(problems().at(0).part, partNamed(u"files"_s));
    configure({{u"FileSettings.DriverName"_s, u"amazons3"_s}});
    EXPECT_EQ(problems().at(0).part, partNamed(u"s3"_s));
    configure({{u"FileSettings.DriverName"_s, u"azureblob"_s}});
    EXPECT_TRUE(storyOf(*bench.state(), problems().at(0)).advice.at(0).text.contains(u"Azure Blob Storage"));
}

TEST_F(Parts, PushesFailUntilOneSucceedsAndTheNodesStayGreen)
{
    for (const double failed : {0, 1, 2}) {
        EXPECT_TRUE(problems().empty());
        for (const int node : {1, 2, 3})
            count(node, u"push"_s, 10, failed);
    }
    EXPECT_EQ(problems().at(0).witnesses.size(), 3U);
    EXPECT_EQ(bench.state()->state, State::Warning);
    EXPECT_EQ(bench.state()->target(bench.id(1)).state, State::Ok);
    count(1, u"push"_s, 11, 2);
    EXPECT_TRUE(problems().empty());
    count(2, u"push"_s, 10, 9);
    EXPECT_EQ(problems().at(0).blamed, std::vector{bench.id(2)});
}

TEST_F(Parts, OneNodesLinkIsToBlameWhicheverIsReadFirst)
{
    count(2, u"push"_s, 6, 0);
    count(1, u"push"_s, 0, 6);
    EXPECT_EQ(problems().at(0).blamed, std::vector{bench.id(1)});
}

TEST_F(Parts, ErrorsAtAReplicasAddressAreTheReplicas)
{
    const auto logged = [](Code code, const QString &known, const QString &host) {
        return Finding{code,
                       Severity::Warning,
                       {TargetId{1}},
                       Evidence{.said = {.logged = u"dial tcp %1:5432: connection refused"_s.arg(host)},
                                .logged = {.known = known}},
                       {}};
    };
    for (const QString &host : {u"db1"_s, u"db2"_s}) {
        const Diagnosis diagnosis = diagnose(bench.file, {logged(Code::LogDatabaseUnreachable, {}, host),
                                                          logged(Code::LogRepeatedError, u"replica"_s, u"db2"_s)});
        EXPECT_EQ(diagnosis.problems.at(0).part->id, host == u"db2" ? u"replica"_s : u"database"_s);
    }
}

TEST_F(Parts, FailedLoginsAskForOneTestAndProveNothing)
{
    count(2, u"ldap"_s, 10, 0);
    count(2, u"ldap"_s, 10, 50);
    EXPECT_FALSE(isLdapTestDue(2));
    configure({{u"LdapSettings.Enable"_s, u"true"_s}});
    EXPECT_TRUE(isLdapTestDue(2));
    EXPECT_FALSE(isLdapTestDue(1));
    EXPECT_TRUE(problems().empty());
    bench.answer(2, u"test.ldap"_s, {ComponentsFact{{{u"ldap"_s, false, u"Unable to bind to AD/LDAP server."_s}}}});
    bench.elapsed += 1h;
    count(2, u"ldap"_s, 10, 500);
    EXPECT_FALSE(isLdapTestDue(2));
    EXPECT_EQ(headlineOf(*bench.state()), u"The LDAP server refuses the user or password"_s);
    count(2, u"ldap"_s, 11, 500);
    EXPECT_TRUE(isLdapTestDue(2));
}

TEST_F(Parts, TheLogOfAnEarlierFaultDoesNotExplainTheNext)
{
    MetricsFact metrics;
    for (const double failed : {0, 50}) {
        metrics.users = {{u"createPost"_s, 100 + 2 * failed, failed}};
        read(2, metrics);
    }
    const auto logged = [](const QString &known, const QString &time) {
        const QDateTime last = QDateTime::fromString(u"2026-11-20T%1Z"_s.arg(time), Qt::ISODate);
        return LoggedFinding{.evidence = Evidence{.logged = {.known = known, .last = last}},
                             .node = u"app2"_s,
                             .role = LoggedFinding::Role::New};
    };
    bench.answer(2, u"log"_s,
                 {LogFact{LogFact::Status::Read,
                          {logged(u"upload"_s, u"19:59:10"_s), logged(u"push"_s, u"20:00:09"_s),
                           logged(u"redis"_s, u"20:00:08"_s)}}});
    EXPECT_EQ(problems().at(0).part, partNamed(u"redis"_s));
    EXPECT_EQ(problems().at(0).blamed, std::vector{bench.id(2)});
}

TEST_F(Parts, OneNodesSettingsGiveTheUnitOfAnothersLag)
{
    configure({{u"SqlSettings.ReplicaLagSettings.0.QueryTimeLag"_s,
                u"select 'db2', extract(epoch from now() - pg_last_xact_replay_timestamp())"_s}});
    for (const double seconds : {90, 95}) {
        MetricsFact metrics;
        metrics.lags[u"db2"_s].seconds = seconds;
        read(2, metrics);
    }
    EXPECT_EQ(problems().at(0).cause().code, Code::DatabaseReplicaLag);
}

TEST_F(Parts, RequestsThatPiledUpBehindALockAreNoFlood)
{
    MetricsFact metrics;
    metrics.users = {{u"read"_s}, {u"post"_s}};
    const auto add = [&](double reads, double posts, double each) {
        for (const auto &[endpoint, count] : {std::pair{0, reads}, {1, posts}}) {
            metrics.users[endpoint].count += count;
            metrics.users[endpoint].seconds += count * each;
        }
        read(1, metrics);
    };
    for (int round = 0; round < 26; ++round)
        add(round < 20 ? 50 : 0, round < 20 ? 5 : 0, 0.02);
    add(350, 35, 15);
    EXPECT_TRUE(problems().empty());
    add(600, 5, 2);
    EXPECT_EQ(problems().at(0).cause().code, Code::ClusterOverloaded);
}

} // namespace
} // namespace rollcall::test
