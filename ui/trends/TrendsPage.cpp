// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/trends/TrendsPage.h"

#include "base/Utc.h"
#include "history/samples/ObservationSamples.h"
#include "platform/SavedFile.h"
#include "ui/charts/TimeChart.h"
#include "ui/models/Words.h"
#include "ui/models/setup/SetupRows.h"
#include "ui/models/shell/Timeline.h"
#include "ui/models/trends/TrendsCsv.h"
#include "ui/trends/ChartGrid.h"
#include "ui/trends/StacksView.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/NoticeBar.h"
#include "ui/widgets/SegmentedSwitch.h"

#include <QBuffer>
#include <QInputDialog>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QStackedLayout>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

/// The row of Setup that would bring the nodes' own figures; nothing if some arrive, or are still being asked for.
static std::optional<SetupRow> rowForFigures(const ClusterState &state)
{
    const auto hasFigures = [](const TargetStatePtr &target) {
        return target->settings.isNode() && (target->facts.metrics || StacksView::isOffered(target));
    };
    if (state.isFirstSweep || std::ranges::any_of(state.targets, hasFigures))
        return {};
    for (const SetupRow &row : SetupRow::of(state)) {
        if (row.kind == SetupRow::Kind::Goroutines || (row.kind == SetupRow::Kind::Metrics && !row.isSettled()))
            return row;
    }
    return {};
}

TrendsPage::TrendsPage(const PageContext &context, QWidget *parent) : Page(context, parent), m_model(m_clusters)
{
    QVBoxLayout *body = makeBody();
    m_tools = new TrendsToolbar(m_model, m_clusters, m_theme, this);
    body->addWidget(m_tools);

    auto *stage = new QWidget(this);
    m_stack = new QStackedLayout(stage);
    m_stack->addWidget(makeEmpty());
    m_grid = new ChartGrid(m_model, m_clusters, m_theme, stage);
    m_stack->addWidget(m_grid);
    body->addWidget(stage, 7);
    m_stacks = new StacksView(context, this);
    m_stacks->hide();
    body->addWidget(m_stacks, 8);

    connect(&m_model, &TrendsModel::changed, this, &TrendsPage::showContents);
    connect(&m_model, &TrendsModel::chartsChanged, this, &TrendsPage::showCharts);
    connect(&m_tools->views(), &SegmentedSwitch::currentChanged, this, &TrendsPage::showView);
    connect(m_stacks, &StacksView::announced, this, &Page::announced);
    connect(m_notices, &NoticeBar::actionWanted, this,
            [this] { Q_EMIT wanted({.page = u"setup"_s, .search = m_setupRow}); });
    connect(&m_model, &TrendsModel::rangeChanged, this, &TrendsPage::showContents);
    connect(&m_model, &TrendsModel::targetsChanged, this, &TrendsPage::showContents);
    connect(m_tools, &TrendsToolbar::thresholdWanted, this, &TrendsPage::editThreshold);
    connect(m_tools, &TrendsToolbar::exportWanted, this, &TrendsPage::askExport);
    connect(m_grid, &ChartGrid::chartAdded, this, &TrendsPage::connectChart);
    connect(&m_clusters, &OpenClusters::changed, this, [this](ClusterKey key) {
        if (key == m_cluster && isVisible())
            refresh();
    });
    for (const auto signal : {&OpenClusters::opened, &OpenClusters::closed})
        connect(&m_clusters, signal, this, [this] {
            if (isVisible())
                refresh();
        });
    connect(&m_theme, &Theme::changed, this, &TrendsPage::restyle);
    restyle();
}

void TrendsPage::entered()
{
    refresh();
    if (charts().empty())
        m_emptyAction->setFocus();
    else
        charts().front()->setFocus(Qt::TabFocusReason);
}

