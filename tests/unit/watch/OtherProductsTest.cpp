// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "unit/watch/Cluster.h"

#include "audit/Audit.h"
#include "cluster/ProductProfile.h"
#include "cluster/Roles.h"
#include "diagnosis/UserImpact.h"
#include "diagnosis/VerdictWording.h"
#include "diagnosis/checks/Checks.h"
#include "health/wording/CoverageWording.h"
#include "net/Hang.h"
#include "watch/inspection/GoroutineReader.h"

#include <gmock/gmock.h>

namespace rollcall::test {

namespace {

using testing::HasSubstr;
using testing::Not;

class OtherProduct : public WatchTest
{
protected:
    /// Each node is `NAME` or `NAME:ROLE`, and its name is its host.
    static ClusterFile siteOf(const QString &product, const QString &nodes)
    {
        QStringList rows;
        for (const QString &node : nodes.split(u' '))
            rows << uR"({"name":"%1","url":"http://%1"%2})"_s.arg(
                node.section(u':', 0, 0),
                node.contains(u':') ? uR"(,"role":"%1")"_s.arg(node.section(u':', 1)) : QString());
        return ClusterFile::parse(
                   uR"({"schema":1,"name":"site","product":"%1","nodes":[%2]})"_s.arg(product, rows.join(u','))
                       .toUtf8(),
                   u"site.json"_s)
            .value();
    }
    Milliseconds check(ClusterFile file)
    {
        m_finishedAt.reset();
        return runRound(std::move(file));
    }
    std::string verdict() const { return verdictOf(*m_watch->state()).toStdString(); }
    std::string impact() const { return userImpactOf(*m_watch->state()).text.toStdString(); }
    /// The cause and the advice of the only problem.
    static std::string problemOf(const ClusterState &state)
    {
        const Diagnosis diagnosis = diagnose(*state.file, state.findings);
        EXPECT_EQ(diagnosis.problems.size(), 1U) << verdictOf(state).toStdString();
        QStringList lines;
        for (const Problem &each : diagnosis.problems) {
            lines << Wording().message(*state.file, each.cause());
            for (const Step &step : conclusionOf(state, each, Wording()).steps)
                lines << step.text << step.command;
        }
        return lines.join(u'\n').toStdString();
    }
    std::string problem() const { return problemOf(*m_watch->state()); }
    std::string audited(const QString &id) const
    {
        for (const Check &each : auditCluster(*m_watch->state(), {})) {
            if (each.id == id)
                return checkResultName(each.result).toStdString() + ' ' + each.message.toStdString();
        }
        return {};
    }
};

class GitLabRoles : public OtherProduct
{
protected:
    static FakeHttp::Reply real(const QString &name)
    {
        return FakeHttp::recorded(readData(u"gitlab/recorded/%1.http"_s.arg(name)));
    }
    static FakeHttp::Reply scrape(const QString &heading)
    {
        const QString all = QString::fromUtf8(readData(u"gitlab/recorded/go-services.txt"_s));
        return FakeHttp::answer(200, all.section(heading, 1).section(u'#', 0, 0).toUtf8());
    }
    static ClusterFile site()
    {
        return siteOf(u"gitlab"_s,
                      u"rails1:rails rails2:Rails gitaly1:gitaly gitaly2:gitaly praefect:praefect workhorse:workhorse "
                      "registry:registry jobs:sidekiq"_s);
    }
    void SetUp() override
    {
        m_replies[u"/-/readiness"_s] = real(u"healthy"_s);
        m_replies[u"/-/metrics"_s] = FakeHttp::answer(200, readData(u"gitlab/recorded/metrics.txt"_s));
        m_replies[u"/health_check.json"_s] = m_replies[u"/health_check/database_cache.json"_s] =
            FakeHttp::answer(200, "");
        for (const QString &node : u"gitaly1 gitaly2 praefect workhorse registry"_s.split(u' '))
            m_replies[node + u"/metrics"_s] = scrape(QString(node).remove(u'1').remove(u'2') + u", /metrics"_s);
        m_replies[u"/db_metrics"_s] = scrape(u"/db_metrics"_s);
        m_replies[u"jobs/readiness"_s] = FakeHttp::answer(200, R"({"status":"ok"})");
        m_replies[u"jobs/metrics"_s] = FakeHttp::failure(NetFailure::Refused);
    }
    void passOn(const HttpRequest &request, FakeHttp::Reply &answer) override
    {
        if (request.url.path() != u"/-/metrics")
            return;
        for (const auto &[labels, perSecond] : m_rates)
            answer.result.body +=
                u"http_requests_total{%1} %2\n"_s.arg(labels)
                    .arg(100 + int(perSecond * std::chrono::duration<double>(m_clock.now() - m_begin).count()))
                    .toUtf8();
    }
    void request(const QString &category, const QString &method, int status, double perSecond)
    {
        m_rates[uR"(feature_category="%1",method="%2",status="%3")"_s.arg(category, method).arg(status)] = perSecond;
    }
    void watchFor(Milliseconds time)
    {
        make(site()).start();
        m_clock.advance(time);
    }

