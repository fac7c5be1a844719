// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The guide page during a procedure and after it.
#include "guide/rollout/MigrationProgress.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/StepAdvice.h"
#include "guide/soak/Trial.h"
#include "ui/models/GuideSections.h"
#include "ui/models/GuideWords.h"
#include "ui/models/Words.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>

namespace rollcall::guide_sections {

using namespace Qt::StringLiterals;
using Verdict = GateResult::Verdict;

namespace {

struct GuideSections
{
    Q_DECLARE_TR_FUNCTIONS(GuideSections)
};

GuideMark markOf(const GateResult &result)
{
    switch (result.verdict) {
    case Verdict::Holds:
        return GuideMark::Good;
    case Verdict::NotYet:
        return GuideMark::Waiting;
    case Verdict::Unknown:
        return GuideMark::Unknown;
    }
    return GuideMark::Unknown;
}

QString wordFor(const GateResult &result, const Statement *statement)
{
    switch (result.verdict) {
    case Verdict::Holds:
        if (result.isProven)
            return GuideSections::tr("Proven");
        if (result.evidence.values.contains(u"person")) // the evidence says who confirmed it
            return GuideSections::tr("Not proven");
        return statement ? GuideSections::tr("Confirmed by %1, not proven").arg(Wording::plain(statement->by, 80))
                         : GuideSections::tr("Confirmed, not proven");
    case Verdict::NotYet:
        return GuideSections::tr("Not yet");
    case Verdict::Unknown:
        return GuideSections::tr("Unknown");
    }
    return {};
}

QString overrideLine(const GateOverride &override)
{
    return GuideSections::tr("Overridden by %1 at %2: %3")
        .arg(Wording::plain(override.by, 80), words::moment(override.utc), Wording::plain(override.reason, 1000));
}

GuideRow undoRow(const ProcedureStep &step)
{
    return {.text = guide_words::text(step.back.text), .commands = step.back.commands};
}

class StepSections
{
public:
    StepSections(const Rollout &rollout, std::size_t index, TimePoint now)
        : m_rollout(rollout),
          m_state(rollout.state()),
          m_step(m_state.plan->steps[index]),
          m_isCurrent(m_state.current() == &m_step),
          m_isEntering(m_isCurrent && m_state.phase == RolloutPhase::Entering),
          m_now(now)
    {}

    std::vector<GuideSection> make()
    {
        std::vector<GuideSection> sections;
        const auto add = [&sections](GuideSection section) {
            if (!section.rows.empty())
                sections.push_back(std::move(section));
        };
        add({.id = u"why"_s,
             .heading = guide_words::text(m_step.title),
             .rows = {{.text = guide_words::text(m_step.why)}},
             .caption = m_isCurrent ? guide_words::text(elapsedText(m_state, utc())) : QString()});
        if (m_isCurrent && m_state.changedAt == m_state.step)
            add({.id = u"changed"_s,
                 .rows = {{.mark = GuideMark::Warning, .text = guide_words::text(changedStepsNotice())}}});
        if (const GuideText schema = schemaNotice(*m_state.plan);
            !schema.isEmpty() && &m_step == m_state.plan->steps.data()) {
            GuideRow row{.text = guide_words::text(schema)};
            std::ranges::transform(lossNotices(*m_state.plan), std::back_inserter(row.details), guide_words::text);
            add({.id = u"schema"_s, .rows = {row}});
        }
        if (m_isCurrent) {
            add(advice(u"outage"_s, GuideMark::Bad, outageOf(m_rollout)));
            add(advice(u"hazard"_s, GuideMark::Bad, hazardOf(m_rollout)));
            add(advice(u"migration"_s, GuideMark::Waiting, migrationOf(m_rollout)));
            add(advice(u"stall"_s, GuideMark::Warning, stallOf(m_rollout, utc(), words::wording())));
            add(advice(u"errors"_s, GuideMark::Warning, newErrorsOf(m_rollout)));
        }
        if (!m_isCurrent || m_rollout.unsafeGates().empty())
            add(commands());
        if (m_isCurrent)
            add(soak());
        add(tasks(*m_state.plan, static_cast<std::size_t>(&m_step - m_state.plan->steps.data())));
        add(back());
        if (m_isCurrent)
            add(question());
        if (!m_step.source.isEmpty())
            add({.id = u"source"_s,
                 .rows = {{.details = {GuideSections::tr("See %1").arg(Wording::plain(m_step.source, 400))}}}});
        add({.id = u"exit"_s,
             .heading = GuideSections::tr("Done when"),
             .rows = gates(m_step.exit, false),
             .isCondition = true});
        std::vector<GuideRow> safe = gates(m_step.entry, true);
        GuideSection evidence = takeEvidence(safe);
        add({.id = u"entry"_s,
             .heading = GuideSections::tr("Safe while"),
             .rows = std::move(safe),
             .isCondition = true});
        add(std::move(evidence));
        add({.id = u"lasting"_s,
             .heading = GuideSections::tr("Conditions from earlier steps that no longer hold"),
             .rows = m_isCurrent ? gates(broken(), true) : std::vector<GuideRow>(),
             .isCondition = true});
        return sections;
    }

private:
    QDateTime utc() const
    {
        const ClusterStatePtr &seen = m_rollout.cluster();
        return seen ? seen->utc.addMSecs(std::chrono::duration_cast<Milliseconds>(m_now - seen->at).count())
                    : QDateTime();
    }

