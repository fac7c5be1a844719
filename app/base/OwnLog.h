// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <functional>

/// The last messages of this program, kept in memory for troubleshooting bundles. Thread-safe.
namespace rollcall::ownlog {

/// From now on keeps each message, and passes it on as before. Call once, early in main().
void keep();
/// From now on passes the formatted lines to `print` instead, which may be called from any thread.
void printWith(std::function<void(const QByteArray &)> print);
/// Version and system of this program, then the messages with their times, oldest first.
QByteArray text();

} // namespace rollcall::ownlog
