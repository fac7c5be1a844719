// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Faults that only a few attempts show, or only the proxy.
#include "UsedSite.h"

#include <gmock/gmock.h>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::HasSubstr;

namespace rollcall::test {
namespace {

void runUntilFailures(UsedSite &site, int count)
{
    for (int i = 0; i < 3600 && site.users->failures() < count; ++i)
        site.run(1s);
}

std::string openHeadline(const UsedSite &site)
{
    return site.openAlerts().value(0).value(u"problem")[u"headline"].toString().toStdString();
}

TEST(Doubt, AQuietClusterWithoutADatabaseLoginNamesALock)
{
    UsedSite site(UsedSite::Quiet, 1, [](QJsonObject &file) { file.remove(u"database"); });
    site.users->avoided = {u"login"_s, u"upload"_s};
    site.run(3min);
    site.set(u"database-posts-locked"_s, true);
    runUntilFailures(site, 3);
    site.run(1min);
    EXPECT_THAT(openHeadline(site), testing::ContainsRegex("Users cannot (post|read).*queries time out"));
    site.run(5min);
    EXPECT_THAT(site.transcript(), testing::Not(HasSubstr("RESOLVED")));
    std::string told;
    for (const Incident &each : site.storedIncidents())
        told += QJsonDocument(toJson(each.problem)).toJson().toStdString();
    EXPECT_THAT(told, testing::AllOf(HasSubstr("pg_blocking_pids"), HasSubstr("database.login")));
}

TEST(Doubt, OneFailureRunsTheCanary)
{
    UsedSite site(UsedSite::Quiet, 1, UsedSite::withCanary);
    site.users->avoided = {u"login"_s, u"upload"_s, u"read"_s};
    site.set(u"redis-down"_s, true);
    runUntilFailures(site, 1);
    site.users->avoided << u"post"_s;
    site.run(1min);
    EXPECT_THAT(openHeadline(site), HasSubstr("Users cannot post"));
    site.set(u"redis-down"_s, false);
    site.runUntilCalm();
    EXPECT_EQ(openHeadline(site), "");
}

TEST(Doubt, ACheckIsNotOkUntilASuccessButNoAlertIsSent)
{
    UsedSite site(UsedSite::Small, 1, UsedSite::withAccessLog);
    const qint64 before = site.now();
    const QJsonObject healthy = site.check();
    EXPECT_LT(site.now() - before, 1000);
    EXPECT_EQ(healthy[u"impact"][u"level"].toString(), u"none"_s);
    site.users->avoided = {u"upload"_s};
    site.run(1min);
    site.users->avoided.clear();
    site.users->atProxy[u"upload"_s] = 500;
    runUntilFailures(site, 1);
    site.users->avoided = {u"upload"_s};
    EXPECT_EQ(site.check().value(u"state").toString(), u"warning"_s);
    site.run(1min);
    site.users->avoided.clear();
    site.users->atProxy.clear();
    EXPECT_EQ(site.check().value(u"state").toString(), u"ok"_s); // it waits for the next upload
    EXPECT_TRUE(site.alerts.isEmpty());
}

TEST(Doubt, AChangedSiteUrlShowsWithinAMinute)
{
    UsedSite site(UsedSite::Small);
    ASSERT_TRUE(site.cluster.changeSetting(u"ServiceSettings.SiteURL"_s, u"https://other.example.com"_s).ok());
    ASSERT_TRUE(site.cluster.perform(DemoCluster::NodeTask::Reload, u"node1"_s).ok());
    site.run(1min);
    EXPECT_EQ(site.openAlerts().value(0).value(u"problem")[u"code"].toString(), u"proxy.origin_refused"_s);
}

TEST(Doubt, ACheckKeepsReadingTheCounters)
{
    UsedSite site(UsedSite::Busy);
    site.stopWatch();
    site.set(u"requests-fail"_s, true);
    EXPECT_EQ(site.check().value(u"state").toString(), u"critical"_s);
}

TEST(Doubt, TheCanaryDoesNotHideWhatOnlyTheProxyRefuses)
{
    UsedSite site(UsedSite::Small, 1, [](QJsonObject &file) {
        UsedSite::withAccessLog(file);
        UsedSite::withCanary(file);
    });
    site.users->atProxy = {{u"read"_s, 403}, {u"post"_s, 403}};
    site.run(150s);
    EXPECT_EQ(site.check().value(u"impact")[u"level"].toString(), u"outage"_s);
    site.users->atProxy.clear();
    site.runUntilCalm();
    const QJsonObject summary = site.summary();
    EXPECT_EQ(summary[u"basis"].toString(), u"users"_s);
    EXPECT_NEAR(summary[u"outageSeconds"].toDouble(), 150, 15);
    ASSERT_EQ(site.incidents().size(), 1);
    EXPECT_NEAR(site.incidents()[0][u"failedRequests"].toInt(), double(site.users->failures()), 5);
}

} // namespace
} // namespace rollcall::test
