// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/procedure/Procedure.h"

#include "support/PrintTo.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <set>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

ClusterFile cluster(int nodes, InstallSettings install = {})
{
    ClusterFile file;
    file.name = u"production"_s;
    file.publicUrl = QUrl(u"https://chat.example.com"_s);
    file.install = std::move(install);
    for (int i = 1; i <= nodes; ++i) {
        Node node;
        node.name = u"app%1"_s.arg(i);
        node.url = QUrl(u"http://10.0.0.%1:8065"_s.arg(i));
        file.nodes.push_back(node);
    }
    return file;
}

ProcedureBook mattermost()
{
    const Result<ProcedureBook> book = ProcedureBook::builtIn(u"mattermost"_s);
    EXPECT_TRUE(book) << (book ? "" : book.error().message.toStdString());
    return book.value();
}

ProcedureRequest request(const QString &procedure, const QString &strategy = {})
{
    ProcedureRequest request;
    request.procedure = procedure;
    request.strategy = strategy;
    request.from = u"10.11.2"_s;
    request.to = u"10.12.0"_s;
    request.node = u"app2"_s;
    request.keys = {u"TeamSettings.MaxUsersPerTeam"_s, u"EmailSettings.SMTPPort"_s};
    request.values = {
        {u"targetGroup"_s, u"arn:aws:elb"_s}, {u"proxyName"_s, u"i-0123"_s}, {u"plugin"_s, u"com.example.archiver"_s},
        {u"stamp"_s, u"20270105T120000Z"_s},  {u"pgFrom"_s, u"13"_s},        {u"pgTo"_s, u"17"_s}};
    return request;
}

/// Everything that a shell is to run, for all ways of installation and all proxies.
void expectWhole(const ProcedurePlan &plan, QStringList &commands)
{
    static const QRegularExpression left(u"(?<!\\$)\\{[A-Za-z][A-Za-z0-9]*\\}"_s);
    std::set<QString> ids;
    QStringList steps;
    for (const ProcedureStep &step : plan.steps) {
        EXPECT_TRUE(ids.insert(step.id).second) << step.id.toStdString();
        EXPECT_FALSE(step.exit.empty()) << step.id.toStdString();
        for (const GuideText *text : {&step.title, &step.why, &step.expected, &step.back.text, &step.back.lost})
            EXPECT_FALSE(text->english().contains(left)) << text->english().toStdString();
        EXPECT_FALSE(step.title.isEmpty());
        EXPECT_FALSE(step.why.isEmpty());
        for (const auto *list : {&step.commands, &step.back.commands}) {
            for (const ProcedureCommand &command : *list) {
                EXPECT_FALSE(command.run.contains(left)) << command.run.toStdString();
                commands.append(command.run);
            }
        }
        for (const auto *gates : {&step.entry, &step.exit}) {
            for (const Gate &gate : *gates) {
                EXPECT_TRUE(ids.insert(gate.id).second) << gate.id.toStdString();
                EXPECT_TRUE(gate.sinceStep.isEmpty() || steps.contains(gate.sinceStep)) << gate.id.toStdString();
                EXPECT_FALSE(gate.question.english().contains(left)) << gate.question.english().toStdString();
                for (const QString &node : gate.nodes)
                    EXPECT_TRUE(plan.nodes.contains(node));
            }
        }
        steps.append(step.id);
        for (const QString &settled : step.settles)
            EXPECT_TRUE(steps.contains(settled));
    }
    const Result<ProcedurePlan> back =
        ProcedurePlan::fromJson(QJsonDocument::fromJson(QJsonDocument(plan.toJson()).toJson()).object());
    ASSERT_TRUE(back) << back.error().message.toStdString();
    EXPECT_EQ(back.value(), plan);
}

