// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/desktop/NoticeBody.h"

#include "diagnosis/ProblemWording.h"
#include "support/PrintTo.h"

#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;

ClusterStatePtr clusterOf(const QStringList &names)
{
    ClusterFile file;
    for (const QString &name : names) {
        Node node;
        node.name = name;
        node.url = QUrl(u"http://%1:8065"_s.arg(name));
        file.nodes.push_back(node);
    }
    auto state = std::make_shared<ClusterState>();
    state->file = std::make_shared<const ClusterFile>(file);
    return state;
}

TEST(NoticeBody, SaysWhatToDoFirstByWhatWasSeen)
{
    const ClusterStatePtr state = clusterOf({u"app1"_s, u"app2"_s});
    Incident incident;
    incident.code = Code::NodeUnreachable;
    incident.targets = {u"app1"_s};
    QStringList all;
    for (const QString &kind : {u"refused"_s, u"timeout"_s, u"dns"_s, u"reset"_s}) {
        incident.evidence = Evidence{.answer = {.kind = kind}};
        all << NoticeBody::whatToDo(Wording(), incident, state);
    }
    EXPECT_EQ(all.removeDuplicates(), 0);
    EXPECT_TRUE(all.front().startsWith(u"The machine is up, but nothing listens on port 8065."_s));
    EXPECT_TRUE(all.front().contains(u"\napp1$ systemctl show mattermost"_s)) << all.front().toStdString();
    EXPECT_TRUE(NoticeBody::whatToDo(Wording(), incident, clusterOf({u"app2"_s})).isEmpty()) << "it is gone";
    EXPECT_TRUE(NoticeBody::whatToDo(Wording(), incident, nullptr).isEmpty());
}

TEST(NoticeBody, TheDateIsSaidOfWhatBeganOnAnotherDay)
{
    const QDateTime now = QDateTime(QDate(2026, 3, 2), QTime(9, 0));
    Incident incident;
    incident.targets = {u"app1"_s};
    incident.openedAt = QDateTime(QDate(2026, 3, 2), QTime(8, 5));
    EXPECT_EQ(NoticeBody::footing(incident, nullptr, now), u"Since 08:05"_s);
    incident.openedAt = QDateTime(QDate(2026, 3, 1), QTime(23, 5));
    EXPECT_EQ(NoticeBody::footing(incident, nullptr, now), u"Since 2026-03-01 23:05"_s);
}

TEST(NoticeBody, CountsTheNodesAndNotTheProxy)
{
    const ClusterStatePtr state = clusterOf({u"app1"_s, u"app2"_s});
    const QDateTime now = QDateTime(QDate(2026, 3, 2), QTime(9, 0));
    Incident incident;
    incident.openedAt = now;
    incident.targets = {u"app2"_s, u"app1"_s};
    EXPECT_EQ(NoticeBody::footing(incident, state, now), u"Since 09:00 · 2 of 2 nodes"_s);
    incident.targets = {u"proxy"_s};
    EXPECT_EQ(NoticeBody::footing(incident, state, now), u"Since 09:00"_s);
}

TEST(NoticeBody, KnowsASentenceInAVerdict)
{
    EXPECT_TRUE(isSaidIn(u"The clock of app2 is off; app1 is healthy."_s, u"the clock of app2 is off."_s));
    EXPECT_FALSE(isSaidIn(u"app1 is down."_s, u"app2 is down."_s));
    EXPECT_FALSE(isSaidIn(u"app1 is down."_s, {}));
}

} // namespace
} // namespace rollcall
