// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/ExtraSettings.h"
#include "history/prometheus/BackfilledSeries.h"
#include "history/prometheus/PrometheusSource.h"
#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "support/PrintTo.h"
#include "support/SyntheticSeries.h"
#include "support/WaitFor.h"

#include <gtest/gtest.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

ClusterFile twoNodes()
{
    return ClusterFile::parse(R"({ "schema": 1, "name": "c", "prometheus": { "url": "http://127.0.0.9/prom/" },
        "nodes": [ { "name": "app1", "url": "http://10.0.0.1:8065" },
                   { "name": "app2", "url": "http://app2.prod.example:8065" } ] })",
                              u"c"_s)
        .value();
}

/// Each target as `INSTANCE JOB [POD]`; the job `mm` is a Mattermost server.
QByteArray seriesOf(const QByteArrayList &targets)
{
    QByteArrayList all;
    for (const QByteArray &target : targets) {
        const QByteArrayList words = target.split(' ');
        for (const char *name : {"go_goroutines", words[1] == "mm" ? "mattermost_http_requests_total" : "up"})
            all << R"({"instance":")" + words[0] + R"(","job":")" + words[1] + R"(","pod":")" + words.value(2) +
                       R"(","__name__":")" + name + "\"}";
    }
    return R"({"status":"success","data":[)" + all.join(',') + "]}";
}

TEST(PrometheusApi, MatchesNodesAndNeverGuesses)
{
    const std::vector<std::pair<QByteArrayList, QString>> rows{
        {{"10.0.0.1:9100 node", "10.0.0.1:8067 mm", "APP2.prod.example:8067 mm"},
         u"10.0.0.1:8067|APP2.prod.example:8067"_s},
        {{"10.0.0.1:9100 node", "app2:9100 node"}, u"|"_s},
        {{"10.0.0.1:18067 mm", "app2 mm"}, u"10.0.0.1:18067|app2"_s},
        {{"10.0.0.1:1 mm", "10.0.0.1:2 mm", "app2.staging.example:8067 mm"}, u"|"_s},
        {{"10.0.0.1:8067 mm app2"}, u"10.0.0.1:8067|"_s},
        {{"[fd00::7]:8067 mm app2", "10.0.0.11:8067 mm app1"}, u"|[fd00::7]:8067"_s}};
    for (const auto &[targets, expected] : rows) {
        promapi::Inventory found = promapi::readInventory(seriesOf(targets), twoNodes()).value();
        EXPECT_EQ(found.trouble.isEmpty(), found.nodes.size() == 2);
        EXPECT_EQ(QString(found.nodes[u"app1"_s].instance + u'|' + found.nodes[u"app2"_s].instance), expected);
    }
    ClusterFile file = twoNodes();
    file.nodes[0].instance = u"x"_s;
    promapi::Inventory found = promapi::readInventory(seriesOf({"10.0.0.1:8067 mm", "x mm", "x calls"}), file).value();
    EXPECT_EQ(found.nodes[u"app1"_s].instance, u"x"_s);
    EXPECT_EQ(found.nodes[u"app1"_s].jobs, std::set{u"mm"_s});
    EXPECT_FALSE(promapi::readInventory("<html>Sign in", file));
}

