// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "AuditScenario.h"
#include "cluster/RuleSettings.h"
#include "health/tracking/UserTraffic.h"

#include <functional>
#include <set>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

using Way = AuditScenario::Way;
using Change = void (*)(AuditScenario &);

/// What spoils a check, and what keeps it from knowing. Everything else is well in both.
struct Fixture
{
    const char *id;
    Check::Result spoiled;
    Change spoil;
    Change blind;
};

void PrintTo(const Fixture &fixture, std::ostream *out)
{
    *out << fixture.id;
}

void withoutHosts(AuditScenario &s)
{
    s.hosts.clear();
}
void withoutNginx(AuditScenario &s)
{
    s.nginx.clear();
}
void withoutConfig(AuditScenario &s)
{
    s.forget("config");
}
void oneUnasked(AuditScenario &s)
{
    s.ways[2] = Way::Unasked;
}

constexpr auto Warn = Check::Result::Warn;
constexpr auto Fail = Check::Result::Fail;

const Fixture fixtures[] = {
    {"nodes.count", Fail, [](AuditScenario &s) { s.ways[2] = s.ways[3] = Way::Refuses; },
     [](AuditScenario &s) { s.ways[2] = s.ways[3] = Way::Unasked; }},
    {"nodes.answer", Fail, [](AuditScenario &s) { s.ways[2] = Way::Refuses; }, oneUnasked},
    {"nodes.healthy", Fail, [](AuditScenario &s) { s.fact<HealthFact>(2, "ping").healthy = false; }, oneUnasked},
    {"nodes.database", Fail, [](AuditScenario &s) { s.fact<HealthFact>(2, "ping").components[0].ok = false; },
     [](AuditScenario &s) { s.fact<HealthFact>(2, "ping").components.clear(); }},
    {"nodes.filestore", Fail, [](AuditScenario &s) { s.fact<HealthFact>(2, "ping").components[1].ok = false; },
     [](AuditScenario &s) { s.fact<HealthFact>(2, "ping").components.clear(); }},
    {"nodes.machines", Warn, [](AuditScenario &s) { s.hostSays(2, "00000002-fb", "00000001-fb"); }, withoutHosts},
    {"nodes.goroutines", Warn, [](AuditScenario &s) { s.fact<MetricsFact>(2, "metrics").goroutines = 40000; },
     [](AuditScenario &s) { s.forget("metrics"); }},
    {"nodes.speed", Warn, [](AuditScenario &s) { s.bench.file.rules->slow = Milliseconds(1); }, oneUnasked},
    {"nodes.capacity", Fail, [](AuditScenario &s) { s.hostSays(1, "LoadAverage=0.80", "LoadAverage=9.50"); },
     withoutHosts},
    {"nodes.findings", Fail, [](AuditScenario &s) { s.fact<HealthFact>(2, "ping").components[0].ok = false; },
     [](AuditScenario &s) { s.isFirstSweep = true; }},

    {"cluster.enabled", Fail, [](AuditScenario &s) { s.set(2, "ClusterSettings.Enable", u"false"_s); }, withoutConfig},
    {"cluster.name", Fail, [](AuditScenario &s) { s.set(2, "ClusterSettings.ClusterName", u"staging"_s); },
     withoutConfig},
    {"cluster.unique_names", Fail,
     [](AuditScenario &s) { s.fact<MembershipFact>(1, "cluster.status").members[1].hostname = u"app1"_s; },
     [](AuditScenario &s) { s.forget("cluster.status"); }},
    {"cluster.members", Fail, [](AuditScenario &s) { s.fact<MembershipFact>(1, "cluster.status").members.pop_back(); },
     [](AuditScenario &s) {
         s.forget("cluster.status");
         s.forget("gossip");
     }},
    {"cluster.gossip_port", Fail,
     [](AuditScenario &s) { s.hostSays(2, "udp UNCONN 0      0            0.0.0.0", "udp UNCONN 0 0 127.0.0.1"); },
     [](AuditScenario &s) {
         s.hosts.clear();
         s.forget("gossip");
     }},
    {"cluster.gossip_state", Fail,
     [](AuditScenario &s) { s.fact<GossipFact>(1, "gossip").members[2].state = gossip::MemberState::Dead; },
     [](AuditScenario &s) { s.forget("gossip"); }},
    {"cluster.gossip_encryption", Fail,
     [](AuditScenario &s) { s.set(2, "ClusterSettings.EnableGossipEncryption", u"false"_s); }, withoutConfig},
    {"cluster.read_only_config", Warn, [](AuditScenario &s) { s.set(2, "ClusterSettings.ReadOnlyConfig", u"false"_s); },
     withoutConfig},
    {"cluster.licence", Warn, [](AuditScenario &s) { s.fact<LicenseFact>(2, "license.client").isLicensed = false; },
     [](AuditScenario &s) { s.forget("license.client"); }},

    {"same.version", Fail, [](AuditScenario &s) { s.fact<IdentityFact>(2, "ping").version = u"10.10.1"_s; },
     oneUnasked},
    {"same.configuration", Warn, // the hash alone
     [](AuditScenario &s) {
         for (const int node : {1, 2, 3})
             s.fact<MembershipFact>(node, "cluster.status").members[1].configHash = u"h1"_s;
     },
     [](AuditScenario &s) { s.forget("cluster.status"); }},
    {"same.client_configuration", Warn,
     [](AuditScenario &s) { s.fact<IdentityFact>(2, "ping").clientConfigHash = u"c1"_s; }, oneUnasked},
    {"same.schema", Warn,
     [](AuditScenario &s) {
         for (const int node : {1, 2, 3})
             s.fact<MembershipFact>(node, "cluster.status").members[1].schemaVersion = u"120"_s;
     },
     oneUnasked},
    {"same.settings", Warn, [](AuditScenario &s) { s.set(2, "FileSettings.DriverName", u"amazons3"_s); },
     withoutConfig},
    {"same.database", Fail,
     [](AuditScenario &s) {
         s.fact<SettingsFact>(2, "config.client").values[u"AsymmetricSigningPublicKey"_s] = u"sha256:02"_s;
     },
     [](AuditScenario &s) { s.forget("config.client"); }},
    {"same.clocks", Warn, [](AuditScenario &s) { s.fact<ClockFact>(2, "clock").offset = Milliseconds(9000); },
     [](AuditScenario &s) { s.forget("clock"); }},
    {"same.plugins", Warn,
     [](AuditScenario &s) {
         for (const int node : {1, 2, 3})
             s.fact<PluginsFact>(node, "plugins.statuses").plugins = {{u"calls"_s, u"id1"_s, u"1.0.0"_s, 2},
                                                                      {u"calls"_s, u"id2"_s, u"1.0.0"_s, 2},
                                                                      {u"calls"_s, u"id3"_s, u"0.9.0"_s, 2}};
     },
     [](AuditScenario &s) { s.forget("plugins.statuses"); }},

    {"data.shared_files", Fail, [](AuditScenario &s) { s.hostSays(2, "nas:/mm        nfs4", "/dev/sdb1      ext4"); },
     withoutHosts},
    {"data.database_driver", Warn, [](AuditScenario &s) { s.set(0, "SqlSettings.DriverName", u"mysql"_s); },
     withoutConfig},
    {"data.replicas", Warn,
     [](AuditScenario &s) {
         for (const int node : {1, 2, 3})
             s.fact<ConfigFact>(node, "config").digests.clear();
         s.set(0, "SqlSettings.DataSourceReplicas", u"[]"_s);
     },
     withoutConfig},
    {"data.scheduler", Fail, [](AuditScenario &s) { s.set(0, "JobSettings.RunScheduler", u"false"_s); }, withoutConfig},
    {"data.jobs", Fail, [](AuditScenario &s) { s.set(0, "JobSettings.RunJobs", u"false"_s); }, withoutConfig},
    {"data.job_runs", Warn, [](AuditScenario &s) { s.fact<JobFact>(1, "jobs.ldap_sync").status = u"error"_s; },
     [](AuditScenario &s) { s.forget("jobs.ldap_sync"); }},
    {"data.metrics", Warn, [](AuditScenario &s) { s.fact<MetricsFact>(2, "metrics").isProfile = true; },
     [](AuditScenario &s) { s.forget("metrics"); }},

    {"proxy.answers", Fail, [](AuditScenario &s) { s.ways[0] = Way::Refuses; },
     [](AuditScenario &s) { s.ways[0] = Way::Unasked; }},
    {"proxy.spreads", Warn,
     [](AuditScenario &s) {
         s.reached = {1, 2};
     },
     [](AuditScenario &s) { s.reached.clear(); }},
    {"proxy.websocket", Warn,
     [](AuditScenario &s) {
         s.fact<WebsocketFact>(0, "websocket") = {.isRefused = true, .status = 400, .detail = {}, .reached = {}};
     },
     [](AuditScenario &s) { s.answers[0].erase(u"websocket"_s); }},
    {"proxy.certificates", Fail, [](AuditScenario &s) { s.certificate->notAfter = s.bench.utc().addDays(2); },
     [](AuditScenario &s) { s.certificate.reset(); }},

    {"nginx.upstream", Fail, [](AuditScenario &s) { s.nginxSays("server 10.0.0.2:8065;", ""); }, withoutNginx},
    {"nginx.websocket", Fail, [](AuditScenario &s) { s.nginxSays("proxy_set_header Upgrade $http_upgrade;", ""); },
     withoutNginx},
    {"nginx.health_path", Warn,
     [](AuditScenario &s) {
         s.nginxSays("proxy_pass http://backend;", "health_check uri=/; proxy_pass http://backend;");
     },
     withoutNginx},
    {"nginx.body_size", Warn, [](AuditScenario &s) { s.nginxSays("client_max_body_size 100M;", ""); }, withoutNginx},
    {"nginx.read_timeout", Warn, [](AuditScenario &s) { s.nginxSays("100M;", "100M; proxy_read_timeout 20s;"); },
     withoutNginx},
    {"nginx.keepalive", Warn, [](AuditScenario &s) { s.nginxSays("keepalive 32;", ""); }, withoutNginx},

    {"host.service", Fail, [](AuditScenario &s) { s.hostSays(2, "ActiveState=active", "ActiveState=failed"); },
     withoutHosts},
    {"host.open_files", Warn,
     [](AuditScenario &s) { s.hostSays(2, "files            65536", "files            49152"); },
     [](AuditScenario &s) {
         s.hosts.clear();
         s.forget("metrics");
     }},
    {"host.processes", Warn,
     [](AuditScenario &s) { s.hostSays(2, "processes             16384", "processes             4096"); },
     withoutHosts},
    {"host.kernel", Warn, [](AuditScenario &s) { s.hostSays(2, "= bbr", "= cubic"); }, withoutHosts},
    {"host.reserved_ports", Warn, [](AuditScenario &s) { s.hostSays(2, "= 8065,8067,8074", "= 8065-8067"); },
     withoutHosts},
    {"host.clock", Fail, [](AuditScenario &s) { s.hostSays(2, "NTPSynchronized=yes", "NTPSynchronized=no"); },
     withoutHosts},
    {"host.disk_space", Fail, [](AuditScenario &s) { s.hostSays(2, "70945M", "945M"); }, withoutHosts},
    {"host.low_port", Fail,
     [](AuditScenario &s) {
         s.set(2, "ServiceSettings.ListenAddress", u":443"_s);
         s.hostSays(2, "mattermost cap_net_bind_service=ep", "");
     },
     withoutConfig},
};

