// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PluginSearch.h"

#include "SimulatedCluster.h"
#include "guide/gates/PluginCalls.h"
#include "guide/plan/Preparation.h"
#include "guide/procedure/ApiRequest.h"
#include "guide/rollout/StepRunner.h"

#include <QProcess>
#include <QTemporaryDir>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using testing::ElementsAre;
using testing::HasSubstr;
using Found = PluginCalls::Outcome;

/// Nodes with the plugins archiver, greeter and poll, and one that is disabled.
class PluginSite : public testing::Test
{
protected:
    PluginSite()
    {
        for (const QString &name : {u"app1"_s, u"app2"_s}) {
            Node &node = file->nodes.emplace_back();
            node.name = name;
            node.url = QUrl(u"http://%1:8065"_s.arg(name));
        }
        file->name = u"production"_s;
        facts.reachability.kind = Reachability::Kind::Answers;
        facts.metrics = Known<MetricsFact>{};
        facts.config = Known<ConfigFact>{};
        list(true);
    }

    void list(bool hasArchiver)
    {
        facts.plugins = Known<PluginsFact>{.value = {{{u"poll"_s, {}, u"1"_s, 2},
                                                      {u"archiver"_s, {}, u"1"_s, hasArchiver ? 2 : 0},
                                                      {u"greeter"_s, {}, u"1"_s, 2},
                                                      {u"unused"_s, {}, u"1"_s, 0}}},
                                           .at = now};
    }

    ClusterState state() const
    {
        ClusterState made;
        made.file = file;
        made.at = now;
        made.utc = utc;
        for (int i = 0; i < 2; ++i) {
            auto target = std::make_shared<TargetState>();
            target->id = TargetId{i};
            target->settings = file->settings(target->id);
            target->facts = facts;
            made.targets.push_back(target);
        }
        return made;
    }

    /// Five seconds later, app1 has so many goroutines in a plugin. Below 0: its stacks cannot be read.
    void read(int waiting, const QString &hook = u"MessageHasBeenPosted"_s)
    {
        now += 5s;
        list(isEnabled);
        StackDump dump;
        if (waiting >= 0)
            dump.groups = {{.count = waiting,
                            .stack = {u"plugin.(*hooksRPCClient)."_s + hook},
                            .kind = &placeKindNamed(u"plugin"_s)},
                           {.count = 5000, .kind = &placeKindNamed(u"websocket"_s)}};
        calls.take(state().target(TargetId{0}), dump, u"archiver"_s, now);
    }

    void disable()
    {
        isEnabled = false;
        disabledAt = now;
    }

    GateResult judged() const
    {
        return calls.judged({.nodes = {u"app1"_s}, .expected = u"archiver"_s}, state(), disabledAt);
    }

    /// Reads until there is an outcome.
    Found outcomeWith(int waiting, const QString &hook = u"MessageHasBeenPosted"_s)
    {
        for (int i = 0; i < 12 && (i == 0 || !judged().holds()); ++i)
            read(waiting, hook);
        EXPECT_TRUE(judged().holds());
        return PluginCalls::outcomeOf(judged().evidence);
    }

    Result<ProcedureRequest> completed(const QString &plugin, const QMap<QString, QString> &values = {})
    {
        ProcedureRequest stage{.procedure = u"disable-plugin"_s, .values = values};
        stage.values.insert(PluginKey, plugin);
        plan = {};
        const Result<void> done = PluginSearch::of(state(), {}, {}, {}).complete(stage, plan, state());
        return done ? Result<ProcedureRequest>(stage) : done.error();
    }

    std::shared_ptr<ClusterFile> file = std::make_shared<ClusterFile>();
    TargetFacts facts;
    TimePoint now{1h};
    TimePoint disabledAt;
    QDateTime utc{QDate(2026, 11, 20), QTime(20, 0), Utc};
    bool isEnabled = true;
    PluginCalls calls;
    Plan plan;
};

TEST_F(PluginSite, AFallNamesThePluginWithBothCounts)
{
    read(300);
    disable();
    EXPECT_EQ(outcomeWith(2), Found::Released);
    EXPECT_THAT(judged().evidence.english().toStdString(), HasSubstr("on app1 fell from 300 to 2."));
}

