// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/guide/GuidePage.h"

#include "alerts/ClusterAlerts.h"
#include "guide/plan/ConfigSource.h"
#include "ui/charts/PeriodChart.h"
#include "ui/guide/GuideActionButton.h"
#include "ui/guide/GuideForm.h"
#include "ui/guide/GuideSheetView.h"
#include "ui/guide/ReleasesButton.h"
#include "ui/guide/RepeatGuard.h"
#include "ui/guide/SheetColumn.h"
#include "ui/guide/Stepper.h"
#include "ui/models/Words.h"
#include "ui/models/guide/GuideSections.h"
#include "ui/models/guide/GuideWords.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/GuideMarkView.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"

#include <QApplication>
#include <QClipboard>
#include <QHBoxLayout>
#include <QPushButton>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

/// Of a plan that can be started.
GuideMark markOf(const GuideDraft &draft)
{
    return draft.decision() == Plan::Decision::Go ? GuideMark::Good
           : guide_words::hasWarnings(draft)      ? GuideMark::Warning
                                                  : GuideMark::Unknown;
}

} // namespace

GuidePage::GuidePage(const PageContext &context, GuideSessions &guide, QWidget *parent)
    : Page(context, parent),
      m_context(context),
      m_guide(guide),
      m_dialogs(context, guide, *this),
      m_planning(context, guide, m_draft, m_dialogs, *this),
      m_body(makeBody()),
      m_guard(new RepeatGuard(m_clusters, this)),
      m_column(new SheetColumn(m_theme, this))
{
    m_body->addWidget(m_column);
    makeHeader();
    m_sheet = new GuideSheetView(m_theme, this);
    m_sheet->setAccessibleName(tr("Details"));
    m_conditions = new GuideSheetView(m_theme, this);
    m_conditions->setObjectName(u"guideConditions"_s);
    m_conditions->setAccessibleName(tr("Conditions"));
    m_question = new GuideSheetView(m_theme, this);
    m_question->setObjectName(u"guideQuestion"_s);
    m_question->setAccessibleName(tr("Question"));
    m_side = new QWidget(this);
    auto *side = new QVBoxLayout(m_side);
    side->setContentsMargins(0, 0, 0, 0);
    side->setSpacing(m_theme.gap());
    side->addWidget(m_conditions, 1);
    side->addWidget(m_question);
    m_chartCard = new Card(m_theme, {}, this);
    m_chart = new PeriodChart(context, u"guideChart"_s, m_chartCard);
    m_chart->model().setOnlyChart(u"requests"_s);
    m_chartCard->body()->addWidget(m_chart, 1);
    connect(m_chart, &PeriodChart::wanted, this, &Page::wanted);
    auto *main = new QVBoxLayout;
    main->setSpacing(m_theme.gap());
    main->addWidget(m_chartCard, 1);
    main->addWidget(m_sheet, 1);
    m_column->sheets()->addLayout(main, 16);
    m_column->sheets()->addWidget(m_side, 7);
    makeFooter();

    for (const GuideSheetView *sheet : {m_sheet, m_question})
        connect(sheet, &GuideSheetView::fieldChanged, this, &GuidePage::showStep);
    connect(m_sheet, &GuideSheetView::answered, &m_draft, &GuideDraft::setAnswer);

    connect(&guide, &GuideSessions::changed, this, [this](ClusterKey cluster) {
        if (isVisible() && cluster == m_cluster)
            refresh();
    });
    connect(&m_draft, &GuideDraft::changed, this, [this] {
        if (m_cluster.isOpen() && !session())
            showPlan();
    });
    for (const GuideSheetView *sheet : {m_sheet, m_conditions})
        connect(sheet, &GuideSheetView::copyWanted, this, &GuidePage::copyCommand);
    connect(&m_dialogs, &ProcedureDialogs::reviewWanted, this, &GuidePage::showReview);
    connect(m_sheet, &GuideSheetView::actionWanted, this, &GuidePage::follow);
    connect(m_sheet, &GuideSheetView::ticked, this, [this](const QString &row, bool isTicked) {
        m_isListingKept ? m_draft.choose(row, isTicked) : m_draft.setDone(row, isTicked);
    });
    connect(m_form, &GuideForm::installChosen, this, [this](InstallSettings::Kind kind) {
        InstallSettings install = m_clusters.state(m_cluster)->file->install.value_or(InstallSettings{});
        install.kind = kind;
        m_dialogs.report(m_clusters.setInstall(m_cluster, install));
        refresh();
    });
}

