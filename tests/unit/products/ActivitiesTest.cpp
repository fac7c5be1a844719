// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "diagnosis/ProblemWording.h"
#include "diagnosis/UserImpact.h"
#include "products/mattermost/Mattermost.h"
#include "unit/health/Bench.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

/// Three nodes whose metrics are written as Mattermost writes them. Users read posts all the time.
class Activities : public testing::Test
{
protected:
    struct Load
    {
        QByteArray name; ///< a handler; with the status -1, a counter's or timer's family and labels
        int status;
        double count;
        double seconds = 0.03;
        int node = 0; ///< 0: each
    };
    using Loads = std::vector<Load>;

    static Load query(const QByteArray &method, double count, double seconds)
    {
        return {"db_store_time_#{method=\"" + method + R"(",success="true"})", -1, count, seconds};
    }

    void rounds(int count, Loads loads)
    {
        loads.push_back({"getPostsForChannel", 200, 30});
        for (int turn = 0; turn < 3 * count; ++turn) {
            bench.elapsed += 5s;
            bench.pingAll();
            read(turn % 3 + 1, loads);
            bench.told();
            if (!diagnosisOf(*bench.lastTold)->problems.empty() && !said.endsWith(headlineOf(*bench.lastTold)))
                said << headlineOf(*bench.lastTold);
        }
    }

    void read(int node, const Loads &loads)
    {
        for (const Load &load : loads) {
            const QByteArray series = load.status < 0
                                          ? load.name
                                          : QByteArray("api_time_#{handler=\"" + load.name + "\",status_code=\"" +
                                                       QByteArray::number(load.status) + "\"}");
            const double count = load.node == 0 || load.node == node ? load.count : 0;
            counters[node][series].first += count;
            counters[node][series].second += count * load.seconds;
        }
        QByteArray text;
        for (const auto &[series, sums] : counters[node]) {
            if (series.contains('#'))
                text += "mattermost_" + QByteArray(series).replace('#', "sum") + ' ' +
                        QByteArray::number(sums.second, 'f') + '\n';
            text += "mattermost_" + QByteArray(series).replace('#', "count") + ' ' +
                    QByteArray::number(sums.first, 'f') + '\n';
        }
        bench.answer(node, u"metrics"_s, mattermost::readMetrics(text).facts);
    }

    void fileStore(bool isWorking)
    {
        HealthFact health;
        health.healthy = isWorking;
        health.isDeep = true;
        health.components = {{u"filestore"_s, isWorking, {}}};
        for (int node = 1; node <= 3; ++node)
            bench.answer(node, u"ping.enhanced"_s, {health});
    }

    QString level() { return toJson(userImpactOf(*bench.state())).value(u"level").toString(); }
    Problem problem() { return diagnosisOf(*bench.state())->problems.at(0); }
    QJsonValue row(const char *id)
    {
        for (QJsonValue each : userImpactOf(*bench.state()).activities) {
            if (each[u"id"] == QLatin1StringView(id))
                return each;
        }
        return {};
    }
    QString stateOf(const char *id) { return row(id)[u"state"].toString(); }

    Bench bench{3};
    std::map<int, std::map<QByteArray, std::pair<double, double>>> counters;
    QStringList said;
};

TEST_F(Activities, HealthyOnesHaveFiguresAndUnusedOnesAreUnknown)
{
    rounds(8, {{"login", 200, 9, 0.2}, {"login", 401, 1, 0.2}, {"searchPostsInTeam", 501, 9}});
    EXPECT_EQ(bytes(row("login").toObject()),
              R"({"failedShare":0.1,"id":"login","lastSuccess":"2026-11-20T20:02:00.000Z",)"
              R"("meanMs":200,"perMinute":120,"state":"ok","witnesses":["metrics"]})");
    EXPECT_EQ(bytes(row("search").toObject()),
              R"({"failedShare":null,"id":"search","lastSuccess":null,)"
              R"("meanMs":null,"perMinute":0,"state":"unknown","witnesses":["metrics"]})");
    EXPECT_EQ(level(), u"none"_s);
}

