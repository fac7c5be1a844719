// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuidePage.h"

#include "alerts/ClusterAlerts.h"
#include "cluster/Roles.h"
#include "guide/plan/ConfigSource.h"
#include "guide/plan/PlanWording.h"
#include "guide/rollout/Rollback.h"
#include "guide/rollout/RolloutReport.h"
#include "guide/rollout/StepAdvice.h"
#include "ui/guide/GuideActionButton.h"
#include "ui/guide/GuideForm.h"
#include "ui/guide/GuideSheetView.h"
#include "ui/guide/GuideStepsModel.h"
#include "ui/guide/ReleasesButton.h"
#include "ui/guide/RepeatGuard.h"
#include "ui/guide/SheetColumn.h"
#include "ui/models/GuideSections.h"
#include "ui/models/GuideWords.h"
#include "ui/models/Words.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/Card.h"
#include "ui/parts/Label.h"
#include "ui/parts/Stepper.h"
#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QPushButton>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

GuideMark markOf(Plan::Decision decision)
{
    switch (decision) {
    case Plan::Decision::Go:
        return GuideMark::Good;
    case Plan::Decision::Warn:
        return GuideMark::Warning;
    case Plan::Decision::Refuse:
        return GuideMark::Bad;
    }
    return GuideMark::Unknown;
}

} // namespace

GuidePage::GuidePage(const PageContext &context, GuideSessions &guide, QWidget *parent)
    : Page(context, parent),
      m_guide(guide),
      m_guard(new RepeatGuard(m_clusters, this)),
      m_column(new SheetColumn(m_theme, this))
{
    makeBody()->addWidget(m_column);
    makeHeader();
    m_sheet = new GuideSheetView(m_theme, this);
    m_sheet->setAccessibleName(tr("Details"));
    m_conditions = new GuideSheetView(m_theme, this);
    m_conditions->setObjectName(u"guideConditions"_s);
    m_conditions->setAccessibleName(tr("Conditions"));
    m_column->sheets()->addWidget(m_sheet, 16);
    m_column->sheets()->addWidget(m_conditions, 7);
    makeFooter();

    for (const GuideSheetView *sheet : {m_sheet, m_conditions})
        connect(sheet, &GuideSheetView::fieldChanged, this, &GuidePage::showSelectedStep);
    connect(m_sheet, &GuideSheetView::answered, &m_draft, &GuideDraft::setAnswer);

    connect(&guide, &GuideSessions::changed, this, [this](ClusterKey cluster) {
        if (isVisible() && cluster == m_cluster)
            refresh();
    });
    connect(&m_draft, &GuideDraft::changed, this, [this] {
        if (m_cluster.isOpen() && !session())
            showPlan();
    });
    connect(m_steps, &Stepper::stepChosen, this, [this] {
        showSelectedStep();
        m_sheet->toTop();
    });
    connect(m_sheet, &GuideSheetView::copyWanted, this, &GuidePage::copy);
    connect(m_sheet, &GuideSheetView::actionWanted, this, &GuidePage::act);
    connect(m_sheet, &GuideSheetView::ticked, &m_draft, &GuideDraft::setDone);
    connect(m_form, &GuideForm::installChosen, this, [this](InstallSettings::Kind kind) {
        InstallSettings install = m_clusters.state(m_cluster)->file->install.value_or(InstallSettings{});
        install.kind = kind;
        report(m_clusters.setInstall(m_cluster, install));
        refresh();
    });
}