Check find(const std::vector<Check> &checks, const QString &id)
{
    const auto found = std::find_if(checks.begin(), checks.end(), [&id](const Check &each) { return each.id == id; });
    return found == checks.end() ? Check{} : *found;
}

} // namespace

TEST(Audit, AVersionOutOfSupportIsAWarning)
{
    AuditScenario scenario;
    scenario.fact<IdentityFact>(2, "ping").version = u"10.11.2"_s;
    const Check check = scenario.check(u"version.unsupported"_s);
    EXPECT_EQ(check.result, Warn);
    EXPECT_EQ(check.message.toStdString(), "Support for the version of app2 ended on 2026-08-15.");
}

TEST(Audit, WarnsOfAVersionThatIsOlderThanAllDatesOfSupport)
{
    AuditScenario scenario;
    scenario.fact<IdentityFact>(2, "ping").version = u"6.6.0"_s;
    const Check check = scenario.check(u"version.obsolete"_s);
    EXPECT_EQ(check.result, Warn);
    EXPECT_EQ(check.message.toStdString(), "The version of app2 is no longer supported.");
}

TEST(Audit, AFindingIsDescribedOnlyByTheCheckThatIsAboutIt)
{
    AuditScenario scenario;
    for (const int node : {1, 2, 3})
        scenario.fact<MembershipFact>(node, "cluster.status").members[1].configHash = u"h1"_s;
    EXPECT_EQ(scenario.check(u"same.configuration"_s).result, Warn);
    const Check open = scenario.check(u"nodes.findings"_s);
    EXPECT_EQ(open.result, Check::Result::Pass);
    EXPECT_EQ(open.evidence[u"codes"].toArray(), QJsonArray());
    EXPECT_EQ(open.message.toStdString(), "There are no open problems beyond those that other checks report.");

    scenario.fact<HealthFact>(3, "ping").components[0].ok = false;
    const Check others = scenario.check(u"nodes.findings"_s);
    EXPECT_EQ(others.result, Fail);
    EXPECT_FALSE(others.message.contains(u"configuration")) << qPrintable(others.message);
}

