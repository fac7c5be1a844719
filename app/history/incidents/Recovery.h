// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/state/ClusterState.h"
#include "history/incidents/Incident.h"
#include <QHash>
#include <QSet>

namespace rollcall {

/// What one finding says of one target, in a form that outlasts restarts and edits of the cluster file.
struct TargetFault
{
    Code code = Code::NodeUnreachable;
    QString target = {};      ///< its name; empty: the cluster
    QString address = {};     ///< finds the target after a rename
    QString subject = {};     ///< see subjectOf()
    QStringList probes = {};  ///< the probes, or the setting, that the finding names
    QStringList sources = {}; ///< the kinds of evidence that showed it

    /// Equal for the same fault on the same target.
    QString key() const;
    /// Also equal for its other stages, such as down, starting and unhealthy, and for all nodes that share it.
    QString kin() const;
    bool operator==(const TargetFault &) const = default;
};
/// One for each target, without address and sources.
std::vector<TargetFault> faultsOf(Code code, const QStringList &targets, const QJsonObject &evidence);
std::vector<TargetFault> faultsOf(const ClusterFile &file, const Finding &finding);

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
    /// Whether its targets are well, or in another stage of the fault, which is an incident of its own.
    bool hasEnded(const Incident &incident) const;
    /// Whether people are told of this very fault, not only of its kin.
    bool isShown(const TargetFault &fault) const { return m_shown.contains(fault.key()); }
    /// Why the result is Removed or Unseen, as an English clause.
    QString obstacleTo(const TargetFault &fault) const;

    /// How long a new watch takes to find this again, because the rule needs a past.
    static Milliseconds warmUpOf(Code code, const ClusterFile &file);

private:
    const TargetState *targetOf(const TargetFault &fault) const;
    bool hasPeers(const TargetFault &fault, const TargetState *target) const;
    Proof ofReplacedPod() const;

    const ClusterState &m_state;
    QHash<QString, const TargetState *> m_byName;
    QSet<QString> m_shown;
    QHash<QString, Proof> m_present; ///< by TargetFault::kin()
};

} // namespace rollcall
