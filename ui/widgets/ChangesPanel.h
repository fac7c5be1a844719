// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Job.h"
#include "ui/models/compare/ChangesModel.h"
#include "ui/theme/Theme.h"

#include <QWidget>

class QLabel;
class QPlainTextEdit;

namespace rollcall {

class ClusterHistory;
class TextTableView;

/// The history of one cluster's state: a table, and below it what began and ended at the selected time.
class ChangesPanel final : public QWidget
{
    Q_OBJECT

public:
    explicit ChangesPanel(const Theme &theme, QWidget *parent = nullptr);

    /// Shows the changes of the last `span` milliseconds; 0: only the latest one; negative: all. `history` is null if
    /// none is kept.
    void showChanges(ClusterHistory *history, qint64 span);
    /// Shows nothing, and drops the answers that are still on their way.
    void clear();
    const ChangesModel &model() const { return m_model; }
    /// Null if nothing is selected.
    const StateChange *selected() const;

Q_SIGNALS:
    /// The content or the selection has changed.
    void changed();

private:
    void take(std::vector<StateChange> &&changes, const QDateTime &now);
    void showGone(const QDateTime &goneTo);
    void showSelected();
    void restyle();

    const Theme &m_theme;
    ChangesModel m_model;
    QDateTime m_now;
    Job m_readingChanges;
    Job m_readingSpan;
    TextTableView *m_table = nullptr;
    QLabel *m_empty = nullptr;
    QLabel *m_gone = nullptr;
    QPlainTextEdit *m_details = nullptr;
};

} // namespace rollcall
