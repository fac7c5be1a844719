// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QByteArray>
#include <chrono>
#include <memory>

namespace rollcall {

/// An exclusive lock on a file. The kernel holds it and releases it however the process ends, so nothing that a killed
/// process leaves on the disk can block the next one. QLockFile does not guarantee that: it guesses from the file's
/// content whether the owner is alive, and guards the guess with a second lock file that can be left behind too.
class FileLock
{
public:
    /// The code of the error if another lock holds the file, in this process or another.
    static constexpr QLatin1StringView Held{"lock.held"};

    /// Creates the file for its owner alone and locks it, blocking for at most `patience` while it is held. Errors:
    /// `Held`, and `lock.unavailable` with the system's message and without the path.
    static Result<std::unique_ptr<FileLock>> take(const QString &path, std::chrono::milliseconds patience = {});
    /// False once somebody has removed the file, after which another lock can be taken.
    bool isHeld() const;
    /// Removes the file.
    ~FileLock();
    FileLock(const FileLock &) = delete;
    FileLock &operator=(const FileLock &) = delete;

private:
    FileLock(QByteArray path, int descriptor) : m_path(std::move(path)), m_descriptor(descriptor) {}

    QByteArray m_path;
    int m_descriptor;
};

} // namespace rollcall
