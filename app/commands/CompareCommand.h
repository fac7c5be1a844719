// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/TrustQuestion.h"
#include "watch/compare/ClusterInventory.h"

namespace rollcall {

/// `rollcall compare`: reads one source or two, one after the other, and prints what differs.
class CompareCommand final : public Command
{
public:
    struct Wish
    {
        QStringList sources; ///< their paths; an empty one is the built-in cluster
        bool wantsHistory = false;
    };

    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    CompareCommand(Invocation invocation, Wish wish, Terminal terminal);

    Result<void> start() override;
    void interrupt() override;

private:
    void readNext();
    void readCluster(const QString &path);
    void endRound();
    void printHistory(const ClusterState &state);
    void take(Result<ClusterInventory> inventory);
    void print();

    Invocation m_invocation;
    QStringList m_unread;
    bool m_wantsHistory;
    Terminal m_terminal;
    std::vector<ClusterInventory> m_inventories;
    std::unique_ptr<CommandWatch> m_engine;
    std::unique_ptr<TrustQuestion> m_question;
    bool m_lacksFiles = false;
    bool m_isFinished = false;
};

} // namespace rollcall
