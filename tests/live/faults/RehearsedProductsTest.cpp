// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Whole procedures on the built-in products.
#include "WatchedDemo.h"
#include "commands/DemoConsole.h"
#include "commands/GuideFollow.h"
#include "guide/plan/Preparation.h"
#include "guide/procedure/Rehearsal.h"
#include "guide/procedure/WantedSettings.h"
#include "guide/rollout/RolloutReport.h"

#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class RehearsedProduct : public testing::Test
{
protected:
    void open(int nodes, const QString &product = u"gitlab"_s)
    {
        guide.reset();
        site = std::make_unique<WatchedDemo>(nodes, false, product);
        site->runUntil(5s, [] { return false; });
    }

    Preparation plan(const QString &to, const QString &procedure = u"upgrade-with-downtime"_s) const
    {
        return prepare(site->state(), {.choices = {.procedure = procedure, .to = to}},
                       GuideRules::load(site->state().file->product));
    }

    void begin(const Preparation &made, bool confirms = true)
    {
        ASSERT_NE(made.decision, Plan::Decision::Refuse);
        ASSERT_TRUE(made.steps->ok()) << made.steps->error().message.toStdString();
        ++m_journals;
        GuideFollow::Options options{.confirmsManual = confirms};
        options.session.plan = made.steps->value();
        follow(options);
    }

    /// Without a plan, it goes on with the last journal.
    void follow(GuideFollow::Options options)
    {
        options.readsAnswers = false;
        options.session.journal = m_folder.filePath(QString::number(m_journals));
        options.session.workFolder = m_folder.path();
        options.session.soak = 1s;
        options.perform = [this](const ProcedurePlan &steps, const ProcedureStep &step, const GoAhead::Done &) {
            for (QString line : rehearsalOf(steps, step)) {
                if (!mistyped.isEmpty() && line.startsWith(u"set "))
                    line = line.section(u' ', 0, 2) + u' ' + mistyped;
                EXPECT_TRUE(DemoConsole(site->demo).obey(line).isOk) << line.toStdString();
            }
        };
        guide.reset();
        m_text.clear();
        guide = std::make_unique<GuideFollow>(site->watch(), site->clock, Terminal{m_out, m_out}, options);
        guide->start();
    }

    testing::AssertionResult prints(const char *text, Milliseconds within = 10min)
    {
        const auto isPrinted = [&] {
            m_printed.seek(m_read);
            const QByteArray more = m_printed.readAll();
            m_text += more;
            m_read = m_printed.pos();
            if (more.contains("Can users do their work"))
                guide->answer(u"yes"_s);
            return m_text.contains(text);
        };
        return testing::AssertionResult(site->runUntil(within, isPrinted, 250ms)) << m_text.right(2500).toStdString();
    }

private:
    QTemporaryDir m_folder;
    QFile m_printed{m_folder.filePath(u"printed"_s)};
    Output m_out{m_printed.open(QFile::ReadWrite | QFile::Append | QFile::Unbuffered) ? m_printed.handle() : -1};
    QByteArray m_text;
    qint64 m_read = 0;
    int m_journals = 0;

protected:
    std::unique_ptr<WatchedDemo> site;
    QString mistyped; ///< what is entered instead of the value that a step names
    std::unique_ptr<GuideFollow> guide;
};

TEST_F(RehearsedProduct, GitLabPassesTwoStopsButNoFailedMigration)
{
    open(2);
    EXPECT_EQ(plan(u"18.6.8"_s).plan.path, (std::vector<PlanStage>{{{18, 2, 8}}, {{18, 5, 7}}, {{18, 6, 8}}}));
    begin(plan(u"18.2.8"_s));
    ASSERT_TRUE(prints("Background migrations still running: 1"));
    EXPECT_EQ(plan(u"18.5.7"_s).decision, Plan::Decision::Refuse);
    ASSERT_TRUE(prints("   complete"));

    begin(plan(u"18.5.7"_s));
    ASSERT_TRUE(prints("] Upgrade gl1"));
    ASSERT_TRUE(site->demo.inject(u"new-version-migration-fails"_s));
    ASSERT_TRUE(prints("BackfillEventsShardingKey (events) has failed"));
    EXPECT_EQ(plan(u"18.6.8"_s).plan.reasons.at(0).code(), u"plan.background_migrations"_s);
    EXPECT_EQ(plan(u"18.6.8"_s).decision, Plan::Decision::Refuse);
    EXPECT_EQ(plan(u"18.6.8"_s, u"maintain"_s).decision, Plan::Decision::Refuse);

    guide.reset();
    site->clock.sleep(72h);
    follow({.confirmsManual = true});
    EXPECT_FALSE(prints("   complete", 40s));
    EXPECT_FALSE(prints("stalled", 0s));
    ASSERT_TRUE(site->demo.mend());
    ASSERT_TRUE(prints("   complete"));

    begin(plan(u"18.6.8"_s, u"upgrade"_s));
    ASSERT_TRUE(prints("   complete"));
    EXPECT_FALSE(prints("\n! ", 0s));
    for (const DemoCluster::NodeState &node : site->demo.nodeStates())
        EXPECT_EQ(node.running, u"18.6.8"_s);
}

