// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "logs/LogSelection.h"
#include "ui/models/TextTable.h"
#include <QDate>
#include <QHash>

namespace rollcall {

/// What a filter leaves of the logs, ready to be shown. Made on a worker thread.
struct LogView
{
    static constexpr int Buckets = 100; ///< at most
    static constexpr std::size_t MostGroups = 300;

    LogIndexPtr index;
    std::vector<quint32> rows;
    std::vector<LogGroup> groups;
    QStringList texts;  ///< of the groups
    qint64 from = 0;    ///< the start of the first bucket; 0: no entry has a time
    qint64 step = 1000; ///< the length of a bucket, which is a round time
    int buckets = 1;
    bool hasWarnings = true;                      ///< false: the filter leaves only errors
    std::vector<std::array<int, Buckets>> errors; ///< warnings and worse over time, by node
    std::vector<int> colours;                     ///< by node, for Colours::chartLine()

    qint64 to() const { return from + step * buckets; }
    /// The shortest round time that is at least this long, in milliseconds.
    static qint64 roundStep(qint64 least);
    /// The last multiple of `step` on the local clock that is not after `at`.
    static qint64 roundDown(qint64 at, qint64 step);
    /// `nodes`: those of the cluster, whose order gives them their colours.
    static LogView of(LogIndexPtr index, const LogFilter &filter, const LogFocus &focus, const QStringList &nodes);
};

/// What a cell of either list has besides its text.
enum LogRole {
    LogColourRole = Qt::UserRole + 100, ///< see LogView::colours; absent unless it names one node
    LogRunsRole,                        ///< its text as a list, of which every second part matters less
    LogSamplesRole,                     ///< of a header: texts that may appear further down in its column
};

/// One entry in full. All texts are safe to display.
struct LogDetails
{
    QString meaning; ///< empty: unknown
    QString advice;
    QString message;
    std::vector<std::pair<QString, QString>> fields;
    bool operator==(const LogDetails &) const = default;
};

class LogPatternsModel final : public TextTable
{
    Q_OBJECT

public:
    enum Column { Count, Level, Pattern, Nodes, First, Last };

    explicit LogPatternsModel(QObject *parent = nullptr);
    void setView(const LogView &view);
    QVariant data(const QModelIndex &index, int role) const override;

private:
    QHash<QString, int> m_colours; ///< by key, for the patterns of a single node
};

/// Any number of entries; only those on the screen are read.
class LogLinesModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Time, Node, Level, Message };

    void setRows(LogIndexPtr index, std::vector<quint32> rows, std::vector<int> colours);
    const std::vector<quint32> &rows() const { return m_rows; }
    /// `row` is one of the index.
    LogDetails details(std::size_t row) const;

    int rowCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    int columnCount(const QModelIndex & = {}) const override { return Message + 1; }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// Finds nothing, because a view would read millions of entries for one typed letter.
    QModelIndexList match(const QModelIndex &, int, const QVariant &, int, Qt::MatchFlags) const override { return {}; }

private:
    QString cell(std::size_t row, int column) const;
    QStringList runs(std::size_t row) const;
    void explain(std::size_t row, LogDetails &details) const;

    LogIndexPtr m_index;
    std::vector<quint32> m_rows;
    std::vector<int> m_colours;
    QDate m_day; ///< whose times need no date
    mutable std::optional<LogTexts> m_texts;
};

} // namespace rollcall
