// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "bundle/collect/CollectJob.h"
#include "commands/Command.h"
#include "commands/CommandWatch.h"
#include "commands/TrustQuestion.h"
#include "history/recording/RecordedRound.h"
#include "platform/SystemClock.h"
#include "redaction/RedactionStream.h"

namespace rollcall {

/// What `bundle` is to do.
struct BundleWish
{
    enum class Action { Collect, Verify, Open };
    Action action = Action::Collect;
    QString output;                    ///< Collect: the archive to write
    std::optional<Milliseconds> since; ///< how far back logs and history reach; absent: as far as usual
    std::optional<qint64> mostBytes;
    RedactionMode mode = RedactionMode::People;
    QString encryptTo; ///< an OpenPGP key; empty: not encrypted
    bool hasLogs = true;
    bool usesKnownCauses = true;
};

/// `rollcall bundle`: collects everything about a cluster into one archive, or reads a finished one.
class BundleCommand final : public Command
{
    Q_OBJECT

public:
    using Wish = BundleWish;
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    BundleCommand(Invocation invocation, Wish wish, Terminal terminal);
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
    Wish m_wish;
    Terminal m_terminal;
    RecordedRound m_round;
    std::unique_ptr<CommandWatch> m_engine;
    std::unique_ptr<TrustQuestion> m_question; ///< null: nothing to ask
    std::unique_ptr<CollectJob> m_job;         ///< null while reading a finished bundle
    bool m_hasProgress = false;                ///< there is a line of progress to be removed
    bool m_isInterrupted = false;
    bool m_isFinished = false;
};

} // namespace rollcall
