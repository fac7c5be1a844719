// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "AlertedSite.h"
#include <random>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

TEST(Ledger, AnAlertOnOtherServersDoesNotStandForTheNewOnes)
{
    AlertedSite site(1);
    site.file.publicUrl.clear();
    site.restart();
    site.down = {1};
    site.run(2min);
    site.restart();
    site.run(2min);
    EXPECT_EQ(site.events(), "opened");
    site.file.nodes.front().url = QUrl(u"http://10.9.9.9:8065"_s);
    site.restart();
    site.run(2min);
    EXPECT_EQ(site.events(), "opened changed") << site.transcript();
}

TEST(Ledger, AClosingMessageSaysWhatShowedThatItIsOver)
{
    AlertedSite site(3);
    const auto closing = [&site] {
        site.run(2min);
        site.down.clear();
        site.odd = 0;
        site.run(5min);
        return bodyOf(textOfAlert(site.got.constLast())).toStdString();
    };
    site.run(30s);
    site.down = {2};
    EXPECT_THAT(closing(), testing::StartsWith("app2 answers as it should."));
    site.odd = 3;
    EXPECT_THAT(closing(),
                testing::AllOf(testing::StartsWith("A new look at the settings (app3) found the fault gone."),
                               testing::Not(testing::HasSubstr("Now:"))));
    EXPECT_EQ(site.events(), "opened resolved opened resolved") << site.transcript();
}

TEST(Ledger, WhatWaitsForAPersonReachesAChannelForCriticalProblems)
{
    const Evidence hold{.subject = {.plugin = u"calls"_s},
                        .work = {.worse = Evidence::Work::Worse::Plugins, .on = QStringList{u"app1"_s}}};
    for (const PlannedWork &work :
         {PlannedWork{.hold = hold}, PlannedWork{.stop = Evidence{.details = {{"why", u"question"_s}}}}}) {
        AlertedSite site(3, Severity::Critical);
        site.run(30s);
        site.work = work;
        site.run(1min);
        site.work = {};
        site.run(5min);
        EXPECT_EQ(site.events(), "opened resolved") << site.transcript();
    }
}

TEST(Ledger, NodesThatFailInTurnAreOneOutageUntilTheLastIsBack)
{
    for (const auto &returning : {std::array{1, 2, 3}, std::array{2, 3, 4}}) {
        AlertedSite site(6);
        site.run(30s);
        for (int node = 1; node <= 6; ++node) {
            site.down.insert(node);
            site.run(15s);
        }
        site.run(2min);
        for (const int node : returning) {
            site.down.erase(node);
            site.run(30s);
        }
        site.run(3min);
        EXPECT_THAT(site.events(), testing::MatchesRegex("opened( changed){1,4}")) << site.transcript();
        site.got.clear();
        site.down.clear();
        site.run(1min);
        EXPECT_EQ(site.events(), "resolved") << site.transcript();
    }
}

TEST(Ledger, AnotherProgramOnItsPortBringsNoNodeBack)
{
    AlertedSite site(1);
    site.down = {1};
    site.run(1min);
    site.isPortTaken = true;
    site.run(5min);
    EXPECT_THAT(site.events(), testing::MatchesRegex("opened (opened|changed)")) << site.transcript();
    site.down.clear();
    site.run(3min);
    EXPECT_THAT(site.transcript(), testing::HasSubstr("RESOLVED"));
}

TEST(Ledger, ARevokedTokenResolvesNoDifference)
{
    AlertedSite site(3);
    site.odd = 2;
    site.run(2min);
    site.isTokenRevoked = true;
    site.run(3min);
    ASSERT_EQ(site.events(), "opened opened unverified") << site.transcript();
    site.odd = 0;
    site.isTokenRevoked = false;
    site.run(3min);
    EXPECT_EQ(site.events(), "opened opened unverified resolved resolved") << site.transcript();
}

TEST(Ledger, ARenamedNodeKeepsItsAlertAndARemovedOneEndsItWithoutAnAllClear)
{
    AlertedSite site(3);
    site.down = {3};
    site.run(1min);
    site.file.nodes.back().name = u"third"_s;
    site.restart();
    site.run(3min);
    EXPECT_EQ(site.events(), "opened changed") << site.transcript();
    site.file.nodes.pop_back();
    site.restart();
    site.run(1min);
    ASSERT_EQ(site.events(), "opened changed unverified") << site.transcript();
    EXPECT_TRUE(site.got.last().value("removed"_L1).toBool());
}

TEST(Ledger, ANodeThatKeepsFailingComesAndGoes)
{
    AlertedSite site(3);
    for (int i = 0; i < 9; ++i) {
        site.run(75s);
        site.down = {2};
        site.run(45s);
        site.down.clear();
    }
    EXPECT_EQ(site.events(), "opened resolved opened resolved opened") << site.transcript();
    EXPECT_THAT(site.transcript(), testing::HasSubstr("comes and goes"));
    site.got.clear();
    site.run(15min);
    EXPECT_EQ(site.events(), "resolved") << site.transcript();
}

