// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/tracking/activities/ActivityLedger.h"

#include <gtest/gtest.h>

#include <random>

using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

/// A healthy site of three nodes, read every 15 seconds from Monday midnight on.
class SimulatedSite
{
public:
    SimulatedSite(int users, unsigned seed) : m_users(users), m_random(seed)
    {
        for (MetricsFact &node : m_nodes)
            node.users.append(UserRequests());
    }

    /// Returns the first alarm, or nothing.
    std::string runUntil(std::chrono::hours end)
    {
        for (; m_now < end; m_now += 15s) {
            planMischief();
            for (std::size_t i = 0; i < m_nodes.size(); ++i)
                serve(i);
            judgeStreaks(m_ledger.ways(), {});
            for (const auto &[index, way] : m_ledger.ways()) {
                if (const WayReading &reading = way.reading(); reading.failing.isProven || reading.slow.isProven)
                    return reading.way->handlers.front().toStdString() +
                           (reading.slow.isProven ? " slow" : " failing") + " in minute " +
                           std::to_string(m_now / 1min);
            }
        }
        return {};
    }

    bool areFilesLost = false;

private:
    struct Habit
    {
        const char *handler;
        double perHour; ///< of one user at work
        int atOnce;     ///< at most
        double refused, seconds, large;
    };

    static constexpr Habit Habits[] = {{"login", 0.1, 1, 0.12, 0.3, 0},
                                       {"getPostsForChannel", 20, 3, 0.002, 0.04, 0.0005},
                                       {"getPost", 3, 2, 0.05, 0.02, 0},
                                       {"createPost", 4, 1, 0.003, 0.06, 0.0005},
                                       {"uploadFileStream", 0.15, 6, 0.02, 0.3, 0.05},
                                       {"getFile", 1, 12, 0.01, 0.05, 0.01},
                                       {"searchPostsInTeam", 0.4, 2, 0, 0.25, 0.02}};

    double chance() { return std::uniform_real_distribution()(m_random); }
    int draw(double mean) { return mean > 0 ? std::poisson_distribution(mean)(m_random) : 0; }

    /// Days begin and end at once, which is harder than a slope.
    double presence(bool isLogin) const
    {
        const auto hour = m_now / 1h % 24;
        if (m_now / 24h % 7 >= 5 || hour < 8 || hour >= 18)
            return hour < 6 ? 0.002 : 0.03;
        return hour == 8 ? (isLogin ? 8 : 2) : hour == 12 ? 0.4 : 1;
    }

    void planMischief()
    {
        if (m_now >= m_guessesEnd && chance() < 1.0 / 800) { // several times a day, for up to three hours
            m_guesses = 0.2 * std::pow(2000, chance());
            m_guessesEnd = m_now + 1min * int(1 + 180 * chance());
            m_guessedNode = m_random() % 6;
        }
        if (m_now > m_restartAt + 10min && chance() < 1.0 / 3000)
            m_restartAt = m_now;
    }

    void use(AttemptsByWay &counters, const Habit &habit, double load, double broken, double slowdown)
    {
        const bool isLogin = &habit == Habits;
        const double visits = m_users * habit.perHour * presence(isLogin) * load / 240 / 3;
        const auto requests = [&](double share) {
            const int count = draw(visits * share);
            return count + draw(count * (habit.atOnce - 1) * (count < 4 ? chance() : 0.5));
        };
        const auto add = [&](const char *status, int count, double seconds) {
            if (count == 0)
                return;
            countAttempts(counters, habit.handler, status, RequestFigure::Count, count);
            countAttempts(counters, habit.handler, status, RequestFigure::Seconds, count * seconds);
            countAttempts(counters, habit.handler, status, RequestFigure::Quick, seconds <= 1 ? count : 0);
        };
        const char *success = areFilesLost && habit.handler == std::string_view("getFile") ? "404" : "200";
        const int ordinary = requests(1 - broken);
        add(success, ordinary, habit.seconds * slowdown * (0.5 + chance()));
        const int large = requests(habit.large);
        add(success, large, 3 + (habit.atOnce > 3 ? 200 : 10) * chance());
        add("404", requests(habit.refused), 0.01);
        add("500", requests(broken), 0.01);
    }

    /// In a rolling restart, each node fails requests for a moment, is away for a minute, and starts with cold caches.
    void serve(std::size_t index)
    {
        MetricsFact &node = m_nodes[index];
        const auto step = (m_now - m_restartAt) / 15s - 8 * qint64(index);
        if (step >= 1 && step <= 4) {
            node.attempts.clear();
            node.startTime = double(m_now.count());
            return;
        }
        const bool isCold = step == 5 || step == 6;
        for (const Habit &habit : Habits)
            use(node.attempts, habit, isCold ? 3 : 1, step == 0 ? 0.3 : 0.0005, isCold ? 10 : 1);
        if (m_now < m_guessesEnd && (m_guessedNode == index || m_guessedNode > 2))
            countAttempts(node.attempts, "login", "401", RequestFigure::Count, draw(m_guesses));
        if (const auto round = m_readers[index].take(node, TimePoint(m_now + 5s * int(index))))
            m_ledger.add(TargetId{int(index)}, node, *round, m_file, false);
    }

    int m_users;
    std::mt19937 m_random;
    ClusterFile m_file;
    ActivityLedger m_ledger;
    std::array<MetricsFact, 3> m_nodes;
    std::array<CounterReader, 3> m_readers;
    std::chrono::seconds m_now{0}, m_guessesEnd{0}, m_restartAt = -1h;
    double m_guesses = 0;
    std::size_t m_guessedNode = 0; ///< beyond the last: all
};

class ActivityWeek : public testing::TestWithParam<int>
{};

TEST_P(ActivityWeek, HasNoFalseAlarmAndStillFindsAFault)
{
    SimulatedSite site(GetParam(), 1);
    ASSERT_EQ(site.runUntil(7 * 24h + 9h), "");
    site.areFilesLost = true;
    EXPECT_TRUE(site.runUntil(7 * 24h + 12h).starts_with("getFile failing"));
}

INSTANTIATE_TEST_SUITE_P(Users, ActivityWeek, testing::Values(20, 5000));

} // namespace
} // namespace rollcall::test