    std::map<QString, double> m_rates;
};

class PortusSite : public OtherProduct
{
protected:
    void SetUp() override { m_replies[u"/api/v1/_ping"_s] = FakeHttp::answer(200, "200"); }
    static ClusterFile site() { return siteOf(u"portus"_s, u"pt1"_s); }
    FakeHttp::Reply &health(const QString &name)
    {
        return m_replies[u"/api/v1/health"_s] = FakeHttp::recorded(readData(u"portus/recorded/%1.http"_s.arg(name)));
    }
};

} // namespace

TEST_F(GitLabRoles, EachRoleIsAskedAtItsOwnListener)
{
    ClusterFile file = site();
    file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
    m_environment.secrets[u"TOKEN"_s] = "abc";
    check(file);
    EXPECT_EQ(verdict(), "All 8 nodes are healthy.");
    QStringList urls;
    for (const auto &each : m_http.requests) {
        if (each->url.host().startsWith(u"rails"))
            continue;
        urls << each->url.toString().mid(7);
        EXPECT_TRUE(each->secretHeaders.empty());
    }
    urls.sort();
    EXPECT_EQ(urls.join(u' '),
              u"gitaly1:9236/metrics gitaly2:9236/metrics jobs:8082/metrics jobs:8092/readiness "
              "praefect:9652/db_metrics praefect:9652/metrics registry:5001/metrics workhorse:9229/metrics"_s);
    const ClusterStatePtr state = m_watch->state();
    EXPECT_EQ(state->target({2}).goroutines, 82);
    EXPECT_EQ(state->target({2}).version, std::nullopt);
    EXPECT_EQ(state->target({5}).version, u"14.2.3"_s);
    EXPECT_THAT(coverageLine(Wording(), *state).toStdString(), Not(HasSubstr("database")));
    EXPECT_THAT(audited(u"nodes.roles"_s), HasSubstr("take over from praefect (praefect) and jobs (sidekiq)"));
    EXPECT_THAT(audited(u"same.version"_s), HasSubstr("pass"));
}

TEST_F(GitLabRoles, AWebPageIsNoHealthOfAService)
{
    m_replies[u"gitaly1/metrics"_s] = m_replies[u"jobs/readiness"_s] = FakeHttp::answer(200, "<html></html>");
    check(site());
    EXPECT_NE(stateOfNode(2), State::Ok);
    EXPECT_NE(stateOfNode(7), State::Ok);
}

TEST_F(GitLabRoles, StoragesDoNotStandInForEachOther)
{
    const ClusterFile file = site();
    EXPECT_TRUE(standsIn(file.settings({0}), file.settings({1})));
    EXPECT_TRUE(arePeers(file.settings({2}), file.settings({3})));
    EXPECT_FALSE(standsIn(file.settings({2}), file.settings({3})));
    EXPECT_LT(roleOrder(file.settings({2})), roleOrder(file.settings({0})));
    m_replies[u"gitaly1/metrics"_s].result.body.replace("goroutines 82", "goroutines 900");
    check(file);
    EXPECT_EQ(m_watch->state()->state, State::Ok);
}

