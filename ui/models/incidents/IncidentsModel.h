// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "incidents/Maintenance.h"
#include "report/ProcedureCase.h"
#include "ui/models/TextTable.h"

namespace rollcall {

/// What happened to one cluster: the summary, the open incidents, then the others and the procedures, newest first.
class IncidentsModel final : public TextTable
{
    Q_OBJECT

public:
    enum Column { What, When, Standing };
    /// The key of the summary's row. That of an incident is its id, and that of a procedure its journal.
    static constexpr QLatin1StringView SummaryKey{"summary"};

    /// The summary has neither an incident nor a procedure.
    struct Item
    {
        AccountRow row;
        std::optional<IncidentCase> incident = {};
        std::optional<ProcedureCase> procedure = {};
    };

    explicit IncidentsModel(QObject *parent = nullptr);

    void setPast(const std::vector<IncidentCase> &cases, const std::vector<ProcedureCase> &procedures, bool hasSummary,
                 const QDateTime &now);
    /// Updates the ages and figures of those that are listed.
    void refresh(const std::vector<Incident> &open, const QDateTime &now);
    QVariant data(const QModelIndex &index, int role) const override;

    /// Null if there is no such row.
    const Item *item(int row) const;
    /// The row with that key, where an effect stands for its cause; -1: none.
    int rowAbout(const QString &key) const;
    /// The row of the worst open incident; -1: none.
    int firstOpenRow() const;
    /// By the file's extension: the rows as Markdown, or all incidents with their effects as JSON or CSV.
    QByteArray exported(const QString &path, const QString &cluster) const;

    static QString window(const MaintenanceWindow &window, const QDateTime &now);

private:
    /// Whether it is acknowledged, in maintenance, flapping or just open; once it is over, how severe it was.
    static QString standing(const IncidentCase &of, const QDateTime &now);
    QString counts() const;

    std::vector<Item> m_items;
};

} // namespace rollcall
