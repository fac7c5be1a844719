// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Check.h"
#include "audit/HostAnswers.h"
#include "health/model/ClusterState.h"
#include "health/wording/Wording.h"

#include <QJsonObject>
#include <vector>

namespace rollcall {

/// Runs every check that applies to the cluster's product, in a fixed order. `state` should come from a watch that also
/// read the full configuration (Watch::Options::alsoAsked); `answers` adds what cannot be seen from outside.
/// `isBlocking` is set for checks whose failure blocks a rolling upgrade.
std::vector<Check> auditCluster(const ClusterState &state, const HostAnswers &answers,
                                const Wording &wording = Wording());

/// Runs the checks that matter before a procedure (`upgrade`, `restart`, …) and sets `isBlocking` for that procedure.
/// An unknown name gets the full audit, so that a typo never skips a check. `node` is the one that the procedure
/// names; `add-node` leaves it out until it runs.
std::vector<Check> preflightOf(const QString &procedure, const ClusterState &state, const HostAnswers &answers,
                               const Wording &wording = Wording(), const QString &node = {});

/// A command to run on a host so that unknown checks can be judged; its output goes into HostAnswers.
struct OpenQuestion
{
    QString host; ///< where it runs: a node's name, or `proxy`
    QString command;
    bool operator==(const OpenQuestion &) const = default;
};

/// The commands that would resolve the unknown ones among `checks`, in file order.
std::vector<OpenQuestion> openQuestions(const ClusterState &state, const std::vector<Check> &checks,
                                        std::size_t mostNodes = SIZE_MAX);

/// `pass`, `warn`, `fail` or `unknown`.
QString checkResultName(Check::Result result);

/// The JSON that `audit --json` prints. Messages are taken from the checks, so create these in English.
QJsonObject auditReport(const ClusterState &state, const std::vector<Check> &checks);

} // namespace rollcall
