// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A script that was written against the last release keeps working. See tests/data/released/README.md.
#include "Shape.h"

#include "commands/CommandLine.h"
#include "health/model/Finding.h"
#include "live/commands/Program.h"
#include "platform/SavedFile.h"
#include "support/HostileServer.h"

#include <QRegularExpression>
#include <QTcpSocket>
#include <QUrl>
#include <set>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

/// The first capture of every match, line by line.
std::set<QString> captured(const QString &pattern, const QString &text)
{
    std::set<QString> found;
    for (const auto &match : QRegularExpression(pattern, QRegularExpression::MultilineOption).globalMatch(text))
        found.insert(match.captured(1));
    return found;
}

/// Each metric with each of its labels, such as `rollcall_node_state node`.
std::set<QString> metricsIn(const QByteArray &text)
{
    std::set<QString> found;
    for (const QString &sample : captured(u"^(rollcall_\\w+\\{.*\\}) "_s, QString::fromUtf8(text))) {
        for (const QString &label : captured(u"[{,](\\w+)=\""_s, sample))
            found.insert(sample.section(u'{', 0, 0) + u' ' + label);
    }
    return found;
}

QStringList lost(const std::set<QString> &before, const std::set<QString> &now)
{
    EXPECT_FALSE(before.empty()) << "nothing is compared";
    QStringList result;
    std::ranges::set_difference(before, now, std::back_inserter(result));
    return result;
}

class Printed : public testing::Test
{
protected:
    std::unique_ptr<Program> start(const QStringList &arguments, const QStringList &environment = {}) const
    {
        return std::make_unique<Program>(arguments, environment + QStringList{u"XDG_DATA_HOME="_s + files.path(),
                                                                              u"XDG_CONFIG_HOME="_s + files.path(),
                                                                              u"XDG_RUNTIME_DIR="_s + files.path()});
    }
    /// The JSON of a command that has to end with `status`.
    Shape run(const QStringList &arguments, int status, const QStringList &environment = {}) const
    {
        const auto program = start(arguments + QStringList{u"--json"_s}, environment);
        EXPECT_EQ(program->status(), status) << arguments.join(u' ').toStdString() << program->errors.toStdString();
        return Shape(program->out);
    }

    /// What `now` lacks of that file.
    static QStringList lostOf(const QString &name, const Shape &now,
                              QStringList (Shape::*compare)(const Shape &) const = &Shape::lostIn)
    {
        QStringList result = (Shape(printed(name)).*compare)(now);
        // That depends on the day of the run.
        result.removeIf([](const QString &each) { return each == "plan.data_old"_L1; });
        return result;
    }

