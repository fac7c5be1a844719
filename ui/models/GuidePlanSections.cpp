// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The guide page before a procedure begins.
#include "guide/plan/PlanWording.h"
#include "ui/models/GuideSections.h"
#include "ui/models/GuideWords.h"
#include "ui/models/Words.h"

#include <QCoreApplication>
#include <array>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;

namespace {

struct GuideSections
{
    Q_DECLARE_TR_FUNCTIONS(GuideSections)
};

constexpr qsizetype LongestText = 2000;

QString shown(const QString &text)
{
    return Wording::plain(text, LongestText);
}

std::vector<GuideRow> outlineRows(const std::vector<PlanOutline::Line> &lines, GuideMark ofTasks = GuideMark::Waiting)
{
    const std::array marks{GuideMark::None, GuideMark::Good, GuideMark::Unknown, GuideMark::Warning, ofTasks};
    std::vector<GuideRow> rows;
    for (const PlanOutline::Line &line : lines) {
        rows.push_back(
            {.id = line.id, .mark = marks.at(static_cast<std::size_t>(line.tone)), .text = shown(line.text)});
        std::ranges::transform(line.details, std::back_inserter(rows.back().details), shown);
        if (!line.sql.isEmpty())
            rows.back().commands = {{u"database"_s, line.sql}};
    }
    return rows;
}

GuideMark markOf(Check::Result result)
{
    switch (result) {
    case Check::Result::Pass:
        return GuideMark::Good;
    case Check::Result::Unknown:
        return GuideMark::Unknown;
    case Check::Result::Warn:
        return GuideMark::Warning;
    case Check::Result::Fail:
        return GuideMark::Bad;
    }
    return GuideMark::Unknown;
}

QStringList sourceLine(const QString &source)
{
    return source.isEmpty() ? QStringList() : QStringList{GuideSections::tr("See %1").arg(shown(source))};
}

class PlanSections
{
public:
    explicit PlanSections(const GuideDraft &draft) : m_draft(draft), m_wording(words::wording()) {}

    std::vector<GuideSection> make()
    {
        if (m_draft.isAudit()) {
            addFailed();
            addChecks();
            return std::move(m_sections);
        }
        addOutlook();
        addBlockers();
        // What blocks the plan takes the room of the lesser things above the questions.
        if (!m_outline.blockers.empty())
            addConditions();
        addFailed();
        addWarnings();
        addSteps();
        if (m_outline.blockers.empty())
            addConditions();
        addTasks();
        addChecks();
        for (const PlanOutline::Section &each : m_outline.background)
            add({.id = each.id,
                 .heading = each.heading,
                 .rows = outlineRows(each.lines),
                 .isFolded = true,
                 .isJoined = true});
        return std::move(m_sections);
    }

private:
    void add(GuideSection section)
    {
        if (!section.rows.empty())
            m_sections.push_back(std::move(section));
    }

    void addOutlook()
    {
        GuideSection section{.id = u"outlook"_s,
                             .heading = GuideSections::tr("What will happen"),
                             .rows = outlineRows(m_outline.answers)};
        if (m_draft.plan()) {
            section.caption = m_wording.way(*m_draft.plan());
            addPath(section);
        }
        add(std::move(section));
    }

    void addWarnings()
    {
        GuideSection section{.id = u"warnings"_s,
                             .rows = outlineRows(m_outline.warnings),
                             .isJoined = !m_sections.empty() && m_sections.back().id == "outlook"_L1};
        if (const std::vector<Check> &all = m_draft.checks(); !all.empty())
            section.rows.push_back(
                {.mark = markOf(std::ranges::max(all, {}, &Check::result).result),
                 .text = GuideSections::tr("%1 of %n check(s) passed", nullptr, static_cast<int>(all.size()))
                             .arg(std::ranges::count(all, Check::Result::Pass, &Check::result))});
        add(std::move(section));
    }

    void addBlockers()
    {
        GuideSection section{.id = u"blockers"_s, .alert = GuideMark::Bad};
        for (const Blocker &blocker : m_outline.blockers) {
            GuideRow row{.mark = GuideMark::Bad, .text = shown(blocker.text)};
            if (!blocker.remedy.isEmpty())
                row.details.prepend(blocker.remedy);
            if (blocker.isUnknownMajor)
                row.actions.push_back({u"major"_s, GuideSections::tr("I have read the notes; plan it anyway")});
            section.rows.push_back(std::move(row));
        }
        if (section.rows.empty())
            return;
        section.heading =
            GuideSections::tr("%n thing(s) to fix before you start", nullptr, static_cast<int>(section.rows.size()));
        section.rows.back().actions.push_back(
            {.id = u"check"_s, .text = GuideSections::tr("Check again"), .isLink = true});
        add(std::move(section));
    }

