// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// On a full disk the old file stays, and the user is told. live/history has the stores and the alerts' files.
#include "Program.h"

#include "guide/rollout/OngoingWork.h"
#include "guide/rollout/RolloutSession.h"
#include "live/faults/WatchedDemo.h"
#include "platform/NamedFile.h"
#include "platform/SavedFile.h"
#include "platform/StoredSettings.h"
#include "stacks/Places.h"
#include "support/PrintTo.h"
#include "support/Settle.h"
#include "support/SmallDisk.h"

#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

QByteArray bytesOnDisk(const QString &path)
{
    const Result<QByteArray> bytes = NamedFile::read(path, 1 << 24);
    return bytes ? bytes.value() : QByteArray();
}

TEST(NoRoom, EachOutputKeepsTheOldFileAndFails)
{
    SmallDisk::run([](const SmallDisk &disk) {
        DemoProgram demo({u"--nodes"_s, u"1"_s});
        const QTemporaryDir folder;
        const QString recording = folder.filePath(u"night.recording"_s);
        ASSERT_TRUE(QFile::copy(dataPath(u"released/0.1.0/stored/night.recording"_s), recording));
        const std::tuple<QStringList, QString, int> outputs[] = {
            {{u"report"_s, recording, u"--period"_s, u"1d"_s, u"-o"_s}, u"old.md"_s, 3},
            {{u"report"_s, recording, u"-o"_s}, u"old.html"_s, 3},
            {{u"audit"_s, demo.file(), u"--host-script"_s}, u"old.sh"_s, 3},
            {{u"bundle"_s, demo.file(), u"-o"_s}, u"old.zip"_s, 2}};
        for (const auto &[arguments, name, status] : outputs) {
            SCOPED_TRACE(name.toStdString());
            Program(arguments + QStringList{disk.filePath(name)}).status();
            const QByteArray old = bytesOnDisk(disk.filePath(name));
            ASSERT_FALSE(old.isEmpty());
            disk.fill();
            Program program(arguments + QStringList{disk.filePath(name)});
            EXPECT_EQ(program.status(), status);
            EXPECT_THAT(program.errors.toStdString(), testing::HasSubstr("No space left"));
            EXPECT_EQ(bytesOnDisk(disk.filePath(name)), old);
            disk.makeRoom();
        }
        EXPECT_EQ(QDir(disk.path()).entryList({u".r*"_s}, QDir::AllEntries | QDir::Hidden), QStringList());
    });
}

TEST(NoRoom, TheStatusPageStaysAndIsWrittenLater)
{
    SmallDisk::run([](const SmallDisk &disk) {
        DemoProgram demo({u"--nodes"_s, u"1"_s});
        const QString page = disk.filePath(u"status.html"_s);
        const QByteArray old = bytesOnDisk(dataPath(u"outputs/status.html"_s));
        ASSERT_TRUE(saveFile(page, old).ok());
        disk.fill(4096);
        Program watch({u"watch"_s, demo.file(), u"--page"_s, page});
        ASSERT_TRUE(waitUntil([&] { return watch.errors.contains("No space left"); }));
        EXPECT_EQ(bytesOnDisk(page), old);
        disk.makeRoom();
        EXPECT_TRUE(waitUntil([&] { return bytesOnDisk(page) != old; }));
    });
}

TEST(NoRoom, TheGuideDoesNotCallThatARefusal)
{
    SmallDisk::run([](const SmallDisk &disk) {
        DemoProgram demo({u"--nodes"_s, u"2"_s});
        disk.fill();
        Program guide({u"guide"_s, demo.file(), u"restart"_s, u"--trust"_s, u"--follow"_s, u"--journal"_s,
                       disk.filePath(u"journal"_s)});
        EXPECT_EQ(guide.status(), 3);
        EXPECT_THAT(guide.errors.toStdString(), testing::HasSubstr("No space left"));
    });
}

TEST(NoRoom, TheClusterFileStays)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const QString path = disk.filePath(u"chat.json"_s);
        const QByteArray old = R"({"schema": 1, "name": "chat", "nodes": [{"name": "a", "url": "http://127.0.0.1"}]})";
        ASSERT_TRUE(saveFile(path, old).ok());
        ClusterFile file = ClusterFile::load(path).value();
        file.name = u"renamed"_s;
        disk.fill();
        EXPECT_FALSE(file.save(path).ok());
        EXPECT_EQ(bytesOnDisk(path), old);
        disk.makeRoom();
        EXPECT_TRUE(file.save(path).ok());
        EXPECT_TRUE(bytesOnDisk(path).contains("renamed"));
    });
}

