// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "MemoryContent.h"
#include "bundle/Staging.h"
#include "bundle/findings/Judging.h"
#include "logs/LogIndexer.h"

#include <QTemporaryDir>
#include <gtest/gtest.h>
#include <set>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

QDateTime utc(const char *time)
{
    return QDateTime::fromString(u"2026-12-17T"_s + QString::fromLatin1(time) + u'Z', Qt::ISODateWithMs);
}

const FileFinding *find(const std::vector<FileFinding> &findings, const QString &code)
{
    const auto found =
        std::find_if(findings.begin(), findings.end(), [&](const FileFinding &each) { return each.name() == code; });
    return found == findings.end() ? nullptr : &*found;
}

std::vector<FileFinding> judgeLog(const QByteArray &log)
{
    test::MemoryContent content;
    content.add(u"nodes/app1/mattermost.log"_s, log);
    return judgeBundle(content);
}

QByteArray lineAt(const char *time, const char *level, const char *message)
{
    return QByteArray("{\"timestamp\":\"2026-12-17 ") + time + " Z\",\"level\":\"" + level + "\",\"msg\":\"" + message +
           "\"}\n";
}

/// The logs of three servers through a series of faults whose times are known.
TEST(LogFindings, TellWhatWasTrueWhenWithTheRightNodes)
{
    test::MemoryContent content;
    for (const char *node : {"app1", "app2", "app3"}) {
        const QString name = QString::fromLatin1(node);
        content.add(u"nodes/%1/mattermost.log"_s.arg(name), test::bundleData(u"logs/%1.log"_s.arg(name)),
                    utc("08:04:30.000"));
    }
    const BundleJudgement judgement = judgeContent(content);

    struct Row
    {
        const char *code;
        QStringList nodes;
        const char *since;
        const char *until;
    };
    const Row rows[] = {
        // Its port was taken from 07:59:24 on.
        {"log.port_taken", {u"app2"_s}, "07:59:25.404", "07:59:25.404"},
        // The database hung until 08:00:33, which showed only then, and was stopped from 08:00:43 to 08:00:59.
        {"log.database_unreachable", {u"app1"_s, u"app2"_s, u"app3"_s}, "08:00:33.727", "08:00:48.733"},
        // Started with a wrong database.
        {"log.database_rejected", {u"app3"_s}, "08:03:16.501", "08:03:26.505"},
        {"log.restart_loop", {u"app3"_s}, "08:03:16.483", "08:03:55.893"},
        // There is no mail server in that laboratory.
        {"log.smtp_failed", {u"app2"_s, u"app3"_s}, "07:59:25.378", "08:03:56.076"},
    };
    std::set<QString> expected;
    for (const Row &row : rows) {
        const FileFinding *finding = find(judgement.findings, QString::fromLatin1(row.code));
        ASSERT_TRUE(finding) << row.code;
        EXPECT_EQ(finding->nodes, row.nodes) << row.code;
        EXPECT_EQ(finding->since, utc(row.since))
            << row.code << finding->since.toString(Qt::ISODateWithMs).toStdString();
        EXPECT_EQ(finding->until, utc(row.until))
            << row.code << finding->until.toString(Qt::ISODateWithMs).toStdString();
        const bool isUnproven =
            finding->name() == u"log.database_unreachable" || finding->name() == u"log.restart_loop";
        EXPECT_EQ(finding->severity, isUnproven ? Severity::Warning : Severity::Info) << row.code;
        EXPECT_FALSE(finding->advice.empty()) << row.code;
        expected.insert(finding->name());
    }
    for (const FileFinding &finding : judgement.findings)
        EXPECT_TRUE(expected.count(finding.name())) << "nothing else was true: " << finding.message.toStdString();

    ASSERT_FALSE(judgement.timeline.empty());
    ASSERT_EQ(judgement.timeline.front().spans.size(), 1U);
    EXPECT_EQ(judgement.timeline.front().spans.front().node, u"app2"_s) << "where it began";
    EXPECT_TRUE(std::is_sorted(judgement.timeline.begin(), judgement.timeline.end(),
                               [](const BundleEvent &a, const BundleEvent &b) { return a.at < b.at; }));
}

