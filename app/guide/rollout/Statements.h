// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/RolloutState.h"

namespace rollcall {

/// What a person has said that counts for this gate, so that nobody is asked the same twice. Null: nothing.
const Statement *statementFor(const RolloutState &state, const Gate &gate);

/// What the last good proof of this kind showed; empty if there is none.
GuideText provenBy(const RolloutState &state, ProofKind proof);
/// How much users lose, also by a change of the version, while a restore waits for the decision to switch; otherwise
/// empty.
GuideText lossToAccept(const RolloutState &state);

} // namespace rollcall
