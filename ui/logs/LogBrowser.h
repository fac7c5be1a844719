// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"
#include "ui/logs/LogHistogram.h"

#include <QPointer>

class QComboBox;
class QLabel;
class QLineEdit;
class QPushButton;
class QHBoxLayout;

namespace rollcall {

class EmptyState;
class LogEntryCard;
class LogListView;
class SegmentedSwitch;
class WrapLayout;

/// Filters, histogram, patterns or lines, and the selected entry, for logs from anywhere.
class LogBrowser final : public QWidget
{
    Q_OBJECT

public:
    LogBrowser(const Theme &theme, QWidget *parent);

    /// `index` may be null. Filters stay, and the selection while `source` is the same. `nodes`: see LogView::of().
    void setLogs(const QObject *source, LogIndexPtr index, LogFocus focus, QStringList nodes);
    /// At the end of the toolbar.
    void addTool(QWidget *tool);
    /// Below the list, before the count of its entries.
    void addNote(QWidget *note, int stretch = 0);
    /// Takes the place of the list while there are no entries at all.
    EmptyState &emptyState() { return *m_empty; }
    /// Clears the other filters. Its lines may still be on their way.
    void showNode(const QString &node);
    /// Clears the filters and selects a line: by its row, or else the worst of the node at that time, or the next.
    void showLine(qint64 row, qint64 at = 0, const QString &node = {});
    void setFollowing(bool isFollowing);
    /// False if none was set.
    bool clearFilters();
    QWidget *searchField() const;
    LogHistogram &histogram() { return *m_histogram; }

Q_SIGNALS:
    void compareWanted();

private:
    struct Place
    {
        qint64 row;
        qint64 at;
        QString node;
    };

    QLayout *makeFilters();
    QWidget *makeLists();
    void offerSpans();
    bool isFiltered() const;
    /// Of the index; -1: none.
    qint64 selectedRow() const;
    void refilter();
    void showView(LogView view);
    void select(const Place &place);
    void showLists();
    void showSelected();
    bool showsLines() const;

    const Theme &m_theme;
    QPointer<const QObject> m_source;
    LogIndexPtr m_index;
    LogFocus m_focus;
    QStringList m_clusterNodes;
    QStringList m_nodeChoices;
    LogView m_view;
    LogPatternsModel m_patterns;
    LogLinesModel m_lines;
    std::pair<qint64, qint64> m_range;
    std::optional<Place> m_wanted;
    bool m_isOutdated = false;
    bool m_isFollowing = false;
    WrapLayout *m_tools = nullptr;
    QHBoxLayout *m_notes = nullptr;
    SegmentedSwitch *m_mode = nullptr;
    QComboBox *m_node = nullptr;
    QComboBox *m_level = nullptr;
    QComboBox *m_span = nullptr;
    QLineEdit *m_search = nullptr;
    QLabel *m_count = nullptr;
    LogHistogram *m_histogram;
    LogListView *m_patternTable = nullptr;
    LogListView *m_lineTable = nullptr;
    EmptyState *m_empty = nullptr;
    EmptyState *m_noMatch = nullptr;
    LogEntryCard *m_details;
    QPushButton *m_around;
    QPushButton *m_compare;
    Job m_filtering;
};

} // namespace rollcall
