// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/IncidentsPage.h"

#include "guide/rollout/RolloutReport.h"
#include "history/ClusterHistory.h"
#include "history/recording/FlightRecorder.h"
#include "incidents/IncidentFinding.h"
#include "platform/BackgroundTask.h"
#include "platform/SavedFile.h"
#include "report/IncidentReport.h"
#include "report/IncidentSource.h"
#include "report/period/PeriodReport.h"
#include "ui/dialogs/AcknowledgeDialog.h"
#include "ui/dialogs/MaintenanceDialog.h"
#include "ui/dialogs/RecorderWarning.h"
#include "ui/incidents/IncidentList.h"
#include "ui/incidents/IncidentView.h"
#include "ui/incidents/SummaryView.h"
#include "ui/models/Words.h"
#include "ui/models/shell/PastReader.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/Card.h"
#include "ui/widgets/ChangesPanel.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/Speech.h"
#include "ui/widgets/WrapLayout.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int UsualSpan = 3; ///< the index of 30 days

} // namespace

IncidentsPage::IncidentsPage(const PageContext &context, QWidget *parent) : Page(context, parent)
{
    QVBoxLayout *whole = makeBody();
    whole->addLayout(makeToolbar());
    m_summary = new Label(m_theme, Label::Role::Muted, {}, this);
    m_summary->setObjectName(u"maintenanceLine"_s);
    whole->addWidget(m_summary);
    m_list = new Card(m_theme, {}, this);
    m_list->setFlush();
    m_table = new IncidentList(m_model, m_theme, m_list);
    m_table->setObjectName(u"incidentTable"_s);
    m_table->setAccessibleName(tr("Incidents"));
    m_list->body()->addWidget(m_table);
    m_empty = new EmptyState(m_theme, {}, {}, m_list);
    m_empty->textLabel()->setObjectName(u"incidentsEmpty"_s);
    m_list->body()->addWidget(m_empty);
    makeStory(context);
    m_halves = new QHBoxLayout;
    m_halves->addWidget(m_list, 3);
    m_halves->addWidget(m_story, 7);
    whole->addLayout(m_halves, 1);

    for (QAbstractItemView *view :
         {static_cast<QAbstractItemView *>(m_table), m_changes->findChild<QAbstractItemView *>()})
        connect(view, &QAbstractItemView::activated, this, &IncidentsPage::openSelected);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &IncidentsPage::showSelected);
    connect(&m_theme, &Theme::changed, this, &IncidentsPage::arrange);
    read();
}

void IncidentsPage::makeStory(const PageContext &context)
{
    m_story = new Card(m_theme, {}, this);
    m_headline = new Label(m_theme, Label::Role::Heading, {}, m_story);
    m_headline->setObjectName(u"incidentHeadline"_s);
    m_head = new QHBoxLayout;
    m_head->addWidget(m_headline, 1);
    m_head->addWidget(makeActions());
    m_details = new IncidentView(context, m_story);
    m_period = new SummaryView(m_theme, m_story);
    m_changes = new ChangesPanel(m_theme, m_story);
    m_changes->setObjectName(u"changes"_s);
    m_log = makeButton(tr("Show in the Log"), u"logOfIncident"_s, {});

    m_record = makeButton(tr("Export &Recording…"), u"exportRecording"_s,
                          tr("Exports the raw answers around the selection, to be opened on another machine"));
    auto *links = new WrapLayout;
    links->setSpacing(m_theme.unit(2));
    m_story->body()->setSpacing(m_theme.gap());
    m_story->body()->addLayout(m_head);
    m_story->body()->addWidget(m_details, 1);
    m_story->body()->addWidget(m_period, 1);
    m_story->body()->addWidget(m_changes, 1);
    m_story->body()->addLayout(links);
    for (QPushButton *button : {m_log, m_record})
        links->addWidget(setButtonRole(button, ButtonRole::Link));

    connect(m_log, &QPushButton::clicked, this, [this] {
        if (aroundChosen())
            Q_EMIT wanted(
                {.page = u"logs"_s, .from = showsChanges() ? m_changes->selected()->utc : chosen()->row.begin});
    });
    connect(m_record, &QPushButton::clicked, this, &IncidentsPage::exportRecording);
    connect(m_changes, &ChangesPanel::changed, this, &IncidentsPage::showSelected);
    connect(m_details, &IncidentView::eventsRead, this, &IncidentsPage::showSelected);
    connect(m_details, &IncidentView::wanted, this, &Page::wanted);
    connect(m_details, &IncidentView::announced, this, &Page::announced);
}