TEST(Procedure, AllOfThemCanBeFilledInForEveryWayOfInstallation)
{
    QStringList commands;
    int plans = 0;
    for (const QString &product : ProcedureBook::builtInProducts()) {
        const Result<ProcedureBook> book = ProcedureBook::builtIn(product);
        ASSERT_TRUE(book) << book.error().message.toStdString();
        for (const QString &procedure : book.value().procedures()) {
            for (const QString &strategy : book.value().strategies(procedure)) {
                for (const auto kind : {InstallSettings::Kind::Tarball, InstallSettings::Kind::Package}) {
                    for (const QString &proxy : {u"nginx"_s, u"haproxy"_s, u"aws"_s}) {
                        for (const int nodes : {2, 3, 7}) {
                            ProcedureRequest asked = request(procedure, strategy);
                            asked.values.insert(u"proxy"_s, proxy);
                            asked.isConfigInDatabase = strategy.endsWith(u"-in-database");
                            ClusterFile file = cluster(nodes, {.kind = kind, .service = u"chat"_s});
                            file.product = product;
                            if (procedure == u"database-failover") {
                                file.database.servers = {{u"db1"_s, u"10.0.1.1"_s}, {u"db2"_s, u"10.0.1.2"_s}};
                                asked.values.insert(u"oldPrimary"_s, u"db1"_s);
                                asked.values.insert(u"newPrimary"_s, u"db2"_s);
                            }
                            const auto plan = book.value().plan(file, asked);
                            if (product == u"gitlab" && asked.kind().isUpgrade() &&
                                kind != InstallSettings::Kind::Package) {
                                EXPECT_FALSE(plan);
                                continue;
                            }
                            ASSERT_TRUE(plan) << procedure.toStdString() << ' ' << strategy.toStdString() << ": "
                                              << plan.error().message.toStdString();
                            expectWhole(plan.value(), commands);
                            ++plans;
                        }
                    }
                }
            }
        }
    }
    EXPECT_GT(plans, 200);
    // A shell reads them all without a complaint.
    commands.removeDuplicates();
    EXPECT_GT(commands.size(), 50);
    QProcess bash;
    bash.start(u"bash"_s, {u"-n"_s});
    bash.write(commands.join(u'\n').toUtf8());
    bash.closeWriteChannel();
    ASSERT_TRUE(bash.waitForFinished());
    EXPECT_EQ(bash.exitCode(), 0) << bash.readAllStandardError().toStdString();
}

TEST(Procedure, AnUpgradeBeginsWithABackup)
{
    for (const QString &procedure : {u"upgrade"_s, u"upgrade-with-downtime"_s}) {
        for (const QString &strategy : mattermost().strategies(procedure)) {
            const ProcedurePlan plan = mattermost().plan(cluster(3), request(procedure, strategy)).value();
            std::size_t backup = plan.steps.size();
            std::size_t change = plan.steps.size();
            for (std::size_t i = plan.steps.size(); i-- > 0;) {
                if (!plan.steps[i].drained.isEmpty())
                    change = i;
                for (const Gate &gate : plan.steps[i].exit) {
                    if (gate.kind == GateKind::Proved && gate.proof == ProofKind::DatabaseBackup)
                        backup = i;
                }
            }
            EXPECT_LT(backup, change) << procedure.toStdString();
        }
    }
}

QStringList idsOf(const ProcedurePlan &plan)
{
    QStringList ids;
    for (const ProcedureStep &step : plan.steps)
        ids.append(step.id);
    return ids;
}

TEST(Procedure, OneNodeAtATimeInTheWantedOrder)
{
    ProcedureRequest asked = request(u"upgrade"_s);
    asked.order = {u"app3"_s};
    const ProcedurePlan plan = mattermost().plan(cluster(3), asked).value();
    EXPECT_EQ(plan.nodes, (QStringList{u"app3"_s, u"app1"_s, u"app2"_s}));
    for (const ProcedureStep &step : plan.steps) {
        EXPECT_LE(step.worked.size(), 1) << step.id.toStdString();
        EXPECT_LE(step.drained.size(), 1) << step.id.toStdString();
    }
    EXPECT_EQ(idsOf(plan).filter(u".stop"_s), (QStringList{u"app3.stop"_s, u"app1.stop"_s, u"app2.stop"_s}));
}

TEST(Procedure, TheOneThatKeepsServingComesLast)
{
    ProcedureRequest asked = request(u"upgrade"_s, u"all-but-one"_s);
    asked.keep = u"app1"_s;
    const ProcedurePlan plan = mattermost().plan(cluster(3), asked).value();
    EXPECT_EQ(plan.nodes.back(), u"app1");
    EXPECT_EQ(idsOf(plan).filter(u".stop"_s), (QStringList{u"others.stop"_s, u"app1.stop"_s}));
    // While the others are away, somebody serves: that one, and then those.
    for (const ProcedureStep &step : plan.steps)
        EXPECT_LT(step.drained.size(), 3) << step.id.toStdString();
    const ProcedureStep &stop = *plan.step(u"others.stop"_s);
    ASSERT_EQ(stop.commands.size(), 2U);
    EXPECT_EQ(stop.commands[0].host, u"app2");
    EXPECT_EQ(stop.commands[1].host, u"app3");
}

