// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QByteArray>

namespace rollcall {

/// Atomically writes a file that the user exports. It gets the user's normal permissions, or keeps those of the file it
/// replaces. Not for secrets or raw answers: all other files of this process are readable by the owner alone (see
/// keepProcessPrivate()). Error: `file.unwritable`, with the system's message and without the path.
Result<void> saveFile(const QString &path, const QByteArray &content);

} // namespace rollcall