TEST(LogFindings, AreTheSameAfterRedaction)
{
    const QTemporaryDir folder;
    const auto redaction = std::make_shared<Redaction>(QByteArray(32, 'k'));
    const auto told = [](const BundleContent &content) {
        QStringList lines;
        for (const FileFinding &finding : judgeBundle(content))
            lines << finding.name() + u' ' + finding.nodes.join(u',') + u' ' +
                         finding.since.toString(Qt::ISODateWithMs);
        return lines.join(u'\n').toStdString();
    };
    test::MemoryContent original;
    for (const char *node : {"app1", "app2", "app3"}) {
        const QString name = QString::fromLatin1(node);
        original.add(u"nodes/%1/mattermost.log"_s.arg(name), test::bundleData(u"logs/%1.log"_s.arg(name)));
    }
    for (const RedactionMode mode : {RedactionMode::Secrets, RedactionMode::Identities}) {
        const std::unique_ptr<Staging> staging = Staging::make(folder.path(), redaction, mode).value();
        for (const BundleFile &file : original.files())
            staging->add(file, original.open(file.path).value()->readAll());
        EXPECT_FALSE(staging->read(u"nodes/app1/mattermost.log"_s).value().contains("zzrejectedtoken4canary000x1"));
        EXPECT_EQ(told(*staging), told(original));
    }
}

TEST(LogFindings, EvidenceNamesFileLineTimesAndQuotesTheLog)
{
    const auto findings = judgeLog(lineAt("08:00:00.000", "info", "Fine") +
                                   lineAt("08:00:01.000", "error", "accept: too many open files") +
                                   lineAt("08:00:09.000", "error", "accept: too many open files"));
    const FileFinding *finding = find(findings, u"log.too_many_files"_s);
    ASSERT_TRUE(finding);
    ASSERT_EQ(finding->lines.size(), 1);
    EXPECT_TRUE(finding->lines.front().startsWith(
        u"nodes/app1/mattermost.log:2, 2 times from 2026-12-17 08:00:01 to 2026-12-17 08:00:09: {"_s))
        << finding->lines.front().toStdString();
    EXPECT_EQ(finding->severity, Severity::Critical) << "nothing shows that it is over";
    EXPECT_EQ(*finding->evidence->count, 2);
}

TEST(LogFindings, EachTextHasItsMeaning)
{
    struct Row
    {
        const char *level;
        const char *message;
        const char *code;
    };
    const Row rows[] = {
        {"info", "[WARN] memberlist: Was able to connect to x but other probes failed, network may be misconfigured",
         "log.udp_blocked"},
        {"warn", "memberlist: Was able to connect to x over TCP but UDP probes failed, network may be misconfigured",
         "log.udp_blocked"},
        {"info", "[INFO] memberlist: Marking x as failed, suspect timeout reached (0 peer confirmations)",
         "log.peer_lost"},
        {"error", "[ERR] memberlist: Decrypt packet failed: No installed keys could decrypt the message from=1.2.3.4",
         "log.gossip_decrypt_failed"},
        {"error", "[ERR] memberlist: Conflicting address for x. Mine: 1 Theirs: 2", "log.gossip_conflict"},
        {"warn", "[WARN] memberlist: handler queue full, dropping message (3)", "log.gossip_queue_full"},
        {"warn", "cluster.SendBestEffort failed: write udp: sendto: message too long", "log.message_too_large"},
        {"error", "Cluster configuration has changed for id=x. The cluster may become unstable", "log.config_changed"},
        {"error", "pq: sorry, too many clients already", "log.database_pool_exhausted"},
        {"error", "pq: cannot execute INSERT in a read-only transaction", "log.database_read_only"},
        {"error", "pq: password authentication failed for user mm", "log.database_rejected"},
        {"error", "pq: canceling statement due to statement timeout", "log.database_timeout"},
        {"critical", "Failed to apply database migrations.", "log.migration_failed"},
        {"error", "failed to initialize platform: cannot create store: failed to apply database migrations: driver",
         "log.start_failed"},
        {"debug", "Denied due to throttling settings code=429", "log.rate_limited"},
        {"warn", "websocket.slow: dropping message", "log.clients_slow"},
        {"error", "Health check failed for plugin", "log.plugin_failed"},
        {"warn", "Unable to test filestore connection.", "log.filestore_failed"},
        {"error", "write ./data/x: no space left on device", "log.disk_full"},
    };
    for (const Row &row : rows) {
        const auto findings = judgeLog(lineAt("08:00:00.000", row.level, row.message));
        ASSERT_EQ(findings.size(), 1U) << row.message;
        EXPECT_EQ(findings.back().name(), QString::fromLatin1(row.code)) << row.message;
    }
}

