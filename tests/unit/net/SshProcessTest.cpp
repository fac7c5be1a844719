// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The rules of logins, with a shell in ssh's place.
#include "net/SshProcess.h"

#include "support/FakeClock.h"
#include "support/WaitFor.h"

#include <deque>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class SshProcessTest : public testing::Test
{
protected:
    using Cause = SshEnd::Cause;
    struct Login
    {
        std::unique_ptr<SshProcess> ssh;
        int starts = 0;
        std::optional<SshEnd> end = {};
        bool isIn() const { return ssh->isRunning() && !ssh->output().isEmpty(); }
    };

    Login &start(const SshRoute &route, const QString &script = u"echo in; exec cat"_s, bool isAskedFor = false)
    {
        Login &login = m_logins.emplace_back(Login{std::make_unique<SshProcess>(
            m_clock, SshProcess::Options{
                         .route = route, .program = u"sh"_s, .arguments = {u"-c"_s, script}, .mostOutput = 1000})});
        QObject::connect(login.ssh.get(), &SshProcess::started, [&login] { ++login.starts; });
        QObject::connect(login.ssh.get(), &SshProcess::ended, [&login](const SshEnd &end) { login.end = end; });
        login.ssh->start(isAskedFor);
        return login;
    }
    Login &logIn(const SshRoute &route)
    {
        Login &login = start(route);
        EXPECT_TRUE(waitFor([&login] { return login.isIn(); }));
        return login;
    }
    /// Whether it ran at all.
    bool isTried(const SshRoute &route, const QString &script, bool isAskedFor = false)
    {
        const Login &login = start(route, script, isAskedFor);
        EXPECT_TRUE(waitFor([&login] { return login.end.has_value(); }));
        return login.starts > 0;
    }

    const QString m_refusal = u"echo 'Permission denied (publickey).' >&2; exit 255"_s;
    FakeClock m_clock;
    std::deque<Login> m_logins;
};

TEST_F(SshProcessTest, BoundsOutputAndTime)
{
    const Login &talker = start({u"a"_s}, u"exec yes"_s);
    const Login &sleeper = logIn({u"b"_s});
    ASSERT_TRUE(waitFor([&] { return talker.end.has_value(); }));
    m_clock.advance(30s);
    ASSERT_TRUE(waitFor([&] { return sleeper.end.has_value(); }));
    EXPECT_EQ(talker.end->cause, Cause::TooLarge);
    EXPECT_EQ(sleeper.end->reason(), u"no answer within 30 s"_s);
}

TEST_F(SshProcessTest, AMachineIsTheSameForEveryUser)
{
    Login &first = logIn({u"one@app"_s});
    logIn({u"two@app:22"_s});
    const Login &third = start({u"app"_s});
    logIn({u"one@app:2222"_s});
    EXPECT_EQ(third.starts, 0);
    first.ssh.reset();
    EXPECT_TRUE(waitFor([&] { return third.isIn(); }));
}

TEST_F(SshProcessTest, AJumpHostCountsItsTunnelAndAllWhoPass)
{
    logIn({.login = u"jump"_s, .isUrgent = true});
    for (int i = 1; i < SshLogins::Most; ++i)
        logIn({u"app%1"_s.arg(i), u"jump"_s});
    const Login &last = start({u"db"_s, u"jump"_s});
    logIn({u"db"_s, u"other"_s});
    EXPECT_EQ(last.starts, 0);
    m_logins[1].ssh->setIdle(true);
    ASSERT_TRUE(waitFor([&] { return last.isIn() && m_logins[1].end; }));
    EXPECT_EQ(m_logins[1].end->cause, Cause::Displaced);
}

TEST_F(SshProcessTest, AnUrgentLoginDisplacesAnIdleReaderFirstButNeverTheLast)
{
    Login &idle = logIn({u"app"_s});
    const Login &busy = logIn({u"app"_s});
    idle.ssh->setIdle(true);
    for (int i = 0; i < 3; ++i)
        logIn({.login = u"app"_s, .isUrgent = true});
    EXPECT_FALSE(idle.ssh->isRunning());
    EXPECT_TRUE(busy.isIn());
}

TEST_F(SshProcessTest, AReaderThatIsDisplacedBeforeItsLoginWaitsAgain)
{
    logIn({u"app"_s});
    const Login &slow = start({u"app"_s}, u"exec cat"_s);
    Login &step = logIn({.login = u"app"_s, .isUrgent = true});
    EXPECT_FALSE(slow.ssh->isRunning());
    step.ssh->stop();
    EXPECT_TRUE(waitFor([&] { return slow.starts == 2; }));
    EXPECT_FALSE(slow.end);
}

TEST_F(SshProcessTest, ARefusalPausesEverybodyButAPerson)
{
    for (const auto pause : {1min, 2min, 4min, 8min, 10min, 10min}) {
        EXPECT_TRUE(isTried({u"app"_s}, m_refusal));
        m_clock.advance(pause - 1s);
        EXPECT_FALSE(isTried({.login = u"app"_s, .isUrgent = true}, m_refusal));
        EXPECT_THAT(m_logins.back().end->reason().toStdString(), testing::HasSubstr("none of your keys"));
        m_clock.advance(1s);
    }
    EXPECT_TRUE(isTried({u"app"_s}, m_refusal));
    SshProcess &resting = *m_logins.back().ssh;
    bool hasRested = false;
    QObject::connect(&resting, &SshProcess::rested, [&hasRested] { hasRested = true; });
    resting.rest();
    m_clock.advance(5min);
    EXPECT_TRUE(isTried({u"other@app"_s}, u"true"_s));
    EXPECT_FALSE(hasRested);
    EXPECT_TRUE(isTried({u"app"_s}, u"true"_s, true));
    m_clock.advance(0s);
    EXPECT_TRUE(hasRested) << "the key works again";
}

TEST_F(SshProcessTest, WhoWaitsSharesAFailureButAPersonGetsAnAttempt)
{
    start({u"app"_s}, m_refusal);
    const Login &reader = start({u"app"_s});
    const Login &person = start({u"app"_s}, u"echo in; exec cat"_s, true);
    ASSERT_TRUE(waitFor([&] { return reader.end && (person.isIn() || person.end); }));
    EXPECT_EQ(reader.starts, 0);
    EXPECT_TRUE(person.isIn());
}

TEST_F(SshProcessTest, OnlyARefusedLoginCausesAPauseForOthers)
{
    for (const QString &script : {u"echo 'ssh: connect to host app port 22: Connection refused' >&2; exit 255"_s,
                                  u"echo 'sh: x: Permission denied' >&2; exit 126"_s, u"true"_s})
        EXPECT_TRUE(isTried({u"app"_s}, script));
}

TEST_F(SshProcessTest, MayBeDroppedAtAnyMoment)
{
    Login &ending = start({u"app"_s}, u"true"_s);
    QObject::connect(ending.ssh.get(), &SshProcess::ended, [&ending] { ending.ssh.reset(); });
    ASSERT_TRUE(waitFor([&] { return !ending.ssh; })); // it was the last to keep the SshLogins
    Login &running = logIn({u"app"_s});
    Login &loggingIn = start({u"app"_s});
    Login &waiting = start({u"app"_s});
    const Login &last = start({u"app"_s});
    for (Login *login : {&waiting, &loggingIn, &running})
        login->ssh.reset();
    EXPECT_TRUE(waitFor([&] { return last.isIn(); }));
    EXPECT_FALSE(running.end || loggingIn.end || waiting.end);
}

} // namespace
} // namespace rollcall::test
