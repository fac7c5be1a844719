// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "platform/SpareMemory.h"

#include "platform/ContainerMemory.h"

#include <QFile>
#include <malloc.h>
#include <sys/resource.h>
#include <unistd.h>

namespace rollcall {

bool hasSpareMemory(qint64 bytes)
{
    static const ContainerMemory container;
    if (container.spare().value_or(bytes) < bytes)
        return false;
    // Each limit with the column of statm that counts against it.
    for (const auto &[resource, column] : {std::pair(RLIMIT_AS, 0), std::pair(RLIMIT_DATA, 5)}) {
        rlimit limit{};
        if (::getrlimit(resource, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
            continue;
        QFile file(QStringLiteral("/proc/self/statm"));
        const qint64 pages = file.open(QFile::ReadOnly) ? file.readAll().split(' ').value(column).toLongLong() : 0;
        const qint64 needed = pages * ::sysconf(_SC_PAGESIZE) + bytes;
        if (rlim_t(needed) > limit.rlim_cur)
            return false;
    }
    return true;
}

void shareOneHeap()
{
#ifdef __GLIBC__
    ::mallopt(M_ARENA_MAX, 1);
    ::mallopt(M_MMAP_THRESHOLD, 256 * 1024); // it would rise, and keep large buffers in the heap
#endif
}

void returnFreeMemory()
{
#ifdef __GLIBC__
    ::malloc_trim(0);
#endif
}

} // namespace rollcall
