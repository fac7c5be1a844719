// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/GoroutineBaseline.h"

#include "Cluster.h"
#include "base/Utc.h"
#include "cluster/ExtraSettings.h"
#include "history/prometheus/PrometheusSource.h"
#include "history/samples/ObservationSamples.h"
#include "support/SyntheticSeries.h"
#include "support/WaitFor.h"

namespace rollcall::test {

namespace {

class GoroutineBaselineTest : public WatchTest
{
protected:
    /// Ten minutes in which the goroutines of a node that is alone triple. Whether that is told.
    bool isClimbTold()
    {
        for (int i = 0; i < 40; ++i) {
            m_replies[u"/metrics"_s] = FakeHttp::answer(
                200, "# TYPE go_goroutines gauge\ngo_goroutines " + QByteArray::number(400 + 20 * i) + "\n",
                "Content-Type: text/plain; version=0.0.4\r\n");
            m_clock.advance(15s);
        }
        const auto &findings = m_watch->state()->findings;
        return std::ranges::any_of(findings,
                                   [](const Finding &finding) { return finding.code == Code::GoroutinesRising; });
    }

    void waitForAnswers()
    {
        bool isAnswered = false;
        m_series.read({}, [&](SeriesAnswer &&) { isAnswered = true; }).keepIn(m_watch.get());
        ASSERT_TRUE(waitFor([&] { return isAnswered; }));
    }

