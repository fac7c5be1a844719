// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/IncidentTracker.h"

#include "base/Utc.h"
#include "cluster/ClusterFile.h"
#include "health/model/EvidenceJson.h"
#include "incidents/IncidentJson.h"

#include <QJsonArray>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using Kind = IncidentChange::Kind;

class IncidentTrackerTest : public testing::Test
{
protected:
    IncidentTrackerTest()
    {
        ClusterFile cluster;
        cluster.name = u"production"_s;
        cluster.publicUrl = QUrl(u"http://127.0.0.1:80"_s);
        for (const QString &name : {u"app1"_s, u"app2"_s, u"app3"_s}) {
            Node node;
            node.name = name;
            cluster.nodes.push_back(node);
        }
        file = std::make_shared<const ClusterFile>(cluster);
    }

    static Finding finding(Code code, const std::vector<int> &targets, const Evidence &evidence = {})
    {
        Finding made;
        made.code = code;
        made.severity = defaultSeverity(code);
        made.evidence = evidence;
        for (const int target : targets)
            made.targets.push_back(TargetId{target});
        return made;
    }

    std::vector<IncidentChange> at(int seconds, std::vector<Finding> findings, bool isOffline = false)
    {
        ClusterState state;
        state.file = file;
        state.isFirstSweep = false;
        state.isOffline = isOffline;
        state.utc = start.addSecs(seconds);
        for (Finding &each : findings) {
            const QString key = codeName(each.code);
            if (!since.contains(key))
                since[key] = state.utc;
            each.since = since[key];
        }
        for (const QString &key : since.keys()) {
            if (std::none_of(findings.begin(), findings.end(),
                             [&key](const Finding &each) { return codeName(each.code) == key; }))
                since.remove(key);
        }
        state.findings = std::move(findings);
        std::vector<IncidentChange> changes = book.take(state);
        all.insert(all.end(), changes.begin(), changes.end());
        return changes;
    }

    static std::vector<Kind> kinds(const std::vector<IncidentChange> &changes)
    {
        std::vector<Kind> result;
        for (const IncidentChange &change : changes)
            result.push_back(change.kind);
        return result;
    }

    std::shared_ptr<const ClusterFile> file;
    QDateTime start = QDateTime(QDate(2026, 3, 1), QTime(2, 0), Utc);
    QMap<QString, QDateTime> since;
    IncidentTracker book;
    std::vector<IncidentChange> all;
};

TEST_F(IncidentTrackerTest, OpensAtOnceWhatItsRuleHasTriedTwiceAndClosesItAfterACalm)
{
    EXPECT_EQ(kinds(at(0, {finding(Code::NodeUnreachable, {2})})), std::vector{Kind::Opened});
    EXPECT_TRUE(at(15, {finding(Code::NodeUnreachable, {2})}).empty());
    EXPECT_TRUE(at(30, {}).empty());
    EXPECT_TRUE(at(45, {}).empty()) << "15 s are no calm";
    const auto closed = at(60, {});
    ASSERT_EQ(kinds(closed), std::vector{Kind::Closed});
    EXPECT_EQ(closed[0].incident.closedAt, start.addSecs(30)) << "it was over when it was first away";
    EXPECT_EQ(closed[0].incident.targets, QStringList{u"app3"_s});
    EXPECT_TRUE(book.open().empty());
}

TEST_F(IncidentTrackerTest, WhatComesBackWithinTheCalmIsTheSameIncident)
{
    at(0, {finding(Code::NodeUnreachable, {2})});
    at(15, {});
    EXPECT_TRUE(at(30, {finding(Code::NodeUnreachable, {2})}).empty());
    ASSERT_EQ(book.open().size(), 1U);
    EXPECT_EQ(book.open()[0].times, 2);
}

