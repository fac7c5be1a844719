// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"
#include "health/model/TargetFault.h"
#include <QHash>

namespace rollcall {

/// Tells a fault that is over from one that can no longer be seen. Rules are silent about both.
class Recovery
{
public:
    /// Ordered, so that std::max gives the result for several faults.
    enum class Proof { Well, Removed, Unseen, Faulty };

    /// `state` must outlive this object.
    explicit Recovery(const ClusterState &state);

    /// Also updates the fault's name, address and sources.
    Proof check(TargetFault &fault) const;
    /// Why the result is Removed or Unseen, as an English clause.
    QString obstacleTo(const TargetFault &fault) const;

private:
    const TargetState *targetOf(const TargetFault &fault) const;
    Proof ofReplacedPod() const;

    const ClusterState &m_state;
    QHash<QString, const TargetState *> m_byName;
    QHash<QString, Proof> m_present; ///< by TargetFault::kin()
};

} // namespace rollcall
