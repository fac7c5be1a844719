// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "health/wording/Wording.h"
#include "host/HostAccess.h"
#include "redaction/Redaction.h"

namespace rollcall {

/// The command of the fixed read-only list that answers a step of advice. The step's own text is never run.
struct AdviceCommand
{
    HostMachine machine;
    HostCommand command;

    /// Absent if the node has no ssh login, or the list has no such command.
    static std::optional<AdviceCommand> of(const ClusterFile &file, const Step &step);

    /// `done` gets the command and the end of its output, without secrets. Deleting `owner` cancels it.
    void run(HostAccess &access, const std::shared_ptr<const Redaction> &redaction, QObject *owner,
             const std::function<void(const QString &)> &done) const;
};

/// Opens the user's terminal with a shell on the node's machine, for whatever the list lacks. False if none started.
bool openNodeTerminal(const ClusterFile &file, TargetId node);

} // namespace rollcall
