// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/MigrationProgress.h"

#include "guide/gates/Judging.h"
#include "guide/procedure/FirstStart.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/Statements.h"
#include "health/model/Databases.h"
#include "health/model/Workload.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

GuideText progressLine(const char *text, QJsonObject values = {})
{
    return {.text = QString::fromUtf8(text), .values = std::move(values)};
}

QJsonValue timeOnCopy(double seconds)
{
    constexpr double Longest = 1e7;
    return durationValue(Milliseconds(qRound64(1000 * std::min(Longest, std::max(0.001, seconds)))));
}

/// The database names only finished migrations, so the one that runs follows from the trial's order.
std::optional<GuideText> trialLine(const ProcedurePlan &plan, const QString &lastFinished)
{
    using Migration = TrialResult::Migration;
    const std::vector<Migration> tried = firstStart::triedMigrations(plan);
    if (tried.size() < 2)
        return std::nullopt;
    const auto last = lastFinished.isEmpty()
                          ? tried.end()
                          : std::ranges::find(tried, lastFinished.section(u' ', 1), &Migration::name);
    if (last == tried.end()) {
        const auto longest = std::ranges::max_element(tried.begin() + 1, tried.end(), {}, &Migration::seconds);
        return progressLine(
            QT_TRANSLATE_NOOP("Wording", "On the copy, the longest migration was {migration}, at {time}."),
            {{u"migration"_s, longest->name}, {u"time"_s, timeOnCopy(longest->seconds)}});
    }
    const auto next = last + 1;
    if (next == tried.end())
        return progressLine(QT_TRANSLATE_NOOP("Wording", "That was the last migration in the trial."));
    return progressLine(
        QT_TRANSLATE_NOOP("Wording",
                          "Next in the trial: {migration} ({number} of {count}), which took {time} on the copy."),
        {{u"migration"_s, next->name},
         {u"number"_s, int(next - tried.begin())},
         {u"count"_s, int(tried.size() - 1)},
         {u"time"_s, timeOnCopy(next->seconds)}});
}

/// The wait that a migration causes or suffers, or else the transaction that may be the migration.
std::optional<GuideText> sessionLine(const DatabaseFact &status, bool mayBeMigrating)
{
    const auto about = [](const char *text, const DatabaseFact::Session &session) {
        return progressLine(text, {{u"pid"_s, QString::number(session.pid)}, {u"session"_s, sessionSummary(session)}});
    };
    const auto ownSeconds = [](const DatabaseFact::Wait &each) { return each.isElsewhere ? 0 : each.seconds; };
    if (const auto wait = std::ranges::max_element(status.waits, {}, ownSeconds);
        wait != status.waits.end() && !wait->isCommit && ownSeconds(*wait) >= 1)
        return about(QT_TRANSLATE_NOOP("Wording", "Statements wait for session {pid} ({session})."),
                     rootBlocker(status, *wait));
    if (const DatabaseFact::Session *oldest = gates::oldestTransaction(status); oldest && mayBeMigrating)
        return about(QT_TRANSLATE_NOOP("Wording", "Oldest open transaction: session {pid} ({session})."), *oldest);
    return std::nullopt;
}

bool awaitsMigrations(const ProcedurePlan &plan, const ProcedureStep &step, const ClusterState &cluster)
{
    const ProcedureStep *first = firstStart::stepIn(plan);
    return first && step.nodes == first->nodes && !firstStart::isOver(cluster, plan.to) &&
           (&step == first || std::ranges::count(step.exit, GateKind::Migrations, &Gate::kind) > 0);
}

} // namespace

/// The holder adds 15 s every 7.5 s, so only a change shows that it lives, not a time in the future.
MigrationLock migrationLockOf(const ClusterState &cluster)
{
    const TargetState *server = primaryOf(cluster);
    if (!server)
        return {{},
                progressLine(QT_TRANSLATE_NOOP(
                    "Wording", "Rollcall cannot read the database, so see in the logs whether a migration runs."))};
    const TargetFacts &primary = server->facts;
    const DatabaseFact &status = primary.database->value;
    if (!status.lockExpires)
        return {
            {},
            progressLine(QT_TRANSLATE_NOOP(
                "Wording",
                "The migration lock cannot be read. The monitoring role needs SELECT on db_lock and db_migrations."))};
    if (*status.lockExpires <= status.now)
        return {false, progressLine(QT_TRANSLATE_NOOP("Wording", "No node holds the migration lock."))};
    if (primary.database->at - primary.databaseTrail.lockSince > 20s)
        return {false,
                progressLine(
                    QT_TRANSLATE_NOOP("Wording",
                                      "The migration lock is left over: nobody renews it. Starting nodes wait until "
                                      "{time} UTC, unless you delete its row from db_lock once no migration runs."),
                    {{u"time"_s,
                      QDateTime::fromSecsSinceEpoch(qint64(*status.lockExpires)).toUTC().toString(u"HH:mm:ss")}})};
    return {true,
            progressLine(
                primary.databaseTrail.wasLockRenewed
                    ? QT_TRANSLATE_NOOP("Wording", "A migration is running: its lock is alive. Do not stop the server.")
                    : QT_TRANSLATE_NOOP("Wording", "The migration lock is taken. Do not stop the server."))};
}

