// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The command and the window give the same steps for the same cluster file.
#include "cluster/Operations.h"
#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "demo/DemoCluster.h"
#include "live/commands/PingCluster.h"
#include "live/commands/Program.h"
#include "support/PrintTo.h"
#include "ui/models/guide/GuideDraft.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTemporaryFile>
#include <gmock/gmock.h>
#include <set>

namespace rollcall::test {
namespace {

/// The same request, as typed and as chosen in the form.
struct FrontEndRequest
{
    QString arguments;
    ProcedureRequest form;
};

std::vector<FrontEndRequest> frontEndRequests()
{
    using namespace Qt::StringLiterals;
    const QString key = u"TeamSettings.MaxUsersPerTeam"_s;
    const QString to = u"11.7.9"_s;
    return {
        {u"upgrade --to "_s + to, {.procedure = u"upgrade"_s, .to = to}},
        {u"upgrade --strategy all-but-one --to "_s + to,
         {.procedure = u"upgrade"_s, .strategy = u"all-but-one"_s, .to = to}},
        {u"upgrade-with-downtime --to "_s + to, {.procedure = u"upgrade-with-downtime"_s, .to = to}},
        {u"config-change "_s + key, {.procedure = u"config-change"_s, .keys = {key}}},
        {u"config-change --config-in-database "_s + key,
         {.procedure = u"config-change"_s, .keys = {key}, .isConfigInDatabase = true}},
        {u"config-repair app3"_s, {.procedure = u"config-repair"_s, .node = u"app3"_s}},
        {u"add-node app3=http://127.0.0.1"_s, {.procedure = u"add-node"_s, .node = u"app3"_s}},
        {u"remove-node app3"_s, {.procedure = u"remove-node"_s, .node = u"app3"_s}},
        {u"restart"_s, {.procedure = u"restart"_s}},
        {u"start app3"_s, {.procedure = u"start"_s, .node = u"app3"_s}},
        {u"drain app3"_s, {.procedure = u"drain"_s, .node = u"app3"_s}},
        {u"undrain app3"_s, {.procedure = u"undrain"_s, .node = u"app3"_s}},
        {u"database-failover db2"_s, {.procedure = u"database-failover"_s, .node = u"db2"_s}},
        {u"maintain"_s, {.procedure = u"maintain"_s}},
        {u"backup --folder /mnt/b"_s, {.procedure = u"backup"_s, .values = {{u"backupFolder"_s, u"/mnt/b"_s}}}},
        {u"restore /mnt/b/one"_s, {.procedure = u"restore"_s, .values = {{u"backup"_s, u"/mnt/b/one"_s}}}},
        {u"upgrade-database"_s, {.procedure = u"upgrade-database"_s}},
        {u"clean-up program-1.0.0-to-2.0.0"_s,
         {.procedure = u"clean-up"_s, .values = {{u"keptItems"_s, u"program-1.0.0-to-2.0.0"_s}}}},
        {u"disable-plugin zoom"_s, {.procedure = u"disable-plugin"_s}},
        {u"capture"_s, {.procedure = u"capture"_s}},
    };
}

constexpr auto KeptOnApp1 =
    "Kept.host=app1\nKept.item=program-1.0.0-to-2.0.0|20270101T000000Z|free|8|/opt/kept\nKept.end=app1\n";

struct FrontEndAnswer
{
    QStringList steps; ///< of each step: id, title, commands and gates
    QString refusal;
};

/// The parameters are the kinds of proxy and installation.
class SameSteps : public testing::TestWithParam<std::tuple<std::string, std::string>>
{
protected:
    void SetUp() override
    {
        using namespace Qt::StringLiterals;
        QFile file(m_cluster.path());
        ASSERT_TRUE(file.open(QFile::ReadWrite));
        QJsonObject json = QJsonDocument::fromJson(file.readAll()).object();
        QJsonArray nodes = json.value(u"nodes").toArray();
        json.insert(u"publicUrl", nodes.takeAt(3).toObject().value(u"url"));
        for (QJsonValueRef each : nodes) {
            QJsonObject node = each.toObject();
            node.insert(u"proxyName", QString(u"id-"_s + node.value(u"name").toString()));
            each = node;
        }
        json.insert(u"nodes", nodes);
        QJsonObject balancer{{u"kind"_s, proxy()}};
        for (const QString &key : Operations::ofProxy(proxy()).values.keys())
            balancer.insert(key, u"our-own"_s);
        json.insert(u"proxy", balancer);
        json.insert(u"install", QJsonObject{{u"kind"_s, installation()}, {u"service"_s, u"mm"_s}});
        ASSERT_TRUE(m_demo.start().ok());
        json.insert(u"database", QJsonDocument::fromJson(m_demo.clusterFile()).object().value(u"database"));
        ASSERT_TRUE(file.resize(0));
        file.write(QJsonDocument(json).toJson());
        file.close();

        Watch::Options options;
        options.isOneRound = true;
        auto made = CommandWatch::make(invocation(u"restart"_s), options);
        ASSERT_TRUE(made.ok()) << made.error().message.toStdString();
        Watch &watch = made.value()->watch();
        QObject::connect(&watch, &Watch::finished, &watch, [this, &watch] { m_state = watch.state(); });
        watch.start();
        ASSERT_TRUE(waitUntil([this] { return m_state != nullptr; }));
    }

    static QString proxy() { return QString::fromStdString(std::get<0>(GetParam())); }
    static QString installation() { return QString::fromStdString(std::get<1>(GetParam())); }