QWidget *IncidentsPage::makeActions()
{
    m_open = makeButton(tr("&Show That Moment"), u"openIncident"_s,
                        tr("Opens the node or the board as it was then (Enter)"));
    m_report = makeButton(tr("Re&port…"), u"reportOfIncident"_s, tr("Saves a report of the selection, in English"));
    m_bundle = makeButton(tr("&Bundle…"), u"bundleOfIncident"_s,
                          tr("Collects logs, figures and configurations of all nodes from this time, without secrets"));

    m_acknowledge = makeButton(tr("A&cknowledge…"), u"acknowledgeIncident"_s,
                               tr("Tell others that you are working on it, and pause reminders (A)"));
    m_acknowledge->setShortcut(QKeySequence(Qt::Key_A));
    auto *actions = new QWidget(m_story);
    auto *line = new WrapLayout(actions);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(m_theme.unit());
    for (QPushButton *button : {m_open, m_report, m_bundle, setButtonRole(m_acknowledge, ButtonRole::Primary)})
        line->addWidget(button);
    connect(m_open, &QPushButton::clicked, this, &IncidentsPage::openSelected);
    connect(m_report, &QPushButton::clicked, this, &IncidentsPage::saveReport);
    connect(m_acknowledge, &QPushButton::clicked, this, &IncidentsPage::acknowledge);
    connect(m_bundle, &QPushButton::clicked, this, [this] {
        if (const auto around = aroundChosen())
            Q_EMIT wanted({.page = u"bundle"_s, .from = around->from, .to = around->to});
    });
    return actions;
}

QLayout *IncidentsPage::makeToolbar()
{
    m_what = new SegmentedSwitch(m_theme, tr("What is listed"), {tr("Incidents"), tr("State changes")}, this);
    m_what->setObjectName(u"incidentsWhat"_s);
    m_span = new QComboBox(this);
    m_span->setObjectName(u"incidentsSpan"_s);
    m_span->setAccessibleName(tr("Which incidents"));
    m_span->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    constexpr qint64 Day = 86400000;
    m_span->addItem(tr("Open ones"), qint64{0});
    m_span->addItem(tr("Last 24 hours"), Day);
    m_span->addItem(tr("Last 7 days"), 7 * Day);
    m_span->addItem(tr("Last 30 days"), 30 * Day);
    m_span->addItem(tr("Last 90 days"), 90 * Day);
    m_span->addItem(tr("All"), qint64{-1});
    m_span->setCurrentIndex(UsualSpan);
    m_maintenance =
        makeButton(tr("&Maintenance…"), u"editMaintenance"_s, tr("Times when problems of nodes notify nobody"));
    m_export = makeButton(tr("&Export…"), u"exportIncidents"_s,
                          tr("Exports the list as CSV or JSON, and incidents also as Markdown"));
    auto *line = new WrapLayout;
    line->setSpacing(m_theme.unit());
    line->addWidget(m_what);
    line->addWidget(m_span);
    line->addStretch();
    line->addWidget(m_maintenance);
    line->addWidget(m_export);
    if (m_clusters.isRecorded()) {
        for (QWidget *ofWatch : std::initializer_list<QWidget *>{m_what, m_span, m_maintenance})
            ofWatch->hide();
    }
    connect(m_what, &SegmentedSwitch::currentChanged, this, &IncidentsPage::read);
    connect(m_span, &QComboBox::currentIndexChanged, this, &IncidentsPage::read);
    connect(m_maintenance, &QPushButton::clicked, this, &IncidentsPage::editMaintenance);
    connect(m_export, &QPushButton::clicked, this, &IncidentsPage::exportAs);
    return line;
}