TEST_F(Activities, RefusedLoginsAreCriticalAndBlameNoNode)
{
    rounds(11, {{"login", 200, 7}});
    rounds(200, {{"login", 401, 7}});
    EXPECT_EQ(said, lines("Users cannot log in"));
    EXPECT_EQ(problem().severity, Severity::Critical);
    EXPECT_EQ(problem().activities(), lines("login"));
    EXPECT_TRUE(problem().blamed.empty());
    EXPECT_EQ(bench.stateOf(1), State::Ok);
    EXPECT_EQ(level(), u"degraded"_s);
    rounds(1, {{"login", 200, 7}});
    EXPECT_EQ(bench.findings(), lines());
    EXPECT_EQ(row("login")[u"failedShare"], 0);
}

TEST_F(Activities, APlainCaseIsSaidWithinThreeIntervalsAtAnyRate)
{
    const Loads faults{{"login", 401, 20, 0.03, 1},
                       {"getFile", 404, 20, 0.03, 1},
                       {"createPost", 0, 20, 0.03, 1},
                       {"executeCommand", 500, 20, 0.03, 1},
                       {"searchPostsInTeam", 200, 20, 2.1, 1}};
    for (const double rate : {1, 2, 7, 20, 200}) {
        bench = Bench(3);
        Loads good = faults;
        for (Load &each : good)
            each = {each.name, 200, rate, 0.09, 1};
        rounds(11, good);
        rounds(1, faults);
        rounds(3, {});
        for (const char *id : {"login", "download", "post", "integrations"})
            EXPECT_EQ(stateOf(id), u"failing"_s) << id << rate;
        EXPECT_EQ(stateOf("search"), u"slow"_s) << rate;
        EXPECT_EQ(level(), u"outage"_s);
        counters.clear();
    }
}

TEST_F(Activities, GuessesBesideTheUsualSuccessesAreNoFailureAndHideNone)
{
    rounds(11, {{"login", 200, 4}, {"getPost", 200, 4}});
    rounds(30, {{"login", 200, 4}, {"login", 401, 300}, {"getPost", 200, 4}, {"getPost", 404, 500, 0.01, 2}});
    EXPECT_EQ(said, lines());
    EXPECT_EQ(level(), u"none"_s);
    rounds(4, {{"login", 401, 300}, {"getPost", 200, 4}});
    EXPECT_EQ(said, lines("Users cannot log in"));
}

TEST_F(Activities, RefusalsInPlaceOfHalfThePostsWarn)
{
    rounds(11, {{"createPost", 201, 8}});
    rounds(20, {{"createPost", 201, 4}, {"createPost", 403, 4}});
    EXPECT_EQ(said, lines("Some posts are not sent"));
    EXPECT_EQ(problem().severity, Severity::Warning);
}

TEST_F(Activities, ItEndsBesideTheUsualRefusalsThoughFewerUsersAreLeft)
{
    rounds(11, {{"createPost", 201, 20}, {"createPost", 403, 8}});
    rounds(5, {{"createPost", 403, 28}});
    EXPECT_EQ(level(), u"outage"_s);
    rounds(9, {{"createPost", 201, 5}, {"createPost", 403, 8}});
    EXPECT_EQ(bench.findings(), lines());
}

TEST_F(Activities, AfterARelapseOneSuccessIsNoRecovery)
{
    rounds(11, {{"createPost", 201, 1}});
    for (const auto &expected : {u"ok"_s, u"failing"_s, u"failing"_s}) {
        rounds(5, {{"createPost", 500, 1}});
        rounds(1, {{"createPost", 201, 1, 0.03, 1}});
        EXPECT_EQ(stateOf("post"), expected);
    }
}

