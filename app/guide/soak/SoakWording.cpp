// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/soak/SoakWording.h"

#include "guide/plan/PlanTasks.h"
#include "guide/rollout/Rollback.h"
#include "guide/soak/Hold.h"
#include "health/wording/Phrases.h"

#include <cmath>

using namespace Qt::StringLiterals;

namespace rollcall::soak {

namespace {

QString cellOf(const Phrases &phrases, const Row &row, const Attempts &side)
{
    if (row.kind == Row::Kind::Goroutines && side.worked > 0)
        return phrases.say({QT_TRANSLATE_NOOP("Wording", "{count} besides WebSockets")},
                           {{"count", phrases.figure(side.worked)}});
    if (!row.activity)
        return side.worked == 0 && row.level == Level::TooFew ? u"–"_s : phrases.figure(side.worked);
    if (side.count() == 0)
        return phrases.text({QT_TRANSLATE_NOOP("Wording", "no requests")});
    QString cell = phrases.say({QT_TRANSLATE_NOOP("Wording", "{failed} of {attempts} failed")},
                               {{"failed", phrases.figure(side.failed())}, {"attempts", phrases.figure(side.count())}});
    if (side.meanSeconds() > 0)
        cell +=
            u" · "_s + phrases.duration(Milliseconds(std::llround(1000 * std::clamp(side.meanSeconds(), 0.001, 1e6))));
    return cell;
}

const char *remarkOn(const Row &row)
{
    switch (row.level) {
    case Level::TooFew:
        return row.activity ? QT_TRANSLATE_NOOP("Wording", "too few to tell")
                            : QT_TRANSLATE_NOOP("Wording", "not known yet");
    case Level::Same:
        return nullptr;
    case Level::Unclear:
        return QT_TRANSLATE_NOOP("Wording", "may be worse");
    case Level::Checking:
        return QT_TRANSLATE_NOOP("Wording", "checking the fix");
    case Level::Shared:
    case Level::Worse:
        break;
    }
    return row.level == Level::Shared || row.evidence->work.isOfOld
               ? QT_TRANSLATE_NOOP("Wording", "the old nodes got worse")
               : QT_TRANSLATE_NOOP("Wording", "worse");
}

StepAdvice adviceWhileChecking(const Comparison &comparison, const EvidencePtr &hold)
{
    const auto row = std::ranges::find(comparison.rows(), Level::Checking, &Row::level);
    const bool isCounted = row != comparison.rows().end() && row->activity;
    const int worked = isCounted ? int(std::min(row->workedSinceFix, 1e9)) : 0;
    StepAdvice advice;
    if (worked > 0)
        advice.headline = {.text = QString::fromUtf8(
                               QT_TRANSLATE_N_NOOP("Wording", "Checking the fix: {count} attempt has worked so far.")),
                           .plural = u"Checking the fix: {count} attempts have worked so far."_s,
                           .count = worked,
                           .values = {{u"count"_s, worked}}};
    else
        advice.headline.text = QString::fromUtf8(
            isCounted ? QT_TRANSLATE_NOOP("Wording", "Checking the fix: no attempt has been seen yet.")
                      : QT_TRANSLATE_NOOP("Wording", "Checking the fix."));
    advice.details = {
        {.text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Before the fix: {hold}")),
         .values = reasonOf(hold).values},
        {.text = QString::fromUtf8(
             isCounted
                 ? QT_TRANSLATE_NOOP("Wording", "The guide goes on once enough attempts have worked. If there are few "
                                                "users, try it yourself on {nodes}.")
                 : QT_TRANSLATE_NOOP("Wording", "The guide goes on once it is sure. That may take a few minutes.")),
         .values = {{u"nodes"_s, namesValue(*hold->work.on)}}}};
    return advice;
}

} // namespace

QList<QStringList> tableOf(const Comparison &comparison, const ProcedurePlan &plan, const Wording::Language &language)
{
    const Phrases phrases(language, nullptr);
    const Sides &sides = comparison.sides();
    const auto heading = [&](const char *ofSettings, const QString &version, const QStringList &nodes) {
        return Wording::plain(
            phrases.say({sides.version.isEmpty() ? ofSettings : QT_TRANSLATE_NOOP("Wording", "{version} on {nodes}")},
                        {{"version", version}, {"nodes", phrases.list(nodes, 3)}}));
    };
    QList<QStringList> table{
        {QString(),
         comparison.isByAccessLog()
             ? phrases.text({QT_TRANSLATE_NOOP("Wording", "Since the change, at the proxy")})
             : heading(QT_TRANSLATE_NOOP("Wording", "New settings on {nodes}"), plan.to, sides.changed),
         sides.unchanged.isEmpty() || comparison.isByAccessLog()
             ? phrases.text({QT_TRANSLATE_NOOP("Wording", "Before the change")})
             : heading(QT_TRANSLATE_NOOP("Wording", "Old settings on {nodes}"), plan.from, sides.unchanged),
         QString()}};
    for (const Row &row : comparison.rows()) {
        const char *title = row.activity                     ? row.activity->title.constData()
                            : row.kind == Row::Kind::Plugins ? QT_TRANSLATE_NOOP("Wording", "Running plugins")
                                                             : QT_TRANSLATE_NOOP("Wording", "Goroutines");
        const char *remark = remarkOn(row);
        table.append({phrases.text({title}), cellOf(phrases, row, row.fresh), cellOf(phrases, row, row.usual),
                      remark ? phrases.text({remark}) : QString()});
    }
    return table;
}

std::optional<StepAdvice> adviceOnHold(const Rollout &rollout)
{
    const EvidencePtr hold = holdOf(rollout.state());
    if (!hold || !rollout.cluster())
        return std::nullopt;
    if (hold->work.isChecking && rollout.trial())
        return adviceWhileChecking(*rollout.trial(), hold);
    StepAdvice advice{reasonOf(hold)};
    const auto add = [&](const char *text) {
        advice.details.push_back(
            {.text = QString::fromUtf8(text), .values = {{u"nodes"_s, namesValue(*hold->work.on)}}});
    };
    if (hold->work.isOfOld) {
        add(QT_TRANSLATE_NOOP("Wording", "These nodes still run the old version, and rolling back does not undo the "
                                         "migration. If the new version works, override this and upgrade them."));
        return advice;
    }
    if (rollout.canSetAside())
        add(rollout.cluster()->file->kubernetes
                ? QT_TRANSLATE_NOOP("Wording", "Pause the rollout, or Kubernetes replaces the remaining pods.")
                : QT_TRANSLATE_NOOP("Wording",
                                    "Take {nodes} out of the proxy, so that users reach only the other nodes."));
    for (const QString &note : faultsWhileMixed(*rollout.state().plan))
        advice.details.push_back(
            {.text = QString::fromUtf8(QT_TRANSLATE_NOOP("Wording", "Keep in mind for the old nodes: {note}")),
             .values = {{u"note"_s, note}}});
    if (comparingGate(rollout.state().current()))
        add(QT_TRANSLATE_NOOP("Wording", "Fix the cause, or roll back. The guide goes on once it sees that this works "
                                         "again. If it is intended, override it."));
    if (GuideText old = oldVersionEvidence(rollout.state(), *rollout.cluster()); !old.isEmpty())
        advice.details.push_back(std::move(old));
    return advice;
}

} // namespace rollcall::soak