void GuidePage::makeHeader()
{
    m_form = new GuideForm(m_draft, m_theme, this);
    m_releases = new ReleasesButton(m_theme, {}, this);
    connect(m_releases, &ReleasesButton::updated, &m_draft, &GuideDraft::reloadRules);
    m_mark = new GuideMarkView(m_theme, this);
    m_summary = new Label(m_theme, Label::Role::Muted, {}, this);
    m_summary->setObjectName(u"guideSummary"_s);
    m_position = new Label(m_theme, Label::Role::Muted, {}, this);
    m_position->setObjectName(u"guidePosition"_s);
    m_position->setWordWrap(false);
    m_stepsModel = new GuideStepsModel(this);
    m_steps = new Stepper(m_theme, *m_stepsModel, this);
    m_steps->setObjectName(u"guideSteps"_s);
    m_steps->setAccessibleName(tr("Steps"));

    auto *line = new QHBoxLayout;
    line->addWidget(m_mark, 0, Qt::AlignTop);
    line->addWidget(m_summary, 1);
    m_summary->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    line->addWidget(m_releases, 0, Qt::AlignTop);
    line->addWidget(m_position, 0, Qt::AlignTop);
    QVBoxLayout *card = m_column->top()->body();
    card->addWidget(m_form);
    card->addLayout(line);
    card->addWidget(m_steps);
}

void GuidePage::makeFooter()
{
    WrapLayout *row = m_column->buttons();
    const auto add = [this, row](const QString &text, const QString &name, const QString &tip, auto pressed) {
        QPushButton *button = makeButton(text, name, tip);
        row->addWidget(button);
        connect(button, &QPushButton::clicked, this, pressed);
        return button;
    };
    m_pause =
        add(tr("&Pause"), u"guidePause"_s, tr("No step begins or ends until you resume"), &GuidePage::pauseOrResume);
    m_rollBack =
        add(tr("Roll Back…"), u"guideRollBack"_s, tr("Be guided back to where this began"), &GuidePage::rollBack);
    m_abort = add(tr("A&bort…"), u"guideAbort"_s, tr("End the procedure, and see what remains to be undone"),
                  &GuidePage::abort);
    setButtonRole(m_abort, ButtonRole::Destructive);
    m_export = add(tr("&Export…"), u"guideExport"_s, {}, &GuidePage::exportPlan);
    row->addStretch();
    m_start = add(tr("&Start…"), u"guideStart"_s, {}, &GuidePage::start);
    m_close = add(tr("&New Procedure"), u"guideClose"_s, tr("Close this report. The journal is kept."),
                  [this] { m_guide.close(m_cluster); });
    for (QPushButton *button : {m_start, m_close})
        setButtonRole(button, ButtonRole::Primary)->installEventFilter(m_guard);
    m_primary = new GuideActionButton(m_theme, *m_guard, this);
    row->addWidget(m_primary);
    connect(m_primary, &GuideActionButton::actionWanted, this, &GuidePage::act);
    connect(m_primary, &GuideActionButton::enterIgnored, this,
            [this] { Q_EMIT announced(tr("Enter does not confirm this. Click the button or press Space.")); });
    connect(m_guard, &RepeatGuard::keyDropped, this, [this] {
        Q_EMIT announced(tr("That key came too soon and was ignored. Wait a moment, then press it again."));
    });
}

void GuidePage::focusPrimary()
{
    for (QWidget *each : std::initializer_list<QWidget *>{m_primary, m_close, m_start, m_form, m_sheet}) {
        if (!each->isHidden() && each->isEnabled())
            return each->setFocus();
    }
}

QString GuidePage::pasted(const QString &gate) const
{
    return (m_conditions->isHidden() ? m_sheet : m_conditions)->fieldText(gate);
}

void GuidePage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster)) {
        m_announced.clear();
        m_sheet->toTop();
    }
    refresh();
}

Badge GuidePage::badge(const std::vector<ClusterKey> &clusters) const
{
    for (const ClusterKey key : clusters) {
        if (const GuideSession *running = m_guide.of(key); running && running->state().current())
            return {u"%1/%2"_s.arg(running->state().step + 1).arg(running->state().plan->steps.size())};
    }
    return {};
}

void GuidePage::entered()
{
    // Some checks need settings that are not asked for all the time.
    if (m_cluster.isOpen() && !session() && m_clusters.whyNotAsked(m_cluster).isEmpty())
        m_clusters.probeNow(m_cluster, {});
    refresh();
    m_guard->restart(); // Enter may have led here
    focusPrimary();
}

