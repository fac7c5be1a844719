// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "commands/CommandArguments.h"
#include "guide/plan/ReleaseUpdate.h"

namespace rollcall {

/// `rollcall releases`: lists the known releases, on request after reading the feed.
class ReleasesCommand final : public Command
{
    Q_OBJECT
public:
    struct Wish
    {
        QString source; ///< empty: no update
        bool listsAll = false;
        QStringList products = {}; ///< the first that the source has is listed
    };
    static OptionRows options();
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    ReleasesCommand(Invocation invocation, Wish wish, Terminal terminal);
    Result<void> start() override;
    void interrupt() override;

private:
    void updateNext();
    void take(const QString &product, const Result<std::vector<Release>> &news);
    void finish(const Result<QString> &product);
    void print(const UpgradeData &data) const;

    Invocation m_invocation;
    Wish m_wish;
    Terminal m_terminal;
    std::unique_ptr<ReleaseUpdate> m_update;
    std::vector<std::pair<QString, std::vector<Release>>> m_news; ///< of the products that were updated
    bool m_hasFailed = false;                                     ///< for any product
    bool m_isFinished = false;
};

} // namespace rollcall
