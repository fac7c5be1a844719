// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ChangeHistory.h"
#include "ui/models/compare/CompareSheet.h"

namespace rollcall {

/// A cluster's history of changes as a table, newest first.
class TimeComparison
{
    Q_DECLARE_TR_FUNCTIONS(TimeComparison)

public:
    /// How the links begin. The settings follow as the guide's form takes them, or the time at which the incident
    /// began.
    static constexpr QLatin1StringView UndoLink{"undo "}, IncidentLink{"incident "};

    /// `events`: oldest first. `undoable`: null if there is no guide for the cluster.
    static CompareSheet of(const std::vector<HistoryEvent> &events, const QDate &today, const ClusterState *undoable);

private:
    static TextGrid::Row headingOf(const ChangeEntry &entry, const QDate &today, const ClusterState *undoable);
    static TextGrid::Row rowOf(const ChangeEntry::Row &change);
};

} // namespace rollcall