TEST_F(GitLabRoles, GenericNodesAreComparedWithinTheirRole)
{
    m_replies[u"/"_s] = m_replies[QString()] = FakeHttp::answer(200, "");
    const auto standsOut = [this](const QString &nodes) {
        ClusterFile file = siteOf(u"generic"_s, nodes);
        file.metrics.emplace();
        check(file);
        return has(Code::GoroutinesAbovePeers);
    };
    EXPECT_FALSE(standsOut(u"gitaly1 workhorse registry"_s)); // all are idle
    m_replies[u"gitaly1/metrics"_s].result.body.replace("goroutines 82", "goroutines 900");
    EXPECT_TRUE(standsOut(u"gitaly1:web workhorse:web registry:web"_s));
    EXPECT_FALSE(standsOut(u"gitaly1:storage workhorse:web registry:web"_s));
}

TEST_F(GitLabRoles, ALeakRestartsOnlyItsService)
{
    m_replies[u"second/metrics"_s] = FakeHttp::answer(200, "go_goroutines 900\n");
    make(siteOf(u"gitlab"_s, u"gitaly1:gitaly praefect:praefect second:praefect"_s)).start();
    m_clock.advance(45s);
    EXPECT_THAT(problem(), testing::AllOf(HasSubstr("gitlab-ctl restart praefect"), Not(HasSubstr("proxy"))));
    m_watch->readers().add<GoroutineReader>();
    m_watch->readers().lookOnce();
    m_clock.advance(1s);
    EXPECT_GT(m_asked[u"second/debug/pprof/goroutine?"_s], 0);
    EXPECT_GT(m_asked[u"praefect/debug/pprof/goroutine?"_s], 0);
    EXPECT_EQ(m_asked[u"gitaly1/debug/pprof/goroutine?"_s], 0);
}

TEST_F(GitLabRoles, OnlyNodesThatServeUsersCountForTheImpact)
{
    request(u"team_planning"_s, u"put"_s, 200, 2);
    ClusterFile file = site();
    file.nodes[6].product = u"generic"_s;
    file.nodes[6].url.setPath(u"/metrics"_s);
    make(file).start();
    m_clock.advance(45s);
    EXPECT_THAT(impact(), HasSubstr("Users are being served"));
    m_replies[u"rails1"_s] = m_replies[u"rails2"_s] = FakeHttp::failure(NetFailure::Refused);
    m_clock.advance(45s);
    EXPECT_THAT(impact(), HasSubstr(" is down: every node refuses"));
}

TEST_F(GitLabRoles, AGitalyThatIsDownExplainsItsStorageButSidekiqDoesNot)
{
    m_replies[u"/-/readiness"_s] = real(u"gitaly-one-down"_s);
    const auto well = std::exchange(m_replies[u"gitaly2/metrics"_s], FakeHttp::failure(NetFailure::Refused));
    check(site());
    EXPECT_THAT(problem(), testing::AllOf(HasSubstr("gitaly2 is down"), HasSubstr("gitlab-ctl status gitaly")));
    m_replies[u"jobs/readiness"_s] = std::exchange(m_replies[u"gitaly2/metrics"_s], well);
    check(site());
    EXPECT_EQ(diagnosisOf(*m_watch->state())->problems.size(), 2U);
}

TEST_F(GitLabRoles, AWorkhorseThatIsDownExplainsTheErrorsOfItsHost)
{
    ClusterFile file = site();
    file.nodes[5].url = file.nodes[0].url;
    m_replies[u"rails1"_s] = real(u"workhorse-down"_s);
    m_replies[u"rails1/metrics"_s] = FakeHttp::failure(NetFailure::Refused);
    check(ClusterFile::parse(file.toJson(), u"site.json"_s).value());
    EXPECT_THAT(problem(), HasSubstr("gitlab-ctl status gitlab-workhorse"));
}

TEST_F(GitLabRoles, PraefectTellsOfUnavailableRepositories)
{
    m_replies[u"/db_metrics"_s].result.body.replace("} 0", "} 3");
    check(site());
    EXPECT_THAT(problem(), HasSubstr("praefect cannot serve some repositories of default (3 unavailable)"));
}

