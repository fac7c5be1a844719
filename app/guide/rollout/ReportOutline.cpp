// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "guide/rollout/ReportOutline.h"

#include "document/ReportWriter.h"
#include "guide/gates/GateWording.h"
#include "guide/rollout/PluginTest.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/RunProofs.h"
#include "guide/soak/Hold.h"
#include "health/model/EvidenceJson.h"
#include "health/wording/Phrases.h"

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

class EndOutliner
{
public:
    using Section = ReportOutline::Section;
    using Tone = PlanOutline::Tone;

    EndOutliner(const RolloutState &state, const ReportOutline::Options &options)
        : m_state(state), m_options(options), m_language(options.wording.language()), m_phrases(m_language, nullptr)
    {}

    ReportOutline outline() const
    {
        ReportOutline outline;
        std::vector<Section> &all = outline.sections;
        all = {pluginTest(),
               listed(u"experience"_s, QT_TRANSLATE_NOOP("Wording", "What users experienced"), experienceOf(m_state))};
        if (m_state.phase == RolloutPhase::Completed)
            all.push_back(due());
        if (m_options.current && m_state.phase == RolloutPhase::Aborted)
            std::ranges::move(undoingOf(*m_options.current, m_options.wording), std::back_inserter(all));
        all.insert(all.end(),
                   {overrides(), absences(),
                    listed(u"results"_s, QT_TRANSLATE_NOOP("Wording", "What was compared"), provenResults(m_state)),
                    unchecked(), inconclusive(), onlyConfirmed()});
        std::erase_if(all, [](const Section &each) { return each.lines.empty(); });
        std::tie(outline.verdict, outline.headline) = verdict();
        outline.figures = figures();
        outline.summary = summaryOf(outline);
        return outline;
    }

    Section overrides() const
    {
        Section section{u"overrides"_s,
                        counted(QT_TRANSLATE_NOOP("Wording", "Overridden ({count})"), m_state.overrides.size())};
        for (const GateOverride &each : m_state.overrides) {
            const Gate *gate = m_state.plan->gate(each.gate);
            const QString detail = m_phrases.say({QT_TRANSLATE_NOOP("Wording", "Overridden by {who} at {time}: {why}")},
                                                 {{"who", Wording::plain(each.by, 80)},
                                                  {"time", time(each.utc)},
                                                  {"why", Wording::plain(each.reason, 1000)}});
            section.lines.push_back(
                {{gate ? conditionText(*gate, m_language) : Wording::plain(each.gate), {detail}, Tone::Warning},
                 u"overridden: %1: %2"_s.arg(each.gate, each.reason)});
        }
        return section;
    }

private:
    QString time(const QDateTime &utc) const
    {
        return m_options.time ? m_options.time(utc) : QString(reportTime(utc) + u" UTC"_s);
    }
    QString counted(const char *text, std::size_t count) const
    {
        return m_phrases.say({text}, {{"count", QString::number(count)}});
    }
    Section listed(const QString &id, const char *heading, const std::vector<GuideText> &texts) const
    {
        Section section{id, m_phrases.text({heading})};
        for (const GuideText &each : texts)
            section.lines.push_back({{each.in(m_language)}});
        return section;
    }

    std::pair<ReportOutline::Verdict, QString> verdict() const
    {
        using enum ReportOutline::Verdict;
        const auto say = [this](const char *text) {
            return m_phrases.say({text},
                                 {{"time", time(m_state.endedAt)}, {"why", Wording::plain(m_state.abortReason, 400)}});
        };
        if (!m_state.isOver())
            return {Unfinished, say(QT_TRANSLATE_NOOP("Wording", "Not complete yet."))};
        if (m_state.phase == RolloutPhase::Aborted)
            return {Aborted,
                    say(m_state.abortReason.isEmpty() ? QT_TRANSLATE_NOOP("Wording", "Aborted at {time}.")
                                                      : QT_TRANSLATE_NOOP("Wording", "Aborted at {time}: {why}"))};
        const ProcedurePlan &plan = *m_state.plan;
        if (m_test && !plan.isRollback() && m_state.overrides.empty())
            return {m_test->outcome == PluginCalls::Outcome::Released ? Held : Unproven,
                    m_test->headline().in(m_language)};
        QStringList sentences{
            plan.isRollback() ? say(QT_TRANSLATE_NOOP("Wording", "Rolled back at {time}."))
            : plan.kind().isUpgrade()
                ? m_phrases.say({QT_TRANSLATE_NOOP("Wording", "Upgraded from {from} to {to}.")},
                                {{"from", Wording::plain(plan.from)}, {"to", Wording::plain(plan.to)}})
                : say(QT_TRANSLATE_NOOP("Wording", "Complete at {time}."))};
        // It names a reason only if the guide saw one. People also roll back for reasons of their own.
        const EvidencePtr hold =
            plan.isRollback() ? evidenceFrom(priorAccountOf(plan).value(u"hold").toObject()) : m_state.lastHold;
        if (hold)
            sentences << m_phrases.say({QT_TRANSLATE_NOOP("Wording", "The change had been put on hold: {reason}")},
                                       {{"reason", soak::reasonOf(hold).in(m_language)}});
        const char *doubt =
            !m_state.overrides.empty()      ? QT_TRANSLATE_NOOP("Wording", "Some conditions were overridden.")
            : !uncheckedOf(m_state).empty() ? QT_TRANSLATE_NOOP("Wording", "Some conditions could not be checked.")
            : !inconclusive().lines.empty() ? QT_TRANSLATE_NOOP("Wording", "At least one comparison was inconclusive.")
                                            : nullptr;
        if (doubt)
            sentences << say(doubt);
        return {plan.isRollback()            ? RolledBack
                : !m_state.overrides.empty() ? Overridden
                : hold                       ? WasOnHold
                : doubt                      ? Unproven
                                             : Held,
                sentences.join(u' ')};
    }

