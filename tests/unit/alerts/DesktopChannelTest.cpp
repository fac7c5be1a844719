// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "AlertedSite.h"

#include <random>

namespace rollcall::test {
namespace {

class Desktop : public testing::Test
{
protected:
    using Kind = Notice::Kind;
    using Urgency = Notice::Urgency;

    Desktop() { site.run(1min); }

    /// The notice has been shown, and is taken off the list.
    Notice breakDown(int node)
    {
        site.down.insert(node);
        site.run(1min);
        EXPECT_EQ(shown.size(), 1U);
        return std::exchange(shown, {}).at(0);
    }
    void mend()
    {
        site.down.clear();
        site.odd = 0;
        site.run(2min);
    }
    void setQuiet(std::chrono::seconds length, bool isTotal = false)
    {
        const QTime now = site.clock().utc().toLocalTime().time();
        site.desktop().setOptions({.quiet = {true, now, now.addSecs(int(length.count())), isTotal}});
    }
    void acknowledge(qint64 id, const QDateTime &until = {})
    {
        site.incidents().acknowledge(id, Acknowledgement{u"ada"_s, u"known"_s, site.clock().utc(), until});
    }

    AlertedSite site{3};
    std::vector<Notice> &shown = site.notices.shown;
    QStringList &withdrawn = site.notices.withdrawn;
};

TEST_F(Desktop, AProblemIsOneNoticeAndItsEndTakesItsPlace)
{
    const Notice down = breakDown(3);
    EXPECT_EQ(down.title, u"production: app3 is down: connection refused, twice in 15 s"_s);
    EXPECT_TRUE(down.body.contains(u"\napp3$ systemctl show mattermost")) << down.body.toStdString();
    EXPECT_TRUE(down.body.endsWith(u" · 1 of 3 nodes")) << down.body.toStdString();
    EXPECT_EQ(std::pair(down.kind, down.urgency), std::pair(Kind::New, Urgency::Critical));
    EXPECT_EQ(down.incidents, QList<qint64>{1});
    mend();
    site.run(1h);
    ASSERT_EQ(shown.size(), 1U) << "and no reminder";
    EXPECT_TRUE(shown[0].title.startsWith(u"production: app3 is back after ")) << shown[0].title.toStdString();
    EXPECT_TRUE(shown[0].body.endsWith(u"\nAll 3 nodes are healthy on 10.11.2.")) << shown[0].body.toStdString();
    EXPECT_EQ(std::tuple(shown[0].group, shown[0].kind, shown[0].urgency),
              std::tuple(down.group, Kind::Ended, Urgency::Low));
    EXPECT_TRUE(shown[0].incidents.isEmpty());
}

TEST_F(Desktop, UnrelatedProblemsGetANoticeEach)
{
    site.down = {3};
    site.isTokenRevoked = true;
    site.run(2min);
    ASSERT_EQ(shown.size(), 2U);
    EXPECT_NE(shown[0].group, shown[1].group);
    EXPECT_NE(shown[0].title, shown[1].title);
    EXPECT_EQ(site.desktop().unacknowledged().size(), 2);
}

TEST_F(Desktop, AndAWebhookGetTheSameOpeningsAndEnds)
{
    for (unsigned seed = 0; seed < 6; ++seed) {
        std::mt19937 random(seed);
        AlertedSite both(5);
        both.desktop().setOptions({.firstReminder = 0ms});
        for (int change = 0; change < 20; ++change) {
            const int node = 1 + int(random() % 5);
            if (random() % 3 == 0)
                both.odd = both.odd ? 0 : node;
            else if (both.down.erase(node) == 0)
                both.down.insert(node);
            both.run(15s * std::array{1, 2, 4, 12}.at(random() % 4));
        }
        QStringList sent, noticed;
        for (const QJsonObject &alert : std::as_const(both.got)) {
            if (alert[u"event"] != "changed"_L1)
                sent << alert[u"event"].toString() + u" 0/"_s + alert[u"problem"][u"id"].toString();
        }
        for (const Notice &notice : both.notices.shown) {
            if (notice.kind == Kind::New || notice.kind == Kind::Ended)
                noticed << (notice.kind == Kind::New ? u"opened "_s : u"resolved "_s) + notice.group;
        }
        EXPECT_FALSE(sent.isEmpty());
        EXPECT_EQ(noticed, sent) << "seed " << seed;
    }
}

TEST_F(Desktop, ManyAtOnceAreOneList)
{
    AlertedSite large(8);
    large.run(1min);
    const QTime now = large.clock().utc().toLocalTime().time();
    large.desktop().setOptions({.quiet = {true, now, now.addSecs(1800), true}, .firstReminder = 0ms});
    for (int node = 1; node <= 7; ++node) {
        large.down.insert(node);
        large.run(3min);
    }
    large.run(10min);
    ASSERT_EQ(large.notices.shown.size(), 1U);
    const Notice list = large.notices.shown[0];
    EXPECT_EQ(list.incidents.size(), 7);
    EXPECT_EQ(list.urgency, Urgency::Critical);
    EXPECT_EQ(list.body.count(u'\n'), 5);
    EXPECT_TRUE(list.body.endsWith(u"\nand 2 more")) << list.body.toStdString();
}

TEST_F(Desktop, AnEndWithoutProofIsNoRecovery)
{
    site.odd = 2;
    site.run(3min);
    ASSERT_EQ(shown.size(), 1U);
    site.isTokenRevoked = true;
    site.run(5min);
    const auto end = std::ranges::find(shown, Kind::Ended, &Notice::kind);
    ASSERT_NE(end, shown.end());
    EXPECT_EQ(end->title, u"production: no longer checked, so this may not be over"_s);
}

TEST_F(Desktop, AnIncidentThatGetsAnotherIdKeepsItsNotice)
{
    const Notice down = breakDown(3);
    Incident stored = site.incidents().open().at(0);
    stored.id = 7;
    site.incidents().align({stored}, 8);
    site.run(15s);
    ASSERT_EQ(shown.size(), 1U);
    EXPECT_EQ(std::tuple(shown[0].group, shown[0].kind, shown[0].incidents),
              std::tuple(down.group, Kind::Update, QList<qint64>{7}));
}

TEST_F(Desktop, WhatComesAndGoesIsSaidOnce)
{
    for (int time = 0; time < 10; ++time) {
        site.down = {3};
        site.run(45s);
        site.down.clear();
        site.run(30s);
    }
    ASSERT_EQ(shown.size(), 2U);
    EXPECT_TRUE(shown[1].title.startsWith(u"production: Comes and goes: app3 ")) << shown[1].title.toStdString();
    EXPECT_EQ(shown[1].group, shown[0].group);
}

TEST_F(Desktop, RemindersComeEachTwiceAsLateAsTheLast)
{
    const Notice down = breakDown(1);
    for (const std::size_t count : {0U, 1U, 2U}) {
        site.run(30min * (1 << count) - 2min);
        EXPECT_EQ(shown.size(), count);
        site.run(2min);
        ASSERT_EQ(shown.size(), count + 1);
        EXPECT_EQ(std::tuple(shown.back().title, shown.back().group, shown.back().kind),
                  std::tuple(QString(u"Still "_s + down.title), down.group, Kind::Again));
    }
    site.clock().advance(4h + 8h + 16h + 24h + 24h + 10min);
    EXPECT_EQ(shown.size(), 8U) << "but at least once a day";
    site.desktop().setOptions({.firstReminder = 0ms});
    site.clock().advance(25h);
    EXPECT_EQ(shown.size(), 8U);
}

TEST_F(Desktop, WhatIsAcknowledgedGoesAndReturnsWhenThatEnds)
{
    const Notice down = breakDown(1);
    EXPECT_EQ(site.desktop().unacknowledged(), down.incidents);
    acknowledge(down.incidents.at(0), site.clock().utc().addSecs(3600));
    site.run(59min);
    EXPECT_EQ(withdrawn, QStringList{down.group});
    EXPECT_TRUE(site.desktop().unacknowledged().isEmpty());
    EXPECT_TRUE(shown.empty());
    site.run(2min);
    ASSERT_EQ(shown.size(), 1U);
    EXPECT_EQ(shown[0].kind, Kind::Again);
    acknowledge(down.incidents.at(0));
    mend();
    ASSERT_EQ(shown.size(), 2U);
    EXPECT_EQ(shown[1].kind, Kind::Ended);
}

TEST_F(Desktop, MaintenanceIsNotToldUntilItEnds)
{
    MaintenanceWindow window;
    window.from = site.clock().utc();
    window.to = window.from.addSecs(600);
    site.incidents().setMaintenance({window});
    site.down = {1};
    site.run(9min);
    EXPECT_TRUE(shown.empty());
    site.run(4min);
    EXPECT_EQ(shown.size(), 1U);
}

TEST_F(Desktop, WhatOutlastsAMaintenanceReturnsWithoutAReminder)
{
    site.desktop().setOptions({.firstReminder = 0ms});
    const Notice down = breakDown(1);
    MaintenanceWindow window;
    window.from = site.clock().utc();
    window.to = window.from.addSecs(600);
    site.incidents().setMaintenance({window});
    site.run(9min);
    EXPECT_TRUE(withdrawn.contains(down.group));
    EXPECT_TRUE(shown.empty());
    site.run(4min);
    ASSERT_EQ(shown.size(), 1U);
    EXPECT_EQ(std::pair(shown[0].title, shown[0].kind), std::pair(down.title, Kind::Again));
}

TEST_F(Desktop, ANoticeIsCorrectedInPlaceBeforeAnUpdateIsDue)
{
    AlertedSite large(5);
    large.run(1min);
    large.down = {1};
    large.run(30s);
    large.down.insert(2);
    large.run(45s);
    const std::vector<Notice> &all = large.notices.shown;
    ASSERT_GE(all.size(), 2U);
    EXPECT_EQ(std::pair(all[1].group, all[1].kind), std::pair(all[0].group, Kind::Update));
    EXPECT_TRUE(all[1].title.contains(u"app1 and app2")) << all[1].title.toStdString();
}

TEST_F(Desktop, WhatEndsAfterTheQuietHoursDidNotComeAndGoInThem)
{
    setQuiet(5min);
    site.odd = 2;
    site.run(3min);
    acknowledge(1);
    site.run(10min);
    mend();
    ASSERT_EQ(shown.size(), 1U);
    EXPECT_EQ(shown[0].kind, Kind::Ended);
}

TEST_F(Desktop, QuietHoursLetOnlyTheCriticalPassAndTellTheRestAfterwards)
{
    setQuiet(20min);
    site.odd = 2;
    site.run(3min);
    EXPECT_TRUE(shown.empty());
    EXPECT_TRUE(site.desktop().unacknowledged().isEmpty());
    const Notice down = breakDown(3);
    site.down.clear();
    site.run(10min);
    EXPECT_TRUE(shown.empty());
    EXPECT_EQ(withdrawn, QStringList{down.group});
    site.run(7min);
    ASSERT_EQ(shown.size(), 2U);
    EXPECT_EQ(shown[0].urgency, Urgency::Normal);
    EXPECT_TRUE(shown[0].title.contains(u"app2")) << shown[0].title.toStdString();
    EXPECT_EQ(shown[1].title, u"production: 1 problems came and went during the quiet hours"_s);
    EXPECT_TRUE(shown[1].body.startsWith(u"app3 is down")) << shown[1].body.toStdString();
}

TEST_F(Desktop, InTotalQuietNothingPassesAndASleepDoesNotMoveItsEnd)
{
    setQuiet(9h, true);
    site.down = {1};
    site.run(1h);
    EXPECT_TRUE(shown.empty());
    site.sleep(9h);
    site.clock().advance(1min);
    EXPECT_EQ(shown.size(), 1U);
}

TEST_F(Desktop, SwitchedOffItTakesItsNoticesAlongAndSaysNothing)
{
    const Notice down = breakDown(1);
    site.desktop().setOptions({.isOn = false});
    EXPECT_TRUE(withdrawn.contains(down.group));
    site.run(1h);
    mend();
    site.desktop().setOptions({});
    EXPECT_TRUE(shown.empty());
}

} // namespace
} // namespace rollcall::test