void GuidePage::makeHeader()
{
    m_form = new GuideForm(m_draft, m_theme, this);
    m_releases = new ReleasesButton(m_theme, {}, this);
    connect(m_releases, &ReleasesButton::updated, &m_draft, &GuideDraft::reloadRules);
    m_mark = new GuideMarkView(m_theme, this);
    m_summary = new Label(m_theme, Label::Role::Title, {}, this);
    m_summary->setObjectName(u"guideSummary"_s);
    m_detail = new Label(m_theme, Label::Role::Muted, {}, this);
    m_detail->setObjectName(u"guideDetail"_s);
    m_change = newButton(tr("&Change"), u"guideChange"_s, ButtonRole::Link, this);
    m_change->setToolTip(tr("Choose another version or procedure"));
    connect(m_change, &QPushButton::clicked, this, [this] {
        m_isChoosing = true;
        showPlan();
        m_form->setFocus();
    });
    m_position = new Label(m_theme, Label::Role::Muted, {}, this);
    m_position->setObjectName(u"guidePosition"_s);
    m_position->setWordWrap(false);
    m_answers = new GuideSheetView(m_theme, this);
    m_answers->setObjectName(u"guideAnswers"_s);
    m_answers->setAccessibleName(tr("In short"));

    auto *line = new QHBoxLayout;
    line->addWidget(m_mark, 0, Qt::AlignTop);
    auto *texts = new QVBoxLayout;
    texts->setSpacing(m_theme.unit(0.25));
    texts->addWidget(m_summary);
    texts->addWidget(m_detail);
    line->addLayout(texts, 1);
    m_summary->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    line->addWidget(m_releases, 0, Qt::AlignTop);
    line->addWidget(m_change, 0, Qt::AlignTop);
    line->addWidget(m_position, 0, Qt::AlignTop);
    QVBoxLayout *card = m_column->top()->body();
    card->addLayout(line);
    card->addWidget(m_form);
    card->addWidget(m_answers);
    m_stepper = new Stepper(m_theme, this);
    card->addWidget(m_stepper);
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
    m_pause = add(tr("&Pause"), u"guidePause"_s, tr("No step begins or ends until you resume"), [this] {
        m_dialogs.act(
            {session() && session()->state().isPaused ? ProcedureAction::Kind::Resume : ProcedureAction::Kind::Pause});
    });
    m_rollBack = add(tr("Roll Back…"), u"guideRollBack"_s, tr("Be guided back to where this began"),
                     [this] { m_dialogs.act({ProcedureAction::Kind::RollBack}); });
    // As wide as either of its texts, so that the buttons after it keep their places.
    for (const QString &text : {tr("&Resume"), tr("&Pause")}) {
        m_pause->setText(text);
        m_pause->setMinimumWidth(std::max(m_pause->minimumWidth(), m_pause->sizeHint().width()));
    }
    m_primary = new GuideActionButton(m_theme, *m_guard, this);
    row->addWidget(m_primary->moreButton());
    m_export = add(tr("&Export…"), u"guideExport"_s, {},
                   [this] { session() ? m_dialogs.exportReport() : m_planning.exportPlan(); });
    m_try = add(tr("Try on a Copy…"), u"guideTry"_s, tr("Measure the migrations on a backup, away from production"),
                [this] { m_planning.tryOnCopy(); });
    row->addStretch();
    m_start =
        add(tr("Step &by Step"), u"guideStart"_s, {}, [this] { m_dialogs.start(m_draft, m_form->soak(), false); });
    m_run = add({}, u"guideRun"_s, {}, [this] { m_planning.run(m_form->soak()); });
    m_copy = add(tr("Copy Summary"), u"guideCopy"_s, tr("A few lines to paste into a chat"), [this] {
        QApplication::clipboard()->setText(guide_sections::report(session()->rollout(), m_guide.utc()).text);
        Q_EMIT announced(tr("Copied the summary."));
    });
    m_failed = add(tr("It Failed"), u"guideFailed"_s, tr("Pauses, and shows what has changed and the ways on"), [this] {
        m_dialogs.act({ProcedureAction::Kind::Fail});
        focusPrimary();
    });
    m_close = add(tr("&Done"), u"guideClose"_s, tr("Close this report. The journal is kept."),
                  [this] { m_guide.close(m_cluster); });
    for (QPushButton *button : {m_start, m_run, m_close})
        setButtonRole(button, ButtonRole::Primary)->installEventFilter(m_guard);
    row->addWidget(m_primary);
    connect(m_primary, &GuideActionButton::actionWanted, this, &GuidePage::act);
    connect(m_primary, &GuideActionButton::enterIgnored, this,
            [this] { Q_EMIT announced(tr("Enter does not confirm this. Click the button or press Space.")); });
    connect(m_guard, &RepeatGuard::keyDropped, this, [this] {
        Q_EMIT announced(tr("That key came too soon and was ignored. Wait a moment, then press it again."));
    });
}

