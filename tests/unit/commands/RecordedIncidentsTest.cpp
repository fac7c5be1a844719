// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Incidents of a real cluster, replayed to the lines that `watch` prints, against what was true at the time.
#include "commands/ChangeLines.h"
#include "support/Places.h"
#include "watch/replay/Replay.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <set>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

/// One line that a person who knew the truth would have written, and when.
struct Expected
{
    const char *earliest; ///< UTC: when it became true
    const char *latest;   ///< by then it must stand
    const char *line;
};

struct Line
{
    QTime at;
    QString text;
};

/// The state and the sentence of each line, without its date.
std::vector<Line> linesOf(const QString &recording)
{
    std::vector<Line> lines;
    auto opened = Replay::open(recording);
    if (!opened) {
        ADD_FAILURE() << opened.error().message.toStdString();
        return lines;
    }
    Replay &replay = *opened.value();
    ChangeLines changes{Invocation{}};
    const Output nowhere(-1);
    while (true) {
        const Result<bool> went = replay.next();
        if (!went)
            ADD_FAILURE() << went.error().message.toStdString();
        if (!went || !went.value())
            return lines;
        if (const auto line = changes.lineFor(*replay.state(), nowhere))
            lines.push_back({replay.state()->utc.time(), line->section(u' ', 1).simplified()});
    }
}

void expectLines(const char *recording, std::initializer_list<Expected> expected)
{
    const std::vector<Line> lines =
        linesOf(test::dataPath(u"mattermost/%1.recording"_s.arg(QString::fromLatin1(recording))));
    std::string all;
    for (const Line &line : lines)
        all += "\n  " + line.at.toString(u"HH:mm:ss"_s).toStdString() + ' ' + line.text.toStdString();
    ASSERT_EQ(lines.size(), expected.size()) << all;
    auto line = lines.begin();
    for (const Expected &each : expected) {
        EXPECT_EQ(line->text, QString::fromUtf8(each.line)) << all;
        EXPECT_GE(line->at, QTime::fromString(QString::fromLatin1(each.earliest), u"HH:mm:ss"_s)) << all;
        EXPECT_LE(line->at, QTime::fromString(QString::fromLatin1(each.latest), u"HH:mm:ss"_s)) << all;
        ++line;
    }
}

} // namespace

TEST(RecordedIncidents, ACrashAndAHang)
{
    expectLines("crash-and-hang",
                {
                    {"06:13:20", "06:13:30", "ok All 3 nodes are healthy on 5.35.4."},
                    {"06:14:15", "06:14:45",
                     "critical app2 is down: connection refused, twice in 15 s; app1 and app3 are "
                     "healthy on 5.35.4."},
                    {"06:15:12", "06:15:30", "ok All 3 nodes are healthy on 5.35.4."},
                    {"06:16:03", "06:16:35",
                     "critical app3 cannot be reached: no answer within 5 s, twice; the proxy still sends "
                     "people to app3, which does not answer (2 of 4 requests failed); app1 and app2 "
                     "are healthy on 5.35.4."},
                    {"06:17:06", "06:17:25", "ok All 3 nodes are healthy on 5.35.4."},
                });
}

TEST(RecordedIncidents, AStoppedDatabaseAndACutInTheNetwork)
{
    expectLines("database-stopped-gossip-cut",
                {
                    {"06:23:50", "06:24:00", "ok All 3 nodes are healthy on 5.35.4."},
                    {"06:24:20", "06:24:40", "critical The database fails on app1, app2 and app3."},
                    {"06:25:21", "06:25:45", "ok All 3 nodes are healthy on 5.35.4."},
                    {"06:26:37", "06:27:15",
                     "critical app1 is split off from app2 and app3: it sees nobody, nobody sees it, and it elects "
                     "itself leader and runs the scheduled jobs a second time."},
                    {"06:28:19", "06:28:45", "ok All 3 nodes are healthy on 5.35.4."},
                });
}

TEST(RecordedIncidents, PatroniSwitchesFailsOverAndLosesItsStore)
{
    expectLines("patroni-failovers",
                {
                    {"12:10:30", "12:10:40", "ok app2 is healthy on 11.6.0."},
                    {"12:10:54", "12:11:00", "ok Failover: db2 became the primary. app2 is healthy on 11.6.0."},
                    {"12:11:31", "12:11:55",
                     "warning The database server db2 is down: connection refused; app2 is healthy on 11.6.0."},
                    {"12:11:31", "12:11:55",
                     "warning The database server db2 is down: connection refused; the database replica db1 is not "
                     "streaming from a primary; app2 is healthy on 11.6.0."},
                    {"12:11:56", "12:12:05",
                     "warning Failover: db1 became the primary. The database server db2 is down: connection refused; "
                     "app2 is healthy on 11.6.0."},
                    {"12:11:56", "12:12:20",
                     "warning The database server db2 is down: connection refused; db1 is the primary now; app2 is "
                     "healthy on 11.6.0."},
                    {"12:12:37", "12:12:55", "ok app2 is healthy on 11.6.0."},
                    {"12:13:47", "12:14:10",
                     "critical The database has no primary: db1 was the primary and is now a read-only replica; app2 "
                     "is healthy on 11.6.0."},
                    {"12:14:25", "12:14:35", "ok Failover: db1 became the primary. app2 is healthy on 11.6.0."},
                });
}

