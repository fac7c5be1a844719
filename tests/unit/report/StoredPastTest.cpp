// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// A kept history after a wrong clock, and after damage.
#include "history/StoredHistory.h"
#include "report/IncidentSource.h"
#include "report/period/PeriodReport.h"
#include "report/period/StatusPast.h"
#include "support/RecordingMaker.h"
#include "support/Settle.h"
#include "support/StateFixtures.h"
#include "support/WaitFor.h"
#include "watch/replay/Replay.h"

#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class StoredPast : public testing::Test
{
protected:
    static constexpr qint64 Hour = 3'600'000;

    void outage()
    {
        maker.run(30s);
        maker.breakDown(0);
        maker.run(75s);
        maker.mend(0);
        maker.run(1min);
    }
    qint64 now() const { return maker.utc().toMSecsSinceEpoch(); }
    IncidentSource source() const { return IncidentSource::ofHistory(folder.path(), {}, maker.utc()).value(); }
    PeriodInput month() const
    {
        const qint64 end = source().end().toMSecsSinceEpoch();
        return source().period(end - 720 * Hour, end);
    }
    double seconds(const QString &kind) const { return periodJson(month()).value(kind + u"Seconds"_s).toDouble(); }
    void addWatchedHours(int hours)
    {
        maker.finish();
        IncidentStore store(incidents);
        for (int i = 0; i < hours; ++i, maker.clock().sleep(1h))
            store.writeUptime(UptimeSpan{now(), now() + Hour});
    }
    static void zeroPagesWith(const QString &path, const QByteArray &text)
    {
        QFile file(path);
        ASSERT_TRUE(file.open(QFile::ReadWrite));
        const QByteArray all = file.readAll();
        ASSERT_TRUE(all.contains(text));
        for (qsizetype at = 0; (at = all.indexOf(text, at + 1)) >= 0;) {
            file.seek(at / 4096 * 4096);
            if (file.peek(1) != "\x05") // inner pages may hold leftovers of their rows
                file.write(QByteArray(4096, 0));
        }
    }

    QTemporaryDir folder;
    QString incidents = storedhistory::incidentsIn(folder.path());
    test::RecordingMaker maker{folder.path(), 1, test::RecordingMaker::Keeps::History};
    const qint64 began = now();
};

