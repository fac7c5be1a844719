// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/IncidentsPage.h"

#include "health/wording/Wording.h"
#include "history/ClusterHistory.h"
#include "history/incidents/IncidentFinding.h"
#include "history/incidents/IncidentJson.h"
#include "history/recording/FlightRecorder.h"
#include "platform/BackgroundTask.h"
#include "platform/SavedFile.h"
#include "report/IncidentReport.h"
#include "report/IncidentSource.h"
#include "ui/dialogs/AcknowledgeDialog.h"
#include "ui/dialogs/MaintenanceDialog.h"
#include "ui/incidents/IncidentList.h"
#include "ui/incidents/IncidentView.h"
#include "ui/parts/ButtonRole.h"
#include "ui/parts/Card.h"
#include "ui/parts/EmptyState.h"
#include "ui/parts/Label.h"
#include "ui/parts/SegmentedSwitch.h"
#include "ui/widgets/ChangesPanel.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/WrapLayout.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QJsonArray>
#include <QJsonDocument>
#include <QPushButton>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int MostShown = 2000;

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
    m_changes = new ChangesPanel(m_theme, m_story);
    m_changes->setObjectName(u"changes"_s);
    m_log = makeButton(tr("Show in the Log"), u"logOfIncident"_s, {});
    m_log->hide();
    m_record = makeButton(tr("Export &Recording…"), u"exportRecording"_s,
                          tr("Exports the raw answers around the selection, to be opened on another machine"));
    auto *links = new WrapLayout;
    links->setSpacing(m_theme.unit(2));
    m_story->body()->setSpacing(m_theme.gap());
    m_story->body()->addLayout(m_head);
    m_story->body()->addWidget(m_details, 1);
    m_story->body()->addWidget(m_changes, 1);
    m_story->body()->addLayout(links);
    for (QPushButton *button : {m_log, m_record})
        links->addWidget(setButtonRole(button, ButtonRole::Link));

    connect(m_log, &QPushButton::clicked, this, [this] {
        if (aroundChosen())
            Q_EMIT wanted({.page = u"logs"_s,
                           .from = showsChanges() ? m_changes->selected()->utc
                                                  : m_model.incident(m_table->currentIndex().row())->openedAt});
    });
    connect(m_record, &QPushButton::clicked, this, &IncidentsPage::exportRecording);
    connect(m_changes, &ChangesPanel::changed, this, &IncidentsPage::showSelected);
    connect(m_details, &IncidentView::wanted, this, &Page::wanted);
    connect(m_details, &IncidentView::announced, this, &Page::announced);
}

