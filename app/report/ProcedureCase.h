// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "report/Account.h"

namespace rollcall {

struct RolloutState;

/// A guided procedure, as its journal tells it.
struct ProcedureCase
{
    QString journal;
    std::shared_ptr<const RolloutState> state;
    QDateTime lastAt; ///< of the last entry
};

/// Those of that cluster that overlap the range. Skips journals that cannot be read. May block.
std::vector<ProcedureCase> proceduresIn(const QString &folder, const QString &cluster, qint64 from, qint64 to);

/// Without `json`.
AccountRow accountRowOf(const ProcedureCase &of, const Wording &wording = {});
Account accountOf(const ProcedureCase &of, const Wording &wording = {});
QJsonObject caseJson(const ProcedureCase &of);

} // namespace rollcall