TEST_F(StoredPast, EndsNowAfterTheClockWasAhead)
{
    outage();
    maker.clock().setBack(-40 * 24h);
    maker.run(40s);
    maker.clock().setBack(40 * 24h);
    maker.run(30s);
    maker.finish();
    EXPECT_NEAR(month().to, now(), 15'000);
    EXPECT_NEAR(seconds(u"outage"_s), 75, 20);
    EXPECT_EQ(IncidentSource::ofWatch(folder.path(), {}, {}, 0, maker.utc()).end(), maker.utc());
}

TEST_F(StoredPast, ExpiresOnlyAfterADayOfWatchingWithTheNewTime)
{
    const auto hasFigures = [this] {
        return !storedhistory::trends(folder.path(), began, began + Hour, 0).value().lines.at(0).points.empty();
    };
    const auto hasAnswers = [this] {
        return Replay::open(storedhistory::recordingIn(folder.path())).value()->begin().toMSecsSinceEpoch() <
               began + Hour;
    };
    const auto restartAfter = [this](Milliseconds pause) {
        ClusterFile file;
        file.retention = {24h, 24h, 24h};
        maker.pause(pause);
        maker.history().setFile(file);
    };
    outage();
    for (const auto pause : {40 * 24h, 48h}) {
        restartAfter(pause);
        maker.run(30s);
        maker.run(30s);
    }
    EXPECT_EQ(source().cases().size(), 1U);
    EXPECT_FALSE(source().period(began, began + Hour).uptime.empty());
    EXPECT_TRUE(hasFigures());
    EXPECT_TRUE(hasAnswers());
    addWatchedHours(24);
    restartAfter(0s);
    EXPECT_TRUE(test::waitFor([&] {
        maker.run(5s);
        return source().cases().empty() && !hasFigures() && !hasAnswers();
    }));
}

TEST_F(StoredPast, CountsAnOutageInRepeatedTime)
{
    maker.run(4min);
    maker.clock().setBack(3min);
    outage();
    maker.finish();
    EXPECT_NEAR(seconds(u"outage"_s), 75, 20);
    EXPECT_NEAR(seconds(u"watched"_s), 225, 20);
}

TEST_F(StoredPast, IsReadAroundDamageAndRepairedByTheNextWatch)
{
    maker.clock().setBack(Milliseconds(now() - QDateTime::currentMSecsSinceEpoch()) + 700h);
    outage();
    const qint64 first = now();
    addWatchedHours(600);
    for (const int hour : {0, 300, 599})
        zeroPagesWith(incidents, QByteArray::number(first + hour * Hour).prepend("\"from\":"));
    EXPECT_THAT(source().damage().toStdString(), testing::HasSubstr("incidents.sqlite is damaged"));
    EXPECT_TRUE(periodReport(month(), ReportFormat::Markdown).contains("may be incomplete"));
    const double readable = seconds(u"watched"_s);
    EXPECT_GT(readable, 490 * 3600);

    maker.pause(0s);
    EXPECT_THAT(maker.history().troubles().join(u' ').toStdString(), testing::HasSubstr("incidents.sqlite.damaged-1"));
    outage();
    maker.finish();
    EXPECT_EQ(month().damage, QString());
    EXPECT_NEAR(seconds(u"watched"_s), readable + 165, 20);
    EXPECT_EQ(source().cases().size(), 2U);
}

TEST_F(StoredPast, KeepsWhatIsLeftOfATruncatedFile)
{
    outage();
    addWatchedHours(200);
    ASSERT_TRUE(QFile::resize(incidents, QFileInfo(incidents).size() - 8192));
    EXPECT_NE(source().damage(), QString());
    maker.pause(0s);
    EXPECT_GT(seconds(u"watched"_s), 120 * 3600);
    EXPECT_EQ(source().cases().size(), 1U);
}

TEST_F(StoredPast, SaysThatIncidentsOrFiguresAreDamaged)
{
    outage();
    maker.finish();
    zeroPagesWith(storedhistory::samplesIn(folder.path()), "node.unreachable");
    EXPECT_THAT(month().damage.toStdString(), testing::HasSubstr("samples.sqlite is damaged"));
    zeroPagesWith(incidents, "node.unreachable");
    EXPECT_THAT(month().damage.toStdString(), testing::HasSubstr("incidents.sqlite is damaged"));
    EXPECT_NEAR(seconds(u"unknown"_s), 75, 20) << "without its incident, the outage is still not good time";
    maker.pause(0s);
    const Job job = maker.history().series().read({{}, began, now()}, [](const auto &) {});
    EXPECT_TRUE(test::waitFor([this] { return maker.history().troubles().filter(u"damaged"_s).size() == 2; }));
}

TEST_F(StoredPast, HidesAPasswordThatWasStoredWithAWindow)
{
    maker.run(30s);
    maker.finish();
    IncidentStore(incidents).writeMaintenance({{.id = u"a"_s,
                                                .reason = u"the root password is sesame"_s,
                                                .targets = {},
                                                .from = maker.utc().addSecs(-20),
                                                .to = maker.utc(),
                                                .notice = u"Use https://guest:sesame@backup.example"_s}});
    for (const ReportFormat format : {ReportFormat::Html, ReportFormat::Markdown})
        EXPECT_THAT(
            periodReport(month(), format).toStdString(),
            testing::AllOf(testing::HasSubstr("the root password"), testing::Not(testing::HasSubstr("sesame"))));
}

TEST_F(StoredPast, APeriodIsReadWithoutTheRestAndGivesTheSameSummary)
{
    outage();
    maker.pause(72h);
    maker.run(30s);
    maker.breakDown(0);
    maker.run(2min);
    const qint64 from = now();
    maker.run(1min);
    maker.mend(0);
    maker.run(1min);
    const qint64 to = now();
    maker.pause(72h);
    outage();
    maker.finish();
    const IncidentSource part = IncidentSource::ofPeriod(folder.path(), {}, from, to, maker.utc()).value();
    EXPECT_EQ(source().cases().size(), 3U);
    EXPECT_EQ(part.cases().size(), 1U);
    EXPECT_EQ(part.end(), source().end());
    EXPECT_EQ(periodJson(part.period(from, to)), periodJson(source().period(from, to)));
}

TEST_F(StoredPast, APageThatKeepsItsPastEqualsOneThatReadsIt)
{
    const ClusterStatePtr state = test::ClusterFixture(u"chat"_s, 1, maker.clock()).state();
    const auto html = [&](StatusPast &past, const QString &history) {
        test::settle();
        StatusPage page{state, {}, {}, now()};
        EXPECT_TRUE(past.complete(page, history).ok());
        return page.html().toStdString();
    };
    StatusPast kept;
    for (int i = 0; i < 25; ++i) {
        outage();
        html(kept, folder.path());
        maker.run(1min);
        maker.pause(16min);
        StatusPast fresh;
        ASSERT_EQ(html(kept, folder.path()), html(fresh, folder.path())) << i;
    }
    maker.finish();
    maker.clock().sleep(1h);
    const std::string whole = html(kept, folder.path());
    EXPECT_THAT(whole, testing::HasSubstr("Outage"));
    EXPECT_EQ(html(kept, {}), whole) << "it needs no file for what is settled";

    const qint64 gap = began - 48 * Hour;
    IncidentStore store(incidents);
    bool isFilled = false;
    const Job job = store.markFetched(u"recorder"_s, {gap, gap + Hour}, {{gap, gap + Hour}},
                                      [&isFilled](bool isDone) { isFilled = isDone; });
    ASSERT_TRUE(test::waitFor([&isFilled] { return isFilled; }));
    StatusPast fresh;
    EXPECT_EQ(html(kept, folder.path()), html(fresh, folder.path())) << "after a gap was filled";
}

TEST_F(StoredPast, APageKeepsOnlyTheSumsOfWhatItNoLongerLists)
{
    StatusPage exact{test::ClusterFixture(u"chat"_s, 1, maker.clock()).state(), {}, {}, now(), QTimeZone(19'800)};
    exact.uptime.push_back({now() - 50 * Hour, now()});
    for (qint64 at = now() - 49 * Hour; at < now() - Hour; at += 310'000) {
        Incident &incident = exact.incidents.emplace_back();
        incident.key = QString::number(at);
        incident.openedAt = QDateTime::fromMSecsSinceEpoch(at, Utc);
        incident.closedAt = incident.openedAt.addSecs(70);
        incident.harms.push_back({.span = {at, at + 70'000, UptimeSpan::Level::Outage}, .isOpen = false});
    }
    StatusPage kept = exact;
    StatusPast past;
    ASSERT_TRUE(past.complete(kept, {}).ok());
    EXPECT_EQ(kept.html().toStdString(), exact.html().toStdString());
    EXPECT_LT(kept.uptime.size(), spansWithin(withHarms(exact.uptime, exact.incidents), 0, now()).size() / 2);
}

} // namespace
} // namespace rollcall
