// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "history/StateChange.h"
#include "ui/models/TextTable.h"

namespace rollcall {

/// The history of one cluster's state, newest first, worded in the window's language.
class ChangesModel final : public TextTable
{
    Q_OBJECT

public:
    enum Column { What, At, State, NotWell };

    explicit ChangesModel(QObject *parent = nullptr);

    void setChanges(std::vector<StateChange> changes, const QDateTime &now);
    /// In row order.
    const std::vector<StateChange> &changes() const { return m_changes; }
    /// Null if there is no such row.
    const StateChange *change(int row) const;
    /// The full description for the panel below the table: which findings were new at that time, which continued, and
    /// which had ended.
    QString details(int row, const QDateTime &now) const;

    static QString sentence(const StateChange &change);

private:
    std::vector<StateChange> m_changes;
};

} // namespace rollcall
