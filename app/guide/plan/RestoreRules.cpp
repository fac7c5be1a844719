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
            guideText(QT_TRANSLATE_NOOP("Wording", "The backup is from version {from}. This server does not report its "
                                                   "version; if that is a later one, read the upgrade notes."),
                      versions));
    versions.insert(u"to"_s, running->toString());
    if (*running < *saved)
        return {false, guideText(QT_TRANSLATE_NOOP("Wording", "The backup is from version {from}, which is later than "
                                                              "this server's {to}. Upgrade the server first, or choose "
                                                              "an earlier backup."),
                                 versions)};
    facts.insert(u"SqlSettings.DriverName"_s, u"postgres"_s); // there are no other backups
    GuideText told = guideText(
        QT_TRANSLATE_NOOP("Wording", "The backup is from version {from}, and this server runs {to}."), versions);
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

QString restoreTargetOf(const std::optional<Version> &running, const ClusterFacts &facts)
{
    QStringList words{u"version="_s + (running ? running->toString() : u"unknown"_s)};
    for (const QString &name : {u"edition"_s, u"licensed"_s, u"licence"_s, u"replicas"_s}) {
        if (facts.contains(name))
            words << name + u'=' + facts[name];
    }
    return words.join(u' ');
}

ProofResult judgeManifest(const QStringList &lines, const QString &target)
{
    const auto valuesIn = [](const QStringList &words) {
        ClusterFacts values;
        for (const QString &word : words)
            values.insert(word.section(u'=', 0, 0).trimmed(), word.section(u'=', 1).trimmed());
        return values;
    };
    const ClusterFacts manifest = valuesIn(lines);
    if (!manifest.contains(u"version"_s))
        return {false, guideText(QT_TRANSLATE_NOOP("Wording", "The output lacks this line: {line}"),
                                 {{u"line"_s, u"version=…"_s}})};
    const Result<LoadedUpgradeData> loaded = loadUpgradeData(u"mattermost"_s); // no other product has such backups
    if (!loaded)
        return {false, guideText("{cause}", {{u"cause"_s, loaded.error().message}})};
    const ClusterFacts facts = valuesIn(target.split(u' '));
    return judgeRestore(loaded.value().data, Version::parse(manifest.value(u"version"_s)),
                        Version::parse(facts.value(u"version"_s)), facts);
}

} // namespace rollcall