TEST(Audit, ACompleteClusterPassesEveryCheck)
{
    AuditScenario scenario;
    const std::vector<Check> checks = scenario.audit();
    EXPECT_GE(checks.size(), 30U);
    for (const Check &check : checks) {
        EXPECT_EQ(check.result, Check::Result::Pass) << check.id.toStdString() << ": " << check.message.toStdString();
        EXPECT_FALSE(check.source.isEmpty()) << check.id.toStdString();
    }
}

TEST(Audit, EveryCheckHasAFixtureWhereItFailsAndOneWhereItCannotKnow)
{
    AuditScenario scenario;
    std::set<QString> known;
    for (const Fixture &fixture : fixtures)
        EXPECT_TRUE(known.insert(QString::fromLatin1(fixture.id)).second) << fixture.id;
    std::set<QString> checks;
    for (const Check &check : scenario.audit())
        EXPECT_TRUE(checks.insert(check.id).second) << check.id.toStdString();
    EXPECT_EQ(known, checks);
}

class AuditFixtures : public testing::TestWithParam<Fixture>
{};

TEST_P(AuditFixtures, TellsWhatIsSpoiled)
{
    AuditScenario scenario;
    GetParam().spoil(scenario);
    const Check check = scenario.check(QString::fromLatin1(GetParam().id));
    EXPECT_EQ(check.result, GetParam().spoiled) << check.message.toStdString();
    EXPECT_THAT(check.message.toStdString(), testing::EndsWith("."));
    EXPECT_FALSE(check.message.contains(u'{')) << check.message.toStdString();
    if (check.isOffline)
        EXPECT_THAT(check.remedy.toStdString(), testing::EndsWith(".")) << "bundles show it as the advice";
}

