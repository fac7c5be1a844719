// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace rollcall {

/// Whether this process may take so many more bytes under its limits (`ulimit` and the container's). Says nothing about
/// the memory that the computer has free. Cheap if there is no limit.
bool hasSpareMemory(qint64 bytes);

// For a process that runs for months. By default, each thread gets a heap that stays as large as it ever was.
/// Call before threads are started.
void shareOneHeap();
/// Gives the heap's unused pages back to the system.
void returnFreeMemory();

} // namespace rollcall
