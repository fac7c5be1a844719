// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the files that tests delete, so that they can be searched for secrets afterwards. These functions replace those
// of the C library in every test program, and save a file below $ROLLCALL_KEPT before it is removed or replaced.
// Without that variable they behave like the originals.
#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <string>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

void keep(const char *path)
{
    static const char *const folder = std::getenv("ROLLCALL_KEPT");
    if (!folder)
        return;
    constexpr std::size_t LongestName = 200;
    std::string name(path);
    // Locks come and go by the thousand, and nothing is ever written to them.
    if (struct stat about = {}; name.ends_with(".lock") && lstat(path, &about) == 0 && about.st_size == 0)
        return;
    std::replace(name.begin(), name.end(), '/', '%');
    name.erase(0, name.size() - std::min(name.size(), LongestName));
    // If the name already exists, the next folder is used, so that a database and its log end up in the same one.
    for (int i = 0; i < 10000; ++i) {
        const std::string place = std::string(folder) + '/' + std::to_string(getpid()) + '-' + std::to_string(i);
        if (mkdirat(AT_FDCWD, place.c_str(), 0700) != 0 && errno != EEXIST)
            return;
        if (linkat(AT_FDCWD, path, AT_FDCWD, (place + '/' + name).c_str(), 0) == 0 || errno != EEXIST)
            return; // saved, not a regular file, or on another file system
    }
}

} // namespace

extern "C" int unlink(const char *path) noexcept
{
    keep(path);
    return static_cast<int>(syscall(SYS_unlinkat, AT_FDCWD, path, 0));
}

extern "C" int rename(const char *from, const char *to) noexcept
{
    keep(to);
    return static_cast<int>(syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0));
}
