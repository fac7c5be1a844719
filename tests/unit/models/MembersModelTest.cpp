// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/gossip/MembersModel.h"

#include "support/PrintTo.h"
#include "support/StateFixtures.h"

#include <QJsonArray>
#include <gmock/gmock.h>

namespace rollcall::test {

namespace {

using namespace Qt::StringLiterals;

class MembersModelTest : public testing::Test
{
protected:
    static constexpr qint64 Minute = 60'000;

    ClusterFixture cluster(int nodes) { return ClusterFixture(u"production"_s, nodes, clock).agreed(); }
    /// As the rules report it: each side misses the other.
    ClusterFixture thirdCutOff()
    {
        return cluster(3)
            .add(Code::NodeMissingFromCluster, {2}, {.links = {.reportedBy = QStringList{u"app1"_s, u"app2"_s}}})
            .add(Code::NodeMissingFromCluster, {0}, {.links = {.reportedBy = QStringList{u"app3"_s}}})
            .add(Code::NodeMissingFromCluster, {1}, {.links = {.reportedBy = QStringList{u"app3"_s}}});
    }
    void add(qint64 minute, ClusterFixture fixture) { history.add(minute * Minute, *fixture.state()); }
    void leaveUnwatched(qint64 from, qint64 to)
    {
        gaps.push_back({QDateTime::fromMSecsSinceEpoch(from * Minute), QDateTime::fromMSecsSinceEpoch(to * Minute)});
    }
    /// With their minutes.
    std::string changes(qint64 until = 100)
    {
        QStringList texts;
        for (const MembershipChange &each : history.changes(0, until * Minute, gaps))
            texts << (each.isExact ? u"%1 %2+%3"_s : u"%1 by %2+%3"_s)
                         .arg(standingChangeText(each.nodes, each.standing))
                         .arg(each.at / Minute)
                         .arg(each.lasted / Minute);
        return texts.join(u" | ").toStdString();
    }
    std::string seenMinutes(const QString &node)
    {
        QStringList texts;
        for (const MemberSpan &span : history.spans(node, 100 * Minute, gaps))
            texts << u"%1-%2"_s.arg(span.from / Minute).arg(span.to / Minute);
        return texts.join(u' ').toStdString();
    }
    /// What the others say of each node, after its mark.
    std::string said(ClusterFixture fixture)
    {
        const ClusterStatePtr state = fixture.state();
        model.setMembers(*state, listingNodes(*state), history.changes(0, 100 * Minute, gaps));
        QStringList texts;
        for (int i = 0; i < model.rowCount(); ++i) {
            const TextTable::Row &row = model.row(i);
            texts << (row.isOk ? u"ok"_s : severityName(Severity(row.severity))) + u' ' +
                         row.cells[MembersModel::OthersSay];
        }
        return texts.join(u" | ").toStdString();
    }