    void addPath(GuideSection &section) const
    {
        const Plan &plan = *m_draft.plan();
        if (plan.path.empty() || (plan.path.size() == 1 && plan.path.front().version == plan.to))
            return;
        QStringList stages{plan.from ? plan.from->toString() : QString()};
        for (const PlanStage &stage : plan.path)
            stages << (stage.isPatchKnown ? stage.toString()
                                          : GuideSections::tr("%1 (newest patch)").arg(stage.toString()));
        GuideRow row{
            .id = plan.path.front().toString(),
            .mark = GuideMark::Waiting,
            .text = stages.join(u" → "_s),
            .details = {GuideSections::tr("Path in %n stage(s)", nullptr, static_cast<int>(plan.path.size()))}};
        if (plan.path.front().isPatchKnown)
            row.actions.push_back({u"stage"_s, GuideSections::tr("Plan %1 first").arg(row.id),
                                   GuideSections::tr("Make the first stage the wanted version")});
        section.rows.push_back(std::move(row));
    }

    void addConditions()
    {
        GuideSection asked{.id = u"conditions"_s};
        GuideSection known{.id = u"answered"_s, .isFolded = true};
        for (const PlanQuestion &question : m_draft.conditions()) {
            GuideRow row{
                .id = question.condition,
                .text = question.text.isEmpty()
                            ? GuideSections::tr("Does this apply to your cluster: %1?").arg(shown(question.condition))
                            : shown(question.text)};
            if (question.relevance == Relevance::Asked) {
                QStringList reasons = question.reasons;
                reasons.removeIf([this](const QString &reason) {
                    return !m_outline.answers.empty() && m_outline.answers.back().details.contains(reason);
                });
                row.details << (reasons.isEmpty() ? GuideSections::tr("It decides what can be undone.")
                                                  : shown(reasons.join(u' ')));
                if (question.seen.contains(u"ownPlugins"_s))
                    row.details << seenFor(question);
                row.answer = m_draft.answer(question.condition);
                asked.rows.push_back(std::move(row));
            } else {
                row.details << (question.relevance == Relevance::Applies ? GuideSections::tr("Yes")
                                                                         : GuideSections::tr("No")) +
                                   u" · "_s + seenFor(question);
                known.rows.push_back(std::move(row));
            }
        }
        asked.heading = GuideSections::tr("%n question(s)", nullptr, static_cast<int>(asked.rows.size()));
        if (!known.rows.empty())
            asked.caption =
                GuideSections::tr("%n more answered from your cluster", nullptr, static_cast<int>(known.rows.size()));
        known.heading = GuideSections::tr("Answered from your cluster (%1)").arg(known.rows.size());
        known.isJoined = !asked.rows.empty();
        add(std::move(asked));
        add(std::move(known));
    }

    QString seenFor(const PlanQuestion &question) const
    {
        QStringList parts;
        for (auto it = question.seen.begin(); it != question.seen.end(); ++it) {
            if (it.key() == "ownPlugins"_L1)
                parts << (it->isEmpty()
                              ? GuideSections::tr("No plugin is running, other than those that this upgrade updates.")
                              : GuideSections::tr("Plugins to check: %1").arg(*it));
            else if (it.key() == "IsFipsEnabled"_L1 && m_draft.running().value_or(Version()).major < 11 &&
                     *it == "false"_L1)
                parts << GuideSections::tr("There are no FIPS builds before 11.0.");
            else
                parts << it.key() + u" = "_s + *it;
        }
        return shown(parts.join(u" · "_s));
    }

    void addTasks()
    {
        for (const PlanOutline::Section &each : m_outline.tasks) {
            const bool isNow = each.id == "tasks"_L1;
            GuideSection section{.id = each.id,
                                 .heading = each.heading,
                                 .rows = outlineRows(each.lines, isNow ? GuideMark::None : GuideMark::Waiting)};
            for (GuideRow &row : section.rows)
                row.tick = isNow ? std::optional(m_draft.isDone(row.id)) : std::nullopt;
            add(std::move(section));
        }
    }

    /// Worst first. Checks with one cause say the same, and share a row.
    std::vector<GuideRow> checkRows() const
    {
        std::vector<Check> checks = m_draft.isAudit() ? m_draft.checks() : m_outline.checks;
        std::ranges::stable_sort(checks, std::greater(), &Check::result);
        std::vector<GuideRow> rows;
        for (const Check &check : checks) {
            auto row = std::ranges::find(rows, shown(check.message), &GuideRow::text);
            if (row == rows.end())
                row = rows.insert(row, {.mark = markOf(check.result), .text = shown(check.message)});
            if (!check.remedy.isEmpty())
                row->details << check.remedy;
            if (check.result >= Check::Result::Warn && m_draft.isAudit())
                row->details << sourceLine(check.source);
            row->details.removeDuplicates();
        }
        return rows;
    }

