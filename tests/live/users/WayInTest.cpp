// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Faults between users and the nodes, and on this computer's own way, which the nodes do not report.
#include "UsedSite.h"

#include <gmock/gmock.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;
using testing::Not;

namespace rollcall::test {
namespace {

std::string headlinesOf(const UsedSite &site)
{
    QStringList all;
    for (const QJsonObject &alert : site.openAlerts())
        all << alert[u"problem"][u"headline"].toString();
    return all.join(u" | "_s).toStdString();
}

/// A cluster on the loopback network can always be reached. These addresses lead there too.
void withoutLoopback(QJsonObject &file)
{
    QJsonArray nodes;
    for (const QJsonValue each : file.value(u"nodes").toArray()) {
        QUrl url(each[u"url"].toString());
        const QString address = url.authority();
        url.setHost(each[u"name"].toString() + u".example"_s);
        nodes << QJsonObject{{u"name"_s, each[u"name"]},
                             {u"url"_s, url.toString()},
                             {u"connectTo"_s, address},
                             {u"gossip"_s, false},
                             {u"metrics"_s, false}};
    }
    file[u"nodes"] = nodes;
    file[u"publicUrl"] = file.value(u"publicUrl").toString().replace(u"127.0.0.1"_s, u"0.0.0.0"_s);
    for (const QStringView key : {u"database", u"token", u"canary"})
        file.remove(key);
}

TEST(WayIn, AWebAppThatDoesNotLoadIsNoticedWithoutAnyUserOrCanary)
{
    for (const int status : {403, 404, 500}) {
        UsedSite site(UsedSite::Quiet);
        site.intercept = [status](const HttpRequest &request) {
            return request.url.path() == u"/login"
                       ? FakeHttp::answer(status, status == 403 ? "403 Forbidden\n" : "gone", "X-Version-Id: 1\r\n")
                       : UsedSite::Answer();
        };
        site.run(100s);
        ASSERT_EQ(site.openAlerts().size(), 1);
        EXPECT_THAT(headlinesOf(site), HasSubstr("The web app does not load"));
        EXPECT_EQ(site.check()[u"state"].toString(), u"critical"_s);
        site.intercept = {};
        site.runUntilCalm();
        EXPECT_EQ(site.incidents().size(), 1);
        EXPECT_GT(site.summary()[u"degradedSeconds"].toDouble(), 30);
    }
}

TEST(WayIn, AServerWithoutItsWebAppOrBehindASignOnIsNoFault)
{
    for (const auto &reply : {FakeHttp::answer(404, "404 page not found\n", "Content-Type: text/plain\r\n"),
                              FakeHttp::answer(302, {}, "Location: https://sso.example.com/\r\n"),
                              FakeHttp::answer(401, "<html>Sign in</html>", "Content-Type: text/html\r\n")}) {
        UsedSite site(UsedSite::Quiet);
        site.intercept = [&reply](const HttpRequest &request) {
            return request.url.path() == u"/login" ? reply : UsedSite::Answer();
        };
        site.run(3min);
        EXPECT_EQ(site.alerts.size(), 0);
    }
}

TEST(WayIn, APageThatOnlyTheProxyLacksIsAFaultIfItLoadedBefore)
{
    UsedSite site(UsedSite::Quiet);
    site.intercept = [&site](const HttpRequest &request) {
        return site.isToProxy(request) && request.url.path() == u"/login"
                   ? FakeHttp::answer(404, "<html>Not Found</html>", "Content-Type: text/html\r\n")
                   : UsedSite::Answer();
    };
    site.run(100s);
    EXPECT_THAT(headlinesOf(site), HasSubstr("the login page gives HTTP 404 on the proxy"));
    EXPECT_EQ(site.check()[u"state"].toString(), u"ok"_s) << "it may be hidden on purpose";
}

TEST(WayIn, ReadingAndPostingFailWhileTheServiceIsAwayThoughNobodyTries)
{
    UsedSite site(UsedSite::Small);
    site.users->avoided = {u"read"_s, u"post"_s, u"login"_s, u"upload"_s};
    site.set(u"node-crash:all"_s, true);
    QStringList failing;
    for (const QJsonValue row : site.check().value(u"impact")[u"activities"].toArray()) {
        EXPECT_NE(row[u"state"], "ok"_L1);
        if (row[u"state"] == "failing"_L1)
            failing << row[u"id"].toString();
    }
    EXPECT_EQ(failing.join(u' ').toStdString(), "read post");
}

TEST(WayIn, ARejectedCertificateIsAnOutageOnlyIfUsersStop)
{
    for (const bool doUsersStop : {true, false}) {
        UsedSite site(UsedSite::Small, 1, UsedSite::withAccessLog);
        site.intercept = [&site](const HttpRequest &request) {
            return site.isToProxy(request) ? FakeHttp::failure(NetFailure::TlsUntrusted) : UsedSite::Answer();
        };
        site.users->areLockedOut = doUsersStop;
        site.run(150s);
        site.intercept = {};
        site.users->areLockedOut = false;
        site.runUntilCalm();
        EXPECT_NEAR(site.summary()[u"outageSeconds"].toDouble(), doUsersStop ? 150 : 0, doUsersStop ? 15 : 0);
    }
}

TEST(WayIn, ThisComputersLostNetworkIsNoOutageAlsoWhenItsRoutesReturnApart)
{
    for (const bool isProxyFirst : {true, false}) {
        UsedSite site(UsedSite::Quiet, 1, withoutLoopback);
        site.intercept = [](const HttpRequest &) { return FakeHttp::failure(NetFailure::NoRoute); };
        site.run(2min);
        EXPECT_THAT(site.metrics().toStdString(), HasSubstr("self.offline"));
        bool hasPassed = false;
        site.intercept = [&](const HttpRequest &request) {
            const bool passes = site.isToProxy(request) == isProxyFirst;
            hasPassed = hasPassed || passes;
            return passes ? UsedSite::Answer() : FakeHttp::failure(NetFailure::NoRoute);
        };
        for (int i = 0; i < 1000 && !hasPassed; ++i)
            site.run(100ms);
        site.run(1s);
        site.intercept = {};
        site.run(2min);
        EXPECT_THAT(site.transcript(), Not(HasSubstr("CRITICAL")));
        EXPECT_EQ(site.incidents().size(), 1);
        EXPECT_EQ(site.summary()[u"outageSeconds"].toDouble(), 0);
    }
}

TEST(WayIn, LosingOnlyTheRoutesToTheNodesPagesNobody)
{
    for (int delay = 0; delay < 15; delay += 5) {
        UsedSite site(UsedSite::Quiet);
        site.run(std::chrono::seconds(delay));
        site.intercept = [&site](const HttpRequest &request) {
            return site.isToProxy(request) ? UsedSite::Answer() : FakeHttp::failure(NetFailure::NoRoute);
        };
        site.run(2min);
        site.intercept = {};
        site.run(3min);
        EXPECT_EQ(site.alerts.size(), 0);
        EXPECT_EQ(site.summary()[u"outageSeconds"].toDouble(), 0);
    }
}

TEST(WayIn, TheCanaryShowsSlowPostsWhereNothingTimesThoseOfUsers)
{
    UsedSite site(UsedSite::Small, 1, UsedSite::withCanary);
    site.delayOf = [](const HttpRequest &request) { return request.url.path() == u"/api/v4/posts" ? 4s : 0s; };
    const QJsonObject report = site.check();
    EXPECT_EQ(report[u"problems"].toArray().size(), 1) << QJsonDocument(report).toJson().toStdString();
    EXPECT_THAT(report[u"headline"].toString().toStdString(), HasSubstr("Posting is slow"));
    site.run(12min);
    EXPECT_THAT(headlinesOf(site), testing::MatchesRegex("Posting is slow[^|]*"));
    site.delayOf = {};
    site.runUntilCalm();
    EXPECT_EQ(headlinesOf(site), "");
}

} // namespace
} // namespace rollcall::test
