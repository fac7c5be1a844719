// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "history/HistoryFolders.h"
#include "history/StoredHistory.h"
#include "history/samples/SampleStore.h"
#include "history/transfer/HistoryExcerpt.h"
#include "platform/SavedFile.h"
#include "support/RecordingMaker.h"
#include "support/SmallDisk.h"
#include "support/WaitFor.h"
#include "watch/replay/Replay.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using test::RecordingMaker;
using test::waitFor;

constexpr qint64 Begin = 1'700'006'400'000;
const SeriesKey Filled{u"app1"_s, u"goroutines"_s};

std::size_t countOf(SampleStore &store)
{
    std::optional<std::size_t> count;
    store
        .read({.keys = {Filled}, .from = Begin, .to = Begin + 86'400'000},
              [&count](SeriesAnswer &&answer) { count = answer.lines.at(0).points.size(); })
        .keepIn(&store);
    EXPECT_TRUE(waitFor([&count] { return count.has_value(); }, std::chrono::seconds(60)));
    return count.value_or(0);
}

TEST(FullDisk, SaysSoGoesOnAndWritesWhenThereIsRoom)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const QString path = disk.filePath(u"samples.sqlite"_s);
        auto store = std::make_unique<SampleStore>(SampleStore::Options{.path = path});
        store->add(std::vector<Sample>{{Filled, Begin, 0}});
        store->flush(Begin);
        EXPECT_EQ(countOf(*store), 1U);
        ASSERT_EQ(store->trouble(), StoreTrouble::None) << store->detail().toStdString();
        disk.fill();
        constexpr int More = 20'000;
        for (int i = 1; i <= More; ++i)
            store->add(std::vector<Sample>{{Filled, Begin + i * 1000LL, i / 3.0}});
        store->flush(Begin + More * 1000LL);
        EXPECT_TRUE(waitFor([&store] { return store->trouble() == StoreTrouble::Full; }, std::chrono::seconds(60)))
            << store->detail().toStdString();
        EXPECT_TRUE(store->detail().contains(u"make room"_s)) << store->detail().toStdString();
        EXPECT_EQ(countOf(*store), std::size_t{More} + 1) << "what waits is shown";
        disk.makeRoom();
        store->flush(Begin + More * 1000LL + 60'000);
        EXPECT_TRUE(waitFor([&store] { return store->trouble() == StoreTrouble::None; }, std::chrono::seconds(60)))
            << store->detail().toStdString();
        store = std::make_unique<SampleStore>(SampleStore::Options{.path = path});
        EXPECT_EQ(countOf(*store), std::size_t{More} + 1) << "and it is written";
    });
}

/// In steps, because the history hears from its stores only between them.
void watchFor(RecordingMaker &maker, std::chrono::seconds time)
{
    for (; time > 0s; time -= 5s)
        maker.run(5s);
}

void watchOutage(RecordingMaker &maker)
{
    watchFor(maker, 20s);
    maker.breakDown(0);
    watchFor(maker, 90s);
    maker.mend(0);
    watchFor(maker, 60s);
}

void expectOutages(const QString &folder, int count)
{
    constexpr qint64 End = 2 * Begin;
    const std::vector<Incident> incidents = storedhistory::incidents(folder, 0, End, 100).value();
    EXPECT_EQ(std::ssize(incidents), count);
    EXPECT_TRUE(std::ranges::none_of(incidents, &Incident::isOpen));
    qint64 down = 0;
    for (const UptimeSpan &span : spansWithin(storedhistory::uptime(folder, 0, End).value(), 0, End))
        down += span.level == UptimeSpan::Level::Outage ? span.to - span.from : 0;
    EXPECT_NEAR(down, count * 90'000, count * 20'000);
    const SeriesAnswer figures = storedhistory::trends(folder, 0, End, 0).value();
    EXPECT_EQ(std::ranges::count(figures.events, HistoryEvent::Kind::IncidentClosed, &HistoryEvent::kind), count);
}