void GuidePage::reveal(const Link &link)
{
    QStringList words = link.search.split(u' '); // as on the command line
    const QString procedure = words.takeFirst();
    if (!m_cluster.isOpen() || ProcedureKind::of(procedure).id.isEmpty())
        return;
    m_guide.close(m_cluster); // only one that is over
    if (session()) {
        Q_EMIT announced(tr("Another procedure is under way. Finish or abort it first."));
        return;
    }
    refresh();
    if (std::ranges::count(m_draft.procedures(), procedure, &GuideDraft::Choice::id) == 0)
        return;
    m_draft.setProcedure(procedure);
    const bool isOfOne =
        link.target.isValid() && std::ranges::count(m_draft.strategies(), u"one"_s, &GuideDraft::Choice::id) > 0;
    m_draft.setStrategy(isOfOne ? u"one"_s : QString());
    if (!words.isEmpty() && m_draft.isUpgrade())
        m_draft.setVersion(words.front());
    else if (!words.isEmpty())
        m_form->setKeys(words);
    const TargetId chosen = m_draft.isRepair() && !link.target.isValid() ? oddNodeOf(*m_draft.state()) : link.target;
    QString node;
    for (const TargetStatePtr &target : m_draft.state()->targets) {
        if (target->id == chosen && m_draft.needsNode() && m_draft.nodes().contains(target->settings.name))
            node = target->settings.name;
    }
    m_draft.setNode(node);
    m_sheet->toTop();
    focusPrimary();
}

void GuidePage::tick()
{
    refresh();
}

void GuidePage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    m_steps->setMostRows(std::max(1, (height() - m_theme.unit(40)) / m_theme.unit(9)));
    showSelectedStep();
}

void GuidePage::setSummary(GuideMark mark, const QString &text)
{
    m_mark->setVisible(mark != GuideMark::None);
    m_mark->setMark(mark);
    // The steps of a running procedure are announced with their titles.
    if (isVisible() && !m_steps->isVisible() && text != m_summary->text())
        speech::say(*this, text);
    m_summary->setRole(mark == GuideMark::Bad ? Label::Role::Strong : Label::Role::Muted);
    m_summary->setText(text);
}

void GuidePage::showControls()
{
    const GuideSession *running = session();
    const bool isOpen = m_cluster.isOpen();
    const bool isOver = running && running->state().isOver();
    using enum SheetColumn::Width;
    m_column->setWidth(!running ? ThreeColumns : isOver ? Prose : Full);
    m_position->setVisible(running && !isOver);
    m_column->top()->setTitle(isOver ? guide_words::text(running->state().plan->title) : QString());
    m_form->setVisible(isOpen && !running);
    if (running || !isOpen)
        m_releases->setProduct({});
    m_steps->setVisible(running && !isOver);
    m_start->setVisible(isOpen && !running);
    m_pause->setVisible(running && !isOver);
    m_abort->setVisible(running && !isOver);
    m_close->setVisible(isOver);
    m_primary->setVisible(running && !isOver);
    m_rollBack->setVisible(running && !guide_sections::asksWhetherFixed(running->rollout()) &&
                           (running->state().plan->request.undo.isEmpty()
                                ? !isOver || !stepsToUndo(running->state()).empty()
                                : running->state().phase == RolloutPhase::Aborted));
    if (!running || isOver)
        m_conditions->hide();
    m_export->setVisible(isOpen);
    if (running)
        m_export->setText(tr("&Export…"));
}

