// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/Comparison.h"
#include "health/model/ClusterState.h"
#include "health/wording/summary/Doubts.h"
#include "support/LoggedSite.h"
#include "watch/DoubtLooks.h"

#include <QJsonDocument>
#include <gtest/gtest.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

/// Six clients, who each did everything a while ago.
class AccessJudge : public testing::Test, protected LoggedSite
{
protected:
    AccessJudge()
    {
        for (int i = 0; i < 60; ++i) {
            for (const char *line : {Read, Post, Login, Upload})
                request(i % 6, line, 200);
            read();
        }
    }

    /// With one attempt in each reading, by so many clients in turn. 0: no alarm comes.
    int failuresUntilAlarm(const char *line, int status, int clients, int firstClient = 0)
    {
        for (int i = 0; i < 40; ++i) {
            request(firstClient + i % clients, line, status);
            if (!read().empty())
                return i + 1;
        }
        return 0;
    }
};

TEST_F(AccessJudge, ThreeServerErrorsAreAFaultThatOnlyASuccessEnds)
{
    EXPECT_EQ(failuresUntilAlarm(Post, 500, 1), 3);
    while (now < 3h) {
        request(1, Read, 200);
        ASSERT_EQ(read(), "post");
    }
    request(1, Post, 201);
    EXPECT_EQ(read(), "");
}

TEST_F(AccessJudge, RequestsThatHangCount)
{
    EXPECT_EQ(failuresUntilAlarm(Read, 499, 2), 4);
}

TEST_F(AccessJudge, RefusalsNeedSeveralClients)
{
    EXPECT_EQ(failuresUntilAlarm(Upload, 413, 1), 0);
    EXPECT_EQ(failuresUntilAlarm(Post, 403, 3), 4);
}

TEST_F(AccessJudge, RefusalsOfOneClientCountAfterAChange)
{
    const TimePoint changedAt(now);
    for (int i = 0; i < 3; ++i) {
        request(1, Upload, 403);
        EXPECT_EQ(read(), "");
    }
    judgeStreaks(ledger.ways(), changedAt);
    EXPECT_EQ(read(), "upload");
}

TEST_F(AccessJudge, OnlyThoseWhoUsedToSucceedShowThatLoginsFail)
{
    EXPECT_EQ(failuresUntilAlarm(Login, 401, 20, 100), 0);
    EXPECT_EQ(failuresUntilAlarm(Login, 401, 6), 5);
}

TEST_F(AccessJudge, OneUserWhoCannotLogInCountsAfterAChange)
{
    const TimePoint changedAt(now);
    EXPECT_EQ(failuresUntilAlarm(Login, 401, 1), 0);
    judgeStreaks(ledger.ways(), changedAt);
    EXPECT_EQ(read(), "login");
}

TEST_F(AccessJudge, ServerErrorsAtTheLoginCountUnlessOneStrangerGetsThem)
{
    for (int i = 0; i < 5; ++i) {
        request(100, Login, 500);
        EXPECT_EQ(read(), "");
    }
    EXPECT_EQ(failuresUntilAlarm(Login, 500, 9, 101), 1);
}

TEST_F(AccessJudge, OneUsersMistakesLeaveACheckOk)
{
    for (const int client : {1, 1, 2}) {
        EXPECT_TRUE(doubtsOfCheck(ledger.readings().ways, TimePoint(now)).empty());
        request(client, Upload, 413);
        read();
    }
    EXPECT_EQ(doubtsOfCheck(ledger.readings().ways, TimePoint(now)).size(), 1U);
}

TEST_F(AccessJudge, ACheckIsNotOkOnceEverySessionIsRefused)
{
    for (int i = 0; i < 6; ++i) {
        request(i, Post, 401);
        read();
    }
    EXPECT_EQ(doubtsOfCheck(ledger.readings().ways, TimePoint(now)).size(), 1U);
}

TEST_F(AccessJudge, ALinkToADeletedPostIsNoFault)
{
    EXPECT_EQ(failuresUntilAlarm("GET /api/v4/posts/gone", 404, 6), 0);
}

TEST_F(AccessJudge, KeepsOnlyCounts)
{
    request(1, "GET /api/v4/channels/private-id/posts", 403);
    EXPECT_EQ(
        QJsonDocument(tally.take()).toJson(QJsonDocument::Compact).toStdString(),
        R"({"rounds":[{"from":900000,"to":900000,"ways":[["read/getPostsForChannel",0,0,0,1,0,0,0,0,1,0,403,1,1,0.167]]}]})");
}

