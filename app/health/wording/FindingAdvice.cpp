// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "health/wording/FindingAdvice.h"

#include "cluster/ProductProfile.h"
#include "health/model/Entry.h"
#include "health/model/KnownCauses.h"
#include "health/model/RestartRisk.h"
#include "health/wording/CauseWording.h"
#include "health/wording/PartWording.h"

#include <QRegularExpression>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

bool isInstalledAsContainer(const TargetSettings &node)
{
    return node.install.kind == InstallSettings::Kind::Docker || node.install.kind == InstallSettings::Kind::Kubernetes;
}

std::optional<Step> stepOfCause(const KnownCause &cause, const AdviceContext &situation, const TargetSettings &node)
{
    const ProductProfile &profile = profileOf(node.product);
    const bool isContainer = isInstalledAsContainer(node) || situation.has(u"inContainer");
    for (const KnownCause::Step &step : cause.steps) {
        if ((!step.product.isEmpty() && step.product != profile.name && step.product != profile.family) ||
            (step.isForContainer && !isContainer) ||
            !std::ranges::all_of(step.values, [&situation](const QString &name) { return situation.has(name); }))
            continue;
        // A container has its own paths, ports and names.
        if (step.command.isEmpty() || isContainer)
            return situation.step({step.advice.constData()});
        return situation.step({step.advice.constData(), step.command.constData(), Where::Node});
    }
    return std::nullopt;
}

std::optional<Step> stepOfReason(const AdviceContext &situation)
{
    const QByteArray advice = partReasonIn(*situation.finding().evidence).value(u"advice").toString().toUtf8();
    return advice.isEmpty() ? std::nullopt : std::optional(situation.step({advice.constData()}));
}

/// Whatever an error says, a file that it could not write is worth a look.
std::optional<Step> stepOfWrittenPath(const AdviceContext &situation)
{
    static const QRegularExpression written(
        uR"((?i)\b(?:writ|sav|creat|mkdir|mmap|renam|flush|fsync)[^/]{0,40}[ "'](/(?:tmp|var|opt|srv|mnt|data|home|run|etc|mattermost)/[\w./@+-]{0,120}\w))"_s);
    const QString words = situation.word(u"logged") + u' ' + situation.word(u"warning");
    if (words.contains(u"/dev/shm"))
        return situation.step(
            {QT_TRANSLATE_NOOP("Wording", "Check the space in /dev/shm, which is often too small. For a container, "
                                          "raise shm_size, which is 64 MB by default.")});
    if (!words.contains(written))
        return std::nullopt;
    return situation.step({QT_TRANSLATE_NOOP(
        "Wording", "Check the free space, the mount and the owner of the path that the log names.")});
}

/// What cures the reason. A known cause that says what failed knows better than the closed lists.
std::vector<Step> curesOf(const Phrases &phrases, const KnownCause *known, const AdviceContext &situation,
                          const TargetSettings &node)
{
    const bool isSpecific =
        known && !known->isEffect && !known->isOfFeature && (known->code || !known->meaning.isEmpty());
    std::optional<Step> cure = isSpecific ? std::nullopt : stepOfReason(situation);
    if (situation.finding().code == Code::LogDiskFull && situation.word(u"logPath").startsWith(u"/dev/shm"))
        cure = stepOfWrittenPath(situation);
    for (const KnownCause *adviser : {knownCause(situation.word(u"alsoKnown")), known}) {
        if (!cure && adviser)
            cure = stepOfCause(*adviser, situation, node);
    }
    std::vector<Step> steps;
    if (situation.has(u"otherClock"))
        steps.push_back(situation.step(
            {QT_TRANSLATE_NOOP("Wording",
                               "Compare the clocks of {node} and {otherClock}, and check that both are synchronised."),
             "date -u; timedatectl", Where::Node}));
    if (cure)
        steps.push_back(std::move(*cure));
    if (const QString advice = steps.empty() && !isSpecific && !situation.has(u"plugin")
                                   ? adviceIn(situation.word(u"logged") + u". "_s + situation.word(u"warning"))
                                   : QString();
        !advice.isEmpty())
        steps.emplace_back().text =
            phrases.say({QT_TRANSLATE_NOOP("Wording", "The server's own advice is: “{words}”.")},
                        {{"words", Wording::plain(advice, 240)}});
    if (std::optional<Step> look =
            steps.empty() && !isSpecific && !situation.has(u"step") ? stepOfWrittenPath(situation) : std::nullopt)
        steps.push_back(std::move(*look));
    return steps;
}

bool suitsNode(const StepText &step, const AdviceContext &situation, const TargetSettings &node)
{
    const bool isOtherService =
        situation.has(u"program") || (profileOf(node.product).isAnyServer && node.install.service == node.product);
    return !(isOtherService && step.command.needsService());
}

/// Only its log shows that the node is a container, so no command for its service or its folders is known.
std::optional<StepText> forUnknownContainer(const StepText &step)
{
    if (step.command.does == Does::ReadStatus)
        return StepText{QT_TRANSLATE_NOOP("Wording", "See how the container ended. Exit code 137 means that it was "
                                                     "killed, often for memory or by a failed probe.")};
    if (step.command.needsService() || QByteArrayView(step.command.text).contains("{dataFolder}"))
        return std::nullopt;
    return step;
}

/// What failed has a step of its own, whatever the reason.
void addStepOfFeature(const AdviceContext &situation, std::vector<Step> &steps)
{
    const Code code = codeFromName(situation.word(u"reasonCode")).value_or(situation.finding().code);
    const Steps own =
        code == Code::LogMigrationFailed ? entryOf(code).advice.of(situation) : stepsForPart(situation, {});
    if (steps.size() != 1 || own.empty() || own.front().command.text)
        return;
    if (Step step = situation.step(own.front()); step.text != steps.front().text)
        steps.push_back(std::move(step));
}

std::vector<Step> logAdvice(const Looks &done, const Phrases &phrases, const Finding &finding)
{
    constexpr std::size_t MostSteps = 3;
    const AdviceContext situation(phrases, finding);
    if (situation.has(u"holderPid"))
        return {situation.step(SharedSteps::FreePort), situation.step(SharedSteps::Start)};
    const TargetSettings node =
        phrases.file()->settings(finding.targets.empty() ? TargetId{0} : finding.targets.front());
    const KnownCause *known = knownCause(situation.word(u"known"));
    // The database is fine if only a plugin has trouble with it.
    if (known && known->code && known->code != Code::LogPortTaken && known->meaning.isEmpty() &&
        situation.has(u"plugin"))
        known = nullptr;
    std::vector<Step> steps = curesOf(phrases, known, situation, node);
    // No update cures a setting, the network or a licence.
    const bool isCured =
        finding.code == Code::LogPluginFailed && !steps.empty() && !partReasonIn(*finding.evidence).isEmpty();
    const auto add = [&](Code code) {
        for (const StepText &usual : entryOf(code).advice.of(situation)) {
            const std::optional<StepText> fitting =
                situation.has(u"inContainer") && !isInstalledAsContainer(node) ? forUnknownContainer(usual) : usual;
            if (!fitting)
                continue;
            const StepText &step = *fitting;
            Step filledIn = situation.step(step);
            if (steps.size() < MostSteps && !done.contains(step.command.look) && suitsNode(usual, situation, node) &&
                std::ranges::count(steps, filledIn.text, &Step::text) == 0)
                steps.push_back(std::move(filledIn));
        }
    };
    if (known && known->code && known->meaning.isEmpty() && !isCured &&
        (!known->isOfFeature || known->code == finding.code))
        add(*known->code);
    else if (steps.empty() || (situation.has(u"plugin") && !isCured))
        add(finding.code);
    else if (finding.code != Code::LogPluginFailed && (!known || known->meaning.isEmpty()))
        addStepOfFeature(situation, steps);
    if (steps.empty() && done.empty())
        steps = logAdvice(done, phrases, {Code::LogRepeatedError, finding.severity, finding.targets, {}, {}});
    if (!steps.empty() && situation.has(u"logSettings"))
        steps.front().text = phrases.say(
            {QT_TRANSLATE_NOOP("Wording", "{step} Look at these settings: {settings}.")},
            {{"step", steps.front().text}, {"settings", Wording::plain(situation.word(u"logSettings"), 120)}});
    return steps;
}

} // namespace

