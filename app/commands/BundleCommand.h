// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/CollectJob.h"
#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/TrustQuestion.h"
#include "host/HostAccess.h"
#include "platform/SystemClock.h"

namespace rollcall {

/// `rollcall bundle`: collects everything about a cluster into one archive, or reads a finished one.
class BundleCommand final : public Command
{
    Q_OBJECT

public:
    BundleCommand(Invocation invocation, Terminal terminal);
    ~BundleCommand() override;

    Result<void> start() override;
    void interrupt() override;

private:
    Result<void> startCollecting();
    void begin();
    void proceed();
    void showProgress();
    void finish();
    void verify();
    void open();
    void end(int status);
    QJsonObject report() const;
    QString text() const;

    Invocation m_invocation;
    Terminal m_terminal;
    SystemClock m_clock;
    std::unique_ptr<CommandWatch> m_engine;
    std::unique_ptr<TrustQuestion> m_question; ///< null: nothing to ask
    std::unique_ptr<HostAccess> m_hosts;
    std::unique_ptr<CollectJob> m_job; ///< null while reading a finished bundle
    bool m_hasProgress = false;        ///< there is a line of progress to be removed
    bool m_isInterrupted = false;
    bool m_isFinished = false;
};

} // namespace rollcall
