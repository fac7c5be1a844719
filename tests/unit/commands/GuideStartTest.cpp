// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/GuideFollow.h"
#include "unit/watch/Cluster.h"

#include <QCoreApplication>
#include <QFile>
#include <QTemporaryDir>

namespace rollcall::test {
namespace {

class GuideStart : public WatchTest
{
protected:
    /// How long the guide waits until it opens its journal. There is none, so it then ends.
    Milliseconds waitWith(const FakeHttp::Reply &reply, bool hasToken = true,
                          const QString &path = u"system/schema/version"_s)
    {
        ClusterFile file = makeFile();
        if (hasToken)
            file.token = SecretReference{SecretReference::Kind::Environment, u"TOKEN"_s};
        m_environment.secrets[u"TOKEN"_s] = "abcdefghijklmnopqrstuvwxyz";
        m_replies[u"/api/v4/"_s + path] = reply;
        const QTemporaryDir folder;
        GuideFollow::Options options{.readsAnswers = false};
        options.session.journal = folder.filePath(u"none.journal"_s);
        options.session.workFolder = folder.path();
        QFile printed(folder.filePath(u"printed"_s));
        EXPECT_TRUE(printed.open(QFile::WriteOnly));
        Output out(printed.handle());
        GuideFollow guide(make(file), m_clock, {out, out}, options);
        bool hasEnded = false;
        QObject::connect(&guide, &GuideFollow::finished, &guide, [&hasEnded] { hasEnded = true; });
        guide.start();
        m_watch->start();
        while (!hasEnded && m_clock.now() - m_begin < 1min) {
            m_clock.advance(100ms);
            QCoreApplication::sendPostedEvents(&guide);
        }
        return std::chrono::duration_cast<Milliseconds>(m_clock.now() - m_begin);
    }
};

TEST_F(GuideStart, WaitsForMigrationsThatComeAfterThePings)
{
    FakeHttp::Reply late = FakeHttp::answer(200, R"([{"version":1,"name":"create_teams"}])");
    late.after = 3s;
    const Milliseconds waited = waitWith(late);
    EXPECT_GE(waited, 3s);
    EXPECT_LT(waited, 5s);
}

TEST_F(GuideStart, WaitsForTheHashesOfTheConfiguration)
{
    FakeHttp::Reply late = FakeHttp::answer(200, "[]");
    late.after = 3s;
    EXPECT_GE(waitWith(late, true, u"cluster/status"_s), 3s);
}

TEST_F(GuideStart, GoesOnIfTheyNeverCome)
{
    EXPECT_LT(waitWith(FakeHttp::hang()), 7s);
}

TEST_F(GuideStart, DoesNotWaitForWhatItCannotAsk)
{
    EXPECT_LT(waitWith(FakeHttp::hang(), false), 2s);
}

} // namespace
} // namespace rollcall::test
