// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"

/// All that is known of the journals of earlier releases. The procedures themselves know only today's steps.
namespace rollcall::former {

/// The journal's plan, with the values in its request that make today's steps fit what its release did.
std::shared_ptr<const ProcedurePlan> migrated(const RolloutState &journal);

/// Up to 0.7, all changes of settings kept their copies under one name. Tells the rollback when the journal made its
/// own.
void tellSharedCopy(ProcedureRequest &rollback, const RolloutState &journal);

/// The id of today's step that includes this one's work, and whose way back undoes it.
QString successorOf(const QString &id);
/// The id of today's step that is done if this one is.
QString equalOf(const QString &id);

/// Adds the step that converts what an earlier release left on the hosts, unless none of the steps from `next` on needs
/// it. `plan` goes on with `journal`, or rolls it back.
Result<ProcedurePlan> withConversion(ProcedurePlan plan, std::size_t next, const RolloutState &journal,
                                     const ClusterFile &file);

} // namespace rollcall::former
