// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/RestoreRules.h"

#include "RolloutBench.h"
#include "guide/plan/Preparation.h"
#include "guide/rollout/RunProofs.h"
#include "guide/run/RunScope.h"

#include <QUuid>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;
using testing::Not;

class RestoreRulesTest : public testing::Test
{
protected:
    ProofResult judged(const QString &saved, const QString &running) const
    {
        return judgeRestore(data, Version::parse(saved), Version::parse(running), facts);
    }
    /// What the person is told before the switch.
    std::string notice(const QString &saved, const QString &running) const
    {
        const ProofResult result = judged(saved, running);
        EXPECT_TRUE(result.isGood);
        return result.evidence.values.contains(u"isNotice") ? result.evidence.english().toStdString() : "";
    }

    const UpgradeData data = loadUpgradeData(u"mattermost"_s).value().data;
    ClusterFacts facts{{u"edition"_s, u"team"_s}, {u"licensed"_s, u"false"_s}};
};

TEST_F(RestoreRulesTest, AVersionThatCannotStartOnTheBackupIsRefused)
{
    for (const QString &running : {u"11.0.0"_s, u"11.6.4"_s, u"11.7.2"_s}) {
        const ProofResult result = judged(u"10.11.16"_s, running);
        EXPECT_FALSE(result.isGood);
        EXPECT_THAT(result.evidence.english().toStdString(), HasSubstr("11.7.3 or later"));
    }
    EXPECT_EQ(notice(u"10.11.16"_s, u"11.7.3"_s), "");
    EXPECT_EQ(notice(u"10.11.15"_s, u"11.6.4"_s), "");
}

TEST_F(RestoreRulesTest, ABackupOfALaterReleaseIsRefused)
{
    for (const QString &saved : {u"11.7.12"_s, u"10.11.25"_s}) {
        const ProofResult result = judged(saved, u"10.11.24"_s);
        EXPECT_FALSE(result.isGood);
        EXPECT_THAT(result.evidence.english().toStdString(), HasSubstr("later than this server's 10.11.24"));
    }
}

TEST_F(RestoreRulesTest, HiddenHistoryIsAnnounced)
{
    facts[u"edition"_s] = u"enterprise"_s;
    EXPECT_THAT(notice(u"10.11.2"_s, u"11.7.3"_s), HasSubstr("hides all but the newest 10,000 messages"));
    EXPECT_THAT(notice(u"10.11.2"_s, u"11.7.3"_s), Not(HasSubstr("Only for")));
    EXPECT_EQ(notice(u"11.7.3"_s, u"11.7.3"_s), "");
    facts.clear();
    EXPECT_THAT(notice(u"10.11.2"_s, u"11.5.0"_s), HasSubstr("Only for: the Enterprise build without a licence."));
}

TEST_F(RestoreRulesTest, AnUnknownVersionIsSaidButStopsNothing)
{
    EXPECT_THAT(notice({}, u"11.7.3"_s), HasSubstr("does not name its version"));
    EXPECT_THAT(notice(u"10.11.16"_s, {}), HasSubstr("does not report its version"));
}

/// A restore on one server, whose commands all succeed and print what they should.
class RestoreOfAnotherVersion : public testing::Test
{
protected:
    void restore(const QString &saved, const QString &running)
    {
        bench.cluster.nodes[0].version = running;
        GuideRequest request{{.procedure = u"restore"_s, .values = {{u"backup"_s, u"/b"_s}}}};
        bench.start(prepare(*bench.cluster.sweep(), request, GuideRules::load(u"mattermost"_s)).steps->value());
        ASSERT_TRUE(bench.reach(u"check-backup"_s));
        for (std::size_t i = 0; i < state().current()->commands.size(); ++i) {
            CommandRun run{.id = QUuid::createUuid().toString(QUuid::Id128), .step = u"check-backup"_s, .command = i};
            ASSERT_TRUE(bench.rollout->recordRun(run));
            run.status = RunStatus::Exited;
            run.output = u"version=%1\nThe whole dump was read.\n"_s.arg(saved);
            ASSERT_TRUE(bench.rollout->recordRun(run));
        }
        judgeRuns(*bench.rollout, bench.cluster.clock.utc());
    }
    const RolloutState &state() const { return bench.rollout->state(); }

    RolloutBench bench{1, [](ClusterFile &file) { file.nodes[0].ssh = file.ssh.database = u"chat"_s; }};
};

TEST_F(RestoreOfAnotherVersion, EndsAtTheFirstStepIfTheServerCouldNotStart)
{
    restore(u"10.11.16"_s, u"11.6.4"_s);
    EXPECT_EQ(state().current()->id, u"check-backup"_s);
    ASSERT_TRUE(bench.rollout->question());
    EXPECT_THAT(bench.rollout->question()->result.evidence.english().toStdString(),
                HasSubstr("A backup of 10.11.16 cannot be restored on 11.6.4."));
    EXPECT_FALSE(bench.rollout->confirm(QString(bench.rollout->question()->gate.id)));
}

TEST_F(RestoreOfAnotherVersion, PutsItsNoticeIntoTheQuestionBeforeTheSwitch)
{
    restore(u"unknown"_s, u"11.6.4"_s);
    ASSERT_EQ(state().current()->id, u"stage-backup"_s);
    while (state().current()->id == u"stage-backup")
        ASSERT_TRUE(bench.rollout->question() && bench.rollout->confirm(QString(bench.rollout->question()->gate.id)));
    const RolloutState read = rolloutFrom(Journal::read(bench.path).value()).value();
    const RunScope scope = RunScope::ofRest(read, *bench.cluster.last, false).value();
    EXPECT_THAT(scope.questions.at(0).question.english().toStdString(), HasSubstr("does not name its version"));
}

} // namespace
} // namespace rollcall::test
