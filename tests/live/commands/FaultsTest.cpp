// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// `rollcall demo` and `rollcall check` as two processes: every fault of the built-in cluster, by its codes, its verdict
// and its exit status.
#include "Program.h"

#include <gmock/gmock.h>

using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

struct Expected
{
    QString fault; ///< on node2, unless it is the proxy's or the database's
    QStringList codes;
    int status;
    QString inVerdict;
};

const std::vector<Expected> &table()
{
    static const std::vector<Expected> rows{
        {u""_s, {}, 0, u"healthy"_s},
        {u"node-crash:node2"_s, {u"node.unreachable"_s}, 2, u"node2"_s},
        {u"node-hang:node2"_s, {u"node.unreachable"_s}, 2, u"node2"_s},
        {u"database-unhealthy:node2"_s,
         {u"activity.failing"_s, u"answer.unexpected"_s, u"component.failed"_s, u"errors.above_peers"_s,
          u"errors.high"_s},
         2,
         u"node2"_s},
        {u"filestore-unhealthy:node2"_s,
         {u"activity.failing"_s, u"component.failed"_s, u"errors.above_peers"_s, u"errors.high"_s},
         2,
         u"node2"_s},
        {u"goroutine-leak:node2"_s, {u"goroutines.above_peers"_s}, 1, u"node2"_s},
        {u"goroutines-over-threshold:node2"_s,
         {u"goroutines.above_peers"_s, u"node.goroutines_over_threshold"_s},
         2,
         u"node2"_s},
        {u"version-mismatch:node2"_s,
         {u"errors.above_peers"_s, u"goroutines.above_peers"_s, u"version.mismatch"_s},
         2,
         u"node2 runs 10.12.1"_s},
        {u"config-mismatch:node2"_s, {u"config.mismatch"_s}, 2, u"node2"_s},
        {u"config-mismatch-masked:node2"_s, {u"config.mismatch"_s}, 2, u"node2"_s},
        {u"gossip-split:node2"_s,
         {u"cluster.alone"_s, u"cluster.split"_s, u"node.missing_from_cluster"_s},
         2,
         u"node2"_s},
        {u"clock-skew:node2"_s, {u"clock.skew"_s}, 1, u"node2"_s},
        {u"proxy-502"_s, {u"proxy.error"_s}, 2, u"proxy"_s},
        {u"proxy-skips-node:node2"_s, {u"proxy.node_not_reached"_s}, 1, u"node2"_s},
        {u"slow:node2"_s, {u"activity.slow"_s, u"answer.slow"_s}, 1, u"node2"_s},
        {u"malformed:node2"_s, {u"answer.malformed"_s}, 1, u"node2"_s},
        {u"rate-limited:node2"_s, {u"answer.rate_limited"_s}, 1, u"node2"_s},
        {u"token-forbidden:node2"_s, {u"auth.forbidden"_s}, 1, u"node2"_s},
        {u"token-rejected:node2"_s, {u"auth.rejected"_s}, 1, u"node2"_s},
        // It drops node3, which still lists it.
        {u"gossip-one-way:node2"_s, {u"cluster.split"_s, u"node.missing_from_cluster"_s}, 2, u"node3"_s},
        {u"gossip-alone:node2"_s,
         {u"cluster.alone"_s, u"cluster.split"_s, u"node.missing_from_cluster"_s},
         2,
         u"node2"_s},
        {u"gossip-suspect:node2"_s, {u"gossip.suspect"_s}, 1, u"node2"_s},
        {u"gossip-silent:node2"_s, {u"gossip.unreachable"_s}, 1, u"node2"_s},
        {u"gossip-left:node2"_s, {u"node.missing_from_cluster"_s}, 2, u"node2"_s},
        {u"node-cannot-start:node2"_s, {u"node.unreachable"_s}, 2, u"node2"_s},
        {u"start-fails:node2"_s, {u"node.unreachable"_s}, 2, u"node2"_s},
        {u"config-not-copied:node2"_s, {u"config.mismatch"_s}, 2, u"node2"_s},
        {u"proxy-flaky"_s, {u"proxy.error"_s}, 2, u"requests through the proxy failed with HTTP 502"_s},
        {u"proxy-astray"_s, {u"proxy.stranger"_s}, 2, u"9.5.1 that is no node of this cluster"_s},
        {u"licence-missing:node2"_s, {u"setting.mismatch"_s}, 1, u"node2 has no licence"_s},
        {u"site-url-wrong"_s,
         {u"proxy.origin_refused"_s},
         1,
         u"is not the servers' SiteURL https://chat.example.com"_s},
        {u"plugin-fails:node2"_s, {u"plugin.failed"_s, u"plugin.mismatch"_s}, 1, u"github failed to start on node2"_s},
        {u"plugin-missing:node2"_s, {u"plugin.mismatch"_s}, 1, u"zoom is missing on node2"_s},
        {u"database-hangs:node2"_s,
         {u"activity.failing"_s, u"activity.slow"_s, u"answer.slow"_s, u"component.failed"_s, u"errors.above_peers"_s,
          u"errors.high"_s},
         2,
         u"database does not answer"_s},
        {u"filestore-hangs:node2"_s, {u"answer.slow"_s, u"component.failed"_s}, 2, u"file store does not answer"_s},
        {u"database-primary-down"_s,
         {u"activity.failing"_s, u"answer.unexpected"_s, u"component.failed"_s, u"database.no_primary"_s,
          u"database.replica_disconnected"_s, u"database.unreachable"_s, u"errors.high"_s},
         2,
         u"db1 is down"_s},
        {u"database-locked"_s, {u"database.blocked"_s}, 1, u"Session 4711"_s},
        {u"database-posts-locked"_s, {u"activity.failing"_s, u"database.blocked"_s, u"errors.high"_s}, 2, u"4802"_s},
        {u"database-full"_s, {u"database.connections"_s, u"errors.high"_s}, 2, u"db1 has no free connections"_s},
        {u"database-replica-paused"_s, {u"activity.failing"_s, u"database.replica_lag"_s}, 1, u"db2 has paused"_s},
        {u"database-replica-down"_s, {u"database.unreachable"_s}, 1, u"db2 is down"_s},
        {u"requests-fail"_s, {u"activity.failing"_s, u"errors.high"_s}, 2, u"requests fail"_s},
        {u"search-slow"_s, {u"activity.slow"_s}, 1, u"Search is slow"_s},
        {u"password-guessing"_s, {}, 0, u"healthy"_s},
        {u"token-of-viewer:node2"_s, {}, 0, u"healthy"_s},
        {u"inner-addresses:node2"_s, {}, 0, u"healthy"_s},
    };
    return rows;
}