    /// Scrapes a watch until it has all the metrics of that file, and returns those that it still lacks.
    static QStringList lostMetrics(const Program &watch, const QString &name)
    {
        const auto address = [&watch] { return captured(u"(http://\\S+/metrics)"_s, QString::fromUtf8(watch.errors)); };
        if (!waitUntil([&] { return !address().empty(); }))
            return {QString::fromUtf8(watch.errors)};
        const QUrl url(*address().begin());
        QStringList missing;
        waitUntil([&] {
            QTcpSocket socket;
            socket.connectToHost(url.host(), static_cast<quint16>(url.port()));
            socket.write("GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            QByteArray answer;
            waitUntil([&] {
                answer += socket.readAll();
                return answer.contains("# EOF") || socket.state() == QAbstractSocket::UnconnectedState;
            });
            missing = lost(metricsIn(printed(name)), metricsIn(answer));
            return missing.isEmpty();
        });
        return missing;
    }

    QTemporaryDir files;
    ReleasedFiles stored{releases().back()};
};

TEST_F(Printed, EveryCommandTakesItsFlags)
{
    const std::set<QString> commands =
        captured(u"^  rollcall ([a-z]+)"_s, QString::fromUtf8(printed(u"help/rollcall.txt"_s)));
    EXPECT_EQ(commands.size(), 21U);
    for (const QString &command : commands) {
        const QString help = QString::fromUtf8(printed(u"help/%1.txt"_s.arg(command)));
        QStringList arguments{command};
        // A flag that lost its value, or got one, would change what the following words mean.
        const QString flag = u"^  (--?[a-z-]+(?: \\S+)?)  "_s;
        const std::set<QString> flags = captured(flag, help);
        for (const QString &each : flags)
            arguments.append(each.contains(u' ') ? QString(each.section(u' ', 0, 0) + u"=x"_s) : each);
        const Result<Invocation> read = readCommandLine(arguments);
        EXPECT_TRUE(read.ok()) << command.toStdString() << ": " << read.error().message.toStdString();
        const QString name = u"^  (--?[a-z-]+) "_s;
        EXPECT_EQ(lost(captured(name, help), captured(name, helpText(command))), QStringList());
        EXPECT_EQ(flags.size(), captured(name, help).size()) << command.toStdString();
    }
    const QString faults = u"^  ([a-z][a-z0-9-]+) +[A-Z][a-z ]"_s;
    EXPECT_EQ(
        lost(captured(faults, QString::fromUtf8(printed(u"help/demo.txt"_s))), captured(faults, helpText(u"demo"_s))),
        QStringList());
}

TEST_F(Printed, EveryCodeIsKnown)
{
    const QStringList codes = QString::fromUtf8(printed(u"codes.txt"_s)).split(u'\n', Qt::SkipEmptyParts);
    EXPECT_EQ(codes.size(), 121);
    for (const QString &code : codes)
        EXPECT_TRUE(codeFromName(code).has_value()) << code.toStdString();
}

TEST_F(Printed, CommandsOnStoredFiles)
{
    const QString bundle = stored.copy(u"bundle.zip"_s);
    EXPECT_EQ(lostOf(u"replay.jsonl"_s, run({u"replay"_s, stored.copy(u"night.recording"_s)}, 0)), QStringList());
    EXPECT_EQ(lostOf(u"bundle-open.json"_s, run({u"bundle"_s, u"--open"_s, bundle}, 2)), QStringList());
    EXPECT_EQ(lostOf(u"bundle-verify.json"_s, run({u"bundle"_s, u"--verify"_s, bundle}, 0)), QStringList());
    EXPECT_EQ(lostOf(u"trust.json"_s, run({u"trust"_s, stored.copy(u"everything.json"_s)}, 0)), QStringList());
    const QStringList environment{u"KUBECONFIG="_s + stored.copy(u"kubeconfig"_s)};
    EXPECT_EQ(lostOf(u"trust-pods.json"_s, run({u"trust"_s, stored.copy(u"kubernetes.json"_s)}, 0, environment)),
              QStringList());
}

TEST_F(Printed, ReportsAndGoroutinesOfStoredFiles)
{
    const QString night = stored.copy(u"night.recording"_s);
    EXPECT_EQ(lostOf(u"report-list.json"_s, run({u"report"_s, night, u"--list"_s}, 0)), QStringList());
    EXPECT_EQ(lostOf(u"report.json"_s, run({u"report"_s, night, u"-o"_s, stored.filePath(u"incident.md"_s)}, 0)),
              QStringList());
    EXPECT_EQ(lostOf(u"goroutines-bundle.json"_s, run({u"goroutines"_s, stored.copy(u"bundle.zip"_s)}, 1)),
              QStringList());
}

TEST_F(Printed, ATestOfAWebhook)
{
    HostileServer hook;
    hook.serveAll(HostileServer::json("{}"));
    const QStringList test{u"notify"_s, stored.copy(u"production.json"_s), u"--test"_s, u"--trust"_s};
    EXPECT_EQ(lostOf(u"notify.json"_s, run(test, 0, {u"HOOK_URL="_s + hook.url("/alerts").toString()})), QStringList());
    ASSERT_EQ(hook.requests().size(), 1U);
    EXPECT_EQ(Shape(printed(u"webhook-test.json"_s)).keysLostIn(Shape(hook.requests().front().body)), QStringList());
}

TEST_F(Printed, TheSummaryOfAKeptHistory)
{
    stored.keepHistoryIn(files.path());
    const QString month = QString::fromLatin1(releases().back().madeAt).left(7);
    EXPECT_EQ(
        lostOf(u"report-period.json"_s, run({u"report"_s, stored.copy(u"production.json"_s), u"--period"_s, month}, 0)),
        QStringList());
}

TEST_F(Printed, ReleasesAndMaintenance)
{
    ASSERT_TRUE(QDir(files.path()).mkpath(u"rollcall/upgrade"_s));
    const QString feed = u"mattermost.feed.json"_s;
    ASSERT_TRUE(
        QFile::rename(ReleasedFiles(releaseNamed("0.5.0")).copy(feed), files.filePath(u"rollcall/upgrade/"_s + feed)));
    EXPECT_EQ(lostOf(u"releases.json"_s, run({u"releases"_s}, 0)), QStringList());

    const QStringList maintenance{u"maintenance"_s, stored.copy(u"production.json"_s)};
    const QStringList begin = u"--for 30m --node node1 --reason kernel --notice soon"_s.split(u' ');
    // Their ids are random.
    EXPECT_EQ(Shape(printed(u"maintenance.json"_s)).keysLostIn(run(maintenance + begin, 0)), QStringList());
    EXPECT_EQ(Shape(printed(u"maintenance-end.json"_s)).keysLostIn(run(maintenance + QStringList{u"--end"_s}, 0)),
              QStringList());
}

TEST_F(Printed, ACriticalTestOfAPager)
{
    HostileServer pager;
    pager.serveAll(HostileServer::json("{}"));
    QJsonObject cluster = QJsonDocument::fromJson(stored.read(u"nginx.json"_s)).object();
    cluster[u"notify"] = QJsonArray{QJsonObject{{u"kind"_s, u"pagerduty"_s},
                                                {u"url"_s, pager.url("/enqueue").toString()},
                                                {u"key"_s, QJsonObject{{u"env"_s, u"PAGER_KEY"_s}}}}};
    const QString file = files.filePath(u"pager.json"_s);
    ASSERT_TRUE(savePrivateFile(file, QJsonDocument(cluster).toJson()).ok());
    const QStringList test{u"notify"_s, file, u"--test"_s, u"--critical"_s, u"--trust"_s};
    EXPECT_EQ(lostOf(u"notify-critical.json"_s, run(test, 0, {u"PAGER_KEY="_s + QString(32, u'0')})), QStringList());
    EXPECT_EQ(pager.requests().size(), 1U) << "its incident stays open";
}

TEST_F(Printed, OtherBuiltInClusters)
{
    {
        DemoProgram usual;
        usual.file();
        EXPECT_EQ(lostOf(u"demo-default.json"_s, Shape(usual.out)), QStringList());
    }
    DemoProgram gitlab({u"--product"_s, u"gitlab-roles"_s});
    const auto plan = start({u"guide"_s, gitlab.file(), u"upgrade"_s, u"--to"_s, u"18.2.99"_s, u"--json"_s});
    EXPECT_EQ(plan->status(), 1) << plan->errors.toStdString(); // an unknown patch gives a reason on any day
    EXPECT_EQ(lostOf(u"guide-gitlab.json"_s, Shape(plan->out)), QStringList());
}

TEST_F(Printed, CommandsOnAHealthyCluster)
{
    DemoProgram demo({u"--release=10.11.15"_s, u"--canary"_s, u"--gossip"_s, u"encrypted"_s});
    const QString file = demo.file();
    EXPECT_EQ(lostOf(u"demo.json"_s, Shape(demo.out)), QStringList());

    const QJsonValue node = demo.json().value(u"nodes"_s)[0];
    QFile key(node[u"gossip"_s][u"key"_s][u"file"_s].toString());
    ASSERT_TRUE(key.open(QFile::ReadOnly));
    const QString address =
        u"%1:%2"_s.arg(QUrl(node[u"url"_s].toString()).host()).arg(node[u"gossip"_s][u"port"_s].toInt());
    const QStringList environment{u"KEY="_s + QString::fromUtf8(key.readAll().trimmed())};
    EXPECT_EQ(lostOf(u"gossip.json"_s, run({u"gossip"_s, address, u"--key-env"_s, u"KEY"_s}, 0, environment)),
              QStringList());

    EXPECT_EQ(lostOf(u"audit.json"_s, run({u"audit"_s, file}, 1)), QStringList());
    const ReleasedFiles ofOtherVersion(releaseNamed("0.3.0"));
    EXPECT_EQ(lostOf(u"compare-two.json"_s, run({u"compare"_s, ofOtherVersion.copy(u"bundle.zip"_s), file}, 1)),
              QStringList());

    const auto upgrade = [&file](const QString &to) {
        return QStringList{u"guide"_s, file, u"upgrade"_s, u"--to"_s, to};
    };
    EXPECT_EQ(lostOf(u"guide.json"_s, run(upgrade(u"11.7.9"_s), 1)), QStringList());
    EXPECT_EQ(lostOf(u"guide-refused.json"_s, run(upgrade(u"10.11.15"_s), 2)), QStringList());
    EXPECT_EQ(lostOf(u"guide-backup.json"_s, run({u"guide"_s, file, u"backup"_s}, 0)), QStringList());
    EXPECT_EQ(lostOf(u"guide-failover.json"_s, run({u"guide"_s, file, u"database-failover"_s, u"db2"_s}, 0)),
              QStringList());

    const QStringList maintain{u"guide"_s, file, u"maintain"_s, u"--command"_s, u"true"_s, u"--reboot"_s};
    EXPECT_EQ(lostOf(u"guide-maintain.json"_s, run(maintain, 1)), QStringList());
    const QStringList change{u"guide"_s, file, u"config-change"_s, u"SqlSettings.MaxOpenConns=200"_s};
    EXPECT_EQ(lostOf(u"guide-config-change.json"_s, run(change, 1)), QStringList());
    const ReleasedFiles tried(releaseNamed("0.5.0"));
    EXPECT_EQ(lostOf(u"guide-trial.json"_s,
                     run(upgrade(u"11.7.13"_s) + QStringList{u"--trial"_s, tried.copy(u"trial.json"_s)}, 1)),
              QStringList());

    QFile rewritten(file);
    ASSERT_TRUE(rewritten.open(QFile::WriteOnly));
    rewritten.write(QJsonDocument(withPatience(demo.json())).toJson());
    rewritten.close();

    const auto follow = start(upgrade(u"11.7.9"_s) + QStringList{u"--follow"_s, u"--confirm-manual"_s, u"--json"_s});
    ASSERT_TRUE(waitUntil([&follow] { return follow->out.contains("node1.drain.out-of-proxy"); }))
        << follow->errors.toStdString();
    follow->process.write("abort\n"); // the last line has more keys
    EXPECT_EQ(follow->status(), 2);
    EXPECT_EQ(lostOf(u"guide-follow.jsonl"_s, Shape(follow->out)), QStringList());
}

TEST_F(Printed, CommandsOnAClusterInTrouble)
{
    DemoProgram demo({u"--canary"_s, u"--fault"_s, u"node-crash:node2"_s, u"--fault"_s, u"version-mismatch:node3"_s});
    const QString file = demo.file();
    // Whether an effect ends before its cause, and whether requests were counted twice yet, is chance here. The replays
    // have both.
    const auto lostKeys = [](const QString &name, const Shape &now) {
        QStringList keys = lostOf(name, now, &Shape::keysLostIn);
        keys.removeIf([](const QString &key) {
            return key.contains(".resolved[].causedBy"_L1) || key.endsWith(".failedShare: number"_L1);
        });
        return keys;
    };
    EXPECT_EQ(lostKeys(u"check.json"_s, run({u"check"_s, file}, 2)), QStringList());
    ASSERT_TRUE(QDir(files.path()).mkpath(u"rollcall/clusters"_s));
    ASSERT_TRUE(QFile::copy(file, files.filePath(u"rollcall/clusters/demo.json"_s)));
    EXPECT_EQ(lostKeys(u"status.json"_s, run({u"status"_s}, 2)), QStringList());
    EXPECT_EQ(lostOf(u"compare.json"_s, run({u"compare"_s, file}, 1)), QStringList());
    EXPECT_EQ(lostOf(u"goroutines.json"_s, run({u"goroutines"_s, file, u"--full"_s}, 1)), QStringList());
    const QString bundle = files.filePath(u"new.zip"_s);
    EXPECT_EQ(lostOf(u"bundle.json"_s, run({u"bundle"_s, file, u"-o"_s, bundle}, 1)), QStringList());
    const QStringList logs{u"logs"_s, file, u"--level"_s, u"warn"_s};
    EXPECT_EQ(lostOf(u"logs.jsonl"_s, run(logs, 1)), QStringList());
    EXPECT_EQ(lostOf(u"logs-patterns.jsonl"_s, run(logs + QStringList{u"--patterns"_s}, 1)), QStringList());

    const auto watch = start({u"watch"_s, file, u"--json"_s, u"--metrics"_s, u"127.0.0.1:0"_s});
    EXPECT_EQ(lostMetrics(*watch, u"metrics.txt"_s), QStringList());
    EXPECT_TRUE(waitUntil([&watch] { return watch->out.contains(R"("place":)"); })) << "no evidence from a dump";
    demo.say("mend");
    QStringList missing;
    waitUntil([&] {
        missing = lostKeys(u"watch.jsonl"_s, Shape(watch->out));
        return missing.isEmpty();
    });
    EXPECT_EQ(missing, QStringList());
}

TEST_F(Printed, TheChangesSinceAWatch)
{
    DemoProgram demo;
    const QString file = demo.file();
    {
        const auto watch = start({u"watch"_s, file, u"--json"_s});
        ASSERT_TRUE(waitUntil([&watch] { return watch->out.contains("healthy"); })) << watch->errors.toStdString();
    }
    demo.say("set node3 SqlSettings.MaxOpenConns 50");
    demo.say("reload node3");
    EXPECT_EQ(lostOf(u"compare-history.json"_s, run({u"compare"_s, file, u"--history"_s}, 1)), QStringList());
}

TEST_F(Printed, MetricsOfAllProducts)
{
    const auto watch = start({u"watch"_s, u"--demo"_s, u"--product"_s, u"mixed"_s, u"--metrics"_s, u"127.0.0.1:0"_s});
    EXPECT_EQ(lostMetrics(*watch, u"metrics-mixed.txt"_s), QStringList());
}

} // namespace
} // namespace rollcall::test
