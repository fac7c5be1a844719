// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "guide/run/RunStop.h"

#include <QObject>

namespace rollcall {

/// Tries the logins of a run and their sudo, all at once. Destroying it gives up.
class LoginCheck final : public QObject
{
public:
    /// Called once, from the event loop. Nothing: all of them work.
    using Done = std::function<void(std::optional<RunStop>)>;

    /// `checks` is not empty.
    LoginCheck(Clock &clock, const std::vector<StepOffer::Command> &checks, Done done);

private:
    void take(const StepOffer::Command &check, RunStatus status, int exitStatus, const QString &output);

    Done m_done;
    std::size_t m_open;
    RunStop m_stop;
};

} // namespace rollcall
