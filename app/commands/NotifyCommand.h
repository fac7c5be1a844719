// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/ChannelTest.h"
#include "cluster/ExtraSettings.h"
#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/TrustQuestion.h"

namespace rollcall {

/// `rollcall notify --test`: sends a test through each channel, and prints the answers. Asks no node.
class NotifyCommand final : public Command
{
    Q_OBJECT

public:
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    NotifyCommand(Invocation invocation, bool pages, Terminal terminal)
        : m_invocation(std::move(invocation)), m_pages(pages), m_terminal(terminal)
    {}

    Result<void> start() override;
    void interrupt() override;

private:
    void send();
    void print();

    Invocation m_invocation;
    bool m_pages;
    Terminal m_terminal;
    std::unique_ptr<CommandWatch> m_engine;
    std::unique_ptr<TrustQuestion> m_question;
    std::vector<AlertChannel> m_channels;
    std::vector<std::unique_ptr<ChannelTest>> m_tests;
    std::map<std::size_t, AlertReceipt> m_receipts;
};

} // namespace rollcall