TEST_F(GitLabRoles, TheVersionNeedsNoToken)
{
    QByteArray &body = (m_replies[u"rails2/-/metrics"_s] = m_replies[u"/-/metrics"_s]).result.body;
    body.replace("17.11.7", "17.8.7");
    check(site());
    EXPECT_TRUE(has(Code::VersionMismatch));
    body += "deployments{version=\"17.11.7\"} 1\n";
    check(site());
    EXPECT_EQ(m_watch->state()->target({1}).version, std::nullopt);
    m_replies[u"jobs/metrics"_s] = FakeHttp::answer(200, "deployments{version=\"17.8.7\"} 1\n");
    check(site());
    EXPECT_TRUE(has(Code::VersionMismatch));
}

TEST_F(GitLabRoles, APendingMigrationIsNamedUnlessTheControlFailsToo)
{
    m_replies[u"/health_check.json"_s] = FakeHttp::answer(500, "", "Content-Type: text/html\r\n");
    request(u"unknown"_s, u"head"_s, 500, 1); // our own
    check(site());
    EXPECT_THAT(problem(), testing::AllOf(HasSubstr("migration is pending"), HasSubstr("db:migrate:status")));
    watchFor(60s);
    EXPECT_FALSE(has(Code::ErrorsHigh));
    PlannedWork work;
    work.upgrade = PlannedWork::Upgrade{u"17.10.8"_s, u"17.11.7"_s, m_clock.utc()};
    m_watch->expect(work);
    m_clock.advance(5s);
    EXPECT_EQ(m_watch->state()->state, State::Ok);

    request(u"code_review_workflow"_s, u"get"_s, 500, 0.5);
    request(u"team_planning"_s, u"put"_s, 200, 2);
    watchFor(75s);
    EXPECT_TRUE(has(Code::ActivityFailing));
    EXPECT_THAT(problem(), HasSubstr("migration is pending"));
    m_replies[u"/health_check/database_cache.json"_s] = m_replies[u"/health_check.json"_s];
    check(site());
    EXPECT_FALSE(has(Code::ComponentFailed));
}

TEST_F(GitLabRoles, ACheckSamplesOnWhileAFullRedisFailsEveryRequest)
{
    m_replies[u"/-/readiness"_s] = real(u"redis-full"_s);
    request(u"source_code_management"_s, u"get"_s, 500, 1.2);
    request(u"team_planning"_s, u"get"_s, 500, 0.5);
    check(site());
    EXPECT_GE(m_watch->state()->state, State::Warning) << verdict();
    watchFor(60s);
    EXPECT_THAT(problem(),
                testing::AllOf(HasSubstr("on all nodes"), HasSubstr("exceptions_json.log"), Not(HasSubstr("journal"))));
}

TEST_F(GitLabRoles, FailingSignInsAreNamedAmongRequestsThatWork)
{
    request(u"system_access"_s, u"post"_s, 500, 0.2);
    request(u"team_planning"_s, u"put"_s, 200, 2.3);
    watchFor(60s);
    EXPECT_THAT(verdict(), HasSubstr("cannot log in"));
}

TEST_F(GitLabRoles, ALockExplainsNodesWhoseThreadsAreTaken)
{
    FakeHttp::Reply silence = FakeHttp::failure(NetFailure::Timeout);
    silence.result.detail = AcceptedButSilent;
    m_replies[u"rails1"_s] = m_replies[u"rails2"_s] = silence;
    check(site());
    EXPECT_THAT(problem(), testing::AllOf(HasSubstr("pg_blocking_pids"), Not(HasSubstr("runsvdir"))));
    ClusterFile file = site();
    file.database.servers = {{u"db"_s, u"db"_s}};
    std::vector<Finding> findings = m_watch->state()->findings;
    findings.push_back({Code::DatabaseBlocked, Severity::Critical, {file.databaseId(0)}, {}, m_clock.utc()});
    const Diagnosis diagnosis = diagnose(file, findings);
    ASSERT_EQ(diagnosis.problems.size(), 1U);
    EXPECT_EQ(diagnosis.problems.front().cause().code, Code::DatabaseBlocked);
}

