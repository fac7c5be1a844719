// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "WalkedCleanUp.h"
#include "WalkedCommands.h"
#include "WalkedWords.h"
#include "guide/plan/Preparation.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RunProofs.h"
#include "guide/rollout/Standing.h"
#include "guide/rollout/StepRunner.h"
#include "guide/run/GoAhead.h"
#include "guide/run/RunListing.h"
#include "guide/soak/Hold.h"
#include "support/SmallDisk.h"
#include "unit/guide/RolloutBench.h"

#include <random>

namespace rollcall::test {

/// A person who does what the guide offers, meets one mishap, and notes each rule that is broken.
class Walker
{
public:
    Walker(const WalkedTools &tools, const SmallDisk &disk, WalkCase walk)
        : m_tools(tools),
          m_disk(disk),
          m_walk(std::move(walk)),
          m_random(m_walk.seed),
          m_hosts(tools, disk.path(), m_walk.site),
          m_bench(m_walk.site.nodes, [this](ClusterFile &file) { m_hosts.describe(file); }),
          m_kind(ProcedureKind::of(m_walk.site.procedure)),
          m_to(draw(2) == 0 ? WalkedTools::Minor : WalkedTools::Patch)
    {}

    QStringList broken;        ///< each begins with the number of its rule
    QStringList steps;         ///< that were begun, in order
    QStringList stepsWithStop; ///< a server was down at their beginning or after one of their commands
    const QMap<QString, QList<int>> &lengths() const { return m_commands.lengths; }

    void walk()
    {
        setUp();
        bool goesForward = true;
        if (!attempt()) {
            rollBack();
            goesForward = m_walk.way == WayOn::BeginAnew;
            expectServed(false);
            mend();
            if (goesForward && broken.isEmpty() && !attempt())
                fault(1, u"the second attempt stopped"_s);
        }
        m_disk.makeRoom();
        if (goesForward && broken.isEmpty())
            expectServed(true);
        if (!broken.filter(u"1: "_s).isEmpty())
            return;
        const auto beginsSwitch = [](const RolloutEvent &event) {
            return event.kind == RolloutEvent::Kind::Begun && event.step.contains(u".switch-");
        };
        m_data.followServer(m_servers.hasAnnouncedLoss);
        m_data.expectKept(goesForward, std::ranges::any_of(m_bench.events, beginsSwitch));
        m_hasGoneForward = goesForward;
    }

    /// Days after a walk: a later change of another setting, the rollback of the finished journal, and a clean-up.
    void comeBack()
    {
        const bool canGoBack = m_kind.isUpgrade() || (m_kind.isOfSettings() && !isInDatabase());
        if (broken.isEmpty() && m_hasGoneForward && canGoBack)
            rollBackAfterLaterChange();
        if (!broken.isEmpty())
            return;
        const auto prepare = [this](GuideRequest request) {
            request.choices.values.insert(m_hosts.values(m_names));
            return planned(std::move(request));
        };
        cleanUpWalked(m_hosts, prepare, [this](const QString &what) { fault(2, what); });
        m_data.leftovers().expectNothingForeignLost();
        m_data.expectAsLeft();
    }

    /// Whether the plan is refused because the site uses what the procedure would move or delete.
    bool findsUploadsInTheWay()
    {
        setUp();
        const Preparation made = prepared(m_walk.site.procedure);
        const PlanReason *reason = findReason(made.plan, PlanReason::Kind::InTheWay);
        return made.decision == Plan::Decision::Refuse && reason && reason->weight == PlanReason::Weight::Refusal;
    }

private:
    using Node = SimulatedCluster::SimulatedNode;

    int draw(std::size_t count) { return int(m_random() % count); }
    Rollout &rollout() { return *m_bench.rollout; }
    const RolloutState &state() { return rollout().state(); }
    void fault(int rule, const QString &what)
    {
        if (const QString line = u"%1: %2"_s.arg(rule).arg(what); !broken.contains(line))
            broken << line;
    }

    void setUp()
    {
        for (const rollcall::Node &node : m_bench.cluster.bench.file.nodes)
            m_names << node.name;
        m_hosts.takeEvents();
        m_hosts.install(m_names, m_kind.addsNode() ? u"app2"_s : QString());
        if (m_kind.isRepair())
            WalkedHosts::write(
                m_hosts.folder(u"app2"_s),
                {{u"config/config.json"_s, WalkedHosts::padded(R"({"TeamSettings": {"SiteName": "odd"},)"
                                                               "\n"
                                                               R"("LogSettings": {"FileLevel": "INFO"}})")}});
        m_servers.setUp(m_names);
        m_data.setUp(m_names);
        if (m_kind.copiesData())
            m_data.backUp(prepared(u"backup"_s).steps->value());
    }
    bool isInDatabase() const { return m_walk.site.trait == WalkedSite::ConfigInDatabase; }

