// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/WatchCommand.h"

#include "base/Utc.h"
#include "health/model/Healthy.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace Qt::StringLiterals;

namespace {

Finding finding(Code code, int target, const Evidence &evidence = {}, Severity severity = Severity::Warning)
{
    Finding made;
    made.code = code;
    made.severity = severity;
    made.targets = {TargetId{target}};
    made.evidence = evidence;
    return made;
}

/// Three nodes, and the proxy as target 3.
const ClusterFile &cluster()
{
    static const ClusterFile file = [] {
        ClusterFile made;
        for (const QString &name : {u"app1"_s, u"app2"_s, u"app3"_s})
            made.nodes.emplace_back().name = name;
        made.publicUrl = QUrl(u"https://chat.example.com"_s);
        return made;
    }();
    return file;
}

/// The states of a watch whose sentence stands, through the lines of both formats.
class Lines : public testing::Test
{
protected:
    /// The JSON line as `+code<cause` and `-code<cause`; empty if there is none. `seen` is what is not told besides.
    QString say(std::vector<Finding> told, const std::vector<Finding> &seen = {})
    {
        ClusterState state;
        state.file = std::make_shared<const ClusterFile>(cluster());
        state.state = State::Critical;
        state.isFirstSweep = false;
        state.changedAt = QDateTime(QDate(2026, 1, 1), QTime(0, 0), Utc);
        for (int i = 0; i < 4; ++i) {
            auto target = std::make_shared<TargetState>();
            target->id = TargetId{i};
            target->settings.isProxy = i == 3;
            state.targets.push_back(target);
        }
        sortFindings(told);
        state.findings = told;
        state.confirmed = confirmedOf(state);
        state.findings.insert(state.findings.end(), seen.begin(), seen.end());
        sortFindings(state.findings);

        const Output nowhere(-1);
        m_plainLines += m_plain.lineFor(state, nowhere).has_value();
        const QJsonDocument line = QJsonDocument::fromJson(m_json.lineFor(state, nowhere).value_or(QString()).toUtf8());
        QStringList parts;
        for (const auto &[sign, key] : {std::pair(u"+"_s, u"changed"_s), std::pair(u"-"_s, u"resolved"_s)}) {
            for (const QJsonValue each : line[key].toArray()) {
                const QJsonValue cause = each[u"causedBy"_s];
                parts.append(sign + each[u"code"_s].toString());
                if (!cause.isUndefined())
                    parts.last() += u'<' + cause.toString();
            }
        }
        return parts.join(u' ');
    }

    static Invocation asJson()
    {
        Invocation invocation;
        invocation.isJson = true;
        return invocation;
    }

    ChangeLines m_json{asJson()};
    ChangeLines m_plain{Invocation{}};
    int m_plainLines = 0;
};

} // namespace

TEST(ChangeBetween, TellsNewResolvedAndUntouched)
{
    const Finding stays = finding(Code::ClockSkew, 0);
    const Finding goes = finding(Code::AnswerSlow, 1);
    const Finding comes = finding(Code::AnswerSlow, 2);
    const Change change = changeBetween(cluster(), {stays, goes}, {comes, stays});
    EXPECT_EQ(change.changed, std::vector<Finding>{comes});
    EXPECT_EQ(change.resolved, std::vector<Finding>{goes});
    EXPECT_TRUE(changeBetween(cluster(), {stays, goes}, {goes, stays}).isEmpty());
}

TEST(ChangeBetween, NumbersAndTimesAloneAreNoChange)
{
    Finding later = finding(Code::GoroutinesRising, 0, {.details = {{"slope", 4.5}, {"list", QJsonArray{1, u"a"_s}}}});
    later.since = QDateTime(QDate(2026, 1, 1), QTime(0, 0), Utc);
    const Finding before =
        finding(Code::GoroutinesRising, 0, {.details = {{"slope", 3}, {"list", QJsonArray{2, u"a"_s}}}});
    EXPECT_TRUE(changeBetween(cluster(), {before}, {later}).isEmpty());
}

TEST(ChangeBetween, OtherWordsOrAnotherSeverityAreAChangeAndNotResolved)
{
    const Finding before = finding(Code::ConfigMismatch, 0);
    const Finding withKeys = finding(Code::ConfigMismatch, 0, {.compared = {.keys = QStringList{u"A.B"_s}}});
    EXPECT_EQ(changeBetween(cluster(), {before}, {withKeys}).changed, std::vector<Finding>{withKeys});
    EXPECT_TRUE(changeBetween(cluster(), {before}, {withKeys}).resolved.empty());
    const Finding worse = finding(Code::ConfigMismatch, 0, {}, Severity::Critical);
    EXPECT_EQ(changeBetween(cluster(), {before}, {worse}).changed, std::vector<Finding>{worse});
}

TEST_F(Lines, JsonListsConsequencesAndNotesThatLeaveTheSentenceAsItIs)
{
    const Finding down = finding(Code::NodeUnreachable, 1, {}, Severity::Critical);
    const Finding dead = finding(Code::GossipDead, 1, {}, Severity::Critical);
    const Finding note = finding(Code::MetricsUnavailable, 0, {}, Severity::Info);
    EXPECT_EQ(say({down}), u"+node.unreachable"_s);
    EXPECT_EQ(say({down, dead}), u"+gossip.dead<node.unreachable"_s);
    EXPECT_EQ(say({down, dead}), QString());
    EXPECT_EQ(say({down, dead, note}), u"+metrics.unavailable"_s);
    EXPECT_EQ(say({down, note}), u"-gossip.dead<node.unreachable"_s);
    EXPECT_EQ(m_plainLines, 1);
}

TEST_F(Lines, AConsequenceThatOutlivesItsCauseIsListedAgain)
{
    const Finding down = finding(Code::NodeUnreachable, 1, {}, Severity::Critical);
    const Finding dead = finding(Code::GossipDead, 1, {}, Severity::Critical);
    say({down, dead});
    EXPECT_EQ(say({dead}), u"+gossip.dead -node.unreachable"_s);
}

TEST_F(Lines, WhatIsNotToldIsListedIfItIsAConsequence)
{
    const Finding slow = finding(Code::AnswerSlow, 0);
    const Finding passedOn = finding(Code::AnswerSlow, 3);
    const Finding uncertain = finding(Code::ClockSkew, 2);
    say({slow});
    EXPECT_EQ(say({slow}, {passedOn, uncertain}), u"+answer.slow<answer.slow"_s);
}