void GuidePage::refresh()
{
    GuideSession *running = session();
    const bool isOpen = m_cluster.isOpen();
    const bool isOver = running && running->state().isOver();
    // Before its button vanishes, or Qt passes the focus on to whatever comes next, such as Abort.
    const bool isNewPhase = m_form->isHidden() == (isOpen && !running) || m_close->isHidden() == isOver;
    const bool movesFocus = isNewPhase && isVisible() && isAncestorOf(window()->focusWidget());
    if (movesFocus)
        m_sheet->setFocus();
    if (!running)
        m_announced = m_rehearsed = QString();
    showControls();
    QStringList notices = running ? running->troubles() : QStringList();
    if (ClusterAlerts *alerts = isOver ? nullptr : m_cluster.alerts())
        notices << alerts->plans().warnings(words::wording().language());
    m_notices->setNotices(notices);

    if (!isOpen) {
        setSummary(GuideMark::None, tr("No cluster is open. The guide leads through upgrades, restarts and "
                                       "configuration changes, and proves every step."));
        m_sheet->setSections({{.rows = {{.id = u"file"_s, .actions = {{u"open"_s, tr("Open a Cluster…")}}}}}});
    } else if (!running) {
        // This leads to showPlan().
        m_draft.setState(m_cluster, m_clusters.state(m_cluster), m_guide.trial(m_cluster),
                         m_guide.rollbacks(m_cluster));
        if (isVisible() && !m_draft.state()->isFirstSweep && std::exchange(m_hostsRead, cluster()) != m_cluster)
            readHosts(false);
    } else if (isOver) {
        showReport(*running);
    } else {
        showProgress(*running);
    }
    if (isNewPhase) {
        m_guard->restart();
        m_sheet->toTop();
    }
    if (movesFocus)
        focusPrimary();
}

void GuidePage::showPlan()
{
    const ClusterState &state = *m_draft.state();
    const bool isKnown = !m_clusters.path(m_cluster).isEmpty() &&
                         ProcedureKind::of(m_draft.procedures().front().id).isUpgrade() &&
                         state.file->settings(TargetId{0}).install.kind == InstallSettings::Kind::Tarball;
    m_form->setInstallAsked(isKnown && !state.file->kubernetes &&
                            state.file->settings(TargetId{0}).install.composeFiles.isEmpty() &&
                            !(state.file->install && state.file->install->kind));
    m_form->setRehearsal(m_guide.isRehearsal(m_cluster));
    m_releases->setProduct(m_draft.isUpgrade() ? state.file->product : QString());
    const QString objection = m_draft.objection();
    const PlanWording wording(words::wording());
    const QString decision = m_draft.outline().verdict;
    const bool isBadTime = m_draft.reason(PlanReason::Kind::NotNow) != nullptr;
    if (m_draft.reason(PlanReason::Kind::NothingToDo))
        setSummary(GuideMark::Good, decision);
    else if (!objection.isEmpty())
        setSummary(m_draft.decision() == Plan::Decision::Refuse ? GuideMark::Bad : GuideMark::Unknown, objection);
    else if (m_draft.plan())
        setSummary(isBadTime ? GuideMark::Bad : markOf(m_draft.decision()),
                   tr("%1: %2").arg(wording.title(*m_draft.plan()), decision));
    else
        setSummary(markOf(m_draft.decision()), tr("%1: %2").arg(guide_words::text(m_draft.steps()->title), decision));

    m_start->setText(isBadTime && objection.isEmpty() ? tr("&Start Anyway…")
                     : m_draft.isFinishing()          ? m_draft.offerToFinish()
                     : m_draft.isUpgrade()            ? tr("&Start Upgrade…")
                                                      : tr("&Start…"));
    m_export->setText(tr("&Export Plan…"));
    if (!objection.isEmpty() && m_start->hasFocus())
        m_sheet->setFocus();
    m_start->setEnabled(objection.isEmpty());
    m_start->setToolTip(objection.isEmpty() ? tr("Begin with the first step; nothing is changed by this") : objection);
    m_export->setToolTip(tr("Plan, checks and steps as Markdown, for the change ticket"));

    std::vector<GuideSection> sections;
    if (const GuideSessions::Interrupted *interrupted = m_guide.interrupted(m_cluster))
        sections.push_back(guide_sections::interrupted(*interrupted));
    for (GuideSection &section : guide_sections::plan(m_draft))
        sections.push_back(std::move(section));
    m_sheet->setSections(std::move(sections));
}

