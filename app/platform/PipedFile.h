// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QByteArray>
#include <QString>

// Files that can be read only once: a named pipe, or whatever a descriptor of this process is connected to, such as
// `<(command)` or /dev/stdin. Only for paths that a person named; see NamedFile for those that a file names.

namespace rollcall {

/// Whether `path` is such a file. Also false if that cannot be found out.
bool isPiped(const QString &path);

/// Reads to the end; blocks for up to ten seconds. Errors, without the path: `file.silent` (no end within that time),
/// `file.too_large`, `file.unreadable`.
Result<QByteArray> readPiped(const QString &path, qint64 largest);

} // namespace rollcall