    std::vector<ReportOutline::Figure> figures() const
    {
        std::vector<ReportOutline::Figure> figures;
        const auto add = [&](const QString &value, const char *caption) {
            figures.push_back({value, m_phrases.text({caption})});
        };
        const auto number = [this](qint64 count) { return m_phrases.figure(double(count)); };
        if (m_state.isOver())
            add(m_phrases.duration(Milliseconds(m_state.startedAt.msecsTo(m_state.endedAt))),
                m_state.plan->isRollback() ? QT_TRANSLATE_NOOP("Wording", "for the rollback")
                                           : QT_TRANSLATE_NOOP("Wording", "from start to end"));
        const Impact impact = totalImpactOf(m_state);
        if (impact.requests == 0)
            return figures;
        if (impact.longestGap.count() > 0)
            add(m_phrases.duration(impact.longestGap), QT_TRANSLATE_NOOP("Wording", "longest gap in service"));
        else if (impact.failed == 0 && !m_state.plan->hasDowntime()) // a short one may fall between two requests
            add(m_phrases.text({QT_TRANSLATE_NOOP("Wording", "No downtime")}),
                QT_TRANSLATE_NOOP("Wording", "seen through the proxy"));
        add(m_phrases.say({QT_TRANSLATE_NOOP("Wording", "{part} of {whole}")},
                          {{"part", number(impact.failed)}, {"whole", number(impact.requests)}}),
            QT_TRANSLATE_NOOP("Wording", "test requests failed"));
        if (impact.failedOfUsers > 0)
            add(number(*impact.failedOfUsers), QT_TRANSLATE_NOOP("Wording", "requests of users failed"));
        return figures;
    }

    QString summaryOf(const ReportOutline &outline) const
    {
        QStringList lines{Wording::plain(m_state.plan->cluster) + u": "_s + m_state.plan->title.in(m_language),
                          outline.headline};
        for (const ReportOutline::Figure &figure : outline.figures)
            lines << u"- %1 %2"_s.arg(figure.value, figure.caption);
        for (const QString &incident : totalImpactOf(m_state).incidents)
            lines << u"- "_s + Wording::plain(incident, 400);
        return lines.join(u'\n');
    }

    Section pluginTest() const
    {
        Section section{u"plugin"_s, m_phrases.text({QT_TRANSLATE_NOOP("Wording", "What the test showed")})};
        if (m_test)
            section.lines.push_back({{m_test->evidence.in(m_language)}});
        if (m_test && !m_state.plan->isRollback())
            section.lines.push_back({{m_test->advice().in(m_language)}});
        return section;
    }

    Section due() const
    {
        const PlanOutline::Section tasks = dueTasks(*m_state.plan, m_state.plan->steps.size(), m_options.wording);
        Section section{tasks.id, tasks.heading};
        for (const PlanOutline::Line &line : tasks.lines)
            section.lines.push_back({line});
        return section;
    }

    Section absences() const
    {
        Section section{u"absences"_s, m_phrases.text({QT_TRANSLATE_NOOP("Wording", "How long each node was away")})};
        for (const NodeAbsence &each : absencesOf(m_state, m_options.utc)) {
            const char *behindProxy =
                each.isOver
                    ? QT_TRANSLATE_NOOP("Wording", "{node}: out of the proxy for {out}, stopped for {down}")
                    : QT_TRANSLATE_NOOP("Wording",
                                        "{node}: still away. Out of the proxy for {out} so far, stopped for {down}");
            const char *alone = each.isOver ? QT_TRANSLATE_NOOP("Wording", "{node}: stopped for {down}")
                                            : QT_TRANSLATE_NOOP("Wording", "{node}: still away, for {down} so far");
            const QString text = m_phrases.say({m_state.plan->nodes.size() > 1 ? behindProxy : alone},
                                               {{"node", Wording::plain(each.node, 64)},
                                                {"out", m_phrases.duration(each.outOfProxy)},
                                                {"down", m_phrases.duration(each.down)}});
            section.lines.push_back({{text, {}, each.isOver ? Tone::Good : Tone::Warning}});
        }
        return section;
    }

