// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/ProcessPrivacy.h"

#include <cstdlib>
#include <cstring>
#include <optional>
#include <sys/prctl.h>
#include <sys/stat.h>

namespace rollcall {

namespace {

constexpr mode_t OthersAccess = 0077;

std::optional<mode_t> g_inherited; // written once, before other threads start

} // namespace

void keepProcessPrivate()
{
    g_inherited = ::umask(OthersAccess);
    const char *wish = std::getenv("ROLLCALL_DEBUGGABLE");
    if (wish == nullptr || std::strcmp(wish, "1") != 0)
        ::prctl(PR_SET_DUMPABLE, 0, 0, 0, 0); // the kernel resets this at the next exec
}

unsigned inheritedMask()
{
    if (g_inherited)
        return *g_inherited;
    // keepProcessPrivate() has not run, as in tests. The mask can only be read by setting it.
    const mode_t mask = ::umask(OthersAccess);
    ::umask(mask);
    return mask;
}

void makePrivate(const char *path)
{
    struct stat status = {};
    if (::stat(path, &status) == 0 && (status.st_mode & OthersAccess) != 0)
        ::chmod(path, status.st_mode & 07777 & ~OthersAccess);
}

} // namespace rollcall