void TrendsPage::reveal(const Link &link)
{
    if (link.search == u"goroutines") {
        m_tools->views().setCurrentIndex(TrendsToolbar::Goroutines);
        m_stacks->choose(link.target);
    } else if (link.search.startsWith(figures::OfActivity)) {
        m_tools->views().setCurrentIndex(TrendsToolbar::Users);
        m_model.showAll();
        if (link.search != figures::OfActivity)
            m_model.isolate(link.search);
    } else if (link.from.isValid() || link.search == u"nodes") {
        m_tools->views().setCurrentIndex(TrendsToolbar::Overview);
    }
    if (link.to.isValid())
        m_model.zoom({link.from.toMSecsSinceEpoch(), link.to.toMSecsSinceEpoch()});
    else if (link.from.isValid() && link.search == u"goroutines") // up to now, so that the forecast shows
        m_model.setSpan(*std::ranges::lower_bound(TrendsModel::spans().begin(), TrendsModel::spans().end() - 1,
                                                  2 * (m_model.utcNow() - link.from.toMSecsSinceEpoch())));
    else if (link.from.isValid())
        m_model.showMoment(link.from.toMSecsSinceEpoch());
}

void TrendsPage::tick()
{
    m_model.tick();
}

void TrendsPage::refresh()
{
    const std::vector<ClusterKey> keys = m_clusters.keys();
    if (!m_cluster.isOpen())
        m_cluster.set(keys.empty() ? ClusterKey{} : keys.front());
    if (showsStacks())
        m_stacks->refresh(m_cluster);
    m_model.setCluster(m_cluster);
    // Moving the time strip out of a zoomed range takes the charts along.
    const std::optional<qint64> moment = m_clusters.isRecorded() ? std::optional(m_model.utcNow()) : std::nullopt;
    const TrendRange range = m_model.range();
    if (std::exchange(m_moment, moment) != moment && !m_model.followsNow() &&
        (m_model.utcNow() < range.from || m_model.utcNow() > range.to))
        m_model.setSpan(range.span());
    m_model.tick();
    showContents();
}

bool TrendsPage::showsStacks() const
{
    return m_tools->views().currentIndex() == TrendsToolbar::Goroutines;
}

void TrendsPage::showView()
{
    m_stacks->setVisible(showsStacks());
    m_model.setOfUsers(m_tools->views().currentIndex() == TrendsToolbar::Users);
    m_model.setOnlyChart(showsStacks() ? u"goroutines"_s : QString());
    refresh();
}

void TrendsPage::showStage()
{
    const TrendsModel::Stage stage = m_model.stage();
    const bool hasData = stage == TrendsModel::Stage::Data;
    std::vector<NoticeBar::Notice> notices;
    if (m_cluster.isOpen()) {
        if (!m_clusters.notice(m_cluster).isEmpty())
            notices.push_back({m_clusters.notice(m_cluster)});
        if (hasData && !m_model.trouble().isEmpty())
            notices.push_back({m_model.trouble()});
        if (const auto row = m_clusters.isRecorded() ? std::nullopt : rowForFigures(*m_cluster.state())) {
            m_setupRow = row->id();
            notices.push_back({row->kind == SetupRow::Kind::Metrics
                                   ? tr("The nodes' metrics are not being read.")
                                   : tr("This server's goroutines are not being counted."),
                               tr("Open Setup")});
        }
    }
    m_notices->setNotices(notices);
    m_tools->showRange();
    const bool hadFocus = m_emptyAction->hasFocus();
    m_stack->setCurrentIndex(hasData ? 1 : 0);
    if (hasData && hadFocus && !charts().empty())
        charts().front()->setFocus(Qt::OtherFocusReason);
    QString title;
    QString text;
    switch (stage) {
    case TrendsModel::Stage::NoCluster:
        title = tr("No cluster is open");
        text = tr("Goroutines, latency and memory of a cluster's nodes appear here over time.");
        break;
    case TrendsModel::Stage::NoStore:
        title = tr("No history is kept");
        text = m_model.trouble().isEmpty() ? tr("Nothing is stored for this cluster.") : m_model.trouble();
        break;
    case TrendsModel::Stage::Waiting:
        title = tr("Reading the history…");
        break;
    case TrendsModel::Stage::NoHistory:
        title = tr("Collecting history");
        text = m_model.trouble().isEmpty() ? tr("First samples appear within a minute.") : m_model.trouble();
        break;
    case TrendsModel::Stage::Data:
        break;
    }
    m_empty->setTexts(title, text);
    m_emptyAction->setText(stage == TrendsModel::Stage::NoCluster ? tr("&Open a cluster file…")
                                                                  : tr("&Back to the board"));
}

