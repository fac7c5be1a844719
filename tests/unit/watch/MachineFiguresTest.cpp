// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/MachineFigures.h"

#include "base/Utc.h"
#include "support/PrintTo.h"

#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;

struct Machine : testing::Test
{
    /// A machine with 8 GiB, a third of whose CPU is busy. Sizes are in MiB.
    MachineFact at(qint64 minute, qint64 memory, qint64 data, const QByteArray &ofService = "Running\nmemory.max:max\n")
    {
        const auto number = [](qint64 value) { return QByteArray::number(value); };
        const QByteArray output =
            "cpu  " + number(50 + 80 * minute) + " 0 " + number(20 * minute) + ' ' + number(900 + 150 * minute) + ' ' +
            number(50 * minute) + " 0 0 0 7 0\nUptime 86400.52 170000.11\nCores 4\nMemTotal:        8388608 kB\n" +
            "MemAvailable:    " + number(1024 * (8192 - memory)) + " kB\n" +
            "Filesystem     1024-blocks    Used Available Capacity Mounted on\n" +
            "/dev/sda1         10485760 5242880   5242880      50% /\n" + "nas:/srv/chat 102400000 " +
            number(1024 * data) + ' ' + number(1024 * (100'000 - data)) + " 1% /opt/my data\n" + ofService;
        return figures.take(output, QDateTime::fromSecsSinceEpoch(1'800'000'000 + 60 * minute, Utc)).value();
    }

    static constexpr double MiB = 1024 * 1024;
    MachineFigures figures;
};

TEST_F(Machine, HasItsCpuShareFromTheSecondReadingAndShowsItsFullestDisk)
{
    const MachineFact first = at(0, 2048, 10'000);
    EXPECT_FALSE(first.cpuShare);
    EXPECT_EQ(first.cores, 4);
    EXPECT_EQ(first.uptimeSeconds, 86'401);
    EXPECT_EQ(first.memoryUsed, 2048 * MiB);
    EXPECT_EQ(first.memoryLimit, 8192 * MiB);
    EXPECT_EQ(first.disk, u"/"_s);
    const MachineFact second = at(2, 2048, 70'000);
    EXPECT_EQ(second.cpuShare, 0.333);
    EXPECT_EQ(second.disk, u"/opt/my data"_s);
    EXPECT_EQ(second.diskFree, 30'000 * MiB);
    EXPECT_FALSE(figures.take("sh: head: not found\n", QDateTime::currentDateTimeUtc()));
}

TEST_F(Machine, MemoryLastsUntilTheServicesOwnLimit)
{
    MachineFact last;
    for (qint64 minute = 0; minute <= 20; minute += 2)
        last = at(minute, 2048, 0,
                  "Running\nmemory.max:" + QByteArray::number(1000 << 20) + "\nanon " +
                      QByteArray::number((600 + 10 * minute) << 20) + '\n');
    EXPECT_EQ(last.memoryLimit, 1000 * MiB);
    EXPECT_EQ(last.memorySeconds, 1200);
    EXPECT_LT(last.earliestSeconds, 1200);
    EXPECT_GT(last.latestSeconds, 1200);
    EXPECT_EQ(at(22, 2048, 0).memorySeconds, 0);
}

TEST_F(Machine, ADiskIsFillingOnlyAfterAnHourOfGrowthThatFillsItWithinADay)
{
    for (qint64 minute = 0; minute < 180; minute += 2) { // a backup of twenty minutes
        const qint64 written = 1000 * std::clamp<qint64>(minute - 30, 0, 20);
        ASSERT_EQ(at(minute, 2048, 10'000 + written).diskSeconds, 0) << minute;
    }
    figures = {};
    for (qint64 minute = 0; minute < 180; minute += 2)
        ASSERT_EQ(at(minute, 2048, 10'000 + 20 * minute).diskSeconds, 0) << "that takes three days";
    figures = {};
    for (qint64 minute = 0; minute < 60; minute += 2)
        ASSERT_EQ(at(minute, 2048, 10'000 + 200 * minute).diskSeconds, 0);
    const MachineFact filling = at(60, 2048, 22'000);
    EXPECT_EQ(filling.disk, u"/opt/my data"_s) << "although the other one is fuller";
    EXPECT_NEAR(filling.diskSeconds, 390 * 60, 39 * 60);
}

TEST_F(Machine, ADiskThatIsFullOrMissingHasNotRecovered)
{
    for (qint64 minute = 0; minute <= 180; minute += 2)
        ASSERT_EQ(at(minute, 2048, 100'000).diskSeconds, 1) << minute;
    const QByteArray others = "MemTotal: 8388608 kB\n/dev/sda1 10485760 5242880 5242880 50% /\n"
                              "composefs 6000 6000 0 100% /usr\n";
    const MachineFact without = figures.take(others, QDateTime::fromSecsSinceEpoch(1'800'010'920, Utc)).value();
    EXPECT_EQ(without.diskSeconds, 0);
    const QByteArray root = others.first(others.indexOf("composefs"));
    EXPECT_FALSE(figures.take(root, QDateTime::fromSecsSinceEpoch(1'800'011'040, Utc)).value().isDiskFollowed);
    const MachineFact cleared = at(186, 2048, 60'000);
    EXPECT_EQ(cleared.diskSeconds, 0);
    EXPECT_TRUE(cleared.isDiskFollowed);
}

} // namespace
} // namespace rollcall::test
