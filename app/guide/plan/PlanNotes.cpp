// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/plan/PlanBuilder.h"
#include "guide/plan/UpgradeNotes.h"

#include <QLocale>
#include <algorithm>
#include <tuple>

// Which notes a plan shows, and in which order.

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

PlanNote::Part partOf(const UpgradeNote &note)
{
    if (!note.before.isEmpty())
        return PlanNote::Part::Before;
    return note.isIrreversible ? PlanNote::Part::Irreversible : PlanNote::Part::Other;
}

void sortRows(std::vector<PlanNote> &rows)
{
    const auto place = [](const PlanNote &row) {
        return std::tuple(row.part, row.stage.version, row.isAsked, row.note.since);
    };
    std::stable_sort(rows.begin(), rows.end(),
                     [place](const PlanNote &a, const PlanNote &b) { return place(a) < place(b); });
}

/// The newest patch of a release, whichever it is, for comparing.
Version newestOf(const PlanStage &stage)
{
    constexpr int AnyPatch = 999;
    return stage.isPatchKnown ? stage.version : Version{stage.version.major, stage.version.minor, AnyPatch};
}

} // namespace

PlanNote PlanBuilder::judged(const UpgradeNote &note, const PlanStage &stage) const
{
    const Relevance relevance = relevanceOf(note.condition, m_input.facts);
    const bool endsThere = std::any_of(m_plan.path.begin(), m_plan.path.end(),
                                       [&note](const PlanStage &each) { return contains(note.to, newestOf(each)); });
    const bool beginsThere =
        contains(note.from, m_running.front()) || std::ranges::any_of(m_plan.path, [&note](const PlanStage &each) {
            return contains(note.from, newestOf(each));
        });
    const bool isMeant = relevance != Relevance::None && beginsThere && endsThere;
    QStringList rows;
    for (const QString &table : note.tables) {
        if (const qint64 count = m_input.facts.value(u"rows."_s + table).toLongLong(); count > 0)
            rows.append(table + u' ' + QLocale(QLocale::English).toString(count));
    }
    const auto isLarge = [this](const QString &table) {
        return m_input.facts.value(u"rows."_s + table).toLongLong() >= 1'000'000;
    };
    UpgradeNote shown = note;
    if (note.isForLargeTables && std::ranges::none_of(note.tables, isLarge))
        shown.before.clear();
    return {shown, isMeant ? partOf(shown) : PlanNote::Part::NotConcerned, relevance == Relevance::Asked, stage,
            rows.join(u"; "_s)};
}

void PlanBuilder::addNotes()
{
    if (m_plan.path.empty())
        return;
    const Version from = m_running.front();
    const Version end = m_plan.path.back().version;
    const NoteIndex index(m_data.notes);
    for (const UpgradeNote *note : index.between(from, end)) {
        const auto brings = [&](const PlanStage &stage) { return index.has(stage.version, note->id); };
        // The last one has it, or it would not be here.
        const auto stage = std::find_if(m_plan.path.begin(), std::prev(m_plan.path.end()), brings);
        m_plan.notes.push_back(judged(*note, *stage));
    }
    Version before = from;
    for (const PlanStage &stage : m_plan.path) {
        for (const UpgradeNote *note : changelogBetween(m_data, before, stage.version))
            m_plan.changelog.push_back(judged(*note, stage));
        before = stage.version;
    }
    sortRows(m_plan.notes);
    sortRows(m_plan.changelog);
}

void PlanBuilder::addNotesOfSteps()
{
    PlanStage before{m_running.front()};
    for (const PlanStage &stage : m_plan.path) {
        for (const UpgradeNote &note : m_data.notes) {
            const bool isOnTheWay = contains(note.from, newestOf(before)) && contains(note.to, newestOf(stage));
            if (isOnTheWay && (m_isMixed || !note.isRollingOnly))
                m_plan.notes.push_back(judged(note, stage));
        }
        before = stage;
    }
    sortRows(m_plan.notes);
}

} // namespace rollcall
