// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The guide page before a procedure begins.
#include "guide/plan/TrialWording.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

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
    explicit PlanSections(const GuideDraft &draft) : m_draft(draft) {}

    std::vector<GuideSection> make()
    {
        if (m_draft.isAudit()) {
            addFailed();
            addChecks();
            return std::move(m_sections);
        }
        addCircumstances();
        if (m_draft.reason(PlanReason::Kind::NothingToDo))
            return std::move(m_sections);
        if (m_draft.plan())
            addPath();
        addBlockers();
        if (m_draft.prepared())
            add(candidates(m_draft));
        if (isFailureNews())
            addFailed();
        const bool isTried = m_draft.hasTrial() || m_draft.reason(PlanReason::Kind::TrialFailedBefore);
        if (isTried)
            addTrial();
        addFirstThings();
        add({.id = u"purpose"_s, .rows = outlineRows(m_outline.purpose)});
        add(found(m_draft));
        addSteps();
        addRestFold();
        if (!isTried)
            addTrial();
        addConditions();
        for (const PlanOutline::Section &each : m_outline.tasks)
            add({.id = each.id, .heading = each.heading, .rows = outlineRows(each.lines)});
        if (!isFailureNews())
            addFailed();
        addChecks();
        addAnswered();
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

    void addCircumstances()
    {
        GuideSection section{.id = u"circumstances"_s, .rows = outlineRows(m_outline.circumstances)};
        if (!m_outline.caveat.isEmpty())
            section.rows.insert(section.rows.begin(), {.mark = GuideMark::Warning, .text = m_outline.caveat});
        for (GuideRow &row : section.rows) {
            if (row.id == "plan.not_now"_L1) {
                section.heading = m_outline.verdict;
                section.alert = row.mark = GuideMark::Bad;
            } else if (row.id == "plan.half_done"_L1 && !m_draft.isFinishing()) {
                row.id = m_draft.reason(PlanReason::Kind::HalfDone)->values[u"to"_s];
                row.actions = {{u"finish"_s, m_draft.offerToFinish()}};
            }
        }
        add(std::move(section));
    }

    void addTrial()
    {
        const TrialResult *trial = m_draft.plan() && m_draft.plan()->trial ? &*m_draft.plan()->trial : nullptr;
        GuideSection section{
            .id = u"trial"_s, .heading = m_outline.trial.heading, .rows = outlineRows(m_outline.trial.lines)};
        if (trial)
            section.caption =
                GuideSections::tr("%1, on %2").arg(words::moment(trial->at), Wording::plain(trial->host, 40));
        section.actions = {
            m_draft.hasTrial() ? GuideRow::Action{u"forget"_s, GuideSections::tr("Forget…")}
                               : GuideRow::Action{u"result"_s, GuideSections::tr("Open Result…")},
        };
        add(std::move(section));
        if (!trial || trial->verdict() == TrialResult::Verdict::Failed)
            return;
        GuideSection table{.id = u"migrations"_s, .isJoined = true};
        // What has to be done first needs the room more.
        table.isFolded =
            !m_outline.circumstances.empty() || m_outline.first.lines.size() + m_outline.warnings.size() > 3;
        if (table.isFolded)
            table.heading = GuideSections::tr("The longest migrations");
        for (const TrialRow &row : trialRows(*trial, 3, words::wording()))
            table.rows.push_back(
                {.text = row.name,
                 .cells = {row.took, row.blocks},
                 .bar = GuideRow::Bar{row.seconds / std::max(trial->migrationSeconds(), 0.001), row.isBlocking}});
        if (!table.rows.empty())
            table.rows.insert(table.rows.begin(), {.details = {GuideSections::tr("Migration")},
                                                   .cells = {GuideSections::tr("Took"), GuideSections::tr("Blocks")},
                                                   .bar = GuideRow::Bar()});
        add(std::move(table));
        add({.id = u"limits"_s, .rows = {{.details = {trialLimits(words::wording())}}}, .isJoined = true});
    }

    void addFirstThings()
    {
        GuideSection section{.id = u"tasks"_s,
                             .heading = m_outline.first.lines.empty() ? QString() : m_outline.first.heading,
                             .rows = outlineRows(m_outline.first.lines, GuideMark::None)};
        for (GuideRow &row : section.rows)
            row.tick = m_draft.isDone(row.id);
        for (GuideRow &row : outlineRows(m_outline.warnings)) {
            if (row.id == "plan.installation_unread"_L1 && m_draft.lacksInstallation())
                row.actions = {{u"hosts"_s, GuideSections::tr("Check the hosts over ssh")}};
            section.rows.push_back(std::move(row));
        }
        for (const Check &check : m_outline.checks) {
            if (m_draft.plan() && check.isBlocking && check.result == Check::Result::Warn)
                section.rows.push_back({.mark = GuideMark::Warning, .text = shown(check.message)});
        }
        const std::vector<Check> &all = m_draft.checks();
        if (!m_draft.plan() && !all.empty())
            section.rows.push_back(
                {.mark = markOf(std::ranges::max(all, {}, &Check::result).result), .text = checkCounts()});
        add(std::move(section));
    }

    QString checkCounts() const
    {
        const std::vector<Check> &all = m_draft.checks();
        return GuideSections::tr("%1 of %n check(s) passed", nullptr, static_cast<int>(all.size()))
            .arg(std::ranges::count(all, Check::Result::Pass, &Check::result));
    }

    /// For an upgrade, this is the last line in sight.
    void addRestFold()
    {
        if (m_draft.plan())
            m_sections.push_back({.id = u"rest"_s,
                                  .heading = GuideSections::tr("Changes that may concern you, and all checks"),
                                  .isFolded = true,
                                  .isJoined = !m_sections.empty(),
                                  .foldsRest = true});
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
            if (!blocker.firstStage.isEmpty()) {
                row.id = blocker.firstStage;
                row.actions.push_back(
                    {u"upgrade-database"_s, GuideSections::tr("Plan the Upgrade to PostgreSQL %1 First").arg(row.id)});
            }
            section.rows.push_back(std::move(row));
        }
        if (section.rows.empty())
            return;
        section.heading =
            GuideSections::tr("%n thing(s) to fix before you start", nullptr, static_cast<int>(section.rows.size()));
        if (section.rows.size() > 1 || !m_draft.reason(PlanReason::Kind::TrialFailed))
            section.actions = {{u"check"_s, GuideSections::tr("Check Now")}};
        add(std::move(section));
    }

    void addPath()
    {
        const Plan &plan = *m_draft.plan();
        if (plan.path.empty() || (plan.path.size() == 1 && plan.path.front().version == plan.to))
            return;
        QStringList stages{plan.from ? plan.from->toString() : QString()};
        for (const PlanStage &stage : plan.path)
            stages << (stage.isExact() ? stage.toString()
                                       : GuideSections::tr("%1 (newest patch)").arg(stage.advised()));
        GuideRow row{
            .id = plan.path.front().toString(),
            .mark = GuideMark::Waiting,
            .text = stages.join(u" → "_s),
            .details = {GuideSections::tr("Path in %n stage(s)", nullptr, static_cast<int>(plan.path.size()))}};
        if (plan.path.front().isExact())
            row.actions.push_back({u"stage"_s, GuideSections::tr("Plan %1 first").arg(row.id),
                                   GuideSections::tr("Make the first stage the wanted version")});
        add({.id = u"path"_s, .rows = {row}});
    }

    static GuideRow questionRow(const PlanQuestion &question)
    {
        return {.id = question.condition,
                .text = question.text.isEmpty()
                            ? GuideSections::tr("Does this apply to your cluster: %1?").arg(shown(question.condition))
                            : shown(question.text)};
    }

    void addConditions()
    {
        GuideSection section{
            .id = u"conditions"_s,
            .heading = GuideSections::tr("Changes that matter only to some sites (%1)").arg(m_outline.questions.size()),
            .isFolded = true};
        for (const PlanQuestion &question : m_outline.questions) {
            GuideRow &row = section.rows.emplace_back(questionRow(question));
            row.details << shown(
                question.reasons.value(0, GuideSections::tr("It decides whether a point above applies.")));
            if (question.seen.contains(u"ownPlugins"_s))
                row.details << seenFor(question);
            row.answer = m_draft.answer(question.condition);
        }
        add(std::move(section));
    }

    void addAnswered()
    {
        GuideSection section{.id = u"answered"_s, .isFolded = true, .isJoined = true};
        for (const PlanQuestion &question : m_draft.conditions()) {
            if (question.relevance == Relevance::Asked)
                continue;
            const QString answer =
                question.relevance == Relevance::Applies ? GuideSections::tr("Yes") : GuideSections::tr("No");
            const QString seen = seenFor(question);
            section.rows.emplace_back(questionRow(question)).details
                << (seen.isEmpty() ? answer : QString(answer + u" · "_s + seen));
        }
        section.heading = GuideSections::tr("Answered from your cluster (%1)").arg(section.rows.size());
        add(std::move(section));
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

    /// Below what blocks or delays the plan, failed checks would mostly repeat it.
    bool isFailureNews() const
    {
        const bool isProblemSaid =
            m_draft.reason(PlanReason::Kind::NotNow) || m_draft.reason(PlanReason::Kind::HalfDone);
        return m_outline.blockers.empty() && std::ranges::any_of(m_outline.checks, [isProblemSaid](const Check &check) {
                   return check.result == Check::Result::Fail && !(isProblemSaid && check.id == "nodes.findings"_L1);
               });
    }

    void addFailed()
    {
        const bool isFirst = m_draft.isAudit() || isFailureNews();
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
        constexpr std::size_t Most = 6; // answered ones make room for the next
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
        if (const ProcedurePlan *steps = m_draft.steps()) {
            add(outlook(*steps, *m_draft.state(),
                        !m_outline.answers.empty() && m_outline.answers.front().tone == PlanOutline::Tone::Good));
            add(stepsFrom(*steps, 0, GuideSections::tr("All steps and commands (%1)").arg(steps->steps.size())));
        }
    }

    const GuideDraft &m_draft;
    PlanOutline m_outline = m_draft.outline(true);
    std::vector<GuideRow> m_checks = checkRows();
    std::vector<GuideSection> m_sections;
};

} // namespace

std::vector<GuideSection> plan(const GuideDraft &draft)
{
    if (draft.prepared() && draft.prepared()->cleanUp)
        return kept(draft);
    return draft.state() && !draft.isChecking() ? PlanSections(draft).make() : std::vector<GuideSection>();
}

std::vector<GuideRow> outlineRows(const std::vector<PlanOutline::Line> &lines, GuideMark ofTasks)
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

GuideSection tasks(const ProcedurePlan &steps, std::size_t step)
{
    const PlanOutline::Section due = dueTasks(steps, step, words::wording());
    return {.id = due.id, .heading = due.heading, .rows = outlineRows(due.lines)};
}

} // namespace rollcall::guide_sections
