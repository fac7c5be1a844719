// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/UpgradeData.h"
#include "history/samples/ObservationSamples.h"
#include "history/samples/SampleLines.h"
#include "report/period/PeakLoad.h"
#include "support/PrintTo.h"
#include "support/StateFixtures.h"

#include <gmock/gmock.h>

using namespace Qt::StringLiterals;

namespace rollcall {

namespace {

/// Two days of three nodes with four cores. Each uses half a core, and `peak` from 10:00 to 11:00 on the second day.
/// All restart at 05:30 on the first.
SeriesAnswer loadWith(double peak, qint64 resolution)
{
    SeriesAnswer load;
    for (const QString &node : {u"app1"_s, u"app2"_s, u"app3"_s}) {
        std::vector<RawSample> samples;
        double seconds = 1e6;
        for (qint64 at = 0; at < 2 * DayMs; at += MinuteMs) {
            seconds = at == 330 * MinuteMs ? 0 : seconds;
            samples.push_back({at, seconds});
            seconds += 60 * (at / HourMs == 34 ? peak : 0.5);
        }
        std::vector<SeriesPoint> points = pointsOf(samples);
        markBreaks(points, 0, 0, {}, true);
        load.lines.push_back({{node, figures::Cpu}, Tier::Raw, rolledUp(points, resolution)});
        load.lines.push_back({{node, figures::Cores}, Tier::Raw, {{2 * DayMs, 4, 4, 4}}});
    }
    return load;
}

TEST(SpareCapacity, SpreadsTheBusiestHourOverTheOthers)
{
    for (const qint64 resolution : {MinuteMs, HourMs}) {
        const OutlookLine line = spareCapacity(loadWith(1.6, resolution), 3, {});
        EXPECT_EQ(line.state, State::Ok);
        EXPECT_THAT(line.note.toStdString(),
                    testing::MatchesRegex(
                        "About 60 % of each 4-core node, estimated from the busiest of [0-9]+ hours .2 Jan 10:00.\\."));
    }
    EXPECT_EQ(spareCapacity(loadWith(3, HourMs), {}, {}).text, u"The others lack the CPU for your busiest hour"_s);
    EXPECT_EQ(spareCapacity(loadWith(2.4, HourMs), 3, {}).state, State::Warning);
}

TEST(SpareCapacity, IsUnknownWithoutCoresOrHistory)
{
    SeriesAnswer load = loadWith(1, MinuteMs);
    EXPECT_TRUE(spareCapacity(load, 4, {}).note.contains(u"every node"));
    for (SeriesLine &line : load.lines)
        std::erase_if(line.points, [](const SeriesPoint &point) { return point.at < 2 * DayMs - 5 * MinuteMs; });
    EXPECT_TRUE(spareCapacity(load, 3, {}).note.startsWith(u"Too little"));
    EXPECT_EQ(spareCapacity({}, 1, {}).text, u"There is no other node to take over"_s);
}

TEST(ComingUp, SecurityFixesAreNamedUntilEveryNodeHasThem)
{
    const test::FakeClock clock;
    test::ClusterFixture cluster(u"chat"_s, 2, clock);
    const UpgradeData releases = loadUpgradeData(u"mattermost"_s, {}).value().data;
    cluster.target(0).version = u"10.11.26"_s;
    EXPECT_EQ(missingFixes(*cluster.state(), releases, Wording()).value().upgradeTo, u"10.11.26"_s);
    cluster.target(1).version = u"10.11.26"_s;
    EXPECT_FALSE(missingFixes(*cluster.state(), releases, Wording()));
}

TEST(ComingUp, NamesSupportLicenceAndCertificateInOrder)
{
    const test::FakeClock clock;
    test::ClusterFixture cluster(u"chat"_s, 2, clock);
    Known<LicenseFact> licence;
    licence.value.expiresAt = clock.utc().addDays(40);
    cluster.target(1).facts.license = licence;
    const UpgradeData releases = loadUpgradeData(u"mattermost"_s, {}).value().data;
    const std::vector<OutlookLine> lines = comingUp(*cluster.state(), releases, {});
    ASSERT_EQ(lines.size(), 3U);
    EXPECT_EQ(lines[0].text, u"Support for 10.11 ended on 2026-08-15"_s);
    EXPECT_TRUE(lines[0].isPast);
    EXPECT_FALSE(lines[1].isPast);
    EXPECT_EQ(lines[0].upgradeTo, u"11.7.13"_s);
    EXPECT_EQ(lines[1].text, u"The licence expires on 2026-12-30"_s);
    EXPECT_EQ(lines[2].text, u"The certificate of chat.example.com expires on 2027-01-09"_s);
    EXPECT_EQ(lines[2].note, u"In 50 days"_s);
    cluster.target(0).version = u"5.0.0"_s;
    EXPECT_THAT(comingUp(*cluster.state(), releases, {}).at(0).text.toStdString(),
                testing::StartsWith("Support for 5.0 "));
    cluster.target(0).version = cluster.target(1).version = u"11.7.13"_s;
    EXPECT_EQ(comingUp(*cluster.state(), releases, {}).size(), 2U);
}

} // namespace

} // namespace rollcall
