// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Proof.h"
#include "guide/plan/PlanInput.h"

namespace rollcall {

/// Restoring a backup of an older version upgrades its database at the next start, so the upgrade's rules apply. Bad
/// if one of them refuses. Otherwise the evidence is what the person has to be told; with the value `isNotice` if that
/// is more than the two versions. An absent version is one that is not known.
ProofResult judgeRestore(const UpgradeData &data, const std::optional<Version> &saved,
                         const std::optional<Version> &running, ClusterFacts facts);

/// What those rules ask of a site, in one line, so that a journal can keep it: `version=11.7.3 edition=team`.
QString restoreTargetOf(const std::optional<Version> &running, const ClusterFacts &facts);
/// judgeRestore() for the printed lines of a backup's manifest, and such a line.
ProofResult judgeManifest(const QStringList &lines, const QString &target);

} // namespace rollcall
