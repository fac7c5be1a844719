// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "MemoryContent.h"
#include "bundle/archive/OpenedFiles.h"
#include "bundle/findings/Judging.h"
#include "bundle/findings/Readme.h"
#include "diagnosis/Report.h"
#include "logs/LogIndexer.h"
#include "logs/LogPattern.h"
#include "logs/LogTime.h"
#include "support/PrintTo.h"

#include <QProcess>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {

using namespace Qt::StringLiterals;

namespace {

using testing::ContainsRegex;
using testing::HasSubstr;

BundleJudgement judgedFiles(const QString &path, bool usesKnownCauses = true)
{
    ReadProgress progress;
    progress.usesKnownCauses = usesKnownCauses;
    return judgeContent(*openFiles({QDir(dataPath(u"logs"_s)).filePath(path)}).value(), progress);
}

LogIndexPtr indexed(const QByteArray &text)
{
    LogIndexer indexer({});
    indexer.beginFile(u"log"_s, {});
    indexer.take(text);
    return indexer.finish();
}

TEST(LogCases, NameTheirCause)
{
    const std::tuple<const char *, int, const char *> cases[]{
        {"origin-refused-log", 1, "refused because of their origin"},
        {"start-invalid-setting", 2, "cannot start.*archived channels"},
        {"start-config-migration", 2, "cannot start.*SQL syntax"},
        {"start-socket-read-only", 2, "cannot start.*local.socket: read-only"},
        {"start-postgres-too-old", 2, "cannot start.*found 9.426"},
        {"thread-limit", 1, "crashed.*more threads"},
        {"crash-in-extraction", 1, "crashed.*docextractor"},
        {"queries-collation", 1, "with 500.*mix of collations"},
        {"queries-pooler", 1, "prepared statement does not"},
        {"uploads-s3-refuses", 1, "XML you provided"},
        {"uploads-s3-role", 1, "api/token.*deadline"},
        {"uploads-cut-off", 1, "unexpected EOF"},
        {"config-not-writable", 1, "write config.json"},
        {"packet-old-filestore", 2, "file.*Access Denied"},
        {"packet-node-missing", 1, "2 of 3"},
        {"packet-disk-nearly-full", 1, "300 MB of 200 GB"},
        {"first-start", 0, "nothing wrong"},
        {"slow-restart-loop", 1, "12 times in 33 min"},
        {"mail-is-off", 0, "nothing wrong"},
        {"migration-number-taken", 2, "already in db_migrations.*update_vacuuming"},
        {"migration-collation-plain", 2, "different collations"},
        {"data-source-unparsable", 2, "DataSource is not a valid"},
        {"default-data-source", 2, "default data source"},
        {"plugin-collation", 1, "collations.*playbooks"},
        {"plugin-console-format", 1, "plugin failed.*notes"},
        {"journal-default-times", 2, "crashed"},
        {"replica-stopped.zip", 2, "app2 cannot start.*replica-0.*refused"},
        {"bad-data-source.zip", 2, "app2 cannot start.*DataSource"},
        {"bundle-folder.zip", 2, "node2 is down"},
        {"packet-in-zip.zip", 2, "database"},
        {"packet-rotated-gz.zip", 2, "database"},
        {"log-utf16.zip", 2, "database"},
        {"logs-by-node.zip", 2, "app.*database"},
        {"packet-backslash.zip", 2, "database"},
        {"log-bare.log", 2, "database"},
        {"postgres-refused-login", 0, "no lasting failure.*3 times"},
        {"errors-while-stopping", 0, "one isolated error"},
        {"gitlab-ordinary-start", 0, "no lasting failure"},
        {"gitlab-upgrade-check-fails", 2, "cannot start: Upgrade failed"},
        {"plugin-writes-to-replica", 1, "plugin failed.*msteams-sync"},
        {"plugins-folder-root-owned", 1, "plugin failed.*install.*permission denied"},
        {"gitlab-replica-offline", 1, "replica was marked offline .Marking host as offline .10.2.0.23"},
        {"log-with-a-gap", 2, "app1 cannot start.*\"chat\" does not exist"},
        {"wso2-port-taken", 1, "port that server needed.*10711"},
        {"postgres-data-too-old", 2, "^postgres-1 cannot start.*version 13.*14.19"},
        {"start-hangs-in-plugin", 2, "never finished; the last step was: cleaning up calls state"},
        {"schema-no-grant", 2, "cannot start.*schema public"},
        {"gateway-default-traffic-manager", 1, "localhost:9711"},
        {"panic.tar.xz", 2, "crashed: panic .model...PluginSettings..Sanitize"},
        {"sigsegv.tar.xz", 2, "app3 crashed: SIGSEGV"},
        {"read-only-then-lock.tar.xz", 1, "took too long"},
        {"port-taken.log.xz", 2, "cannot start.*8065.*already in use"},
        {"packet-failed-job", 1, "latest migrations job failed"},
    };
    for (const auto &[name, status, verdict] : cases) {
        SCOPED_TRACE(name);
        const QString path = QString::fromLatin1(name);
        const BundleJudgement judgement = judgedFiles(path);
        EXPECT_THAT(judgement.verdict.toStdString(), ContainsRegex(verdict));
        EXPECT_EQ(exitStatus(judgement.state), status);
        EXPECT_FALSE(judgementText(judgement).contains("Zq7kWv"));
        EXPECT_TRUE(path.endsWith(u".zip") || path.endsWith(u"gap") ||
                    !judgementText(judgement).contains("or was killed"));
        if (QStringList{u"start"_s, u"queries"_s, u"uploads"_s}.contains(path.section(u'-', 0, 0))) {
            EXPECT_THAT(judgedFiles(path, false).verdict.toStdString(), ContainsRegex(verdict));
        }
    }
    EXPECT_EQ(judgedFiles(u"logs-by-node.zip"_s).logs->nodes, (QStringList{u"app1"_s, u"app2"_s}));
}

TEST(LogCases, HaveOneFindingForEachCauseWithAdviceThatFits)
{
    const std::tuple<const char *, int, const char *> cases[]{
        {"schema-no-grant", 1, "CREATE on the schema public"},
        {"plugin-writes-to-replica", 1, "do without the plugin com.mattermost.msteams-sync"},
        {"plugins-folder-root-owned", 1, "owner and permissions of plugins/"},
        {"gitlab-replica-offline", 2, "db_load_balancing"},
        {"wso2-port-taken", 1, "sport = :10711'$"},
        {"postgres-data-too-old", 2, "PostgreSQL 13.*14.19.*pg_upgrade"},
        {"gateway-default-traffic-manager", 1, "localhost:9711.*deployment.toml"},
        {"start-hangs-in-plugin", 1, "without that plugin"},
    };
    for (const auto &[name, count, advice] : cases) {
        SCOPED_TRACE(name);
        const std::vector<FileFinding> findings = judgedFiles(QString::fromLatin1(name)).findings;
        EXPECT_EQ(std::ssize(findings) - std::ranges::count(findings, Severity::Info, &FileFinding::severity), count);
        EXPECT_THAT(test::stepsOf(findings.at(0)).toStdString(), ContainsRegex(advice));
    }
}

TEST(LogCases, OfAPartGetTheStepForItsReason)
{
    const std::tuple<const char *, const char *, const char *> cases[]{
        {"mail-down", "mail", "Start the service at 10.10.106.2:465.*SMTPServer"},
        {"mail-535", "mail", "SMTPPassword"},
        {"redis-down", "cache", "Start the service at 10.10.106.2:6379.*RedisAddress"},
        {"redis-password", "cache", "RedisPassword"},
        {"s3-down", "filestore", "S3"},
        {"s3-key", "filestore", "AmazonS3AccessKeyId"},
        {"s3-bucket", "filestore", "AmazonS3Bucket"},
        {"replica-down", "database", "DataSourceReplicas"},
        {"backend-down", "endpoint", "behind this endpoint"},
    };
    for (const auto &[name, kind, advice] : cases) {
        SCOPED_TRACE(name);
        const BundleJudgement judgement = judgedFiles(u"parts/%1.log.xz"_s.arg(QLatin1StringView(name)));
        EXPECT_EQ(toJson(judgement)[u"problems"].toArray().size(), 1);
        EXPECT_EQ(judgement.problems.at(0).json[u"parts"][0], QLatin1StringView(kind));
        EXPECT_THAT(judgement.problems.at(0).json[u"advice"][0][u"text"].toString().toStdString(),
                    ContainsRegex(advice));
    }
    EXPECT_THAT(judgedFiles(u"parts/backend-down.log.xz"_s).verdict.toStdString(), HasSubstr("endpoint OrdersBackend"));
}

TEST(LogCases, ScriptsStillGetTheCodesWithinAFailedStart)
{
    const auto codes = [](const QString &name) {
        QStringList all;
        for (const auto each : toJson(judgedFiles(name)).value(u"findings").toArray()) {
            const QJsonObject finding = each.toObject();
            EXPECT_EQ(finding[u"partOf"].toString(), all.isEmpty() ? QString() : all.front());
            all << finding[u"code"].toString();
        }
        return all.join(u' ').toStdString();
    };
    EXPECT_EQ(codes(u"port-taken.log.xz"_s), "log.start_failed log.port_taken");
    EXPECT_EQ(codes(u"schema-no-grant"_s), "log.start_failed log.migration_failed log.restart_loop");
}

TEST(LogCases, ExportsReadLikeTheCleanLogs)
{
    const auto told = [](const QString &name) {
        const BundleJudgement judgement = judgedFiles(u"exports/"_s + name);
        const LogIndex &index = *judgement.logs;
        QStringList all{judgement.verdict};
        for (std::size_t row = 0; row < index.size(); ++row)
            all << logtime::textOf(index[row].at) << index.nodes[index[row].node] << LogLine::nameOf(index[row].level)
                << logSummary(LogTexts(index).line(row));
        return all.join(u'\n').toStdString();
    };
    const std::string clean = told(u"clean-json"_s);
    EXPECT_THAT(clean, testing::StartsWith("app2 could not use the database"));
    const QStringList names = QDir(dataPath(u"logs/exports"_s)).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    ASSERT_EQ(names.size(), 15);
    for (const QString &name : names)
        EXPECT_EQ(told(name), clean) << qPrintable(name);
}

TEST(LogCases, TheEndOfAStackDumpIsACrashWithoutAReason)
{
    for (const QString &name : {u"/logs/panic.tar.xz"_s, u"/logs/sigsegv.tar.xz"_s}) {
        const auto files = openFiles({dataPath() + name});
        for (const int kept : {500, 501}) {
            MemoryContent content;
            for (const BundleFile &file : files.value()->files()) {
                const QByteArrayList lines = files.value()->open(file.path).value()->readAll().split('\n');
                content.add(file.path, lines.last(std::min<qsizetype>(kept, lines.size())).join('\n'));
            }
            EXPECT_THAT(judgeContent(content).verdict.toStdString(),
                        ContainsRegex("app3 crashed: [^:]*: Main process exited"));
        }
    }
}

TEST(OpenedFiles, ReadACompressedLogThatBeginsWithAHole)
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"app1.log.gz"_s);
    ASSERT_EQ(QProcess::execute(u"sh"_s,
                                {u"-ec"_s, u"(head -c 300000 /dev/zero; echo 'panic: lost') | gzip >\"$0\""_s, path}),
              0);
    EXPECT_EQ(judgedFiles(path).verdict, u"app1 crashed: panic: lost."_s);
}

