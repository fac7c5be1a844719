// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/Finding.h"

namespace rollcall {

class ClusterFile;

/// What one finding says of one target, in a form that outlasts restarts and edits of the cluster file.
struct TargetFault
{
    Code code = Code::NodeUnreachable;
    QString target = {};      ///< its name; empty: the cluster
    QString address = {};     ///< finds the target after a rename
    QString subject = {};     ///< see Evidence::Subject
    QStringList probes = {};  ///< the probes, or the setting, that the finding names
    QStringList sources = {}; ///< the kinds of evidence that showed it
    QString activity = {};    ///< only a success of this one ends it

    /// Equal for the same fault on the same target.
    QString key() const;
    /// Also equal for its other stages, such as down, starting and unhealthy, and for all nodes that share it.
    QString kin() const;
    bool operator==(const TargetFault &) const = default;
};
/// One for each target, without address and sources.
std::vector<TargetFault> faultsOf(Code code, const QStringList &targets, const EvidencePtr &evidence);
std::vector<TargetFault> faultsOf(const ClusterFile &file, const Finding &finding);

} // namespace rollcall
