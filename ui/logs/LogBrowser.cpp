// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/logs/LogBrowser.h"

#include "platform/BackgroundTask.h"
#include "ui/logs/LogEntryCard.h"
#include "ui/logs/LogListView.h"
#include "ui/models/Words.h"
#include "ui/widgets/ButtonRole.h"
#include "ui/widgets/EmptyState.h"
#include "ui/widgets/ItemViews.h"
#include "ui/widgets/Label.h"
#include "ui/widgets/SegmentedSwitch.h"
#include "ui/widgets/WrapLayout.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QScrollBar>
#include <QStandardItemModel>
#include <QVBoxLayout>

namespace rollcall {

using namespace Qt::StringLiterals;

namespace {

constexpr int DraggedSpan = 4;
constexpr qint64 SpanLengths[DraggedSpan]{0, 600'000, 3'600'000, 86'400'000};

} // namespace

LogBrowser::LogBrowser(const Theme &theme, QWidget *parent)
    : QWidget(parent),
      m_theme(theme),
      m_histogram(new LogHistogram(m_view, theme, this)),
      m_details(new LogEntryCard(theme, this)),
      m_around(m_details->addLink(tr("Show the lines around it"), u"logAround"_s)),
      m_compare(m_details->addLink(tr("Compare the nodes"), u"logCompare"_s))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(theme.gap());
    layout->addLayout(makeFilters());
    layout->addWidget(m_histogram);
    layout->addWidget(makeLists(), 2);
    layout->addWidget(m_details, 1);
    m_histogram->hide();
    connect(m_around, &QPushButton::clicked, this, [this] { showLine(selectedRow()); });
    connect(m_compare, &QPushButton::clicked, this, &LogBrowser::compareWanted);
    connect(m_histogram, &LogHistogram::rangeWanted, this, [this](qint64 from, qint64 to) {
        m_range = {from, to};
        if (m_span->count() == DraggedSpan)
            m_span->addItem(tr("Chosen time"));
        m_span->setCurrentIndex(DraggedSpan);
        refilter();
    });
    showLists();
}

QLayout *LogBrowser::makeFilters()
{
    m_tools = new WrapLayout;
    m_tools->setSpacing(m_theme.unit());
    const auto add = [&](const QString &name, const QString &title, const QStringList &items) {
        auto *box = new QComboBox(this);
        box->setObjectName(name);
        box->setAccessibleName(title);
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        box->addItems(items);
        m_tools->addWidget(box);
        return box;
    };
    m_mode = new SegmentedSwitch(m_theme, tr("What is listed"), {tr("Patterns"), tr("Lines")}, this);
    m_mode->setObjectName(u"logMode"_s);
    m_tools->addWidget(m_mode);
    m_node = add(u"logNode"_s, tr("Node"), {tr("All nodes")});
    m_level = add(u"logLevel"_s, tr("Level"),
                  {tr("All levels"), tr("Info and above"), tr("Warnings and errors"), tr("Errors")});
    m_span =
        add(u"logSpan"_s, tr("Time"), {tr("Any time"), tr("Last 10 minutes"), tr("Last hour"), tr("Last 24 hours")});
    m_search = new QLineEdit(this);
    m_search->setObjectName(u"logSearch"_s);
    m_search->setAccessibleName(tr("Search"));
    m_search->setPlaceholderText(tr("Search"));
    m_tools->addWidget(m_search);
    connect(m_mode, &SegmentedSwitch::currentChanged, this, [this] {
        showLists();
        showSelected();
        m_lineTable->scrollTo(m_lineTable->currentIndex());
    });
    for (QComboBox *box : {m_node, m_level, m_span})
        connect(box, &QComboBox::currentIndexChanged, this, &LogBrowser::refilter);
    connect(m_search, &QLineEdit::textChanged, this, &LogBrowser::refilter);
    return m_tools;
}

QWidget *LogBrowser::makeLists()
{
    using Cell = LogListView::Cell;
    auto *card = new Card(m_theme, {}, this);
    card->setFlush();
    card->body()->setSpacing(0);
    m_patternTable = new LogListView(
        m_patterns, {Cell::Count, Cell::Level, Cell::Text, Cell::Node, Cell::Time, Cell::Time}, m_theme, card);
    m_patternTable->setObjectName(u"logPatterns"_s);
    m_patternTable->setAccessibleName(tr("Patterns"));
    m_lineTable = new LogListView(m_lines, {Cell::Time, Cell::Node, Cell::Level, Cell::Text}, m_theme, card);
    m_lineTable->setObjectName(u"logLines"_s);
    m_lineTable->setAccessibleName(tr("Lines"));
    m_lineTable->horizontalHeader()->hide();
    for (LogListView *table : {m_patternTable, m_lineTable}) {
        connect(table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &LogBrowser::showSelected);
        connect(table, &QAbstractItemView::activated, m_around, &QPushButton::click);
    }
    m_empty = new EmptyState(m_theme, {}, {}, card);
    m_noMatch = new EmptyState(m_theme, tr("No entries match"), {}, card);
    QPushButton *clear = newButton(tr("Clear Filters"), u"logClear"_s);
    m_noMatch->addButton(clear);
    connect(clear, &QPushButton::clicked, this, &LogBrowser::clearFilters);
    for (QWidget *each : std::initializer_list<QWidget *>{m_patternTable, m_lineTable, m_empty, m_noMatch})
        card->body()->addWidget(each, 1);
    m_count = new Label(m_theme, Label::Role::Caption, {}, card);
    m_count->setWordWrap(false);
    m_notes = new QHBoxLayout;
    m_notes->setContentsMargins(cellMargin(m_theme), m_theme.unit(0.5), cellMargin(m_theme), 0);
    m_notes->setSpacing(m_theme.gap());
    m_notes->addWidget(m_count, 0, Qt::AlignRight);
    card->body()->addLayout(m_notes);
    return card;
}

void LogBrowser::addTool(QWidget *tool)
{
    m_tools->addWidget(tool);
}

void LogBrowser::addNote(QWidget *note, int stretch)
{
    m_notes->insertWidget(m_notes->count() - 1, note, stretch);
}

QWidget *LogBrowser::searchField() const
{
    return m_search;
}

bool LogBrowser::showsLines() const
{
    return m_mode->currentIndex() == 1;
}

void LogBrowser::setLogs(const QObject *source, LogIndexPtr index, LogFocus focus, QStringList nodes)
{
    if (index == m_index)
        return;
    m_index = std::move(index);
    m_focus = std::move(focus);
    m_clusterNodes = std::move(nodes);
    QStringList choices = m_index ? m_index->nodes : QStringList();
    if (m_node->currentIndex() > 0 && m_source == source && !choices.contains(m_node->currentText()))
        choices << m_node->currentText(); // other nodes' lines must not pass for its own
    choices.sort();
    choices.prepend(tr("All nodes"));
    if (std::exchange(m_nodeChoices, choices) != choices) {
        const QSignalBlocker quiet(m_node);
        const QString chosen = m_node->currentText();
        m_node->clear();
        m_node->addItems(choices);
        m_node->setCurrentText(chosen);
    }
    offerSpans();
    // Filtering takes a while. Meanwhile, neither another source's lines nor "no entries" may stand for these logs.
    if (std::exchange(m_source, source) != source || m_empty->isVisibleTo(this))
        showView(LogView::of(std::make_shared<const LogIndex>(), {}, {}, {}));
    refilter();
}

/// Only those that the logs reach back over, so that one minute never passes for a quiet hour.
void LogBrowser::offerSpans()
{
    const qint64 covered = m_index && m_index->size() > 0 ? m_index->end() - (*m_index)[0].at : 0;
    for (int span = 1; span < DraggedSpan; ++span) {
        const bool isCovered = covered >= SpanLengths[span];
        static_cast<QStandardItemModel *>(m_span->model())->item(span)->setEnabled(isCovered);
        if (!isCovered && m_span->currentIndex() == span)
            m_span->setCurrentIndex(0);
    }
}

bool LogBrowser::isFiltered() const
{
    return !m_search->text().isEmpty() || m_node->currentIndex() > 0 || m_level->currentIndex() > 0 ||
           m_span->currentIndex() > 0;
}

bool LogBrowser::clearFilters()
{
    const bool wasSet = isFiltered();
    m_search->clear();
    for (QComboBox *box : {m_node, m_level, m_span})
        box->setCurrentIndex(0);
    m_span->removeItem(DraggedSpan);
    return wasSet;
}

void LogBrowser::showLine(qint64 row, qint64 at, const QString &node)
{
    clearFilters();
    m_wanted = {row, at, node};
    m_mode->setCurrentIndex(1);
    m_lineTable->setFocus();
    refilter();
}

void LogBrowser::showNode(const QString &node)
{
    clearFilters();
    if (m_node->findText(node) < 0) {
        m_node->addItem(node);
        m_nodeChoices.clear();
    }
    m_node->setCurrentText(node);
}

void LogBrowser::setFollowing(bool isFollowing)
{
    if (std::exchange(m_isFollowing, isFollowing) != isFollowing && isFollowing) {
        m_mode->setCurrentIndex(1);
        m_lineTable->setCurrentIndex(m_lines.index(m_lines.rowCount() - 1, LogLinesModel::Message));
    }
}

/// One at a time, so that typing does not queue up searches.
void LogBrowser::refilter()
{
    m_isOutdated = m_filtering.isRunning();
    if (m_isOutdated)
        return;
    const LogIndexPtr index = m_index ? m_index : std::make_shared<const LogIndex>();
    LogFilter filter{.least = LogLine::Level(m_level->currentIndex() + 1), .text = m_search->text()};
    if (m_node->currentIndex() > 0)
        filter.nodes << m_node->currentText();
    if (m_span->currentIndex() == DraggedSpan)
        std::tie(filter.from, filter.to) = m_range;
    else if (m_span->currentIndex() > 0)
        filter.from = index->end() - SpanLengths[m_span->currentIndex()];
    m_filtering = runInBackground<LogView>(
        [index, filter, focus = m_focus, nodes = m_clusterNodes] { return LogView::of(index, filter, focus, nodes); },
        [this](LogView &&view) { m_isOutdated ? refilter() : showView(std::move(view)); });
}

void LogBrowser::showView(LogView view)
{
    Place place{qint64(view.index->size()), 0, {}};
    const int line = m_lineTable->currentIndex().row();
    const int offset = line - m_lineTable->verticalScrollBar()->value();
    // Following leaves a reader alone who has selected an earlier line.
    const bool isKept = line >= 0 && (!m_isFollowing || line + 1 < m_lines.rowCount());
    const bool isUpdate = isKept && !m_wanted && view.index != m_view.index;
    if (isKept) {
        const quint32 row = m_lines.rows()[std::size_t(line)];
        const LogEntry &entry = (*m_view.index)[row];
        const bool isInPlace =
            row < view.index->size() && (*view.index)[row].at == entry.at && (*view.index)[row].digest == entry.digest;
        place = {isInPlace ? qint64(row) : -1, entry.at, m_view.index->nodes[entry.node]};
    }
    m_view = std::move(view);
    m_lines.setRows(m_view.index, std::exchange(m_view.rows, {}), m_view.colours);
    m_patterns.setView(m_view);
    m_count->setText(
        m_view.index->size() == 0
            ? QString()
            : tr("%1 of %2").arg(words::count(m_lines.rowCount()), words::count(double(m_view.index->size()))));
    m_histogram->refresh();
    showLists();
    m_lineTable->fitColumns();
    m_patternTable->fitColumns();
    if (!m_patternTable->currentIndex().isValid())
        m_patternTable->setCurrentIndex(m_patterns.index(0, LogPatternsModel::Pattern));
    if (m_lines.rowCount() > 0) {
        if (m_wanted && m_lineTable->isVisible())
            m_lineTable->setFocus();
        select(std::exchange(m_wanted, std::nullopt).value_or(place));
        if (isUpdate)
            m_lineTable->verticalScrollBar()->setValue(m_lineTable->currentIndex().row() - offset);
    }
    showSelected();
}

void LogBrowser::select(const Place &place)
{
    const LogIndex &index = *m_view.index;
    std::size_t row = place.row >= 0 ? std::size_t(place.row) : index.rowAt(place.at);
    const auto fit = [&](std::size_t each) {
        return std::tuple(index.nodes[index[each].node] == place.node, index[each].level, index[each].cause >= 0);
    };
    for (std::size_t next = row; place.row < 0 && next < index.size() && index[next].at == place.at; ++next)
        row = fit(next) > fit(row) ? next : row;
    const auto line = int(std::ranges::lower_bound(m_lines.rows(), row) - m_lines.rows().begin());
    m_lineTable->setCurrentIndex(m_lines.index(std::min(line, m_lines.rowCount() - 1), LogLinesModel::Message));
    m_lineTable->scrollTo(m_lineTable->currentIndex(), QAbstractItemView::PositionAtCenter);
}

void LogBrowser::showLists()
{
    const bool hasEntries = m_view.index && m_view.index->size() > 0;
    const bool hasRows = m_lines.rowCount() > 0;
    const bool isAwaited = !hasEntries && m_index && m_index->size() > 0;
    m_lineTable->setVisible((hasRows || isAwaited) && showsLines());
    m_patternTable->setVisible((hasRows || isAwaited) && !showsLines());
    m_empty->setVisible(!hasEntries && !isAwaited);
    m_noMatch->setVisible(hasEntries && !hasRows);
    m_details->setVisible(hasRows);
    // Scrolling to a line needs the final height.
    layout()->activate();
    m_lineTable->parentWidget()->layout()->activate();
}

qint64 LogBrowser::selectedRow() const
{
    const auto current = std::size_t((showsLines() ? m_lineTable : m_patternTable)->currentIndex().row());
    if (showsLines())
        return current < m_lines.rows().size() ? qint64(m_lines.rows()[current]) : -1;
    return current < m_view.groups.size() ? qint64(m_view.groups[current].example) : -1;
}

void LogBrowser::showSelected()
{
    const qint64 row = selectedRow();
    LogDetails details = row < 0 ? LogDetails() : m_lines.details(std::size_t(row));
    m_around->setVisible(!showsLines() || isFiltered());
    m_compare->setVisible(m_clusterNodes.size() > 1 && !details.advice.isEmpty());
    m_details->setDetails(std::move(details));
}

} // namespace rollcall
