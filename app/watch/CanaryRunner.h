// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "products/Canary.h"

#include <memory>

namespace rollcall {

/// Runs the canary of a watch if its cluster file configures one. The product creates it.
class CanaryRunner
{
public:
    /// Starts the canary of the first product that has one, in place of the previous one.
    void start(const std::vector<const Product *> &products, CanaryContext context);
    void stop();
    void runNow();
    void runEverywhere();
    void setPaused(bool isPaused);
    /// Whether it has started and not finished. Only a single round finishes.
    bool isBusy() const { return m_isBusy; }

private:
    std::unique_ptr<CanaryMonitor> m_monitor;
    bool m_isBusy = false;
};

} // namespace rollcall
