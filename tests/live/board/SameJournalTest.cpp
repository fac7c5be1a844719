// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// One list of actions, typed into the terminal and pressed on the page, on the built-in cluster in virtual time.
#include "commands/DemoConsole.h"
#include "commands/GuideFollow.h"
#include "guide/procedure/Rehearsal.h"
#include "guide/rollout/Rollback.h"
#include "live/faults/WatchedDemo.h"
#include "support/GuideMenu.h"
#include "support/PrintTo.h"
#include "support/ScriptedPrompts.h"
#include "support/VirtualCommand.h"
#include "trust/Agreements.h"
#include "trust/TrustPlan.h"
#include "ui/guide/GuidePage.h"
#include "ui/models/WatchedClusters.h"
#include "ui/theme/Theme.h"
#include "watch/Watches.h"

#include <QApplication>
#include <QSettings>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace rollcall::test {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// Done once the procedure waits in that step.
struct PersonsAct
{
    QString step;
    ProcedureAction::Kind kind;
    QStringList typed;   ///< `%1` stands for the gate that is awaited
    QString button = {}; ///< empty: it is in the menu
};

class RestartedSite
{
public:
    RestartedSite()
    {
        const ClusterFile file = ClusterFile::load(m_demo.file()).value();
        m_agreements.agreeForThisRun(agreementsFor(file));
        m_watches.add(file, {});
        m_plan = ProcedureBook::builtIn(u"mattermost"_s).value().plan(file, {.procedure = u"restart"_s}).value();
        m_prompts.reason = u"the wrong evening"_s;
        await([this] { return !m_watches.at(0).watch->state()->isFirstSweep; });
    }

    QStringList inTerminal(const std::vector<PersonsAct> &acts)
    {
        QFile printed(m_folder.filePath(u"printed"_s));
        EXPECT_TRUE(printed.open(QFile::WriteOnly));
        Output out(printed.handle());
        GuideFollow::Options options{.readsAnswers = false};
        options.session = {m_plan, m_folder.filePath(u"a.journal"_s), 2min, m_folder.path(), true};
        options.perform = [this](const ProcedurePlan &plan, const ProcedureStep &step, const GoAhead::Done &done) {
            if (!done) // as on the page, only a run acts a step out
                return;
            for (const QString &line : rehearsalOf(plan, step))
                DemoConsole(m_demo.cluster).obey(line);
            done({});
        };
        GuideFollow guide(*m_watches.at(0).watch, m_demo.clock, {out, out}, options);
        guide.start();
        return journalAfter(
            acts, [&guide] { return guide.rollout(); },
            [&guide](const PersonsAct &act, const QString &gate) {
                for (QString line : act.typed)
                    guide.answer(line.replace("%1"_L1, gate));
            });
    }

    QStringList onPage(const std::vector<PersonsAct> &acts)
    {
        const ClusterKey key = m_live.keys().at(0);
        GuideSessions guide(
            m_live, m_demo.clock, {m_folder.path(), m_folder.filePath(u"work"_s)},
            {.isOf = [](ClusterKey) { return true; },
             .send = [this](const QString &line,
                            const Rehearsal::Done &done) { done(DemoConsole(m_demo.cluster).obey(line).text); }});
        EXPECT_TRUE(guide.start(key, m_plan, 2min));
        QSettings settings(m_folder.filePath(u"settings.ini"_s), QSettings::IniFormat);
        Theme theme(*qApp, settings);
        GuidePage page({m_live, theme, m_prompts}, guide);
        page.showCluster(key);
        return journalAfter(
            acts, [&] { return &guide.of(key)->rollout(); },
            [&page](const PersonsAct &act, const QString &gate) {
                page.tick();
                if (!act.button.isEmpty())
                    page.findChild<QPushButton *>(act.button)->click();
                else if (QAction *entry =
                             guideEntry(page, act.kind, act.kind == ProcedureAction::Kind::Override ? gate : u""_s))
                    entry->trigger();
                else
                    FAIL() << act.typed.front().toStdString();
                if (act.button.isEmpty())
                    settle();
                if (approveReview(page))
                    settle();
            });
    }

private:
    bool await(const std::function<bool()> &isDone)
    {
        const auto isSettledAndDone = [&isDone] {
            settle();
            return isDone();
        };
        return m_demo.runUntil(10min, isSettledAndDone, 500ms);
    }