    void addGroup(GuideMark mark, GuideSection section)
    {
        std::ranges::copy_if(m_checks, std::back_inserter(section.rows),
                             [mark](const GuideRow &row) { return row.mark == mark; });
        section.heading = section.heading.arg(section.rows.size());
        add(std::move(section));
    }

    /// Below what blocks the plan, they would mostly repeat it.
    void addFailed()
    {
        const bool isFirst = m_draft.isAudit() || m_outline.blockers.empty();
        addGroup(GuideMark::Bad, {.id = u"failed"_s,
                                  .heading = GuideSections::tr("Checks that failed (%1)"),
                                  .isFolded = !isFirst,
                                  .alert = isFirst ? GuideMark::Bad : GuideMark::None});
    }

    void addChecks()
    {
        addGroup(GuideMark::Warning, {.id = u"warned"_s, .heading = GuideSections::tr("Checks with a warning (%1)")});
        addGroup(GuideMark::Unknown, {.id = u"unknown"_s,
                                      .heading = GuideSections::tr("Could not be checked (%1)"),
                                      .isFolded = !m_draft.isAudit()});
        addHosts();
        addQuestions();
        addGroup(GuideMark::Good,
                 {.id = u"passed"_s, .heading = GuideSections::tr("Checks that passed (%1)"), .isFolded = true});
    }

    static void shorten(GuideSection &section, std::size_t most)
    {
        if (section.rows.size() <= most)
            return;
        section.rows.resize(most);
        section.rows.push_back({.details = {GuideSections::tr("Only the first %1 are listed.").arg(most)}});
    }

    void addHosts()
    {
        const ClusterFile &file = *m_draft.state()->file;
        const bool hasLogins = !file.ssh.proxy.isEmpty() ||
                               std::ranges::any_of(file.nodes, [](const Node &node) { return node.ssh.has_value(); });
        if (hasLogins)
            add({.id = u"hosts"_s,
                 .rows = {{.details = m_draft.hostProblems(),
                           .actions = {{u"hosts"_s, GuideSections::tr("Check the hosts over ssh")}}}},
                 .isJoined = true});
    }

    void addQuestions()
    {
        GuideSection section{.id = u"questions"_s,
                             .heading = GuideSections::tr("To answer the unknown checks"),
                             .note = GuideSections::tr("Run these commands, which change nothing, and paste what "
                                                       "they print."),
                             .isFolded = true,
                             .isJoined = true};
        constexpr std::size_t Most = 12; // answered ones make room for the next
        for (const OpenQuestion &question : m_draft.questions(Most + 1))
            section.rows.push_back({.id = question.host,
                                    .commands = {{question.host, question.command}},
                                    .field = GuideSections::tr("Output from %1").arg(shown(question.host)),
                                    .actions = {{u"output"_s, GuideSections::tr("Use for the checks")}}});
        shorten(section, Most);
        add(std::move(section));
    }

    void addSteps()
    {
        constexpr std::size_t MostSteps = 150;
        const ProcedurePlan *steps = m_draft.steps();
        if (!steps)
            return;
        GuideSection section{.id = u"steps"_s,
                             .heading = GuideSections::tr("Steps (%1)").arg(steps->steps.size()),
                             .isFolded = m_draft.isUpgrade(),
                             .isJoined = true};
        for (std::size_t i = 0; i < std::min(steps->steps.size(), MostSteps + 1); ++i)
            section.rows.push_back(
                {.text = QString::number(i + 1) + u". "_s + guide_words::text(steps->steps[i].title)});
        shorten(section, MostSteps);
        add(std::move(section));
    }

    const GuideDraft &m_draft;
    PlanWording m_wording;
    PlanOutline m_outline = m_draft.outline(true);
    std::vector<GuideRow> m_checks = checkRows();
    std::vector<GuideSection> m_sections;
};

} // namespace

std::vector<GuideSection> plan(const GuideDraft &draft)
{
    return draft.state() && !draft.isChecking() ? PlanSections(draft).make() : std::vector<GuideSection>();
}

GuideSection tasks(const ProcedurePlan &steps, std::size_t step)
{
    const PlanOutline::Section due = dueTasks(steps, step, words::wording());
    return {.id = due.id, .heading = due.heading, .rows = outlineRows(due.lines)};
}

} // namespace rollcall::guide_sections
