// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What a bundle takes from a real recording.
#include "bundle/collect/HistoryFiles.h"
#include "bundle/findings/Readme.h"
#include "history/StoredHistory.h"
#include "history/incidents/IncidentStore.h"
#include "support/RecordingMaker.h"
#include "watch/AnswerRedaction.h"
#include "watch/replay/LastKnown.h"

#include <QTemporaryDir>
#include <gtest/gtest.h>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class BundleHistoryTest : public testing::Test
{
protected:
    BundleHistoryTest()
    {
        test::RecordingMaker maker(storedhistory::recordingIn(folder.path()), 2);
        task.from = maker.utc();
        maker.run(2min);
        maker.breakDown(1);
        Incident incident;
        incident.id = 1;
        incident.openedAt = maker.utc();
        maker.run(3min);
        for (const TargetStatePtr &target : maker.state()->targets) {
            if (!target->settings.isProxy && !target->facts.reachability.isLive())
                task.silentNodes.append(target->settings.name);
        }
        incident.targets = task.silentNodes;
        IncidentStore(storedhistory::incidentsIn(folder.path())).write({incident});
        maker.finish();
        task.folder = task.temporary = folder.path();
        task.to = maker.utc();
        task.mostBytes = 5'000'000;
        task.lastKnown = &lastKnownOf;
        task.isCancelled = std::make_shared<std::atomic<bool>>(false);
    }

    void collect(RedactionMode mode)
    {
        task.staging = Staging::make(folder.path(), std::make_shared<Redaction>(), mode).value();
        addHistory(task);
    }
    bool hasRecording() const { return task.staging->open(u"recording/recording.rollcall"_s).ok(); }
    bool hasLastKnown() const
    {
        return task.staging->open(u"nodes/%1/last-known.json"_s.arg(task.silentNodes.value(0))).ok();
    }

    QTemporaryDir folder;
    HistoryTask task;
};

TEST_F(BundleHistoryTest, LeavesOutTheRecordingWhenIdentitiesAreHidden)
{
    collect(RedactionMode::Secrets);
    EXPECT_TRUE(hasRecording());
    EXPECT_TRUE(hasLastKnown());
    collect(RedactionMode::Identities);
    EXPECT_FALSE(hasRecording());
    EXPECT_TRUE(hasLastKnown());
}

TEST_F(BundleHistoryTest, HasTheLastKnownStateEvenIfTheRecordingDoesNotFit)
{
    task.mostBytes = 1000;
    collect(RedactionMode::Secrets);
    EXPECT_FALSE(hasRecording());
    EXPECT_TRUE(hasLastKnown());
}

TEST_F(BundleHistoryTest, MarksAMadeUpPast)
{
    const auto readme = [this] {
        collect(RedactionMode::Secrets);
        return bundleReadme({}, task.staging->files(), RedactionMode::Secrets);
    };
    EXPECT_FALSE(readme().contains("made up"));
    task.isMadeUp = true;
    EXPECT_TRUE(readme().contains("their beginning and end; made up")) << readme().toStdString();
}

TEST(BundleSecrets, IncludeTheTokensOfSessions)
{
    AnswerRedaction redaction;
    redaction.learnSession(Secret("zq9secretzq9secret"));
    redaction.learnSession(Secret("zq9secretzq9secret"));
    EXPECT_EQ(redaction.secrets().size(), 1U);
}

} // namespace
} // namespace rollcall
