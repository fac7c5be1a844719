// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/ParallelRun.h"

namespace rollcall {

/// Removes the locks of a procedure that is over. Destroying it gives up.
class Unlocking final
{
public:
    /// `rollout` must outlive this object. `done` is called from the event loop, and only if isRunning() at first.
    Unlocking(Clock &clock, const Rollout &rollout, const ClusterFile &file, const SudoPasswords &passwords,
              std::function<void()> done);

    bool isRunning() const { return !m_pending.isEmpty(); }
    /// For each host that is not known to be unlocked, the command that is left to run there.
    std::vector<GuideText> left() const;

private:
    GuideText leftOn(const QString &host, const QString &why) const;

    const Rollout &m_rollout;
    QStringList m_pending;
    std::vector<GuideText> m_failures;
    std::optional<ParallelRun> m_run;
};

} // namespace rollcall