    Preparation prepared(const QString &procedure)
    {
        GuideRequest request;
        request.choices = {.procedure = procedure,
                           .strategy = m_walk.site.strategy,
                           .to = m_kind.isUpgrade() ? m_to : QString(),
                           .node = m_kind.needsName() ? u"app2"_s : QString(),
                           .values = m_hosts.values(m_names)};
        if (m_kind.isReconfiguration())
            request.choices.keys = {isInDatabase() && m_walk.site.strategy.isEmpty() ? u"SqlSettings.MaxOpenConns"_s
                                                                                     : u"TeamSettings.SiteName"_s};
        request.choices.isConfigInDatabase = isInDatabase();
        if (m_walk.site.trait == WalkedSite::Reboots)
            request.choices.values.insert(u"reboots"_s, u"yes"_s);
        if (m_kind.isMaintenance())
            request.choices.values.insert(u"command"_s, u"sudo update-system"_s);
        request.choices.values.insert(u"sha256"_s, m_tools.checksum(m_to));
        return planned(std::move(request));
    }

    Preparation planned(GuideRequest request)
    {
        m_data.complete(request);
        for (int i = 0; i < 3; ++i)
            m_bench.cluster.sweep();
        static const GuideRules rules = GuideRules::load(u"mattermost"_s);
        return prepare(*m_bench.cluster.last, request, rules);
    }

    /// Plans and follows the procedure. False: it is to be rolled back.
    bool attempt()
    {
        const Preparation prepared = this->prepared(m_walk.site.procedure);
        if (!prepared.steps->ok()) {
            fault(1, u"there is no plan: "_s + prepared.steps->error().message);
            return true;
        }
        m_servers.hasAnnouncedDowntime = hasDowntime(prepared.plan);
        m_servers.hasAnnouncedLoss = false;
        m_schemaBefore = m_bench.cluster.nodes.front().migrations;
        return follow(prepared.steps->value());
    }

    void rollBack()
    {
        if (state().isOver()) // it has come to its end meanwhile
            m_commands.unlock();
        const Result<ProcedurePlan> back = planRollback(state(), *m_bench.cluster.last);
        if (back)
            m_words.expectTrueAccount(back.value(), m_schemaBefore);
        else if (back.error().code != u"rollback.nothing")
            fault(1, u"there is no way back: "_s + back.error().message);
        std::ignore = rollout().abort(u"rollback"_s);
        if (back) {
            m_servers.hasAnnouncedDowntime = back.value().hasDowntime();
            m_servers.hasAnnouncedLoss = !lossNotices(back.value()).empty();
            follow(back.value());
            m_words.expectOfferOfDump(back.value());
        } else {
            m_commands.unlock();
        }
    }

    void rollBackAfterLaterChange()
    {
        const RolloutState finished = state();
        const Preparation later = planned({.choices = {.procedure = u"config-change"_s,
                                                       .keys = {u"LogSettings.FileLevel"_s},
                                                       .values = m_hosts.values(m_names)}});
        for (const ProcedureCommand &command : later.steps->value().step(PlanTrait::BacksUp)->commands)
            EXPECT_EQ(m_commands.runAtOnce(command).status, 0);
        const auto fileOf = [this](const QString &node) { return m_hosts.place(node, WalkedHosts::ConfigFile); };
        for (const QString &node : std::as_const(m_names))
            m_data.saveSettings(node, WalkedHosts::content(fileOf(node)).replace("INFO", "WARN"));
        const Result<ProcedurePlan> back = planRollback(finished, *m_bench.cluster.last);
        if (!back)
            return fault(1, u"there is no way back: "_s + back.error().message);
        m_walk.mishap = Mishap::None;
        m_walk.step.clear();
        m_servers.hasAnnouncedDowntime = back.value().hasDowntime();
        follow(back.value());
        expectServed(false);
        if (!WalkedHosts::content(fileOf(m_names.front())).contains("WARN"))
            fault(2, u"the rollback has undone a later change"_s);
    }

