// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/soak/Aside.h"
#include "support/FakeHosts.h"
#include "support/FixtureClusters.h"
#include "support/WaitFor.h"
#include "ui/models/guide/GuideSessions.h"
#include "unit/guide/RolloutBench.h"

#include <QTemporaryDir>

namespace rollcall::test {

/// A simulated cluster that is open in the window's models, for walking through procedures there.
class GuidedCluster
{
public:
    using Action = ProcedureAction::Kind;

    explicit GuidedCluster(int nodes = 2, bool hasLogins = false)
        : bench(nodes,
                [hasLogins](ClusterFile &file) {
                    for (Node &node : file.nodes)
                        node.ssh = hasLogins ? node.name : node.ssh;
                }),
          m_hasLogins(hasLogins)
    {
        hosts.say = [](FakeCollection &collection, const HostCommand &command) {
            Q_EMIT collection.ended(command, {});
        };
        key = clusters.add(ClusterFixture(bench.cluster.bench.file.name, nodes, bench.cluster.clock));
        sweep();
        makeGuide();
    }

    RolloutBench bench; ///< its own rollout is not used
    FixtureClusters clusters{bench.cluster.clock};
    ClusterKey key;
    QTemporaryDir folder;
    QStringList commands;   ///< those given to the built-in cluster
    bool isBuiltIn = false; ///< whether the cluster counts as the built-in one
    QString refusal;        ///< if not empty, the built-in cluster refuses everything
    std::set<QString> done; ///< steps whose commands were run
    FakeAccess hosts;
    std::unique_ptr<GuideSessions> guide;

    FakeClock &clock() { return bench.cluster.clock; }
    GuideController &session() { return *guide->of(key); }
    QString step() { return session().state().current() ? session().state().current()->id : QString(); }

    /// As when the program starts: finds the journals.
    void makeGuide()
    {
        guide.reset();
        guide = std::make_unique<GuideSessions>(
            clusters, clock(), GuideSessions::Places{folder.filePath(u"journals"_s), folder.filePath(u"work"_s)},
            Rehearsal{.isOf = [this](ClusterKey) { return isBuiltIn; },
                      .send =
                          [this](const QString &line, const Rehearsal::Done &answer) {
                              commands << line;
                              if (session().goAhead() && refusal.isEmpty())
                                  perform();
                              answer(refusal.isEmpty() ? Result<QString>(u"ok"_s) : Error{u"refused"_s, refusal});
                          }},
            m_hasLogins ? &hosts : nullptr);
        EXPECT_TRUE(waitFor([this] { return guide->isSearched(); }));
    }

    /// One round of a watch that knows what is planned.
    void sweep()
    {
        bench.cluster.bench.evaluator().expect(clusters.planned[key]);
        clusters.publish(key, bench.cluster.sweep());
    }

    void start(const QString &procedure = u"upgrade"_s)
    {
        const Result<void> started = guide->start(key, bench.plan(procedure), 30s);
        EXPECT_TRUE(started) << (started ? "" : started.error().message.toStdString());
    }

    /// The commands of the current step, once.
    void perform()
    {
        const RolloutState &state = session().state();
        const ProcedureStep *current = state.current();
        if (current && state.phase != RolloutPhase::Entering && done.insert(current->id).second)
            bench.perform(current->id.section(u'.', -1), current->nodes.isEmpty() ? state.plan->nodes : current->nodes);
    }

    /// Answers what the current step asks of people.
    void answer()
    {
        const QString current = step();
        const std::vector<GateStatus> gates = session().rollout().gates();
        for (const GateStatus &each : gates) {
            const bool isDue = each.isEntry == (session().state().phase == RolloutPhase::Entering);
            if (step() != current || each.passes() || !isDue)
                continue;
            if (each.gate.kind == GateKind::Confirmed ||
                (each.gate.kind == GateKind::NoWorse && each.result.isForPerson))
                EXPECT_TRUE(session().perform({Action::Confirm, each.gate.id}));
            else if (each.gate.kind == GateKind::Proved)
                EXPECT_TRUE(session().perform({Action::Prove, each.gate.id, bench.outputFor(each.gate)}));
        }
    }

    /// Whether the procedure got to this step; empty: to its end.
    bool runTo(const QString &wanted = {})
    {
        for (int i = 0; i < 400 && step() != wanted && !session().state().isOver(); ++i) {
            sweep();
            perform();
            answer();
        }
        return wanted.isEmpty() ? session().state().phase == RolloutPhase::Completed : step() == wanted;
    }

    /// So that a soak has something to compare, and asks nobody.
    void addUsers()
    {
        bench.cluster.uploads = [](const auto &) { return Attempts{.worked = 6, .seconds = 0.3}; };
        for (int i = 0; i < 3; ++i)
            sweep();
    }

    /// Gives the go-ahead for what is left, as a rehearsal.
    void giveGoAhead()
    {
        ASSERT_TRUE(isBuiltIn);
        EXPECT_TRUE(session().perform(session().prepare({Action::RunRest}).value()));
    }

    /// Lets the run go on until it stops or gets to this step. The simulated cluster acts out what it is sent.
    void letRun(const QString &until = {})
    {
        for (int i = 0; i < 400 && (until.isEmpty() || step() != until) && !session().state().isOver(); ++i) {
            const RunStop *stop = session().stop();
            if (stop && stop->lasts() && !soak::setsAside(*session().state().current()))
                return;
            sweep();
            clock().advance(1ms);
        }
    }

    /// Upgrades to a version that breaks uploads, up to the question whether the cause is fixed.
    bool holdAndDrain()
    {
        bench.cluster.breakUploadsByVersion();
        start();
        runTo(u"app1.soak"_s);
        for (int i = 0; i < 20 && !session().perform({Action::SetAside}); ++i)
            sweep();
        for (int i = 0; i < 20 && !session().rollout().question(); ++i) {
            sweep();
            perform();
        }
        return step() == u"hold1.app1.undrain";
    }

private:
    bool m_hasLogins;
};

} // namespace rollcall::test
