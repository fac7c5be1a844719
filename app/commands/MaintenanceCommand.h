// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/sharing/SharedPlans.h"
#include "commands/Command.h"
#include "commands/CommandArguments.h"
#include "platform/SystemClock.h"
#include "trust/Agreements.h"

namespace rollcall {

/// `rollcall maintenance`: begins, lists or ends maintenance windows, here and on the recorder.
class MaintenanceCommand final : public Command
{
    Q_OBJECT
public:
    struct Wish
    {
        Milliseconds length{0}; ///< 0: none begins
        bool ends = false;
        QStringList nodes;
        QString reason;
        QString notice;
    };
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    MaintenanceCommand(Invocation invocation, Wish wish, Terminal terminal);
    Result<void> start() override;
    void interrupt() override;

private:
    bool isWanted(const MaintenanceWindow &window) const;
    AlertSilences endWindows(const QDateTime &now);
    void act();
    void print() const;
    void finish();

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    SystemClock m_systemClock;
    Clock &m_clock = m_invocation.clock ? *m_invocation.clock : m_systemClock;
    Agreements m_agreements{Agreements::usualPath()};
    std::shared_ptr<const ClusterFile> m_file;
    SharedPlans m_plans{m_clock, &m_agreements};
    std::vector<MaintenanceWindow> m_shown;
    bool m_isFinished = false;
};

} // namespace rollcall
