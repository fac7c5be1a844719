// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/IncidentReport.h"

#include "history/samples/ObservationSamples.h"
#include "report/IncidentCharts.h"
#include "report/IncidentSource.h"
#include "support/Places.h"
#include "support/RecordingMaker.h"
#include "watch/replay/Replay.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <QXmlStreamReader>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

namespace {

IncidentCase tenMinutes()
{
    IncidentCase of;
    of.incident.id = 1;
    of.incident.message = u"app2 is down."_s;
    of.incident.targets = {u"app2"_s};
    of.incident.openedAt = QDateTime::fromString(u"2026-03-01T10:00:00Z"_s, Qt::ISODate);
    of.knownUntil = of.incident.openedAt.addSecs(600);
    of.incident.turn(of.incident.openedAt, Severity::Critical);
    return of;
}

void addLine(IncidentCase &of, const SeriesKey &key, const std::vector<double> &values)
{
    SeriesLine line{key, Tier::Raw, {}};
    for (const double value : values)
        line.points.push_back(
            {of.incident.openedAt.toMSecsSinceEpoch() + 15'000 * std::ssize(line.points), value, value, value});
    of.series.lines.push_back(line);
}

std::string markdownOf(const IncidentCase &of)
{
    return incidentReport(of, ReportFormat::Markdown).toStdString();
}

} // namespace

TEST(IncidentReport, TellsEachIncidentOfARealRecording)
{
    const auto source = IncidentSource::ofRecording(test::dataPath(u"mattermost/crash-and-hang.recording"_s));
    ASSERT_TRUE(source.ok());
    const std::vector<IncidentCase> &cases = source.value().cases();
    ASSERT_EQ(cases.size(), 2U);
    EXPECT_THAT(markdownOf(source.value().completed(cases[0])),
                AllOf(HasSubstr("# No answer from app3"), HasSubstr("at its worst"), Not(HasSubstr("app2 is down"))));
    EXPECT_THAT(markdownOf(source.value().completed(cases[1])),
                AllOf(HasSubstr("# app2 was down"), HasSubstr("| Latency |"), HasSubstr("app2 restarted"),
                      HasSubstr("The incident ended"), Not(HasSubstr("raw answers")), Not(HasSubstr("no readings"))));
}

TEST(IncidentReport, ARecordingThatWasCutOffIsReadUpToTheDamage)
{
    const QTemporaryDir folder;
    const QString whole = test::dataPath(u"mattermost/crash-and-hang.recording"_s);
    QFile cut(folder.filePath(u"cut"_s));
    ASSERT_TRUE(QFile::copy(whole, cut.fileName()) && cut.setPermissions(QFile::ReadOwner | QFile::WriteOwner));
    ASSERT_TRUE(cut.resize(cut.size() * 2 / 3));
    const auto source = IncidentSource::ofRecording(cut.fileName());
    ASSERT_TRUE(source.ok()) << source.error().message.toStdString();
    EXPECT_THAT(source.value().damage().toStdString(), AllOf(HasSubstr("is damaged"), HasSubstr("read up to 20")));
    ASSERT_FALSE(source.value().cases().empty());
    EXPECT_THAT(markdownOf(source.value().completed(source.value().cases().back())), HasSubstr("# app2 was down"));

    const auto replay = Replay::open(cut.fileName(), {}, false);
    ASSERT_TRUE(replay.ok());
    EXPECT_TRUE(replay.value()->changes().ok() && replay.value()->gaps(std::chrono::minutes(1)).ok());
}

TEST(IncidentReport, SkimmingALongRecordingGivesTheSameReports)
{
    using namespace std::chrono_literals;
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"long"_s);
    test::RecordingMaker maker(path, 2);
    for (const auto calm : {5min, 50min}) {
        maker.run(calm);
        maker.breakDown(1);
        maker.run(1min);
        maker.mend(1);
    }
    maker.run(10min);
    maker.finish();
    const IncidentSource skimmed = IncidentSource::ofRecording(path).value();
    const IncidentSource exact = IncidentSource::ofRecording(path, false).value();
    ASSERT_EQ(skimmed.cases().size(), 2U);
    for (const std::size_t i : {0U, 1U})
        EXPECT_EQ(markdownOf(skimmed.completed(skimmed.cases()[i])), markdownOf(exact.completed(exact.cases().at(i))));
    const auto whole = [&](const IncidentSource &source) { return source.period(0, maker.utc().toMSecsSinceEpoch()); };
    EXPECT_EQ(whole(skimmed).uptime, whole(exact).uptime);
    EXPECT_LT(whole(skimmed).load.lines.at(0).points.size(), whole(exact).load.lines.at(0).points.size() * 3 / 4);
}

TEST(IncidentReport, BeginsWithTheFindingThatLedToTheCause)
{
    IncidentCase of = tenMinutes();
    std::vector<Incident> stored(3, of.incident); // as 0.4.0 stored them
    for (const int effect : {1, 2}) {
        stored[std::size_t(effect)].id += effect;
        stored[std::size_t(effect)].cause = of.incident.id;
    }
    stored[1].openedAt = of.incident.openedAt.addDays(-7);
    stored[2].openedAt = of.incident.openedAt.addSecs(-60);
    of = casesOf(stored, {}, of.knownUntil).at(0);
    EXPECT_THAT(markdownOf(of), AllOf(HasSubstr("Began:** 2026-03-01 09:59:00"), HasSubstr("Open for:** 11 min"),
                                      HasSubstr("10:00:00 | Rollcall found the cause")));
}

TEST(IncidentReport, TextStaysTextAndSecretsAreHidden)
{
    const QString text = u"<script>%1 ![a](b) | @all\x1b\n# postgres://mm:zq9secret@db/mm"_s;
    IncidentCase of = tenMinutes();
    of.cluster = of.incident.message = text;
    of.incident.acknowledgement = {text, text, of.knownUntil, {}};
    of.incident.problem = {.headline = text,
                           .checks = {{ProblemCheck::Result::Found, text}},
                           .changes = {{{}, text}},
                           .advice = {{text, {}, {}, {}, {}}}};
    of.effects = {of.incident};
    addLine(of, {text, figures::Latency}, {1, 2});

    const QString page = QString::fromUtf8(incidentReport(of, ReportFormat::Html));
    EXPECT_THAT(page.toStdString(), AllOf(HasSubstr("&lt;script&gt;%1"), HasSubstr("@media print"),
                                          Not(HasSubstr("<script")), Not(HasSubstr("zq9secret"))));
    QXmlStreamReader xml(page.section(u"<body>"_s, 1).section(u"</body>"_s, 0, 0));
    while (!xml.atEnd())
        xml.readNext();
    EXPECT_FALSE(xml.hasError()) << xml.errorString().toStdString();
    EXPECT_THAT(markdownOf(of), HasSubstr(R"(\<script\>%1 !\[a\](b) \|)"));
    for (const char *unwanted : {"<script>", "@all", "\x1b", "\n# ", "zq9secret"})
        EXPECT_THAT(markdownOf(of), Not(HasSubstr(unwanted)));
}

TEST(IncidentReport, EvidenceDoesNotRepeatTheCause)
{
    IncidentCase of = tenMinutes();
    of.incident.problem.checks = {{ProblemCheck::Result::Found, of.incident.message}};
    EXPECT_THAT(markdownOf(of), Not(HasSubstr("**found:**")));
    of.incident.message = u"app2 cannot start."_s;
    EXPECT_THAT(markdownOf(of), HasSubstr("- **found:** app2 is down."));
}

TEST(IncidentReport, SaysWhatIsUnknown)
{
    IncidentCase of = tenMinutes();
    EXPECT_THAT(markdownOf(of),
                AllOf(HasSubstr("Still open at:** 2026-03-01 10:10:00"), HasSubstr("does not rule one out"),
                      HasSubstr("No figures"), HasSubstr("may have begun earlier"),
                      HasSubstr("other gaps in the checks are unknown")));
    addLine(of, {u"app1"_s, figures::Latency}, {1, 2, 3});
    of.incident.turn(of.knownUntil.addSecs(-10), {});
    EXPECT_THAT(markdownOf(of), AllOf(HasSubstr("no readings from 2026-03-01 10:00:30 to 2026-03-01 10:09:50"),
                                      HasSubstr("too soon to tell"), Not(HasSubstr("The incident ended"))));
}

TEST(IncidentReport, HasNoFailureRateWithoutRequestsOrAcrossARestart)
{
    IncidentCase of = tenMinutes();
    addLine(of, {u"app2"_s, figures::UsersRequests}, {100, 200, 200, 10, 110});
    addLine(of, {u"app2"_s, figures::UsersErrors}, {5, 55, 55, 0, 25});
    const std::vector<LineChart> charts = incidentCharts(of);
    const auto &points = charts.at(0).lines.at(0).points;
    ASSERT_EQ(points.size(), 2U);
    EXPECT_EQ(points[0].value, 50);
    EXPECT_EQ(points[1].value, 25);
    EXPECT_TRUE(points[1].isAfterGap);
}

TEST(IncidentReport, SaysWhatALargeIncidentLeavesOut)
{
    IncidentCase of = tenMinutes();
    of.incident.targets = {u"app8"_s};
    for (int i = 1; i <= 8; ++i)
        addLine(of, {u"app%1"_s.arg(i), figures::Latency}, {1, 2});
    of.effects.assign(149, of.incident);
    EXPECT_THAT(markdownOf(of), AllOf(HasSubstr("| app8 |"), HasSubstr("Not drawn: app6 and app7."),
                                      HasSubstr("with this cause: 149")));
}