TEST_F(IncidentTrackerTest, AFindingThatDoesNotLastIsNoIncident)
{
    EXPECT_TRUE(at(0, {finding(Code::ClockSkew, {1})}).empty());
    EXPECT_TRUE(at(10, {}).empty());
    EXPECT_TRUE(at(12, {finding(Code::ClockSkew, {1})}).empty());
    EXPECT_EQ(kinds(at(27, {finding(Code::ClockSkew, {1})})), std::vector{Kind::Opened});
}

TEST_F(IncidentTrackerTest, InfoIsNoIncident)
{
    at(0, {finding(Code::MetricsUnavailable, {0})});
    EXPECT_TRUE(at(600, {finding(Code::MetricsUnavailable, {0})}).empty());
}

TEST_F(IncidentTrackerTest, ADeadNodeExplainsWhatItsPeersSayOfIt)
{
    const std::vector<Finding> findings{finding(Code::GossipDead, {2}), finding(Code::NodeMissingFromCluster, {2})};
    at(0, findings);
    std::vector<Finding> more = findings;
    more.push_back(finding(Code::NodeUnreachable, {2}));
    const auto opened = at(15, more);
    ASSERT_EQ(kinds(opened), std::vector{Kind::Opened});
    at(60, more);
    const std::vector<Incident> open = book.open();
    ASSERT_EQ(open.size(), 1U);
    EXPECT_EQ(open[0].code, Code::NodeUnreachable);
    ASSERT_EQ(open[0].rows().size(), 3U);
    EXPECT_EQ(open[0].rows()[1].cause, open[0].id);
    EXPECT_EQ(open[0].rows()[2].cause, open[0].id);
    EXPECT_EQ(std::count_if(all.begin(), all.end(),
                            [](const IncidentChange &c) { return c.kind == Kind::Opened && c.incident.isRoot(); }),
              1);
}

TEST_F(IncidentTrackerTest, WhatOutlivesItsCauseIsToldOfThen)
{
    const Finding dead = finding(Code::NodeUnreachable, {2});
    const Finding missing = finding(Code::NodeMissingFromCluster, {2});
    for (int s = 0; s <= 60; s += 15)
        at(s, {dead, missing});
    EXPECT_TRUE(at(75, {missing}).empty());
    const auto changes = at(90, {missing});
    ASSERT_EQ(kinds(changes), std::vector{Kind::Opened});
    EXPECT_TRUE(changes[0].incident.isRoot());
    EXPECT_EQ(changes[0].incident.code, Code::NodeMissingFromCluster);
    EXPECT_EQ(kinds(at(105, {missing})), std::vector{Kind::Closed});
}

TEST_F(IncidentTrackerTest, WhatOnlyBeginsAsItsCauseEndsIsNoNewIncident)
{
    at(0, {finding(Code::NodeUnreachable, {2})});
    at(5, {finding(Code::NodeWebsocketRefused, {2})});
    EXPECT_TRUE(book.tracks().front().hasRemains);
    EXPECT_EQ(book.tracks().size(), 1U);
}

TEST_F(IncidentTrackerTest, ADeadProxyIsOneIncident)
{
    for (int s = 0; s <= 90; s += 15)
        at(s, {finding(Code::ProxyUnreachable, {3}), finding(Code::ProxyWebsocketRefused, {3}),
               finding(Code::ProxyNodeNotReached, {0})});
    ASSERT_EQ(book.open().size(), 1U);
    const auto open = book.open()[0].rows();
    ASSERT_EQ(open.size(), 3U);
    EXPECT_EQ(std::count_if(open.begin(), open.end(), [](const Incident &each) { return each.isRoot(); }), 1);
}

TEST_F(IncidentTrackerTest, KeepsWhatTheMachineFirstShowed)
{
    for (int s = 0; const QString &cause : {u"young"_s, u"other-address"_s, u"no-process"_s, u"hangs"_s})
        at(s += 15, {finding(Code::NodeUnreachable, {1}, {.host = {.cause = cause}})});
    EXPECT_EQ(evidenceJson(*book.open().at(0).evidence->firstCause),
              QJsonObject({{u"target"_s, u"app2"_s}, {u"hostCause"_s, u"other-address"_s}}));
}

