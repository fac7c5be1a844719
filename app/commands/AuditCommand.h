// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/Audit.h"
#include "audit/HostFetch.h"
#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/HostOutput.h"
#include "commands/TrustQuestion.h"
#include "platform/SystemClock.h"

namespace rollcall {

struct AuditWish
{
    QStringList hostOutputs; ///< `PATH` or `NODE=PATH`; `-` is standard input
    QString hostScript;      ///< where to save the commands for the hosts; empty: nowhere
    QString nginx;           ///< file with an nginx configuration; empty: none
};

/// `rollcall audit`: runs one round, asks the hosts that allow ssh, then runs the audit. See exitStatus() for the exit
/// status.
class AuditCommand final : public Command
{
    Q_OBJECT

public:
    using Wish = AuditWish;
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    AuditCommand(Invocation invocation, Wish wish, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;

private:
    Result<void> readNginx();
    void ask();
    void begin();
    void fetchFromHosts();
    void finish();

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    std::unique_ptr<CommandWatch> m_engine;
    std::unique_ptr<TrustQuestion> m_question; ///< null if there was nothing to ask
    HostAnswers m_answers;
    SystemClock m_clock;
    std::unique_ptr<HostFetch> m_fetch;
    std::unique_ptr<HostOutputs> m_outputs;
    bool m_isFinished = false;
};

/// Formats the audit for a terminal: failures, warnings, unknown checks and how to resolve these. `script` is where
/// hostScript() was saved, if it was.
QString plainAudit(const ClusterState &state, const std::vector<Check> &checks, const Output &output,
                   const QString &script);
/// A shell script that runs the command of the host that its argument names.
QString hostScript(const std::vector<OpenQuestion> &questions);
/// 2 if a check failed, 1 if one warns or is unknown, otherwise 0.
int exitStatus(const std::vector<Check> &checks);

} // namespace rollcall
