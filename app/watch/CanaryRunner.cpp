// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/CanaryRunner.h"

namespace rollcall {

CanaryRunner::CanaryRunner(Clock &clock, HttpClient &http, WebSocketClient &sockets)
    : m_clock(clock), m_http(http), m_sockets(sockets)
{}

CanaryRunner::~CanaryRunner() = default;

void CanaryRunner::start(Setting setting)
{
    stop();
    if (!setting.file->canary)
        return;
    CanaryContext context{.file = std::move(setting.file),
                          .clock = m_clock,
                          .http = m_http,
                          .sockets = m_sockets,
                          .credentials = std::move(setting.credentials),
                          .observed = std::move(setting.observed),
                          .learnt = std::move(setting.learnt),
                          .takesPart = std::move(setting.takesPart),
                          .isOneRound = setting.isOneRound,
                          .retries = setting.retries,
                          .endBy = setting.endBy,
                          .finished =
                              [this, finished = std::move(setting.finished)] {
                                  m_isBusy = false;
                                  if (finished)
                                      finished();
                              },
                          .refusedLogins = m_refusedLogins};
    for (const Product *product : setting.products) {
        m_monitor = product->canary(context);
        if (m_monitor)
            break;
    }
    if (!m_monitor)
        return;
    m_isBusy = setting.isOneRound;
    m_monitor->start();
}

void CanaryRunner::stop()
{
    m_monitor.reset();
    m_isBusy = false;
}

bool CanaryRunner::forgetRefusedLogins()
{
    return !std::exchange(m_refusedLogins, std::make_shared<RefusedLogins>())->empty();
}

void CanaryRunner::setPaused(bool isPaused)
{
    if (m_monitor)
        m_monitor->setPaused(isPaused);
}

void CanaryRunner::runNow()
{
    if (m_monitor)
        m_monitor->runNow();
}

} // namespace rollcall