TEST(KnownCauses, NeverTellOtherProductsAboutMattermost)
{
    for (const KnownCause &cause : knownCauses()) {
        if (cause.source.startsWith(u"Mattermost") || cause.source.startsWith(u"memberlist") ||
            cause.id.startsWith(u"gossip") || cause.kind == u"hang-up")
            continue;
        MemoryContent content;
        const QString line = u"TID: [-1] [] [2026-11-03 09:00:00,000] ERROR {org.wso2.A} - %1\n"_s.arg(cause.example);
        content.add(u"wso2carbon.log"_s, line.toUtf8().replace("8065", "9443").repeated(10));
        const QString advice = test::stepsOf(judgeBundle(content).at(0));
        EXPECT_THAT(advice.toStdString(), testing::Not(ContainsRegex("^$|attermost|8065|MaxOpenConns|Settings|[{]log")))
            << qPrintable(cause.id);
    }
}

TEST(KnownCauses, EachExampleFindsItsOwnRow)
{
    ASSERT_GT(knownCauses().size(), 40U);
    for (const KnownCause &cause : knownCauses()) {
        LogLine line;
        line.message = cause.example.toUtf8();
        line.level = std::max(LogLine::levelOf(cause.level), LogLine::Level::Error);
        EXPECT_EQ(LogPhrases::of(line).cause, &cause - knownCauses().data()) << qPrintable(cause.id);
        EXPECT_TRUE(cause.code || cause.isHarmless || !cause.steps.empty()) << qPrintable(cause.id);
        EXPECT_FALSE(cause.source.isEmpty());
    }
}

