// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/Regression.h"

#include "cluster/ClusterFile.h"
#include "health/model/ActivityCauses.h"
#include "health/wording/ActivityWording.h"

using namespace Qt::StringLiterals;

namespace rollcall {

static QString whatIsWorse(const FindingText &finding)
{
    const QString worse = finding.word(u"worse");
    const Finding symptom{worse == u"time" ? Code::ActivitySlow : Code::ActivityFailing,
                          Severity::Warning,
                          {},
                          finding.finding().evidence,
                          {}};
    const QString loss =
        worse == u"plugins"         ? finding.say({QT_TRANSLATE_NOOP("Wording", "plugin {plugin} does not run")})
        : worse == u"goroutines"    ? finding.say({QT_TRANSLATE_NOOP("Wording", "goroutines keep rising")})
        : finding.has(u"ofAnyKind") ? finding.say({QT_TRANSLATE_NOOP("Wording", "requests fail")})
                                    : activityBrief(FindingText(finding.phrases(), symptom, symptom.targets));
    return finding.say({finding.has(u"ofOld") ? QT_TRANSLATE_NOOP("Wording", "{loss} on {nodes} since the migration")
                        : finding.has(u"atProxy") ? QT_TRANSLATE_NOOP("Wording", "{loss} since the change on {nodes}")
                                                  : QT_TRANSLATE_NOOP("Wording", "{loss} on {nodes}")},
                       {{"loss", loss}, {"nodes", finding.phrases().list(finding.names(u"on"), 3)}});
}

std::vector<TargetId> Regression::nodesOf(const Evidence &evidence, const ClusterFile &file)
{
    const QStringList &names = *evidence.work.on;
    std::vector<TargetId> nodes;
    for (TargetId id{0}; file.isNode(id); ++id.value) {
        if (names.contains(file.targetName(id)))
            nodes.push_back(id);
    }
    return nodes;
}

bool Regression::explains(const Finding &held, const Finding &other)
{
    if (held.evidence->work.isAtProxy && isOfActivity(other.code))
        return other.evidence->subject.activity == held.evidence->subject.activity || held.evidence->work.isOfAnyKind;
    if (other.targets.empty() || !std::ranges::includes(held.targets, other.targets))
        return false;
    using enum Evidence::Work::Worse;
    const auto &worse = held.evidence->work.worse;
    if (worse == Plugins)
        return other.evidence->subject.plugin == held.evidence->subject.plugin;
    if (worse == Goroutines)
        return hasTrait(other.code, Trait::OfGoroutines) || other.code == Code::GoroutinesWaiting;
    return isOfActivity(other.code) ||
           (worse == Failures && (other.code == Code::ErrorsHigh || other.code == Code::ErrorsAbovePeers));
}

std::vector<Finding> Regression::drainedIn(const std::vector<Finding> &all)
{
    std::vector<Finding> drained;
    std::ranges::copy_if(all, std::back_inserter(drained), [](const Finding &each) {
        return each.code == Code::UpgradeHeld && each.evidence->work.isDrained;
    });
    return drained;
}

bool Regression::isOutOfReach(const Finding &other, const std::vector<Finding> &drained)
{
    return other.code != Code::UpgradeHeld && std::ranges::any_of(drained, [&other](const Finding &held) {
               return !other.targets.empty() && std::ranges::includes(held.targets, other.targets) &&
                      explains(held, other);
           });
}

QString Regression::reason(const Phrases &phrases, const Evidence &evidence)
{
    const Finding held{Code::UpgradeHeld, Severity::Warning, {}, evidence, {}};
    const FindingText text(phrases, held, held.targets);
    return phrases.sentence({text.say({QT_TRANSLATE_NOOP("Wording", "{clause}: {why}")},
                                      {{"clause", whatIsWorse(text)}, {"why", figures(text)}})});
}

QString Regression::sentence(const FindingText &finding)
{
    if (finding.has(u"checking"))
        return finding.say({QT_TRANSLATE_NOOP("Wording", "the guide is checking the fix on {nodes}")},
                           {{"nodes", finding.phrases().list(finding.names(u"on"), 3)}});
    return finding.say({finding.has(u"version")
                            ? QT_TRANSLATE_NOOP("Wording", "the upgrade is on hold: {why}")
                            : QT_TRANSLATE_NOOP("Wording", "the configuration change is on hold: {why}")},
                       {{"why", whatIsWorse(finding)}});
}

QString Regression::figures(const FindingText &finding)
{
    const QString worse = finding.word(u"worse");
    return finding.say(
        {worse == u"plugins" ? QT_TRANSLATE_NOOP("Wording", "it ran before the change")
         : worse == u"goroutines"
             ? QT_TRANSLATE_NOOP("Wording", "there are {count}, against {usual} without the change")
         : worse == u"time" ? QT_TRANSLATE_NOOP("Wording", "it takes {ms}, against {usualMs} without the change")
         : finding.number(u"usualAttempts") == 0
             ? QT_TRANSLATE_NOOP("Wording",
                                 "{failed} of {attempts} attempts failed, and none was seen without the change")
             : QT_TRANSLATE_NOOP("Wording", "{failed} of {attempts} attempts failed, against "
                                            "{usualFailed} of {usualAttempts} without the change")});
}

Steps Regression::advice(const AdviceContext &)
{
    static constexpr StepText steps[] = {
        {QT_TRANSLATE_NOOP("Wording", "Go to the window or terminal in which the guide runs. It shows the comparison, "
                                      "and how to go on or roll back.")}};
    return steps;
}

} // namespace rollcall
