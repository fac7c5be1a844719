// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanJson.h"

#include "guide/plan/Disruption.h"
#include "guide/plan/PlanTrial.h"
#include "guide/plan/PlanWording.h"

#include <QJsonArray>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

QJsonValue textOrNull(const QString &text)
{
    return text.isEmpty() ? QJsonValue() : QJsonValue(text);
}

QJsonArray toJson(const std::vector<PlanReason> &reasons)
{
    const PlanWording wording;
    QJsonArray rows;
    for (const PlanReason &reason : reasons)
        rows.append(QJsonObject{{u"code"_s, reason.code()},
                                {u"refuses"_s, reason.weight == PlanReason::Weight::Refusal},
                                {u"message"_s, wording.reason(reason)},
                                {u"source"_s, textOrNull(reason.source)}});
    return rows;
}

QString partName(PlanNote::Part part)
{
    switch (part) {
    case PlanNote::Part::Before:
        return u"before"_s;
    case PlanNote::Part::Irreversible:
        return u"irreversible"_s;
    case PlanNote::Part::Other:
        return u"other"_s;
    case PlanNote::Part::NotConcerned:
        return u"not_concerned"_s;
    }
    Q_UNREACHABLE();
}

QJsonArray toJson(const std::vector<PlanNote> &notes)
{
    QJsonArray rows;
    for (const PlanNote &row : notes) {
        const UpgradeNote &note = row.note;
        rows.append(QJsonObject{
            {u"id"_s, note.id},
            {u"part"_s, partName(row.part)},
            {u"stage"_s, row.stage.toString()},
            {u"since"_s, note.since == Version() ? QJsonValue() : QJsonValue(note.since.toString())},
            {u"kind"_s, note.kind},
            {u"title"_s, note.title},
            {u"duration"_s, textOrNull(note.duration)},
            {u"details"_s, textOrNull(note.title == note.summary ? QString() : note.summary)},
            {u"concerns"_s, textOrNull(note.condition.text)},
            {u"asked"_s, row.isAsked},
            {u"irreversible"_s, note.isIrreversible},
            {u"before"_s, textOrNull(note.before)},
            {u"after"_s, textOrNull(note.after)},
            {u"rows"_s, textOrNull(row.rows)},
        });
    }
    return rows;
}

QJsonValue blockedJson(const TrialResult *trial)
{
    if (!trial)
        return {};
    QJsonArray rows;
    for (const BlockedTime &time : blockedTimesOf(*trial))
        rows.append(QJsonObject{{u"blocks"_s, time.blocksReads ? u"reads"_s : u"writes"_s},
                                {u"seconds"_s, time.seconds},
                                {u"tables"_s, QJsonArray::fromStringList(time.tables)}});
    return rows;
}

} // namespace

QJsonObject toJson(const Plan &plan)
{
    QJsonArray path;
    for (const PlanStage &stage : plan.path)
        path.append(stage.toString());
    const bool isAllButOne = plan.way == PlanInput::Way::Rolling && plan.strategy == PlanInput::Strategy::AllButOne;
    const QJsonValue strategy = isAllButOne ? u"all-but-one"_s : hasDowntime(plan) ? QJsonValue() : u"one-at-a-time"_s;
    return {
        {u"from"_s, plan.from ? QJsonValue(plan.from->toString()) : QJsonValue()},
        {u"to"_s, plan.to.toString()},
        {u"decision"_s, decisionName(plan.decision)},
        {u"reasons"_s, toJson(plan.reasons)},
        {u"path"_s, path},
        {u"downtime"_s, hasDowntime(plan)},
        {u"way"_s, hasDowntime(plan) ? u"interruption"_s : u"rolling"_s},
        {u"strategy"_s, strategy},
        {u"remarks"_s, toJson(plan.remarks)},
        {u"notes"_s, toJson(plan.notes)},
        {u"changelog"_s, toJson(plan.changelog)},
        {u"asOf"_s, plan.asOf.toString(Qt::ISODate)},
        {u"source"_s, textOrNull(plan.source)},
        {u"trial"_s, plan.trial ? QJsonValue(toJson(*plan.trial)) : QJsonValue()},
        {u"blocked"_s, blockedJson(measurementOf(plan))},
    };
}

QJsonObject toJson(const Preparation &prepared, const PlanOutline &outline)
{
    QJsonArray answers;
    for (const PlanOutline::Line &line : outline.answers)
        answers.append((QStringList{line.text} + line.details).join(u' '));
    QJsonArray tasks;
    for (const PlanTask &task : prepared.tasks)
        tasks.append(QJsonObject{
            {u"id"_s, task.id},
            {u"due"_s, QStringList{u"before"_s, u"before"_s, u"start"_s, u"after"_s}.at(static_cast<int>(task.due))},
            {u"afterBackup"_s, task.due != PlanTask::Due::Before},
            {u"stage"_s, task.laterStage.isEmpty() ? prepared.stage.to : task.laterStage},
            {u"title"_s, task.title},
            {u"do"_s, task.action},
            {u"sql"_s, textOrNull(task.sql)},
            {u"onlyFor"_s, textOrNull(task.condition)}});
    QJsonArray versions;
    for (const VersionOffer &offer : prepared.versions)
        versions.append(QJsonObject{{u"version"_s, offer.release.latest.toString()},
                                    {u"supportEnds"_s, textOrNull(offer.release.supportEnds.toString(Qt::ISODate))},
                                    {u"extended"_s, offer.release.isExtended},
                                    {u"rolledBackAt"_s, textOrNull(offer.rolledBackAt.toUTC().toString(Qt::ISODate))},
                                    {u"recommended"_s, offer.isRecommended}});
    QJsonArray site;
    for (const SiteFact &each : prepared.site)
        site.append(QJsonObject{{u"node"_s, textOrNull(each.node)},
                                {u"fact"_s, each.fact},
                                {u"value"_s, each.value},
                                {u"source"_s, each.source}});
    QJsonObject json = toJson(prepared.plan);
    json.insert(u"site"_s, site);
    json.insert(u"security"_s, prepared.patches.securityJson());
    json.insert(u"decision"_s, decisionName(prepared.decision));
    json.insert(u"verdict"_s, outline.verdict);
    json.insert(u"minutes"_s, outline.minutes ? QJsonValue(*outline.minutes) : QJsonValue());
    json.insert(u"mayCutOff"_s, hasDowntime(prepared.plan) || !prepared.steps->ok() || isBeyondData(prepared.plan) ||
                                    disruptionOf(prepared.plan) != nullptr);
    json.insert(u"minutesMeasured"_s, outline.isTimed);
    json.insert(u"answers"_s, answers);
    json.insert(u"tasks"_s, tasks);
    json.insert(u"versions"_s, versions);
    return json;
}

} // namespace rollcall