TEST_F(IncidentTrackerTest, ASplitIsOneIncidentWithItsPartsUnderIt)
{
    const std::vector<Finding> findings{finding(Code::ClusterAlone, {2}),
                                        finding(Code::ClusterSplit, {0, 1, 2}),
                                        finding(Code::GossipDead, {0}),
                                        finding(Code::GossipDead, {1}),
                                        finding(Code::GossipDead, {2}),
                                        finding(Code::NodeMissingFromCluster, {0}),
                                        finding(Code::NodeMissingFromCluster, {1}),
                                        finding(Code::NodeMissingFromCluster, {2})};
    std::vector<IncidentChange> told;
    for (int s = 0; s <= 120; s += 15) {
        for (IncidentChange &change : at(s, findings)) {
            if (change.kind == Kind::Opened && change.incident.isRoot())
                told.push_back(std::move(change));
        }
    }
    ASSERT_EQ(told.size(), 1U);
    EXPECT_EQ(told.front().incident.code, Code::ClusterSplit);
    EXPECT_EQ(book.open().at(0).rows().size(), findings.size());
}

TEST_F(IncidentTrackerTest, NothingEndsWhileTheWorkstationIsOffline)
{
    at(0, {finding(Code::NodeUnreachable, {2})});
    for (int s = 15; s <= 600; s += 15)
        at(s, {finding(Code::SelfOffline, {})}, true);
    EXPECT_EQ(book.open().size(), 2U);
    EXPECT_EQ(std::count_if(all.begin(), all.end(), [](const auto &c) { return c.kind == Kind::Closed; }), 0);
    EXPECT_TRUE(book.open()[0].isOngoing());
}

TEST_F(IncidentTrackerTest, WhatComesAndGoesFlapsAndIsToldOnce)
{
    for (int i = 0; i < 40; ++i) {
        std::vector<Finding> findings;
        if (i % 4 < 2)
            findings.push_back(finding(Code::NodeUnreachable, {1}));
        at(i * 15, findings);
    }
    const auto count = [this](Kind kind) {
        return std::count_if(all.begin(), all.end(), [kind](const auto &change) { return change.kind == kind; });
    };
    EXPECT_EQ(count(Kind::FlappingBegan), 1);
    EXPECT_LE(count(Kind::Opened), 3);
    ASSERT_EQ(book.open().size(), 1U);
    EXPECT_TRUE(book.open()[0].isFlapping);
    for (int i = 40; i < 80; ++i)
        at(i * 15, {});
    EXPECT_EQ(count(Kind::Closed), 1);
    EXPECT_TRUE(book.open().empty());
}

TEST_F(IncidentTrackerTest, WhatComesAndGoesDoesNotCollectTheIncidentsThatItExplained)
{
    const Finding effect = finding(Code::ErrorsHigh, {0, 1, 2}, {.figures = {.share = 0.9}}),
                  cause = finding(Code::ComponentFailed, {0, 1, 2}, {.subject = {.component = u"database"_s}});
    for (int s = 0; s < 6000; s += 15) {
        std::vector<Finding> findings;
        if (s % 600 >= 60 && s % 600 < 120)
            findings.push_back(cause);
        if (s % 600 < 120 && s >= 1800)
            findings.push_back(effect);
        at(s, findings);
    }
    EXPECT_GE(std::ranges::count(all, Kind::Folded, &IncidentChange::kind), 3);
    ASSERT_EQ(book.open().size(), 1U);
    EXPECT_TRUE(book.open()[0].isFlapping);
}

