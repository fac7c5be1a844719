// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/inspection/MachineFigures.h"

#include "base/PlainText.h"
#include "health/tracking/Climb.h"
#include "health/tracking/LineFit.h"

#include <cmath>

namespace rollcall {

namespace {

constexpr double MemoryMinutes = 30, DiskMinutes = 120;
constexpr double DayMinutes = 24 * 60;
constexpr std::size_t MostDisks = 16;

/// 0 for anything but a plausible figure.
double figureAt(const QByteArrayList &words, qsizetype index)
{
    const double value = words.value(index).toDouble();
    return value > 0 && value < 1e15 ? value : 0;
}

/// Keeps at most two values a minute, of the last `window` minutes.
void extendPoints(std::vector<std::pair<double, double>> &points, qint64 at, double value, double window)
{
    const double minute = static_cast<double>(at) / 60'000;
    std::erase_if(points, [=](const auto &each) { return each.first < minute - window || each.first > minute; });
    if (points.empty() || minute - points.back().first >= 0.5)
        points.emplace_back(minute, value);
}

/// Absent unless the values rise steadily, and still do. If they did before, less is asked.
std::optional<Crossing> steadyCrossing(std::span<const std::pair<double, double>> points, double limit, bool didRise)
{
    const std::optional<LineFit> fit = fitLine(points);
    if (!fit || fit->rising < (didRise ? 0.7 : 0.85) || fit->slope < (didRise ? 2 : 4) * fit->slopeError ||
        fit->recent < (didRise ? 0.3 : 0.5) * fit->slope || fit->end + 7 * DayMinutes * fit->slope < limit)
        return std::nullopt;
    return crossingOf({.perMinute = fit->slope,
                       .slopeError = fit->slopeError,
                       .level = fit->end,
                       .scatter = fit->scatter,
                       .levelError = fit->endError},
                      limit);
}

double wholeSeconds(Milliseconds time)
{
    return std::max(1.0, std::round(static_cast<double>(time.count()) / 1000));
}

} // namespace

std::optional<MachineFact> MachineFigures::take(const QByteArray &output, const QDateTime &utc)
{
    MachineFact fact{.at = utc.toMSecsSinceEpoch()};
    std::map<QByteArray, QByteArrayList> lines; // by their first word
    for (const QByteArray &line : QByteArray(output).replace(':', ' ').split('\n')) {
        const QByteArrayList words = line.simplified().split(' ');
        // `/dev/sda1 41152736 25000000 14039012 65% /opt`; the source may have several words.
        const qsizetype share =
            std::ranges::find_if(words, [](const auto &each) { return each.endsWith('%'); }) - words.begin();
        if (share >= 4 && words.value(share + 1).startsWith('/'))
            followDisk(fact, plainText(QString::fromUtf8(words.mid(share + 1).join(' ')), 200),
                       1024 * figureAt(words, share - 2), 1024 * figureAt(words, share - 1));
        else
            lines.try_emplace(words.front(), words);
    }
    // One that was filling up may be missing from this reading.
    if (fact.diskSeconds == 0 && std::ranges::any_of(m_disks, [](const auto &each) { return each.second.isFilling; }))
        fact.isDiskFollowed = false;
    const auto figure = [&lines](const char *name, qsizetype index = 1) { return figureAt(lines[name], index); };
    fact.uptimeSeconds = std::round(figure("Uptime"));
    if (figure("MemTotal") <= 0)
        return std::nullopt;
    fact.cores = int(std::min(figure("Cores"), 1e5));
    double all = 0;
    for (qsizetype column = 1; column <= 8; ++column) // guests are counted in the first two
        all += figure("cpu", column);
    const double busy = all - figure("cpu", 4) - figure("cpu", 5); // idle, and waiting for a disk
    if (m_allTicks > 0 && all > m_allTicks && busy >= m_busyTicks)
        fact.cpuShare = std::min(1.0, std::round(1000 * (busy - m_busyTicks) / (all - m_allTicks)) / 1000);
    m_busyTicks = busy;
    m_allTicks = all;
    const double total = 1024 * figure("MemTotal");
    const bool hasOwnLimit = figure("memory.max") > 0 && figure("memory.max") < total && figure("anon") > 0;
    fact.memoryLimit = hasOwnLimit ? figure("memory.max") : total;
    if (hasOwnLimit || figure("MemAvailable") > 0)
        fact.memoryUsed = hasOwnLimit ? figure("anon") : std::max(0.0, total - 1024 * figure("MemAvailable"));
    followMemory(fact);
    return fact;
}

void MachineFigures::followMemory(MachineFact &fact)
{
    constexpr std::size_t Fewest = 8;
    if (std::exchange(m_memoryLimit, fact.memoryLimit) != fact.memoryLimit)
        m_memory.clear();
    extendPoints(m_memory, fact.at, fact.memoryUsed, MemoryMinutes);
    // The rise may have begun only lately.
    const auto crossing = steadyCrossing(m_memory, fact.memoryLimit, m_didMemoryRise).or_else([&] {
        return steadyCrossing(std::span(m_memory).last(std::min(Fewest, m_memory.size())), fact.memoryLimit,
                              m_didMemoryRise);
    });
    m_didMemoryRise = crossing.has_value();
    if (!crossing)
        return;
    fact.memorySeconds = wholeSeconds(crossing->expected);
    fact.earliestSeconds = wholeSeconds(crossing->earliest);
    fact.latestSeconds = crossing->latest.transform(wholeSeconds).value_or(0);
}

void MachineFigures::followDisk(MachineFact &fact, const QString &mount, double used, double free)
{
    if (used + free <= 0 || (m_disks.size() >= MostDisks && !m_disks.contains(mount)))
        return;
    Disk &disk = m_disks[mount];
    extendPoints(disk.used, fact.at, used, DiskMinutes);
    // A backup also writes fast, but not for an hour.
    const bool isFollowed = disk.used.back().first - disk.used.front().first >= DiskMinutes / 2;
    const auto crossing = isFollowed ? steadyCrossing(disk.used, used + free, disk.isFilling) : std::nullopt;
    // A full disk no longer grows. A small one without room is a read-only image.
    const bool isFull = free < 1e6 && used > 1e9;
    disk.isFilling = isFull || (crossing && crossing->expected <= std::chrono::hours(disk.isFilling ? 36 : 24));
    const double seconds = isFull ? 1 : disk.isFilling ? wholeSeconds(crossing->expected) : 0;
    const bool isWorse = seconds > 0 || fact.diskSeconds > 0
                             ? seconds > 0 && (fact.diskSeconds == 0 || seconds < fact.diskSeconds)
                             : fact.disk.isEmpty() || used * fact.diskFree > fact.diskUsed * free;
    if (!isWorse)
        return;
    fact.disk = mount;
    fact.diskUsed = used;
    fact.diskFree = free;
    fact.diskSeconds = seconds;
    fact.isDiskFollowed = isFollowed;
}

} // namespace rollcall