TEST(Procedure, TheKeysDecideHowAConfigurationIsChanged)
{
    const ProcedureBook book = mattermost();
    EXPECT_EQ(book.needOf({u"TeamSettings.SiteName"_s}).strategy, u"reload");
    const ProcedureBook::Need need = book.needOf({u"TeamSettings.SiteName"_s, u"RateLimitSettings.Enable"_s});
    EXPECT_EQ(need.strategy, u"restart");
    EXPECT_EQ(need.key, u"RateLimitSettings.Enable");
    EXPECT_FALSE(need.source.isEmpty());
    EXPECT_EQ(book.needOf({u"SqlSettings.DataSource"_s, u"ClusterSettings.EnableGossipEncryption"_s}).strategy,
              u"interruption");
    ProcedureRequest asked = request(u"config-change"_s);
    EXPECT_EQ(book.plan(cluster(2), asked).value().strategy, u"one-at-a-time") << "one key is not known to reload";
    asked.keys = {u"TeamSettings.MaxUsersPerTeam"_s};
    EXPECT_EQ(book.plan(cluster(2), asked).value().strategy, u"reload");
    asked.isConfigInDatabase = true;
    EXPECT_EQ(book.plan(cluster(2), asked).value().strategy, u"reload-in-database");
    asked.keys = {u"SqlSettings.MaxIdleConns"_s};
    EXPECT_EQ(book.plan(cluster(2), asked).value().strategy, u"restart-in-database");
}

TEST(Procedure, AConfigurationHasToBeSeenToHaveChanged)
{
    for (const QString &strategy : mattermost().strategies(u"config-change"_s)) {
        // The hash that the servers compare leaves out ClusterSettings: there only a person can tell.
        for (const auto &[key, seen] : {std::pair(u"TeamSettings.SiteName"_s, GateKind::ConfigurationChanged),
                                        std::pair(u"ClusterSettings.ReadOnlyConfig"_s, GateKind::Confirmed)}) {
            ProcedureRequest asked = request(u"config-change"_s, strategy);
            asked.keys = {key};
            const ProcedurePlan plan = mattermost().plan(cluster(3), asked).value();
            const std::vector<Gate> &last = plan.steps.back().exit;
            ASSERT_FALSE(last.empty());
            EXPECT_EQ(last.front().kind, seen) << strategy.toStdString();
            for (const ProcedureStep &step : plan.steps) {
                for (const Gate &gate : step.exit)
                    EXPECT_TRUE(gate.kind != GateKind::ConfigurationChanged || seen == gate.kind)
                        << gate.id.toStdString();
            }
        }
    }
}

TEST(Procedure, EveryValueIsQuoted)
{
    const QString evil = u"'; touch owned; echo \"$(touch owned)\" `touch owned` & {to}\n"_s;
    QTemporaryDir folder;
    ClusterFile file = cluster(2, {.kind = InstallSettings::Kind::Tarball, .path = u"/opt/"_s + evil, .service = evil});
    file.nodes[1].name = evil;
    ProcedureRequest asked = request(u"upgrade"_s);
    asked.node.clear();
    for (const QString &name :
         {u"user"_s, u"group"_s, u"site"_s, u"dbName"_s, u"dbUser"_s, u"ip"_s, u"arch"_s, u"tar"_s})
        asked.values.insert(name, evil);
    const Result<ProcedurePlan> plan = mattermost().plan(file, asked);
    ASSERT_TRUE(plan) << plan.error().message.toStdString();
    // Run without any program to be found: only what escapes from its quotes could do anything.
    QByteArray script = "PATH=" + folder.path().toUtf8() + "\ntouch() { echo OWNED; }\n";
    for (const ProcedureStep &step : plan.value().steps) {
        for (const auto *list : {&step.commands, &step.back.commands}) {
            for (const ProcedureCommand &command : *list)
                script += "( " + command.run.toUtf8() + "\n) </dev/null 2>/dev/null\n";
        }
    }
    QProcess bash;
    bash.setWorkingDirectory(folder.path());
    bash.start(u"bash"_s, {u"-c"_s, QString::fromUtf8(script)});
    ASSERT_TRUE(bash.waitForFinished());
    EXPECT_FALSE(bash.readAllStandardOutput().contains("OWNED"));
    EXPECT_EQ(bash.exitStatus(), QProcess::NormalExit);
}

