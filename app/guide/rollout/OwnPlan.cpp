// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/OwnPlan.h"

#include "guide/rollout/FormerJournals.h"

#include <algorithm>
#include <set>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool areSameGates(const std::vector<Gate> &a, const std::vector<Gate> &b)
{
    return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const Gate &one, const Gate &other) {
        return one.id == other.id && one.kind == other.kind && one.nodes == other.nodes &&
               one.expected == other.expected && one.proof == other.proof && one.sinceStep == other.sinceStep;
    });
}

Error foreign(const QString &why)
{
    return {u"journal.foreign_plan"_s, u"the journal's steps are not those that this program makes for this cluster "
                                       "and request, so it is not followed: %1"_s.arg(why)};
}

/// A step that is only looked back on. Its way back is today's, and it has no commands unless they are today's too.
ProcedureStep pastStep(const ProcedureStep &recorded, const ProcedureStep *own)
{
    ProcedureStep step = own ? *own : recorded;
    step.id = recorded.id;
    if (!own || own->commands != recorded.commands)
        step.commands.clear();
    if (!own && recorded.back != WayBack()) {
        step.back = {{.text = QString::fromUtf8(QT_TRANSLATE_NOOP(
                          "Wording", "Undo the step {step} by hand. Rollcall no longer has commands for it.")),
                      .values = {{u"step"_s, Wording::plain(recorded.id)}}}};
    }
    step.drained = recorded.drained;
    step.worked = recorded.worked;
    step.isMixed = recorded.isMixed;
    // The report lists what was checked at the time.
    for (const auto list : {&ProcedureStep::entry, &ProcedureStep::exit}) {
        for (const Gate &gate : recorded.*list) {
            if (std::ranges::count(step.*list, gate.id, &Gate::id) == 0)
                (step.*list).push_back(gate);
        }
    }
    return step;
}

/// Whether no node is where the journal had it. Staging and production may well have the same names.
bool isElsewhere(const ProcedurePlan &recorded, const ProcedurePlan &own)
{
    const auto addressIn = [](const ProcedurePlan &plan, const QString &node) {
        return plan.request.values.value(node + u".address"_s).remove(u'[').remove(u']');
    };
    QStringList known;
    for (const QString &node : recorded.nodes)
        known.append(addressIn(recorded, node));
    known.removeAll(QString());
    return !known.isEmpty() &&
           std::ranges::none_of(own.nodes, [&](const QString &node) { return known.contains(addressIn(own, node)); });
}

bool startsNewVersion(const ProcedureStep &step)
{
    return step.isMixed || std::ranges::count(step.exit, GateKind::Migrations, &Gate::kind) > 0;
}

bool backsUpDatabase(const ProcedureStep &step)
{
    return std::ranges::any_of(step.exit, [](const Gate &gate) {
        return gate.kind == GateKind::Proved &&
               (gate.proof == ProofKind::DatabaseBackup || gate.proof == ProofKind::MysqlBackup);
    });
}

/// The steps of `own` that are not proven, and for which it is not too late.
std::vector<ProcedureStep> stepsLeft(const RolloutState &journal, const ProcedurePlan &own)
{
    std::set<QString> begun;
    std::set<QString> done;
    std::set<int> finishedRounds;
    bool hasMigrationBegun = false;
    for (std::size_t i = 0; i < journal.plan->steps.size(); ++i) {
        const ProcedureStep &step = journal.plan->steps[i];
        if (journal.times[i].begunAt.isValid()) {
            begun.insert(step.id);
            hasMigrationBegun = hasMigrationBegun || startsNewVersion(step);
        }
        if (i < journal.step) {
            done.insert(former::equalOf(step.id));
            finishedRounds.insert(step.round);
        } else {
            finishedRounds.erase(step.round);
        }
    }

    std::vector<ProcedureStep> left;
    for (const ProcedureStep &step : own.steps) {
        const bool isBegun = begun.contains(step.id);
        const bool isNodeFinished = step.round != 0 && finishedRounds.contains(step.round);
        // What belongs before a node's start or its return to the proxy must not happen to a node that serves.
        if (isNodeFinished || (isBegun && !step.settles.isEmpty()))
            left.clear();
        if (isBegun) {
            for (ProcedureStep &late : left) { // made up for while the cluster is already this far
                late.drained = step.drained;
                late.worked = step.worked;
                late.isMixed = step.isMixed;
            }
        }
        // Another backup would replace the only one that has the old schema.
        if (!isNodeFinished && !done.contains(step.id) && !(hasMigrationBegun && backsUpDatabase(step)))
            left.push_back(step);
    }
    return left;
}

} // namespace

bool isSameWork(const ProcedureStep &a, const ProcedureStep &b)
{
    return a.id == b.id && a.nodes == b.nodes && a.round == b.round && a.by == b.by && a.commands == b.commands &&
           areSameGates(a.entry, b.entry) && areSameGates(a.exit, b.exit) && a.back.commands == b.back.commands &&
           a.settles == b.settles && a.isSoak == b.isSoak && a.drained == b.drained && a.worked == b.worked &&
           a.isMixed == b.isMixed;
}

bool isSameWork(const ProcedurePlan &a, const ProcedurePlan &b)
{
    return std::ranges::equal(a.steps, b.steps,
                              [](const auto &one, const auto &other) { return isSameWork(one, other); });
}

Result<ProcedurePlan> ownPlanFor(const RolloutState &journal, const ClusterFile &file)
{
    const ProcedurePlan &recorded = *journal.plan;
    const Result<ProcedureBook> book = ProcedureBook::builtIn(recorded.product);
    ProcedureRequest request = recorded.request;
    if (request.strategy.isEmpty() && book && book.value().strategies(request.procedure).contains(recorded.strategy))
        request.strategy = recorded.strategy; // the default may be another one by now
    Result<ProcedurePlan> own = book ? book.value().plan(file, request) : book.error();
    if (own && isElsewhere(recorded, own.value()))
        own = Error{{}, u"it was written for nodes at other addresses"_s};
    if (own && isSameWork(own.value(), recorded))
        return journal.isOver() ? own : former::withConversion(own.value(), journal.step, journal, file);
    if (own && (own.value().cluster != recorded.cluster || own.value().nodes != recorded.nodes))
        own =
            Error{{}, u"it was written for %1 with the nodes %2"_s.arg(recorded.cluster, recorded.nodes.join(u", "_s))};
    if (!own && !journal.isOver())
        return foreign(Wording::plain(own.error().message));

    ProcedurePlan plan = own ? own.value() : recorded;
    plan.steps.clear();
    for (const ProcedureStep &step :
         std::span(recorded.steps).first(journal.isOver() ? recorded.steps.size() : journal.step))
        plan.steps.push_back(pastStep(step, own ? own.value().step(former::successorOf(step.id)) : nullptr));
    if (!journal.isOver())
        std::ranges::move(stepsLeft(journal, own.value()), std::back_inserter(plan.steps));
    return journal.isOver() ? plan : former::withConversion(plan, journal.step, journal, file);
}

} // namespace rollcall
