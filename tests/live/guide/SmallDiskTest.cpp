// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of an upgrade on a real file system of 16 MB, of which uploads take more than half.
#include "support/SmallDisk.h"
#include "support/CommandBench.h"

#include <QScopedValueRollback>
#include <QStorageInfo>
#include <gmock/gmock.h>

namespace rollcall {
namespace {

constexpr qint64 Megabyte = 1 << 20;

struct CrowdedServer : CommandBench
{
    explicit CrowdedServer(const SmallDisk &disk) : CommandBench(disk.path())
    {
        write(u"release/mattermost/bin/library"_s, QByteArray(Megabyte, 'n'));
        packRelease();
        run(u"rm -r release"_s);
        install();
        run(u"rm 'opt/matter most/data'"_s);
        write(u"opt/matter most/bin/library"_s, QByteArray(Megabyte, 'o'));
        write(u"opt/matter most/data/video"_s, QByteArray(9 * Megabyte, 'u'));
        before = files();
    }
    QMap<QString, QByteArray> files() const { return installation(); }
    std::string attempt(const QString &step)
    {
        const QScopedValueRollback tolerant(m_mayFail, true);
        return run(upgrade.step(step)->commands, u"app1"_s).toStdString();
    }
    void undo(const QString &step) const { run(upgrade.step(step)->back.commands, u"app1"_s); }
    qint64 room() const { return QStorageInfo(m_root.path()).bytesAvailable(); }

    const ProcedurePlan upgrade = plan();
    QMap<QString, QByteArray> before;
};

TEST(OnASmallDisk, AnUpgradeNeedsNoRoomForTheUploads)
{
    SmallDisk::run([](const SmallDisk &disk) {
        CrowdedServer server(disk);
        server.run(server.upgrade.step(u"all.prepare"_s)->commands, u"app1"_s);
        server.run(server.upgrade.step(u"app1.replace"_s)->commands, u"app1"_s);
        EXPECT_EQ(server.content(u"opt/matter most/bin/mattermost"_s), CommandBench::server("10.12.0"));
        disk.fill();
        server.undo(u"app1.replace"_s);
        EXPECT_TRUE(server.files() == server.before);
    });
}

TEST(OnASmallDisk, ATenthOfItStaysFree)
{
    SmallDisk::run([](const SmallDisk &disk) {
        CrowdedServer server(disk);
        disk.fill(5 * Megabyte / 2);
        EXPECT_THAT(server.attempt(u"all.prepare"_s), testing::HasSubstr("must stay free, and 2 MB are free"));
    });
}

TEST(OnASmallDisk, TooLittleRoomIsFoundBeforeAnythingStops)
{
    SmallDisk::run([](const SmallDisk &disk) {
        CrowdedServer server(disk);
        disk.fill(Megabyte / 2);
        EXPECT_THAT(server.attempt(u"all.prepare"_s),
                    testing::HasSubstr("The disk of " + disk.path().toStdString() + " is too full: 2 MB are needed"));
    });
}

} // namespace
} // namespace rollcall
