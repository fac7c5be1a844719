// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QByteArray>

namespace rollcall {

// The one way to write a whole file: afterwards the new content is complete and on the disk, or the old file is
// untouched. A link stays, and its target is replaced. Error: `file.unwritable`, with the system's message and without
// the path.

/// For a file that the user edits or exports. It gets the user's normal permissions, or keeps those of the file it
/// replaces.
Result<void> saveFile(const QString &path, const QByteArray &content);
/// For Rollcall's own files, which only their owner may read.
Result<void> savePrivateFile(const QString &path, const QByteArray &content);
/// For a file that is streamed or locked first: gives the finished `draft`, on the same file system, the name `path`.
Result<void> commitFile(const QString &draft, const QString &path);
/// Whether the name and the permissions allow saving. Says nothing about room.
Result<void> checkSavable(const QString &path);

} // namespace rollcall
