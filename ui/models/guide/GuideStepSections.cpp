// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The guide page during a procedure and after it.
#include "guide/rollout/HostLock.h"
#include "guide/rollout/MigrationProgress.h"
#include "guide/rollout/ReportOutline.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/Standing.h"
#include "guide/rollout/StepAdvice.h"
#include "guide/soak/Comparison.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"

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

class StepSections
{
public:
    StepSections(const Rollout &rollout, TimePoint now, bool isRunnable)
        : m_rollout(rollout), m_state(rollout.state()), m_step(*m_state.current()), m_isRunnable(isRunnable), m_now(now)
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
             .caption = guide_words::text(elapsedText(m_state, utc()))});
        if (m_state.changedAt == m_state.step)
            add({.id = u"changed"_s,
                 .rows = {{.mark = GuideMark::Warning, .text = guide_words::text(changedStepsNotice())}}});
        if (const GuideText schema = schemaNotice(*m_state.plan); !schema.isEmpty() && m_state.step == 0) {
            GuideRow row{.text = guide_words::text(schema)};
            std::ranges::transform(lossNotices(*m_state.plan), std::back_inserter(row.details), guide_words::text);
            add({.id = u"schema"_s, .rows = {row}});
        }
        add(advice(u"outage"_s, GuideMark::Bad, outageOf(m_rollout)));
        add(advice(u"hazard"_s, GuideMark::Bad, hazardOf(m_rollout)));
        add(advice(u"migration"_s, GuideMark::Waiting, migrationOf(m_rollout)));
        add(advice(u"stall"_s, GuideMark::Warning, stallOf(m_rollout, utc(), words::wording())));
        add(advice(u"errors"_s, GuideMark::Warning, newErrorsOf(m_rollout)));
        if (m_rollout.unsafeGates().empty()) {
            const GuideSection script = commands();
            add(effect(script.isFolded));
            add(script);
        }
        add(soak());
        add(tasks(*m_state.plan, m_state.step));
        add(back());
        add(question());
        if (!m_step.source.isEmpty())
            add({.id = u"source"_s,
                 .rows = {{.details = {GuideSections::tr("See %1").arg(Wording::plain(m_step.source, 400))}}}});
        GuideSection unmet{.id = u"unmet"_s, .heading = GuideSections::tr("Waiting for"), .isCondition = true};
        GuideSection met{.id = u"met"_s, .isFolded = true, .isCondition = true};
        const GateStatus *asked = m_rollout.question();
        for (const GateStatus &each : m_rollout.gates()) {
            // Questions come one at a time, in their own section.
            const bool isQuestion = each.gate.kind == GateKind::Confirmed || each.gate.kind == GateKind::Proved;
            const bool isOpen = m_rollout.awaits(each) || (each.gate.kind == GateKind::NoWorse && m_rollout.trial());
            if (each.passes() ? !each.override : isOpen && !isQuestion) {
                GuideRow row = rowFor(each);
                if (asked && asked->gate.id == each.gate.id && each.result.isDoubtful) // the question has them
                    row.details.clear();
                (each.passes() && row.mark != GuideMark::Waiting ? met : unmet).rows.push_back(std::move(row));
            }
        }
        met.heading = GuideSections::tr("Conditions that are met (%1)").arg(met.rows.size());
        add(std::move(unmet));
        add(std::move(met));
        return sections;
    }

private:
    QDateTime utc() const
    {
        const ClusterStatePtr &seen = m_rollout.cluster();
        return seen ? seen->utc.addMSecs(std::chrono::duration_cast<Milliseconds>(m_now - seen->at).count())
                    : QDateTime();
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
        return {.id = u"question"_s, .rows = {row}};
    }

    /// In place of a script that is folded away, a sentence for each of its parts.
    GuideSection effect(bool isScriptFolded) const
    {
        GuideRow row;
        for (const ProcedureCommand &command : isScriptFolded ? m_step.commands : std::vector<ProcedureCommand>())
            row.details << guide_words::text(command.title);
        row.details.removeAll(QString());
        row.details.removeDuplicates();
        if (m_rollout.cluster())
            row.code = diffOf(m_step, *m_state.plan, *m_rollout.cluster()).join(u'\n');
        return row == GuideRow() ? GuideSection() : GuideSection{.id = u"effect"_s, .rows = {row}};
    }

    GuideSection commands() const
    {
        if (m_step.commands.empty() && m_step.request.isEmpty())
            return {};
        GuideRow row{.id = m_step.id,
                     .commands = m_step.commands,
                     .message = m_step.request.isEmpty() ? QString() : guide_words::text(m_step.request)};
        GuideSection section{.id = u"commands"_s, .rows = {row}};
        const bool isLong = std::ranges::any_of(m_step.commands, [](const ProcedureCommand &each) {
            return !each.title.isEmpty() && each.run.size() > 120;
        });
        if (isLong && (m_isRunnable || m_state.plan->kind().isOfSettings())) {
            section.heading = GuideSections::tr("Commands");
            section.isFolded = true;
        }
        if (!m_step.expected.isEmpty())
            section.rows.push_back(
                {.details = {GuideSections::tr("Expected: %1").arg(guide_words::text(m_step.expected))}});
        return section;
    }

    GuideRow rowFor(const GateStatus &status) const
    {
        const GateResult &result = status.result;
        GuideRow row{.id = status.gate.id, .mark = markOf(result), .text = guide_words::gate(status.gate)};
        if (status.gate.kind == GateKind::NoWorse && !result.isProven) {
            const bool isOpen = m_rollout.trial() && m_rollout.trial()->needsTime();
            row.mark = isOpen || (!result.holds() && !result.isForPerson) ? GuideMark::Waiting : GuideMark::Unknown;
            row.details = {isOpen ? GuideSections::tr("Something may be worse. Finding out takes up to three minutes.")
                                  : guide_words::text(result.evidence)};
            return row;
        }
        const bool isOwnGoal = !status.isEntry && m_state.stepWith(status.gate.id) == &m_step;
        if (!isOwnGoal && result.verdict == Verdict::NotYet)
            row.mark = GuideMark::Bad;
        QStringList parts{guide_words::text(result.evidence)};
        if (result.holds())
            parts.prepend(result.isProven ? GuideSections::tr("Proven") : GuideSections::tr("Not proven"));
        if (result.holds() && result.at)
            parts << GuideSections::tr("seen %1 ago")
                         .arg(words::age(std::chrono::duration_cast<Milliseconds>(m_now - *result.at)));
        parts.removeAll(QString());
        row.details << parts.join(u" · "_s);
        return row;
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
        section.rows.push_back({.text = guide_words::text(m_step.back.text), .commands = m_step.back.commands});
        if (!m_step.back.lost.isEmpty())
            section.rows.push_back({.mark = GuideMark::Warning,
                                    .text = GuideSections::tr("What undoing does not bring back"),
                                    .details = {guide_words::text(m_step.back.lost)}});
        return section;
    }

    const Rollout &m_rollout;
    const RolloutState &m_state;
    const ProcedureStep &m_step;
    bool m_isRunnable;
    TimePoint m_now;
};

