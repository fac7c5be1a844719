// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/ProblemOutline.h"
#include "report/AccountRow.h"
#include "report/IncidentCase.h"

namespace rollcall {

/// What happened in an incident or a procedure, as plain text. Page, export and report all show this.
struct Account
{
    struct Figure
    {
        QString label;
        QString text;
    };

    AccountRow row;
    std::vector<Figure> figures = {};
    ProblemStory story = {};               ///< without its changes
    std::vector<ChangeLine> changes = {};  ///< shortly before it began
    std::vector<ChangeLine> timeline = {}; ///< oldest first
};

/// `6 min 10 s`.
QString exactLength(qint64 seconds, const Wording &wording);

/// Without `json`.
AccountRow accountRowOf(const IncidentCase &of, const Wording &wording = {});
/// `present`: the state of the watch, if one runs. It gives an open incident its checks and advice.
Account accountOf(const IncidentCase &of, const Wording &wording = {}, const ClusterState *present = nullptr);

/// What incidents and procedures have in common. The row must be English.
QJsonObject accountJson(const AccountRow &row);
QJsonObject caseJson(const IncidentCase &of);

} // namespace rollcall