TEST(NoRoom, TheSettingsStayAndAreStoredLater)
{
    SmallDisk::run([](const SmallDisk &disk) {
        QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, disk.path());
        const QString path = disk.filePath(u"rollcall/rollcall.conf"_s);
        QByteArray old = readData(u"released/0.3.0/stored/rollcall.conf"_s);
        ASSERT_TRUE(QDir(disk.path()).mkdir(u"rollcall"_s) && saveFile(path, old).ok());
        FakeClock clock;
        int failures = 0;
        StoredSettings settings(clock, [&failures] { ++failures; });
        // The first pages go to Qt's lock files.
        for (int pages = 0; pages < 3; ++pages) {
            const QByteArray theme = settings.value(u"look/theme"_s).toByteArray();
            disk.fill(pages * 4096LL);
            settings.setValue(u"look/theme"_s, pages);
            settle();
            clock.advance(1min);
            EXPECT_EQ(failures, pages + 1);
            EXPECT_EQ(bytesOnDisk(path), old);
            disk.makeRoom();
            clock.advance(1min);
            old.replace(QByteArray("theme=" + theme), QByteArray("theme=" + QByteArray::number(pages)));
            EXPECT_EQ(bytesOnDisk(path), old);
        }
    });
}

TEST(NoRoom, TheGuideSaysWhatItCannotStoreAndCatchesUp)
{
    SmallDisk::run([](const SmallDisk &disk) {
        WatchedDemo watched(2, false);
        ASSERT_TRUE(watched.runUntil(2min, [&] { return watched.state().confirmedState() == State::Ok; }));
        const auto state = std::make_shared<ClusterState>(*watched.snapshot());
        const RolloutSession::Cluster cluster{.state = [state] { return ClusterStatePtr(state); },
                                              .expect = [](const PlannedWork &) {},
                                              .probeNow = [](TargetId) {},
                                              .withoutSecrets = [](const QString &text) { return text; }};
        const RolloutSession::Options options{
            .plan =
                ProcedureBook::builtIn(u"mattermost"_s).value().plan(*state->file, {.procedure = u"restart"_s}).value(),
            .journal = disk.filePath(u"journal"_s),
            .workFolder = disk.filePath(u"work"_s)};
        disk.fill();
        EXPECT_FALSE(RolloutSession::open(cluster, watched.clock, options).ok());
        disk.makeRoom();
        ASSERT_TRUE(RolloutSession::open(cluster, watched.clock, options).ok()) << "no empty journal is in the way";

        const auto sick = std::make_shared<TargetState>(*state->targets.front());
        const QDateTime at = QDateTime::fromString(u"2027-01-02T03:04:05Z"_s, Qt::ISODate);
        sick->facts.dump = DumpSummary{.total = 1, .places = {QJsonObject()}, .at = at};
        state->targets.front() = sick;
        const QString dump = options.journal + u".goroutines-node1-2027-01-02T030405Z.json"_s;
        // Room for a new journal, and for nothing else.
        const qint64 size = QFileInfo(options.journal).size();
        ASSERT_TRUE(QFile::remove(options.journal));
        Result<std::unique_ptr<RolloutSession>> session = Error{};
        for (qint64 left = size; !session && left < 2 * size; left += 4096) {
            disk.fill(left);
            session = RolloutSession::open(cluster, watched.clock, options);
        }
        disk.fill();
        ASSERT_TRUE(session.ok()) << session.error().message.toStdString();
        session.value()->observe();
        EXPECT_TRUE(session.value()->workTrouble().contains(u"No space left"));
        EXPECT_TRUE(session.value()->dumpTrouble().contains(u"No space left"));
        EXPECT_FALSE(QFile::exists(dump));
        disk.makeRoom();
        session.value()->observe();
        EXPECT_EQ(QString(session.value()->workTrouble() + session.value()->dumpTrouble()), QString());
        EXPECT_EQ(OngoingWork::authors(*state->file, options.workFolder).size(), 1U);
        EXPECT_TRUE(bytesOnDisk(dump).contains("places"));
        EXPECT_TRUE(Journal::read(options.journal).ok());
    });
}

} // namespace
} // namespace rollcall::test