    /// False: the person turns back.
    bool follow(const ProcedurePlan &plan)
    {
        m_bench.path = m_bench.folder.filePath(u"%1.journal"_s.arg(++m_journals));
        m_goAhead.reset();
        m_bench.start(plan, 30s);
        m_runs.clear();
        if (!plan.isRollback())
            m_commands.forward = state().plan;
        for (int turn = 0; turn < 40 * std::ssize(plan.steps); ++turn) {
            m_bench.look();
            if (state().isOver()) {
                m_commands.unlock();
                return true;
            }
            if (!state().current())
                continue;
            const ProcedureStep step = *state().current();
            if (m_walk.isBeforeStep && step.id == m_walk.step && !std::exchange(m_hasHappened, true)) {
                m_commands.intrude(step, {});
                if (turnsBack())
                    return false;
                continue;
            }
            if (state().phase != RolloutPhase::Entering && !m_runs.contains(step.id)) {
                if (!begin(step))
                    return false;
                if (!step.commands.empty() && draw(2) == 0) { // people read first, and the guide may go on meanwhile
                    m_bench.look();
                    continue;
                }
            }
            if (const std::optional<bool> goesOn = m_walk.hasGoAhead ? letRun(step) : std::nullopt) {
                if (!*goesOn)
                    return false;
                if (m_runs.value(step.id) > 3)
                    break;
                continue;
            }
            const bool hasStopped = !runCommands(step) || isStuck();
            if (hasStopped && turnsBack())
                return false;
            followAdvice();
            if (hasStopped)
                tryAgain(step);
            else
                answer();
            if (m_runs.value(step.id) > 3)
                break;
        }
        const auto awaited = std::ranges::find_if_not(rollout().gates(), &GateStatus::passes);
        fault(1, u"it does not get past %1: %2 %3"_s.arg(
                     state().current() ? state().current()->id : u"the end"_s,
                     awaited == rollout().gates().end() ? QString() : awaited->result.evidence.english(), m_failure));
        return true;
    }

    /// When something has gone wrong.
    bool turnsBack() { return m_walk.way != WayOn::TryAgain && !state().plan->isRollback(); }

    /// One turn of a run. False: the person turns back. Nothing: it is their turn.
    std::optional<bool> letRun(const ProcedureStep &step)
    {
        if (!m_goAhead && !giveGoAhead())
            return std::nullopt;
        const std::size_t before = state().runs.size();
        const bool hadStopped = m_goAhead->stop() && m_goAhead->stop()->lasts();
        m_goAhead->proceed();
        if (const std::optional<StepOffer> started = std::exchange(m_started, {})) {
            if (std::exchange(m_hasFailed, false) || (hadStopped && !started->step.startsWith(u"hold")))
                fault(5, u"it went on by itself in "_s + started->step);
            m_hasFailed = !runCommands(*state().current(), started) && m_goAhead;
            return m_goAhead || !turnsBack();
        }
        EXPECT_EQ(state().runs.size(), before);
        const RunStop *stop = m_goAhead->stop();
        if (!stop || state().current() == nullptr || state().current()->id != step.id)
            return true;
        m_words.expectTrue(stop->advice.headline);
        m_words.expectTrueOfUsers();
        if (stop->kind == RunStop::Kind::AsksAgain && step.traits.has(PlanTrait::AsksAgain)) {
            m_goAhead.reset();
            return giveGoAhead();
        }
        if (stop->isPersonsTurn()) {
            if (stop->kind != RunStop::Kind::YourTurn)
                fault(5, u"it asks in %1 what it did not announce: %2"_s.arg(step.id, stop->advice.headline.english()));
            return std::nullopt;
        }
        if (stop->kind == RunStop::Kind::Held && step.id.startsWith(u"hold") && step.name() == u"drain")
            return true;
        if (m_walk.mishap == Mishap::None)
            fault(5, u"it stops for nothing in %1: %2"_s.arg(step.id, stop->advice.headline.english()));
        if (turnsBack())
            return false;
        followAdvice();
        mend();
        m_hasFailed = false;
        if (stop->kind == RunStop::Kind::Held)
            answer();
        else if (stop->lasts())
            m_goAhead->goOn();
        else // a server that may be migrating does not start, so the person starts it again
            m_goAhead.reset();
        return true;
    }