/// One row on its way: a demo, then a check of it.
struct Trial
{
    explicit Trial(const Expected &wanted) : expected(wanted)
    {
        demo = std::make_unique<DemoProgram>(expected.fault.isEmpty() ? QStringList()
                                                                      : QStringList{u"--fault"_s, expected.fault});
    }
    /// False while there is something to wait for.
    bool isDone()
    {
        if (!check && demo->isServing()) {
            token = demo->token();
            QStringList arguments{u"check"_s, demo->fileFor(expected.fault), u"--json"_s};
            // Two timeouts leave a check less than a second to spare. live/faults has the second attempt, in virtual
            // time.
            if (expected.fault.contains(u"-hang"))
                arguments << u"--no-retry"_s;
            check = std::make_unique<Program>(arguments);
        }
        return demo->isFinished() || (check && check->isFinished());
    }

    const Expected &expected;
    std::unique_ptr<DemoProgram> demo;
    std::unique_ptr<Program> check;
    QByteArray token;
};

QJsonObject nodeNamed(const QJsonObject &report, const QString &name)
{
    for (const QJsonValue &node : report["nodes"_L1].toArray()) {
        if (node["name"_L1] == name)
            return node.toObject();
    }
    return {};
}

QJsonObject findingOf(const QJsonObject &report, const QString &code)
{
    for (const QJsonValue &finding : report["findings"_L1].toArray()) {
        if (finding["code"_L1] == code)
            return finding.toObject();
    }
    return {};
}

void judge(Trial &run)
{
    const Expected &expected = run.expected;
    SCOPED_TRACE(expected.fault.toStdString());
    ASSERT_TRUE(run.check) << run.demo->errors.toStdString();
    EXPECT_EQ(run.check->status(), expected.status);
    EXPECT_EQ(run.check->errors.toStdString(), "");
    const QJsonObject report = run.check->json();
    EXPECT_EQ(codes(report).join(u' ').toStdString(), expected.codes.join(u' ').toStdString());
    EXPECT_THAT(report["verdict"_L1].toString().toStdString(), testing::HasSubstr(expected.inVerdict.toStdString()));
    EXPECT_EQ(report["cluster"_L1].toString().toStdString(), "demonstration");
    EXPECT_EQ(report["state"_L1].toString().toStdString(),
              (std::array{"ok", "warning", "critical"}[static_cast<std::size_t>(expected.status)]));
    EXPECT_FALSE(run.token.isEmpty());
    EXPECT_FALSE(run.check->out.contains(run.token));
    const bool isOfNode = expected.fault.endsWith(u":node2"_s) || expected.codes.contains(u"errors.high"_s);
    EXPECT_EQ(nodeNamed(report, u"node2"_s)["state"_L1].toString().toStdString(),
              expected.fault == u"database-full" ? "warning"
              : isOfNode                         ? report["state"_L1].toString().toStdString()
                                                 : "ok");
    if (expected.fault.startsWith(u"config-mismatch:"_s)) {
        EXPECT_EQ(findingOf(report, u"config.mismatch"_s)["evidence"_L1]["keys"_L1].toArray(),
                  (QJsonArray{u"EmailSettings.SMTPPassword"_s, u"EmailSettings.SMTPServer"_s,
                              u"SqlSettings.MaxIdleConns"_s}));
    }
    if (expected.fault.startsWith(u"config-mismatch-masked"_s)) {
        EXPECT_TRUE(findingOf(report, u"config.mismatch"_s)["evidence"_L1]["maskedOnly"_L1].toBool());
    }
    if (expected.fault.startsWith(u"node-crash"_s)) {
        EXPECT_EQ(findingOf(report, u"node.unreachable"_s)["evidence"_L1]["kind"_L1].toString().toStdString(),
                  "refused");
        EXPECT_EQ(findingOf(report, u"node.unreachable"_s)["evidence"_L1]["attempts"_L1].toInt(), 2);
    }
    if (expected.fault.startsWith(u"node-hang"_s)) {
        EXPECT_EQ(findingOf(report, u"node.unreachable"_s)["evidence"_L1]["kind"_L1].toString().toStdString(),
                  "timeout");
    }
}

} // namespace