TEST(LogFindings, CountARefusedGossipConnectionOnlyFromAnotherNode)
{
    const auto isFound = [](const QByteArray &error, const QByteArray &sender, bool isPacket) {
        const QByteArray message = "[ERR] memberlist: failed to receive: " + error + " from=" + sender + ":51234";
        const QByteArray log = lineAt("08:00:00.000", "error", message.constData());
        test::MemoryContent content;
        if (isPacket) {
            content.add(u"app1/mattermost.log"_s, log);
            content.add(u"app1/sanitized_config.json"_s, R"({"ClusterSettings":{"AdvertiseAddress":"10.0.0.1"}})");
            content.add(u"app2/sanitized_config.json"_s, R"({"ClusterSettings":{"AdvertiseAddress":"10.0.0.2"}})");
            content.add(u"app3/sanitized_config.json"_s, R"({"ClusterSettings":{"AdvertiseAddress":"fd00::3"}})");
        } else {
            content.add(u"nodes/app1/mattermost.log"_s, log);
            content.add(u"report.json"_s, R"({"nodes":[{"name":"app1","url":"http://10.0.0.1:8065"},
                {"name":"app2","url":"http://app2.example.com:8065","gossipAddress":"10.0.0.2"},
                {"name":"app3","url":"http://[fd00::3]:8065"}]})");
        }
        const std::vector<FileFinding> findings = judgeBundle(content);
        return find(findings, u"log.gossip_decrypt_failed"_s) != nullptr;
    };
    for (const char *error : {"Encryption is configured but remote state is not encrypted",
                              "Remote state is encrypted and encryption is not configured",
                              "No installed keys could decrypt the message"}) {
        for (const bool isPacket : {false, true}) {
            SCOPED_TRACE(std::string(error) + (isPacket ? " in a packet" : " in a bundle"));
            EXPECT_FALSE(isFound(error, "10.0.0.77", isPacket));
            EXPECT_FALSE(isFound(error, "10.0.0.1", isPacket)) << "Rollcall runs on that node";
            EXPECT_TRUE(isFound(error, "10.0.0.2", isPacket));
            EXPECT_TRUE(isFound(error, "[fd00::3]", isPacket));
        }
    }
    const auto joining = judgeLog(
        lineAt("08:00:00.000", "error", "Failed to join 10.0.0.2:8074: No installed keys could decrypt the message"));
    EXPECT_NE(find(joining, u"log.gossip_decrypt_failed"_s), nullptr);
}

TEST(LogFindings, SayNothingOfWhatOthersWroteOrOfOtherConnections)
{
    for (
        const char *line :
        {R"({"level":"error","ts":1797494443.8,"msg":"Not found","path":"/address already in use"})",
         R"({"level":"info","ts":1797494443.8,"msg":"New channel: too many open files"})",
         R"({"level":"error","ts":1797494443.8,"msg":"Link preview: dial tcp 1.2.3.4:443: connect: connection refused"})",
         R"({"level":"error","ts":1797494443.8,"msg":"panic: from a plugin","plugin_id":"x"})", "\xff\xfe{\"\"}",
         "{\"msg\":", "{\"ts\":\"x\",\"msg\":{}}"})
        EXPECT_TRUE(judgeLog(line).empty()) << line;
}