TEST_F(Activities, OneWhoseLastAttemptsFailedIsNotSaidToWork)
{
    rounds(8, {{"login", 200, 1, 0.03, 1}, {"login", 401, 1, 0.03, 2}});
    EXPECT_EQ(stateOf("login"), u"ok"_s);
    rounds(2, {{"login", 400, 1, 0.03, 1}});
    EXPECT_EQ(stateOf("login"), u"unknown"_s);
}

TEST_F(Activities, GuessesAtNightProveNothingEitherWay)
{
    rounds(1, {{"login", 200, 500}});
    rounds(10, {});
    rounds(50, {{"login", 401, 30}});
    EXPECT_EQ(said, lines());
    EXPECT_EQ(stateOf("login"), u"unknown"_s);
    EXPECT_EQ(level(), u"unknown"_s);
}

TEST_F(Activities, OneNodeThatFindsNoFilesIsBlamedAlsoWithoutAPast)
{
    rounds(8, {{"getFile", 200, 5, 0.03, 1}, {"getFile", 404, 5, 0.03, 2}, {"getFile", 200, 5, 0.03, 3}});
    EXPECT_EQ(said, lines("Downloads fail on app2"));
    EXPECT_EQ(problem().blamed, std::vector{bench.id(2)});
}

TEST_F(Activities, ARareOneFailsByItsLastAttemptsUntilItSucceeds)
{
    rounds(1, {{"uploadFileStream", 201, 5}});
    for (int i = 0; i < 10; ++i) {
        rounds(1, {{"uploadFileStream", 500, 1, 0.03, i % 3 + 1}});
        rounds(i < 9 ? 8 : 100, {});
    }
    EXPECT_EQ(said, lines("Uploads fail"));
    EXPECT_EQ(stateOf("upload"), u"failing"_s);
    rounds(1, {{"uploadFileStream", 201, 1, 0.03, 1}});
    EXPECT_EQ(stateOf("upload"), u"ok"_s);
}

TEST_F(Activities, AFailingPartIsTheCauseOnlyOfThoseThatNeedItAndTakesThemAlong)
{
    rounds(11, {{"uploadFileStream", 201, 1}, {"login", 200, 5}});
    fileStore(false);
    rounds(5, {{"uploadFileStream", 500, 1}, {"login", 401, 5}});
    QStringList headlines;
    for (const DiagnosisPtr diagnosis = diagnosisOf(*bench.state()); const Problem &each : diagnosis->problems)
        headlines << headlineOf(bench.file, each);
    EXPECT_EQ(headlines, lines("Uploads fail: the file store fails on app1, app2 and app3", "Users cannot log in"));
    fileStore(true);
    rounds(3, {{"login", 200, 5}});
    EXPECT_EQ(bench.findings(), lines());
    EXPECT_EQ(stateOf("upload"), u"unknown"_s);
}

TEST_F(Activities, UsersWhoDoNotComeBackFromTheProviderCannotLogIn)
{
    rounds(11, {{"loginWithSaml", 302, 4}, {"completeSaml", 302, 4}});
    EXPECT_EQ(stateOf("login"), u"unknown"_s) << "a failed one is redirected too";
    rounds(4, {{"loginWithSaml", 302, 4}});
    EXPECT_EQ(said, lines("Users cannot log in"));
}

TEST_F(Activities, ComingBackFromTheProviderProvesNoLogin)
{
    rounds(8, {{"loginWithOAuth", 302, 4}, {"completeOAuth", 307, 3}, {"completeOAuth", 200, 1}});
    EXPECT_EQ(stateOf("login"), u"unknown"_s);
    EXPECT_TRUE(row("login")[u"lastSuccess"].isNull());
    rounds(4, {{"loginWithOAuth", 302, 4}, {"completeOAuth", 500, 4}});
    EXPECT_EQ(stateOf("login"), u"failing"_s);
}

