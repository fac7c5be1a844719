// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// This computer's clock is set while all nodes are down.
#include "UsedSite.h"

#include <QRegularExpression>
#include <gmock/gmock.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

/// By how many seconds it is set ahead.
class ClockJump : public testing::TestWithParam<int>
{};

TEST_P(ClockJump, LeavesTheLengthOfAnOutage)
{
    UsedSite site(UsedSite::Busy, 1, [](QJsonObject &file) { file[u"interval"] = u"3s"_s; });
    site.set(u"node-crash:all"_s, true);
    site.run(20s);
    site.clock.setBack(std::chrono::seconds(-GetParam()));
    site.run(20s);
    site.set(u"node-crash:all"_s, false);
    site.runUntilCalm();

    constexpr int Length = 50; // until the nodes have started and the proxy uses them again
    ASSERT_FALSE(site.alerts.isEmpty());
    EXPECT_NEAR(site.alerts.last()[u"durationSeconds"].toInt(), Length, 5);
    EXPECT_EQ(site.alerts.size(), 2);
    const QList<QJsonObject> incidents = site.incidents();
    ASSERT_EQ(incidents.size(), 1);
    EXPECT_NEAR(incidents[0][u"watchedSeconds"].toInt(), Length, 5);
    EXPECT_NEAR(incidents[0][u"affectedSeconds"].toInt(), Length, 5);
    EXPECT_LT(timeIn(incidents[0][u"closedAt"]), site.now());
    const QJsonObject summary = site.summary();
    EXPECT_NEAR(summary[u"outageSeconds"].toDouble(), Length, 5);
    EXPECT_LT(summary[u"unknownSeconds"].toDouble(), 8);
    const QString listed = site.page().section(u"Recent incidents"_s, 1).section(u"Last 30 days"_s, 0, 0);
    EXPECT_EQ(listed.count(u"Outage"_s), 1) << listed.toStdString();
    EXPECT_NEAR(QRegularExpression(uR"((\d+)\Ws\|)"_s).match(listed).captured(1).toInt(), Length, 5)
        << listed.toStdString();
}

INSTANTIATE_TEST_SUITE_P(By, ClockJump, testing::Values(-3600, -10, 0, 10, 3600));

TEST(Suspending, IsNoClockJump)
{
    UsedSite site(UsedSite::Busy);
    const qint64 began = site.now();
    site.set(u"node-crash:all"_s, true);
    site.run(1min);
    site.clock.sleep(1h);
    site.run(1min);
    site.set(u"node-crash:all"_s, false);
    site.runUntilCalm();
    EXPECT_NEAR(double(timeIn(site.incidents().at(0)[u"openedAt"])), double(began), 20'000);
}

} // namespace
} // namespace rollcall::test
