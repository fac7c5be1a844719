// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/Clock.h"
#include "commands/Command.h"
#include "commands/DemoConsole.h"
#include "platform/SystemClock.h"
#include "trust/Agreements.h"

class QSocketNotifier;

namespace rollcall {

class RehearsalServer;

struct DemoWish
{
    std::optional<int> nodes; ///< absent: the product's default
    bool canary = false;
    qint64 logBytes = 0;                ///< at least so long is the log of each Mattermost node
    std::optional<Milliseconds> linger; ///< how long it waits for somebody; absent: nobody else can take part
};

/// `rollcall demo`: serves the built-in cluster until it is interrupted. Its cluster file goes to standard output; it
/// is administered by commands on standard input, whose answers go to standard error. With `--linger` others can take
/// part through a socket, and it ends when nobody has for that long.
class DemoCommand final : public Command
{
    Q_OBJECT

public:
    using Wish = DemoWish;
    static OptionRows options();
    static QString moreHelp();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    /// `input` is read line by line; its end changes nothing, except that with `--linger` one less takes part.
    DemoCommand(Invocation invocation, Wish wish, Terminal terminal, int input = 0);
    ~DemoCommand() override;

    Result<void> start() override;
    void interrupt() override;

    /// Executes one line of input. Returns one or more lines, or nothing for an empty line.
    QString obey(const QString &line) { return m_console.obey(line).text; }

private:
    Result<void> openToOthers();
    void readInput();

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    SystemClock m_clock;
    DemoCluster m_cluster;
    DemoConsole m_console;
    std::unique_ptr<RehearsalServer> m_rehearsal; ///< null: without `--linger`
    std::unique_ptr<DemoAgreements> m_agreements; ///< lets other commands use the printed file without asking
    int m_input;
    QSocketNotifier *m_notifier = nullptr;
    QByteArray m_pending; ///< the beginning of an incomplete line
};

} // namespace rollcall
