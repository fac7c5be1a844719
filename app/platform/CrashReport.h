// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <optional>

namespace rollcall {

/// What a crash leaves behind: version, signal, time, and the code addresses on the stack. It is built from nothing
/// else, so it cannot contain a secret. Only the latest one is kept, and it is never sent anywhere.
struct CrashReport
{
    QString path;
    QString text;

    /// Call once, early in main(). Creates nothing unless the process crashes.
    static void install();
    /// The report that nobody has seen yet. Returns each report once; its file stays.
    static std::optional<CrashReport> takeUnseen();
};

} // namespace rollcall
