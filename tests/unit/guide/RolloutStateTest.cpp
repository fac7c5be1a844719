// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/RolloutState.h"

#include "base/Utc.h"
#include "support/PrintTo.h"

#include <deque>
#include <gtest/gtest.h>
#include <set>

namespace rollcall {
namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Kind = RolloutEvent::Kind;
using Verdict = GateResult::Verdict;

const QDateTime Now(QDate(2026, 12, 17), QTime(12, 0), Utc);

Gate gateNamed(const QString &id)
{
    return {.id = id, .kind = GateKind::Healthy, .nodes = {u"app1"_s}};
}

/// Two nodes: one with an entry and two exit gates, one that has to be quiet for a while.
ProcedurePlan smallPlan()
{
    ProcedureStep first;
    first.id = u"app1.restart"_s;
    first.nodes = {u"app1"_s};
    first.entry = {gateNamed(u"a"_s)};
    first.exit = {gateNamed(u"b"_s), gateNamed(u"c"_s)};
    ProcedureStep second;
    second.id = u"app2.restart"_s;
    second.nodes = {u"app2"_s};
    second.exit = {gateNamed(u"d"_s)};
    second.isSoak = true;
    ProcedurePlan plan;
    plan.procedure = u"restart"_s;
    plan.strategy = u"one-at-a-time"_s;
    plan.product = u"mattermost"_s;
    plan.cluster = u"production"_s;
    plan.nodes = {u"app1"_s, u"app2"_s};
    plan.steps = {first, second};
    return plan;
}

/// What tells two states apart, times aside.
QString keyOf(const RolloutState &state)
{
    QString key = u"%1 %2 %3"_s.arg(phaseName(state.phase)).arg(state.step).arg(state.isPaused);
    for (const auto &[gate, memory] : state.gates)
        key += u' ' + gate + verdictName(memory.verdict);
    std::set<QString> overridden;
    for (const GateOverride &each : state.overrides)
        overridden.insert(each.gate);
    for (const QString &gate : overridden)
        key += u" !"_s + gate;
    return key;
}

/// Everything that can be tried in any state, sensible or not.
std::vector<RolloutEvent> allEvents(const ProcedurePlan &plan)
{
    std::vector<RolloutEvent> events;
    for (const ProcedureStep &step : plan.steps) {
        for (const Kind kind : {Kind::Begun, Kind::Soaking, Kind::Disturbed, Kind::Done}) {
            for (const Milliseconds calm : {0s, 60s})
                events.push_back({.kind = kind, .utc = Now, .step = step.id, .calm = calm});
        }
        for (const QString &gate : {u"a"_s, u"b"_s, u"c"_s, u"d"_s}) {
            for (const Verdict verdict : {Verdict::Holds, Verdict::NotYet})
                events.push_back({.kind = Kind::Gate, .utc = Now, .step = step.id, .gate = gate, .verdict = verdict});
            events.push_back({.kind = Kind::Overridden,
                              .utc = Now,
                              .step = step.id,
                              .gate = gate,
                              .reason = u"it is known to be so"_s});
            events.push_back({.kind = Kind::Overridden, .utc = Now, .step = step.id, .gate = gate, .reason = u"ok"_s});
        }
    }
    for (const Kind kind :
         {Kind::Started, Kind::Paused, Kind::Resumed, Kind::TakenOver, Kind::Aborted, Kind::Completed})
        events.push_back({.kind = kind, .utc = Now});
    return events;
}

/// Told without asking the machine.
bool isPassed(const RolloutState &state, const Gate &gate)
{
    const auto memory = state.gates.find(gate.id);
    return (memory != state.gates.end() && memory->second.verdict == Verdict::Holds) ||
           std::any_of(state.overrides.begin(), state.overrides.end(),
                       [&gate](const GateOverride &each) { return each.gate == gate.id; });
}

/// All ways there are. Counts the steps that were begun or left while one of their gates in `truth` did not hold and
/// was not overridden; `machine` is the plan that the machine goes by.
struct Exploration
{
    int states = 0;
    int unproven = 0;
    int passages = 0;
    bool isCompleted = false;
};
Exploration explore(const ProcedurePlan &machine, const ProcedurePlan &truth)
{
    RolloutEvent started{.kind = Kind::Started, .utc = Now, .soak = 60s};
    started.plan = std::make_shared<const ProcedurePlan>(machine);
    const std::vector<RolloutEvent> events = allEvents(machine);
    std::deque<RolloutState> open{RolloutState().after(started).value()};
    std::set<QString> known{keyOf(open.front())};
    Exploration result;
    while (!open.empty()) {
        const RolloutState state = std::move(open.front());
        open.pop_front();
        ++result.states;
        result.isCompleted = result.isCompleted || state.phase == RolloutPhase::Completed;
        for (const RolloutEvent &event : events) {
            Result<RolloutState> next = state.after(event);
            if (!next)
                continue;
            const bool isBegun = event.kind == Kind::Begun;
            if (isBegun || next.value().step != state.step) {
                result.passages += isBegun ? 0 : 1;
                const ProcedureStep &step = truth.steps[state.step];
                for (const Gate &gate : isBegun ? step.entry : step.exit)
                    result.unproven += isPassed(state, gate) ? 0 : 1;
                if (!isBegun && step.isSoak && (state.phase != RolloutPhase::Soaking || event.calm < 60s))
                    ++result.unproven;
            }
            if (known.insert(keyOf(next.value())).second)
                open.push_back(std::move(next).value());
        }
    }
    return result;
}

TEST(RolloutState, NoWayLeadsPastAGateThatDoesNotHold)
{
    const Exploration all = explore(smallPlan(), smallPlan());
    EXPECT_GT(all.states, 500);
    EXPECT_GT(all.passages, 50);
    EXPECT_TRUE(all.isCompleted) << "there is a way to the end";
    EXPECT_EQ(all.unproven, 0);
}

TEST(RolloutState, TheExplorationNoticesEachGateThatIsMissing)
{
    const ProcedurePlan truth = smallPlan();
    for (std::size_t step = 0; step < truth.steps.size(); ++step) {
        for (const bool isEntry : {true, false}) {
            const std::size_t count = (isEntry ? truth.steps[step].entry : truth.steps[step].exit).size();
            for (std::size_t gate = 0; gate < count; ++gate) {
                ProcedurePlan machine = truth;
                auto &gates = isEntry ? machine.steps[step].entry : machine.steps[step].exit;
                gates.erase(gates.begin() + static_cast<std::ptrdiff_t>(gate));
                EXPECT_GT(explore(machine, truth).unproven, 0) << step << ' ' << isEntry << ' ' << gate;
            }
        }
    }
    ProcedurePlan hasty = truth;
    hasty.steps[1].isSoak = false;
    EXPECT_GT(explore(hasty, truth).unproven, 0) << "the quiet time";
}

TEST(RolloutState, TheTableNamesEachTransitionOnce)
{
    std::set<std::pair<RolloutPhase, Kind>> seen;
    for (const RolloutTransition &row : rolloutTransitions()) {
        EXPECT_TRUE(seen.emplace(row.from, row.event).second);
        EXPECT_NE(row.from, RolloutPhase::Completed);
        EXPECT_NE(row.from, RolloutPhase::Aborted);
    }
}

TEST(RolloutState, EventsAreReadBackAsTheyWere)
{
    RolloutEvent started{.kind = Kind::Started, .utc = Now, .by = u"ann"_s, .soak = 90s};
    started.plan = std::make_shared<const ProcedurePlan>(smallPlan());
    started.before = {{u"app1"_s, {u"10.11.2"_s, u"hash"_s, {1, 2, 195}}}};
    std::vector<RolloutEvent> events = allEvents(smallPlan());
    events.push_back(started);
    RolloutEvent gate{.kind = Kind::Gate, .utc = Now, .step = u"s"_s, .gate = u"g"_s, .verdict = Verdict::Holds};
    gate.isProven = false;
    gate.seenAt = Now.addSecs(-3);
    gate.evidence = {.text = u"{nodes} said {n}"_s, .values = {{u"nodes"_s, u"<b>"_s}, {u"n"_s, 3}}};
    events.push_back(gate);
    RolloutEvent stated{.kind = Kind::Stated, .utc = Now, .step = u"s"_s, .gate = u"g"_s, .by = u"ann"_s};
    stated.statement = {u"ann"_s, Now, ProofResult{true, {.text = u"good"_s}}};
    events.push_back(stated);
    for (const RolloutEvent &event : events) {
        if (event.kind == Kind::Started && !event.plan)
            continue;
        const Result<RolloutEvent> back = RolloutEvent::fromJson(event.toJson());
        ASSERT_TRUE(back) << back.error().message.toStdString();
        const bool hasCalm = event.kind == Kind::Done || event.calm == 0s;
        EXPECT_TRUE(back.value() == event || !hasCalm) << eventName(event.kind).toStdString();
    }
}

TEST(RolloutState, WhatIsNoEventIsRefused)
{
    const QJsonObject good = RolloutEvent{.kind = Kind::Paused, .utc = Now}.toJson();
    for (const auto &[key, value] :
         {std::pair(u"event"_s, QJsonValue(u"nonsense"_s)), std::pair(u"event"_s, QJsonValue(3)),
          std::pair(u"at"_s, QJsonValue(u"yesterday"_s)), std::pair(u"event"_s, QJsonValue(u"started"_s)),
          std::pair(u"event"_s, QJsonValue(u"gate"_s))}) {
        QJsonObject bad = good;
        bad.insert(key, value);
        EXPECT_FALSE(RolloutEvent::fromJson(bad)) << key.toStdString();
    }
    EXPECT_FALSE(rolloutFrom({}));
    EXPECT_FALSE(rolloutFrom({good})) << "nothing was started";
}

} // namespace
} // namespace rollcall