TEST_F(PluginSite, CallsThatStayClearItOnlyAfterAWait)
{
    read(300);
    disable();
    read(310);
    EXPECT_FALSE(judged().holds());
    EXPECT_EQ(outcomeWith(320), Found::Held);
    EXPECT_GT(now - disabledAt, PluginCalls::Patience);
}

TEST_F(PluginSite, CallsThatEndedBeforehandBlameNobody)
{
    for (const int waiting : {300, 0, 0})
        read(waiting);
    disable();
    EXPECT_EQ(outcomeWith(0), Found::Unknown);
}

TEST_F(PluginSite, AFewCallsInFlightBlameNobody)
{
    read(12);
    disable();
    EXPECT_EQ(outcomeWith(0), Found::Unknown);
    EXPECT_TRUE(calls.worthReading({u"app1"_s}).isEmpty());
}

TEST_F(PluginSite, ARestartAllowsNoVerdict)
{
    read(300);
    disable();
    facts.restarts.push_back({.at = now + 1s});
    EXPECT_EQ(outcomeWith(0), Found::Unknown);
    EXPECT_THAT(judged().evidence.english().toStdString(), HasSubstr("may have restarted"));
}

TEST_F(PluginSite, NorDoesAGapInTheReadings)
{
    read(300);
    disable();
    read(-1);
    EXPECT_EQ(outcomeWith(0), Found::Unknown);
}

TEST_F(PluginSite, NorACountThatBeganTooLate)
{
    disable();
    EXPECT_EQ(outcomeWith(0), Found::Unknown);
    EXPECT_THAT(judged().evidence.english().toStdString(), HasSubstr("no count"));
}

TEST_F(PluginSite, StacksThatCannotBeReadAgainEndTheWait)
{
    read(300);
    disable();
    EXPECT_EQ(outcomeWith(-1), Found::Unknown);
}

TEST_F(PluginSite, APluginThatCannotStopIsNotCleared)
{
    read(300);
    disable();
    EXPECT_EQ(outcomeWith(300, u"OnDeactivate"_s), Found::StopHangs);
}

TEST_F(PluginSite, CandidatesGoByHookThenByChangeAndClearedOnesLast)
{
    const auto order = [&](const std::vector<HistoryEvent> &events, const std::vector<PastTimes> &past) {
        std::vector<std::string> ids;
        for (const auto &each : PluginSearch::of(state(), u"MessageHasBeenPosted"_s, events, past).candidates)
            ids.push_back(each.id.toStdString());
        return ids;
    };
    const auto change = [&](const QString &plugin, int hoursAgo) {
        return HistoryEvent{utc.addSecs(-3600LL * hoursAgo).toMSecsSinceEpoch(),
                            HistoryEvent::Kind::PluginChange,
                            u"app1"_s,
                            {{u"plugin"_s, plugin}}};
    };
    const std::vector events{change(u"greeter"_s, 9), change(u"poll"_s, 2)};
    EXPECT_THAT(order({}, {}), ElementsAre("archiver", "greeter", "poll"));
    EXPECT_THAT(order(events, {}), ElementsAre("poll", "greeter", "archiver"));
    PastTimes test{.cluster = u"production"_s, .clearedPlugin = u"poll"_s, .endedAt = utc.addSecs(-60)};
    EXPECT_THAT(order(events, {test}), ElementsAre("greeter", "archiver", "poll"));
    test.endedAt = utc.addDays(-2);
    EXPECT_THAT(order(events, {test}), ElementsAre("poll", "greeter", "archiver"));
    facts.metrics = Known<MetricsFact>{
        .value = {.timers = {{u"hook MessageHasBeenPosted archiver"_s}, {u"hook ServeHTTP poll"_s}}}};
    EXPECT_THAT(order(events, {}), ElementsAre("archiver", "poll", "greeter"));
}