TEST_F(IncidentTrackerTest, AnAcknowledgementNeedsAReasonHasAnEndAndFallsWhenItGetsWorse)
{
    Finding certificate = finding(Code::TlsExpires, {0});
    certificate.severity = Severity::Warning;
    at(0, {certificate});
    const qint64 id = book.open()[0].id;
    EXPECT_TRUE(book.acknowledge(id, Acknowledgement{u"me"_s, u"  "_s, start, {}}).empty());
    const auto changes =
        book.acknowledge(id, Acknowledgement{u"me"_s, u"renewal ordered"_s, start, start.addSecs(3600)});
    ASSERT_EQ(kinds(changes), std::vector{Kind::Acknowledged});
    EXPECT_TRUE(changes[0].incident.isAcknowledged(start.addSecs(3599)));
    EXPECT_FALSE(changes[0].incident.isAcknowledged(start.addSecs(3600)));
    certificate.severity = Severity::Critical;
    ASSERT_EQ(kinds(at(15, {certificate})), std::vector{Kind::Worsened});
    EXPECT_FALSE(book.open()[0].acknowledgement.has_value());
}

TEST_F(IncidentTrackerTest, MaintenanceKeepsItQuietAndTellsWhatIsLeftAfterwards)
{
    MaintenanceWindow window;
    window.id = u"1"_s;
    window.targets = {u"app3"_s};
    window.from = start.addSecs(-60);
    window.to = start.addSecs(100);
    book.setMaintenance({window});
    const auto opened = at(0, {finding(Code::NodeUnreachable, {2})});
    ASSERT_EQ(kinds(opened), std::vector{Kind::Opened});
    EXPECT_TRUE(opened[0].incident.isInMaintenance);
    EXPECT_FALSE(
        at(1, {finding(Code::NodeUnreachable, {2}), finding(Code::ProxyUnreachable, {3})})[0].incident.isInMaintenance);
    const auto left = at(131, {finding(Code::NodeUnreachable, {2}), finding(Code::ProxyUnreachable, {3})});
    ASSERT_EQ(kinds(left), std::vector{Kind::Opened});
    EXPECT_FALSE(left[0].incident.isInMaintenance);
}

TEST_F(IncidentTrackerTest, GoesOnWithWhatWasOpenBefore)
{
    at(0, {finding(Code::NodeUnreachable, {2})});
    const std::vector<Incident> before = book.open();
    IncidentTracker next;
    next.restore(before, book.nextId());
    std::swap(book, next);
    EXPECT_TRUE(at(300, {finding(Code::NodeUnreachable, {2})}).empty());
    EXPECT_EQ(book.open()[0].openedAt, start);
    at(315, {});
    EXPECT_EQ(kinds(at(345, {})), std::vector{Kind::Closed});
}

TEST_F(IncidentTrackerTest, GoesOnWithWhatAnotherCopyWrote)
{
    at(0, {finding(Code::NodeUnreachable, {1}), finding(Code::TlsName, {2})});
    ASSERT_EQ(book.open().size(), 2U);
    Incident same = book.open()[1]; // the same trouble under the other's id, acknowledged there
    same.id = 7;
    same.acknowledgement = Acknowledgement{u"me"_s, u"known"_s, start, start.addSecs(60)};
    Incident other = same; // and one that is over here
    other.id = 1;
    other.targets = {u"elsewhere"_s};
    other.faults.clear();
    other.key.clear();
    other.acknowledgement.reset();
    book.restore({other, same}, 9);
    const std::vector<Incident> open = book.open();
    ASSERT_EQ(open.size(), 3U);
    EXPECT_EQ(open[0].id, 1);
    EXPECT_EQ(open[1], same);
    EXPECT_EQ(open[2].id, 9) << "the other's 1 is another one";
    EXPECT_EQ(book.nextId(), 10);
    EXPECT_TRUE(at(15, {finding(Code::NodeUnreachable, {1}), finding(Code::TlsName, {2})}).empty());
    EXPECT_EQ(kinds(at(45, {finding(Code::NodeUnreachable, {1}), finding(Code::TlsName, {2})})),
              std::vector{Kind::Closed});
}

