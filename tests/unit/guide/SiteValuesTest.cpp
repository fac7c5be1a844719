// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "RolloutBench.h"
#include "guide/plan/Preparation.h"
#include "guide/procedure/Script.h"

#include <QProcess>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

Result<ProcedurePlan> planForSite(const QByteArray &keys, ProcedureRequest request)
{
    const ClusterFile file =
        ClusterFile::parse(
            R"({"schema": 1, "name": "chat", "publicUrl": "http://10.0.0.9", "nodes": [)"
            R"({"name": "a", "url": "http://10.0.0.1:8065"}, {"name": "b", "url": "http://10.0.0.2:8065"}], )" +
                keys + '}',
            {})
            .value();
    request.from = u"11.7.1"_s;
    request.to = u"11.7.9"_s;
    return ProcedureBook::builtIn(file.product).value().plan(file, request);
}

std::string textForSite(const QByteArray &keys, const ProcedureRequest &request)
{
    const Result<ProcedurePlan> plan = planForSite(keys, request);
    if (!plan)
        return plan.error().message.toStdString();
    QString all;
    for (const ProcedureStep &step : plan.value().steps) {
        all += step.request.english();
        for (const ProcedureCommand &command : step.commands)
            all += command.run + u'\n';
    }
    return all.toStdString();
}

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(SiteValues, ComeFromTheClusterFile)
{
    EXPECT_THAT(
        textForSite(R"("install": {"user": "mm", "arch": "arm64", "config": "database"}, "database": {"name": "db"})",
                    {.procedure = u"upgrade"_s, .values = {{u"sha256"_s, u"abc"_s}}}),
        AllOf(HasSubstr("linux-arm64.tar.gz"), HasSubstr("gpgv"), HasSubstr("checksum=''"), HasSubstr("user='mm'"),
              HasSubstr("database='db'"), HasSubstr("config_file=''")));
    EXPECT_THAT(textForSite(R"("proxy": {"kind": "manual"})", {.procedure = u"restart"_s}),
                AllOf(HasSubstr("Please take a (10.0.0.1:8065) out"), Not(HasSubstr("nginx"))));
    EXPECT_THAT(textForSite(R"("install": {"config": "file"})", {.procedure = u"capture"_s}),
                AllOf(HasSubstr("DEBUG"), Not(HasSubstr("config set"))));
}

TEST(SiteValues, OnlyKnownSettingsAreReloaded)
{
    const ProcedureBook book = ProcedureBook::builtIn(u"mattermost"_s).value();
    for (const QString &key :
         {u"FileSettings.AmazonS3Bucket"_s, u"FileSettings.DriverName"_s, u"CacheSettings.CacheType"_s})
        EXPECT_EQ(book.needOf({u"TeamSettings.SiteName"_s, key}).strategy, u"interruption"_s);
    for (const QString &key :
         {u"ServiceSettings.ListenAddress"_s, u"ServiceSettings.TLSCertFile"_s, u"JobSettings.RunScheduler"_s})
        EXPECT_EQ(book.needOf({key, u"TeamSettings.SiteName"_s}).strategy, u"restart"_s);
}

