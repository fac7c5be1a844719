// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/theme/Theme.h"

class QPainter;

namespace rollcall {

/// A chip is a word on a small tinted plate, such as the level of a log entry.
QSize chipSize(const Theme &theme, const QString &text);
/// Paints it in chipSize() at the left of `rect`, centred vertically.
void paintChip(QPainter &painter, const QRect &rect, const Theme &theme, const QString &text,
               Tone tone = Tone::Neutral);

} // namespace rollcall
