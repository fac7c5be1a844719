// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/incidents/IncidentTimeline.h"

#include "base/Utc.h"
#include "support/PrintTo.h"
#include "ui/models/Words.h"
#include "ui/models/incidents/IncidentsModel.h"

#include <gmock/gmock.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

class IncidentTimelineTest : public testing::Test
{
protected:
    QDateTime start{QDate(2026, 3, 1), QTime(14, 0), Utc};
    Incident incident;

    IncidentTimelineTest()
    {
        incident.id = 1;
        incident.openedAt = start;
    }
    QString local(int seconds) const { return words::moment(start.addSecs(seconds), start.toLocalTime().date()); }
};

TEST_F(IncidentTimelineTest, SpansFollowEachOtherUpToNow)
{
    incident.course = {{start, Severity::Warning},
                       {start.addSecs(60), Severity::Critical},
                       {start.addSecs(120), {}},
                       {start.addSecs(540), Severity::Critical}};
    const IncidentTimeline course = IncidentTimeline::make(incident, start.addSecs(600));
    ASSERT_EQ(course.spans.size(), 4U);
    EXPECT_DOUBLE_EQ(course.spans[0].from, 0);
    EXPECT_DOUBLE_EQ(course.spans[1].to, 0.2);
    EXPECT_DOUBLE_EQ(course.spans[2].to, 0.9);
    EXPECT_DOUBLE_EQ(course.spans[3].to, 1);
    EXPECT_EQ(course.spans[0].text, u"Warning from %1 to %2 (60 s)"_s.arg(local(0), local(60)));
    EXPECT_EQ(course.spans[2].text, u"Gone from %1 to %2 (7 min)"_s.arg(local(120), local(540)));
    EXPECT_EQ(course.spans[3].text, u"Critical from %1 to now (60 s)"_s.arg(local(540)));
    // From bad to worse is one time.
    EXPECT_EQ(course.text, u"Occurred 2 time(s) since %1, gone for 7 min of 10 min"_s.arg(local(0)));
    EXPECT_EQ(course.end, u"now"_s);
    EXPECT_TRUE(course.isWorthAStrip());
    EXPECT_EQ(course.at(0.5), &course.spans[2]);
    EXPECT_EQ(course.at(1), &course.spans[3]);
    EXPECT_EQ(course.at(-0.1), nullptr);
    EXPECT_EQ(course.at(1.1), nullptr);
}

TEST_F(IncidentTimelineTest, EffectsShareTheRowOfTheirCauseUnlessTheyOutlastIt)
{
    const auto made = [this](qint64 id, qint64 cause, bool isOpen) {
        Incident each = incident;
        each.id = id;
        each.cause = cause;
        each.targets = QStringList{u"app1"_s};
        each.closedAt = isOpen ? QDateTime() : start;
        return each;
    };
    IncidentsModel model;
    model.setPast(casesOf({made(1, 0, false), made(2, 1, false), made(3, 2, false), made(4, 1, true)}), {}, false,
                  start);
    ASSERT_EQ(model.rowCount(), 2);
    EXPECT_EQ(model.item(0)->row.incident, 4);
    EXPECT_EQ(model.rowAbout(u"2"_s), 1);
    EXPECT_EQ(model.rowAbout(u"3"_s), 1);
    EXPECT_EQ(model.exported(u"a.csv"_s, {}).count('\n'), 1 + 4) << "all are exported";
    const QByteArray table = model.exported(u"a.md"_s, u"a|b"_s);
    EXPECT_EQ(table.count('\n'), 2 + 2) << "the rows of the page";
    EXPECT_TRUE(table.startsWith("| a\\|b |") && table.contains("| Lasted | Impact |"));
}

TEST_F(IncidentTimelineTest, EndsWhereTheIncidentDid)
{
    incident.course = {{start, Severity::Critical},
                       {start.addSecs(60), {}},
                       {start.addSecs(90), Severity::Critical},
                       {start.addSecs(120), {}}};
    incident.closedAt = start.addSecs(120);
    const IncidentTimeline course = IncidentTimeline::make(incident, start.addDays(3));
    ASSERT_EQ(course.spans.size(), 3U) << "that it is over is no span";
    EXPECT_DOUBLE_EQ(course.spans[2].to, 1);
    EXPECT_EQ(course.end, words::moment(incident.closedAt, start.addDays(3).toLocalTime().date()));
    EXPECT_FALSE(course.spans[2].text.contains(u"now"_s));
}

TEST_F(IncidentTimelineTest, WhatWasThereAllTheTimeNeedsNoStrip)
{
    EXPECT_FALSE(IncidentTimeline::make(incident, start.addSecs(60)).isWorthAStrip());
    EXPECT_TRUE(IncidentTimeline::make(incident, start.addSecs(60)).text.isEmpty());
    incident.course = {{start, Severity::Critical}};
    const IncidentTimeline course = IncidentTimeline::make(incident, start.addSecs(60));
    EXPECT_FALSE(course.isWorthAStrip());
    EXPECT_EQ(course.text, u"Open the whole time: 60 s"_s);
    // A clock that was set back.
    EXPECT_TRUE(IncidentTimeline::make(incident, start.addSecs(-60)).spans.empty());
}

} // namespace