const std::vector<TimeChart *> &TrendsPage::charts() const
{
    return m_grid->charts();
}

void TrendsPage::connectChart(TimeChart *chart)
{
    chart->installEventFilter(this);
    connect(chart, &TimeChart::thresholdWanted, this, &TrendsPage::askThreshold);
    connect(chart, &TimeChart::menuWanted, this,
            [this, chart](const QPoint &place, std::optional<int> value) { showMenu(place, *chart, value); });
    chart->setAccessibleDescription(
        tr("Drag to zoom, double-click to zoom out, drag below a chart to move in time, arrow keys for the "
           "crosshair, right-click or Menu key for more."));
}

void TrendsPage::showCharts()
{
    m_grid->showCharts();
    m_tools->fillChartMenu();
    showContents();
}

void TrendsPage::showContents()
{
    SegmentedSwitch &views = m_tools->views();
    const bool hasStacks =
        showsStacks() ||
        (m_cluster.isOpen() && std::ranges::any_of(m_clusters.state(m_cluster)->targets, StacksView::isOffered));
    const bool hasUsers = views.currentIndex() == TrendsToolbar::Users || m_model.hasActivities();
    views.segment(TrendsToolbar::Goroutines)->setVisible(hasStacks);
    views.segment(TrendsToolbar::Users)->setVisible(hasUsers);
    views.setVisible(hasStacks || hasUsers);
    showStage();
    m_tools->offerThreshold(m_grid->showContents() && !m_clusters.isRecorded());
}

bool TrendsPage::eventFilter(QObject *watched, QEvent *event)
{
    // Otherwise the arrow keys would scroll or move the focus before the page sees them.
    if (event->type() == QEvent::KeyPress && qobject_cast<TimeChart *>(watched) != nullptr)
        return takeKey(static_cast<QKeyEvent *>(event));
    return Page::eventFilter(watched, event);
}

void TrendsPage::keyPressEvent(QKeyEvent *event)
{
    if (!takeKey(event))
        Page::keyPressEvent(event);
}

bool TrendsPage::takeKey(QKeyEvent *event)
{
    if (m_model.stage() != TrendsModel::Stage::Data)
        return false;
    const int key = event->key();
    const Qt::KeyboardModifiers modifiers = event->modifiers() & ~Qt::KeypadModifier;
    const bool isPlain = modifiers == Qt::NoModifier;
    const bool isShift = modifiers == Qt::ShiftModifier;
    if (key >= Qt::Key_1 && key <= Qt::Key_9 && (isPlain || modifiers == Qt::AltModifier)) {
        const int place = key - Qt::Key_1;
        if (place >= m_model.targets().size())
            return false;
        const QString target = m_model.targets()[place];
        isPlain ? m_model.toggle(target) : m_model.isolate(target);
        Q_EMIT announced(m_model.isVisible(target) ? tr("%1 is shown").arg(trends::lineName(target))
                                                   : tr("%1 is hidden").arg(trends::lineName(target)));
        return true;
    }
    if (!isPlain && !isShift)
        return false;
    switch (key) {
    case Qt::Key_Left:
    case Qt::Key_Right: {
        const int direction = key == Qt::Key_Left ? -1 : 1;
        if (isShift)
            m_model.pan(direction * m_model.range().span() / 4);
        else
            moveCrosshair(direction * 4);
        return true;
    }
    case Qt::Key_Backspace:
    case Qt::Key_Minus:
        m_model.zoomBack();
        return true;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        m_model.zoomIn();
        return true;
    case Qt::Key_BracketLeft:
    case Qt::Key_P:
        jump(-1);
        return true;
    case Qt::Key_BracketRight:
    case Qt::Key_N:
        jump(1);
        return true;
    default:
        return false;
    }
}

void TrendsPage::moveCrosshair(int columns)
{
    m_model.moveCrosshair(columns);
    if (m_model.crosshair())
        Q_EMIT announced(m_model.readOut(*m_model.crosshair()));
}

