// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractTableModel>
#include <QStringList>
#include <vector>

namespace rollcall {

/// A read-only table of prepared rows: the shared base of the node page's tables. Rows are identified by `key`, so
/// selection and scroll position survive a new snapshot.
class TextTable : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Role {
        SeverityRole = Qt::UserRole + 1, ///< a Severity as int; absent if the row has none
        DimRole,                         ///< true: old or unknown, shown in grey
        FigureRole,                      ///< true: a number, right-aligned
        KeyRole,
    };
    struct Row
    {
        QString key;
        QStringList cells;
        QString toolTip;
        int severity = -1;
        bool isDim = false;
        bool isOk = false; ///< without a severity: marked as good
        bool operator==(const Row &) const = default;
    };

    TextTable(QStringList headers, std::vector<int> figureColumns, QObject *parent);

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    const Row &row(int row) const { return m_rows[static_cast<std::size_t>(row)]; }
    int rowOf(const QString &key) const;
    /// Whether any row has a severity. Tables without reserve no space for its shape.
    bool hasSeverities() const;
    /// The table as tab-separated lines, for the clipboard.
    QString toText() const;

protected:
    /// Replaces the rows, and only announces those that changed.
    void setRows(std::vector<Row> rows);
    void setHeader(int column, const QString &text);

private:
    QStringList m_headers;
    std::vector<int> m_figures;
    std::vector<Row> m_rows;
};

} // namespace rollcall