TEST(Procedure, WhatCannotBeFilledInIsRefused)
{
    const ProcedureBook book = mattermost();
    const auto codeOf = [&book](const ClusterFile &file, const ProcedureRequest &asked) {
        const auto plan = book.plan(file, asked);
        return plan ? u"planned"_s : plan.error().code;
    };
    EXPECT_EQ(codeOf(cluster(2), request(u"reinstall"_s)), u"procedure.unknown");
    EXPECT_EQ(codeOf(cluster(2), request(u"upgrade"_s, u"by-magic"_s)), u"procedure.strategy");
    EXPECT_EQ(codeOf(cluster(1), request(u"upgrade"_s)), u"procedure.node") << "nobody would serve";
    ProcedureRequest asked = request(u"upgrade"_s);
    asked.to.clear();
    EXPECT_EQ(codeOf(cluster(2), asked), u"procedure.value");
    asked.to = u"10.12.0; reboot"_s;
    EXPECT_EQ(codeOf(cluster(2), asked), u"procedure.value");
    asked = request(u"upgrade"_s);
    asked.order = {u"app9"_s};
    EXPECT_EQ(codeOf(cluster(2), asked), u"procedure.node");
    asked = request(u"upgrade"_s);
    asked.values = {{u"proxy"_s, u"aws"_s}};
    EXPECT_EQ(codeOf(cluster(2), asked), u"procedure.value") << "the target group is not known";
    ClusterFile twins = cluster(2);
    twins.proxy.kind = u"haproxy"_s;
    twins.nodes[0].proxyName = twins.nodes[1].proxyName = u"web"_s;
    EXPECT_EQ(codeOf(twins, request(u"restart"_s)), u"procedure.value");
    EXPECT_EQ(codeOf(cluster(2, {.kind = InstallSettings::Kind::Kubernetes}), request(u"upgrade"_s)),
              u"procedure.install");
    EXPECT_FALSE(ProcedureBook::builtIn(u"unheard-of"_s));
    EXPECT_FALSE(ProcedureBook::builtIn(u"../../etc/passwd"_s));
}

/// The smallest file that can be read, with roles and another product.
QJsonObject smallBook()
{
    return QJsonDocument::fromJson(R"({
        "schema": 1, "product": "gitlab", "values": { "package": "gitlab-ee" },
        "steps": { "upgrade": { "title": "Upgrade {nodes}", "why": "One role after the other.", "begins": ["work"],
            "commands": [ { "on": "node", "run": "sudo apt-get install {package}={to}-ee.0" } ],
            "entry": [ { "gate": "healthy", "of": "others" } ], "exit": [ { "gate": "healthy" } ], "ends": ["work"] } },
        "procedures": [ { "id": "upgrade", "strategy": "by-role", "title": "Upgrade to {to}", "needs": ["to"], "parts": [
            { "for": "each", "roles": ["gitaly"], "steps": ["upgrade"] },
            { "for": "each", "roles": ["rails"], "steps": ["upgrade"] } ] } ] })")
        .object();
}

Result<ProcedureBook> parse(const QJsonObject &book)
{
    return ProcedureBook::parse(QJsonDocument(book).toJson(), u"small.json"_s);
}

TEST(Procedure, HoldsOtherProductsWithRoles)
{
    const Result<ProcedureBook> book = parse(smallBook());
    ASSERT_TRUE(book) << book.error().message.toStdString();
    ClusterFile file = cluster(4);
    file.product = u"gitlab"_s;
    file.nodes[0].role = file.nodes[2].role = u"rails"_s;
    file.nodes[1].role = file.nodes[3].role = u"gitaly"_s;
    const Result<ProcedurePlan> plan = book.value().plan(file, request(u"upgrade"_s));
    ASSERT_TRUE(plan) << plan.error().message.toStdString();
    EXPECT_EQ(idsOf(plan.value()),
              (QStringList{u"app2.upgrade"_s, u"app4.upgrade"_s, u"app1.upgrade"_s, u"app3.upgrade"_s}));
    EXPECT_EQ(plan.value().steps[0].commands[0].run, u"sudo apt-get install gitlab-ee=10.12.0-ee.0");
}

