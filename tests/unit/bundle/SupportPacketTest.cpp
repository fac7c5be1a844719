// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "MemoryContent.h"
#include "bundle/findings/FlatYaml.h"
#include "bundle/findings/Judging.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

QByteArray diagnostics(const char *host, const char *version, const char *files = "OK")
{
    return QByteArray(
               "version: 2\nlicense:\n  company: \"Example: Ltd\"\n  users: 100\nserver:\n  os: linux\n  hostname: ") +
           host + "\n  version: " + version +
           "\ndatabase:\n  schema_version: \"128\"\nfile_store:\n  file_status: " + files +
           "\n  erorr: 'no such bucket'\ncluster:\n  id: abc\n  number_of_nodes: 3\n";
}

QByteArray config(const char *extra = "")
{
    return QByteArray(R"({"ClusterSettings":{"Enable":true,"ClusterName":"production","ReadOnlyConfig":true},
        "FileSettings":{"DriverName":"amazons3"},"SqlSettings":{"DriverName":"postgres","Trace":false},
        "LogSettings":{"EnableFile":true,"FileLevel":"INFO"},"JobSettings":{"RunJobs":true,"RunScheduler":true})") +
           extra + "}";
}

constexpr auto Fault =
    R"({"timestamp":"2026-12-17 08:00:00.000 Z","level":"error","msg":"pq: sorry, too many clients already"})";

const FileFinding *find(const std::vector<FileFinding> &findings, const char *code)
{
    const auto found = std::find_if(findings.begin(), findings.end(),
                                    [&](const FileFinding &each) { return each.name() == QString::fromLatin1(code); });
    return found == findings.end() ? nullptr : &*found;
}

TEST(SupportPacket, NodesInFoldersAreCompared)
{
    test::MemoryContent packet;
    packet.add(u"metadata.yaml"_s, "version: 1\ntype: support-packet\ngenerated_at: 1797494700000\n");
    packet.add(u"com.mattermost.calls/diagnostics.yaml"_s, "version: 1.2.3\n");
    packet.add(u"stats.yaml"_s, "posts: 12\n");
    for (const char *node : {"mm-1", "mm-2", "mm-3"}) {
        const QString folder = QString::fromLatin1(node) + u'/';
        packet.add(folder + u"diagnostics.yaml"_s,
                   diagnostics(node, node == QByteArray("mm-2") ? "10.10.1" : "10.11.2"));
        packet.add(folder + u"sanitized_config.json"_s, config());
        packet.add(folder + u"mattermost.log"_s, node == QByteArray("mm-3") ? Fault : "");
    }
    const BundleJudgement judgement = judgeContent(packet);
    ASSERT_EQ(judgement.nodes.size(), 3U) << "a plugin's folder is no node";
    EXPECT_EQ(judgement.nodes[1].version, u"10.10.1"_s);
    ASSERT_EQ(judgement.findings.size(), 3U);
    EXPECT_EQ(judgement.findings.back().name(), u"version.unsupported"_s);
    const FileFinding *version = find(judgement.findings, "version.mismatch");
    ASSERT_TRUE(version);
    EXPECT_EQ(version->message, u"mm-2 runs 10.10.1, the other two run 10.11.2."_s);
    const FileFinding *pool = find(judgement.findings, "log.database_pool_exhausted");
    ASSERT_TRUE(pool);
    EXPECT_EQ(pool->nodes, QStringList{u"mm-3"_s});
}

TEST(SupportPacket, ConfigurationsOfTheSameVersionAreComparedByKey)
{
    test::MemoryContent packet;
    for (const char *node : {"a", "b", "c"}) {
        const QString folder = u"packet/"_s + QString::fromLatin1(node) + u'/';
        packet.add(folder + u"diagnostics.yaml"_s, diagnostics(node, "10.11.2"));
        packet.add(folder + u"sanitized_config.json"_s,
                   config(node == QByteArray("c") ? R"(,"ServiceSettings":{"SiteURL":"x"})"
                                                  : R"(,"ServiceSettings":{"SiteURL":"y"})"));
    }
    const auto findings = judgeBundle(packet);
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_EQ(findings.front().name(), u"config.mismatch"_s);
    EXPECT_EQ(findings.front().nodes, QStringList{u"c"_s});
    EXPECT_EQ(findings.front().lines, QStringList{u"ServiceSettings.SiteURL"_s});
}

TEST(SupportPacket, OnlyEachNodesOwnAddressesAndFoldersMayDiffer)
{
    test::MemoryContent packet;
    packet.add(u"packet/east/diagnostics.yaml"_s, diagnostics("east", "10.11.2"));
    packet.add(u"packet/east/sanitized_config.json"_s,
               R"({"ClusterSettings":{"NetworkInterface":"eth0","EnableGossipCompression":true},
                   "LogSettings":{"FileLocation":"/var/log/east"}})");
    packet.add(u"packet/west/diagnostics.yaml"_s, diagnostics("west", "10.11.2"));
    packet.add(u"packet/west/sanitized_config.json"_s,
               R"({"ClusterSettings":{"NetworkInterface":"ens3","EnableGossipCompression":false},
                   "LogSettings":{"FileLocation":"/var/log/west"}})");
    const auto findings = judgeBundle(packet);
    const FileFinding *mismatch = find(findings, "config.mismatch");
    ASSERT_TRUE(mismatch);
    EXPECT_EQ(mismatch->lines, QStringList{u"ClusterSettings.EnableGossipCompression"_s});
}

