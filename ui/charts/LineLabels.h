// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/charts/TimePlot.h"

namespace rollcall {

/// The margin that the labels need beside the plot.
/// With their figures, if all of that fits into `room`.
double lineLabelsWidth(const ChartContent &content, const Theme &theme, double room);
/// Names the lines and the threshold at their ends, moved apart so that none covers another.
void paintLineLabels(QPainter &painter, const TimePlot &plot, const Theme &theme);

} // namespace rollcall
