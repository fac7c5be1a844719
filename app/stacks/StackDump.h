// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stacks/PlaceKinds.h"
#include <functional>
#include <optional>

namespace rollcall {

/// Goroutines or threads with the same functions on their stacks.
struct StackGroup
{
    int count = 0;
    QStringList stack; ///< innermost first; empty for those whose stacks are missing
    QString function;  ///< see productFunctionOf()
    const PlaceKind *kind = nullptr;
    QString state;                  ///< of most of them; empty: the dump does not say
    std::optional<int> waitMinutes; ///< the longest wait; absent: the dump does not say
    int longWaiters = 0;            ///< how many have waited for two minutes or more
    QStringList sources = {};       ///< `rpc/client.go:321` for each of `stack`, of its first member; may be empty
};

/// All goroutines or threads of one process.
struct StackDump
{
    bool isJava = false;
    bool isPartial = false;         ///< cut off, or beyond the reader's limits
    int total = 0;                  ///< the sum of the groups
    int earlierDumps = 0;           ///< in the same text; they are left out
    std::vector<StackGroup> groups; ///< largest first; empty: the text had no dump
    QStringList deadlocked;         ///< names of threads, as the JVM reports them
    QString deadlockFunction;
};

/// Passes all text that came from the server through `clean`.
void cleanTexts(StackDump &dump, const std::function<QString(const QString &)> &clean);
/// In English: `waiting for a lock in app.(*Cache).Get`.
QString labelOf(const StackGroup &group, bool isJava);

} // namespace rollcall
