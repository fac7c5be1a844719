// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/model/ReadFacts.h"

#include <map>

namespace rollcall {

/// Follows one machine from reading to reading: how busy its CPU is, and how long its memory and its disks last.
class MachineFigures
{
public:
    /// `output` is that of FiguresCommand and MemoryCommand. Absent if it has no figures.
    std::optional<MachineFact> take(const QByteArray &output, const QDateTime &utc);

private:
    using Points = std::vector<std::pair<double, double>>; ///< minutes since 1970, and bytes in use
    struct Disk
    {
        Points used;
        bool isFilling = false;
    };

    void followMemory(MachineFact &fact);
    void followDisk(MachineFact &fact, const QString &mount, double used, double free);

    double m_busyTicks = 0, m_allTicks = 0;
    double m_memoryLimit = 0;
    Points m_memory;
    bool m_didMemoryRise = false;
    std::map<QString, Disk> m_disks; ///< by where they are mounted
};

} // namespace rollcall