TEST(PrometheusApi, KeepsOnlyNumbersOfTheRightJobAndTime)
{
    const promapi::Range range{u"goroutines"_s, u"go_goroutines"_s, {{u"app1"_s, {u"a`"_s, {u"mm"_s}}}}, 0, 60'000,
                               20'000};
    EXPECT_FALSE(range.query().contains("a`"_L1));
    const auto lines = range.read(R"({"status":"success","data":{"result":[
        {"metric":{"instance":"a`","job":"calls","of":"avg"},"values":[[20,"9000"]]},
        {"metric":{"instance":"a`","job":"mm","of":"max"},"values":[[20,"9"],[40,"+Inf"],[1e300,"1"],7]},
        {"metric":{"instance":"a`","job":"mm","of":"avg"},"values":[[20,"5"],[60,"NaN"],[80,"1"]]}]}})");
    EXPECT_EQ(lines.value().at(0).points, (std::vector<SeriesPoint>{{10'000, 5, 5, 9, 1, false, false, true}}));
}

TEST(PrometheusSource, AsksOnlyWhenReadAndRecoversByItself)
{
    FakeClock clock;
    FakeHttp::Reply reply = FakeHttp::answer(401, {});
    FakeHttp http(clock, [&reply](const HttpRequest &) { return reply; });
    PrometheusSource source(clock, http);
    HttpRequest access;
    access.url = twoNodes().extras->prometheus->url;
    source.configure(std::make_shared<const ClusterFile>(twoNodes()), access);
    clock.advance(1h);
    EXPECT_TRUE(http.requests.empty());

    QString trouble;
    source.read({}, [&trouble](SeriesAnswer &&answer) { trouble = answer.trouble; }).keepIn(&source);
    ASSERT_TRUE(waitFor([&] { return clock.advance(1ms), trouble.contains("401"_L1); }));
    EXPECT_EQ(http.requests.at(0)->url.path(), u"/prom/api/v1/series"_s);
    reply = FakeHttp::answer(200, seriesOf({"app1 mm", "app2 mm"}));
    QObject::connect(&source, &SeriesSource::backfilled, &source, [&] { trouble = source.trouble(); });
    clock.advance(61s);
    EXPECT_TRUE(waitFor([&] { return trouble.isEmpty(); }));
    EXPECT_EQ(http.requests.size(), 2U);
}

TEST(PrometheusSource, PassesOnTheReasonOfAFailedQuery)
{
    FakeClock clock;
    FakeHttp http(clock, [](const HttpRequest &) {
        return FakeHttp::answer(422, R"({"status":"error","errorType":"execution",)"
                                     R"("error":"query processing would load too many samples\ninto memory"})");
    });
    PrometheusSource source(clock, http);
    HttpRequest access;
    access.url = twoNodes().extras->prometheus->url;
    source.configure(std::make_shared<const ClusterFile>(twoNodes()), access);
    QString trouble;
    source.read({}, [&trouble](SeriesAnswer &&answer) { trouble = answer.trouble; }).keepIn(&source);
    ASSERT_TRUE(waitFor([&] { return clock.advance(1ms), !trouble.isEmpty(); }));
    EXPECT_EQ(trouble, u"Prometheus: the query failed with status 422: query processing would load too many samples "
                       "into memory"_s);
}

TEST(PrometheusApi, KnowsBothNamesOfTheJvmsMemory)
{
    for (const QByteArray name : {"jvm_memory_bytes_used", "jvm_memory_used_bytes"}) {
        ClusterFile file = twoNodes();
        file.nodes[0].instance = u"x"_s;
        EXPECT_TRUE(promapi::selector(file).contains(QString::fromLatin1(name)));
        const QByteArray series =
            R"({"status":"success","data":[{"instance":"x","job":"mi","__name__":")" + name + "\"}]}";
        promapi::Inventory found = promapi::readInventory(series, file).value();
        EXPECT_EQ(found.nodes[u"app1"_s].families[u"jvm_memory_bytes_used"_s], QString::fromLatin1(name));
    }
}

TEST(BackfilledSeries, OwnSamplesDoNotHideThatThereIsAPast)
{
    const FakeClock clock;
    const qint64 now = clock.utc().toMSecsSinceEpoch();
    SyntheticSeries own;
    SyntheticSeries foreign;
    own.add(u"app1"_s, u"goroutines"_s, now, 1);
    own.add(u"app2"_s, u"goroutines"_s, now, 1);
    foreign.add(u"app1"_s, u"goroutines"_s, now - 3'600'000, 1);
    BackfilledSeries series(own, foreign, clock);
    std::map<QString, qint64> first;
    QObject::connect(&series, &SeriesSource::backfilled, &series, [&] {
        series
            .catalogue([&first](std::vector<SeriesInfo> &&all) {
                for (const SeriesInfo &info : all)
                    first[info.key.target] = info.first;
            })
            .keepIn(&series);
    });
    ASSERT_TRUE(waitFor([&first] { return !first.empty(); }));
    EXPECT_LE(first.at(u"app1"_s), now - 3'600'000);
    EXPECT_EQ(first.at(u"app2"_s), now);
}

TEST(BackfilledSeries, FillsOnlyGapsAndNeverWaitsForThem)
{
    FakeClock clock;
    const qint64 from = clock.utc().toMSecsSinceEpoch() - 720'000;
    const SeriesKey key{u"app1"_s, u"goroutines"_s};
    SyntheticSeries own;
    SyntheticSeries foreign;
    for (const int minute : {3, 4, 8, 9, 10, 11})
        own.add(key.target, key.metric, from + minute * 60'000, 1, minute == 8);
    for (int minute = 0; minute < 12; ++minute)
        foreign.series[{key.target, key.metric}].push_back({.at = from + minute * 60'000, .isForeign = true});
    BackfilledSeries series(own, foreign, clock);
    // `o`: own, `f`: foreign, a blank: the line is interrupted.
    const auto shape = [&](bool wantsForeign) {
        std::string text;
        series
            .read({{key}, from, from + 720'000, 100, wantsForeign},
                  [&text](SeriesAnswer &&answer) {
                      for (const SeriesPoint &point : answer.lines.at(0).points)
                          text.append(point.isAfterGap ? " " : "").append(point.isForeign ? "f" : "o");
                  })
            .keepIn(&series);
        EXPECT_TRUE(waitFor([&text] { return !text.empty(); }));
        return text;
    };
    EXPECT_EQ(shape(false), "oo oooo");
    foreign.isHeld = true;
    EXPECT_EQ(shape(true), "oo oooo");
    foreign.release();
    foreign.queries.clear();
    EXPECT_EQ(shape(true), "fff oo fff oooo");
    EXPECT_EQ(shape(false), "oo oooo");
    EXPECT_TRUE(foreign.queries.empty());
}

} // namespace
} // namespace rollcall::test