TEST(LogFindings, AServerThatIsKilledIsToldByItsNextStart)
{
    const QByteArray up = lineAt("08:00:00.000", "info", "Server is initializing...") +
                          lineAt("08:00:05.000", "info", "Server is listening on [::]:8065") +
                          lineAt("08:30:00.000", "info", "Working");
    const QByteArray again = lineAt("08:31:00.000", "info", "Server is initializing...");
    const auto findings = judgeLog(up + again);
    const FileFinding *ended = find(findings, u"log.ended_suddenly"_s);
    ASSERT_TRUE(ended);
    EXPECT_EQ(ended->since, utc("08:30:00.000")) << "the last sign of life";
    EXPECT_TRUE(judgeLog(up + lineAt("08:30:58.000", "info", "Server stopped") + again).empty());
}

TEST(LogFindings, AConfigurationThatNginxRefusesIsNoCrash)
{
    for (const char *reason : {R"(host not found in upstream "app4:8065" in /etc/nginx/nginx.conf:9)",
                               R"(cannot load certificate "/etc/ssl/chat.pem": BIO_new_file() failed)",
                               R"(unknown directive "foo" in /var/opt/gitlab/nginx/conf/nginx.conf:1)",
                               R"-(open() "/none/a.log" failed (2: No such file or directory))-",
                               "bind() to 10.9.9.9:81 failed (99: Cannot assign requested address)"}) {
        for (const char *head :
             {"2026/11/03 07:30:00 [emerg] 902#902: ", "2026-11-03T07:30:00+0000 proxy nginx[902]: nginx: [emerg] "}) {
            const auto findings = judgeLog(QByteArray(head) + reason + '\n');
            ASSERT_EQ(findings.size(), 1U) << head << reason;
            EXPECT_EQ(findings.front().name(), u"log.known_error"_s) << head << reason;
        }
    }
    EXPECT_TRUE(judgeLog("2026-11-03T07:30:00Z Enabled listen on IPv6 in /etc/nginx/conf.d/default.conf\n").empty());
}

TEST(LogFindings, ALaterPeriodIsTheOneThatCounts)
{
    const auto content = [] {
        test::MemoryContent result;
        result.add(u"nodes/app1/mattermost.log"_s,
                   lineAt("02:00:00.000", "error", "pq: sorry, too many clients already") +
                       lineAt("09:00:00.000", "error", "pq: sorry, too many clients already"));
        result.add(u"nodes/app2/mattermost.log"_s,
                   lineAt("09:00:05.000", "error", "pq: sorry, too many clients already"));
        return result;
    }();
    const BundleJudgement judgement = judgeContent(content);
    ASSERT_EQ(judgement.findings.size(), 1U);
    EXPECT_EQ(judgement.findings.front().since, utc("09:00:00.000"));
    EXPECT_EQ(judgement.findings.front().nodes, (QStringList{u"app1"_s, u"app2"_s}));
    ASSERT_EQ(judgement.timeline.size(), 2U);
    EXPECT_EQ(judgement.timeline.front().at, utc("02:00:00.000"));
}

TEST(LogFindings, ALogOfTheWholeClusterIsSplitByItsNodes)
{
    const QByteArray dashes = QByteArray(107, '-') + '\n';
    const auto section = [&dashes](const char *host, const QByteArray &lines) -> QByteArray {
        return dashes + dashes + host + '\n' + dashes + dashes + lines;
    };
    test::MemoryContent content;
    content.add(u"report.json"_s,
                R"({"cluster":"c","nodes":[{"name":"app1","hostname":"host-a"},{"name":"app2","hostname":"host-b"}]})");
    content.add(u"nodes/app1/mattermost.log"_s,
                section("host-a", lineAt("08:00:00.000", "info", "Fine")) +
                    section("host-b", lineAt("08:00:01.000", "error", "listen: bind: address already in use")));
    const auto findings = judgeBundle(content);
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_EQ(findings.front().nodes, QStringList{u"app2"_s});
}