ClusterHistory *IncidentsPage::history() const
{
    return m_cluster.history();
}

const IncidentsModel::Item *IncidentsPage::chosen() const
{
    return showsChanges() || !m_source || !m_cluster.isOpen() ? nullptr : m_model.item(m_table->currentIndex().row());
}

qint64 IncidentsPage::span() const
{
    return m_clusters.isRecorded() ? -1 : m_span->currentData().toLongLong();
}

QDateTime IncidentsPage::now() const
{
    return history() ? history()->utc() : QDateTime::currentDateTimeUtc();
}

std::pair<qint64, qint64> IncidentsPage::period() const
{
    const qint64 to = m_source->end().toMSecsSinceEpoch();
    return {span() < 0 ? m_source->begin().toMSecsSinceEpoch() : to - span(), to};
}

void IncidentsPage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster)) {
        // Until the store answers, the page neither lists another cluster's past nor says that there is none.
        showPast({});
        m_changes->clear();
        m_empty->setTexts({}, m_clusters.isRecorded() ? tr("Reading the recording…") : QString());
        disconnect(m_awaitingMaintenance);
    }
    disconnect(m_listening);
    disconnect(m_listeningMaintenance);
    disconnect(m_listeningChanges);
    disconnect(m_listeningTroubles);
    if (ClusterHistory *of = history()) {
        const auto follow = [this] {
            if (isVisibleTo(window()))
                read();
        };
        m_listening = connect(of, &ClusterHistory::incidentsChanged, this, follow);
        m_listeningTroubles = connect(of, &ClusterHistory::troublesChanged, this, follow);
        m_listeningMaintenance = connect(of, &ClusterHistory::maintenanceChanged, this, follow);
        m_listeningChanges = connect(&of->recorder(), &FlightRecorder::changed, this, [this, follow] {
            if (showsChanges())
                follow();
        });
    }
    read();
}

void IncidentsPage::entered()
{
    m_wantsFocus = !showsChanges();
    if (chosen() && !aroundChosen())
        m_wanted.emplace(); // an incident that has opened since comes before the summary
    (m_table->isVisible() ? static_cast<QWidget *>(m_table) : m_what)->setFocus();
}

void IncidentsPage::reveal(const Link &link)
{
    const QString key = link.incident != 0 ? QString::number(link.incident) : link.search;
    if (key.isEmpty())
        return;
    m_wanted = key;
    m_what->setCurrentIndex(0);
    if (key == IncidentsModel::SummaryKey)
        m_span->setCurrentIndex(UsualSpan);
    read();
}

Badge IncidentsPage::badge(const std::vector<ClusterKey> &clusters) const
{
    int count = 0;
    State worst = State::Unknown;
    for (const ClusterKey key : clusters) {
        const ClusterHistory *of = m_clusters.history(key);
        if (!of)
            continue;
        for (const Incident &incident : of->openIncidents()) {
            if (!incident.isRoot())
                continue;
            ++count;
            if (!incident.isInMaintenance && !incident.isAcknowledged(of->utc()))
                worst = std::max(worst, stateOf(incident.severity));
        }
    }
    return count == 0 ? Badge{} : Badge{QString::number(count), worst};
}

