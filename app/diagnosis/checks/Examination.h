// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "diagnosis/checks/Checks.h"
#include "diagnosis/checks/Leads.h"
#include "health/model/Steps.h"
#include "health/wording/Phrases.h"

namespace rollcall {

/// The checks of one problem while they are made, and what they mean for its advice.
struct Examination
{
    const ClusterState &state;
    const Problem &problem;
    const Wording &wording;
    Phrases phrases;
    Leads leads;

    std::vector<ProblemCheck> checks = {};
    std::vector<Step> fixes = {}; ///< for what was found
    Looks done = {};
    bool sawMechanism = false;
    bool isSettled = false; ///< the fixes are all that is left to do

    /// `clause` is a source text, as in the catalogue. The arguments are made safe to display.
    void add(ProblemCheck::Result result, const char *clause, Arguments arguments);
    void found(const char *clause, Arguments arguments) { add(ProblemCheck::Result::Found, clause, arguments); }
    void ruledOut(const char *clause, Arguments arguments) { add(ProblemCheck::Result::RuledOut, clause, arguments); }
    void unknown(const char *clause, Arguments arguments) { add(ProblemCheck::Result::Unknown, clause, arguments); }
    /// For a check that this row of Setup would make possible.
    void lacking(const QString &row, const char *clause, Arguments arguments)
    {
        unknown(clause, arguments);
        checks.back().lacks = row;
    }
    void foundIf(bool isFound, const char *clause, Arguments arguments)
    {
        add(isFound ? ProblemCheck::Result::Found : ProblemCheck::Result::RuledOut, clause, arguments);
    }
    void fix(const TargetState &node, const StepText &step, const QJsonObject &values = {});
};

void checkLog(Examination &exam);
void checkSettings(Examination &exam);
void checkHosts(Examination &exam);
void checkDatabase(Examination &exam);
void checkRequests(Examination &exam);
void checkActivities(Examination &exam);
void checkWebSockets(Examination &exam);
void checkMembership(Examination &exam);
void checkProxy(Examination &exam);

} // namespace rollcall
