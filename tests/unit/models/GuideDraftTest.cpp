// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/models/guide/GuideDraft.h"
#include "products/mattermost/Mattermost.h"
#include "support/PrintTo.h"
#include "support/StateFixtures.h"
#include "support/WaitFor.h"
#include "ui/models/guide/GuideSections.h"

#include <algorithm>
#include <gmock/gmock.h>

using namespace rollcall;
using namespace rollcall::test;
using namespace Qt::StringLiterals;

namespace {

class GuideDraftTest : public testing::Test
{
protected:
    explicit GuideDraftTest(const QString &version = u"10.11.15"_s) : cluster(u"production"_s, 3, clock)
    {
        for (int node = 0; node < 3; ++node)
            run(node, version);
        draft.setState(key, cluster.state());
        EXPECT_TRUE(waitFor([this] { return !draft.versions().empty(); }));
    }

    void run(int node, const QString &version)
    {
        cluster.target(node).version = version;
        if (cluster.target(node).facts.identity)
            cluster.target(node).facts.identity->value.version = version;
    }
    QStringList headings() const
    {
        QStringList all;
        for (const GuideSection &section : guide_sections::plan(draft))
            all << section.id;
        return all;
    }

    GuideSection section(const QString &id) const
    {
        const std::vector<GuideSection> all = guide_sections::plan(draft);
        const auto found = std::ranges::find(all, id, &GuideSection::id);
        return found == all.end() ? GuideSection() : *found;
    }

    QStringList asked() const
    {
        QStringList conditions;
        for (const GuideRow &row : section(u"conditions"_s).rows)
            conditions << row.id;
        return conditions;
    }

    void report(const QMap<QString, QString> &settings, const std::optional<PluginsFact> &plugins = {})
    {
        for (int node = 0; node < 3; ++node) {
            cluster.target(node).updatedAt += Milliseconds(1);
            TargetFacts &facts = cluster.target(node).facts;
            facts.config = Known<ConfigFact>{{{}, settings}, {}, u"config"_s, true};
            facts.plugins = Known<PluginsFact>{plugins.value_or(PluginsFact()), {}, u"plugins"_s, plugins.has_value()};
        }
        draft.setState(key, cluster.state());
    }