TEST(RecordedIncidents, ALonerAndAHangingDatabase)
{
    expectLines("loner-database-hangs",
                {
                    {"07:06:10", "07:06:20", "ok All 3 nodes are healthy on 5.35.4."},
                    {"07:06:33", "07:07:10",
                     "critical app3 is split off from app1 and app2: it sees nobody, nobody sees it, and it elects "
                     "itself leader and runs the scheduled jobs a second time."},
                    {"07:07:40", "07:08:10", "ok All 3 nodes are healthy on 5.35.4."},
                    {"07:08:40", "07:09:51", "critical The database does not answer; app1, app2 and app3 wait for it."},
                    {"07:10:46", "07:11:05", "ok All 3 nodes are healthy on 5.35.4."},
                    {"07:11:53", "07:12:15", "critical The database fails on app1, app2 and app3."},
                    {"07:12:11", "07:12:30", "ok All 3 nodes are healthy on 5.35.4."},
                });
}

TEST(RecordedIncidents, ErrorsFromBeforeTheWatch)
{
    expectLines("old-errors", {{"07:47:30", "07:47:40", "ok All 3 nodes are healthy on 5.35.4."}});
}

TEST(RecordedIncidents, AnUpgradeOfAllButOne)
{
    expectLines("upgrade-all-but-one",
                {
                    {"06:54:40", "06:54:50", "ok All 3 nodes are healthy on 5.35.4."},
                    {"06:55:22", "06:55:45", "critical app1 runs 5.35.4, the other two run 5.36.1."},
                    {"06:55:59", "06:56:20", "ok All 3 nodes are healthy on 5.36.1."},
                });
}

TEST(RecordedIncidents, AnUpgradeNodeByNode)
{
    expectLines("upgrade-one-at-a-time",
                {
                    {"06:58:00", "06:58:05", "ok All 3 nodes are healthy on 5.35.4."},
                    {"06:59:29", "06:59:50", "critical app1 runs 5.36.1, the other two run 5.35.4."},
                    {"07:01:35", "07:01:55", "critical app3 runs 5.35.4, the other two run 5.36.1."},
                    {"07:03:42", "07:04:00", "ok All 3 nodes are healthy on 5.36.1."},
                });
}

TEST(RecordedIncidents, NobodyIsBlamedForTheErrorsOfADatabaseOutage)
{
    // The database was stopped from 08:31:08 to 08:32:24, and no request failed after that.
    const auto opened = Replay::open(test::dataPath(u"mattermost/faulty-upgrade.recording"_s));
    ASSERT_TRUE(opened.ok());
    Replay &replay = *opened.value();
    bool sawOutage = false;
    while (replay.next().value()) {
        const ClusterState &state = *replay.state();
        for (const std::vector<Finding> *each : {&state.findings, &state.confirmedFindings()}) {
            sawOutage = sawOutage || std::ranges::count(*each, Code::ComponentFailed, &Finding::code) > 0;
            ASSERT_TRUE(state.utc.time() < QTime(8, 32, 45) ||
                        std::ranges::count(*each, Code::ErrorsAbovePeers, &Finding::code) == 0)
                << state.utc.time().toString().toStdString();
        }
    }
    EXPECT_TRUE(sawOutage);
    EXPECT_GT(replay.state()->utc.time(), QTime(8, 37, 2));
}

TEST(RecordedIncidents, JsonListsWhatFollowsFromACrash)
{
    const auto opened = Replay::open(test::dataPath(u"mattermost/crash-and-hang.recording"_s));
    ASSERT_TRUE(opened.ok());
    Replay &replay = *opened.value();
    Invocation invocation;
    invocation.isJson = true;
    ChangeLines changes(invocation);
    std::set<std::string> listed;
    while (replay.next().value()) {
        const QString line = changes.lineFor(*replay.state(), Output(-1)).value_or(QString());
        for (const QJsonValue finding : QJsonDocument::fromJson(line.toUtf8())[u"changed"_s].toArray())
            listed.insert(finding[u"code"_s].toString().toStdString() + '<' +
                          finding[u"causedBy"_s].toString().toStdString());
    }
    EXPECT_THAT(listed, testing::IsSupersetOf(
                            {"node.unreachable<", "gossip.dead<node.unreachable", "gossip.suspect<node.unreachable"}));
}
