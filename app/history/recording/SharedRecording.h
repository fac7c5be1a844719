// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QString>
#include <atomic>

namespace rollcall {

class Pseudonyms;

/// Rewrites an exported recording without people, and returns how many places were hidden. The file must not be in use.
/// `pseudonyms`: see RecordedPeople. Errors: `recording.unwritable`, `recording.cancelled`.
Result<qint64> hidePeopleInRecording(const QString &path, Pseudonyms *pseudonyms, const std::atomic<bool> &isCancelled);

} // namespace rollcall
