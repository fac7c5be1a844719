// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"

#include <optional>

// The lock that keeps a second guide from changing a host. These only make and read text; `host-lock.sh` does the work.
// A `host` is named as in ProcedureCommand.
namespace rollcall::hostLock {

/// Whether the command uses sudo, and so has to hold the lock.
bool isNeededBy(const QString &command);
/// The request's value `HOST.stateFolder` or `stateFolder` if that is a plain absolute path, or else the usual folder.
QString folderOf(const ProcedurePlan &plan, const QString &host);
/// The same for a journal on any computer, and for its rollback.
QString tokenOf(const RolloutState &state);

/// A command of the current step that first takes or confirms the lock for `owner`. If another journal has the lock,
/// it prints a refusal and fails instead. Commands that need no lock stay as they are.
QString guarded(const RolloutState &state, const ProcedureCommand &command, const QString &owner);
/// The same, but it only looks at the lock, which needs no sudo.
QString checked(const RolloutState &state, const ProcedureCommand &command);
/// What to tell the person if this output is such a refusal. `host` is only shown.
std::optional<GuideText> refusalIn(const QString &output, const QString &host);

/// Where the journal may hold a lock; see CommandRun::lockedHost.
QStringList hostsOf(const RolloutState &state);
/// Lets the rollback of a journal take over its locks.
void handOver(const RolloutState &state, ProcedureRequest &rollback);
/// Removes the lock unless it is another journal's. For an aborted procedure it first releases a held stop, so the
/// abort that begins a rollback must not run this.
QString unlocking(const RolloutState &state, const QString &host);
/// The same in one line, for a person.
QString unlockingByHand(const RolloutState &state, const QString &host);

} // namespace rollcall::hostLock
