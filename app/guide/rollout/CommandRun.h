// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "host/RunStatus.h"

#include <QDateTime>
#include <QJsonObject>

namespace rollcall {

struct ProcedureStep;

/// A command of a step that the program ran for a person, as the journal has it.
struct CommandRun
{
    QString id = {}; ///< see RemoteRun
    QString step = {};
    std::size_t command = 0; ///< index into the step's commands
    QString login = {};
    QString by = {}; ///< who consented
    RunStatus status = RunStatus::Running;
    int exitStatus = 0;
    QString output = {}; ///< whole lines, without secrets or control characters; in an event, only the new ones
    qint64 bytes = 0;    ///< how much of the raw output that covers
    /// What the journal says was run, if the step has other commands now. Only a record: never offered or run.
    std::optional<QString> formerCommand = {};
    QDateTime startedAt = {}; ///< from the event that began it
    QDateTime endedAt = {};   ///< from the event that ended it
    QString lockedHost = {};  ///< whose lock it takes first, as the step names the host; empty: none

    /// The text of the command, for a transcript.
    QString commandIn(const ProcedureStep &ownStep) const;
    bool hasSucceeded() const { return status == RunStatus::Exited && exitStatus == 0; }
    QJsonObject toJson() const;
    /// Nothing if it is malformed.
    static std::optional<CommandRun> fromJson(const QJsonObject &object);

    bool operator==(const CommandRun &) const = default;
};

} // namespace rollcall
