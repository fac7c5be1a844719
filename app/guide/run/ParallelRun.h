// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/rollout/StepRunner.h"

#include <QObject>

namespace rollcall {

/// Runs short commands on several hosts at once, outside the journal. A lost connection is not tried again.
/// Destroying it gives up.
class ParallelRun final : public QObject
{
public:
    struct Failure
    {
        StepOffer::Command command;
        bool hasRun = false;
        QString lastLine; ///< of its output, or why it did not run
    };
    /// Called once, from the event loop.
    using Done = std::function<void(const std::vector<Failure> &)>;

    /// `commands` is not empty.
    ParallelRun(Clock &clock, const std::vector<StepOffer::Command> &commands, const SudoPasswords &passwords,
                Milliseconds limit, Done done);

private:
    Done m_done;
    std::size_t m_open;
    std::vector<Failure> m_failures;
};

} // namespace rollcall
