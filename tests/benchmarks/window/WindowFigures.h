// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <vector>

/// Processor time of this thread, in milliseconds.
double threadTime();
double percentile(std::vector<double> values, double share);
/// Prints a figure, and returns whether it is within its bound.
bool show(const QString &name, double value, const QString &unit, double bound, const QString &note = {});
/// The median milliseconds until this program, started with `--first-frame what`, has painted.
double firstFrameOf(const QString &what);

/// Starts the real program on a cluster file, and prints a line when its tiles are painted.
int paintFirstBoard(const QString &clusterFile);

// Each returns whether all its figures are within their bounds.
bool startWithHistory();
bool clicks();
bool week();