TEST_F(IncidentTrackerTest, KeepsHowItCameAndWent)
{
    Finding worse = finding(Code::NodeUnreachable, {2});
    Finding mild = worse;
    mild.severity = Severity::Warning;
    at(0, {mild});
    at(10, {mild});
    at(20, {worse});
    at(30, {}, true); // offline: nothing is known, so nothing turned
    at(40, {});
    at(50, {});
    at(60, {worse});
    at(70, {});
    const std::vector<IncidentTurn> course{{start, Severity::Warning},
                                           {start.addSecs(20), Severity::Critical},
                                           {start.addSecs(40), {}},
                                           {start.addSecs(60), Severity::Critical},
                                           {start.addSecs(70), {}}};
    EXPECT_EQ(book.open().at(0).course, course);
    at(300, {});
    ASSERT_EQ(all.back().kind, Kind::Closed);
    EXPECT_EQ(all.back().incident.course, course) << "its end is its last turn";
}

TEST_F(IncidentTrackerTest, KeepsTheNewestTurnsAlone)
{
    for (int i = 0; i < 500; ++i)
        at(i * 5, i % 2 == 0 ? std::vector<Finding>{finding(Code::NodeUnreachable, {2})} : std::vector<Finding>{});
    const Incident incident = book.open().at(0);
    EXPECT_EQ(incident.course.size(), Incident::MostTurns);
    EXPECT_EQ(incident.course.back().at, start.addSecs(499 * 5));
    EXPECT_EQ(incidentFrom(toJson(incident)), incident);
}

TEST_F(IncidentTrackerTest, AnIncidentOfAnEarlierVersionHasItsBeginForACourse)
{
    at(0, {finding(Code::NodeUnreachable, {2})});
    QJsonObject json = toJson(book.open().at(0));
    json.remove(u"course"_s);
    Incident old = incidentFrom(json).value_or(Incident{});
    EXPECT_TRUE(old.course.empty());
    IncidentTracker next;
    next.restore({old}, 2);
    EXPECT_EQ(next.open().at(0).course, (std::vector<IncidentTurn>{{start, Severity::Critical}}));
}

TEST_F(IncidentTrackerTest, WhatCannotBeReadOfACourseIsLeftOut)
{
    at(0, {finding(Code::NodeUnreachable, {2})});
    QJsonObject json = toJson(book.open().at(0));
    json[u"course"_s] = QJsonArray{QJsonArray{u"2026-03-01T02:00:00.000Z"_s, u"critical"_s},
                                   QJsonArray{u"2026-03-01T01:00:00.000Z"_s, QJsonValue()}, // runs backwards
                                   QJsonArray{u"never"_s, u"critical"_s},
                                   QJsonArray{u"2026-03-01T02:00:10.000Z"_s, u"dreadful"_s},
                                   u"nothing"_s,
                                   QJsonArray{u"2026-03-01T02:00:20.000Z"_s, QJsonValue()}};
    EXPECT_EQ(incidentFrom(json).value_or(Incident{}).course,
              (std::vector<IncidentTurn>{{start, Severity::Critical}, {start.addSecs(20), {}}}));
}

TEST_F(IncidentTrackerTest, GoesThroughItsTextUnharmed)
{
    at(0, {finding(Code::NodeUnreachable, {2}, {.answer = {.kind = u"refused"_s}})});
    book.acknowledge(1, Acknowledgement{u"me"_s, u"=cmd|x \"y\""_s, start, start.addSecs(60)});
    const Incident incident = book.open()[0];
    const auto again = incidentFrom(toJson(incident));
    ASSERT_TRUE(again.has_value());
    EXPECT_EQ(*again, incident);
    EXPECT_FALSE(incidentFrom({{u"id"_s, 1}}).has_value());
    EXPECT_TRUE(toCsv({incident}).contains("\"'=cmd|x \"\"y\"\"\""));
}

