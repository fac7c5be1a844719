// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/Plan.h"

namespace rollcall {

/// Makes one plan, part by part. Both ways of counting releases, a table or a list of stops, share all but the path.
class PlanBuilder
{
public:
    /// Both are borrowed.
    PlanBuilder(const PlanInput &input, const UpgradeData &data);
    Plan build();

private:
    using Kind = PlanReason::Kind;
    using Weight = PlanReason::Weight;

    void add(PlanReason reason);
    void add(Kind kind, Weight weight, QMap<QString, QString> values = {}, const QString &source = {});
    /// False: there is nothing to plan, and the reasons say why.
    bool judgeVersions();
    void judgeGossip();
    void judgeTarget();
    void judgeDisagreements();
    void judgeMinimums();
    void judgeMinimums(const Version &from, const Version &to);
    void judgeRolling();

    void planByTable();
    void planNextExtended();
    void planByStops();
    void planEveryMinor(const Version &from);
    void planRequiredStops(const Version &from);
    /// Whether the packages on the way bring the version of other software that this release needs.
    bool isBroughtByPackage(const QString &software, const Version &release) const;
    PlanStage stageAt(const Version &minor) const;

    void addNotes();
    void addNotesOfSteps();
    PlanNote judged(const UpgradeNote &note, const PlanStage &stage) const;
    Version endOfPath() const;

    const PlanInput &m_input;
    const UpgradeData &m_data;
    bool m_isMixed;                 ///< two versions run together for a while
    std::vector<Version> m_running; ///< ascending, each once
    Plan m_plan;
};

} // namespace rollcall