TEST(LogFormats, GiveOneEntryWithItsTimeAndReason)
{
    const std::pair<const char *, const char *> rows[]{
        {R"(2020-11-03T09:00:00.000Z stderr F {"level":"error","msg":"Lost","error":"why"})", "Lost: why"},
        {R"([pod/chat-1/server] error [2020-11-03 09:00:00.000 Z] Lost   caller="a.go:1" error="no "x" there" id=1)",
         "Lost: no \"x\" there"},
        {R"(Nov  3 11:00:00 app2 mattermost[1]: {"level":"error","ts":1604394000,"msg":"Lost"})", "Lost"},
        {R"(2020-11-03T10:00:00.000+0100    error   a/b.go:2 Lost    {"error": "why"})", "Lost: why"},
        {R"(2020-11-03 09:00:01 app1 error {"ts":1604394000,"level":"error","msg":"Lost","cal)", "Lost"},
        {R"({"__REALTIME_TIMESTAMP":"1604394000000000","MESSAGE":"Error: lost"})", "lost"},
        {R"({"level":"error","ts":1604394000,"msg":"Lost","error":"Unrecognized remote plugin message: \nFailed to )"
         R"(read any lines from plugin's stdout\nThis usually means\n  Group: 1002 [chat] (current: 1002 [chat])\n"})",
         "Lost: Unrecognized remote plugin message: Failed to read any lines from plugin's stdout"},
        {R"({"log":"panic: lost\n","stream":"stderr","time":"2020-11-03T09:00:00Z"})", "panic: lost"},
        {R"({"severity":"ERROR","time":"2020-11-03T09:00:00Z","exception.class":"Gone","exception.message":"why"})",
         "Gone: why"},
        {"{\"level\":\"error\",\"ts\":1604394000,\"msg\":\"Gr\xfcn\"}\r\n", "Gr\ufffdn"},
        {R"(2020/11/03 09:00:00 [error] 7#7: *5 no answer, client: 192.0.2.1, upstream: "http://app2:8065/x")",
         "no answer [app2:8065]"},
        {"TID: [-1] [] [2020-11-03 09:00:00,000] ERROR {a.B} - Lost\na.OuterException: x\n\tat a.B(B.java:1)\nCaused "
         "by: a.Inner: why\n",
         "Lost: a.Inner: why"},
        {"2020-11-03T09:00:00+0000\u00a0app2\u00a0mattermost[1]:\u00a0panic:\u00a0lost", "panic: lost"},
        {"2020-11-03T09:00:00Z panic: lost\n2020-11-03T09:00:00Z app.Run()  \n", "panic: lost [app.Run]"},
        {"{\n  \"level\": \"error\",\n  \"a\": {\n  },\n  \"ts\": 1604394000,\n  \"msg\": \"Lost\"\n}\n", "Lost"},
        {"[\n  {\n    \"level\": \"error\",\n    \"ts\": 1604394000,\n    \"msg\": \"Lost\"\n  }\n]\n", "Lost"},
    };
    for (const auto &[text, summary] : rows) {
        SCOPED_TRACE(text);
        const LogIndexPtr index = indexed(text);
        ASSERT_EQ(index->size(), 1U);
        EXPECT_EQ(logtime::textOf((*index)[0].at), u"2020-11-03T09:00:00.000Z"_s);
        EXPECT_GE((*index)[0].level, LogLine::Level::Error);
        EXPECT_EQ(logSummary(LogTexts(*index).line(0)).toStdString(), summary);
    }
}

