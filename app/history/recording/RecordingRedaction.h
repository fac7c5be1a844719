// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QString>

namespace rollcall {

class Redaction;

/// Removes everything from an exported recording that holds a secret known by now. When an answer is recorded, its
/// secrets are hidden, but a password may have been learnt later. The file must not be in use. `recording.unwritable`.
Result<void> redactRecording(const QString &path, const Redaction &redaction);

} // namespace rollcall
