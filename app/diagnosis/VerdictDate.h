// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/model/WorkInProgress.h"

namespace rollcall {

/// Tells when the sentence about a cluster last changed in more than its figures.
class VerdictDate
{
public:
    QDateTime take(const ClusterState &state);

private:
    QDateTime m_changedAt;
    // What the last sentence was made from.
    State m_state = State::Unknown;
    std::vector<Finding> m_findings;
    std::vector<std::pair<State, std::optional<QString>>> m_targets;
    WorkInProgress m_work;
    QString m_sentence;
};

} // namespace rollcall
