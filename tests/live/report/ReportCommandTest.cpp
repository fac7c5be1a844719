// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "live/commands/Program.h"
#include "support/SmallDisk.h"

#include <QDir>
#include <gmock/gmock.h>

using namespace rollcall::test;
using namespace Qt::StringLiterals;
using testing::HasSubstr;

namespace {

class ReportCommand : public testing::Test
{
protected:
    /// Returns all that it printed.
    QByteArray run(const QStringList &arguments, int status) const
    {
        Program program(QStringList{u"report"_s} + arguments, {u"XDG_DATA_HOME="_s + folder.path()});
        EXPECT_EQ(program.status(), status) << program.errors.toStdString();
        return program.out + program.errors;
    }
    std::string written() const
    {
        QFile file(output);
        return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
    }

    QTemporaryDir folder;
    QString output = folder.filePath(u"incident.html"_s);
    QString recording = dataPath(u"mattermost/crash-and-hang.recording"_s);
    QDir stored{dataPath(u"released/0.2.0/stored"_s)};
};

} // namespace

TEST_F(ReportCommand, WritesTheLatestIncidentOrAListedOne)
{
    const QJsonDocument list = QJsonDocument::fromJson(run({recording, u"--list"_s, u"--json"_s}, 0));
    const QJsonDocument latest = QJsonDocument::fromJson(run({recording, u"-o"_s, output, u"--json"_s}, 0));
    EXPECT_TRUE(latest[u"incident"] == list[u"incidents"][0]);
    EXPECT_THAT(written(), HasSubstr("<h1>No answer from app3"));
    run({recording, u"-o"_s, output, u"--incident"_s, QString::number(list[u"incidents"][1][u"id"].toInt())}, 0);
    EXPECT_THAT(written(), HasSubstr("<h1>app2 was down"));
}

TEST_F(ReportCommand, ReadsTheHistoryOfAnEarlierRelease)
{
    const QString history = u"history/production-ab8e18ef/"_s;
    const QString copy = folder.filePath(u"rollcall/rollcall/"_s + history);
    ASSERT_TRUE(QDir().mkpath(copy));
    for (const QString &name : {u"incidents.sqlite"_s, u"samples.sqlite"_s, u"recording.sqlite"_s})
        ASSERT_TRUE(QFile::copy(stored.filePath(history + name), QString(copy + name)));
    run({stored.filePath(u"production.json"_s), u"-o"_s, output}, 0);
    EXPECT_THAT(written(), testing::AllOf(HasSubstr("its stored history"), HasSubstr("aria-label=\"Latency\"")));
}

TEST_F(ReportCommand, SumsUpThePeriodOfARecording)
{
    const QJsonDocument day = QJsonDocument::fromJson(run({recording, u"--period"_s, u"1d"_s, u"--json"_s}, 0));
    EXPECT_GT(day[u"watchedSeconds"].toDouble(), 10);
    EXPECT_NEAR(day[u"watchedSeconds"].toDouble() + day[u"unwatchedSeconds"].toDouble(), 86400, 0.001);
    EXPECT_TRUE(day[u"incidents"] ==
                QJsonDocument::fromJson(run({recording, u"--list"_s, u"--json"_s}, 0))[u"incidents"]);
}

TEST_F(ReportCommand, AnOutageReachesTheStatusPageAndTheSummary)
{
    DemoProgram demo;
    const QString file = demo.file();
    Program watch({u"watch"_s, file, u"--trust"_s, u"--page"_s, output}, {u"XDG_DATA_HOME="_s + folder.path()});
    const auto shows = [this](const char *text) { return waitUntil([&] { return written().contains(text); }); };
    ASSERT_TRUE(shows("The service is working")) << watch.errors.toStdString();
    for (const char *node : {"node1", "node2", "node3"})
        demo.say("fault node-crash:"_ba + node);
    ASSERT_TRUE(shows("The service is not available"));
    ASSERT_TRUE(shows("failed for"));
    EXPECT_THAT(written(), testing::Not(testing::AnyOf(HasSubstr("127.0"), HasSubstr("node1"))));
    QJsonDocument hour;
    EXPECT_TRUE(waitUntil([&] {
        hour = QJsonDocument::fromJson(run({file, u"--period"_s, u"1h"_s, u"--json"_s}, 0));
        return hour[u"outageSeconds"].toDouble() > 0;
    }));
    EXPECT_GT(hour[u"availability"].toDouble(), 0);
    EXPECT_LT(hour[u"availability"].toDouble(), 1);

    Program refused({u"watch"_s, file, u"--page"_s, file});
    EXPECT_EQ(refused.status(), 3) << "it would replace the cluster file";
}

TEST_F(ReportCommand, HasNoHistoryOfAWatchThatKeptNone)
{
    DemoProgram demo({u"--nodes"_s, u"1"_s});
    const QString file = demo.file();
    for (const QStringList &arguments : {QStringList{file, u"--no-keep"_s}, QStringList{u"--demo"_s}}) {
        Program watch(QStringList{u"watch"_s} + arguments, {u"XDG_DATA_HOME="_s + folder.path()});
        ASSERT_TRUE(waitUntil([&] { return !watch.lines().isEmpty(); }));
    }
    EXPECT_FALSE(QFile::exists(folder.filePath(u"rollcall/rollcall/history"_s)));
}

TEST_F(ReportCommand, ReadsAHistoryOnAReadOnlyDisk)
{
    rollcall::SmallDisk::run([this](const rollcall::SmallDisk &disk) {
        const QDir released(dataPath(u"released/0.6.0/stored"_s));
        const QString root = disk.filePath(u"rollcall/rollcall"_s);
        ASSERT_TRUE(QDir().mkpath(root));
        ASSERT_EQ(QProcess::execute(u"cp"_s, {u"-r"_s, released.filePath(u"history"_s), root}), 0);
        ASSERT_EQ(QProcess::execute(u"mount"_s, {u"-o"_s, u"remount,bind,ro"_s, disk.path()}), 0);
        const QString file = released.filePath(u"production.json"_s);
        for (const QStringList &arguments :
             {QStringList{u"report"_s, file, u"-o"_s, output}, QStringList{u"history"_s, file, u"--json"_s}}) {
            Program program(arguments, {u"XDG_DATA_HOME="_s + disk.path()});
            EXPECT_EQ(program.status(), 0) << program.errors.toStdString();
        }
        EXPECT_THAT(written(), HasSubstr("its stored history"));
    });
}

TEST_F(ReportCommand, SaysWhyItWritesNothing)
{
    const std::vector<std::pair<QStringList, const char *>> rows{
        {{recording, u"-o"_s, folder.filePath(u"incident.pdf"_s)}, ".html or .md"},
        {{recording, u"-o"_s, output, u"--incident"_s, u"999"_s}, "no such incident"},
        {{recording, u"--period"_s, u"30"_s}, "such as 30d"},
        {{recording, u"--period"_s, u"30d"_s, u"--list"_s}, "cannot be combined"},
        {{recording, u"-o"_s, folder.filePath(u"no/folder.md"_s)}, "cannot write"},
        {{stored.filePath(u"bundle.zip"_s), u"-o"_s, output}, "needs a recording or a cluster file"},
        {{stored.filePath(u"production.json"_s), u"-o"_s, output}, "no stored history"}};
    for (const auto &[arguments, message] : rows)
        EXPECT_THAT(run(arguments, 3).toStdString(), HasSubstr(message));
    EXPECT_FALSE(QFile::exists(output));
}