void IncidentsPage::openSelected()
{
    if (!aroundChosen())
        return;
    Link place{u"board"_s};
    QDateTime moment = showsChanges() ? m_changes->selected()->utc : chosen()->row.begin;
    if (const IncidentsModel::Item *item = chosen(); item && item->incident) {
        const Incident &incident = item->incident->incident;
        if (!incident.targets.isEmpty() && findingOf(*m_clusters.state(m_cluster)->file, incident))
            place = {.page = u"node"_s, .from = incident.openedAt, .search = incident.targets.front()};
        // A little after its start, when the finding was certain, but before it first went away.
        constexpr qint64 Certain = 45'000;
        const auto gone =
            std::ranges::find_if(incident.course, [](const IncidentTurn &turn) { return !turn.severity; });
        const qint64 lasted = incident.openedAt.msecsTo(
            gone == incident.course.end() ? item->row.end : std::min(item->row.end, gone->at));
        moment = item->row.isOngoing ? Link::present() : incident.openedAt.addMSecs(std::min(Certain, lasted / 2));
    }
    place = Link::at(moment, history() ? now() : moment, place);
    Q_EMIT wanted(place);
    if (!place.moment.isValid())
        Q_EMIT announced(tr("Boards are kept for 24 hours, so these are the charts of that time."));
}

void IncidentsPage::tick()
{
    if (const ClusterHistory *of = history(); of && m_source) {
        m_model.refresh(of->openIncidents(), now());
        // Nothing announces new figures for the summary, or a procedure's progress.
        if (!m_reading.isRunning() && !showsChanges() && m_source->end().secsTo(now()) >= 30)
            read();
    }
    showSelected();
}

void IncidentsPage::read()
{
    ClusterHistory *of = history();
    if (showsChanges())
        m_changes->showChanges(of, span());
    m_reading = {};
    if (of || (m_cluster.isOpen() && m_clusters.isRecorded()))
        m_reading = readPast(m_clusters, m_cluster, span() < 0 ? 0 : now().toMSecsSinceEpoch() - span(),
                             std::bind_front(&IncidentsPage::showPast, this));
    else
        showPast({});
}

void IncidentsPage::showPast(const ClusterPast &past)
{
    const ClusterHistory *of = history();
    QStringList notices =
        of ? of->troubles() : QStringList{m_clusters.caption(), past.source ? past.source->damage() : QString()};
    notices.removeAll(QString());
    m_notices->setNotices(notices);
    m_source = past.source;
    m_isSummaryRead = false;
    m_readingSummary = {};
    std::vector<IncidentCase> cases = m_source ? m_source->cases() : std::vector<IncidentCase>();
    if (span() == 0)
        std::erase_if(cases, [](const IncidentCase &each) { return !each.incident.isOpen(); });
    m_model.setPast(cases, past.procedures, m_source && span() != 0, now());
    const bool isEmpty = m_model.rowCount() == 0;
    m_table->setVisible(!isEmpty);
    m_empty->setVisible(isEmpty);
    m_empty->setTexts(of ? tr("No incidents") : QString(),
                      !m_cluster.isOpen() ? tr("No cluster is open. Incidents of its nodes would be listed here.")
                      : of                ? tr("Nothing is wrong now. Choose a longer span to see earlier incidents.")
                                          : tr("No history is kept for this cluster."));
    QStringList windows;
    if (of) {
        for (const MaintenanceWindow &window : of->maintenance()) {
            if (window.next(now()))
                windows << IncidentsModel::window(window, now());
        }
    }
    m_summary->setVisible(!windows.isEmpty());
    m_summary->setText(tr("Maintenance: %1").arg(windows.join(u"; ")));
    m_maintenance->setEnabled(of != nullptr);
    const QString key = m_wanted.value_or(QString());
    if (const int row = m_model.rowAbout(key); m_source && row < 0 && !key.isEmpty() && span() >= 0) {
        m_span->setCurrentIndex(m_span->count() - 1);
    } else if (m_source && (m_wanted || !m_table->currentIndex().isValid())) {
        m_wanted.reset();
        m_table->setCurrentIndex(m_model.index(row >= 0 ? row : std::max(0, m_model.firstOpenRow()), 0));
    }
    // The empty table was hidden, and so lost the keyboard focus to the next widget.
    if (!isEmpty && m_wantsFocus && m_table->isVisible()) {
        m_wantsFocus = false;
        m_table->setFocus();
    }
    showSelected();
}

