// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/MigrationProgress.h"

#include "guide/rollout/Rollback.h"
#include "health/state/Databases.h"
#include "health/state/Workload.h"

namespace rollcall {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

GuideText progressLine(const char *text, QJsonObject values = {})
{
    return {.text = QString::fromUtf8(text), .values = std::move(values)};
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

std::optional<StepAdvice> migrationOf(const Rollout &rollout)
{
    const ProcedureStep *step = rollout.state().current();
    if (step && step->id == "schema"_L1 && rollout.cluster())
        return schemaAdvice(rollout.state(), *rollout.cluster());
    if (const WorkloadFact *fact = rollout.cluster() ? workloadOf(*rollout.cluster()) : nullptr;
        step && fact && fact->jobLog && !fact->jobLog->isEmpty()) {
        StepAdvice log{progressLine(QT_TRANSLATE_NOOP("Wording", "The update job's log ends with:"))};
        for (const QString &line : *fact->jobLog)
            log.details.push_back(progressLine("{line}", {{u"line"_s, line}}));
        return log;
    }
    const TargetState *primary = rollout.cluster() ? primaryOf(*rollout.cluster()) : nullptr;
    const auto isClosed = [step](const TargetStatePtr &node) {
        return step->nodes.contains(node->settings.name) && !node->facts.reachability.isLive();
    };
    if (!step || !primary || std::ranges::count(step->exit, GateKind::Migrations, &Gate::kind) == 0 ||
        !step->nodes.contains(rollout.state().plan->nodes.front()) ||
        std::ranges::none_of(rollout.cluster()->targets, isClosed))
        return std::nullopt;
    const DatabaseFact &status = *statusOf(primary->facts);
    StepAdvice advice{migrationLockOf(*rollout.cluster()).text};
    if (!status.migration.isEmpty())
        advice.details.push_back(progressLine(QT_TRANSLATE_NOOP("Wording", "Last finished migration: {migration}."),
                                              {{u"migration"_s, status.migration}}));
    for (const auto &[table, phase] : status.builds.asKeyValueRange())
        advice.details.push_back(progressLine(QT_TRANSLATE_NOOP("Wording", "Index build on {table}: {phase}."),
                                              {{u"table"_s, table}, {u"phase"_s, phase}}));
    const auto ownSeconds = [](const DatabaseFact::Wait &each) { return each.isElsewhere ? 0 : each.seconds; };
    if (const auto wait = std::ranges::max_element(status.waits, {}, ownSeconds);
        wait != status.waits.end() && !wait->isCommit && ownSeconds(*wait) >= 1) {
        const DatabaseFact::Session root = rootBlocker(status, *wait);
        advice.details.push_back(
            progressLine(QT_TRANSLATE_NOOP("Wording", "Statements wait for session {pid} ({session})."),
                         {{u"pid"_s, QString::number(root.pid)}, {u"session"_s, sessionSummary(root)}}));
    }
    return advice;
}

} // namespace rollcall
