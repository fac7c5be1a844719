// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/LoggedSite.h"

#include <gtest/gtest.h>

#include <random>

using namespace std::chrono_literals;

namespace rollcall::test {
namespace {

/// A healthy site from Monday midnight on, with all that an access log shows of the world outside.
class LoggedWeek
{
public:
    LoggedWeek(int users, unsigned seed) : m_expiredUntil(std::size_t(users)), m_random(seed) {}

    /// Returns the first alarm, or nothing.
    std::string runUntil(std::chrono::hours end)
    {
        while (m_site.now < end) {
            const auto hour = m_site.now / 1h % 24;
            const bool isOff = m_site.now / 24h % 7 >= 5 || hour < 8 || hour >= 18;
            const double presence = !isOff ? 1 : hour < 6 ? 0.005 : 0.05;
            for (int visits = draw(presence * double(m_expiredUntil.size()) * 20 / 240); visits > 0; --visits)
                visit(int(m_random() % m_expiredUntil.size()));
            intrude();
            if (const std::string alarm = m_site.read(); !alarm.empty())
                return alarm + " in minute " + std::to_string(m_site.now / 1min);
        }
        return {};
    }

    bool arePostsRefused = false;

private:
    bool happens(double chance) { return std::bernoulli_distribution(chance)(m_random); }
    int draw(double mean) { return std::poisson_distribution(mean)(m_random); }

    void visit(int user)
    {
        Milliseconds &expiredUntil = m_expiredUntil[std::size_t(user)];
        if (happens(0.005)) // its application goes on asking for up to ten hours
            expiredUntil = m_site.now + 1min * int(happens(0.2) ? m_random() % 600 : 1);
        if (m_site.now < expiredUntil)
            return m_site.request(user, LoggedSite::Read, 401);
        if (std::exchange(expiredUntil, 0ms) > 0ms) {
            for (int mistakes = happens(0.2) ? 1 + draw(2) : 0; mistakes > 0; --mistakes)
                m_site.request(user, LoggedSite::Login, 401);
            if (happens(0.9))
                m_site.request(user, LoggedSite::Login, 200);
        }
        // A third are phones, which drop one visit in twenty.
        const bool isDropped = user % 3 == 0 && happens(0.05);
        const auto ask = [&](QByteArrayView line, int count, double refused, int refusal) {
            const int status = isDropped ? 499 : happens(refused) ? refusal : 200;
            for (; count > 0; --count)
                m_site.request(user, line, happens(0.0005) ? 500 : status);
        };
        const QByteArray id = QByteArray::number(qint64(m_random()));
        ask(LoggedSite::Read, 1 + draw(0.5), 0.002, 403);
        ask(LoggedSite::Post, draw(0.2), arePostsRefused ? 1 : 0.003, 400);
        ask(LoggedSite::Upload, happens(0.01) ? 1 + draw(1) : 0, 0.03, 413);
        ask(QByteArray("GET /api/v4/posts/" + id), draw(0.1), 0.05, 404);
        ask(QByteArray("GET /api/v4/files/" + id), happens(0.05) ? 1 + draw(4) : 0, 0.01, 404);
    }

    void intrude()
    {
        const int stranger = 100'000 + int(m_random() % 50);
        if (happens(0.001))
            m_guessesEnd = m_site.now + 1min * int(m_random() % 180);
        for (int guesses = m_site.now < m_guessesEnd ? draw(2) : 0; guesses > 0; --guesses)
            m_site.request(stranger, LoggedSite::Login, happens(0.1) ? 499 : 401);
        if (!happens(0.01))
            return;
        m_site.request(stranger, "GET /.env", 200);
        m_site.request(stranger, LoggedSite::Post, 301);
        m_site.request(stranger, LoggedSite::Post, 401);
        m_site.request(stranger, "POST /hooks/test", 400);
    }

    LoggedSite m_site;
    std::vector<Milliseconds> m_expiredUntil; ///< by user
    Milliseconds m_guessesEnd{0};
    std::mt19937 m_random;
};

class AccessWeek : public testing::TestWithParam<int>
{};

TEST_P(AccessWeek, HasNoFalseAlarmAndStillFindsAFault)
{
    LoggedWeek week(GetParam(), unsigned(qEnvironmentVariableIntValue("ROLLCALL_SEED")));
    ASSERT_EQ(week.runUntil(7 * 24h + 9h), "");
    week.arePostsRefused = true;
    EXPECT_TRUE(week.runUntil(7 * 24h + 12h).starts_with("post"));
}

INSTANTIATE_TEST_SUITE_P(Users, AccessWeek, testing::Values(3, 30, 400));

} // namespace
} // namespace rollcall::test
