// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/incidents/IncidentsModel.h"
#include "ui/theme/Theme.h"
#include <QListView>

namespace rollcall {

/// One row for each problem: its headline in full, and below it when and how long. Ctrl+C copies a row.
class IncidentList final : public QListView
{
    Q_OBJECT
public:
    IncidentList(IncidentsModel &model, const Theme &theme, QWidget *parent);

protected:
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    const IncidentsModel &m_model;
};

} // namespace rollcall