    bool giveGoAhead()
    {
        const Result<RunScope> scope = RunScope::ofRest(state(), *m_bench.cluster.last, false);
        if (!scope)
            return false;
        m_shown.clear();
        for (const RunListing::Stage &stage :
             RunListing::of(*state().plan, scope.value(), Wording().language()).stages) {
            for (const RunListing::Step &step : stage.steps) {
                for (const RunListing::Script &script : step.scripts) {
                    m_shown << script.run;
                    std::ranges::transform(script.variants, std::back_inserter(m_shown), &RunListing::Variant::run);
                }
            }
        }
        m_hasFailed = false;
        m_goAhead.emplace(rollout(), m_bench.cluster.clock, scope.value(),
                          GoAhead::Hands{.offer = [this] { return offer(); },
                                         .run =
                                             [this](const StepOffer &offer) {
                                                 m_started = offer;
                                                 return Result<void>();
                                             },
                                         .trouble = [] { return QString(); },
                                         .check = [](const auto &, const LoginCheck::Done &done) { done({}); }});
        return true;
    }

    StepOffer offer()
    {
        StepRunner runner(rollout(), m_bench.cluster.clock);
        runner.observe(*m_bench.cluster.last);
        return runner.offer();
    }

    /// False: this is where the person turns back, to meet the mishap on the way back.
    bool begin(const ProcedureStep &step)
    {
        m_runs.insert(step.id, 0);
        steps << step.id;
        noteStop(step);
        for (const GuideText &text : {step.title, step.why, step.expected, step.back.text, step.back.lost})
            m_words.expectTrue(text);
        if (step.name() == u"accept-loss")
            m_words.expectLoss(m_unsavedPosts);
        if (step.name() == u"stop-all" && m_kind.isRestore() && m_goAhead && !m_shown.join(u' ').contains(u"RENAME"))
            fault(5, u"it stops the server on the first go-ahead"_s);
        m_servers.letUsersWork(m_kind.isUpgrade() && step.isSoak);
        const auto &all = state().plan->steps;
        const auto last = std::find_if(all.rbegin(), all.rend(), [](const auto &each) { return each.isSoak; });
        const bool isLast = step.id == (last == all.rend() ? all.back() : *last).id;
        if (m_walk.step.contains(u"undo-") && m_journals == 1 && isLast)
            return false;
        if (m_walk.mishap == Mishap::KilledGuide && step.id == m_walk.step && step.commands.empty() &&
            !std::exchange(m_hasHappened, true)) {
            killGuide();
            return !turnsBack();
        }
        return true;
    }

    /// What is offered, unless that has succeeded. False: something went wrong.
    bool runCommands(ProcedureStep step, const std::optional<StepOffer> &ofRun = {})
    {
        if (step.commands.empty() || (!ofRun && m_runs.value(step.id) < 0) || !state().current() ||
            state().current()->id != step.id)
            return true;
        const StepOffer offer = ofRun ? *ofRun : this->offer();
        if (offer.commands.empty() && offer.byHand.empty())
            return true;
        for (const StepOffer::Command &each : ofRun ? offer.commands : std::vector<StepOffer::Command>()) {
            if (!m_shown.contains(each.remote.shell))
                fault(5, u"this was not shown: "_s + each.remote.shell);
        }
        if (!m_runs.contains(step.id))
            begin(step);
        m_runs[step.id] = std::max(0, m_runs[step.id]) + 1;
        m_unsavedPosts = m_data.postsNotInBackup();
        std::vector<std::size_t> indexes;
        for (std::size_t i = 0; i < step.commands.size(); ++i) {
            if (std::ranges::count(offer.commands, i, &StepOffer::Command::index) > 0 ||
                std::ranges::count(offer.byHand, step.commands[i]) > 0)
                indexes.push_back(i);
        }
        const bool strikes = step.id == m_walk.step && m_walk.mishap < Mishap::DoesNotStart &&
                             m_walk.mishap != Mishap::None && !std::exchange(m_hasHappened, true);
        const auto [struck, after] = strikes ? m_commands.drawPlace(step, indexes) : std::pair(step.commands.size(), 0);
        bool isDone = true;
        for (const std::size_t index : indexes)
            isDone = isDone && runCommand(step, index, index == struck ? m_walk.mishap : Mishap::None, after);
        judgeRuns(rollout(), m_bench.cluster.clock.utc());
        if (isDone)
            m_runs[step.id] = -1;
        if (isDone && step.traits.has(PlanTrait::BacksUp))
            m_data.noteBackups();
        if (!strikes || !isFromOutside(m_walk.mishap) || !turnsBack())
            return isDone;
        m_goAhead.reset();
        return false;
    }