TEST_F(GitLabRoles, ADatabaseThatIsDownGetsPlainTextAndThePackagesCommands)
{
    m_replies[u"/-/readiness"_s] = real(u"db-down"_s);
    check(site());
    EXPECT_THAT(problem(), Not(HasSubstr("<U+")));
    EXPECT_THAT(impact(), HasSubstr("The service is down"));
    ClusterFile file = site();
    file.database.servers = {{u"bundled"_s, u"rails1"_s}, {u"apart"_s, u"db"_s}};
    const auto steps = [&file](Code code, std::size_t server) {
        return Wording().advice(file, {code, Severity::Critical, {file.databaseId(server)}, {}, {}});
    };
    EXPECT_TRUE(steps(Code::DatabaseUnreachable, 0).at(1).command.contains(u"/var/log/gitlab/postgresql/current"));
    EXPECT_TRUE(steps(Code::DatabaseReadOnly, 0).at(0).command.startsWith(u"sudo gitlab-psql -c"));
    EXPECT_FALSE(steps(Code::DatabaseUnreachable, 0).at(0).text.contains(u"assumes"));
    EXPECT_TRUE(steps(Code::DatabaseUnreachable, 1).at(0).text.contains(u"assumes"));
}

TEST_F(OtherProduct, TheAuditNamesRolesWithoutAPeer)
{
    const ClusterFile file = siteOf(u"generic"_s, u"gw1:gateway gw2:gateway tm1:traffic-manager km1:key-manager"_s);
    check(file);
    EXPECT_EQ(audited(u"nodes.roles"_s),
              "warn No node of the same role can take over from tm1 (traffic-manager) and km1 (key-manager).");
}

TEST_F(OtherProduct, TheStepsForMetricsAreComplete)
{
    const auto steps = [](const QString &product) {
        return profileOf(product).access[u"metrics"].toString().toStdString();
    };
    EXPECT_THAT(steps(u"gitlab"_s), testing::ContainsRegex("gitlab.rb.*127.0.0.0/8.*gitlab-ctl reconfigure"));
    EXPECT_THAT(steps(u"wso2-mi"_s), testing::ContainsRegex("MetricHandler.*enablePrometheusApi"));
    EXPECT_THAT(steps(u"mattermost"_s), HasSubstr("Entry or Enterprise"));
}

TEST_F(PortusSite, SaysThatPushesAreNotChecked)
{
    health(u"healthy"_s);
    check(site());
    EXPECT_THAT(coverageLine(Wording(), *m_watch->state()).toStdString(), HasSubstr("pushes and pulls"));
}

TEST_F(PortusSite, EachFaultLeadsToItsPart)
{
    for (const auto &[name, words] : {std::pair(u"registry-storage-gone"_s, "cannot read its storage"),
                                      {u"registry-down"_s, "registry fails"},
                                      {u"db-down"_s, "Check that the database runs"},
                                      {u"ldap-down"_s, "LDAP server fails"},
                                      {u"migration-pending"_s, "Do not start or restart"}}) {
        health(name);
        check(site());
        EXPECT_THAT(problem(), HasSubstr(words));
    }
}

TEST_F(PortusSite, IsNeverHealthyWhileItsHealthCheckHangs)
{
    health(u"healthy"_s) = FakeHttp::hang();
    m_onState = [this] { EXPECT_NE(m_watch->state()->confirmedState(), State::Ok) << verdict(); };
    make(site()).start();
    m_clock.advance(150s);
    EXPECT_THAT(problem(), HasSubstr("waits for the registry"));
}

TEST_F(PortusSite, ASlowHealthCheckIsAwaited)
{
    health(u"healthy"_s).after = 5s;
    ClusterFile file = site();
    file.timeout = 2s;
    file.retryAfter = 200ms;
    EXPECT_LT(check(file), 6s);
    EXPECT_EQ(m_watch->state()->state, State::Ok);
    m_onState = [this] { EXPECT_TRUE(m_watch->state()->isFirstSweep || m_watch->state()->state == State::Ok); };
    make(file).start();
    m_clock.advance(7s);
    EXPECT_FALSE(m_watch->state()->isFirstSweep);
}

} // namespace rollcall::test
