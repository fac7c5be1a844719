// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// Reads the answer of kube::ApiSession. Accepts any input.
WorkloadFact readWorkload(const QByteArray &json);
/// Null if the cluster is not on Kubernetes, or nothing has been read yet.
const WorkloadFact *workloadOf(const ClusterState &state);

/// Whether there is a job server with another version than the pods' workload.
bool hasJobServerOfOtherVersion(const WorkloadFact &fact);
/// Whether its `reason` is a fault, rather than something that any new pod may have to wait for.
bool hasFault(const WorkloadFact::Pod &pod);
int readyPods(const WorkloadFact &fact);
/// Until when it is normal that this pod does not serve, because it is starting or leaving.
QDateTime endOfTransition(const WorkloadFact::Pod &pod, const ClusterFile &file);

} // namespace rollcall