TEST(Ledger, AnEndDuringSleepHasNoExactTime)
{
    for (const bool sleeps : {false, true}) {
        AlertedSite site(3);
        site.down = {2};
        site.run(45s);
        site.sleep(sleeps ? 3min : 0min);
        site.run(15s); // the state from before
        site.down.clear();
        site.run(1min);
        ASSERT_EQ(site.events(), "opened resolved");
        EXPECT_EQ(site.got.last().value("detail"_L1).toString().contains("at most"_L1), sleeps);
    }
}

/// Follows the messages as their reader would, and holds them against the truth.
class AlertReader
{
public:
    void read(const AlertedSite &site)
    {
        for (; m_read < site.got.size(); ++m_read)
            take(site.got.at(m_read), site);
    }
    bool knowsOf(const QString &fault) const
    {
        return std::ranges::any_of(
            m_named, [&](const auto &each) { return m_open.contains(each.first) && each.second.contains(fault); });
    }
    bool isAllResolved() const { return m_named.empty(); }

    static QStringList faultsOf(const AlertedSite &site)
    {
        QStringList faults;
        for (const int node : site.down)
            faults << u"node.unreachable app%1"_s.arg(node);
        if (site.odd)
            faults << u"config.mismatch app%1"_s.arg(site.odd);
        for (const Node &node : site.isTokenRevoked ? site.file.nodes : std::vector<Node>())
            faults << u"auth.rejected %1"_s.arg(node.name);
        return faults;
    }

private:
    void take(const QJsonObject &alert, const AlertedSite &site)
    {
        const QJsonValue problem = alert["problem"_L1];
        const QString id = problem["id"_L1].toString();
        if (alert["event"_L1] != "resolved"_L1) {
            EXPECT_EQ(m_open.insert(id).second, alert["event"_L1] == "opened"_L1);
            for (const QJsonValue node : problem["nodes"_L1].toArray())
                m_named[id] << problem["code"_L1].toString() + u' ' + node.toString();
            return;
        }
        m_open.erase(id);
        if (alert["unverified"_L1].toBool())
            return;
        for (const QString &fault : faultsOf(site))
            EXPECT_FALSE(m_named[id].contains(fault)) << "resolved during " << fault.toStdString();
        m_named.erase(id);
    }

    qsizetype m_read = 0;
    std::set<QString> m_open;
    std::map<QString, QStringList> m_named;
};

/// ROLLCALL_SEEDS asks for more histories.
TEST(Ledger, RandomHistoriesGetTrueAndFewMessages)
{
    constexpr int Changes = 24;
    for (int seed = 0; seed < std::max(6, qEnvironmentVariableIntValue("ROLLCALL_SEEDS")); ++seed) {
        std::mt19937 random(seed);
        AlertedSite site(5);
        AlertReader reader;
        for (int change = 0; change < Changes; ++change) {
            const int node = 1 + int(random() % 5);
            const auto kind = random() % 10;
            if (kind < 2)
                site.down.insert(node);
            else if (kind < 4)
                site.down.insert(1 + node % 2);
            else if (kind < 7 && !site.down.empty())
                site.down.erase(std::next(site.down.begin(), node % std::ssize(site.down)));
            else if (kind < 8)
                site.odd = site.odd ? 0 : node;
            else if (kind < 9)
                site.isTokenRevoked = !site.isTokenRevoked;
            else
                site.restart();
            const int rounds = std::array{1, 1, 2, 4, 12}.at(random() % 5);
            for (int round = 0; round < rounds; ++round) {
                site.run(15s);
                reader.read(site);
            }
            for (const QString &fault : rounds == 12 ? AlertReader::faultsOf(site) : QStringList()) {
                const bool isUp = !site.down.contains(fault.back().digitValue());
                const bool isVisible = fault.startsWith("node"_L1) || (isUp && fault.startsWith("auth"_L1)) ||
                                       (isUp && !site.isTokenRevoked && site.down.size() < 3);
                EXPECT_TRUE(!isVisible || reader.knowsOf(fault)) << "no open alert for " << fault.toStdString();
            }
            ASSERT_FALSE(HasFailure()) << "seed " << seed << '\n' << site.transcript();
        }
        site.down.clear();
        site.odd = 0;
        site.isTokenRevoked = false;
        for (int minute = 0; minute < 45 && !reader.isAllResolved(); ++minute) {
            site.run(1min);
            reader.read(site);
        }
        EXPECT_TRUE(reader.isAllResolved());
        EXPECT_LE(site.got.size(), Changes * 3 / 2);
        ASSERT_FALSE(HasFailure()) << "seed " << seed << '\n' << site.transcript();
    }
}

} // namespace
} // namespace rollcall::test
