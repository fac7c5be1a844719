// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/RestoreRules.h"

#include "guide/plan/UpgradeRules.h"

#include <QCoreApplication>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

ProofResult notice(GuideText text)
{
    text.values.insert(u"isNotice"_s, 1);
    return {true, std::move(text)};
}

GuideText joined(const GuideText &first, const GuideText &second)
{
    return guideText("{first} {second}", {{u"first"_s, first.toJson()}, {u"second"_s, second.toJson()}});
}

GuideText textOf(const Obstacle &obstacle)
{
    const UpgradeRule &rule = *obstacle.rule;
    const GuideText text = guideText("{first} {second}", {{u"first"_s, rule.why}, {u"second"_s, rule.remedy}});
    return obstacle.isAsked ? joined(guideText(QT_TRANSLATE_NOOP("Wording", "Only for: {value}."),
                                               {{u"value"_s, rule.condition.text}}),
                                     text)
                            : text;
}

} // namespace

ProofResult judgeRestore(const UpgradeData &data, const std::optional<Version> &saved,
                         const std::optional<Version> &running, ClusterFacts facts)
{
    if (!saved)
        return notice(guideText(QT_TRANSLATE_NOOP(
            "Wording", "The backup does not name its version, so it is not known whether it fits this server.")));
    QJsonObject versions{{u"from"_s, saved->toString()}};
    if (!running)
        return notice(
            guideText(QT_TRANSLATE_NOOP("Wording", "The backup is of {from}. This server does not report its "
                                                   "version; if that is a later one, read the upgrade notes."),
                      versions));
    versions.insert(u"to"_s, running->toString());
    facts.insert(u"SqlSettings.DriverName"_s, u"postgres"_s); // there are no other backups
    GuideText told =
        guideText(QT_TRANSLATE_NOOP("Wording", "The backup is of {from}, and this server runs {to}."), versions);
    bool isNotice = false;
    for (const Obstacle &each :
         *saved < *running ? obstaclesOf(data, {*saved, *running}, facts) : std::vector<Obstacle>()) {
        if (each.weight == PlanReason::Weight::Refusal)
            return {false,
                    joined(guideText(QT_TRANSLATE_NOOP("Wording", "A backup of {from} cannot be restored on {to}."),
                                     versions),
                           textOf(each))};
        // A rule that also begins at the running version tells nothing that the restore would change.
        if (each.rule && !(contains(each.rule->from, *running) && each.isAsked)) {
            told = joined(told, textOf(each));
            isNotice = true;
        }
    }
    return isNotice ? notice(told) : ProofResult{true, told};
}

} // namespace rollcall
