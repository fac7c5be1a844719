// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/sharing/PlanDesk.h"
#include "cluster/ClusterFile.h"
#include "platform/SavedFile.h"
#include "support/OwnHome.h"
#include "support/VirtualCommand.h"

#include <QDir>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;

class Maintenance : public testing::Test
{
protected:
    ClusterFile edit(const QByteArray &name, const QByteArray &publicUrl, const QByteArray &node = "10.0.0.1") const
    {
        EXPECT_TRUE(saveFile(path, R"({"schema": 1, "name": ")" + name + R"(", "publicUrl": ")" + publicUrl +
                                       R"(", "nodes": [{"name": "a", "url": "http://)" + node + R"(:8065"}]})"));
        return ClusterFile::load(path).value();
    }
    /// The exit status, and all that it prints.
    std::string run(const QStringList &options)
    {
        VirtualCommand command(time, time.http, QStringList{u"maintenance"_s, path} + options);
        const int status = command.status();
        time.clock.advance(std::chrono::seconds(1));
        return QByteArray(QByteArray::number(status) + ' ' + command.out + command.errors).toStdString();
    }
    /// For a watch that was started before any edit.
    bool isMuted()
    {
        const QDateTime now = time.clock.utc();
        watch.visit(watched, {}, {}, now);
        return isMaintained(watch.silences.content.maintenance, {}, now.addSecs(1));
    }

    OwnHome home;
    VirtualTime time;
    QTemporaryDir folder;
    QString path = folder.filePath(u"chat.json"_s);
    ClusterFile watched = edit("chat", "https://chat.example");
    PlanDesk watch{.workFolder = folder.path(), .clusterPath = path};
};

TEST_F(Maintenance, EndsAndBeginsAfterAnEditOfTheClusterFile)
{
    for (const auto &[name, url] : {std::pair("chat", "https://chat.example/"), {"Chat", "https://talk.example"}}) {
        run({u"--for"_s, u"4h"_s});
        EXPECT_TRUE(isMuted());
        edit(name, url);
        EXPECT_THAT(run({u"--end"_s}), testing::StartsWith("0 ENDED"));
        EXPECT_FALSE(isMuted());
    }
}

TEST_F(Maintenance, DoesNotPassToAnotherClusterAtTheSamePath)
{
    run({u"--for"_s, u"4h"_s});
    edit("chat", "https://other.example", "10.9.9.9");
    EXPECT_EQ(run({}), "0 No maintenance is planned.\n");
    EXPECT_TRUE(isMuted());
    EXPECT_EQ(run({}), "0 No maintenance is planned.\n");
}

TEST_F(Maintenance, EndsWhenNoneOfItsServersRemains)
{
    const QDateTime now = time.clock.utc();
    // As an earlier release stored them, without their servers.
    const AlertSilences planned{{{u"1"_s, u"running"_s, {}, now, now.addDays(1)},
                                 {u"2"_s, u"planned"_s, {}, now.addDays(2), now.addDays(3)},
                                 {u"3"_s, u"daily"_s, {}, now, now.addSecs(3600), MaintenanceWindow::Repeat::Daily}}};
    watch.visit(watched, planned, {}, now);
    const AlertSilences history = AlertSilences::from(watch.silences.content.stored());
    const auto countAfter = [&](PlanDesk &desk, const ClusterFile &file, const AlertSilences &news) {
        desk.visit(file, news, {}, now.addSecs(60));
        return std::ranges::count_if(desk.silences.content.maintenance, [&now](const MaintenanceWindow &each) {
            return each.next(now.addSecs(61)).has_value();
        });
    };
    EXPECT_EQ(countAfter(watch, edit("renamed", "https://talk.example"), {}), 3);
    EXPECT_EQ(countAfter(watch, edit("renamed", "https://talk.example", "10.0.0.2"), {}), 3);
    EXPECT_EQ(countAfter(watch, edit("other", "https://other.example", "10.9.9.9"), {}), 0) << "in an open window";

    PlanDesk next{.workFolder = folder.path(), .clusterPath = path};
    EXPECT_EQ(countAfter(next, edit("third", "https://third.example", "10.8.8.8"), history), 0);
}

TEST_F(Maintenance, EndsAlthoughTheClockWasSetBack)
{
    const QDateTime later = time.clock.utc().addSecs(120);
    watch.visit(watched,
                {{{u"now-1"_s, u"ours"_s, {}, later, later.addSecs(60)},
                  {u"2"_s, u"planned"_s, {}, later.addDays(1), later.addDays(2)}}},
                {}, later);
    EXPECT_THAT(run({u"--end"_s}), testing::MatchesRegex("0 ENDED.*ours\nAnother window is planned for [^\n]*\n"));
    EXPECT_THAT(run({}), testing::MatchesRegex("0 PLANNED[^\n]*planned\n"));
}

TEST_F(Maintenance, SaysThatItsFileCannotBeRead)
{
    ASSERT_TRUE(QDir().mkpath(watch.folderOf(watched)));
    const QString silences = silencesIn(watch.folderOf(watched));
    ASSERT_TRUE(saveFile(silences, R"({"maintenance": [{"id)"));
    EXPECT_THAT(run({}), testing::MatchesRegex("3 .*silences.json cannot be read.*"));
    EXPECT_THAT(run({u"--for"_s, u"1h"_s}), testing::MatchesRegex("0 RUNNING.*could not be read.*"));
    ASSERT_TRUE(saveFile(silences, "{"));
    EXPECT_THAT(run({u"--end"_s}), testing::MatchesRegex("0 ENDED.*could not be read.*"));
}

TEST_F(Maintenance, KeepsNoPasswordInItsReasonOrNotice)
{
    EXPECT_THAT(run({u"--for"_s, u"1h"_s, u"--reason"_s, u"the secret is being rotated"_s, u"--notice"_s,
                     u"All credentials are 100% safe"_s}),
                testing::Not(HasSubstr("hidden")));
    EXPECT_THAT(run({u"--for"_s, u"1h"_s, u"--reason"_s, u"the root password is sesame"_s, u"--notice"_s,
                     u"Your password is unchanged. Use https://guest:sesame@backup.example"_s}),
                testing::AllOf(testing::Not(HasSubstr("sesame")), HasSubstr("password is unchanged"),
                               HasSubstr("seems to contain a secret")));
}

} // namespace
} // namespace rollcall::test