std::optional<bool> hasDatabaseMigrated(const RolloutState &state, const ClusterState &cluster)
{
    const TargetState *primary = cluster.file ? primaryOf(cluster) : nullptr; // an abort may come before any look
    const QString now = primary ? primary->facts.database->value.migration : QString();
    const QString before = state.before.empty() ? QString() : state.before.begin()->second.lastMigration;
    if (now.isEmpty() || before.isEmpty())
        return std::nullopt;
    if (now != before)
        return true;
    // A migration that runs or has failed is not named, so the new version must have got past them all.
    for (const ProcedureStep &step : state.plan->steps) {
        for (const Gate &gate : step.exit) {
            if (gate.kind == GateKind::Version && gate.expected == state.plan->to && state.gates.contains(gate.id) &&
                state.gates.at(gate.id).verdict == GateResult::Verdict::Holds)
                return false;
        }
    }
    return std::nullopt;
}

std::optional<GateResult> resultOnceStarted(const Rollout &rollout, const Gate &gate)
{
    const RolloutState &state = rollout.state();
    const ClusterState &cluster = *rollout.cluster();
    if (gate.kind != GateKind::NoOpenTransactions)
        return std::nullopt;
    const bool mayBeMigrating = migrationLockOf(cluster).isHeld.value_or(state.phase != RolloutPhase::Entering);
    if (!mayBeMigrating && !firstStart::isOver(cluster, state.plan->to))
        return std::nullopt;
    constexpr auto Holds = GateResult::Verdict::Holds;
    if (const auto last = state.gates.find(gate.id); last != state.gates.end() && last->second.verdict == Holds)
        return GateResult{Holds, last->second.evidence, {}, last->second.isProven};
    return GateResult{
        Holds,
        progressLine(QT_TRANSLATE_NOOP("Wording", "No longer checked, because the new version may have started.")),
        {},
        false};
}

std::optional<StepAdvice> migrationOf(const Rollout &rollout)
{
    const ProcedureStep *step = rollout.state().current();
    if (const GuideText loss = lossToAccept(rollout.state()); !loss.isEmpty())
        return StepAdvice{
            loss, {progressLine(QT_TRANSLATE_NOOP("Wording", "They also lose whatever they write until the switch."))}};
    if (step && step->id == "schema"_L1 && rollout.cluster())
        return schemaAdvice(rollout.state(), *rollout.cluster());
    if (const WorkloadFact *fact = rollout.cluster() ? workloadOf(*rollout.cluster()) : nullptr;
        step && fact && fact->jobLog && !fact->jobLog->isEmpty()) {
        StepAdvice log{progressLine(QT_TRANSLATE_NOOP("Wording", "The update job's log ends with:"))};
        for (const QString &line : *fact->jobLog)
            log.details.push_back(progressLine("{line}", {{u"line"_s, line}}));
        return log;
    }
    const ProcedurePlan &plan = *rollout.state().plan;
    if (!step || !rollout.cluster() || !awaitsMigrations(plan, *step, *rollout.cluster()))
        return std::nullopt;
    const TargetState *primary = primaryOf(*rollout.cluster());
    const DatabaseFact status = primary ? *statusOf(primary->facts) : DatabaseFact();
    const MigrationLock lock = migrationLockOf(*rollout.cluster());
    StepAdvice advice{lock.text};
    if (firstStart::isUnchecked(plan) && step == firstStart::stepIn(plan))
        advice.details.push_back(progressLine(QT_TRANSLATE_NOOP(
            "Wording", "Open transactions were not checked. List them with this step's SQL before the start.")));
    if (!status.migration.isEmpty())
        advice.details.push_back(progressLine(QT_TRANSLATE_NOOP("Wording", "Last finished migration: {migration}."),
                                              {{u"migration"_s, status.migration}}));
    if (const auto line = trialLine(plan, status.migration))
        advice.details.push_back(*line);
    for (const auto &[table, phase] : status.builds.asKeyValueRange())
        advice.details.push_back(progressLine(QT_TRANSLATE_NOOP("Wording", "Index build on {table}: {phase}."),
                                              {{u"table"_s, table}, {u"phase"_s, phase}}));
    if (const auto line = sessionLine(status, lock.isHeld != false))
        advice.details.push_back(*line);
    return primary || !advice.details.empty() ? std::optional(advice) : std::nullopt;
}

} // namespace rollcall