/// A copy in which the value at a path of keys and indexes is another one.
QJsonValue changed(const QJsonValue &in, const QStringList &path, const QJsonValue &value)
{
    if (path.isEmpty())
        return value;
    if (in.isArray()) {
        QJsonArray array = in.toArray();
        array.replace(path.front().toInt(), changed(array[path.front().toInt()], path.mid(1), value));
        return array;
    }
    QJsonObject object = in.toObject();
    object.insert(path.front(), changed(object.value(path.front()), path.mid(1), value));
    return object;
}

TEST(Procedure, AFileIsRefusedWithThePlaceOfItsFault)
{
    const QList<std::pair<QString, QJsonValue>> faults{
        {u"schema"_s, 2},
        {u"product"_s, u"teapot"_s},
        {u"colour"_s, u"red"_s},
        {u"values/package"_s, 3},
        {u"values/node"_s, u"x"_s},
        {u"steps/upgrade/title"_s, u"Upgrade {nodse}"_s},
        {u"steps/upgrade/titel"_s, u"x"_s},
        {u"steps/upgrade/by"_s, u"magic"_s},
        {u"steps/upgrade/like"_s, u"nothing"_s},
        {u"steps/upgrade/like"_s, u"upgrade"_s},
        {u"steps/upgrade/traits"_s, QJsonArray{u"luck"_s}},
        {u"procedures/0/id"_s, u"dance"_s},
        {u"steps/upgrade/exit"_s, QJsonArray()},
        {u"steps/upgrade/exit/0/gate"_s, u"happy"_s},
        {u"steps/upgrade/exit/0/of"_s, u"everyone"_s},
        {u"steps/upgrade/exit/0/since"_s, u"drain"_s},
        {u"steps/upgrade/commands/0/on"_s, u"moon"_s},
        {u"steps/upgrade/commands/0/run"_s, u"echo {unknown}"_s},
        {u"steps/upgrade/begins"_s, QJsonArray{u"party"_s}},
        {u"procedures"_s, QJsonArray()},
        {u"procedures/0/parts/0/for"_s, u"nobody"_s},
        {u"procedures/0/parts/0/steps"_s, QJsonArray{u"missing"_s}},
        {u"procedures/0/needs"_s, QJsonArray{u"luck"_s}},
    };
    for (const auto &[path, value] : faults) {
        const Result<ProcedureBook> book = parse(changed(smallBook(), path.split(u'/'), value).toObject());
        ASSERT_FALSE(book) << path.toStdString();
        EXPECT_EQ(book.error().code, u"procedure.malformed");
        EXPECT_TRUE(book.error().message.startsWith(u"small.json: $")) << book.error().message.toStdString();
    }
    for (const QByteArray &text : {QByteArray(), QByteArray("[]"), QByteArray("{"), QByteArray(2'000'000, ' ')})
        EXPECT_FALSE(ProcedureBook::parse(text, u"x"_s));
}

TEST(Procedure, APlanFromAJournalIsReadStrictly)
{
    const QJsonObject plan = mattermost().plan(cluster(2), request(u"restart"_s)).value().toJson();
    ASSERT_TRUE(ProcedurePlan::fromJson(plan));
    const QList<std::pair<QString, QJsonValue>> faults{
        {u"steps"_s, QJsonArray()},         {u"steps/0/id"_s, 3},
        {u"steps/0/by"_s, u"x"_s},          {u"steps/0/exit"_s, QJsonArray()},
        {u"steps/0/exit/0/gate"_s, u"x"_s}, {u"steps/0/commands/0/run"_s, u""_s},
        {u"nodes"_s, QJsonArray{1}}};
    for (const auto &[path, value] : faults)
        EXPECT_FALSE(ProcedurePlan::fromJson(changed(plan, path.split(u'/'), value).toObject())) << path.toStdString();
}

} // namespace
} // namespace rollcall
