// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanPage.h"

#include "document/MarkdownWriter.h"
#include "document/TextWriter.h"
#include "guide/plan/PlanWording.h"
#include "guide/plan/TrialWording.h"
#include "health/wording/Phrases.h"

#include <QCoreApplication>
#include <algorithm>
#include <limits>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

TextWriter unbrokenText()
{
    return TextWriter({.width = std::numeric_limits<int>::max()});
}

/// Nothing without lines. The heading may be empty.
void writeLines(ReportWriter &page, const QString &heading, const std::vector<PlanOutline::Line> &lines)
{
    std::vector<ReportWriter::Instruction> items;
    for (PlanOutline::Line line : lines) {
        const QString text = line.text.isEmpty() && !line.details.isEmpty() ? line.details.takeFirst() : line.text;
        items.push_back({text, line.sql.trimmed(), line.details, line.tone == PlanOutline::Tone::Task});
    }
    if (!items.empty() && !heading.isEmpty())
        page.heading(heading);
    page.instructions(items, ReportWriter::Order::Loose);
}

QString pathText(const Plan &plan, const Phrases &phrases)
{
    QStringList stages{plan.from ? plan.from->toString() : QString()};
    for (const PlanStage &stage : plan.path)
        stages.append(stage.isExact() ? stage.toString()
                                      : phrases.say({QT_TRANSLATE_NOOP("Wording", "{release} (newest patch)")},
                                                    {{"release", stage.advised()}}));
    return phrases.say({QT_TRANSLATE_NOOP("Wording", "Path: {stages}")}, {{"stages", stages.join(u" \u2192 "_s)}});
}

std::vector<PlanOutline::Line> trialPart(const Preparation &prepared, const PlanOutline &outline, PlanForm form,
                                         const Wording &wording)
{
    const Phrases phrases(wording.language(), nullptr);
    std::vector<PlanOutline::Line> lines = outline.trial.lines;
    const std::optional<TrialResult> &trial = prepared.plan.trial;
    if (!trial) {
        if (prepared.canBeTried && !lines.empty() && lines.back().sql.isEmpty())
            lines.back().details << phrases.say(
                {QT_TRANSLATE_NOOP("Wording", "Run {command}, then plan with {option}.")},
                {{"command", u"rollcall trial DUMP RELEASE -o trial.json"_s}, {"option", u"--trial trial.json"_s}});
        return lines;
    }
    PlanOutline::Line run{
        phrases.say({QT_TRANSLATE_NOOP("Wording", "It ran on {host} at {time}.")},
                    {{"host", trial->host}, {"time", trial->at.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'")}})};
    for (const TrialRow &row : trialRows(*trial, form == PlanForm::Brief ? 3 : trial->migrations.size() + 1, wording))
        run.details << phrases.say({QT_TRANSLATE_NOOP("Wording", "{name}: {time}. Blocks: {what}")},
                                   {{"name", row.name}, {"time", row.took}, {"what", row.blocks}});
    lines.push_back(std::move(run));
    lines.push_back({trialLimits(wording)});
    return lines;
}

} // namespace

QString planPage(const Preparation &prepared, const PlanOutline &outline, const QString &title, PlanForm form,
                 const Wording &wording)
{
    const Plan &plan = prepared.plan;
    const PlanWording words(wording);
    const Phrases phrases(wording.language(), nullptr);
    MarkdownWriter markdown;
    TextWriter text = unbrokenText();
    ReportWriter &page = form == PlanForm::Markdown ? static_cast<ReportWriter &>(markdown) : text;
    page.title({}, prepared.hasUpgradePlan ? words.title(plan) : title);
    if (!outline.caveat.isEmpty())
        page.paragraph({outline.caveat});
    writeLines(page, {}, outline.purpose);
    writeLines(page, {}, {outline.answers.begin(), outline.answers.end()});
    page.paragraph({prepared.hasUpgradePlan && !findReason(plan, PlanReason::Kind::NothingToDo)
                        ? phrases.say({QT_TRANSLATE_NOOP("Wording", "{decision}. {way}.")},
                                      {{"decision", outline.verdict}, {"way", words.way(plan)}})
                        : QString(outline.verdict + u'.')});
    writeLines(page, {}, outline.circumstances);
    if (!plan.path.empty() && plan.path.front().version != plan.to)
        page.paragraph({pathText(plan, phrases)});
    const bool isRefused = plan.decision == Plan::Decision::Refuse;
    if (!plan.path.empty() && !plan.path.front().isExact())
        page.paragraph({phrases.say(
            {isRefused
                 ? QT_TRANSLATE_NOOP("Wording",
                                     "Each stage is an upgrade of its own. Begin with the newest patch of {release}.")
                 : QT_TRANSLATE_NOOP("Wording", "Begin with the newest patch of {release}.")},
            {{"release", plan.path.front().advised()}})});
    else if (isRefused && plan.path.size() > 1)
        page.paragraph(
            {phrases.say({QT_TRANSLATE_NOOP("Wording", "Each stage is an upgrade of its own. Begin with {option}.")},
                         {{"option", QString(u"--to "_s + plan.path.front().toString())}})});
    std::vector<PlanOutline::Line> blockers;
    blockers.reserve(outline.blockers.size());
    for (const Blocker &blocker : outline.blockers)
        blockers.push_back({blocker.text, blocker.remedy.isEmpty() ? QStringList() : QStringList{blocker.remedy}});
    writeLines(page, phrases.text({QT_TRANSLATE_NOOP("Wording", "What blocks it")}), blockers);
    writeLines(page, outline.trial.heading, trialPart(prepared, outline, form, wording));
    writeLines(page, phrases.text({QT_TRANSLATE_NOOP("Wording", "Good to know")}), outline.warnings);
    std::vector<PlanOutline::Line> first = outline.first.lines;
    if (form == PlanForm::Brief && !outline.openConditions.isEmpty())
        first.push_back({phrases.say({QT_TRANSLATE_NOOP("Wording", "There is more to do for: {conditions}.")},
                                     {{"conditions", phrases.joined(outline.openConditions)}})});
    writeLines(page, outline.first.heading, first);
    for (const PlanOutline::Section &section : outline.tasks) {
        // Steps bring each task up when it is due.
        if (form != PlanForm::Brief || !prepared.steps->ok())
            writeLines(page, section.heading, section.lines);
    }
    std::vector<PlanOutline::Line> versions;
    for (const VersionOffer &offer : prepared.versions) {
        if (form == PlanForm::Detailed || offer.isRecommended || offer.release.minor.isSameRelease(plan.to))
            versions.push_back({offer.text});
    }
    writeLines(page, phrases.text({QT_TRANSLATE_NOOP("Wording", "Newest patches")}), versions);
    for (const PlanOutline::Section &section : outline.background) {
        if (form != PlanForm::Brief)
            writeLines(page, section.heading, section.lines);
    }
    return page.finished();
}

QStringList dueTaskLines(const ProcedurePlan &steps, std::size_t step)
{
    const PlanOutline::Section due = dueTasks(steps, step);
    TextWriter page = unbrokenText();
    writeLines(page, due.heading, due.lines);
    return page.finished().split(u'\n', Qt::SkipEmptyParts);
}

} // namespace rollcall