void IncidentsPage::select(qint64 incident)
{
    reveal({.page = id(), .incident = incident});
}

void IncidentsPage::showSelected()
{
    const IncidentsModel::Item *item = chosen();
    const bool isSummary = item && !item->incident && !item->procedure;
    m_acknowledge->setEnabled(item && item->incident && item->incident->incident.isOpen() && history());
    m_acknowledge->setVisible(m_acknowledge->isEnabled());
    setButtonRole(m_report, m_acknowledge->isEnabled() ? ButtonRole::Plain : ButtonRole::Primary);
    m_export->setEnabled(showsChanges() ? m_changes->model().rowCount() > 0
                                        : m_model.rowCount() > (span() == 0 ? 0 : 1));
    for (QPushButton *button : {m_open, m_record, m_log, m_bundle}) {
        button->setEnabled(aroundChosen().has_value());
        button->setVisible(!isSummary && (button == m_open || (history() && (button == m_record || m_offersBundles))));
    }
    const bool isMadeUp = history() && history()->hasSimulatedPast() && !m_period->title().isEmpty();
    const QString period = isMadeUp ? tr("%1 (made up)").arg(m_period->title()) : m_period->title();
    m_headline->setText(isSummary ? period : item ? item->row.title : tr("State changes"));
    if (item && item->incident) {
        IncidentCase shown = *item->incident;
        shown.knownUntil = history() ? now() : shown.knownUntil;
        m_details->showIncident(m_cluster, std::move(shown));
    } else if (item && item->procedure) {
        m_details->showProcedure(accountOf(*item->procedure, words::wording()), now());
    } else if (item && !std::exchange(m_isSummaryRead, true)) {
        readSummary();
    }
    m_list->setVisible(!showsChanges());
    m_details->setVisible(item && !isSummary);
    if (!isSummary)
        m_isSummaryRead = false;
    m_period->setVisible(isSummary && !m_period->isHidden()); // shown once it has been read
    m_report->setVisible(item != nullptr);
    m_changes->setVisible(showsChanges());
    m_story->setVisible(item || showsChanges());
}

void IncidentsPage::readSummary()
{
    m_readingSummary = runInBackground<PeriodInput>(
        [source = m_source, range = period(), wording = words::wording()] {
            return source->period(range.first, range.second, wording);
        },
        [this](PeriodInput &&input) {
            m_period->setPeriod(input);
            m_period->show();
            showSelected();
        });
}

bool IncidentsPage::showsChanges() const
{
    return m_what->currentIndex() == 1;
}

std::optional<RecordingDialog::Around> IncidentsPage::aroundChosen() const
{
    // Includes the time before and after the incident, to show causes and consequences.
    constexpr int Before = 10 * 60;
    constexpr int After = 5 * 60;
    const auto around = [this](const QString &title, const QDateTime &from, const QDateTime &to) {
        return RecordingDialog::Around{title, from.addSecs(-Before), std::min(to.addSecs(After), now())};
    };
    if (const StateChange *change = m_changes->selected(); change && showsChanges() && history())
        return around(tr("Around the chosen change"), change->utc, change->utc);
    const IncidentsModel::Item *item = chosen();
    if (!item || !item->row.begin.isValid())
        return std::nullopt;
    return around(item->incident ? tr("Around the chosen incident") : tr("Around the chosen change"), item->row.begin,
                  item->row.end);
}

void IncidentsPage::offerBundles()
{
    m_offersBundles = true;
}

void IncidentsPage::exportRecording()
{
    if (!history())
        return;
    auto *dialog = new RecordingDialog(m_theme, m_prompts, m_clusters, m_cluster, aroundChosen(), this);
    connect(dialog, &RecordingDialog::exported, this,
            [this](const QString &path) { Q_EMIT announced(tr("Exported to %1.").arg(path)); });
    dialog->open();
}