std::vector<Step> adviceAfter(const Looks &done, const Phrases &phrases, const Finding &finding)
{
    const ClusterFile &file = *phrases.file();
    const AdviceContext situation(phrases, finding);
    if (familyOf(finding.code) == Family::Logs && situation.has(u"recovered"))
        return {situation.step({QT_TRANSLATE_NOOP(
            "Wording", "Nothing needs fixing now. If it was not planned, find out what happened at that time.")})};
    std::vector<Step> steps;
    for (const QByteArray &advice : RestartRisk::of(*finding.evidence->pendingMigration).instead)
        steps.push_back(situation.step({advice.constData()}));
    if (!steps.empty())
        return steps;
    for (const StepText &step : stepsForReason(situation))
        steps.push_back(situation.step(step));
    if (!steps.empty() && familyOf(finding.code) == Family::Logs)
        addStepOfFeature(situation, steps);
    if (!steps.empty())
        return steps;
    // One node's log cannot tell that the others reach the database.
    const bool isOfSome = finding.code == Code::ComponentFailed && situation.hasPeer() && !situation.isEveryone();
    if (std::optional<Finding> cause = loggedCause(file, *finding.evidence);
        cause && finding.code != Code::PodFailing && !(isOfSome && cause->code == Code::LogDatabaseUnreachable) &&
        (cause->code == Code::LogStartFailed || cause->evidence->logged.known || cause->evidence->host.listensOn)) {
        cause->evidence.edit().isShared = isPartToBlame(file, finding);
        const Evidence::Part &part = finding.evidence->part;
        cause->evidence.edit().part = {
            .driver = part.driver, .address = part.address, .setting = part.setting, .manager = part.manager};
        return adviceAfter(done, phrases, *cause);
    }
    if (codeFamilies[std::size_t(finding.code)] == Family::Logs)
        return logAdvice(done, phrases, finding);
    if (std::optional<Step> cure = finding.code == Code::JobFailed ? stepOfReason(situation) : std::nullopt)
        steps.push_back(std::move(*cure));
    for (const StepText &step : entryOf(finding.code).advice.of(situation)) {
        Step filledIn = situation.step(step);
        if (!done.contains(step.command.look) && std::ranges::count(steps, filledIn.text, &Step::text) == 0)
            steps.push_back(std::move(filledIn));
    }
    return steps;
}

} // namespace rollcall