TEST(Maintenance, AWeeklyWindowHoldsAtTheSameLocalTimeEachWeek)
{
    MaintenanceWindow window;
    window.id = u"w"_s;
    window.from = QDateTime(QDate(2026, 3, 3), QTime(23, 0));
    window.to = QDateTime(QDate(2026, 3, 4), QTime(1, 0));
    window.repeat = MaintenanceWindow::Repeat::Weekly;
    EXPECT_TRUE(window.holds(QDateTime(QDate(2026, 3, 4), QTime(0, 30)), u"app1"_s));
    EXPECT_FALSE(window.holds(QDateTime(QDate(2026, 3, 5), QTime(0, 30)), u"app1"_s));
    // Weeks later, with another offset of local time in between.
    EXPECT_TRUE(window.holds(QDateTime(QDate(2026, 6, 2), QTime(23, 0)), u"app1"_s));
    EXPECT_FALSE(window.holds(QDateTime(QDate(2026, 6, 3), QTime(1, 0)), u"app1"_s)) << "the end is over";
    EXPECT_FALSE(window.holds(QDateTime(QDate(2026, 3, 3), QTime(22, 59)), u"app1"_s));
    window.targets = {u"app2"_s};
    EXPECT_FALSE(window.holds(QDateTime(QDate(2026, 3, 4), QTime(0, 30)), u"app1"_s));
    EXPECT_FALSE(window.holds(QDateTime(QDate(2026, 3, 4), QTime(0, 30)), {}));
    EXPECT_EQ(maintenanceFrom(toJson(window)).value_or(MaintenanceWindow{}).targets, window.targets);
}

TEST_F(IncidentTrackerTest, AClockThatIsSetBackDelaysNoIncident)
{
    const Finding slow = finding(Code::AnswerSlow, {1});
    EXPECT_TRUE(at(0, {slow}).empty());
    EXPECT_TRUE(at(30, {slow}).empty());
    constexpr int Hour = 3600;
    EXPECT_TRUE(at(30 - Hour, {slow}).empty()) << "it has lasted for 30 s";
    const auto opened = at(50 - Hour, {slow});
    ASSERT_EQ(kinds(opened), std::vector{Kind::Opened});
    EXPECT_EQ(opened[0].incident.openedAt, start.addSecs(-Hour));
    EXPECT_TRUE(at(60 - Hour, {}).empty());
    EXPECT_TRUE(at(60 - 2 * Hour, {}).empty()) << "it has been away for no time";
    const auto closed = at(100 - 2 * Hour, {});
    ASSERT_EQ(kinds(closed), std::vector{Kind::Closed});
    EXPECT_EQ(closed[0].incident.closedAt, closed[0].incident.openedAt.addSecs(60))
        << "no incident ends before it begins";
}

TEST(IncidentHarms, StayBoundedAndKeepTheirLength)
{
    using Level = UptimeSpan::Level;
    const auto lengthOf = [](const Incident &incident, Level level) {
        qint64 length = 0;
        for (const UptimeSpan &span : incident.felt())
            length += span.level == level ? span.to - span.from : 0;
        return length;
    };
    constexpr qint64 Began = 1'800'000'000'000, Relapses = 20'000;
    Incident incident;
    std::size_t most = 0;
    for (qint64 at = Began; at < Began + Relapses * 300'000; at += 300'000) {
        incident.harms.push_back({{at, at + 50'000, Level::Degraded}, u"post"_s, 0, false});
        incident.harms.push_back({{at + 10'000, at + 40'000, Level::Outage}, u"post"_s, 0, false});
        incident.condenseHarms(at - 3'600'000);
        most = std::max(most, incident.harms.size());
    }
    EXPECT_LE(most, 300U);
    EXPECT_EQ(lengthOf(incident, Level::Outage), Relapses * 30'000);
    EXPECT_EQ(lengthOf(incident, Level::Degraded), Relapses * 20'000);
    EXPECT_EQ(incident.felt().front().from, Began);
    EXPECT_EQ(incident.felt().back().to, Began + Relapses * 300'000 - 250'000);
}

} // namespace
} // namespace rollcall