void IncidentsPage::saveReport()
{
    const IncidentsModel::Item *item = chosen();
    if (!item)
        return;
    const auto write = [of = *item, source = m_source, range = period()](const QString &path) {
        const ReportFormat format = reportFormatOf(path).value_or(ReportFormat::Html);
        if (of.procedure)
            return savePrivateFile(path,
                                   format == ReportFormat::Html
                                       ? reportHtml(*of.procedure->state, of.procedure->lastAt).toUtf8()
                                       : accountMarkdown(of.procedure->state->plan->cluster, accountOf(*of.procedure)));
        return savePrivateFile(path, of.incident ? incidentReport(source->completed(*of.incident), format)
                                                 : periodReport(source->period(range.first, range.second), format));
    };
    const QString name = item->incident    ? u"incident-%1.html"_s.arg(item->row.incident)
                         : item->procedure ? u"procedure.html"_s
                                           : u"summary.html"_s;
    m_prompts.askSaveFile(this, tr("Save the report as .html or .md"), name, [this, write](const QString &path) {
        if (path.isEmpty())
            return;
        runInBackground<Result<void>>(this, std::bind_front(write, path), [this, path](Result<void> &&saved) {
            if (saved)
                Q_EMIT announced(tr("Exported to %1.").arg(path));
            else
                m_prompts.showError(this, tr("Cannot save the report"), tr("%1: %2").arg(path, saved.error().message),
                                    {});
        });
    });
}

void IncidentsPage::acknowledge()
{
    const IncidentsModel::Item *item = chosen();
    if (!item || !item->incident || !history())
        return;
    connect(AcknowledgeDialog::ask(m_theme, *history(), m_cluster.alerts(), item->incident->incident, this),
            &AcknowledgeDialog::acknowledged, this, [this] { speech::say(*this, tr("Acknowledged.")); });
}

void IncidentsPage::editMaintenance()
{
    ClusterHistory *of = history();
    disconnect(m_awaitingMaintenance);
    if (!of)
        return;
    if (!of->isLoaded()) {
        // A dialog that began with an empty list would write it over the stored windows.
        m_awaitingMaintenance = connect(of, &ClusterHistory::maintenanceChanged, this, &IncidentsPage::editMaintenance);
        return;
    }
    QStringList names;
    const ClusterStatePtr state = m_clusters.state(m_cluster);
    for (const TargetStatePtr &target : state->targets)
        names.append(target->settings.name);
    auto *dialog = new MaintenanceDialog(m_theme, names, *of, this);
    warnOfUntoldRecorder(m_theme, *dialog, m_cluster.alerts());
    dialog->open();
}

void IncidentsPage::exportAs()
{
    const auto save = [this, cluster = m_clusters.state(m_cluster)->file->name](const QString &path) {
        if (path.isEmpty())
            return;
        const std::vector<StateChange> &changes = m_changes->model().changes();
        const QByteArray content = !showsChanges()                                  ? m_model.exported(path, cluster)
                                   : path.endsWith(u".json"_s, Qt::CaseInsensitive) ? toJson(changes, cluster)
                                                                                    : toCsv(changes);
        if (const Result<void> saved = savePrivateFile(path, content))
            Q_EMIT announced(tr("Exported to %1.").arg(path));
        else
            m_prompts.showError(this, tr("Cannot export the list"), tr("%1: %2").arg(path, saved.error().message), {});
    };
    m_prompts.askSaveFile(this, showsChanges() ? tr("Export the state changes") : tr("Export the incidents"),
                          showsChanges() ? u"changes.csv"_s : u"incidents.csv"_s, save);
}

void IncidentsPage::arrange()
{
    const auto besideFrom = [this](int units) {
        return width() < m_theme.unit(units) ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight;
    };
    m_halves->setDirection(besideFrom(66));
    m_head->setDirection(besideFrom(125));
}

} // namespace rollcall
