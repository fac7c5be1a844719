// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanTrial.h"

#include "platform/SavedFile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QJsonDocument>
#include <QVersionNumber>
#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// The newest list of migrations that any node or the database gave; null if there is none.
const SchemaFact *listedSchemaOf(const ClusterState &state)
{
    const Known<SchemaFact> *newest = nullptr;
    for (const TargetStatePtr &target : state.targets) {
        const SchemaFact *schema = current(target->facts.schema);
        if (schema && !schema->name.isEmpty() && (!newest || newest->at < target->facts.schema->at))
            newest = &*target->facts.schema;
    }
    return newest ? &newest->value : nullptr;
}

std::optional<PlanReason> schemaObjection(const TrialResult &trial, const SchemaFact *schema)
{
    if (trial.verdict() == TrialResult::Verdict::Failed && (!schema || trial.schemaName.isEmpty()))
        return std::nullopt;
    if (!schema)
        return PlanReason{PlanReason::Kind::TrialUnmatched, PlanReason::Weight::Warning};
    QString tried = QString::number(trial.schemaVersion) + u' ' + trial.schemaName;
    QString own = schema->version + u' ' + schema->name;
    // A migration that was ported back is the highest of several releases.
    if (tried == own && trial.schemaCount > 0) {
        tried += u" (%1 migrations)"_s.arg(trial.schemaCount);
        own += u" (%1 migrations)"_s.arg(schema->migrations.size());
    }
    if (tried == own)
        return std::nullopt;
    return PlanReason{
        PlanReason::Kind::TrialOfOtherSchema, PlanReason::Weight::Warning, {{u"tried"_s, tried}, {u"own"_s, own}}};
}

} // namespace

void learnFromTrial(ClusterFacts &facts, const TrialResult &trial, const ClusterState &state)
{
    const int major = QVersionNumber::fromString(trial.dumpPostgres).majorVersion();
    const std::optional<PlanReason> objection = schemaObjection(trial, listedSchemaOf(state));
    if (major == 0 || facts.value(u"PostgreSQL"_s).toInt() > 0 ||
        (objection && objection->kind == PlanReason::Kind::TrialOfOtherSchema))
        return;
    facts.insert(u"PostgreSQL"_s, QString::number(major));
    facts.insert(u"PostgreSQL.version"_s, trial.dumpPostgres);
    facts.insert(u"PostgreSQL.source"_s, u"dump"_s);
}

void weighTrial(Plan &plan, const TrialResult &trial, const ClusterState &state)
{
    using enum PlanReason::Kind;
    using enum PlanReason::Weight;
    const PlanStage next = plan.path.empty() ? PlanStage{plan.to} : plan.path.front();
    if (trial.release != next.toString())
        return addReason(plan,
                         {TrialOfOtherRelease, Warning, {{u"tried"_s, trial.release}, {u"to"_s, next.toString()}}});
    if (const std::optional<PlanReason> objection = schemaObjection(trial, listedSchemaOf(state)))
        return addReason(plan, *objection);
    plan.trial = trial;
    if (trial.verdict() == TrialResult::Verdict::Failed)
        addReason(plan, {TrialFailed, Refusal});
    else if (trial.verdict() == TrialResult::Verdict::Warned)
        addReason(plan, {TrialWarned, Warning});
}

void recallTrial(Plan &plan, const TrialResult &last, const ClusterState &state)
{
    Plan weighed = plan;
    weighTrial(weighed, last, state);
    if (findReason(weighed, PlanReason::Kind::TrialFailed))
        addReason(plan, {PlanReason::Kind::TrialFailedBefore,
                         PlanReason::Weight::Warning,
                         {{u"to"_s, last.release},
                          {u"date"_s, last.at.toLocalTime().date().toString(Qt::ISODate)},
                          {u"found"_s, last.failure}}});
}

QString keptTrialPath(const QString &folder, const QString &cluster)
{
    const QByteArray hash = QCryptographicHash::hash(cluster.toUtf8(), QCryptographicHash::Sha256).toHex().left(16);
    return u"%1/trial-%2.json"_s.arg(folder, QString::fromLatin1(hash));
}

Result<void> keepTrialAt(const QString &path, const std::optional<TrialResult> &trial)
{
    Result<void> kept;
    if (trial) {
        QDir().mkpath(QFileInfo(path).path());
        kept = savePrivateFile(path, QJsonDocument(toJson(*trial)).toJson());
    } else if (QFile file(path); file.exists() && !file.remove()) {
        kept = Error{u"file.unwritable"_s, file.errorString()};
    }
    return kept ? kept : Error{kept.error().code, u"%1: %2"_s.arg(path, kept.error().message)};
}

const TrialResult *measurementOf(const Plan &plan)
{
    return plan.trial && plan.path.size() == 1 && plan.trial->verdict() != TrialResult::Verdict::Failed ? &*plan.trial
                                                                                                        : nullptr;
}

std::vector<BlockedTime> blockedTimesOf(const TrialResult &trial)
{
    std::vector<BlockedTime> times;
    for (const bool blocksReads : {true, false}) {
        BlockedTime time{blocksReads};
        QMap<QString, double> byTable;
        for (const TrialResult::Migration &migration : trial.migrations) {
            if (migration.locks.empty() ||
                std::ranges::any_of(migration.locks, &TrialResult::Lock::blocksReads) != blocksReads)
                continue;
            time.seconds += migration.seconds;
            for (const TrialResult::Lock &lock : migration.locks) {
                if (lock.blocksReads == blocksReads)
                    byTable[lock.table] += migration.seconds;
            }
        }
        if (byTable.isEmpty())
            continue;
        time.tables = byTable.keys();
        std::ranges::stable_sort(time.tables, std::greater(),
                                 [&byTable](const QString &table) { return byTable[table]; });
        const double least = byTable[time.tables.front()] / 10;
        time.tables.removeIf([&](const QString &table) { return byTable[table] < least; });
        times.push_back(std::move(time));
    }
    std::ranges::stable_sort(times, std::greater(), &BlockedTime::seconds);
    return times;
}

void remarkOnMeasuredLocks(Plan &plan, const TrialResult &trial)
{
    for (const BlockedTime &time : blockedTimesOf(trial))
        plan.remarks.push_back({time.blocksReads ? PlanReason::Kind::BlocksReads : PlanReason::Kind::BlocksWrites,
                                PlanReason::Weight::Remark,
                                {{u"tables"_s, time.tables.mid(0, 3).join(u", "_s)}}});
}

} // namespace rollcall