TEST(Faults, EachGivesItsCodesItsVerdictAndItsStatus)
{
    runTrials<Trial>(rowsAboutTime(table(), false), 3, judge);
}

TEST(Faults, FaultsAboutTimeShowAtTheBuiltInLimits)
{
    runTrials<Trial>(rowsAboutTime(table(), true), 2, judge);
}

TEST(Faults, ANodesLineStatesItsGoroutinesOnce)
{
    DemoProgram demo({u"--fault"_s, u"goroutines-over-threshold:node2"_s});
    Program check({u"check"_s, demo.file()});
    ASSERT_EQ(check.status(), 2);
    const QStringList lines = QString::fromUtf8(check.out).split(u'\n').filter(u"node2 "_s).filter(u" ms, "_s);
    ASSERT_EQ(lines.size(), 1);
    EXPECT_EQ(lines.front().count(u"goroutines"_s), 1);
}

TEST(Faults, TheLogsShowADeadMailServer)
{
    DemoProgram demo({u"--fault"_s, u"mail-down"_s});
    Program check({u"check"_s, demo.file(), u"--logs"_s, u"--json"_s});
    ASSERT_EQ(check.status(), 1);
    const QJsonArray problems = check.json().value(u"problems").toArray();
    ASSERT_EQ(problems.size(), 1);
    EXPECT_EQ(problems[0][u"parts"].toArray(), QJsonArray{u"mail"_s});
    EXPECT_EQ(problems[0][u"nodes"].toArray(), QJsonArray());
}

TEST(Faults, OneNodeAndItsBundleNameASlowActivity)
{
    DemoProgram demo({u"--nodes"_s, u"1"_s, u"--fault"_s, u"plugin-slow"_s});
    Program check({u"check"_s, demo.timedFile()});
    ASSERT_EQ(check.status(), 1);
    const auto namesIt = testing::ContainsRegex("Slow: Post [0-9]+/min, 3.0 s on average");
    EXPECT_THAT(check.out.toStdString(), namesIt);
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"bundle.zip"_s);
    ASSERT_EQ(Program({u"bundle"_s, demo.timedFile(), u"--trust"_s, u"-o"_s, path}).status(), 0);
    Program text({u"bundle"_s, u"--open"_s, path});
    Program json({u"bundle"_s, u"--open"_s, path, u"--json"_s});
    ASSERT_EQ(text.status(), json.status());
    EXPECT_THAT(text.out.toStdString(), namesIt);
    EXPECT_TRUE(json.json().value(u"headline").toString().startsWith(u"Posting is slow: plugin github"));
    EXPECT_EQ(json.json().value(u"problems")[0][u"activities"][0], u"post"_s);
}

TEST(Faults, TheTableHasThemAll)
{
    Program help({u"demo"_s, u"--help"_s});
    ASSERT_EQ(help.status(), 0);
    QStringList listed;
    for (const QByteArray &line : help.out.mid(help.out.indexOf("Faults:\n") + 8).split('\n')) {
        if (!line.isEmpty())
            listed.append(QString::fromUtf8(line.trimmed().split(' ').first()));
    }
    QStringList tested;
    for (const Expected &row : table()) {
        if (!row.fault.isEmpty())
            tested.append(row.fault.section(u':', 0, 0));
    }
    // Those of the canary need it: CanaryTest.cpp has them.
    tested += {u"delivery-lost"_s, u"delivery-slow"_s, u"file-not-shared"_s, u"websocket-refused"_s};
    // Those of an upgrade need one: RehearsalTest.cpp.
    tested += {u"old-version-stays"_s,          u"migrations-slow"_s,         u"drain-ignored"_s,
               u"new-version-breaks-uploads"_s, u"new-version-slows-posts"_s, u"new-version-leaks"_s};
    // Those that a bundle meets: live/bundle/BundleTest.cpp.
    tested += {u"web-pages"_s, u"endless-log"_s};
    // Those of the parts: PartFaultsTest.cpp in live/faults and unit/demo.
    tested += u"s3-down redis-down search-down ldap-down sso-down mail-down push-down"_s.split(u' ');
    // These need a past, or have their outputs tested too: live/faults/ActivityFaultsTest.cpp.
    tested += {u"storage-slow"_s, u"plugin-slow"_s, u"requests-flood"_s};
    listed.sort();
    tested.sort();
    EXPECT_EQ(listed.join(u' ').toStdString(), tested.join(u' ').toStdString());
}