    /// Folds away the details of what is proven, so that any other condition stands out.
    GuideSection takeEvidence(std::vector<GuideRow> &rows) const
    {
        GuideSection section{.id = u"evidence"_s,
                             .heading = GuideSections::tr("How this was proven"),
                             .isFolded = true,
                             .isCondition = true};
        for (const Gate &gate : m_step.entry) {
            const auto row = std::ranges::find(rows, gate.id, &GuideRow::id);
            const std::optional<GateResult> result = resultOf(gate);
            if (row != rows.end() && row->mark == GuideMark::Good && result && result->isProven)
                section.rows.push_back({.details = std::exchange(row->details, {})});
        }
        return section;
    }

    static GuideSection advice(const QString &id, GuideMark mark, const std::optional<StepAdvice> &advice)
    {
        if (!advice)
            return {};
        QStringList sentences;
        for (const GuideText &detail : advice->details)
            sentences << guide_words::text(detail);
        GuideSection section{.id = id,
                             .heading = guide_words::text(advice->headline),
                             .rows = {{.mark = mark, .text = sentences.join(u' '), .commands = advice->commands}},
                             .alert = mark};
        // Each step of a remedy may depend on the last one's output, so they are not chained.
        if (id == "stall"_L1 && !advice->commands.empty() && !advice->commands.front().title.isEmpty()) {
            for (const ProcedureCommand &command : std::exchange(section.rows.front().commands, {}))
                section.rows.push_back({.commands = {command}});
        }
        return section;
    }

    GuideSection question() const
    {
        const GateStatus *asked = m_rollout.question();
        if (!asked)
            return {};
        const Gate &gate = asked->gate;
        GuideRow row{.id = gate.id,
                     .mark = GuideMark::Unknown,
                     .text = gate.question.isEmpty() ? guide_words::gate(gate) : guide_words::text(gate.question)};
        if (asked->result.isDoubtful) {
            row.mark = GuideMark::Warning;
            row.details << guide_words::text(asked->result.evidence);
        }
        if (gate.takesOutput())
            row.field = GuideSections::tr("Paste the output here");
        if (m_rollout.isRejected(gate.id)) {
            row.mark = GuideMark::Bad;
            row.text = guide_words::text(asked->result.evidence);
            row.details << GuideSections::tr("This needs new output, or an override.");
        }
        const bool isHeld = asksWhetherFixed(m_rollout);
        if (isHeld)
            row.actions = {{u"fixed"_s, GuideSections::tr("The cause is fixed")}};
        return {.id = u"question"_s, .heading = GuideSections::tr("Question"), .rows = {row}, .isCondition = !isHeld};
    }

