// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "commands/CommandStores.h"
#include "commands/TrustQuestion.h"
#include "trust/SecretReader.h"

namespace rollcall {

/// `rollcall trust`: shows which secrets and requests of a cluster file would go where, and stores the user's
/// agreement. Sends nothing, and reads the agreed secrets only to warn of those that cannot be read.
class TrustCommand final : public Command
{
    Q_OBJECT

public:
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    TrustCommand(Invocation invocation, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;

private:
    void checkSecrets();
    void finish(bool isAgreed);

    Invocation m_invocation;
    Terminal m_terminal;
    ClusterFile m_file;
    Agreements m_agreements{Agreements::usualPath()};
    std::vector<Agreement> m_wanted;
    std::unique_ptr<TrustQuestion> m_question;
    CommandStores m_stores{m_invocation.file, std::chrono::seconds(5)};
    std::unique_ptr<SecretReader> m_secrets;
    bool m_isFinished = false;
};

} // namespace rollcall