void GuidePage::showProgress(GuideSession &session)
{
    const RolloutState &state = session.state();
    m_pause->setText(state.isPaused ? tr("&Resume") : tr("&Pause"));
    m_export->setToolTip(tr("The report so far as HTML, or as JSON if the file's name ends in .json"));
    const ClusterStatePtr cluster = m_clusters.state(m_cluster);
    const bool hasMoved = m_stepsModel->setState(state, *cluster);
    if (hasMoved) {
        m_guard->restart();
        m_steps->setCurrentIndex(m_stepsModel->currentCell());
    }
    const QString position = guide_words::position(state.step, state.plan->steps.size());
    m_position->setText(position);
    QStringList parts{guide_words::text(state.plan->title)};
    if (state.isPaused)
        parts << tr("paused");
    if (const std::optional<TimeRange> left = session.rollout().timeLeft();
        left && left->least >= std::chrono::seconds(1))
        parts << tr("%1 left for the other nodes").arg(guide_words::range(*left));
    const auto isForUsers = [&state](const TargetStatePtr &target) {
        return servesUsers(target->settings) && state.plan->nodes.contains(target->settings.name);
    };
    const auto serving = std::ranges::count_if(cluster->targets, [&](const TargetStatePtr &target) {
        const QString &name = target->settings.name;
        const Known<HealthFact> *health = newestHealth(target->facts);
        const bool isAway = isOutOfProxy(state, name);
        const bool isLeftOut = std::ranges::any_of(target->findings, [](const Finding &finding) {
            return finding.code == Code::ProxyNodeNotReached && finding.severity != Severity::Info;
        });
        return isForUsers(target) && !isAway && !isLeftOut && target->facts.reachability.isLive() && health &&
               health->value.healthy != false;
    });
    if (const auto all = std::ranges::count_if(cluster->targets, isForUsers); all > 0)
        parts.insert(1, tr("nodes serving: %1 of %2").arg(serving).arg(all));
    if (session.rollout().impact().requests > 0)
        parts << guide_words::text(session.rollout().impact().requestsText());
    std::optional<StepAdvice> hazard = outageOf(session.rollout());
    if (!hazard)
        hazard = hazardOf(session.rollout());
    if (hazard && (session.rollout().outage() || !guide_sections::asksWhetherFixed(session.rollout())))
        parts.first() = guide_words::text(hazard->headline);
    setSummary(hazard           ? GuideMark::Bad
               : state.isPaused ? GuideMark::Warning
                                : GuideMark::Waiting,
               parts.join(u" · "_s));
    if (const ProcedureStep *step = state.current()) {
        const QString announcement = tr("%1: %2").arg(position, guide_words::text(step->title));
        if (m_announced != announcement) {
            m_marks.clear();
            speech::say(*this, announcement);
            m_sheet->toTop();
        }
        m_announced = announcement;
        sayConditions(session);
    }
    showSelectedStep();
    // A sheet gets the focus when the line that had it is gone.
    if (hasMoved && (m_sheet->hasFocus() || m_conditions->hasFocus()))
        focusPrimary();
}

