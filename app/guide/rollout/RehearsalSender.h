// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Result.h"

#include <QStringList>
#include <functional>

namespace rollcall {

/// Sends a step's commands to the built-in cluster in order, because a node must be stopped before it is upgraded.
struct RehearsalSender
{
    using Answer = std::function<void(const Result<QString> &)>;

    /// Runs one command, as listed by `rollcall demo --help`, and calls `answer` once.
    std::function<void(const QString &line, Answer answer)> send;
    /// Told of each refused command, which is then skipped. Empty: the first refusal ends the run.
    std::function<void(const Error &)> skipped = {};
    /// Called once at the end. May be empty.
    std::function<void(const Result<void> &)> done = {};

    /// This object need not outlive the call.
    void run(const QStringList &lines) const;
};

} // namespace rollcall
