// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// From the text of gitlab.rb to the plan, which takes two rooms.
#include "bundle/settings/SettingsFile.h"
#include "guide/plan/PlanPage.h"
#include "products/PostgresStatus.h"
#include "redaction/Redaction.h"
#include "unit/health/Bench.h"

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

class GitLabFacts : public testing::Test
{
protected:
    /// Every node gets the same gitlab.rb; with none, it is not read.
    void site(const QString &version, const QByteArray &settings, const QStringList &roles = {u""_s},
              const std::function<void(ClusterFile &)> &change = {})
    {
        bench = std::make_unique<Bench>(int(roles.size()));
        bench->file.product = u"gitlab"_s;
        bench->file.database.servers = {{u"db"_s, databaseHost}};
        for (int i = 0; i < roles.size(); ++i)
            bench->file.nodes[std::size_t(i)].role = roles[i];
        if (change)
            change(bench->file);
        IdentityFact identity;
        identity.version = version;
        const FileSettings file = readSettingsFile(*SettingsFormat::named(u"gitlab.rb"_s), settings, Redaction());
        for (int node = 1; node <= roles.size(); ++node) {
            bench->answer(node, u"ping"_s, {identity});
            bench->answer(node, u"settings"_s, {file});
        }
    }
    void database(const QString &version, QJsonObject status = {})
    {
        status.insert(u"monitor"_s, true);
        status.insert(u"version"_s, version);
        status.insert(u"port"_s, 5432);
        bench->answer(int(bench->file.nodes.size()) + 1, u"ping"_s, readPostgresStatus(QJsonDocument(status).toJson()));
    }

    /// The plan's page, with all its tasks.
    std::string to(const QString &version)
    {
        static const GuideRules rules = GuideRules::load(u"gitlab"_s);
        made = prepare(*bench->state(), {.choices = {.procedure = u"upgrade-with-downtime"_s, .to = version}}, rules);
        PlanOutline outline = outlineOf(made, {});
        outline.background.clear();
        return planPage(made, outline, {}, PlanForm::Detailed).toStdString();
    }
    std::string asked(const QString &version)
    {
        to(version);
        QStringList conditions;
        for (const PlanQuestion &question : made.questions) {
            if (question.relevance == Relevance::Asked)
                conditions << question.condition;
        }
        return conditions.join(u"; "_s).toStdString();
    }
    bool has(const QString &step) const { return made.steps->value().step(u"app1."_s + step) != nullptr; }
    bool isRefused() const { return made.plan.decision == Plan::Decision::Refuse; }

    const QByteArray plain = "external_url 'https://git.example.com'\n";
    const QByteArray external = "postgresql['enable'] = false\ngitlab_rails['db_host'] = '10.0.1.1'\n";
    QString databaseHost = u"10.0.0.1"_s;
    std::unique_ptr<Bench> bench;
    Preparation made;
};

TEST_F(GitLabFacts, ARemovedKeyRefusesThePlanAndIsNamed)
{
    for (const auto &[from, target, line, found] :
         {std::tuple("15.11.13", "16.0.10", "gitaly['listen_addr'] = '0.0.0.0:8075'", "gitaly.listen_addr (app1)"),
          {"15.11.13", "16.0.10", "praefect['auth_token'] = ENV['TOKEN']", "praefect.auth_token (app1)"},
          {"16.11.10", "17.0.8", "sidekiq['max_concurrency'] = 10", "sidekiq.max_concurrency (app1)"},
          {"17.11.7", "18.0.6", "gitlab_shell['migration'] = { enabled: true }", "gitlab_shell.migration (app1)"},
          {"18.11.15", "19.0.12", "roles ['application_role', 'spamcheck_role']", "roles.spamcheck (app1)"},
          {"18.11.15", "19.0.12", "spamcheck_role['enable'] = true", "roles.spamcheck (app1)"},
          {"18.11.15", "19.0.12", "registry['notifications'] = [{ 'name' => 'a' }, { 'threshold' => 5 }]",
           "registry.notifications.threshold (app1)"}}) {
        site(QString::fromLatin1(from), line);
        EXPECT_THAT(to(QString::fromLatin1(target)), HasSubstr("Found: " + std::string(found)));
        EXPECT_TRUE(isRefused()) << line;
        site(QString::fromLatin1(from), plain + "spamcheck_role['enable'] = false\n"
                                                "gitaly['configuration'] = { listen_addr: '0.0.0.0:8075' }\n"
                                                "registry['notifications'] = [{ 'maxretries' => 5 }]\n");
        EXPECT_THAT(asked(QString::fromLatin1(target)), Not(HasSubstr("gitlab.rb")));
        EXPECT_FALSE(isRefused()) << target;
    }
}