TEST_F(Activities, PushesToOnePlatformDoNotHideTheOther)
{
    const auto pushes = [](double toIos) {
        return Loads{
            {"post_pushes_sent_total", -1, 18 + toIos},
            {R"(notifications_total{platform="android",type="push"})", -1, 12},
            {R"(notifications_total{platform="ios",type="push"})", -1, toIos},
            {R"(notifications_error{platform="ios",reason="push_proxy_send_error",type="push"})", -1, 3 - toIos}};
    };
    rounds(8, pushes(3));
    EXPECT_EQ(row("push")[u"perMinute"], 21 * 3 * 4);
    rounds(6, pushes(0));
    EXPECT_EQ(said, lines("Push notifications to iOS fail"));
    rounds(3, pushes(3));
    EXPECT_EQ(stateOf("push"), u"ok"_s);
}

TEST_F(Activities, TheTimersSayWhereTheTimeGoes)
{
    const QByteArray hook = R"(plugin_hook_time_#{hook_name="MessageWillBePosted",plugin_id="filter",success="true"})";
    const QByteArray later = QByteArray(hook).replace("WillBe", "HasBeen");
    const Loads usual{query("PostStore.Save", 5, 0.01), query("UserStore.Get", 5, 0.01),
                      query("TeamStore.Get", 5, 0.01), query("RoleStore.Get", 5, 0.01)};
    const std::vector<std::pair<Loads, const char *>> cases{
        {{query("PostStore.Save", 5, 3)}, "Posting is slow: PostStore.Save takes 1.5 s in the database"},
        {{{hook, -1, 5, 3}}, "Posting is slow: plugin filter takes 3 s in MessageWillBePosted"},
        {{query("PostStore.Save", 5, 1), query("UserStore.Get", 5, 1), query("TeamStore.Get", 5, 1)},
         "Posting is slow: database queries of all kinds take longer"},
        {{{"db_cache_time_#", -1, 50, 0.3}}, "Posting is slow: Redis answers slowly"},
        {{{later, -1, 5, 3}, query("PostStore.PermanentDeleteBatch", 5, 60)}, "Posting is slow"}};
    for (auto [loads, headline] : cases) {
        bench = Bench(3);
        counters.clear();
        Loads before = usual;
        before.push_back({"createPost", 201, 5});
        rounds(11, before);
        loads.insert(loads.end(), usual.begin(), usual.end());
        loads.push_back({"createPost", 201, 5, 3});
        rounds(30, loads);
        EXPECT_EQ(std::exchange(said, {}), lines(headline));
        EXPECT_EQ(level(), u"degraded"_s);
        rounds(2, before);
        EXPECT_EQ(bench.findings(), lines());
        said.clear();
    }
}

TEST_F(Activities, AFewLargeFilesAreNotSlowButAllFilesAre)
{
    rounds(11, {{"uploadFileStream", 201, 3}, {"getFile", 200, 3}});
    rounds(4, {{"uploadFileStream", 201, 2, 90, 1}, {"getFile", 200, 3, 2.5}});
    EXPECT_EQ(said, lines("Downloads are slow"));
    EXPECT_EQ(problem().activities(), lines("download"));
}

TEST_F(Activities, AFirstLookSaysOnlyWhatTheTotalsProve)
{
    bench = Bench(1);
    bench.options.isOneRound = true;
    bench.pingAll();
    read(1, {{"uploadFileStream", 500, 40},
             {"createPost", 201, 50},
             {"createPost", 500, 900},
             {"login", 401, 900},
             {"searchPostsInTeam", 200, 50, 8},
             {"getPostsForChannel", 200, 50, 8}});
    bench.evaluate();
    EXPECT_EQ(bench.evaluator().takeRechecks().size(), 1U);
    bench.elapsed += 1s;
    read(1, {{"searchPostsInTeam", 200, 1, 8}, {"getPostsForChannel", 200, 3}});
    EXPECT_EQ((QStringList{stateOf("upload"), stateOf("post"), stateOf("login"), stateOf("search"), stateOf("read")}),
              lines("failing", "unknown", "unknown", "slow", "ok"));
    EXPECT_EQ(row("read")[u"perMinute"], 180);
}

} // namespace
} // namespace rollcall::test