TEST_P(AuditFixtures, UnknownIsNeverGo)
{
    AuditScenario scenario;
    GetParam().blind(scenario);
    const Check check = scenario.check(QString::fromLatin1(GetParam().id));
    EXPECT_EQ(check.result, Check::Result::Unknown) << check.message.toStdString();
    EXPECT_TRUE(check.evidence.contains(u"needs"_s)) << bytes(check.evidence).toStdString();
    EXPECT_FALSE(check.message.contains(u'{')) << check.message.toStdString();
    EXPECT_TRUE(check.remedy.isEmpty());
}

INSTANTIATE_TEST_SUITE_P(Checks, AuditFixtures, testing::ValuesIn(fixtures), [](const auto &info) {
    QString name = QString::fromLatin1(info.param.id);
    return name.replace(u'.', u'_').toStdString();
});

TEST(Audit, NothingIsKnownBeforeTheFirstAnswer)
{
    AuditScenario scenario;
    scenario.ways.fill(Way::Unasked);
    scenario.hosts.clear();
    scenario.nginx.clear();
    scenario.isFirstSweep = true;
    for (const Check &check : scenario.audit())
        EXPECT_EQ(check.result, Check::Result::Unknown)
            << check.id.toStdString() << ": " << check.message.toStdString();
}

TEST(Audit, ADeadNodeCountsOnce)
{
    AuditScenario scenario;
    scenario.ways[2] = Way::Refuses;
    scenario.hosts.erase(2);
    const ClusterStatePtr state = scenario.state();
    const std::vector<Check> checks = auditCluster(*state, scenario.hostAnswers());
    for (const Check &check : checks)
        EXPECT_EQ(check.result, check.id == u"nodes.answer" ? Fail : Check::Result::Pass)
            << check.message.toStdString();
    EXPECT_THAT(find(checks, u"nodes.answer"_s).message.toStdString(),
                testing::StartsWith("app2 is down: connection refused"));
    EXPECT_EQ(find(checks, u"nodes.healthy"_s).message, u"Not counting app2, every node reports itself healthy."_s);
    EXPECT_EQ(find(preflightOf(u"upgrade"_s, *state, scenario.hostAnswers()), u"nodes.healthy"_s).result,
              Check::Result::Unknown);
}

TEST(Audit, TheLastNodeIsNotComparedWithItself)
{
    AuditScenario scenario;
    scenario.ways[2] = scenario.ways[3] = Way::Refuses;
    EXPECT_EQ(scenario.check(u"same.version"_s).result, Check::Result::Unknown);
}