TEST_F(AccessJudge, LooksComeAtOnceAndAreBounded)
{
    DoubtLooks looks;
    ClusterState state;
    state.file = std::make_shared<ClusterFile>();
    state.isFirstSweep = false;
    const auto looksAfter = [&](int status) {
        request(1, Read, 200);
        request(1, Post, status);
        read();
        state.at = TimePoint(now);
        state.activities = std::make_shared<ActivityReadings>(ActivityReadings{ledger.readings().ways, state.at});
        return looks.takeTurn(state) ? 1 : 0;
    };
    EXPECT_EQ(looksAfter(201), 0);
    EXPECT_EQ(looksAfter(403), 1);
    int count = 0;
    for (const Milliseconds end = now + 2h; now < end;)
        count += looksAfter(403);
    EXPECT_GE(count, 12);
    EXPECT_LE(count, 5 + 12);
}

TEST_F(AccessJudge, SomeClientsThatAreAlwaysRefusedRaiseADoubt)
{
    const auto doubtsWhileRefusing = [this](int clients) {
        for (int i = 0; i < 48; ++i) {
            request(i % 6, Read, i % 6 < clients ? 403 : 200);
            if (i % 6 == 5)
                read();
        }
        const WitnessReadings readings = ledger.readings();
        return std::ranges::any_of(doubtsIn(readings.ways, TimePoint(now)), [](const ActivityDoubt &each) {
            return each.reading->way->activity->id == u"read";
        });
    };
    EXPECT_FALSE(doubtsWhileRefusing(1));
    EXPECT_TRUE(doubtsWhileRefusing(2));
}

TEST_F(AccessJudge, ASoakIsHeldIfAThirdOfUploadsAreRefusedButNotForOneUser)
{
    const auto stateNow = [this] {
        ClusterState state;
        state.file = std::make_shared<ClusterFile>();
        state.at = TimePoint(now);
        state.activities =
            std::make_shared<ActivityReadings>(ActivityReadings{.ways = {}, .at = state.at, .log = ledger.readings()});
        return state;
    };
    const QJsonObject before = soak::figuresBefore(stateNow());
    const auto soakWith = [&](int refusedClients) {
        soak::Comparison comparison(before, 5min);
        for (int i = 0; i < 27; ++i) {
            request(i % 6, Upload, i % 6 < refusedClients ? 413 : 201);
            if (i % 3 == 2)
                read();
            comparison.observe(stateNow(), {{u"a"_s}, {u"b"_s, u"c"_s}}, {});
        }
        EXPECT_EQ(comparison.rows().size(), 4U);
        return comparison.regression();
    };
    EXPECT_FALSE(soakWith(0));
    EXPECT_FALSE(soakWith(1));
    const EvidencePtr hold = soakWith(2);
    EXPECT_EQ(*hold->subject.activity, u"upload"_s);
    EXPECT_EQ(*hold->work.refusals, 10);
}

TEST(AccessRoutes, TellTheActivity)
{
    const AccessRoutes routes;
    const auto activityOf = [&routes](QByteArrayView method, QByteArrayView path) {
        const AccessRoutes::Route *route = routes.find(method, path);
        return route ? activityWays()[std::size_t(route->way)].activity->id.toStdString() : "";
    };
    EXPECT_EQ(activityOf("POST", "/api/v4/posts"), "post");
    EXPECT_EQ(activityOf("POST", "/api/v4/posts/search"), "search");
    EXPECT_EQ(activityOf("DELETE", "/api/v4/posts/a"), "");
    EXPECT_EQ(activityOf("GET", "/group/subgroup/project/-/issues"), "issues");
    EXPECT_EQ(activityOf("GET", "/group/project/-/issues/12"), "issues");
    EXPECT_EQ(activityOf("POST", "/api/v4/jobs/request"), "pipelines");
    EXPECT_EQ(activityOf("GET", "/api/v4/jobs/type/ldap_sync"), "") << "Mattermost's own jobs";
    EXPECT_EQ(activityOf("GET", ""), "");
}