void GuidePage::copyCommand(const QString &command)
{
    QApplication::clipboard()->setText(command);
    Q_EMIT announced(tr("Copied the command."));
}

void GuidePage::showReview(const Review &review)
{
    closeReview();
    m_review = new ReviewView(m_theme, review, this);
    connect(m_review, &ReviewView::answered, this, &GuidePage::closeReview);
    connect(m_review, &ReviewView::copyWanted, this, &GuidePage::copyCommand);
    m_review->runButton()->installEventFilter(m_guard); // it takes the place of the button that led here
    m_guard->restart();
    m_body->addWidget(m_review);
    m_review->show();
    m_review->setFocus();
    m_column->hide();
    speech::say(*this, review.question.title);
}

void GuidePage::closeReview(std::optional<bool> isApproved)
{
    ReviewView *view = std::exchange(m_review, nullptr);
    if (!view)
        return;
    m_column->show();
    m_guard->restart();
    if (view->isAncestorOf(window()->focusWidget()))
        focusPrimary();
    view->hide();
    view->deleteLater();
    const Review &review = view->review();
    if (const auto &next = isApproved == true ? review.approved : review.question.refused; isApproved && next)
        next();
}

bool GuidePage::takeEscape()
{
    const bool isReviewing = m_review != nullptr;
    closeReview(false);
    return isReviewing;
}

void GuidePage::focusPrimary()
{
    if (m_review)
        return m_review->setFocus();
    for (QWidget *each : std::initializer_list<QWidget *>{m_primary, m_close, m_run, m_start, m_form, m_sheet}) {
        if (!each->isHidden() && each->isEnabled())
            return each->setFocus();
    }
}

QString GuidePage::pasted(const QString &gate) const
{
    return (m_side->isHidden() ? m_sheet : m_question)->fieldText(gate);
}

void GuidePage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster)) {
        closeReview();
        dropMap();
        m_announced.clear();
        m_isChoosing = false;
        m_sheet->toTop();
    }
    refresh();
}