TEST_F(RehearsedProduct, OneGitLabHostTakesPastedProofAndIsRestored)
{
    open(1);
    begin(plan(u"18.2.8"_s), false);
    ASSERT_TRUE(prints("in every database? [yes, paste]"));
    for (const QString &line : {u"paste"_s, u"Unfinished: Old (failed)"_s, u"."_s, u"yes"_s})
        guide->answer(line);
    ASSERT_TRUE(prints("the proof was rejected"));
    for (const QString &line : {u"paste"_s, u"All finished."_s, u"."_s})
        guide->answer(line);
    ASSERT_TRUE(prints("[2/"));
    follow({.confirmsManual = true});
    ASSERT_TRUE(prints("   complete"));
    EXPECT_TRUE(prints("gl1 is healthy, and so are redis, database, gitaly and master.", 0s));
    follow({.confirmsManual = true, .rollsBack = true});
    ASSERT_TRUE(prints("gitlab-backup restore"));
    ASSERT_TRUE(prints("   complete"));
    EXPECT_EQ(site->demo.nodeStates().at(0).running, u"18.1.1"_s);
}

TEST_F(RehearsedProduct, GitLabIsUpgradedWithItsServices)
{
    open(6, u"gitlab-roles"_s);
    for (const auto &[to, procedure] :
         {std::pair(u"18.2.8"_s, u"upgrade-with-downtime"_s), {u"18.3.6"_s, u"upgrade"_s}}) {
        begin(plan(to, procedure));
        ASSERT_TRUE(prints("   complete"));
        EXPECT_TRUE(prints("] Upgrade sidekiq1", 0s));
        EXPECT_FALSE(prints("\n! ", 0s));
    }
}

TEST_F(RehearsedProduct, ANodeOnAnotherVersionIsBroughtToThatOfTheOthers)
{
    site = std::make_unique<WatchedDemo>(DemoCluster::Options(), false);
    const QString version = DemoCluster::releases().first();
    ASSERT_TRUE(site->demo.inject(u"version-mismatch"_s, u"node2"_s));
    site->runUntil(20s, [] { return false; });
    begin(plan(version, u"upgrade"_s));
    ASSERT_TRUE(prints("   complete"));
    EXPECT_EQ(site->demo.nodeStates().at(1).running, version);
    EXPECT_EQ(site->demo.activeFaults(), QStringList());
}

TEST_F(RehearsedProduct, ANodeThatServesTheWrongVersionIsNotCountedAsStopped)
{
    site = std::make_unique<WatchedDemo>(DemoCluster::Options(), false);
    ASSERT_TRUE(site->demo.injectAll({u"version-mismatch:node2"_s, u"old-version-stays:node2"_s}));
    site->runUntil(20s, [] { return false; });
    const QString before = site->demo.nodeStates().at(1).running;
    begin(plan(DemoCluster::releases().first(), u"upgrade"_s));
    ASSERT_TRUE(prints("] Start Mattermost"));
    site->runUntil(2min, [] { return false; });
    EXPECT_EQ(site->demo.nodeStates().at(1).running, before);
    const std::vector<NodeAbsence> absences = absencesOf(guide->rollout()->state(), site->clock.utc());
    ASSERT_EQ(absences.size(), 1U);
    EXPECT_GT(absences[0].down, 0s);
    EXPECT_LT(absences[0].down, 30s);
    EXPECT_GT(absences[0].outOfProxy, 2min);
    EXPECT_FALSE(absences[0].isOver);
}

TEST_F(RehearsedProduct, AChangeOfOneNodeIsUndoneOnlyOnceTheOldValueIsBack)
{
    site = std::make_unique<WatchedDemo>(DemoCluster::Options(), false);
    const auto order = [this](const QString &line) { ASSERT_TRUE(DemoConsole(site->demo).obey(line).isOk); };
    order(u"set node2 FileSettings.MaxFileSize 1"_s);
    order(u"reload node2"_s);
    site->runUntil(40s, [] { return false; });
    GuideRequest request{.choices = {.procedure = u"config-change"_s, .isConfigInDatabase = true}};
    wantedsettings::put(request.choices, {u"FileSettings.MaxFileSize=104857600"_s});
    const Preparation made = prepare(site->state(), request, GuideRules::load(u"mattermost"_s));
    mistyped = u"10485760"_s;
    begin(made);
    EXPECT_TRUE(prints("FileSettings.MaxFileSize = “104857600”"));
    ASSERT_TRUE(prints("FileSettings.MaxFileSize is not “104857600” yet"));
    EXPECT_FALSE(prints("   complete", 1min));
    order(u"set FileSettings.MaxFileSize 104857600"_s);
    for (const QString &node : site->demo.nodeNames())
        order(u"reload "_s + node);
    EXPECT_TRUE(prints("   complete"));
}

TEST_F(RehearsedProduct, EveryOneRestarts)
{
    for (const QString &product : {u"gitlab"_s, u"portus"_s, u"wso2-apim"_s, u"wso2-mi"_s, u"generic"_s}) {
        SCOPED_TRACE(product.toStdString());
        open(2, product);
        begin(plan({}, u"restart"_s));
        EXPECT_TRUE(prints("   complete", 4min));
    }
}

} // namespace
} // namespace rollcall::test
