// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The part of a step that compares the changed nodes with the others.
#include "guide/soak/Hold.h"
#include "guide/soak/SoakWording.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace rollcall::guide_sections {

namespace {

struct GuideSoak
{
    Q_DECLARE_TR_FUNCTIONS(GuideSoak)
};

GuideSection comparisonOf(const soak::Comparison &comparison, const ProcedurePlan &plan)
{
    static constexpr std::array Marks{GuideMark::Unknown, GuideMark::Good,    GuideMark::Warning,
                                      GuideMark::Warning, GuideMark::Waiting, GuideMark::Bad};
    const QList<QStringList> table = soak::tableOf(comparison, plan, words::wording().language());
    GuideSection section{.id = u"comparison"_s,
                         .heading = comparison.sides().version.isEmpty()
                                        ? GuideSoak::tr("Are the new settings as good as the old?")
                                        : GuideSoak::tr("Is the new version as good as the old?"),
                         .rows = {{.cells = table.first().mid(1)}},
                         .caption = GuideSoak::tr("Requests of the last %1").arg(words::age(comparison.span()))};
    for (const soak::Row &row : comparison.rows()) {
        const QStringList &cells = table[std::ssize(section.rows)];
        section.rows.push_back(
            {.id = cells.first(), .mark = Marks[std::size_t(row.level)], .text = cells.first(), .cells = cells.mid(1)});
    }
    return section;
}

} // namespace

void addComparison(std::vector<GuideSection> &sections, const Rollout &rollout)
{
    const std::optional<StepAdvice> hold = soak::adviceOnHold(rollout);
    const Gate *gate = soak::comparingGate(rollout.state().current());
    if (const soak::Comparison *comparison = rollout.trial();
        comparison && !comparison->rows().empty() && !comparison->sides().changed.isEmpty()) {
        sections.insert(sections.begin() + 1, comparisonOf(*comparison, *rollout.state().plan));
        if (rollout.state().current()->isSoak)
            sections.erase(sections.begin());
        for (GuideSection &section : sections)
            section.isCondition |= section.id == "errors"_L1;
    }
    if (!hold)
        return;
    std::erase_if(sections, [](const GuideSection &each) { return each.id == "soak"_L1; });
    if (gate) {
        for (GuideSection &section : sections)
            std::erase_if(section.rows, [gate](const GuideRow &row) { return row.id == gate->id; });
        std::erase_if(sections, [](const GuideSection &each) { return each.isCondition && each.rows.empty(); });
    }
    const bool isChecking = soak::holdOf(rollout.state())->work.isChecking;
    GuideSection section{
        .id = u"hold"_s,
        .heading = GuideSoak::tr("On hold"),
        .rows = {{.mark = isChecking ? GuideMark::Waiting : GuideMark::Bad, .text = guide_words::text(hold->headline)}},
        .isCondition = true};
    if (const auto hazard = hazardOf(rollout); hazard && std::ranges::count(hazard->details, hold->headline) > 0)
        section.rows.clear();
    for (const GuideText &detail : hold->details)
        section.rows.push_back({.text = guide_words::text(detail)});
    if (!section.rows.empty())
        sections.insert(sections.begin(), std::move(section));
}

} // namespace rollcall::guide_sections