    FakeClock clock;
    ClusterFixture cluster;
    ClusterKey key{1};
    GuideDraft draft;
};

TEST(GuideDraftOfManyNodes, CannotBeStartedBeforeItsChecksAndStepsAreThere)
{
    const FakeClock clock;
    GuideDraft draft;
    draft.setState({0}, ClusterFixture(u"large"_s, 40, clock).state());
    draft.setProcedure(u"restart"_s);
    EXPECT_TRUE(draft.isChecking());
    EXPECT_FALSE(draft.objection().isEmpty());
    ASSERT_TRUE(waitFor([&draft] { return draft.steps() && !draft.checks().empty(); }));
    EXPECT_EQ(draft.steps()->procedure, u"restart"_s);
}

TEST_F(GuideDraftTest, ASiteFarBehindBeginsWithItsFirstStageAndThenGetsTheNext)
{
    const auto reach = [this](const QString &version) {
        for (int node = 0; node < 3; ++node)
            run(node, version);
        draft.setState(key, cluster.state());
    };
    reach(u"9.11.18"_s);
    EXPECT_EQ(draft.request().to, u"10.5.14"_s);
    EXPECT_NE(draft.plan()->decision, Plan::Decision::Refuse);
    EXPECT_THAT(section(u"purpose"_s).rows.at(0).text.toStdString(), testing::HasSubstr("stage 1 of 3"));
    draft.setVersion(u"10.5.14"_s);
    reach(u"10.5.14"_s);
    EXPECT_EQ(draft.request().to, u"10.11.26"_s);
}

TEST_F(GuideDraftTest, ASiteWithoutARollingWayIsOfferedTheOtherOnce)
{
    for (int node = 0; node < 3; ++node)
        run(node, u"6.6.0"_s);
    draft.setState(key, cluster.state());
    EXPECT_EQ(draft.request().procedure, u"upgrade-with-downtime"_s);
    EXPECT_FALSE(draft.reason(PlanReason::Kind::NoPath));
    draft.setProcedure(u"upgrade"_s);
    report({});
    EXPECT_EQ(draft.request().procedure, u"upgrade"_s);
}

TEST_F(GuideDraftTest, ProposesTheNewestExtendedReleaseAndPlansIt)
{
    ASSERT_TRUE(draft.plan());
    EXPECT_EQ(draft.plan()->from->toString(), u"10.11.15"_s);
    EXPECT_GT(draft.plan()->to, *draft.plan()->from);
    ASSERT_NE(draft.steps(), nullptr) << draft.objection().toStdString();
    EXPECT_EQ(draft.steps()->to, draft.plan()->path.front().toString());
    EXPECT_EQ(draft.steps()->nodes.size(), 3);
    EXPECT_TRUE(headings().contains(u"tasks"_s)) << headings().join(u' ').toStdString();
    EXPECT_THAT(guide_sections::answers(draft).rows, testing::SizeIs(3));
    EXPECT_TRUE(headings().contains(u"unknown"_s));
}

TEST_F(GuideDraftTest, TheProposalFollowsTheClusterUntilTheUserChooses)
{
    run(1, u"10.12.1"_s);
    report({});
    EXPECT_TRUE(draft.isFinishing());
    EXPECT_EQ(draft.offerToFinish(), u"Bring app1 and app3 to 10.12.1…"_s);
    for (int node = 0; node < 3; ++node)
        run(node, u"11.7.13"_s);
    report({});
    EXPECT_EQ(draft.objection(), u"You are up to date"_s);
    EXPECT_EQ(headings(), QStringList{u"circumstances"_s});
    draft.setVersion(u"11.7.9"_s);
    for (int node = 0; node < 3; ++node)
        run(node, u"11.7.9"_s);
    report({});
    EXPECT_EQ(draft.objection(), u"Nothing to do"_s);
}

TEST_F(GuideDraftTest, ARefusedPlanCannotBeStarted)
{
    draft.setVersion(u"10.11.2"_s);
    EXPECT_EQ(draft.decision(), Plan::Decision::Refuse);
    EXPECT_FALSE(draft.objection().isEmpty());
    EXPECT_EQ(headings().front(), u"blockers"_s);
    draft.setVersion(u"the newest"_s);
    EXPECT_FALSE(draft.plan());
    EXPECT_TRUE(draft.objection().contains(u"x.y.z"_s)) << draft.objection().toStdString();
}

TEST_F(GuideDraftTest, ACheckThatBlocksComesBeforeTheWarnings)
{
    cluster.breakDown(1);
    draft.setState(key, cluster.state());
    ASSERT_TRUE(waitFor([this] { return draft.decision() == Plan::Decision::Refuse; }));
    ASSERT_NE(draft.plan()->decision, Plan::Decision::Refuse) << "the path itself is fine";
    const GuideSection first = guide_sections::plan(draft).at(0);
    EXPECT_EQ(first.id, u"blockers"_s);
    EXPECT_THAT(first.rows.front().text.toStdString(), testing::HasSubstr("app2"));
    EXPECT_THAT(draft.markdown().toStdString(), testing::ContainsRegex("Refused[^#]*## What blocks it[^#]*app2"));
}

TEST_F(GuideDraftTest, WhatTheUserDeniesNoLongerCounts)
{
    const QStringList conditions = asked();
    ASSERT_FALSE(conditions.isEmpty());
    const auto concerned = [this] {
        return std::count_if(draft.plan()->notes.begin(), draft.plan()->notes.end(),
                             [](const PlanNote &note) { return note.part != PlanNote::Part::NotConcerned; });
    };
    const auto before = concerned();
    for (const QString &condition : conditions)
        draft.setDenied(condition, true);
    EXPECT_LT(concerned(), before);
    EXPECT_EQ(asked(), conditions) << "so that the answers can be changed";
    draft.setDenied(conditions.front(), false);
    EXPECT_FALSE(draft.isDenied(conditions.front()));
}

TEST_F(GuideDraftTest, AsksAboutPluginsUnlessTheClusterHasNoneOfItsOwn)
{
    const QString hook = u"plugins that use the hook registerPostDropdownMenuComponent"_s;
    const QMap<QString, QString> automatic{{u"PluginSettings.AutomaticPrepackagedPlugins"_s, u"true"_s}};
    const PluginState bundled{u"github"_s, {}, {}, 2};
    report(automatic);
    EXPECT_TRUE(asked().contains(hook)) << "the plugins were not read";
    report(automatic, PluginsFact{{bundled}});
    EXPECT_FALSE(asked().contains(hook));
    EXPECT_THAT(section(u"answered"_s).rows, testing::Contains(testing::Field(&GuideRow::id, hook)));
    report({}, PluginsFact{{bundled}});
    EXPECT_TRUE(asked().contains(hook)) << "nothing says that the upgrade updates it";
    report({{u"PluginSettings.Enable"_s, u"false"_s}});
    EXPECT_FALSE(asked().contains(hook));
    report(automatic, PluginsFact{{bundled, {u"polls"_s, {}, {}, 2}}});
    EXPECT_THAT(section(u"conditions"_s).rows,
                testing::Contains(testing::Field(&GuideRow::details, testing::Contains(u"Plugins to check: polls"_s))));
    EXPECT_THAT(draft.outline().warnings,
                testing::Contains(
                    testing::Field(&PlanOutline::Line::text, u"These plugins run here, and may break: polls."_s)));
}

TEST_F(GuideDraftTest, TheVersionOrTheServerSaysWhetherItIsAFipsBuild)
{
    const auto fips = [this] {
        const std::vector<PlanQuestion> all = draft.conditions();
        const auto found = std::ranges::find(all, u"FIPS build"_s, &PlanQuestion::condition);
        return found == all.end() ? std::nullopt : std::optional(found->relevance);
    };
    EXPECT_EQ(fips(), Relevance::None);
    for (int node = 0; node < 3; ++node)
        run(node, u"11.6.0"_s);
    report({});
    EXPECT_EQ(fips(), Relevance::Asked);
    const auto reading = mattermost::readClientConfig(R"({"Version": "11.6.0", "IsFipsEnabled": "true"})");
    report(std::get<SettingsFact>(reading.facts.at(1)).values);
    EXPECT_EQ(fips(), Relevance::Applies);
}

TEST_F(GuideDraftTest, EveryConditionHasAWholeQuestionAndAReason)
{
    for (const QString &product : {u"mattermost"_s, u"gitlab"_s}) {
        const UpgradeData data = loadUpgradeData(product, {}).value().data;
        const auto expectQuestions = [&data](const auto &rows) {
            for (const auto &row : rows) {
                const Condition &condition = row.condition;
                EXPECT_TRUE((!condition.asks && condition.clauses.empty()) ||
                            data.questions.value(condition.text).endsWith(u'?'))
                    << condition.text.toStdString();
            }
        };
        expectQuestions(data.notes);
        expectQuestions(data.changelog);
        expectQuestions(data.rules);
        expectQuestions(data.stops);
    }
    ASSERT_FALSE(asked().isEmpty());
    for (const GuideRow &row : section(u"conditions"_s).rows)
        EXPECT_FALSE(row.details.value(0).isEmpty()) << row.text.toStdString();
}

TEST_F(GuideDraftTest, TasksAreTicked)
{
    ASSERT_EQ(section(u"tasks"_s).rows.at(0).tick, false);
    draft.setDone(section(u"tasks"_s).rows.front().id, true);
    EXPECT_EQ(section(u"tasks"_s).rows.front().tick, true);
}

TEST_F(GuideDraftTest, NoNoteStandsTwice)
{
    for (const QString &to : {u"11.7.13"_s, u"12.0.0"_s}) {
        draft.setVersion(to);
        QString page;
        std::vector<GuideSection> sections = guide_sections::plan(draft);
        sections.push_back(guide_sections::answers(draft));
        for (const GuideSection &each : sections) {
            for (const GuideRow &row : each.rows)
                page += row.text + row.details.join(u' ');
        }
        for (const QString &text : {page, draft.markdown().remove(u'\\')}) {
            for (const PlanNote &row : allNotes(*draft.plan())) {
                EXPECT_EQ(text.count(row.note.title), 1) << qPrintable(row.note.title);
                EXPECT_EQ(text.count(row.note.summary), 1) << qPrintable(row.note.summary);
            }
            for (const PlanTask &task : draft.prepared()->tasks)
                EXPECT_EQ(text.count(task.action), 1) << qPrintable(task.action);
        }
    }
}

TEST_F(GuideDraftTest, OtherProceduresSayWhatTheyNeed)
{
    draft.setProcedure(u"config-change"_s);
    EXPECT_FALSE(draft.plan());
    EXPECT_EQ(draft.steps(), nullptr);
    EXPECT_EQ(draft.objection(), u"Enter the settings that are to be changed."_s);
    draft.setKeys({u"TeamSettings.MaxUsersPerTeam"_s});
    ASSERT_NE(draft.steps(), nullptr) << draft.objection().toStdString();
    draft.setProcedure(u"remove-node"_s);
    EXPECT_EQ(draft.objection(), u"Choose the node."_s);
    draft.setNode(u"app2"_s);
    ASSERT_NE(draft.steps(), nullptr) << draft.objection().toStdString();
    draft.setProcedure(GuideDraft::Audit);
    EXPECT_EQ(draft.steps(), nullptr);
    EXPECT_GT(draft.checks().size(), 20U);
}

TEST_F(GuideDraftTest, APastedOutputAnswersChecks)
{
    draft.setProcedure(GuideDraft::Audit);
    const std::vector<OpenQuestion> questions = draft.questions();
    ASSERT_FALSE(questions.empty());
    EXPECT_EQ(draft.addOutput(questions.front().host, u"hello"_s), u"This is not the output of the command."_s);
}

TEST_F(GuideDraftTest, TheTicketHoldsPlanChecksAndCommands)
{
    const QString markdown = draft.markdown();
    EXPECT_TRUE(markdown.startsWith(u"# "_s)) << markdown.left(80).toStdString();
    EXPECT_TRUE(markdown.contains(u"## Steps"_s));
    EXPECT_TRUE(markdown.contains(u"sudo systemctl stop mattermost"_s));
    EXPECT_TRUE(markdown.contains(u"- [ ] "_s));
}

TEST_F(GuideDraftTest, AnotherClusterBeginsAnew)
{
    draft.setProcedure(u"restart"_s);
    ClusterFixture other(u"staging"_s, 2, clock);
    draft.setState(ClusterKey{2}, other.state());
    EXPECT_EQ(draft.request().procedure, u"upgrade"_s);
    EXPECT_EQ(draft.nodes(), (QStringList{u"app1"_s, u"app2"_s}));
}

} // namespace