void TrendsPage::askThreshold(int threshold)
{
    if (!m_cluster.isOpen() || threshold < 1 || threshold == m_model.threshold())
        return;
    const ClusterHandle cluster = m_cluster;
    const auto set = [this, cluster, threshold] {
        if (!cluster.isOpen())
            return;
        const Result<void> done = m_clusters.setGoroutineThreshold(cluster, threshold);
        if (!done)
            m_prompts.showError(this, tr("The threshold was not changed"), done.error().message, QString());
        else
            Q_EMIT thresholdMoved(cluster, threshold);
        refresh();
    };
    const ClusterStatePtr state = m_clusters.state(cluster);
    if (state->file->environment != ClusterFile::Environment::Production)
        return set();
    Prompts::Confirmation question;
    question.title = tr("Move the threshold");
    question.text = tr("%1 is a production cluster. A node with %2 or more goroutines will be reported.")
                        .arg(Wording::plain(state->file->name, 60), words::count(threshold));
    question.confirm = tr("Set to %1").arg(words::count(threshold));
    m_prompts.confirm(this, question, set);
}

void TrendsPage::editThreshold()
{
    auto *dialog = new QInputDialog(this);
    dialog->setObjectName(u"trendsThresholdDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Move the threshold"));
    dialog->setLabelText(tr("Report a node with this many goroutines:"));
    dialog->setIntRange(1, 10'000'000);
    dialog->setIntValue(m_model.threshold().value_or(10'000));
    connect(dialog, &QInputDialog::intValueSelected, this, &TrendsPage::askThreshold);
    dialog->open();
}

void TrendsPage::jump(int direction)
{
    if (const std::optional<HistoryEvent> event = m_model.jump(direction))
        Q_EMIT announced(trends::momentText(event->at) + u": " + trends::eventText(*event));
    else
        Q_EMIT announced(direction > 0 ? tr("No later event in this range") : tr("No earlier event in this range"));
}

QWidget *TrendsPage::makeEmpty()
{
    m_empty = new EmptyState(m_theme, {}, {}, this);
    m_empty->titleLabel()->setObjectName(u"trendsEmptyTitle"_s);
    m_empty->textLabel()->setObjectName(u"trendsEmptyText"_s);
    m_emptyAction = makeButton({}, u"trendsEmptyAction"_s, {});
    connect(m_emptyAction, &QPushButton::clicked, this, [this] {
        if (m_model.stage() == TrendsModel::Stage::NoCluster)
            Q_EMIT openWanted();
        else
            Q_EMIT wanted({u"board"_s});
    });
    m_empty->addButton(m_emptyAction);
    return m_empty;
}

void TrendsPage::restyle()
{
    m_stack->parentWidget()->setMinimumHeight(m_theme.unit(24)); // one whole chart
    showContents();
}

void TrendsPage::askExport(Format format)
{
    if (m_model.stage() != TrendsModel::Stage::Data)
        return;
    QString name = m_clusters.state(m_cluster)->file->name;
    for (QChar &c : name) {
        if (!c.isLetterOrNumber() && c != u'-')
            c = u'_';
    }
    const QString suffix = format == Format::Png ? u"png"_s : format == Format::Svg ? u"svg"_s : u"csv"_s;
    const QString day = QDateTime::fromMSecsSinceEpoch(m_model.range().to).toString(u"yyyy-MM-dd-HHmm"_s);
    m_prompts.askSaveFile(this, tr("Save the visible charts"), u"%1-%2.%3"_s.arg(name, day, suffix),
                          [this, format](const QString &path) {
                              if (!path.isEmpty())
                                  writeExport(format, path);
                          });
}

void TrendsPage::writeExport(Format format, const QString &path)
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    if (format == Format::Csv) {
        buffer.write(trendsCsv(m_model).toUtf8());
    } else if (format == Format::Png) {
        m_grid->writePng(buffer);
    } else {
        const QString name = m_cluster.isOpen() ? m_clusters.state(m_cluster)->file->name : QString();
        m_grid->writeSvg(buffer, tr("Trends – %1").arg(Wording::plain(name, 60)));
    }
    if (const Result<void> saved = saveFile(path, bytes); !saved) {
        m_prompts.showError(this, tr("Cannot save"), tr("%1: %2").arg(path, saved.error().message), QString());
        return;
    }
    Q_EMIT announced(tr("Saved to %1").arg(path));
}