TEST(LogFindings, AJournalThatRepeatsTheLogAddsOnlyWhatIsNew)
{
    const QByteArray log = lineAt("08:00:00.000", "info", "Server is initializing...") +
                           lineAt("08:00:01.000", "error", "accept: too many open files") +
                           lineAt("08:05:00.000", "info", "Server is initializing...");
    QByteArray journal;
    for (const QByteArray &line : log.trimmed().split('\n'))
        journal += "2026-12-17T08:00:00+0000 app1 mattermost[1]: " + line + '\n';
    journal += "2026-12-17T08:20:00+0000 app1 kernel: Out of memory: Killed process 812 (mattermost) total-vm:1\n";
    test::MemoryContent content;
    content.add(u"nodes/app1/host/journal.txt"_s, journal);
    content.add(u"nodes/app1/mattermost.log"_s, log);
    const auto findings = judgeBundle(content);
    std::map<std::string, int> counts;
    for (const auto &finding : findings)
        counts[finding.name().toStdString()] += int(*finding.evidence->count);
    const decltype(counts) expected{{"log.out_of_memory", 1}, {"log.too_many_files", 1}};
    EXPECT_EQ(counts, expected) << "two starts are no loop, though both files tell of them";
}

TEST(LogFindings, LooseFilesTellWhoEndedAndHow)
{
    const auto found = [](const QMap<QString, QByteArray> &files) {
        test::MemoryContent content;
        for (const QString &name : files.keys())
            content.add(name, files[name]);
        QStringList all;
        for (const auto &finding : judgeBundle(content))
            all << finding.nodes << finding.name();
        return all.join(u' ').toStdString();
    };
    const QByteArray up = lineAt("08:00:00.000", "info", "Server is listening on [::]:8065");
    const QByteArray fails = "Error: no such thing\n";
    const QByteArray unit = "2026-12-17T08:20:00+0000 app1 systemd[1]: mattermost.service: ";
    const std::pair<QByteArray, const char *> logs[]{
        {"[pod/a/chat] " + up + "[pod/b/chat] " + fails, "b log.start_failed"},
        {unit + "start operation timed out. Terminating.\n", "app1 log.start_failed"},
        {unit + "Failed to load environment files: No such file or directory\n", "app1 log.start_failed"},
        {up + unit + "Main process exited, code=exited, status=2/INVALIDARGUMENT\n", "app1 log.crashed"},
        {"chat-1 | " + up + "chat-1 exited with code 137\n", "chat-1 log.crashed"},
        {"chat-1 | " + up + "chat-1 exited with code 0\n", ""},
        {"chat-1 | exec /run: bad format\nchat-1 exited with code 1\n", "chat-1 log.start_failed"},
        {"Thu 2026-12-17 08:00:00 UTC app1 mattermost[5]: " + fails, "app1 log.start_failed"},
        {"2026-12-17 08:00:00.000 UTC [77] FATAL:  connection to client lost\n", ""},
        {lineAt("08:00:00.000", "warn", "PostReceive JID-1: fail: 0.1 sec").repeated(10), "saved log.repeated_error"},
        {lineAt("08:00:00.000", "info", "Server is initializing...") + lineAt("08:00:01.000", "error", "no driver") +
             lineAt("08:19:00.000", "warn", "delayed").repeated(5),
         "saved log.start_failed"},
    };
    for (const auto &[log, expected] : logs)
        EXPECT_EQ(found({{u"saved.log"_s, log}}), expected) << log.toStdString();
    EXPECT_EQ(found({{u"mattermost.log"_s, up}, {u"app2.log"_s, fails}}), "app2 log.start_failed");
}

TEST(LogFindings, LinesOfAnyLengthInChunksOfAnySize)
{
    const QByteArray line = lineAt("08:00:01.000", "error", "accept: too many open files");
    const QByteArray log = line + QByteArray(3000000, 'x') + '\n' + line + line.chopped(1);
    for (const qsizetype size : {qsizetype{1}, qsizetype{7}, qsizetype{4096}, log.size()}) {
        LogIndexer scanner({});
        scanner.beginFile(u"f"_s, u"n"_s);
        for (qsizetype from = 0; from < log.size(); from += size)
            scanner.take(QByteArrayView(log).sliced(from, std::min(size, log.size() - from)));
        const LogIndexPtr index = scanner.finish();
        EXPECT_EQ(index->size(), 4U) << size;
        EXPECT_EQ(std::ranges::count_if(index->stored, &LogEntry::known), 3) << size;
    }
}

} // namespace
} // namespace rollcall