    FakeClock clock;
    MembershipHistory history;
    std::vector<RecordingGap> gaps;
    MembersModel model;
};

TEST_F(MembersModelTest, TheMajorityDecidesWhoIsLost)
{
    EXPECT_EQ(said(cluster(1)), "ok No other node");
    EXPECT_EQ(said(cluster(3).split({0, 1}, {2})),
              "ok Alive; app3 disagrees | ok Alive; app3 disagrees | critical Dead");
    EXPECT_EQ(said(cluster(3).believe(0, 2, Belief::NotSeen)), "ok Alive | ok Alive | warning Alive; app1 disagrees");
    EXPECT_EQ(said(cluster(2).believe(0, 1, Belief::Suspected)), "ok Alive | warning Suspected by app1");
    EXPECT_EQ(said(cluster(2).unknownLists(0).unknownLists(1)), "unknown Unknown | unknown Unknown");
    EXPECT_EQ(said(cluster(2).paused()), "unknown Alive | unknown Alive");
}

TEST_F(MembersModelTest, ALossAndItsEndAreOneChangeEach)
{
    add(0, cluster(3));
    add(10, cluster(3).add(Code::GossipSuspect, {1}, {.links = {.reportedBy = QStringList{u"app1"_s}}}));
    add(12, cluster(3));
    add(30, thirdCutOff());
    add(35, cluster(3));
    EXPECT_EQ(changes(), "app3 rejoined 35+0 | app1 and app2 lost app3 30+5 | app1 suspected app2 10+2");
    EXPECT_EQ(changes(32), "app1 and app2 lost app3 30+0 | app1 suspected app2 10+2") << "the past knows no future";
    said(cluster(3));
    EXPECT_EQ(model.row(0).cells[MembersModel::LastChange], u"None seen"_s);
    EXPECT_TRUE(model.row(2).cells[MembersModel::LastChange].startsWith(u"Rejoined "_s));
}

TEST_F(MembersModelTest, ANodeThatIsDownIsNoMemberThoughNoFindingMissesIt)
{
    add(0, cluster(3));
    add(10, cluster(3).breakDown(1));
    add(20, cluster(3));
    EXPECT_EQ(changes(), "app2 rejoined 20+0 | app2 stopped answering 10+10");
    add(30, cluster(3).breakDown(1));
    said(cluster(3));
    EXPECT_TRUE(model.row(1).cells[MembersModel::LastChange].startsWith(u"Stopped answering "_s));
}

TEST_F(MembersModelTest, TheSuspicionsOnTheWayToALossAreNoChanges)
{
    add(0, cluster(3));
    history.add(10 * Minute - 5000,
                *cluster(3)
                     .add(Code::GossipSuspect, {0}, {.links = {.reportedBy = QStringList{u"app3"_s}}})
                     .add(Code::GossipSuspect, {2}, {.links = {.reportedBy = QStringList{u"app1"_s}}})
                     .state());
    add(10, thirdCutOff());
    EXPECT_EQ(changes(), "app1 and app2 lost app3 10+0");
}

TEST_F(MembersModelTest, ASplitThatHealsListByListIsOneReturn)
{
    const auto withStaleLists = [this](const std::vector<int> &stale) {
        QList<Evidence::Links::Link> missing;
        for (const int from : stale) {
            for (int to = 1; to <= 12; ++to) {
                if ((from <= 6) != (to <= 6))
                    missing.append({u"app%1"_s.arg(from), u"app%1"_s.arg(to)});
            }
        }
        return cluster(12).add(Code::ClusterSplit, {0}, {.links = {.missing = missing}});
    };
    std::vector<int> stale{7, 1, 8, 9, 2, 3, 10, 11, 12, 4, 5, 6};
    add(0, cluster(12));
    add(10, withStaleLists(stale));
    for (qint64 at = 15 * Minute; !stale.empty(); at += 900) {
        stale.pop_back();
        history.add(at, *withStaleLists(stale).state());
    }
    EXPECT_EQ(changes(), "app1, app2, app3 and 9 more rejoined 15+0 | "
                         "app1, app2, app3 and 3 more lost app7, app8, app9 and 3 more 10+5 | "
                         "app7, app8, app9 and 3 more lost app1, app2, app3 and 3 more 10+5");
}

TEST_F(MembersModelTest, ANodeThatIsMissedBeforeItIsKnownToBeDownIsOneChange)
{
    add(0, cluster(3));
    add(10, thirdCutOff());
    history.add(10 * Minute + 2300, *cluster(3).breakDown(2).state());
    EXPECT_EQ(changes(), "app3 stopped answering 10+0");
}

TEST_F(MembersModelTest, TwoNodesLoseEachOther)
{
    add(0, cluster(2));
    add(5, cluster(2)
               .add(Code::NodeMissingFromCluster, {0}, {.links = {.reportedBy = QStringList{u"app2"_s}}})
               .add(Code::NodeMissingFromCluster, {1}, {.links = {.reportedBy = QStringList{u"app1"_s}}}));
    EXPECT_EQ(changes(), "app1 and app2 lost sight of each other 5+0");
}

TEST_F(MembersModelTest, NobodyIsAMemberWhileNothingWasSeen)
{
    add(5, cluster(3));
    add(10, cluster(3).offline());
    add(20, cluster(3));
    add(30, cluster(3).unknownLists(0).unknownLists(1).unknownLists(2));
    add(40, cluster(3));
    leaveUnwatched(50, 60);
    add(60, thirdCutOff());
    leaveUnwatched(90, 100);
    EXPECT_EQ(seenMinutes(u"app1"_s), "5-10 20-30 40-50 60-90");
    EXPECT_EQ(changes(), "app1 and app2 lost app3 by 60+0");
}

} // namespace

} // namespace rollcall::test
