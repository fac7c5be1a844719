// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/summary/ActivityStates.h"
#include "unit/products/GitLabTest.h"

using namespace rollcall;
using namespace rollcall::test;
using namespace rollcall::test::gitlab;

TEST_F(GitLabTest, FailedRequestsOfUsersCountAndThoseOfMonitorsDoNot)
{
    const auto after = [this](int seconds, int good, int failed, int monitors) {
        const QString text = uR"(http_requests_total{feature_category="wiki",method="get",status="200"} %1
http_requests_total{feature_category="not_owned",method="get",status="500"} %3
http_requests_total{feature_category="unknown",method="get",status="undefined"} %2
http_requests_total{feature_category="wiki",method="post",status="500"} %2
http_health_requests_total{method="get",status="503"} %3
)"_s.arg(good)
                                 .arg(failed)
                                 .arg(monitors);
        bench.replies[u"/-/metrics"_s] = FakeHttp::answer(200, text.toUtf8());
        return bench.round(seconds).findings().join(u';').section(u' ', 0, 2);
    };
    EXPECT_EQ(after(0, 9000, 0, 0), QString());
    EXPECT_EQ(after(15, 9100, 0, 500), QString());
    EXPECT_EQ(after(30, 9110, 80, 500), u"critical errors.high gl1"_s);
    after(45, 9400, 80, 500);
    EXPECT_EQ(after(60, 9700, 80, 500), QString());
}

TEST_F(GitLabTest, PollsLoginFormsAndAuthorisedClonesHideNoFailures)
{
    struct Case
    {
        QString activity, category, neighbour;
    };
    for (const Case &each :
         {Case{u"pipelines"_s, u"continuous_integration"_s, uR"(method="post",status="204")"_s},
          Case{u"sign-in"_s, u"system_access"_s, uR"(method="get",status="200")"_s},
          Case{u"sign-in"_s, u"system_access"_s, uR"(method="post",status="200")"_s},
          Case{u"repositories"_s, u"source_code_management"_s, uR"(method="post",status="200")"_s}}) {
        VendorBench site(OneNode);
        makeWell(site);
        QStringList levels;
        for (int round = 1; round <= 12; ++round) {
            const QString text = uR"(http_requests_total{feature_category="%1",%2} %3
http_requests_total{feature_category="%1",method="post",status="302"} %4
http_requests_total{feature_category="%1",method="post",status="500"} %5
)"_s.arg(each.category, each.neighbour)
                                     .arg(900 * round)
                                     .arg(15 * std::clamp(round - 4, 0, 4))
                                     .arg(15 * std::max(0, round - 8));
            site.replies[u"/-/metrics"_s] = FakeHttp::answer(200, text.toUtf8());
            for (const ActivityState &activity : activitiesOf(*site.round(15 * round).clusterState())) {
                if (round % 4 == 0 && activity.type->id == each.activity)
                    levels << levelName(activity.level);
            }
        }
        EXPECT_EQ(levels.join(u' '), u"unknown ok failing"_s) << each.category.toStdString();
    }
}

TEST(MicroIntegratorRequests, FailedRequestsOfApisAndProxyServicesCount)
{
    VendorBench bench(R"({"schema":1,"name":"esb","product":"wso2-mi",
        "nodes":[{"name":"mi1","url":"http://mi1:9201"}]})");
    for (const QString &path : {u"/healthz"_s, u"/liveness"_s, u"/management"_s})
        bench.replies[path] = VendorBench::recorded(u"wso2-mi/4.2.0"_s + path);
    bench.open = {u":8290"_s, u":8253"_s};
    const auto after = [&bench](int seconds, int requests, int failed, int polls) {
        const QString text =
            uR"(wso2_integration_api_request_count_error_total{service_name="Orders", service_type="api"} %2.0
wso2_integration_proxy_request_count_total{service_name="Billing", service_type="proxy"} %1.0
wso2_integration_api_request_count_total{service_name="Orders", service_type="api"} %1.0
wso2_integration_inbound_endpoint_request_count_error_total{service_name="Files"} %3.0
)"_s.arg(requests)
                .arg(failed)
                .arg(polls);
        bench.replies[u"/metric-service/metrics"_s] = FakeHttp::answer(200, text.toUtf8());
        return bench.round(seconds).findings().join(u';').section(u' ', 0, 2);
    };
    EXPECT_EQ(after(0, 9000, 0, 0), QString());
    EXPECT_EQ(after(15, 9100, 0, 500), QString());
    EXPECT_EQ(after(30, 9200, 100, 500), u"critical errors.high mi1"_s); // 100 of the last 200
    EXPECT_EQ(bench.facts(u"mi1"_s).metrics->value.users,
              (QList<UserRequests>{{u"Billing"_s, 9200, 0}, {u"Orders"_s, 9200, 100}}));
}