    bool runCommand(const ProcedureStep &step, std::size_t index, Mishap mishap, int after)
    {
        CommandRun run = m_commands.newRun(step, index);
        EXPECT_TRUE(rollout().recordRun(run));
        if (mishap == Mishap::FullDisk) {
            m_disk.fill(draw(3) * qint64{4096});
            m_servers.isDiskFull = true;
        }
        run.status = RunStatus::NotStarted;
        if (mishap != Mishap::CutConnection || draw(2) == 0)
            m_commands.execute(step, run, mishap, after);
        if (mishap == Mishap::KilledGuide)
            killGuide();
        EXPECT_TRUE(rollout().recordRun(run));
        if (!run.hasSucceeded())
            m_failure = run.output.right(300);
        noteStop(step);
        return run.hasSucceeded() && mishap != Mishap::KilledGuide;
    }

    void noteStop(const ProcedureStep &step)
    {
        if (!std::ranges::all_of(m_bench.cluster.nodes, &Node::isRunning))
            stepsWithStop << step.id;
    }

    /// The person runs the commands that the guide gives when a step is not safe, and repeats a step that has stalled.
    void followAdvice()
    {
        if (!isFromOutside(m_walk.mishap))
            return;
        const StepAdvice hazard = hazardOf(rollout()).value_or(StepAdvice());
        for (const ProcedureCommand &command : hazard.commands)
            m_commands.runAtOnce(command);
        if (!m_goAhead && state().current() && m_runs.value(state().current()->id) < 0 &&
            stallOf(rollout(), m_bench.cluster.clock.utc()))
            m_runs[state().current()->id] = 1;
    }

    void killGuide()
    {
        m_goAhead.reset();
        m_bench.rollout.reset();
        m_bench.cluster.sweep(90s);
        m_bench.continueFrom(m_bench.path);
        m_bench.look();
    }

    bool isStuck()
    {
        for (const GateStatus &each : rollout().gates())
            m_words.expectTrue(each.result.evidence);
        if (state().isOver() || !m_servers.isBad)
            return false;
        const std::optional<StepAdvice> stall = stallOf(rollout(), m_bench.cluster.clock.utc());
        for (const GuideText &detail : stall ? stall->details : std::vector<GuideText>())
            m_words.expectTrue(detail);
        return !state().plan->isRollback() && (stall || soak::holdOf(state()));
    }

    void mend()
    {
        m_disk.makeRoom();
        m_servers.isBad = false;
    }

    void tryAgain(const ProcedureStep &step)
    {
        const bool wasBad = m_servers.isBad && !state().plan->isRollback();
        if (wasBad && rollout().canSetAside())
            EXPECT_TRUE(rollout().setAside());
        else if (wasBad && m_runs.value(step.id) < 0)
            m_runs[step.id] = 1;
        m_servers.isBad = m_servers.isBad && !wasBad;
        m_disk.makeRoom();
    }

    void answer()
    {
        const GateStatus *question = rollout().question();
        if (!question ||
            (!question->isEntry && !state().current()->commands.empty() && m_runs.value(state().current()->id) >= 0))
            return;
        const Gate gate = question->gate;
        m_words.expectTrue(gate.question);
        if (gate.kind == GateKind::Confirmed || (gate.kind != GateKind::Proved && !question->result.isDoubtful))
            std::ignore = rollout().confirm(gate.id);
    }

    void expectServed(bool isForward)
    {
        if (broken.filter(u"1: "_s).isEmpty())
            m_servers.expectServed(isForward, m_to);
    }

    const WalkedTools &m_tools;
    const SmallDisk &m_disk;
    WalkCase m_walk;
    std::mt19937 m_random;
    WalkedHosts m_hosts;
    RolloutBench m_bench;
    std::optional<GoAhead> m_goAhead;
    std::optional<StepOffer> m_started; ///< by it
    QStringList m_shown;                ///< before it was given
    bool m_hasFailed = false;           ///< a command of it, since the person's last word
    const ProcedureKind &m_kind;
    QString m_to;
    WalkedWords m_words{m_bench, m_to, [this](const QString &what) { fault(4, what); }};
    QStringList m_names;
    WalkedData m_data{m_hosts, m_kind, [this](const QString &what) { fault(2, what); }};
    WalkedServers m_servers{m_walk, m_hosts, m_bench, m_data,
                            [this](int rule, const QString &what) { fault(rule, what); }};
    WalkedCommands m_commands{m_walk,    m_hosts,  m_bench,
                              m_servers, m_random, [this](int rule, const QString &what) { fault(rule, what); }};
    qsizetype m_unsavedPosts = 0; ///< when a restore counted them
    QMap<QString, int> m_runs;    ///< how often each step's commands were tried; -1: they have succeeded
    std::vector<int> m_schemaBefore;
    QString m_failure;
    int m_journals = 0;
    bool m_hasHappened = false;
    bool m_hasGoneForward = false;
};

} // namespace rollcall::test