    GuideSection commands() const
    {
        if (m_step.commands.empty() && m_step.request.isEmpty())
            return {};
        GuideRow row{.id = m_step.id,
                     .commands = m_step.commands,
                     .message = m_step.request.isEmpty() ? QString() : guide_words::text(m_step.request)};
        GuideSection section{.id = u"commands"_s, .rows = {row}};
        if (!m_step.expected.isEmpty())
            section.rows.push_back(
                {.details = {GuideSections::tr("Expected: %1").arg(guide_words::text(m_step.expected))}});
        return section;
    }

    std::vector<GuideRow> gates(const std::vector<Gate> &gates, bool isEntry) const
    {
        std::vector<GuideRow> rows;
        rows.reserve(gates.size());
        for (const Gate &gate : gates) {
            // Questions come one at a time, in their own section.
            const bool isQuestion = gate.kind == GateKind::Confirmed || gate.kind == GateKind::Proved;
            if (!m_isCurrent || !isQuestion || m_state.isPassed(gate))
                rows.push_back(rowFor(gate, isEntry));
        }
        return rows;
    }

    /// Gates of earlier steps that keep this one from going on.
    std::vector<Gate> broken() const
    {
        std::vector<Gate> others;
        for (const GateStatus &each : m_rollout.gates()) {
            const auto isIt = [&each](const Gate &own) { return own.id == each.gate.id; };
            if (std::none_of(m_step.entry.begin(), m_step.entry.end(), isIt) &&
                std::none_of(m_step.exit.begin(), m_step.exit.end(), isIt))
                others.push_back(each.gate);
        }
        return others;
    }

    /// As judged now for the current step, else as remembered. Absent: not judged yet.
    std::optional<GateResult> resultOf(const Gate &gate) const
    {
        for (const GateStatus &each : m_rollout.gates()) {
            if (m_isCurrent && each.gate.id == gate.id)
                return each.result;
        }
        const auto memory = m_state.gates.find(gate.id);
        if (memory == m_state.gates.end())
            return std::nullopt;
        return GateResult{.verdict = memory->second.verdict,
                          .evidence = memory->second.evidence,
                          .isProven = memory->second.isProven};
    }

    GuideRow rowFor(const Gate &gate, bool isEntry) const
    {
        GuideRow row{.id = gate.id, .text = guide_words::gate(gate)};
        const auto override = std::find_if(m_state.overrides.begin(), m_state.overrides.end(),
                                           [&gate](const GateOverride &each) { return each.gate == gate.id; });
        const std::optional<GateResult> result = resultOf(gate);
        const bool isAwaited = m_isCurrent && isEntry == m_isEntering;
        if (!result || (m_isCurrent && !isAwaited && m_isEntering)) {
            row.mark = GuideMark::None;
            return row;
        }
        const auto statement = m_state.statements.find(gate.id);
        row.mark = isEntry && result->verdict == Verdict::NotYet ? GuideMark::Bad : markOf(*result);
        row.details << describe(*result, statement == m_state.statements.end() ? nullptr : &statement->second);
        if (gate.kind == GateKind::NoWorse && result->holds() && !result->isProven) {
            const bool isOpen = m_isCurrent && m_rollout.trial() && m_rollout.trial()->needsTime();
            row.mark = isOpen ? GuideMark::Waiting : GuideMark::Unknown;
            row.details = {isOpen ? GuideSections::tr("Something may be worse. Finding out takes up to three minutes.")
                                  : guide_words::text(result->evidence)};
        }
        if (override != m_state.overrides.end()) {
            row.mark = GuideMark::Warning;
            row.details << overrideLine(*override);
        }

        return row;
    }

    QString describe(const GateResult &result, const Statement *statement) const
    {
        QStringList parts{wordFor(result, statement)};
        if (!result.evidence.isEmpty())
            parts << guide_words::text(result.evidence);
        if (result.at)
            parts << GuideSections::tr("seen %1 ago")
                         .arg(words::age(std::chrono::duration_cast<Milliseconds>(m_now - *result.at)));
        return parts.join(u" · "_s);
    }