TEST(SupportPacket, InsideOfABundleItOnlyCompletesTheLogs)
{
    const QByteArray other = QByteArray(Fault).replace("pq: sorry, too many clients already", "x: too many open files");
    test::MemoryContent bundle;
    bundle.add(u"report.json"_s,
               R"({"cluster":"c","nodes":[{"name":"app1","hostname":"host-1"},{"name":"app2","hostname":"host-2"}]})");
    bundle.add(u"cluster.json"_s, R"({"schema":1,"name":"c","install":{"path":"/srv/mm"},"nodes":[
                   {"name":"app1","url":"http://10.0.0.1:8065"},{"name":"app2","url":"http://10.0.0.2:8065"}]})");
    bundle.add(u"rollcall.log"_s, other);
    bundle.add(u"nodes/app1/mattermost.log"_s, Fault);
    bundle.add(u"support-packet/host-1/mattermost.log"_s, Fault);
    bundle.add(u"support-packet/host-1/sanitized_config.json"_s, R"({"SqlSettings":{"Trace":true}})");
    bundle.add(u"support-packet/host-2/mattermost.log"_s, other);
    bundle.add(u"support-packet/host-3/mattermost.log"_s, other);
    const BundleJudgement judgement = judgeContent(bundle);
    EXPECT_EQ(judgement.nodes.size(), 2U);
    ASSERT_EQ(judgement.findings.size(), 2U);
    const FileFinding *pool = find(judgement.findings, "log.database_pool_exhausted");
    ASSERT_TRUE(pool);
    EXPECT_EQ(*pool->evidence->count, 1);
    const FileFinding *files = find(judgement.findings, "log.too_many_files");
    ASSERT_TRUE(files);
    EXPECT_EQ(files->nodes, QStringList{u"app2"_s});

    bundle.add(u"nodes/app2/mattermost.log"_s,
               QByteArray(Fault)
                   .replace("sorry, too many clients already", "x does not exist (database)")
                   .replace("pq: x", "pq: database x"));
    const auto findings = judgeBundle(bundle);
    const FileFinding *rejected = find(findings, "log.database_rejected");
    ASSERT_TRUE(rejected);
    EXPECT_TRUE(rejected->advice.front().text.contains("/srv/mm/config/config.json"_L1))
        << "as the cluster file has it";
}

TEST(SupportPacket, TheOldFlatFormIsOneServer)
{
    test::MemoryContent packet;
    packet.add(u"support_packet.yaml"_s, "server_os: linux\nserver_version: 5.37.1\ndatabase_schema_version: 5.37\n");
    packet.add(u"sanitized_config.json"_s, R"({"LogSettings":{"EnableFile":true,"FileLevel":"DEBUG"},
        "ClusterSettings":{"Enable":false,"ClusterName":""},"FileSettings":{"DriverName":"local"}})");
    packet.add(u"mattermost.log"_s, Fault);
    packet.add(u"warning.txt"_s, "x");
    const BundleJudgement judgement = judgeContent(packet);
    ASSERT_EQ(judgement.nodes.size(), 1U);
    EXPECT_EQ(judgement.nodes.front().version, u"5.37.1"_s);
    QStringList codes;
    for (const FileFinding &finding : judgement.findings)
        codes << finding.name();
    EXPECT_EQ(codes, (QStringList{u"log.database_pool_exhausted"_s, u"config.debug_log"_s, u"packet.warning"_s,
                                  u"version.obsolete"_s}))
        << "what only a cluster needs is not asked of a single server";
}

TEST(SupportPacket, DiagnosticsTellOfTheFileStore)
{
    test::MemoryContent packet;
    packet.add(u"diagnostics.yaml"_s, diagnostics("chat", "10.5.0", "FAIL"));
    packet.add(u"sanitized_config.json"_s, config());
    const auto findings = judgeBundle(packet);
    ASSERT_EQ(findings.size(), 2U);
    EXPECT_EQ(findings.back().message, u"Only 1 of 3 nodes are in the packet."_s);
    EXPECT_EQ(findings.front().message, u"The file store fails on chat (no such bucket)."_s);
}

TEST(SupportPacket, UnwiseSettingsOfAClusterAreFound)
{
    test::MemoryContent packet;
    for (const char *node : {"a", "b"}) {
        const QString folder = QString::fromLatin1(node) + u'/';
        packet.add(folder + u"sanitized_config.json"_s,
                   R"({"ClusterSettings":{"Enable":true,"ClusterName":"x","ReadOnlyConfig":false},
                       "FileSettings":{"DriverName":"local","Directory":"./data/"}})");
    }
    const auto findings = judgeBundle(packet);
    const FileFinding *files = find(findings, "config.local_files");
    ASSERT_TRUE(files);
    EXPECT_EQ(files->nodes, (QStringList{u"a"_s, u"b"_s}));
    const FileFinding *readOnly = find(findings, "cluster.read_only_config");
    ASSERT_TRUE(readOnly);
    EXPECT_EQ(readOnly->nodes, (QStringList{u"a"_s, u"b"_s}));
    EXPECT_FALSE(readOnly->advice.empty());
    EXPECT_EQ(findings.size(), 2U);
}

TEST(FlatYaml, ReadsNestedValuesAndSkipsTheRest)
{
    const auto values =
        readFlatYaml("a: 1 # one\nb:\n  c: 'it''s'\n  d:\n    e: \"x: \\\"y\\\"\"\n  list:\n  - f: 3\ng: h:i\n"
                     "last:")
            .value();
    EXPECT_FALSE(readFlatYaml("a: [").ok());
    EXPECT_EQ(values.value(u"a"_s), u"1"_s);
    EXPECT_EQ(values.value(u"b.c"_s), u"it's"_s);
    EXPECT_EQ(values.value(u"b.d.e"_s), u"x: \"y\""_s);
    EXPECT_EQ(values.value(u"g"_s), u"h:i"_s);
    EXPECT_FALSE(values.contains(u"last"_s));
}

} // namespace
} // namespace rollcall
