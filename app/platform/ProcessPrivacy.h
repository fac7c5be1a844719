// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace rollcall {

/// Call first in main(), before the process holds a secret. Disables core dumps, and keeps other programs of the same
/// user from reading its memory and environment or attaching a debugger. Every file created from now on, by whatever
/// library, is readable by the owner alone; see saveFile() for files to be shared. Child processes can be dumped and
/// debugged as usual. ROLLCALL_DEBUGGABLE=1 in the environment allows debugging this process, too.
void keepProcessPrivate();

/// The umask that the process was started with; used for child processes and by saveFile().
unsigned inheritedMask();

/// Removes the permissions of group and others from a file or folder that an earlier version created. Does nothing if
/// it does not exist.
void makePrivate(const char *path);

} // namespace rollcall