QByteArray unknownErrors(int count, int apart, int status, const QString &text = u"Odd"_s, int from = 0)
{
    QString log;
    for (int i = 0; i < count; ++i)
        log += uR"({"level":"error","ts":%1,"msg":"%2 thing %1","http_code":%3})"_s.arg(1604394000 + from + i * apart)
                   .arg(text)
                   .arg(status) +
               u'\n';
    return log.toUtf8();
}

TEST(LogPatterns, AreFindingsOnceTheyKeepRecurring)
{
    for (const auto &[count, apart, status, state] : {std::tuple(9, 1, 0, State::Ok),
                                                      {10, 300, 0, State::Warning},
                                                      {30, 600, 0, State::Ok},
                                                      {5, 1, 500, State::Warning},
                                                      {50, 1, 401, State::Ok}}) {
        MemoryContent content;
        content.add(u"app1.log"_s, unknownErrors(count, apart, status));
        EXPECT_EQ(judgeContent(content).state, state) << count;
    }
}

TEST(LogPatterns, RankWhatIsNewAndWhatOnlyTheSickNodeLogs)
{
    LogIndexer indexer({});
    indexer.beginFile(u"a"_s, u"well"_s);
    indexer.take(unknownErrors(90, 10, 0, u"Old"_s).append(unknownErrors(9, 1, 0, u"New"_s, 800)));
    indexer.beginFile(u"b"_s, u"sick"_s);
    indexer.take(unknownErrors(2, 1, 0, u"Own"_s, 800));
    const LogIndexPtr index = indexer.finish();
    LogTexts texts(*index);
    QStringList order;
    for (const LogGroup &group : groupRows(*index, selectRows(*index, {}), {1604394800000, {u"sick"_s}}))
        order << group.text(texts);
    EXPECT_EQ(order.join(u','), u"Own thing #,New thing #,Old thing #"_s);
}