Badge GuidePage::badge(const std::vector<ClusterKey> &clusters) const
{
    for (const ClusterKey key : clusters) {
        if (const GuideController *running = m_guide.of(key); running && running->state().current())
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
    if (!session())
        closeReview();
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
    if (m_draft.request().kind().disablesPlugin())
        m_draft.setPlugin(words.value(0));
    else if (m_draft.request().kind().isRestore() && !words.isEmpty())
        m_draft.setValue(u"backup"_s, words.join(u' '));
    else if (!words.isEmpty() && (m_draft.isUpgrade() || m_draft.request().kind().isDatabaseUpgrade()))
        m_draft.setVersion(words.front());
    else if (!words.isEmpty())
        m_form->setKeys(words.join(u' '));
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
    m_answers->fitHeight(height() / 3);
    showStep();
}

void GuidePage::setSummary(const GuideSummary &summary)
{
    const auto &[mark, text, detail] = summary;
    m_mark->setVisible(mark != GuideMark::None);
    m_mark->setMark(mark);
    // The steps of a procedure are announced with their titles.
    if (isVisible() && (m_position->isHidden() || (session() && session()->stop())) && text != m_summary->text())
        speech::say(*this, text);
    m_summary->setRole(mark == GuideMark::None                   ? Label::Role::Muted
                       : session() || mark == GuideMark::Unknown ? Label::Role::Title
                                                                 : Label::Role::Heading);
    m_summary->setText(text);
    m_detail->setTextOrHide(detail);
}

void GuidePage::showControls()
{
    const GuideController *running = session();
    const bool isOpen = m_cluster.isOpen();
    const bool isOver = running && running->state().isOver();
    const bool isUnderWay = running && !isOver;
    using enum SheetColumn::Width;
    m_column->setWidth(!running ? ThreeColumns : isOver ? Prose : Full);
    for (QWidget *each : std::initializer_list<QWidget *>{m_position, m_pause, m_primary, m_primary->moreButton()})
        each->setVisible(isUnderWay);
    if (running || !isOpen) {
        m_releases->setProduct({});
        for (QWidget *each : std::initializer_list<QWidget *>{m_form, m_change, m_try})
            each->hide();
        m_answers->setVisible(isOver);
    }
    m_start->setVisible(isOpen && !running);
    m_run->setVisible(isOpen && !running);
    m_close->setVisible(isOver);
    m_copy->setVisible(isOver);
    const bool canGoBack = running && running->canRollBack();
    m_rollBack->setVisible(isUnderWay || canGoBack);
    m_rollBack->setEnabled(canGoBack);
    const bool leadsBack = (isUnderWay || canGoBack) && guide_sections::leadsBack(*running);
    setButtonRole(m_rollBack, leadsBack ? ButtonRole::Primary : ButtonRole::Plain);
    setButtonRole(m_close, leadsBack ? ButtonRole::Plain : ButtonRole::Primary);
    if (!isUnderWay) {
        dropMap();
        m_sheet->show();
        for (QWidget *each : std::initializer_list<QWidget *>{m_side, m_stepper, m_failed})
            each->hide();
    }
    if (!running) {
        m_chart->rest();
        m_chartCard->hide();
    }
    m_export->setVisible(isOpen && !isUnderWay);
    if (running)
        m_export->setText(tr("&Export…"));
}

void GuidePage::refresh()
{
    GuideController *running = session();
    const bool isOpen = m_cluster.isOpen();
    const bool isOver = running && running->state().isOver();
    // Before its button vanishes, or Qt passes the focus on to whatever comes next, such as Abort.
    const bool isNewPhase = m_start->isHidden() == (isOpen && !running) || m_close->isHidden() == isOver;
    const bool movesFocus = isNewPhase && isVisible() && isAncestorOf(window()->focusWidget());
    if (movesFocus)
        m_sheet->setFocus();
    if (!running) {
        m_announced = m_rehearsed = QString();
        m_dialogs.forgetName();
    } else {
        m_draft.forgetPasswords(); // the procedure has them now
    }
    m_isListingKept = m_isListingKept && !running;
    m_isListingPlugins = m_isListingPlugins && !running;
    m_isChoosing |= isOver; // the next one is seldom the same
    showControls();
    QStringList notices = running ? guide_sections::troubles(*running) : QStringList();
    if (ClusterAlerts *alerts = isOver ? nullptr : m_cluster.alerts())
        notices << alerts->plans().warnings(words::wording().language());
    m_notices->setNotices(notices);

    if (!isOpen) {
        setSummary({GuideMark::None, tr("No cluster is open. The guide leads through upgrades, restarts and "
                                        "configuration changes, and proves every step.")});
        m_sheet->setSections({{.rows = {{.id = u"file"_s, .actions = {{u"open"_s, tr("Open a Cluster…")}}}}}});
    } else if (!running) {
        // This leads to showPlan().
        m_draft.setState(m_cluster, m_clusters.state(m_cluster), m_guide.trial(m_cluster), m_guide.rollbacks(m_cluster),
                         m_guide.times());
        if (isVisible() && !m_draft.state()->isFirstSweep && std::exchange(m_hostsRead, cluster()) != m_cluster)
            m_planning.readHosts(false);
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
    if (const bool isCleanUp = m_draft.request().kind().isCleanUp();
        !std::exchange(m_isListingKept, isCleanUp) && isCleanUp) {
        m_planning.readHosts(false);
        return m_draft.forgetKept(); // which leads back here
    }
    if (const bool isOfPlugin = m_draft.request().kind().disablesPlugin();
        !std::exchange(m_isListingPlugins, isOfPlugin) && isOfPlugin)
        m_planning.readChanges();
    const ClusterState &state = *m_draft.state();
    const bool isKnown = !m_clusters.path(m_cluster).isEmpty() &&
                         ProcedureKind::of(m_draft.procedures().front().id).isUpgrade() &&
                         state.file->settings(TargetId{0}).install.kind == InstallSettings::Kind::Tarball;
    const bool isSeen =
        m_draft.prepared() && std::ranges::count(m_draft.prepared()->site, u"kind"_s, &SiteFact::fact) > 0;
    m_form->setInstallAsked(isKnown && !isSeen && !state.file->kubernetes &&
                            state.file->settings(TargetId{0}).install.composeFiles.isEmpty() &&
                            !(state.file->install && state.file->install->kind));
    m_form->setRehearsal(m_guide.isRehearsal(m_cluster));
    m_releases->setProduct(m_draft.isUpgrade() ? state.file->product : QString());
    const QString objection = m_draft.objection();
    const bool isBadTime = m_draft.reason(PlanReason::Kind::NotNow) != nullptr;
    if (!m_review) {
        m_reviewed = {state.file, m_draft.decision(), isBadTime};
    } else if (m_draft.prepared() && (state.file != m_reviewed.file || m_draft.decision() > m_reviewed.decision ||
                                      (isBadTime && !m_reviewed.isBadTime))) {
        closeReview();
        Q_EMIT announced(tr("The plan has changed since its review began."));
    }
    const bool mayRun = m_guide.mayRun(m_cluster, m_draft.steps());
    const QString noLogins = tr("To run the steps, Rollcall needs ssh logins. Add them in Setup.");
    if (m_draft.reason(PlanReason::Kind::NothingToDo))
        setSummary({GuideMark::Good, objection});
    else if (!objection.isEmpty())
        setSummary({m_draft.decision() == Plan::Decision::Refuse ? GuideMark::Bad : GuideMark::Unknown, objection});
    else
        setSummary({isBadTime ? GuideMark::Bad : markOf(m_draft), guide_words::verdict(m_draft),
                    mayRun ? QString() : noLogins});
    // Only an upgrade that is ready needs no choice.
    m_isChoosing |= !state.isFirstSweep && !m_draft.isChecking() &&
                    (!m_draft.isUpgrade() || (!objection.isEmpty() && m_draft.decision() == Plan::Decision::Refuse) ||
                     m_draft.reason(PlanReason::Kind::NothingToDo) || !m_draft.plan());
    m_form->setVisible(m_isChoosing || m_form->isInstallAsked());
    m_change->setVisible(m_form->isHidden());
    const GuideSection answers = guide_sections::answers(m_draft);
    m_answers->setVisible(!answers.rows.empty());
    m_answers->setSections({answers}, GuideSheetView::Look::Bare);
    m_answers->fitHeight(height() / 3);

    m_run->setText(isBadTime && objection.isEmpty() ? tr("R&un Anyway…")
                   : m_draft.isFinishing()          ? m_draft.offerToFinish()
                   : m_draft.isUpgrade()            ? tr("R&un the Upgrade…")
                                                    : tr("R&un…"));
    m_export->setText(tr("&Export Plan…"));
    if (!objection.isEmpty() && (m_start->hasFocus() || m_run->hasFocus()))
        m_sheet->setFocus();
    m_start->setEnabled(objection.isEmpty());
    m_run->setEnabled(objection.isEmpty() && mayRun);
    setButtonRole(m_start, mayRun || isBadTime ? ButtonRole::Plain : ButtonRole::Primary);
    setButtonRole(m_run, mayRun && !isBadTime ? ButtonRole::Primary : ButtonRole::Plain);
    m_start->setToolTip(objection.isEmpty() ? tr("Begin with the first step; nothing is changed by this") : objection);
    m_run->setToolTip(!objection.isEmpty() ? objection
                      : mayRun             ? tr("Shows all commands, asks once, and then runs them")
                                           : noLogins);
    m_try->setVisible(m_draft.prepared() && m_draft.prepared()->canBeTried &&
                      !m_draft.reason(PlanReason::Kind::NothingToDo));
    m_export->setToolTip(tr("Plan, checks and steps as Markdown, for the change ticket"));

    std::vector<GuideSection> sections;
    if (const GuideSessions::Interrupted *interrupted = m_guide.interrupted(m_cluster))
        sections.push_back(guide_sections::interrupted(*interrupted));
    if (GuideSection password = m_planning.passwordSection(); !password.rows.empty())
        sections.push_back(std::move(password));
    for (GuideSection &section : guide_sections::plan(m_draft))
        sections.push_back(std::move(section));
    m_sheet->setSections(std::move(sections));
}

void GuidePage::follow(const QString &link, const QString &row)
{
    if (link == "open"_L1)
        Q_EMIT openWanted();
    else if (!m_cluster.isOpen())
        return;
    else if (link == "disable-plugin"_L1 && !session())
        m_draft.setPlugin(row);
    else if (!ProcedureKind::of(link).id.isEmpty())
        reveal({.search = link == "backup"_L1 || row.isEmpty() ? link : QString(link + u' ' + row)});
    else if (link == "output"_L1)
        Q_EMIT announced(m_draft.addOutput(row, m_sheet->fieldText(row)));
    else
        m_planning.follow(link, row);
}

} // namespace rollcall
