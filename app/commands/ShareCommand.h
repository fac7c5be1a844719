// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/sharing/PlanDesk.h"
#include "alerts/sharing/SharedLines.h"
#include "cluster/ClusterFile.h"
#include "commands/Command.h"
#include "commands/CommandArguments.h"

#include <QSocketNotifier>
#include <QTimer>

namespace rollcall {

/// `rollcall share`: the recorder's end of a RecorderLink.
class ShareCommand final : public Command
{
    Q_OBJECT
public:
    struct Wish
    {};
    static Result<CommandMaker> readArguments(CommandArguments &arguments);

    ShareCommand(const Invocation &invocation, Wish wish, Terminal terminal);
    Result<void> start() override;
    void interrupt() override { end({}); }

private:
    Result<void> loadFile();
    void read();
    void end(const QString &error);

    QString m_path;
    Terminal m_terminal;
    ClusterFile m_file;
    std::optional<QDateTime> m_fileVersion;
    PlanDesk m_desk;
    SharedLines m_lines;
    QSocketNotifier m_input;
    QTimer m_silence; ///< sshd may take hours to notice that a computer has vanished
};

} // namespace rollcall
