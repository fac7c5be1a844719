// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"

namespace rollcall {

/// The real clock: CLOCK_MONOTONIC for now(), the difference to CLOCK_BOOTTIME for suspended(), QTimer for timers.
class SystemClock final : public Clock
{
public:
    TimePoint now() const override;
    QDateTime utc() const override;
    Milliseconds suspended() const override;
    std::unique_ptr<Timer> makeTimer(std::function<void()> fired) override;
};

} // namespace rollcall