TEST(Audit, TheServersOwnCpuTimeCountsBeforeTheLoadOfItsHost)
{
    AuditScenario scenario;
    scenario.hostSays(1, "LoadAverage=0.80", "LoadAverage=95.0");
    ClusterState state = *scenario.state();
    for (TargetStatePtr &target : state.targets) {
        if (!target->settings.isNode())
            continue;
        const auto node = std::make_shared<TargetState>(*target);
        MetricsFact &metrics = node->facts.metrics->value;
        metrics.users.resize(1);
        metrics.series.insert({{u"cpu_cores"_s, 2}, {u"cpu_seconds_total"_s, 100}});
        CounterReader reader;
        const auto before =
            UserTraffic::after(nullptr, metrics, reader.take(metrics, state.at - std::chrono::seconds(10)).value());
        metrics.series.insert(u"cpu_seconds_total"_s, 108);
        node->facts.traffic = UserTraffic::after(before.get(), metrics, reader.take(metrics, state.at).value());
        target = node;
    }
    const auto capacityAfter = [&](int seconds) {
        state.startedAt = state.utc.addSecs(-seconds);
        const std::vector<Check> checks = auditCluster(state, scenario.hostAnswers());
        return *std::ranges::find(checks, u"nodes.capacity"_s, &Check::id);
    };
    EXPECT_EQ(capacityAfter(2).result, Fail) << "a single check";
    EXPECT_THAT(capacityAfter(2).message.toStdString(), testing::HasSubstr("a load average of 12.1 per processor"));
    const Check check = capacityAfter(600);
    EXPECT_EQ(check.result, Check::Result::Pass);
    EXPECT_DOUBLE_EQ(check.evidence[u"withoutOne"][u"processors"].toDouble(), 0.6);
}

TEST(Audit, NamesEachNodeWithWhatWasSeen)
{
    AuditScenario scenario;
    scenario.hostSays(1, "files            65536", "files            4096 ");
    scenario.hosts.erase(3);
    scenario.forget("metrics");
    const Check check = scenario.check(u"host.open_files"_s);
    EXPECT_EQ(check.result, Warn);
    EXPECT_THAT(check.message.toStdString(), testing::HasSubstr("app1 (4096)"));
    EXPECT_THAT(check.message.toStdString(), testing::HasSubstr("on app3 is unknown"));
    EXPECT_EQ(check.evidence[u"unknown"_s].toArray(), QJsonArray{u"app3"_s});
}

TEST(Audit, OtherProductsAreNotHeldAgainstMattermostsDocuments)
{
    AuditScenario scenario;
    scenario.bench.file.product = u"gitlab"_s;
    const std::vector<Check> checks = scenario.audit();
    EXPECT_GE(checks.size(), 10U);
    for (const Check &check : checks) {
        EXPECT_FALSE(check.id.startsWith(u"cluster."_s)) << check.id.toStdString();
        EXPECT_TRUE(check.source.isEmpty()) << check.id.toStdString();
    }
}

TEST(Audit, HostileNamesAreShownPlain)
{
    AuditScenario scenario;
    const QString nasty = u"app2\u202e\u0007"_s;
    scenario.bench.file.nodes[1].name = nasty;
    scenario.ways[2] = Way::Refuses;
    for (const Check &check : scenario.audit()) {
        EXPECT_FALSE(check.message.contains(QChar(0x202e))) << check.id.toStdString();
        EXPECT_FALSE(QString::fromUtf8(bytes(check.evidence)).contains(QChar(0x202e))) << check.id.toStdString();
    }
}

TEST(AuditReport, HasTheFieldsOfTheContract)
{
    AuditScenario scenario;
    scenario.hostSays(2, "NTPSynchronized=yes", "NTPSynchronized=no");
    scenario.hosts.erase(3);
    const ClusterStatePtr state = scenario.state();
    const std::vector<Check> checks = auditCluster(*state, scenario.hostAnswers());
    const QJsonObject report = auditReport(*state, checks);
    EXPECT_EQ(report[u"cluster"_s].toString(), u"production"_s);
    const QJsonArray rows = report[u"checks"_s].toArray();
    ASSERT_EQ(rows.size(), static_cast<qsizetype>(checks.size()));
    int sum = 0;
    for (const QString &result : {u"pass"_s, u"warn"_s, u"fail"_s, u"unknown"_s}) {
        const auto counted = std::count_if(rows.begin(), rows.end(), [&result](const auto &row) {
            return row.toObject().value(u"result"_s).toString() == result;
        });
        EXPECT_EQ(report[u"summary"_s].toObject().value(result).toInt(-1), counted) << result.toStdString();
        sum += static_cast<int>(counted);
    }
    EXPECT_EQ(sum, rows.size());
    for (const auto &row : rows) {
        EXPECT_TRUE(row.toObject().value(u"evidence"_s).isObject());
        EXPECT_TRUE(row.toObject().value(u"source"_s).isString());
    }
    EXPECT_EQ(find(checks, u"host.clock"_s).result, Fail);
    // Only of the host that has said nothing more is wanted.
    const QJsonArray commands = report[u"commands"_s].toArray();
    ASSERT_EQ(commands.size(), 1);
    EXPECT_EQ(commands[0].toObject().value(u"host"_s).toString(), u"app3"_s);
}

