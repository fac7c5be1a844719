// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/CanaryRunner.h"

namespace rollcall {

void CanaryRunner::start(const std::vector<const Product *> &products, CanaryContext context)
{
    stop();
    context.finished = [this, finished = std::move(context.finished)] {
        m_isBusy = false;
        finished();
    };
    for (const Product *product : products) {
        m_monitor = product->canary(context);
        if (m_monitor)
            break;
    }
    if (!m_monitor)
        return;
    m_isBusy = true;
    m_monitor->start();
}

void CanaryRunner::stop()
{
    m_monitor.reset();
    m_isBusy = false;
}

void CanaryRunner::setPaused(bool isPaused)
{
    if (m_monitor)
        m_monitor->setPaused(isPaused);
}

void CanaryRunner::runEverywhere()
{
    if (m_monitor)
        m_monitor->runEverywhere();
}

void CanaryRunner::runNow()
{
    if (m_monitor)
        m_monitor->runNow();
}

} // namespace rollcall