    /// Of the procedure and its way back, without times and readings.
    QStringList journalAfter(const std::vector<PersonsAct> &acts, const std::function<const Rollout *()> &rollout,
                             const std::function<void(const PersonsAct &, const QString &gate)> &perform)
    {
        QString path;
        for (const PersonsAct &act : acts) {
            const auto waitsThere = [&] {
                const RolloutState *state = rollout() ? &rollout()->state() : nullptr;
                return state && state->current() && state->current()->id == act.step &&
                       state->phase == (state->current()->isSoak ? RolloutPhase::Soaking : RolloutPhase::Working);
            };
            if (!await(waitsThere))
                return {u"it does not reach "_s + act.step};
            path = path.isEmpty() ? rollout()->journalPath() : path;
            const auto open = std::ranges::find(rollout()->gates(), false, &GateStatus::passes);
            perform(act, open == rollout()->gates().end() ? QString() : open->gate.id);
        }
        EXPECT_TRUE(await([&rollout] { return rollout()->state().isOver(); }));
        QStringList lines;
        for (; QFile::exists(path); path = rollbackJournalOf(path)) {
            const Result<std::vector<QJsonObject>> entries = Journal::read(path);
            for (const QJsonObject &each : entries.value()) {
                if (each[u"event"] != u"gate"_s && each[u"event"] != u"noticed"_s)
                    lines << QStringList{each[u"event"].toString(), each[u"step"].toString(), each[u"gate"].toString(),
                                         each[u"reason"].toString()}
                                 .join(u' ')
                                 .simplified();
            }
        }
        return lines;
    }

    QTemporaryDir m_folder;
    VirtualDemo m_demo{{}};
    ImmediateFiles m_secrets;
    Agreements m_agreements;
    Watches m_watches{m_demo.clock, m_demo.http, {nullptr, nullptr, &m_secrets}, {}, &m_agreements};
    WatchedClusters m_live{m_watches};
    ScriptedPrompts m_prompts;
    ProcedurePlan m_plan;
};

TEST(SameJournal, StepByStep)
{
    using enum ProcedureAction::Kind;
    const std::vector<PersonsAct> acts{{u"node1.drain"_s, Pause, {u"pause"_s}, u"guidePause"_s},
                                       {u"node1.drain"_s, Resume, {u"resume"_s}},
                                       {u"node1.drain"_s, Override, {u"override %1 the wrong evening"_s}},
                                       {u"node1.drain"_s, Abort, {u"abort the wrong evening"_s}}};
    const QStringList typed = RestartedSite().inTerminal(acts);
    EXPECT_THAT(typed.join(u'\n').toStdString(),
                testing::ContainsRegex("paused.*resumed.*the wrong evening.*aborted.*the wrong evening"));
    EXPECT_EQ(RestartedSite().onPage(acts), typed);
}

TEST(SameJournal, ARunAndItsWayBack)
{
    using enum ProcedureAction::Kind;
    const std::vector<PersonsAct> acts{
        {u"node1.drain"_s, RunRest, {u"run all"_s, u"demonstration"_s}},
        {u"node1.soak"_s, Pause, {u"pause"_s}, u"guidePause"_s},
        {u"node1.soak"_s, Resume, {u"resume"_s}},
        {u"node2.stop"_s, RollBack, {u"rollback"_s, u"demonstration"_s}, u"guideRollBack"_s}};
    const QStringList typed = RestartedSite().inTerminal(acts);
    EXPECT_THAT(typed.join(u'\n').toStdString(), testing::ContainsRegex("aborted.*rollback.*started.*completed"));
    EXPECT_EQ(RestartedSite().onPage(acts), typed);
}

} // namespace
} // namespace rollcall::test