    SyntheticSeries m_series;
};

TEST_F(GoroutineBaselineTest, AsksForEightDaysInBatches)
{
    make(makeFile(45));
    loadGoroutineBaseline(m_series, {}, *m_watch);
    ASSERT_TRUE(waitFor([&] { return m_series.queries.size() == 3; }));
    const SeriesQuery &last = m_series.queries.back();
    EXPECT_EQ(last.keys.size(), 5U);
    EXPECT_EQ(last.keys.back(), (SeriesKey{u"app45"_s, figures::Goroutines}));
    EXPECT_EQ(last.to, m_clock.utc().toMSecsSinceEpoch());
    EXPECT_EQ(last.to - last.from, 8LL * 24 * 3'600'000);
}

TEST_F(GoroutineBaselineTest, PrometheusTellsWhatIsUsual)
{
    const QByteArray labels = R"({"__name__":"go_goroutines","instance":"127.0.0.2:8067","of":"avg"})";
    QByteArrayList values;
    for (int ago = 3 * 86'400; ago > 0; ago -= 600)
        values << '[' + QByteArray::number(m_clock.utc().toSecsSinceEpoch() - ago) + R"(,"5000"])";
    m_replies[u"/api/v1/series"_s] = FakeHttp::answer(200, R"({"status":"success","data":[)" + labels + "]}");
    m_replies[u"/api/v1/query_range"_s] =
        FakeHttp::answer(200, R"({"status":"success","data":{"result":[{"metric":)" + labels + R"(,"values":[)" +
                                  values.join(',') + "]}]}}");
    ClusterFile file = makeFile(1);
    file.extras->prometheus = PrometheusSettings{QUrl(u"http://127.0.0.99:9090"_s)};
    learnFromPrometheus(make(file), nullptr);
    m_watch->start();
    for (int turn = 0; turn < 2; ++turn) { // the series, then their values
        bool isAnswered = false;
        m_watch->prometheus().read({}, [&](SeriesAnswer &&) { isAnswered = true; }).keepIn(m_watch.get());
        ASSERT_TRUE(waitFor([&] { return m_clock.advance(1ms), isAnswered; }));
    }
    EXPECT_FALSE(isClimbTold());
}

TEST_F(GoroutineBaselineTest, AnEarlierLeakInForeignDataIsNotUsual)
{
    const qint64 now = m_clock.utc().toMSecsSinceEpoch();
    for (qint64 at = now - 3LL * 24 * 3'600'000; at < now; at += 600'000) {
        for (const auto &[node, value] : {std::pair(u"app1"_s, 5000.0), std::pair(u"app2"_s, 400.0)})
            m_series.series[{node, figures::Goroutines}].push_back({at, value, value, value, 1, false, false, true});
    }
    m_replies[hostOf(1)] = FakeHttp::failure(NetFailure::Refused);
    loadGoroutineBaseline(m_series, {}, make(makeFile(2)));
    waitForAnswers();
    m_watch->start();
    EXPECT_TRUE(isClimbTold());
}

TEST_F(GoroutineBaselineTest, WhatWasSoBeforeIsNoClimb)
{
    make(makeFile(1)).start();
    EXPECT_TRUE(isClimbTold()) << "nothing is known of before";

    const qint64 now = m_clock.utc().toMSecsSinceEpoch();
    for (qint64 at = now - 3LL * 24 * 3'600'000; at < now; at += 300'000)
        m_series.add(u"app1"_s, figures::Goroutines, at, 5000);
    make(makeFile(1));
    loadGoroutineBaseline(m_series, {}, *m_watch);
    waitForAnswers();
    m_watch->start();
    EXPECT_FALSE(isClimbTold()) << "it was far higher at this hour of the days before";
}

TEST_F(GoroutineBaselineTest, WhatWasToldAsAClimbIsNoMeasure)
{
    make(makeFile(1));
    const qint64 now = m_clock.utc().toMSecsSinceEpoch();
    for (qint64 at = now - 3LL * 24 * 3'600'000; at < now; at += 300'000)
        m_series.add(u"app1"_s, figures::Goroutines, at, 5000);
    Incident leak;
    leak.code = Code::GoroutinesRising;
    leak.targets = {u"app1"_s};
    leak.openedAt = QDateTime::fromMSecsSinceEpoch(now - 4LL * 24 * 3'600'000, Utc);
    leak.closedAt = QDateTime::fromMSecsSinceEpoch(now - 600'000, Utc);
    Incident other = leak;
    other.targets = {u"app2"_s};
    loadGoroutineBaseline(m_series, {other}, *m_watch);
    waitForAnswers();
    m_watch->start();
    EXPECT_FALSE(isClimbTold()) << "it was another node's";

    make(makeFile(1));
    loadGoroutineBaseline(m_series, {leak}, *m_watch);
    waitForAnswers();
    m_watch->start();
    EXPECT_TRUE(isClimbTold());
}

TEST_F(GoroutineBaselineTest, ALeakHasItsForecastAtOnceAfterARestartUnlessItHasEnded)
{
    const auto forecastWith = [this](const QByteArray &goroutines) {
        make(makeFile(1));
        const qint64 now = m_clock.utc().toMSecsSinceEpoch();
        m_series.series.clear();
        for (int i = 0; i < 40; ++i)
            m_series.add(u"app1"_s, figures::Goroutines, now - 15'000LL * (42 - i), 400 + 20 * i);
        Incident leak;
        leak.code = Code::GoroutinesRising;
        leak.targets = {u"app1"_s};
        leak.openedAt = m_clock.utc().addSecs(-300);
        loadGoroutineBaseline(m_series, {leak}, *m_watch);
        waitForAnswers();
        waitForAnswers();
        m_replies[u"/metrics"_s] =
            FakeHttp::answer(200, "# TYPE go_goroutines gauge\ngo_goroutines " + goroutines + "\n",
                             "Content-Type: text/plain; version=0.0.4\r\n");
        m_watch->start();
        m_clock.advance(10s);
        const ClusterStatePtr state = m_watch->state();
        const auto found = std::ranges::find(state->findings, Code::GoroutinesRising, &Finding::code);
        return found == state->findings.end() ? 0 : *found->evidence->figures.doublingSeconds;
    };
    EXPECT_NEAR(forecastWith("1240"), 900, 60);
    EXPECT_EQ(forecastWith("400"), 0);
}

TEST_F(GoroutineBaselineTest, AWatchThatIsGoneIsNotTold)
{
    m_series.isHeld = true;
    make(makeFile(1));
    loadGoroutineBaseline(m_series, {}, *m_watch);
    m_watch.reset();
    m_series.release();
    EXPECT_EQ(m_series.queries.size(), 1U);
}

} // namespace

} // namespace rollcall::test