TEST_F(PluginSite, TheWayFollowsTheTokenAndTheConfiguration)
{
    const auto way = [&](bool isReadOnly) {
        const QString word = isReadOnly ? u"yes"_s : u"no"_s;
        return completed(u"poll"_s, {{u"readOnly"_s, word}}).value().strategy.toStdString();
    };
    EXPECT_EQ(way(true), "api") << "without a login, it may well be in the database";
    file->nodes[0].ssh = u"admin@app1"_s;
    EXPECT_EQ(way(false), "api");
    EXPECT_EQ(way(true), "file");
    EXPECT_FALSE(findReason(plan, PlanReason::Kind::NoVerdict));
    EXPECT_TRUE(findReason(plan, PlanReason::Kind::PluginLost));

    ConfigFact ofViewer{.unreadable = {u"ServiceSettings.GoroutineHealthThreshold"_s}};
    facts.config = Known<ConfigFact>{.value = ofViewer};
    EXPECT_EQ(way(false), "console");
    EXPECT_EQ(way(true), "file-and-restart");
    EXPECT_TRUE(findReason(plan, PlanReason::Kind::NoVerdict));
    ofViewer.values.insert(u"ServiceSettings.EnableLocalMode"_s, u"true"_s);
    facts.config = Known<ConfigFact>{.value = ofViewer};
    EXPECT_EQ(way(true), "file");
}

TEST_F(PluginSite, OnlyAnEnabledPluginIsPlannedAndOnlyItsIdIsSent)
{
    EXPECT_THAT(completed(u"archivr"_s).error().message.toStdString(), HasSubstr("archiver"));
    EXPECT_FALSE(completed(u"unused"_s).ok());
    const TargetFacts working = std::exchange(facts, {});
    EXPECT_THAT(completed(u"archiver"_s).error().message.toStdString(), HasSubstr("no node answers"));
    facts = working;
    const ProcedureBook book = ProcedureBook::builtIn(u"mattermost"_s).value();
    ProcedureRequest stage = completed(u"Archiver"_s).value();
    EXPECT_EQ(stage.values[NextPluginKey], u"greeter"_s);
    const StepOffer offer = wholeOfferOf(book.plan(*file, stage).value().steps.at(1), *file);
    ASSERT_EQ(offer.commands.size(), 1U);
    EXPECT_EQ(api::nodeOf(offer.commands[0].remote.login), u"app1"_s);
    EXPECT_EQ(offer.commands[0].remote.shell, u"POST /api/v4/plugins/archiver/disable"_s);
    for (const QString &forged : {u"../users/me"_s, u".."_s, u"a/b"_s, u"a?b"_s, QString()}) {
        stage.values.insert(PluginKey, forged);
        EXPECT_FALSE(book.plan(*file, stage).ok()) << qPrintable(forged);
    }
}

TEST_F(PluginSite, TheScriptChangesOneEntryAndItsWayBackRestoresIt)
{
    const QTemporaryDir folder;
    QFile config(folder.filePath(u"config.json"_s));
    const QByteArray text = R"({"SqlSettings": {"DataSource": "é"}, "pluginsettings": {
        "Plugins": {"poll": {"a": 1}, "com.a.b": {"k": "v"}},
        "PluginStates": {"poll": {"Enable": true}, "com.a.b": {"Enable": %1}}}})";
    const auto with = [&text](const char *state) { return QByteArray(text).replace("%1", state); };
    ASSERT_TRUE(config.open(QFile::WriteOnly) && config.write(with("true")) > 0);
    config.close();
    const ProcedureRequest request{.procedure = u"disable-plugin"_s,
                                   .strategy = u"file"_s,
                                   .values = {{PluginKey, u"com.a.b"_s}, {u"configFile"_s, config.fileName()}}};
    const ProcedureStep step = ProcedureBook::builtIn(u"mattermost"_s).value().plan(*file, request).value().steps.at(1);
    const auto after = [&config](const ProcedureCommand &command) {
        EXPECT_EQ(QProcess::execute(u"sh"_s, {u"-c"_s, command.run.sliced(qstrlen("sudo "))}), 0);
        QFile changed(config.fileName());
        return changed.open(QFile::ReadOnly) ? QJsonDocument::fromJson(changed.readAll()) : QJsonDocument();
    };
    for (int time = 0; time < 2; ++time)
        EXPECT_EQ(after(step.commands.at(0)), QJsonDocument::fromJson(with("false")));
    EXPECT_EQ(after(step.back.commands.at(0)), QJsonDocument::fromJson(with("true")));
}

} // namespace
} // namespace rollcall::test