QWidget *IncidentsPage::makeActions()
{
    m_open = makeButton(tr("&Show That Moment"), u"openIncident"_s,
                        tr("Opens the node or the board as it was then (Enter)"));
    m_report = makeButton(tr("Re&port…"), u"reportOfIncident"_s,
                          tr("Saves a report of this incident as HTML or Markdown, in English"));
    m_bundle = makeButton(tr("&Bundle…"), u"bundleOfIncident"_s,
                          tr("Collects logs, figures and configurations of all nodes from this time, without secrets"));
    m_bundle->hide();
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
    m_span->addItem(tr("Last 90 days"), 90 * Day);
    m_span->addItem(tr("All"), qint64{-1});
    m_span->setCurrentIndex(1);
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

void IncidentsPage::showCluster(ClusterKey cluster)
{
    if (m_cluster.set(cluster)) {
        // Until the store answers, the page neither lists another cluster's past nor says that there is none.
        showIncidents({});
        m_changes->clear();
        m_empty->setTexts({}, {});
        disconnect(m_awaitingMaintenance);
    }
    disconnect(m_listening);
    disconnect(m_listeningMaintenance);
    disconnect(m_listeningChanges);
    if (ClusterHistory *of = history()) {
        const auto follow = [this] {
            if (isVisibleTo(window()))
                read();
        };
        m_listening = connect(of, &ClusterHistory::incidentsChanged, this, follow);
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
    (m_table->isVisible() ? static_cast<QWidget *>(m_table) : m_what)->setFocus();
}

void IncidentsPage::reveal(const Link &link)
{
    if (link.incident != 0)
        select(link.incident);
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
    const QDateTime now = history()->utc();
    Link place{u"board"_s};
    if (showsChanges()) {
        Q_EMIT wanted(Link::at(m_changes->selected()->utc, now, place));
        return;
    }
    const Incident &incident = *m_model.incident(m_table->currentIndex().row());
    if (!incident.targets.isEmpty() && findingOf(*m_clusters.state(m_cluster)->file, incident))
        place = {.page = u"node"_s, .from = incident.openedAt, .search = incident.targets.front()};
    // A little after its start, when the finding was certain, but before it first went away.
    constexpr qint64 Certain = 45'000;
    const auto gone = std::ranges::find_if(incident.course, [](const IncidentTurn &turn) { return !turn.severity; });
    const qint64 lasted = incident.openedAt.msecsTo(gone == incident.course.end() ? incident.closedAt : gone->at);
    // An incident stays open for a while after its finding is gone.
    const bool isOngoing = incident.isOpen() && (incident.course.empty() || incident.course.back().severity);
    Q_EMIT wanted(
        Link::at(isOngoing ? Link::present() : incident.openedAt.addMSecs(std::min(Certain, lasted / 2)), now, place));
}

void IncidentsPage::tick()
{
    const ClusterHistory *of = history();
    if (!of)
        return;
    // Updates the ages and the counts of open incidents. The set of incidents is already up to date.
    std::vector<Incident> incidents = m_model.incidents();
    for (Incident &open : of->openIncidents()) {
        const auto known = std::find_if(incidents.begin(), incidents.end(),
                                        [&open](const Incident &other) { return other.id == open.id; });
        if (known != incidents.end())
            *known = std::move(open);
    }
    m_model.setIncidents(std::move(incidents), of->utc());
    showSelected();
}

void IncidentsPage::read()
{
    ClusterHistory *of = history();
    if (showsChanges())
        m_changes->showChanges(of, m_span->currentData().toLongLong());
    m_reading = {};
    if (!of) {
        showIncidents({});
        return;
    }
    const qint64 span = m_span->currentData().toLongLong();
    if (span == 0) {
        if (of->isLoaded())
            showIncidents(of->openIncidents());
        return;
    }
    // No upper limit, because incidents may have later times from before the clock was set back.
    const qint64 from = span < 0 ? 0 : of->utc().toMSecsSinceEpoch() - span;
    const auto take = [this, of](std::vector<Incident> &&stored) {
        // Open incidents are known here, even if nothing can be stored.
        for (const Incident &open : of->openIncidents()) {
            std::erase_if(stored, [&](const Incident &other) { return other.id == open.id; });
            stored.push_back(open);
        }
        showIncidents(std::move(stored));
    };
    m_reading = of->readIncidents(from, std::numeric_limits<qint64>::max(), MostShown, take);
}

void IncidentsPage::showIncidents(std::vector<Incident> incidents)
{
    const ClusterHistory *of = history();
    const QDateTime now = of ? of->utc() : QDateTime::currentDateTimeUtc();
    m_notices->setNotices(of ? of->troubles() : QStringList());

    m_model.setIncidents(std::move(incidents), now);
    const bool isEmpty = m_model.rowCount() == 0;
    m_table->setVisible(!isEmpty);
    m_empty->setVisible(isEmpty);
    m_empty->setTexts(
        of ? tr("No incidents") : QString(),
        !m_cluster.isOpen() ? tr("No cluster is open. Incidents of its nodes would be listed here.")
        : !of               ? tr("No history is kept for this cluster.")
        : m_span->currentData().toLongLong() == 0
            ? tr("Nothing is wrong now. Choose a longer span to see earlier incidents.")
            : tr("A finding becomes an incident when it lasts. Choose a longer span to see earlier ones."));
    QStringList windows;
    if (of) {
        for (const MaintenanceWindow &window : of->maintenance()) {
            if (window.next(now))
                windows << IncidentsModel::window(window, now);
        }
    }
    m_summary->setVisible(!windows.isEmpty());
    m_summary->setText(tr("Maintenance: %1").arg(windows.join(u"; ")));
    m_maintenance->setEnabled(of != nullptr);
    if (m_wanted != 0) {
        if (const int row = m_model.rowOfIncident(m_wanted); row >= 0) {
            m_table->setCurrentIndex(m_model.index(row, 0));
            m_wanted = 0;
        }
    }
    if (!isEmpty && !m_table->currentIndex().isValid())
        m_table->setCurrentIndex(m_model.index(0, 0));
    // The empty table was hidden, and so lost the keyboard focus to the next widget.
    if (!isEmpty && m_wantsFocus && m_table->isVisible()) {
        m_wantsFocus = false;
        m_table->setFocus();
    }
    showSelected();
}

void IncidentsPage::select(qint64 incident)
{
    m_wanted = incident;
    m_what->setCurrentIndex(0);
    if (m_model.rowOfIncident(incident) < 0 && m_span->currentIndex() != m_span->count() - 1)
        m_span->setCurrentIndex(m_span->count() - 1);
    else
        read();
}

void IncidentsPage::showSelected()
{
    const Incident *incident = m_model.incident(m_table->currentIndex().row());
    const ClusterHistory *of = history();
    m_acknowledge->setEnabled(!showsChanges() && incident && incident->isOpen() && of);
    m_export->setEnabled((showsChanges() ? m_changes->model().rowCount() : m_model.rowCount()) > 0);
    m_acknowledge->setVisible(m_acknowledge->isEnabled());
    for (QPushButton *button : {m_open, m_record, m_log, m_bundle})
        button->setEnabled(of && aroundChosen());
    const bool hasStory = incident && of && !showsChanges();
    m_headline->setText(hasStory ? IncidentsModel::headline(*incident) : tr("State changes"));
    if (hasStory)
        m_details->showIncident(m_cluster, *incident, m_model.effects(m_table->currentIndex().row()), of->utc());
    m_list->setVisible(!showsChanges());
    m_details->setVisible(hasStory);
    m_report->setVisible(hasStory);
    m_changes->setVisible(showsChanges());
    m_story->setVisible(hasStory || showsChanges());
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
    const ClusterHistory *of = history();
    if (!of)
        return std::nullopt;
    const QDateTime now = of->utc();
    const auto around = [&now](const QString &title, const QDateTime &from, const QDateTime &to) {
        return RecordingDialog::Around{title, from.addSecs(-Before), std::min(to.addSecs(After), now)};
    };
    if (showsChanges()) {
        const StateChange *change = m_changes->selected();
        return change ? std::optional(around(tr("Around the chosen change"), change->utc, change->utc)) : std::nullopt;
    }
    const Incident *incident = m_model.incident(m_table->currentIndex().row());
    if (!incident)
        return std::nullopt;
    return around(tr("Around the chosen incident"), incident->openedAt, incident->isOpen() ? now : incident->closedAt);
}

void IncidentsPage::offerBundles()
{
    m_bundle->show();
    m_log->show();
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
    const int row = m_table->currentIndex().row();
    if (!m_model.incident(row) || !history())
        return;
    const auto effects = m_model.effects(row);
    const IncidentCase chosen{m_clusters.state(m_cluster)->file->name,
                              *m_model.incident(row),
                              {effects.begin(), effects.end()},
                              history()->utc()};
    const auto write = [chosen, folder = history()->folder()](const QString &path) {
        return saveFile(path, incidentReport(IncidentSource::completedFrom(folder, chosen),
                                             reportFormatOf(path).value_or(ReportFormat::Html)));
    };
    const QString name = u"incident-%1.html"_s.arg(chosen.incident.id);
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
    const Incident *incident = m_model.incident(m_table->currentIndex().row());
    if (!incident || !incident->isOpen() || !history())
        return;
    connect(AcknowledgeDialog::ask(m_theme, *history(), *incident, this), &AcknowledgeDialog::acknowledged, this,
            [this] { Q_EMIT announced(tr("Acknowledged.")); });
}

void IncidentsPage::editMaintenance()
{
    const ClusterHistory *of = history();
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
    auto *dialog = new MaintenanceDialog(m_theme, names, of->maintenance(), of->utc(), this);
    connect(dialog, &MaintenanceDialog::changed, this,
            [cluster = m_cluster](const std::vector<MaintenanceWindow> &windows) {
                if (ClusterHistory *now = cluster.history())
                    now->setMaintenance(windows);
            });
    dialog->open();
}

void IncidentsPage::exportAs()
{
    if (showsChanges()) {
        exportChanges();
        return;
    }
    const QString cluster = m_clusters.state(m_cluster)->file->name;
    m_prompts.askSaveFile(this, tr("Export the incidents"), u"incidents.csv"_s, [this, cluster](const QString &path) {
        if (path.isEmpty())
            return;
        const std::vector<Incident> &incidents = m_model.incidents();
        QByteArray content;
        if (path.endsWith(u".json"_s, Qt::CaseInsensitive)) {
            QJsonArray array;
            for (const Incident &incident : incidents)
                array.append(toJson(incident));
            content = QJsonDocument(QJsonObject{{u"cluster"_s, cluster}, {u"incidents"_s, array}}).toJson();
        } else if (path.endsWith(u".md"_s, Qt::CaseInsensitive)) {
            content = toMarkdown(incidents, cluster).toUtf8();
        } else {
            content = toCsv(incidents);
        }
        save(path, content);
    });
}

void IncidentsPage::exportChanges()
{
    const QString cluster = m_clusters.state(m_cluster)->file->name;
    m_prompts.askSaveFile(this, tr("Export the state changes"), u"changes.csv"_s, [this, cluster](const QString &path) {
        const std::vector<StateChange> &changes = m_changes->model().changes();
        if (!path.isEmpty())
            save(path, path.endsWith(u".json"_s, Qt::CaseInsensitive) ? toJson(changes, cluster) : toCsv(changes));
    });
}

void IncidentsPage::save(const QString &path, const QByteArray &content)
{
    if (const Result<void> saved = saveFile(path, content); !saved) {
        m_prompts.showError(this, tr("Cannot export the list"), tr("%1: %2").arg(path, saved.error().message), {});
        return;
    }
    Q_EMIT announced(tr("Exported to %1.").arg(path));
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
