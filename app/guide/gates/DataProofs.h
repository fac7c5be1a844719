// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/gates/Proof.h"

#include <QStringList>

namespace rollcall {

/// Whether it judges the `name=value` lines that all commands of a step print together.
bool isOfFigures(ProofKind kind);
/// For those kinds; see judgeProof().
ProofResult judgeFigures(ProofKind kind, const QStringList &lines, const QString &expected);

} // namespace rollcall