TEST_F(GitLabFacts, KeysAreAskedForOnlyWhereTheFileMayHideThem)
{
    const auto asks = [this] { return asked(u"19.0.12"_s).contains("removes in gitlab.rb"); };
    site(u"18.11.15"_s, plain + "gitlab_rails['smtp_password'] = File.read('/run/secrets/smtp')\n");
    EXPECT_FALSE(asks());
    for (const char *line : {"from_file '/etc/gitlab/more.rb'", "gitaly['configuration'] = JSON.parse(text)",
                             "roles ENV['ROLES'].split", ""}) {
        site(u"18.11.15"_s, line);
        EXPECT_TRUE(asks()) << line;
    }
    site(u"18.11.15"_s, plain, {u""_s},
         [](ClusterFile &file) { file.install.emplace().kind = InstallSettings::Kind::Docker; });
    EXPECT_TRUE(asks()) << "GITLAB_OMNIBUS_CONFIG may have them";
    EXPECT_THAT(asked(u"19.0.12"_s), Not(HasSubstr("Ubuntu")));
}

TEST_F(GitLabFacts, APlainServerIsAskedOnlyWhatNoFileTells)
{
    site(u"18.11.15"_s, plain);
    database(u"17.8"_s);
    EXPECT_EQ(asked(u"19.0.12"_s), "packages for Ubuntu 20.04 or SUSE; webhook receivers that read times");
    EXPECT_EQ(made.plan.decision, Plan::Decision::Go) << "Redis comes with the package";
    EXPECT_FALSE(has(u"check-postgres"_s));
    site(u"18.11.15"_s, "redis['enable'] = false\nregistry['storage'] = { 's3' => { 'bucket' => 'images' } }\n");
    EXPECT_THAT(to(u"19.0.12"_s), testing::AllOf(HasSubstr("needs Redis 7"), HasSubstr("regionendpoint")));
    EXPECT_THAT(asked(u"19.0.12"_s), Not(HasSubstr("registry")));

    site(u"19.4.13"_s, plain + "gitlab_kas['enable'] = false\n");
    EXPECT_EQ(asked(u"19.6.4"_s), "");
    EXPECT_TRUE(made.tasks.empty());
    site(u"19.4.13-ee"_s, plain + "nginx['custom_nginx_config'] = 'include /etc/nginx/more.conf;'\n");
    EXPECT_EQ(asked(u"19.6.4"_s), "Duo Agent Platform; agents for Kubernetes");
    EXPECT_THAT(to(u"19.6.4"_s), HasSubstr("buffer size of 0"));

    site(u"16.11.10"_s, "git_data_dirs({ 'a' => { 'path' => '/srv/git' }, 'b' => { 'path' => '/srv/git' } })\n");
    EXPECT_THAT(to(u"17.0.8"_s), HasSubstr("a path of its own"));
    site(u"16.11.10"_s, "git_data_dirs({ 'a' => { 'path' => '/srv/a' }, 'b' => { 'path' => '/srv/b' } })\n");
    EXPECT_THAT(to(u"17.0.8"_s), Not(HasSubstr("a path of its own")));
}

TEST_F(GitLabFacts, OnlyABundledPostgreSqlIsConvertedByThePackage)
{
    site(u"17.8.7"_s, plain);
    database(u"14.17"_s);
    EXPECT_EQ(asked(u"17.11.7"_s), "");
    EXPECT_TRUE(has(u"check-room"_s));
    EXPECT_THAT(to(u"19.0.12"_s),
                testing::AllOf(Not(HasSubstr("Upgrade it first")), HasSubstr("data of PostgreSQL 16")));
    site(u"17.11.7"_s, plain);
    database(u"14.17"_s);
    EXPECT_THAT(to(u"18.0.6"_s), HasSubstr("runs 14. Upgrade it first, with downtime: gitlab-ctl pg-upgrade -V 16"));

    for (const QString &host : {u"10.0.1.1"_s, u"10.0.0.1"_s}) { // also the distribution's, beside GitLab
        databaseHost = host;
        site(u"17.8.7"_s, external);
        database(u"14.17"_s);
        EXPECT_THAT(to(u"17.11.7"_s), Not(HasSubstr("second copy")));
        EXPECT_FALSE(has(u"check-room"_s));
        EXPECT_THAT(made.steps->value().steps.front().commands.at(0).run.toStdString(), HasSubstr("is_external='yes'"));
        EXPECT_THAT(to(u"18.0.6"_s), HasSubstr("but the server runs 14"));
    }
}

