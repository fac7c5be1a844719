// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// One procedure at a time on a cluster.
#include "RolloutBench.h"
#include "cluster/RuleSettings.h"
#include "guide/rollout/RolloutSession.h"

#include <QFile>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using testing::HasSubstr;

class OtherProcedureTest : public testing::Test
{
protected:
    using Opened = Result<std::unique_ptr<RolloutSession>>;

    Opened open(RolloutSession::Options options)
    {
        options.workFolder = bench.folder.filePath(u"work"_s);
        options.clusterFile = u"my chat.json"_s;
        return RolloutSession::open({.state = [this] { return bench.cluster.last; },
                                     .expect = [](const PlannedWork &) {},
                                     .probeNow = [](TargetId) {},
                                     .withoutSecrets = [](const QString &text) { return text; }},
                                    bench.cluster.clock, std::move(options));
    }
    QString journal(const QString &name) const { return bench.folder.filePath(name + u".journal"_s); }
    Opened start(const QString &name, const QString &procedure = u"restart"_s)
    {
        return open({.plan = bench.plan(procedure), .journal = journal(name)});
    }
    /// A restart that has taken app1 out of the proxy.
    std::unique_ptr<RolloutSession> halfDone(const QString &name)
    {
        std::unique_ptr<RolloutSession> session = start(name).value();
        bench.cluster.sweep();
        session->observe();
        EXPECT_FALSE(session->rollout().expectations().drains.empty());
        return session;
    }

    RolloutBench bench;
};

TEST_F(OtherProcedureTest, ASecondOneIsRefusedAndLeavesNothingBehind)
{
    const Opened first = start(u"first"_s);
    ASSERT_TRUE(first);
    const Opened second = start(u"second"_s, u"upgrade"_s);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, u"rollout.other_procedure"_s);
    const std::string message = second.error().message.toStdString();
    EXPECT_THAT(message, HasSubstr("Restart one server after the other” is already running"));
    EXPECT_THAT(message, HasSubstr("rollcall guide 'my chat.json' --resume " + journal(u"first"_s).toStdString()));
    EXPECT_THAT(message, HasSubstr("rollcall guide 'my chat.json' abort " + journal(u"first"_s).toStdString()));
    EXPECT_FALSE(QFile::exists(journal(u"second"_s)));

    ASSERT_TRUE(first.value()->rollout().abort({}));
    EXPECT_TRUE(start(u"second"_s));
}

TEST_F(OtherProcedureTest, AnotherClusterIsFree)
{
    const Opened first = start(u"first"_s);
    auto elsewhere = std::make_shared<ClusterState>(*bench.cluster.last);
    auto file = std::make_shared<ClusterFile>(*elsewhere->file);
    for (Node &node : file->nodes)
        node.url.setPort(9065);
    elsewhere->file = file;
    bench.cluster.last = elsewhere;
    EXPECT_TRUE(start(u"second"_s));
}

TEST_F(OtherProcedureTest, AnInterruptedOneCountsOnlyWhileItsWorkDoes)
{
    EXPECT_TRUE(start(u"changed nothing"_s));
    halfDone(u"first"_s).reset();
    const Opened second = start(u"second"_s);
    ASSERT_FALSE(second);
    EXPECT_THAT(second.error().message.toStdString(), HasSubstr("was interrupted"));
    bench.cluster.sweep(bench.cluster.bench.file.rules->upgradeLimit);
    EXPECT_TRUE(start(u"second"_s));
}

TEST_F(OtherProcedureTest, AnInterruptedOneCanBeRolledBack)
{
    halfDone(u"first"_s).reset();
    Result<RolloutSession::Options> back = open({.journal = journal(u"first"_s)}).value()->turnBack();
    ASSERT_TRUE(back);
    const Opened rollback = open(std::move(back).value());
    ASSERT_TRUE(rollback);
    const Opened second = start(u"second"_s);
    ASSERT_FALSE(second);
    EXPECT_THAT(second.error().message.toStdString(), HasSubstr("Roll back” is already running"));
    EXPECT_TRUE(open({.journal = journal(u"first"_s)})) << "a journal that is over can still be read";
}

TEST_F(OtherProcedureTest, AbortingOneLeavesAnotherInForce)
{
    EXPECT_TRUE(start(u"old"_s));
    halfDone(u"first"_s).reset();
    ASSERT_TRUE(open({.journal = journal(u"old"_s)}).value()->rollout().abort({}));
    EXPECT_FALSE(start(u"second"_s));
    ASSERT_TRUE(open({.journal = journal(u"first"_s)}).value()->rollout().abort({}));
    EXPECT_TRUE(start(u"second"_s));
}

TEST_F(OtherProcedureTest, NoOldJournalIsResumedBesideARunningOne)
{
    EXPECT_TRUE(start(u"old"_s));
    const auto running = halfDone(u"new"_s);
    const Opened resumed = open({.journal = journal(u"old"_s)});
    ASSERT_FALSE(resumed);
    EXPECT_EQ(resumed.error().code, u"rollout.other_procedure"_s);
}

} // namespace
} // namespace rollcall::test