    FrontEndAnswer fromCommand(const QString &arguments) const
    {
        QTemporaryFile printed;
        QTemporaryFile complaints;
        EXPECT_TRUE(printed.open() && complaints.open());
        Output out(printed.handle());
        Output errors(complaints.handle());
        bool isOver = false;
        QTemporaryFile kept;
        EXPECT_TRUE(kept.open() && kept.write(KeptOnApp1) > 0 && kept.flush());
        const Invocation guide = invocation(
            arguments.startsWith(u"clean-up") ? QString(arguments + u" --host-output " + kept.fileName()) : arguments);
        const std::unique_ptr<Command> command = guide.make(guide, {out, errors});
        QObject::connect(command.get(), &Command::finished, command.get(), [&isOver] { isOver = true; });
        EXPECT_TRUE(command->start().ok() && waitUntil([&isOver] { return isOver; }));
        EXPECT_TRUE(printed.seek(0) && complaints.seek(0));

        FrontEndAnswer answer{{}, QString::fromUtf8(complaints.readAll())};
        const QJsonArray steps = QJsonDocument::fromJson(printed.readAll()).object().value(u"steps").toArray();
        for (const auto &step : steps) {
            for (const char *key : {"id", "title", "commands", "entry", "exit"})
                answer.steps += step.toObject().value(QLatin1StringView(key)).toVariant().toStringList();
        }
        return answer;
    }

    FrontEndAnswer fromWindow(const ProcedureRequest &form) const
    {
        GuideDraft draft;
        draft.setState(ClusterKey{1}, m_state);
        draft.setProcedure(form.procedure);
        if (!form.strategy.isEmpty())
            draft.setStrategy(form.strategy);
        if (draft.isUpgrade())
            draft.setVersion(form.to);
        if (draft.needsNode())
            draft.setNode(form.node);
        if (draft.needsKeys())
            draft.setKeys(form.keys);
        if (form.isConfigInDatabase)
            draft.setConfigInDatabase(true);
        if (form.kind().isCleanUp())
            draft.addOutput(QStringLiteral("app1"), QString::fromLatin1(KeptOnApp1));
        for (const auto &[name, value] : form.values.asKeyValueRange())
            draft.setValue(name, value);

        FrontEndAnswer answer{
            {}, draft.outline().blockers.empty() ? draft.objection() : draft.outline().blockers.front().text};
        if (!answer.refusal.isEmpty())
            return answer;
        for (const ProcedureStep &step : draft.steps()->steps) {
            answer.steps << step.id << step.title.english();
            for (const ProcedureCommand &command : step.commands)
                answer.steps << command.run;
            for (const std::vector<Gate> *gates : {&step.entry, &step.exit}) {
                for (const Gate &gate : *gates)
                    answer.steps << gate.id;
            }
        }
        return answer;
    }

private:
    Invocation invocation(const QString &arguments) const
    {
        const QStringList start{QStringLiteral("guide"), m_cluster.path(), QStringLiteral("--json"),
                                QStringLiteral("--trust")};
        return readCommandLine(start + arguments.split(u' ')).value();
    }

    PingCluster m_cluster{"10.11.15", 4};                 ///< the last server plays the proxy
    DemoCluster m_demo{DemoCluster::Options{.nodes = 1}}; ///< for its database servers
    ClusterStatePtr m_state;
};

TEST_P(SameSteps, FromCommandAndWindow)
{
    std::set<QString> procedures;
    for (const FrontEndRequest &request : frontEndRequests()) {
        SCOPED_TRACE(request.arguments.toStdString());
        procedures.insert(request.form.procedure);
        const FrontEndAnswer command = fromCommand(request.arguments);
        const FrontEndAnswer window = fromWindow(request.form);
        static const QRegularExpression Time(QStringLiteral("[0-9]{8}T[0-9]{6}Z"));
        EXPECT_EQ(QStringList(command.steps).replaceInStrings(Time, {}),
                  QStringList(window.steps).replaceInStrings(Time, {}));
        EXPECT_THAT(command.refusal.toStdString(), testing::HasSubstr(window.refusal.toStdString()));
        const QString all = command.steps.join(u'\n');
        EXPECT_TRUE(proxy() == u"nginx" || !all.contains(u"nginx"));
        if (installation() == u"docker")
            EXPECT_THAT(all.toStdString(), testing::Not(testing::ContainsRegex("(system|journal)ctl[a-z -]* mm")));
        if (request.form.procedure == u"restart")
            EXPECT_TRUE(all.contains(u"our-own"));
        if (request.form.strategy == u"all-but-one" && proxy() != u"nginx" && !all.isEmpty())
            EXPECT_TRUE(all.contains(u"id-app2")) << "each node of a group is drained";
        if (request.form.procedure == u"config-repair")
            EXPECT_THAT(window.refusal.toStdString(), testing::HasSubstr("needs a token"));
        else if (request.form.kind().disablesPlugin())
            EXPECT_THAT(window.refusal.toStdString(), testing::HasSubstr("the plugins could not be read"));
        else if (request.form.procedure == u"upgrade-database" && installation() != u"docker")
            EXPECT_THAT(window.refusal.toStdString(), testing::HasSubstr("has replicas"));
        else if (installation() != u"docker" || request.form.procedure == u"restart")
            EXPECT_FALSE(window.steps.isEmpty()) << window.refusal.toStdString();
    }
    const QStringList known = ProcedureBook::builtIn(QStringLiteral("mattermost")).value().procedures();
    EXPECT_EQ(procedures, std::set<QString>(known.begin(), known.end()));
}

INSTANTIATE_TEST_SUITE_P(Guide, SameSteps,
                         testing::Combine(testing::Values("nginx", "haproxy", "aws"),
                                          testing::Values("tarball", "package", "docker")),
                         [](const auto &each) { return std::get<0>(each.param) + '_' + std::get<1>(each.param); });

} // namespace
} // namespace rollcall::test
