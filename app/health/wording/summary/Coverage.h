// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ClusterState.h"

namespace rollcall {

/// What a verdict may rest on.
enum class Aspect { Health, Version, Membership, Configuration, Metrics, Proxy, Database, Jobs, Logs, AccessLog };

/// Why an aspect was not checked.
enum class Gap {
    NoToken,
    NoLogin,
    NoDatabaseLogin,
    SecretWithheld, ///< configured, but unreadable or not agreed to
    NotSent,        ///< the request did not leave this computer
    Rejected,
    Forbidden,
    NotOffered, ///< by this version, edition or licence
    SwitchedOff,
    NoUsableAnswer,
    NoMembers, ///< the configuration hashes come with the member list, which is empty
    NoPrimary, ///< to measure a replica's lag against
    PartUnreadable,
    NoLagUnit,
    NoPublicUrl,
    NoLogAccess,
    LinesMissed,
    AccessLogStatus, ///< the proxy's topic `access` has the reason
    OnDemand,
    NoNodeAnswers,
    NotAskedYet,
};

/// Whether one aspect was checked on every node that answers.
struct Coverage
{
    Aspect aspect = Aspect::Health;
    std::optional<Gap> gap = {}; ///< absent: checked. Where nodes have different ones, the first in the order of Gap
    std::vector<TargetId> nodes = {}; ///< those with a gap, if others were checked
    QStringList jobTypes = {};        ///< likewise
    QStringList parts = {};           ///< of a database's status, that could not be read
    bool operator==(const Coverage &) const = default;
};

/// One entry for each aspect that a product of the cluster has, in the order of Aspect.
std::vector<Coverage> coverageOf(const ClusterState &state);

} // namespace rollcall