ReportOutline::Options outlineOptions(const Rollout &rollout, const QDateTime &utc)
{
    return {utc, words::wording(), &rollout, [](const QDateTime &time) { return words::moment(time); }};
}

GuideSection sectionOf(const ReportOutline::Section &outlined)
{
    GuideSection section{.id = outlined.id,
                         .heading = outlined.heading,
                         .rows = outlineRows({outlined.lines.begin(), outlined.lines.end()}),
                         .isFolded = outlined.id == "confirmed"_L1 ||
                                     (outlined.id == "inconclusive"_L1 && outlined.lines.size() > 3),
                         .isCondition = outlined.id == "overrides"_L1};
    for (std::size_t i = 0; i < outlined.lines.size(); ++i)
        std::ranges::copy(outlined.lines[i].commands, std::back_inserter(section.rows[i].commands));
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

std::vector<GuideSection> step(const Rollout &rollout, TimePoint now, bool isRunnable)
{
    if (!rollout.state().current())
        return {};
    std::vector<GuideSection> sections = StepSections(rollout, now, isRunnable).make();
    addComparison(sections, rollout);
    if (!rollout.state().overrides.empty())
        sections.push_back(sectionOf(overridesOf(rollout.state(), outlineOptions(rollout, {}))));
    return sections;
}

GuideReport report(const Rollout &rollout, const QDateTime &utc, bool isRehearsal)
{
    static constexpr std::array Marks{GuideMark::Good,    GuideMark::Unknown, GuideMark::Warning, GuideMark::Bad,
                                      GuideMark::Waiting, GuideMark::Warning, GuideMark::Warning};
    const RolloutState &state = rollout.state();
    ReportOutline::Options options = outlineOptions(rollout, utc);
    options.isRehearsal = isRehearsal;
    const ReportOutline outline = outlineOf(state, options);
    GuideReport report{
        {Marks.at(static_cast<std::size_t>(outline.verdict)), outline.headline,
         guide_words::text(state.plan->title) + u" · "_s +
             GuideSections::tr("%1 to %2").arg(words::moment(state.startedAt), words::moment(state.endedAt))}};
    std::ranges::transform(outline.sections, std::back_inserter(report.sections), sectionOf);
    offerNextPlugin(report.sections.front(), state);
    if (const std::optional<DumpOffer> offer = dumpOfferOf(state))
        report.sections.insert(report.sections.begin() + 1,
                               {.id = u"dump"_s,
                                .rows = {{.id = offer->path,
                                          .text = guide_words::text(offer->text),
                                          .details = {Wording::plain(offer->path, 300)},
                                          .actions = {{u"restore"_s, GuideSections::tr("Plan the Restore")}}}}});
    if (state.phase == RolloutPhase::Completed && state.plan->kind().isUpgrade() &&
        !hostLock::hostsOf(state).isEmpty() && state.plan->step(PlanTrait::BacksUp))
        report.sections.push_back(
            {.id = u"kept"_s,
             .rows = {{.text = GuideSections::tr("What a rollback needs stays on the hosts."),
                       .details = {GuideSections::tr("Keep it for as long as you may want to go back.")},
                       .actions = {{u"clean-up"_s, GuideSections::tr("Clean Up…"), {}, true}}}}});
    report.sections.push_back(course(state));
    // The figures say what users experienced, unless something went wrong.
    const bool wentWell = state.phase == RolloutPhase::Completed && !state.plan->isRollback() &&
                          state.impact.requests > 0 && state.impact.incidents.isEmpty();
    const auto isNotable = [wentWell](const GuideSection &each) {
        return each.id == "experience"_L1 ? !wentWell
                                          : !QStringList{u"absences"_s, u"confirmed"_s, u"course"_s}.contains(each.id);
    };
    report.sections.insert(
        std::stable_partition(report.sections.begin(), report.sections.end(), isNotable),
        {.id = u"rest"_s, .heading = GuideSections::tr("Steps and checks"), .isFolded = true, .foldsRest = true});
    report.figures.id = u"figures"_s;
    for (const ReportOutline::Figure &figure : outline.figures)
        report.figures.rows.push_back({.text = figure.value, .details = {figure.caption}, .isLarge = true});
    report.text = outline.summary;
    return report;
}

} // namespace rollcall::guide_sections
