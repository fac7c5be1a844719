// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

namespace rollcall {

/// What a command writes to a file that the user names. Recordings and journals are continued, never replaced.
enum class OutputKind { Bundle, EncryptedBundle, HostScript, Report, StatusPage, TrialResult };

/// Whether such a file may be saved at `path`: nothing is there, or an empty file, or one of the same kind. Call it
/// before the work. Blocks. Errors, with the path: `file.unwritable`, `file.foreign`.
Result<void> checkOutputFile(const QString &path, OutputKind kind);
/// Checks again, and saves.
Result<void> saveOutputFile(const QString &path, OutputKind kind, const QByteArray &content);

} // namespace rollcall
