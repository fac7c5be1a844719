// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The guide page from the first step to the report.
#include "ui/guide/GuidePage.h"

#include "ui/charts/PeriodChart.h"
#include "ui/guide/GuideActionButton.h"
#include "ui/guide/GuideSheetView.h"
#include "ui/guide/RepeatGuard.h"
#include "ui/guide/RunMap.h"
#include "ui/guide/SheetColumn.h"
#include "ui/guide/Stepper.h"
#include "ui/models/board/BoardShape.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/Speech.h"

#include <QBoxLayout>
#include <QPointer>
#include <QPushButton>
#include <QTimer>

namespace rollcall {

using namespace Qt::StringLiterals;

void GuidePage::dropMap()
{
    delete std::exchange(m_map, nullptr);
}

/// The step itself needs the room when a person has to read it.
void GuidePage::showOverview(const GuideController &session)
{
    const RolloutState &state = session.state();
    const bool hasMap = session.isRunning() && !session.stop() && height() >= m_theme.unit(84) &&
                        m_clusters.state(m_cluster)->file->nodes.size() <= BoardShape::MostNodes;
    if (!hasMap) {
        dropMap();
    } else if (!m_map) {
        m_map = new RunMap(m_context, *this);
        m_column->top()->body()->addWidget(m_map);
    }
    m_stepper->setVisible(!hasMap && height() >= m_theme.unit(70));
    if (m_map)
        m_map->setProgress(state.step, state.plan->steps.size());
    else
        m_stepper->setRows(guide_sections::stepper(session));
}

bool GuidePage::showChart(const RolloutState &state)
{
    constexpr qint64 Margin = 60'000;
    const qint64 now = m_guide.utc().toMSecsSinceEpoch();
    m_chart->showPeriod(m_cluster, {state.startedAt.toMSecsSinceEpoch() - Margin,
                                    state.isOver() ? std::min(now, state.endedAt.toMSecsSinceEpoch() + Margin) : now});
    return !m_chart->isHidden();
}

void GuidePage::showProgress(GuideController &session)
{
    const RolloutState &state = session.state();
    m_pause->setText(state.isPaused ? tr("&Resume") : tr("&Pause"));
    const QString position = guide_words::position(state.step, state.plan->steps.size());
    m_position->setText(position);
    setSummary(guide_sections::summary(session, *m_clusters.state(m_cluster)));
    const QString announcement =
        state.current() ? tr("%1: %2").arg(position, guide_words::text(state.current()->title)) : m_announced;
    const bool hasMoved = std::exchange(m_announced, announcement) != announcement;
    if (hasMoved) {
        m_guard->restart();
        m_speaker.forget();
        speech::say(*this, announcement);
        m_sheet->toTop();
    }
    showStep();
    if (const RunStop *stop = session.stop();
        stop && !stop->needPassword.isEmpty() && std::exchange(m_passwordAskedFor, stop->since) != stop->since)
        QTimer::singleShot(0, this, [this] { m_dialogs.act({ProcedureAction::Kind::Password}); });
    // A sheet gets the focus when the line that had it is gone.
    if (hasMoved && (m_sheet->hasFocus() || m_conditions->hasFocus() || m_question->hasFocus()))
        focusPrimary();
}

void GuidePage::showStep()
{
    const GuideController *running = session();
    if (!running || running->state().isOver() || m_primary->isHidden())
        return;
    const RolloutState &state = running->state();
    showOverview(*running);
    std::vector<GuideSection> sections = guide_sections::progress(*running, m_clusters.now());
    m_speaker.say(*this, running->state(), sections);
    const auto take = [&sections](auto &&isMeant) {
        std::vector<GuideSection> taken;
        std::ranges::copy_if(sections, std::back_inserter(taken), isMeant);
        std::erase_if(sections, isMeant);
        return taken;
    };
    const auto isQuestion = [](const GuideSection &each) { return each.id == "question"_L1; };
    const bool isWide = width() >= std::max(m_theme.unit(100), 44 * fontMetrics().height());
    m_side->setVisible(isWide);
    // The chart takes the place of the sheet while that has nothing to tell.
    const auto isRoutine = [](const GuideSection &each) {
        return each.isCondition || each.isFolded || each.id == "now"_L1 || each.id == "soak"_L1;
    };
    const bool hasChart = m_map && isWide && running->runner().trouble().isEmpty() && showChart(state) &&
                          std::ranges::all_of(sections, isRoutine);
    m_chartCard->setVisible(hasChart);
    m_sheet->setVisible(!hasChart);
    std::vector<GuideSection> beside =
        isWide ? take(std::mem_fn(&GuideSection::isCondition)) : std::vector<GuideSection>();
    if (hasChart)
        std::ranges::move(take([](const GuideSection &each) { return each.id != "now"_L1; }),
                          std::back_inserter(beside));
    m_conditions->setSections(std::move(beside), GuideSheetView::Look::OneCard);
    m_question->setSections(isWide ? take(isQuestion) : std::vector<GuideSection>(), GuideSheetView::Look::OneCard);
    m_question->setVisible(!m_question->sections().empty());
    m_question->fitHeight(height() / 2);
    if (!isWide) // the question must be in sight of its button
        std::stable_partition(sections.begin(), sections.end(),
                              [&](const GuideSection &each) { return each.id == "why"_L1 || isQuestion(each); });
    m_sheet->setSections(std::move(sections), GuideSheetView::Look::OneCard);

    std::vector<GuideAction> choices =
        guide_sections::actions(*running, !m_guide.rehearsal(m_cluster).isEmpty() && m_rehearsed != state.current()->id,
                                m_guide.mayRun(m_cluster, state.plan.get()));
    if (const GateStatus *question = running->rollout().question(); question && !pasted(question->gate.id).isEmpty())
        std::stable_partition(choices.begin(), choices.end(),
                              [](const GuideAction &each) { return each.is(ProcedureAction::Kind::Prove); });
    m_primary->setChoices(std::move(choices));
    const ProcedureStep *step = state.current();
    m_failed->setVisible(step && step->by == ProcedureStep::Performer::Person && state.phase == RolloutPhase::Working &&
                         !step->traits.has(PlanTrait::AsksFirst) && !state.isPaused && !state.openRun() &&
                         !running->isRunning());
}

void GuidePage::showReport(const GuideController &session)
{
    m_export->setToolTip(tr("The report as HTML, or as JSON if the file's name ends in .json"));
    guide_sections::GuideReport report =
        guide_sections::report(session.rollout(), m_guide.utc(), m_guide.isRehearsal(m_cluster));
    setSummary(report.summary);
    m_answers->setSections({report.figures}, GuideSheetView::Look::Bare);
    m_answers->show();
    m_answers->fitHeight(height() / 3);
    m_chartCard->setVisible(height() >= m_theme.unit(70) && showChart(session.state()));
    m_sheet->setSections(std::move(report.sections));
}

void GuidePage::act(const GuideAction &action)
{
    if (!session())
        return;
    if (action.is(ProcedureAction::Kind::Prove))
        prove(action.subject);
    else if (const auto *kind = std::get_if<ProcedureAction::Kind>(&action.what))
        m_dialogs.act({*kind, action.subject});
    else if (action.is(GuideAction::Other::Rehearse))
        rehearse(action.subject);
    else if (action.is(GuideAction::Other::Export))
        m_dialogs.exportReport();
    else
        Q_EMIT probeWanted();
}

void GuidePage::rehearse(const QString &step)
{
    m_rehearsed = step;
    m_guide.rehearse(m_cluster, [page = QPointer<GuidePage>(this), cluster = m_cluster](const Result<void> &done) {
        if (!page)
            return;
        page->m_dialogs.report(done);
        if (!done)
            page->m_rehearsed.clear();
        page->showStep();
        if (done && cluster.isOpen()) {
            speech::say(*page, tr("Done on the built-in cluster."));
            page->m_clusters.probeNow(cluster, {});
        }
    });
}

void GuidePage::prove(const QString &gate)
{
    const QString output = pasted(gate);
    if (output.trimmed().isEmpty()) {
        Q_EMIT announced(tr("Paste the output of the command first."));
        return;
    }
    const Result<ProofResult> proof = session()->perform({ProcedureAction::Kind::Prove, gate, output});
    if (!proof)
        return m_dialogs.report(proof.error());
    m_sheet->clearField(gate);
    m_question->clearField(gate);
    Q_EMIT announced(guide_words::text(proof.value().evidence));
}

} // namespace rollcall
