// SPDX-FileCopyrightText: 2026 The Rollcall authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "commands/Command.h"
#include "guide/plan/PlanInput.h"
#include "guide/plan/Preparation.h"

namespace rollcall {

/// What `guide` is to plan or to walk through.
struct GuideWish
{
    QString procedure;         ///< one of the contract; empty only with `resume`
    QStringList subjects;      ///< `config-change`: keys; `add-node`: `NAME=URL`; `remove-node`: a name
    std::optional<Version> to; ///< of the upgrades alone; absent there: one is only suggested
    QString strategy;          ///< empty: as the site needs it
    QString ownVersion;        ///< of `maintain`, as the nodes will report it; or of PostgreSQL
    QString folder;            ///< for a backup, on the host; empty: the usual one
    QString command;
    bool reboots = false;
    bool isConfigInDatabase = false;
    bool showsDetails = false;
    bool follows = false;
    bool runs = false; ///< asks for one go-ahead, and follows
    bool allowsUnknownMajor = false;
    bool confirmsManual = false;           ///< yes to every step that only a person can confirm
    std::optional<Milliseconds> soak = {}; ///< after each node; absent: as the procedure has it
    QString journal;                       ///< where to write it; empty: the usual place
    QString resume;                        ///< the journal to go on with; empty: a new walk
    QString trial;                         ///< the file with its result; empty: none
    QString scripts;                       ///< the folder to write them into; empty: none
    QStringList hostOutputs;

    const ProcedureKind &kind() const { return ProcedureKind::of(procedure); }
    /// `words` are those after the cluster file: `PROCEDURE`, and what that is about.
    static Result<GuideWish> read(const CommandArguments &arguments, const QStringList &words);
    /// The node that `add-node` names is added to a copy of the file.
    Result<GuideRequest> requestFor(const ClusterFile &file) const;
};

} // namespace rollcall
