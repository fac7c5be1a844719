// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/SavedSession.h"

#include "support/FakeClock.h"
#include "support/FakeHttp.h"
#include "support/PrintTo.h"
#include "support/WaitFor.h"
#include "ui/models/WatchedClusters.h"

#include <QSettings>
#include <QTemporaryDir>
#include <gtest/gtest.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

class SavedSessionTest : public testing::Test
{
protected:
    SavedSessionTest() { EXPECT_TRUE(file.save(path).ok()); }

    /// One run of the program.
    struct Start
    {
        SavedSessionTest &test;
        Watches watches{test.clock, test.http, {}, test.folder.filePath(u"history"_s)};
        WatchedClusters clusters{watches};
        SavedSession session{clusters, test.settings};

        ClusterKey open()
        {
            const ClusterKey key = clusters.open(test.path).value();
            test.clock.advance(1min);
            return key;
        }
    };

    QTemporaryDir folder;
    QString path = folder.filePath(u"web.json"_s);
    ClusterFile file =
        ClusterFile::parse(
            R"({"schema": 1, "name": "web", "product": "generic", "nodes": [{"name": "web1", "url": "http://127.0.0.2"}]})",
            {})
            .value();
    QSettings settings{folder.filePath(u"settings.ini"_s), QSettings::IniFormat};
    FakeClock clock;
    bool isDown = false;
    FakeHttp http{clock, [this](const HttpRequest &) {
                      return isDown ? FakeHttp::failure(NetFailure::Refused) : FakeHttp::answer(200, "ok");
                  }};
};

TEST_F(SavedSessionTest, WhatWasOpenComesBackAndWhatWasClosedDoesNot)
{
    Start{*this}.open();
    Start{*this}.watches.add(file, u"the built-in cluster"_s);
    {
        Start start{*this};
        EXPECT_EQ(start.session.restore().open, QStringList{path});
        EXPECT_FALSE(start.session.wasEmptied());
        start.clusters.close(start.open());
    }
    Start start{*this};
    EXPECT_EQ(start.session.restore().open, QStringList());
    EXPECT_TRUE(start.session.wasEmptied());
}

TEST_F(SavedSessionTest, ALookAtAnotherFileLosesNoCluster)
{
    Start{*this}.open();
    const QString production = std::exchange(path, folder.filePath(u"other.json"_s));
    ASSERT_TRUE(file.save(path).ok());
    Start{*this}.open();
    EXPECT_EQ(Start{*this}.session.restore().open, (QStringList{path, production}));
}

TEST_F(SavedSessionTest, AFileThatStoppedTheProgramStaysClosed)
{
    Start{*this}.open();
    Start crashed{*this};
    crashed.session.restore();
    const SavedSession::Files files = Start{*this}.session.restore();
    EXPECT_EQ(files.open, QStringList());
    EXPECT_EQ(files.suspects, QStringList{path});
}

TEST_F(SavedSessionTest, ADeadNodeWasLastSeenBeforeTheRestart)
{
    Start{*this}.open();
    const QDateTime stopped = clock.utc();
    isDown = true;
    clock.advance(30h);
    Start start{*this};
    const ClusterKey key = start.open();
    const auto lastSeen = [&] { return start.clusters.state(key)->target({0}).facts.reachability.lastContactUtc; };
    ASSERT_TRUE(waitFor([&] { return lastSeen().isValid(); }));
    EXPECT_LT(std::abs(lastSeen().secsTo(stopped)), 20);
}

} // namespace
