// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/plan/PlanInput.h"
#include "guide/plan/PlanReason.h"

namespace rollcall {

/// How far apart two versions are that would run in one cluster at the same time.
enum class Mix {
    SameRelease,
    Neighbours,       ///< one minor release apart
    AcrossMajors,     ///< the last release of one major version and the first of the next
    ExtendedReleases, ///< one extended release and the next
    TooFar,
};
Mix mixOf(const UpgradeData &data, const Version &a, const Version &b);

/// An upgrade without a stop in between. `from` is lower than `to`.
struct UpgradeStep
{
    Version from;
    Version to;
    bool isMixed = false; ///< nodes of both versions run together for a while
};

/// What stands in the way of a step.
struct Obstacle
{
    PlanReason::Kind kind = PlanReason::Kind::Rule;
    PlanReason::Weight weight = PlanReason::Weight::Warning;
    const UpgradeRule *rule = nullptr; ///< of the data
    bool isAsked = false;              ///< whether the rule concerns this cluster is not known: then it only warns
};
std::vector<Obstacle> obstaclesOf(const UpgradeData &data, const UpgradeStep &step, const ClusterFacts &facts);
PlanReason reasonOf(const UpgradeData &data, const UpgradeStep &step, const Obstacle &obstacle);

/// The stages from what runs (ascending, none above `to`) to `to`, each the newest patch of its release. None is
/// refused; as few extended releases as possible are passed, in as few stages as possible. Empty: there is no way.
std::vector<Version> pathTo(const UpgradeData &data, const std::vector<Version> &running, const Version &to,
                            bool isMixed, const ClusterFacts &facts);

} // namespace rollcall