TEST(OpenedFiles, ReadOneNestedArchiveAndNameWhatIsLeft)
{
    const QTemporaryDir folder;
    ASSERT_EQ(
        QProcess::execute(
            u"sh"_s,
            {u"-ec"_s,
             u"cd \"$0\"; echo 'panic: lost' | gzip >app1.log.1.gz; tar czf a.tgz *.gz; tar cf b.tar a.tgz; tar cf c.tar b.tar; mkdir d; head -c 60 a.tgz >d/cut.tgz; echo fine >d/app2.log; echo hello >notes.txt"_s,
             folder.path()}),
        0);
    EXPECT_THAT(judgedFiles(folder.filePath(u"b.tar"_s)).verdict.toStdString(), HasSubstr("app1 crashed"));
    EXPECT_THAT(openFiles({folder.filePath(u"c.tar"_s)}).error().message.toStdString(), HasSubstr("nested"));
    const BundleJudgement partly = judgedFiles(folder.filePath(u"d"_s));
    EXPECT_EQ(partly.state, State::Warning);
    EXPECT_THAT(partly.unread.join(u' ').toStdString(), HasSubstr("cut.tgz"));
    EXPECT_EQ(judgedFiles(folder.filePath(u"notes.txt"_s)).state, State::Unknown);
}

TEST(PacketRules, ForetellOutagesAndNameFailedProbes)
{
    MemoryContent content;
    content.add(u"metadata.yaml"_s, "generated_at: 1793696400000");
    content.add(u"warning.txt"_s, "no profile");
    content.add(u"stats.yaml"_s, "active_users: 95");
    content.add(
        u"sanitized_config.json"_s,
        R"({"ServiceSettings":{"SiteURL":""},"ClusterSettings":{"Enable":true,"AdvertiseAddress":"127.0.0.1"}})");
    content.add(u"diagnostics.yaml"_s,
                "license: {users: 100, expires_at: 1794696400000}\nsaml: {status: FAIL, error: gone}\n"
                "server: {os: linux, version: 10.11.2, cpu_cores: 2, load_average_15m: 4.5, go_max_procs: 8, "
                "container_cpu_limit: 0}\n");
    QStringList found;
    for (const FileFinding &finding : judgeBundle(content))
        found << finding.name();
    found.sort();
    EXPECT_EQ(
        found.join(u' '),
        u"cluster.advertise_address component.failed config.site_url host.overloaded license.expires license.seats packet.warning version.unsupported"_s);
}

} // namespace

} // namespace rollcall::test
