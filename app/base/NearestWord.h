// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace rollcall {

/// The candidate that `text` most likely misspells; empty if none is close enough. Up to a third of the letters may be
/// wrong, missing, extra or swapped; case is ignored.
QString nearestWord(const QString &text, const QStringList &candidates);

/// ` (did you mean check?)` for an English message, or nothing. Never repeats `text`, which could be a secret.
QString didYouMean(const QString &text, const QStringList &candidates);

} // namespace rollcall
