// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/AlertFiles.h"
#include "alerts/QueueFile.h"
#include "alerts/sharing/AlertSilences.h"
#include "support/FakeClock.h"
#include "support/SmallDisk.h"

#include <QJsonArray>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

QJsonObject queueWith(const QString &id)
{
    return {{u"queue"_s, QJsonArray{QJsonObject{{u"id"_s, id}}}}};
}

TEST(FullDisk, TheLastGoodQueueStaysUntilThereIsRoom)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const QueuePlace place{disk.filePath(u"chat/q.json"_s), disk.filePath(u"t.trail"_s)};
        QueueFile file;
        file.visit(place, {}, true);
        file.visit(place, queueWith(u"old"_s), true);
        disk.fill();
        EXPECT_TRUE(file.visit(place, queueWith(u"new"_s), true).trouble.contains(u"cannot be written"));
        EXPECT_EQ(readAlertFile(place.path).value(), queueWith(u"old"_s));
        file.visit(place, {}, false);
        EXPECT_EQ(file.visit(place, {}, true).content, queueWith(u"new"_s)) << "after a pause";
        disk.makeRoom();
        EXPECT_EQ(file.visit(place, {}, true).trouble, QString());
        EXPECT_EQ(readAlertFile(place.path).value(), queueWith(u"new"_s));
    });
}

TEST(FullDisk, QueueSilencesAndTrailFollowARenameOnceThereIsRoom)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const QueuePlace former{disk.filePath(u"chat/q.json"_s), disk.filePath(u"t.trail"_s)};
        const QueuePlace place{disk.filePath(u"talk/q.json"_s), former.trail};
        const auto trail = [&place] { return readAlertFile(place.trail).value().value(u"queue").toString(); };
        QueueFile().visit(former, {}, true);
        ASSERT_TRUE(writeAlertFile(former.path, queueWith(u"old"_s)));
        ASSERT_TRUE(writeAlertFile(silencesIn(disk.filePath(u"chat"_s)), AlertSilences().stored()));
        disk.fill();
        QueueFile file;
        EXPECT_TRUE(file.visit(place, {}, true).content);
        EXPECT_FALSE(file.visit(place, {}, true).content) << "it is inherited once";
        EXPECT_EQ(trail(), u"chat/q.json"_s);
        EXPECT_TRUE(QFile::exists(former.path));
        disk.makeRoom();
        file.visit(place, {}, true);
        EXPECT_EQ(trail(), u"talk/q.json"_s);
        EXPECT_FALSE(QFile::exists(former.path));
        EXPECT_EQ(readAlertFile(place.path).value().value(u"queue").toArray().size(), 1);
        EXPECT_EQ(readAlertFile(silencesIn(disk.filePath(u"talk"_s))).value(), AlertSilences().stored());
    });
}

TEST(FullDisk, SilencesAreStoredOnceThereIsRoom)
{
    SmallDisk::run([](const SmallDisk &disk) {
        const QDateTime now = test::FakeClock().utc();
        SilenceFile file;
        const auto stored = [&](const QJsonObject &own) {
            file.visit(disk.path(), AlertSilences::from(own), true, now);
            return readAlertFile(silencesIn(disk.path())).value();
        };
        const QJsonObject none = stored(AlertSilences().stored());
        const QJsonObject some = AlertSilences{{{u"w"_s, u"upgrade"_s, {}, now, now.addDays(1)}}}.stored();
        disk.fill();
        EXPECT_EQ(stored(some), none);
        EXPECT_TRUE(file.isUnsaved);
        disk.makeRoom();
        EXPECT_EQ(stored({}), some);
        EXPECT_FALSE(file.isUnsaved);
    });
}

} // namespace
} // namespace rollcall