TEST(Audit, NamesTheRoleThatSeesTheScheduler)
{
    AuditScenario scenario;
    const QString key = u"JobSettings.RunScheduler"_s;
    for (int node = 1; node <= 3; ++node) {
        scenario.fact<SettingsFact>(node, "config").values.remove(key);
        scenario.fact<ConfigFact>(node, "config").values.insert(key, u"null"_s);
        scenario.fact<ConfigFact>(node, "config").unreadable.append(key);
    }
    const std::vector<Check> checks = auditCluster(*scenario.state(), scenario.hostAnswers());
    const Check check = find(checks, u"data.scheduler"_s);
    EXPECT_EQ(check.result, Check::Result::Unknown);
    EXPECT_TRUE(check.message.contains(u"only to the role System Admin"_s)) << check.message.toStdString();
}

TEST(Audit, DoesNotClaimThatTheFileStoreIsWritable)
{
    AuditScenario scenario;
    const std::vector<Check> checks = auditCluster(*scenario.state(), scenario.hostAnswers());
    EXPECT_EQ(find(checks, u"nodes.filestore"_s).message, u"Every node can reach the file store."_s);
}

TEST(Audit, WarnsOfAPersonsCanaryOnEntry)
{
    const auto warns = [](const QString &sku, const QString &account) {
        AuditScenario scenario;
        for (const int node : {1, 2, 3}) {
            scenario.fact<LicenseFact>(node, "license.client").sku = sku;
            SettingsFact canary;
            canary.values.insert(u"canary.account"_s, account);
            scenario.answers[node][u"canary.account"_s] = {canary};
        }
        return find(scenario.audit(), u"canary.hides_messages"_s).result == Warn;
    };
    EXPECT_TRUE(warns(u"entry"_s, u"person"_s));
    EXPECT_FALSE(warns(u"entry"_s, u"bot"_s));
    EXPECT_FALSE(warns(u"enterprise"_s, u"person"_s));
}

TEST(Preflight, HoldsWhatMattersForTheProcedure)
{
    AuditScenario scenario;
    scenario.ways[2] = Way::Refuses;
    scenario.hostSays(1, "70945M", "945M");
    const ClusterStatePtr state = scenario.state();
    const HostAnswers answers = scenario.hostAnswers();
    const auto preflight = [&](const QString &procedure) { return preflightOf(procedure, *state, answers); };

    const std::vector<Check> upgrade = preflight(u"upgrade"_s);
    EXPECT_TRUE(find(upgrade, u"nodes.answer"_s).isBlocking);
    EXPECT_TRUE(find(upgrade, u"host.disk_space"_s).isBlocking);
    EXPECT_EQ(find(upgrade, u"host.disk_space"_s).result, Fail);
    EXPECT_TRUE(find(upgrade, u"data.scheduler"_s).id.isEmpty());
    // Who stops all nodes anyway is not kept from it by one that is down.
    EXPECT_FALSE(find(preflight(u"upgrade-with-downtime"_s), u"nodes.answer"_s).isBlocking);
    // Nor is who restarts the one that hangs.
    EXPECT_FALSE(find(preflight(u"restart"_s), u"nodes.answer"_s).isBlocking);
    EXPECT_TRUE(find(preflight(u"restart"_s), u"host.disk_space"_s).id.isEmpty());
    for (const QString &procedure : {u"config-change"_s, u"add-node"_s, u"remove-node"_s, u"capture"_s})
        EXPECT_FALSE(preflight(procedure).empty()) << procedure.toStdString();
    // A name that is none gets no free pass.
    EXPECT_EQ(preflight(u"nonsense"_s), auditCluster(*state, answers));
}
