// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/Pace.h"

#include <algorithm>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Null for a step that is always brief.
const char *nameOfSlow(const ProcedureStep &step, const QString &key)
{
    if (key == u"start")
        return QT_TRANSLATE_NOOP("Wording", "a restart");
    if (key == u"backup")
        return QT_TRANSLATE_NOOP("Wording", "a backup");
    if (step.traits.has(PlanTrait::Downloads) || step.name() == u"install-node")
        return QT_TRANSLATE_NOOP("Wording", "a download");
    if (step.traits.has(PlanTrait::Reboots))
        return QT_TRANSLATE_NOOP("Wording", "a reboot");
    if (step.traits.has(PlanTrait::CopiesDatabase))
        return QT_TRANSLATE_NOOP("Wording", "a copy of the database");
    if (key.isEmpty())
        return QT_TRANSLATE_NOOP("Wording", "your own work");
    if (std::ranges::count(step.exit, GateKind::RolledOut, &Gate::kind) > 0)
        return QT_TRANSLATE_NOOP("Wording", "a change of the pods");
    return nullptr;
}

} // namespace

QString paceKeyOf(const ProcedureStep &step)
{
    const auto endsWith = [&step](GateKind kind) { return std::ranges::count(step.exit, kind, &Gate::kind) > 0; };
    const bool isEdit = std::ranges::any_of(
        step.commands, [](const ProcedureCommand &each) { return each.run.contains("sudoedit "_L1); });
    if (isEdit || step.name() == u"own-work" || step.name() == u"reproduce")
        return {}; // it is different each time
    if (step.traits.has(PlanTrait::BacksUp) && step.traits.has(PlanTrait::CopiesDatabase))
        return u"backup"_s;
    if ((endsWith(GateKind::Restarted) && !step.traits.has(PlanTrait::Reboots)) || step.name() == u"start-stopped")
        return u"start"_s;
    return step.name().startsWith(u"stop") && endsWith(GateKind::Stopped) ? u"stop"_s : step.name();
}

QStringList addressesOf(const ProcedurePlan &plan)
{
    QStringList addresses;
    for (const QString &node : plan.nodes)
        addresses << plan.request.values.value(node + u".address"_s);
    return addresses;
}

Pace Pace::of(const ProcedurePlan &plan, const std::vector<PastTimes> &past)
{
    QMap<QString, Milliseconds> took;
    const QStringList addresses = addressesOf(plan);
    for (auto each = past.rbegin(); each != past.rend(); ++each) {
        const auto isOurs = [&addresses](const QString &address) { return addresses.contains(address); };
        if (each->cluster == plan.cluster && std::ranges::any_of(each->addresses, isOurs))
            took.insert(each->took);
    }
    Pace pace;
    if (took.contains(AwayKey))
        pace.away = took.value(AwayKey);
    for (const ProcedureStep &step : plan.steps) {
        const QString key = paceKeyOf(step);
        const char *slow = step.isSoak || took.contains(key) ? nullptr : nameOfSlow(step, key);
        if (const GuideText name{QString::fromUtf8(slow)}; slow && std::ranges::count(pace.untimed, name) == 0)
            pace.untimed.push_back(name);
        if (!step.isSoak)
            pace.measured += took.value(key);
    }
    pace.isBackupLongest = plan.step(PlanTrait::CopiesDatabase) && 2 * took.value(u"backup"_s) > pace.measured;
    return pace;
}

} // namespace rollcall