/// Says what the current step waits for, and when that changes.
void GuidePage::sayConditions(const GuideSession &session)
{
    if (!QAccessible::isActive() || !isVisible())
        return;
    std::vector<GuideSection> sections =
        guide_sections::step(session.rollout(), session.state().step, m_clusters.now());
    guide_sections::addRuns(sections, session, session.state().step);
    for (const GuideSection &section : sections) {
        if (section.isFolded || section.id == "overrides"_L1)
            continue;
        QStringList awaited;
        for (const GuideRow &row : section.rows) {
            // Unknown and not yet take turns while the answers come in; both mean waiting.
            const GuideMark mark = row.mark == GuideMark::Unknown ? GuideMark::Waiting : row.mark;
            const auto before = std::exchange(m_marks[section.id + row.id], {mark, row.actions.size()});
            const bool isAnswered = mark == GuideMark::Good && session.state().statements.contains(row.id);
            if (mark != GuideMark::None && before.first == GuideMark::None && !isAnswered)
                awaited << row.text;
            else if (mark != before.first || row.actions.size() > before.second)
                speech::say(
                    *this, speech::sentences(QStringList{row.text} +
                                             (row.details.isEmpty() ? QStringList{guideMarkWord(mark)} : row.details)));
        }
        if (!awaited.isEmpty())
            speech::say(*this, section.heading.isEmpty()
                                   ? speech::sentences(awaited)
                                   : tr("%1: %2").arg(section.heading, speech::sentences(awaited)));
    }
}

void GuidePage::showSelectedStep()
{
    const GuideSession *running = session();
    if (!running || running->state().isOver() || m_steps->isHidden() || m_stepsModel->rowCount() == 0)
        return;
    const RolloutState &state = running->state();
    const std::size_t shown =
        std::min(m_stepsModel->stepAt(m_steps->currentIndex()).value_or(state.step), state.plan->steps.size() - 1);
    std::vector<GuideSection> sections = guide_sections::step(running->rollout(), shown, m_clusters.now());
    guide_sections::addRuns(sections, *running, shown);
    std::vector<GuideSection> conditions;
    const bool isWide = width() >= m_theme.unit(100);
    if (isWide) {
        std::ranges::copy_if(sections, std::back_inserter(conditions), &GuideSection::isCondition);
        std::erase_if(sections, std::mem_fn(&GuideSection::isCondition));
    } else { // the question must be in sight of its button
        std::stable_partition(sections.begin(), sections.end(),
                              [](const GuideSection &each) { return each.id == "why"_L1 || each.id == "question"_L1; });
    }
    m_conditions->setVisible(isWide);
    m_conditions->setSections(std::move(conditions), GuideSheetView::Look::OneCard);
    m_sheet->setSections(std::move(sections), GuideSheetView::Look::OneCard);

    std::vector<GuideAction> choices = guide_sections::actions(*running, !m_guide.rehearsal(m_cluster).isEmpty() &&
                                                                             m_rehearsed != state.current()->id);
    if (const GateStatus *question = running->rollout().question(); question && !pasted(question->gate.id).isEmpty())
        std::stable_partition(choices.begin(), choices.end(),
                              [](const GuideAction &each) { return each.id == "prove"_L1; });
    if (state.current() && shown != state.step)
        choices = {{u"current"_s, {}, tr("Back to the current step")}};
    m_primary->setChoices(std::move(choices));
}

void GuidePage::showReport(const GuideSession &session)
{
    const RolloutState &state = session.state();
    m_export->setToolTip(tr("The report as HTML, or as JSON if the file's name ends in .json"));
    const QString ended = words::moment(state.endedAt);
    if (state.phase == RolloutPhase::Aborted)
        setSummary(GuideMark::Bad, state.abortReason.isEmpty()
                                       ? tr("Aborted at %1.").arg(ended)
                                       : tr("Aborted at %1: %2").arg(ended, Wording::plain(state.abortReason, 400)));
    else if (state.overrides.empty() && !inconclusiveOf(state).empty())
        setSummary(GuideMark::Unknown, tr("Complete at %1. At least one comparison was inconclusive.").arg(ended));
    else if (state.overrides.empty())
        setSummary(GuideMark::Good, tr("Complete at %1. Every condition held.").arg(ended));
    else
        setSummary(GuideMark::Warning, tr("Complete at %1, with %n overridden condition(s).", nullptr,
                                          static_cast<int>(state.overrides.size()))
                                           .arg(ended));
    m_sheet->setSections(guide_sections::report(session.rollout(), m_guide.utc()));
}

} // namespace rollcall