    /// Each kind of condition once, with all its nodes.
    Section unchecked() const
    {
        std::map<GateKind, QStringList> nodes;
        for (const Gate *gate : uncheckedOf(m_state))
            nodes[gate->kind] += gate->nodes;
        Section section{
            u"unchecked"_s,
            m_phrases.text({QT_TRANSLATE_NOOP("Wording", "Not checked, because Rollcall could not see it")})};
        for (auto &[kind, names] : nodes) {
            names.removeDuplicates();
            const QString condition = conditionText({.kind = kind, .nodes = names}, m_language);
            section.lines.push_back({{condition, {}, Tone::Unknown}, u"not checked: "_s + condition});
        }
        return section;
    }

    /// The comparisons of new with old that passed without being able to tell.
    Section inconclusive() const
    {
        Section section{u"inconclusive"_s, {}};
        for (const ProcedureStep &step : m_state.plan->steps) {
            for (const Gate &gate : step.exit) {
                const auto memory = m_state.gates.find(gate.id);
                if (gate.kind != GateKind::NoWorse || memory == m_state.gates.end() || memory->second.isProven)
                    continue;
                const QString evidence = memory->second.evidence.in(m_language);
                section.lines.push_back({{conditionText(gate, m_language), {evidence}, Tone::Unknown},
                                         u"inconclusive: %1: %2"_s.arg(gate.nodes.join(u", "), evidence)});
            }
        }
        section.heading =
            counted(QT_TRANSLATE_NOOP("Wording", "Inconclusive comparisons ({count})"), section.lines.size());
        return section;
    }

    Section onlyConfirmed() const
    {
        Section section{u"confirmed"_s, {}};
        for (const auto &[id, memory] : m_state.gates) {
            const Gate *gate = m_state.plan->gate(id);
            const auto statement = m_state.statements.find(id);
            if (!gate || memory.verdict != GateResult::Verdict::Holds || memory.isProven ||
                statement == m_state.statements.end() || statement->second.isWaiver)
                continue;
            const QString detail = m_phrases.say(
                {QT_TRANSLATE_NOOP("Wording", "By {who} at {time}")},
                {{"who", Wording::plain(statement->second.by, 80)}, {"time", time(statement->second.utc)}});
            section.lines.push_back({{conditionText(*gate, m_language),
                                      m_options.isRehearsal ? QStringList() : QStringList{detail}, Tone::Good}});
        }
        section.heading =
            counted(m_options.isRehearsal ? QT_TRANSLATE_NOOP("Wording", "Acted out ({count})")
                                          : QT_TRANSLATE_NOOP("Wording", "Confirmed by people, not proven ({count})"),
                    section.lines.size());
        return section;
    }

    const RolloutState &m_state;
    const ReportOutline::Options &m_options;
    const Wording::Language &m_language;
    Phrases m_phrases;
    std::optional<PluginTest> m_test = PluginTest::of(m_state);
};

} // namespace

ReportOutline outlineOf(const RolloutState &state, const ReportOutline::Options &options)
{
    return EndOutliner(state, options).outline();
}

ReportOutline::Section overridesOf(const RolloutState &state, const ReportOutline::Options &options)
{
    return EndOutliner(state, options).overrides();
}

std::vector<ReportOutline::Section> undoingOf(const Rollout &rollout, const Wording &wording)
{
    const Wording::Language &language = wording.language();
    const Phrases phrases(language, nullptr);
    ReportOutline::Section undo{u"undo"_s,
                                phrases.text({QT_TRANSLATE_NOOP("Wording", "Still to be undone, in this order")})};
    for (const ProcedureStep *step : rollout.remainingUndo())
        undo.lines.push_back(
            {{step->back.text.in(language)}, u"to undo: "_s + step->back.text.english(), step->back.commands});
    const RolloutState &state = rollout.state();
    for (std::size_t i = state.step; state.plan->isRollback() && i < state.plan->steps.size(); ++i) {
        if (const ProcedureStep &step = state.plan->steps[i]; !step.commands.empty())
            undo.lines.push_back({{step.title.in(language)}, u"to undo: "_s + step.title.english(), step.commands});
    }
    if (undo.lines.empty())
        undo.lines.push_back({{phrases.text({QT_TRANSLATE_NOOP("Wording", "Nothing.")}), {}, PlanOutline::Tone::Good},
                              u"Nothing is left to undo."_s});
    ReportOutline::Section losses{u"losses"_s,
                                  phrases.text({QT_TRANSLATE_NOOP("Wording", "What undoing does not bring back")})};
    for (const GuideText &loss : lossesOf(rollout.state(), rollout.cluster()))
        losses.lines.push_back(
            {{loss.in(language), {}, PlanOutline::Tone::Warning}, u"undoing does not mend this: "_s + loss.english()});
    return losses.lines.empty() ? std::vector{undo} : std::vector{undo, losses};
}

} // namespace rollcall
