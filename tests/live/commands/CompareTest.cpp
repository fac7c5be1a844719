// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "Program.h"
#include "support/VirtualCommand.h"

#include <QDir>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

template <class Run>
struct ComparedBy : Run
{
    using Run::errors, Run::json, Run::out, Run::status;
    ComparedBy(const QStringList &arguments, int expected) : Run(QStringList{u"compare"_s, u"--json"_s} + arguments)
    {
        EXPECT_EQ(status(), expected) << out.toStdString() << errors.toStdString();
        const QJsonArray differences = json().value(u"differences").toArray();
        for (const QJsonValue each : differences) {
            const QString name =
                each[u"kind"].toString() + u' ' + each[u"key"].toString() + u' ' + each[u"node"].toString();
            values.insert(name.trimmed(), each[u"values"]);
        }
        omissions = QJsonDocument(json().value(u"notCompared").toArray()).toJson();
    }

    QJsonObject values;
    QByteArray omissions;
};
using Compared = ComparedBy<Program>;
using ComparedDemo = ComparedBy<VirtualCommand>;

void writePacketNode(const QTemporaryDir &packet, const QString &node, const QByteArray &config)
{
    ASSERT_TRUE(QDir(packet.path()).mkdir(node));
    for (const auto &[name, text] :
         {std::pair(u"/sanitized_config.json"_s, config), {u"/diagnostics.yaml"_s, "server:\n  version: 11.6.0\n"}}) {
        QFile file(packet.filePath(node + name));
        ASSERT_TRUE(file.open(QFile::WriteOnly));
        file.write(text);
    }
}

} // namespace

TEST(Compare, ShowsTheValuesOfEachNode)
{
    EXPECT_TRUE(ComparedDemo({u"--demo"_s}, 0).omissions.contains("SqlSettings.DataSource"));
    const ComparedDemo odd({u"--demo"_s, u"--fault=config-mismatch:node2"_s, u"--fault=plugin-missing:node3"_s,
                            u"--fault=licence-missing:node1"_s},
                           1);
    EXPECT_EQ(odd.values[u"setting SqlSettings.MaxIdleConns"],
              (QJsonObject{{u"node1"_s, 20}, {u"node2"_s, 50}, {u"node3"_s, 20}}));
    EXPECT_TRUE(odd.values[u"plugin zoom"][u"node3"].isNull());
    EXPECT_EQ(odd.values[u"licence licensed"][u"node1"], false);
    EXPECT_FALSE(odd.out.contains("ListenAddress"));
}

TEST(Compare, DoesNotCallTheSameWhatItCannotSee)
{
    EXPECT_EQ(ComparedDemo({u"--demo"_s, u"--fault=config-mismatch-masked"_s}, 1).values.keys(),
              QStringList{u"setting configHash"_s});
    EXPECT_TRUE(
        ComparedDemo({u"--demo"_s, u"--fault=node-crash:node2"_s, u"--no-retry"_s}, 3).omissions.contains("node2"));
    EXPECT_TRUE(
        ComparedDemo({u"--demo"_s, u"--fault=token-of-viewer"_s}, 0).omissions.contains("JobSettings.RunScheduler"));
}

TEST(Compare, WithoutATokenNothingIsKnownToBeTheSame)
{
    DemoProgram demo;
    QFile file(demo.file());
    ASSERT_TRUE(file.open(QFile::ReadWrite));
    QJsonObject cluster = QJsonDocument::fromJson(file.readAll()).object();
    cluster.remove(u"token");
    cluster.remove(u"canary");
    ASSERT_TRUE(file.resize(0) && file.write(QJsonDocument(cluster).toJson()) > 0 && file.flush());
    EXPECT_TRUE(Compared({file.fileName()}, 3).omissions.contains("setting"));
}

TEST(Compare, NamesTheLineOfAMistakeInAConfiguration)
{
    const QTemporaryDir packet;
    writePacketNode(packet, u"app1"_s, R"({"SqlSettings": {"Trace": false}})");
    writePacketNode(packet, u"app2"_s, "{\"SqlSettings\": {\n  \"Trace\": false,\n}}");
    const Compared nodes({packet.path()}, 3);
    EXPECT_TRUE(nodes.errors.contains("sanitized_config.json: line 3, column 1: ")) << nodes.errors.toStdString();
}

TEST(Compare, ShowsWhatChangedSinceABundle)
{
    DemoProgram demo;
    const QTemporaryDir folder;
    const QString bundle = folder.filePath(u"before.zip"_s);
    ASSERT_EQ(Program({u"bundle"_s, demo.file(), u"-o"_s, bundle}).status(), 0);
    EXPECT_TRUE(Compared({bundle}, 0).values.isEmpty());
    demo.say("fault plugin-missing:node1");
    demo.say("fault config-mismatch:node2");
    const Compared changed({bundle, demo.file()}, 1);
    EXPECT_EQ(changed.values.keys(),
              (QStringList{u"plugin zoom node1"_s, u"setting EmailSettings.SMTPPassword node2"_s,
                           u"setting EmailSettings.SMTPServer node2"_s, u"setting SqlSettings.MaxIdleConns node2"_s}));
    EXPECT_EQ(changed.values[u"setting SqlSettings.MaxIdleConns node2"],
              (QJsonObject{{u"before"_s, 20}, {u"after"_s, 50}}));
}

TEST(Compare, HidesSecretsThatAPacketLeftReadable)
{
    const QTemporaryDir packet;
    for (const QString &node : {u"app1"_s, u"app2"_s})
        writePacketNode(packet, node,
                        uR"({"PluginSettings":{"Plugins":{"notes":{"word":"tangerine-%1"}}},
        "ElasticsearchSettings":{"ConnectionURL":"https://me:tangerine@%1:9200/tangerine"}})"_s.arg(node)
                            .toUtf8());
    const Compared nodes({packet.path()}, 1);
    EXPECT_EQ(nodes.values.size(), 2);
    EXPECT_FALSE(nodes.out.contains("tangerine"));
    EXPECT_TRUE(Compared({packet.path(), packet.path()}, 0).values.isEmpty());
}

TEST(Compare, MarksOfTwoBundlesAreNotComparedAndRenamedNodesAre)
{
    const QTemporaryDir before;
    const QTemporaryDir after;
    writePacketNode(before, u"pod-a"_s, R"({"SqlSettings":{"DataSource":"«hidden:0a0a0a0a»","Trace":false}})");
    writePacketNode(after, u"pod-b"_s, R"({"SqlSettings":{"DataSource":"«hidden:1b1b1b1b»","Trace":true}})");
    const Compared changed({before.path(), after.path()}, 1);
    EXPECT_EQ(changed.values.keys(), QStringList{u"setting SqlSettings.Trace pod-b"_s});
    EXPECT_TRUE(changed.omissions.contains("SqlSettings.DataSource"));
}

TEST(Compare, RefusesWhatItCannotRead)
{
    const QTemporaryDir empty;
    for (const QStringList &arguments :
         {QStringList(), QStringList{empty.path()}, QStringList{empty.filePath(u"none.zip"_s)},
          QStringList{u"--demo"_s, u"--fault=none"_s}, QStringList{empty.path(), u"--fault=slow"_s}})
        EXPECT_EQ(Compared(arguments, 3).errors.count('\n'), 1);
}
