// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "WindowFigures.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QProcess>
#include <ctime>

using namespace Qt::StringLiterals;

double threadTime()
{
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) * 1e3 + static_cast<double>(time.tv_nsec) / 1e6;
}

bool show(const QString &name, double value, const QString &unit, double bound, const QString &note)
{
    const bool isReached = value <= bound;
    std::printf("%-4s  %-58s %10.2f %-6s  bound %8.2f%s%s\n", isReached ? "OK" : "MISS", qPrintable(name), value,
                qPrintable(unit), bound, note.isEmpty() ? "" : "   ", qPrintable(note));
    std::fflush(stdout);
    return isReached;
}

double percentile(std::vector<double> values, double share)
{
    std::sort(values.begin(), values.end());
    return values[static_cast<std::size_t>(static_cast<double>(values.size() - 1) * share)];
}

double firstFrameOf(const QString &what)
{
    std::vector<double> all;
    for (int i = 0; i < 9; ++i) {
        QProcess process;
        QElapsedTimer timer;
        timer.start();
        process.start(QCoreApplication::applicationFilePath(), {u"--first-frame"_s, what});
        if (!process.waitForReadyRead())
            return qQNaN(); // misses every bound
        all.push_back(static_cast<double>(timer.nsecsElapsed()) / 1e6);
        process.waitForFinished();
    }
    return percentile(all, 0.5);
}