    GuideSection soak() const
    {
        GuideSection section{.id = u"soak"_s};
        const std::optional<Milliseconds> left = m_rollout.soakLeft();
        if (left >= std::chrono::seconds(1))
            section.rows.push_back({.mark = GuideMark::Waiting,
                                    .text = GuideSections::tr("Soak time: %1 left").arg(words::age(*left)),
                                    .details = {GuideSections::tr("Any critical finding starts it again.")}});
        return section;
    }

    GuideSection back() const
    {
        GuideSection section{.id = u"back"_s, .heading = GuideSections::tr("How to undo this step"), .isFolded = true};
        if (m_step.back.text.isEmpty())
            return section;
        section.rows.push_back(undoRow(m_step));
        if (!m_step.back.lost.isEmpty())
            section.rows.push_back({.mark = GuideMark::Warning,
                                    .text = GuideSections::tr("What undoing does not bring back"),
                                    .details = {guide_words::text(m_step.back.lost)}});
        return section;
    }

    const Rollout &m_rollout;
    const RolloutState &m_state;
    const ProcedureStep &m_step;
    bool m_isCurrent;
    bool m_isEntering;
    TimePoint m_now;
};

/// To be visible to the end, whichever step is shown.
GuideSection overrides(const RolloutState &state)
{
    GuideSection section{.id = u"overrides"_s, .isCondition = true};
    for (const GateOverride &each : state.overrides) {
        const Gate *gate = state.plan->gate(each.gate);
        section.rows.push_back({.mark = GuideMark::Warning,
                                .text = gate ? guide_words::gate(*gate) : Wording::plain(each.gate),
                                .details = {overrideLine(each)}});
    }
    section.heading = GuideSections::tr("Overridden (%1)").arg(section.rows.size());
    return section;
}

GuideSection onlyConfirmed(const RolloutState &state)
{
    GuideSection section{.id = u"confirmed"_s, .isFolded = true};
    for (const auto &[id, memory] : state.gates) {
        const Gate *gate = state.plan->gate(id);
        const auto statement = state.statements.find(id);
        if (!gate || memory.verdict != Verdict::Holds || memory.isProven || statement == state.statements.end())
            continue;
        section.rows.push_back(
            {.mark = GuideMark::Good,
             .text = guide_words::gate(*gate),
             .details = {GuideSections::tr("By %1 at %2")
                             .arg(Wording::plain(statement->second.by, 80), words::moment(statement->second.utc))}});
    }
    section.heading = GuideSections::tr("Confirmed by people, not proven (%1)").arg(section.rows.size());
    return section;
}

GuideSection inconclusive(const RolloutState &state)
{
    GuideSection section{.id = u"inconclusive"_s};
    for (const Gate *gate : inconclusiveOf(state))
        section.rows.push_back({.mark = GuideMark::Unknown,
                                .text = guide_words::gate(*gate),
                                .details = {guide_words::text(state.gates.at(gate->id).evidence)}});
    section.heading = GuideSections::tr("Inconclusive comparisons (%1)").arg(section.rows.size());
    section.isFolded = section.rows.size() > 3;
    return section;
}

GuideSection absences(const RolloutState &state, const QDateTime &utc)
{
    GuideSection section{.id = u"absences"_s, .heading = GuideSections::tr("How long each node was away")};
    for (const NodeAbsence &each : absencesOf(state, utc)) {
        const QString out = words::wording().duration(each.outOfProxy);
        const QString down = words::wording().duration(each.down);
        section.rows.push_back(
            {.mark = each.isOver ? GuideMark::Good : GuideMark::Warning,
             .text = each.isOver ? GuideSections::tr("%1: out of the proxy for %2, stopped for %3")
                                       .arg(Wording::plain(each.node, 64), out, down)
                                 : GuideSections::tr("%1: still away. Out of the proxy for %2 so far, stopped for %3")
                                       .arg(Wording::plain(each.node, 64), out, down)});
    }
    return section;
}

GuideSection course(const RolloutState &state)
{
    GuideSection section{.id = u"course"_s, .heading = GuideSections::tr("Steps"), .isFolded = true};
    for (std::size_t i = 0; i < state.plan->steps.size(); ++i) {
        const RolloutState::StepTimes &times = state.times[i];
        if (!times.enteredAt.isValid())
            break;
        const bool isDone = times.doneAt.isValid();
        section.rows.push_back(
            {.mark = isDone ? GuideMark::Good : GuideMark::Warning,
             .text = QString::number(i + 1) + u". "_s + guide_words::text(state.plan->steps[i].title),
             .details = {
                 isDone ? GuideSections::tr("%1 to %2").arg(words::moment(times.enteredAt), words::moment(times.doneAt))
                        : GuideSections::tr("Not finished")}});
    }
    return section;
}

} // namespace

GuideSection interrupted(const GuideSessions::Interrupted &interrupted)
{
    const ProcedurePlan &plan = *interrupted.plan;
    GuideRow row{.id = interrupted.journal,
                 .mark = GuideMark::Warning,
                 .text = GuideSections::tr("“%1” was interrupted.").arg(guide_words::text(plan.title)),
                 .details = {GuideSections::tr("%1: %2").arg(guide_words::position(interrupted.step, plan.steps.size()),
                                                             interrupted.step < plan.steps.size()
                                                                 ? guide_words::text(plan.steps[interrupted.step].title)
                                                                 : GuideSections::tr("all steps are done")),
                             GuideSections::tr("Started: %1").arg(words::moment(interrupted.startedAt))},
                 .actions = {{u"continue"_s, GuideSections::tr("Continue"),
                              GuideSections::tr("Continues where it stopped; nothing that was proven is lost")},
                             {u"aside"_s, GuideSections::tr("Set aside"),
                              GuideSections::tr("No longer offers it; the journal is kept")}}};
    return {.id = u"interrupted"_s, .rows = {row}, .alert = GuideMark::Warning};
}

std::vector<GuideSection> step(const Rollout &rollout, std::size_t step, TimePoint now)
{
    std::vector<GuideSection> sections = StepSections(rollout, step, now).make();
    if (step == rollout.state().step && rollout.state().current())
        addComparison(sections, rollout);
    if (!rollout.state().overrides.empty())
        sections.push_back(overrides(rollout.state()));
    return sections;
}

std::vector<GuideRow> undo(const Rollout &rollout)
{
    std::vector<GuideRow> rows;
    for (const ProcedureStep *step : rollout.remainingUndo())
        rows.push_back(undoRow(*step));
    return rows;
}

GuideSection losses(const Rollout &rollout)
{
    GuideSection section{.id = u"losses"_s, .heading = GuideSections::tr("What undoing does not bring back")};
    for (const GuideText &loss : lossesOf(rollout.state(), rollout.cluster()))
        section.rows.push_back({.mark = GuideMark::Warning, .text = guide_words::text(loss)});
    return section;
}

std::vector<GuideSection> report(const Rollout &rollout, const QDateTime &utc)
{
    const RolloutState &state = rollout.state();
    std::vector<GuideSection> sections{{.id = u"experience"_s, .heading = GuideSections::tr("What users experienced")}};
    for (const GuideText &line : experienceOf(state))
        sections.front().rows.push_back({.text = guide_words::text(line)});
    if (GuideSection due = tasks(*state.plan, state.plan->steps.size());
        state.phase == RolloutPhase::Completed && !due.rows.empty())
        sections.push_back(std::move(due));
    if (state.phase == RolloutPhase::Aborted && state.plan->request.undo.isEmpty()) {
        sections.push_back({.id = u"undo"_s,
                            .heading = GuideSections::tr("Still to be undone, in this order"),
                            .rows = undo(rollout)});
        if (sections.back().rows.empty())
            sections.back().rows.push_back({.mark = GuideMark::Good, .text = GuideSections::tr("Nothing.")});
        if (GuideSection lost = losses(rollout); !lost.rows.empty())
            sections.push_back(std::move(lost));
    }
    for (GuideSection &section :
         std::array{overrides(state), absences(state, utc), inconclusive(state), onlyConfirmed(state), course(state)}) {
        if (!section.rows.empty())
            sections.push_back(std::move(section));
    }
    return sections;
}

} // namespace rollcall::guide_sections