TEST_F(GitLabFacts, SmallTablesSpareTheStopsForLargeSites)
{
    const auto stages = [this](const QJsonObject &rows, bool isSplit) {
        site(u"15.11.13"_s, plain + "gitlab_rails['packages_enabled'] = false\n");
        database(u"13.8"_s, {{u"rows"_s, rows}, {u"background"_s, QJsonArray()}, {u"split"_s, isSplit}});
        to(u"16.3.9"_s);
        return made.plan.path.size();
    };
    EXPECT_EQ(stages({{u"events"_s, 900'000}, {u"users"_s, 80}}, false), 1U);
    EXPECT_EQ(stages({{u"ci_pipeline_variables"_s, 900'000}, {u"users"_s, 80}}, false), 3U);
    EXPECT_EQ(stages({{u"events"_s, 900'000}}, false), 3U) << "the list may end above them";
    EXPECT_EQ(stages({{u"users"_s, 80}}, true), 3U) << "CI has its own database";
}

TEST_F(GitLabFacts, OneServerHearsNothingOfOtherHosts)
{
    const auto together = [](ClusterFile &file) {
        for (Node &node : file.nodes)
            node.url.setHost(u"10.0.0.1"_s);
    };
    for (const auto &[settings, roles] : {std::pair(QByteArray(), QStringList{u""_s}),
                                          {plain, {u"rails"_s}},
                                          {QByteArray(), {u"all-in-one"_s, u"sidekiq"_s}},
                                          {QByteArray(), {u"rails"_s, u"sidekiq"_s, u"gitaly"_s}}}) {
        site(u"17.5.5"_s, settings, roles, together);
        QStringList said{QString::fromStdString(to(u"17.8.7"_s))};
        for (const ProcedureStep &step : made.steps->value().steps) {
            said << step.title.english() << step.why.english() << step.back.text.english();
            for (const Gate &gate : step.exit)
                said << gate.question.english();
            for (const auto &commands : {step.commands, step.back.commands}) {
                for (const ProcedureCommand &command : commands) {
                    said << command.title.english();
                    EXPECT_EQ(command.host, u"app1") << qPrintable(step.id);
                }
            }
        }
        EXPECT_EQ(said.filter(QRegularExpression(u"(?i)\\bhosts?\\b|\\b(other|all) nodes?"_s)), QStringList());
    }
    site(u"17.5.5"_s, "roles ['application_role']\nsidekiq['enable'] = false\n");
    EXPECT_THAT(to(u"17.8.7"_s), HasSubstr("copy the new secrets")) << "its Sidekiq runs elsewhere";
    EXPECT_TRUE(has(u"other-hosts"_s));
}

TEST_F(GitLabFacts, PgBouncerComesUpUnlessRailsIsSeenToGoDirectly)
{
    databaseHost = u"10.0.1.1"_s;
    const auto isAsked = [this](const QByteArray &settings, const QStringList &roles) {
        site(u"18.2.8"_s, settings, roles);
        database(u"16.8"_s);
        to(u"18.5.7"_s);
        return has(u"avoid-pgbouncer"_s) || has(u"bypass-pgbouncer"_s);
    };
    const QStringList two{u"rails"_s, u"rails"_s};
    EXPECT_FALSE(isAsked(external, two));
    EXPECT_TRUE(isAsked(external + "gitlab_rails['db_port'] = 6432\n", two));
    EXPECT_TRUE(isAsked("gitlab_rails['db_host'] = 'balancer'\n", two));
    EXPECT_TRUE(isAsked(external + "gitlab_rails['db_port'] = 6432\n", {u""_s}));
}

} // namespace
} // namespace rollcall::test