void TrendsPage::showMenu(const QPoint &place, const TimeChart &chart, std::optional<int> value)
{
    delete findChild<QMenu *>(u"trendsMenu"_s);
    auto *menu = new QMenu(this);
    menu->setObjectName(u"trendsMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    // The page handles the keys; the menu only displays them.
    const auto add = [this](QMenu *to, const QString &text, const QString &key, const QString &name, auto &&act) {
        QAction *action = to->addAction(key.isEmpty() ? text : QString(text + u'\t' + key));
        action->setObjectName(name);
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    const auto keyText = [](int keys) { return QKeySequence(keys).toString(QKeySequence::NativeText); };
    const qint64 quarter = m_model.range().span() / 4;
    add(menu, tr("Zoom &In"), u"+"_s, u"menuZoomIn"_s, [this] { m_model.zoomIn(); });
    add(menu, tr("Zoom &Back"), keyText(Qt::Key_Backspace), u"menuZoomBack"_s, [this] {
        m_model.zoomBack();
    })->setEnabled(m_model.canZoomBack());
    add(menu, tr("&Earlier"), keyText(int(Qt::SHIFT) | Qt::Key_Left), u"menuEarlier"_s,
        [this, quarter] { m_model.pan(-quarter); });
    add(menu, tr("&Later"), keyText(int(Qt::SHIFT) | Qt::Key_Right), u"menuLater"_s, [this, quarter] {
        m_model.pan(quarter);
    })->setEnabled(!m_model.followsNow());
    menu->addSeparator();
    if (const auto *timeline = qobject_cast<const Timeline *>(&m_clusters); timeline && m_model.crosshair()) {
        const QDateTime at = QDateTime::fromMSecsSinceEpoch(*m_model.crosshair(), Utc);
        add(menu, tr("Show the Board at This &Time"), {}, u"menuBoardThen"_s, [this, at] {
            Q_EMIT wanted({.page = u"board"_s, .moment = at});
        })->setEnabled(timeline->canShow(at));
    }
    const bool hasEvents = !m_model.events().empty();
    add(menu, tr("&Previous Event"), u"P"_s, u"menuPrevious"_s, [this] { jump(-1); })->setEnabled(hasEvents);
    add(menu, tr("&Next Event"), u"N"_s, u"menuNext"_s, [this] { jump(1); })->setEnabled(hasEvents);
    menu->addSeparator();
    QMenu *alone = menu->addMenu(tr("Show &Alone"));
    const QStringList &targets = m_model.targets();
    for (qsizetype i = 0; i < targets.size(); ++i) {
        const QString key = i < 9 ? keyText(int(Qt::ALT) | (Qt::Key_1 + static_cast<int>(i))) : QString();
        QAction *action = add(alone, trends::lineName(targets[i]).replace(u'&', u"&&"_s), key,
                              u"menuAlone%1"_s.arg(i + 1), [this, name = targets[i]] { m_model.isolate(name); });
        action->setCheckable(true);
        action->setChecked(m_model.isolated() == targets[i]);
    }
    add(menu, tr("Sh&ow All"), {}, u"menuShowAll"_s, [this] { m_model.showAll(); })->setEnabled(!m_model.showsAll());
    if (chart.content().hasThreshold && !chart.content().isThresholdFixed) {
        menu->addSeparator();
        if (value)
            add(menu, tr("&Move the Threshold to %1").arg(words::count(*value)), {}, u"menuThresholdHere"_s,
                [this, value] { askThreshold(*value); });
        add(menu, tr("Set the &Threshold…"), {}, u"menuThreshold"_s, [this] { editThreshold(); });
    }
    menu->addSeparator();
    menu->addMenu(m_tools->chartMenu());
    menu->addMenu(m_tools->exportMenu());
    menu->popup(place);
}

} // namespace rollcall
