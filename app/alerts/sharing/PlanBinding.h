// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/sharing/SharedPlans.h"

namespace rollcall {

class ClusterHistory;
class IncidentTracker;

/// Gives a watch's incidents what is planned elsewhere, and shares what a person does to its history.
class PlanBinding final : public QObject
{
public:
    /// `history` may be null.
    PlanBinding(SharedPlans &plans, IncidentTracker &incidents, ClusterHistory *history);

private:
    void align();

    SharedPlans &m_plans;
    IncidentTracker &m_incidents;
    ClusterHistory *m_history;
    std::vector<MaintenanceWindow> m_given; ///< what is missing from these was removed by a person
    bool m_isAligning = false;
};

} // namespace rollcall