TEST(SiteValues, EveryProductCanBeRestarted)
{
    for (const auto &[product, stop] : {std::pair("gitlab", "gitlab-ctl stop"),
                                        {"portus", "docker stop"},
                                        {"wso2-apim", "stop wso2am"},
                                        {"wso2-mi", "stop wso2mi"},
                                        {"generic", "set install.service"}})
        EXPECT_THAT(textForSite(QByteArray(R"("product": ")") + product + '"', {.procedure = u"restart"_s}),
                    AllOf(HasSubstr(stop), Not(HasSubstr("mattermost"))));
    ClusterFile file = RolloutBench(3).cluster.bench.file;
    file.product = u"wso2-apim"_s;
    file.nodes[2].role = u"gateway"_s;
    EXPECT_EQ(ProcedureBook::builtIn(file.product).value().plan(file, {.procedure = u"restart"_s}).value().nodes,
              (QStringList{u"app1"_s, u"app2"_s}));
    file.nodes[1].role = u"key-manager"_s;
    EXPECT_TRUE(
        ProcedureBook::builtIn(file.product).value().plan(file, {.procedure = u"restart"_s}).value().hasDowntime());
}

TEST(SiteValues, WhatTheClusterTellsDecidesTheCommands)
{
    RolloutBench bench;
    SettingsFact settings;
    settings.isEnterpriseBuild = false;
    settings.values = {{u"SqlSettings.DriverName"_s, u"mysql"_s}};
    for (const int node : {1, 2})
        bench.cluster.bench.answer(node, u"client.config"_s, {settings});
    ClusterState state = *bench.cluster.sweep();
    auto proxy = std::make_shared<TargetState>(*state.targets.back());
    proxy->facts.software = u"Apache"_s;
    state.targets.back() = proxy;
    const Preparation made =
        prepare(state, {.choices = {.procedure = u"upgrade"_s, .to = u"10.11.3"_s}}, GuideRules::load(u"mattermost"_s));
    EXPECT_THAT(QJsonDocument(made.steps->value().toJson()).toJson().toStdString(),
                AllOf(HasSubstr("mattermost-team-10.11.3"), HasSubstr("mysqldump"), Not(HasSubstr("pg_dump")),
                      Not(HasSubstr("nginx"))));
    EXPECT_EQ(made.plan.remarks.back().code(), u"plan.no_checksum"_s);
}

TEST(ReleaseData, SaysWhatItDoesNotKnow)
{
    const auto said = [](const QString &product, Version from, Version to, int days, bool isAllowed = false) {
        const UpgradeData data = loadUpgradeData(product, {}).value().data;
        PlanInput input;
        input.nodes = {{u"a"_s, from}, {u"b"_s, from}};
        input.to = to;
        input.today = data.asOf.addDays(days);
        input.allowsUnknownMajor = isAllowed;
        if (from.major != to.major)
            input.way = PlanInput::Way::Interruption;
        const Plan plan = makePlan(input, data);
        QStringList words{decisionName(plan.decision)};
        for (const auto *list : {&plan.reasons, &plan.remarks}) {
            for (const PlanReason &reason : *list)
                words << reason.code();
        }
        for (const PlanStage &stage : plan.path)
            words << stage.toString();
        return words.join(u' ').toStdString();
    };
    const QString mattermost = u"mattermost"_s;
    EXPECT_THAT(said(mattermost, {11, 7, 8}, {11, 7, 9}, 45), Not(HasSubstr("data_old")));
    EXPECT_THAT(said(mattermost, {11, 7, 8}, {11, 7, 9}, 46), HasSubstr("data_old"));
    EXPECT_THAT(said(mattermost, {12, 1, 0}, {13, 0, 0}, 0), HasSubstr("refuse plan.major_unknown"));
    EXPECT_THAT(said(mattermost, {12, 1, 0}, {13, 0, 0}, 0, true), HasSubstr("warn plan.major_unknown"));
    EXPECT_THAT(said(mattermost, {12, 0, 0}, {12, 3, 0}, 0), HasSubstr("12.1.0 12.2 12.3.0"));
    EXPECT_THAT(said(mattermost, {11, 10, 0}, {11, 10, 99}, 40), HasSubstr("support_ended"));
    EXPECT_THAT(said(u"gitlab"_s, {19, 11, 0}, {20, 3, 0}, 0), HasSubstr("20.2 20.3.0"));
    EXPECT_THAT(said(u"gitlab"_s, {19, 6, 0}, {19, 7, 0}, 0), HasSubstr("release_unknown"));
}

TEST(Script, TitlesAreShownButNotCopied)
{
    const QString word(200, u'x');
    const std::vector<ProcedureCommand> commands{
        {u"a"_s, u"one"_s, {u"First."_s}}, {u"a"_s, u"two"_s}, {u"a"_s, word + u" && four"_s, {u"Second."_s}}};
    const HostScript script = scriptsOf(commands).at(0);
    EXPECT_EQ(script.run, u"one &&\ntwo &&\n%1 && four"_s.arg(word));
    ASSERT_EQ(script.parts.size(), 2U);
    EXPECT_EQ(script.parts[0].run, u"one &&\ntwo"_s);
    EXPECT_EQ(script.parts[1].title.text, u"Second."_s);
    EXPECT_EQ(commandLines(commands).join(u'|'), u"# First.|a$ one|a$ two|# Second.|a$ %1 && four"_s.arg(word));
}

TEST(Script, StopsAtTheFirstFailureAndKeepsQuotedText)
{
    const auto scripts = scriptsOf({{u"a"_s, u"cd / && echo 'x && y'"_s},
                                    {u"b"_s, u"true"_s},
                                    {u"a"_s, u"false && true"_s},
                                    {u"a"_s, u"false || echo late; echo later"_s}});
    ASSERT_EQ(scripts.size(), 2U);
    QProcess shell;
    shell.start(u"sh"_s, {u"-c"_s, scripts.front().run});
    ASSERT_TRUE(shell.waitForFinished());
    EXPECT_EQ(shell.readAll(), "x && y\n");
    EXPECT_EQ(shell.exitCode(), 1);
}

} // namespace

} // namespace rollcall::test