TEST(AccessLogOfErrors, GivesNoShareAndEndsWithItsRun)
{
    LoggedSite site;
    const auto tell = [&site](AccessFact::Status status) {
        site.now += 15s;
        return site.ledger.add({status, {}, true, site.now.count(), site.tally.take()}, TimePoint(site.now), 2);
    };
    for (int i = 0; i < 60; ++i) {
        site.request(i % 6, site.Post, 502);
        if (i % 20 == 19)
            tell(AccessFact::Status::Read);
    }
    const WayReading reading = site.ledger.ways().begin()->second.reading();
    EXPECT_TRUE(reading.failing.isProven && reading.hasOnlyErrors);
    EXPECT_TRUE(tell(AccessFact::Status::Off));
    EXPECT_TRUE(site.ledger.ways().empty());
}

TEST(AccessLogOfGitLab, CountsRunnersAndGraphQl)
{
    ClusterFile file;
    file.product = u"gitlab"_s;
    LoggedSite site{.tally = AccessTally(file), .ledger = {}};
    const auto after = [&site](const char *line, int status) {
        for (int i = 0; i < 12; ++i) {
            site.request(i % 3, line, status);
            site.request(9, "GET /a/b/-/pipelines/7", 200);
            site.request(9, "GET /a/b/-/issues/7", 200);
            site.read();
        }
        return site.read();
    };
    constexpr auto Poll = "POST /api/v4/jobs/request";
    EXPECT_EQ(after(Poll, 403), "");
    EXPECT_EQ(after(Poll, 500), "pipelines");
    EXPECT_EQ(after(Poll, 204), "pipelines") << "a poll that gets no job is no success";
    EXPECT_EQ(after("PATCH /api/v4/jobs/7/trace", 202), "");
    EXPECT_EQ(after("POST /api/graphql", 422), "");
    EXPECT_EQ(after("POST /api/graphql", 500), "issues");
    EXPECT_EQ(after("POST /api/graphql", 200), "");
    for (const int status : {500, 302}) {
        for (int i = 0; i < 12; ++i) {
            site.request(9, "GET /a/b/-/wikis/home", status);
            site.read();
        }
        EXPECT_EQ(site.read(), status == 500 ? "other-gitlab" : "");
    }
}

TEST(OtherRoutes, CountForEveryProduct)
{
    for (const auto &[product, id] :
         {std::pair(u"portus"_s, "other-portus"), {u"wso2-apim"_s, "other-apim"}, {u"wso2-mi"_s, "other-mi"}}) {
        ClusterFile file;
        file.product = product;
        LoggedSite site{.tally = AccessTally(file), .ledger = {}};
        for (int i = 0; i < 10; ++i) {
            site.request(1, "GET /shop/orders", 500);
            site.read();
        }
        EXPECT_EQ(site.read(), id);
    }
}

TEST(OtherRoutes, AreNotDatedByAnEarlierError)
{
    for (const auto &[pause, status] : {std::pair(30s, 502), {300s, 200}}) {
        LoggedSite site;
        site.now = 1h;
        site.request(1, LoggedSite::Read, 200);
        site.request(1, "POST /api/v4/reactions", 502);
        site.request(1, LoggedSite::Read, status);
        site.read();
        const Milliseconds began = site.now += pause;
        for (; site.now <= began + 40s; site.now += 5s)
            site.request(1, "POST /api/v4/reactions", 500);
        EXPECT_EQ(AccessRound::allIn(site.tally.take()).at(status == 502 ? 1 : 0).failedFrom, began.count());
    }
}

TEST(OtherRoutes, OnlyServerErrorsThatLastOnOneRouteAreAFault)
{
    LoggedSite site;
    const auto round = [&site](int client, int status, int ofOthers = 200) {
        for (int i = 0; i < 3; ++i) {
            site.request(1, LoggedSite::Read, 200);
            site.request(1, "GET /api/v4/users/me/preferences", ofOthers);
            site.request(client, "POST /api/v4/reactions", status);
        }
        return site.read();
    };
    for (int i = 0; i < 10; ++i)
        EXPECT_EQ(round(1, i % 2 == 0 ? 500 : 200), "") << "they come and go";
    for (int i = 0; i < 10; ++i)
        EXPECT_EQ(round(2, 500), "") << "a stranger";
    for (int i = 0; i < 4; ++i)
        round(1, 500);
    EXPECT_EQ(round(1, 500), "other-requests");
    EXPECT_EQ(round(1, 200), "");
}

} // namespace
} // namespace rollcall::test