TEST(FullDisk, AnOutageIsStoredOnceThereIsRoom)
{
    SmallDisk::run([](const SmallDisk &disk) {
        RecordingMaker maker(disk.path(), 1, RecordingMaker::Keeps::History);
        watchFor(maker, 20s);
        disk.fill();
        const QDateTime during = maker.utc().addSecs(80);
        watchOutage(maker);
        EXPECT_EQ(maker.history().troubles().filter(u"there is no room"_s).size(), 3);
        disk.makeRoom();
        watchFor(maker, 30s);
        EXPECT_EQ(maker.history().troubles(), QStringList());
        expectOutages(disk.path(), 1);
        const auto replay = Replay::open(storedhistory::recordingIn(disk.path()));
        ASSERT_TRUE(replay.value()->seek(during));
        EXPECT_EQ(replay.value()->state()->state, State::Critical);
    });
}

TEST(FullDisk, AWatchThatStartsOnItOverwritesNothing)
{
    SmallDisk::run([](const SmallDisk &disk) {
        RecordingMaker maker(disk.path(), 1, RecordingMaker::Keeps::History);
        const auto plan = [&maker](const QString &id) {
            maker.history().setMaintenance({{id, id, {}, maker.utc().addDays(1), maker.utc().addDays(2)}});
        };
        plan(u"before"_s);
        watchOutage(maker);
        maker.finish();
        disk.fill();
        maker.pause(1min);
        plan(u"meanwhile"_s);
        watchOutage(maker);
        EXPECT_EQ(maker.history().troubles().filter(u"there is no room"_s).size(), 3);
        maker.breakDown(0);
        watchFor(maker, 45s);
        disk.makeRoom();
        watchFor(maker, 45s);
        maker.mend(0);
        watchFor(maker, 60s);
        EXPECT_EQ(maker.history().troubles(), QStringList());
        maker.pause(0s);
        EXPECT_EQ(maker.history().maintenance().size(), 2U);
        expectOutages(disk.path(), 3);
    });
}

TEST(FullDisk, AnOutageOutlastsAHandover)
{
    SmallDisk::run([](const SmallDisk &disk) {
        RecordingMaker maker(disk.path(), 1, RecordingMaker::Keeps::History);
        disk.fill();
        watchOutage(maker);
        maker.history().setTurn(ClusterHistory::Turn::Other);
        watchFor(maker, 20s);
        disk.makeRoom();
        maker.history().setTurn(ClusterHistory::Turn::Awaited);
        watchFor(maker, 30s);
        expectOutages(disk.path(), 1);
    });
}

TEST(FullDisk, AnExcerptIsStoredByTheNextAttempt)
{
    SmallDisk::run([](const SmallDisk &disk) {
        RecordingMaker there(disk.filePath(u"there"_s), 1, RecordingMaker::Keeps::History);
        RecordingMaker here(disk.path(), 1, RecordingMaker::Keeps::History);
        const qint64 from = there.utc().toMSecsSinceEpoch();
        watchOutage(there);
        const qint64 to = there.utc().toMSecsSinceEpoch();
        const auto excerpt = HistoryExcerpt::read(there.history().folder(), *there.state()->file, from, to, to);
        here.pause(1h);
        watchFor(here, 20s);
        const auto fill = [&] {
            std::optional<bool> isStored;
            const Job job = here.history().fill(u"r"_s, excerpt.value(), [&](bool isDone) { isStored = isDone; });
            return waitFor([&] { return isStored.has_value(); }) && isStored == true;
        };
        disk.fill();
        EXPECT_FALSE(fill());
        EXPECT_FALSE(fill());
        disk.makeRoom();
        EXPECT_TRUE(fill());
        expectOutages(disk.path(), 1);
    });
}

TEST(FullDisk, AnExportAndAFoldersNoteLeaveTheOldFile)
{
    SmallDisk::run([](const SmallDisk &disk) {
        ClusterFile file;
        file.name = u"production"_s;
        const QString folder = historyfolders::ofFile(disk.path(), file, disk.filePath(u"old.json"_s));
        RecordingMaker maker(folder, 1, RecordingMaker::Keeps::History);
        watchFor(maker, 20s);
        const QString old = disk.filePath(u"old.recording"_s);
        ASSERT_TRUE(saveFile(old, "old"));
        disk.fill();
        ExportProgress progress;
        EXPECT_FALSE(exportRecording(storedhistory::recordingIn(folder), old, 0, 2 * Begin, progress));
        EXPECT_EQ(QFileInfo(old).size(), 3);
        EXPECT_EQ(historyfolders::ofFile(disk.path(), *maker.state()->file, disk.filePath(u"new.json"_s)), folder);
        EXPECT_GT(QFileInfo(folder + u"/cluster.json"_s).size(), 0);
    });
}

} // namespace
} // namespace rollcall
