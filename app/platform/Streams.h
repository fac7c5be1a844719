// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "platform/Interrupt.h"

#include <QByteArray>
#include <optional>

namespace rollcall::streams {

inline constexpr int In = 0;
inline constexpr int Out = 1;
inline constexpr int Errors = 2;

/// A closed standard stream would be taken by the next file or socket that is opened, and written to. What takes its
/// place cannot be written, so that the loss of an answer is noticed.
void occupyClosed();
bool isReaderGone(int descriptor);
bool isTerminal(int descriptor);
/// In the background, reading from the terminal would stop the program.
bool isInForeground();

/// Reads once. Nothing: try again later. Empty: the input has ended or failed.
std::optional<QByteArray> readSome(int descriptor, qsizetype most);
/// Waits for a slow reader, but only briefly after `interrupt`, which may be null. Returns 0, or an `errno`.
int writeAll(int descriptor, const QByteArray &bytes, const Interrupt *interrupt);
/// The `errno` that closing would report, or 0. The descriptor stays open.
int lateError(int descriptor);

} // namespace rollcall::streams
